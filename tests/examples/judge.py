"""Asks the real etcdctl for the effect of a command."""

import json
import subprocess

from tests.support.waiting import wait_until

FAILURES = (subprocess.CalledProcessError, RuntimeError)


class Judge:
    """One cluster.

    Args:
        run: runs etcdctl with a list of endpoints and further arguments.
        urls: returns the endpoints of the cluster.
    """

    def __init__(self, run, urls):
        self._run = run
        self.urls = urls

    def etcdctl(self, *words, at=None):
        """A failure is retried, because a busy machine causes elections."""
        (output,) = wait_until(
            lambda: [self._run([at] if at else self.urls(), *words)], f"etcdctl {words}", ignore=FAILURES
        )
        return output

    def json(self, *words, at=None):
        return json.loads(self.etcdctl(*words, "-w", "json", at=at))

    def value(self, key, at=None):
        return self.etcdctl("get", key, "--print-value-only", at=at).removesuffix("\n")

    def keys(self, prefix):
        return self.etcdctl("get", prefix, "--prefix", "--keys-only").split()

    def revision(self):
        return self.json("get", "x")["header"]["revision"]

    def members(self):
        return {member.get("name", ""): member for member in self.json("member", "list")["members"]}

    def ids(self):
        return {name: f"{member['ID']:x}" for name, member in self.members().items()}

    def url(self, name):
        return self.members()[name]["clientURLs"][0]

    def status(self, name):
        return self.json("endpoint", "status", at=self.url(name))[0]["Status"]

    def leader(self):
        names = {member["ID"]: name for name, member in self.members().items()}
        return names[wait_until(lambda: self.status(min(names.values())).get("leader"))]

    def versions(self):
        return {self.status(name)["version"] for name in self.members()}

    def refuses(self, url, *words):
        """Return the error of a single request; empty if it succeeds."""
        try:
            self._run([url], "--dial-timeout=1s", "--command-timeout=1s", *words)
        except FAILURES as error:
            return getattr(error, "stderr", "") or str(error)
        return ""

    def is_down(self, url):
        return "connection refused" in self.refuses(url, "endpoint", "status")

    def assert_serves(self, count=3, kept="yes"):
        """Assert that the cluster has this many voters, and that each takes writes and has the key /kept."""
        members = self.members()
        assert len(members) == count, members
        for member in members.values():
            assert not member.get("isLearner"), member
            self.etcdctl("put", "/probe", "1", at=member["clientURLs"][0])
            assert self.value("/kept", at=member["clientURLs"][0]) == kept, member
