"""Tests that a signal terminates a process whose main thread hangs."""

import signal
import subprocess
import sys

from tests.support.timeouts import scaled_timeout

PROGRAM = """
import time
from etcdtui.runtime.console_signals import on_forced_exit, handle_signals, on_request

with handle_signals():
    on_request(lambda: None)
    on_forced_exit(lambda: print("released", flush=True))
    on_forced_exit(lambda: 1 / 0)
    print("running", flush=True)
    while True:
        time.sleep(60)
"""


def test_cleanup_callbacks_run_even_if_the_main_thread_hangs() -> None:
    with subprocess.Popen([sys.executable, "-c", PROGRAM], stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout is not None
        assert process.stdout.readline() == "running\n"
        process.send_signal(signal.SIGTERM)
        try:
            assert process.wait(scaled_timeout(30)) == 128 + signal.SIGTERM
        finally:
            process.kill()
        assert process.stdout.read() == "released\n"
