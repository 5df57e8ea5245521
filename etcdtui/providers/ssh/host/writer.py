"""The shell functions and scripts that replace or restore etcd's files on a host."""

from etcdtui.providers.preludes import EXISTS, LIKE, MADE
from etcdtui.providers.script import Script, script_file

WRITER = Script(
    EXISTS, LIKE, MADE, script_file(__name__, "writer.sh"), needs="cat chmod cp id ln mv readlink rm sync wc"
)
"""Shell prelude for scripts that run with ``set -e``. FILE must come from ``real``, so that symlinks stay.

``real PATH``: prints the file that a path leads to.
``back_up FILE BACKUP``: copies a file with its owner, mode, ACL and SELinux label, and marks the copy.
``stage FILE BYTES MODE [OWNER]``: writes stdin to ``FILE.etcdtui-part``, which has the attributes of FILE.
MODE applies only to a new file, or together with OWNER. The caller removes the part after a failure.
``commit SOURCE FILE [OLD]``: replaces FILE with a staged file or a backup, and tries to keep it as OLD.
"""

CHECK = Script(WRITER, script_file(__name__, "writer_check.sh"), needs="awk df dirname")
# Standard input has a line "MODE BYTES BASE64 end" for each file, so that no private key is in a command
# line. All files are staged first: a full disk or a lost connection then leaves the old files in place.
REPLACE = Script(WRITER, script_file(__name__, "writer_replace.sh"), needs="base64 dirname mkdir")
# The replaced file is kept too, because someone may have edited it since.
RESTORE = Script(WRITER, script_file(__name__, "writer_restore.sh"))
READ = Script(
    WRITER,
    r"""
set -e
# With an ending before the path, it reads the file of that name next to the link's target.
if [ $# = 2 ]; then file=$(real "$2"); set -- "$file$1"; fi
exists "$1" || exit 0
echo present; base64 < "$1"
""",
    needs="base64",
)
