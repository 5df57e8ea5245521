"""The names of risks that an operator can accept, and the flags with which advice waives one check."""

from enum import StrEnum


class Risk(StrEnum):
    """A harm that refuses a plan. The value is its name for ``--waive``, which accepts no other harm."""

    DATA_LOSS = "data-kept"
    """Data is given up. This one is accepted with ``--accept-data-loss``."""
    SECOND_CLUSTER = "quorum-gone"
    """Members that the plan leaves out may form or remain a cluster of their own."""
    SPLIT_BY_START = "one-cluster"
    """A node that the plan starts may serve as a cluster of its own."""
    OPEN_ACCESS = "access-kept"
    """Someone gains access, for example because authentication is turned off."""
    LOCKOUT = "clients-keep-access"
    UNVERIFIED_SNAPSHOT = "snapshot-is-intact"
    """A snapshot may be damaged, or may have a corrupt member's data."""
    CORRUPT_SOURCE = "no-corrupt-alarm"
    """The data of a member that etcd has found corrupt would become the data of all."""
    MISSED_EVENTS = "watchers-notice"
    """Revisions may repeat, so that watchers miss writes without an error."""
    UNINTENDED_KEYS = "keys-as-intended"
    """A selection probably has more keys than the operator meant."""
    OLD_PATRONI_STATE = "patroni-state"
    INVALID_CERTIFICATE = "certs-valid"
    DEFECTIVE_VERSION = "version-is-sound"
    """A known defect of this etcd version can damage the data."""
    LATER_CHANGE = "as-expected"
    """The plan would overwrite a change that someone has made since."""


WAIVE_OUTAGE = "--waive=quorum-after-loss"
"""For a stop or restore of all members."""
WAIVE_ABSENT_MEMBERS = "--waive=quorum-gone"
"""For a recovery while other members might still return."""
WAIVE_OLDER_DATA = "--waive=data-is-older"
"""For a start on data that looks outdated."""
