"""Whether a namespace has no etcd. The API is a stand-in with fixed lists, and proves nothing about RBAC."""

from types import SimpleNamespace
from typing import Any

import pytest

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import AccessDenied
from etcdtui.model.bootstrap.plan import KubeBootstrap
from etcdtui.providers.setup.vacancy import Vacancy, find_vacancy

ETCD = {"name": "etcd", "image": "gcr.io/etcd-development/etcd:v3.6.17", "command": ["etcd"]}
WEB = {"name": "web", "image": "nginx"}
PLAIN = KubeProfile(name="db", namespace="db")
PLANNED = KubeProfile(name="db", namespace="db", statefulset="kv", bootstrap=KubeBootstrap())


def pod(container: dict[str, Any]) -> dict[str, Any]:
    return {"metadata": {"name": "kv"}, "spec": {"containers": [container]}}


def statefulset(container: dict[str, Any]) -> dict[str, Any]:
    return {"metadata": {"name": "kv"}, "spec": {"template": pod(container)}}


def search(profile: KubeProfile, **lists: list[dict[str, Any]] | Exception) -> Vacancy | None:
    def get(path: str) -> dict[str, Any]:
        items = lists.get(path.rpartition("/")[2], [])
        if isinstance(items, Exception):
            raise items
        return {"items": items}

    return find_vacancy(SimpleNamespace(kind="kube", profile=profile, api=lambda: SimpleNamespace(get=get)))


@pytest.mark.parametrize("lists", [{}, {"pods": [pod(WEB)], "statefulsets": [statefulset(WEB)]}])
def test_namespace_without_etcd_is_vacant(lists: dict[str, Any]) -> None:
    assert search(PLAIN, **lists).place == "in namespace db"


@pytest.mark.parametrize(
    "lists",
    [{"pods": [pod(ETCD)]}, {"statefulsets": [statefulset(ETCD)]}, {"pods": AccessDenied("forbidden")}],
)
def test_namespace_with_etcd_or_unread_pods_is_not(lists: dict[str, Any]) -> None:
    assert search(PLAIN, **lists) is None


def test_planned_statefulset_is_vacant_until_it_exists() -> None:
    assert search(PLANNED) is not None
    assert search(PLANNED, statefulsets=[statefulset(ETCD)]) is None
