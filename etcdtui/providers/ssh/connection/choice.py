"""Decides whether a connection needs OpenSSH. Otherwise paramiko makes it."""

import os
import subprocess
from collections.abc import Sequence

from etcdtui.providers.ssh.connection.builtin.public_keys import key_for_ssh
from etcdtui.providers.ssh.connection.hop import METHODS, Hop
from etcdtui.providers.ssh.connection.ssh_config import SSH_CONFIG_TIMEOUT


class NeedsOpenSsh(Exception):
    """The server has shown that paramiko cannot log in as ssh would. The message is the reason."""


class NeedsParamiko(Exception):
    """ssh has failed for a reason of its own, such as an unreadable key. The message is the reason."""


def may_switch(hop: Hop) -> bool:
    return hop.transport == "auto" and bool(hop.ssh)


def configured_need(hop: Hop) -> str:
    """Return the reason for OpenSSH that is known before connecting; empty if there is none."""
    if hop.transport == "openssh":
        return "ssh_transport is openssh"
    if not may_switch(hop):
        return ""
    if hop.ssh_only:
        return f"{hop.ssh_only} is set"
    return key_for_ssh(hop) if "publickey" in hop.methods else ""


def check_methods(hop: Hop, allowed: Sequence[str]) -> None:
    """Raise NeedsOpenSsh if ssh would use Kerberos with a server that allows these methods."""
    is_possible = may_switch(hop) and hop.uses_kerberos and "gssapi-with-mic" in allowed
    if is_possible and (METHODS.keys().isdisjoint(allowed) or _may_have_ticket()):
        raise NeedsOpenSsh("the server accepts Kerberos")


def _may_have_ticket() -> bool:
    try:
        done = subprocess.run(["klist", "-s"], capture_output=True, timeout=SSH_CONFIG_TIMEOUT, check=False)  # noqa: S607
    except OSError, subprocess.TimeoutExpired:
        # sssd gets tickets without Kerberos' own tools.
        return "KRB5CCNAME" in os.environ
    return done.returncode == 0
