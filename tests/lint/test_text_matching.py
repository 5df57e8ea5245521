"""The check against code that decides on display text."""

import pytest

from tests.lint.text_matching import violations


@pytest.mark.parametrize(
    "code",
    [
        'return plan.title.removeprefix("finish: ")',
        'return "expires in" not in finding.message',
        "return check.hint == START_OTHERS",
        "return PATTERN.search(entry.message)",
        'return [line for line in plan.consequences if line.startswith("warning: ")]',
        'text = sanitize(str(error)); return re.sub("a", "", text.lower())',
    ],
)
def test_matching_display_text_is_rejected(code):
    assert violations(f"def f():\n    {code}") == [2]


@pytest.mark.parametrize(
    "code",
    [
        'return f"{plan.title}: {error.message}" if error.hint else ""',
        'return result.text.split(":")',
        'return "dry run" in error.message  # text of Kubernetes',
    ],
)
def test_displaying_text_and_matching_other_programs_is_allowed(code):
    assert violations(f"def f():\n    {code}") == []
