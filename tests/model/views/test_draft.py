"""Editing a value as text keeps untouched bytes, finds syntax errors, and merges concurrent changes."""

import random

import pytest
from textual.widgets.text_area import Document

from etcdtui.errors import UsageError
from etcdtui.model.views.draft import ValueDraft, merge_values
from etcdtui.model.views.line_changes import changes
from etcdtui.model.views.value_syntax import Syntax, find_mistake, syntax_of
from tests.model.views.samples import POD, random_text


def test_untouched_bytes_stay_the_same() -> None:
    rng = random.Random(67)
    for _ in range(1500):
        value = random_text(rng).encode()
        draft, wanted = ValueDraft(value), value.replace(b"MARK", b"new")
        text = Document(draft.text).text
        assert draft.value_of(text) == value
        assert draft.value_of(text.replace("MARK", "new")) == wanted
        saved = wanted
        if not saved.endswith(b"\n"):
            # As vi does.
            saved += b"\r\n" if 0 < saved.count(b"\r\n") == saved.count(b"\n") else b"\n"
        assert draft.value_of(Document(draft.from_file(saved, value)).text) == wanted


def test_any_file_of_an_external_editor_is_stored_as_it_is() -> None:
    rng = random.Random(78)
    for _ in range(1000):
        value, saved = (f"x{random_text(rng)}\n".encode() for _ in range(2))
        draft = ValueDraft(value)
        assert draft.value_of(Document(draft.from_file(saved, value)).text) == saved


@pytest.mark.parametrize("text", ["[section]\n  a=1", "[1\n2]", '{"a":"x\n y"}', "{a: 1, # one\n b: 2}"])
def test_invalid_json_is_not_joined_into_one_line(text: str) -> None:
    assert ValueDraft(b'{"a":1}').value_of(text) == text.encode()


def test_deep_or_long_json_is_edited_as_it_is() -> None:
    for text in ("[" * 101 + "1" + "]" * 101, str([1] * 50_000)):
        assert ValueDraft(text.encode()).text == text


def test_one_line_json_is_edited_on_several_lines() -> None:
    draft = ValueDraft(b'{"a":[1,{}],"b":"x,y"}')
    assert draft.text == '{\n  "a":[\n    1,\n    {}\n  ],\n  "b":"x,y"\n}'
    assert draft.value_of("a: 1\nb:\n  - 2") == b"a: 1\nb:\n  - 2"
    mistake = draft.mistake_in(draft.text.replace("1,", "1"), Syntax.JSON)
    assert mistake is not None and mistake[:2] == (4, 5)


def test_external_editor_can_convert_line_ends() -> None:
    draft = ValueDraft(b"a\r\nb\r\n")
    assert draft.value_of(draft.text + "c\n") == b"a\r\nb\r\nc\r\n"
    assert draft.value_of(draft.from_file(b"a\nb\n", b"a\r\nb\r\n")) == b"a\nb\n"


@pytest.mark.parametrize("value", [b"a\xff", b"\xed\xa0\x80", POD, b"k8s\0text"])
def test_binary_values_are_refused(value: bytes) -> None:
    with pytest.raises(UsageError):
        ValueDraft(value)


@pytest.mark.parametrize(
    ("text", "syntax", "place"),
    [
        ('{"a": 1,\n "b": NaN}', Syntax.JSON, (2, 7)),
        ('{"a": ' + "9" * 5000 + "}", Syntax.JSON, None),
        ("a: 1\nb: c: d\n", Syntax.YAML, (2, 5)),
        ("a: *nowhere", Syntax.YAML, (1, 4)),
        ("a: 1\nb: \0", Syntax.YAML, (2, 4)),
        ("a:1", Syntax.YAML, (1, 1)),
        ("a: !custom 1\n---\nb: 2", Syntax.YAML, None),
    ],
    ids=range(7),
)
def test_syntax_errors_have_a_place(text: str, syntax: Syntax, place: tuple[int, int] | None) -> None:
    mistake = find_mistake(text, syntax)
    assert (mistake and mistake[:2]) == place


def test_aliases_are_not_expanded_and_nesting_is_limited() -> None:
    levels = [f"l{n + 1}: &l{n + 1} [{', '.join([f'*l{n}'] * 9)}]" for n in range(40)]
    assert syntax_of("\n".join(["l0: &l0 [x]", *levels])) is Syntax.YAML
    assert syntax_of("[" * 200_000 + "]" * 200_000) is None


def test_changes_turn_the_old_lines_into_the_new_ones() -> None:
    rng = random.Random(1)
    for _ in range(500):
        old, new = (rng.choices("abcdefghij", k=rng.randrange(12)) for _ in range(2))
        result = list(old)
        for change in reversed(list(changes(old, new))):
            result[change.start : change.end] = new[change.new_start : change.new_end]
        assert result == new


@pytest.mark.parametrize(
    ("base", "ours", "theirs", "merged"),
    [
        (b'{"a":1,"b":2}', b'{"a":5,"b":2}', b'{"a":1,"b":6}', b'{"a":5,"b":6}'),
        (b'{"a":1,"b":2}', b'{"a":5,"b":2}', b'{"a":6,"b":2}', None),
        (b"a\r\nb\r\nc", b"x\r\nb\r\nc", b"a\r\nb\r\ny", b"x\r\nb\r\ny"),
        (b"a\n", b"a\nb\n", b"a\nc\n", None),
        (b"a\nb\n", b"a\nb", b"a\nb\nc\n", None),
        (b"a", b"b", b"a", b"b"),
        (b"a", b"b", b"\xff", None),
        (b"a: &x 1\nb: 2\nc: 3\n", b"a: 1\nb: 2\nc: 3\n", b"a: &x 1\nb: 2\nc: *x\n", None),
    ],
)
def test_only_separate_changes_merge(base: bytes, ours: bytes, theirs: bytes, merged: bytes | None) -> None:
    assert merge_values(base, ours, theirs) == merged
