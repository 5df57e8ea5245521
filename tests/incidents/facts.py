"""Takes the facts out of a recording one at a time, as if their reads had been impossible."""

from collections.abc import Iterator
from dataclasses import fields, replace

from etcdtui.model.observed.evidence import NodeEvidence
from tests.incidents.replay import Recording

_OF_THE_LOG = ("log", "exit_error", "has_crashed", "was_shut_down", "last_logged", "failed_at")
_OF_ONE_READ = (
    (*_OF_THE_LOG, "error_paths", "data_beside"),
    ("addresses", "loopbacks"),
    ("failed_dependencies", "dependency_started"),
    ("http_api", "http_error", "http_hangs"),
)
_NO_FACTS = ("unchecked", "unread", "is_pod", "log_command")
_NAMED = {name for group in (*_OF_ONE_READ, _NO_FACTS) for name in group}
_OF_A_NODE = (*_OF_ONE_READ, *((item.name,) for item in fields(NodeEvidence) if item.name not in _NAMED))
_NOTHING = NodeEvidence()


def without_each_fact(recording: Recording) -> Iterator[tuple[str, Recording]]:
    """Yield the name of each fact, and the recording without it."""
    incident = recording.incident

    def with_incident(**changes) -> Recording:
        return replace(recording, incident=replace(incident, **changes))

    for key, node in incident.evidence.items():
        for group in _OF_A_NODE:
            less = replace(node, **{name: getattr(_NOTHING, name) for name in group})
            if less != node:
                yield f"{group[0]} of {key}", with_incident(evidence={**incident.evidence, key: less})
        nothing = NodeEvidence(unchecked="it was not read", is_pod=node.is_pod)
        yield f"all of {key}", with_incident(evidence={**incident.evidence, key: nothing})

    facts = incident.facts
    for name in facts.settings:
        settings = {other: value for other, value in facts.settings.items() if other != name}
        yield f"settings of {name}", with_incident(facts=replace(facts, settings=settings))
    for name in dict.fromkeys(fact.member for fact in facts.certificates):
        certificates = tuple(fact for fact in facts.certificates if fact.member != name)
        yield f"certificates of {name}", with_incident(facts=replace(facts, certificates=certificates))

    for name, nothing in (("measures", {}), ("alarms", None), ("data_loss", None), ("history", ())):
        if getattr(incident.state, name):
            yield name, with_incident(state=replace(incident.state, **{name: nothing}))
    for key in recording.logs:
        logs = {other: log for other, log in recording.logs.items() if other != key}
        yield f"warnings in the log of {key}", replace(recording, logs=logs)
    if recording.hashes:
        yield "hashes", replace(recording, hashes=["they were not read"] * len(recording.hashes))
