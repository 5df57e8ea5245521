"""Unpacks Debian's Docker, Compose and Podman into the cache. It installs and starts nothing."""

import shutil
import subprocess

from tests.support.releases import FOLDER

ENGINE = FOLDER.parent / "container-engine"
_UNPACK = r"""
wanted='docker.io containerd runc iptables docker-compose podman crun netavark aardvark-dns openssh-server'
wanted="$wanted openssh-client iproute2 sudo"
mkdir -p debs root/usr/bin root/usr/sbin root/usr/lib; cd debs
for each in bin sbin lib; do ln -s usr/$each ../root/$each; done
missing=$(apt-get -s install --no-install-recommends $wanted | awk '/^Inst/ { print $2 }')
apt-get -qq -o APT::Sandbox::User=root download $(printf '%s\n' $wanted $missing | sort -u)
for each in *.deb; do dpkg-deb --fsys-tarfile "$each" | tar -x --keep-directory-symlink -C ../root; done
for each in iptables ip6tables; do ln -sf xtables-nft-multi ../root/usr/sbin/$each; done
cd ..; rm -r debs
"""


def unpack() -> None:
    if not ENGINE.exists():
        part = ENGINE.with_suffix(".part")
        shutil.rmtree(part, ignore_errors=True)
        part.mkdir(parents=True)
        subprocess.run(["sh", "-ec", _UNPACK], cwd=part, check=True)
        part.rename(ENGINE)


if __name__ == "__main__":
    unpack()
