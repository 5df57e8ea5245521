"""Readers of one volume share a helper pod. No Kubernetes is involved."""

from unittest.mock import Mock, call

from etcdtui.config.remote import KubeProfile
from etcdtui.providers.factory import open_provider


def test_helper_pod_is_deleted_after_its_last_use(monkeypatch):
    provider = open_provider(KubeProfile(name="prod"))
    monkeypatch.setattr(provider, "delete_helpers", delete := Mock())

    with provider.using_helper("db-0"):
        with provider.using_helper("db-0"), provider.using_helper("db-1"):
            pass
        assert delete.call_args_list == [call("db-1", wait=False)]

    assert delete.call_args_list == [call("db-1", wait=False), call("db-0", wait=False)]
