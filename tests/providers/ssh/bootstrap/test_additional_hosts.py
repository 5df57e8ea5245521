"""Growing, shrinking and tearing down a cluster bootstrapped through real sshds, including added hosts."""

import contextlib
import shutil
import subprocess
import tarfile
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.bootstrap.plan import MemberPlan, Tls
from etcdtui.model.settings import etcd_config
from etcdtui.ops.engine.plan import Outcome
from etcdtui.runtime.session import Session
from tests.providers.ssh.stage import ADDRESSES, VERSION, Stage, run_to_its_end
from tests.support.consoles import cut_off, do, done, ready
from tests.support.etcd import free_ports
from tests.support.notes import note_lines
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd as etcd_binary
from tests.support.waiting import wait_until


@pytest.fixture(scope="module")
def release(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Contains the real etcd binary, because a new member's release is detected from its siblings."""
    path = tmp_path_factory.mktemp("release") / f"etcd-v{VERSION}-linux-amd64.tar.gz"
    with tarfile.open(path, "w:gz", compresslevel=1) as tar:
        tar.add(etcd_binary(), f"etcd-v{VERSION}-linux-amd64/etcd")
    return path


@contextlib.contextmanager
def grown(stage: Stage, session: Session) -> Iterator[MemberPlan]:
    """Add a manually started member on a host that is not in the member table."""
    later = stage.many[3]
    url = etcd_config.peer_url(stage.boot, later)
    plan = session.prepare("add-member", None, {"peer_urls": url, "voter": True})
    assert session.execute(plan).outcome is Outcome.DONE
    whole = replace(stage.boot, members=stage.many[:4])
    settings = etcd_config.host_settings(whole, later, "new", bootstrapped=True)
    flags = etcd_config.as_flags({**settings, "initial-cluster": etcd_config.initial_cluster(whole)})
    with (stage.root / "later.log").open("wb") as log:
        argv = [str(etcd_binary()), *flags]
        process = subprocess.Popen(argv, stdout=log, stderr=log, stdin=subprocess.DEVNULL)
    Path(f"{etcd_config.data_dir(stage.boot, later)}.pid").write_text(f"{process.pid}\n")
    try:
        yield later
    finally:
        process.kill()
        process.wait(scaled_timeout(10))


def seen(session: Session, answering: int = 4) -> None:
    """Wait until the additional host is detected and `answering` members respond."""
    provider = session.provider
    assert provider.bootstrap is not None
    wait_until(lambda: provider.additional_nodes() == ("n3",), "the further host is known", 30)
    wait_until(lambda: len(session.state().answers) == answering, f"{answering} answer", 30)


@pytest.mark.long
@pytest.mark.timeout(180)
def test_teardown_includes_an_added_member_or_is_refused(stage: Stage) -> None:
    session = stage.session(stage.boot)
    run_to_its_end(session)
    with grown(stage, session) as later:
        wait_until(lambda: "m3" in {m.name for m in session.state().members}, "it has joined", 30)
        # This profile lacks the added host. Its member would be left running, so the teardown is refused.
        with pytest.raises(GuardRefused, match=r"m3 \(.*not managed by.*without a quorum: remove it"):
            session.prepare("destroy")
        session.close()
        session = stage.session(stage.boot, (later,))
        seen(session)
        plan = session.prepare("destroy")
        assert any(
            "members added later are removed too, their nodes decommissioned: n3" in line
            for line in note_lines(plan)
        )
        assert [step.args.piece.partition(" also ")[2] for step in plan.steps] == ["n3"] * 3
        assert f"rename {etcd_config.data_dir(stage.boot, later)} with the suffix" in plan.steps[1].call
        # If one host is unreachable, no member is stopped.
        stage.servers[1].stop()
        result = session.execute(plan, override="new")
        assert result.outcome is Outcome.FAILED and "n1" in result.message, result.message
        assert len(stage.running()) == 4
        session.close()
        stage.servers[1].start()
        # Another console runs the teardown and is interrupted after all members have stopped.
        session = stage.session(stage.boot, (later,))
        seen(session)
        cut_off(session, session.prepare("destroy", None, {"data": "delete"}), 1, override="new")
        assert stage.running() == []
        session.close()
        session = stage.session(stage.boot, (later,))
        seen(session, 0)
        done(do(session, "destroy", override="new", data="delete"))
        assert session.interrupted() == ()
        session.close()
        assert not list((stage.root / "data").glob("m?"))


@pytest.mark.long
@pytest.mark.timeout(180)
def test_cluster_shrinks_and_regrows_with_the_planned_urls(stage: Stage) -> None:
    """Kill and restart a member, then remove one and add it again with the planned ports."""
    session = stage.session(stage.boot)
    run_to_its_end(session)
    assert session.provider.bootstrap is not None
    done(do(session, "kill-node", "n1"))
    done(do(session, "start-node", "n1"))
    ready(session, 3)
    done(do(session, "scale", voters=2))
    assert len(session.fresh(5).members) == len(session.fresh(5).nodes) == 2
    assert len(list((stage.root / "data").glob("m?.aside-*"))) == 1
    done(do(session, "scale", voters=3))
    shot = ready(session, 3)
    assert {m.name: m.peer_urls[0] for m in shot.members} == dict(
        zip(session.provider.member_names(), session.provider.peer_urls(), strict=True)
    )
    # Running the bootstrap again recognizes all members and restarts none.
    pids = stage.pids()
    run_to_its_end(session)
    assert stage.pids() == pids
    done(do(session, "destroy", override="new", data="delete"))
    session.close()
    assert stage.running() == []


@pytest.mark.long
@pytest.mark.timeout(180)
def test_additional_host_is_set_up_like_the_bootstrapped_hosts(stage: Stage) -> None:
    """The host gets certificates from the cluster's CA and its own configuration. Teardown removes both."""
    stage.spread()
    client, peer = free_ports(2)
    members = tuple(MemberPlan(f"n{n}", f"m{n}", ADDRESSES[n], client, peer) for n in range(4))
    session = stage.session(replace(stage.boot, members=members[:3], tls=Tls.GENERATED), members[3:])
    run_to_its_end(session)
    ready(session, 3)
    done(do(session, "scale", voters=4))
    urls = {m.name: m.peer_urls for m in ready(session, 4).members}
    assert urls["m3"] == (f"https://{ADDRESSES[3]}:{peer}",)
    etc = stage.root / "etc"
    assert 'initial-cluster-state: "existing"' in (etc / "m3.yaml").read_text()
    assert len(list((etc / "tls/m3").glob("*.pem"))) == 6
    assert list(stage.root.rglob("*.unfinished")) == []
    done(do(session, "destroy", override="new", data="delete"))
    session.close()
    assert stage.running() == []
    assert [path.name for path in etc.rglob("*")] == []


@pytest.mark.long
@pytest.mark.timeout(180)
def test_reinstalled_founder_gets_its_certificates(stage: Stage) -> None:
    boot = replace(stage.boot, tls=Tls.GENERATED)
    with contextlib.closing(stage.session(boot)) as session:
        run_to_its_end(session)
        ready(session, 3)
        done(do(session, "stop-node", "m2"))

    certificates = stage.root / "etc/tls/m2"
    shutil.rmtree(certificates)
    shutil.rmtree(stage.root / "data/m2")
    for file in (stage.root / "etc/m2.yaml", *stage.root.glob("data/m2.*")):
        file.unlink()

    with contextlib.closing(stage.session(boot)) as session:
        done(session.execute(session.prepare("replace-member", session.settled().find("m2"))))
        assert {member.name for member in ready(session, 3).members} == {"m0", "m1", "m2"}
    assert len(list(certificates.glob("*.pem"))) == 6


@pytest.mark.long
@pytest.mark.timeout(240)
def test_defaults_apply_to_a_new_cluster_but_not_to_an_existing_one(stage: Stage) -> None:
    stage.spread()
    ports = free_ports(2)
    first, later = (MemberPlan(f"n{n}", f"m{n}", ADDRESSES[n], *ports) for n in range(2))
    members = (first,)
    config = stage.root / "etc/m0.yaml"
    earlier = stage.session(replace(stage.boot, members=members, implied_settings=()))
    run_to_its_end(earlier)
    earlier.close()
    plain = config.read_text()

    implied = replace(stage.boot, members=members, tls=Tls.GENERATED, is_tls_implied=True)
    session = stage.session(implied, (later,))
    ready(session, 1)
    run_to_its_end(session)
    assert config.read_text() == plain and "https" not in plain and "compaction" not in plain

    done(session.execute(session.prepare("add-member", None, {"node": later.host})))
    (joined,) = (file.read_text() for file in config.parent.glob("*.yaml") if file != config)
    assert "https" not in joined and "compaction" not in joined
    ready(session, 2)
    done(session.execute(session.prepare("remove-member", session.state().find("m1"))))
    ready(session, 1)
    done(session.execute(session.prepare("destroy", None, {"data": "delete"}), override="new"))

    run_to_its_end(session)
    assert [row.endpoint.partition(":")[0] for row in ready(session, 1).rows] == ["https"]
    assert "client-cert-auth: true" in config.read_text() and "compaction" in config.read_text()
    session.close()
