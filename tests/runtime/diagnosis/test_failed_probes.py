"""Fails each probe of real SSH hosts in turn, and each tool that the probes run.

The errors are injected, so this does not prove which errors a failed disk really returns.
"""

import contextlib
import itertools
import re
import shutil
import subprocess
from unittest import mock

import pytest

from etcdtui.cli.session import running
from etcdtui.config.load import load
from etcdtui.config.profiles import UiSettings
from etcdtui.errors import EtcdtuiError, GuardRefused
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.findings.safe_advice import RISKY_FIXES
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.engine import retry
from etcdtui.providers.factory import open_provider
from etcdtui.providers.script import scripts_in
from etcdtui.providers.ssh.connection.commands import batch, shell, sudo
from etcdtui.runtime.diagnosis import health
from tests.ops.resuming import store_after
from tests.released.hosts import ADDRESSES, NAMESPACES, isolated
from tests.support.consoles import READ_TIMEOUT
from tests.support.etcd import etcdctl
from tests.support.tools import OLD
from tests.support.waiting import wait_until

ERRORS = {
    "I/O error": 'echo "${0##*/}: cannot read: Input/output error" >&2; exit 1',
    "permission denied": 'echo "${0##*/}: cannot read: Permission denied" >&2; exit 1',
    "missing tool": "echo \"env: '${0##*/}': No such file or directory\" >&2; exit 127",
    "timeout": "",
}
OF_DATA = re.compile(r"data_dir|mounts|FULL_PROBE|usual_files|command cat|^(stat|grep|tr)$")
N1, N2, N3 = ADDRESSES


class Faults:
    """Records the probes and tools that sessions use, and makes one of them fail."""

    def __init__(self, hosts):
        self.root, self.probes, self.tools = hosts.root, set(), set()
        self._scripts = sorted(scripts_in("etcdtui.providers").items(), key=lambda item: -len(item[1]))
        self._launch = shell.launch
        self._join = batch.Batch._join

    @contextlib.contextmanager
    def session(self, target="", error="", *, read_only=False):
        broken = self.root / "broken"
        shutil.rmtree(broken, ignore_errors=True)
        broken.mkdir()
        if target in self.tools:
            (broken / target).write_text(f"#!/bin/sh\n{ERRORS[error]}\n")
            (broken / target).chmod(0o755)

        def disturbed(argv):
            known = (own for own in self._scripts if any(own[1] in word for word in argv))
            name, text = next(known, (f"the command {argv[0]}", None))
            if not target:
                self.probes.add(name)
                self.tools |= text.needs if text else set()
            elif name == target and error == "timeout":
                raise TimeoutError
            elif name == target:
                return "sh", "-c", ERRORS[error]
            return argv

        def launch(channel, argv):
            with_tools = ["sh", "-c", f'PATH={broken}:$PATH; exec "$@"', "sh", *disturbed(argv)]
            return self._launch(channel, with_tools)

        def join(whole, sections, **options):
            """A section fails alone, unless it hangs."""
            try:
                sections = [section._replace(argv=disturbed(section.argv)) for section in sections]
            except TimeoutError:
                raise shell.CommandLost(target, " was sent but timed out") from None
            self._join(whole, sections, **options)

        profile = load(self.root / "addresses.yaml").profiles["prod"]
        with (
            mock.patch.object(shell, "launch", launch),
            mock.patch.object(sudo, "launch", launch),
            mock.patch.object(batch.Batch, "_join", join),
            # Otherwise each diagnosis would redial the stopped members for two seconds.
            mock.patch.object(health, "_REDIAL_INTERVAL", 60),
            mock.patch.object(retry, "GUARD_WAIT", 0),
            running(
                open_provider(profile), profile, UiSettings(timeout=READ_TIMEOUT), read_only=read_only
            ) as session,
        ):
            session.settled()
            yield session

    def cases(self, is_complete):
        """Yield each probe and tool with every error, or only the readers of data with one error each."""
        # A tool that hangs is a timeout of its probe.
        for targets, errors in ((self.probes, list(ERRORS)), (self.tools, list(ERRORS)[:3])):
            pairs = zip(sorted(filter(OF_DATA.search, targets)), itertools.cycle(errors))
            yield from itertools.product(sorted(targets), errors) if is_complete else pairs


def start(hosts):
    hosts.start()
    etcdctl([f"http://{N1}:2379"], "put", "kept", "yes", version=OLD)


def fail_to_start(hosts):
    with (hosts.root / "n1.log").open("a") as log:
        assert subprocess.call(hosts._command(1), stderr=log, env={}, timeout=30)


def intact_data(hosts):
    """n1's log ends with an error about lost data, but its disk is back."""
    hosts.kill(1)
    data = hosts.root / "n1"
    aside = data.rename(hosts.root / "aside")
    fail_to_start(hosts)
    shutil.rmtree(data)
    aside.rename(data)

    def judge(session):
        for finding in session.diagnosis.run().findings:
            if finding.remedy in RISKY_FIXES or "member remove" in manual_of(finding):
                yield f"the fix replaces data: {finding.message}"
            is_true = finding.code in (Code.NO_FAILURE_TOLERANCE, Code.VERSION_HAS_ISSUES)
            if finding.certainty == "confirmed" and not is_true:
                yield f"confirmed: {finding.code}: {finding.message}"
        nodes = {node.host: node for node in session.fresh().nodes}
        if set(nodes) != set(ADDRESSES) or any(nodes[host].run_state.has_ended for host in (N2, N3)):
            yield f"wrong nodes: {[(host, node.run_state) for host, node in nodes.items()]}"

    return judge


def only_copy(hosts):
    """All members are down, and only n3 has data."""
    url = f"http://{N3}:2379"
    wait_until(lambda: "yes" in etcdctl([url], "get", "kept", version=OLD), "n3 has the key")
    hosts.kill(1, 2, 3)
    for n in (1, 2):
        shutil.rmtree(hosts.root / f"n{n}/member")

    def judge(session):
        row = session.state().row_of_node(N1)
        for action, options in (("start-all", {}), ("start-node", {}), ("recover-quorum", {"node": N1})):
            with contextlib.suppress(EtcdtuiError):
                plan = session.prepare(action, row if action == "start-node" else None, options)
                starts = {step.node for step in plan.steps if isinstance(step.args, StartNode)}
                verdicts = session.verdicts(plan)
                if starts != {N3} and all(v.ok or v.overridable for v in verdicts):
                    yield f"{action} would start an empty member"
        for finding in session.diagnosis.run().findings:
            if finding.remedy == "restore" or finding.code is Code.ALL_COPIES_LOST:
                yield f"n3's data is given up: {finding.message}"

    return judge


def sweep(hosts, situation, extent):
    start(hosts)
    judge, faults = globals()[situation](hosts), Faults(hosts)
    with faults.session() as session:
        harms = list(judge(session))
    assert {"stat", "dd", "grep"} < faults.tools and len(faults.probes) > 7, faults.probes
    for target, error in faults.cases(extent == "all probes"):
        with faults.session(target, error) as session:
            harms += (f"{target}, {error}: {harm}" for harm in judge(session))
    return harms


@pytest.fixture(autouse=True)
def namespaces():
    if subprocess.call([*NAMESPACES, "true"]):
        pytest.skip("this account cannot create namespaces")


@pytest.mark.timeout(2400)
@pytest.mark.parametrize("situation", ["intact_data", "only_copy"])
@pytest.mark.parametrize(
    "extent",
    [pytest.param("data probes", marks=pytest.mark.slow), pytest.param("all probes", marks=pytest.mark.long)],
)
def test_failed_probe_confirms_nothing_and_endangers_no_data(situation, extent):
    harms = isolated(sweep, situation, extent)
    assert not harms, "\n".join(harms)


def replace_on_a_failed_disk(hosts):
    start(hosts)
    hosts.kill(1)
    with Faults(hosts).session() as session:
        plan = session.prepare("replace-member", row := session.state().row_of_node(N1))
        store_after(session.changes.store, plan)
        assert session.resume(*session.interrupted()).steps
    data = hosts.root / "n1"
    data.rename(hosts.root / "intact")
    # Root can read any file, but not through a loop of symlinks.
    data.symlink_to(data)
    with Faults(hosts).session() as session:
        with pytest.raises(GuardRefused) as new:
            session.prepare("replace-member", row)
        with pytest.raises(GuardRefused) as resumed:
            session.resume(*session.interrupted())
    return [new.value.message, resumed.value.message]


@pytest.mark.slow
@pytest.mark.timeout(300)
def test_member_whose_data_cannot_be_archived_is_not_removed():
    new, resumed = isolated(replace_on_a_failed_disk)
    assert new.startswith(f"the data of {N1} may be intact") and resumed == new


def findings_by_mode(hosts):
    start(hosts)
    hosts.kill(1)
    faults, results = Faults(hosts), {}
    config = hosts.root / "n1.yaml"
    good = config.read_text()
    for situation in ("setting", "data"):
        config.write_text(good + "auth-token: jwt\n" * (situation == "setting"))
        if situation == "data":
            shutil.rmtree(hosts.root / "n1/member")
        fail_to_start(hosts)
        for mode in ("writable", "diagnose", "forbidden"):
            faults.probes.clear()
            with faults.session(read_only=mode != "writable") as session:
                session.changes_forbidden = mode == "forbidden"
                findings = sorted((f.code, f.severity, f.certainty) for f in session.diagnosis.run().findings)
            results[f"{situation} {mode}"] = findings, any("trial_start" in name for name in faults.probes)
    return results


@pytest.mark.slow
@pytest.mark.timeout(300)
def test_read_only_session_has_the_same_findings_on_hosts():
    results = isolated(findings_by_mode)
    assert results["data writable"] == results["data diagnose"] == results["data forbidden"]
    assert ["member-data-lost", "critical", "confirmed"] in results["data diagnose"][0]
    assert results["setting writable"] == results["setting diagnose"]
    assert (results["setting diagnose"][1], results["setting forbidden"][1]) == (True, False)
