"""Works out whether a unit's sandbox lets its next process write a directory, by systemd.exec(5)."""

from collections.abc import Iterator, Mapping

_PROTECTED: dict[str, dict[str, tuple[str, ...]]] = {
    "ProtectSystem": {"strict": ("/",), "full": ("/usr", "/boot", "/etc"), "yes": ("/usr", "/boot")},
    "ProtectHome": dict.fromkeys(("yes", "read-only", "tmpfs"), ("/home", "/root", "/run/user")),
}
_OWN_DIRECTORIES = {
    "StateDirectory": ("/var/lib", "/var/lib/private"),
    "CacheDirectory": ("/var/cache", "/var/cache/private"),
    "RuntimeDirectory": ("/run",),
}


def write_block(properties: Mapping[str, str], paths: tuple[str, ...]) -> str:
    """Return the setting that forbids writing; empty if one of these names of the directory is writable."""
    rules = sorted(_rules(properties), key=lambda rule: (len(rule[0]), not rule[1]), reverse=True)
    blocks = [
        next((setting for root, setting in rules if f"{path}/".startswith(f"{root.rstrip('/')}/")), "")
        for path in paths
    ]
    return blocks[0] if blocks and all(blocks) else ""


def _rules(properties: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    """Yield paths, each with the setting that protects it; empty if it is writable. The longest counts."""

    def listed(name: str) -> list[str]:
        return [word.strip('"').lstrip("-+") for word in properties.get(name, "").split()]

    for name, roots in _PROTECTED.items():
        value = properties.get(name, "")
        yield from ((root, f"{name}={value}") for root in roots.get(value, ()))
    for name in ("ReadOnlyPaths", "InaccessiblePaths"):
        yield from ((path, name) for path in listed(name))

    yield from ((path, "") for path in ("/dev", *listed("ReadWritePaths")))
    yield from ((path, "") for bind in listed("BindPaths") for path in bind.split(":")[:2])
    for name, parents in _OWN_DIRECTORIES.items():
        yield from ((f"{root}/{entry.partition(':')[0]}", "") for entry in listed(name) for root in parents)
