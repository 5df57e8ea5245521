"""The script that unpacks a release on a host. Only plans that run it need tar."""

from etcdtui.providers.script import Script, script_file
from etcdtui.providers.ssh.connection.commands.shell import SAFELY
from etcdtui.providers.ssh.host.files import NOTE

SCRIPT = Script(
    NOTE,
    SAFELY,
    script_file(__name__, "unpacking.sh"),
    needs="chmod date find gzip mv rm tar uname",
    optional="flock timeout",
)
