"""The manual steps that change a container's definition. That definition belongs to the operator."""

import posixpath
import shlex
from collections.abc import Iterator

from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.environment import parse_variables
from etcdtui.model.settings.setting import Changes, variable_of
from etcdtui.providers.offline.wal_dir import is_separate
from etcdtui.providers.ssh.host.detect.containers import COMPOSE, Container
from etcdtui.providers.ssh.host.detect.detection import DetectedService

_MOUNTS = "{{range .Mounts}}{{println .Name .Source .Destination}}{{end}}"


def compose_up(container: Container) -> str:
    """Return the command that recreates only this container. Empty if Compose has not created it."""
    return _compose(container, "up", "-d", "--no-deps", container.labels.get(f"{COMPOSE}service", ""))


def _compose(container: Container, *arguments: str) -> str:
    labels = container.labels
    if not (container.project and labels.get(f"{COMPOSE}service")):
        return ""
    if any(label.startswith("io.podman.compose.") for label in labels):
        program = "podman-compose"
    else:
        program = (
            "docker-compose" if labels.get(f"{COMPOSE}version", "").startswith("1.") else "docker compose"
        )
    words = ["-p", container.project, *(word for file in _files(container) for word in ("-f", file))]
    if environment := labels.get(f"{COMPOSE}project.environment_file"):
        words += ["--env-file", environment]
    directory = labels.get(f"{COMPOSE}project.working_dir")
    change = f"cd {shlex.quote(directory)} && " if directory else ""
    return f"{change}{program} {shlex.join([*words, *arguments])}"


def _files(container: Container) -> list[str]:
    directory = container.labels.get(f"{COMPOSE}project.working_dir", "")
    names = container.labels.get(f"{COMPOSE}project.config_files", "").split(",")
    return [posixpath.normpath(posixpath.join(directory, name)) for name in names if name]


def recreate_steps(
    detected: DetectedService, container: Container, changes: Changes, version: str, archive_id: str
) -> Iterator[str]:
    """See `HostAccess.container_steps`."""
    tool = container.tool
    name = shlex.quote(container.name)
    data = detected.data_dir
    config_file = (parse_variables(detected.env) | parse_flags(detected.argv)).get("config-file", "")
    is_recreated = bool(version or not config_file or (archive_id and not data))
    if archive_id:
        yield f"run: {tool} stop {name}"
        if data:
            yield f"run: mv -T {shlex.quote(f'{data}/member')} {shlex.quote(f'{data}/before-{archive_id}')}"
        if data and is_separate(data, detected.wal_dir):
            target = shlex.quote(f"{data}/before-{archive_id}/wal")
            yield f"run: mkdir -p {target} && mv {shlex.quote(detected.wal_dir)}/*.wal {target}/"
    elif is_recreated:
        yield from _keeping_data(detected, container)
    if config_file and changes:
        yield f"in {detected.file_on_host(config_file)}:"
        yield from (
            f"  remove {key}" if value is None else f"  {key}: {value}" for key, value in changes.items()
        )
    if not is_recreated:
        yield f"run: {tool} restart {name}"
        return
    up = compose_up(container)
    service = container.labels.get(f"{COMPOSE}service")
    files = " or ".join(_files(container)) or "its Compose file"
    yield f"in {files}, in the service {service}:" if up else f"in the `{tool} run` command of {name}:"
    if version:
        yield f"  image: {_image(container.image, version)}"
    flags = parse_flags(detected.argv)
    if not config_file:
        for key, value in changes.items():
            # etcd refuses to start if a setting is both a flag and a variable.
            is_flag = key in flags and key in parse_flags(" ".join(container.argv).split())
            place, word = ("command", f"--{key}") if is_flag else ("environment", variable_of(key))
            yield f"  {place}: remove {word}" if value is None else f"  {place}: {word}={value}"
    yield f"run: {up}" if up else f"run: {tool} stop {name} && {tool} rm {name}, and then that command"


def _keeping_data(detected: DetectedService, container: Container) -> Iterator[str]:
    """Name the mounts without which the new container starts empty, and the commands that show them."""
    points = dict.fromkeys(map(container.mount_point_of, detected.inner_dirs))
    if not points or "" in points:
        yield "save a snapshot first: its data is not on a known mount, and may be deleted with the container"
        return
    mounts = " and ".join(f"{container.volumes[point]}:{point}" for point in points)
    yield f"keep the mount {mounts}: without it, etcd starts empty"
    yield f"check first: {shlex.join([container.tool, 'inspect', '-f', _MOUNTS, container.name])}"
    if config := _compose(container, "config"):
        yield f"compare with: {config}"
    else:
        yield f"compare with the -v and --mount options of its `{container.tool} run` command"


def _image(image: str, version: str) -> str:
    """Return the image with the tag of another version. Some publishers put a "v" before it."""
    folder, slash, last = image.partition("@")[0].rpartition("/")
    name, _, tag = last.partition(":")
    return f"{folder}{slash}{name}:{'' if tag[:1].isdecimal() or 'bitnami' in folder else 'v'}{version}"
