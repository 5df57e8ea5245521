"""The settings and the binary of a proposed command, from plain facts. They prove nothing about a host."""

import base64
import json
from random import Random

import pytest

from etcdtui.model.cluster import Member
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.members import StoredCluster
from etcdtui.providers.ssh.stopped.copies import FoundCopy, Wanted
from etcdtui.providers.ssh.stopped.drafts import default_draft, missing_fact, own_drafts, sibling_draft
from etcdtui.providers.ssh.stopped.proposal import Checked, choose_binary
from etcdtui.providers.ssh.stopped.traces import Traces, Wal, launches_in, parse_listing

DATA = "/srv/etcd/n1.etcd"
ADDRESSES = {"db1": "10.0.0.1"}


def copy_of(scheme="http", size=1000, wal=f"{DATA}/member/wal"):
    member = Member(1, "n1", (f"{scheme}://db1:2380",), (f"{scheme}://db1:2379",))
    return FoundCopy(DATA, Wal(wal, 0, 7, 1), StoredCluster(StoredData(DATA, size=size)), member)


def listeners(scheme="http"):
    return {
        "listen-peer-urls": f"{scheme}://10.0.0.1:2380",
        "listen-client-urls": f"{scheme}://10.0.0.1:2379",
    }


def tls(**more):
    files = {"cert-file": "/pki/a.crt", "key-file": "/pki/a.key", **more}
    return listeners("https") | files | {f"peer-{name}": value for name, value in files.items()}


def drafts_from(path, text):
    traces = Traces(texts={path: text})
    traces.launches += launches_in(path, text)
    return list(own_drafts(copy_of(), traces, ADDRESSES))


def logged(*flags, is_ready=True):
    lines = [{"msg": "Running: ", "args": ["./etcd", *flags]}]
    lines += [{"msg": "ready to serve client requests"}] * is_ready
    return "".join(json.dumps(line, separators=(",", ":")) + "\n" for line in lines)


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("/srv/etcd/etcd.log", logged("--name", "n1", "--snapshot-count", "5", "--force-new-cluster")),
        ("/root/nohup.out", logged("--name=n1", "--data-dir=etcd/n1.etcd", "--snapshot-count=5")),
        ("/srv/etcd/start.sh", "nohup ./etcd --name n1 \\\n  --snapshot-count 5 >etcd.log 2>&1 &\n"),
        ("/etc/default/etcd", f"ETCD_NAME=n1\nETCD_DATA_DIR={DATA}\nETCD_SNAPSHOT_COUNT=5\nETCD_VER=v3\n"),
        ("/srv/etcd/conf.yml", "name: n1\nsnapshot-count: 5\ninitial-cluster-state: new\n"),
    ],
)
def test_own_file_gives_a_command_that_works_in_any_directory_and_founds_no_cluster(path, text):
    (draft,) = drafts_from(path, text)
    flags = {"name": "n1", "data-dir": DATA, "snapshot-count": "5", "initial-cluster-state": "existing"}
    assert parse_flags(draft.argv("/bin/etcd")) == flags


def test_secrets_are_named_instead_of_proposed():
    text = f"ETCD_NAME=n1\nETCD_DATA_DIR={DATA}\nETCD_VER=v3\nETCD_DISCOVERY_PASSWORD=s3cret\n"
    (draft,) = drafts_from("/etc/default/etcd", text)
    assert draft.left_out == ("discovery-password",) and "s3cret" not in repr(draft)


def test_configuration_file_with_full_paths_is_used_as_it_is():
    (draft,) = drafts_from("/etc/etcd.yml", f"name: n1\ndata-dir: {DATA}\n")
    assert draft.argv("/bin/etcd") == ("/bin/etcd", "--config-file=/etc/etcd.yml")


@pytest.mark.parametrize("text", ["name: n1\ndata-dir: /var/lib/etcd\n", f"name: n2\ndata-dir: {DATA}\n"])
def test_file_of_other_data_or_another_member_is_no_model(text):
    assert not drafts_from("/etc/etcd.yml", text)


def test_start_that_has_served_goes_before_a_later_one_that_has_failed():
    text = logged("--name=n1", "--max-wals=1") + logged("--name=n1", "--max-wals=x", is_ready=False)
    assert [draft.settings["max-wals"] for draft in drafts_from("/srv/etcd/etcd.log", text)] == ["1", "x"]


def test_data_alone_gives_a_command_that_listens_only_where_the_member_advertises():
    draft = default_draft(copy_of(), ADDRESSES)
    assert listeners().items() < draft.settings.items()
    assert missing_fact(draft, copy_of(), [], "") == ""


@pytest.mark.parametrize(
    ("copy", "addresses", "fact"),
    [
        (copy_of("https"), ADDRESSES, "certificate and key"),
        (copy_of(), {}, "address at which it listens"),
        (copy_of(size=3 << 30), ADDRESSES, "quota"),
    ],
)
def test_data_alone_is_not_enough_if_a_default_would_do_harm(copy, addresses, fact):
    assert fact in missing_fact(default_draft(copy, addresses), copy, [], "")


@pytest.mark.parametrize(
    ("settings", "is_proposed"),
    [
        pytest.param(tls(**{"client-cert-auth": "true"}), True, id="as the others"),
        pytest.param(tls(), False, id="without client certificates"),
        pytest.param(listeners("https"), False, id="without files"),
        pytest.param(tls(**{"client-cert-auth": "true"}) | listeners(), False, id="plain listeners"),
    ],
)
def test_tls_is_never_dropped(settings, is_proposed):
    copy = copy_of("https")
    siblings = [tls(**{"client-cert-auth": "true"})]
    assert (not missing_fact(sibling_draft("n2", settings, "", "", copy), copy, siblings, "")) == is_proposed


def test_script_that_computes_a_flag_is_no_model_for_tls():
    flags = " ".join(f"--{name} {value}" for name, value in tls().items())
    (draft,) = drafts_from("/srv/etcd/start.sh", f"./etcd --name n1 {flags} --trusted-ca-file $(find_ca)")
    assert "certificates is unknown" in missing_fact(draft, copy_of("https"), [], "")


def test_separate_wal_is_named_and_a_siblings_is_not_copied():
    separate = copy_of(wal="/wal")
    settings = listeners() | {"wal-dir": "/theirs"}
    assert sibling_draft("n2", settings, "", "", separate).settings["wal-dir"] == "/wal"

    usual = sibling_draft("n2", settings, "", "", copy_of())
    assert "wal-dir" not in usual.settings
    assert "does not name its WAL" in missing_fact(usual, separate, [], "")


@pytest.mark.parametrize(
    ("version", "is_trusted", "named", "is_chosen"),
    [
        ("3.5.9", True, [], True),
        ("3.5.9", False, ["/etcd"], False),
        ("3.6.1", True, [], False),
        ("3.6.1", True, ["/etcd"], True),
        ("3.7.0", True, ["/etcd"], False),
        ("3.4.23", True, ["/etcd"], False),
        ("", True, ["/etcd"], False),
    ],
)
def test_binary_must_be_trusted_and_fit_the_data(version, is_trusted, named, is_chosen):
    binaries = {"/etcd": Checked("/etcd", True, is_trusted, version)}
    assert bool(choose_binary(binaries, named, "3.5.0")) == is_chosen


@pytest.mark.parametrize(
    ("cluster_id", "member_id", "is_wanted"), [(7, 1, True), (8, 1, False), (7, 2, False)]
)
def test_directory_belongs_to_a_member_only_with_both_ids(cluster_id, member_id, is_wanted):
    assert Wanted([copy_of().member], 7).includes(Wal("/wal", 0, cluster_id, member_id)) == is_wanted


def test_any_listing_or_file_is_parsed_without_an_error():
    rng = Random(1)
    words = [
        "wal",
        "db",
        "file",
        "real",
        "0",
        "1:2",
        "-",
        "/a b",
        "/x/member/wal",
        "\t",
        "é",
        "=",
        "'",
        "{",
        "etcd",
    ]
    for _ in range(500):
        noise = base64.b64encode(rng.randbytes(rng.randrange(128))).decode()
        lines = [" ".join(rng.choices([*words, noise], k=rng.randrange(6))) for _ in range(5)]
        text = "\n".join([*lines, f"wal 0 1:2 9 {noise} /d/member/wal", "db /d"])

        traces = Traces()
        parse_listing(text, traces)
        assert "/d" in traces.databases
        assert not traces.wals
        for path in ("/a.log", "/a.sh", "/a.yml"):
            assert not drafts_from(path, text)
