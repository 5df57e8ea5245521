"""Applications that misuse a healthy cluster. They are imitated, and only their authors can correct them."""

import subprocess
import sys

import yaml

from tests.faults.hosts import ENVIRONMENT, HOME
from tests.faults.layout import ADDRESS, CLIENT_PORT
from tests.faults.reports.incident import etcdctl, incident
from tests.faults.world import World
from tests.support.waiting import wait_until

_OUTPUT = HOME / "application.log"
_PINGING_CLIENT = f"""
import time, grpc
pings = {{"keepalive_time_ms": 1000, "keepalive_permit_without_calls": 1, "http2.max_pings_without_data": 0}}
while True:
    arguments = [("grpc." + name, value) for name, value in pings.items()]
    with grpc.insecure_channel("{ADDRESS["n1"]}:{CLIENT_PORT}", arguments) as channel:
        channel.unary_unary("/etcdserverpb.KV/Range")(b"\\n\\x01a", wait_for_ready=True)
        time.sleep(8)
"""


def _run_application(argv: list[str], expected: str, times: int) -> None:
    with _OUTPUT.open("w") as output:
        subprocess.Popen(argv, env=ENVIRONMENT, stdout=output, stderr=output, start_new_session=True)
    wait_until(lambda: _OUTPUT.read_text().count(expected) >= times, f"the client prints {expected}", 180)


def _application_output(_: World) -> str:
    return _OUTPUT.read_text()[-300:]


@incident("etcd-io/jetcd#1075", "3.4", "too.many.pings", symptom=_application_output)
def keepalive_pings_without_requests(_: World) -> None:
    _run_application([sys.executable, "-c", _PINGING_CLIENT], "too_many_pings", 4)


@incident("etcd-io/etcd#14692", "3.5", "Authenticate|logins|logs? in", symptom=_application_output)
def login_for_each_request(world: World) -> None:
    """n1 spends its CPU on checking passwords."""
    etcdctl(world, "user", "add", "root:secret")
    etcdctl(world, "auth", "enable")
    (HOME / "password").write_text("secret")
    path = HOME / ".config/etcdtui/config.yaml"
    config = yaml.safe_load(path.read_text())
    config["profiles"]["prod"] |= {"etcd_user": "root", "etcd_password_file": f"{HOME}/password"}
    path.write_text(yaml.safe_dump(config))
    put = f"{world.release}/etcdctl --endpoints {world.layout.url('n1')} --user root:secret put /job done"
    _run_application(["sh", "-c", f"for _ in 1 2 3 4; do while :; do {put}; done & done; wait"], "OK", 100)


@incident("patroni/patroni#2249", "3.5", r"(warning|evidence): .*\bv2\b", symptom=_application_output)
def client_of_the_v2_api(world: World) -> None:
    request = f"curl -sS {world.layout.url('n1')}/v2/machines"
    _run_application(["sh", "-c", f"while :; do {request}; sleep 2; done"], "404 page not found", 3)
