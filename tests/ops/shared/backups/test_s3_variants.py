"""S3 servers that refuse, fail or redirect. The server is a stand-in: see tests/support/fake_s3.py."""

import json
import threading
from datetime import UTC, datetime

import pytest

from etcdtui.errors import UsageError
from etcdtui.ops.shared.backups.credentials import options
from etcdtui.ops.shared.backups.snapshots import SnapshotError
from etcdtui.ops.shared.backups.store import SnapshotStore
from tests.cli.command import one_line
from tests.cli.conftest import cli
from tests.ops.shared.backups.conftest import names, save
from tests.support.fake_s3 import error

__all__ = ["cli"]
PROD = "s3://bucket/prod/"


@pytest.mark.slow
@pytest.mark.parametrize("answer", [error(503, "SlowDown"), (500, b""), error(403, "AccessDenied")])
def test_unreadable_record_fails_list_and_retention(fake_s3, member, cli, answer):
    first, second, third = (save(SnapshotStore.at(PROD), member)[0] for _ in range(3))
    fake_s3.fault = lambda request: answer if request.key.endswith(f"{second}.json") else None
    listed = cli("snapshot", "list", PROD)
    assert listed.returncode == 1 and f"{PROD}{second}.json: " in one_line(listed)
    with pytest.raises(SnapshotError, match=f"{second}.json"):
        SnapshotStore.at(PROD).prune(third, 1, 0, 0)
    fake_s3.fault = lambda _request: None
    assert names(SnapshotStore.at(PROD)) == [first, second, third]


def test_save_does_not_guess_its_sequence_number_after_a_503(fake_s3, member):
    """A low number would make the newest snapshot the first that retention deletes."""
    first, _ = save(SnapshotStore.at(PROD), member)
    fake_s3.fault = lambda request: error(503, "SlowDown") if request.key.endswith(".json") else None
    with pytest.raises(SnapshotError, match="SlowDown"):
        save(SnapshotStore.at(PROD), member)
    assert sorted(fake_s3.objects) == [f"prod/{first}", f"prod/{first}.json"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "key", ["prod//x", "prod/./x", "prod/../x", "prod/", "prod/sub//x", "prod/a b#?%.db", "prod/empty.db"]
)
def test_foreign_keys_are_ignored(fake_s3, member, key):
    foreign = {key: b"", f"{key}.json": b"", "prod/old/nested.db": b"x"}
    fake_s3.objects |= foreign
    store = SnapshotStore.at(PROD)
    first, second = (save(store, member)[0] for _ in range(2))
    assert store.prune(second, 1, 0, 0).deleted == (first,)
    assert names(store) == [second]
    assert foreign.keys() <= fake_s3.objects.keys()


def test_every_write_has_a_checksum(fake_s3, member):
    """Object Lock requires it."""
    save(SnapshotStore.at(PROD), member)
    writes = [request for request in fake_s3.requests if request.method == "PUT"]
    assert len(writes) == 2
    assert all(request.headers["x-amz-checksum-sha256"] for request in writes)


@pytest.mark.slow
@pytest.mark.parametrize(
    "answer",
    [
        error(400, "InvalidArgument", "Unsupported header 'x-amz-checksum-algorithm' received"),
        error(501, "NotImplemented", "A header you provided implies functionality that is not implemented"),
    ],
)
def test_server_without_checksums_still_gets_the_snapshot(fake_s3, member, answer):
    fake_s3.fault = lambda request: answer if any("checksum" in name for name in request.headers) else None
    name, _ = save(SnapshotStore.at(PROD), member)
    assert fake_s3.objects[f"prod/{name}"] == member.whole


def test_checksums_can_be_turned_off(fake_s3, member, monkeypatch):
    monkeypatch.setenv("AWS_REQUEST_CHECKSUM_CALCULATION", "WHEN_REQUIRED")
    save(SnapshotStore.at(PROD), member)
    assert not any("checksum" in name for request in fake_s3.requests for name in request.headers)


@pytest.mark.parametrize("bulk", [False, True])
def test_refused_delete_names_the_permission(fake_s3, member, bulk):
    """DeleteObjects answers 200 and reports each refusal in its body."""
    store = SnapshotStore.at(PROD)
    name, _ = save(store, member)
    refusal = f"<Error><Key>prod/{name}</Key><Code>AccessDenied</Code><Message>no</Message></Error>"
    answer = (200, f"<DeleteResult>{refusal}</DeleteResult>".encode())
    fake_s3.fault = lambda request: (
        answer if bulk and "delete" in request.query else error(403, "AccessDenied")
    )
    with pytest.raises(SnapshotError, match=r"not permitted \(AccessDenied\).*delete"):
        store.delete(name)


@pytest.mark.parametrize("answer", [error(301, "PermanentRedirect"), (301, b""), (307, b"")])
def test_redirect_names_aws_region(fake_s3, cli, answer):
    fake_s3.fault = lambda _request: answer
    assert "the bucket bucket is in another region (set AWS_REGION" in one_line(cli("snapshot", "list", PROD))


@pytest.mark.long
@pytest.mark.timeout(400)
def test_part_that_fails_after_three_minutes_is_retried(fake_s3, member):
    """obstore's default stops retrying 180 s after the first attempt, so this test must really wait."""
    failed = threading.Event()

    def fail_late(request):
        if "partNumber" not in request.query or failed.wait(0):
            return None
        failed.wait(185)
        failed.set()
        return error(503, "SlowDown")

    fake_s3.fault = fail_late
    name, _ = save(SnapshotStore.at(PROD), member)
    assert failed.is_set() and fake_s3.objects[f"prod/{name}"] == member.whole


@pytest.fixture
def aws_config(fake_s3, tmp_path, monkeypatch):
    """The only source of the endpoint and the credentials. Metadata services stay switched off."""
    for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"):
        monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(tmp_path))
    (tmp_path / ".aws").mkdir()
    return tmp_path / ".aws/config"


@pytest.mark.parametrize(
    "expiry", ["2099-01-01T05:30:00+05:30", "2099-01-01T00:00:00Z", "2099-01-01T00:00:00"]
)
def test_credential_process_expiry_may_have_any_time_zone(fake_s3, aws_config, tmp_path, expiry):
    output = {"Version": 1, "AccessKeyId": "from-process", "SecretAccessKey": "s", "Expiration": expiry}
    (tmp_path / "output").write_text(json.dumps(output))
    aws_config.write_text(f"[default]\ncredential_process = cat {tmp_path}/output\n")
    assert not names(SnapshotStore.at(PROD))
    assert "Credential=from-process/" in fake_s3.requests[0].headers["Authorization"]
    provider = options("s3", {"HOME": str(tmp_path), "PATH": "/usr/bin:/bin"})["credential_provider"]
    assert provider()["expires_at"] == datetime(2099, 1, 1, tzinfo=UTC)


def test_services_section_sets_the_endpoint(tmp_path):
    """Only the options are checked: if this broke, a request would go to Amazon."""
    config = tmp_path / "config"
    profile = "[default]\nservices = own\nendpoint_url = http://general\n"
    services = "[services own]\nsts =\n  endpoint_url = http://sts\ns3 =\n  endpoint_url = http://s3\n"
    config.write_text(profile + services)
    environ = {"HOME": str(tmp_path), "AWS_CONFIG_FILE": str(config), "AWS_SKIP_SIGNATURE": "true"}
    assert options("s3", environ)["endpoint"] == "http://s3"
    assert options("s3", {**environ, "AWS_ENDPOINT_URL": "http://variable"})["endpoint"] == "http://variable"
    config.write_text(profile)
    with pytest.raises(UsageError, match=r"config: the section \[services own\] is missing"):
        options("s3", environ)
