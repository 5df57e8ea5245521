"""`del` and `txn` on ranges of a real etcd: the question, the preview and the saved copy."""

import contextlib
import io
import json
import random
import shlex
import sys
from types import SimpleNamespace
from unittest.mock import patch

import pytest

from etcdtui.cli.entrypoint import main
from etcdtui.cli.etcdctl import deletion
from etcdtui.etcd.access import Credentials
from etcdtui.etcd.rpc import dial
from etcdtui.ops.shared.keys import deleted_keys
from etcdtui.providers.endpoints import target
from tests.cli.command import environment
from tests.support.etcd import running

OBJECTS = ("namespaces/a", "secrets/a/old", "secrets/b/token", "services/specs/a/web", "statefulsets/a/db")


class Terminal(io.StringIO):
    def isatty(self):
        return True


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with running(tmp_path_factory.mktemp("etcd"), 1, extra=("--bcrypt-cost=4",)) as cluster:
        yield cluster


@pytest.fixture
def api(cluster):
    with contextlib.closing(dial(target(cluster.urls[0]))) as api:
        api.delete(b"\0", 20, end=b"\0")
        for name in OBJECTS:
            api.put(f"/registry/{name}".encode(), name.encode(), 20)
        yield api


@pytest.fixture
def run(cluster, cli):
    """Run a command line. With `typed`, stdin and stderr are a terminal."""

    def run(line, typed=None, stdin=""):
        out, err = io.StringIO(), io.StringIO() if typed is None else Terminal()
        with (
            environment(cli.environ()),
            patch.object(sys, "stdin", io.StringIO(stdin) if typed is None else Terminal(typed)),
            contextlib.redirect_stdout(out),
            contextlib.redirect_stderr(err),
        ):
            code = main([*shlex.split(line), "--endpoints", cluster.urls[0]])
        return SimpleNamespace(code=code, out=out.getvalue(), err=err.getvalue())

    return run


def stored(api):
    return {kv.key: kv.value for kv in api.read_range(b"\0", b"\0", 20).keys}


def files(cli):
    return sorted(cli.audit.parent.glob("deleted/*"), key=lambda path: path.stat().st_mtime_ns)


def saved(cli):
    with contextlib.closing(deleted_keys.DeletedKeysFile(files(cli)[-1])) as file:
        return {kv.key: kv.value for kv in file.keys(b"")}


def test_terminal_shows_counts_and_asks(api, run, cli):
    before = stored(api)
    result = run("del --from-key /registry/secrets/a/old", typed="n\n")
    assert (result.code, result.out) == (2, "")
    assert result.err.startswith("This deletes 4 keys:\n        2  secrets\n        1  services/specs\n")
    assert stored(api) == before
    assert not files(cli)
    assert run("ctl del --from-key /registry/secrets/a/old", typed="y\n").out == "4\n"
    assert saved(cli) | stored(api) == before


@pytest.mark.parametrize("line", ["del --prefix /registry/secrets/", "del --from-key /registry/a --yes"])
def test_few_keys_of_one_kind_or_yes_need_no_answer(api, run, line):
    result = run(line, typed="")
    assert result.code == 0
    assert "[y/N]" not in result.err


def test_dry_run_changes_nothing(api, run, cli):
    before = stored(api)
    assert (
        run("del --from-key /registry/st --dry-run").out == "Would delete 1 key:\n        1  statefulsets\n"
    )
    assert json.loads(run("del /registry/secrets/a/old --dry-run -w json").out)["would_delete"] == 1
    assert run("del --prefix / --dry-run").code == 3
    assert "delete 2 keys" in run("txn --dry-run", stdin="\ndel --prefix /registry/secrets\n\n\n").out
    assert run("txn", stdin="\ndel --prefix /registry/secrets --dry-run\n\n\n").code == 3
    assert stored(api) == before
    assert not cli.audit.exists()


def test_script_output_is_unchanged_and_the_audit_log_has_the_count(api, run, cli):
    before = stored(api)
    result = run("del --from-key /registry/a")
    assert (result.code, result.out) == (0, "5\n")
    assert result.err.startswith(f"Saved 5 keys to {files(cli)[0]}\nRestore with: etcdtui undelete '' --from")
    assert saved(cli) == before
    assert json.loads(cli.audit.read_text().splitlines()[-1])["result"].endswith(", 5 keys deleted")
    assert run("del --from-key /registry/a").err == ""
    assert len(files(cli)) == 1


def test_printed_command_restores_the_keys_after_a_compaction(api, run):
    for number in range(20):
        api.put(b"/app/%d/\xff" % number, b"\0%d" % number, 20)
    before = stored(api)
    command = run("del --prefix /app/").err.partition("Restore with: etcdtui ")[2]
    api.compact(api.put(b"/registry/namespaces/a", b"namespaces/a", 20), 20)
    result = run(f"{command} --yes")
    assert result.code == 0, result.err
    assert stored(api) == before


def test_no_save_writes_no_file(api, run, cli):
    assert run("del --from-key /registry/a --no-save").out == "5\n"
    assert not files(cli)


def test_txn_saves_only_the_branch_that_ran(api, run, cli):
    script = 'mod("missing") > "0"\n\ndel --prefix /registry/n\n\ndel --prefix /registry/sec\n\n'
    assert run("txn", stdin=script).out == "FAILURE\n\n2\n"
    assert list(saved(cli)) == [b"/registry/secrets/a/old", b"/registry/secrets/b/token"]


@pytest.mark.parametrize("compacts", [False, True])
def test_writes_between_the_save_and_the_deletion(api, run, cli, monkeypatch, compacts):
    before, change = stored(api), deletion.SelectedCluster.change

    def racing(*args, **fields):
        api.put(b"/registry/secrets/c/late", b"late", 20)
        api.put(b"/registry/secrets/b/token", b"rotated", 20)
        api.delete(b"/registry/secrets/a/old", 20)
        response = change(*args, **fields)
        if compacts:
            api.compact(response.header.revision, 20)
        return response

    monkeypatch.setattr(deletion.SelectedCluster, "change", racing)
    result = run("del --prefix /registry/secrets/")
    assert (result.code, result.out) == (6 if compacts else 0, "2\n")
    if compacts:
        assert saved(cli) == {key: value for key, value in before.items() if b"secrets" in key}
        assert "Warning: writes after revision" in result.err
    else:
        assert saved(cli) == {b"/registry/secrets/b/token": b"rotated", b"/registry/secrets/c/late": b"late"}
        assert "Warning" not in result.err


@pytest.mark.parametrize("seed", range(3))
def test_saved_copy_equals_the_deleted_keys(api, run, cli, seed):
    rng = random.Random(seed)
    for _ in range(30):
        names = {b"k" + bytes(rng.choices(b"/abc\xff\0", k=rng.randint(1, 9))) for _ in range(120)}
        puts = [{"request_put": {"key": name, "value": rng.randbytes(4)}} for name in names]
        api.change("Txn", 20, success=puts)
    before = stored(api)
    assert run(rng.choice(["del --from-key k/", "del k/a kc/ --range", "del --prefix k"])).code == 0
    after = stored(api)
    assert saved(cli) == {key: value for key, value in before.items() if key not in after}


@pytest.mark.slow
def test_range_larger_than_one_grpc_message(api, run, cli):
    # Small values come first, so that the page size has grown when the large ones begin.
    for number in range(100):
        api.put(b"/big/a%d" % number, b"", 20)
    for number in range(70):
        api.put(b"/big/b%d" % number, bytes(1_400_000), 20)
    assert run("del --prefix /big/").out == "170\n"
    assert sum(map(len, saved(cli).values())) == 70 * 1_400_000


def test_unwritable_state_directory_asks_on_a_terminal_and_refuses_a_script(api, run, cli):
    cli.audit.parent.mkdir(parents=True)
    (cli.audit.parent / "deleted").touch()
    result = run("del --prefix /registry/secrets/", typed="n\n")
    assert "Delete them without a copy?" in result.err
    assert len(stored(api)) == 5
    for result in (
        run("del --prefix /registry/secrets/"),
        run("del --prefix /registry/secrets/ --yes", typed=""),
        run("txn", stdin="\ndel --prefix /registry/secrets\n\n\n"),
    ):
        assert result.code == 3 and "cannot write to" in result.err and "add --no-save" in result.err
    assert len(stored(api)) == 5

    assert run("del --prefix /empty/").out == "0\n"
    assert run("del --prefix /registry/secrets/ --no-save").out == "2\n"


def test_loop_of_small_deletions_keeps_every_file(api, run, cli):
    for number in range(12):
        api.put(b"/tmp/%d/a" % number, b"", 20)
        assert run(f"del --prefix /tmp/{number}/").code == 0
    assert len(files(cli)) == 12


def test_user_who_may_delete_but_not_read(api, run, cli, cluster):
    for name in ("root", "janitor"):
        api.user_add(Credentials(name, "pw"), 20)
        api.role_add(name, 20)
        api.user_grant(name, name, 20)
    api.role_allow("janitor", "write", b"/registry/secrets/", 20)
    api.auth_enable(20)
    try:
        line = "del --prefix /registry/secrets/ --user janitor:pw"
        assert "cannot be counted: etcdserver: permission denied" in run(line, typed="n\n").err
        result = run(line)
        assert result.code == 3 and "cannot be saved first: etcdserver: permission denied" in result.err
        assert run(f"{line} --no-save").out == "2\n"
        assert not files(cli)
        result = run("del --prefix /registry/st --user root:pw")
        assert "--user root\n" in result.err
    finally:
        run("auth disable --user root:pw")


def test_many_prefixes_are_merged_and_names_are_sanitized():
    keys = [b"/app/users/%d/name" % number for number in range(50)] + [b"/\x1b[2J/a", b"flat"]
    assert deleted_keys.count_by_kind(keys, 3) == {"/app/users/": 50, "/\ufffd[2J/": 1, "(no prefix)": 1}
    assert deleted_keys.count_by_kind(keys, 1) == {"/app/": 50, "(2 more groups)": 2}
