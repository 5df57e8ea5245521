"""Everyday tasks on the demo, with the keyboard only. `-s` prints their keystrokes."""

import pytest

from tests.cli.command import Cli
from tests.providers.local.support import etcdctl
from tests.support.consoles import cluster
from tests.ui.tasks import do_tasks


@pytest.mark.long
@pytest.mark.timeout(600)
@pytest.mark.parametrize("size", [(80, 24), (160, 45)])
def test_everyday_tasks_need_no_shell(tmp_path, size):
    cli = Cli(tmp_path)
    with cluster(cli.demo) as provider:
        assert cli("wait", "demo").returncode == 0
        do_tasks(cli, "demo", size, lambda *args: etcdctl(provider, *args))
