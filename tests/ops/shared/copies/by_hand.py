"""Uses a real cluster as a colleague would, and reads the answers of its plans."""

import contextlib
import shutil
import subprocess

import psutil

from etcdtui.model.notes import Topic
from etcdtui.model.settings.arguments import of_argv
from etcdtui.ops.engine.plan import Outcome
from tests.providers.local.support import healthy, node
from tests.support.tools import OLD, etcd
from tests.support.waiting import wait_until


def put(provider, name, prefix, count, content=b"x"):
    with contextlib.closing(provider.dial(node(provider, name).client_urls[0])) as api:
        for number in range(count):
            api.put(f"{prefix}/{number}".encode(), content, 20)


def command_of(provider, name):
    return psutil.Process(node(provider, name).pid).cmdline()


@contextlib.contextmanager
def run_by_hand(provider, name, command):
    """Run etcd with other flags than the provider would choose."""
    provider._cluster.node(name).start(command, node(provider, name).etcd_version)
    wait_until(lambda: healthy(node(provider, name).client_urls[0]), "it serves", 60)
    yield
    provider.lifecycle.plan_stop(name, 20).run()


def losses(plan):
    return [note.text for note in plan.notes if note.topic is Topic.LOSS]


def loses(result, text):
    assert (result.outcome, result.loses_data) == (Outcome.REFUSED, True), result.message
    assert text in result.message, result.message


def restore_by_hand(command, snapshot, version):
    """Restore with the configured token, which gives the same cluster ID and member ID."""
    settings = {setting.name: setting.value for setting in of_argv(command, "")}
    names = ("name", "data-dir", "initial-cluster", "initial-cluster-token", "initial-advertise-peer-urls")
    shutil.rmtree(settings["data-dir"], ignore_errors=True)
    tool = etcd(version, "etcdctl" if version == OLD else "etcdutl")
    flags = [f"--{name}={settings[name]}" for name in names]
    subprocess.run([tool, "snapshot", "restore", snapshot, *flags], check=True, capture_output=True)
