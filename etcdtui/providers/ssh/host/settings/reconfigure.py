"""Changes etcd's settings on a host with a backup, and reads the settings of the running process."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace

from etcdtui.errors import CannotPlan, NodeError
from etcdtui.model.notes import Note, effect, warning
from etcdtui.model.settings.config_file import changed_file
from etcdtui.model.settings.effective import read_settings
from etcdtui.model.settings.environment import parse_environment_file
from etcdtui.model.settings.setting import Changes
from etcdtui.model.settings.values import file_values
from etcdtui.model.text import sanitize
from etcdtui.providers.settings.node_files import FileEdit, require_reviewed
from etcdtui.providers.ssh.host.detect import detection as detect
from etcdtui.providers.ssh.host.detect.probe import stopped_manifest
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import KUBESPRAY_ENVIRONMENT, Host
from etcdtui.providers.ssh.host.service.managers import manager_of, manager_type
from etcdtui.providers.ssh.host.settings import sources as settings
from etcdtui.providers.ssh.host.settings.changes import change_settings
from etcdtui.providers.ssh.host.settings.pod_probes import describe_moved_probes
from etcdtui.providers.ssh.host.settings.source import COMMAND_LINE, SettingsSource
from etcdtui.suggestions import KUBEADM_ADMIN, Command

_MANAGED = re.compile(r"^\s*[#;].*?\b(ansible|puppet|chef|salt(?:stack)?)\b", re.IGNORECASE | re.MULTILINE)


class Reconfiguration:
    def __init__(self, files: Files) -> None:
        self._files = files
        self._host = files.host

    def preview(self, changes: Changes) -> tuple[FileEdit, ...]:
        """Return the edits for a change. Raises NodeError or CannotPlan if they cannot be made."""
        edits = _edits(self._host, settings.read(self._host), changes)
        if paths := [edit.path for edit in edits if edit.path != COMMAND_LINE]:
            self._files.check([_real_path(self._host, path) for path in paths] + paths)
        return edits

    def apply(self, changes: Changes, paths: Sequence[str], backup_id: str) -> str:
        """See `Settings.apply_settings`."""
        source = settings.read(self._host)
        edits = _edits(self._host, source, changes)
        require_reviewed(self._host.name, edits, paths)
        if any(edit.needs_stop for edit in edits):
            self._host.require_stopped("reconfigured")
        if edits and edits[0].path == COMMAND_LINE:
            if not self._host.kept(f"before-{backup_id}"):
                self._host.record()
                self._host.keep(f"before-{backup_id}", self._host.kept())
            change_settings(self._files, source, changes)
            return "saved the new command line"
        result = self._files.replace(
            {_real_path(self._host, edit.path): edit.after.encode() for edit in edits}, backup_id
        )
        self._reload()
        return result

    def revert(self, paths: Sequence[str], backup_id: str) -> str:
        """See `Settings.revert_settings`."""
        if COMMAND_LINE not in paths:
            result = self._files.restore([_real_path(self._host, path) for path in paths], backup_id)
            self._reload()
            return result
        if record := self._host.kept(f"before-{backup_id}"):
            self._host.keep("", record)
            self._host.refresh(
                replace(self._host.etcd, argv=tuple(record["argv"]), env=record.get("env", {}))
            )
        return "restored the command line"

    def _reload(self) -> None:
        manager_of(self._host).reload()
        self._host.refresh(self._host.etcd)

    def running(self) -> Mapping[str, str] | None:
        """Return the settings from the command line and environment of etcd, and from the file they name."""
        process = detect.running_process(self._host.probe(full=True), self._host.configured, self._host.etcd)
        # The environment of another account's process is only visible to root, as is its working directory.
        if process is None or not process.cwd:
            return None
        return read_settings(process.argv, process.env, self._host.text, process.cwd)

    def resolve(self, name: str) -> tuple[str, ...]:
        """Return the IP addresses of a DNS name, as the host resolves it."""
        lines = self._host.shell.run(["getent", "ahosts", name]).text.splitlines()
        return tuple(dict.fromkeys(line.split()[0] for line in lines if line.strip()))


def _edits(host: Host, source: SettingsSource, changes: Changes) -> tuple[FileEdit, ...]:
    _require_editable(host, source)
    edits = []
    if source.config_file:
        if not source.config_text:
            raise NodeError(f"{host.name}: {sanitize(source.config_file)} is missing, empty or not readable")
        try:
            after = changed_file(source.config_text, file_values(changes, source.settings))
        except ValueError as error:
            raise NodeError(f"{host.name}: {source.config_file}: {error}", "fix the file") from None
        edits.append(FileEdit(source.config_file, source.config_text, after))
    edits += manager_type(source.manager)(host).edits(source, changes)
    return tuple(edit for edit in edits if edit.before != edit.after)


def _require_editable(host: Host, source: SettingsSource) -> None:
    """Raise CannotPlan if another tool has the settings, and say where the change belongs."""
    service = host.etcd
    reason, hint = service.refusal(HostAction.CONFIGURE)
    is_in_unit = service.supervisor is None and service.contained
    if is_in_unit and not source.config_file and not service.refusal(HostAction.STOP)[0]:
        # Kubespray's unit passes its environment file to the container.
        names = (parse_environment_file(text).get("ETCD_NAME") for text in source.files.values())
        reason = "" if service.member_name in names else reason
    if reason:
        raise CannotPlan(f"{host.name}: {sanitize(reason)}", sanitize(hint, 300))


def _real_path(host: Host, path: str) -> str:
    """Return where a file is while etcd is stopped. This keeps backups out of the kubelet's directory."""
    return stopped_manifest(path) if path == host.etcd.manifest else path


def remarks(edits: Sequence[FileEdit]) -> tuple[Note, ...]:
    """Name the moved probes, the tools that may overwrite the edits, and where the change belongs."""
    notes = []
    for edit in edits:
        if edit.path == COMMAND_LINE:
            notes.append(
                "etcd was started manually: make the same changes in the command or script that you start it "
                f"with; afterwards, {Command('settings')} lists the new values"
            )
        elif "kubeadm" in edit.before or (edit.needs_stop and "tier: control-plane" in edit.before):
            command = KUBEADM_ADMIN.line("edit", "configmap", "kubeadm-config", namespace="kube-system")
            notes.append(
                "`kubeadm upgrade` rewrites the manifest: also set etcd.local.extraArgs in the "
                f"ClusterConfiguration (on a control plane: {command})"
            )
        elif edit.path == KUBESPRAY_ENVIRONMENT:
            notes.append(
                f"Kubespray (Ansible) rewrites {edit.path}: also set its etcd_* variables or etcd_extra_vars "
                "in the inventory"
            )
        elif tool := _MANAGED.search(edit.before):
            notes.append(f"{tool[1].capitalize()} manages {edit.path}: also change its template or variables")
    probes = (line for edit in edits for line in describe_moved_probes(edit.before, edit.after))
    return (*map(effect, probes), *map(warning, notes))
