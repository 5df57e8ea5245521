"""The real script that searches a host for traces of etcd."""

import os
import subprocess

from etcdtui.providers.script import script
from etcdtui.providers.ssh.stopped import traces as searching
from etcdtui.providers.ssh.stopped.traces import MAX_FILES, Traces, parse_listing


def test_newest_logs_are_read_and_the_rest_is_counted(tmp_path):
    for day in range(MAX_FILES + 2):
        (log := tmp_path / f"{day:02}.log").touch()
        os.utime(log, (day, day))
    listing = subprocess.check_output(script(searching._SEARCH, "named", "1", str(tmp_path)), text=True)

    traces = Traces()
    assert parse_listing(listing, traces)[0] == f"{tmp_path}/{MAX_FILES + 1}.log"
    assert traces.skipped_files == {f"{tmp_path}/00.log", f"{tmp_path}/01.log"}
    assert len(parse_listing(listing, Traces(since=MAX_FILES))) == 2
