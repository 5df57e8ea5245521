"""A fake StatefulSet that stops all pods together. It proves nothing about Kubernetes."""

from etcdtui.errors import NotOffered
from tests.ops.worlds import OrchestratedProvider, shown


class TogetherProvider(OrchestratedProvider):
    """A fake StatefulSet provider that supports planning a restore but cannot run one."""

    def __init__(self, lacks: str = "") -> None:
        self.lacks = lacks

    def plan_stop_all(self):
        return shown("replicas 0")

    plan_hold_all = plan_stop_all

    def plan_fence(self, nodes):
        return shown("")

    def plan_start_all(self):
        return shown("replicas 3")

    def plan_restore(self, node, *args, **options):
        return shown(f"restore {node}")

    def plan_archive(self, node, archive_id):
        return shown(f"shelve {node}")

    def plan_unarchive(self, node, archive_id):
        return shown(f"unshelve {node}")

    def plan_dry_run(self):
        if self.lacks:
            raise NotOffered(self.lacks)
        return shown("try")

    def plan_read_database(self, node, save):
        return shown(f"cat {node}")
