"""The record that a decommissioned host keeps of its etcd, so that it can join the same cluster again."""

import time
from collections.abc import Collection, Mapping
from typing import Any

from etcdtui.model.settings.urls import client_schemes
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.host import RETIRED
from etcdtui.providers.ssh.host.join.new_host_install import full_path
from etcdtui.providers.ssh.host.service.managers import manager_type
from etcdtui.providers.ssh.host.settings.source import SettingsSource
from etcdtui.providers.ssh.host.settings.sources import owner

# The files are all that could have defined etcd, and some never existed.
_IS_GONE = Script(
    EXISTS,
    """
program=$1 end=$2; shift 2
case $program in /*) ! is_absent "$program" || echo yes;; esac
for f; do is_absent "$f" && is_absent "$f.$end" || exit 0; done
[ $# = 0 ] || echo yes
""",
)
_RESTORE_FILES = Script(
    """end=$1; shift
for f; do [ -e "$f" ] || [ ! -e "$f.$end" ] || mv -nT -- "$f.$end" "$f" || exit 1; done""",
    needs="mv",
)


def record_retirement(
    host: EtcdHost,
    before: SettingsSource,
    files: list[str],
    stamp: str,
    *,
    tls_settings: Mapping[str, str],
    other_units: Collection[str],
) -> None:
    """Save how etcd ran. Raises NodeError.

    Args:
        files: the files that get the suffix ``.retired-STAMP``.
        other_units: the units of other clusters, which must not be mistaken for this cluster's member later.
    """
    detected = host.etcd
    is_process = before.manager is ServiceManager.PROCESS
    record: dict[str, Any] = {
        "cluster_id": host.ask_cluster_id(),
        "retired_at": time.time(),
        # With an incomplete command, the host is later set up like its siblings.
        "runs": "" if detected.left_out else str(before.manager),
        "unit": before.unit,
        "enabled": before.enabled,
        "manifest": before.manifest,
        "files": files,
        "ending": f"retired-{stamp}",
        "argv": [before.program, *detected.argv[1:]] if is_process else list(detected.argv),
        "env": dict(detected.env) if is_process else {},
        "cwd": detected.cwd if is_process else "",
        "log": detected.log_file,
        "uid": detected.uid,
        "data_dir": detected.data_dir,
        "wal_dir": detected.wal_dir,
        "owner": owner(host.files, before),
        "settings": {"name": host.member_name, **({} if before.manifest else tls_settings)},
        "client_schemes": client_schemes(before.settings),
        "beside": sorted(other_units),
    }
    host.keep(RETIRED, record)


def recorded_program(record: Mapping[str, Any]) -> str:
    """Return the binary of a retired member; empty if it came from a container image."""
    argv = () if record.get("manifest") else record.get("argv", ())
    return full_path(str(argv[0]), str(record.get("cwd", ""))) if argv else ""


def is_remembered(host: EtcdHost) -> bool:
    """Return whether this cluster has decommissioned the host, and its previous setup is still there."""
    record = host.kept(RETIRED)
    if not (record.get("runs") and record.get("cluster_id")) or record["cluster_id"] != host.ask_cluster_id():
        return False

    # A new cluster with the same URLs and token has the same ID.
    words = [recorded_program(record), record.get("ending"), *record.get("files", ())]
    is_gone = host.shell.run_privileged(script(_IS_GONE, *map(str, words)))
    return not checked(is_gone, host.name).text


def forget_setup(host: EtcdHost) -> None:
    """Have the host set up like the others when it joins. The record still leads to its leftovers."""
    record = host.kept(RETIRED)
    if record.get("runs"):
        host.keep(RETIRED, {**record, "runs": "", "argv": [], "env": {}})


def recommission(host: EtcdHost) -> bool:
    """Restore a decommissioned host's previous setup and return whether it worked. Raises NodeError."""
    if not is_remembered(host):
        return False

    record = host.kept(RETIRED)
    try:
        manager = ServiceManager(record["runs"])
        files, ending = [str(path) for path in record["files"]], str(record["ending"])
        detected = DetectedService(
            manager=manager, unit=record["unit"], manifest=record["manifest"], uid=int(record["uid"])
        )
    except ValueError, KeyError, TypeError:
        return False
    host.forget(detected)
    host.files.run(script(_RESTORE_FILES, ending, *files))
    manager_type(manager)(host).reinstate(record, detected)
    return not host.available
