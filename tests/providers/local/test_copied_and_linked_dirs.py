"""Local cluster directories that were copied, or whose data is on another disk."""

import shutil
from contextlib import closing
from pathlib import Path

import pytest

from etcdtui.errors import EtcdtuiError, ProviderError
from etcdtui.providers.local.provider import LocalProvider
from tests.providers.local.support import etcdctl, wait_healthy
from tests.support.consoles import cluster, console, do, done, prepare, ready

pytestmark = pytest.mark.timeout(120)
OTHER_ETCD = "does not use the data in"


def test_copied_directory_does_not_act_on_the_original(tmp_path: Path) -> None:
    with cluster(tmp_path / "c") as provider:
        wait_healthy(provider)
        shutil.copytree(tmp_path / "c", tmp_path / "copy", ignore_dangling_symlinks=True)
        copy = LocalProvider(tmp_path / "copy")
        with closing(copy.dial(copy.seeds()[0])) as api, pytest.raises(ProviderError, match=OTHER_ETCD):
            api.status(10)
        with (
            console(copy, tmp_path / "other") as session,
            pytest.raises(EtcdtuiError, match="the member list is not known"),
        ):
            prepare(session, "remove-member", "n1")
        with console(provider, tmp_path) as session:
            assert len(ready(session).members) == 3


def test_copy_that_was_opened_first_does_not_act_on_the_original(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 1, launch=False) as provider:
        shutil.copytree(tmp_path / "c", tmp_path / "copy")
        copy = LocalProvider(tmp_path / "copy")
        (url,) = copy.seeds()
        with closing(copy.dial(url)) as of_copy, closing(provider.dial(url)) as own:
            provider.launch()
            wait_healthy(provider)
            own.put(b"color", b"blue", 20)
            with pytest.raises(ProviderError, match=OTHER_ETCD):
                of_copy.put(b"color", b"red", 20)
        assert etcdctl(provider, "get", "color", "--print-value-only").strip() == "blue"


def test_own_etcd_without_a_run_file_is_reached(tmp_path: Path) -> None:
    """A console that is killed while it starts etcd leaves no run file."""
    with cluster(tmp_path / "c", 1) as provider:
        wait_healthy(provider)
        run_file = tmp_path / "c/n1.run.json"
        aside = run_file.rename(tmp_path / "aside")
        try:
            reopened = LocalProvider(tmp_path / "c")
            with closing(reopened.dial(reopened.seeds()[0])) as api:
                api.put(b"color", b"blue", 20)
        finally:
            aside.rename(run_file)
        assert etcdctl(provider, "get", "color", "--print-value-only").strip() == "blue"


def test_symlinked_data_dir_stays_on_its_disk(tmp_path: Path) -> None:
    """Covers archiving, unarchiving and a full restore."""
    disk = tmp_path / "disk"
    disk.mkdir()
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        etcdctl(provider, "put", "color", "blue")
        done(do(session, "snapshot-save", directory=str(tmp_path / "s")))
        (saved,) = (tmp_path / "s").glob("*.db")
        etcdctl(provider, "put", "color", "red")
        done(do(session, "stop-node", "n1", override="demo"))
        (tmp_path / "c/n1").rename(disk / "n1")
        (tmp_path / "c/n1").symlink_to("../disk/n1")
        plan = prepare(session, "restore", options={"snapshot": str(saved)})
        provider.data.plan_archive("n1", plan.id).run()
        assert not (disk / "n1/member").exists()
        assert (disk / f"n1.n1-{plan.id}/member").is_dir()
        (note,) = (tmp_path / "c").rglob("node.json")
        text = note.read_text()
        note.write_text(text.replace("{", '{"format": 2,', 1))
        with pytest.raises(ProviderError, match=r"node\.json: written by a newer etcdtui"):
            provider.data.plan_unarchive("n1", plan.id).run()
        assert not (disk / "n1/member").exists(), "nothing is moved before the note was read"
        note.write_text(text)
        provider.data.plan_unarchive("n1", plan.id).run()
        assert (disk / "n1/member").is_dir()
        done(do(session, "restore", override="demo", snapshot=str(saved)))
        assert (tmp_path / "c/n1").is_symlink()
        assert (disk / "n1/member").is_dir()
        assert etcdctl(provider, "get", "color", "--print-value-only").strip() == "blue"
