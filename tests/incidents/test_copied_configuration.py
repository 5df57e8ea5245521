"""A node with the configuration file of another one has not moved, and its member is still listed."""

from etcdtui.model.findings.codes import Code
from tests.incidents.replay import FOLDER, Recording, replay


def test_copied_configuration_is_not_a_new_address_or_a_missing_member() -> None:
    findings = replay(Recording.read(FOLDER / "configuration-of-another-host.yaml"))
    assert Code.ADDRESS_CHANGED not in {finding.code for finding in findings}
    [idle] = (finding for finding in findings if finding.code is Code.NODE_WITHOUT_MEMBER)
    assert idle.message == "n3 is stopped and does not match the member of that name"
