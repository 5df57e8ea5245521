"""Tests that secrets stay off the disk, with any build of Python."""

import ctypes
import errno
import os
import subprocess
import sys
from pathlib import Path

import pytest

from etcdtui.etcd.access import anonymous_file, memory_file


@pytest.mark.skipif(sys.platform != "linux", reason="needs Linux's files in memory")
@pytest.mark.parametrize("is_built_for_old_glibc", [False, True])
def test_anonymous_file_is_in_memory_and_not_inherited(monkeypatch, is_built_for_old_glibc):
    if is_built_for_old_glibc:
        monkeypatch.delattr(os, "memfd_create", raising=False)

    with anonymous_file() as file:
        assert str(Path(f"/proc/self/fd/{file.fileno()}").readlink()).startswith("/memfd:")
        assert not os.get_inheritable(file.fileno())


def test_anonymous_file_works_on_a_system_without_files_in_memory(monkeypatch):
    monkeypatch.delattr(os, "memfd_create", raising=False)
    monkeypatch.setattr(ctypes, "CDLL", lambda *_args, **_options: object())

    assert memory_file() is None
    with anonymous_file() as file:
        file.write(b"key")
        file.seek(0)
        assert file.read() == b"key"
        assert os.fstat(file.fileno()).st_nlink == 0


@pytest.mark.skipif(sys.platform != "linux", reason="needs Linux's files in memory")
def test_failure_of_the_c_library_is_raised_with_its_error():
    script = """
import ctypes, os, resource
from etcdtui.etcd.access import memory_file
vars(os).pop("memfd_create", None)
resource.setrlimit(resource.RLIMIT_NOFILE, (0, 0))
try:
    memory_file()
except OSError as error:
    print(error.errno)
"""
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=True)
    assert int(done.stdout) == errno.EMFILE
