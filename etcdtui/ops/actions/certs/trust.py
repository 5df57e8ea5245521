"""The preconditions that keep a CA rotation from locking out the API servers."""

from etcdtui.model.state.client_access import ApiClient
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.certs.issuing import Rotation, bundle_file
from etcdtui.ops.actions.certs.renew import ROTATE_CA
from etcdtui.ops.arguments.certs import NewFiles, RecordRound
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.answers import Refusal, refusal_of
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.clients.lockout import kubernetes_clients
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
    for client in kubernetes_clients(facts.request):
        if not client.trusted:
            yield _unread(client, "cafile", "has the new CA")
        elif new_cas.isdisjoint(load(client.trusted)):
            text = f"this would lock out {client.label}: its --etcd-cafile lacks the new CA"
            yield Refusal(text, hint=f"copy {bundle_file(facts.provider)} there, and restart it")


def _check_old_ca_is_unused(facts: Facts) -> Answers:
    old_cas = [load(old.encode())[0] for old in Rotation.load(facts.provider).cas]
    for client in kubernetes_clients(facts.request):
        if trust_anchor(load(client.certificate)[:1], old_cas):
            text = f"this would lock out {client.label}: its --etcd-certfile is of the old CA"
            yield Refusal(text, hint="give it a certificate of the new CA")
        elif client.user is None:
            yield _unread(client, "certfile", "is of the new CA")


def _unread(client: ApiClient, flag: str, goal: str) -> Refusal:
    reason = client.unknown.reason if client.unknown else f"its --etcd-{flag} cannot be read"
    text = f"this may lock out {client.label}: {reason}; first make sure that --etcd-{flag} {goal}"
    return refusal_of(Risk.LOCKOUT, text)


def check_kubeadm_ca_is_trusted(facts: Facts) -> Answers:
    """Refuse to let kubeadm renew certificates between rounds 1 and 2 of a rotation."""
    edits = all_args(facts.steps, Reconfigure)
    if not any(NewFiles.read(edit.args).kubeadm for edit in edits if edit.producer and not edit.undo):
        return

    if Rotation.load(facts.provider).rounds == 1:
        problem = "kubeadm would sign with the new etcd CA, which clients may not trust yet"
        yield Refusal(problem, hint="first run round 2 of the rotation", command=ROTATE_CA)
