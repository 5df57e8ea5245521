"""Steps to bootstrap a cluster in Kubernetes, undo the bootstrap, or tear the cluster down.

Objects that the bootstrap creates carry an annotation until the cluster is up, so that an undo can recognize
them. Objects that already existed, or were applied from git, do not have the annotation.
"""

from __future__ import annotations

import re
import secrets
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial

from etcdtui.errors import ProviderError
from etcdtui.model.bootstrap import Tls
from etcdtui.model.formats import read_annotations, with_format
from etcdtui.model.settings.config_file import load_or_empty
from etcdtui.model.settings.etcd_config import is_token_of, token_of, unique_token
from etcdtui.model.text import plural, sanitize
from etcdtui.polling import attempts, wait_until
from etcdtui.providers.bootstrap import BootstrapStep, check_unchanged, is_bootstrapped
from etcdtui.providers.certs.store import PkiStore
from etcdtui.providers.kube.bootstrap import preflight
from etcdtui.providers.kube.bootstrap.manifests import Manifests, tls_secrets
from etcdtui.providers.kube.connection.api import Api, ApiError, Json
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL, short_call
from etcdtui.providers.kube.statefulset.resources import MANAGED_BY, MANAGER, container_of

PVC_RELEASE_TIMEOUT = 30.0
"""Timeout in seconds for the controller to release the PVCs before their StatefulSet is deleted."""


def pvcs_of(api: Api, manifests: Manifests) -> list[Json]:
    """Return the metadata of all PVCs that are named after a pod of the StatefulSet, with any ordinal."""
    path, prefix = (
        f"/api/v1/namespaces/{manifests.namespace}/persistentvolumeclaims",
        f"data-{manifests.name}-",
    )
    claims = [claim["metadata"] for claim in api.get(path)["items"]]
    return [m for m in claims if m["name"].startswith(prefix) and m["name"].removeprefix(prefix).isdecimal()]


def own_pvcs(api: Api, manifests: Manifests, since: str) -> dict[str, str]:
    """Return a name-to-UID map of the PVCs that etcdtui's StatefulSet created.

    Args:
        since: creation time of the StatefulSet. If empty (no StatefulSet), PVCs are matched by label only.
    """
    return {
        meta["name"]: meta["uid"]
        for meta in pvcs_of(api, manifests)
        if (meta.get("labels") or {}).get(MANAGED_BY) == MANAGER
        or (since and meta["creationTimestamp"] >= since)
    }


def release_pvcs(api: Api, manifests: Manifests, stateful_set: Json, path: str) -> None:
    """Prevent Kubernetes from deleting the PVCs together with the StatefulSet. A separate step deletes them.

    Args:
        path: API path of the StatefulSet.

    Raises ProviderError if the controller does not release the PVCs in time. Nothing is deleted in that case.
    """
    policy, uid = "persistentVolumeClaimRetentionPolicy", stateful_set["metadata"]["uid"]
    if (stateful_set["spec"].get(policy) or {}).get("whenDeleted") != "Delete":
        return
    api.patch(path, {"spec": {policy: {"whenDeleted": "Retain"}}})
    for _ in attempts(PVC_RELEASE_TIMEOUT, OBJECT_POLL_INTERVAL):
        if not (bound := [m["name"] for m in pvcs_of(api, manifests) if uid in _owners(m)]):
            return
    text = f"PVC {', '.join(bound)} would still be deleted with the StatefulSet"
    raise ProviderError(text, "try again once its pods are ready")


def _owners(meta: Json) -> list[str]:
    return [owner["uid"] for owner in meta.get("ownerReferences") or ()]


DELETE_TIMEOUT = 300.0
"""Timeout in seconds for the pods of a deleted StatefulSet to disappear. Allows for the grace period and a
busy kubelet.
"""
MARK = "etcdtui/bring-up"
UNFINISHED = "unfinished"
"""Key and value of the annotation that marks objects of an unfinished bootstrap."""
UNDO = "undo "
"""Prefix of an undo step's name. The name of the step to undo follows it."""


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
        self._dry_run(self._objects())
        return summary

    def apply_secrets(self) -> str:
        return self._apply(tls_secrets(self.manifests, self.store))

    def apply_objects(self) -> str:
        """Apply all objects except the Secrets and the StatefulSet."""
        return self._apply(self._objects()[:-1])

    def apply_stateful_set(self) -> str:
        return self._apply([self.manifests.stateful_set()])

    def finalize(self) -> str:
        """Set `initial-cluster-state: existing` in the config files and remove the bootstrap annotations."""
        result = self._apply([self._config_map(bootstrapped=True)])
        for paths in CREATED.values():
            for path in paths(self.manifests):
                existing = self.api.find(path)
                if existing is not None and _is_marked(existing):
                    self.api.patch(path, {"metadata": {"annotations": with_format({MARK: None})}})
        return result

    def _objects(self) -> list[Json]:
        """Return all objects except the Secrets, with the StatefulSet last."""
        made = self.manifests
        small = [o for o in made.all() if o["kind"] not in ("StatefulSet", "ConfigMap")]
        return [*small, self._config_map(bootstrapped=False), made.stateful_set()]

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
        problems, hints = [], []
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
                if error.status == 400 and "dry run" in error.message:
                    # A webhook that does not support dry runs.
                    continue
                refusal = explain_apply_error(manifest, error, self.profile)
                problems.append(refusal.message)
                hints.append(refusal.hint)
                if error.status not in (403, 409, 422):
                    break
        if problems:
            hint = "; ".join(dict.fromkeys(filter(None, hints)))
            raise ProviderError(f"nothing was applied: {'; '.join(problems)}", hint)

    def _apply(self, objects: Sequence[Json]) -> str:
        """Validate all objects, apply them in order, and return a summary."""
        self._dry_run(objects)
        applied: list[str] = []
        for manifest in objects:
            existing = self.api.find(path_of(manifest))
            before = ((existing or {}).get("metadata") or {}).get("resourceVersion")
            try:
                response = self.api.apply(path_of(manifest), _with_mark(manifest, existing), MANAGER)
            except ApiError as error:
                refusal = explain_apply_error(manifest, error, self.profile)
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
            deleted.append("/".join(path.split("/")[-2:]))
        return f"deleted {', '.join(deleted)}" if deleted else "no objects of an interrupted bootstrap exist"

    def _remaining_pvcs(self) -> str:
        made = self.manifests
        path = f"/api/v1/namespaces/{made.namespace}/persistentvolumeclaims/data-"
        left = [f"data-{pod}" for pod in made.pods if self.api.find(f"{path}{pod}") is not None]
        if not left:
            return "no PVC is left"
        pvcs = " ".join(left)
        command = f"kubectl -n {made.namespace} delete pvc {pvcs}"
        return f"PVCs kept; they block a new bootstrap. To delete them with their data: {command}"

    # -- teardown ------------------------------------------------------------------------------

    def stop(self, uid: str = "") -> str:
        """Delete the StatefulSet and wait until it and its pods are gone.

        Args:
            uid: UID that the StatefulSet had when the step was planned. Empty if unknown.
        """
        made, path = self.manifests, path_of(self.manifests.stateful_set())
        live = self.api.find(path)
        if live is None:
            return f"StatefulSet {made.namespace}/{made.name} does not exist"
        self._require_ours([live])
        if uid and live["metadata"]["uid"] != uid:
            raise _bootstrapped_again(made)
        release_pvcs(self.api, made, live, path)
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
        deleted = ["/".join(path.split("/")[-2:]) for path in existing]
        return f"deleted {', '.join(deleted)}" if deleted else "nothing to delete"

    def delete_pvcs(self, uids: str = "") -> str:
        """Delete the planned PVCs. The returned summary also lists the PVCs that were kept.

        Args:
            uids: comma-separated ``NAME=UID`` pairs.
        """
        self._require_no_set()
        made = self.manifests
        path = f"/api/v1/namespaces/{made.namespace}/persistentvolumeclaims"
        planned = dict(pair.split("=", 1) for pair in uids.split(",") if pair)
        existing = {meta["name"]: meta["uid"] for meta in pvcs_of(self.api, made)}
        ours = [name for name, uid in planned.items() if existing.get(name) == uid]
        for name in ours:
            self.api.delete(f"{path}/{name}", planned[name])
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
    return Manifests(replace(made.plan, image=image), made.name, made.namespace) if image else made


def _bootstrapped_again(made: Manifests) -> ProviderError:
    text = f"{made.namespace}/{made.name} was bootstrapped again since this was planned"
    return ProviderError(text, "dismiss the old plan, and start a new teardown for the new cluster")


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
    return Manifests(replace(manifests.plan, token=token), manifests.name, manifests.namespace)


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
    ours, theirs = _selector_terms(manifest), _selector_terms(existing)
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


def explain_apply_error(manifest: Json, error: ApiError, profile: str) -> ProviderError:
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
            f"kubectl apply --server-side --field-manager={MANAGER} --force-conflicts -f -"
        )
    return ProviderError(text, hint)


def _format_fields(fields: Sequence[str], most: int = 3) -> str:
    more = f" and {len(fields) - most} more" if len(fields) > most else ""
    return ", ".join(fields[:most]) + more


# -- the steps ---------------------------------------------------------------------------------


def _calls(verb: str, made: Manifests, *of: str) -> str:
    """Describe one API call for each object that the given steps create."""
    return "; ".join(short_call(verb, path) for step in of for path in CREATED[step](made))


def bootstrap_steps(made: Manifests, authority: str) -> Iterator[BootstrapStep]:
    """Yield the steps of a bootstrap, each with its undo step.

    Args:
        authority: description of the CA that signs the generated certificates.
    """
    description = "namespace, StorageClass, nodes, earlier PVCs; APPLY of all objects with dryRun=All"
    yield BootstrapStep("check", "check the Kubernetes cluster", description, read_only=True)
    if made.plan.tls is Tls.GENERATED:
        call = f"{authority}; {_calls('APPLY', made, 'secrets')}"
        yield BootstrapStep("secrets", "create certificates", call, undo=_undo("secrets", made))
    title, call = "apply PodDisruptionBudget, Services and ConfigMap", _calls("APPLY", made, "objects")
    yield BootstrapStep("objects", title, call, undo=_undo("objects", made))
    call = f"{_calls('APPLY', made, 'start')} {made.plan.members} replicas, {made.plan.image}"
    yield BootstrapStep("start", "apply the StatefulSet", call, starts=True, undo=_undo("start", made))
    call = short_call("APPLY", path_of(made.config_map(bootstrapped=True)), "initial-cluster-state: existing")
    yield BootstrapStep("settle", "prevent members from bootstrapping a second cluster", call, final=True)


_UNDO_TITLES = {
    "secrets": "delete the Secrets",
    "objects": "delete PodDisruptionBudget, Services and ConfigMap",
    "start": "delete the StatefulSet and wait for its pods to terminate",
}


def _undo(step: str, made: Manifests) -> BootstrapStep:
    call, ends = f"{_calls('DELETE', made, step)}; only with annotation {MARK}: {UNFINISHED}", step == "start"
    kept = "; PVCs and their data are kept" if ends and made.plan.storage else ""
    return BootstrapStep(f"{UNDO}{step}", _UNDO_TITLES[step], call + kept, ends=ends)


UID_SEPARATOR = " of "
"""Separates a teardown step's name from the UIDs that it deletes. UIDs are needed because object names can be
reused.
"""


def teardown_steps(made: Manifests, api: Api, *, delete: bool) -> Iterator[BootstrapStep]:
    """Yield the steps of a teardown. With `delete`, also delete the PVCs. Raises ProviderError."""
    stateful_set = (api.find(path_of(made.stateful_set())) or {}).get("metadata") or {}
    uid = stateful_set.get("uid", "")
    title = "delete the StatefulSet and wait for its pods to terminate"
    yield BootstrapStep(f"stop{UID_SEPARATOR}{uid}", title, _calls("DELETE", made, "start"), ends=True)
    call = _calls("DELETE", made, "objects", "secrets")
    yield BootstrapStep("files away", "delete the objects that the bootstrap created", call)
    if delete and made.plan.storage:
        pvcs = own_pvcs(api, made, stateful_set.get("creationTimestamp", ""))
        call = f"DELETE persistentvolumeclaims {', '.join(pvcs) or 'none'}, by UID"
        step = f"data delete{UID_SEPARATOR}{','.join(f'{name}={pvc_uid}' for name, pvc_uid in pvcs.items())}"
        yield BootstrapStep(step, "delete the PVCs and their data", call)


RUN: dict[str, Callable[..., str]] = {
    "check": Installation.check,
    "secrets": Installation.apply_secrets,
    "objects": Installation.apply_objects,
    "start": Installation.apply_stateful_set,
    "settle": Installation.finalize,
    **{f"{UNDO}{step}": partial(Installation.undo, step=step) for step in CREATED},
    "stop": Installation.stop,
    "files away": Installation.delete_objects,
    "data delete": Installation.delete_pvcs,
}
"""Maps step names to methods. Any UIDs that follow the step name are passed as an argument."""
