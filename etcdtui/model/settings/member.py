"""The settings of one member, and the problems that they would cause."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum

from etcdtui.model.settings.setting import Setting, describe
from etcdtui.model.text import sanitize

REMOVE_ONE = "remove the variable or the flag"


class Flaw(StrEnum):
    """The kinds of `SettingProblem` that another finding may report better."""

    EMPTY_FILE = "empty-file"
    SET_TWICE = "set-twice"
    LOST_ADDRESS = "lost-address"
    MOVED_PEER_URL = "moved-peer-url"
    NO_DATA = "no-data"


@dataclass(frozen=True, slots=True)
class SettingProblem:
    """A reason why etcd would not start or rejoin."""

    text: str
    settings: tuple[Setting, ...] = ()
    """The settings that cause it."""
    other_terms: tuple[str, ...] = ()
    """Missing settings, files and addresses that take part in it, or etcd's own error."""
    flaw: Flaw | None = None
    repair: str = ""
    """The edit that corrects it, if the text does not make that obvious."""

    @classmethod
    def of(cls, setting: Setting, predicate: str, *terms: str, flaw: Flaw | None = None) -> SettingProblem:
        return cls(f"{describe(setting)} {predicate}", (setting,), terms, flaw)

    @property
    def step(self) -> str:
        """The instruction for the operator, with the names and the files."""
        if self.flaw is Flaw.SET_TWICE:
            return REMOVE_ONE
        if not self.settings:
            return "correct that in etcd's start command or configuration"

        names = ", ".join(setting.name for setting in self.settings)
        files = " and ".join(dict.fromkeys(setting.where for setting in self.settings))
        return sanitize(f"correct {names} in {files}" + (f": {self.repair}" if self.repair else ""))

    @property
    def terms(self) -> str:
        """The names and values that take part in it, separated by spaces."""
        return " ".join(
            (*(f"{setting.name} {setting.value}" for setting in self.settings), *self.other_terms)
        )


@dataclass(frozen=True, slots=True)
class MemberSettings:
    """The settings with which a member's node starts etcd."""

    values: Mapping[str, Setting]
    """The effective value and its source, by flag name. Settings that have their default are absent."""
    is_complete: bool = True
    """False if a script or an unread source may add settings, so that absence proves nothing."""
    problems: tuple[SettingProblem, ...] = ()
    is_verified: bool = False
    """Whether they were also checked on the node, against its binary and its addresses."""
    moved: tuple[str, ...] = ()
    """A listen address that the host no longer has, and the address that seems to replace it. Or empty."""
    writable: Mapping[str, str] = field(default_factory=dict)
    """Configuration files, TLS files and their directories that others can write, with the octal mode."""

    @property
    def wrong_values(self) -> list[SettingProblem]:
        """The problems that lie in the value of a setting, and that no other finding reports better."""
        return [problem for problem in self.problems if problem.settings and problem.flaw is None]

    def with_problems(self, *added: SettingProblem) -> MemberSettings:
        return replace(self, problems=(*self.problems, *added))

    def get(self, name: str, default: str = "") -> str:
        return self.values[name].value if name in self.values else default
