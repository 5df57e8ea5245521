"""Saves an open cluster as a profile, and lets its records follow.

State files are copied, because a timer may still use the old arguments. Snapshots, plans and a CA stay where
they are, because plans and scripts have their paths. The profile finds them through ``former_names``.
"""

import glob
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from etcdtui import paths
from etcdtui.config import writer
from etcdtui.config.draft import without_empty
from etcdtui.config.profiles import DEMO, NAME, NAME_HAS, Config, EndpointsProfile, Profile, TlsPaths
from etcdtui.config.record_names import record_name
from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.config.reunion import copy_state, newer_record
from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.identity import Identity, share_address
from etcdtui.model.state.availability import reason_of
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.shared.backups.snapshots import SnapshotError, directory_for
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.providers.base import Provider
from etcdtui.runtime.diagnosis.earlier_traffic import samples_file
from etcdtui.runtime.diagnosis.held_before import held_file, with_more_data
from etcdtui.runtime.monitoring.defrag_schedule import schedule_file
from etcdtui.user_files import user_path


@dataclass(frozen=True, slots=True)
class Adoption:
    """A profile that is ready to be saved."""

    keys: dict[str, Any]
    """The profile as it is in the file."""
    written: writer.Written
    state: ClusterState
    """The cluster under its old name."""

    def save(self) -> tuple[Path | None, list[str]]:
        """Return the backup of the configuration file, and the warnings. Raises ConfigError."""
        backup = writer.save(self.written)
        old = self.state
        name = self.written.profile.name
        if name == old.name:
            return backup, []

        new = replace(old, name=name, location=old.location.renamed(old.name, name), former_names=(old.name,))
        if old.cluster_id is not None:
            # The files that are named by the cluster ID must learn that both names mean one cluster.
            record_name(f"{old.cluster_id:x}", old)
            record_name(f"{old.cluster_id:x}", new)

        warnings = []
        for subject, copy, source, target in (
            ("history", _copy_records, record_name(old.name, old), record_name(name, new)),
            ("remembered processes", _copy_host_files, old.name, name),
        ):
            try:
                copy(source, target)
            except OSError as error:
                warnings.append(sanitize(f"cannot copy the {subject} to the profile: {error}"))
        return backup, warnings


def _copy_records(source: str, target: str) -> None:
    copy_state(
        source, target, {held_file: with_more_data, samples_file: newer_record, schedule_file: newer_record}
    )


def _copy_host_files(source: str, target: str) -> None:
    """Copy the last processes and the hints of a profile's hosts. Raises OSError."""
    for directory, pattern in (("processes", ".*.json"), ("hints", ".json")):
        prefix = paths.of_profile(directory, source, "")
        for file in prefix.parent.glob(glob.escape(prefix.name) + pattern):
            copy = paths.of_profile(directory, target, file.name.removeprefix(prefix.name))
            if not copy.exists() or copy.stat().st_mtime < file.stat().st_mtime:
                paths.replace_file(copy, paths.read_private(file))


def check_name(name: str) -> None:
    """Raise UsageError if a new profile cannot have this name."""
    if name == DEMO:
        raise UsageError(f"invalid profile name {name!r}", "it is the name of the built-in cluster")
    if not re.fullmatch(NAME, name):
        raise UsageError(f"invalid profile name {sanitize(name)!r}", f"use {NAME_HAS}")


def prepare(
    file: Path, name: str, profile: Profile, provider: Provider, state: ClusterState, config: Config
) -> Adoption:
    """Return the profile `name` for a cluster that was opened with `profile`. It replaces one of that name.

    Raises UsageError or ConfigError.
    """
    if not state.members_known:
        why, hint = _obstacle(state)
        raise UsageError(f"cannot read the member list: {sanitize(why)}", sanitize(hint))

    replaced = config.profiles.get(name)
    former_names = [
        *(replaced.former_names if replaced else ()),
        *profile.former_names,
        *([state.name] if _has_files(state.name) else ()),
        *(other for other in _names_in_snapshots(state) if other not in config.profiles and other != DEMO),
    ]
    keys = _connection_keys(profile, provider, state)
    if former_names := [former for former in dict.fromkeys(former_names) if former != name]:
        keys["former_names"] = former_names
    return Adoption(keys, writer.with_profile(file, name, keys, replace=name in config.profiles), state)


def _obstacle(state: ClusterState) -> tuple[str, str]:
    """Return the reason why the member list is unknown, and the advice for it."""
    failed = [row for row in state.rows if row.endpoint and not row.reading.answered]
    if not failed or state.answers:
        hint = "give a user and its password with --user" if state.members_denied else ""
        return state.provider_error or state.members_error or "no endpoint is responding", hint

    # A member that rejects the certificate or the login says more than a member that is down.
    row = min(failed, key=lambda row: (row.state is State.DOWN, row.reading.tls_error is None))
    return reason_of(state, row), row.reading.hint


def _has_files(name: str) -> bool:
    """Return whether a name may have snapshots, a CA or interrupted plans."""
    if paths.may_contain(directory_for(name)) or paths.may_contain(paths.pki_dir(name)):
        return True
    return any(entry.plan.cluster_name == name for entry in PlanStore(paths.plans_dir()).entries())


def _names_in_snapshots(state: ClusterState) -> Iterator[str]:
    """Yield the names under which the cluster has snapshots, such as from when only one host was given."""
    cluster = Identity.of(state)
    for directory in sorted(directory_for(state.name).parent.glob("*/")):
        with suppress(SnapshotError):
            for saved in SnapshotStore.at(directory).listing(skip_denied=True).saved:
                record = saved.origin.identity
                renamed = record.renamed(state.name)
                is_same_route = share_address(cluster.location, renamed.location) and cluster.owns(renamed)
                if directory == directory_for(record.name) and (is_same_route or saved.origin.is_of(cluster)):
                    yield record.name
                    break


def _connection_keys(profile: Profile, provider: Provider, state: ClusterState) -> dict[str, Any]:
    """Return the config keys of a profile, both given and detected. Passwords are omitted."""
    detected = dict(provider.observer.profile_keys())
    out: dict[str, Any] = {"kind": profile.kind}
    if isinstance(profile, SshProfile):
        out |= {"hosts": list(profile.hosts), "jump": list(profile.jump), "etcd_user": profile.etcd_user}
        out |= {} if profile.ssh_transport == "auto" else {"ssh_transport": profile.ssh_transport}
    elif isinstance(profile, KubeProfile):
        out |= {
            "context": profile.context,
            "kubeconfig": str(profile.kubeconfig or _kubeconfig()),
            "tls_secret": profile.tls_secret,
            "password_secret": profile.password_secret,
            "helper_image": profile.helper_image,
            "user": profile.user,
        }
    elif isinstance(profile, EndpointsProfile):
        given = {_address(endpoint) for endpoint in profile.endpoints}
        answering = [row.endpoint for row in state.rows if row.endpoint and row.reading.answered]
        more = [endpoint for endpoint in answering if _address(endpoint) not in given]
        out |= {"endpoints": list(dict.fromkeys([*profile.endpoints, *more])), "user": profile.user}
    tls = getattr(profile, "tls", None)
    return without_empty({**out, **detected, "tls": _tls(tls) if tls else {}})


def _address(endpoint: str) -> str:
    """Return host:port for comparison. etcdctl endpoints may omit the scheme, but member URLs have one."""
    return endpoint.split("://")[-1].rstrip("/")


def _kubeconfig() -> str:
    """Return the only path in ``KUBECONFIG``, if any, so that the profile also works in other shells."""
    named = [part for part in os.environ.get("KUBECONFIG", "").split(os.pathsep) if part]
    return str(user_path(named[0]).absolute()) if len(named) == 1 else ""


def _tls(files: TlsPaths) -> dict[str, str]:
    given = {"ca": files.ca, "cert": files.cert, "key": files.key}
    paths = {key: str(user_path(path).absolute()) for key, path in given.items() if path}
    return without_empty({**paths, "server_name": files.server_name})
