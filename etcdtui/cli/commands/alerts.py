"""The `alerts` commands. They do not connect to the cluster."""

import argparse
import time
from functools import partial
from importlib.resources import files

from etcdtui import exit_codes
from etcdtui.cli.output.results import print_json
from etcdtui.cli.target import choose, read_config
from etcdtui.errors import UsageError
from etcdtui.runtime.monitoring.alert_targets import AlertTarget, targets_of
from etcdtui.runtime.monitoring.payload import TargetAnswer, payload_of
from etcdtui.runtime.preload import import_apprise, import_requests
from etcdtui.tasks import parallel

_TEST_MESSAGE = "this is a test of the alerts; no action is needed"
_TEST_LIFETIME = 300.0


def send_test(args: argparse.Namespace) -> int:
    profile = choose(args, read_config(args))
    targets = targets_of(profile.on_finding, _TEST_LIFETIME)
    if not targets:
        raise UsageError(f"{profile.name} has no alert target", "set on_finding in its profile")

    import_requests()
    if profile.on_finding.apprise:
        import_apprise()
    answers = parallel("alerts", partial(_test, profile.name), targets)
    results = [(f"on_finding.{target.name}", answer) for target, answer in zip(targets, answers, strict=True)]

    if args.output == "json":
        print_json(
            [
                {"target": name, "delivered": answer.is_ok, "answer": answer.text, "note": _note(answer)}
                for name, answer in results
            ]
        )
    else:
        for name, answer in results:
            print(f"{name}: {'delivered' if answer.is_ok else 'failed'}: {answer.text}")
            if note := _note(answer):
                print(f"{name}: note: {note}")
    return exit_codes.DONE if all(answer.is_ok for answer in answers) else exit_codes.FAILED


def _note(answer: TargetAnswer) -> str:
    if answer.is_ok and answer.is_second_message:
        return "Apprise cannot resolve an alert in this service, so the resolution is a second message"
    return answer.unresolved


def _test(profile: str, target: AlertTarget) -> TargetAnswer:
    answer = target.send(payload_of(profile, "test", _TEST_MESSAGE, is_active=True, wall_time=time.time()))
    # Alertmanager would notify nobody of an alert that is resolved within its `group_wait`.
    if not answer.is_ok or target.needs_repeats:
        return answer
    return target.send(payload_of(profile, "test", _TEST_MESSAGE, is_active=False, wall_time=time.time()))


def print_rules(_args: argparse.Namespace) -> int:
    rules = files("etcdtui.runtime.monitoring") / "alert_rules.yaml"
    print(rules.read_text(encoding="utf-8"), end="")
    return exit_codes.DONE
