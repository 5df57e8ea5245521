"""Reject code that decides on etcdtui's own display text: ``python -m tests.lint.text_matching [PATH...]``.

It finds string matching on the fields in `DISPLAYED`, on errors, and on local names that were assigned from
them. It does not follow a text into another function. A line that matches the output of another program,
which one of these fields carries, says so with a comment such as ``# text of etcd``.
"""

import ast
import re
import sys
from collections.abc import Iterator
from pathlib import Path

DISPLAYED = {
    "advice", "call", "cause", "closing", "consequences", "detail", "fix", "hint", "manual", "message",
    "next_steps", "plan_title", "problem", "reason", "refusals", "sentence", "step_results",
    "summary", "title", "why",
}  # fmt: skip
WITH_TEXT = {
    "note",
    "notes",
    "problem",
    "progress",
    "report",
    "task",
    "tasks",
    "event",
    "remark",
    "warning",
    "warnings",
}
"""The names of values whose attribute ``text`` is ours. Elsewhere it is the output of a command."""
STRING_METHODS = {
    "count", "endswith", "find", "index", "partition", "removeprefix", "removesuffix", "replace", "rfind",
    "rpartition", "rsplit", "split", "startswith",
}  # fmt: skip
PATTERN_METHODS = {"findall", "finditer", "fullmatch", "match", "search", "split", "sub", "subn"}
KEEP_TEXT = {"casefold", "lower", "lstrip", "rstrip", "strip", *STRING_METHODS}
MIGRATION = "plan_migration.py"
"""The only file that may decode strings, because released versions stored nothing else."""
FOREIGN = re.compile(r"# text of \w+")


def _is_text(node: ast.AST, names: set[str]) -> bool:
    match node:
        case ast.Name(name):
            return name in names
        case ast.Attribute(ast.Name(owner), "text"):
            return owner in WITH_TEXT
        case ast.Attribute(_, field):
            return field in DISPLAYED
        case ast.Call(ast.Name("str"), [ast.Name(name)]) if "error" in name:
            return True
        case ast.Call(ast.Name("sanitize" | "str"), [first, *_]):
            return _is_text(first, names)
        case ast.Call(ast.Attribute(owner, method)):
            return method == "sentence" or (method in KEEP_TEXT and _is_text(owner, names))
        case ast.Subscript(value) | ast.NamedExpr(_, value) | ast.FormattedValue(value):
            return _is_text(value, names)
        case ast.BoolOp(_, values) | ast.JoinedStr(values):
            return any(_is_text(value, names) for value in values)
    return False


def _text_names(function: ast.AST) -> set[str]:
    """Return the local names that hold display text."""
    arguments = (arg for arg in ast.walk(function) if isinstance(arg, ast.arg) and arg.annotation)
    names = {arg.arg for arg in arguments if ast.unparse(arg.annotation) == "str"} & {
        "title",
        "hint",
        "message",
    }
    for _ in range(3):
        for node in ast.walk(function):
            match node:
                case (
                    ast.Assign([ast.Name(name)], value)
                    | ast.NamedExpr(ast.Name(name), value)
                    | ast.For(ast.Name(name), value)
                    | ast.comprehension(ast.Name(name), value)
                ) if _is_text(value, names):
                    names.add(name)
    return names


def _is_fixed_text(node: ast.AST) -> bool:
    match node:
        case ast.Constant(str(text)):
            return bool(text)
        case ast.Name(name) | ast.Attribute(_, name):
            return name.isupper()
        case ast.Tuple(items) | ast.Set(items):
            return any(map(_is_fixed_text, items))
    return isinstance(node, ast.JoinedStr)


def _matches(node: ast.AST, names: set[str]) -> bool:
    match node:
        case ast.Call(ast.Attribute(owner, method), args):
            if method in STRING_METHODS and args and _is_text(owner, names):
                return True
            return method in PATTERN_METHODS and any(_is_text(arg, names) for arg in args[-2:])
        case ast.Compare(left, [operator], [right]):
            if isinstance(operator, ast.In | ast.NotIn) and _is_text(right, names):
                return True
            return any(_is_text(a, names) and _is_fixed_text(b) for a, b in ((left, right), (right, left)))
    return False


def violations(source: str) -> list[int]:
    """Return the numbers of the lines that match display text."""
    tree, lines = ast.parse(source), source.splitlines()
    numbers = set()
    for function in (node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef | ast.Lambda)):
        names = _text_names(function)
        for node in ast.walk(function):
            if _matches(node, names) and not FOREIGN.search(
                "".join(lines[node.lineno - 1 : node.end_lineno])
            ):
                numbers.add(node.lineno)
    return sorted(numbers)


def report(paths: list[Path]) -> Iterator[str]:
    for root in paths:
        for path in [root] if root.is_file() else sorted(root.rglob("*.py")):
            source = path.read_text(encoding="utf-8")
            for number in violations(source) if path.name != MIGRATION else ():
                yield f"{path}:{number}: {source.splitlines()[number - 1].strip()}"


if __name__ == "__main__":
    problems = list(report([Path(word) for word in sys.argv[1:] or ["etcdtui"]]))
    if problems:
        print(*problems, f"{len(problems)} places match display text; decide on a field instead", sep="\n")
    sys.exit(bool(problems))
