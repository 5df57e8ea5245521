"""Salvages copies of several nodes' data on this machine, and chooses the best result."""

import itertools
import shutil
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.errors import CannotPlan, EtcdtuiError, GuardRefused, NodeError, ProviderError, UsageError
from etcdtui.etcd.salvage.rescue import MemberFiles, Rescued, rescue
from etcdtui.etcd.salvage.scratch import ScratchEtcd
from etcdtui.model.notes import Note, effect, harm, warning
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.model.waivers import Risk
from etcdtui.ops.shared.recovery.member_files import copy_files, fingerprint, node_etcd, work_directory
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import data_of
from etcdtui.providers.offline.data_dir import DATABASE, DataFiles
from etcdtui.providers.settings.node_config import settings_or_unknown
from etcdtui.suggestions import Option

_COPIES = 5
"""The disk space that a salvage can need on this machine, as a multiple of the data."""
_MIN_SHARE_OF_KEYS = 0.9
"""A result with holes competes only if it has this share of the keys of the largest one."""


class Salvaged(NamedTuple):
    node: str
    rescued: Rescued
    database: Path


class NodeCopies:
    """Salvages nodes into files in the directory `work`."""

    def __init__(self, provider: Provider, work: Path) -> None:
        self._provider = provider
        self._work = work
        self._numbers = itertools.count()
        self._errors: list[str] = []
        self.results: dict[str, Rescued] = {}
        """The result of each readable node, after `choose`."""
        self.fingerprints: dict[str, str] = {}
        """The `fingerprint` of the files that each of the `results` is from."""

    def salvage(self, node: str, database_of: str = "") -> Salvaged:
        """Salvage a node, optionally with the database of another one. Raises an EtcdtuiError.

        That is CannotPlan if the failure may not be due to the data, so that no worse data is used instead.
        """
        output = self._work / f"{next(self._numbers)}.db"
        stored = data_of(self._provider).data_files(node)
        patterns = ("*.snap", "*.wal") if database_of else ("*",)

        try:
            with work_directory(self._work) as copy:
                listing, files = _copy(node, stored, copy, *patterns)
                self.fingerprints.setdefault(node, fingerprint(listing, files.wal))
                if database_of:
                    _copy(database_of, data_of(self._provider).data_files(database_of), copy, DATABASE)
                rescued = rescue(files, output, partial(self._find_etcd, node))
        except NodeError as error:
            needed = _COPIES * sum(size for size, _ in stored.list().values())
            if shutil.disk_usage(self._work).free < needed:
                hint = f"use {Option('directory')} on a disk with {si_bytes(needed)} of free space"
                raise CannotPlan(f"{sanitize(node)}: {error.message}", hint) from None
            raise

        if database_of:
            source = f"{rescued.source}; the database is from {sanitize(database_of)}"
            rescued = replace(rescued, source=source, damage=self.results[node].damage)
        return Salvaged(node, rescued, output)

    def _find_etcd(self, node: str, version: str) -> ScratchEtcd:
        provider = self._provider
        etcd = node_etcd(data_of(provider), node, version)
        if provider.inspector.node_config is None:
            return etcd
        return etcd._replace(settings=settings_or_unknown(partial(provider.inspector.node_config, node)))

    def choose(self, nodes: Sequence[str], cluster_id: int | None) -> Salvaged:
        """Return the result of the node that would win an election, unless it has lost many keys."""
        candidates = []
        for node in nodes:
            try:
                candidates.append(self.salvage(node))
            except GuardRefused:
                raise
            except EtcdtuiError as error:
                self._errors.append(f"{sanitize(node)}: {error}")
        if not candidates:
            raise NodeError("; ".join(self._errors))
        self.results = {node: rescued for node, rescued, _ in candidates}

        # A spare host may still hold the data of another cluster. The named node has the first result.
        cluster_id = cluster_id or candidates[0].rescued.cluster_id
        ours = [item for item in candidates if not cluster_id or item.rescued.cluster_id in (0, cluster_id)]
        if not ours:
            raise UsageError(f"the data belongs to another cluster than {cluster_id:x}", "check the profile")

        ranked = sorted(ours, key=partial(_rank, ours), reverse=True)
        combined = self._fill_holes(ranked)
        if combined is not None:
            return combined

        enough = _MIN_SHARE_OF_KEYS * max(item.rescued.keys for item in ranked)
        return next(item for item in ranked if not item.rescued.holes or item.rescued.keys >= enough)

    def _fill_holes(self, ranked: Sequence[Salvaged]) -> Salvaged | None:
        """Return the newest WAL with another node's database, if that closes the holes of the newest result.

        Committed entries are the same on all members, so a WAL continues any member's database.
        """
        newest = ranked[0]
        whole = next((item for item in ranked if not item.rescued.holes and item.rescued.keys), None)
        if not newest.rescued.holes or whole is None:
            return None
        if not whole.rescued.position.may_precede(newest.rescued.position):
            return None

        with suppress(ProviderError, UsageError):
            combined = self.salvage(newest.node, whole.node)
            if not combined.rescued.holes and combined.rescued.position.last == newest.rescued.position.last:
                return combined
        return None

    def describe_others(self, choice: Salvaged) -> Iterator[Note]:
        """Describe the unused nodes. It is a harm if one may have writes that the choice lacks."""
        used = choice.rescued
        for node, other in self.results.items():
            if node == choice.node:
                continue

            term = f" in raft term {other.position.term}" if other.position.term else ""
            holes = ", with earlier writes missing" if other.holes else ""
            figures = f"{plural(other.keys, 'key')} at revision {other.revision}{term}{holes}"
            text = f"not used: {sanitize(node)} has {figures}; to use it, salvage it with {Option('only')}"

            # A whole log of a later term has every committed entry of an earlier one.
            is_deposed = 0 < other.position.term < used.position.term and not used.holes
            has_own_writes = other.revision > used.revision and not (
                is_deposed and other.position.may_precede(used.position)
            )
            is_ahead = has_own_writes or other.position.term > used.position.term
            is_same_cluster = not used.cluster_id or other.cluster_id in (0, used.cluster_id)
            may_have_more = is_same_cluster and (is_ahead or (used.holes and not other.holes))
            yield harm(Risk.DATA_LOSS, text) if may_have_more else effect(text)

        yield from (warning(f"not readable: {error}") for error in self._errors)


def _copy(
    node: str, files: DataFiles, member: Path, *patterns: str
) -> tuple[Mapping[str, tuple[int, int]], MemberFiles]:
    """List the files, and then run `copy_files`. Raises CannotPlan if the connection fails."""
    try:
        return files.list(), copy_files(files, member, *patterns)
    except NodeError:
        raise
    except EtcdtuiError as error:
        hint = f"run salvage again, or salvage another node with {Option('only')}"
        raise CannotPlan(f"{sanitize(node)}: its data could not be copied: {error.message}", hint) from None


def _rank(candidates: Sequence[Salvaged], candidate: Salvaged) -> tuple[int, ...]:
    rescued = candidate.rescued
    newness = rescued.position.rank([other.rescued.position for other in candidates])
    has_keys = bool(rescued.keys or rescued.v2_keys)
    return has_keys, *newness, not rescued.holes, rescued.keys
