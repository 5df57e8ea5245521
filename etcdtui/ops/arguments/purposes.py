"""The purposes of the actions whose plans are special, as traits are for steps.

They are not declared next to the planners, because a stored plan is also judged by code that loads none:
the poller, and the search for interrupted plans.
"""

from enum import Flag, auto


class Purpose(Flag):
    """Properties of an action that the remaining steps of its plan do not show."""

    NONE = 0

    CREATES_CLUSTER = auto()
    REMOVES_CLUSTER = auto()
    REBUILDS = auto()
    """Archives the data of the nodes, and forms the cluster again."""
    FROM_SNAPSHOT = auto()
    """The data comes from a snapshot that the operator has supplied, so the keys go back in time."""
    FROM_SURVIVOR = auto()
    """The data comes from one member, and the hosts of the others may be lost."""
    CHOSEN_SETTINGS = auto()
    """The operator chooses the settings. Other actions derive theirs from the cluster."""
    OTHER_FILES = auto()
    """The nodes restart with other certificates or addresses, so their present files prove nothing."""
    REMOVES_LEFTOVERS = auto()


PURPOSES = {
    "bootstrap": Purpose.CREATES_CLUSTER,
    "destroy": Purpose.REMOVES_CLUSTER,
    "restore": Purpose.REBUILDS | Purpose.FROM_SNAPSHOT,
    "recover-quorum": Purpose.REBUILDS | Purpose.FROM_SURVIVOR,
    "salvage": Purpose.REBUILDS,
    "settings-set": Purpose.CHOSEN_SETTINGS,
    "settings-unset": Purpose.CHOSEN_SETTINGS,
    "certs-renew": Purpose.OTHER_FILES,
    "change-address": Purpose.OTHER_FILES,
    "cleanup": Purpose.REMOVES_LEFTOVERS,
}
"""By the ID of the action, which the plans of every release have."""


def purpose_of(action_id: str) -> Purpose:
    return PURPOSES.get(action_id, Purpose.NONE)
