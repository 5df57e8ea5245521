"""Reads the state of a cluster through etcd's JSON gateway, so that no code of etcdtui judges itself."""

import contextlib
import json
import urllib.error
import urllib.parse
import urllib.request
from base64 import b64decode, b64encode
from dataclasses import dataclass
from http.client import HTTPException
from typing import NamedTuple

from tests.salvage.samples import PASSWORDS
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

ALL_KEYS = {"key": b"\0", "range_end": b"\0"}
HIDDEN_V2_KEY = "/service/_hidden"
"""The v2 API does not list names that start with an underscore."""


class Rejected(OSError):
    """etcd responded with an error."""


class Record(NamedTuple):
    value: bytes
    create_revision: int
    mod_revision: int
    version: int
    lease: int

    @classmethod
    def parse(cls, kv):
        return cls(b64decode(kv.get("value", "")), *(int(kv.get(name, 0)) for name in cls._fields[1:]))

    def __repr__(self):
        return f"Record({self.value[:12]!r}, {', '.join(map(str, self[1:]))})"


@dataclass(frozen=True)
class State:
    revision: int
    keys: dict[bytes, Record]
    leases: dict[int, int]
    """The granted TTL by lease ID."""
    users: dict[str, list[str]]
    roles: dict[str, list[dict[str, str]]]
    authentication: bool
    v2: dict[str, tuple[str | None, bool]]
    """By key: the value, or None for a directory, and whether it has a TTL."""

    def differences(self, actual, ignore=()):
        """Describe each field in which `actual` differs from this state."""
        lines = []
        for name, expected in vars(self).items():
            other = getattr(actual, name)
            if name in ignore or other == expected:
                continue
            if isinstance(expected, dict):
                wrong = sorted(key for key in {*expected, *other} if expected.get(key) != other.get(key))
                example = f"{wrong[0]!r} is {other.get(wrong[0])}, not {expected.get(wrong[0])}"
                lines.append(f"{name}: {len(wrong)} of {len(expected)} differ; {example}")
            else:
                lines.append(f"{name}: {other}, not {expected}")
        return lines


class Gateway:
    """A client of one member. It logs in as root when etcd asks for a user."""

    def __init__(self, url):
        self.url, self._headers = url, {}

    def _open(self, path, data=None, method=None):
        request = urllib.request.Request(self.url + path, data, self._headers, method=method)
        try:
            return urllib.request.urlopen(request, timeout=scaled_timeout(20))
        except urllib.error.HTTPError as error:
            with error:
                raise Rejected(error.code, f"{path}: {error.read().decode()}") from None

    def _post(self, path, fields):
        return self._open(
            f"/v3/{path}", json.dumps(fields, default=lambda raw: b64encode(raw).decode()).encode()
        )

    def call(self, path, **fields):
        try:
            response = self._post(path, fields)
        except Rejected as error:
            if not any(text in str(error) for text in ("user name is empty", "invalid auth token")):
                raise
            self._log_in()
            response = self._post(path, fields)
        with response:
            return json.load(response)

    def _log_in(self):
        self._headers = {}
        try:
            with self._post("auth/authenticate", {"name": "root", "password": PASSWORDS["root"]}) as response:
                self._headers = {"Authorization": json.load(response)["token"]}
        except Rejected as error:
            if "authentication is not enabled" not in str(error):
                raise

    def v2(self, method, key, **fields):
        """Return the node of a v2 response. It is empty if the key, the API or a precondition is missing."""
        try:
            with self._open(f"/v2/keys{key}?{urllib.parse.urlencode(fields)}", method=method) as response:
                return json.load(response)["node"]
        except Rejected as error:
            if error.errno not in (404, 412):
                raise
            return {}

    def revision(self):
        return int(self.call("kv/range", key=b"x")["header"]["revision"])

    def is_serving(self):
        with contextlib.suppress(OSError, HTTPException):
            return self.revision() > 0
        return False

    def keys(self, revision=0):
        kvs = self.call("kv/range", **ALL_KEYS, revision=revision).get("kvs", ())
        return {b64decode(kv["key"]): Record.parse(kv) for kv in kvs}

    def history(self, since):
        """Return the versions of each key from a revision on, as (revision, record or None if deleted)."""
        versions = {key: [(since, record)] for key, record in self.keys(since).items()}
        revision, last = since, self.revision()
        with self._post("watch", {"create_request": {**ALL_KEYS, "start_revision": since + 1}}) as stream:
            while revision < last:
                for event in json.loads(stream.readline())["result"].get("events", ()):
                    record = Record.parse(event["kv"])
                    revision = record.mod_revision
                    earlier = versions.setdefault(b64decode(event["kv"]["key"]), [(since, None)])
                    earlier.append((revision, None if event.get("type") == "DELETE" else record))
        return versions

    def v2_keys(self):
        root = self.v2("GET", "/", recursive="true", quorum="true")
        keys, nodes = {}, [*root.get("nodes", ()), self.v2("GET", HIDDEN_V2_KEY)]
        while nodes:
            if node := nodes.pop():
                keys[node["key"]] = (node.get("value"), "expiration" in node)
                nodes += node.get("nodes", ())
        return keys

    def state(self):
        self._headers = {}
        revision = self.revision()
        leases = [int(lease["ID"]) for lease in self.call("lease/leases").get("leases", ())]
        users, roles = (self.call(f"auth/{kind}/list").get(f"{kind}s", ()) for kind in ("user", "role"))
        return State(
            revision,
            self.keys(),
            {lease: int(self.call("lease/timetolive", ID=lease).get("grantedTTL", 0)) for lease in leases},
            {user: self.call("auth/user/get", name=user).get("roles", []) for user in users},
            {role: self.call("auth/role/get", role=role).get("perm", []) for role in roles},
            bool(self._headers),
            self.v2_keys(),
        )


def agreed_state(urls):
    """Wait until the members serve clients, assert that they agree, and return their state."""
    states = []
    for gateway in map(Gateway, urls):
        wait_until(gateway.is_serving, f"{gateway.url} serves clients")
        states.append(gateway.state())
        differences = states[0].differences(states[-1])
        assert not differences, f"{gateway.url} differs from {urls[0]}: {differences}"
    return states[0]
