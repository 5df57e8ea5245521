"""etcdtui first sees a cluster after a member has stopped. The members were started by hand in /tmp/etcd."""

import contextlib
import json
import shutil

import pytest
import yaml

from etcdtui.errors import OptionNeeded
from etcdtui.exit_codes import FAILED, NO_QUORUM, REFUSED
from tests.cli.command import Cli
from tests.labs.hosts.by_hand import FOLDER
from tests.labs.hosts.opened import Answers, opened
from tests.labs.hosts.variants import Variant, varied
from tests.support.releases import DEBIAN
from tests.support.tmux import Console

pytestmark = pytest.mark.timeout(300)


@pytest.fixture
def cli(lab, tmp_path):
    home = lab.home(tmp_path / "home")
    return Cli(tmp_path, {name: home[name] for name in ("HOME", "PATH", "PYTHONPATH", "SSH_AUTH_SOCK")})


def proposed(result, node):
    """Return the entry that a refused script has got for its profile."""
    assert result.returncode == REFUSED, result.stderr
    return yaml.safe_load(result.stdout)["host_settings"][node]


def test_console_on_the_host_of_a_killed_member_starts_it_with_an_edited_command(lab, by_hand, tmp_path):
    by_hand.up()
    by_hand.kill("n2")

    home = lab.home(tmp_path / "home")
    launch = ["launch", "--ssh", "n2", "--timeout", "15"]
    with contextlib.closing(Console(tmp_path, "first", launch, home, (80, 24))) as console:
        console.wait_for("n2 is down · s: start · 2 of 3 voters healthy", 60)
        console.press("s")
        console.wait_for("proposed command of n2, from the command of n", 60)
        console.wait_for("o: options")
        console.press("o")
        console.wait_for("Enter: review")
        console.press(" --snapshot-count=5000", "Enter")
        console.wait_for("your command", 60)
        console.wait_for("y: run")
        console.press("y")
        console.wait_for("3 of 3 voters healthy", 60)

    by_hand.assert_whole()
    assert "--quota-backend-bytes=4000000000" in by_hand.command("n2")
    assert "--snapshot-count=5000" in by_hand.command("n2")


def test_only_the_members_newest_data_is_started_and_a_script_needs_a_profile(lab, by_hand, cli):
    by_hand.up()
    by_hand.sh("n2", f"cp -a {FOLDER}/n2.etcd /srv/copy")
    by_hand.until_ctl("n2", "put", "/later", "yes")
    # The next leader cannot prove that the copy is old, so only the newer data on the host shows that.
    by_hand.make_leader("n2")
    by_hand.kill("n2")
    # A backup on a spare host, and another member's data, are not n2's node and data.
    shutil.copytree(f"/proc/{lab['n2'].init()}/root/srv/copy", lab.spare.root / "srv/copy")
    shutil.copytree(f"/proc/{lab['n1'].init()}/root{FOLDER}/n1.etcd", lab["n2"].root / "srv/copy-n1")

    def start(*flags):
        return cli("start", "n2", "--ssh", "n4,n1,n2,n3", "--yes", *flags)

    assert f"--data-dir={FOLDER}/n2.etcd" in proposed(start(), "n2")["command"]

    # Outside of the member's usual place, the newest copy may be a backup too.
    by_hand.sh("n2", f"mv {FOLDER}/n2.etcd /srv/copy-new")
    several = start()
    assert several.returncode == FAILED
    assert several.stderr.count("written 20") == 2
    assert several.stderr.index("/srv/copy-new") < several.stderr.index("/srv/copy ")
    by_hand.sh("n2", f"mv /srv/copy-new {FOLDER}/n2.etcd")

    by_hand.sh("n2", "mkdir /srv/copy-empty")
    for directory in ("/srv/copy-empty", "/srv/copy-n1"):
        result = start("--command", f"{FOLDER}/etcd --name n2 --data-dir {directory}")
        assert "holds no data of member n2" in result.stderr
    no_wal = start(
        "--command", f"{FOLDER}/etcd --name n2 --data-dir {FOLDER}/n2.etcd --wal-dir /srv/copy-empty"
    )
    assert "does not lead to the member's WAL" in no_wal.stderr
    older = start("--command", f"{FOLDER}/etcd {by_hand.flags('n2').replace('n2.etcd', '/srv/copy')}")
    assert (older.returncode, "--accept-data-loss" in older.stderr) == (REFUSED, True)

    entry = proposed(start("--data-dir", f"{FOLDER}/n2.etcd"), "n2")
    assert not by_hand.command("n2")
    assert not by_hand.command("n4")

    profile = {"kind": "ssh", "hosts": ["n1"], "user": "root", "host_settings": {"n2": entry}}
    cli.config(json.dumps({"profiles": {"prod": profile}}))
    assert cli("start", "n2", "prod", "--yes").returncode == 0
    assert by_hand.until_ctl("n2", "get", "/later").split() == ["/later", "yes"]
    assert by_hand.sh("n2", "stat -c %U /proc/$(pidof etcd)").strip() == "op"


@pytest.mark.long
def test_proposal_keeps_tls_and_uses_no_file_of_another_account(lab, by_hand, cli):
    by_hand.up(tls=True)
    by_hand.kill("n2")
    files = {"ca": f"{FOLDER}/ca.crt", "cert": f"{FOLDER}/member.crt", "key": f"{FOLDER}/member.key"}
    cli.config(json.dumps({"profiles": {"prod": {"kind": "ssh", "hosts": ["n1"], "host_tls": files}}}))

    def start():
        return cli("start", "n2", "prod", "--yes")

    command = proposed(start(), "n2")["command"]
    assert command[0] == f"{FOLDER}/etcd"
    assert {"--client-cert-auth=true", "--peer-client-cert-auth=true", f"--key-file={files['key']}"} < {
        *command
    }

    # Another account plants a better model, and replaces the binary.
    planted = f"cd {FOLDER}; ./etcd {by_hand.flags('n2')} --log-outputs /etc/passwd"
    by_hand.sh("n2", f"mkdir /tmp/planted-etcd; echo '{planted}' > /tmp/planted-etcd/start.sh")
    by_hand.sh("n2", f"printf '#!/bin/sh\\ntouch /tmp/planted-ran\\n' > {FOLDER}/etcd")
    by_hand.sh("n2", f"chown -hR nosudo /tmp/planted-etcd {FOLDER}/etcd")
    other = proposed(start(), "n2")["command"]
    assert other[0].startswith(("/opt/etcd", "/usr/bin/")) and other[1:] == command[1:]
    by_hand.sh("n2", "test ! -e /tmp/planted-ran")

    by_hand.sh("n2", f"rm -r /tmp/planted-etcd; ln -sf /usr/bin/etcd {FOLDER}/etcd")
    assert proposed(start(), "n2")["command"] == command
    by_hand.sh("n2", f"chown -h nosudo {FOLDER}/etcd")
    assert proposed(start(), "n2")["command"] == other

    by_hand.sh("n2", f"rm {FOLDER}/member.key")
    assert f"{FOLDER}/member.key does not exist (give it with --command" in start().stderr

    by_hand.kill("n1", "n3")
    unknown = cli("start", "n1", "prod", "--yes", XDG_STATE_HOME=str(cli.root / "empty"))
    assert "with TLS, and its certificate and key are unknown" in unknown.stderr


@pytest.mark.long
def test_hosts_in_old_data_are_left_alone_if_they_have_another_cluster_now(by_hand, cli):
    by_hand.up()
    by_hand.kill("n1", "n2", "n3")
    stopped = cli("status", "--ssh", "n1")
    assert (stopped.returncode, stopped.stdout.count("✖ down")) == (NO_QUORUM, 3)

    for name in ("n2", "n3"):
        by_hand.sh(name, f"rm -r {FOLDER}/{name}.etcd")
    by_hand.start("n2", "n3", members=("n2", "n3"), token="other")
    by_hand.until_ctl("n2", "put", "/theirs", "1")

    status = cli("status", "--ssh", "n1")
    assert (status.returncode, "leader" in status.stdout) == (FAILED, False)
    assert "quorum unknown" in status.stdout
    assert cli("ctl", "--ssh", "n1", "put", "/ours", "1").returncode
    assert by_hand.until_ctl("n2", "get", "--prefix", "/", "--keys-only").split() == ["/theirs"]


@pytest.mark.long
def test_right_one_of_several_disabled_units_is_started(lab, by_hand, tmp_path):
    """Debian's unit is installed too. The member's unit names its file relative to its directory."""
    by_hand.up()
    by_hand.kill("n2")
    words = by_hand.flags("n2").replace("n2.etcd", f"{FOLDER}/n2.etcd").split()
    config = "".join(f"{flag[2:]}: {value}\n" for flag, value in zip(words[::2], words[1::2], strict=True))
    lab["n2"].write("/opt/kv/conf.yml", config)
    unit = f"[Service]\nUser=op\nWorkingDirectory=/opt/kv\nExecStart={FOLDER}/etcd --config-file conf.yml\n"
    lab["n2"].write("/etc/systemd/system/kv.service", unit)
    by_hand.sh("n2", "systemctl daemon-reload")

    with opened(lab, tmp_path, hosts=("n2",)) as seen:
        seen.session.settled()
        for action in ("start-node", "stop-node", "start-node"):
            seen.done(action, "n2")
    assert by_hand.sh("n2", "systemctl is-active kv").strip() == "active"
    by_hand.assert_whole()
    by_hand.sh("n2", "systemctl stop kv")


def test_backup_in_a_usual_place_is_not_started_as_if_it_were_the_data(by_hand, cli):
    by_hand.up()
    by_hand.kill("n1", "n2", "n3")
    live = "/srv/copy/.work/a/b/c/d/live"
    by_hand.sh("n1", f"mkdir -p {live}; cp -aT {FOLDER}/n1.etcd {live}")

    def start_all():
        # On a busy machine, the deeper search needs more than its usual time.
        return cli("start-all", "--ssh", "n1", "--dry-run", "--timeout", "15").stdout

    review = start_all()
    assert review.startswith("start n")
    assert "n1: its data is in several places" in review
    assert live in review

    # The disk with its data is not mounted, and only a log knows about it.
    started = {"msg": "Running: ", "args": ["etcd", *by_hand.flags("n1").replace("n1.etcd", live).split()]}
    by_hand.sh("n1", f"rm -r {live}; echo '{json.dumps(started, separators=(',', ':'))}' > {FOLDER}/etcd.log")
    assert f"etcd.log names {live}, but its only data is in {FOLDER}/n1.etcd" in start_all()

    by_hand.sh("n1", f"sed -i 's|{live}|n1.etcd|' {FOLDER}/etcd.log")
    assert "Data loss: none expected" in start_all()

    # A log shows only that a directory was used once.
    for name in ("n1", "n2"):
        by_hand.sh(name, "echo '/dev/vdz /ssd ext4 defaults,nofail 0 2' >> /etc/fstab")
    try:
        review = " ".join(start_all().split())
    finally:
        for name in ("n1", "n2"):
            by_hand.sh(name, "sed -i /vdz/d /etc/fstab")
    assert ("/ssd (/etc/fstab) is not mounted" in review, "none expected" in review) == (True, False)


@pytest.mark.long
def test_given_command_is_checked_and_one_that_fails_is_not_remembered(by_hand, cli):
    by_hand.up()
    by_hand.kill("n2")
    flags = by_hand.flags("n2").replace("n2.etcd", f"{FOLDER}/n2.etcd")

    def start(line, *more):
        result = cli("start", "n2", "--ssh", "n1", "--command", line, *(more or ["--yes"]))
        return result.stdout + result.stderr

    assert f"is etcd {DEBIAN}" in start(f"/opt/etcd-v{DEBIAN}/etcd {flags}")
    assert "/no/etcd does not exist" in start(f"/no/etcd {flags}")
    assert "/no.yml is missing" in start(f"{FOLDER}/etcd --config-file /no.yml")
    assert "not run by a shell" in start(f"{FOLDER}/etcd {flags} > log 2>&1 &")
    assert "does not listen for" in start(f"{FOLDER}/etcd --data-dir {FOLDER}/n2.etcd", "--dry-run")

    failed = start(f"{FOLDER}/etcd {flags} --bogus")
    assert ("correct it with --command" in failed, "resume" in failed) == (True, False)
    assert "--bogus" not in proposed(cli("start", "n2", "--ssh", "n1", "--yes"), "n2")["command"]

    assert "Started n2" in start(f"{FOLDER}/etcd {flags}")
    by_hand.assert_whole()


@pytest.mark.long
def test_member_that_waits_for_its_peers_names_their_hosts(lab, by_hand, tmp_path):
    by_hand.up()
    by_hand.kill("n1", "n2", "n3")
    by_hand.start("n1")

    with opened(lab, tmp_path, hosts=("pat@n1",), prompter=Answers(sudo="pat-secret")) as seen:
        assert len(seen.session.settled().nodes) == 3
        seen.done("start-all")
    by_hand.assert_whole()
    assert "--quota-backend-bytes=4000000000" in by_hand.command("n3")


@pytest.mark.long
def test_host_that_refuses_the_login_does_not_keep_the_others_from_starting(lab, by_hand, cli, tmp_path):
    by_hand.up()
    by_hand.kill("n1", "n2", "n3")
    config = tmp_path / "home/.ssh/config"
    config.write_text(f"Host n2\n    User ghost\n{config.read_text()}")

    report = cli("diagnose", "--ssh", "n3").stdout
    first, later = report.split("n2 is down", 1)
    assert "fix: etcdtui start-all" in first
    assert "ghost@n2" in later

    with opened(lab, tmp_path, hosts=("n3",), ssh_config=config) as seen:
        seen.session.settled()
        seen.act("start-all")
    assert by_hand.until_ctl("n1", "get", "/kept").split() == ["/kept", "yes"]


@pytest.mark.long
def test_quorum_is_recovered_from_the_only_data_that_is_found(lab, by_hand, tmp_path):
    by_hand.up()
    by_hand.kill("n1", "n2", "n3")
    for name in ("n2", "n3"):
        by_hand.sh(name, f"rm -r {FOLDER}/{name}.etcd")

    with opened(lab, tmp_path, hosts=("n1",)) as seen:
        seen.session.settled()
        seen.done("recover-quorum", override="lab")
    assert by_hand.until_ctl("n1", "get", "/kept").split() == ["/kept", "yes"]


@pytest.mark.long
def test_data_in_an_unusual_place_is_named_on_a_host_with_busybox(lab, by_hand, tmp_path):
    by_hand.up()
    by_hand.kill("n2")
    deep = "/srv/copy/.cache/data"
    by_hand.sh("n2", f"mkdir -p {deep}; mv -T {FOLDER}/n2.etcd {deep}")

    with varied(lab, {"n2": Variant("ash", "022", noexec="")}), opened(lab, tmp_path) as seen:
        seen.session.settled()
        with pytest.raises(OptionNeeded, match="no unit, process or data of n2 was found"):
            seen.act("start-node", "n2")
        assert not seen.provider.host("n2").unsearched

        seen.done("start-node", "n2", data_dir=deep)
    by_hand.assert_whole()


@pytest.mark.long
def test_etcd_from_the_operators_own_path_is_restarted_with_that_binary(lab, by_hand, tmp_path):
    """The login's PATH has Debian's etcd."""
    by_hand.up()
    by_hand.kill("n2")
    line = f"cd {FOLDER}; PATH={FOLDER}:$PATH setsid etcd {by_hand.flags('n2')} >/dev/null 2>&1 </dev/null &"
    lab["n2"].run("runuser", "-u", "op", "--", "sh", "-c", line)

    with opened(lab, tmp_path) as seen:
        seen.settled()
        seen.done("stop-node", "n2")
    with opened(lab, tmp_path) as seen:
        seen.session.settled()
        seen.done("start-node", "n2")
    assert by_hand.command("n2").split()[1] == f"{FOLDER}/etcd"
