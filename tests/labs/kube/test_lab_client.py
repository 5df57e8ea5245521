"""The lab's own API client, with which the other tests wait for pods."""

import os
import signal
from urllib.error import HTTPError

import pytest

from tests.labs.kube import settings
from tests.labs.kube.api import Api
from tests.labs.kube.procs import Processes
from tests.support.etcd import freeze

pytestmark = [pytest.mark.kube, pytest.mark.timeout(300), pytest.mark.usefixtures("in_the_lab")]


class ObservedApi(Api):
    """Records the errors of its requests, and calls `on_error` after each."""

    def __init__(self, on_error=lambda: None):
        super().__init__(settings.from_environment())
        self.errors = []
        self._on_error = on_error

    def open(self, path):
        try:
            return super().open(path)
        except OSError as error:
            self.errors.append(error)
            self._on_error()
            raise


@pytest.mark.long
@pytest.mark.alone
@pytest.mark.parametrize("daemon", ["etcd", "kube-apiserver"])
def test_read_outlasts_a_stall(daemon):
    """A frozen etcd delays the response, and a frozen API server the TLS handshake."""
    pid = Processes(settings.from_environment().state_dir).pid(daemon)

    def thaw():
        os.kill(pid, signal.SIGCONT)

    api = ObservedApi(on_error=thaw)
    freeze(pid)
    try:
        namespace = api.get("/api/v1/namespaces/default")
    finally:
        thaw()

    assert api.errors
    assert namespace["metadata"]["name"] == "default"


@pytest.mark.long
def test_missing_object_is_requested_once():
    api = ObservedApi()

    with pytest.raises(HTTPError, match="404"):
        api.get("/api/v1/namespaces/missing")

    assert sum(isinstance(error, HTTPError) for error in api.errors) == 1
