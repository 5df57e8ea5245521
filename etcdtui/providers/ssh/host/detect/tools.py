"""Recognizes the etcd binary on a host by its contents, and finds the matching snapshot restore tool."""

from __future__ import annotations

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.offline.sole_member import RecoveryTools
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.shell import SAFELY
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.image import FROM_IMAGE, pod_image

PROGRAM = Script(
    SAFELY,
    r"""
# A Go binary contains the names of its packages. Only the etcd server has etcdmain.
is_etcd() {
    [ -f "$1" ] && [ "$(head -c 4 -- "$1" | tail -c 3)" = ELF ] &&
        LC_ALL=C grep -qaE 'etcd(/server(/v[0-9]+)?)?/etcdmain\.' -- "$1"
}
version() {
    is_etcd "$(command -v -- "$1")" || return 1
    safely "$1" --version 2>/dev/null | sed -n 's/^etcd Version: *\([0-9A-Za-z.+-]*\)$/\1/p' | head -n 1
}
# A release directory contains no other executables, unlike /bin.
is_release() {
    is_etcd "$1/etcd" || return 1
    for each in "$1"/*; do
        case ${each##*/} in etcd | etcdctl | etcdutl | etcd-dump-*) continue;; esac
        [ ! -f "$each" ] || [ ! -x "$each" ] || return 1
    done
}
# Prints the symlink that selects the version of a binary, if any: its directory, or the binary itself.
link_to() {
    if [ -L "${1%/*}" ] && is_release "${1%/*}"; then echo "${1%/*}"
    elif [ -L "$1" ] && is_release "$(dirname "$(readlink -f -- "$1")")"; then echo "$1"; fi
}
""",
    needs="dirname grep tail",
)
"""Shell functions that recognize etcd, so that no other file is run or replaced. Includes `SAFELY`.

``is_etcd FILE`` tests whether a file is the etcd server. ``version PROGRAM`` prints its version. See the
comments in the script for ``is_release FOLDER`` and ``link_to PROGRAM``.
"""
PROGRAM_FROM_IMAGE = Script(
    PROGRAM,
    FROM_IMAGE,
    needs="awk cat chmod cut df ls mkdir mktemp mv rm rmdir sha256sum sort sync touch tr",
    optional="ctr docker find tar timeout",
)
# Since etcd 3.6, only etcdutl can restore snapshots.
FIND_TOOL = Script(
    PROGRAM_FROM_IMAGE,
    r"""
export ETCDCTL_API=3
program=$(command -v -- "$1" || echo "$1") tool='' why=''
from_image "$2"
real=$(readlink -f -- "$program" || echo "$program")
for each in "$(dirname "$program")/etcdutl" "$(dirname "$real")/etcdutl" "$(dirname "$real")/etcdctl" \
    "$(command -v etcdutl)" "$(command -v etcdctl)"; do
    if [ ! -x "$each" ] || [ ! -f "$each" ]; then continue; fi
    if ! trusted "$each"; then why="other accounts than root can replace $each: chown -R root its folder"
    elif "$each" snapshot restore --help 2>&1 | grep -q -e --data-dir; then tool=$each; break; fi
done
""",
)
"""Shell prelude that sets `program` (etcd), `tool` (empty if none is usable) and `why` (the reason for that).

Its arguments come from `tool_arguments`.
"""


_FIND_TOOLS_SCRIPT = Script(
    FIND_TOOL,
    r"""
data=$3 started=$4
# etcd runs as the owner of the data. If that is root, refuse a binary that others can replace, unless systemd
# starts it anyway. For a static pod, the same path on the host is not the binary in the container.
if [ "$started" = 1 ] || [ "$(stat -c %u -- "$data/member")" != 0 ] || trusted "$program"; then
    echo "etcd $program"
fi
echo "version $(version "$program")"
[ -z "$tool" ] || echo "tool $tool"
[ -z "$why" ] || echo "why $why"
need=$(du -sk -- "$data/member" | cut -f1) free=$(df -Pk -- "$data" | awk 'NR == 2 { print $4 }')
echo "copies $(((free - 10240) / (need + need / 10 + 1)))"
""",
    needs="awk cut df du",
)


def tool_arguments(host: Host) -> tuple[str, str]:
    """Return the host's etcd binary and, for a static pod, its image (else empty)."""
    argv = host.etcd.argv
    program = host.etcd.binary.removesuffix(" (deleted)") or (argv[0] if argv else "") or "etcd"
    return program, pod_image(host)


def find_tools(files: Files, path: str) -> RecoveryTools:
    """Return the binaries that the owner of a data directory can run. Raises NodeError without etcd."""
    host = files.host
    started = str(int(host.etcd.manager is ServiceManager.SYSTEMD))
    output = files.run(script(_FIND_TOOLS_SCRIPT, *tool_arguments(host), path, started)).text
    fields = dict(line.split(" ", 1) for line in output.splitlines() if " " in line)
    tool, reason = fields.get("tool", ""), sanitize(fields.get("why", ""), 300)
    if "etcd" not in fields or not fields["version"]:
        raise NodeError(
            f"{host.name}: no etcd binary is available to replay the WAL{reason and f': {reason}'}",
            "install the member's etcd version on the host, or restore a snapshot instead",
        )
    return RecoveryTools(fields["etcd"], fields["version"], tool, int(fields["copies"]), reason)
