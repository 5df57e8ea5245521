"""The ways in which people run etcd in containers."""

from dataclasses import dataclass

from tests.labs.containers.lab import IMAGE, OPERATOR, Lab
from tests.support.waiting import wait_until

QUOTA = 16 << 20
_LISTEN = f"--quota-backend-bytes={QUOTA} --listen-client-urls=http://0.0.0.0:2379"
PROJECTS = "/var/lib/projects"


@dataclass(frozen=True)
class Member:
    node: str
    """Its name in etcdtui."""
    host: int
    container: str
    data: str
    """Its data directory on the host."""


@dataclass(frozen=True)
class Layout:
    project: str
    members: tuple[Member, ...]
    files: dict[int, str]
    """The Compose file of each host. For Podman, the arguments of `podman run`, a container on each line."""
    tool: str = "docker"
    owner: int = 0
    prepare: str = ":"


def _volume(project: str, name: str) -> str:
    return f"/var/lib/docker/volumes/{project}_{name}/_data"


SINGLE = Layout(
    "vectors",
    (Member("h1", 1, "vectors-etcd", f"{PROJECTS}/vectors/data"),),
    {
        1: f"""services:
  etcd:
    image: {IMAGE}
    container_name: vectors-etcd
    command: etcd -data-dir /etcd {_LISTEN} -advertise-client-urls=http://127.0.0.1:2379
    volumes: [./data:/etcd]
"""
    },
)
"""As under Milvus: a bind mount, a loopback URL and no published port."""

PUBLISHED = Layout(
    "gateway",
    (Member("h1", 1, "gateway-etcd", f"{PROJECTS}/gateway/data"),),
    {
        1: f"""services:
  etcd:
    image: {IMAGE}
    container_name: gateway-etcd
    command: etcd
    user: "1001"
    restart: always
    environment:
      ETCD_DATA_DIR: /store
      ETCD_QUOTA_BACKEND_BYTES: "{QUOTA}"
      ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd:2379
    volumes: [./data:/store]
    ports: ["2379:2379"]
"""
    },
    owner=1001,
    prepare="mkdir -m 777 data",
)
"""As under APISIX: variables, a published port, and an account that does not own the data directory."""


def _flags(name: str, address: str, peers: dict[str, str]) -> str:
    cluster = ",".join(f"{own}=http://{at}:2380" for own, at in peers.items())
    return (
        f"etcd --name={name} --data-dir=/etcd-data {_LISTEN} --advertise-client-urls=http://{address}:2379 "
        f"--listen-peer-urls=http://0.0.0.0:2380 --initial-advertise-peer-urls=http://{address}:2380 "
        f"--initial-cluster={cluster}"
    )


_TRIO = {name: name for name in ("etcd1", "etcd2", "etcd3")}
BRIDGE = Layout(
    "trio",
    tuple(Member(name, 1, name, _volume("trio", name)) for name in _TRIO),
    {
        1: "volumes: {etcd1: {}, etcd2: {}, etcd3: {}}\nservices:\n"
        + "".join(
            f"""  {name}:
    image: {IMAGE}
    container_name: {name}
    command: {_flags(name, name, _TRIO)}
    volumes: ["{name}:/etcd-data"]
"""
            for name in _TRIO
        )
    },
)
"""Three containers that advertise their service names, with named volumes."""

PODMAN = Layout(
    "trio",
    tuple(Member(name, 1, name, f"/var/lib/containers/storage/volumes/{name}/_data") for name in _TRIO),
    {
        1: "\n".join(
            f"--name {name} --network trio --restart always -v {name}:/etcd-data {IMAGE} "
            f"/usr/local/bin/{_flags(name, name, _TRIO)}"
            for name in _TRIO
        )
    },
    tool="podman",
    prepare="podman network create trio",
)

_HOSTS = {f"n{n}": f"192.0.2.{n}" for n in (1, 2, 3)}
HOST_NETWORK = Layout(
    "hosts",
    tuple(Member(f"h{n}", n, "etcd", "/var/lib/etcd") for n in (1, 2, 3)),
    {
        n: f"""services:
  etcd:
    image: {IMAGE}
    container_name: etcd
    network_mode: host
    restart: always
    command: {_flags(f"n{n}", _HOSTS[f"n{n}"], _HOSTS)}
    volumes: [/var/lib/etcd:/etcd-data]
"""
        for n in (1, 2, 3)
    },
)


class Cluster:
    """A running layout. Keys are read and written with the image's etcdctl."""

    def __init__(self, lab: Lab, layout: Layout, *, this_host: bool = False) -> None:
        self.lab, self.layout, self.members = lab, layout, layout.members
        self.directory = f"{PROJECTS}/{layout.project}"
        others = ",".join(f"h{host}" for host in layout.files if not (this_host and host == 1))
        self.operator = 1 if this_host else OPERATOR
        self.target = (*["--this-host"] * this_host, *(("--ssh", others) if others else ()))
        self.name = "h1" if this_host else others
        for host, text in layout.files.items():
            lab.load_image(host, layout.tool)
            create = f"mkdir -p {self.directory}; cd {self.directory}; cat > docker-compose.yml"
            lab.sh(host, f"{create}; {layout.prepare}", text)
        if this_host and others:
            keys = f"cd {lab.top}/home; tar -c .ssh | base64"
            lab.sh(1, "base64 -d | tar -x", lab.sh(OPERATOR, keys))
        self.up()

    def up(self) -> None:
        for host, text in self.layout.files.items():
            lines = [f"podman run -d --pull never {line}" for line in text.splitlines()]
            self.compose(host, "\n".join(lines) if self.layout.tool == "podman" else "docker-compose up -d")
        for member in self.members:
            self.await_health(member)

    def down(self) -> None:
        for host in self.layout.files:
            self.compose(
                host, "podman rm -af -t 0" if self.layout.tool == "podman" else "docker-compose down -t 1"
            )

    def compose(self, host: int, line: str) -> str:
        return self.lab.sh(host, f"cd {self.directory}; {line}")

    def engine(self, member: Member, verb: str, rest: str = "") -> str:
        return self.lab.sh(member.host, f"{self.layout.tool} {verb} {member.container} {rest}")

    def etcdctl(self, member: Member, line: str) -> str:
        return self.engine(member, "exec", f"/usr/local/bin/etcdctl {line}")

    def await_health(self, member: Member) -> None:
        argv = self.layout.tool, "exec", member.container, "/usr/local/bin/etcdctl", "endpoint", "health"
        wait_until(lambda: self.lab.call(member.host, *argv).returncode == 0, timeout=90, pause=0.3)

    def status(self, member: Member) -> str:
        return self.engine(member, "inspect -f '{{.State.Status}}'")

    def put(self, value: str) -> None:
        self.etcdctl(self.members[0], f"put kept {value}")

    def values(self) -> set[str]:
        return {self.etcdctl(member, "get kept --print-value-only") for member in self.members}

    def survives_down_and_up(self, value: str) -> None:
        assert self.values() == {value}
        self.down()
        self.up()
        assert self.values() == {value}

    def run(self, *words: str, code: int | None = 0) -> str:
        return self.lab.etcdtui(self.operator, *words, *self.target, "--timeout", "5s", code=code)

    def act(self, *words: str, code: int | None = 0) -> str:
        return self.run(*words, "--yes", "--override", self.name, code=code)

    def damage(self, member: Member) -> None:
        """Overwrite the meta pages of a stopped member's database."""
        self.lab.sh(
            member.host, f"dd if=/dev/zero of={member.data}/member/snap/db bs=4096 count=2 conv=notrunc"
        )
