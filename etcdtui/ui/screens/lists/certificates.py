"""The list of the members' certificates."""

import time
from collections.abc import Sequence

from etcdtui.model.observed.facts import CertificateFact
from etcdtui.model.text import natural_order, sanitize
from etcdtui.runtime.member_config import (
    certificate_facts,
    rotation_note,
)
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen


def _expiry(fact: CertificateFact) -> str:
    return time.strftime("%F", time.gmtime(fact.certificate.not_after)) if fact.certificate else "-"


def _problems(fact: CertificateFact) -> list[str]:
    return [problem.text for problem in fact.problems_at(time.time())]


def _tone(fact: CertificateFact) -> str:
    problems = fact.problems_at(time.time())
    return "bad" if any(problem.is_fatal for problem in problems) else "warn" if problems else ""


_COLUMNS: tuple[ListColumn[CertificateFact], ...] = (
    ListColumn("member", "member", 10, lambda fact: fact.member or "(profile)", tone=_tone),
    ListColumn("role", "role", 12, lambda fact: fact.role.short, tone=_tone),
    ListColumn("until", "valid until", 10, _expiry, tone=_tone),
    ListColumn("problem", "problem", 18, lambda fact: "; ".join(_problems(fact)), tone=_tone),
    ListColumn("file", "file", 16, lambda fact: fact.file or fact.url, tone=lambda _: "dim", rank=1),
)


class CertificatesScreen(ListScreen[CertificateFact, None]):
    """Lists all certificates, first those with problems."""

    TITLE_TEXT = "Certificates"
    EMPTY_TEXT = "No certificates: the endpoints do not use TLS"

    def columns(self) -> Sequence[ListColumn[CertificateFact]]:
        return _COLUMNS

    def read(self) -> Sequence[CertificateFact]:
        facts = certificate_facts(self.session.provider, self.session.state())
        notes = [f"not checked: {check} of {text}" for check, text in facts.unchecked_lines()]
        notes.append(rotation_note(self.session.provider))
        self.notes = [(Span(sanitize(note), "warn"),) for note in notes if note]
        return sorted(facts.certificates, key=lambda fact: (not _problems(fact), natural_order(fact.member)))

    def key_of(self, item: CertificateFact) -> str:
        return repr((item.member, item.role, item.file, item.url, item.certificate))

    def searched_text(self, item: CertificateFact) -> str:
        return " ".join((super().searched_text(item), *(text for _, text in self.details(item))))

    def details(self, item: CertificateFact) -> Sequence[tuple[str, str]]:
        pairs = [*(("problem", text) for text in _problems(item)), ("file", item.file or item.url)]
        if certificate := item.certificate:
            pairs += [("names", ", ".join(certificate.names)), ("subject", certificate.subject)]
            pairs += [("issuer", certificate.issuer), ("usages", ", ".join(certificate.usages))]
        return pairs

    def actions(self) -> Sequence[ListAction[CertificateFact]]:
        return (
            self.starting("r", "renew", "certs-renew"),
            self.starting("R", "rotate the CA", "certs-rotate-ca"),
        )
