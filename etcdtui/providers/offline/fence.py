"""The fence: a file named ``member`` in an empty data directory, with which etcd does not start.

It is in the data directory, because Ansible or a GitOps tool may put the old configuration back.
"""

import os
import pwd

from etcdtui.model.text import sanitize
from etcdtui.providers.script import Script, script_file

# An empty file is a fence too, because a full disk takes no text.
IS_FENCE = Script(
    """
fence_title='This file is a fence of etcdtui. etcd does not start while it exists.'
is_fenced() {
    [ -f "$1/member" ] || return 1
    [ ! -s "$1/member" ] || { read -r title <"$1/member" && [ "$title" = "$fence_title" ]; }
}
"""
)
"""``is_fenced DIRECTORY``."""
UNFENCE = Script(IS_FENCE, 'unfence() { ! is_fenced "$1" || rm -f -- "$1/member"; }\n', needs="rm")
"""``unfence DIRECTORY`` removes a fence, and nothing else that is named ``member``."""
FENCE = Script(script_file(__name__, "fence.sh"), optional="date")
"""``fence DIRECTORY ARCHIVE OPERATOR`` does nothing if ``member`` exists. It comes after `IS_FENCE`."""


def operator() -> str:
    """Return ``user@host`` of the person who runs etcdtui."""
    try:
        user = os.environ.get("SUDO_USER") or pwd.getpwuid(os.getuid()).pw_name
    except KeyError:
        user = str(os.getuid())
    return sanitize(f"{user}@{os.uname().nodename}", 80)
