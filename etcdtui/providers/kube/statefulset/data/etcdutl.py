"""Looks at a volume with the image's own ``etcdutl snapshot status``, which needs no shell."""

from etcdtui.errors import NotReadable
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.providers.kube.statefulset.data.helper_pod import Helper, HelperPods
from etcdtui.providers.parts.orchestration import VolumeStatus


def read_status(pods: HelperPods, helper: Helper) -> VolumeStatus:
    """Raises NotReadable if the database is damaged, or ProviderError."""
    tool = pods.find_tool(helper).path

    def ask(path: str) -> str | None:
        """Return the output; None if the path does not exist."""
        result = pods.run(helper, [tool, "snapshot", "status", path, "-w=json"], etcd=True, allow=range(256))
        is_absent = result.code and f"{path}: no such file or directory" in result.err  # text of Go
        return None if is_absent else result.err if result.code else result.out

    member = f"{helper.place.data_dir}/member"
    has_wal = ask(helper.place.wal_dir or f"{member}/wal") is not None
    if (output := ask(f"{member}/snap/db")) is None:
        return VolumeStatus(0, has_wal)
    try:
        return VolumeStatus(int(read_json(output)["revision"]), has_wal)
    except ValueError, KeyError, TypeError:
        raise NotReadable(f"{helper.node}: {tool}: {sanitize(output.strip()[-200:])}") from None
