"""Each rule for a small state file that is missing, damaged or from a newer etcdtui."""

import json

import pytest
from msgspec import Struct

from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.errors import ProviderError
from etcdtui.model.unknown import Unknown

DAMAGED = ["", "[]", "null", '{"text": 1}', "[" * 100_000]
NEWER = '{"format": 2, "text": "new"}'


class Record(Struct):
    text: str


@pytest.mark.parametrize("rule", IfUnreadable)
def test_record_is_stored_privately_with_its_format(tmp_path, rule):
    file = StateFile(tmp_path / "kind/a.json", Record, rule)
    assert file.read() is None

    # A file name that is not UTF-8 has such a character.
    file.save(Record("\udc80"))
    assert file.read() == Record("\udc80")
    assert json.loads(file.path.read_text()) == {"format": 1, "text": "\udc80"}
    assert (file.path.stat().st_mode & 0o777, file.path.parent.stat().st_mode & 0o777) == (0o600, 0o700)


@pytest.mark.parametrize("text", [*DAMAGED, NEWER], ids=lambda text: text[:15])
@pytest.mark.parametrize(
    ("rule", "is_reported", "is_kept"),
    [
        (IfUnreadable.KEPT, True, True),
        (IfUnreadable.REPLACED, True, False),
        (IfUnreadable.IGNORED, False, False),
    ],
)
def test_unreadable_file_follows_its_rule(tmp_path, text, rule, is_reported, is_kept):
    file = StateFile(tmp_path / "a.json", Record, rule)
    file.path.write_text(text)
    assert file.load() is None
    assert isinstance(file.read(), Unknown) == is_reported

    file.save(Record("ours"))
    assert (file.path.read_text() == text) == is_kept


def test_newer_format_can_be_refused(tmp_path):
    file = StateFile(tmp_path / "a.json", Record, IfUnreadable.REFUSED)
    file.path.write_text(NEWER)
    with pytest.raises(ProviderError, match="format 2, this one reads up to 1"):
        file.load()
    assert StateFile(file.path, Record, IfUnreadable.REFUSED, format=2).load() == Record("new")
