"""A colleague who repairs the cluster without etcdtui, and knows nothing of its interrupted plan."""

import contextlib
from random import Random

from tests.chaos.sequences.judge import Invariant, Judge, Violation
from tests.chaos.sequences.script import Repair
from tests.chaos.sequences.sites import site_of
from tests.chaos.stage import Stage
from tests.support.waiting import wait_until

START_TIMEOUT = 90.0


class Colleague:
    """Create it while the cluster is healthy: it keeps a snapshot and the configuration."""

    def __init__(self, stage: Stage, judge: Judge, random: Random) -> None:
        self._stage = stage
        self._judge = judge
        self._random = random
        self.site = site_of(stage)
        self._snapshot = stage.cli.root / "nightly.db"
        stage.save(self._snapshot)

    def repair(self, repair: Repair) -> Repair:
        """Return the repair that was made. The colleague restores if another repair cannot work."""
        if repair is Repair.FORCE_NEW:
            has_worked = self._force_new_cluster()
        else:
            has_worked = repair is not Repair.RESTORE and self._start_again(repair)
        if has_worked:
            return repair

        self._restore()
        return Repair.RESTORE

    def _start_again(self, repair: Repair) -> bool:
        """Start etcd on whatever data the nodes have. Return False if that splits the cluster."""
        self._judge.may_start_empty = True
        if repair is Repair.SCALE:
            self.site.scale(len(self.site.names))
        else:
            if repair is Repair.RECREATE:
                self.site.delete()
            self.site.start(self.site.names, {})

        def has_settled() -> bool:
            return len(self._judge.serving()) == len(self.site.names) or self._stage.stays_down()

        with contextlib.suppress(TimeoutError):
            wait_until(has_settled, "all members serve", self._stage.boot_time, 0.5)
        try:
            self._judge.check()
        except Violation as violation:
            if violation.invariant is Invariant.ONE_CLUSTER:
                return False
            raise
        return True

    def _restore(self) -> None:
        site = self.site
        site.stop_all()
        with site.disks(self._snapshot) as snapshot:
            for name in site.names:
                self._wipe(name)
                data = site.data_dir(name)
                site.run(
                    name, site.restore_tool, "snapshot", "restore", snapshot, f"--data-dir={data}/new",
                    f"--name={name}", f"--initial-advertise-peer-urls={site.peer_urls[name]}",
                    f"--initial-cluster={self._initial_cluster(site.names)}",
                    f"--initial-cluster-token={site.token}",
                )  # fmt: skip
                site.run(name, "sh", "-ec", 'mv "$0/new/member" "$0/"; rmdir "$0/new"', data)

        site.start(site.names, {})
        self._wait_for(len(site.names))
        self._judge.start_over()

    def _force_new_cluster(self) -> bool:
        """Make one member a cluster, and add the others with empty disks. Return False if none has data."""
        site = self.site
        site.stop_all()
        with site.disks(self._snapshot):
            survivors = [name for name in site.can_run_alone if self._has_data(name)]
            if not survivors:
                return False
            survivor = self._random.choice(survivors)
            others = [name for name in site.names if name != survivor]
            for name in others:
                self._wipe(name)

        site.start([survivor], {"force-new-cluster": True})
        try:
            self._wait_for(1, 4 * self._stage.boot_time)
        except TimeoutError:
            # The data is of a learner, or of a removed member.
            return False
        site.stop_all()
        site.start([survivor], {})
        self._wait_for(1)

        members = [survivor]
        for name in others:
            members.append(name)
            self._add(name)
            joining = {"initial-cluster": self._initial_cluster(members), "initial-cluster-state": "existing"}
            site.start([name], joining)
            self._wait_for(len(members))
        return self._judge.start_over()

    def _add(self, name: str) -> None:
        peer_url = self.site.peer_urls[name]
        url = wait_until(self._judge.serving, "a member serves", START_TIMEOUT, 0.5)[0].url

        def is_added() -> bool:
            return bool(self._judge.ask(url, "member", "add", name, f"--peer-urls={peer_url}", timeout=30))

        wait_until(is_added, f"etcd accepts {name}", START_TIMEOUT, 1)

    def _wait_for(self, count: int, timeout: float = START_TIMEOUT) -> None:
        wait_until(lambda: len(self._judge.serving()) == count, f"{count} members serve", timeout, 0.5)

    def _has_data(self, name: str) -> bool:
        return bool(
            self.site.run(name, "sh", "-c", 'ls "$0"/member/wal/*.wal || :', self.site.data_dir(name))
        )

    def _wipe(self, name: str) -> None:
        self.site.run(name, "sh", "-ec", 'rm -rf "$0"; mkdir -m 700 "$0"', self.site.data_dir(name))

    def _initial_cluster(self, names: list[str]) -> str:
        return ",".join(f"{name}={self.site.peer_urls[name]}" for name in names)
