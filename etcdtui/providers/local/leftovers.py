"""The leftovers in the directory of a local cluster."""

from collections.abc import Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace
from pathlib import Path

from etcdtui.model.leftovers import ARCHIVE, Area, Leftover, Survey, Wanted, merge_surveys
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.providers.leftovers.directory_search import (
    TIMEOUT,
    UsedPath,
    around_data,
    find_files,
    named_places,
    remove_files,
    write_note_file,
)
from etcdtui.providers.leftovers.named_paths import paths_in_settings
from etcdtui.providers.local.cluster import LocalCluster
from etcdtui.providers.local.cluster_file import CLUSTER_FILE
from etcdtui.providers.local.data_dir import ARCHIVES, LocalData
from etcdtui.providers.local.reconfigure import LocalSettings
from etcdtui.providers.offline.data_dir import DataFiles, LocalFiles


class LocalLeftovers:
    def __init__(self, cluster: LocalCluster) -> None:
        self._cluster = cluster

    def find(
        self, node: str | None = None, *, may_create_pod: bool = True, only_archives: Wanted | None = None
    ) -> Survey:
        del may_create_pod
        directory = self._cluster.directory
        places = [
            UsedPath(Area.LOCAL_ARCHIVES, str(directory / ARCHIVES), "/"),
            UsedPath(Area.CONFIGURATION, str(directory / CLUSTER_FILE), "."),
        ]
        for spec in self._cluster.refresh().nodes:
            data = LocalData(self._cluster, spec.name)
            places += around_data(data.data_dir)
            # Data on another disk is archived there.
            places += (UsedPath(Area.LOCAL_ARCHIVES, data.data_dir, joint) for joint in "./")
            if only_archives is None:
                settings = data.member_settings()
                places += (UsedPath(Area.CONFIGURATION, settings.get(name), ".") for name in FILE_KINDS)
                places += named_places(self._named_paths(spec.name))

        def is_selected(leftover: Leftover) -> bool:
            named = self._with_node(leftover)
            return node in (None, named.node) and (only_archives is None or only_archives(named))

        archives = is_selected if only_archives else None
        survey = find_files(self._cluster.spec.name, places, self._run, only_archives=archives)
        selected = map(self._with_node, filter(is_selected, survey.leftovers))
        return merge_surveys([Survey(tuple(selected), survey.unread)])

    def _named_paths(self, node: str) -> list[str]:
        """Return the paths of a node's next start, and of its running process."""
        command = self._cluster.command(node)
        running = LocalSettings(self._cluster).running_settings(node) or {}
        settings = [*parse_flags(command).items(), *running.items()]
        return [command[0], *paths_in_settings(settings, str(self._cluster.directory))]

    def _with_node(self, leftover: Leftover) -> Leftover:
        return replace(leftover, node=self._node_of(leftover))

    def _node_of(self, leftover: Leftover) -> str:
        for spec in self._cluster.spec.nodes:
            data_dir = LocalData(self._cluster, spec.name).data_dir
            if leftover.path.startswith((f"{data_dir}.", f"{data_dir}/")):
                return spec.name
        # An archive is named after its node, which may have been removed.
        return Path(leftover.path).name.partition("-")[0] if leftover.kind is ARCHIVE else ""

    def remove(self, node: str, leftovers: Sequence[Leftover]) -> None:
        del node
        remove_files(leftovers, self._run)

    def write_note(self, node: str, data_dir: str, text: str) -> None:
        del node
        write_note_file(data_dir, text, self._run)

    def open_archive(self, node: str, data_dir: str) -> AbstractContextManager[DataFiles]:
        del node
        return nullcontext(LocalFiles(Path(data_dir)))

    def _run(self, argv: Sequence[str]) -> str:
        return LocalData(self._cluster, self._cluster.spec.name).run(argv, timeout=TIMEOUT).out
