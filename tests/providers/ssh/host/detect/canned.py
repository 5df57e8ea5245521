"""Pieces of a probe's output. They prove nothing about what the script prints on a host."""


def listed(name: str, state: str, activity: str = "inactive") -> str:
    """Return the lines about a unit that starts etcd."""
    return f"likely Id={name}.service\nlikely UnitFileState={state}\nlikely ActiveState={activity}\nlikely \n"
