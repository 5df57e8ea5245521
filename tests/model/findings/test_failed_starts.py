"""A failed start that no rule explains shows its facts. They are data here, so no probe is tested."""

import random

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.findings.causes.paths import parts_of, paths_in
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.observed.evidence import FileStatus, Start
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.setting import Setting
from tests.model.build import down
from tests.model.findings.evidence import CONFIG, NOW, file, incident, problems

DATA = "/srv/app/etcd"
ALL_DOWN = [down(), down(), down()]


def directory(owner="root", mode=0o755):
    return FileStatus(True, 0, mode, owner, owner, NOW)


def first(readings=None, **evidence):
    evidence = {"exit_error": "novel", "account": "etcd", **evidence}
    found = problems(incident(RunState.FAILED, {"data-dir": DATA}, readings, **evidence))
    return next(finding for finding in found if "n3" in finding.members and not finding.follows)


def shown(finding):
    return list(finding.details[: finding.shown_details])


def test_last_lines_end_with_the_error_and_leave_out_systemd():
    log = ["a", "b", "Starting etcd.service - etcd...", "c", "d", "panic: novel", "goroutine 1", "main.go"]
    log += ["etcd.service: Failed with result 'exit-code'.", "Failed to start etcd.service - etcd."]

    assert shown(first(log=log, exit_error="panic: novel")) == [
        "log: b", "log: c", "log: d", "log: panic: novel",
    ]  # fmt: skip


@pytest.mark.parametrize(("mode", "code"), [(0o700, Code.FILE_ACCESS_DENIED), (0o711, Code.START_FAILED)])
def test_each_part_of_a_path_is_shown_and_only_a_closed_one_is_blamed(mode, code):
    parts = {"/srv": directory(), "/srv/app": directory(mode=mode), DATA: directory("etcd", 0o700)}

    finding = first(exit_error=f"error listing data dir: {DATA}", error_paths=parts)

    assert finding.code is code
    assert ("chmod a+x /srv/app" in manual_of(finding)) == (code is Code.FILE_ACCESS_DENIED)
    assert shown(finding) == [
        f"path: /srv root:root 0755; /srv/app root:root {mode:04o}; {DATA} etcd:etcd 0700",
        "etcd runs as etcd",
    ]


@pytest.mark.parametrize(("owner", "code"), [("root", Code.FILE_ACCESS_DENIED), ("etcd", Code.START_FAILED)])
def test_data_of_another_account_is_found_although_etcd_3_4_gives_no_reason(owner, code):
    files = dict.fromkeys((DATA, f"{DATA}/member"), directory(owner, 0o700))

    finding = first(exit_error=f"etcdmain: error listing data dir: {DATA}", files=files)

    assert finding.code is code
    assert (f"chown -R etcd {DATA}" in manual_of(finding)) == (owner == "root")


@pytest.mark.parametrize(
    ("account", "data", "is_blamed"),
    [
        ("etcd", directory("root", 0o700), True),
        ("etcd", directory("etcd", 0o700), False),
        ("etcd", directory("root", 0o770), False),
        ("", directory("root", 0o700), False),
    ],
    ids=["private to root", "its own", "an ACL or a group may open it", "not known to be manual"],
)
def test_data_of_another_account_is_found_although_the_error_went_to_a_terminal(account, data, is_blamed):
    files = dict.fromkeys((DATA, f"{DATA}/member"), data)

    finding = first(exit_error="", manual_account=account, files=files)

    assert (finding.code is Code.FILE_ACCESS_DENIED) == is_blamed
    assert (f"chown -R etcd {DATA}" in manual_of(finding)) == is_blamed


def test_permission_for_an_empty_data_directory_is_advised_only_for_a_new_member():
    parts = {"/srv": directory(), "/srv/app": directory(mode=0o700), DATA: None}

    finding = first(exit_error=f"error listing data dir: {DATA}", error_paths=parts, files={DATA: None})

    assert "Only for a new member, run `chmod a+x /srv/app`" in manual_of(finding)


@pytest.mark.parametrize("is_left_behind", [True, False])
def test_mistyped_wal_dir_is_found_without_a_log(is_left_behind):
    files = {"/wal/0.wal": file(NOW)} if is_left_behind else {"/wal/*": None}
    case = incident(RunState.STOPPED, {"data-dir": DATA, "wal-dir": "/wla"}, starts=[], files=files)
    usual = resolve([Setting("data-dir", DATA, CONFIG), Setting("wal-dir", "/wal", CONFIG)])
    case.facts.settings.update(n1=usual, n2=usual)

    finding = problems(case)[0]

    assert (finding.code is Code.DATA_DIR_CHANGED) == is_left_behind
    assert ("set `wal-dir=/wal`" in manual_of(finding)) == is_left_behind


def test_part_that_was_not_read_is_not_called_missing():
    finding = first(exit_error=f"novel {DATA}", error_paths={"/srv": directory()})
    assert (finding.code, shown(finding)[0]) == (Code.START_FAILED, "path: /srv root:root 0755")


def test_data_beside_is_named_only_if_no_member_serves():
    beside = {"/srv/app/old": directory("root", 0o700)}

    alone = first(ALL_DOWN, data_beside=beside)

    assert (alone.code, alone.certainty) == (Code.DATA_DIR_CHANGED, "likely")
    assert "data-dir=/srv/app/old" in manual_of(alone) and "chown -R etcd /srv/app/old" in manual_of(alone)
    assert first(data_beside=beside).code is Code.START_FAILED


@pytest.mark.parametrize(
    ("readings", "failed", "step"),
    [
        (None, Start(version="3.5.0"), "install etcd 3.4.1 again"),
        (ALL_DOWN, Start(is_restored=True), "etcdtui restore SNAPSHOT"),
        (None, Start(is_restored=True), "repair what the error names"),
        (None, Start(version="3.4.1"), "repair what the error names"),
        (None, Start(version="3.5.0", ready_at=NOW - 60), "repair what the error names"),
    ],
)
def test_step_repeats_or_reverts_the_change_since_which_no_start_has_served(readings, failed, step):
    starts = [Start(ready_at=NOW - 7200, version="3.4.1"), failed]
    assert step in manual_of(first(readings, starts=starts, files={CONFIG: file(NOW - 9000)}))


def test_paths_are_absolute_and_no_urls():
    assert paths_in("open /a/b.c: no; see https://x/y, 1/2 or a/b; /a/../d/.") == ["/a/b.c", "/d"]

    chance = random.Random(1)
    for _ in range(2000):
        error = "".join(chance.choices("/ab.-: \n'$", k=30))
        for path in paths_in(error):
            assert parts_of(path)[-1] == path and not set(path) & set(" \n'$"), error
