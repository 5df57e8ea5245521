"""The recipes of bc07e004 name their detectors by strings in the table of rules."""

import subprocess
import sys
from pathlib import Path

from etcdtui.model.findings import rules

ADDED_AFTER = {
    "RULES = (\n": '    Rule("raft term", "", detect=[Poll(60, "consistency.lag")]),\n',
    '                 Member(310, "settings.set_twice"),\n': 'Member(312, "exits.exited", When.STOPPED),\n',
}
"""Existing functions stand in for the new ones."""
SCRIPT = """
import sys
from importlib.machinery import SourceFileLoader

def get_code(self, name, real=SourceFileLoader.get_code):
    is_edited = name == "etcdtui.model.findings.rules"
    return compile(sys.stdin.read(), name, "exec") if is_edited else real(self, name)

SourceFileLoader.get_code = get_code
from etcdtui.model.findings import _CHECKS
from etcdtui.model.findings.causes import DETECTORS

print(_CHECKS[-1].__name__, *(detector.detect.__name__ for detector in DETECTORS))
"""


def test_named_detectors_run_at_their_place() -> None:
    source = Path(rules.__file__).read_text(encoding="utf-8")
    for line, added in ADDED_AFTER.items():
        assert source.count(line) == 1
        source = source.replace(line, line + added)

    order = subprocess.check_output([sys.executable, "-c", SCRIPT], input=source, text=True)

    assert order.startswith("lag ")
    assert " broken_configuration set_twice exited moved_data " in order
