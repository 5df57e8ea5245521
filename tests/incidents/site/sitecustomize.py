"""Starts the recorder in each Python process of ``python -m tests.incidents record`` that diagnoses."""

import sys
from importlib.machinery import PathFinder
from pathlib import Path


class _AfterImport:
    """Waits for the first diagnosis, so that other commands keep their imports and their speed."""

    @staticmethod
    def find_spec(name, path, _target=None):
        if name != "etcdtui.runtime.diagnosis.service":
            return None
        spec = PathFinder.find_spec(name, path)
        execute = spec.loader.exec_module

        def execute_and_record(module):
            execute(module)
            sys.path.append(str(Path(__file__).parents[3]))
            from tests.incidents.recorder import install

            install()

        spec.loader.exec_module = execute_and_record
        return spec


sys.meta_path.insert(0, _AfterImport)
