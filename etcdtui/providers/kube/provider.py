"""KubeProvider: endpoints, nodes and logs. The code that changes pods is in `statefulset/`."""

import contextlib
import math
import re
import time
from abc import abstractmethod
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from concurrent import futures
from dataclasses import replace
from functools import cached_property
from itertools import islice
from urllib.parse import urlsplit

from etcdtui.config.profiles import TlsPaths
from etcdtui.config.remote import KubeProfile
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdError, NodeError, NotPermitted, NotReadable, ProviderError
from etcdtui.etcd.access import ClientTls, Credentials
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.exit_reason import EXIT_LOG_LINES, exit_reason
from etcdtui.model.cluster import ClusterState, Member, Node, RunState
from etcdtui.model.findings.placement import placement
from etcdtui.model.findings.statefulset import drift
from etcdtui.model.health import Finding
from etcdtui.model.kubernetes.pods import Pod
from etcdtui.model.location import Location
from etcdtui.model.observed.surroundings import public_variables
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.state.comeback import Comeback
from etcdtui.model.state.dependents import Dependent
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.providers.base import POD_TIMEOUTS, LoginPrompter, Provider
from etcdtui.providers.endpoints import is_tls, target
from etcdtui.providers.inspection import NodeAccess
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import ApiError, ApiForbidden
from etcdtui.providers.kube.connection.port_forward import PortForward, tunneled
from etcdtui.providers.kube.connection.websocket import etcdctl_endpoint, execute
from etcdtui.providers.kube.siblings import (
    Siblings,
)
from etcdtui.providers.kube.statefulset.node_lock import KubeLease
from etcdtui.providers.kube.statefulset.observe.facts import collect_facts, pod_readiness
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState
from etcdtui.providers.kube.statefulset.pods.budgets import Budgets
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.settings.node_config import read_config
from etcdtui.providers.kube.statefulset.settings.password_secret import (
    find_root_password,
    may_have_root_password,
    read_password,
)
from etcdtui.providers.machine import qualified
from etcdtui.providers.parts.orchestration import Orchestration
from etcdtui.providers.parts.reading import Inspector
from etcdtui.providers.settings.node_config import NodeConfig
lazy from etcdtui.etcd.rpc import dial
lazy from etcdtui.providers.certs.layout import TlsLayout
lazy from etcdtui.providers.kube.set_parts import SetParts
lazy from etcdtui.providers.kube.statefulset.history import LeaseHistory
lazy from etcdtui.providers.kube.statefulset.observe.comeback import judge_all, polled_evidence
lazy from etcdtui.providers.kube.statefulset.observe.pod_evidence import read_pods
lazy from etcdtui.providers.kube.statefulset.pods.comebacks import read_evidence
lazy from etcdtui.providers.kube.statefulset.settings.tls_files import read_layout

FOLLOW_IDLE_TIMEOUT = 3600.0
"""A followed log stream is treated as broken after this many seconds without output."""
CONNECT_TIMEOUT = 5.0
"""Default timeout in seconds for opening the port-forwards to all pods."""
LOG_RETRY_INTERVAL = 30.0
"""Seconds between attempts to read the log of a failed pod. An attempt can delay a poll."""
EVENTS_DELAY = 1.0
"""Seconds from a poll of the pods to a poll of their events, which a short command does not need."""
_COLOR = re.compile(r"\x1b\[[\d;]*m")
"""Bitnami's scripts color their log lines."""


class PodLogs(KubeProviderBase):
    """Reads the etcd container's log in each pod. Raises NodeError without the pod or its log."""

    def log_tail(self, node: str, lines: int) -> tuple[str, ...]:
        """Return the last log lines; those of the previous container if the log is empty."""
        return tuple(self._log(node, {"tailLines": lines})) or self.log_previous(node, lines)

    def log_previous(self, node: str, lines: int) -> tuple[str, ...]:
        """Return the last log lines of the previous container, or nothing if it has never restarted."""
        try:
            return tuple(self._log(node, {"tailLines": lines, "previous": "true"}))
        except NodeError as error:
            if "previous terminated container" in error.message:  # text of Kubernetes
                return ()
            raise

    def _owner_of(self, node: str) -> KubeProviderBase:
        """Return the provider for the StatefulSet of a node."""
        del node
        return self

    def node_access(self, node: str) -> NodeAccess:
        owner = self._owner_of(node)

        def run(argv: Sequence[str], timeout: float) -> str:
            result = execute(owner.container(node), argv, timeout)
            return result.out + result.err

        def read_log(lines: int) -> tuple[str, ...]:
            # The API server cannot filter a log, so only its end is searched.
            count = min(lines, EXIT_LOG_LINES)
            previous = self.log_previous(node, count)
            current = self.log_tail(node, count)
            # Between two runs of a crash loop, both are the log of the same container.
            return current if previous == current else (*previous, *current)

        container = owner.container(node)
        etcd = owner.state().etcd
        logs = etcd.command("logs", "--tail=100", node, "-c", container.name)
        given = etcd.template.get("env") or ()
        variables = public_variables({variable["name"]: variable.get("value", "") for variable in given})
        return NodeAccess(run, read_log, is_pod=True, variables=variables, log_command=logs)

    def log_from(self, node: str, moment: str, lines: int) -> tuple[str, ...]:
        """Return the first log lines at or after `moment`, which is in UTC like container clocks."""
        since = f"{moment.replace(' ', 'T')}Z"
        return tuple(islice(self._log(node, {"sinceTime": since}), lines))

    def log_follow(self, node: str, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        """Yield the last log lines, then follow the log until `stop()` is true or the container exits."""
        for line in self._log(node, {"follow": "true", "tailLines": lines}, FOLLOW_IDLE_TIMEOUT, stop):
            if stop():
                return
            yield line

    def _log(
        self,
        node: str,
        query: Mapping[str, str | int],
        timeout: float = 10.0,
        stop: Callable[[], bool] | None = None,
    ) -> Iterator[str]:
        owner = self._owner_of(node)
        reader = owner.reader()
        if problem := owner.node_problem(node):
            raise NodeError(f"{node}: {problem}")
        query = {"container": owner.container(node).name, **query}
        try:
            for line in reader.api.lines(f"{reader.core}/pods/{node}/log", query, timeout, stop):
                yield _COLOR.sub("", line.decode(errors="replace"))
        except ApiError as error:
            kind = NotReadable if error.is_lasting else NodeError
            raise kind(f"{node}: {error.message}", error.hint) from None


class KubePods(PodLogs, Provider):
    """Reads pods and connects to their etcd. Shared by StatefulSets and other pods."""

    is_remote = True
    reading: Sequence[permissions.RbacPermission] = permissions.READING
    prompter: LoginPrompter | None = None
    _members: Sequence[Member] = ()

    def __init__(
        self, profile: KubeProfile, *, tls: ClientTls | None = None, credentials: Credentials | None = None
    ) -> None:
        super().__init__(profile, tls=tls, credentials=credentials)
        self.observer = self
        self.inspector = Inspector(logs=self, node_access=self.node_access, node_config=self.node_config)

    @abstractmethod
    def node_config(self, node: str) -> NodeConfig: ...

    def discover(self, members: Sequence[Member]) -> None:
        self._members = members

    def use_timeout(self, seconds: float) -> None:
        self.profile = replace(self.profile, timeout=seconds)

    def connect(self, timeout: float = CONNECT_TIMEOUT) -> str:
        """Connect to the API server, find the pods, open port-forwards to them, and return a summary.

        Args:
            timeout: seconds to wait for the port-forwards. Slower ones are opened on demand.

        Raises ProviderError, see `StatefulSetReader`.
        """
        reader = self.reader()
        state = self.refresh()
        self._read_password()
        running = [name for name in state.node_names if name in state.pods and not self.node_problem(name)]
        opening = [self.tasks.spawn("port-forward", self._forward_to(name).prepare) for name in running]
        futures.wait(opening, timeout)
        self.offer_login()
        return f"{state.kind} {reader.namespace}/{state.sentence()}, context {reader.access.context}"

    def offer_login(self) -> None:
        with suppress(ProviderError):
            if (
                self._credentials
                or self._state is None
                or not may_have_root_password(self._state.etcd.template)
            ):
                return
            if not self._needs_login() or not (secret := find_root_password(self.reader())):
                return
            self._login.hint = f"use --password-secret {secret}, or the profile key password_secret"
            if self.prompter and self.prompter.confirm_login(f"Secret {secret}", self._login.hint):
                self.profile = replace(self.profile, user="root", password_secret=secret)
                self._read_password()

    def _needs_login(self) -> bool:
        """Return whether etcd denies anonymous reads. True if no pod answers."""
        for node in self.state().nodes(tls=self._uses_tls()):
            if node.run_state is RunState.RUNNING:
                try:
                    with contextlib.closing(self.dial(node.client_urls[0])) as api:
                        api.get(
                            b"health", self.profile.timeout or self.profile.least_timeout, serializable=True
                        )
                    return False
                except NotPermitted:
                    break
                except EtcdError, ProviderError:
                    continue
        return True

    def _read_password(self) -> None:
        """Log in with the password in the profile's Secret, if it names one. Raises ProviderError."""
        if secret := self.profile.password_secret:
            user = Credentials(self.profile.user, read_password(self.reader(), secret))
            if user != self._credentials:
                self.log_in(user)

    def credential_files(self) -> object:
        # An accepted `offer_login` ends the backoff of the requests that were denied before.
        return super().credential_files(), self.profile.password_secret

    def connect_and_check(self) -> str:
        """Connect, and check permissions in the background. Missing permissions are reported as events."""
        reader = self.reader()

        def check() -> None:
            for lacking in permissions.missing_permissions(
                reader.api, reader.namespace, self._permissions_to_read()
            ):
                self.events.report(Severity.WARNING, f"may not {lacking}")

        self.tasks.spawn("permissions", check)
        return self.connect()

    def _permissions_to_read(self) -> tuple[permissions.RbacPermission, ...]:
        return (
            *self.reading,
            *permissions.for_certificate("" if self._has_local_files else self.profile.tls_secret),
            *permissions.for_password(self.profile.password_secret),
        )

    def check_permissions(self, read_only: bool) -> tuple[Finding, ...]:
        """Return a finding for each required permission. Works even if reading pods is forbidden."""
        reading = self._permissions_to_read()
        try:
            reader = self.reader()
        except ApiForbidden:
            pass
        else:
            return permissions.check_permissions(reader.api, reader.namespace, read_only, reading)
        api = self.api()
        namespace = self.profile.namespace or api.access.namespace or "default"
        return permissions.check_permissions(api, namespace, read_only, reading)

    def _forward_to(self, pod: str, port: int = 0) -> PortForward:
        reader = self.reader()
        return self._forwards.to(reader.access, reader.namespace, pod, port or self.state().etcd.client_port)

    def seeds(self) -> tuple[str, ...]:
        """Return the client URLs of the pods. Empty until the StatefulSet has been read."""
        state = self._state
        if state is None:
            return ()
        return tuple(state.etcd.client_url(p, tls=self._uses_tls()) for p in state.node_names)

    def location(self) -> Location:
        if self._state is None or self._reader is None:
            return Location()
        etcd = self._state.etcd
        server = urlsplit(self._reader.api.host)
        path = f"{server.netloc.rpartition('@')[2]}{server.path} {etcd.namespace}/{etcd.name}"
        sites = (("StatefulSet", f"{etcd.namespace}/{etcd.name} {etcd.uid}"),) if etcd.uid else ()
        addresses = [("kube", qualified(path, server.hostname or "", self.name))]
        if is_loopback(self._reader.api.host) and self._reader.api.ca_digest:
            # The port of a tunnel changes, but the CA behind it does not.
            addresses.append(("kube", f"CA {self._reader.api.ca_digest} {etcd.namespace}/{etcd.name}"))
        return Location(sites, tuple(addresses), f"kube:{etcd.uid}" if etcd.uid else "")

    def profile_keys(self) -> Mapping[str, object]:
        if self._state is None:
            return {}
        return {"namespace": self._state.etcd.namespace, "statefulset": self._state.etcd.name}

    def _uses_tls(self) -> bool:
        lacking = self._reader is not None and bool(self._reader.lacking)
        return self._client_tls() is not None or lacking or self.state().etcd.tls

    @property
    def _has_local_files(self) -> bool:
        return self._tls is not None and not self._tls.is_only_a_name

    def _client_tls(self) -> ClientTls | None:
        in_secret = self._reader.tls if self._reader is not None else None
        if in_secret and self._tls and not self._has_local_files:
            return replace(in_secret, server_name=self._tls.server_name)
        return self._tls or in_secret

    def renew_credentials(self) -> None:
        """Also reload the Secrets."""
        super().renew_credentials()
        self._read_password()
        if self._reader is not None and not self._has_local_files:
            self._reader.read_tls()

    def dial(self, url: str) -> EtcdWriter:
        """Return a client for a member, connected through a port-forward to the pod in its URL.

        TLS verifies the hostname in the URL, unless the profile sets another server name.

        Raises ProviderError if the URL is invalid or matches no pod, or if the pods have not been read yet.
        """
        if self._reader is None or self._state is None:
            raise ProviderError(f"{self.name}: the pods are not known yet")
        if self._credentials is None:
            self._read_password()
        pod, port = self.pod_of(url)
        self._state.require_own_port(port)
        if self._reader.lacking and self._client_tls() is None and is_tls(url):
            raise ProviderError(
                self._reader.lacking, "request that permission, or give the certificate as files"
            )
        self._login.tls_only = self._uses_tls()
        endpoint = target(url, self._client_tls() if is_tls(url) else None, self._login)
        forward = self._forward_to(pod, port)
        forward.node_problem = lambda: self.node_problem(pod)
        inner = dial(replace(endpoint, address=f"unix:{forward.address}"))
        return tunneled(inner, forward, self._etcdctl_fallback(pod, url), self.api_server_error)

    def _etcdctl_fallback(self, pod: str, url: str) -> EtcdWriter | None:
        """Return an endpoint that runs etcdctl in the pod, or None if TLS or authentication is used."""
        if is_tls(url) or self._credentials is not None:
            return None
        return etcdctl_endpoint(self.container(pod), url)

    def lost_link(self, nodes: Collection[str]) -> str:
        del nodes
        return self.api().outage()

    def link_failures(self) -> int:
        return self._reader.api.failures if self._reader is not None else 0

    def nodes(self) -> tuple[Node, ...]:
        """Return the pods, including stopped ones.

        Raises ProviderError if the API server is unreachable or the StatefulSet no longer exists.
        """
        state = self.refresh()
        reader = self.reader()
        nodes = state.nodes(tls=self._uses_tls(), more=self.scaled_away())
        if any(node.name not in state.pods for node in nodes):
            # Kubernetes events may explain why the pods are missing.
            self.events.read(reader, state)
        self.tasks.schedule("events", lambda: self.events.read(reader, self.state()), EVENTS_DELAY)
        nodes = tuple(self._with_offers(self._with_reason(node, state), state) for node in nodes)
        deleted = [name for name, pod in state.pods.items() if pod["metadata"].get("deletionTimestamp")]
        self._terminating = tuple(node for node in nodes if node.name in deleted)
        return nodes

    def _with_offers(self, node: Node, state: StatefulSetState) -> Node:
        """Mark the stops and starts that are known to be refused, without sending a request."""
        etcd = state.etcd
        leaves = (etcd.ordinal(node.name) or 0) >= first if (first := etcd.moves_from) else False
        is_refused = etcd.deletes_pvcs if node.name in etcd.wanted[-1:] else self.rejects_halts
        is_hooked = etcd.moves_from == 0 and not etcd.joins_itself
        can_start = node.run_state is not RunState.FAILED and node.name not in etcd.stopped[1:]
        return replace(node, can_stop=not (leaves or is_hooked or is_refused), can_start=can_start)

    def _with_reason(self, node: Node, state: StatefulSetState) -> Node:
        """Add to the node's detail why its pod is missing, was restarted after a stop, or is failing."""
        if node.name in state.etcd.wanted and node.name in self.stopped:
            back = state.etcd.set_back()
            node = replace(node, set_back=back, detail=f"{back} · {node.detail}")
        if node.name not in state.pods:
            wanted = node.name in state.etcd.wanted
            why = self.events.not_created_reason(node.name) if wanted else ""
            return replace(node, detail=f"{node.detail}: {why}") if why else node
        if node.run_state is RunState.FAILED or state.is_retrying(node.name):
            why = self._failure_reason(node)
        else:
            self.failures.pop(node.name, None)
            self.unread_logs.pop(node.name, None)
            why = self._unbound_pvc_reason(node, state) if node.run_state is RunState.STARTING else ""
        return replace(node, detail=f"{why} · {node.detail}") if why else node

    def _unbound_pvc_reason(self, node: Node, state: StatefulSetState) -> str:
        """Return the reason why a pod's PVC is not bound. Empty if it is bound or the reason is unknown."""
        if isinstance(state.pvcs, Unknown):
            return ""
        for name in state.etcd.pvc_names(node.name):
            phase = (state.pvcs.get(name, {}).get("status") or {}).get("phase")
            if phase == "Pending" and (why := self.events.unbound_reason(name)):
                return f"PVC {name} is not bound: {why}"
        return ""

    def _failure_reason(self, node: Node) -> str:
        """Return the log line that best explains why etcd exited. The result is cached per container run."""
        run, why = self.failures.get(node.name, ("", ""))
        current = f"{node.run} {node.run_state}"
        if run != current or time.monotonic() >= self.unread_logs.get(node.name, math.inf):
            is_running = node.run_state is RunState.RUNNING
            read = self.log_previous if is_running else self.log_tail
            try:
                why = sanitize(exit_reason(read(node.name, EXIT_LOG_LINES), fatal_only=is_running), 200)
                self.unread_logs.pop(node.name, None)
            except ProviderError:
                why, self.unread_logs[node.name] = "", time.monotonic() + LOG_RETRY_INTERVAL
            why = f"last exit: {why}" if why and is_running else why
            self.failures[node.name] = (current, why)
        return why

    def on_change(self, callback: Callable[[], None]) -> None:
        self._callbacks.append(callback)

    def new_events(self) -> tuple[Event, ...]:
        return self.events.take()

    def note(self) -> str:
        """Return a summary of ready pods, desired pods and allowed disruptions."""
        return self._state.note() if self._state is not None else ""


class KubeProvider(KubePods):
    """Provider for etcd in a StatefulSet.

    If pods of other StatefulSets are members of the cluster, they are included as nodes.
    """

    def __init__(
        self, profile: KubeProfile, *, tls: ClientTls | None = None, credentials: Credentials | None = None
    ) -> None:
        super().__init__(profile, tls=tls, credentials=credentials)
        self.siblings = Siblings[KubeProvider](self, self._make_sibling)
        route = self.siblings.route
        self.locking = KubeLease(self)
        self.lifecycle = pods = route(lambda kube: kube.own.lifecycle)
        self.provisioning = replicas = route(lambda kube: kube.own.scaling)
        self.data = volumes = route(lambda kube: kube.own.data_dir)
        self.settings = settings = route(lambda kube: kube.own.reconfiguration)
        self.leftovers = leftovers = route(lambda kube: kube.own.leftovers)
        self.timeouts = POD_TIMEOUTS
        self.orchestration = Orchestration(
            pods,
            replicas,
            volumes,
            route(Budgets),
            route(lambda kube: kube.own),
            route(lambda kube: kube.own.machines),
        )
        self.inspector = self.inspector._replace(
            tls_layout=self.tls_layout,
            dependents=self.dependents,
            pods=self.read_pods,
            comebacks=self.comebacks,
            polled_comebacks=self.polled_comebacks,
            # Looking up a method would import its part now.
            running_settings=lambda node: settings.running_settings(node),
            try_settings=lambda node, changes: settings.try_settings(node, changes),
            inspect_data=lambda node: volumes.inspect_data(node),
            inspect_in_place=lambda node: volumes.inspect_data(node, may_create_pod=False),
            find_leftovers=lambda may_create_pod: leftovers.find(may_create_pod=may_create_pod),
            needs_helper_pod=True,
        )

    @cached_property
    def own(self) -> SetParts:
        """The parts for this StatefulSet alone. `status` does not need their code."""
        return SetParts(self, self.siblings)

    def close(self) -> None:
        """First delete the helper pods of reviews whose plans did not run. They would block their volumes."""
        try:
            with suppress(ProviderError):
                self._delete_review_helpers()
        finally:
            super().close()

    def _delete_review_helpers(self) -> None:
        owners = [provider for provider in self.siblings.all() if provider.review_helpers]
        # A colleague's plan would be using the same pods.
        if not owners or KubeLease(self).has_holder():
            return
        for owner in owners:
            for name, uid in list(owner.review_helpers.items()):
                owner.delete_object(name, owner.pod_path(name), uid, gracePeriodSeconds=1)

    def history_files(self) -> Sequence[LeaseHistory]:
        return [LeaseHistory(provider) for provider in self.siblings.all()]

    def _owner_of(self, node: str) -> KubeProviderBase:
        return self.siblings.of(node)

    def node_config(self, node: str) -> NodeConfig:
        return read_config(self.siblings.of(node), node)

    def read_pods(self) -> Mapping[str, Pod]:
        providers = self.siblings.all() if self.siblings.found else [self]
        return {name: pod for provider in providers for name, pod in read_pods(provider).items()}

    def comebacks(
        self, names: Sequence[str], state: ClusterState, *, may_try: bool = True
    ) -> Mapping[str, Comeback]:
        found: dict[str, Comeback] = {}
        for owner, pods in self._by_owner(names).items():
            found |= judge_all(read_evidence(owner, pods, state, may_try=may_try), pods)
        return found

    def polled_comebacks(self, names: Sequence[str], state: ClusterState) -> Mapping[str, Comeback]:
        found: dict[str, Comeback] = {}
        for owner, pods in self._by_owner(names).items():
            found |= judge_all(polled_evidence(owner.state(), state), pods)
        return found

    def _by_owner(self, names: Sequence[str]) -> dict[KubeProvider, list[str]]:
        owned: dict[KubeProvider, list[str]] = {}
        for name in names:
            owned.setdefault(self.siblings.of(name), []).append(name)
        return owned

    def local_tls(self) -> TlsPaths | None:
        return self.profile.tls

    def _client_secret(self) -> str:
        return self.profile.tls_secret

    def tls_layout(self, node: str) -> TlsLayout:
        return read_layout(self.siblings.of(node), node, self._client_secret())

    def _make_sibling(self, namespace: str, name: str) -> KubeProvider:
        profile = replace(
            self.profile, statefulset=name, namespace=namespace, bootstrap=None, password_secret=""
        )
        sibling = KubeProvider(profile, tls=self._tls)
        sibling.siblings = Siblings(sibling, None)
        sibling._login = self._login
        for callback in self._callbacks:
            sibling.on_change(callback)
        return sibling

    def dial(self, url: str) -> EtcdWriter:
        """Connect like `KubePods.dial`, but also to pods of the other StatefulSets."""
        with suppress(ValueError):
            if self._state is not None and (other := self.siblings.at(urlsplit(url).hostname or "")):
                return other.dial(url)
        return super().dial(url)

    def nodes(self) -> tuple[Node, ...]:
        """Return the pods, followed by the pods of the other StatefulSets. Raises ProviderError."""
        self.reader().use_members(self._members)
        nodes = super().nodes()
        self.siblings.look_for(self.state().peers)
        for url in (url for member in self._members for url in member.client_urls):
            with suppress(ValueError):
                self.siblings.at(urlsplit(url).hostname or "")
        for sibling in self.siblings.found.values():
            sibling.discover(self._members)
        return (*nodes, *(node for sibling in self.siblings.found.values() for node in sibling.nodes()))

    def findings(self, state: ClusterState) -> tuple[Finding, ...]:
        """Return mismatches between replicas, pods, PVCs and members."""
        if self._state is None:
            return ()
        providers = self.siblings.all() if self.siblings.found else [self]
        workloads = [provider.state() for provider in providers]
        failures = dict[str, str]()
        for provider, workload in zip(providers, workloads, strict=True):
            absent = (name for name in workload.node_names if name not in workload.pods)
            failures |= {node: why for node, (_, why) in provider.failures.items()}
            retrying = filter(workload.is_retrying, workload.pods.keys() & provider.unread_logs.keys())
            failures |= dict.fromkeys(retrying, "its log could not be read")
            failures |= {name: provider.events.not_created_reason(name) for name in absent}
        workloads[0] = replace(workloads[0], notes=(*workloads[0].notes, *self.siblings.forbidden))
        # If the pods are on several machines, the poll already shows that there are others.
        is_on_one = len({node.machine for node in state.nodes} - {""}) == 1 and len(state.voters) > 1
        comebacks = self.comebacks(
            [pod for workload in workloads for pod in workload.pods], state, may_try=False
        )
        return (
            *drift(list(collect_facts(workloads, state, failures, comebacks)), state, time.time()),
            *(placement(state, self.own.machines.schedulable()) if is_on_one else ()),
        )

    def check_permissions(self, read_only: bool) -> tuple[Finding, ...]:
        """Return a finding for each required permission, and one that shows whether a restore is possible."""
        findings = super().check_permissions(read_only)
        return (
            findings
            if read_only or self._reader is None
            else (*findings, *self.own.data_dir.restore_findings())
        )

    def dependents(self, node: str) -> tuple[Dependent, ...]:
        return pod_readiness(self.siblings.of(node).polled_state(), node)
