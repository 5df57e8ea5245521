"""The list of the members' settings."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from etcdtui.model.settings.values import RETENTION, TYPES
from etcdtui.model.text import sanitize
from etcdtui.runtime.member_config import (
    ONLY_QUOTA,
    TUNED,
    SettingRow,
    settings_report,
)
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen


class Setting(NamedTuple):
    """A setting, with a row for each group of members that have the same value."""

    name: str
    rows: Sequence[SettingRow]
    differs: bool


def _with_unit(name: str, value: str) -> str:
    """Return a value with its unit, in a form that `settings set` accepts."""
    if not value.isdecimal() or len(value) > 19:
        return value
    if TYPES.get(name) == "size":
        for unit, size in (("GiB", 1 << 30), ("GB", 10**9), ("MiB", 1 << 20), ("MB", 10**6)):
            if size <= int(value) < size * 10_000 and int(value) * 2 % size == 0:
                return f"{int(value) / size:g}{unit}"
    return f"{value}ms" if TYPES.get(name) == "milliseconds" else value


def _value_text(row: SettingRow) -> str:
    value = "0 (off)" if (row.name, row.value) == (RETENTION, "0") else _with_unit(row.name, row.value)
    return row._replace(value=value, running=_with_unit(row.name, row.running)).shown(1000)


def _distinct(texts: Iterable[str]) -> str:
    return " | ".join(dict.fromkeys(texts))


def _tone(setting: Setting) -> str:
    return "warn" if setting.differs or any(row.running for row in setting.rows) else ""


_COLUMNS: tuple[ListColumn[Setting], ...] = (
    ListColumn("setting", "setting", 36, lambda s: f"{'*' if s.differs else ' '} {s.name}", tone=_tone),
    ListColumn("value", "value", 20, lambda s: _distinct(map(_value_text, s.rows)), tone=_tone),
    ListColumn("source", "source", 12, lambda s: _distinct(r.source for r in s.rows), tone=lambda _: "dim"),
)


class SettingsScreen(ListScreen[Setting, None]):
    """Lists each setting once: differences between members, commonly tuned settings, then the others."""

    TITLE_TEXT = "Settings (* differs between members)"
    EMPTY_TEXT = "No settings could be read"

    def columns(self) -> Sequence[ListColumn[Setting]]:
        return _COLUMNS

    def read(self) -> Sequence[Setting]:
        report = settings_report(self.session, self.session.state())
        differing = report.differences
        configured = sorted(report.names, key=lambda name: name not in TYPES)
        tuned = [name for name in TUNED if name in configured or any(report.defaults.values())]
        self.notes = [
            *((Span(sanitize(f"{name}: {reason}"), "bad"),) for name, reason in report.errors.items()),
            *([] if report.has_sources else [(Span(ONLY_QUOTA, "warn"),)]),
        ]
        return [
            Setting(name, list(report.rows_of(name, with_defaults=True)), name in differing)
            for name in dict.fromkeys((*differing, *tuned, *configured))
        ]

    def key_of(self, item: Setting) -> str:
        return item.name

    def searched_text(self, item: Setting) -> str:
        return " ".join((super().searched_text(item), *(f"{row.label} {row.value}" for row in item.rows)))

    def details(self, item: Setting) -> Sequence[tuple[str, str]]:
        values = [(f"value on {row.label}", _value_text(row)) for row in item.rows]
        return [*values, *((f"source on {row.label}", row.source) for row in item.rows)]

    def actions(self) -> Sequence[ListAction[Setting]]:
        return (
            self.starting("enter", "change address", "change-address", self._address, _is_address),
            self.starting("enter", "change", "settings-set", self._assignment),
            self.starting("a", "add", "settings-set", lambda _: {"settings": ""}),
            self.starting("d", "unset", "settings-unset", lambda setting: {"names": setting.name}),
        )

    def _row(self, setting: Setting) -> SettingRow:
        """Return the row that fills in the forms: that of the member selected on the main screen."""
        member = row.name if (row := self.console.main.selected) else ""
        return next((row for row in setting.rows if member in row.members), setting.rows[0])

    def _address(self, setting: Setting) -> dict[str, str]:
        return {"addresses": f"{self._row(setting).members[0]}="}

    def _assignment(self, setting: Setting) -> dict[str, str]:
        return {"settings": f"{setting.name}={_with_unit(setting.name, self._row(setting).value)}"}


def _is_address(setting: Setting) -> bool:
    return setting.name not in TYPES and setting.name.endswith("-urls")
