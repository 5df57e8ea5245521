"""The summary of a restore counts the writes that came after its review, on real etcd."""

import re

import pytest

from tests.ops.actions.recovery.stores import NAME
from tests.providers.local.support import etcdctl
from tests.support.consoles import cluster, console, do, done, prepare, ready
from tests.support.writer import Writer


@pytest.mark.parametrize(
    "is_compacted", [pytest.param(False, marks=pytest.mark.slow), pytest.param(True, marks=pytest.mark.long)]
)
@pytest.mark.timeout(240)
def test_summary_counts_the_writes_until_the_members_stop(tmp_path, is_compacted):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        done(do(session, "snapshot-save", directory=str(tmp_path / "saved")))
        plan = prepare(session, "restore", options={"snapshot": str(next(tmp_path.glob("saved/*.db")))})

        acknowledged = []
        with Writer(provider.seeds(), pause=0) as writer:

            def count_during_outage(report):
                if plan.steps[report.step_index].verb == "node.restore":
                    acknowledged.append(writer.count)

            writer.wait_for(20)
            if is_compacted:
                etcdctl(provider, "compact", "--physical", "15")
            result = done(session.execute(plan, override=NAME, progress=count_during_outage))

    counted = re.match(
        r"lost writes: (?:about )?(\d+) revisions until the members stopped", result.summary.details[0]
    )
    assert counted, result.summary.details
    # A put that fails during a stop may have been applied, and an estimate also counts the lock.
    assert acknowledged[-1] <= int(counted[1]) <= acknowledged[-1] + 5
