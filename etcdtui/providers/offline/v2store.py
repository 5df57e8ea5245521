"""Runs ``etcdutl check v2store`` for a running member. etcd 3.6 panics on keys written through the v2 API."""

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.script import Script

# etcdutl renames snapshot files that it cannot read, and etcd may be writing one, so give it copies. The WAL
# needs no copy: etcdutl only reads it and tolerates an incomplete last record.
SCRIPT = Script(
    """
tool=$1; [ -x "$tool" ] || tool=$(command -v etcdutl) || { echo "there is no etcdutl"; exit 1; }
work=$(mktemp -d) || exit 1
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/member/snap"
cp "$2"/member/snap/*.snap "$work/member/snap/" 2>/dev/null
"$tool" check v2store --data-dir "$work" --wal-dir "$3" 2>&1
""",
    needs="cp mkdir mktemp rm",
)
"""Script arguments: the path of etcdutl, the data directory and the WAL directory."""
TIMEOUT = 120.0
"""Timeout in seconds for reading the WAL since the last snapshot."""


def judge(node: str, code: int, text: str) -> str:
    """Turn the script's output into a message. Raises NodeError if etcd 3.6 would reject the data."""
    verdict = next((line.strip() for line in reversed(text.splitlines()) if line.strip()), "")
    if "custom" in verdict and code:  # text of etcdutl
        raise NodeError(
            f"{node}: {sanitize(verdict, 200)}: etcd 3.6 does not start with this data",
            "migrate the keys to v3 and delete them, remove --enable-v2 and restart the member once with "
            "--snapshot-count=1 (etcd.io/docs/latest/upgrades/upgrade_3_6)",
        )

    if code:
        return f"{node}: not checked: {sanitize(verdict, 200)}"
    return f"{node}: {sanitize(verdict, 200)}"
