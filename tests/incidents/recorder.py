"""Saves the facts of each diagnosis of this process. It changes no result."""

import os
import re
import time
from collections.abc import Callable
from functools import wraps
from pathlib import Path
from typing import Any

from etcdtui.errors import EtcdtuiError
from etcdtui.model.findings import findings
from etcdtui.model.state.events import Severity
from etcdtui.runtime.diagnosis import health, remedies, service, sources
from tests.incidents.replay import Recording, outcome_of, refusal_of


def _listen(owner: object, name: str, listener: Callable[..., object]) -> None:
    """Pass the result or the error of each call to a listener, followed by the positional arguments."""
    original = getattr(owner, name)

    @wraps(original)
    def call(*args: Any, **kwargs: Any) -> object:
        try:
            result = original(*args, **kwargs)
        except (EtcdtuiError, OSError) as error:
            listener(error, *args)
            raise
        listener(result, *args)
        return result

    setattr(owner, name, call)


def install() -> None:
    """Diagnoses that overlap mix their facts. `keep` rejects them, because their replay differs."""
    facts: dict[str, Any] = {}

    def on_report(report, state, endpoints, skipped, _time):
        facts.clear()
        facts.update(endpoints=endpoints, skipped=skipped, logs={}, read_logs={}, hashes=[], plans={})
        facts["polled"] = len(findings(state)) + len(skipped)

    def on_provider(_result, results):
        facts["of_provider"] = results[facts.pop("polled", 0) :]

    def on_log(_result, _state, row, log):
        facts["read_logs"][row.key] = log

    def on_sources(results, _session, state, *_):
        # A log that arrives after its timeout has played no part in the diagnosis.
        late = {item.row for item in results if (item.check, item.severity) == ("logs", Severity.NOT_CHECKED)}
        facts["logs"] = {key: log for key, log in dict(facts["read_logs"]).items() if key not in late}
        logs = facts["logs"].items()
        logged = [item for key, log in logs for item in log_findings(state, state.row_by_key(key), log)]
        facts["of_sources"] = [finding for finding in results if finding not in logged]

    def on_hashes(result, *_):
        facts["hashes"].append(str(result) if isinstance(result, Exception) else result)

    def on_incident(_result, incident, *_):
        facts["incident"] = incident

    def on_plan(result, _planner, remedy):
        facts.get("plans", {})[remedy] = refusal_of(result) if isinstance(result, Exception) else result

    def on_command(refusal, _planner, remedy):
        if refusal:
            facts.setdefault("refused_commands", []).append((remedy, refusal))

    def on_end(report, *_):
        if isinstance(report, Exception) or "incident" not in facts:
            return
        name = os.environ.get("INCIDENT_NAME", "")
        if not name and (seed := os.environ.get("FAULT_SEED")):
            name = f"fault-{seed}"
        name = re.sub(r"[\W_]+", "-", name).strip("-") or "incident"
        recording = Recording.of(name, outcome_of(report.findings), facts)
        file = Path(os.environ["INCIDENT_FOLDER"], f"{name}.{time.time_ns() // 10**6}.yaml")
        recording.write(file)

    log_findings = sources.log_findings
    _listen(health, "report_of", on_report)
    _listen(health, "merge_known_issues", on_provider)
    _listen(sources, "log_findings", on_log)
    _listen(sources, "gather", on_sources)
    _listen(sources, "hash_data", on_hashes)
    _listen(sources, "explain", on_incident)
    _listen(remedies.RemedyPlanner, "plan", on_plan)
    _listen(remedies.RemedyPlanner, "refusal_of_command", on_command)
    _listen(service.DiagnosisService, "_examine", on_end)
