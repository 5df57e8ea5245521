"""The checks of shell scripts find the faults that they are for."""

import shutil

import pytest

from etcdtui.providers.script import Script
from tests.lint.scripts import misplaced_scripts, missing_headers, shellcheck, unsafe_commands, wrong_tools
from tests.lint.shell_words import programs


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ('a=$(stat "$(dirname "$1")") b=1 mv x y 2>/dev/null | tac # not a tool', "dirname mv stat tac"),
        ("f() { cat; }\nfor word in one two; do f; done; for each do sync; done", "cat sync"),
        ("case $1 in tar | zip) dd;; *) ! cmp a b;; esac; echo 'rm' \"sed\"", "cmp dd"),
        ("trap 'rm -f \"$x\"' EXIT; trap exit INT; command -v curl || exec env -i A=1 wget", "env rm wget"),
        ('$as timeout 5 flock 9; echo $((($1 + 2) * 3)) "${a:-$(id -u)}"', "flock id timeout"),
        ("cat <<END\nnot a tool\nEND\nsleep 1", "cat sleep"),
    ],
)
def test_programs_are_found(text, expected):
    assert sorted(programs(text)) == expected.split()


def test_tools_must_match_the_text():
    prelude = Script("f() { cat; }\n", needs="cat")
    assert not list(wrong_tools({"s": Script(prelude, "f | tac", optional="tac")}))
    assert list(wrong_tools({"s": Script(prelude, "f | tac", needs="tar")})) == [
        "s: runs tac, but does not declare it",
        "s: declares tar, but does not run it",
    ]


@pytest.mark.parametrize(
    ("unsafe", "safe"),
    [
        ('rm -rf -- "$data/part"', 'rm -rf -- "${data:?}/part"'),
        ("trap 'chown -R a \"$dir\"/x' EXIT", "trap 'chown -R a \"$dir\"' EXIT"),
        ('mv a "$(dirname "$1")/b"', 'up=$(dirname "$1") && mv a "$up/b"'),
        ('data=$(readlink -m "$1")', 'data=$(readlink -f "$1")'),
    ],
)
def test_unsafe_commands_are_rejected(unsafe, safe):
    found = unsafe_commands({"unsafe": Script(unsafe), "safe": Script(safe)})
    assert [problem.partition(":")[0] for problem in found] == ["unsafe"]


@pytest.mark.skipif(not shutil.which("shellcheck"), reason="shellcheck is not installed")
def test_bash_syntax_is_rejected():
    (problem,) = shellcheck({"good": Script('[ -e "$1" ]'), "bad": Script("[[ -e $1 ]]")})
    assert problem.startswith("bad:1:")


@pytest.mark.parametrize(("ci", "problems"), [("true", 1), ("", 0)])
def test_only_ci_requires_shellcheck(monkeypatch, tmp_path, ci, problems):
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setenv("CI", ci)
    assert len(list(shellcheck({}))) == problems


@pytest.mark.parametrize(
    ("text", "problems"),
    [
        ("# Lists.\n# Inputs: none.\n# Output: names.\n\nls\n", 0),
        ("# Lists.\n# Inputs:\n#   path  a directory\n# Output: names,\n#   sorted.\n\nls\n", 0),
        ("ls\n", 1),
        ("# Inputs: none.\n# Output: names.\n\nls\n", 1),
        ("# Lists.\n# Output: names.\n\nls\n", 1),
        ("# Lists.\n# Inputs: none.\n\n# Output: names.\nls\n", 1),
        ("# Lists.\n# Inputs: none.\n# Output: names.\nls\n", 1),
    ],
)
def test_header_is_required(tmp_path, text, problems):
    (tmp_path / "a.sh").write_text(text)
    assert len(list(missing_headers(tmp_path))) == problems


def test_long_literals_and_unused_files_are_rejected(tmp_path):
    long, short = "echo {x}\n" * 10, "echo\n" * 9
    lines = [f"A = Script(f{long!r})", f"B = {long!r}", f"C = Script(B, {short!r})", f"UNIT = {long!r}"]
    (tmp_path / "a.py").write_text("\n".join(lines))
    (tmp_path / "used.sh").write_text("cat\n")
    (tmp_path / "unused.sh").write_text("tac\n")
    problems = misplaced_scripts({"s": Script("set -e\ncat\n")}, tmp_path)
    assert [problem.partition(": ")[0] for problem in problems] == ["a.py:1", "a.py:2", "unused.sh"]
