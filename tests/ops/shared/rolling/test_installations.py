"""Checks of install commands and CRLs, with a fake provider that proves nothing about a host."""

from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from etcdtui.errors import GuardRefused, UsageError
from etcdtui.ops.actions import rolling as actions
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.shared.rolling import executors
from etcdtui.providers.operation import Operation
from etcdtui.providers.settings.node_config import NodeConfig, TlsFile
from tests.ops.actions.rolling.planning import Packaged, ReleasesProvider, versions
from tests.ops.reviews import planned_by
from tests.ops.stored_args import step_args
from tests.ops.worlds import simple
from tests.support.notes import note_lines


class WithCommands(Packaged):
    def installation(self, node):
        return Mock(
            plan_command=lambda command, *_: Operation(command, lambda: "installed"),
            runs_installed_binary=lambda: False,
        )


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ({"install_command": "", "undo_command": "x"}, "needs --install-command"),
        ({"release": "etcd.tar.gz"}, "cannot be combined"),
        ({"install_command": "x\ny"}, "expected one line"),
        ({"undo_command": "rpm -U https://me:pw@mirror/etcd.rpm"}, "contain a password"),
        ({"install_command": "curl -fsSu me:pw https://mirror/etcd.rpm -O"}, "contain a password"),
        ({"install_command": "sshpass -p pw scp mirror:etcd.rpm ."}, "contain a password"),
        ({"install_command": "echo pw | sudo -S rpm -U etcd.rpm"}, "contain a password"),
        ({"install_command": "rpm -U 'https://mirror/e.rpm?a=1&X-Amz-Signature=f0'"}, "contain a password"),
        ({"version": "3.5.9-1"}, "as etcd reports it"),
    ],
)
def test_invalid_options_are_refused(options, words):
    options = {"version": "3.5.9", "install_command": "x", **options}
    with pytest.raises(UsageError, match=words):
        actions.plan_upgrade(Request(versions("3.5.1"), WithCommands(), options=options))


@pytest.mark.parametrize(
    "command",
    ["mkdir -p /srv && curl -fsSO https://mirror:8443/etcd.rpm", "rpm -U https://mirror/etcd.rpm?v=1"],
)
def test_command_without_a_secret_is_accepted(command):
    options = {"version": "3.5.9", "install_command": command}
    assert actions.plan_upgrade(Request(versions("3.5.1"), WithCommands(), options=options)).steps


def test_downgrade_is_enabled_before_the_first_command():
    options = {"version": "3.5.36", "install_command": "x"}
    plan = actions.plan_downgrade(Request(versions("3.6.17"), WithCommands(), options=options))
    assert [step.verb for step in plan.steps] == [
        "downgrade.validate",
        "downgrade.enable",
        "node.renew",
        "wait",
    ]
    assert any("cannot be undone" in line for line in note_lines(plan))


def test_member_is_not_restarted_if_another_failed_during_the_command(monkeypatch):
    monkeypatch.setattr(executors, "CALL_TIMEOUT", 0)
    later = Mock(return_value=simple(3, (3,)))
    context = SimpleNamespace(
        provider=WithCommands(), state=Mock(side_effect=[simple(3), later()]), fresh=later, settled=later
    )
    with pytest.raises(GuardRefused, match="restarting n2 would leave 1 of 3"):
        EXECUTORS["node.renew"](step_args("node.renew", node="n2", version="3.5.9", command="x"), context)


def test_upgrade_to_36_names_the_crls_in_pem_format():
    provider = ReleasesProvider("3.6.17")
    contents = {"n1": b"0\x82", "n2": b"-----BEGIN X509 CRL-----"}
    provider.node_config = lambda node: NodeConfig(
        {"peer-crl-file": "/crl"}, {"peer-crl-file": TlsFile(contents[node])}
    )
    with pytest.raises(GuardRefused, match="PEM format: n2: peer-crl-file /crl"):
        planned_by(actions.plan_upgrade, Request(versions("3.5.36", "3.5.36"), provider))


@pytest.mark.parametrize("undo_command", ["", "back"])
def test_install_command_is_undone_only_by_a_given_command_and_under_guards(undo_command):
    options = {"version": "3.5.9", "install_command": "x", "undo_command": undo_command}
    step = actions.plan_upgrade(Request(versions("3.5.1"), WithCommands(), options=options)).steps[0]
    assert step.again, "the command may have failed after it restarted etcd"
    if undo_command:
        assert (step.undo.args.command, step.undo.args.version) == ("back", "3.5.1")
        assert [check.name for check in step.undo.guards] == ["way-back", "quorum-after-loss"]
    else:
        assert step.undo is None
