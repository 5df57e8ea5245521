"""Finds the root cause for each failing member from the evidence on the nodes. The first cause counts."""

from collections.abc import Sequence
from dataclasses import replace

from etcdtui.model.findings.causes.certainty import with_certainty
from etcdtui.model.findings.causes.detectors import DETECTORS
from etcdtui.model.findings.causes.disks import data_in_memory
from etcdtui.model.findings.causes.incident import Incident
from etcdtui.model.findings.causes.last_resort import with_replacement
from etcdtui.model.findings.causes.outcomes import with_asides
from etcdtui.model.findings.causes.pods.advice import for_pods
from etcdtui.model.findings.causes.roots import with_roots
from etcdtui.model.findings.causes.search import Search
from etcdtui.model.findings.causes.values import with_values
from etcdtui.model.health import Finding
from etcdtui.model.observed.network import Link


def explain(incident: Incident, links: Sequence[Link]) -> tuple[Finding, ...]:
    """Return the incident's findings together with their root causes."""
    search = Search(replace(incident, links=links))
    for detector in DETECTORS:
        search.run(detector)
    findings = with_asides(incident, with_certainty(incident, with_roots(search)))
    if incident.state.data_loss:
        return findings
    advised = (for_pods(incident, with_values(incident, finding)) for finding in findings)
    return (*(with_replacement(incident, finding) for finding in advised), *data_in_memory(incident))
