"""Certificates that etcdtui generated, and certificates that a distribution manages."""

import contextlib
from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.config.remote import HostTls
from etcdtui.errors import GuardRefused
from etcdtui.model.bootstrap.plan import Tls
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.ssh.host.detect.supervision import supervisor_named
from etcdtui.providers.ssh.host.tls.certificates import read_layout
from tests.providers.ssh.stage import run_to_its_end


@pytest.mark.parametrize(
    ("name", "command"),
    [
        ("k3s", "k3s certificate rotate"),
        ("RKE2", "rke2 certificate rotate"),
        ("k0s", "start --no-block k0scontroller.*keeps the CA"),
        ("kOps", "--instance-group-roles=control-plane --force --yes"),
    ],
)
def test_distribution_is_refused_with_its_own_command(name, command):
    host = SimpleNamespace(name="n1", etcd=SimpleNamespace(supervisor=supervisor_named(name)))
    with pytest.raises(GuardRefused, match=f"n1: {name} manages.*{command}"):
        read_layout(host, HostTls())


@pytest.mark.long
@pytest.mark.timeout(300)
def test_one_session_renews_and_rotates_generated_certificates(stage, tmp_path):
    store = tmp_path / "xdg/etcdtui/pki/new"
    with contextlib.closing(stage.session(replace(stage.boot, tls=Tls.GENERATED))) as session:
        run_to_its_end(session)
        old_ca, old_key = (store / "ca.pem").read_text(), (store / "ca-key.pem").read_text()
        for action, options in (
            ("certs-renew", {}),
            ("certs-rotate-ca", {}),
            ("certs-rotate-ca", {"clients_have_bundle": True}),
            ("certs-rotate-ca", {"clients_have_certs": True}),
            ("certs-renew", {}),
        ):
            session.fresh(5)
            result = session.execute(session.prepare(action, None, options))
            assert result.outcome is Outcome.DONE, result.message
        assert sum(row.reading.answered for row in session.fresh(5).rows) == 3
    trusted = [store / "ca.pem", *tmp_path.glob("etc/**/*-ca.pem")]
    assert len(trusted) == 7 and {file.read_text() for file in trusted} == {
        (store / "bundle.pem").read_text()
    }
    assert old_ca not in trusted[0].read_text() and (store / "ca-key.pem").read_text() != old_key
