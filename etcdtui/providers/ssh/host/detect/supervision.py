"""Supervisors and distributions that can run etcd: their commands, and advice for unsupported actions.

To support another distribution or supervisor, add an entry to `SUPERVISORS`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from etcdtui.providers.ssh.host.detect.probe import Neighbor, Process, unit_of
from etcdtui.providers.ssh.host.detect.shell_command import CONTAINER_TOOLS, SHELLS, WRAPPERS


class Action(StrEnum):
    """An operation on etcd that a supervisor may or may not support."""

    START = "start"
    STOP = "stop"
    KILL = "kill"
    UPGRADE = "upgrade"
    CONFIGURE = "configure"
    """Change etcd's settings or data, as replace, remove and restore do."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Supervisor:
    """A tool that starts etcd on a host. Detected by parent process, cgroup, unit or manifest."""

    name: str
    above: str = ""
    """Name of a parent process of etcd. Its working directory is the service ID used in `commands`."""
    variables: tuple[str, ...] = ()
    """Environment variables of etcd that form the service ID, in place of the working directory."""
    container: str = ""
    """Regex for etcd's cgroup or container. Its first group is the container ID used in `commands`."""
    manifest: str = ""
    """Regex for the path of the static pod manifest."""
    unit: str = ""
    """Name of the systemd unit that runs the supervisor, or a regex for it."""
    data: str = ""
    """Path of etcd's data directory."""
    config: str = ""
    """Path of etcd's config file, if etcd is embedded in the supervisor's process."""
    tls: tuple[str, ...] = ()
    """Paths of the CA, client certificate and client key on the host."""
    commands: Mapping[Action, str] = field(default_factory=dict)
    """The supervisor's command for each action. ID is replaced by the container or service ID."""
    log: str = ""
    """Command that prints a container's log. It must accept ``--tail``, ``--since`` and ``--follow``."""
    instead: Mapping[Action, str] = field(default_factory=dict)
    """Manual instructions for each unsupported action. Any plan shows them, so they must delete nothing."""
    procedures: Mapping[str, str] = field(default_factory=dict)
    """Manual instructions that take the place of `instead` if the operator asked for this `Action.id`."""
    is_distribution: bool = False
    """Whether it manages the membership, so that etcd's own procedures do not apply."""

    def argv(self, action: Action, service: str) -> list[str]:
        """Return the command for an action on a container or service."""
        return [service if word == "ID" else word for word in self.commands[action].split()]


def _plain_procedures(remove: str, add: str) -> dict[str, str]:
    """Return etcd's own procedures, for a supervisor that only runs the process."""
    first = "stop all members, and copy their data directories to a safe place"
    return _procedures(
        remove=f"check that the other members have a quorum, and run `etcdctl member remove`; then {remove}",
        add=f"run `etcdctl member add`, and {add} with the printed settings and an empty data directory",
        restore=f"{first}. On each, run `etcdutl snapshot restore` into a new data directory, and start etcd "
        "with that directory",
        recover=f"{first}. Start the member with the newest data once with --force-new-cluster, and add the "
        "others as new members",
    )


def _container(name: str, tool: str) -> Supervisor:
    remove = f"`{tool} rm` its container, which deletes the data that is not on a volume"
    recreate = "recreate its container with {}, on one host at a time; its data must be on a volume"
    return Supervisor(
        name=f"{name} container",
        container=rf"{tool.replace('podman', '(?:podman|libpod)')}[-/ ]([0-9a-f]{{12}})[0-9a-f]{{52}}",
        commands={
            Action.START: f"{tool} start ID", Action.STOP: f"{tool} stop -t 60 ID",
            Action.KILL: f"{tool} kill ID",
        },
        log=f"{tool} logs",
        instead={
            Action.UPGRADE: recreate.format("another image"),
            Action.CONFIGURE: recreate.format("the new settings"),
        },
        procedures=_plain_procedures(remove, "create a container"),
    )  # fmt: skip


def _restarting(name: str, above: str, start: str, stop: str) -> Supervisor:
    """Define a supervisor that restarts etcd automatically and that etcdtui does not control."""
    ways = {Action.START: start, Action.STOP: stop, Action.KILL: stop}
    change = f"`{stop}` there, then change its service"
    return Supervisor(
        name=name, above=above,
        instead={action: f"run `{way}` there" for action, way in ways.items()}
        | {Action.UPGRADE: change, Action.CONFIGURE: change},
        procedures=_plain_procedures(f"run `{stop}` and disable the service", "start a service"),
    )  # fmt: skip


_K0S = "/var/lib/k0s/pki"
KOPS_ROLL = "`kops rolling-update cluster --instance-group-roles=control-plane --force --yes`"
"""Without --yes, kOps only shows a preview. Without the role, it replaces the workers too."""
KOPS_APPLY = f"with `kops edit cluster`, then run `kops update cluster --yes` and {KOPS_ROLL}"


def _rancher(name: str) -> tuple[str, ...]:
    folder = f"/var/lib/rancher/{name}/server/tls/etcd"
    return f"{folder}/server-ca.crt", f"{folder}/client.crt", f"{folder}/client.key"


def _procedures(*, remove: str, add: str, restore: str, recover: str) -> dict[str, str]:
    """Return `Supervisor.procedures`. Only `remove` may delete anything, and it must say what."""
    return {
        "remove-member": remove, "add-member": add, "restore": restore, "recover-quorum": recover,
        "replace-member": f"{remove}. Then {add}", "scale": f"to grow, {add}. To shrink, {remove}",
        "salvage": f"save the readable keys with `etcdtui salvage DATA_DIR --to FILE`. To restore, {restore}",
    }  # fmt: skip


def _rancher_procedures(name: str, stop: str) -> dict[str, str]:
    server = f"/var/lib/rancher/{name}/server"
    first = f"run {stop} on all servers, and copy {server}/token and {server}/db to a safe place"
    rejoin = (
        f"start it normally. On each other server, move {server}/db to another place, point `server:` at "
        "that first server, keep the token, and start it"
    )
    return _procedures(
        remove=f"check that the other servers have a quorum, and copy {server}/token and the snapshots in "
        f"{server}/db to another host. Run `kubectl delete node NAME`, which removes its member, and disable "
        "its unit: its next start discards its etcd data",
        add=f"start {name} on the host with the cluster's token, and with `server:` set to a running server",
        restore=f"{first}. On one server, unset `server:` and run `{name} server --cluster-reset "
        "--cluster-reset-restore-path=FILE` with the unit's other options and the token of the snapshot's "
        f"time; then {rejoin}",
        recover=f"{first}. On the server with the newest data, unset `server:` and run "
        f"`{name} server --cluster-reset` with the unit's other options; then {rejoin}",
    )


_ETCD_ARG = "set `etcd-arg` in /etc/rancher/{}/config.yaml, and restart one server at a time"
_K0S_RESTORE = (
    "run `k0s stop` on all controllers, and move /var/lib/k0s to a safe place on each. On the controller "
    "that saved the archive with `k0s backup`, run `k0s restore ARCHIVE` and start it; it does not take a "
    "plain snapshot. Join the other controllers with new tokens"
)
_OPENSHIFT_RECOVERY = (
    "keep /var/lib/etcd on all control planes, and follow OpenShift's disaster recovery guide"
)
_KOPS_RESTORE = (
    "run `etcd-manager-ctl --backup-store=STORE restore-backup NAME`, then restart etcd-manager on every "
    "control plane node; writes since that backup are lost"
)

SUPERVISORS = (
    Supervisor(
        name="k0s", above="k0s", unit="k0scontroller.service", data="/var/lib/k0s/etcd",
        tls=(f"{_K0S}/etcd/ca.crt", f"{_K0S}/apiserver-etcd-client.crt", f"{_K0S}/apiserver-etcd-client.key"),
        instead={
            Action.START: "run `k0s start` there", Action.STOP: "run `k0s stop` there",
            Action.KILL: "run `k0s stop` there",
            Action.UPGRADE: "upgrade k0s, which bundles etcd",
            Action.CONFIGURE: "set spec.storage.etcd.extraArgs in k0s.yaml, and restart one controller at a "
            "time",
        },
        is_distribution=True,
        procedures=_procedures(
            remove="check that the other controllers have a quorum, and save an archive of `k0s backup` on "
            "another host. Run `k0s etcd leave --peer-address ITS_IP`, then on that controller `k0s stop` "
            "and `k0s reset`, which deletes /var/lib/k0s with its etcd data and certificates",
            add="join a controller with a new token of `k0s token create --role=controller`",
            restore=_K0S_RESTORE,
            recover="k0s has no command for this. Run `k0s stop` on all controllers, and copy /var/lib/k0s "
            "to a safe place on each. Start the one with the newest data once with `force-new-cluster: "
            '"true"` in spec.storage.etcd.extraArgs (untested), remove that setting, and join the others '
            "with new tokens and empty data directories. Or use `k0s restore ARCHIVE` with a backup",
        ),
    ),
    Supervisor(
        name="k3s", above="k3s-server", unit="k3s.service", data="/var/lib/rancher/k3s/server/db/etcd",
        config="/var/lib/rancher/k3s/server/db/etcd/config", tls=_rancher("k3s"),
        instead={
            Action.START: "run `systemctl start k3s` there", Action.STOP: "run `systemctl stop k3s` there",
            Action.KILL: "run `systemctl stop k3s` there",
            Action.UPGRADE: "upgrade k3s, which embeds etcd", Action.CONFIGURE: _ETCD_ARG.format("k3s"),
        },
        is_distribution=True, procedures=_rancher_procedures("k3s", "`systemctl stop k3s`"),
    ),
    Supervisor(
        name="RKE2", manifest=r"/rke2/", tls=_rancher("rke2"),
        instead={
            Action.UPGRADE: "upgrade RKE2, which bundles etcd", Action.CONFIGURE: _ETCD_ARG.format("rke2"),
        },
        is_distribution=True,
        # Stopping the unit leaves etcd's pod running.
        procedures=_rancher_procedures("rke2", "`systemctl stop rke2-server` and `rke2-killall.sh`"),
    ),
    Supervisor(
        name="OpenShift", manifest=r"/etcd-pod\.yaml$",
        instead={
            Action.UPGRADE: "upgrade OpenShift, which bundles etcd",
            Action.CONFIGURE: "its etcd operator writes the settings: see `oc edit etcd cluster`",
        },
        is_distribution=True,
        procedures=_procedures(
            remove="check with `oc get etcd` that the other members are healthy, and save a backup on "
            "another host. Delete the machine, which deletes its disk: the operator removes its member",
            add="add a control plane machine: the etcd operator adds its member",
            restore=_OPENSHIFT_RECOVERY, recover=_OPENSHIFT_RECOVERY,
        ),
    ),
    Supervisor(
        name="kOps", manifest=r"/etcd-?manager",
        instead={
            Action.UPGRADE: f"set `version` in `etcdClusters` {KOPS_APPLY}",
            Action.CONFIGURE: f"set `manager.env` in `etcdClusters` {KOPS_APPLY}",
        },
        is_distribution=True,
        procedures=_procedures(
            remove="save a backup, and remove the member from `etcdMembers` with `kops edit cluster`",
            add="add the member to `etcdMembers` with `kops edit cluster`",
            restore=_KOPS_RESTORE, recover=_KOPS_RESTORE,
        ),
    ),
    Supervisor(
        name="a snap", unit=r"snap\..+\.service",
        instead={
            Action.UPGRADE: "run `snap refresh` there",
            Action.CONFIGURE: "change it through the charm or the snap's configuration",
        },
    ),
    _container("docker", "docker"),
    _container("podman", "podman"),
    _container("containerd", "nerdctl"),
    Supervisor(
        name="runit service", above="runsv",
        commands={Action.START: "sv up ID", Action.STOP: "sv down ID", Action.KILL: "sv kill ID"},
        instead={Action.CONFIGURE: "edit its `run` script, then do a rolling restart"},
        procedures=_plain_procedures("disable its `run` script", "write a `run` script"),
    ),
    # The kernel truncates process names to 15 characters.
    _restarting("OpenRC", "supervise-daemo", "rc-service SERVICE start", "rc-service SERVICE stop"),
    _restarting("s6", "s6-supervise", "s6-svc -u FOLDER", "s6-svc -d FOLDER"),
    _restarting("daemontools", "supervise", "svc -u FOLDER", "svc -d FOLDER"),
    Supervisor(
        name="supervisord program", above="supervisord",
        variables=("SUPERVISOR_GROUP_NAME", "SUPERVISOR_PROCESS_NAME"),
        commands={
            Action.START: "supervisorctl start ID", Action.STOP: "supervisorctl stop ID",
            Action.KILL: "supervisorctl signal KILL ID",
        },
        instead={
            Action.CONFIGURE: "edit its [program] section, then `supervisorctl update` one host at a time",
        },
        procedures=_plain_procedures("remove its [program] section", "write a [program] section"),
    ),
)  # fmt: skip

_ACCESSORIES = SHELLS | WRAPPERS | CONTAINER_TOOLS | {
    "awk", "cat", "conmon", "cronolog", "gawk", "grep", "logger", "mawk", "multilog", "rkt", "rotatelogs",
    "s6-log", "sed", "sleep", "snap", "svlogd", "systemd", "systemd-journald", "systemd-nspawn", "tee", "ts",
}  # fmt: skip
"""Processes that may share a unit with etcd because they start it or collect its log."""


def supervisor_of(process: Process) -> tuple[Supervisor | None, str]:
    """Return a process's supervisor (other than systemd or the kubelet) and its service ID there."""
    for row in SUPERVISORS:
        if row.config and process.comm == row.above:
            return row, ""
        for parent in process.above:
            if row.above and parent.name == row.above:
                names = [process.env.get(name, "") for name in row.variables]
                return row, (":".join(names) if all(names) else "") if names else parent.folder
        where = f"{process.cgroup} {process.container}"
        if row.container and not process.runner and (match := re.search(row.container, where)):
            return row, match[1]
    return None, ""


def supervisor_named(name: str) -> Supervisor | None:
    return next((row for row in SUPERVISORS if row.name == name), None)


def supervisor_of_tool(tool: str) -> Supervisor | None:
    """Look up a container runtime by the name of its command."""
    return next((row for row in SUPERVISORS if row.log.startswith(f"{tool} ")), None)


def supervisor_of_unit(unit: str) -> Supervisor | None:
    """Look up the distribution that a systemd unit belongs to."""
    return next((row for row in SUPERVISORS if row.unit and re.fullmatch(row.unit, unit)), None)


def supervisor_of_manifest(path: str) -> Supervisor | None:
    """Look up the distribution by the path of its static pod manifest. None for kubeadm and unknown ones."""
    return next((row for row in SUPERVISORS if row.manifest and re.search(row.manifest, path)), None)


def _tool(process: Neighbor) -> str:
    """Return the command name of a process, resolving multi-call binaries such as busybox."""
    return process.name if process.program in ("busybox", "coreutils", "toybox") else process.program


def others_in(neighbors: Iterable[Neighbor], unit: str, process: Process | None) -> tuple[str, ...]:
    """Return the names of unrelated processes that would be stopped together with etcd's unit."""
    in_unit = [other for other in neighbors if unit_of(other.cgroup) == unit]
    pid, name = (process.pid, process.comm) if process is not None else (-1, "etcd")
    if all(other.pid != pid for other in in_unit):
        # The PID is gone or systemd has just restarted etcd, so identify etcd by its process name.
        pid = next((other.pid for other in in_unit if other.name == name), -1)
    unrelated = (other for other in in_unit if other.pid != pid and _tool(other) not in _ACCESSORIES)
    return tuple(dict.fromkeys(other.name for other in unrelated))


KNOWN_UNITS = " ".join(f"{row.unit}={row.data}" for row in SUPERVISORS if row.data)
"""``UNIT=DATA_DIR`` pairs for the probe: units that run etcd together with other components."""
