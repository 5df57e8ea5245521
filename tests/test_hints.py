"""Messages outside the console also reach the command line, so they name commands instead of keys."""

import re
from pathlib import Path

import etcdtui
from etcdtui.ops.registry import ACTIONS


def test_messages_outside_the_console_name_no_keys():
    keys = "".join(action.key for action in ACTIONS if len(action.key) == 1 and action.key.isupper())
    mention = re.compile(rf'"[^"\n]*\b(?:(?:with|[Pp]ress) [{keys}][ ",.]|`? \([{keys}]\))')
    assert mention.search('"scale the cluster with S"') and mention.search('"use `upgrade` (U)"')
    package = Path(etcdtui.__file__).parent
    files = [file for file in package.rglob("*.py") if package / "ui" not in file.parents]
    assert not [(file.name, text) for file in files for text in mention.findall(file.read_text())]
