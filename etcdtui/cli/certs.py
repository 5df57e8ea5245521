"""`etcdtui certs`: lists the certificates of clusters."""

from __future__ import annotations

import argparse
import copy
import time
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from etcdtui import exit_codes
from etcdtui.cli.fleet import Reply, run_on_each
from etcdtui.cli.printing import print_error, table
from etcdtui.cli.results import print_json
from etcdtui.cli.session import opened, wait_for_snapshot
from etcdtui.cli.target import choose_several, read_config
from etcdtui.errors import EtcdtuiError
from etcdtui.model.facts import CertificateFact, shared_problems
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.base import Provider
from etcdtui.providers.facts import read_facts
from etcdtui.providers.node_config import KEY_SETTINGS, HasNodeConfig, NodeConfig, TlsFile
from etcdtui.providers.tls_files import TlsLayout
from etcdtui.runtime.session import Session

READ_TIMEOUT = 20.0
MAX_NAMES_WIDTH = 80
_TITLES = ("member", "role", "file", "names", "issuer", "expires", "problems")


def list_certificates(args: argparse.Namespace) -> int:
    """Run `etcdtui certs`."""
    config = read_config(args)
    if profiles := choose_several(args, config):
        return run_on_each(profiles, args, _read)
    with opened(args, config) as (session, timeout):
        reply = _read(session, timeout)
    if args.output == "json":
        print_json(reply.details["certificates"])
    elif certificates := reply.details["certificates"]:
        print(table(_TITLES, [_cells(certificate) for certificate in certificates]))
    for line in reply.details["not_checked"]:
        print_error(f"not checked: {line}")
    if reply.code:
        print_error(reply.text)
    elif args.output != "json":
        print(reply.text)
    return reply.code


def _read(session: Session, timeout: float) -> Reply:
    state = wait_for_snapshot(session, timeout)
    facts, now = read_facts(_with_secrets(session.provider), state, READ_TIMEOUT), time.time()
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


def _with_secrets(provider: Provider) -> Provider:
    """Return a provider that also reads the TLS files of pods, which health checks leave alone."""
    tls_layout = getattr(provider, "tls_layout", None)
    if tls_layout is None or not isinstance(provider, HasNodeConfig):
        return provider

    def node_config(node: str) -> NodeConfig:
        config = provider.node_config(node)
        if not config.files or not all(file.unchecked for file in config.files.values()):
            return config
        try:
            layout: TlsLayout = tls_layout(node)
        except EtcdtuiError as error:
            return replace(config, files=dict.fromkeys(config.files, TlsFile(unchecked=error.message)))
        files = {}
        for name, path in layout.paths.items():
            content = (
                layout.files[path].public_key if name in KEY_SETTINGS else layout.files[path].certificates
            )
            files[name] = TlsFile(content, "" if content else "is damaged, or not in PEM format")
        return replace(config, files=files) if layout.is_shared else config

    extended = copy.copy(provider)
    vars(extended)["node_config"] = node_config
    return extended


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


def _cells(entry: dict[str, Any]) -> list[str]:
    names = entry["names"]
    count = max(1, sum(len(",".join(names[: at + 1])) <= MAX_NAMES_WIDTH for at in range(len(names))))
    more = f" and {len(names) - count} more" if len(names) > count else ""
    cells = (
        entry["member"] or "(profile)",
        entry["role"].removesuffix(" certificate"),
        entry["file"] or entry["url"],
        ",".join(names[:count]) + more or entry["subject"],
        entry["issuer"],
        (entry["not_after"] or "")[:10],
        "; ".join(entry["problems"]),
    )
    return [sanitize(cell or "", 200) for cell in cells]
