"""Redirects the user's home directory to a test directory, also for ssh, which ignores HOME.

ssh reads the home directory from the passwd entry, so a wrapper script passes the test's configuration file
to the real ssh. Tests that use it therefore do not verify where ssh looks for its configuration.
"""

import os
import pwd
import shutil
from pathlib import Path

_getpwuid = pwd.getpwuid
_ROOT = Path(__file__).resolve().parents[2]
_SSH = """\
#!/bin/sh
case " $*" in *" -F "*) ;; *) [ -e "$HOME/.ssh/config" ] && set -- -F "$HOME/.ssh/config" "$@" ;; esac
said=$({ssh} "$@") || exit
printf '%s\\n' "$said" | sed "s#{home}/\\.ssh/#$HOME/.ssh/#g"
"""


def getpwuid_with_test_home(uid: int) -> pwd.struct_passwd:
    """Replace `pwd.getpwuid` in tests: return the passwd entry with ``HOME`` as its home directory."""
    *start, _, shell = _getpwuid(uid)
    return pwd.struct_passwd((*start, os.environ["HOME"], shell))


def path_with_ssh(home: Path) -> str:
    """Return a ``PATH`` with a wrapper that makes ``ssh -G`` use ``HOME`` as the home directory."""
    ssh, program = shutil.which("ssh") or "ssh", home / "bin" / "ssh"
    program.parent.mkdir(exist_ok=True)
    program.write_text(_SSH.format(ssh=ssh, home=_getpwuid(os.getuid()).pw_dir))
    program.chmod(0o755)
    return f"{program.parent}{os.pathsep}{os.environ['PATH']}"


def environment(home: Path) -> dict[str, str]:
    """Return environment variables that make an etcdtui subprocess use `home` as the home directory."""
    text = "import pwd\nfrom tests.support.account import getpwuid_with_test_home as f\npwd.getpwuid = f\n"
    if "INCIDENT_FOLDER" in os.environ:
        # This file hides the recorder's own.
        text += "import tests.incidents.site.sitecustomize\n"
    (home / "sitecustomize.py").write_text(text)
    return {"HOME": str(home), "PYTHONPATH": f"{home}{os.pathsep}{_ROOT}", "PATH": path_with_ssh(home)}
