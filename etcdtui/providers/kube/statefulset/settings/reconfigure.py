"""Changes Secrets, ConfigMaps and the etcd container of a StatefulSet, with a backup in the same object.

A path is ``secret/NAME/KEY``, ``configmap/NAME/KEY`` or ``statefulset/NAME/container``. One patch writes the
new content and its backup, so neither can exist without the other. The backup of a Secret is another key,
because annotations are shown by ``kubectl describe``. Other backups are an annotation.
"""

import base64
import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import Any

from etcdtui.errors import NodeError
from etcdtui.model.formats import read_annotations, with_format
from etcdtui.model.leftovers import BACKED_UP
from etcdtui.model.notes import Note, effect
from etcdtui.model.settings.arguments import changed_flags, parse_flags
from etcdtui.model.settings.config_file import changed_file, load_or_empty
from etcdtui.model.settings.scripts import changed_script, script_values
from etcdtui.model.settings.setting import Changes, Setting, variable_of
from etcdtui.model.settings.values import file_values
from etcdtui.providers.certs.issue import sign_with
from etcdtui.providers.kube.connection.api import ApiRequest
from etcdtui.providers.kube.connection.permissions import RbacPermission
from etcdtui.providers.kube.statefulset.observe.resources import (
    POD,
    Json,
    command_name_of,
    command_of,
    container_of,
)
from etcdtui.providers.kube.statefulset.pods.joining import config_maps_of
from etcdtui.providers.kube.statefulset.pods.update_strategy import with_on_delete
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.kube.statefulset.settings.node_config import read_config, read_launch
from etcdtui.providers.kube.statefulset.settings.trial_start import try_settings
from etcdtui.providers.settings.node_files import FileEdit, require_reviewed

Contents = Mapping[str, str | None]
"""Text by path or key, in base64 for a Secret. None is a key that does not exist."""
_SET = "statefulset"
_CONTAINER_FIELDS = ("command", "args", "env")


class Reconfiguration:
    """Changes the files and settings of one StatefulSet."""

    def __init__(self, client: KubeProviderBase) -> None:
        self._client = client

    # -- HasNodeFiles ----------------------------------------------------------------------

    def read_file(self, node: str, path: str) -> bytes | None:
        del node
        kind, name, key = path.split("/", 2)
        text = _contents(kind, self._client.reader().api.find(self._url(kind, name)) or {}).get(key)
        return _decoded(kind, text)

    def read_backup(self, node: str, path: str, backup_id: str) -> bytes | None:
        del node
        kind, name, key = path.split("/", 2)
        data = self._client.reader().api.find(self._url(kind, name))
        return _decoded(kind, _backup(kind, data, backup_id).get(key)) if data else None

    def check_files(self, node: str, paths: Sequence[str]) -> None:
        for kind, name in _by_object(dict.fromkeys(paths)):
            group = "apps" if kind == _SET else ""
            self._client.require_permissions(
                RbacPermission("patch", group, f"{kind}s", f"change {kind} {name}")
            )
            data = self._client.reader().api.find(self._url(kind, name))
            if data is None or data.get("immutable"):
                raise NodeError(f"{node}: {kind} {name} {'is immutable' if data else 'does not exist'}")
            read_annotations(data)  # refuses a newer format
            self._client.require_allowed(ApiRequest("PATCH", self._url(kind, name), {"metadata": {}}))

    def replace_files(self, node: str, files: Mapping[str, bytes], backup_id: str) -> str:
        del node
        texts = {
            path: (base64.b64encode(content) if path.startswith("secret/") else content).decode()
            for path, content in files.items()
        }
        return self._write(texts, backup_id)

    def _write(self, contents: Contents, backup_id: str) -> str:
        def with_backup(new: Contents, old: Contents, backup: Contents) -> tuple[Contents, Contents]:
            return new, {**{key: old.get(key) for key in new}, **backup}

        self._patch(contents, backup_id, with_backup)
        return f"wrote {', '.join(contents)} (backup: before-{backup_id})" if contents else "nothing to write"

    def restore_files(self, node: str, paths: Sequence[str], backup_id: str) -> str:
        del node

        def from_backup(keys: Contents, _old: Contents, backup: Contents) -> tuple[Contents, Contents]:
            restored = {key: text for key, text in backup.items() if key in keys}
            return restored, {key: text for key, text in backup.items() if key not in keys}

        self._patch(dict.fromkeys(paths), backup_id, from_backup)
        return f"restored {', '.join(paths)}"

    def _patch(
        self,
        contents: Contents,
        backup_id: str,
        change: Callable[[Contents, Contents, Contents], tuple[Contents, Contents]],
    ) -> None:
        """Patch each object with the contents and the backup that `change` derives from the current ones."""

        def patch_for(kind: str, given: Contents, data: Json) -> Json:
            new, backup = change(given, _contents(kind, data), _backup(kind, data, backup_id))
            return _body(kind, data, new, backup, backup_id)

        for (kind, name), given in _by_object(contents).items():
            self._client.update_object(self._url(kind, name), partial(patch_for, kind, given))

    def _url(self, kind: str, name: str) -> str:
        reader = self._client.reader()
        return reader.set_path if kind == _SET else f"{reader.core}/{kind}s/{name}"

    # -- settings --------------------------------------------------------------------------

    def preview_settings(self, node: str, changes: Changes) -> tuple[FileEdit, ...]:
        edits = self._edits(node, changes)
        self.check_files(node, list(edits))
        return tuple(
            FileEdit(path, _shown(path, old), _shown(path, new)) for path, (old, new) in edits.items()
        )

    def apply_settings(self, node: str, changes: Changes, paths: Sequence[str], backup_id: str) -> str:
        edits = self._edits(node, changes)
        require_reviewed(node, [FileEdit(path, "", "") for path in edits], paths)
        return self._write({path: new for path, (_, new) in edits.items()}, backup_id)

    revert_settings = restore_files

    def sign_with(self, node: str, key_path: str, data: bytes) -> bytes:
        return sign_with(self.read_file(node, key_path) or b"", data)

    def node_settings(self, node: str) -> tuple[Setting, ...]:
        return read_launch(self._client, node).declared()

    def try_settings(self, node: str, changes: Changes) -> str:
        return try_settings(self._client, node, changes)

    def running_settings(self, node: str) -> Mapping[str, str] | None:
        """Return the settings in the pod's own spec, and in the ConfigMaps that it names."""
        if node not in self._client.refresh().pods:
            return None
        settings = read_config(self._client, node, is_static=True).settings
        return {name: setting.value for name, setting in settings.values.items()}

    def settings_remarks(self, node: str, edits: Sequence[FileEdit]) -> tuple[Note, ...]:
        del node
        etcd = self._client.state().etcd
        notes = []
        if not etcd.on_delete and any(edit.path.startswith(_SET) for edit in edits):
            notes.append(
                effect("updateStrategy is OnDelete during the plan: a RollingUpdate ignores etcd's health")
            )
        return tuple(notes)

    def _edits(self, node: str, changes: Changes) -> dict[str, tuple[str | None, str | None]]:
        """Return the old and the new content of each path that has to change."""
        reader = self._client.reader()
        etcd = self._client.state().etcd
        data = reader.api.get(reader.set_path)
        container = container_of(data)
        sources = [source.get("configMapRef", {}).get("name") for source in container.get("envFrom") or ()]
        old: dict[str, str | None] = {f"{_SET}/{reader.name}/container": _contents(_SET, data)["container"]}
        for name in dict.fromkeys((*config_maps_of(data), *filter(None, sources))):
            entries = _contents("configmap", reader.api.find(self._url("configmap", name)) or {})
            old |= {f"configmap/{name}/{key}": text for key, text in entries.items()}
        new = dict(old)
        if etcd.config_map:
            path = f"configmap/{etcd.config_map}/{etcd.config_file.replace(POD, node)}"
            try:
                if not (text := old.get(path)):
                    raise ValueError("missing or empty")
                new[path] = changed_file(text, file_values(changes, load_or_empty(text)))
            except ValueError as error:
                raise NodeError(f"{node}: {path}: {error}", "fix the file") from None
        elif "config-file" in json.dumps([container, old]).lower().replace("_", "-"):
            raise NodeError(f"{node}: cannot tell which configuration file etcd reads", "edit it manually")
        else:
            path = next(iter(old))
            fields = json.loads(old[path] or "")
            # Other mounted ConfigMaps may configure a sidecar, with settings of the same names.
            source_texts = {
                key: text for key, text in old.items() if key.split("/")[1] in (*sources, *etcd.script_maps)
            }
            for name, value in changes.items():
                _change(fields, source_texts, name, value, is_direct=command_name_of(container) == "etcd")
            new |= {**source_texts, path: json.dumps(fields)}
        return {path: (old[path], text) for path, text in new.items() if text != old[path]}


def _change(
    fields: dict[str, Any], files: dict[str, str | None], name: str, value: str | None, *, is_direct: bool
) -> None:
    """Change one setting wherever it is set: flags, scripts, variables or ConfigMaps. Otherwise add it."""
    words = [*fields["command"], *fields["args"]]
    uses_flags = (
        len(words) > 1 if is_direct else not fields["command"] and bool(words) and words[0][:1] == "-"
    )
    is_set = False
    for key in ("command", "args"):
        if uses_flags and name in parse_flags(["", *fields[key]]):
            fields[key], is_set = changed_flags(["", *fields[key]], {name: value})[1:], True
        elif any(script_values(word, name) for word in fields[key]):
            fields[key], is_set = [changed_script(word, name, value) for word in fields[key]], True
    if any(entry["name"] == variable_of(name) for entry in fields["env"]):
        changed = [{"name": variable_of(name), "value": value}] if value is not None else []
        entries = (changed if entry["name"] == variable_of(name) else [entry] for entry in fields["env"])
        fields["env"], is_set = [entry for group in entries for entry in group], True
    for path, text in files.items():
        if path.endswith(f"/{variable_of(name)}"):
            files[path], is_set = value, True
        elif not is_direct and path.startswith("configmap/") and text and script_values(text, name):
            files[path], is_set = changed_script(text, name, value), True
    if not is_set and value is not None:
        if uses_flags:
            fields["args" if fields["args"] else "command"].append(f"--{name}={value}")
        else:
            fields["env"].append({"name": variable_of(name), "value": value})


def _shown(path: str, text: str | None) -> str:
    """Return content as lines for a diff."""
    if not path.startswith(_SET) or text is None:
        return text or ""
    fields = json.loads(text)
    variables = (f"{entry['name']}={entry.get('value', '(valueFrom)')}" for entry in fields["env"])
    return "\n".join((*command_of(fields), *variables))


def _decoded(kind: str, text: str | None) -> bytes | None:
    if text is None:
        return None
    return base64.b64decode(text) if kind == "secret" else text.encode()


def _by_object(contents: Contents) -> dict[tuple[str, str], dict[str, str | None]]:
    objects: dict[tuple[str, str], dict[str, str | None]] = {}
    for path, text in contents.items():
        kind, name, key = path.split("/", 2)
        objects.setdefault((kind, name), {})[key] = text
    return objects


def _contents(kind: str, data: Json) -> dict[str, str]:
    if kind != _SET:
        return data.get("data") or {}
    return {"container": json.dumps({key: container_of(data).get(key) or [] for key in _CONTAINER_FIELDS})}


def _backup(kind: str, data: Json, backup_id: str) -> Contents:
    if kind != "secret":
        return dict(json.loads(read_annotations(data).get(f"etcdtui/before-{backup_id}", "{}")))
    suffix = f".before-{backup_id}"
    entries = _contents(kind, data).items()
    return {key.removesuffix(suffix): text or None for key, text in entries if key.endswith(suffix)}


def _body(kind: str, data: Json, new: Contents, backup: Contents, backup_id: str) -> Json:
    """Return a merge patch that writes the new contents and their backup."""
    if kind == "secret":
        keys: Iterable[str] = sorted({*_backup(kind, data, backup_id), *backup})
        copies = {f"{key}.before-{backup_id}": (backup[key] or "") if key in backup else None for key in keys}
        made = " ".join(f"{key}.before-{backup_id}" for key in sorted(backup)) or None
        return {"metadata": {"annotations": {BACKED_UP + backup_id: made}}, "data": {**new, **copies}}
    saved = json.dumps(backup) if backup else None
    body = {"metadata": {"annotations": with_format({f"etcdtui/before-{backup_id}": saved})}}
    if kind != _SET:
        return {**body, "data": dict(new)}
    if text := new.get("container"):
        etcd_container = container_of(data)
        pod = data["spec"]["template"]["spec"]
        containers = [
            {**etcd_container, **json.loads(text)} if entry == etcd_container else entry
            for entry in pod["containers"]
        ]
        return with_on_delete(data, {**body, "spec": {"template": {"spec": {"containers": containers}}}})
    return body
