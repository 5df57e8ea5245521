"""Supervisors and distributions that can run etcd: their commands, and advice for unsupported actions.

To support another distribution or supervisor, add an entry to `SUPERVISORS`.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from etcdtui.model.distributions import Distribution, Server
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, UnitProcess, unit_of
from etcdtui.providers.ssh.host.detect.shell_command import CONTAINER_TOOLS, SHELLS, WRAPPERS
from etcdtui.suggestions import Command


class HostAction(StrEnum):
    """An operation on etcd that a supervisor may or may not support."""

    START = "start"
    STOP = "stop"
    KILL = "kill"
    UPGRADE = "upgrade"
    CONFIGURE = "configure"
    """Change etcd's settings, as replace and remove do."""
    REPLACE_DATA = "replace data"
    """Archive and restore the data. Only in a container does that work without `CONFIGURE`."""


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
    tls: tuple[str, ...] = ()
    """Paths of the CA, client certificate and client key on the host."""
    commands: Mapping[HostAction, str] = field(default_factory=dict)
    """The supervisor's command for each action. ID is replaced by the container or service ID."""
    log: str = ""
    """Command that prints a container's log. It must accept ``--tail``, ``--since`` and ``--follow``."""
    instead: Mapping[HostAction, str] = field(default_factory=dict)
    """Manual instructions for each unsupported action. Any plan shows them, so they must delete nothing."""
    procedures: Mapping[str, str] = field(default_factory=dict)
    """Manual instructions that take the place of `instead` if the operator asked for this `Action.id`."""
    is_distribution: bool = False
    """Whether it manages the membership, so that etcd's own procedures do not apply."""
    certificates: str = ""
    """The way to renew etcd's certificates, if it manages them."""

    def argv(self, action: HostAction, service: str) -> list[str]:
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
            HostAction.START: f"{tool} start ID", HostAction.STOP: f"{tool} stop -t 60 ID",
            HostAction.KILL: f"{tool} kill ID",
        },
        log=f"{tool} logs",
        instead={
            HostAction.UPGRADE: recreate.format("another image"),
            HostAction.CONFIGURE: recreate.format("the new settings"),
        },
        procedures=_plain_procedures(remove, "create a container"),
    )  # fmt: skip


def _restarting(name: str, above: str, start: str, stop: str) -> Supervisor:
    """Define a supervisor that restarts etcd automatically and that etcdtui does not control."""
    ways = {HostAction.START: start, HostAction.STOP: stop, HostAction.KILL: stop}
    change = f"`{stop}` there, then change its service"
    return Supervisor(
        name=name, above=above,
        instead={action: f"run `{way}` there" for action, way in ways.items()}
        | {HostAction.UPGRADE: change, HostAction.CONFIGURE: change},
        procedures=_plain_procedures(f"run `{stop}` and disable the service", "start a service"),
    )  # fmt: skip


KOPS_ROLL = "`kops rolling-update cluster --instance-group-roles=control-plane --force --yes`"
"""Without --yes, kOps only shows a preview. Without the role, it replaces the workers too."""
KOPS_APPLY = f"with `kops edit cluster`, then run `kops update cluster --yes` and {KOPS_ROLL}"


def _procedures(*, remove: str, add: str, restore: str, recover: str) -> dict[str, str]:
    """Return `Supervisor.procedures`. Only `remove` may delete anything, and it must say what."""
    return {
        "remove-member": remove, "add-member": add, "restore": restore, "recover-quorum": recover,
        "replace-member": f"{remove}. Then {add}", "scale": f"to grow, {add}. To shrink, {remove}",
        "salvage": f"save the readable keys with `etcdtui salvage DATA_DIR --to FILE`. To restore, {restore}",
    }  # fmt: skip


def supervisor_of_server(server: Server) -> Supervisor:
    """Return the row for a server of k3s, RKE2 or k0s, with its own service and paths."""
    name = server.distribution
    root = server.root
    stop = server.line("stop")
    start = server.line("start")
    printed = "{} prints the steps for each host".format
    if name.is_rancher:
        setting = f"add it to `etcd-arg` in {server.config}"
        remove = (
            f"check that the other servers have a quorum, and copy {server.token_file} and the snapshots in "
            f"{root}/server/db to another host. On a server, run "
            f"`{server.kubectl('delete', 'node', 'NAME')}`, which removes its member, "
            "and disable its service: its next start discards its etcd data"
        )
        add = f"start {name} on the host with the cluster's token, and with `server:` set to a running server"
        reset = f"stop all servers, and run `{server.command('server', '--cluster-reset')}"
        restore = f"{reset} --cluster-reset-restore-path=FILE` on one"
        recover = f"{reset}` on the one with the newest data"
        rotate = server.command("certificate", "rotate", "--service", "etcd")
        certificates = (
            f"on each server run `{stop} && {rotate} && {start}`; for the CA, "
            f"`{server.command('certificate', 'rotate-ca')}`"
        )
    else:
        setting = f"set spec.storage.etcd.extraArgs in {server.config}"
        remove = (
            "check that the other controllers have a quorum, and save an archive of `k0s backup` on another "
            f"host. Run `{server.command('etcd', 'leave', '--peer-address', 'ITS_IP')}`, then on that "
            f"controller `{stop}` and `{server.command('reset')}`, which deletes {root} with its etcd "
            "data and certificates"
        )
        create = server.command("token", "create", "--role=controller")
        add = f"join a controller with a new token of `{create}`"
        restore = f"stop all controllers, and run `{server.command('restore', 'ARCHIVE')}` on one"
        recover = "stop all controllers, and start the one with the newest data once with force-new-cluster"
        certificates = (
            f"on one controller at a time, run `{stop} && {start}`, which reissues them but keeps the CA; "
            "k0s has no command for the CA: see "
            "docs.k0sproject.io/stable/troubleshooting/certificate-authorities"
        )
    # Only the service can keep etcd stopped.
    manual = f"no service of {name} was found: use the tool that has started it"
    unsupported = () if server.service else (HostAction.START, HostAction.STOP, HostAction.KILL)
    return Supervisor(
        name=name, above="k0s" if name is Distribution.K0S else "", data=server.etcd_dir,
        tls=server.client_tls, is_distribution=True, certificates=certificates,
        instead={
            **dict.fromkeys(unsupported, manual), HostAction.UPGRADE: f"upgrade {name}, which bundles etcd",
            HostAction.CONFIGURE: f"to change a setting, {setting}, and restart one server at a time",
        },
        procedures=_procedures(
            remove=remove, add=add, restore=f"{restore}; {printed(Command('restore', ('SNAPSHOT',)))}",
            recover=f"{recover}; {printed(Command('recover-quorum'))}",
        ),
    )  # fmt: skip


_OPENSHIFT_RECOVERY = (
    "keep /var/lib/etcd on all control planes, and follow OpenShift's disaster recovery guide"
)
_KOPS_RESTORE = (
    "run `etcd-manager-ctl --backup-store=STORE restore-backup NAME`, then restart etcd-manager on every "
    "control plane node; writes since that backup are lost"
)

SUPERVISORS = (
    *(supervisor_of_server(Server.usual(distribution)) for distribution in Distribution),
    Supervisor(
        name="OpenShift", manifest=r"/etcd-pod\.yaml$",
        instead={
            HostAction.UPGRADE: "upgrade OpenShift, which bundles etcd",
            HostAction.CONFIGURE: "its etcd operator writes the settings: see `oc edit etcd cluster`",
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
            HostAction.UPGRADE: f"set `version` in `etcdClusters` {KOPS_APPLY}",
            HostAction.CONFIGURE: f"set `manager.env` in `etcdClusters` {KOPS_APPLY}",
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
            HostAction.UPGRADE: "run `snap refresh` there",
            HostAction.CONFIGURE: "change it through the charm or the snap's configuration",
        },
    ),
    _container("docker", "docker"),
    _container("podman", "podman"),
    _container("containerd", "nerdctl"),
    Supervisor(
        name="runit service", above="runsv",
        commands={HostAction.START: "sv up ID", HostAction.STOP: "sv down ID", HostAction.KILL: "sv kill ID"},
        instead={HostAction.CONFIGURE: "edit its `run` script, then do a rolling restart"},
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
            HostAction.START: "supervisorctl start ID", HostAction.STOP: "supervisorctl stop ID",
            HostAction.KILL: "supervisorctl signal KILL ID",
        },
        instead={
            HostAction.CONFIGURE: (
                "edit its [program] section, then `supervisorctl update` one host at a time"
            ),
        },
        procedures=_plain_procedures("remove its [program] section", "write a [program] section"),
    ),
)  # fmt: skip

_ACCESSORIES = SHELLS | WRAPPERS | CONTAINER_TOOLS | {
    "awk", "cat", "conmon", "cronolog", "gawk", "grep", "logger", "mawk", "multilog", "rkt", "rotatelogs",
    "s6-log", "sed", "sleep", "snap", "svlogd", "systemd", "systemd-journald", "systemd-nspawn", "tee", "ts",
}  # fmt: skip
"""Processes that may share a unit with etcd because they start it or collect its log."""


def supervisor_of(process: ProbedProcess) -> tuple[Supervisor | None, str]:
    """Return a process's supervisor (other than systemd or the kubelet) and its service ID there."""
    for row in SUPERVISORS:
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


def _tool(process: UnitProcess) -> str:
    """Return the command name of a process, resolving multi-call binaries such as busybox."""
    return process.name if process.program in ("busybox", "coreutils", "toybox") else process.program


def others_in(neighbors: Iterable[UnitProcess], unit: str, process: ProbedProcess | None) -> tuple[str, ...]:
    """Return the names of unrelated processes that would be stopped together with etcd's unit."""
    in_unit = [other for other in neighbors if unit_of(other.cgroup) == unit]
    pid, name = (process.pid, process.comm) if process is not None else (-1, "etcd")
    if all(other.pid != pid for other in in_unit):
        # The PID is gone or systemd has just restarted etcd, so identify etcd by its process name.
        pid = next((other.pid for other in in_unit if other.name == name), -1)
    unrelated = (other for other in in_unit if other.pid != pid and _tool(other) not in _ACCESSORIES)
    return tuple(dict.fromkeys(other.name for other in unrelated))


KNOWN_UNITS = " ".join(f"{distribution.default_service}.service" for distribution in Distribution)
"""The usual units of the distributions, for the probe."""
