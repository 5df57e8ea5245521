"""The steps that remove leftovers."""

from etcdtui.ops.arguments.base import Arguments, StepArgs, Trait


class Selected(Arguments, frozen=True):
    """The stored form of a `Leftover`. Only a path that a new search returns is ever deleted."""

    kind: str
    path: str
    data_dir: str = ""


class RemoveLeftovers(StepArgs, frozen=True):
    verb = "leftovers.remove"
    holder: str
    """The `Leftover.node`, which may no longer be a node of the cluster."""
    selected: tuple[Selected, ...]

    def own_traits(self) -> Trait:
        has_data = any(selected.data_dir for selected in self.selected)
        return Trait.DELETES_DATA if has_data else Trait.NONE


class HandBack(StepArgs, frozen=True):
    """Take the locks, so that the runner removes an interrupted plan's leftovers from a StatefulSet."""

    verb = "statefulset.hand-back"
    traits = Trait.NOTHING_TO_UNDO | Trait.AUXILIARY
