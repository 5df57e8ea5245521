"""The `lease` command."""

import argparse
import time
from typing import Any

from etcdtui.cli.etcdctl.cluster import SelectedCluster, explained, opened
from etcdtui.cli.etcdctl.go_text import quoted
from etcdtui.cli.etcdctl.keys import integer
from etcdtui.cli.etcdctl.lines import BAD_ARGUMENTS, BAD_CONNECTION, LineError, expect, pick
from etcdtui.cli.etcdctl.output import Texts, form_of, header, plain, show, show_done, write


def lease(args: argparse.Namespace) -> int:
    run, words = pick(_VERBS, "lease", args.words)
    with opened(args) as cluster:
        run(cluster, args, words)
    return 0


def _grant(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "lease grant command needs TTL argument")
    ttl = integer(words[0], 10, "bad TTL ({})", BAD_ARGUMENTS)
    answer = cluster.change("LeaseGrant", f"LeaseGrant {ttl} s", "failed to grant lease ({})", TTL=ttl)
    value = {**plain(answer.header), "ID": answer.ID, "TTL": answer.TTL, "Error": answer.error}
    _show(args, answer, f"lease {answer.ID:016x} granted with TTL({answer.TTL}s)", value)


def _revoke(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "lease revoke command needs 1 argument")
    number = _id(words[0])
    description = f"LeaseRevoke {number:x}"
    failed = "failed to revoke lease ({})"
    answer = cluster.change("LeaseRevoke", description, failed, ID=number)
    show_done(args, answer, f"lease {number:016x} revoked")


def _timetolive(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "lease timetolive command needs lease ID as argument")
    answer = cluster.ask("LeaseTimeToLive", ID=_id(words[0]), keys=bool(args.keys))
    text = f"lease {answer.ID:016x} already expired"
    if answer.grantedTTL or answer.TTL != -1:
        text = f"lease {answer.ID:016x} granted with TTL({answer.grantedTTL}s), remaining({answer.TTL}s)"
        if args.keys:
            names = b" ".join(answer.keys).decode(errors="surrogateescape")
            text += f", attached keys([{names}])"
    value = {
        **plain(answer.header),
        "id": answer.ID,
        "ttl": answer.TTL,
        "granted-ttl": answer.grantedTTL,
        "keys": plain(answer).get("keys"),
    }
    more = [f'"GrantedTTL" : {answer.grantedTTL}', *(f'"Key" : {quoted(key)}' for key in answer.keys)]
    _show(args, answer, text, value, more)


def _list(cluster: SelectedCluster, args: argparse.Namespace, _words: list[str]) -> None:
    answer = cluster.ask("LeaseLeases")
    ids = [item.ID for item in answer.leases]

    def lines() -> Texts:
        yield from header(answer, args)
        yield from (f'"ID" : {f"{number:016x}" if args.hex else number}' for number in ids)

    show(
        args,
        answer,
        lambda: [f"found {len(ids)} leases", *(f"{number:016x}" for number in ids)],
        lines,
        value=lambda: {**plain(answer.header), "leases": [{"id": number} for number in ids]},
        message=answer.header,
    )


def _keep_alive(cluster: SelectedCluster, args: argparse.Namespace, words: list[str]) -> None:
    expect(words, 1, "lease keep-alive command needs lease ID as argument")
    number = _id(words[0])
    cluster.check_writable()
    while True:
        with explained(code=BAD_CONNECTION):
            answer = cluster.first(lambda api: api.keep_alive(number, cluster.timeout))
        if answer.TTL <= 0:
            break
        value = {**plain(answer.header), "ID": answer.ID, "TTL": answer.TTL}
        _show(args, answer, f"lease {answer.ID:016x} keepalived with TTL({answer.TTL})", value)
        if args.once:
            return
        time.sleep(answer.TTL / 3)
    if args.once:
        raise LineError("etcdserver: requested lease not found", BAD_CONNECTION)
    if form_of(args) == "simple":
        write([f"lease {number:016x} expired or revoked."])


_VERBS = {
    "grant": _grant,
    "revoke": _revoke,
    "timetolive": _timetolive,
    "list": _list,
    "keep-alive": _keep_alive,
}


def _id(text: str) -> int:
    return integer(text, 16, "bad lease ID arg ({}), expecting ID in Hex", BAD_ARGUMENTS)


def _show(
    args: argparse.Namespace, answer: Any, text: str, value: dict[str, Any], more: list[str] | None = None
) -> None:
    """Print a response about a single lease."""

    def lines() -> Texts:
        yield from header(answer, args)
        yield f'"ID" : {f"{answer.ID:016x}" if args.hex else answer.ID}'
        yield f'"TTL" : {answer.TTL}'
        yield from more or ()

    # With -w protobuf, etcdctl also prints only the header.
    show(args, answer, lambda: [text], lines, value=lambda: value, message=answer.header)
