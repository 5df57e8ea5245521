"""Steps to bootstrap a cluster in Kubernetes, undo the bootstrap, or tear the cluster down.

Objects that the bootstrap creates carry an annotation until the cluster is up, so that an undo can recognize
them. Objects that already existed, or were applied from git, do not have the annotation.
"""

import re
import secrets
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from etcdtui.errors import ProviderError
from etcdtui.model.bootstrap.plan import Tls
from etcdtui.model.formats import read_annotations, with_format
from etcdtui.model.settings.config_file import load_or_empty
from etcdtui.model.settings.etcd_config import is_token_of, token_of, unique_token
from etcdtui.model.text import plural, sanitize
from etcdtui.polling import attempts, wait_until
from etcdtui.providers.certs.store import PkiStore
from etcdtui.providers.kube.bootstrap import preflight
from etcdtui.providers.kube.bootstrap.manifests import Manifests, tls_secrets
from etcdtui.providers.kube.connection.api import Api, ApiError, ApiRequest, Json, lines_of
from etcdtui.providers.kube.statefulset.observe.reclaim import reclaim_notes
from etcdtui.providers.kube.statefulset.observe.resources import MANAGED_BY, MANAGER, container_of
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL
from etcdtui.providers.operation import Operation
from etcdtui.providers.setup.bootstrap import BootstrapStep, check_unchanged, is_bootstrapped
from etcdtui.suggestions import Kubectl

PVC_RELEASE_TIMEOUT = 30.0
"""Timeout in seconds for the controller to release the PVCs before their StatefulSet is deleted."""


def pvcs_of(api: Api, manifests: Manifests) -> list[Json]:
    """Return the metadata of all PVCs that are named after a pod of the StatefulSet, with any ordinal."""
    return [claim["metadata"] for claim in _claims_of(api, manifests).values()]


def _claims_of(api: Api, manifests: Manifests) -> dict[str, Json]:
    path = f"/api/v1/namespaces/{manifests.namespace}/persistentvolumeclaims"
    prefix = f"data-{manifests.name}-"
    claims = {claim["metadata"]["name"]: claim for claim in api.get(path)["items"]}
    return {name: claim for name, claim in claims.items() if re.fullmatch(rf"{re.escape(prefix)}\d+", name)}


def release_pvcs(api: Api, manifests: Manifests, stateful_set: Json) -> None:
    """Prevent Kubernetes from deleting the PVCs together with the StatefulSet. A separate step deletes them.

    Raises ProviderError if the controller does not release the PVCs in time. Nothing is deleted in that case.
    """
    policy = "persistentVolumeClaimRetentionPolicy"
    uid = stateful_set["metadata"]["uid"]
    if (stateful_set["spec"].get(policy) or {}).get("whenDeleted") != "Delete":
        return
    api.patch(path_of(manifests.stateful_set()), {"spec": {policy: {"whenDeleted": "Retain"}}})
    bound = []
    for _ in attempts(PVC_RELEASE_TIMEOUT, OBJECT_POLL_INTERVAL):
        owners = {pvc["name"]: pvc.get("ownerReferences") or () for pvc in pvcs_of(api, manifests)}
        if not (bound := [name for name in owners if any(owner["uid"] == uid for owner in owners[name])]):
            return
    text = f"PVC {', '.join(bound)} would still be deleted with the StatefulSet"
    raise ProviderError(text, "try again once its pods are ready")


DELETE_TIMEOUT = 300.0
"""Timeout in seconds for the pods of a deleted StatefulSet to disappear. Allows for the grace period and a
busy kubelet.
"""
MARK = "etcdtui/bring-up"
UNFINISHED = "unfinished"
"""Key and value of the annotation that marks objects of an unfinished bootstrap."""


@dataclass(frozen=True, slots=True)
class Installation:
    """Applies and deletes the Kubernetes objects of one cluster. All methods can raise ProviderError."""

    api: Api
    manifests: Manifests
    store: PkiStore
    profile: str
    """Profile name, used in hints."""

    # -- bootstrap -----------------------------------------------------------------------------

    def check(self) -> str:
        """Run the preflight checks and validate all objects with a server-side dry run."""
        made = self.manifests
        summary = f"StatefulSet {made.namespace}/{made.name} exists: only missing parts will be applied"
        if self.api.find(path_of(made.stateful_set())) is None:
            result = preflight.preflight_cluster(self.api, made)
            if result.wrong:
                raise ProviderError("; ".join(result.wrong))
            summary = "; ".join((result.summary, *(f"advice: {text}" for text in result.advice)))
        self._dry_run(self.objects())
        return summary

    def finalize(self) -> str:
        """Set `initial-cluster-state: existing` in the config files and remove the bootstrap annotations."""
        result = self.apply([self._config_map(bootstrapped=True)])
        for paths in CREATED.values():
            for path in paths(self.manifests):
                existing = self.api.find(path)
                if existing is not None and _is_marked(existing):
                    self.api.patch(path, {"metadata": {"annotations": with_format({MARK: None})}})
        return result

    def objects(self) -> list[Json]:
        """Return all objects except the Secrets, with the StatefulSet last."""
        return [*self.small_objects(), self._config_map(bootstrapped=False), self.manifests.stateful_set()]

    def small_objects(self) -> list[Json]:
        return [o for o in self.manifests.all() if o["kind"] not in ("StatefulSet", "ConfigMap")]

    def _config_map(self, *, bootstrapped: bool) -> Json:
        """Return the ConfigMap. A config file that is already marked as bootstrapped keeps that mark.

        Each new bootstrap gets a unique cluster token.
        """
        desired = self.manifests.config_map(bootstrapped=bootstrapped)
        existing = (self.api.find(path_of(desired)) or {}).get("data") or {}
        if not bootstrapped:
            desired = _with_token(self.manifests, existing).config_map(bootstrapped=False)
        after = self.manifests.config_map(bootstrapped=True)["data"]
        check_unchanged(existing, after)
        desired["data"] = {
            key: after[key] if is_bootstrapped(load_or_empty(existing.get(key, ""))) else text
            for key, text in desired["data"].items()
        }
        return desired

    def _dry_run(self, objects: Iterable[Json]) -> None:
        """Validate all objects with a server-side dry run.

        Raises ProviderError listing every rejected object.
        """
        problems = []
        hints = []
        for manifest in objects:
            try:
                existing = self.api.find(path_of(manifest))
                if foreign := _foreign_labels(manifest, existing or {}):
                    labels = f"selects pods with {', '.join(foreign)}, which the new pods lack"
                    problems.append(f"{_name(manifest)}: it belongs to another application and {labels}")
                    hints.append("delete it, or choose another name for the StatefulSet in the profile")
                    continue
                self.api.apply(path_of(manifest), _with_mark(manifest, existing), MANAGER, dry_run=True)
            except ApiError as error:
                if error.status == 400 and "dry run" in error.message:  # text of Kubernetes
                    # A webhook that does not support dry runs.
                    continue
                refusal = explain_apply_error(manifest, error, self.profile, self.api.access.kubectl)
                problems.append(refusal.message)
                hints.append(refusal.hint)
                if error.status not in (403, 409, 422):
                    break
        if problems:
            hint = "; ".join(dict.fromkeys(filter(None, hints)))
            raise ProviderError(f"nothing was applied: {'; '.join(problems)}", hint)

    def apply(self, objects: Sequence[Json]) -> str:
        """Validate all objects, apply them in order, and return a summary."""
        self._dry_run(objects)
        applied: list[str] = []
        for manifest in objects:
            existing = self.api.find(path_of(manifest))
            before = ((existing or {}).get("metadata") or {}).get("resourceVersion")
            try:
                response = self.api.apply(path_of(manifest), _with_mark(manifest, existing), MANAGER)
            except ApiError as error:
                refusal = explain_apply_error(manifest, error, self.profile, self.api.access.kubectl)
                progress = f"; already applied: {'; '.join(applied)}" if applied else ""
                raise ProviderError(f"{refusal.message}{progress}", refusal.hint) from None
            after = response["metadata"]["resourceVersion"]
            outcome = "created" if before is None else "unchanged" if before == after else "changed"
            applied.append(f"{_name(manifest)} {outcome}")
        return "; ".join(applied)

    # -- undo ----------------------------------------------------------------------------------

    def undo(self, step: str) -> str:
        """Delete the objects that a step created, unless the bootstrap has finished in the meantime."""
        deleted = []
        for path in CREATED[step](self.manifests):
            existing = self.api.find(path)
            if existing is None or not _is_marked(existing):
                continue
            if step == "start":
                result = self.stop()
                return f"{result}; {self._remaining_pvcs()}" if self.manifests.plan.storage else result
            self.api.delete(path, existing["metadata"]["uid"])
            deleted.append(path)
        return f"deleted {_listed(deleted)}" if deleted else "no objects of an interrupted bootstrap exist"

    def _remaining_pvcs(self) -> str:
        made = self.manifests
        left = [
            f"data-{pod}" for pod in made.pods if self.api.find(_pvc_path(made, f"data-{pod}")) is not None
        ]
        if not left:
            return "no PVC is left"
        command = self.api.access.kubectl.line("delete", "pvc", *left, namespace=made.namespace)
        return f"PVCs kept; they block a new bootstrap. To delete them: {command}"

    # -- teardown ------------------------------------------------------------------------------

    def stop(self, uid: str = "") -> str:
        """Delete the StatefulSet and wait until it and its pods are gone.

        Args:
            uid: UID that the StatefulSet had when the step was planned. Empty if unknown.
        """
        made = self.manifests
        path = path_of(self.manifests.stateful_set())
        live = self.api.find(path)
        if live is None:
            return f"StatefulSet {made.namespace}/{made.name} does not exist"
        self._require_ours([live])
        if uid and live["metadata"]["uid"] != uid:
            raise _bootstrapped_again(made)
        release_pvcs(self.api, made, live)
        self.api.delete(path, live["metadata"]["uid"], propagationPolicy="Foreground")
        if not wait_until(lambda: self.api.find(path) is None, DELETE_TIMEOUT, OBJECT_POLL_INTERVAL):
            raise ProviderError(
                f"StatefulSet {made.name} still exists {DELETE_TIMEOUT:g} s after it was deleted"
            )
        return f"StatefulSet {made.namespace}/{made.name} and its pods are gone"

    def delete_objects(self) -> str:
        """Delete PodDisruptionBudget, Services, ConfigMap and generated Secrets."""
        self._require_no_set()
        paths = (*_object_paths(self.manifests), *_secret_paths(self.manifests))
        existing = {path: live for path in paths if (live := self.api.find(path)) is not None}
        self._require_ours(existing.values())
        for path, live in existing.items():
            self.api.delete(path, live["metadata"]["uid"])
        return f"deleted {_listed(existing)}" if existing else "nothing to delete"

    def delete_pvcs(self, planned: Mapping[str, str]) -> str:
        """Delete the PVCs that still have these UIDs, by name. The result also lists the other PVCs."""
        self._require_no_set()
        made = self.manifests
        existing = {meta["name"]: meta["uid"] for meta in pvcs_of(self.api, made)}
        ours = [name for name, uid in planned.items() if existing.get(name) == uid]
        for name in ours:
            self.api.delete(_pvc_path(made, name), planned[name])
        result = f"deleted {plural(len(ours), 'PVC')}" + (f": {', '.join(ours)}" if ours else "")
        if others := " ".join(sorted(set(existing) - set(ours))):
            result += f"; kept, as they may belong to another cluster: {others}"
        return result

    def _require_no_set(self) -> None:
        """Raise ProviderError if a new StatefulSet exists, because it uses the old one's objects."""
        if self.api.find(path_of(self.manifests.stateful_set())) is not None:
            raise _bootstrapped_again(self.manifests)

    def _require_ours(self, objects: Iterable[Json]) -> None:
        """Raise ProviderError if any object lacks the labels that our manifests set."""
        ours = {**self.manifests.labels, MANAGED_BY: MANAGER}
        others = []
        for live in objects:
            labels = live["metadata"].get("labels") or {}
            if mismatches := [
                f"{key}={labels.get(key, '')}" for key, value in ours.items() if labels.get(key) != value
            ]:
                name = f"{live.get('kind', 'object')} {live['metadata']['name']}"
                others.append(f"{name} ({sanitize(', '.join(mismatches), 200)})")
        if others:
            text = f"nothing was deleted; not created by this profile: {', '.join(others)}"
            raise ProviderError(text, "delete it with the tool that created it")


def with_running_image(api: Api, made: Manifests) -> Manifests:
    """Return manifests that keep the current image if the StatefulSet is already bootstrapped.

    The profile may specify a different image by now. Only an upgrade may change the image, one member and one
    version at a time.
    """
    existing = api.find(path_of(made.stateful_set()))
    if existing is None or _is_marked(existing):
        return made
    image = container_of(existing).get("image")
    return replace(made, plan=replace(made.plan, image=image)) if image else made


def _bootstrapped_again(made: Manifests) -> ProviderError:
    text = f"{made.namespace}/{made.name} was bootstrapped again since this was planned"
    return ProviderError(
        text, "dismiss the old plan, and start a new teardown for the new cluster", final=True
    )


def _with_token(manifests: Manifests, existing: Mapping[str, str]) -> Manifests:
    """Return manifests with a unique cluster token. A resumed bootstrap reuses the token in its config files.

    etcd ignores the token once the cluster exists, so the final files match the output of `render`.
    """
    if manifests.plan.token:
        return manifests
    planned = token_of(manifests.plan, manifests.cluster)
    tokens = (str(load_or_empty(text).get("initial-cluster-token")) for text in existing.values())
    previous = next((token for token in tokens if is_token_of(token, planned)), "")
    token = previous or unique_token(planned, secrets.randbits(32))
    return replace(manifests, plan=replace(manifests.plan, token=token))


def _apply_requests(*manifests: Json) -> tuple[str, ...]:
    """Return the server-side applies of `Installation.apply`, which adds the bootstrap annotation."""
    return lines_of(*(ApiRequest("PATCH", path_of(manifest), manifest) for manifest in manifests))


def _pvc_path(made: Manifests, name: str) -> str:
    return f"/api/v1/namespaces/{made.namespace}/persistentvolumeclaims/{name}"


def _listed(paths: Iterable[str]) -> str:
    """Name objects as kubectl does, such as ``services/etcd``."""
    return ", ".join("/".join(path.split("/")[-2:]) for path in paths)


def _object_paths(made: Manifests) -> tuple[str, ...]:
    return tuple(path_of(manifest) for manifest in made.all()[:-1])


def _secret_paths(made: Manifests) -> tuple[str, ...]:
    core = f"/api/v1/namespaces/{made.namespace}/secrets"
    kinds = ("server", "peer", "client") if made.plan.tls is Tls.GENERATED else ()
    return tuple(f"{core}/{made.name}-{kind}" for kind in kinds)


CREATED: dict[str, Callable[[Manifests], tuple[str, ...]]] = {
    "secrets": _secret_paths,
    "objects": _object_paths,
    "start": lambda made: (path_of(made.stateful_set()),),
}
"""Maps each step to the API paths of the objects that it creates, in the order in which undo deletes them."""


def _with_mark(manifest: Json, existing: Json | None) -> Json:
    """Add the bootstrap annotation to a manifest, unless the object existed before this bootstrap."""
    if existing is not None and not _is_marked(existing):
        return manifest
    return {**manifest, "metadata": {**manifest["metadata"], "annotations": with_format({MARK: UNFINISHED})}}


def _is_marked(existing: Json) -> bool:
    return read_annotations(existing).get(MARK) == UNFINISHED


_PATHS = {
    "PodDisruptionBudget": "/apis/policy/v1/namespaces/{namespace}/poddisruptionbudgets/{name}",
    "Service": "/api/v1/namespaces/{namespace}/services/{name}",
    "ConfigMap": "/api/v1/namespaces/{namespace}/configmaps/{name}",
    "Secret": "/api/v1/namespaces/{namespace}/secrets/{name}",
    "StatefulSet": "/apis/apps/v1/namespaces/{namespace}/statefulsets/{name}",
}
_FORCEABLE_KINDS = ("PodDisruptionBudget", "Service")
"""Kinds that are safe to apply with --force-conflicts. Forcing the replica count or config files could lose
members.
"""


def path_of(manifest: Json) -> str:
    meta = manifest["metadata"]
    return _PATHS[manifest["kind"]].format(namespace=meta["namespace"], name=meta["name"])


def _foreign_labels(manifest: Json, existing: Json) -> list[str]:
    """Return the selector labels that only the existing object has.

    Server-side apply would not remove them.
    """
    if manifest["kind"] not in _FORCEABLE_KINDS:
        return []
    ours = _selector_terms(manifest)
    theirs = _selector_terms(existing)
    return [sanitize(word, 120) for key, word in theirs.items() if key not in ours]


def _selector_terms(manifest: Json) -> dict[str, str]:
    """Return the pod selector of a Service or PodDisruptionBudget as printable terms."""
    selector = (manifest.get("spec") or {}).get("selector") or {}
    labels = selector if manifest.get("kind") == "Service" else selector.get("matchLabels") or {}
    rules = selector.get("matchExpressions") or () if labels is not selector else ()
    expressions = (f"{rule['key']} {rule['operator']}" for rule in rules)
    return {key: f"{key}={value}" for key, value in labels.items()} | {word: word for word in expressions}


def _name(manifest: Json) -> str:
    return f"{manifest['kind']} {manifest['metadata']['name']}"


def explain_apply_error(manifest: Json, error: ApiError, profile: str, kubectl: Kubectl) -> ProviderError:
    """Build the error for a rejected apply. For a conflict, list the fields and their field managers."""
    if error.status != 409 or not error.causes:
        return ProviderError(f"{_name(manifest)}: {error.message}", error.hint)
    owners: dict[str, list[str]] = {}
    for field, message in error.causes:
        match = re.search(r'conflict with "([^"]*)"', message)
        owners.setdefault(sanitize(match[1], 60) if match else "another field manager", []).append(
            sanitize(field, 120)
        )
    conflicts = "; ".join(f"{_format_fields(fields)}, managed by {owner}" for owner, fields in owners.items())
    text = f"{_name(manifest)}: this would change {conflicts}"
    if set(owners) == {MANAGER}:
        return ProviderError(
            text, "etcdtui changed this in a scale, upgrade or restore: set the same in the profile"
        )
    hint = "set the same value in the profile, or change it with the tool that manages it"
    if manifest["kind"] in _FORCEABLE_KINDS:
        hint += (
            f"; to take it over: etcdtui render {profile} "
            f"--only {_name(manifest).replace(' ', '/').lower()} | "
            f"{kubectl.line()} apply --server-side --field-manager={MANAGER} --force-conflicts -f -"
        )
    return ProviderError(text, hint)


def _format_fields(fields: Sequence[str]) -> str:
    return ", ".join(fields[:3]) + (f" and {len(fields) - 3} more" if len(fields) > 3 else "")


# -- the steps ---------------------------------------------------------------------------------


_TITLES = {
    "check": "check the Kubernetes cluster",
    "secrets": "create certificates",
    "objects": "apply PodDisruptionBudget, Services and ConfigMap",
    "start": "apply the StatefulSet",
    "settle": "prevent members from bootstrapping a second cluster",
    "undo secrets": "delete the Secrets",
    "undo objects": "delete PodDisruptionBudget, Services and ConfigMap",
    "undo start": "delete the StatefulSet and wait for its pods to terminate",
    "stop": "delete the StatefulSet and wait for its pods to terminate",
    "files away": "delete the objects that the bootstrap created",
    "data delete": "delete the PVCs",
}
"""By the step name that stored plans use."""
_UID_SEPARATOR = " of "
"""Separates a teardown step's name from the UIDs that it deletes, because object names can be reused."""


def bootstrap_steps(installation: Installation) -> tuple[BootstrapStep, ...]:
    """Return the steps of a bootstrap, each with its undo step. Raises ProviderError."""
    secrets = ("secrets",) if installation.manifests.plan.tls is Tls.GENERATED else ()
    return tuple(_step(installation, name) for name in ("check", *secrets, "objects", "start", "settle"))


def teardown_steps(installation: Installation, *, delete: bool) -> Iterator[BootstrapStep]:
    """Yield the steps of a teardown. With `delete`, also delete the PVCs. Raises ProviderError."""
    api = installation.api
    made = installation.manifests
    stateful_set = (api.find(path_of(made.stateful_set())) or {}).get("metadata") or {}
    yield _step(installation, f"stop{_UID_SEPARATOR}{stateful_set.get('uid', '')}")
    yield _step(installation, "files away")
    if delete and made.plan.storage:
        # Without a StatefulSet, only the label shows which PVCs it has created.
        since = stateful_set.get("creationTimestamp", "")
        ours = {
            name: claim
            for name, claim in _claims_of(api, made).items()
            if (claim["metadata"].get("labels") or {}).get(MANAGED_BY) == MANAGER
            or (since and claim["metadata"]["creationTimestamp"] >= since)
        }
        uids = ",".join(f"{name}={claim['metadata']['uid']}" for name, claim in ours.items())
        step = _step(installation, f"data delete{_UID_SEPARATOR}{uids}")
        yield replace(step, data_notes=reclaim_notes(api, ours.values()))


def _step(installation: Installation, step: str) -> BootstrapStep:
    name = step.partition(_UID_SEPARATOR)[0]
    return BootstrapStep(
        step,
        _TITLES[name],
        plan_step(installation, step),
        read_only=name == "check",
        starts=name == "start",
        ends=name in ("stop", "undo start"),
        undo=_step(installation, f"undo {name}") if name in CREATED else None,
        final=name == "settle",
    )


def plan_step(installation: Installation, step: str) -> Operation:
    """See `Bootstrappable.plan_step`."""
    made, (name, _, uids) = installation.manifests, step.partition(_UID_SEPARATOR)
    match name:
        case "check":
            summary = "namespace, StorageClass, nodes, earlier PVCs; a server-side dry run of all objects"
            return Operation(summary, installation.check)
        case "secrets":
            # The requests contain private keys, so they are not shown.
            summary = f"{installation.store.describe()}; apply {_listed(_secret_paths(made))}"
            return Operation(summary, lambda: installation.apply(tls_secrets(made, installation.store)))
        case "objects":
            summary = f"apply {_listed(_object_paths(made))}; the ConfigMap gets the cluster token"
            requests = _apply_requests(*installation.small_objects())
            return Operation(summary, lambda: installation.apply(installation.objects()[:-1]), requests)
        case "start":
            plan = made.plan
            manifest = made.stateful_set()
            summary = f"apply {_listed([path_of(manifest)])} with {plan.members} replicas of {plan.image}"
            return Operation(summary, lambda: installation.apply([manifest]), _apply_requests(manifest))
        case "settle":
            manifest = made.config_map(bootstrapped=True)
            summary = f"set initial-cluster-state to existing in {_listed([path_of(manifest)])}"
            summary += f"; remove the annotations {MARK}"
            return Operation(summary, installation.finalize, _apply_requests(manifest))
        case "undo secrets" | "undo objects" | "undo start":
            undone = name.removeprefix("undo ")
            kept = "; PVCs and their data are kept" if undone == "start" and made.plan.storage else ""
            remark = f"; only with annotation {MARK}: {UNFINISHED}{kept}"
            return _deletion(CREATED[undone](made), partial(installation.undo, undone), remark)
        case "stop":
            return _deletion(CREATED["start"](made), partial(installation.stop, uids))
        case "files away":
            return _deletion((*_object_paths(made), *_secret_paths(made)), installation.delete_objects)
        case "data delete":
            pvcs = dict(pair.split("=", 1) for pair in uids.split(",") if pair)
            paths = [_pvc_path(made, pvc) for pvc in pvcs]
            return _deletion(paths, partial(installation.delete_pvcs, pvcs), ", by UID")
    raise ProviderError(f"{installation.profile}: unknown bootstrap step: {sanitize(step, 80)}")


def _deletion(paths: Sequence[str], perform: Callable[[], str], remark: str = "") -> Operation:
    summary = f"delete {_listed(paths) or 'nothing'}{remark}"
    return Operation(summary, perform, lines_of(*(ApiRequest("DELETE", path) for path in paths)))
