"""Finds the server of k3s, RKE2 or k0s on a host, from its service and its configuration files."""

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.model.distributions import Distribution, Server
from etcdtui.model.redaction import may_be_secret
from etcdtui.model.settings.arguments import changed_flags, parse_flags
from etcdtui.model.settings.config_file import load_or_empty
from etcdtui.model.settings.effective import ReadFile, read_settings
from etcdtui.model.settings.environment import read_environment_file
from etcdtui.model.settings.urls import bracketed
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.unit import environment_files, split_words, start_of

K0S_CLIENT_URL = "https://127.0.0.1:2379"
RKE2_ANNOTATION = "etcd.k3s.io/initial"
_SHORT_FLAGS = {"c": "config", "d": "data-dir", "s": "server", "t": "token"}
_VARIABLES = {
    "CONFIG_FILE": "config",
    "DATA_DIR": "data-dir",
    "URL": "server",
    "CLUSTER_INIT": "cluster-init",
    "DATASTORE_ENDPOINT": "datastore-endpoint",
}
"""The flag of each ``K3S_`` or ``RKE2_`` variable."""
_LEFT_OUT = re.compile(r"[dst]|data-dir|server|token|etcd-s3.*")
"""A manual run reads the token from the data directory, and needs no bucket."""


class _Service(NamedTuple):
    name: str
    argv: Sequence[str]
    env: Mapping[str, str]
    environment_files: Sequence[str]
    is_enabled: bool
    is_active: bool = False
    log_file: str = ""
    """Only an OpenRC service has one."""


def find_server(probe: ProbeResult, read: ReadFile, named: str = "") -> tuple[Server | None, bool]:
    """Return the server that a full probe shows, and whether it has etcd's files.

    Agents and servers with another datastore are skipped. An enabled server that is set up for etcd is not,
    because its data may be lost.

    Args:
        named: a unit that is known to run the member, even if its files cannot be read.
    """
    lacks_files = None
    services = [
        service
        for service in _services(probe, read)
        if named in ("", service.name, service.name.removesuffix(".service"))
    ]
    for service in sorted(services, key=lambda service: (not service.is_active, not service.is_enabled)):
        if (distribution := _distribution_of(service)) is not None:
            server, wants_etcd = _server(distribution, service, probe, read)
            for candidate in (*_running_in(server, probe), server):
                if _has_etcd_files(candidate, read):
                    return candidate, True
            if lacks_files is None and (named or (wants_etcd and (service.is_enabled or service.is_active))):
                lacks_files = server
    for candidate in _running_in(Server.usual(Distribution.K3S), probe):
        if _has_etcd_files(candidate, read):
            return candidate, True
    return lacks_files, False


def server_of_etcd(distribution: Distribution, data_dir: str, found: Server | None) -> Server:
    """Return the server of a running etcd. Its data directory overrules a configuration that was edited."""
    server = found if found and found.distribution is distribution else Server.usual(distribution)
    root = data_dir.removesuffix(distribution.etcd_subdirectory)
    return replace(server, root=root) if root != data_dir else server


def next_etcd_dir(server: Server, probe: ProbeResult, read: ReadFile) -> str:
    """Return the data directory of the service's next start. Behind a wrapper, only the present one shows."""
    for service in _services(probe, read):
        is_direct = posixpath.basename("".join(service.argv[:1])) == server.distribution.program
        if service.name == server.service and is_direct:
            return _server(server.distribution, service, probe, read)[0].etcd_dir
    return server.etcd_dir


def etcd_settings(server: Server, host_name: str, read: ReadFile) -> dict[str, str]:
    """Return the settings that the server gives to etcd, as far as they are known without a process."""
    if server.distribution.is_rancher:
        settings = read_settings(("etcd", f"--config-file={server.etcd_dir}/config"), {}, read)
    else:
        settings = dict.fromkeys(("advertise-client-urls", "listen-client-urls"), K0S_CLIENT_URL)
        etcd = _section(load_or_empty(read(server.config)), "spec", "storage", "etcd")
        settings["name"] = str(_section(etcd, "extraArgs").get("name") or host_name)
        if address := str(etcd.get("peerAddress") or ""):
            name = bracketed(address)
            settings["initial-advertise-peer-urls"] = f"https://{name}:2380"
    return settings | {"data-dir": server.etcd_dir}


def _section(content: Mapping[str, object], *keys: str) -> Mapping[str, object]:
    for key in keys:
        inner = content.get(key)
        content = inner if isinstance(inner, dict) else {}
    return content


def _has_etcd_files(server: Server, read: ReadFile) -> bool:
    is_rancher = server.distribution.is_rancher
    return bool(read(f"{server.etcd_dir}/config" if is_rancher else f"{server.root}/pki/etcd/server.crt"))


def _running_in(server: Server, probe: ProbeResult) -> Iterator[Server]:
    """Yield k3s with the data directory that it runs in. It erases its arguments, but changes to there."""
    if server.distribution is not Distribution.K3S:
        return

    for process in probe.embedded:
        if process.cwd.endswith("/server") and server.unit in ("", process.unit):
            is_main = not server.service and process.main == process.pid
            service = process.unit if is_main else server.service
            yield replace(server, root=posixpath.dirname(process.cwd), service=service)


def _distribution_of(service: _Service) -> Distribution | None:
    program = posixpath.basename("".join(service.argv[:1]))
    words = service.argv[1:]
    for distribution in Distribution:
        # The unit may start it through a wrapper.
        has_usual_name = service.name == f"{distribution.default_service}.service" and "agent" not in words
        if has_usual_name or (program == distribution.program and distribution.subcommand in words):
            return distribution
    return None


def _services(probe: ProbeResult, read: ReadFile) -> Iterator[_Service]:
    for name, listed in probe.services.items():
        # Only the probed unit has its arguments with their quotes.
        unit = probe.unit if probe.unit.get("Id") == name else listed
        start = start_of(unit, read)
        is_enabled = unit.get("UnitFileState", "").startswith("enabled")
        files = [path for path in environment_files(unit) if read(path).strip()]
        is_active = unit.get("ActiveState") not in ("inactive", "failed")
        yield _Service(name, start.argv, start.env, files, is_enabled, is_active)
    for name, is_enabled in probe.init_scripts.items():
        text = read(f"/etc/init.d/{name}")
        program, arguments = (_assigned(text, variable) for variable in ("command", "command_args"))
        words = [word for word in split_words(arguments) if not re.match(r"\d?>", word)]
        files = [path for path in (f"/etc/rancher/k3s/{name}.env",) if read(path).strip()]
        env = read_environment_file(re.sub(r"(?m)^export ", "", "".join(map(read, files))))
        log_file = _assigned(text, "output_log") or f"/var/log/{posixpath.basename(program)}.log"
        yield _Service(name, [program, *words], env, files, is_enabled, name in probe.active, log_file)


def _assigned(script: str, variable: str) -> str:
    match = re.search(rf'^{variable}=("(?:[^"\\]|\\.)*"|\S*)', script, re.MULTILINE | re.DOTALL)
    return "".join(split_words(match[1].replace("\\\n", ""))) if match else ""


def _server(
    distribution: Distribution, service: _Service, probe: ProbeResult, read: ReadFile
) -> tuple[Server, bool]:
    """Return the server of a service, and whether its configuration asks for a managed etcd."""
    usual = Server.usual(distribution)
    is_direct = posixpath.basename("".join(service.argv[:1])) == distribution.program
    argv = [word for word in service.argv if word != distribution.subcommand] if is_direct else [""]
    prefix = f"{distribution.program.upper()}_"
    variables = {
        flag: value for name, flag in _VARIABLES.items() if (value := service.env.get(prefix + name))
    }
    flags = {_SHORT_FLAGS.get(name, name): value for name, value in parse_flags(argv).items()}
    config = (variables | flags).get("config") or usual.config
    dropins = sorted(path for path in probe.dropins if posixpath.dirname(path) == f"{config}.d")
    environment = " or ".join(service.environment_files) or service.name
    # Later sources win. k3s passes the content of its files as flags.
    sources = [
        (f"{prefix}URL in {environment}", variables),
        *((f"`server:` in {path}", _options_in(read(path))) for path in (config, *dropins)),
        (f"--server in {service.name}", flags),
    ]
    values = {name: value for _, settings in sources for name, value in settings.items()}
    server = replace(
        usual,
        root=posixpath.normpath(posixpath.join("/", values.get("data-dir") or usual.root)),
        config=config,
        program=argv[0] or usual.program,
        service=service.name,
        is_openrc=bool(service.log_file),
        log_file=service.log_file,
        options=tuple(_public_options(argv)),
        environment_files=tuple(service.environment_files),
        join_sources=tuple(place for place, settings in sources if settings.get("server")),
        uses_s3=_is_on(values, "etcd-s3"),
    )
    if not distribution.is_rancher:
        storage = _section(load_or_empty(read(config)), "spec", "storage")
        is_other = storage.get("type") == "kine" or _section(storage, "etcd", "externalCluster")
        token_file = tuple(filter(None, [flags.get("token-file")]))
        return replace(server, join_sources=token_file), not (is_other or "single" in flags)
    is_external = values.get("datastore-endpoint") or _is_on(values, "disable-etcd")
    if distribution is Distribution.RKE2:
        return server, not is_external
    api_port = _port(values.get("https-listen-port"), usual.join_port)
    address = values.get("bind-address") or "127.0.0.1"
    api_url = f"https://{bracketed(address)}:{api_port}"
    server = replace(
        server,
        join_port=_port(values.get("supervisor-port"), api_port),
        api_url="" if _is_on(values, "disable-apiserver") else api_url,
    )
    is_clustered = values.get("server") or _is_on(values, "cluster-init")
    return server, bool(is_clustered) and not is_external


def _options_in(text: str) -> dict[str, str]:
    return {str(name): str(value or "") for name, value in load_or_empty(text).items()}


def _is_on(values: Mapping[str, str], name: str) -> bool:
    return values.get(name, "").lower() in ("true", "t", "1")


def _port(text: str | None, default: int) -> int:
    with suppress(ValueError):
        if 0 < (port := int(text or "")) < 65536:
            return port
    return default


def _public_options(argv: Sequence[str]) -> Iterator[str]:
    """Yield the options for `Server.options`. The operator has to fill in the other secrets."""
    words = changed_flags(argv, dict.fromkeys(filter(_LEFT_OUT.fullmatch, parse_flags(argv))))[1:]
    for before, word in zip(["", *words], words, strict=False):
        if word.startswith("-"):
            flag, _, value = word.partition("=")
            yield f"{flag}=SECRET" if value and may_be_secret(flag, value) else word
        else:
            yield "SECRET" if may_be_secret(before, word) else word
