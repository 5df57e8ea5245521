"""Runs the ``etcdtui`` command for ``python -m etcdtui``."""

import sys

from etcdtui.cli import main

sys.exit(main())
