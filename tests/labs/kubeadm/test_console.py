"""Everyday tasks in the console, through the jump host. `-s` prints their keystrokes."""

import pytest

from tests.labs.kubeadm.commands import sizes
from tests.ui.tasks import do_tasks


@sizes(1)
@pytest.mark.parametrize("screen", [(80, 24), (160, 45)], ids=["80x24", "160x45"])
def test_everyday_tasks_need_no_shell(cluster, cli, screen):
    do_tasks(cli, "prod", screen, lambda *args: cluster.etcdctl(cluster["n1"], *args))
    cluster.assert_works()
