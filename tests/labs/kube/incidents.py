"""A plain StatefulSet to stage incidents on, and an operator who follows the printed advice."""

import contextlib
import re
import shlex
from itertools import pairwise

from tests.cli.command import Cli
from tests.labs.kube.support import LAB_COMMAND_TIMEOUT
from tests.support.kube import image
from tests.support.waiting import wait_until


class Scene:
    """The StatefulSet ``etcd``. Change its parts, then `apply` them."""

    def __init__(self, place, root):
        self.place, self.zone = place, f"etcd.{place.name}.svc.cluster.local"
        self.cli = Cli(root, {"KUBECONFIG": place.kube.kubeconfig}, timeout=LAB_COMMAND_TIMEOUT)
        objects = {own["kind"]: own for own in place.manifests("config-files")}
        self.service, self.set = objects["Service"], objects["StatefulSet"]
        self.spec, self.pod = self.set["spec"], self.set["spec"]["template"]["spec"]
        self.pod |= {"terminationGracePeriodSeconds": 10, "volumes": []}
        self.etcd = self.pod["containers"][0]
        probe = {"httpGet": {"path": "/health", "port": 2379}, "periodSeconds": 3, "timeoutSeconds": 5}
        self.etcd |= {"image": image(), "command": ["etcd"], "readinessProbe": probe}
        del self.etcd["volumeMounts"][1:]
        self.settings = {
            "name": "$(POD_NAME)",
            "data-dir": "/var/lib/etcd/data",
            "listen-client-urls": "http://0.0.0.0:2379",
            "listen-peer-urls": "http://0.0.0.0:2380",
            "initial-cluster-state": "new",
        }
        self.has_data = False
        self.name_members(3)

    def name_members(self, count):
        self.spec["replicas"] = count
        self.settings |= {
            "advertise-client-urls": f"http://$(POD_NAME).{self.zone}:2379",
            "initial-advertise-peer-urls": f"http://$(POD_NAME).{self.zone}:2380",
            "initial-cluster": ",".join(f"etcd-{n}=http://etcd-{n}.{self.zone}:2380" for n in range(count)),
        }

    def apply(self):
        names = {name: f"ETCD_{name.upper().replace('-', '_')}" for name in self.settings}
        self.etcd["env"][1:] = [{"name": names[name], "value": own} for name, own in self.settings.items()]
        self.place.apply(list(filter(None, (self.service, self.set))))

    def start(self):
        """Apply the manifests, wait for the cluster, and write a key."""
        self.apply()
        self.place.wait_ready(self.spec["replicas"])
        self.place.etcdctl("put", "kept", "yes")
        self.has_data = True

    def status(self, pod):
        return self.place.pods().get(pod, {}).get("status", {}).get("containerStatuses", [{}])[0]

    def wait_restarts(self, pod, count=2):
        wait_until(lambda: self.status(pod).get("restartCount", 0) >= count, f"{pod} restarts", 180, 1)

    def wait_logged(self, pod, text):
        def is_logged():
            with contextlib.suppress(RuntimeError):
                return text in self.place.run("logs", pod)

        wait_until(is_logged, f"{pod} logs {text}", 180, 2)

    def diagnose(self):
        """Return the first finding, without its effects."""
        print(self.place.run("get", "pods"))
        report = self.cli("diagnose", "--context", self.place.kube.context, "-n", self.place.name).stdout
        print(report)
        self.report = report
        self.first = re.split(r"\n(?=\S|  therefore)", report)[0]
        return self.first

    def run_commands(self, *having):
        """Run the printed commands that change something. Words in `having` narrow the choice."""
        advice = "".join(re.findall(r"^  (?:manual|fix): .*", self.first, re.MULTILINE))
        commands = re.findall(r"(?:`|fix: )((?:kubectl|etcdtui) [^`]*)", advice)
        for program, *words in map(shlex.split, commands):
            if "edit" in words or (having and set(having).isdisjoint(words)):
                continue
            if program == "etcdtui":
                result = self.cli(*words, "--yes")
                assert result.returncode == 0, result.stdout + result.stderr
            elif ("delete", "pod") in pairwise(words):
                # Kubernetes may be replacing a pod that is not ready.
                self.place.delete_pods(*words[words.index("pod") + 1 :], "--ignore-not-found")
            else:
                self.place.kube.run(*words)

    def assert_whole(self, count):
        """Assert that all pods are the voters of one cluster, which still has the key."""
        self.place.wait_ready(count)
        assert sorted(self.place.pods()) == sorted(member["name"] for member in self.place.members())
        self.place.etcdctl("put", "again", "1")
        keys = self.place.etcdctl("get", "", "--prefix", "--keys-only", pod=f"etcd-{count - 1}").split()
        assert "again" in keys and ("kept" in keys) == self.has_data
