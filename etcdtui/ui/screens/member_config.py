"""Panels that list the members' settings and certificates, and start the actions that change them."""

from __future__ import annotations

import time
from collections.abc import Container, Iterable, Iterator, Sequence

from rich.cells import cell_len
from textual.binding import Binding

from etcdtui.model.health import Remedy
from etcdtui.model.observed.facts import CertificateFact
from etcdtui.model.settings.values import RETENTION, TYPES
from etcdtui.model.text import sanitize
from etcdtui.runtime.member_config import (
    ONLY_QUOTA,
    TUNED,
    SettingRow,
    certificate_facts,
    rotation_note,
    settings_report,
)
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.spans import Line, Span, cut, fitted, width_of
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.threads import run
from etcdtui.ui.widgets.listing import Entry


class ConfigPanel(Panel[Remedy]):
    """Reads its entries in the background, and returns the action that the operator chooses.

    Args:
        actions: the IDs of the available actions.
    """

    TITLE_TEXT = ""
    ACTION_HINTS: tuple[tuple[str, str], ...] = ()
    """An action ID and the hint for its key."""

    def __init__(self, session: Session, actions: Container[str]) -> None:
        hints = [hint for action, hint in self.ACTION_HINTS if action in actions]
        super().__init__(self.TITLE_TEXT, " · ".join((*hints, "/: filter", "Esc: close")))
        self._session, self._actions = session, actions

    def on_mount(self) -> None:
        self.show([(Span("reading", "dim"),)])
        run(self.app, self.read, self.offer, lambda error: self.show([(Span(sanitize(str(error)), "bad"),)]))

    def read(self) -> list[Entry]:
        """Return the entries. Runs in a thread."""
        raise NotImplementedError

    def action_begin(self, action: str, *options: tuple[str, str]) -> None:
        """Close the panel and start an action, if it is available."""
        if action in self._actions:
            self.dismiss(Remedy(action, options=options))


def _columns(rows: Sequence[Sequence[str]]) -> list[str]:
    """Return the rows as lines with aligned cells."""
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return ["  ".join(map(str.ljust, row, widths)) for row in rows]


def _note(text: str, tone: str = "warn") -> Entry:
    return Entry(((Span(sanitize(text), tone),),), f"note: {text}", whole=True)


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


class SettingsScreen(ConfigPanel):
    """Lists each setting once: differences between members, commonly tuned settings, then the others."""

    TITLE_TEXT = "Settings: value and source (* differs between members)"
    ACTION_HINTS = (("settings-set", "Enter: change · a: add"), ("settings-unset", "d: unset"))
    BINDINGS = [  # noqa: RUF012
        Binding("a", "begin('settings-set', ('settings', ''))", show=False),
        Binding("d", "unset", show=False),
    ]
    _rows: Sequence[SettingRow] = ()
    """For each setting, the row that fills in the forms."""

    def __init__(self, session: Session, actions: Container[str], member: str = "") -> None:
        super().__init__(session, actions)
        self._member = member

    def read(self) -> list[Entry]:
        report = settings_report(self._session, self._session.state())
        differing, configured = report.differences, sorted(report.names, key=lambda name: name not in TYPES)
        tuned = [name for name in TUNED if name in configured or any(report.defaults.values())]
        names = dict.fromkeys((*differing, *tuned, *configured))
        settings = [list(report.rows_of(name, with_defaults=True)) for name in names]
        width = self.app.size.width
        value_width = max(20, width // 3)
        cells = [(rows[0].name, cut(_distinct(map(_value_text, rows)), value_width)) for rows in settings]
        entries = [_note(f"{name}: {reason}", "bad") for name, reason in report.errors.items()]
        entries += [] if report.has_sources else [_note(ONLY_QUOTA)]
        for number, (rows, line) in enumerate(zip(settings, _columns(cells), strict=True)):
            differs, source = rows[0].name in differing, _distinct(row.source for row in rows)
            tone = "warn" if differs or any(row.running for row in rows) else ""
            spans = (Span(f"{'*' if differs else ' '} {line}  ", tone), Span(source, "dim"))
            more = tuple(
                (Span(f"    {row.label}: {_value_text(row)}  "), Span(row.source, "dim")) for row in rows
            )
            fits = width_of(spans) <= width - 5 and cell_len(_value_text(rows[0])) <= value_width
            words = " ".join(row.value for row in rows)
            entries.append(
                Entry(
                    (fitted(spans, width - 5),), str(number), words, () if fits and len(rows) == 1 else more
                )
            )
        self._rows = [
            next((row for row in rows if self._member in row.members), rows[0]) for rows in settings
        ]
        return entries

    def action_take(self) -> None:
        """Open the form that changes the selected setting."""
        if self.selected.isdecimal():
            row = self._rows[int(self.selected)]
            if row.name not in TYPES and row.name.endswith("-urls") and "change-address" in self._actions:
                self.action_begin("change-address", ("addresses", f"{row.members[0]}="))
            else:
                self.action_begin(
                    "settings-set", ("settings", f"{row.name}={_with_unit(row.name, row.value)}")
                )

    def action_unset(self) -> None:
        if self.selected.isdecimal():
            self.action_begin("settings-unset", ("names", self._rows[int(self.selected)].name))


class CertificatesScreen(ConfigPanel):
    """Lists all certificates, first those with problems. The selected one shows its names and issuer."""

    TITLE_TEXT = "Certificates"
    ACTION_HINTS = (("certs-renew", "r: renew"), ("certs-rotate-ca", "R: rotate the CA"))
    BINDINGS = [  # noqa: RUF012
        Binding("r", "begin('certs-renew')", show=False),
        Binding("R", "begin('certs-rotate-ca')", show=False),
    ]

    def read(self) -> list[Entry]:
        facts, now = certificate_facts(self._session.provider, self._session.state()), time.time()
        listed = sorted(facts.certificates, key=lambda fact: not fact.problems_at(now))
        cells = [
            (
                sanitize(fact.member, 20) or "(profile)",
                fact.role.short,
                time.strftime("until %F", time.gmtime(fact.certificate.not_after))
                if fact.certificate
                else "-",
                sanitize("; ".join(problem.text for problem in fact.problems_at(now)), 30),
            )
            for fact in listed
        ]
        entries = [_note(f"not checked: {check} of {text}") for check, text in facts.unchecked_lines()]
        entries += [_note(note)] if (note := rotation_note(self._session.provider)) else []
        for number, (fact, line) in enumerate(zip(listed, _columns(cells), strict=True)):
            problems = fact.problems_at(now)
            tone = "bad" if any(problem.is_fatal for problem in problems) else "warn" if problems else ""
            spans = (Span(f"{line}  ", tone), Span(sanitize(fact.file or fact.url), "dim"))
            entries.append(Entry((spans,), str(number), more=tuple(_details(fact, now))))
        return entries or [_note("no certificates: the endpoints do not use TLS", "")]


def _details(fact: CertificateFact, now: float) -> Iterator[Line]:
    pairs = [("problem", problem.text) for problem in fact.problems_at(now)]
    if certificate := fact.certificate:
        pairs += [("subject", certificate.subject), ("issuer", certificate.issuer)]
        pairs += [("names", ", ".join(certificate.names)), ("usages", ", ".join(certificate.usages))]
    return ((Span(f"    {title:<8}", "dim"), Span(sanitize(text, 1000))) for title, text in pairs if text)
