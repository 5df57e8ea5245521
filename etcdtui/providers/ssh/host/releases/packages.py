"""Asks a host's package manager which package owns a file, and proposes the command for another version."""

import shlex

from etcdtui.providers.script import Script, script_file

PACKAGE_OF = Script(
    script_file(__name__, "packages_package_of.sh"),
    needs="basename dirname head readlink sed",
    optional="apk dpkg-query pacman rpm",
)
"""Defines ``package_of PATH``, which prints the install tool and the package, or nothing."""

# dpkg asks about a changed /etc/default/etcd even with -y.
_APT = "apt-get install -y -o Dpkg::Options::=--force-confold"
_COMMANDS = {
    "apt-get": (f"{_APT} NAME=VERSION-*", f"{_APT} --allow-downgrades NAME=VERSION-*"),
    "dnf": ("dnf install -y NAME-VERSION", "dnf downgrade -y NAME-VERSION"),
    "yum": ("yum install -y NAME-VERSION", "yum downgrade -y NAME-VERSION"),
    "zypper": ("zypper -n install NAME=VERSION", "zypper -n install --oldpackage NAME=VERSION"),
    "apk": ("apk add NAME~VERSION",) * 2,
    "pacman": ("pacman -U --noconfirm /var/cache/pacman/pkg/NAME-VERSION-*.zst",) * 2,
}
"""The commands for an upgrade and a downgrade."""


def example_command(tool: str, package: str, version: str, *, is_older: bool) -> str:
    """Return a command that installs exactly this version without prompting."""
    command = _COMMANDS.get(tool, _COMMANDS["apt-get"])[is_older]
    return command.replace("VERSION", shlex.quote(version or "VERSION")).replace("NAME", shlex.quote(package))
