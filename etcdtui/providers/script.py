"""A POSIX shell script that runs on a node, with the tools that it needs."""

import importlib
import pkgutil
import re
import sys

HEADER = re.compile(r"\A(#.*\n)+\n")
"""The comment at the start of a ``.sh`` file, up to a blank line. It is not sent, and no review shows it."""


class Script(str):
    """The text of a script. `make lint` runs shellcheck on it, and compares its commands with its tools.

    Args:
        parts: the preludes that it uses, then its own text. It inherits the tools of the preludes.
        needs: the programs without which it fails, separated by spaces. A plan checks them first.
        optional: the programs that it can do without, or that it runs only where they were detected.
    """

    needs: frozenset[str]
    optional: frozenset[str]
    name: str
    """For the debug log: the name of its file, or the place where it is made. Its text may hold values."""

    def __new__(cls, *parts: str, needs: str = "", optional: str = "") -> Script:
        self = super().__new__(cls, "".join(parts))
        preludes = [part for part in parts if isinstance(part, Script)]
        self.needs = frozenset(needs.split()).union(*(part.needs for part in preludes))
        self.optional = frozenset(optional.split()).union(*(part.optional for part in preludes)) - self.needs
        maker = sys._getframe(1)
        place = f"{maker.f_globals['__name__'].removeprefix('etcdtui.providers.')}:{maker.f_lineno}"
        self.name = parts[-1].name if isinstance(parts[-1], Script) else place
        return self


def script_file(module: str, name: str) -> Script:
    """Read a part of a `Script` from a ``.sh`` file next to a module. It starts on a new line."""
    content = (pkgutil.get_data(module, name) or b"").decode()
    text = Script("\n", HEADER.sub("", content))
    text.name = name
    return text


def script(text: Script, *args: str) -> list[str]:
    """Return the command that runs a script with arguments."""
    return ["sh", "-c", text, "sh", *args]


NAMED_INPUTS = Script(r"""
while [ "${1?}" != -- ]; do eval "${1%%=*}=\${1#*=}"; shift; done; shift
""")
"""Assigns the arguments from `named` to variables, and leaves those after them. No value is evaluated."""


def named(**inputs: str) -> list[str]:
    """Return the first arguments of a script that has `NAMED_INPUTS`."""
    return [*(f"{name}={value}" for name, value in inputs.items()), "--"]


def scripts_in(name: str) -> dict[str, Script]:
    """Return the scripts that a module or a package defines or imports, by their qualified names."""
    top = importlib.import_module(name)
    inner = pkgutil.walk_packages(getattr(top, "__path__", []), f"{name}.")
    return {
        f"{module.__name__}.{key}": value
        for module in (top, *(importlib.import_module(found.name) for found in inner))
        for key, value in vars(module).items()
        if isinstance(value, Script)
    }


def tools_of(*names: str) -> set[str]:
    """Return the tools that the scripts of these modules or packages need."""
    return {tool for name in names for text in scripts_in(name).values() for tool in text.needs}
