"""The settings and the report of `make coverage`, on a small package."""

import subprocess
import sys

from tests.lint.never_run import PACKAGE, report

SOURCE = '''\
import os

class Screen:
    def declared(self):
        """Has no code."""

    def opened(self):
        def callback():
            return 1
        os._exit(0)

Screen().opened()
'''


def test_process_that_skips_its_exit_handlers_is_measured(tmp_path):
    package = tmp_path / "package"
    file = package / "ui/screen.py"
    file.parent.mkdir(parents=True)
    file.write_text(SOURCE)
    (package / "unused.py").write_text("def unused():\n    return 1\n")
    environ = {
        "COVERAGE_PROCESS_START": str(PACKAGE.with_name("pyproject.toml")),
        "COVERAGE_SOURCE": str(package),
        "COVERAGE_FILE": str(tmp_path / "data"),
    }

    subprocess.run([sys.executable, file], env=environ, check=True)

    (data,) = tmp_path.glob("data.*")
    assert list(report(data, package)) == [
        "package/ui/screen.py:9: Screen.opened.callback",
        "package/unused.py:2: unused",
        "shared: 1 of 1 functions never ran",
        "ui: 1 of 2 functions never ran",
    ]
