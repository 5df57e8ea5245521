"""Bootstraps a cluster of plain processes over real sshds, including resuming after interruptions."""

import contextlib
import functools
import hashlib
import http.server
import shutil
import signal
import socket
import tarfile
import threading
import urllib.request
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from etcdtui.cli.commands.bootstrap import CliWizardBackend
from etcdtui.config.draft import Draft
from etcdtui.config.load import load
from etcdtui.config.profiles import Config, TlsPaths
from etcdtui.config.remote import SshHost, SshProfile
from etcdtui.config.writer import save, with_profile
from etcdtui.errors import NotPermitted, ProviderError
from etcdtui.model.bootstrap.plan import (
    BinarySource,
    Discovery,
    DiscoveryConfig,
    HostsBootstrap,
    MemberPlan,
    ProvidedTls,
    ReleasePlan,
    Runner,
    Tls,
    problems,
    sentence,
)
from etcdtui.model.cluster import RunState
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.base import NoPrompter
from etcdtui.providers.ssh.bootstrap import preflight
from etcdtui.providers.ssh.bootstrap.discovery import announce, retract
from etcdtui.providers.ssh.bootstrap.provider import SshBootstrapProvider
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.probe import parse_probe
from etcdtui.providers.ssh.host.detect.status import describe, mismatches
from etcdtui.runtime.session import Session
from tests.providers.ssh.stage import VERSION, Stage, run_to_its_end
from tests.support.consoles import bring_up, ready
from tests.support.etcd import running
from tests.support.pki import make_pki
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd as etcd_binary
from tests.support.waiting import wait_until


def undone(session: Session) -> None:
    """Undo the one unfinished bootstrap and close the session."""
    session.fresh(5)
    (left,) = session.interrupted()
    plan = session.undo(left)
    if plan.steps[0].args.piece == "undo start":
        # The cluster is already serving, so the undo requires the override with its name.
        ready(session, 3)
        refused = session.execute(plan)
        assert (refused.outcome, refused.overridable) == (Outcome.REFUSED, True)
        assert "new is already serving" in refused.message
    result = session.execute(plan, override="new")
    assert result.outcome is Outcome.DONE, result.message
    assert session.interrupted() == ()
    session.close()


@pytest.mark.long
@pytest.mark.timeout(240)
def test_bootstrap_completes_after_being_killed_in_every_step(stage: Stage) -> None:
    """The console is killed in the middle of every step. The hosts lab interrupts it between steps."""
    boot = replace(stage.boot, tls=Tls.GENERATED)
    killed, started = [stage.killed_in(step) for step in range(1, 8)], stage.running()
    assert set(killed[:6]) == {-signal.SIGKILL}
    session = stage.session(boot)
    run_to_its_end(session)
    assert set(started) <= set(stage.running())
    assert [path.name for path in (stage.root / "opt").iterdir() if "." not in path.name[2:]] == ["current"]
    assert {member.name for member in ready(session, 3).members} == {"m0", "m1", "m2"}
    files = sorted((stage.root / "etc").rglob("*.*"))
    settled, pids = [path.stat().st_mtime_ns for path in files], stage.pids()
    configs = [path.read_text() for path in files if path.suffix == ".yaml"]
    assert ['initial-cluster-state: "existing"' in text for text in configs] == [True] * 3
    # A second run writes and starts nothing.
    run_to_its_end(session)
    # A different plan does not touch running members. Allowed changes take effect at their next start.
    elsewhere = stage.session(replace(boot, data_dir=f"{stage.root}/else/{{name}}"))
    result = bring_up(elsewhere)
    elsewhere.close()
    assert result.outcome is Outcome.FAILED
    assert f"data-dir {stage.root}/data/m0 (now {stage.root}/else/m0), which a bootstrap" in result.message
    assert [path.stat().st_mtime_ns for path in files] == settled
    assert not (stage.root / "else").exists()
    other = stage.session(replace(boot, settings={"heartbeat-interval": 200}))
    run_to_its_end(other)
    other.close()
    texts = [path.read_text() for path in files if path.suffix == ".yaml"]
    assert texts == [text.replace("heartbeat-interval: 100", "heartbeat-interval: 200") for text in configs]
    settled = [path.stat().st_mtime_ns for path in files]
    # An undo does not remove anything from an already running cluster either.
    assert bring_up(session, stop_after=3).outcome is Outcome.CANCELLED
    undone(session)
    assert [path.stat().st_mtime_ns for path in files] == settled
    assert stage.pids() == pids
    assert {f.stat().st_mode & 0o777 for f in (stage.root / "xdg").rglob("*.pem")} == {0o600}


@pytest.mark.long
@pytest.mark.timeout(240)
def test_undo_reverts_only_the_bootstrap_from_any_step(stage: Stage) -> None:
    """The symlink is restored and the data is archived. The previous test covers a running cluster."""
    boot, opt = replace(stage.boot, tls=Tls.GENERATED), stage.root / "opt"
    (opt / "v3.0.0").mkdir(parents=True)
    (opt / "current").symlink_to(opt / "v3.0.0")
    (stage.root / "data/m1").mkdir(parents=True)
    # All hosts are one machine. Create the shared directory up front, or its creator's undo would find it in
    # use.
    (stage.root / "etc/tls").mkdir(parents=True)

    def there() -> list[str]:
        items = [*(stage.root / "etc").rglob("*"), *(stage.root / "data").rglob("*")]
        rest = [str(p) for p in items if ".undone." not in str(p) and p.suffix != ".log"]
        return sorted([*rest, str((opt / "current").readlink())])

    before = there()
    for steps in (2, 5, 6):
        session = stage.session(boot)
        result = bring_up(session, stop_after=steps)
        session.close()
        assert result.outcome is not Outcome.DONE, result.message
        undone(stage.session(boot))
        assert there() == before
    aside = sorted(path.name.partition(".")[0] for path in (stage.root / "data").glob("*.undone.*"))
    assert aside == ["m0", "m1", "m2"]


def test_foreign_data_and_configuration_are_not_overwritten(stage: Stage) -> None:
    data = stage.root / "data/m1"
    data.mkdir(parents=True)
    (data / "precious").write_text("x")
    (stage.root / "etc").mkdir()
    (stage.root / "etc/m2.yaml").write_text("name: somebody's\n")
    session = stage.session(stage.boot)
    result = bring_up(session)
    session.close()
    assert result.outcome is Outcome.FAILED
    assert "n1: the data directory is not empty: it is not overwritten" in result.message
    assert "n2: the configuration file was not written by etcdtui" in result.message
    assert not (stage.root / "opt").exists()
    assert (stage.root / "etc/m2.yaml").read_text() == "name: somebody's\n"


@pytest.mark.slow
def test_preflight_is_retried_after_a_lost_connection(stage: Stage) -> None:
    (stage.root / "etc").mkdir()
    (stage.root / "etc/m2.yaml").write_text("name: somebody's\n")
    measured, cut, tools = (stage.root / name for name in ("measured", "cut", "tools"))
    tools.mkdir()
    # A fake dd blocks the disk benchmark until the connections have been cut.
    wait = f": > {measured}; while [ ! -e {cut} ]; do sleep 0.05; done"
    (tools / "dd").write_text(f'#!/bin/sh\n{wait}\nexec {shutil.which("dd")} "$@"\n')
    (tools / "dd").chmod(0o755)
    for server in stage.servers:
        server.stop()
        server.env["PATH"] = f"{tools}:/usr/bin:/bin"
        server.start()

    def cutter() -> None:
        wait_until(measured.exists, "a read-only probe measures the disk")
        for server in stage.servers:
            server.drop()
        cut.touch()

    thread = threading.Thread(target=cutter, daemon=True)
    thread.start()
    session = stage.session(stage.boot)
    result = bring_up(session)
    session.close()
    thread.join(scaled_timeout(10))
    assert cut.exists()
    assert result.outcome is Outcome.FAILED
    assert "n2: the configuration file was not written by etcdtui" in result.message
    # No problem is reported for the other hosts.
    assert "n0:" not in result.message.partition(": ")[2]
    assert "lost" not in result.message


@pytest.mark.slow
def test_wrong_tarball_is_refused(stage: Stage) -> None:
    """Covers a wrong checksum, a truncated file, no etcd and a wrong version.

    A damaged install is replaced.
    """
    release, opt = stage.boot.release, stage.root / "opt"
    half, other = stage.root / "half.tar.gz", stage.root / "other.tar.gz"
    whole = Path(release.where).read_bytes()
    half.write_bytes(whole[: len(whole) // 2])
    with tarfile.open(other, "w:gz") as tar:
        tar.add(stage.root / "key.pub", "etcd/README")
    for wrong, words in (
        (replace(release, sha256="0" * 64), r"its SHA-256 is [0-9a-f]{64}, expected 0{64}"),
        (replace(release, where=str(half)), "half.tar.gz: not a tarball, or incomplete"),
        (replace(release, where=str(other)), "other.tar.gz: there is no etcd in it"),
        (replace(release, version="3.5.9"), f"the etcd in it is {VERSION}, and the plan says 3.5.9"),
    ):
        session = stage.session(replace(stage.boot, release=wrong))
        assert session.provider.bootstrap is not None
        with pytest.raises(ProviderError, match=words):
            session.provider.plan_step("release").run()
        session.close()
        assert not list(opt.glob("*"))
    (opt / f"v{VERSION}").mkdir(parents=True)
    (opt / f"v{VERSION}/etcd").write_text("#!/bin/sh\necho etcd Version: 3.4.0\n")
    (opt / f"v{VERSION}/etcd").chmod(0o755)
    session = stage.session(stage.boot)
    assert session.provider.bootstrap is not None
    session.provider.plan_step("release").run()
    session.close()
    assert (
        len(list(opt.glob("*.damaged.*"))) == 1 and str(etcd_binary()) in (opt / "current/etcd").read_text()
    )


def test_preflight_reports_are_turned_into_errors_and_advice() -> None:
    def sight(*lines: str, ahead: float = 0.0) -> preflight.HostReport:
        text = "\n".join(("machine Linux x86_64", "data absent", "space 50000000", *lines))
        return preflight.parse(f"{text}\nclock {1000.0 + ahead:.3f}\n", 1000.0, 1000.2)

    well = preflight.evaluate_host_reports(
        {"a": sight(), "b": sight(ahead=1.1), "c": sight("data empty")}, "t", ""
    )
    assert [(s.place, s.wrong, s.advice) for s in well] == [(h, (), ()) for h in "abc"]
    slow = sight(*(f"fsync 0.0{n % 4}5" for n in range(100)))
    results = preflight.evaluate_host_reports(
        {
            "a": sight("taken 2379", ahead=3),
            "b": sight("data full", "config 1", "set initial-cluster-token: t", "taken 2379", "closed /x"),
            "c": sight("data full", "config 1", "set initial-cluster-token: other"),
            "d": sight("machine Linux mips"),
            "e": sight("space 100"),
            "f": slow,
            "g": sight("machine Linux aarch64", "unit 0"),
            "h": sight(
                "lacks systemd", "lacks tar", "unknown m2", "unknown m1", "closed /etc", "closed /etc"
            ),
        },
        "t",
        "etcd-v3.5.1-linux-amd64.tar.gz",
    )
    assert tuple(text for s in results for text in s.sentences(s.wrong)) == (
        "a: port 2379 is in use",
        "c: the data directory is not empty: it is not overwritten; archive it, or set another `data_dir`",
        "c: a member of another cluster (other) already exists on this host",
        "d: etcd is not built for Linux on mips",
        "e: only 102 kB free for the data, 300 MB needed",
        "g: etcd-v3.5.1-linux-amd64.tar.gz is for amd64, but this host is arm64",
        "g: the unit was not written by etcdtui: set another `unit`",
        "h: systemd is not installed: set `run` to process",
        "h: tar is not installed",
        "h: m1, m2 cannot be resolved on this host: set `address`",
        "h: /etc cannot be written to: set other directories",
        "the clocks differ: a is 3.0 s ahead of b; leases and certificates need synchronized clocks",
    )
    assert tuple(text for s in results for text in s.sentences(s.advice)) == (
        "f: p99 fsync latency is 35 ms, etcd recommends at most 10 ms: a slow disk causes leader elections",
    )


def test_installed_version_is_checked_against_the_plan() -> None:
    def look(etcd: str, *lines: str) -> preflight.HostReport:
        text = "\n".join(("machine Linux x86_64", "data absent", f"etcd {etcd}", *lines))
        return preflight.parse(f"{text}\n", 1000.0, 1000.2)

    there = HostsBootstrap(members=(MemberPlan("a", "m", "10.0.0.1"),), runner=Runner.PROCESS)
    changed = replace(there, release=ReleasePlan("3.6.17"))
    discovery = replace(there, discovery=DiscoveryConfig(Discovery.SERVICE, endpoints=("http://d:2379",)))
    corrupts = tuple(map(sentence, problems(replace(there, release=ReleasePlan("3.5.1")))))[-1]
    assert "can corrupt its data when killed under load (fixed in 3.5.3)" in corrupts
    for plan, found, wrong, advice in (
        (there, look("3.5.36"), (), ()),
        (there, look("3.5.1"), (), (corrupts,)),
        (there, look("3.3.10"), ("release.version: etcd 3.3.10: expected 3.4 or newer",), ()),
        (changed, look("3.5.36"), ("etcd 3.5.36 is installed, but the plan specifies 3.6.17",), ()),
        (changed, look("3.5.36", "config 1", "set initial-cluster-token: t"), (), ()),
        (changed, look("3.6.17"), (), ()),
        (
            discovery,
            look("3.5.36"),
            ("discovery_endpoints: etcd 3.5.36 does not support it yet: use discovery_url",),
            (),
        ),
    ):
        assert preflight.check_installed_version(found, plan, "t") == (wrong, advice)
    *_, all_of_them = preflight.evaluate_host_reports(
        {"a": look("3.5.1"), "b": look("3.4.23"), "c": look("3.5.1")}, "t", ""
    )
    text = (
        "the versions differ: etcd 3.4.23 on b, 3.5.1 on a and c; "
        "the cluster is limited to the features of the oldest"
    )
    assert (all_of_them.place, all_of_them.wrong, all_of_them.advice) == ("", (), (text,))


def test_clock_without_fractions_is_less_certain() -> None:
    report = preflight.parse("clock 1400.%N\n", 1000.0, 1000.5)
    assert (report.clock, report.uncertainty) == (400, 1.5)


def test_clock_skew_between_host_and_console_is_reported() -> None:
    made = HostsBootstrap(members=(MemberPlan("a", "m", "10.0.0.1"),), tls=Tls.GENERATED)

    def said(ahead: float, plan: HostsBootstrap = made) -> list[tuple[bool, str]]:
        look = preflight.parse(f"clock {1000.0 + ahead:.3f}\n", 1000.0, 1000.2)
        return list(preflight.check_clock_offset(look, plan))

    assert said(1.1) == said(-1.1) == []
    assert said(400) == [(False, "its clock is 400.0 s ahead of this machine's")]
    behind = "its clock is 400.0 s behind this machine's"
    assert said(-400) == [(True, f"{behind}: a certificate generated here would not be valid there yet")]
    assert said(-400, replace(made, tls=Tls.NONE)) == [(False, behind)]


def test_zombie_etcd_is_not_running() -> None:
    """A zombie keeps its name, and must not be taken for the member while the data directory is unknown."""
    text = (
        "proc 7\nproc 8\n/proc/8/cmdline:etcd\n/proc/8/cmdline:--name=x\n"
        "/proc/7/status:State:\tZ (zombie)\n/proc/8/status:State:\tS (sleeping)\n"
    )
    assert [process.pid for process in parse_probe(text).processes] == [8]
    state, words, _ = describe(
        parse_probe(text), DetectedService(manager=ServiceManager.PROCESS), SshHost(pid_file="/p"), ""
    )
    assert (state, words) == (RunState.STOPPED, "no process was found, and its command line is unknown")


def test_missing_data_dir_is_both_a_warning_and_a_finding() -> None:
    detected = DetectedService(manager=ServiceManager.PROCESS, settings={"data-dir": "/srv/etcd"})
    seen = parse_probe("data absent"), detected, SshHost(), ""
    assert mismatches(*seen) == ("its data directory /srv/etcd is missing",)
    assert describe(*seen)[1].endswith("; its data directory /srv/etcd is missing")


@pytest.mark.timeout(120)
@pytest.mark.slow
def test_wizard_backend_checks_hosts_and_saves_the_profile(stage: Stage, tmp_path: Path) -> None:
    """Tests the wizard's backend without its UI: preflight checks, preview and the saved profile."""
    values = {
        "name": "drafted", "run": "process", "release.source": "tarball",
        "release.tarball": stage.boot.release.where, "release.version": VERSION, "tls": "generated",
        "data_dir": stage.boot.data_dir, "config_dir": stage.boot.config_dir,
        "install_dir": stage.boot.install_dir,
    }  # fmt: skip
    rows = [
        {"host": m.host, "name": m.name, "address": m.address, "client_port": str(m.client_port),
         "peer_port": str(m.peer_port)}
        for m in stage.members
    ]  # fmt: skip
    draft = Draft(values, rows)
    assert [p.where for p in draft.problems() if p.hard] == []
    (tmp_path / ".ssh").mkdir(exist_ok=True)
    (tmp_path / ".ssh/config").write_text((stage.root / "ssh_config").read_text())
    (tmp_path / ".ssh/known_hosts").write_text((stage.root / "known_hosts").read_text())
    file = tmp_path / "config.yaml"
    behind = CliWizardBackend(file, Config(), NoPrompter())
    try:
        assert [(s.place, s.wrong) for s in behind.preflight(draft)] == [("n0", ()), ("n1", ()), ("n2", ())]
        with socket.create_server(("127.0.0.1", stage.members[1].peer_port)):
            draft.rows[2]["host"] = "127.0.0.1:1"
            errors = {s.place: s.wrong for s in behind.preflight(draft)}
            assert errors["n0"] == () and "in use" in errors["n1"][0] and errors["127.0.0.1"]
        draft.rows[2]["host"] = "n2"
        shown = "\n".join(text for _, text in behind.preview(draft))
    finally:
        behind.close()
    assert (
        not file.exists()
        and "initial-cluster-state" in shown
        and f"into {stage.boot.install_dir}/v{VERSION}" in shown
    )
    save(with_profile(file, draft.name, draft.mapping()))
    profile = load(file).profiles["drafted"]
    assert isinstance(profile, SshProfile)
    assert profile.bootstrap == replace(stage.boot, tls=Tls.GENERATED, settings={}) == draft.plan()


@pytest.mark.long
@pytest.mark.timeout(240)
def test_members_join_through_a_discovery_service(stage: Stage, tmp_path: Path) -> None:
    """A real etcd with the v2 API is the discovery service.

    The v3 registry is also written to a real etcd.
    """
    with running(tmp_path / "meeting", 1, version="3.5", extra=["--enable-v2"]) as service:
        url = f"{service.urls[0]}/v2/keys/_etcd/registry/tok"

        def expect(size: int) -> None:
            data = f"value={size}".encode()
            request = urllib.request.Request(f"{url}/_config/size", data, method="PUT")
            urllib.request.urlopen(request, timeout=30).close()

        # etcd 3.7 has no v2 discovery. It ignores the setting, and each member would form its own cluster.
        there = ReleasePlan("", BinarySource.INSTALLED, str(etcd_binary("3.6")))
        boot = replace(stage.boot, release=there, discovery=DiscoveryConfig(Discovery.SERVICE, url=url))
        session = stage.session(boot)
        assert session.provider.bootstrap is not None
        with pytest.raises(ProviderError, match="has no cluster with that token"):
            session.provider.plan_step("service").run()
        # For https, the host's curl makes the request, because it trusts the same CAs as etcd will.
        sealed = stage.session(
            replace(boot, discovery=DiscoveryConfig(Discovery.SERVICE, url="https://127.0.0.1:9/x"))
        )
        assert sealed.provider.bootstrap is not None
        if shutil.which("curl"):
            with pytest.raises(ProviderError, match=r"the discovery service https://127\.0\.0\.1:9/x: curl"):
                sealed.provider.plan_step("service").run()
        sealed.close()
        expect(5)
        with pytest.raises(ProviderError, match="expects 5 members, not 3"):
            session.provider.plan_step("service").run()
        expect(3)
        run_to_its_end(session)
        ready(session, 3)
        # The members now know each other, so the service is no longer needed.
        service.close()
        run_to_its_end(session)
        session.close()
        assert all("discovery" not in file.read_text() for file in (stage.root / "etc").glob("*.yaml"))
    with running(tmp_path / "newer", 1) as service:
        plan = replace(
            boot, discovery=DiscoveryConfig(Discovery.SERVICE, endpoints=(service.urls[0],), token="tok")
        )
        session = stage.session(plan)
        assert isinstance(session.provider, SshBootstrapProvider)
        for words in ("expects 3 members", "already expects 3 members"):
            assert words in announce(session.provider.dial, plan, "new")
        assert service.etcdctl("get", "--print-value-only", "/_etcd/registry/tok/_config/size").strip() == "3"
        with pytest.raises(ProviderError, match="expects 3 members, not 1"):
            announce(session.provider.dial, replace(plan, members=plan.members[:1]), "new")
        for server in stage.servers:
            server.drop()
        assert "deleted 1 key " in retract(session.provider.dial, plan, "new")
        assert "expects 3 members" in announce(session.provider.dial, plan, "new")

        # An undo deletes only a registration that this bootstrap has made.
        session.provider.plan_step("undo announce").run()
        assert service.etcdctl("del", "/_etcd/registry/tok/_config/size").strip() == "1"
        service.etcdctl("put", "/_etcd/registry/token-of-another/_config/size", "5")
        for step in ("announce", "undo announce"):
            session.provider.plan_step(step).run()
        assert service.etcdctl("get", "/", "--prefix", "--print-value-only").split() == ["5"]
        session.close()


@contextlib.contextmanager
def offered(file: Path) -> Iterator[str]:
    """Serve a file over HTTP and yield its URL."""
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(file.parent))
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.1,), daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/{file.name}"
        server.shutdown()


@pytest.mark.slow
@pytest.mark.timeout(240)
@pytest.mark.parametrize(
    "way",
    [
        "one old there auto",
        pytest.param("three host_url given users", marks=pytest.mark.long),
        pytest.param("five url made", marks=pytest.mark.long),
    ],
)
def test_bootstrap_with_each_size_source_and_tls_mode(
    stage: Stage, release: Path, tmp_path: Path, way: str
) -> None:
    """Covers each variant once, except for the ones that the hosts lab already tests."""
    more: dict[str, Any] = {}
    boot, digest = stage.boot, hashlib.sha256(release.read_bytes()).hexdigest()
    with offered(release) as url:
        if way.startswith("one"):
            there = ReleasePlan("", BinarySource.INSTALLED, str(etcd_binary("3.4")))
            boot = replace(boot, members=stage.many[:1], release=there, tls=Tls.AUTO)
        elif way.startswith("three"):
            files = make_pki(tmp_path / "pki")
            given = ProvidedTls(str(files.ca), str(files.server_cert), str(files.server_key))
            fetched = ReleasePlan(VERSION, BinarySource.HOST_URL, url, digest)
            boot = replace(boot, release=fetched, tls=Tls.PROVIDED, provided=given, auth=True)
            (tmp_path / "secret").write_text("s3cret\n")
            more["tls"] = TlsPaths(files.ca, files.client_cert, files.client_key)
            more["etcd_password_file"] = tmp_path / "secret"
        else:
            fetched = ReleasePlan(VERSION, BinarySource.URL, url, digest)
            boot = replace(boot, members=stage.many, release=fetched, tls=Tls.GENERATED)
        session = stage.session(boot, **more)
        run_to_its_end(session)
        first = ready(session, len(boot.members)).members[0]
        if boot.auth:
            # etcdtui continues to work as root, and other users are denied.
            wait_until(lambda: session.diagnosis.check_health().healthy, "all are healthy")
            run_to_its_end(session)
            # etcd uses a certificate's common name as the user, and the client certificate's name is root.
            other = TlsPaths(files.ca, files.server_cert, files.server_key)
            nobody = stage.session(replace(boot, auth=False), tls=other)
            ready(nobody, len(boot.members))
            with pytest.raises(NotPermitted):
                nobody.writer(first.id).get(b"k", 20)
            nobody.close()
        for _ in range(3):
            session.fresh(5)
            plan = session.prepare("destroy", None, {"data": "delete"})
            result = session.execute(plan, override="new")
            if result.outcome is Outcome.DONE:
                break
        session.close()
        assert result.outcome is Outcome.DONE, result.message
        assert not list((stage.root / "data").glob("m?"))
