"""Recovers from quorum loss by turning a local node's data into a new single-member cluster."""

from __future__ import annotations

import contextlib
import os
import shutil
import signal
import subprocess
from dataclasses import replace
from pathlib import Path

from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.effective import resolve
from etcdtui.providers import sole_member
from etcdtui.providers.data_dir import LocalFiles, inspect_survivor
from etcdtui.providers.local.cluster import DIRECTORY_LOCK_TIMEOUT, LocalCluster
from etcdtui.providers.local.cluster_file import JsonFile, locked
from etcdtui.providers.local.data_dir import NOTE, LocalArchive, restore_tool, start_settings
from etcdtui.providers.sole_member import RecoveryTools, SoleMember


class LocalRecovery(LocalArchive):
    """`LocalProvider` mixin that recovers from quorum loss; see `HasOfflineTools`."""

    directory: Path
    _cluster: LocalCluster

    def check_force_new(self, node: str, archive_id: str) -> SoleMember:
        return self._choose(node, self._cluster.node(node).data_dir, archive_id)[0]

    def _choose(self, node: str, data_dir: Path, archive_id: str) -> tuple[SoleMember, RecoveryTools]:
        held = inspect_survivor(node, LocalFiles(data_dir))
        if held.empty:
            raise NodeError(f"{node}: {data_dir} holds no data", "choose another node")
        binary, spec = self._cluster.binary_for(node), self._cluster.spec
        tool = ""
        with contextlib.suppress(ProviderError):
            (tool,) = restore_tool(binary)
        size = sum(path.stat().st_size for path in data_dir.rglob("*") if path.is_file())
        copies = int(shutil.disk_usage(self.directory).free / (size * 1.1 + 1))
        settings = resolve(of_argv(self._cluster.command(node), ""))
        means = RecoveryTools(binary.path, binary.version, tool, copies, settings=settings)
        token = self._cluster.node(node).spec.token or spec.token
        return sole_member.choose(node, node, held, token, f"recovered-{archive_id}", means), means

    def describe_copy(self, node: str, archive_id: str, sole: SoleMember) -> str:
        data_dir = self._cluster.node(node).data_dir
        return sole_member.describe(str(data_dir), str(self.archived(node, archive_id)), sole)

    def copy_archived(self, node: str, archive_id: str, *, keep: bool = True, bump: int = 0) -> str:
        archive, archived = self.archive_dir(node, archive_id), self.archived(node, archive_id)
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            spec, local = self._cluster.refresh(), self._cluster.node(node)
            local.check_stopped()
            settings = start_settings(JsonFile(archive / NOTE).read() or {}, archive)
            if not (local.data_dir / "member").exists():
                survivor, means = self._choose(node, archived, archive_id)
                survivor = replace(survivor, undoable=keep)
                # Save only the token for now. The other settings would let the still empty node bootstrap a
                # cluster.
                self._cluster.save(spec.changed(replace(local.spec, token=survivor.token)))
                arguments = sole_member.arguments(
                    str(local.data_dir), str(archived), survivor, means, node, bump
                )
                _run(node, arguments, survivor.timeout)
                spec, local = self._cluster.refresh(), self._cluster.node(node)
            settings["token"] = local.spec.token
            self._cluster.save(spec.changed(replace(local.spec, **settings)))
        return f"{node}: {local.data_dir} holds its data as the only member"


def _run(node: str, arguments: list[str], timeout: float) -> None:
    """Run the recovery script. Raises NodeError if it fails or times out."""
    # Use a separate process group, so that the etcd started by the script is terminated with it.
    with subprocess.Popen(
        ["/bin/sh", "-c", sole_member.SCRIPT, "sh", *arguments],
        stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
        text=True, errors="replace", start_new_session=True,
    ) as script:  # fmt: skip
        try:
            _, stderr = script.communicate(timeout=timeout)
        except subprocess.TimeoutExpired:
            raise NodeError(f"{node}: etcd did not replay its WAL within {timeout:g} s") from None
        finally:
            if script.poll() is None:
                os.killpg(script.pid, signal.SIGTERM)
    if script.returncode:
        raise sole_member.failure(node, stderr.splitlines())
