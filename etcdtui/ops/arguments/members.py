"""Steps and checks for membership changes."""

from typing import Literal, TypedDict

from msgspec import UNSET, UnsetType

from etcdtui.ops.arguments.base import Arguments, CheckArgs, Lock, StepArgs, Trait


class MemberRef(TypedDict):
    """The fields of `OfMember`, which the steps and checks for one member share."""

    member: int | None
    peer_urls: tuple[str, ...]
    node: str | None


class OfMember(Arguments, frozen=True):
    """Identifies a member by its ID or, until it has been added, by its peer URLs, which are unique."""

    member: int | None = None
    peer_urls: tuple[str, ...] = ()
    node: str | None = None
    """None if the profile has no node for the member."""

    @property
    def ref(self) -> MemberRef:
        return {"member": self.member, "peer_urls": self.peer_urls, "node": self.node}


class OnNode(Arguments, frozen=True):
    """Identifies a node, and the member that it must belong to; see `OfMember`."""

    node: str
    member: int | None = None
    peer_urls: tuple[str, ...] = ()


# -- the membership ------------------------------------------------------------------------


class AddMember(OfMember, StepArgs, frozen=True, kw_only=True):
    verb = "member.add"
    lock = Lock.CLUSTER
    traits = Trait.JOINS | Trait.CHANGES_MEMBERS | Trait.SHOWS_EFFECT
    learner: bool


class PromoteMember(OfMember, StepArgs, frozen=True):
    verb = "member.promote"
    lock = Lock.CLUSTER
    traits = Trait.CHANGES_MEMBERS | Trait.SHOWS_EFFECT


class RemoveMember(OfMember, StepArgs, frozen=True):
    verb = "member.remove"
    lock = Lock.CLUSTER
    traits = Trait.STOPS | Trait.CHANGES_MEMBERS | Trait.SHOWS_EFFECT
    halt: bool = False
    """Whether to halt its node too, whose scripts would add the member again."""
    had_started: bool | UnsetType = UNSET
    """Whether the member had ever run in this cluster. The executor records it for the node's archive."""

    def own_traits(self) -> Trait:
        # The member list does not show whether the node has been halted.
        return self.traits & ~Trait.SHOWS_EFFECT if self.halt else self.traits


class UpdatePeerUrls(StepArgs, frozen=True):
    verb = "member.update"
    lock = Lock.CLUSTER
    traits = Trait.SHOWS_EFFECT
    member: int
    peer_urls: tuple[str, ...]


# -- the nodes -----------------------------------------------------------------------------


class PrepareNode(OnNode, StepArgs, frozen=True, kw_only=True):
    """Write the settings with which a node joins the current members."""

    verb = "node.prepare"
    traits = Trait.JOINS | Trait.CHANGES_MEMBERS | Trait.ON_OWN_NODE
    peer_url: str
    client_url: str
    member_name: str = ""


class RequireData(OnNode, StepArgs, frozen=True):
    """Configure a node to refuse to start without its data."""

    verb = "node.require-data"
    traits = Trait.ON_OWN_NODE | Trait.NOTHING_TO_UNDO | Trait.AUXILIARY


class DecommissionNode(OnNode, StepArgs, frozen=True):
    """Stop a node if it runs, remove it from the provider's nodes and archive its data."""

    verb = "node.retire"
    traits = Trait.CHANGES_MEMBERS | Trait.ON_OWN_NODE | Trait.NEEDS_MEMBER_DATA | Trait.REPORTED
    part: Literal["begin", "finish"] | UnsetType = UNSET
    """Set if the work is split in two steps, so that others can run while the node's pod terminates."""

    def own_traits(self) -> Trait:
        return self.traits & ~Trait.REPORTED if self.part == "begin" else self.traits


class ArchiveOldData(StepArgs, frozen=True):
    """Archive the data of a stopped node whose member is removed."""

    verb = "node.set-aside"
    traits = (
        Trait.CHANGES_MEMBERS
        | Trait.ON_OWN_NODE
        | Trait.NEEDS_STOPPED_NODE
        | Trait.NEEDS_MEMBER_DATA
        | Trait.REPORTED
    )
    node: str
    stamp: str = ""
    """The time of planning, which names the archive."""
    member: int | UnsetType | None = UNSET
    """With `peer_urls`, the new member, if a resumed plan repeats the step. See `OfMember`."""
    peer_urls: tuple[str, ...] | UnsetType = UNSET


class AddHost(StepArgs, frozen=True):
    """Add a new member's host to the profile."""

    verb = "profile.add-host"
    lock = Lock.NONE
    traits = Trait.AUXILIARY | Trait.REPORTED
    node: str
    host: str
    """As the operator has typed it: ``[user@]host[:port]``."""


class DropHost(StepArgs, frozen=True):
    """Take a replaced member's host out of the profile."""

    verb = "profile.drop-host"
    lock = Lock.NONE
    traits = Trait.AUXILIARY | Trait.REPORTED
    node: str


class StartDependencies(StepArgs, frozen=True):
    """Start the failed units that a node's etcd requires."""

    verb = "node.start-dependencies"
    traits = Trait.ON_OWN_NODE | Trait.NOTHING_TO_UNDO | Trait.AUXILIARY
    node: str


class HaltNode(StepArgs, frozen=True):
    """Keep a pod's scripts from changing the member list."""

    verb = "node.halt"
    traits = Trait.ON_OWN_NODE
    node: str


class SetSize(StepArgs, frozen=True):
    """Set the number of pods."""

    verb = "nodes.size"
    traits = Trait.JOINS | Trait.CHANGES_MEMBERS | Trait.SHOWS_EFFECT
    size: int
    node: str
    """The pod that is added or removed."""


class DiscardData(StepArgs, frozen=True):
    """Delete the volumes of a removed pod."""

    verb = "node.discard"
    traits = Trait.CHANGES_MEMBERS | Trait.ON_OWN_NODE | Trait.DELETES_DATA
    node: str


class ReplaceVolume(StepArgs, frozen=True):
    verb = "node.empty"
    traits = Trait.RESTARTS | Trait.JOINS | Trait.CHANGES_MEMBERS | Trait.ON_OWN_NODE | Trait.DELETES_DATA
    node: str
    marks: dict[str, str]
    """The UIDs of the volumes to delete."""
    peer_urls: tuple[str, ...]
    registers_itself: bool = False
    """Whether the pod adds its own member after this step."""


class TryPlacement(StepArgs, frozen=True):
    """Check that other machines can run these pods, without changing them."""

    verb = "nodes.try-placement"
    traits = Trait.NOTHING_TO_UNDO | Trait.AUXILIARY
    nodes: tuple[str, ...]


class SetMinAvailable(StepArgs, frozen=True):
    """Set ``minAvailable`` of the PodDisruptionBudget."""

    verb = "nodes.keep"
    keep: int


# -- preconditions -------------------------------------------------------------------------

Change = Literal["add", "remove", "promote", "update"]


class MembershipChange(OfMember, CheckArgs, frozen=True, kw_only=True):
    change: Change
    learner: bool = False
    """Whether the member is added as a learner."""
    max_learners: int | None = 1
    """The number of learners that etcd allows; None if it is unknown."""


class EtcdAllows(MembershipChange, frozen=True):
    """Also a verification, which waits until the members have been connected for long enough."""

    name = "etcd-allows"


class QuorumAfterChange(MembershipChange, frozen=True):
    name = "quorum-after-change"


class VotersAsPlanned(MembershipChange, frozen=True, kw_only=True):
    name = "voters-as-planned"
    voters: int
    """The number of voters before the change."""


class QuorumIfCutOff(CheckArgs, frozen=True):
    name = "quorum-if-cut-off"
    traits = Trait.NEEDS_OTHER_VOTERS
    member: int


class HoldsNoVote(OfMember, CheckArgs, frozen=True):
    name = "holds-no-vote"


class HaltIsCertain(CheckArgs, frozen=True):
    name = "halt-is-certain"
    reason: str
    """The reason why the pod cannot be halted, as found at planning time."""


class NoMember(CheckArgs, frozen=True):
    name = "no-member"
    traits = Trait.FAILS_WHEN_DONE
    node: str
    peer_urls: tuple[str, ...]


# -- verifications -------------------------------------------------------------------------


class MemberListed(OfMember, CheckArgs, frozen=True, kw_only=True):
    name = "member-listed"
    voter: bool
    """Whether it must be a voter."""


class MemberGone(OfMember, CheckArgs, frozen=True):
    name = "member-gone"


class NodeDecommissioned(CheckArgs, frozen=True):
    name = "node-retired"
    node: str


class LearnerInSync(OfMember, CheckArgs, frozen=True):
    name = "learner-in-sync"
    traits = Trait.AWAITS_JOIN


class Joined(OfMember, CheckArgs, frozen=True, kw_only=True):
    name = "joined"
    traits = Trait.AWAITS_JOIN
    hold: float
    """Seconds for which all members must be healthy."""
    apart: tuple[int, ...] = ()
    """IDs of the members that may be unhealthy."""
    is_new: bool = False
    """Whether the time in which the member responded as a learner counts too."""


class JoinedByScript(OfMember, CheckArgs, frozen=True, kw_only=True):
    """A pod has added its own member. For `hold`, see `Joined`."""

    name = "joined-by-itself"
    traits = Trait.AWAITS_JOIN
    hold: float


class StaysHealthy(CheckArgs, frozen=True):
    """See `Joined` for the fields."""

    name = "steady"
    hold: float
    apart: tuple[int, ...]


class HasPeerUrls(CheckArgs, frozen=True):
    name = "peer-urls-set"
    member: int
    peer_urls: tuple[str, ...]
