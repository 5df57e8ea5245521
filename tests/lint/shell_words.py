"""Finds the programs that a POSIX shell script runs. It knows only as much syntax as our scripts use."""

import re
import shlex

BUILTINS = frozenset(
    [
        ":",
        ".",
        "[",
        "break",
        "cd",
        "command",
        "continue",
        "echo",
        "eval",
        "exec",
        "exit",
        "export",
        "false",
        "getopts",
        "kill",
        "local",
        "printf",
        "pwd",
        "read",
        "return",
        "set",
        "shift",
        "test",
        "trap",
        "true",
        "ulimit",
        "umask",
        "unset",
        "wait",
        "sh",
    ]
)
KEYWORDS = frozenset(["!", "{", "}", "if", "then", "elif", "else", "fi", "while", "until", "do", "done"])
WRAPPERS = frozenset(
    ["exec", "command", "env", "nohup", "setsid", "timeout", "nice", "xargs", "safely", "limit"]
)
"""Their first literal argument that is no option, number or assignment is a program too."""
_OPERATOR = re.compile(r";;|&&|\|\||\d?(?:<<-?|[<>]&|>>|<>|>\||[<>])|[;&|()\n]")
_NAME = re.compile(r"[A-Za-z_][\w.+-]*|[:.\[]")
_ASSIGNMENT = re.compile(r"\w+=")


class _Parser:
    def __init__(self, text: str) -> None:
        self.text, self.at = text, 0
        self.commands: set[str] = set()
        self.calls: list[list[str]] = []
        """The words of each simple command, with their quotes."""
        self.functions: set[str] = set()
        self._documents: list[str] = []

    def token(self) -> str:
        """Return the next operator or word, or nothing at the end."""
        self._skip(r"(?:[ \t]|\\\n)*(?:#.*)?")
        start = self.at
        if operator := _OPERATOR.match(self.text, start):
            self.at = operator.end()
            if "<<" in operator[0]:
                self._documents.append(self.token().strip("'\""))
                return self.token()
            while operator[0] == "\n" and self._documents:
                self._skip(rf"(?s:.*?)(?m:^\t*{re.escape(self._documents.pop(0))}$)")
            return operator[0]
        self._until(" \t\n;&|()<>", quotes="'\"")
        return self.text[start : self.at]

    def _skip(self, pattern: str) -> None:
        found = re.compile(pattern).match(self.text, self.at)
        assert found, f"cannot parse {self.text[self.at :][:40]!r}"
        self.at = found.end()

    def _until(self, ends: str, quotes: str = "") -> None:
        while self.at < len(self.text) and (char := self.text[self.at]) not in ends:
            self.at += 2 if char == "\\" else 1
            if char == "'" and char in quotes:
                self._skip("[^']*'")
            elif char == '"' and char in quotes:
                self._enclosed('"')
            elif char == "$" and self.text.startswith("((", self.at):
                self.at += 1
                self._enclosed(")", "(")
            elif char == "(" and char in quotes:
                self._enclosed(")", "(")
            elif char == "$" and self.text.startswith("(", self.at):
                self.at += 1
                self.statements()
            elif char == "$" and self.text.startswith("{", self.at):
                self._enclosed("}", '"')

    def _enclosed(self, end: str, quotes: str = "") -> None:
        self._until(end, quotes)
        self.at += 1

    def statements(self) -> None:
        """Read commands up to the end of the text, or the parenthesis that closes them."""
        is_first, is_wrapped, call = True, False, list[str]()
        while (word := self.token()) not in ("", ")"):
            if word == "(":
                self.statements()
            elif word == ";;" or (is_first and word == "case"):
                while self.token() not in ("", ")", "esac"):
                    pass
                is_first, is_wrapped, call = True, False, []
            elif _OPERATOR.fullmatch(word):
                if word.strip("0123456789")[0] in "<>":
                    self.token()
                else:
                    is_first, is_wrapped, call = True, False, []
            elif is_wrapped and word == "-v":
                is_first = is_wrapped = False
            elif not is_first or word in KEYWORDS or _ASSIGNMENT.match(word):
                is_first = is_first or word == "do"
                call.append(word)
            elif self.text.startswith("()", self.at):
                self.functions.add(word)
                self.at += 2
            elif word == "trap":
                handler = _Parser(shlex.split(self.token())[0]).parsed()
                self.commands |= handler.commands
                self.calls += handler.calls
                is_first = False
            elif _NAME.fullmatch(word):
                self.commands |= {word} - {"for", "esac"}
                is_first = is_wrapped = word in WRAPPERS
                self.calls.append(call := [word])
            else:
                # An unquoted variable is a prefix such as `$as`.
                is_program = word.startswith('"$') and call[-1:] not in (["timeout"], ["limit"])
                is_first = is_wrapped = (is_wrapped or word[0] == "$") and not is_program

    def parsed(self) -> _Parser:
        self.statements()
        assert self.at >= len(self.text), f"cannot parse {self.text[self.at :][:40]!r}"
        return self


def programs(text: str) -> set[str]:
    """Return the names of the programs that a script runs, without builtins and its own functions."""
    parser = _Parser(text).parsed()
    return parser.commands - parser.functions - BUILTINS


def calls(text: str) -> list[list[str]]:
    """Return the words of each command that has a literal name, with their quotes."""
    return _Parser(text).parsed().calls
