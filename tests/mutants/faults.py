"""Generates single mutations of a module: a removed check, an off-by-one bound, a negated condition."""

import ast
import copy
from collections.abc import Iterator
from dataclasses import dataclass

_COMPARE: dict[type[ast.cmpop], type[ast.cmpop]] = {
    ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt, ast.Eq: ast.NotEq, ast.NotEq: ast.Eq,
    ast.Is: ast.IsNot, ast.IsNot: ast.Is, ast.In: ast.NotIn, ast.NotIn: ast.In,
}  # fmt: skip
_ARITHMETIC: dict[type[ast.operator], type[ast.operator]] = {
    ast.Add: ast.Sub, ast.Sub: ast.Add, ast.Mult: ast.Div, ast.Div: ast.Mult, ast.FloorDiv: ast.Mult,
    ast.BitAnd: ast.BitOr, ast.BitOr: ast.BitAnd,
}  # fmt: skip
_NAMES = {"min": "max", "max": "min", "any": "all", "all": "any"}
_TEXT = ("sanitize", "plural", "_join_with_and")
"""Functions that only format messages, so their arguments are not mutated."""
AROUND = 50
"""The number of context characters shown before and after a change."""


@dataclass(frozen=True)
class Fault:
    """One mutation."""

    file: str
    lines: range
    """The lines of the statement, excluding its body."""
    function: str
    """The name of the outermost function or method; empty for a module constant."""
    before: str
    after: str
    """`before` and `after` are the changed line of the statement, as unparsed by Python."""
    top: ast.stmt
    """The top-level statement that contains the mutation."""

    def __str__(self) -> str:
        return f"{self.function or 'module'}: {self.before}  ->  {self.after}"


def faults(file: str, source: str) -> Iterator[Fault]:
    """Yield a module's mutations in line order. Messages and annotations are not mutated."""
    tree = ast.parse(source)
    for top in tree.body:
        if isinstance(top, ast.FunctionDef):
            yield from _of(file, top, top, top.name)
        elif isinstance(top, ast.ClassDef):
            for method in top.body:
                if isinstance(method, ast.FunctionDef):
                    yield from _of(file, top, method, f"{top.name}.{method.name}")
        elif isinstance(top, ast.Assign | ast.AnnAssign) and not _is_timeout(top):
            yield from _of(file, top, top, "")


def _of(file: str, top: ast.stmt, root: ast.stmt, function: str) -> Iterator[Fault]:
    for parent, name, place, node, statement in list(_nodes(root, root)):
        if not function and isinstance(node, ast.stmt):
            continue
        for after in _changed(node):
            before = ast.unparse(statement).splitlines()
            _put(parent, name, place, after)
            changed = copy.deepcopy(top)
            now = ["pass"] if node is statement else ast.unparse(statement).splitlines()
            _put(parent, name, place, node)
            pairs = zip(before, now, strict=False)
            first, second = next(((a, b) for a, b in pairs if a != b), (before[0], now[0]))
            yield Fault(file, _header(statement), function, *_short(first.strip(), second.strip()), changed)


def _short(before: str, after: str) -> tuple[str, str]:
    """Shorten the common prefix and suffix of two lines."""
    start = _alike(before, after)
    end = _alike(before[start:][::-1], after[start:][::-1])

    def part(text: str) -> str:
        first, last = max(0, start - AROUND), len(text) - max(0, end - AROUND)
        return f"{'…' * (first > 0)}{text[first:last]}{'…' * (last < len(text))}"

    return part(before), part(after)


def _alike(one: str, other: str) -> int:
    return next(
        (n for n, (a, b) in enumerate(zip(one, other, strict=False)) if a != b), min(len(one), len(other))
    )


def _header(node: ast.stmt) -> range:
    body = getattr(node, "body", None)
    end = body[0].lineno - 1 if body else node.end_lineno or node.lineno
    return range(node.lineno, max(node.lineno, end) + 1)


def _put(parent: ast.AST, name: str, place: int | None, node: ast.AST) -> None:
    if place is None:
        setattr(parent, name, node)
    else:
        getattr(parent, name)[place] = node


def _nodes(
    root: ast.AST, statement: ast.stmt
) -> Iterator[tuple[ast.AST, str, int | None, ast.stmt | ast.expr, ast.stmt]]:
    """Yield each statement and expression with its position in its parent and its enclosing statement.

    Nodes that only produce text are skipped.
    """
    for name, value in ast.iter_fields(root):
        if name in ("annotation", "returns", "decorator_list", "args") and not isinstance(root, ast.Call):
            continue
        for place, child in enumerate(value) if isinstance(value, list) else ((None, value),):
            if not isinstance(child, ast.AST) or _is_text(child) or _is_timeout(child):
                continue
            inner = child if isinstance(child, ast.stmt) else statement
            if isinstance(child, ast.stmt | ast.expr):
                yield root, name, place, child, inner
            yield from _nodes(child, inner)


def _is_text(node: ast.AST) -> bool:
    """Return whether mutating the node would change only a message."""
    if isinstance(node, ast.Expr):
        return isinstance(node.value, ast.Constant)
    if isinstance(node, ast.IfExp):
        return _is_text(node.body) and _is_text(node.orelse)
    if isinstance(node, ast.BinOp):
        return _is_text(node.left) or _is_text(node.right)
    if isinstance(node, ast.AugAssign | ast.Assign):
        return _is_text(node.value)
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Name):
        return node.func.id in _TEXT
    return isinstance(node, ast.JoinedStr) or (isinstance(node, ast.Constant) and isinstance(node.value, str))


def _is_timeout(node: ast.AST) -> bool:
    """Return whether the node is a timeout, where one more second is not a bug."""
    if isinstance(node, ast.keyword):
        return (node.arg or "").endswith("timeout") and isinstance(node.value, ast.Constant)
    name = node.targets[0] if isinstance(node, ast.Assign) else getattr(node, "target", None)
    return isinstance(name, ast.Name) and name.id.endswith("TIMEOUT")


def _is_for_types(node: ast.expr) -> bool:
    """Return whether the node is a None check, a type check or `or ""`. mypy catches their removal."""
    if isinstance(node, ast.Constant):
        return node.value == ""
    if isinstance(node, ast.Call):
        return isinstance(node.func, ast.Name) and node.func.id == "isinstance"
    return isinstance(node, ast.Compare) and ast.unparse(node).endswith((" is None", " is not None"))


def _changed(node: ast.stmt | ast.expr) -> Iterator[ast.AST]:
    match node:
        case ast.Compare(left, [op], right) if type(op) in _COMPARE:
            yield ast.Compare(left, [_COMPARE[type(op)]()], right)
        case ast.BoolOp(op, values):
            for index in range(len(values)):
                if _is_for_types(values[index]):
                    continue
                rest = [*values[:index], *values[index + 1 :]]
                yield rest[0] if len(rest) == 1 else ast.BoolOp(op, rest)
        case ast.UnaryOp(ast.Not(), operand):
            yield operand
        case ast.BinOp(left, op, right) if type(op) in _ARITHMETIC:
            yield ast.BinOp(left, _ARITHMETIC[type(op)](), right)
        case ast.Constant(bool(value)):
            yield ast.Constant(not value)
        case ast.Constant(int(value) | float(value)):
            yield ast.Constant(value + 1)
        case ast.Name(str(name)) if name in _NAMES:
            yield ast.Name(_NAMES[name], ast.Load())
        case ast.If(test, body, orelse) if isinstance(test, ast.Name | ast.Attribute | ast.Call):
            yield ast.If(ast.UnaryOp(ast.Not(), test), body, orelse)
        case ast.IfExp(test, body, orelse) if isinstance(test, ast.Name | ast.Attribute | ast.Call):
            yield ast.IfExp(ast.UnaryOp(ast.Not(), test), body, orelse)
        case ast.Expr() | ast.Raise() | ast.Return(None) | ast.Continue() | ast.AugAssign():
            yield ast.Pass()
        case ast.Assign([ast.Attribute()]):
            yield ast.Pass()
