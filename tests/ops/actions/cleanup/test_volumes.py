"""When a PVC may be deleted. The scripted comparison proves nothing about etcd or Kubernetes."""

from types import SimpleNamespace

import pytest

from etcdtui.model.copies import Comparison, OwnWrites, Proof
from etcdtui.model.leftovers import ARCHIVE, VOLUME, Leftover, Survey
from etcdtui.model.unknown import Unknown
from etcdtui.ops.actions.cleanup.preconditions import check_volumes
from etcdtui.ops.arguments.cleanup import RemoveLeftovers, Selected
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.preconditions import Facts
from etcdtui.ops.shared.cleanup.survey import reason_to_keep
from etcdtui.ops.shared.copies.reading import CopyReader
from tests.ops.engine.interrupted import left
from tests.ops.worlds import simple

CLAIM = Leftover(VOLUME, "n4", "pvc/data-n4")
ONLY_CLAIM = Survey((CLAIM,))


def refusal(writes, found=ONLY_CLAIM):
    step = Step.of(RemoveLeftovers("n4", (Selected(VOLUME.name, CLAIM.path, ""),)), "", "")
    plan = left("-", step).entry.plan
    provider = SimpleNamespace(name="p", leftovers=SimpleNamespace(find=lambda _node: found))
    reader = SimpleNamespace(
        state=simple(3),
        directory=lambda _node: SimpleNamespace(copy=Unknown("scripted")),
        compare_with_cluster=lambda _copy, _effort: Comparison(writes),
    )

    facts = Facts(
        plan, plan.steps, SimpleNamespace(state=simple(3), provider=provider), readers={CopyReader: reader}
    )
    refusals = [answer for answer in check_volumes(facts) if isinstance(answer, Answer)]
    assert all(answer.loses_data and not answer.ok for answer in refusals)
    return "; ".join(answer.reason for answer in refusals)


def test_volume_without_writes_of_its_own_needs_no_consent():
    assert not refusal(Proof.NO_WRITES)


@pytest.mark.parametrize("writes", [OwnWrites(3), Unknown("compacted")])
def test_volume_needs_consent_without_a_proof(writes):
    assert "pvc/data-n4" in refusal(writes)


def test_unread_or_unreviewed_files_on_a_volume_need_consent():
    archive = Leftover(ARCHIVE, "n4", "/archive", data_dir="/archive")
    assert "was not reviewed" in refusal(Proof.NO_WRITES, Survey((CLAIM, archive)))
    assert "no shell" in refusal(Proof.NO_WRITES, Survey((CLAIM,), ("no shell",)))


def test_volume_is_kept_for_a_member_and_during_an_outage():
    assert not reason_to_keep(CLAIM, simple(3))
    assert "still member" in reason_to_keep(CLAIM, simple(4, down=(4,)))
    assert "no leader" in reason_to_keep(CLAIM, simple(3, down=(1, 2, 3)))
