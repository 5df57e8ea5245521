"""The part of a full probe that detects the etcd service: parent processes, containers, units and manifests.

The script never executes anything that it finds.
"""

from etcdtui.providers.script import Script, script_file
from etcdtui.providers.ssh.host.detect.probe import PROBE

# survey.sh continues the probe script and uses its variables.
FULL_PROBE = Script(
    "# shellcheck disable=SC2013,SC2086,SC3013\n",
    PROBE,
    script_file(__name__, "survey.sh"),
    needs="awk basename head readlink sort tail",
    optional="busctl getent",
)
"""Takes the `probe_arguments` of a full probe."""
IF_ROOTLESS = Script('[ ! -d "${XDG_DATA_HOME:-$HOME/.local/share}/containers" ] || exec "$@"')
"""Runs a command if the account has used Podman. Otherwise Podman would set up its storage."""
