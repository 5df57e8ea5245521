"""Finds the file that breaks a member."""

import posixpath
import re
import shlex

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Remedy, Step
from etcdtui.model.observed.evidence import FileStatus
from etcdtui.model.settings.member import Flaw


def broken_binary(incident: Incident, row: EndpointRow) -> Cause | None:
    node = incident.node(row)
    if is_running(row) or node.binary not in node.files:
        return None
    file = node.files[node.binary]
    if file and file.size and "exec format error" not in node.exit_error.lower():
        return None
    others = incident.references(row)
    source = next((other for other in others if incident.node(other).binary), None)
    step: Step = on_node(row.name, f"install the etcd version that it last ran as {node.binary}")
    if source and len({status.version for status in incident.state.answers}) == 1:
        step = f"copy {incident.node(source).binary} from {source.name} to {node.binary} on {row.name}"
    defect = "does not exist" if file is None else "is not an executable" if file.size else "is empty"
    text = f"{row.name} does not start: the binary {node.binary} {defect}"
    return Cause(Code.BINARY_BROKEN, "binary", (row,), text, steps=(step,), needs_restart=True)


def broken_configuration(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a configuration file that is gone, or that belongs to another member."""
    node = incident.node(row)
    settings = incident.settings(row)
    identity = ("name", "initial-advertise-peer-urls")
    defect = ""
    related = []
    path = settings.values["name"].where if "name" in settings.values else "".join(node.sources[:1])
    if any(problem.flaw is Flaw.EMPTY_FILE for problem in settings.problems):
        defect = "is missing or empty"
        related = incident.with_code(Code.SETTINGS_FILE_EMPTY)
    for other in incident.rows:
        other_settings = incident.settings(other)
        is_copy = all(
            settings.get(name) != "" and settings.get(name) == other_settings.get(name) for name in identity
        )
        if is_copy and other is not row and is_running(other) and not is_running(row):
            defect = f"has the name and the URLs of {other.name}"
            related = []
    if not defect:
        return None

    symptoms = [] if incident.serves(row) else incident.problems("peer URLs")
    return Cause(
        Code.CONFIG_FILE_BROKEN,
        "configuration",
        (row,),
        f"{row.name}: the configuration file {path} {defect}",
        "Without its own settings, etcd does not find its data or its peers.",
        (on_node(row.name, f"restore {path} from a backup or with your configuration management"),),
        needs_restart=not incident.serves(row),
        explains=(*symptoms, *related),
        is_warning=incident.serves(row),
    )


_DENIED = re.compile("permission denied|error listing data dir", re.IGNORECASE)
"""etcd 3.3 and 3.4 leave out the reason why they cannot list the data directory."""


def denied_file(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report the file whose owner and mode keep etcd out. ACLs are not read, so an error must confirm it.

    The error of a manually started process may have gone to a terminal. Its data then counts if it is private
    to another account, because neither a group nor an ACL can open that.
    """
    node = incident.node(row)
    settings = incident.settings(row)
    account = account_of(incident, row)
    denials = incident.with_code(Code.CERTIFICATE_UNREADABLE)
    errors = [file for denial in denials if row.name in denial.members for file in denial.terms]
    errors += (line for line in (node.exit_error, *node.log[-20:]) if _DENIED.search(line))
    data = [settings.get(name).rstrip("/") for name in ("data-dir", "wal-dir") if settings.get(name)]
    if not (errors or node.manual_account) or not account:
        return None

    for path, file in sorted(node.files.items()):
        is_data = any(f"{path}/".startswith(f"{directory}/") for directory in data)
        if file is None or not (is_data or any(path in error for error in errors)):
            continue
        if not errors and (file.owner == account or file.mode & 0o077):
            continue
        needed = 0o6 | file.is_directory if is_data else 1 if file.is_directory or path == node.binary else 4
        if allowed_bits(file, account) & needed == needed or (is_data and not _has_data(incident, row)):
            continue
        text = f"etcd's account {account} cannot access {path} (owner {file.owner}, mode {file.mode:04o})"
        return Cause(
            Code.FILE_ACCESS_DENIED,
            "permissions",
            (row,),
            f"{row.name}: {text}: permission denied",
            "The owner or the mode is wrong.",
            (on_node(row.name, f"run `{_grant(incident, row, path, account, needed)}`"),),
            needs_restart=not is_running(row),
            explains=tuple(denial for denial in denials if any(path in file for file in denial.terms)),
        )
    return None


def _has_data(incident: Incident, row: EndpointRow) -> bool:
    """A directory without etcd's data may be a mistyped path, whose owner must stay."""
    return bool(
        incident.node(row).files.get(posixpath.join(incident.settings(row).get("data-dir"), "member"))
    )


def account_of(incident: Incident, row: EndpointRow) -> str:
    """Return etcd's account. A stopped process had the account of its peers, or of its data."""
    accounts = [incident.node(member).account for member in (row, *incident.references(row))]
    accounts.insert(0, incident.node(row).manual_account)
    owners = (file.owner for path, file in incident.node(row).files.items() if file and "/member" in path)
    return next(filter(None, (*accounts, *(owner for owner in owners if owner != "root"))), "")


def allowed_bits(file: FileStatus, account: str) -> int:
    """Return an account's part of a mode. Its further groups and ACLs are not known."""
    if account == "root":
        return 0o6 | bool(file.is_directory or file.mode & 0o111)
    return file.mode >> (6 if file.owner == account else 3 if file.group == account else 0) & 0o7


def _grant(incident: Incident, row: EndpointRow, path: str, account: str, needed: int) -> str:
    settings = incident.settings(row)
    quoted = shlex.quote(path)
    owner = shlex.quote(account)
    if needed & 2:
        # Files beside the first one usually have the same owner.
        data = shlex.quote(
            settings.get("data-dir" if path.startswith(settings.get("data-dir")) else "wal-dir")
        )
        return f"chown -R {owner} {data} && chmod -R u+rwX {data}"
    for other in incident.references(row):
        if (model := incident.node(other).files.get(path)) and allowed_bits(model, account) & needed:
            accounts = shlex.quote(f"{model.owner}:{model.group}")
            return f"chown {accounts} {quoted} && chmod {model.mode:o} {quoted}"
    binary = incident.node(row).binary
    if path == binary:
        return f"chmod a+rx {quoted}"
    if binary.startswith(f"{path}/"):
        return f"chmod a+x {quoted} && chmod a+rx {shlex.quote(binary)}"
    return f"chown {owner} {quoted} && chmod u+rX {quoted}"


def lost_wal(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report members that have all started without data, although their configuration is unchanged."""
    node = incident.node(row)
    members = list(filter(incident.is_member, incident.rows))
    if not all(map(incident.started_empty, (row, *members))):
        return None
    if incident.has_changed(row, *node.sources) is not False:
        return None
    for finding in incident.with_code(Code.RUNNING_WITHOUT_MOUNT):
        if finding.row == row.key:
            text = f"{finding.message}, so it has started without its data"
            return Cause(
                Code.DISK_NOT_MOUNTED, "", (row,), text, finding.note, finding.manual, explains=(finding,)
            )
    data = incident.settings(row).get("data-dir")
    empty = next(start for start in reversed(node.starts) if not start.had_data)
    return _kept_database(incident, row) or Cause(
        Code.STARTED_WITHOUT_WAL,
        "",
        (row,),
        f"{row.name} found no WAL in its data directory {data}, and started as a new member",
        "It has served before, so its data was deleted or is not mounted. This is reported for one hour.",
        ("stop all members and copy their data; then mount the old disks, or restore a snapshot",),
        is_warning=incident.serves(row),
        proof=f"its log has a start without data{incident.ago(row, empty.began_at)}, after one that served",
    )


def _kept_database(incident: Incident, row: EndpointRow) -> Cause | None:
    """Each revision needs a raft entry, so a revision above the raft index is from before the new WAL."""
    answers = [(other.node, status) for other, status in incident.state.answering if other.node]
    if not answers:
        return None
    node, status = max(answers, key=lambda answer: answer[1].revision)
    if status.revision <= status.raft_index or any(
        start.had_data for start in incident.node(row).starts[-1:]
    ):
        return None
    return Cause(
        Code.STARTED_WITHOUT_WAL,
        "database",
        (row,),
        f"all members have started without their WAL, but the database of {node.name} still has the keys",
        "The raft log has started again. etcd skips its entries as already applied, so writes time out.",
        (f"save a snapshot from {node.name}, and restore it on all nodes",),
        remedies=(Remedy("recover-quorum", options=(("node", node.name),), override=True),),
        proof=f"it is at revision {status.revision}, and its raft log only at index {status.raft_index}",
    )
