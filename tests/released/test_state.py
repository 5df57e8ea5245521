"""Tests that the small files in the state directory of a release are read whole."""

import shutil
from dataclasses import asdict

import pytest

from etcdtui import paths
from etcdtui.config import record_names
from etcdtui.etcd import own_errors
from etcdtui.ops.engine.records import last_seen
from etcdtui.providers.ssh.host.last_process import LastProcess
from tests.released.records import RELEASES, read


@pytest.fixture(params=[own for own in RELEASES if (own / "state").exists()], ids=lambda path: path.name)
def state(request):
    """Return the state directory, filled with the files of a release."""
    return shutil.copytree(request.param / "state", paths.state_dir(), dirs_exist_ok=True)


def test_last_seen_members_keep_their_values(state):
    files = sorted(state.glob("members/*.json"))
    assert files
    for file in files:
        known = last_seen.last_seen(int(file.stem, 16))
        for member, stored in read(file).items():
            assert asdict(known[int(member, 16)]).items() >= stored.items()


def test_clusters_with_one_name_stay_apart(state):
    names = [file.stem for file in state.glob("clusters/*.json")]
    assert [name for name in names if record_names.unreadable_owners(name)] == []
    assert [name for name in names if record_names.is_shared(name)] == ["demo"]


def test_own_errors_are_all_counted(state):
    lines = (state / "own-errors").read_text().splitlines()
    assert len(list(own_errors._entries())) == len(lines) > 0


def test_last_process_keeps_its_command(state):
    (file,) = state.glob("processes/*.json")
    file.chmod(0o600)
    assert LastProcess(file).values("a machine").items() >= read(file).items()
