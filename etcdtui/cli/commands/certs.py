"""`etcdtui certs`: lists the certificates of clusters."""

import argparse
import time
from datetime import UTC, datetime
from typing import Any

from etcdtui import exit_codes
from etcdtui.cli.fleet import Reply, run_on_each
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.output.results import print_json
from etcdtui.cli.output.table import Heading, Row, print_table
from etcdtui.cli.session import opened
from etcdtui.cli.target import choose_several, read_config
from etcdtui.model.observed.facts import CertificateFact, Role, shared_problems
from etcdtui.model.text import plural, sanitize
from etcdtui.model.views.tables import Cell
from etcdtui.runtime.member_config import certificate_facts, rotation_note
from etcdtui.runtime.session import Session

MAX_NAMES_WIDTH = 80
_HEADINGS = (
    Heading("member"),
    Heading("role"),
    Heading("file"),
    Heading("names", 2),
    Heading("issuer", 3),
    Heading("expires"),
    Heading("problems", 1, is_needed=True),
)
_SHORT_ROLES = {
    Role.CLIENT: "client", Role.CLIENT_CA: "CA", Role.SERVER: "server", Role.PEER: "peer",
    Role.PEER_CLIENT: "peer client", Role.GATEWAY: "gateway", Role.DISCOVERY: "discovery",
    Role.API_CLIENT: "API server client", Role.KUBERNETES: "Kubernetes", Role.KUBELET: "kubelet",
}  # fmt: skip


def list_certificates(args: argparse.Namespace) -> int:
    config = read_config(args)
    if profiles := choose_several(args, config):
        return run_on_each(profiles, args, _read)
    with opened(args, config) as session:
        reply = _read(session)
        if note := rotation_note(session.provider):
            print_error(note)
    if args.output == "json":
        print_json(reply.details["certificates"])
    elif certificates := reply.details["certificates"]:
        print_table(args, _HEADINGS, map(_cells, certificates))
    for line in reply.details["not_checked"]:
        print_error(f"not checked: {line}")
    if reply.code:
        print_error(reply.text)
    elif args.output != "json":
        print(reply.text)
    return reply.code


def _read(session: Session) -> Reply:
    state = session.settled()
    facts = certificate_facts(session.provider, state)
    now = time.time()
    details = {
        "certificates": [_object(fact, now) for fact in facts.certificates],
        "not_checked": [f"{check} of {text}" for check, text in facts.unchecked_lines()],
    }
    seen = {fact.member for fact in facts.certificates}
    unseen = [row.name for row in state.rows if row.name not in seen and row.endpoint.startswith("https:")]
    if problems := sorted(shared_problems(facts.certificates, now), key=lambda problem: not problem.is_fatal):
        more = f" (and {plural(len(problems) - 1, 'more problem')})" if len(problems) > 1 else ""
        return Reply(exit_codes.FAILED, problems[0].message + more, details)
    if not state.answers and not seen - {""}:
        return Reply(exit_codes.NO_QUORUM, "no endpoint responds", details)
    if unseen:
        return Reply(
            exit_codes.FAILED, f"could not read the certificates of {sanitize(', '.join(unseen))}", details
        )
    ends = [fact.certificate.not_after for fact in facts.certificates if fact.certificate]
    if not ends:
        return Reply(exit_codes.DONE, "no certificates: the endpoints do not use TLS", details)
    count = plural(facts.certificate_count, "certificate")
    return Reply(exit_codes.DONE, f"{count} valid, the first expires on {_time(min(ends))[:10]}", details)


def _time(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def _object(fact: CertificateFact, now: float) -> dict[str, Any]:
    certificate = fact.certificate
    return {
        "member": fact.member,
        "role": str(fact.role),
        "file": fact.file,
        "url": fact.url,
        "subject": certificate and certificate.subject,
        "issuer": certificate and certificate.issuer,
        "names": list(certificate.names) if certificate else [],
        "usages": list(certificate.usages) if certificate else [],
        "not_before": certificate and _time(certificate.not_before),
        "not_after": certificate and _time(certificate.not_after),
        "sha256": certificate and certificate.fingerprint,
        "problems": [problem.text for problem in fact.problems_at(now)],
    }


def _cells(entry: dict[str, Any]) -> Row:
    names = entry["names"]
    count = max(1, sum(len(",".join(names[: at + 1])) <= MAX_NAMES_WIDTH for at in range(len(names))))
    more = f" and {len(names) - count} more" if len(names) > count else ""
    cells = (
        entry["member"] or "(profile)",
        _SHORT_ROLES.get(entry["role"], entry["role"]),
        entry["file"] or entry["url"],
        ",".join(names[:count]) + more or entry["subject"],
        entry["issuer"],
        (entry["not_after"] or "")[:10],
        "; ".join(entry["problems"]),
    )
    *facts, problems = (sanitize(cell or "", 200) for cell in cells)
    return [*facts, Cell(problems, "bad")]
