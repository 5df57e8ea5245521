"""Charts from a real Prometheus that scrapes real members."""

import contextlib
import time
from pathlib import Path
from urllib.request import urlopen

import pytest

from etcdtui.errors import ProviderError
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.monitoring.prometheus import Prometheus
from tests.support import monitoring
from tests.support.consoles import ready, session_on
from tests.support.etcd import EtcdCluster, running
from tests.support.waiting import wait_until
from tests.support.writer import Writer


def prometheus(root: Path, cluster: EtcdCluster):
    # Prometheus also scrapes itself, which adds a non-member process on the members' machine.
    return monitoring.prometheus(root, {"etcd": [url.removeprefix("http://") for url in cluster.urls]})


@pytest.mark.slow
def test_member_charts_are_loaded_from_prometheus(tmp_path: Path) -> None:
    with running(tmp_path / "c") as cluster, prometheus(tmp_path, cluster) as address:
        cluster.wait_healthy()
        with (
            Writer(cluster.urls),
            session_on(EndpointsProvider("lab", cluster.urls), tmp_path, prometheus=address) as session,
        ):
            shot = ready(session)
            row = shot.rows[1]
            result: dict[str, list[float | None]] = {}

            def known() -> bool:
                try:
                    charts = session.charts(row, time.time(), 60, 30)
                except ProviderError:
                    return False
                result.update({key: [v for v in values if v is not None] for key, values in charts.items()})
                return all(result[key] for key in ("fsync", "db_commit", "proposals", "size", "memory"))

            wait_until(known, "it has read the members a few times", 40)
        assert max(value or 0 for value in result["proposals"]) > 0
        assert 0 < (result["fsync"][-1] or 0) < 10
        assert (result["size"][-1] or 0) > 10_000
        gone = EndpointsProvider("lab", ["http://127.0.0.9:1"])
        with (
            session_on(gone, tmp_path, prometheus=address) as session,
            pytest.raises(ProviderError, match="has no metrics for"),
        ):
            wait_until(lambda: bool(session.state().rows), "it is listed")
            session.charts(session.state().rows[0], time.time(), 60, 30)


@pytest.mark.slow
def test_metrics_of_other_processes_on_the_host_are_excluded(tmp_path: Path) -> None:
    """Prometheus uses more memory than a new member and has the same address apart from the port."""
    with running(tmp_path / "c", 1) as cluster, prometheus(tmp_path, cluster) as address:
        cluster.wait_healthy()
        with session_on(EndpointsProvider("lab", cluster.urls), tmp_path, prometheus=address) as session:
            row, found = ready(session, 1).rows[0], list[float]()

            def known() -> bool:
                with contextlib.suppress(ProviderError):
                    found.extend(filter(None, session.charts(row, time.time(), 60, 30)["memory"]))
                return bool(found)

            wait_until(known, "the memory is known", 40)
        with urlopen(f"{cluster.urls[0]}/metrics") as answer:
            text = answer.read().decode()
        own = next(line for line in text.splitlines() if line.startswith("process_resident_memory_bytes"))
        assert found[-1] == pytest.approx(float(own.split()[1]), rel=0.2)


def test_invalid_prometheus_url_is_reported(tmp_path: Path) -> None:
    with running(tmp_path / "c", 1) as cluster:
        with session_on(EndpointsProvider("lab", cluster.urls), tmp_path) as session:
            shot = ready(session, 1)
        for url, reason in (("http://127.0.0.1:1", "refused"), (cluster.urls[0], "HTTP status 404")):
            with pytest.raises(ProviderError, match=f"{url}.*{reason}"):
                Prometheus(url).charts(shot, shot.rows[0], time.time(), 60, 30)
