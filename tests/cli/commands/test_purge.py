"""`purge` on a real etcd. The objects are built here; tests/labs/kube/test_purge.py uses real ones."""

import contextlib
import json
import os
import pty
import shlex
import subprocess
import sys

import pyrage
import pytest

from etcdtui.errors import EtcdError
from etcdtui.etcd.rpc import dial
from etcdtui.ops.actions.purge import executors
from etcdtui.ops.arguments.keys import DeletePurged, SavePurged
from etcdtui.ops.engine import executors as engine
from etcdtui.providers.endpoints import target
from tests.cli.command import one_line
from tests.cli.commands.runs import interrupt_after_one_batch, put_all, saved_files, secret, stored
from tests.support.etcd import CURRENT, running
from tests.support.releases import PYPI
from tests.support.waiting import wait_until

ENCRYPTED = b"k8s:enc:aescbc:v1:key1:\x01\x02"


def flood(api, count=250):
    put_all(api, {f"/jobs/{number:05}": b"%d" % number for number in range(count)})
    return stored(api)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    # The low limit makes purge split its batches.
    with running(tmp_path_factory.mktemp("etcd"), 1, extra=("--max-txn-ops=64",)) as cluster:
        yield cluster


@pytest.fixture
def api(cluster):
    with contextlib.closing(dial(target(cluster.urls[0]))) as api:
        api.delete(b"\0", 20, end=b"\0")
        api.put(b"/registry/namespaces/default", secret("default"), 20)
        yield api


@pytest.fixture
def run(cluster, cli):
    cli.config(f"profiles: {{prod: {{kind: endpoints, endpoints: ['{cluster.urls[0]}']}}}}\n")
    return lambda line: cli(*shlex.split(line))


def before_step(monkeypatch, verb, action):
    original = engine.EXECUTORS[verb]
    monkeypatch.setitem(engine.EXECUTORS, verb, lambda *args: (action(), original(*args))[1])


@pytest.mark.parametrize(
    ("flags", "deleted"),
    [
        ("--in-namespace ci --label app=runner --label tier!=db", "a"),
        ("--older-than 1h --except ci", "d"),
        ("--writer operator --only '*/b' --only d", "b"),
        ("--label '!app'", "c"),
    ],
)
def test_filters_select_and_undelete_restores(api, run, cli, flags, deleted):
    runner = {"labels": {"app": "runner"}}
    objects = {
        "ci/a": secret("a", **runner),
        "ci/b": secret("b", labels={"app": "runner", "tier": "db"}, managedFields=[{"manager": "operator"}]),
        "ci-2/c": secret("c", creationTimestamp="2999-01-01T00:00:00Z"),
        "ci-2/d": secret("d", **runner),
    }
    put_all(api, {f"/registry/secrets/{name}": value for name, value in objects.items()})
    put_all(api, {f"/registry/namespaces/{name}": secret(name) for name in ("ci", "ci-2")})
    before = stored(api)
    assert "deletes 1 key" in run(f"purge /registry/secrets/ prod {flags} --dry-run").stdout
    assert stored(api) == before and not saved_files(cli)
    assert run(f"purge /registry/secrets/ prod {flags} --yes").returncode == 0
    assert [key[-1] for key in before.keys() - stored(api).keys()] == [deleted]
    api.compact(api.status(20).revision, 20)
    assert run(f"undelete /registry/ prod --from {saved_files(cli)[0]} --yes").returncode == 0
    assert stored(api) == before


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ("/registry/secrets/ --label '!app'", "its value is encrypted"),
        ("/registry/secrets/ --older-than 0", "its value is encrypted"),
        ("/jobs/ --writer x", "--writer cannot be evaluated for /jobs/1"),
        ("/jobs/ --in-namespace ci", "--in-namespace cannot be evaluated"),
        ("/jobs/ --only ''", "--only: the value is empty"),
        ("/jobs/ --older-than ''", "--older-than: the value is empty"),
        ("/jobs/ --only ,", "empty item"),
        ("/jobs/ --label 'a in (b)'", "cannot parse"),
        ("''", "Prefix required"),
    ],
)
def test_unusable_filter_is_refused_even_with_override(api, run, arguments, message):
    put_all(api, {"/registry/secrets/ci/a": ENCRYPTED, "/jobs/1": b"x"})
    before, (prefix, _, flags) = stored(api), arguments.partition(" ")
    result = run(f"purge {prefix} prod {flags} --yes --override prod")
    assert result.returncode in (2, 3) and message in one_line(result)
    assert stored(api) == before


@pytest.mark.slow
@pytest.mark.parametrize(
    ("root", "key", "value", "other", "message"),
    [
        ("/registry/", "minions/a", secret("a"), None, "through the API server"),
        ("/custom/k8s/", "persistentvolumes/a", secret("a"), None, "through the API server"),
        ("/registry/", "secrets/ci/a", secret("a", finalizers=["x"]), None, "finalizers, which"),
        ("/registry/", "secrets/ci/a", ENCRYPTED, None, "cannot be checked for finalizers"),
        ("/registry/", "secrets/ci/a", secret("a"), secret("b", ownerReferences=[{"uid": "uid-a"}]), "owned"),
        ("/registry/", "secrets/ci/a", secret("a"), ENCRYPTED, "cannot be checked for an owner"),
    ],
    ids=["node", "custom root", "finalizer", "encrypted", "dependent", "encrypted neighbor"],
)
def test_risky_purge_needs_the_cluster_name(api, run, root, key, value, other, message):
    put_all(api, {root + key: value, f"{root}namespaces/default": secret("default")})
    put_all(api, {f"{root}configmaps/ci/b": other or secret("b")})
    before, line = stored(api), f"purge {root}{key.split('/')[0]}/ prod --yes"
    result = run(line)
    assert result.returncode == 3 and message in result.stderr
    assert stored(api) == before
    assert run(f"{line} --override prod").returncode == 0
    assert before.keys() - stored(api).keys() == {root + key}


@pytest.mark.parametrize("other", ["/openshift.io/routes/ci/b", "/agg/secrets/ci/b", "/z/any/ci/b"])
def test_guards_apply_across_roots(api, run, other):
    core, dependent = "/registry/secrets/ci/a", secret("b", ownerReferences=[{"uid": "uid-a"}])
    for selected, value, kept, kept_value, message in (
        (core, secret("a"), other, dependent, "owned by these"),
        (other, secret("a"), core, dependent, "owned by these"),
        (core, secret("a"), other, ENCRYPTED, "cannot be checked for an owner"),
        (other, secret("a"), core, ENCRYPTED, "cannot be checked for an owner"),
        (other, secret("a", finalizers=["x"]), core, secret("b"), "finalizers, which"),
        (other, ENCRYPTED, core, secret("b"), "cannot be checked for finalizers"),
    ):
        put_all(api, {selected: value, kept: kept_value})
        result = run(f"purge {selected[:-1]} prod --yes")
        assert result.returncode == 3 and message in result.stderr and selected in stored(api)


@pytest.mark.parametrize("prefix", ["/openshift.io/routes/", "/agg/secrets/"])
def test_namespace_is_found_below_a_root_without_namespaces(api, run, cli, prefix):
    put_all(api, {f"{prefix}ci/a": secret("a"), f"{prefix}shop/b": secret("b")})
    before = stored(api)
    run(f"purge {prefix} prod --in-namespace ci --yes")
    assert before.keys() - stored(api).keys() == {f"{prefix}ci/a"}
    run(f"undelete {prefix} prod --from {saved_files(cli)[0]} --yes")
    assert stored(api) == before


def test_encrypted_objects_of_another_cluster_are_no_dependents(api, run):
    put_all(api, {"/tenant/namespaces/default": secret("n"), "/tenant/secrets/ci/b": ENCRYPTED})
    put_all(api, {"/registry/secrets/ci/a": secret("a")})
    assert "1 key deleted" in run("purge /registry/secrets/ prod --yes").stdout


@pytest.mark.slow
def test_user_with_one_root_is_guarded_there_and_refused_for_the_others(tmp_path, cli):
    with running(tmp_path / "etcd", 1) as cluster, contextlib.closing(dial(target(cluster.urls[0]))) as api:
        put_all(api, {"/k/namespaces/default": secret("n"), "/k/secrets/ci/a": secret("a")})
        put_all(api, {"/k/pods/ci/b": secret("b", ownerReferences=[{"uid": "uid-a"}])})
        for line in (
            "user add root:secret", "user grant-role root root", "user add app:secret", "role add app",
            "role grant-permission app readwrite /k/ --prefix", "user grant-role app app", "auth enable",
        ):  # fmt: skip
            cluster.etcdctl(*line.split())
        result = cli("purge", "/k/secrets/", "--endpoints", cluster.urls[0], "--user=app:secret", "--dry-run")
        assert "owned by these" in result.stdout and "may not read all keys" in result.stdout, result.stderr
        result = cli("purge", "/k/pods/", "--endpoints", cluster.urls[0], "--user=app:secret", "--yes")
        assert result.returncode == 3 and "may not read all keys" in result.stderr


@pytest.mark.parametrize(
    ("arguments", "refusal"),
    [
        ("secrets/ci/ --label made-by!=keep", ""),
        ("secrets/ --in-namespace ci --except keep", ""),
        ("secrets/ci/ --only ci --in-namespace ci --older-than 7", ""),
        ("secrets/ci", ""),
        ("clusterroles/", ""),
        ("configmaps/ --label OWNER=TILLER", ""),
        ("secrets/ci/ --label made_by!=keep", "no object has the label made_by (did you mean made-by?)"),
        ("secrets/ci/ --label made-by!=keep,made-by!=kep", "--label made-by!=kep excludes nothing"),
        ("secrets/ci/ --except keep,kep", "--except kep excludes nothing"),
        ("secrets/c", "matches longer names: 2, such as"),
        ("clusterrole", "2 kinds: clusterrolebindings (1), clusterroles (1)"),
        ("secrets/shop/", "Helm release records"),
        ("configmaps/", "Helm release records"),
    ],
)
def test_likely_mistakes_are_refused(api, run, arguments, refusal):
    objects = {
        "secrets/ci/a": secret("a"),
        "secrets/ci/keep": secret("b", labels={"made-by": "keep"}),
        "secrets/shop/sh.helm.release.v1.web.v1": secret("f"),
        "configmaps/kube-system/web.v1": secret("c", labels={"OWNER": "TILLER"}),
        "clusterroles/admin": secret("d"),
        "clusterrolebindings/admin": secret("e"),
    }
    put_all(api, {f"/registry/{name}": value for name, value in objects.items()})
    prefix, _, flags = arguments.partition(" ")
    result = json.loads(run(f"purge /registry/{prefix} prod {flags} --dry-run -o json").stdout)
    assert result["waivable"] == (["keys-as-intended"] if refusal else [])
    assert refusal in result["message"]


def test_prefix_that_matches_a_longer_name_needs_a_waiver(api, run):
    put_all(api, {"/jobs/ci/a": b"1", "/jobs/ci-prod/a": b"2", "/jobs/tmp-1": b"3"})
    before = stored(api)
    result = run("purge /jobs/ci prod --yes")
    assert result.returncode == 3 and "use /jobs/ci/" in result.stderr and stored(api) == before

    assert "1 key deleted" in run("purge /jobs/tmp- prod --yes").stdout
    assert "2 keys deleted" in run("purge /jobs/ci prod --yes --waive keys-as-intended").stdout


@pytest.mark.parametrize("flags", ["--yes", "--yes -o json"])
def test_warnings_follow_the_impact_and_are_printed_with_yes(api, run, flags):
    flood(api, 3)
    line = "purge /jobs --only jobs prod"
    first = run(f"{line} --dry-run").stdout.splitlines()[4]
    assert first == "warning: --only jobs excludes nothing"
    assert run(f"{line} {flags}").stderr.splitlines() == [first]


def test_saved_plan_deletes_only_the_reviewed_keys(api, run, tmp_path):
    flood(api, 3)
    run(f"purge /jobs/ prod --save {tmp_path}/plan")
    later = {"/jobs/00001": b"changed", "/jobs/new": b"new"}
    put_all(api, later)
    assert "2 keys deleted" in run(f"run {tmp_path}/plan prod --yes").stdout
    assert {key: value for key, value in stored(api).items() if key.startswith("/jobs/")} == later


@pytest.mark.parametrize("line", ["compact", "free-space --before-alarm --pause 0"])
def test_saved_compaction_keeps_later_history_and_names_its_loss(api, run, tmp_path, line):
    flood(api, 2)
    api.delete(b"/jobs/00000", 20)
    run(f"{line} prod --keep 0 --save {tmp_path}/plan")
    api.delete(b"/jobs/00001", 20)
    api.put(b"/other", b"", 20)
    result = run(f"run {tmp_path}/plan prod --yes --override prod")
    assert result.returncode == 0 and "can no longer be restored" in result.stderr
    assert "1 key written back" in run("undelete /jobs/ prod --yes").stdout


@pytest.mark.parametrize("line", ["purge /jobs/ prod --yes", "del /jobs/ --prefix prod"])
def test_saved_keys_are_encrypted_for_the_recipient(api, run, cli, cluster, tmp_path, line):
    identity = pyrage.x25519.Identity.generate()
    (tmp_path / "key").write_text(str(identity))
    profile = {
        "kind": "endpoints",
        "endpoints": cluster.urls,
        "snapshots": {"recipient": str(identity.to_public())},
    }
    cli.config(json.dumps({"profiles": {"prod": profile}}))
    api.put(b"/jobs/token", b"hunter2", 20)
    before = stored(api)

    result = run(line)
    (file,) = saved_files(cli)
    assert f"--from {file} --identity FILE" in result.stdout + result.stderr
    assert b"hunter2" not in file.read_bytes()
    assert "encrypted" in run(f"undelete /jobs/ prod --from {file} --yes").stderr
    assert run(f"undelete /jobs/ prod --from {file} --identity {tmp_path}/key --yes").returncode == 0
    assert stored(api) == before


@pytest.mark.slow
def test_forgotten_purge_leaves_no_plain_text(api, run, cli, cluster):
    recipient = str(pyrage.x25519.Identity.generate().to_public())
    profile = {"kind": "endpoints", "endpoints": cluster.urls, "snapshots": {"recipient": recipient}}
    cli.config(json.dumps({"profiles": {"prod": profile}}))
    flood(api)
    interrupt_after_one_batch(cli, "/jobs/")
    assert run("forget prod").returncode == 0
    assert [file.suffix for file in saved_files(cli)] == [".age"]


def test_bare_age_is_spelled_out(api, run):
    put_all(api, {"/registry/secrets/ci/a": secret("a")})
    for decision in ("--dry-run", "--yes"):
        assert (
            "older than 7 seconds" in run(f"purge /registry/secrets/ prod --older-than 7 {decision}").stdout
        )


def test_dependent_created_after_the_review_stops_the_purge(api, run, monkeypatch):
    put_all(api, {"/registry/secrets/ci/a": secret("a")})
    dependent = {"/registry/statefulsets/ci/b": secret("b", ownerReferences=[{"uid": "uid-a"}])}
    before_step(monkeypatch, SavePurged.verb, lambda: put_all(api, dependent))
    assert "new since the review" in run("purge /registry/secrets/ prod --yes").stderr
    assert "/registry/secrets/ci/a" in stored(api)


def test_keys_written_after_the_review_are_kept(api, run, monkeypatch):
    flood(api)
    early, late = {"/jobs/00001": b"new", "/jobs/00001a": b"new"}, {"/jobs/00120": b"new", "/jobs/1": b"new"}

    def write_and_compact():
        put_all(api, early)
        api.compact(api.status(20).revision, 20)

    before_step(monkeypatch, SavePurged.verb, write_and_compact)
    before_step(monkeypatch, DeletePurged.verb, lambda: put_all(api, late))
    assert "248 keys deleted, 1 kept" in run("purge /jobs/ prod --yes").stdout
    assert {key: value for key, value in stored(api).items() if key.startswith("/jobs/")} == early | late


def test_nothing_is_deleted_if_the_keys_cannot_be_saved(api, run, cli):
    before = flood(api, 3)
    cli.audit.parent.mkdir(parents=True, mode=0o700)
    (cli.audit.parent / "deleted").touch()
    assert "cannot save the keys" in run("purge /jobs/ prod --yes").stderr
    assert stored(api) == before


@pytest.mark.slow
def test_dependent_created_during_an_interruption_stops_the_resume(api, run, cli):
    put_all(api, {f"/registry/secrets/ci/{number:03}": secret(number) for number in range(120)})
    interrupt_after_one_batch(cli, "/registry/secrets/")
    put_all(api, {"/registry/statefulsets/ci/b": secret("b", ownerReferences=[{"uid": "uid-119"}])})
    before = stored(api)
    assert "new since the review: other objects owned by these" in run("resume prod --yes").stderr
    assert stored(api) == before and "/registry/secrets/ci/119" in before


@pytest.mark.slow
@pytest.mark.parametrize("signal", [pytest.param("SIGKILL", marks=pytest.mark.slow), "SIGINT"])
def test_interrupted_purge_resumes_and_can_be_restored(api, run, cli, signal):
    before = flood(api)
    interrupt_after_one_batch(cli, "/jobs/", signal)
    assert sum(key.startswith("/jobs/") for key in stored(api)) == 150
    api.put(b"/jobs/00000", b"recreated", 20)
    result = run("resume prod --yes")
    assert "249 keys deleted, 1 kept" in result.stdout, result.stderr
    assert run(f"undelete /jobs/ prod --from {saved_files(cli)[0]} --yes").returncode == 0
    assert stored(api) == before | {"/jobs/00000": b"recreated"}


@pytest.mark.slow
@pytest.mark.parametrize("version", ["3.4", CURRENT])
def test_purge_works_under_nospace(tmp_path, cli, version):
    with (
        running(tmp_path / "etcd", 1, version, extra=("--quota-backend-bytes=1000000",)) as cluster,
        contextlib.closing(dial(target(cluster.urls[0]))) as api,
    ):
        with pytest.raises(EtcdError, match="space"):
            for number in range(100_000):
                put_all(api, {f"/jobs/{number:05}-{part}": os.urandom(500) for part in range(10)})
        kept = {key: value for key, value in stored(api).items() if key.endswith("-7")}
        result = cli("purge", "/jobs/", "--except", "*-7", "--endpoints", cluster.urls[0], "--yes")
        assert "shrink the database: `etcdtui free-space" in result.stdout, result.stderr
        assert "--before-alarm" not in result.stdout
        assert stored(api) == kept


@pytest.mark.slow
def test_purge_works_if_etcd_rejects_every_transaction(tmp_path, cli):
    """etcd 3.5.1 does that above its quota, unlike 3.4.23 and 3.5.36."""
    with running(tmp_path / "etcd", 1, PYPI) as cluster:
        with contextlib.closing(dial(target(cluster.urls[0]))) as api:
            put_all(
                api,
                {
                    f"/jobs/{number:03}{end}": bytes(5000)
                    for number in range(100)
                    for end in ("", "-keep", "z")
                },
            )
            kept = {key: value for key, value in stored(api).items() if key.endswith("-keep")}
        (member,) = cluster.procs
        member.process.terminate()
        member.process.wait()
        member.argv.append("--quota-backend-bytes=100000")
        member.start()

        with contextlib.closing(dial(target(cluster.urls[0]))) as api:
            wait_until(lambda: stored(api), "it serves reads", ignore=EtcdError)
            with pytest.raises(EtcdError, match="space"):
                api.change("Txn", 20, success=[{"request_delete_range": {"key": b"absent"}}])
            result = cli("purge", "/jobs/", "--except", "*-keep", "--endpoints", cluster.urls[0], "--yes")
            assert "200 keys deleted" in result.stdout, result.stderr
            assert stored(api) == kept


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "outcome"), [("y", "free-space was skipped"), ("prod", "Freed space on prod.")]
)
def test_terminal_offers_free_space_with_its_own_override(api, run, cli, answer, outcome):
    flood(api)
    master, slave = pty.openpty()
    line = [sys.executable, "-m", "etcdtui", "purge", "/jobs/", "prod", "--override", "prod"]
    with subprocess.Popen(line, env=cli.environ(), stdin=slave, stdout=slave, stderr=slave) as process:
        os.close(slave)
        os.write(master, f"y\n{answer}\n".encode())
        output = b""
        # Reading fails with EIO once the command has exited.
        with contextlib.suppress(OSError):
            while chunk := os.read(master, 4096):
                output += chunk
    os.close(master)
    assert process.returncode == 0 and b"Type prod to override" in output and outcome.encode() in output, (
        output
    )


@pytest.mark.slow
def test_user_with_one_prefix_purges_while_the_leader_dies(tmp_path, cli, monkeypatch):
    with running(tmp_path / "etcd", 3) as cluster, contextlib.closing(dial(target(cluster.urls[0]))) as api:
        flood(api)
        leader = cluster.leader()
        for line in (
            "user add root:secret", "user grant-role root root", "user add app:secret", "role add app",
            "role grant-permission app readwrite /jobs/ --prefix", "user grant-role app app", "auth enable",
        ):  # fmt: skip
            cluster.etcdctl(*line.split())
        delete = executors._Deleter.delete_paced
        monkeypatch.setattr(executors._Deleter, "delete_paced", lambda *args: (delete(*args), leader.kill()))
        result = cli(
            "purge", "/jobs/", "--endpoints", ",".join(cluster.urls), "--user", "app:secret", "--yes"
        )
        assert "250 keys deleted" in result.stdout, result.stderr
        others = [proc.client_url for proc in cluster.procs if proc is not leader]
        assert not cluster.etcdctl("get", "--prefix", "/jobs/", endpoints=others, user="root:secret")


def test_age_accepts_weeks_and_several_units(api, run):
    put_all(api, {"/registry/secrets/ci/a": secret("a")})
    result = run("purge /registry/secrets/ prod --older-than 1w1h30m --dry-run")
    assert "older than 1 week 1 hour 30 minutes" in result.stdout


def test_bootstrap_key_of_k3s_is_protected_and_named_by_a_snapshot(api, run, tmp_path):
    assert "server token" not in run(f"snapshot save prod --to {tmp_path}").stdout
    api.put(b"/bootstrap/5f3a09c15f3a", b"encrypted", 20)
    result = run("purge /bootstrap/ prod --yes")
    assert result.returncode == 3 and "CAs and encryption keys" in result.stdout + result.stderr
    assert "/bootstrap/5f3a09c15f3a" in stored(api)
    saved = json.loads(run(f"snapshot save prod --to {tmp_path} -o json").stdout)
    assert "server token" in saved["restore_needs"]
