"""Reads the settings and TLS files with which a local node would start etcd now."""

import errno
import socket
import subprocess
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.effective import listen_addresses, resolve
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
