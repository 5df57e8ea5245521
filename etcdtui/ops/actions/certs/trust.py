"""The preconditions that keep a CA rotation from locking out the API servers.

The functions import what needs cryptography, because that loads slowly.
"""

from etcdtui.model.notes import Note, warning
from etcdtui.ops.actions.certs.issuing import Rotation, bundle_file
from etcdtui.ops.actions.certs.renew import ROTATE_CA
from etcdtui.ops.arguments.certs import NewFiles, RecordRound
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.clients.lockout import api_clients
from etcdtui.providers.certs.parse import load, trust_anchor


def check_round_keeps_clients(facts: Facts) -> Answers:
    """Refuse round 2 or 3 of a rotation until the API servers are ready for it."""
    edits = all_args((*facts.executed, *facts.steps), Reconfigure)
    # An offline round repairs expired certificates, which have locked out all clients already.
    if facts.plan.undoes or any(edit.restart is Restart.OFFLINE for edit in edits):
        return

    for record in all_args(facts.steps, RecordRound):
        if record.round == 2:
            yield from _check_new_ca_is_trusted(facts)
        elif record.round == 3:
            yield from _check_old_ca_is_unused(facts)


def _check_new_ca_is_trusted(facts: Facts) -> Answers:
    new_cas = {load(new.encode())[0] for new in Rotation.load(facts.provider).cas.values()}
    for client in api_clients(facts.provider, facts.state):
        if not client.trusted:
            yield _unread(client.label, "cafile")
        elif new_cas.isdisjoint(load(client.trusted)):
            text = f"this would lock out {client.label}: its --etcd-cafile lacks the new CA"
            yield Refusal(text, hint=f"copy {bundle_file(facts.provider)} there, and restart it")


def _check_old_ca_is_unused(facts: Facts) -> Answers:
    old_cas = [load(old.encode())[0] for old in Rotation.load(facts.provider).cas]
    for client in api_clients(facts.provider, facts.state):
        if trust_anchor(load(client.certificate)[:1], old_cas):
            text = f"this would lock out {client.label}: its --etcd-certfile is of the old CA"
            yield Refusal(text, hint="give it a certificate of the new CA")
        elif client.user is None:
            yield _unread(client.label, "certfile")


def _unread(client: str, flag: str) -> Note:
    return warning(f"this may lock out {client}: its --etcd-{flag} cannot be read")


def check_kubeadm_ca_is_trusted(facts: Facts) -> Answers:
    """Refuse to let kubeadm renew certificates between rounds 1 and 2 of a rotation."""
    edits = all_args(facts.steps, Reconfigure)
    if not any(NewFiles.read(edit.args).kubeadm for edit in edits if edit.producer and not edit.undo):
        return

    if Rotation.load(facts.provider).rounds == 1:
        problem = "kubeadm would sign with the new etcd CA, which clients may not trust yet"
        yield Refusal(problem, hint="first run round 2 of the rotation", command=ROTATE_CA)
