"""A store in a directory or a bucket lists only complete snapshots."""

import json
import os
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.errors import EtcdError, UsageError
from etcdtui.ops.shared.backups.credentials import options
from etcdtui.ops.shared.backups.local_copies import local_file, readable
from etcdtui.ops.shared.backups.save_snapshot import path_for
from etcdtui.ops.shared.backups.snapshots import SnapshotError, origin_of, snapshot_status
from etcdtui.ops.shared.backups.store import SnapshotStore, _in_background
from tests.cli.command import Cli
from tests.cli.conftest import cli
from tests.model.build import member as member_of
from tests.model.build import snapshot, up
from tests.ops.shared.backups.conftest import SavedMember, names, save
from tests.support.object_storage import BUCKET, SECRET, ObjectStorage
from tests.support.timeouts import scaled_timeout

__all__ = ["cli"]


def test_snapshot_round_trips_through_every_store(
    store: SnapshotStore, member: SavedMember, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    name, origin = save(store, member)
    assert (origin.revision, origin.size, origin.cluster_id, origin.format) == (
        41,
        len(member.whole),
        "c1",
        1,
    )
    assert names(store) == [name]
    assert store.verify(name).revision == 41
    assert store.verify(name).hash == origin.hash
    path = local_file(f"{store.storage}{name}")
    assert path.read_bytes() == member.whole
    assert snapshot_status(path).sha256 == origin.sha256 and origin_of(path) == origin
    with readable(f"{store.storage}{name}") as copy:
        assert copy == path
    store.delete(name)
    assert not store.storage.sizes()


def test_prune_deletes_only_the_oldest_snapshots_of_the_cluster(
    store: SnapshotStore, member: SavedMember
) -> None:
    other, _ = save(store, member, cluster_id=0xC2)
    first, second, third = (save(store, member)[0] for _ in range(3))
    assert [item.origin.number for item in store.listing().saved] == [1, 1, 2, 3]
    # Another job has saved the third snapshot in the meantime.
    assert store.prune(second, 1, 0, 0).deleted == (first,)
    assert sorted(names(store)) == sorted([other, second, third])
    store.storage.replace("notes.txt", b"of the operator")
    assert store.prune(third, 1, 0, 0).deleted == (second,)
    assert sorted(store.storage.sizes()) == sorted(
        [other, f"{other}.json", third, f"{third}.json", "notes.txt"]
    )


def test_failed_retention_names_what_it_has_deleted(
    store: SnapshotStore, member: SavedMember, monkeypatch
) -> None:
    first, second, third = (save(store, member)[0] for _ in range(3))
    delete = SnapshotStore.delete

    def refuse_second(self: SnapshotStore, name: str) -> None:
        if name == second:
            raise SnapshotError("permission denied")
        delete(self, name)

    monkeypatch.setattr(SnapshotStore, "delete", refuse_second)
    with pytest.raises(
        SnapshotError, match=f"permission denied; already deleted, beyond the last 1: {first}$"
    ):
        store.prune(third, 1, 0, 0)


@pytest.mark.parametrize("recipient", [False, True])
def test_interrupted_save_leaves_no_object(
    store: SnapshotStore, member: SavedMember, *, recipient: bool
) -> None:
    key = _keys(Path())[0] if recipient else ""

    class Broken(SavedMember):
        def snapshot(self, _timeout: float) -> Iterator[bytes]:
            yield self.whole[:40000]
            raise EtcdError("the connection broke")

    with pytest.raises(EtcdError, match="the connection broke"):
        save(store, Broken(member.whole), recipient=key)
    with pytest.raises(SnapshotError, match=r"checksum of the .* received is wrong"):
        save(store, SavedMember(member.whole[:-1] + b"\0"), recipient=key)
    assert not store.storage.sizes()


def test_truncated_snapshot_is_reported_and_not_counted(store: SnapshotStore, member: SavedMember) -> None:
    first, second = (save(store, member)[0] for _ in range(2))
    store.storage.replace(second, b"")
    saved, damaged = store.listing()
    assert [item.path.name for item in saved] == [first]
    assert len(damaged) == 1 and f"{store.storage}{second}: incomplete: 0 B of " in damaged[0]
    with pytest.raises(SnapshotError, match=f"{second}: .*(empty|incomplete|damaged)"):
        store.verify(second)
    third, _ = save(store, member)
    assert not store.prune(third, 2, 0, 0).deleted


def test_records_of_later_versions_are_left_alone(store: SnapshotStore, member: SavedMember) -> None:
    first, _ = save(store, member)
    record = json.loads(store.storage.read(f"{first}.json", 0, 10_000))
    store.storage.replace(f"{first}.json", json.dumps({**record, "format": 2, "more": []}).encode())
    second, _ = save(store, member)
    assert names(store) == [second]
    assert not store.prune(second, 1, 0, 0).deleted
    assert first in store.storage.sizes()


def test_concurrent_saves_do_not_prune_each_other(store: SnapshotStore, member: SavedMember) -> None:
    both = threading.Barrier(2)

    class Slow(SavedMember):
        def snapshot(self, timeout: float) -> Iterator[bytes]:
            both.wait(scaled_timeout(20))
            yield from super().snapshot(timeout)

    done: list[str] = []

    def job() -> None:
        name, _ = save(store, Slow(member.whole))
        both.wait(scaled_timeout(20))
        store.prune(name, 1, 0, 0)
        done.append(name)

    jobs = [threading.Thread(target=job) for _ in range(2)]
    for thread in jobs:
        thread.start()
    for thread in jobs:
        thread.join(scaled_timeout(40))
    assert sorted(names(store)) == sorted(done) and len(done) == 2


# -- encryption -----------------------------------------------------------------------------------


def _keys(folder: Path) -> tuple[str, Path]:
    """Return a public key, and a file with the secret key in the format of age-keygen."""
    pyrage = pytest.importorskip("pyrage")
    identity, file = pyrage.x25519.Identity.generate(), folder / "key.txt"
    if folder != Path():
        file.write_text(f"# created: today\n# public key: {identity.to_public()}\n{identity}\n")
    return str(identity.to_public()), file


def test_encrypted_snapshot_needs_its_key(
    store: SnapshotStore, member: SavedMember, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    public, file = _keys(tmp_path)
    name, origin = save(store, member, recipient=public)
    assert name.endswith(".db.age") and names(store) == [name]
    # The member was polled at revision 40, but the record must have the file's revision.
    assert (origin.revision, origin.entries) == (41, 47)
    stored = b"".join(store.storage.blocks(name))
    assert len(stored) == origin.stored and member.whole[4096:8192] not in stored
    where = f"{store.storage}{name}"
    assert store.verify(name, file).sha256 == origin.sha256
    assert local_file(where, file).read_bytes() == member.whole
    with pytest.raises(UsageError, match=f"{name}: encrypted .*--identity"):
        store.verify(name)
    (tmp_path / "other").mkdir()
    with pytest.raises(SnapshotError, match=f"{name}: encrypted for another key"):
        store.verify(name, _keys(tmp_path / "other")[1])
    store.storage.replace(name, stored[: len(stored) // 2])
    with pytest.raises(SnapshotError, match=f"{name}: damaged or incomplete"):
        store.verify(name, file)


def test_invalid_recipient_is_refused_without_printing_a_secret(
    store: SnapshotStore, member: SavedMember, tmp_path: Path
) -> None:
    secret = _keys(tmp_path)[1].read_text().splitlines()[-1]
    for text in (secret, "age1nonsense", "ssh-ed25519 nonsense"):
        with pytest.raises(UsageError, match="key") as raised:
            save(store, member, recipient=text)
        assert secret not in str(raised.value)


# -- object storage ---------------------------------------------------------------------------------


def test_errors_name_the_bucket_and_no_secret(
    storage: ObjectStorage, member: SavedMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    for variables, place, expected in (
        ({}, "s3://nothing/there", "^s3://nothing/there/: the bucket nothing does not exist"),
        ({"AWS_SECRET_ACCESS_KEY": "wrong"}, f"s3://{BUCKET}", "^s3://backups/: the credentials are refused"),
        ({"AWS_ACCESS_KEY_ID": "", "HOME": "/nowhere"}, f"s3://{BUCKET}", "^no credentials for S3 found"),
        ({"AWS_PROFILE": "prod", "HOME": "/nowhere"}, f"s3://{BUCKET}", "^unknown AWS profile 'prod'"),
        ({"AWS_ENDPOINT_URL": "http://127.0.0.1:1"}, f"s3://{BUCKET}", "the server cannot be reached"),
        (dict.fromkeys(("SSL_CERT_FILE", "SSL_CERT_DIR"), "/dev/null"), f"s3://{BUCKET}", "no usable CA"),
        ({}, f"s3://tester:{SECRET}@{BUCKET}/", "cannot contain credentials or options"),
        ({}, "ftp://host/folder", "^ftp://host/folder: not an object storage address"),
    ):
        with (
            monkeypatch.context() as patch,
            pytest.raises((SnapshotError, UsageError), match=expected) as raised,
        ):
            for name, value in variables.items():
                patch.setenv(name, value)
            save(SnapshotStore.at(place), member)
        assert SECRET not in str(raised.value)


def test_aws_cli_profile_is_enough(
    storage: ObjectStorage, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    (tmp_path / ".aws").mkdir()
    (tmp_path / ".aws/config").write_text(
        f"[profile prod]\nregion = eu-west-1\nendpoint_url = {storage.environ['AWS_ENDPOINT_URL']}\n"
    )
    (tmp_path / ".aws/credentials").write_text(
        f"[prod]\naws_access_key_id = tester\naws_secret_access_key = {SECRET}\n"
    )
    for name in ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_ENDPOINT_URL"):
        monkeypatch.delenv(name)
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("AWS_PROFILE", "prod")
    # Check this first: without the endpoint, the request would go to Amazon.
    assert options("s3", os.environ)["endpoint"] == storage.environ["AWS_ENDPOINT_URL"]
    assert not SnapshotStore.at(f"s3://{BUCKET}/empty").listing().saved


@pytest.mark.long
def test_server_that_dies_in_mid_upload_leaves_no_snapshot(
    storage: ObjectStorage, member: SavedMember, monkeypatch: pytest.MonkeyPatch
) -> None:
    """If the server restarts in time, the upload continues."""
    store = SnapshotStore.at(f"s3://{BUCKET}/killed")
    size = 40 << 20

    class Long(SavedMember):
        def __init__(self, restart: bool) -> None:
            self.restart = restart

        def snapshot(self, _timeout: float) -> Iterator[bytes]:
            yield from [bytes(1 << 20)] * (size >> 21)
            storage.kill()
            if self.restart:
                storage.start()
            yield from [bytes(1 << 20)] * (size >> 21)

    # The upload survives the restart, and fails only because the data is not a snapshot.
    with pytest.raises(SnapshotError, match="checksum of the 42 MB received is wrong"):
        save(store, Long(restart=True))
    monkeypatch.setattr(store.storage, "_transfer", store.storage._quick)
    try:
        with pytest.raises(SnapshotError, match=r"^s3://backups/killed/.*: the server cannot be reached"):
            save(store, Long(restart=False))
    finally:
        storage.start()
    assert not store.storage.sizes()


def test_missing_credentials_are_an_error_where_no_metadata_service_applies() -> None:
    home = {"HOME": "/nowhere"}
    for cloud, variables in (
        ("s3", {"AWS_EC2_METADATA_DISABLED": "true"}),
        ("s3", {"AWS_ENDPOINT_URL": "https://minio.example"}),
        ("gs", {"NO_GCE_CHECK": "true"}),
        ("az", {}),
        ("az", {"AZURE_STORAGE_ACCOUNT": "backups"}),
    ):
        with pytest.raises(UsageError, match=r"^no "):
            options(cloud, {**home, **variables})


def test_ctrl_c_stops_a_command_while_the_storage_hangs(cli: Cli) -> None:
    pytest.importorskip("obstore")
    with socket.create_server(("127.0.0.1", 0)) as silent:
        silent.settimeout(30)
        url = f"http://127.0.0.1:{silent.getsockname()[1]}"
        keys = {"AWS_ACCESS_KEY_ID": "tester", "AWS_SECRET_ACCESS_KEY": SECRET}
        process = subprocess.Popen(
            [sys.executable, "-m", "etcdtui", "snapshot", "list", "s3://bucket/prod/"],
            env=cli.environ(AWS_ENDPOINT_URL=url, **keys), stderr=subprocess.PIPE, text=True,
        )  # fmt: skip
        connection, _ = silent.accept()
        process.send_signal(signal.SIGINT)
        assert process.communicate(timeout=20)[1] == "etcdtui: interrupted\n"
        assert process.returncode == 130
        connection.close()


def test_google_and_azure_stores_accept_our_options(monkeypatch: pytest.MonkeyPatch) -> None:
    """No request is sent. tests/ops/shared/backups/test_other_clouds.py covers more."""
    pytest.importorskip("obstore")
    monkeypatch.setenv("GOOGLE_SKIP_SIGNATURE", "true")
    monkeypatch.setenv("AZURE_STORAGE_ACCOUNT", "backups")
    monkeypatch.setenv("AZURE_STORAGE_KEY", "c2VjcmV0")
    # Without a provider, obstore queries the metadata service for each write.
    assert "credential_provider" in options("gs", {"GOOGLE_SKIP_SIGNATURE": "true"})
    for place in ("gs://bucket/prod/", "az://container/prod/"):
        assert str(SnapshotStore.at(place).storage) == place


def test_debug_log_has_the_requests_but_no_secret(store: SnapshotStore, member: SavedMember, caplog) -> None:
    with caplog.at_level("DEBUG", "etcdtui"):
        name, _ = save(store, member)
    assert store.is_local or f"upload {store.storage}{name}: started" in caplog.text
    assert SECRET not in caplog.text


@pytest.mark.parametrize("failing", [b"a", b"c"])
def test_failed_background_write_is_raised(failing: bytes) -> None:
    written = []

    def consume(block: bytes) -> None:
        written.append(block)
        if block == failing:
            raise SnapshotError("disk full")

    with pytest.raises(SnapshotError), _in_background(consume) as write:
        for block in (b"a", b"b", b"c"):
            write(block)
    assert written[-1] == failing


def test_generated_name_has_the_member_and_no_polled_revision(tmp_path: Path) -> None:
    state = snapshot([up(1, revision=40)], [member_of(1, name="../n 1")])
    path = path_for(state, state.rows[0], tmp_path)
    assert path.parent == tmp_path and path.name.split("-")[2] == "___n_1"
