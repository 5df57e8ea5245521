"""The places where a manually started etcd logs: a file, its data directory, and the journal.

etcd 3.3 and 3.4 log to the journal if their parent is PID 1, as after ``nohup etcd &`` in a script. Such
entries have no unit of their own, so the settings that a start logs show which member has written them.
"""

import json
import posixpath

from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.environment import parse_variables
from etcdtui.providers.script import NAMED_INPUTS, Script, named, script, script_file
from etcdtui.providers.ssh.host.detect.detection import DetectedService
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.journal import JOURNAL_BEGINS

_READ = Script(
    NAMED_INPUTS,
    script_file(__name__, "process_log.sh"),
    needs="awk cat cut date grep sed sort tail tr",
    optional="journalctl",
)


def spare_log(detected: DetectedService) -> str:
    """Return the log of a process that has no usable file. etcd can always write to its data directory."""
    return detected.data_dir and posixpath.join(detected.data_dir, "etcd.log")


def log_command(host: Host, lines: int = 0, *, since: str = "", follow: bool = False) -> list[str]:
    """Return the command that prints the last lines, or all lines since a time on the host's clock."""
    detected = host.etcd
    pid = host.detection.pid(host.configured)
    # A running process that is known to write elsewhere may have left an old file there.
    writes_elsewhere = pid is not None and bool(detected.binary) and not detected.log_file
    inputs = named(
        log=detected.log_file,
        spare_log="" if writes_elsewhere else spare_log(detected),
        uid=str(_account(host)),
        pid=str(pid or ""),
        marks="\n".join(journal_marks(detected)),
        lines=str(lines),
        since=since,
        separator=JOURNAL_BEGINS if follow else "",
    )
    return script(_READ, *inputs)


def _account(host: Host) -> int:
    """The profile's `command` names no account, so the owner of the data stands in for it."""
    probe = host.detection.probe
    known = (host.etcd.uid, probe.owner if probe else -1, host.shell.uid)
    return next((uid for uid in known if uid >= 0), 0)


def journal_marks(detected: DetectedService) -> list[str]:
    """Return the texts that ``journalctl -o json`` has only for the starts of this member.

    A name is not among them, because the members of two clusters on one host often share it.
    """
    given = parse_variables(detected.env) | parse_flags(detected.argv)
    directories = (path for path in (detected.data_dir, given.get("data-dir", "")) if path.startswith("/"))

    marks = []
    for directory in dict.fromkeys(directories):
        marks.append(_whole(f"data dir = {directory}"))
        marks.append(_whole(f"recognized and used environment variable ETCD_DATA_DIR={directory}"))
        marks.append(_part(f'"data-dir":"{directory}"'))
        # The field _CMDLINE, for a start that has failed before it logged its settings.
        for flag in (_part(f"-data-dir={directory}"), _part(f"-data-dir {directory}")):
            marks += (f"{flag} ", f'{flag}"')

    if detected.client_urls:
        marks.append(_whole(f"advertise client URLs = {','.join(sorted(detected.client_urls))}"))
    if detected.config_file.startswith("/"):
        marks.append(_part(f'server configuration from "{detected.config_file}"'))
    return marks


def _whole(message: str) -> str:
    return json.dumps(message, ensure_ascii=False)


def _part(text: str) -> str:
    return _whole(text)[1:-1]
