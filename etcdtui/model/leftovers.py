"""The table of everything that etcdtui leaves on a node or in Kubernetes. `make docs` prints it."""

import hashlib
import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from enum import Enum, auto
from typing import NamedTuple

from etcdtui.model.text import duration

BACKUP_PERIOD = 86_400
"""Seconds for which a colleague may want to undo a plan that is stored only in their account."""
NOTE_FILE = "comparison.json"
"""The file next to an archive's ``member`` that holds `Leftover.note`."""
MAX_NOTE_BYTES = 4096
LATCH_NAME = ".touch"
"""The directory in a data directory that keeps etcd from starting while a separate WAL is moved."""
NOT_COMPARED = "not compared with this cluster yet"
MADE_LIST = ".etcdtui-made"
"""The file that lists what etcdtui has made in its directory, with a line ``SIZE MTIME NAME`` for each."""
BACKED_UP = "etcdtui/backed-up-"
"""With a backup's ID, the annotation that lists the keys which etcdtui has made in a Secret."""


class Lifetime(Enum):
    """When `cleanup` removes a leftover that nothing needs. The values are for the manual."""

    TEMPORARY = "the end of its plan, or `cleanup`"
    BACKUP = "`cleanup` after a day, or if selected"
    SELECTED = "`cleanup`, only if selected"
    IN_USE = "not by `cleanup`"


class Area(Enum):
    """The part of a node in which a file's name has a meaning."""

    DATA = auto()
    """Inside the data directory, or next to it with its name as a prefix."""
    FORMER_DATA = auto()
    """The same on a host without etcd. The poll reads the records of all other nodes."""
    LOCAL_ARCHIVES = auto()
    CONFIGURATION = auto()
    """Next to a unit, a configuration file or a certificate."""
    SAVED_COMMANDS = auto()
    STATE = auto()
    """The directory of etcdtui in an account's home."""
    SCRATCH = auto()
    CACHE = auto()
    VERSIONS = auto()


@dataclass(frozen=True, slots=True)
class LeftoverKind:
    name: str
    lifetime: Lifetime
    origin: str
    """The operations that make it."""
    where: str
    needed: str
    """For how long it is needed."""
    blocks: str = ""
    patterns: tuple[tuple[Area, str], ...] = ()
    """Regular expressions for the names of its files. Kubernetes objects have none."""
    removed_by: str = ""
    """The command that ends a leftover which is `Lifetime.IN_USE`."""


# People name their own copies after the time, as in `.before-202701011200`.
_PLAN = r"(?!20\d{10})[0-9a-f]{12}"
_STAMP = r"\d{8}T\d{6}(\.\d{6})?Z"
_TAG = rf"({_PLAN}|{_STAMP})(-({_PLAN}|restored|forced|names|ca|drop|\d+))*"
_SCRATCH = r"snapshot-[0-9a-f]{16}\.db|etcdtui-(replay|trial)-[0-9a-f]{16}"
# These are work files, which a killed plan of any release leaves without a mark.
_RESERVED_NAME = r"(.*\.)?etcdtui-(part(\.\d+)?|operations|history|(replay|trial)-[0-9a-f]{16})"

ARCHIVE = LeftoverKind(
    "archive",
    Lifetime.SELECTED,
    origin="a restore, recovery or removal of a member",
    where="`DATA.shelf-ID`, `DATA.aside-TIME`, `DATA.undone.TIME`, `DATA/member.no-wal-N`",
    needed="while you may want its keys back",
    patterns=(
        (Area.DATA, rf"(shelf-|aside-|undone\.){_TAG}|member\.no-wal-\d+"),
        (Area.LOCAL_ARCHIVES, rf"[\w.-]+-{_TAG}"),
    ),
)
FENCE = LeftoverKind(
    "fence",
    Lifetime.SELECTED,
    origin="a restore or recovery",
    where="a text file `DATA/member`",
    needed="until the node gets data, or joins as a new member",
    blocks="the start of etcd",
    patterns=((Area.DATA, "member"),),
)
STAGED = LeftoverKind(
    "staged",
    Lifetime.TEMPORARY,
    origin="an interrupted plan",
    where="`DATA.etcdtui-part`, `FILE.etcdtui-part`",
    needed="until its plan finishes",
    patterns=(
        (Area.DATA, r"(.*\.)?etcdtui-part(\.\d+)?"),
        (Area.LOCAL_ARCHIVES, r".*\.etcdtui-part"),
        (Area.CONFIGURATION, r"(.*\.)?etcdtui-part|\.etcdtui-\w{6}"),
    ),
)
BACKUP = LeftoverKind(
    "backup",
    Lifetime.BACKUP,
    origin="a change of settings or certificates",
    where="`FILE.before-ID`, `FILE.undone-ID`, also of private keys; such keys in a Secret; "
    "the annotation `etcdtui/before-ID`",
    needed="while its plan may be undone",
    patterns=(
        (Area.CONFIGURATION, rf"(.*\.)?(before|undone)-{_TAG}(\.absent|\.part)?"),
        (Area.SAVED_COMMANDS, rf"before-{_TAG}\.json|json\.retired-{_TAG}"),
    ),
)
UPLOAD = LeftoverKind(
    "upload",
    Lifetime.BACKUP,
    origin="a restore, salvage, upgrade or trial start",
    where="snapshots in `~/.local/state/etcdtui`, binaries in `~/.cache/etcdtui` and `/var/cache/etcdtui`, "
    "`etcdtui-*` in `/tmp` and `/var/tmp`",
    needed="until its plan finishes",
    patterns=(
        (Area.STATE, _SCRATCH),
        (Area.SCRATCH, _SCRATCH),
        (Area.CACHE, r".*\.(tar\.gz|tgz)|[0-9a-f]{64}|[0-9a-f]{8}-[0-9a-f]{0,16}|part\.\w{6}"),
    ),
)
VERSION = LeftoverKind(
    "version",
    Lifetime.SELECTED,
    origin="an upgrade",
    where="`.etcd-versions/` next to the binary",
    needed="while you may want to switch to that version",
    patterns=((Area.VERSIONS, r"v\d+\.\d+\.\d+[\w-]*"),),
)
RETIRED = LeftoverKind(
    "retired",
    Lifetime.SELECTED,
    origin="a removal of a member",
    where="`FILE.retired-TIME`; the previous setup in `~/.local/state/etcdtui/HOST.retired.json`",
    needed="while the host may join the same cluster again with its old configuration",
    patterns=((Area.CONFIGURATION, rf"(.*\.)?retired-{_STAMP}"),),
)
RECORD = LeftoverKind(
    "record",
    Lifetime.TEMPORARY,
    origin="a restore, recovery or change of members",
    where="`DATA.etcdtui-operations`, or the annotation `etcdtui/operations`",
    needed="until its plan finishes, or the cluster is repaired",
    patterns=((Area.FORMER_DATA, "etcdtui-operations"),),
)
GATE = LeftoverKind(
    "gate",
    Lifetime.TEMPORARY,
    origin="a restore or recovery",
    where="the scheduling gate and annotation `etcdtui/hold` in the pod template",
    needed="until the data is in place",
    blocks="the start of every new pod",
)
STRATEGY = LeftoverKind(
    "strategy",
    Lifetime.TEMPORARY,
    origin="a change of the pod template",
    where="`updateStrategy: OnDelete`, with the annotation `etcdtui/update-strategy`",
    needed="until all pods have the current template",
    blocks="the rollout of `kubectl rollout restart` and `helm upgrade`",
)
FIELDS = LeftoverKind(
    "fields",
    Lifetime.TEMPORARY,
    origin="a change of a Kubernetes object",
    where="the manager `etcdtui` in `managedFields`",
    needed="until its plan finishes",
    blocks="a server-side apply of other values",
)
SCRIPTS = LeftoverKind(
    "scripts",
    Lifetime.TEMPORARY,
    origin="a stop of a Bitnami pod",
    where="the annotation `etcdtui/disaster-recovery`, or `member_removal.log` as a symlink",
    needed="until all pods are healthy",
    blocks="the chart's disaster recovery, or its preStop hook",
)
HELPER = LeftoverKind(
    "helper",
    Lifetime.TEMPORARY,
    origin="access to a volume",
    where="a pod with the label `etcdtui/helper`",
    needed="until its plan finishes",
    blocks="the use of its volume on another machine",
)
SIZE = LeftoverKind(
    "size",
    Lifetime.TEMPORARY,
    origin="a stop of pods",
    where="the annotations `etcdtui/stopped-from` and `etcdtui/data-dir`",
    needed="while pods are stopped",
)
STOPPED = LeftoverKind(
    "stopped",
    Lifetime.IN_USE,
    origin="a stop of a pod",
    where="`MANIFEST.stopped-by-etcdtui`, or an image name that ends with `halted-by-etcdtui`",
    needed="while the member is stopped",
    blocks="the start of that pod",
    patterns=((Area.CONFIGURATION, r"(.*\.)?stopped-by-etcdtui"),),
    removed_by="`start` or `replace-member`",
)
VOLUME = LeftoverKind(
    "volume",
    Lifetime.SELECTED,
    origin="a removal of a pod",
    where="a PVC without a pod; the next `scale` up also deletes it",
    needed="while you may want its keys back",
)
BOOKKEEPING = LeftoverKind(
    "bookkeeping",
    Lifetime.IN_USE,
    origin="any plan",
    where="locks and saved start commands in `/run/etcdtui` and `~/.local/state/etcdtui`; "
    "`.etcdtui-made` next to backups; `NAME.unfinished` of a bootstrap; "
    "the team's history in `DATA.etcdtui-history`; the Leases `etcdtui-NAME` and `etcdtui-NAME.history`; "
    "other `etcdtui/` annotations",
    needed="while you use etcdtui",
    patterns=(
        (Area.STATE, r".*\.lock"),
        (Area.SAVED_COMMANDS, r"(retired\.)?json"),
        (Area.DATA, "etcdtui-history"),
    ),
    removed_by="`rm` or `kubectl`",
)

KINDS = {
    kind.name: kind
    for kind in (
        ARCHIVE, FENCE, STAGED, BACKUP, UPLOAD, VERSION, RETIRED, RECORD, GATE, STRATEGY, FIELDS, SCRIPTS,
        HELPER, SIZE, STOPPED, VOLUME, BOOKKEEPING,
    )
}  # fmt: skip


@dataclass(frozen=True, slots=True)
class Leftover:
    """One file, directory or part of a Kubernetes object. Its texts are untrusted."""

    kind: LeftoverKind
    node: str
    """Empty if it belongs to the whole cluster."""
    path: str
    size: int | None = None
    """Bytes on the disk."""
    age: float | None = None
    """Seconds since it was made."""
    data_dir: str = ""
    """The directory with an archive's data; empty if it has none."""
    needed: str = ""
    """The reason why it must stay for now."""
    note: str = ""
    """The content of `NOTE_FILE` in `data_dir`; empty if there is none, or it cannot be read."""
    stamp: str = ""
    """A digest of the names, sizes and mtimes of the files in ``member`` of `data_dir`; empty if unknown."""
    writes: str = ""
    """Completes "the archive has ..." with its stored answer; empty if it has none that still holds."""
    is_harmless: bool | None = None
    """Whether that answer says that it has no writes of its own."""
    is_ours: bool = True
    """False if only its name suggests that etcdtui has made it. Only its own ID selects it then."""

    @property
    def id(self) -> str:
        name = f"{self.kind.name} {self.node} {self.path}"
        return hashlib.sha256(name.encode(errors="replace")).hexdigest()[:8]

    @property
    def name(self) -> str:
        """The path without the directory of a file."""
        return self.path.rpartition("/")[2] if self.path.startswith("/") else self.path

    @property
    def label(self) -> str:
        place = f"{self.node}:{self.path}" if self.node else self.path
        return f"{self.kind.name} {place}"

    @property
    def age_text(self) -> str:
        return "-" if self.age is None else duration(self.age)

    @property
    def plan(self) -> str:
        """The ID of the plan that made it; empty if its name has none."""
        match = re.search(rf"[- ]({_PLAN})\b", self.name)
        return match[1] if match else ""

    @property
    def origin(self) -> str:
        return f"{self.kind.origin}, plan {self.plan}" if self.plan else self.kind.origin

    @property
    def is_unneeded(self) -> bool:
        """Whether `cleanup` removes it without being told to."""
        if self.needed or not self.is_ours:
            return False
        if self.kind.lifetime is Lifetime.BACKUP:
            return self.age is not None and self.age > BACKUP_PERIOD
        return self.kind.lifetime is Lifetime.TEMPORARY

    @property
    def status(self) -> str:
        if self.needed:
            return "needed"
        return "unneeded" if self.is_unneeded else "optional"


class Survey(NamedTuple):
    """The result of a search for leftovers."""

    leftovers: tuple[Leftover, ...] = ()
    unread: tuple[str, ...] = ()
    """For each place that could not be searched, its name and the reason."""
    has_failed: bool = False
    """Whether one of these searches should have worked; see `Unknown.has_failed`."""


def by_node(leftovers: Iterable[Leftover]) -> dict[str, list[Leftover]]:
    groups: dict[str, list[Leftover]] = {}
    for leftover in leftovers:
        groups.setdefault(leftover.node, []).append(leftover)
    return groups


def merge_surveys(surveys: Iterable[Survey]) -> Survey:
    leftovers: dict[str, Leftover] = {}
    unread: list[str] = []
    has_failed = False
    for survey in surveys:
        leftovers |= {leftover.id: leftover for leftover in survey.leftovers}
        unread += survey.unread
        has_failed |= survey.has_failed
    return Survey(tuple(leftovers.values()), tuple(dict.fromkeys(unread)), has_failed)


def is_reserved(area: Area, name: str) -> bool:
    """Return whether a leftover has etcdtui's own name, or is in its state directory."""
    return area in (Area.STATE, Area.SAVED_COMMANDS) or bool(re.fullmatch(_RESERVED_NAME, name, re.ASCII))


def kind_of_name(area: Area, name: str) -> LeftoverKind | None:
    """Return the kind of a file; None if etcdtui gives no file that name."""
    for kind in KINDS.values():
        for pattern_area, pattern in kind.patterns:
            if pattern_area is area and re.fullmatch(pattern, name, re.ASCII):
                return kind
    return None


Wanted = Callable[[Leftover], bool]
"""Selects archives by their node and path, which saves measuring the others."""


def everything(_leftover: Leftover) -> bool:
    return True
