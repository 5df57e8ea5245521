"""The traits of nodes in the released recipes. A provider with an `Orchestration` has them all."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Traits:
    restarts_nodes: bool = False
    starts_in_order: bool = False
    has_volumes: bool = False
    runs_images: bool = False
    mounts_files: bool = False


def traits(provider: object) -> Traits:
    declared = getattr(provider, "traits", None)
    return declared if isinstance(declared, Traits) else Traits(*[hasattr(provider, "plan_size")] * 5)
