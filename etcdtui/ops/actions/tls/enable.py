"""Plans the next round of turning on TLS: the peers, TLS beside plain HTTP, and TLS alone.

The round follows from the members' settings and the member list, so that anyone can run the next one.
"""

from collections.abc import Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import replace
from itertools import islice
from pathlib import Path
from urllib.parse import urlsplit

from etcdtui.errors import AlreadyDone, EtcdtuiError, ManagedElsewhere, NotPermitted
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, effect, routine, task, warning
from etcdtui.model.settings.urls import is_plain, with_tls
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.actions.certs.inventory import InputRefused
from etcdtui.ops.actions.members.peer_urls import update_step
from etcdtui.ops.actions.settings.new_settings import read_settings
from etcdtui.ops.actions.settings.set_unset import bootstrap_of, profile_step, review_lines
from etcdtui.ops.actions.tls import first_files
from etcdtui.ops.actions.tls.members import Changes, TlsMember, read_members, urls_of
from etcdtui.ops.actions.tls.plain_clients import accepts
from etcdtui.ops.arguments.base import Args
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.arguments.tls import FirstFiles, NoPlainClients
from etcdtui.ops.engine.action import Action, Kind, Options, Reach, Request, Scope, make_plan, option
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context
from etcdtui.ops.engine.plan import Plan, Step, with_guard
from etcdtui.ops.engine.verifications import CheckResult
from etcdtui.ops.shared.clients.lockout import leader_reader
from etcdtui.ops.shared.reconfigure import NodeChange, change_steps, verifier
from etcdtui.ops.shared.rolling.steps import move_step, order_notes, plan_order
from etcdtui.providers.capabilities import has_hosts, on_hosts, settings_of
from etcdtui.suggestions import Command, Option

NEXT_ROUND = Command("certs enable")
_SERVES_CLIENTS = "tls.clients"
_SERVES_PEERS = "tls.peers"
_STREAMS_PER_PEER = 2
_MANUAL_STEPS = (
    "Issue a peer and a server certificate for each member, and mount them with their CA. After each of the "
    "next steps, restart one member at a time, and wait until it is healthy.",
    "Set peer-cert-file, peer-key-file, peer-trusted-ca-file and peer-client-cert-auth.",
    "For one member after the other: add its https URL with `etcdctl member update`, change "
    "listen-peer-urls, initial-advertise-peer-urls and initial-cluster to https, restart it, and remove its "
    "http URL.",
    "Set cert-file, key-file and trusted-ca-file. Add an https URL to listen-client-urls and "
    "advertise-client-urls, and move the clients and the probes to it. From etcd 3.4.25 and 3.5.8, it may "
    "have the same port.",
    "Remove the http URLs from both settings.",
)


class EnableOptions(Options):
    from_ = option(
        "Directory with your files",
        Kind.PATH,
        "default: a new CA issues the certificates",
        flag_help="install the certificates in this directory, which your own CA has issued (default: "
        "create a CA)",
        is_directory=True,
    )
    clients_use_tls = option(
        "All clients use TLS",
        Kind.BOOL,
        "required for round 3",
        flag_help="confirm that all clients use TLS, also those that are not connected; required for round 3",
    )


def plan_enable(request: Request) -> Plan:
    """Plan the first round that is not complete."""
    state = request.state
    plan_order(state)
    if not has_hosts(request.provider):
        _leave_to_operator(state, "a StatefulSet")

    members = read_members(request)
    if not all(one.directory for one in members):
        _leave_to_operator(state, "a container")
    return _Planner(request, members).plan()


def _leave_to_operator(state: ClusterState, place: str) -> None:
    """Raise ManagedElsewhere with the steps to take, or AlreadyDone."""
    if not any(is_plain(url) for member in state.members for url in (*member.peer_urls, *member.client_urls)):
        raise AlreadyDone("all members advertise only URLs with TLS")

    message = f"{sanitize(state.name)}: etcd runs in {place}, to which etcdtui cannot add certificates"
    steps = [f"{number}. {text}" for number, text in enumerate(_MANUAL_STEPS, 1)]
    raise ManagedElsewhere(
        message, "change its definition in this order", {}, is_distribution=False, steps=steps
    )


class _Planner:
    def __init__(self, request: Request, members: Sequence[TlsMember]) -> None:
        self.request = request
        self.provider = request.provider
        self.members = members
        self.options = EnableOptions.of(request)
        self.notes: list[Note] = []

    def plan(self) -> Plan:
        for one in self.members:
            one.require_verification("peer-")
        if any(one.has_plain_peers for one in self.members):
            return self._secure_peers()

        for one in self.members:
            one.require_verification("")
        if any(one.lacks_tls_listener for one in self.members):
            return self._serve_both()
        if any(one.has_plain_clients for one in self.members):
            return self._turn_off_plain()
        raise AlreadyDone("all members accept only TLS, from their peers and from their clients")

    # -- the rounds ------------------------------------------------------------------------

    def _secure_peers(self) -> Plan:
        """A peer port has only one scheme. So all members first learn to dial TLS, and then each changes."""
        lacking = [one for one in self.members if not one.has_certificate("peer-")]
        wanted = [
            (one, ("peer",) if one.has_certificate("") else ("peer", "server", "client")) for one in lacking
        ]
        files = self._new_files(wanted, "peer-")

        first = {one.node: one.peer_certificate() for one in lacking}
        second = {one.node: changes for one in self.members if (changes := one.peers_with_tls())}
        self._describe({node: first.get(node, {}) | second.get(node, {}) for node in first | second})
        steps = self._restarts(first, "give {} its certificates", files, tag="-files")
        if first and second:
            self.notes.append(effect("each member restarts twice: to get its certificates, and to use them"))
            steps += self._leadership_back(first)

        updates = {one.node: _peer_url_steps(one) for one in self.members}
        for node, (add, drop) in updates.items():
            if node not in second:
                steps += (*add, *drop)
        for step in self._restarts(second, "serve the peers of {} with TLS", verifier=_SERVES_PEERS):
            add, drop = updates[step.node] if isinstance(step.args, Reconfigure) else ((), ())
            steps += (*add, step, *drop)

        self.notes.append(effect("the clients are not affected, and anyone can still connect as one"))
        if files and not self.options.from_:
            self.notes.append(task(f"back up the CA in {first_files.store_of(self.provider).directory}"))
        if any(one.has_plain_clients for one in self.members):
            self.notes.append(task("run round 2, which also serves the clients with TLS", NEXT_ROUND))
        return self._plan(1, "use TLS between the members", "the members use TLS between them", steps)

    def _serve_both(self) -> Plan:
        changing = [one for one in self.members if one.lacks_tls_listener]
        lacking = [
            one
            for one in changing
            if not one.has_certificate("")
            and not first_files.cas_on(self.provider, one.node, one.path("server"))
        ]
        files = self._new_files([(one, ("server", "client")) for one in lacking], "")

        has_users = self._may_have_users()
        changes = {one.node: one.clients_with_both(has_users=has_users) for one in changing}
        self._describe(changes)
        steps = self._restarts(
            changes, "also serve the clients of {} with TLS", files, verifier=_SERVES_CLIENTS
        )

        advertised = (url for one in self.members for url in one.urls_with_both("advertise-client-urls"))
        urls = sanitize(",".join(dict.fromkeys(url for url in advertised if not is_plain(url))), 1000)
        if older := [one.node for one in changing if not one.shares_port]:
            text = f"{name_list(older)}: this etcd cannot serve both on one port, so TLS gets a second one"
            self.notes.append(warning(f"{sanitize(text, 400)}; open it in any firewall, or upgrade first"))
        self.notes += (
            effect("the members serve both plain HTTP and TLS, so anyone can still connect"),
            task(f"move all clients, and whatever reads /metrics or /health there, to {urls}"),
            task(f"give them {self._client_files(files)}"),
            task("then turn plain HTTP off", NEXT_ROUND.with_option("clients_use_tls")),
        )
        return self._plan(2, "also serve the clients with TLS", "the clients can use TLS", steps)

    def _turn_off_plain(self) -> Plan:
        if not self.options.clients_use_tls:
            raise InputRefused(
                "round 3 of 3 locks out every client that still uses plain HTTP",
                f"give them the https URLs and {self._client_files({})}, "
                f"then add {Option('clients_use_tls')}",
            )

        changes = {one.node: one.clients_with_tls() for one in self.members if one.has_plain_clients}
        self.notes.append(effect("clients without TLS and a certificate are rejected from now on"))
        self._describe(changes)
        steps = self._restarts(changes, "turn off plain HTTP on {}", verifier=_SERVES_CLIENTS)
        # On the last step, the check is still part of a resumed plan.
        steps[-1:] = with_guard(steps[-1:], NoPlainClients(tuple(changes)))
        steps += self._update_profile()
        return self._plan(3, "turn off plain HTTP", "the members accept only TLS", steps)

    # -- certificates ----------------------------------------------------------------------

    def _new_files(self, wanted: first_files.Wanted, prefix: str) -> dict[str, FirstFiles]:
        """Return the certificates for the nodes that lack those of the client or the ``peer-`` port."""
        if not wanted:
            if self.options.from_:
                self.notes.append(effect(f"{Option('from')} is not used: all members have certificates"))
            return {}

        if self.options.from_:
            files, notes = first_files.Supplied(Path(self.options.from_).absolute()).files(wanted)
        else:
            files, notes = first_files.generated(self.provider, wanted)
        self.notes += notes

        others = {one.node: _ca_file(one, prefix) for one in self.members if one.node not in files}
        first_files.require_same_ca(self.provider, next(iter(files.values())), others)
        return files

    def _has_own_ca(self) -> bool:
        """Return whether the clients need a certificate of the CA on this machine."""
        one = self.members[0]
        cas = first_files.stored_cas(self.provider)
        return bool(cas) and cas == first_files.cas_on(self.provider, one.node, _ca_file(one, ""))

    def _client_files(self, new: Mapping[str, FirstFiles]) -> str:
        one = self.members[0]
        if (new and not self.options.from_) or self._has_own_ca():
            directory = str(first_files.store_of(self.provider).directory)
        elif _ca_file(one, "") == one.path("ca"):
            directory = f"{one.node}:{one.directory}"
        else:
            return sanitize(f"the CA in {one.node}:{_ca_file(one, '')}, and a certificate from it", 600)
        return sanitize(f"ca.pem, client.pem and client-key.pem from {directory}", 600)

    def _may_have_users(self) -> bool:
        try:
            reader = leader_reader(self.request)
            return reader is None or reader.auth_is_on(CALL_TIMEOUT)
        except EtcdtuiError:
            return True

    def _update_profile(self) -> tuple[Step, ...]:
        """A `bootstrap` section describes how new members are set up."""
        if bootstrap_of(self.provider) is None:
            return ()
        if not self._has_own_ca():
            self.notes.append(task("set `tls: provided` and your files in the profile's `bootstrap` section"))
            return ()
        steps, notes = profile_step(self.provider, {"tls": "generated"})
        self.notes += notes
        return steps

    # -- steps -----------------------------------------------------------------------------

    def _describe(self, changes: Mapping[str, Changes]) -> None:
        rolling = plan_order(self.request.state)
        pairs = tuple(pair for pair in rolling.pairs if pair[1].name in changes)
        preview = settings_of(self.provider).preview_settings
        self.notes += order_notes(replace(rolling, pairs=pairs))
        self.notes += review_lines(self.provider, {node: preview(node, new) for node, new in changes.items()})
        self.notes.append(
            routine("if a member does not come back, its files are restored and the plan stops")
        )

    def _restarts(
        self,
        changes: Mapping[str, Changes],
        title: str,
        files: Mapping[str, FirstFiles] | None = None,
        *,
        tag: str = "",
        verifier: str = "",
    ) -> list[Step]:
        node_changes = []
        for one in self.members:
            if (settings := changes.get(one.node)) is None:
                continue
            edits = settings_of(self.provider).preview_settings(one.node, settings)
            change = NodeChange(
                one.node,
                title.format(sanitize(one.node)),
                verifier=verifier,
                settings=settings,
                settings_paths=tuple(edit.path for edit in edits),
            )
            if files and (new := files.get(one.node)):
                change = replace(change, paths=first_files.paths_of(one, new), args=new)
                change = replace(change, producer=first_files.PRODUCER)
            node_changes.append(change)
        return list(change_steps(self.request, node_changes, Restart.ROLLING, tag=tag))

    def _leadership_back(self, restarted: Mapping[str, Changes]) -> list[Step]:
        """The order of the second restarts was made for the present leader too."""
        state = self.request.state
        leader = state.leader_row
        successor = plan_order(state).transferee
        if leader is None or successor is None or leader.node is None or leader.node.name not in restarted:
            return []
        return [move_step(successor, leader, is_exact=True)]

    def _plan(self, number: int, title: str, result: str, steps: Sequence[Step]) -> Plan:
        stage = f"round {number} of 3"
        return make_plan(
            self.request,
            ENABLE.id,
            f"turn on TLS, {stage}: {title}",
            tuple(steps),
            self.notes,
            tuple(one.row for one in self.members),
            dangerous=number == 3 or len(self.request.state.voters) < 3,
            closing=f"TLS, {stage}: {result}",
        )


def _ca_file(one: TlsMember, prefix: str) -> str:
    return one.settings.get(f"{prefix}trusted-ca-file") or one.path("ca")


def _peer_url_steps(one: TlsMember) -> tuple[tuple[Step, ...], tuple[Step, ...]]:
    """Return the steps before and after the restart that changes a member's peer port.

    In between, the member list has both schemes. The peers try each URL in turn, so they reach the member
    whether it comes back with TLS or is rolled back.
    """
    old = one.member.peer_urls
    new = tuple(dict.fromkeys(map(with_tls, old)))
    both = tuple(dict.fromkeys((*old, *new)))

    def change(before: tuple[str, ...], after: tuple[str, ...]) -> tuple[Step, ...]:
        if before == after:
            return ()
        step = update_step(one.row, one.member, after, None)
        return (replace(step, undo=update_step(one.row, one.member, before, None)),)

    return change(old, both), change(both, new)


@verifier(_SERVES_PEERS)
def _accepts_peers(node: str, _args: Args, context: Context) -> CheckResult:
    """A member that rejects its peers still looks healthy, because it dials those that have not changed."""
    peers = len(context.state().members) - 1
    if not peers:
        return CheckResult(done=True, text=f"{node} has no peers")

    settings = read_settings(context.provider, node)
    listeners = urls_of(settings, "listen-peer-urls")
    ports = {urlsplit(url).port or 0 for url in listeners if url.startswith("https:")}
    connections = attempt(lambda: on_hosts(context.provider).client_connections(node, ports, 0))
    if isinstance(connections, Unknown):
        # Two such members would lose the quorum when the third restarts, and no check before would tell.
        return CheckResult(done=False, text=f"cannot list the peers' connections: {connections.reason}")

    count = sum(any(accepts(url, *one.server) for url in listeners) for one in connections)
    if count >= _STREAMS_PER_PEER * peers > 0:
        return CheckResult(done=True, text=f"{node} accepts its peers with TLS")
    renew = Command("certs renew").with_option("from", "DIR")
    return CheckResult(
        done=False,
        text=f"the peers cannot connect to {node} with TLS: each peer certificate must have the addresses "
        f"that its host connects from; replace them with {renew}",
    )


@verifier(_SERVES_CLIENTS)
def _answers_with_tls(node: str, _args: Args, context: Context) -> CheckResult:
    """A healthy member may serve only one of the schemes, and so lose etcdtui later or its clients now."""
    row = context.fresh().row_of_node(node)
    if row is None or not row.reading.answered or is_plain(row.endpoint):
        text = f"{node} does not answer etcdtui over TLS: check any `tls` and `host_tls` in the profile"
        return CheckResult(done=False, text=text)

    advertised = row.member.client_urls if row.member else ()
    for url in islice(filter(is_plain, advertised), 1):
        # The advertised host may be a loopback address.
        plain = f"http:{row.endpoint.removeprefix('https:').rpartition(':')[0]}:{url.rpartition(':')[2]}"
        with closing(context.provider.dial(plain)) as api, suppress(NotPermitted):
            api.status(CALL_TIMEOUT)
    return CheckResult(done=True, text=f"{node} answers at {sanitize(row.endpoint)}")


ENABLE = Action(
    id="certs-enable",
    title="Turn on TLS",
    help="Turn on TLS in three rounds; each call runs the next round",
    scope=Scope.CLUSTER,
    offered=lambda provider: provider.inspector.tls_layout is not None,
    plan=plan_enable,
    fields=EnableOptions.fields,
    group="maintenance",
    resumable=True,
    subcommand="certs enable",
    reach=Reach.ALL_HOSTS,
)
