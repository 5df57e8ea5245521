"""Finds and edits settings in start scripts, without evaluating the scripts."""

import re
from collections.abc import Iterator

from etcdtui.model.settings.setting import Setting, flag_name, variable_of

_OUTPUT = r"\$\([^)\n]*\)|`[^`\n]*`"
# Inside a word, a quote that no variable follows closes the word, as in "--name=a" "--debug".
_VALUE = rf"""(?:"(?:{_OUTPUT}|[^"\n$`]|\$(?!\())*"|'[^'\n]*')?(?:{_OUTPUT}|"\$[^"\s]*"|[^\s"'\\;&|<>)])*"""
# The value is a lookahead, because it can contain settings itself: ETCD_OPTS="--name=a".
_SETTING = re.compile(
    r"(?:(?<![^\s\"'=(])--?(?P<flag>[a-z][a-z\d-]*)(?:=|(?:[ \t]|\\\n)+(?!--?[a-z]|[#\s\\]))?"
    r"|\b(?P<variable>ETCD_\w+)=|^[ \t]*(?P<key>[a-z][a-z\d-]*):[ \t]*(?![ \t#]))"
    rf"(?=(?P<value>{_VALUE}))",
    re.MULTILINE,
)
_BEFORE_COMMENT = re.compile(r"""(?:[^"'\\#]|\\.|"[^"]*"|'[^']*'|(?<=\S)#)*(?<!\S)#""")


def _matches(script: str) -> Iterator[tuple[str, re.Match[str]]]:
    """Yield each flag, variable and line of an embedded configuration file that is not in a comment."""
    for match in _SETTING.finditer(script):
        if not _BEFORE_COMMENT.match(script, script.rfind("\n", 0, match.start()) + 1, match.start()):
            yield flag_name(match["flag"] or match["variable"] or match["key"]), match


def of_script(script: str, where: str) -> Iterator[Setting]:
    """Yield the settings in all branches of a script. They include the flags of other commands."""
    for name, match in _matches(script):
        is_switch = match["flag"] and not match["value"] and not match[0].endswith("=")
        value = "true" if is_switch else re.sub("[\"']", "", match["value"])
        yield Setting(name, value, where, is_flag=bool(match["flag"]))


def script_values(script: str, name: str) -> list[str]:
    return [setting.value for setting in of_script(script, "") if setting.name == name and setting.value]


def changed_script(script: str, name: str, value: str | None, *, beside: str = "") -> str:
    """Change or remove every occurrence of a setting.

    Args:
        beside: if the script lacks the setting, it is inserted before this one, in the same form.
    """
    matches = list(_matches(script))
    anchor = name if name in dict(matches) else beside
    for match in reversed([match for other, match in matches if other == anchor]):
        head = f"--{name}=" if match["flag"] else f"{variable_of(name)}="
        if match["key"]:
            head = f"{match[0].partition(anchor)[0]}{name}: "
        if anchor != name:
            new = f"{head}{value}" + ("\n" if match["key"] else " ") + match[0] + match["value"]
        elif value is None:
            new = head if match["variable"] else ""
        else:
            quote = match["value"][0] if match["value"].startswith(("'", '"')) else ""
            new = f"{match[0] if match['value'] else head}{quote}{value}{quote}"
        script = script[: match.start()] + new + script[match.end("value") :]
    return script
