"""Debian's Prometheus and Alertmanager, on loopback."""

import contextlib
import json
import shutil
import subprocess
from urllib.request import urlopen

from tests.support.etcd import free_ports
from tests.support.timeouts import scaled_timeout
from tests.support.tools import missing
from tests.support.waiting import wait_until


def get_json(url):
    with urlopen(url, timeout=30) as response:
        return json.load(response)


def promtool(*words, stdin=""):
    program = shutil.which("promtool") or missing("promtool", "apt-get install prometheus")
    done = subprocess.run([program, *words], input=stdin, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def prometheus(root, jobs, **config):
    """Scrape the targets of each job every second, and Prometheus itself."""
    (port,) = free_ports(1)
    jobs = {**jobs, "prometheus": [f"127.0.0.1:{port}"]}
    scraped = [{"job_name": name, "static_configs": [{"targets": job}]} for name, job in jobs.items()]
    config |= {"global": {"scrape_interval": "1s", "evaluation_interval": "1s"}, "scrape_configs": scraped}
    return _server("prometheus", root, port, config, f"--storage.tsdb.path={root / 'tsdb'}")


def alertmanager(root, port, webhook, group_interval="200ms", *, remembers=False):
    """With `remembers`, it exits as under systemd, and so stores which notifications it has sent."""
    route = {"receiver": "hook", "group_wait": "0s", "group_interval": group_interval}
    config = {"route": route, "receivers": [{"name": "hook", "webhook_configs": [{"url": webhook}]}]}
    flags = ("--cluster.listen-address=", f"--storage.path={root / 'alertmanager'}")
    return _server("prometheus-alertmanager", root, port, config, *flags, is_stopped_cleanly=remembers)


@contextlib.contextmanager
def _server(name, root, port, config, *flags, is_stopped_cleanly=False):
    """Yield the URL once the server is ready."""
    program = shutil.which(name) or missing(name, f"apt-get install {name}")
    file = root / f"{name}.yaml"
    file.write_text(json.dumps(config))
    argv = [program, f"--config.file={file}", f"--web.listen-address=127.0.0.1:{port}", *flags]
    url = f"http://127.0.0.1:{port}"

    def is_ready():
        with contextlib.suppress(OSError), urlopen(f"{url}/-/ready", timeout=30):
            return True
        return False

    with (root / f"{name}.log").open("w") as log, subprocess.Popen(argv, stdout=log, stderr=log) as process:
        try:
            wait_until(is_ready, f"{name} is ready", 40, 0.1)
            yield url
            if is_stopped_cleanly:
                process.terminate()
                process.wait(scaled_timeout(30))
        finally:
            process.kill()
