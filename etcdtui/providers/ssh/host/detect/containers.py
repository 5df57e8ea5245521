"""The containers of Docker, Podman and nerdctl, as the engine's ``inspect`` describes them."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import PurePosixPath
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.settings.urls import split_urls
from etcdtui.model.state.advertised import is_loopback, parse_ip
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.providers.ssh.host.detect.shell_command import may_start_etcd, runs_member

COMPOSE = "com.docker.compose."
"""The prefix of the labels that Compose and podman-compose set."""
REMOVED = "removed"
"""The `Container.status` of a container that the engine no longer lists."""
UNLISTED = "unlisted"
"""The `Container.status` while the engine does not answer."""
_ORCHESTRATED = ("com.docker.swarm.service.name", "io.kubernetes.pod.name")
_TOOLS = frozenset({"etcdctl", "etcdutl", "never-started"})
"""Arguments of containers that use etcd's image for something else. The last is ours, to copy binaries."""
_LOOPBACK = {"": "127.0.0.1", "0.0.0.0": "127.0.0.1", "::": "::1"}  # noqa: S104
"""The address that reaches a listener on all addresses."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Container:
    tool: str
    id: str
    name: str
    """It identifies the node, because Compose gives a recreated container another ID."""
    image: str = ""
    image_id: str = ""
    status: str = ""
    """The engine's word, such as ``running``, ``restarting`` or ``exited``."""
    pid: int = 0
    exit_code: int = 0
    error: str = ""
    """The reason why the engine could not start it."""
    was_oom_killed: bool = False
    restarts: int = 0
    started_at: str = ""
    is_temporary: bool = False
    """Whether the engine deletes it once it stops."""
    argv: tuple[str, ...] = ()
    env: Mapping[str, str] = field(default_factory=dict)
    cwd: str = "/"
    user: str = ""
    mounts: Mapping[str, str] = field(default_factory=dict)
    """The host directory of each mount point. Empty for a volume that is mounted only while it is in use."""
    volumes: Mapping[str, str] = field(default_factory=dict)
    """The volume name or host path of each mount point that outlives the container."""
    needs_root: bool = True
    """False if the login account has listed it, as in the group ``docker`` or with rootless Podman."""
    labels: Mapping[str, str] = field(default_factory=dict)
    has_own_network: bool = False
    networks: frozenset[str] = frozenset()
    addresses: tuple[str, ...] = ()
    aliases: frozenset[str] = frozenset()
    """The names under which the other containers of its networks reach it."""
    published: Mapping[int, tuple[str, int]] = field(default_factory=dict)
    """The address and the port on the host, by the container's TCP port."""

    @property
    def project(self) -> str:
        return self.labels.get(f"{COMPOSE}project", "")

    @property
    def is_up(self) -> bool:
        return self.status in ("running", "paused", "stopping")

    @property
    def is_restarting(self) -> bool:
        # Podman has no such status. Its containers are ``exited`` once no restart is due.
        return self.status == "restarting" or (
            self.restarts > 0 and self.status in ("stopped", "initialized")
        )

    @property
    def starts_etcd(self) -> bool:
        """Whether its command starts a member, directly or through an entrypoint script like Bitnami's."""
        if not self.argv or not _TOOLS.isdisjoint(PurePosixPath(word).name for word in self.argv):
            return False
        has_settings = "ETCD_DATA_DIR" in self.env or "ETCD_INITIAL_CLUSTER" in self.env
        is_entrypoint = self.argv[0].endswith(".sh") and ("/etcd/" in self.argv[0] or has_settings)
        return runs_member(self.argv) and (is_entrypoint or may_start_etcd(self.argv))

    def mount_point_of(self, path: str) -> str:
        """Return the mount point that keeps a path inside the container; empty if none does."""
        nearest = max(filter(PurePosixPath(path).is_relative_to, self.mounts), key=len, default="")
        return nearest if nearest in self.volumes else ""

    def is_in_memory(self, path: str) -> bool:
        """Return whether a path inside the container is on a tmpfs, which ends with each stop."""
        return any(map(PurePosixPath(path).is_relative_to, self.mounts)) and not self.mount_point_of(path)

    def is_private(self, url: str) -> bool:
        """Return whether a URL names this container in a way that only its own networks understand."""
        return self.has_own_network and urlsplit(url).hostname in (self.name, *self.aliases, *self.addresses)

    def address_of(self, listener: str) -> tuple[str, int]:
        """Return the address at which the host reaches a listen URL of this container, and nothing else.

        Raises ProviderError if there is none.
        """
        name = urlsplit(listener).hostname or ""
        port = urlsplit(listener).port or 2379
        if not self.has_own_network:
            return _LOOPBACK.get(name, name), port
        if is_loopback(listener):
            problem = f"etcd listens only on loopback inside of the container {sanitize(self.name)}"
            raise ProviderError(problem, f"set listen-client-urls to 0.0.0.0:{port}")
        # A published port also works where the host has no route to the container, as without root.
        if port in self.published:
            name, port = self.published[port]
            return _LOOPBACK.get(name, name), port
        if not self.addresses:
            problem = f"the container {sanitize(self.name)} has no address"
            raise ProviderError(problem, f"publish its port {port}")
        return name if name in self.addresses else self.addresses[0], port


def parse_container(tool: str, text: str, plain_volumes: Collection[str]) -> Container | None:
    """Parse the JSON of ``inspect``. None if it is malformed, or if Swarm or a kubelet runs the container.

    Args:
        plain_volumes: the volumes that are ordinary directories.
    """
    with suppress(ValueError, KeyError, TypeError, AttributeError):
        found = read_json(text)
        state, config, host, network = (
            found.get(key) or {} for key in ("State", "Config", "HostConfig", "NetworkSettings")
        )
        labels, networks = config.get("Labels") or {}, network.get("Networks") or {}
        if any(label in labels for label in _ORCHESTRATED):
            return None
        mounts = found.get("Mounts") or ()
        variables = (str(entry).partition("=") for entry in config.get("Env") or ())
        path, arguments = str(found["Path"]), [str(word) for word in found.get("Args") or ()]
        # Podman repeats a command that has no arguments.
        arguments = [] if arguments == [path] else arguments
        addresses = (
            str(attachment.get(key))
            for key in ("IPAddress", "GlobalIPv6Address")
            for attachment in networks.values()
        )
        return Container(
            tool=tool, id=str(found["Id"]), name=str(found["Name"]).lstrip("/"),
            image=str(config.get("Image") or ""), image_id=str(found.get("Image") or ""),
            status=str(state.get("Status") or ""), pid=int(state.get("Pid") or 0),
            exit_code=int(state.get("ExitCode") or 0), error=str(state.get("Error") or ""),
            was_oom_killed=state.get("OOMKilled") is True, restarts=int(found.get("RestartCount") or 0),
            started_at=str(state.get("StartedAt") or ""), is_temporary=host.get("AutoRemove") is True,
            argv=(path, *arguments),
            env={name: value for name, _, value in variables if name.startswith(("ETCD_", "ETCDCTL_"))},
            cwd=str(config.get("WorkingDir") or "/"), user=str(config.get("User") or ""),
            mounts=dict.fromkeys(map(str, host.get("Tmpfs") or ()), "")
            | {str(mount["Destination"]): _source(mount, plain_volumes) for mount in mounts},
            volumes={
                str(mount["Destination"]): str(mount.get("Name") or mount.get("Source"))
                for mount in mounts if mount.get("Type") != "tmpfs"
            },
            labels={key: str(value) for key, value in labels.items() if ".compose." in key},
            has_own_network=host.get("NetworkMode") not in ("host", "", None), networks=frozenset(networks),
            addresses=tuple(filter(parse_ip, addresses)),
            aliases=frozenset(str(name) for attachment in networks.values()
 for name in attachment.get("Aliases") or ()),
            published={
                int(port.removesuffix("/tcp")): (str(bound[0].get("HostIp") or ""), int(bound[0]["HostPort"]))
                for port, bound in (network.get("Ports") or {}).items()
                if bound and port.endswith("/tcp")
            },
        )  # fmt: skip
    return None


def _source(mount: Mapping[str, Any], plain_volumes: Collection[str]) -> str:
    is_plain = mount.get("Type") == "bind" or mount.get("Name") in plain_volumes
    return str(mount.get("Source") or "") if is_plain else ""


class ContainerCluster(NamedTuple):
    """The containers on one host that belong to the same cluster, each with etcd's settings."""

    members: tuple[tuple[Container, Mapping[str, str]], ...]

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(sorted(container.name for container, _ in self.members))

    @property
    def label(self) -> str:
        """A name that selects the cluster."""
        return self.names[0]

    @property
    def summary(self) -> str:
        projects = sorted(
            {f"project {container.project}" for container, _ in self.members if container.project}
        )
        running = f"{sum(container.is_up for container, _ in self.members)} of {len(self.members)} running"
        return sanitize(", ".join((*projects, running)), 200)

    def is_named(self, names: Collection[str]) -> bool:
        return any(container.name in names or container.project in names for container, _ in self.members)

    def has_peer(self, urls: Collection[str]) -> bool:
        """Return whether a member has one of the peer URLs that other hosts know."""
        return any(
            url in urls and not is_loopback(url) and not container.is_private(url)
            for container, settings in self.members
            for url in _peer_urls(settings)
        )


class SeveralClusters(ProviderError):
    """The containers of a host belong to several clusters, and the profile names none."""

    question = "Select an etcd cluster"

    def __init__(self, message: str, candidates: Sequence[ContainerCluster]) -> None:
        super().__init__(message)
        self.candidates = tuple(candidates)


def initial_peers(settings: Mapping[str, str]) -> set[str]:
    """Return the peer URLs in ``initial-cluster``."""
    return {entry.partition("=")[2].strip() for entry in settings.get("initial-cluster", "").split(",")} - {
        ""
    }


def _peer_urls(settings: Mapping[str, str]) -> set[str]:
    return set(split_urls(settings.get("initial-advertise-peer-urls", "")))


def group(members: Sequence[tuple[Container, Mapping[str, str]]]) -> tuple[ContainerCluster, ...]:
    """Group containers into clusters. A stopped container on the data of a running one is a leftover."""
    in_use = {settings.get("data-dir") for container, settings in members if container.is_up} - {None}
    clusters: list[list[tuple[Container, Mapping[str, str]]]] = []
    for member in members:
        if member[0].is_up or member[1].get("data-dir") not in in_use:
            linked = [
                cluster for cluster in clusters if any(_are_peers(*member, *other) for other in cluster)
            ]
            clusters = [cluster for cluster in clusters if cluster not in linked]
            clusters.append([member, *(other for cluster in linked for other in cluster)])
    return tuple(
        sorted((ContainerCluster(tuple(cluster)) for cluster in clusters), key=lambda cluster: cluster.names)
    )


def _are_peers(one: Container, ours: Mapping[str, str], other: Container, theirs: Mapping[str, str]) -> bool:
    if _peer_urls(ours) & _peer_urls(theirs):
        return False
    links = (_peer_urls(ours) & initial_peers(theirs)) | (_peer_urls(theirs) & initial_peers(ours))
    is_discovered = any(
        ours.get(key) and ours[key] == theirs.get(key) for key in ("discovery", "discovery-srv")
    )
    # Two copies of a Compose file have the same URLs, on different networks.
    is_near = one.networks & other.networks or not (one.has_own_network or other.has_own_network)
    is_public = any(parse_ip(urlsplit(url).hostname or "") and not is_loopback(url) for url in links)
    return bool((links or is_discovered) and (is_near or (is_public and one.project == other.project)))
