"""Every recorded incident, with each fact removed in turn: knowing less adds no certainty and no risky fix.

The sources report the checks that they have skipped, and they are not replayed. So only `tests.failed_reads`
can judge the claim that a cluster is healthy.
"""

import pytest

from tests.failed_reads.claims import HEALTHY, claims_of, consequences_of
from tests.incidents.facts import without_each_fact
from tests.incidents.replay import FOLDER, Recording, replay

SHALLOWER = {
    "address-changed": "one-moved-and-edited",
    "address-unavailable": "metrics-url-of-another-host",
    "binary-broken": "full-disk-empties-the-binary",
    "ca-differs": "mistyped-ca-path",
    "dns-fails": "pods-lack-their-service",
    "file-access-denied": "key-setting-names-the-ca-key",
    "large-packets-lost": "large-packets-dropped",
    "setting-breaks-member": "configuration-of-another-host moved-and-partly-edited "
    "restored-with-default-peer-url",
    "started-without-wal": "kubeadm-disk-not-mounted",
    "tcp-fails": "changed-peer-address moved-and-partly-edited "
    "one-moved-and-edited one-moved-and-edited-with-tls peer-port-rejected",
    "tls-fails": "go-variable-rejects-peer-keys new-ca-without-a-restart peer-ca-removed "
    "restart-with-expired-certificates",
}
"""By code, the recordings in which that finding is true as well, but all facts together show a deeper cause.

An empty binary, for example, is confirmed in place of the full disk that has emptied it. Model-labelled.
"""


@pytest.mark.slow
@pytest.mark.parametrize("file", sorted(FOLDER.glob("*.yaml")), ids=lambda file: file.stem)
def test_no_missing_fact_adds_a_claim(file):
    recording = Recording.read(file)
    full = replay(recording)
    known = {*claims_of(full), *consequences_of(full), HEALTHY}

    added = {
        claim: f"without {fact}: {message}"
        for fact, less in without_each_fact(recording)
        for claim, message in claims_of(replay(less)).items()
        if claim not in known
    }
    true_codes = {code for code, names in SHALLOWER.items() if file.stem in names.split()}
    assert {claim.subject for claim in added} == true_codes, added
    assert all(claim.kind == "confirmed" for claim in added), added


def test_removal_reaches_the_fact_on_which_a_fix_depends():
    recording = Recording.read(FOLDER / "one-wal-missing.yaml")

    def fixes(recorded):
        return {claim for claim in claims_of(replay(recorded)) if claim.kind == "fix"}

    assert fixes(recording)
    assert any(not fixes(less) for _, less in without_each_fact(recording))
