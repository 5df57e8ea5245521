"""Judges the paths that a failed start names: who may enter them, and whether the data is next to them."""

import posixpath
import re
import shlex
from itertools import accumulate, pairwise

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.base import on_node
from etcdtui.model.findings.causes.broken_files import account_of, allowed_bits
from etcdtui.model.findings.causes.incident import Cause, Incident
from etcdtui.model.findings.codes import Code
from etcdtui.model.observed.evidence import FileStatus

MAX_PATHS = 2
_PATH = re.compile(r"(?<![\w:/.@-])(?:/[\w.@+=-]+){1,20}")
_SEARCH = 0o1
_WRITE = 0o2


def paths_in(error: str) -> list[str]:
    """Return the first absolute paths in an error."""
    paths = (posixpath.normpath(word.rstrip(".")) for word in _PATH.findall(error))
    return list(dict.fromkeys(path for path in paths if path != "/"))[:MAX_PATHS]


def parts_of(path: str) -> list[str]:
    """Return ``/a`` and ``/a/b`` for ``/a/b``."""
    return list(accumulate(f"/{name}" for name in path.split("/") if name))


def describe_paths(incident: Incident, row: EndpointRow) -> tuple[str, ...]:
    """Return the owner and mode of each part of the paths in a member's error, and etcd's account."""
    files = incident.node(row).error_paths
    lines = []
    for path in paths_in(incident.exit_error(row)):
        texts = []
        for part in filter(files.__contains__, parts_of(path)):
            if (file := files[part]) is None:
                texts.append(f"{part} does not exist")
                break
            texts.append(f"{part} {file.owner}:{file.group} {file.mode:04o}")
        if texts:
            lines.append(f"path: {'; '.join(texts)}")

    if lines and (account := account_of(incident, row)):
        lines.append(f"etcd runs as {account}")
    return tuple(lines)


def _closed(incident: Incident, row: EndpointRow) -> tuple[str, FileStatus] | None:
    """Return the directory that keeps etcd's account from a path in its error, or from creating its data."""
    files = incident.node(row).error_paths
    account = account_of(incident, row)
    data_dir = posixpath.normpath(incident.settings(row).get("data-dir"))
    if not account:
        return None

    for path in paths_in(incident.exit_error(row)):
        parts = parts_of(path)
        for parent, child in pairwise(parts):
            directory = files.get(parent)
            if directory is None or not directory.is_directory:
                break
            must_create = child == data_dir and child in files and files[child] is None
            needed = _SEARCH | _WRITE if must_create else _SEARCH
            if allowed_bits(directory, account) & needed != needed:
                return parent, directory
    return None


def _denial(account: str, path: str, directory: FileStatus) -> str:
    rights = f"owner {directory.owner}, mode {directory.mode:04o}"
    return f"etcd's account {account} has no permission for {path} ({rights})"


def closed_directory(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report a directory above a path in the error. etcd 3.4 does not say that the permission was denied."""
    if (closed := _closed(incident, row)) is None:
        return None
    account = account_of(incident, row)
    path, directory = closed
    data_dir = incident.settings(row).get("data-dir").rstrip("/")
    repair = f"chmod a+x {shlex.quote(path)}"
    if allowed_bits(directory, account) & _SEARCH:
        repair = f"install -d -m 700 -o {shlex.quote(account)} {shlex.quote(data_dir)}"

    step = f"run `{repair}`"
    files = incident.node(row).files
    if any(part in files and files[part] is None for part in (data_dir, f"{data_dir}/member")):
        # With the permission, etcd would start empty.
        step = f"{data_dir} has no data: mount it, or correct data-dir. Only for a new member, {step}"

    return Cause(
        Code.FILE_ACCESS_DENIED,
        "directory",
        (row,),
        f"{row.name} does not start: {_denial(account, path, directory)}: {incident.exit_error(row)}",
        "The owner or the mode is wrong.",
        (on_node(row.name, step),),
        needs_restart=True,
        verify=on_node(row.name, f"run `namei -l {shlex.quote(path)}` and `id {shlex.quote(account)}`"),
        facts=describe_paths(incident, row),
    )


def data_beside(incident: Incident, row: EndpointRow) -> Cause | None:
    """Report unused data next to an empty data directory. A start that succeeds would begin without it."""
    node = incident.node(row)
    settings = incident.settings(row)
    if not node.data_beside or not incident.is_member(row) or incident.references(row):
        return None

    if "data-dir" not in settings.values:
        return None

    path, file = max(node.data_beside.items(), key=lambda item: item[1].changed)
    message = f"{row.name} does not start: {settings.get('data-dir')} has no data, but {path} has"
    account = account_of(incident, row)
    commands = []
    if closed := _closed(incident, row):
        message += f", and {_denial(account, *closed)}"
        if not allowed_bits(closed[1], account) & _SEARCH:
            commands.append(f"chmod a+x {shlex.quote(closed[0])}")
    if account not in ("", "root", file.owner):
        commands.append(f"chown -R {shlex.quote(account)} {shlex.quote(path)}")

    step = f"if {path} is this member's data, set `data-dir={path}` in {settings.values['data-dir'].where}"
    if commands:
        step += f", and run `{' && '.join(commands)}`"
    return Cause(
        Code.DATA_DIR_CHANGED,
        "beside",
        (row,),
        message,
        "etcd may have run with another data-dir, for example by hand. Do not start it without its data.",
        (on_node(row.name, step),),
        needs_restart=True,
        verify=on_node(row.name, f"run `ls -l {shlex.quote(path)}/member/wal`"),
        facts=describe_paths(incident, row),
    )
