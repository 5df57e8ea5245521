"""The keys of the v2 API in restores, recoveries, snapshots and changes of settings, on real etcd."""

from pathlib import Path

import pytest

from etcdtui import paths
from etcdtui.config.profiles import Snapshots
from etcdtui.errors import GuardRefused, NodeError
from tests.ops.actions.recovery.stores import swap, v2_cluster
from tests.providers.local.support import etcdctl
from tests.support.aged_state import Gateway
from tests.support.consoles import cut_off, do, done, prepare, ready
from tests.support.notes import note_lines
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(240)


def kill(provider, session, *names):
    for name in names:
        provider.lifecycle.plan_kill(name).run()
    wait_until(lambda: all(session.fresh(3).node(name).run_state.has_ended for name in names), "they exit")


@pytest.mark.slow
@pytest.mark.parametrize(("version", "has_changed"), [("3.4", True), ("3.5", False), ("3.5", True)])
def test_recovery_keeps_values_and_indexes_also_for_new_members(tmp_path, version, has_changed):
    with v2_cluster(tmp_path, 3, version) as (provider, session, gateway):
        swap(gateway, 10)
        if has_changed:
            done(do(session, "remove-member", "n3", "demo"))
        node = swap(gateway, 3)
        kill(provider, session, "n1", "n2", *["n3"] * (not has_changed))
        plan = prepare(session, "recover-quorum", options={"node": "n1", "directory": str(tmp_path)})
        assert "1 v2 key (/pg/config)" in note_lines(plan)[-1]
        done(session.execute(plan, override="demo"))
        done(do(session, "add-member", override="demo"))
        for row in ready(session, 2).voters:
            assert Gateway(row.endpoint).v2("GET", "/pg/config", quorum="true") == node
        assert swap(gateway, 0)["modifiedIndex"] > node["modifiedIndex"]


def test_restore_keeps_keys_that_were_written_after_the_review_and_before_a_resume(tmp_path):
    with v2_cluster(tmp_path, 1) as (provider, session, gateway):
        etcdctl(provider, "snapshot", "save", str(tmp_path / "saved.db"))
        plan = prepare(session, "restore", options={"snapshot": str(tmp_path / "saved.db")})
        assert not [line for line in note_lines(plan) if "v2 key" in line]
        node = swap(gateway, 2)
        cut_off(session, plan, [step.verb for step in plan.steps].index("data.shelve"), "demo")
        (carried,) = (Path(step.args.path) for step in plan.steps if step.verb == "v2.save")
        assert session.interrupted() and carried.exists()
        provider.lifecycle.plan_start("n1").run()
        ready(session, 1)
        later = gateway.v2("PUT", "/pg/status", value="4711")
        kill(provider, session, "n1")
        done(session.execute(session.resume(*session.interrupted()), accept_data_loss=True))
        assert (gateway.v2("GET", "/pg/config"), gateway.v2("GET", "/pg/status")) == (node, later)
        assert not carried.exists()


def test_first_v2_key_is_kept_if_the_settings_cannot_be_read(tmp_path, monkeypatch):
    def unreadable(*args):
        raise NodeError("permission denied")

    with v2_cluster(tmp_path, 1) as (provider, session, gateway):
        etcdctl(provider, "snapshot", "save", saved := str(tmp_path / "saved.db"))
        with monkeypatch.context() as patch:
            patch.setattr(provider, "inspector", provider.inspector._replace(node_config=unreadable))
            plan = prepare(session, "restore", options={"snapshot": saved})
        node = swap(gateway, 1)
        done(session.execute(plan, override="demo"))
        assert gateway.v2("GET", "/pg/config") == node


def test_losing_keys_needs_consent_unless_the_snapshot_has_them(tmp_path, monkeypatch):
    def loss(snapshot):
        plan = prepare(session, "restore", options={"snapshot": str(snapshot)})
        return " ".join(refusal.reason for refusal in session.verdicts(plan) if refusal.check == "data-kept")

    def no_etcd(*args):
        raise NodeError("no etcd")

    with v2_cluster(tmp_path, 1) as (provider, session, gateway):
        swap(gateway, 1)
        done(do(session, "snapshot-save", directory=str(tmp_path / "own")))
        (own,) = (tmp_path / "own").glob("*.db")
        etcdctl(provider, "snapshot", "save", saved := str(tmp_path / "saved.db"))
        kill(provider, session, "n1")
        assert not loss(saved)

        monkeypatch.setattr("etcdtui.ops.shared.recovery.v2_keys.node_etcd", no_etcd)
        assert loss(saved).startswith("1 v2 key (/pg/config) will be lost")
        assert not loss(own)
        assert "all of its data" not in str(prepare(session, "recover-quorum").steps)

        Path(provider.data.data_files("n1").path).rename(tmp_path / "gone")
        assert loss(saved).startswith("the new cluster will have no v2 keys")
        assert not loss(own)
        Path(f"{own}.v2").unlink()
        assert loss(own)


@pytest.mark.parametrize("hidden", [[], ["/pg/_hidden"]], ids=["from the API", "from the files"])
def test_restore_brings_back_the_keys_of_an_encrypted_snapshot(tmp_path, monkeypatch, hidden):
    identity = pytest.importorskip("pyrage").x25519.Identity.generate()
    (tmp_path / "key").write_text(str(identity))
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    # Other tests use the real cache at the same time.
    monkeypatch.setattr(paths, "snapshot_cache_dir", lambda: tmp_path / "cache")
    with v2_cluster(tmp_path, 1) as (_, session, gateway):
        saved = {key: gateway.v2("PUT", key, value="é") for key in ("/pg/deleted", *hidden)}
        saved["/pg/leader"] = gateway.v2("PUT", "/pg/leader", value="a", ttl=9000)
        swap(gateway, 1)
        session.snapshots = Snapshots(recipient=str(identity.to_public()))
        done(do(session, "snapshot-save", directory=str(tmp_path / "own")))
        (own,) = (tmp_path / "own").glob("*.age")
        assert b"/pg/" not in b"".join(file.read_bytes() for file in own.parent.iterdir())

        for key in saved:
            gateway.v2("DELETE", key)
        saved["/pg/config"] = swap(gateway, 2)
        done(do(session, "restore", override="demo", snapshot=str(own), identity=str(tmp_path / "key")))
        for key, node in saved.items():
            assert gateway.v2("GET", key) | {"ttl": 0} == node | {"ttl": 0}
        assert swap(gateway, 1)["modifiedIndex"] > saved["/pg/config"]["modifiedIndex"]
        assert not list((tmp_path / "data").rglob("*.v2"))
        assert not list(paths.snapshot_cache_dir().iterdir())


def test_v2_api_cannot_be_turned_off_while_it_has_keys(tmp_path):
    with v2_cluster(tmp_path, 1) as (_, session, gateway):
        # The API does not list the first key, and the length of its path in the WAL is a line break.
        for key, action, options in (
            ("/_hidden", "settings-set", {"settings": "enable-v2=false"}),
            ("/pg/leader", "settings-unset", {"names": "enable-v2"}),
        ):
            gateway.v2("PUT", key, value="a")
            with pytest.raises(GuardRefused, match=rf"lose access to 1 v2 key \({key}\)"):
                prepare(session, action, options=options)
            gateway.v2("DELETE", key)
        assert prepare(session, action, options=options).title == "unset enable-v2"
