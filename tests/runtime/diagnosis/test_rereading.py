"""A diagnosis repeats a failed read only after a password. A mock session proves nothing about sudo."""

from unittest import mock

import pytest

from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.observed.mounts import NodeStorage
from etcdtui.providers.ssh.capabilities import SshReading
from etcdtui.providers.ssh.connection.commands.sudo import Root
from etcdtui.runtime.diagnosis.service import DiagnosisService
from tests.ops.worlds import simple


@pytest.mark.parametrize(
    ("error", "before", "after", "reads"),
    [
        ("Permission denied", False, True, 2),
        ("no answer", False, False, 1),
        ("no answer", True, True, 1),
        ("", False, True, 1),
    ],
    ids=["password entered", "no password", "earlier password", "no error"],
)
def test_facts_are_read_again_only_if_a_new_password_may_help(error, before, after, reads):
    shell = mock.Mock(root=Root.PASSWORD, has_passwordless_root=lambda: before)
    provider = mock.Mock(hosts=lambda: {"n3": mock.Mock(shell=shell)})
    provider.inspector.unlocked_nodes = SshReading(provider).unlocked_nodes

    def check_data(state, *_):
        shell.has_passwordless_root = lambda: after
        return state

    service = DiagnosisService(mock.Mock(provider=provider, check_data=check_data), mock.Mock(), mock.Mock())
    facts = ClusterFacts(storage={"n3": NodeStorage(unchecked=error)})
    with mock.patch.object(service, "_read_facts", return_value=facts) as read:
        service._read_data_and_facts(simple(3, down=(3,)), {})
    assert read.call_count == reads
