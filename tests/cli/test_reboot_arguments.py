"""The optional node of `reboot`, in the shell and in the palette. No cluster is opened."""

import pytest

from etcdtui.cli.commands import actions
from etcdtui.errors import UsageError
from etcdtui.ops.registry import ACTIONS
from etcdtui.ui.keymap import effective_keys
from etcdtui.ui.suggested import Offers
from tests.cli.command import Cli


@pytest.mark.parametrize(
    ("line", "profile", "node"),
    [
        ("reboot", None, None),
        ("reboot prod", "prod", None),
        ("reboot --run true prod", "prod", None),
        ("reboot n2", None, "n2"),
        ("reboot n2 prod", "prod", "n2"),
        ("reboot n2 --run true prod", "prod", "n2"),
        ("reboot prod --ssh a,b", None, "prod"),
    ],
)
def test_single_word_is_the_profile_if_one_has_that_name(tmp_path, monkeypatch, line, profile, node):
    selected = []

    def stop(args, _config):
        selected.append((args.profile, args.field_node))
        raise UsageError("far enough")

    monkeypatch.setattr(actions, "choose_several", stop)
    cli = Cli(tmp_path, apart=False)
    cli.config("profiles: {prod: {kind: ssh, hosts: [a]}}")
    cli(*line.split())
    assert selected == [(profile, node)]


def test_empty_node_does_not_mean_all_hosts(tmp_path):
    assert "NODE: the value is empty" in Cli(tmp_path, apart=False)("reboot", "", "prod").stderr


def test_palette_takes_the_node_as_a_word():
    offers = Offers(ACTIONS, {}, effective_keys({}))
    offer = offers.of(offers.typed("reboot n2 --run 'dnf -y upgrade'"))
    assert offer.options == (("node", "n2"), ("run", "dnf -y upgrade"))
    assert offer.words == ("reboot", "n2", "--run=dnf -y upgrade")
