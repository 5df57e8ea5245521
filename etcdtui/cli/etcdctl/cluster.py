"""Selects the cluster for an etcdctl command line and sends requests to it."""

import argparse
import contextlib
import os
import time
from collections.abc import Callable, Collection, Iterator
from typing import Any

from etcdtui import paths
from etcdtui.cli.command_signals import deferred_signals
from etcdtui.cli.etcdctl.lines import BAD_CONNECTION, ERROR, LineError
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.target import (
    FROM_VARIABLE,
    announce_cluster,
    ask_password,
    choose,
    means_kubernetes,
    profile_instead,
    read_config,
    terminal_prompter,
)
from etcdtui.config.etcdctl_environment import COMMAND_TIMEOUT, etcdctl_environment
from etcdtui.config.profiles import Config, EndpointsProfile, Profile
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdError, EtcdtuiError, LoginRefused, NotYet, ProviderError, Refused, Unreachable
from etcdtui.etcd.api import EtcdWriter, Verbatim
from etcdtui.etcd.errors import may_have_happened, verbatim_message
from etcdtui.exit_codes import REFUSED
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.engine.records.audit import AuditLog, Phase, Record
from etcdtui.providers.base import Provider
from etcdtui.providers.factory import import_provider, open_provider

DEFAULT_ENDPOINTS = ("127.0.0.1:2379",)
CONNECT_TIMEOUT = 20.0
"""Timeout in seconds for connecting to all hosts of a profile."""
_IN_DOUBT = {
    "Put": "the key may have been written",
    "DeleteRange": "the keys may be gone",
    "Txn": "the transaction may have been applied",
    "LeaseGrant": "the lease may have been granted",
    "LeaseRevoke": "the lease and its keys may be gone",
}
"""For each RPC, a description of its possible effect if it times out."""


class InDoubtError(LineError):
    """A write was sent but got no response, so it may have been applied."""


def select(args: argparse.Namespace, config: Config) -> None:
    """Select the cluster for a session in the same way as `SelectedCluster`.

    Raises LineError if --endpoints lists a non-member.
    """
    _select(args, config)
    if getattr(args, "asked", None):
        with opened(args) as cluster:
            cluster.endpoints()


def _select(args: argparse.Namespace, config: Config) -> None:
    """Select the cluster like etcdctl if the arguments do not specify one.

    ETCDCTL_ENDPOINTS, which runbooks often set, takes precedence over the default profile. When combined with
    a profile or another cluster selector, --endpoints chooses the members to query.

    Raises LineError if a user is given together with a profile, or if DNS discovery is requested.
    """
    if args.profile:
        if args.user or getattr(args, "password", None):
            flag = "--user" if args.user else "--password"
            raise LineError(f"profile {args.profile} sets its own user: omit either {flag} or --profile")
        # Ignore the TLS flags: runbooks use paths on the etcd host, and the profile has its own files.
        args.cacert = args.cert = args.key = None
        args.insecure_skip_tls_verify = False
    elif getattr(args, "password", None):
        os.environ["ETCDCTL_PASSWORD"] = args.password
    if getattr(args, "insecure_transport", None) is not None:
        os.environ["ETCDCTL_INSECURE_TRANSPORT"] = str(args.insecure_transport).lower()
    if args.profile or args.local or args.this_host or args.ssh or args.context or means_kubernetes(args):
        args.asked = args.endpoints or getattr(args, "asked", None)
        args.endpoints = None
        return
    if args.endpoints:
        return
    args.endpoints = etcdctl_environment(os.environ).endpoints
    if not args.endpoints and os.environ.get("ETCDCTL_DISCOVERY_SRV"):
        # Ignoring this variable would select the default endpoint, which may be a different cluster.
        raise LineError("ETCDCTL_DISCOVERY_SRV is not supported: set ETCDCTL_ENDPOINTS")
    if args.endpoints:
        announce_cluster(args, config, ",".join(args.endpoints), FROM_VARIABLE)
    elif not config.default or args.cacert or args.cert or args.key or args.user:
        args.endpoints = DEFAULT_ENDPOINTS
        announce_cluster(args, config, ",".join(args.endpoints), "etcdctl's default endpoint")


class SelectedCluster:
    """The cluster selected by a command line. Its endpoints are tried in order until one responds."""

    def __init__(self, args: argparse.Namespace) -> None:
        config = read_config(args)
        _select(args, config)
        self.profile: Profile = choose(args, config)
        self.read_only = self.profile.read_only or config.ui.read_only
        self.timeout: float = args.timeout or self.profile.timeout or COMMAND_TIMEOUT
        self._ask = ask_password()
        with deferred_signals():
            import_provider(self.profile)
        self.provider: Provider = open_provider(self.profile, ask=self._ask, prompter=terminal_prompter())
        self._connections: dict[str, EtcdWriter] = {}
        self._asked: tuple[str, ...] = getattr(args, "asked", None) or ()

    def connect(self) -> None:
        try:
            self.provider.observer.connect(CONNECT_TIMEOUT)
        except ProviderError as error:
            if (other := profile_instead(error)) is None:
                raise
            self.provider.close()
            self.profile = other
            self.provider = open_provider(other, ask=self._ask, prompter=terminal_prompter())
            self.provider.observer.connect(CONNECT_TIMEOUT)

    def endpoints(self) -> tuple[str, ...]:
        """Return the endpoints as written in the arguments or the profile. Raises LineError."""
        if not self._asked:
            return self._own_endpoints()
        by_address = {_address(url): url for url in self._own_endpoints()}
        if any(_address(url) not in by_address for url in self._asked):
            with suppress(EtcdError, ProviderError):
                members = self._first(
                    by_address.values(), lambda api: api.ask("MemberList", self.timeout)
                ).members
                by_address |= {_address(url): url for member in members for url in member.clientURLs}
        for url in self._asked:
            if _address(url) not in by_address:
                name = self.profile.short_name
                others = ", ".join(map(sanitize, by_address.values()))
                raise LineError(f"{url} is not an endpoint of {name}: omit --endpoints, or use {others}")
        return tuple(by_address[_address(url)] for url in self._asked)

    def _own_endpoints(self) -> tuple[str, ...]:
        profile = self.profile
        return profile.endpoints if isinstance(profile, EndpointsProfile) else self.provider.seeds()

    def at(self, url: str) -> Verbatim:
        if url not in self._connections:
            self._connections[url] = self.provider.dial(url)
        connection = self._connections[url]
        if not isinstance(connection, Verbatim):
            raise Refused("this needs a direct connection to etcd, and the profile uses etcdctl instead")
        return connection

    def ask(self, call: str, /, **fields: Any) -> Any:
        """Send a read-only request and return etcd's protobuf response. Raises LineError."""
        with explained():
            return self.first(lambda api: api.ask(call, self.timeout, **fields))

    def first[T](self, use: Callable[[Verbatim], T]) -> T:
        """Call `use` on the first reachable endpoint. Raises EtcdError or ProviderError."""
        guessed = self.endpoints()
        try:
            return self._first(guessed, use)
        except (Unreachable, ProviderError) as error:
            if _may_have_been_sent(error) or (
                (urls := self.detected_endpoints()) == guessed and not isinstance(error, NotYet)
            ):
                raise
        return self._first(urls, use)

    def detected_endpoints(self) -> tuple[str, ...]:
        """Like `endpoints`, but wait for the probes of hosts, whose URLs are only guessed before."""
        observer = self.provider.observer
        if observer.is_remote and observer.nodes:
            with suppress(ProviderError):
                observer.nodes()
        return self.endpoints()

    def _first[T](self, urls: Collection[str], use: Callable[[Verbatim], T]) -> T:
        last = len(urls) - 1
        for number, url in enumerate(urls):
            try:
                return use(self.at(url))
            except (Unreachable, ProviderError) as error:
                if number == last or _may_have_been_sent(error):
                    raise
        raise LineError("no endpoint", ERROR)

    def change(self, call: str, what: str, failed: str = "{}", /, **fields: Any) -> Any:
        """Send a write request, with an audit log record before and after it. Raises LineError.

        Args:
            what: description of the request for the audit log, without secrets.
            failed: format string for the error message. The braces are replaced by etcd's error.
        """
        self.check_writable()
        log = AuditLog(paths.audit_file())
        began = time.monotonic()

        def note(phase: Phase, outcome: str | None = None, result: str = "") -> None:
            took = time.monotonic() - began if outcome else None
            name = self.provider.name
            kind = self.provider.kind
            log.write(
                Record(
                    phase, self.profile.name, kind, name, None, "", call, 1, 1, what, outcome, result, took
                )
            )

        note(Phase.BEGIN)
        try:
            answer = self.first(lambda api: api.change(call, self.timeout, **fields))
        except (EtcdError, ProviderError) as error:
            if _may_have_been_sent(error):
                note(Phase.END, "unknown", reason(error))
                doubt = _IN_DOUBT.get(call, "the change may have been made")
                raise InDoubtError(f"{doubt}: {reason(error)}; check before you try again", ERROR) from None
            note(Phase.END, "failed", reason(error))
            raise LineError(failed.format(reason(error)), _exit_code(error, ERROR), error) from None
        except BaseException:
            note(Phase.END, "unknown", "interrupted")
            raise
        count = deleted_count(call, answer)
        deleted = "" if count is None else f", {plural(count, 'key')} deleted"
        note(Phase.END, "done", f"revision {answer.header.revision}{deleted}")
        return answer

    def check_writable(self) -> None:
        """Raise LineError if the profile is read-only."""
        if self.read_only:
            raise LineError(f"{self.profile.short_name} is read-only", REFUSED)

    def close(self) -> None:
        for connection in self._connections.values():
            connection.close()
        self.provider.close()


def deleted_count(call: str, response: Any) -> int | None:
    """Return the number of keys that a request deleted, or None if it contained no deletion."""
    if call == "Txn":
        parts = [part for part in response.responses if part.HasField("response_delete_range")]
        return sum(part.response_delete_range.deleted for part in parts) if parts else None
    return int(response.deleted) if call == "DeleteRange" else None


def _may_have_been_sent(error: EtcdtuiError) -> bool:
    """Return whether a request must not be repeated."""
    return isinstance(error, EtcdError) and may_have_happened(error)


def _address(url: str) -> str:
    """Return the host:port part of an endpoint URL."""
    return url.split("://")[-1].rstrip("/").lower()


def _exit_code(error: EtcdtuiError, code: int) -> int:
    """Return `code`, or BAD_CONNECTION if the login was rejected."""
    return BAD_CONNECTION if isinstance(error, LoginRefused) else code


def reason(error: EtcdtuiError) -> str:
    """Return etcd's error message if the error came from etcd, otherwise our own message."""
    return (verbatim_message(error) if isinstance(error, EtcdError) else "") or str(error)


@contextlib.contextmanager
def explained(text: str = "{}", code: int = ERROR) -> Iterator[None]:
    """Convert etcd and provider errors to LineError, keeping etcd's error message."""
    try:
        yield
    except (EtcdError, ProviderError) as error:
        raise LineError(text.format(reason(error)), _exit_code(error, code)) from None


@contextlib.contextmanager
def opened(args: argparse.Namespace) -> Iterator[SelectedCluster]:
    """Connect to the cluster that the arguments select, and close it afterwards."""
    with contextlib.closing(SelectedCluster(args)) as cluster:
        cluster.connect()
        for text in cluster.provider.observer.warnings():
            print_error(f"warning: {text}")
        yield cluster
