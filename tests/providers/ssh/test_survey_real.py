"""The survey of a host with real sshd and etcd. The member is a plain process, so no unit is covered."""

import shutil
import subprocess
from contextlib import closing
from dataclasses import fields
from unittest import mock

import pytest
import yaml

from etcdtui.errors import NodeError
from etcdtui.providers.offline.data_dir import DataDamaged, StoredData
from etcdtui.providers.ssh.provider import SshProvider
from etcdtui.providers.ssh.stopped.last_use import is_fellow_member
from etcdtui.providers.survey import FOR_RESTART, FOR_START, Failure, Section
from etcdtui.providers.surveyed import surveyed, take_surveys
from tests.support.etcd import etcdctl, free_ports
from tests.support.sshd import profile_of, sshds
from tests.support.tools import etcd
from tests.support.waiting import wait_until


class Member:
    def __init__(self, root, provider):
        self.root = root
        self.provider = provider
        self.url, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
        self.settings = {
            "name": "n1", "data-dir": str(root / "data"), "initial-cluster": f"n1={peer}",
            "listen-client-urls": self.url, "advertise-client-urls": self.url,
            "listen-peer-urls": peer, "initial-advertise-peer-urls": peer,
        }  # fmt: skip
        self.configure()
        self.start()

        (self.host,) = provider.hosts().values()
        self.host.probe(60)

    def configure(self, **changes):
        (self.root / "etcd.yaml").write_text(yaml.safe_dump(self.settings | changes))

    def start(self):
        with (self.root / "log").open("w") as log:
            argv = [etcd(), "--config-file", self.root / "etcd.yaml"]
            self.process = subprocess.Popen(argv, stdout=log, stderr=log)
        (self.root / "pid").write_text(str(self.process.pid))
        wait_until(lambda: "serving" in (self.root / "log").read_text(), "etcd serves")

    def stop(self):
        self.process.terminate()
        self.process.wait()

    def survey(self, sections):
        return take_surveys(self.provider, {self.host.name: sections})[self.host.name]

    def holds(self, survey):
        return self.host.shell.run_privileged(survey.stamp.argv).text.rstrip("\n") == survey.stamp.text

    def counting(self):
        return mock.patch.object(self.host.shell, "_run", wraps=self.host.shell._run)


@pytest.fixture
def member(tmp_path):
    with sshds(tmp_path) as (server,):
        profile = profile_of(server, server.root, pid_file=str(tmp_path / "pid"))
        with closing(SshProvider(profile)) as provider:
            provider.use_timeout(60)
            member = Member(tmp_path, provider)
            try:
                yield member
            finally:
                member.stop()


def test_checks_get_the_facts_of_one_script_and_read_nothing(member):
    name = member.host.name
    live = member.provider.inspector
    sections = (FOR_RESTART | Section.DEPENDENTS) & ~Section.DATA
    with member.counting() as commands:
        inspector = surveyed(member.provider, {name: member.survey(sections)}).inspector
        reads = ("next_settings", "node_config", "start_obstacle", "node_storage", "dependents")
        answers = [getattr(inspector, read)(name) for read in reads]
    assert commands.call_count == 1

    assert answers == [getattr(live, read)(name) for read in reads]


def test_outdated_detection_is_surveyed_again_with_the_new_data(member):
    member.survey(FOR_START)
    member.stop()
    member.configure(**{"data-dir": str(member.root / "other"), "initial-cluster-token": "other"})
    member.start()

    survey = member.survey(FOR_START)
    assert survey.data.path == survey.settings.get("data-dir") == str(member.root / "other")
    assert str(member.root / "other") in survey.stamp.argv and member.holds(survey)


def test_damaged_data_is_one_failed_section_with_its_own_error(member):
    member.host.record()
    member.stop()
    (member.root / "data/member/snap/db").write_bytes(bytes(8192))

    survey = member.survey(FOR_START | Section.STORAGE)
    failed = [field.name for field in fields(survey) if isinstance(getattr(survey, field.name), Failure)]
    assert failed == ["data"]
    with pytest.raises(DataDamaged):
        surveyed(member.provider, {"n": survey}).inspector.inspect_data("n")


def test_host_whose_script_fails_has_no_survey(member):
    with mock.patch.object(member.host.shell, "_run", side_effect=NodeError("lost")):
        assert take_surveys(member.provider, {member.host.name: FOR_START}) == {}


def test_stamp_of_a_running_etcd_outlasts_writes_but_no_edit_or_restart(member):
    survey = member.survey(Section.SERVICE)
    etcdctl([member.url], "put", "key", "value")
    etcdctl([member.url], "defrag")
    assert member.holds(survey)

    member.configure(**{"max-wals": 6})
    assert not member.holds(survey)

    survey = member.survey(Section.SERVICE)
    member.stop()
    assert not member.holds(survey)


def test_stamp_of_a_stopped_etcd_shows_other_data(member):
    member.host.record()
    member.stop()
    data = member.root / "data"
    survey = member.survey(FOR_START)
    assert member.holds(survey)

    # A copy in the same place, with the same times.
    (wal,) = data.glob("member/wal/*.wal")
    shutil.copy2(wal, member.root / "copy")
    shutil.copy2(member.root / "copy", wal)
    assert not member.holds(survey)


def test_stamp_does_not_reveal_a_file_that_is_linked_as_a_wal(member):
    member.host.record()
    member.stop()
    (member.root / "secret").write_bytes(b"password")
    (member.root / "data/member/wal/z.wal").symlink_to(member.root / "secret")

    stamp = member.survey(Section.SERVICE).stamp
    assert "z.wal" in stamp.text and b"password".hex(" ") not in stamp.text


def test_newer_copy_is_found_by_the_survey_of_a_start(member):
    member.host.record()
    member.stop()
    subprocess.run(["cp", "-a", member.root / "data", member.root / "moved"], check=True)
    member.configure(**{"data-dir": str(member.root / "moved")})
    member.start()
    etcdctl([member.url], "put", "key", "value")
    member.stop()
    member.configure()

    use = member.survey(FOR_START).nearby_use
    (moved,) = (data for data in use.other_data if data.path == str(member.root / "moved"))
    assert moved.member_id == use.own.member_id and moved.raft_index > use.own.raft_index


@pytest.mark.parametrize(
    ("ids", "is_skipped"),
    [((1, 3), True), ((1, 2), False), ((1, 4), False), ((1, 9), False), ((7, 3), False), ((0, 0), False)],
    ids=["fellow", "itself", "at its address", "unknown member", "another cluster", "unread"],
)
def test_only_the_directory_of_a_fellow_member_is_not_read(ids, is_skipped):
    own = StoredData("/data", 1, 2, peers=((2, ("http://a",)), (3, ("http://b",)), (4, ("http://a",))))
    assert is_fellow_member(ids, own, ["http://a"]) == is_skipped
