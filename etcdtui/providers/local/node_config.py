"""Reads the settings and TLS files with which a local node would start etcd now."""

import errno
import socket
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import psutil

from etcdtui.debug_log import suppress
from etcdtui.model.observed.data_use import DataUse, OpenFile
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.effective import listen_addresses, resolve
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.providers.certs.parse import public_key_of
from etcdtui.providers.child_process import run_program
from etcdtui.providers.settings.node_config import (
    NodeConfig,
    TlsFile,
    flag_problems,
    missing_address,
    tls_paths,
)
from etcdtui.user_files import read_user_file

FLAG_CHECK_TIMEOUT = 10.0


def read_config(argv: Sequence[str], cluster_file: Path, *, check_flags: bool) -> NodeConfig:
    """Return the configuration for a command line that runs in the directory of `cluster_file`."""
    where = str(cluster_file)
    settings = resolve(of_argv(argv, where))
    addresses = listen_addresses(settings).items()
    problems = [missing_address(address, setting) for address, setting in addresses if _is_foreign(address)]
    if check_flags:
        with suppress(OSError, subprocess.TimeoutExpired):
            command = [argv[0], "--version", *argv[1:]]
            problems += flag_problems(run_program(command, FLAG_CHECK_TIMEOUT).stderr, where)
    files = {
        name: _read(cluster_file.parent / path, is_key=FILE_KINDS[name] == "key")
        for name, path in tls_paths(settings).items()
    }
    return NodeConfig(replace(settings, problems=tuple(problems), is_verified=True), files)


def read_data_use(process: psutil.Process | None, settings: MemberSettings, directory: Path) -> DataUse:
    """Compare the files that a node's etcd has open with those of its next start."""
    if process is None:
        return DataUse(unread="its etcd has no process")
    data_dir = directory / settings.get("data-dir")
    wal_dir = directory / (settings.get("wal-dir") or data_dir / "member" / "wal")
    try:
        handles = _handles(process)
    except (OSError, psutil.Error) as error:
        return DataUse(unread=f"the files that its etcd has open cannot be listed: {error}")

    databases = _compared(handles, "/db", data_dir / "member" / "snap")
    return DataUse(str(data_dir), str(wal_dir)).with_open(databases, _compared(handles, ".wal", wal_dir))


def _handles(process: psutil.Process) -> dict[Path, str]:
    """Return the name of each open file, by a path that leads to it. psutil leaves out deleted files."""
    links = Path(f"/proc/{process.pid}/fd")
    if not links.is_dir():
        return {Path(file.path): file.path for file in process.open_files()}
    handles = {}
    for link in links.iterdir():
        with suppress(FileNotFoundError):
            handles[link] = str(link.readlink())
    return handles


def _compared(handles: Mapping[Path, str], suffix: str, directory: Path) -> Iterator[OpenFile]:
    for handle, target in handles.items():
        file = OpenFile.of_link(target, is_in_place=False)
        if not file.path.endswith(suffix):
            continue
        is_in_place = False
        with suppress(OSError):
            is_in_place = handle.samefile(directory / Path(file.path).name)
        # etcd may have closed the file meanwhile.
        if is_in_place or handle.is_file():
            yield replace(file, is_in_place=is_in_place)


def _is_foreign(address: str) -> bool:
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as probe:
            probe.bind((address, 0))
    except OSError as error:
        return error.errno == errno.EADDRNOTAVAIL
    return False


def _read(path: Path, *, is_key: bool) -> TlsFile:
    try:
        content = read_user_file(path)
    except FileNotFoundError:
        return TlsFile(error="does not exist")
    except OSError as error:
        return TlsFile(error=f"cannot be read: {error.strerror}")
    return public_key_of(content) if is_key else TlsFile(content)
