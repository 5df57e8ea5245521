"""A member on real etcd, behind a real sshd, whose data directory is in fstab and has disappeared."""

from pathlib import Path

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.model.findings.rules import manual_of, ranked
from etcdtui.providers.ssh.host.detect import mounts
from tests.providers.ssh.stage import Stage, run_to_its_end
from tests.support.consoles import do, done


@pytest.mark.slow
@pytest.mark.timeout(300)
def test_unmounted_disk_is_named_and_gets_no_new_member(stage: Stage, monkeypatch) -> None:
    fstab, data, disk = stage.root / "fstab", stage.root / "data/m2", stage.root / "disk"
    monkeypatch.setattr(mounts, "FSTAB", str(fstab))
    session = stage.session(stage.boot)
    run_to_its_end(session)
    done(do(session, "snapshot-save", directory=str(stage.root / "saved")))
    (snapshot,) = (stage.root / "saved").glob("*.db")
    done(do(session, "stop-node", "m2"))
    data.rename(disk)
    data.mkdir()
    with Path(session.provider.hosts()[session.state().find("m2").node.name].etcd.log_file).open("a") as log:
        log.write(
            '{"level":"fatal","msg":"discovery failed","error":"member has already been bootstrapped"}\n'
        )
    assert ranked(session.diagnosis.run().findings)[0].remedy == "replace-member"

    fstab.write_text(f"LABEL=etcd {data} ext4 defaults,nofail 0 2\n")
    first, *others = ranked(session.diagnosis.run().findings)
    assert (first.check, first.remedy) == ("mounts", "") and f"run `mount {data}`" in manual_of(first)
    assert not any(
        "member remove" in manual_of(other) or other.remedy == "replace-member" for other in others
    )
    row = session.state().find("m2")
    for action, target, options in (
        ("replace-member", row, {}),
        ("start-node", row, {}),
        ("start-all", None, {}),
        ("restore", None, {"snapshot": str(snapshot)}),
        ("recover-quorum", None, {"node": row.node.name}),
    ):
        with pytest.raises(GuardRefused, match="not mounted"):
            session.prepare(action, target, options)
    reasons = [
        verdict.reason
        for verdict in session.changes.verdicts(session.prepare("recover-quorum"))
        if verdict.loses_data
    ]
    # The members share one fstab, so the survivor's host lacks that disk too.
    assert ["not mounted" in reason for reason in reasons] == [True, True]

    # The log still ends with the error, which must not lead to a replacement once the data is back.
    fstab.unlink()
    data.rmdir()
    disk.rename(data)
    remedies = {finding.remedy for finding in ranked(session.diagnosis.run().findings)}
    assert "start-node" in remedies and "replace-member" not in remedies
    session.close()
