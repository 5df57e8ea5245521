"""Finds the Secret from which the pods take etcd's root password, and reads passwords from Secrets."""

import base64
from collections.abc import Iterator

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection.api import ApiForbidden
from etcdtui.providers.kube.statefulset.observe.reader import StatefulSetReader
from etcdtui.providers.kube.statefulset.observe.resources import Json, container_of, environment, sources_at
from etcdtui.user_files import first_line

VARIABLE = "ETCD_ROOT_PASSWORD"
_USUAL_KEYS = ("etcd-root-password", VARIABLE, "password")


def may_have_root_password(container: Json) -> bool:
    """Return whether `find_root_password` is worth its requests."""
    has_variable = any(entry["name"].startswith(VARIABLE) for entry in container.get("env") or ())
    return has_variable or any("secretRef" in source for source in container.get("envFrom") or ())


def find_root_password(reader: StatefulSetReader) -> str:
    """Return ``NAME/KEY`` of the root password, or an empty string if no readable Secret has it."""
    for name, key in root_password_sources(reader.api.get(reader.set_path)):
        with suppress(ApiForbidden):
            if key in ((reader.api.find(f"{reader.core}/secrets/{name}") or {}).get("data") or {}):
                return f"{name}/{key}"
    return ""


def root_password_sources(statefulset: Json) -> Iterator[tuple[str, str]]:
    """Yield the Secrets and keys that may hold the root password, in order of precedence."""
    container = container_of(statefulset)
    if path := environment(container).get(f"{VARIABLE}_FILE"):
        for source, key in sources_at(statefulset, path):
            if source.startswith("secret/"):
                yield source.removeprefix("secret/"), key
    for entry in reversed(container.get("env") or ()):
        if entry["name"] == VARIABLE:
            if reference := (entry.get("valueFrom") or {}).get("secretKeyRef"):
                yield reference["name"], reference["key"]
            return
    for entry in reversed(container.get("envFrom") or ()):
        if "secretRef" in entry and VARIABLE.startswith(prefix := entry.get("prefix", "")):
            yield entry["secretRef"]["name"], VARIABLE.removeprefix(prefix)


def read_password(reader: StatefulSetReader, reference: str) -> str:
    """Return the password in the Secret ``NAME`` or ``NAME/KEY``. Raises ProviderError."""
    name, _, key = reference.partition("/")
    where = f"Secret {reader.namespace}/{name}"
    hint = "set --password-secret or password_secret to NAME/KEY"
    if (secret := reader.api.find(f"{reader.core}/secrets/{name}")) is None:
        raise ProviderError(f"{where} does not exist", hint)
    data = secret.get("data") or {}
    key = key or next((usual for usual in (data if len(data) == 1 else _USUAL_KEYS) if usual in data), "")
    if not (password := first_line(base64.b64decode(data.get(key) or ""))):
        keys = sanitize(", ".join(data), 200) or "none"
        raise ProviderError(f"{where} has no password in {key or 'the usual keys'} (its keys: {keys})", hint)
    return password
