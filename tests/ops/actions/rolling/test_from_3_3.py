"""Upgrades from etcd 3.3 on a fake provider. It proves nothing about that version's defaults."""

from dataclasses import replace
from unittest.mock import Mock

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.effective import Launch
from etcdtui.model.settings.environment import of_environment
from etcdtui.model.unknown import Unknown
from etcdtui.ops.actions import rolling as actions
from etcdtui.ops.actions.settings import new_settings as settings_checks
from etcdtui.ops.actions.settings import v2_default
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.shared.rolling import version_change
from etcdtui.providers.settings.node_config import without_tolerated
from tests.ops.actions.rolling.planning import ReleasesProvider, versions
from tests.ops.reviews import reviewed
from tests.support.notes import note_lines

KEYS = ("/network/config",)


def launch(*flags, **variables):
    return Launch((*of_environment(variables, "etcd.conf"), *of_argv(["etcd", *flags], "etcd.service")))


def upgrade(start, old="3.3.11", new="3.4.45"):
    provider = ReleasesProvider(old, new)
    provider.declared = start.declared()
    request = Request(versions(old, old, old), provider)
    return reviewed(
        actions.plan_upgrade(request),
        replace(request, reader=lambda _url: Mock(auth_is_on=lambda _timeout: False)),
        version_change.check_version_change,
        v2_default.check_v2_stays_on,
    )


@pytest.mark.parametrize(("keys", "overridable"), [(Unknown("timeout"), [True]), ((), [])])
def test_v2_api_is_not_turned_off_silently(monkeypatch, keys, overridable):
    monkeypatch.setattr(v2_default, "existing_keys", lambda _request: keys)
    plan = upgrade(launch(ETCD_ENABLE_V2=""))

    assert [refusal.overridable for refusal in plan.refusals] == overridable
    text = plan.refusals[0].reason if overridable else note_lines(plan)[0]
    assert "etcdtui settings set enable-v2=true" in text


def test_v2_api_with_keys_is_not_turned_off(monkeypatch):
    monkeypatch.setattr(v2_default, "existing_keys", lambda _request: KEYS)
    with pytest.raises(GuardRefused, match="etcdtui settings set enable-v2=true"):
        upgrade(launch(ETCD_ENABLE_V2=""))


def test_upgrade_to_36_does_not_give_up_v2_keys(monkeypatch):
    monkeypatch.setattr(v2_default, "served_keys", lambda _request: ())
    monkeypatch.setattr(v2_default, "data_of", lambda _provider: Mock(tools=None))
    assert not upgrade(launch(), "3.5.36", "3.6.17").refusals
    (refusal,) = upgrade(launch("--v2-deprecation=write-only-drop-data"), "3.5.36", "3.6.17").refusals
    assert refusal.loses_data

    monkeypatch.setattr(v2_default, "served_keys", lambda _request: KEYS)
    with pytest.raises(GuardRefused, match="would lose access to 1 v2 key"):
        upgrade(launch(), "3.5.36", "3.6.17")


def test_upgrade_that_leaves_the_v2_api_as_it_is_passes(monkeypatch):
    monkeypatch.setattr(v2_default, "existing_keys", lambda _request: KEYS)
    assert not upgrade(launch(ETCD_ENABLE_V2="true")).refusals
    assert not upgrade(launch("--enable-v2=false")).refusals
    assert not upgrade(launch(), new="3.3.27").refusals
    assert not upgrade(launch(), old="3.4.23").refusals


def test_settings_know_that_v2_is_on_by_default(monkeypatch):
    def turn_off(version):
        request = Request(versions(version), ReleasesProvider())
        return list(
            settings_checks.check_changes(request, {"n1": launch().effective()}, {"enable-v2": "false"})
        )

    monkeypatch.setattr(settings_checks, "existing_keys", lambda _request: KEYS)
    assert not turn_off("3.4.45")
    (veto,) = turn_off("3.3.11")
    assert isinstance(veto, Refusal) and "/network/config" in veto.reason


def test_flag_with_its_variable_is_refused_only_for_3_4():
    twice = launch("--name=n1", ETCD_NAME="n1")
    with pytest.raises(GuardRefused, match=r"also set as a variable: n1, n2, n3: --name \(etcd.service\)"):
        upgrade(twice)
    assert not upgrade(twice, new="3.3.27").refusals

    problems = twice.effective().problems
    assert not without_tolerated(problems, "etcd Version: 3.3.11\n")
    assert without_tolerated(problems, "etcd Version: 3.4.45\n")
    assert without_tolerated(problems, "")


def test_flag_beside_a_configuration_file_is_no_conflict():
    flags = launch("--config-file=/etcd.yaml", "--name=n1").given
    assert not upgrade(Launch(flags, (), "/etcd.yaml", "name: n1\nenable-v2: true")).refusals


def test_flags_that_3_4_has_removed_are_refused():
    with pytest.raises(GuardRefused, match="--peer-ca-file"):
        upgrade(launch("--peer-ca-file=/ca.crt"))
