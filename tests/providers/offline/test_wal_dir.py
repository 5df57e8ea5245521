"""A separate WAL moves with its member, wherever the scripts are killed.

The files are fakes, except in the test of the latch. A kill proves nothing about flushes.
"""

import fcntl
import os
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Sequence
from itertools import count
from pathlib import Path

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.leftovers import LATCH_NAME
from etcdtui.providers.leftovers.directory_search import around_data, find_files
from etcdtui.providers.offline.archive import CommandOutput, Restore, RestoreTool
from etcdtui.providers.offline.data_dir import ShellFiles
from etcdtui.providers.offline.wal_dir import Direction, layout_problem
from etcdtui.providers.ssh.bootstrap.member_setup import data_removal
from etcdtui.providers.ssh.host.data.data_dir import HostData
from tests.providers.offline.plain_node import Plain, call
from tests.support.tools import BOTH, etcd
from tests.support.waiting import wait_until

PLAN = "0123456789ab"
NAMES = ("snap/db", "wal/0-0.wal", "wal/1-9.wal")
OLD, NEW = ({name: f"{age} {name}" for name in NAMES} for age in ("old", "new"))
RESTORE = Restore("/dev/null", {"n1": "http://n1:2380"}, "token-1")
TOOL = f"""#!/bin/sh
mkdir -p "$5/member/snap" "$5/member/wal"
for name in {" ".join(NAMES)}; do printf %s "new $name" >"$5/member/$name"; done
"""
# It counts the changes in a file. The fatal copy is cut short, and then the whole script is killed.
TRAP = """#!/bin/sh
case ${{0##*/}} in sync) exit 0;; ln) [ -z "$OTHER_DISK" ] || exit 1;; esac
read -r left <"$COUNTDOWN"; echo $((left - 1)) >"$COUNTDOWN"
[ "$left" = 0 ] || exec {real} "$@"
case ${{0##*/}} in cp) for target; do :; done; printf half >"$target";; esac
kill -9 0
"""


class Killed(Exception):
    pass


class Node(Plain):
    """A node with the scripts of a host, and with old data in two directories."""

    archive_script = HostData.fencing_script
    unarchive_script = HostData.unarchive_script

    def __init__(self, root: Path, wal: str = "disk/it's wal") -> None:
        self.root = Path(tempfile.mkdtemp(dir=root))
        self.data, self.wal = self.root / "data", self.root / wal
        super().__init__(self.data)
        self.wal_dir = str(self.wal)
        self.archive = Path(self.archive_path(PLAN))

        (self.data / "member/snap").mkdir(parents=True)
        self.wal.mkdir(parents=True)
        for name, text in OLD.items():
            (self.data / "member" / name if name == "snap/db" else self.wal / name[4:]).write_text(text)
        self._tool = self.root / "etcdutl"
        self._tool.write_text(TOOL)
        self._tool.chmod(0o700)

    def find_tool(self) -> RestoreTool:
        return RestoreTool(str(self._tool), "etcdutl")

    def call(self, argv: Sequence[str], timeout: float, stdin: bytes = b"") -> CommandOutput:
        done = subprocess.run(argv, input=stdin, capture_output=True, check=False, start_new_session=True)
        if done.returncode < 0:
            raise Killed
        return CommandOutput(done.returncode, done.stdout.decode(), done.stderr.decode())

    def seen_by_etcd(self) -> dict[str, str] | None:
        """Return the files with which etcd would start; None if it cannot start."""
        if (self.data / LATCH_NAME).is_dir() or (self.data / "member").is_file():
            return None
        files = {f"snap/{file.name}": file for file in self.data.glob("member/snap/*")}
        files |= {f"wal/{file.name}": file for file in self.wal.glob("*.wal")}
        return {name: file.read_text() for name, file in files.items()}

    def live(self) -> dict[str, str]:
        return contents(self.data, self.wal_dir)


def names_in(folder: Path) -> list[str]:
    return [path.name for path in folder.iterdir()]


def contents(data: Path, wal_dir: str = "") -> dict[str, str]:
    """Return the files as a diagnosis or a comparison reads them."""
    files = ShellFiles(str(data), lambda argv: call(argv).out.encode(), wal_dir)
    return {name: files.read(name, [(0, 1)])[0].decode() for name in files.list()}


@pytest.fixture
def kill_at(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[int], object]:
    """Return a function that sets the number of changes after which a script dies. -1 means never."""
    folder, countdown = tmp_path / "traps", tmp_path / "countdown"
    folder.mkdir()
    for tool in ("cp", "ln", "mkdir", "mv", "rm", "rmdir", "sync"):
        (folder / tool).write_text(TRAP.format(real=shutil.which(tool)))
        (folder / tool).chmod(0o700)
    countdown.write_text("-1\n")
    monkeypatch.setenv("COUNTDOWN", str(countdown))
    monkeypatch.setenv("OTHER_DISK", "1")
    monkeypatch.setenv("PATH", f"{folder}:{os.environ['PATH']}")
    return lambda number: countdown.write_text(f"{number}\n")


def archive(node: Node) -> None:
    node.plan_archive(PLAN).run()


def unarchive(node: Node) -> None:
    node.plan_unarchive(PLAN).run()


def restore(node: Node) -> None:
    node.plan_restore(RESTORE, staged=True).run()


def stage(node: Node) -> None:
    node.plan_stage_restore(RESTORE).run()


def undo_restore(node: Node) -> None:
    node.plan_archive(f"{PLAN}-restored").run()
    unarchive(node)


def start(node: Node) -> None:
    node.run(node.with_wal(["true"], Direction.IN))


Act = Callable[[Node], None]


def killed_nodes(
    root: Path, kill_at: Callable[[int], object], before: Sequence[Act], act: Act
) -> Iterator[Node]:
    """Yield a node for each change that `act` makes, killed just before that change."""
    for number in count():
        node = Node(root)
        for earlier in before:
            earlier(node)
        kill_at(number)
        try:
            act(node)
        except Killed:
            kill_at(-1)
            yield node
        else:
            assert number > 8
            return


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "act", "then", "expected"),
    [
        ((), archive, unarchive, OLD),
        ((archive, stage), restore, restore, NEW),
        pytest.param((), archive, archive, None, marks=pytest.mark.long),
        pytest.param((archive,), unarchive, unarchive, OLD, marks=pytest.mark.long),
        pytest.param((archive, stage), restore, undo_restore, OLD, marks=pytest.mark.long),
    ],
)
def test_no_kill_loses_data_or_lets_etcd_start_on_half_of_it(
    tmp_path: Path,
    kill_at: Callable[[int], object],
    before: Sequence[Act],
    act: Act,
    then: Act,
    expected: dict[str, str] | None,
) -> None:
    for node in killed_nodes(tmp_path, kill_at, before, act):
        assert node.seen_by_etcd() in (None, OLD, NEW)
        assert node.live() in ({}, OLD, NEW)
        assert OLD in (node.live(), contents(node.archive))

        then(node)
        assert node.seen_by_etcd() == expected
        assert expected == OLD or contents(node.archive) == OLD
        assert not (node.data / LATCH_NAME).exists() and not list(node.data.glob("member/wal*"))


@pytest.mark.long
def test_start_completes_an_interrupted_move(tmp_path: Path, kill_at: Callable[[int], object]) -> None:
    for node in killed_nodes(tmp_path, kill_at, (), archive):
        was_whole = node.live() == OLD
        start(node)
        assert node.seen_by_etcd() == OLD if was_whole else not node.seen_by_etcd()


@pytest.mark.parametrize("version", BOTH)
def test_etcd_does_not_start_under_the_latch(tmp_path: Path, version: str) -> None:
    (tmp_path / "data" / LATCH_NAME).mkdir(parents=True)
    peer, client = "unix://peer:1", "unix://client:1"
    argv = [
        etcd(version), "--data-dir=data", "--wal-dir=wal", f"--listen-peer-urls={peer}",
        f"--listen-client-urls={client}", f"--advertise-client-urls={client}",
    ]  # fmt: skip
    done = subprocess.run(argv, cwd=tmp_path, capture_output=True, text=True, timeout=60, check=False)
    assert done.returncode and f"{LATCH_NAME}: is a directory" in done.stderr
    assert names_in(tmp_path / "data") == [LATCH_NAME] and not (tmp_path / "wal").exists()


@pytest.mark.slow
@pytest.mark.usefixtures("tools")
@pytest.mark.parametrize("wal", ["data/wal", "disk/it's wal"])
def test_restore_and_its_undo_keep_the_wal_directory_and_its_other_files(tmp_path: Path, wal: str) -> None:
    if not shutil.which("flock"):
        # Debian's BusyBox is built without it.
        (tmp_path / "bin/flock").symlink_to("/usr/bin/flock")
    node = Node(tmp_path, wal)
    (node.wal / "lost+found").mkdir()
    inode = node.wal.stat().st_ino

    for act in (archive, archive, restore, restore):
        act(node)
    assert (node.seen_by_etcd(), contents(node.archive)) == (NEW, OLD)
    undo_restore(node)
    assert (node.seen_by_etcd(), contents(Path(f"{node.archive}-restored"))) == (OLD, NEW)
    assert node.wal.stat().st_ino == inode and (node.wal / "lost+found").is_dir()


def test_young_member_is_not_taken_for_the_rest_of_a_failed_start(tmp_path: Path) -> None:
    """Both have only ``snap/db`` in ``member``."""
    node = Node(tmp_path)
    with pytest.raises(NodeError, match="holds the data of a member"):
        restore(node)
    assert node.seen_by_etcd() == OLD


def test_wal_without_a_data_directory_is_archived_and_blocks_a_restore(tmp_path: Path) -> None:
    node = Node(tmp_path)
    shutil.rmtree(node.data)
    with pytest.raises(NodeError, match="holds the data of a member"):
        restore(node)
    archive(node)
    assert contents(node.archive).keys() == set(NAMES[1:]) and not names_in(node.wal)


def test_unused_wal_at_the_default_place_does_not_replace_the_real_one(tmp_path: Path) -> None:
    node = Node(tmp_path)
    stale = node.data / "member/wal/0-0.wal"
    stale.parent.mkdir()
    stale.write_text("stale")
    archive(node)
    assert contents(node.archive) == OLD
    unarchive(node)
    assert (node.seen_by_etcd(), stale.read_text()) == (OLD, "stale")


def test_undo_after_a_wrong_wal_dir_was_removed_finds_the_wal(tmp_path: Path) -> None:
    node = Node(tmp_path)
    node.wal = node.wal.rename(node.data / "member/wal")
    archive(node)
    node.wal_dir = ""
    unarchive(node)
    assert node.seen_by_etcd() == OLD


def test_wal_that_appears_beside_a_fence_is_never_deleted(tmp_path: Path) -> None:
    node = Node(tmp_path)
    archive(node)
    (node.wal / "0-0.wal").write_text("other")
    for act in (archive, unarchive, restore):
        with pytest.raises(NodeError):
            act(node)
    assert (node.wal / "0-0.wal").read_text() == "other"
    assert (node.seen_by_etcd(), contents(node.archive)) == (None, OLD)


def test_file_that_differs_from_its_copy_is_never_deleted(tmp_path: Path) -> None:
    node = Node(tmp_path)
    shutil.copytree(node.wal, node.data / "member/wal")
    (node.data / LATCH_NAME).mkdir()
    (node.wal / "1-9.wal").write_text("newer")
    for act in (archive, start):
        with pytest.raises(NodeError, match="is not a part of the WAL"):
            act(node)
    assert (node.wal / "1-9.wal").read_text() == "newer"


def test_wal_is_not_taken_for_its_own_copy(tmp_path: Path) -> None:
    node = Node(tmp_path)
    (node.data / "member/wal").symlink_to(node.wal)
    (node.data / LATCH_NAME).mkdir()
    with pytest.raises(NodeError, match="the same directory"):
        start(node)
    assert node.live() == OLD


def test_wal_of_an_etcd_that_has_just_started_stays(tmp_path: Path) -> None:
    node = Node(tmp_path)
    with (node.data / "member/snap/db").open() as database:
        fcntl.flock(database, fcntl.LOCK_EX)
        with pytest.raises(NodeError, match="has locked"):
            archive(node)
    assert node.seen_by_etcd() == OLD


def test_wal_of_another_running_etcd_stays(tmp_path: Path) -> None:
    """A copied configuration names the same wal-dir."""
    node = Node(tmp_path)
    shutil.rmtree(node.wal)
    peer, client = "unix://peer:1", "unix://client:1"
    argv = [
        etcd(), "--data-dir=other", f"--wal-dir={node.wal}", f"--listen-peer-urls={peer}",
        f"--listen-client-urls={client}", f"--advertise-client-urls={client}",
    ]  # fmt: skip
    teardown = data_removal(node.data_dir, node.wal_dir, delete=True)[1]

    with subprocess.Popen(argv, cwd=tmp_path, stderr=subprocess.DEVNULL) as other:
        try:
            (file,) = wait_until(lambda: list(node.wal.glob("*.wal")), "etcd has created its WAL")
            for act in (archive, lambda node: node.run(teardown)):
                with pytest.raises(NodeError, match=f"process {other.pid} .* uses the WAL"):
                    act(node)
            assert file.exists() and not (node.data / LATCH_NAME).exists()
        finally:
            other.kill()

    # A mere reader, such as a diagnosis, is no obstacle.
    with file.open():
        archive(node)
    assert (node.archive / "member/wal" / file.name).exists()


@pytest.mark.usefixtures("kill_at")
def test_full_disk_leaves_the_member_able_to_start(tmp_path: Path) -> None:
    node = Node(tmp_path)
    (tmp_path / "traps/cp").write_text("#!/bin/sh\necho 'cp: No space left on device' >&2; exit 1\n")
    with pytest.raises(NodeError, match="No space left"):
        archive(node)
    assert node.seen_by_etcd() == OLD and names_in(node.data / "member") == ["snap"]


def test_commands_in_the_fence_bring_both_directories_back(tmp_path: Path) -> None:
    node = Node(tmp_path)
    archive(node)
    commands = [line for line in (node.data / "member").read_text().splitlines() if line.startswith("    ")]
    for command in commands:
        subprocess.run(["sh", "-c", command], check=True)
    assert node.seen_by_etcd() == OLD


def test_stamp_of_an_archive_covers_its_wal(tmp_path: Path) -> None:
    node = Node(tmp_path)
    archive(node)

    def stamps() -> list[str]:
        survey = find_files("n1", around_data(node.data_dir), lambda argv: call(argv).out)
        return [leftover.stamp for leftover in survey.leftovers if leftover.stamp]

    (before,) = stamps()
    (node.archive / "member/wal/1-9.wal").write_text("longer than before")
    assert stamps() not in ([], [before])


@pytest.mark.parametrize(
    ("wal", "is_refused"),
    [("/d/etcd", True), ("/d", True), ("/d/etcd/member/log", True), ("/d/etcd/wal", False), ("/d/et", False)],
)
def test_wal_directory_must_not_contain_the_data_or_move_with_it(wal: str, is_refused: bool) -> None:
    assert bool(layout_problem("/d/etcd", wal)) == is_refused


@pytest.mark.parametrize("delete", [False, True])
def test_teardown_leaves_no_wal_for_the_next_cluster(tmp_path: Path, delete: bool) -> None:
    node = Node(tmp_path)
    node.run(data_removal(node.data_dir, node.wal_dir, delete=delete)[1])
    assert node.seen_by_etcd() == {}
    assert [contents(kept) for kept in node.root.glob("data.destroyed.*")] == ([] if delete else [OLD])
