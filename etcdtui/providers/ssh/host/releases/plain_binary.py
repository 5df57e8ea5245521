"""The script that replaces an etcd binary which neither a symlink nor a package manages."""

from etcdtui.providers.script import Script, script_file
from etcdtui.providers.ssh.host.detect.tools import PROGRAM
from etcdtui.providers.ssh.host.releases.packages import PACKAGE_OF

VERSIONS_DIR = ".etcd-versions"
"""Holds a directory for each version. It is next to the binary, where files are allowed to be executed."""

# Every file is copied before the first is renamed, so a full disk changes nothing. etcd is renamed last,
# because its version shows whether an interrupted replacement must be repeated.
REPLACE = Script(
    PROGRAM,
    PACKAGE_OF,
    script_file(__name__, "plain_binary_replace.sh"),
    needs="cat cp mkdir mv rm sha256sum sync",
)
