"""KubeBootstrapProvider: creates the StatefulSet defined in a profile and updates its settings."""

import contextlib
from dataclasses import replace
from pathlib import Path
from typing import Any

from etcdtui.config.profiles import TlsPaths
from etcdtui.config.remote import KubeProfile
from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.etcd.access import ClientTls, Credentials
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.bootstrap.plan import PEER_URLS, KubeBootstrap, Tls, for_existing, problems, sentence
from etcdtui.model.cluster import Node
from etcdtui.model.health import Finding
from etcdtui.model.notes import Note, StepResult, effect
from etcdtui.model.settings.config_file import load_or_empty
from etcdtui.model.settings.etcd_config import Settings
from etcdtui.model.text import plural
from etcdtui.polling import wait_until
from etcdtui.providers.certs.store import PkiStore
from etcdtui.providers.kube.bootstrap import preflight, steps
from etcdtui.providers.kube.bootstrap.manifests import Manifests
from etcdtui.providers.kube.bootstrap.steps import path_of
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import ApiForbidden, Json
from etcdtui.providers.kube.provider import CONNECT_TIMEOUT, KubeProvider
from etcdtui.providers.kube.set_parts import SetParts
from etcdtui.providers.kube.statefulset.observe.resources import MANAGER
from etcdtui.providers.kube.statefulset.observe.state import has_started
from etcdtui.providers.kube.statefulset.provider_base import (
    OBJECT_POLL_INTERVAL,
    POD_TERMINATION_GRACE,
)
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import report_progress
from etcdtui.providers.setup.bootstrap import BootstrapStep, PreflightResult, is_bootstrapped

_CLUSTER = "initial-cluster"
_FIRST_START = (_CLUSTER, "initial-cluster-token")
"""Settings that etcd reads only when it starts with an empty data directory. A joining member gets the
cluster's values.
"""


def _other_settings(text: str) -> dict[str, Any] | None:
    """Return a config file's settings except `_FIRST_START`; None if it is not marked as bootstrapped."""
    settings = load_or_empty(text)
    if not is_bootstrapped(settings):
        return None
    return {key: value for key, value in settings.items() if key not in _FIRST_START}


class KubeBootstrapProvider(KubeProvider):
    """Provider for a StatefulSet that is defined in the profile. Implements `Bootstrappable`.

    Args:
        profile: a profile with a `bootstrap` section.
        home: local directory that holds the cluster's CA.
    """

    def __init__(
        self,
        profile: KubeProfile,
        home: Path,
        *,
        tls: ClientTls | None = None,
        credentials: Credentials | None = None,
    ) -> None:
        super().__init__(profile, tls=tls, credentials=credentials)
        assert profile.bootstrap is not None  # noqa: S101  # checked by the factory
        self._described: KubeBootstrap = profile.bootstrap
        self._member_settings: Settings | None = None
        """The settings of an existing member; empty for a new cluster. None until they have been read."""
        self._store = PkiStore(home / "pki" / self.name, self.name)
        self.own = _ProfileParts(self, self.siblings)
        self.bootstrap = self

    @property
    def boot(self) -> KubeBootstrap:
        return for_existing(self._described, self._member_settings or {})

    def _read_member_settings(self, stateful_set: Json | None) -> Settings:
        """Return the settings of an existing member. The ConfigMap outlasts the StatefulSet in a teardown."""
        with contextlib.suppress(ApiForbidden):
            config_map = self.api().find(path_of(self._manifests().config_map(bootstrapped=True))) or {}
            for text in (config_map.get("data") or {}).values():
                if settings := load_or_empty(text):
                    return settings

        if stateful_set is None:
            return {}
        volumes = stateful_set["spec"]["template"]["spec"].get("volumes") or ()
        scheme = "https" if any("secret" in volume for volume in volumes) else "http"
        return {PEER_URLS: f"{scheme}://"}

    # -- without a StatefulSet --------------------------------------------------------------------------

    def connect(self, timeout: float = CONNECT_TIMEOUT) -> str:
        """Connect like `KubeProvider.connect`, but accept a StatefulSet that does not exist yet.

        Raises ProviderError if the API server is unreachable.
        """
        if self._exists():
            return super().connect(timeout)
        return f"there is no StatefulSet {self._manifests().namespace}/{self._manifests().name} yet"

    def connect_and_check(self) -> str:
        """Connect, and run the checks only if the StatefulSet exists."""
        return super().connect_and_check() if self._exists() else self.connect()

    def nodes(self) -> tuple[Node, ...]:
        """Return the pods, or an empty tuple if the StatefulSet does not exist."""
        if not self._exists():
            return ()
        try:
            return super().nodes()
        except ProviderError:
            if self._find_set() is None:
                return ()
            raise

    def dial(self, url: str) -> EtcdWriter:
        """Connect to an endpoint, loading the pod state first if needed."""
        if self._state is None and self._exists():
            self.refresh()
        return super().dial(url)

    def _client_tls(self) -> ClientTls | None:
        generated = self._store.client() if self.boot.tls is Tls.GENERATED else None
        return super()._client_tls() or generated

    def local_tls(self) -> TlsPaths | None:
        is_generated = self.boot.tls is Tls.GENERATED and self._store.bundle[1].exists()
        return self.profile.tls or (TlsPaths(*self._store.bundle) if is_generated else None)

    def _client_secret(self) -> str:
        generated = f"{self._manifests().name}-client" if self.boot.tls is Tls.GENERATED else ""
        return super()._client_secret() or generated

    def _exists(self) -> bool:
        """Return whether the StatefulSet exists. Raises ProviderError."""
        is_known = self._reader is not None and self._member_settings is not None
        return is_known or self._find_set() is not None

    def check_permissions(self, read_only: bool) -> tuple[Finding, ...]:
        exists = self._exists()
        additional = permissions.for_bootstrap(secrets=self.boot.tls is Tls.GENERATED)
        findings = permissions.check_permissions(
            self.api(), self._manifests().namespace, read_only, additional=additional
        )
        return (*findings, *self.own.data_dir.restore_findings()) if exists and not read_only else findings

    def _failure_reason(self, node: Node) -> str:
        """Return the failure reason, with a hint if etcd cannot write to its volume."""
        reason = super()._failure_reason(node)
        user = self.boot.run_as_user
        if user == 0 or "/var/lib/etcd" not in reason or "permission denied" not in reason:  # text of etcd
            return reason
        return f"{reason} (etcd runs as user {user}: set `run_as_user: 0` where volumes belong to root)"

    # -- Bootstrappable ---------------------------------------------------------------------------------

    def is_set_up(self) -> bool:
        return bool(self._member_settings)

    def member_names(self) -> tuple[str, ...]:
        return self._offline_manifests().pods

    planned_nodes = member_names

    def peer_urls(self) -> tuple[str, ...]:
        made = self._offline_manifests()
        scheme = "http" if self.boot.tls is Tls.NONE else "https"
        return tuple(f"{scheme}://{pod}.{made.domain}:2380" for pod in made.pods)

    def additional_peer_urls(self) -> tuple[str, ...]:
        made = self._offline_manifests()
        scheme = "http" if self.boot.tls is Tls.NONE else "https"
        return (f"{scheme}://{made.name}-*.{made.domain}:2380",)

    def additional_nodes(self) -> tuple[str, ...]:
        """Return an empty tuple, because additional pods are deleted with the StatefulSet."""
        return ()

    def advice(self) -> tuple[str, ...]:
        return tuple(sentence(problem) for problem in problems(self.boot))

    def bootstrap_steps(self) -> tuple[BootstrapStep, ...]:
        return steps.bootstrap_steps(self._installation())

    def _installation(self) -> steps.Installation:
        self._find_set()
        manifests = steps.with_running_image(self.api(), self._manifests())
        return steps.Installation(self.api(), manifests, self._store, self.name)

    def preflight(self) -> tuple[PreflightResult, ...]:
        """Check the namespace, StorageClass, Kubernetes nodes and leftover PVCs."""
        exists = self._exists()
        made = self._manifests()
        if exists:
            text = f"StatefulSet {made.namespace}/{made.name} exists: only missing parts will be applied"
            return (PreflightResult("", advice=(text,)),)
        return (preflight.preflight_cluster(self.api(), made),)

    def wants_users(self) -> bool:
        return self.boot.auth

    def replan(self, boot: KubeBootstrap) -> None:
        self._described = boot

    def teardown_steps(self, *, delete: bool) -> tuple[BootstrapStep, ...]:
        return tuple(steps.teardown_steps(self._installation(), delete=delete))

    def plan_step(self, step: str) -> Operation:
        operation = steps.plan_step(self._installation(), step)

        def perform() -> StepResult:
            result = StepResult.of(operation.perform())
            if self._reader is not None:
                self._reader.invalidate()
            stuck: list[str] = []
            if step == "start":
                report_progress("connecting to the pods")
                with suppress(ProviderError):
                    stuck = self._stuck_pods()
            for pod in stuck:
                result = result.then(self.own.lifecycle.plan_restart(pod).perform())
            return result

        return replace(operation, perform=perform)

    # -- after scaling ----------------------------------------------------------------------------------

    def plan_resize(self, members: int) -> Operation:
        """The request is not shown, because it depends on the files that the earlier steps leave."""
        made = replace(self._offline_manifests(), plan=replace(self.boot, members=members))
        name = made.config_map(bootstrapped=True)["metadata"]["name"]
        summary = (
            f"set {_CLUSTER} to {', '.join(made.pods)} in the files of ConfigMap {made.namespace}/{name}"
        )
        return Operation(summary, lambda: self._resize(made))

    def _resize(self, made: Manifests) -> str:
        """Rewrite the members' config files to match the output of `render` for the new size.

        A file counts as manually edited, and is kept, if it differs in more than formatting, initial members
        and token.
        """
        config_map = made.config_map(bootstrapped=True)
        path = path_of(config_map)
        desired = config_map["data"]
        existing = (self.api().find(path) or {}).get("data") or {}
        common = [key for key in desired if key in existing]
        edited = [key for key in common if _other_settings(existing[key]) != _other_settings(desired[key])]
        changed = {k: desired[k] for k in common if k not in edited and existing[k] != desired[k]}
        if changed:
            self.api().patch(path, {"data": changed}, {"fieldManager": MANAGER})
            if self._reader is not None:
                self._reader.invalidate()
        kept = f"; kept edited files: {', '.join(sorted(edited))}" if edited else ""
        return f"{', '.join(changed) or 'no file'} written for {plural(made.plan.members, 'member')}{kept}"

    def _stuck_pods(self) -> list[str]:
        """Return the pods that have an outdated template and in which etcd never started. Raises
        ProviderError.

        A StatefulSet does not update pods that have never been ready, so we must replace them.
        """
        wait_until(lambda: self.reader().read_set().revision, POD_TERMINATION_GRACE, OBJECT_POLL_INTERVAL)
        state = self.refresh_all()
        container = state.etcd.container
        return [name for name in state.outdated if not has_started(state.pods[name], container)]

    # -- the API server ---------------------------------------------------------------------------------

    def _offline_manifests(self) -> Manifests:
        """Return the manifests without calling the API server.

        The context's namespace may not be known yet.
        """
        of_context = self._api.access.namespace if self._api is not None else ""
        return Manifests(
            self.boot, self.profile.statefulset, self.profile.namespace or of_context or "default"
        )

    def _manifests(self) -> Manifests:
        """Return the manifests, using the context's namespace if the profile sets none.

        Raises ProviderError.
        """
        namespace = self.profile.namespace or self.api().access.namespace or "default"
        return Manifests(self.boot, self.profile.statefulset, namespace)

    def _find_set(self) -> Json | None:
        """Return the StatefulSet, and bring `boot` up to date. Raises ProviderError."""
        made = self._manifests()
        stateful_set = self.api().find(f"/apis/apps/v1/namespaces/{made.namespace}/statefulsets/{made.name}")
        self._member_settings = self._read_member_settings(stateful_set)
        return stateful_set


class _ProfileParts(SetParts):
    """The profile is the owner of these objects."""

    _client: KubeBootstrapProvider

    def resize_notes(self, members: int) -> tuple[Note, ...]:
        profile_reminder = (
            f"profile {self._client.name} has {plural(self._client.boot.members, 'member')}: set "
            f"`members: {members}` in its `bootstrap`, so that render and bootstrap match the cluster"
        )
        return (
            *([] if members == self._client.boot.members else [effect(profile_reminder)]),
            *super().resize_notes(members),
        )

    def plan_resize(self, members: int) -> Operation:
        return self._client.plan_resize(members)
