"""Maps names from earlier releases to their current names, so that the old names keep working.

The command line, the configuration, the keymap and stored plans use this table. Old names do not appear in
help or completion. A user who types one gets a notice with the current name.
"""

from collections.abc import Collection, Mapping

_NAMES: Mapping[str, Mapping[str, str]] = {
    "command": {"finish": "resume"},
    # Flags by command. For an action, these are also the option names in a stored plan.
    "demo": {"--keep": "--keep-running"},
    "scale": {"--discard": "--delete-data", "--no-discard": "--no-delete-data"},
    "defrag": {"--share": "--min-free-percent", "--free": "--min-free-bytes"},
    "restore": {"--bump": "--revision-bump"},
    "render": {"--founded": "--existing"},
    "adopt": {"--replace": "--overwrite"},
    # Configuration keys and values. An old name is accepted wherever its current name is valid.
    "configuration": {
        "keep": "keep_running",
        "account": "run_as_user",
        "run_as": "run_as_user",
        "spread": "pod_anti_affinity",
        "there": "installed",
        "given": "provided",
        "made": "generated",
    },
}


def current_name_of(place: str, name: str, known: Collection[str] | None = None) -> str:
    """Return the current name for `name`, which is `name` itself if it was never renamed.

    Args:
        place: a section of the table.
        known: the names that are valid in this context. A new name is returned only if it is one of them.
    """
    new = _NAMES.get(place, {}).get(name, name)
    return new if known is None or (name not in known and new in known) else name
