"""Runs the ``etcdtui`` command for ``python -m etcdtui``."""

from etcdtui.cli import run

run()
