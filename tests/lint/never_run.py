"""Lists the functions that no test has entered, from the data of `make coverage`."""

import ast
import sys
from collections import Counter
from pathlib import Path

from coverage import CoverageData

PACKAGE = Path(__file__).resolve().parents[2] / "etcdtui"
FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)


def functions(node, prefix=""):
    """Yield the name and the lines of each function that has code, unlike the methods of a Protocol."""
    for child in ast.iter_child_nodes(node):
        if not isinstance(child, (*FUNCTIONS, ast.ClassDef)):
            yield from functions(child, prefix)
            continue

        code = [statement for statement in child.body if not is_placeholder(statement)]
        if code and isinstance(child, FUNCTIONS):
            yield prefix + child.name, range(code[0].lineno, child.end_lineno + 1)
        yield from functions(child, f"{prefix}{child.name}.")


def is_placeholder(statement):
    if isinstance(statement, ast.Raise):
        return ast.unparse(statement) == "raise NotImplementedError"
    return isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant)


def report(data_file, package=PACKAGE):
    data = CoverageData(data_file)
    data.read()
    total, missed = Counter(), Counter()

    for file in sorted(package.rglob("*.py")):
        layer = "shared" if file.parent == package else file.relative_to(package).parts[0]
        executed = set(data.lines(str(file)) or ())
        for name, lines in functions(ast.parse(file.read_text())):
            total[layer] += 1
            if executed.isdisjoint(lines):
                missed[layer] += 1
                yield f"{file.relative_to(package.parent)}:{lines.start}: {name}"

    for layer in sorted(total):
        yield f"{layer}: {missed[layer]} of {total[layer]} functions never ran"


if __name__ == "__main__":
    print(*report(sys.argv[1]), sep="\n")
