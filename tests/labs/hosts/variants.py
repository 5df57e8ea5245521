"""Gives lab hosts other tools, login shells, umasks and mount options. They remain Debian with systemd."""

import contextlib
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine
from tests.labs.hosts.packages import unpack

APPLETS = "/opt/applets"
"""The only directory in the PATH of a BusyBox host, for logins and for sudo."""
# Alpine's BusyBox has nohup and flock, but Debian's does not. The other programs are never applets.
_BUSYBOX = f"""
mkdir {APPLETS}; busybox --install -s {APPLETS}
for name in nohup flock sudo systemctl journalctl busctl getent useradd groupadd etcd etcdctl etcdutl; do
    ! found=$(PATH=/usr/local/bin:$PATH command -v $name) || ln -s "$found" {APPLETS}/
done
echo 'SetEnv PATH={APPLETS}' > /etc/ssh/sshd_config.d/variant.conf
echo 'Defaults secure_path={APPLETS}' >> /etc/sudoers.d/variant
"""
_ACCOUNT = """
usermod -s "$(PATH=$PATH:/opt/applets command -v "$1")" op
echo 'echo "Authorized use only!"; echo "All activity is logged." >&2' > /home/op/.ssh/rc
echo "session optional pam_umask.so umask=$2 # variant" >> /etc/pam.d/sshd
echo "Defaults umask=$2" >> /etc/sudoers.d/variant
for folder in $3; do mount --bind $folder $folder; mount -o remount,bind,noexec $folder; done
systemctl reload ssh
"""
_REVERT = f"""
usermod -s /bin/bash op
sed -i '/# variant$/d' /etc/pam.d/sshd
rm -rf {APPLETS} /home/op/.ssh/rc /etc/ssh/sshd_config.d/variant.conf /etc/sudoers.d/variant
for folder in $1; do umount -l $folder; done
systemctl reload ssh
"""


@dataclass(frozen=True)
class Variant:
    """A host whose logins print a banner.

    Args:
        shell: the login shell of ``op``. With ``ash``, all tools are those of BusyBox.
        umask: of logins and of sudo.
    """

    shell: str
    umask: str
    noexec: str = "/tmp /var/tmp"

    def apply(self, machine: Machine) -> None:
        if self.shell != "dash":
            unpack(machine.root, "busybox" if self.shell == "ash" else self.shell)
        script = _BUSYBOX * (self.shell == "ash") + _ACCOUNT
        machine.run("sh", "-ec", script, "sh", self.shell, self.umask, self.noexec)


@contextlib.contextmanager
def varied(lab: Lab, variants: Mapping[str, Variant]) -> Iterator[None]:
    """Within the block, the named hosts are these variants."""
    try:
        with ThreadPoolExecutor(len(variants)) as pool:
            list(pool.map(lambda name: variants[name].apply(lab[name]), variants))
        lab.wait_ssh(*variants)
        yield
    finally:
        for name, variant in variants.items():
            lab[name].run("sh", "-c", _REVERT, "sh", variant.noexec)
        lab.wait_ssh(*variants)
