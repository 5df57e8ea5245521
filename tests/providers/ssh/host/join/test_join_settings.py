"""The settings with which a former member joins again. The host is a mock, so no file is edited."""

from unittest import mock

import pytest

from etcdtui.providers.ssh.host.join import provisioning

URL = "http://10.0.0.1:2379"


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (f"{URL},http://10.0.0.1:4001", f"{URL},http://10.0.0.1:4001"),
        (f"http://127.0.0.1:2379,{URL}", f"http://127.0.0.1:2379,{URL}"),
        ("http://10.0.0.9:2379,http://10.0.0.9:4001", URL),
        ("", URL),
    ],
)
def test_member_keeps_all_its_client_urls_unless_it_has_moved(before, after):
    node = provisioning.NewNode("n1", "http://10.0.0.1:2380", URL)
    source = mock.Mock(settings={"name": "n1", "advertise-client-urls": before})

    with mock.patch.multiple(
        provisioning, read=lambda _: source, owner=mock.DEFAULT, change_settings=mock.DEFAULT
    ) as mocks:
        provisioning._prepare_former_member(mock.Mock(), node, {"n1": node.peer_url})

    _, _, changes = mocks["change_settings"].call_args.args
    assert changes["advertise-client-urls"] == after
