"""Recognizes the etcd binary on a host by its contents, and finds the matching snapshot restore tool."""

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.offline.sole_member import RecoveryTools
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import SAFELY
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.image import FROM_IMAGE, pod_image
from etcdtui.providers.ssh.host.service.managers import manager_of

PROGRAM = Script(SAFELY, script_file(__name__, "tools_program.sh"), needs="dirname grep tail")
"""Shell functions that recognize etcd, so that no other file is run or replaced. Includes `SAFELY`.

``is_etcd FILE`` tests whether a file is the etcd server. ``version PROGRAM`` prints its version. See the
comments in the script for ``is_release FOLDER`` and ``link_to PROGRAM``.
"""
PROGRAM_FROM_IMAGE = Script(
    PROGRAM,
    FROM_IMAGE,
    needs="awk cat chmod cut df ls mkdir mktemp mv rm rmdir sha256sum sort sync touch tr",
    optional="ctr docker find podman tar timeout",
)
# Since etcd 3.6, only etcdutl can restore snapshots.
FIND_TOOL = Script(PROGRAM_FROM_IMAGE, script_file(__name__, "tools_find_tool.sh"))
"""Shell prelude that sets `program` (etcd), `tool` (empty if none is usable) and `why` (the reason for that).

Its arguments come from `tool_arguments`.
"""


_FIND_TOOLS_SCRIPT = Script(FIND_TOOL, script_file(__name__, "find_tools.sh"), needs="awk cut df du stat")


def tool_arguments(host: Host) -> tuple[str, str]:
    """Return the host's etcd binary and, for a static pod or a container, its image (else empty)."""
    argv = host.etcd.argv
    program = host.etcd.binary.removesuffix(" (deleted)") or (argv[0] if argv else "") or "etcd"
    return program, pod_image(host)


def find_tools(files: Files, path: str, wal_dir: str = "") -> RecoveryTools:
    """Return the binaries that the owner of a data directory can run. Raises NodeError without etcd."""
    host = files.host
    started = str(int(manager_of(host).vouches_for_binary))
    output = files.run(script(_FIND_TOOLS_SCRIPT, *tool_arguments(host), path, started, wal_dir)).text
    fields = dict(line.split(" ", 1) for line in output.splitlines() if " " in line)
    tool = fields.get("tool", "")
    reason = sanitize(fields.get("why", ""), 300)
    if "etcd" not in fields or not fields["version"]:
        raise NodeError(
            f"{host.name}: no etcd binary is available to replay the WAL{reason and f': {reason}'}",
            "install the member's etcd version on the host, or restore a snapshot instead",
        )
    return RecoveryTools(fields["etcd"], fields["version"], tool, int(fields["copies"]), reason)
