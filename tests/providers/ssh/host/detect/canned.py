"""Pieces of a probe's output. They prove nothing about what the script prints on a host."""

import hashlib
import json


def inspected(name: str, *argv: str, tool: str = "docker", mounts=None, **more) -> str:
    """Return the line about a stopped container. A mount without a source is a volume with a driver."""
    kinds = ({"Type": "bind" if at else "volume", "Destination": to, "Source": at or "/driver"}
             for to, at in (mounts or {}).items())  # fmt: skip
    found = {"Id": hashlib.sha256(name.encode()).hexdigest(), "Name": f"/{name}", "Mounts": list(kinds)}
    found |= {"Path": argv[0], "Args": argv[1:], "State": {"Status": "exited"}, **more}
    return f"inspected {tool} {json.dumps(found)}\n"


def listed(name: str, state: str, activity: str = "inactive") -> str:
    """Return the lines about a unit that starts etcd."""
    return f"likely Id={name}.service\nlikely UnitFileState={state}\nlikely ActiveState={activity}\nlikely \n"
