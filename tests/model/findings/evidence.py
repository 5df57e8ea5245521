"""Evidence about a failing member."""

from dataclasses import replace

from etcdtui.etcd.log_groups import group_warnings
from etcdtui.model.cluster import RunState
from etcdtui.model.findings import findings
from etcdtui.model.findings.causes import explain
from etcdtui.model.findings.causes.incident import Incident
from etcdtui.model.findings.causes.links import peer_links
from etcdtui.model.findings.rules import ranked
from etcdtui.model.observed.evidence import FileStatus, NodeEvidence, Probe, Start
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.observed.mounts import NodeStorage
from etcdtui.model.observed.network import Layer
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.setting import Setting
from tests.model.build import down, member, node, snapshot, up

NOW, CONFIG, NAMES = 1e9, "/etc/etcd.env", ("n1", "n2", "n3")


def file(changed):
    return FileStatus(False, 1, 0o644, "root", "root", changed)


def incident(run_state=RunState.RUNNING, settings=None, readings=None, **of_n3):
    """All probes succeed, and n3 is down."""
    state = snapshot(readings or [up(1), up(2), down()], nodes=[node(1), node(2), node(3, run_state)])
    probes = {member(n).peer_urls[0]: Probe(Layer.IDENTITY, cluster_id="c1") for n in (1, 2, 3)}
    usual = {"probes": probes, "sources": (CONFIG,), "starts": [Start({}, NOW - 7200)], "clock": (0, 1)}
    of_n3.setdefault("warnings", group_warnings(of_n3.get("log", ())))
    evidence = {name: NodeEvidence(**usual | (of_n3 if name == "n3" else {})) for name in NAMES}
    values = {name: {"name": name} for name in NAMES} | {"n3": {"name": "n3", **(settings or {})}}
    own = {name: resolve(Setting(*item, CONFIG) for item in values[name].items()) for name in NAMES}
    others = [finding for finding in findings(state) if finding.check != "known issues"]
    return Incident(state, ClusterFacts(settings=own), evidence, others)


def problems(case):
    return ranked(explain(case, peer_links(case)))


def failed(error, storage=None, readings=None):
    """n3 has exited with this error."""
    nodes = [node(1), node(2), node(3, RunState.FAILED, detail=error)]
    state = snapshot(readings or [up(1), up(2), down()], nodes=nodes)
    return replace(state, facts=ClusterFacts(storage={"n3": storage or NodeStorage()}))
