"""Shared fixtures for the Kubernetes lab, and a test order that keeps all workers busy."""

import contextlib
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.labs.hosts.base import is_isolated
from tests.labs.kube import settings
from tests.labs.kube.helm.build import helm_binary, load_images
from tests.labs.kube.helm.release import HelmRelease
from tests.support.kube import Kube, Place, namespace
from tests.support.tools import missing

LONGEST = (
    "test_pairs.py", "test_bootstrap_matrix.py", "test_bootstrap_to_teardown.py", "test_chaos.py",
    "test_without_shell.py", "test_gitops.py",
    "test_helm_members.py", "test_undelete.py", "test_helm_recovery.py",
    "test_helm_owner.py", "test_helm_images.py",
    "test_upgrade.py", "test_evictions.py", "test_bootstrap_failures.py",
    "test_endpoints.py", "test_api_outages.py", "test_restore.py", "test_lifecycle.py", "test_bootstrap.py",
    "test_self_registering.py", "test_undelete_volumes.py", "test_scaled_down.py",
    "test_login.py", "test_scaling.py", "test_deviations.py", "test_selection.py",
    "test_budget.py", "test_old_disks.py", "test_adopt.py", "test_replace.py", "test_full_volume.py",
    "test_quota.py", "test_certificates.py",
)  # fmt: skip
"""Test files, slowest first. If a slow file started last, the other workers would sit idle.

The undelete files are apart, because their tests take turns.
"""


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Run the slowest files first."""
    here = Path(__file__).parent
    places = {here / name: place for place, name in enumerate(LONGEST)}
    items.sort(key=lambda item: places.get(item.path, len(LONGEST)))


@pytest.fixture
def in_the_lab(kube: Kube) -> None:
    """Skip the test on an external cluster, because it needs the lab's images or its node."""
    if not kube.lab:
        pytest.skip("names images of the lab, or goes to its machine")


@pytest.fixture
def data_home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Use a temporary directory for the CAs that this process generates."""
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "xdg"))


@pytest.fixture(scope="module")
def three(kube: Kube) -> Iterator[Place]:
    """A healthy three-member cluster whose image has no shell, shared by a module's read-only tests."""
    with namespace(kube) as place:
        place.config_files(3)
        place.wait_ready(3)
        yield place


@pytest.fixture
def helm(in_the_lab, kube, tmp_path, request):
    """A Helm release that is not installed yet."""
    lab = settings.from_environment()
    if not helm_binary(lab).exists():
        pytest.skip("Helm is missing: install micromamba, and run make lab-kube")
    if not is_isolated():
        missing("a network namespace without a default route", "run make test-kube")
    load_images(lab)
    with namespace(kube) as place:
        release = HelmRelease(place, tmp_path)
        request.addfinalizer(release.delete_volumes)
        yield release
        # pytest shows this if the test has failed.
        with contextlib.suppress(RuntimeError):
            print(place.run("get", "pods"))
            print(
                place.run(
                    "logs", "-l", "app.kubernetes.io/name=etcd", "--prefix", "--ignore-errors", "--tail=8"
                )
            )
