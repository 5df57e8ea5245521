"""Socket directories of running consoles are kept, even in another PID namespace. Stale ones are deleted."""

import os
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent import futures
from pathlib import Path

import pytest

from etcdtui.etcd import sockets
from etcdtui.etcd.sockets import Listener, address_of, delete_directory, make_directory, new_path
from tests.support.timeouts import scaled_timeout

CONSOLE = "from etcdtui.etcd.sockets import make_directory as m; print(m(), flush=True); input()"


@pytest.fixture(autouse=True)
def place(monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Use a short temporary directory, because a socket path is limited to 107 bytes."""
    with tempfile.TemporaryDirectory(dir="/tmp") as made:
        monkeypatch.setenv("TMPDIR", made)
        monkeypatch.setattr("tempfile.tempdir", made)
        monkeypatch.setattr(sockets, "_SOCKET_CHECK_INTERVAL", 0.05)
        yield Path(made)


def test_only_directories_of_exited_consoles_are_deleted(place: Path) -> None:
    with subprocess.Popen(
        [sys.executable, "-c", CONSOLE], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as other:
        assert other.stdout is not None
        made = Path(other.stdout.readline().strip())
        # Simulate a console in another PID namespace, whose PID does not exist here.
        theirs = made.rename(place / "etcdtui-999999999-theirs")
        ours = make_directory()
        assert theirs.exists()
        other.kill()
        other.wait(scaled_timeout(10))
        assert make_directory() != ours
        assert ours.exists()
        assert not theirs.exists()


def test_deleted_socket_is_recreated() -> None:
    directory = make_directory()
    listener = Listener(directory / "0.sock", lambda near: near.close())
    for delete, path in ((shutil.rmtree, directory), (os.unlink, listener.path)):
        delete(path)
        deadline = time.monotonic() + scaled_timeout(30)
        while not _listens(listener.path):
            assert time.monotonic() < deadline
            time.sleep(0.01)
        assert directory.stat().st_mode & 0o777 == 0o700
    listener.close()
    delete_directory(directory)
    assert not directory.exists()


def _listens(path: Path | str) -> bool:
    with socket.socket(socket.AF_UNIX) as near:
        return near.connect_ex(str(path)) == 0


def test_directory_recreated_by_another_user_gets_no_connection() -> None:
    """Any user can recreate the directory after root has cleaned /tmp, and passwords pass through these
    sockets.
    """
    directory = make_directory()
    listener = Listener(directory / "0.sock", lambda near: near.close())
    dialed = address_of(listener.path).removeprefix("unix:")
    assert _listens(dialed)
    shutil.rmtree(directory)
    directory.mkdir()
    with socket.socket(socket.AF_UNIX) as theirs:
        theirs.bind(str(listener.path))
        theirs.listen()
        assert _listens(listener.path) and not _listens(dialed)
    shutil.rmtree(directory)
    deadline = time.monotonic() + scaled_timeout(30)
    while not _listens(dialed):
        assert time.monotonic() < deadline
        time.sleep(0.01)
    listener.close()
    delete_directory(directory)


def test_no_socket_is_created_in_a_replaced_directory() -> None:
    directory = make_directory()
    directory.rename(directory.with_name("ours"))
    directory.mkdir()
    with pytest.raises(FileExistsError):
        Listener(directory / "0.sock", lambda near: near.close())


def test_directory_deleted_while_a_socket_is_created_stays_deleted(tmp_path, monkeypatch):
    """Recreating it would take its descriptor back from a file that has reused the number."""
    directory = make_directory()
    fstat = os.fstat
    closing = []

    def delete_and_open_a_file():
        delete_directory(directory)
        return (tmp_path / "file").open("wb", buffering=0)

    def interrupted_fstat(descriptor):
        monkeypatch.setattr(os, "fstat", fstat)
        result = fstat(descriptor)
        closing.append(pool.submit(delete_and_open_a_file))
        # This times out if the deletion waits for the listener, as it should.
        futures.wait(closing, 0.5)
        return result

    with futures.ThreadPoolExecutor() as pool:
        monkeypatch.setattr(os, "fstat", interrupted_fstat)
        Listener(new_path(directory), lambda near: near.close()).close()

    with closing[0].result() as file:
        file.write(b"data")
    assert (tmp_path / "file").read_bytes() == b"data"
    assert not directory.exists()


@pytest.mark.skipif(not shutil.which("systemd-tmpfiles"), reason="systemd-tmpfiles: install systemd")
def test_systemd_tmpfiles_keeps_the_directory_of_a_running_console(place: Path, tmp_path: Path) -> None:
    held, other = make_directory(), place / "other"
    other.mkdir()
    for lock in (held, other):
        (lock / "file").touch()
    rules = tmp_path / "rules.conf"
    rules.write_text(f"e {place} - - - 1us\n")
    subprocess.run(["systemd-tmpfiles", "--clean", str(rules)], check=True, timeout=60)
    assert not other.exists()
    assert (held / "file").exists()


def test_temporary_directory_may_have_a_long_path(place: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    far = place / ("x" * 100)
    far.mkdir()
    monkeypatch.setattr("tempfile.tempdir", str(far))
    listener = Listener(new_path(make_directory()), lambda near: near.close())
    with socket.socket(socket.AF_UNIX) as near:
        near.connect(address_of(listener.path).removeprefix("unix:"))
    listener.close()


@pytest.mark.parametrize("has_proc", [True, False])
def test_socket_works_when_tmpdir_is_longer_than_a_socket_path(tmp_path, monkeypatch, has_proc):
    long_directory = tmp_path / ("d" * 150)
    long_directory.mkdir()
    monkeypatch.setattr(tempfile, "tempdir", str(long_directory))
    if not has_proc:
        monkeypatch.setattr(sockets, "_OPEN_FILES", tmp_path / "missing")

    def greet(connection):
        with connection:
            connection.sendall(b"hello")

    directory = sockets.make_directory()
    listener = sockets.Listener(sockets.new_path(directory), greet)
    try:
        with socket.socket(socket.AF_UNIX) as client:
            client.connect(sockets.address_of(listener.path).removeprefix("unix:"))
            assert client.recv(5) == b"hello"
    finally:
        listener.close()
        sockets.delete_directory(directory)
