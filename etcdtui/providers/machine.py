"""Names machines and addresses for a `Location`, so that they mean the same wherever they are read."""

import hashlib
import os
from functools import cache
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.model.identity import is_relative
from etcdtui.model.state.advertised import is_loopback

MACHINE_ID_VARIABLE = "ETCDTUI_MACHINE_ID"
"""Identifies a job whose container is a new machine at every run."""
_INTERFACES = Path("/sys/class/net")


def machine_label(hostname: str, machine_id: str) -> str:
    """Clones share the machine ID, and unrelated hosts the name. systemd asks to keep the ID private."""
    digest = hashlib.sha256(f"etcdtui {machine_id}".encode()).hexdigest()
    return f"{hostname}#{digest[:12]}"


@cache
def this_machine() -> str:
    if machine_id := os.environ.get(MACHINE_ID_VARIABLE, ""):
        return machine_label("job", machine_id)
    with suppress(OSError):
        machine_id = Path("/etc/machine-id").read_text(encoding="ascii", errors="replace").strip()
    return machine_label(os.uname().nodename, machine_id)


def this_hardware() -> str:
    """Like `this_machine`, but different on a clone, which gets a new MAC address."""
    cards = []
    if not os.environ.get(MACHINE_ID_VARIABLE):
        for path in _INTERFACES.glob("*"):
            with suppress(OSError, ValueError):
                # A system container has only a virtual card.
                if (path / "device").exists() or path.name in ("eth0", "host0"):
                    cards.append((int((path / "ifindex").read_text()), (path / "address").read_text()))
    return machine_label(this_machine(), min(cards)[1]) if cards else this_machine()


def qualified(address: str, host: str, profile: str) -> str:
    """Add the context of an address. `host` is its first host; empty for a unix socket."""
    if host in ("", "::1") or (":" not in host and is_loopback(f"//{host}")):
        return f"{address} on {this_machine()}"
    return f"{address} of {profile}" if is_relative(host) else address
