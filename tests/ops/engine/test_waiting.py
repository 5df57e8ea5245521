"""The pace of a wait, on a fake clock."""

from types import SimpleNamespace

import pytest

from etcdtui.ops.engine import waiting
from etcdtui.ops.engine.verifications import CheckResult


@pytest.mark.parametrize(
    ("duration", "result", "pause"),
    [
        (0.001, CheckResult(False, ""), 0.1),
        (0.05, CheckResult(False, ""), 0.2),
        (2, CheckResult(False, ""), 0.5),
        (2, CheckResult(True, "", stable_for=0.3), 0.3),
        (2, CheckResult(False, "", changes_in=0.2), 0.2),
    ],
)
def test_slow_check_is_repeated_less_often(monkeypatch, duration, result, pause):
    spent = [100.0]
    monkeypatch.setattr(waiting, "time", SimpleNamespace(monotonic=lambda: sum(spent), sleep=spent.append))
    waiting.wait_for(lambda: spent.append(duration) or result, 10, bool, str)
    assert spent[2] == pytest.approx(pause)
