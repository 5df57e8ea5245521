"""`purge`, `del`, `undelete` and `diff` on a real etcd that is compacted while they run."""

import contextlib
import shlex

import pytest

from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import target
from etcdtui.runtime.keys.cursor import Cursor
from etcdtui.runtime.keys.revisions import ClusterMoment
from tests.cli.commands.runs import interrupt_after_one_batch, put_all, saved_files, secret, stored
from tests.support.etcd import running


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with running(tmp_path_factory.mktemp("etcd"), 1) as cluster:
        yield cluster


@pytest.fixture
def api(cluster):
    with contextlib.closing(dial(target(cluster.urls[0]))) as api:
        api.delete(b"\0", 20, end=b"\0")
        yield api


@pytest.fixture
def run(cluster, cli):
    cli.config(f"profiles: {{prod: {{kind: endpoints, endpoints: ['{cluster.urls[0]}']}}}}\n")
    return lambda line: cli(*shlex.split(line))


def compact(api):
    api.compact(api.put(b"compact_rev_key", b"", 20), 20)


def compact_before_each(monkeypatch, api, owner, method):
    original = getattr(owner, method)
    monkeypatch.setattr(owner, method, lambda *args, **named: (compact(api), original(*args, **named))[1])


def old_secrets(api, root="/registry/"):
    """Write 120 Secrets, compact their revisions, and return all keys."""
    put_all(api, {f"{root}namespaces/ci": secret("ci")})
    put_all(api, {f"{root}secrets/ci/{number:03}": secret(number) for number in range(120)})
    compact(api)
    return stored(api)


@pytest.mark.slow
@pytest.mark.parametrize("root", ["/registry/", "/custom/k8s/"])
def test_saved_purge_runs_with_a_compaction_before_every_page(api, run, cli, tmp_path, monkeypatch, root):
    before = old_secrets(api, root)
    with monkeypatch.context() as patch:
        compact_before_each(patch, api, Cursor, "next")
        assert run(f"purge {root}secrets/ prod --in-namespace ci --save {tmp_path}/plan").returncode == 0
        assert "120 keys deleted" in run(f"run {tmp_path}/plan prod --yes").stdout
    assert list(stored(api)) == [f"{root}namespaces/ci", "compact_rev_key"]
    compact(api)
    run(f"undelete {root} prod --from {saved_files(cli)[0]} --yes")
    assert stored(api) == before


@pytest.mark.slow
def test_purge_resumes_after_a_compaction(api, run, cli):
    old_secrets(api)
    interrupt_after_one_batch(cli, "/registry/secrets/")
    compact(api)
    assert "120 keys deleted" in run("resume prod --yes").stdout
    assert len(stored(api)) == 2


def test_del_counts_and_saves_for_undelete_with_a_compaction_before_every_page(api, run, cli, monkeypatch):
    before = old_secrets(api)
    with monkeypatch.context() as patch:
        compact_before_each(patch, api, Cursor, "next")
        assert (
            "Would delete 120 keys" in run("del --prefix /registry/secrets/ --profile prod --dry-run").stdout
        )
        assert "Saved 120 keys" in run("del --prefix /registry/secrets/ --profile prod").stderr
    run(f"undelete /registry/ prod --from {saved_files(cli)[0]} --yes")
    assert stored(api) == before


@pytest.mark.parametrize(
    ("line", "code"), [("undelete /registry/ prod --yes", 3), ("diff /registry/ prod", 0)]
)
def test_history_that_is_compacted_while_it_is_read_is_reported(api, run, monkeypatch, line, code):
    old_secrets(api)
    api.delete(b"/registry/secrets/ci/007", 20)
    compact_before_each(monkeypatch, api, ClusterMoment, "watch")
    result = run(line)
    assert result.returncode == code and "compacted its history while it was read" in result.stderr


@pytest.mark.slow
def test_diff_and_undelete_from_a_file_survive_compactions(api, run, cli, monkeypatch):
    before = old_secrets(api)
    run("purge /registry/secrets/ prod --only '*7' --yes")
    compact_before_each(monkeypatch, api, Cursor, "next")
    compact_before_each(monkeypatch, api, ClusterMoment, "get")
    assert "12 deleted, 0 changed" in run(f"diff /registry/ prod --from {saved_files(cli)[0]}").stdout
    run(f"undelete /registry/ prod --from {saved_files(cli)[0]} --yes")
    assert stored(api) == before


def test_undelete_uses_the_history_that_it_read_before_a_compaction(api, run, monkeypatch):
    before = old_secrets(api)
    api.delete(b"/registry/secrets/ci/007", 20)
    compact_before_each(monkeypatch, api, ClusterMoment, "get")
    run("undelete /registry/ prod --yes")
    assert stored(api) == before


def test_undelete_never_replaces_a_named_revision_with_the_latest(api, run, monkeypatch):
    old_secrets(api)
    revision = api.status(20).revision
    compact_before_each(monkeypatch, api, Cursor, "next")
    assert "has compacted its history" in run(f"undelete /registry/ prod --at {revision} --yes").stderr
