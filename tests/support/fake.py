"""The base of fake providers that are their own parts. They prove nothing about real nodes."""

from functools import partial

from etcdtui.errors import NotOffered
from etcdtui.providers.base import STOP_TIMEOUT, Provider
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.reading import Inspector, Observer

ITSELF = property(lambda self: self)
"""Declares a part whose methods the fake implements: ``locking = ITSELF``."""


class FakeProvider(Provider):
    """Builds its reading parts on each use, so that a test can replace a method at any time."""

    tools = None

    def _methods(self, names):
        return {
            name: method for name in names if name[0] != "_" and callable(method := getattr(self, name, None))
        }

    @property
    def observer(self):
        observer = Observer()
        vars(observer).update(self._methods(vars(Observer)))
        return observer

    @property
    def inspector(self):
        return Inspector(**self._methods(Inspector._fields), needs_helper_pod=self.orchestration is not None)

    def seeds(self):
        return ()

    def dial(self, url):
        raise AssertionError(f"planning must not dial {url}")

    def close(self):
        """There is nothing to close."""


class FakeLifecycle(FakeProvider):
    """Its operations call `start_node` and `stop_node`."""

    lifecycle = ITSELF
    can_kill = True

    def describe_start(self, node):
        return f"start {node}"

    def describe_stop(self, node):
        return f"stop {node}"

    def plan_start(self, node, version=""):
        return Operation(self.describe_start(node), partial(self.start_node, node))

    def plan_stop(self, node, timeout=STOP_TIMEOUT):
        return Operation(self.describe_stop(node), partial(self.stop_node, node, timeout))

    def plan_restart(self, node):
        return None

    def releases(self):
        return ()

    def node_release(self, node):
        return ""

    def plan_switch(self, node, version):
        raise NotOffered(f"{self.name}: {self.kind} providers cannot manage nodes without plan_switch")
