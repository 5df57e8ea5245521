"""Reports each worker thread that imports a module of etcdtui or resolves a lazy name.

`set_up` copies this file into the environment, with a ``.pth`` file that starts it in each Python process
of the tests. Unlike a ``sitecustomize``, that also works where a test sets its own ``PYTHONPATH``. It imports
only built-in modules, so that a process has the same imports as without it.
"""

import _thread
import builtins
import os
import sys

VARIABLE = "IMPORT_GUARD_REPORT"
"""Names the file to which each process appends its reports. Without it, the guard does not start."""
_NAME = "_etcdtui_import_guard"
_PTH = f"import os; {VARIABLE!r} in os.environ and __import__({_NAME!r}).start()\n"


def set_up(site_packages: str) -> None:
    """Install the guard for the processes that start from now on. Several runs may do so at once."""
    with open(__file__) as source:  # noqa: PTH123
        files = {f"{_NAME}.py": source.read(), f"{_NAME}.pth": _PTH}
    for name, text in files.items():
        temporary = f"{site_packages}/{name}.{os.urandom(8).hex()}"
        with open(temporary, "w") as file:  # noqa: PTH123
            file.write(text)
        os.replace(temporary, f"{site_packages}/{name}")  # noqa: PTH105


def start() -> None:
    """Guard this process, or give its guard the current report file. Call it in the main thread."""
    guard = getattr(builtins.__import__, "__self__", None)
    if not hasattr(guard, "report_file"):
        guard = _Guard()
        sys.meta_path.insert(0, guard)
        builtins.__import__ = guard.on_import
        os.register_at_fork(after_in_child=guard.take_thread)
    guard.report_file = os.environ[VARIABLE]


class _Guard:
    def __init__(self) -> None:
        self._import = builtins.__import__
        self.report_file = os.devnull
        self.take_thread()

    def take_thread(self) -> None:
        self._main_thread = _thread.get_ident()

    def find_spec(self, name, _path=None, _target=None) -> None:
        """Python asks this finder first for each module that it has not imported yet."""
        if _is_ours(name):
            self._report(f"imports {name}")

    def on_import(self, name, globals=None, locals=None, fromlist=(), level=0):
        """Python calls `__import__` to resolve a lazy name, even if the module is imported already."""
        # C code, as in `time.strptime`, passes the globals of its caller and a list.
        if globals and _is_ours(globals.get("__name__", "")) and not isinstance(fromlist, list):
            self._report(f"resolves {name} for {globals['__name__']}")
        return self._import(name, globals, locals, fromlist, level)

    def _report(self, what: str) -> None:
        if _thread.get_ident() == self._main_thread:
            return

        lines = [f"a worker of `{' '.join(sys.argv)[:200]}` {what}"]
        frame = sys._getframe(2)
        while frame:
            if "importlib" not in frame.f_code.co_filename:
                lines.append(f"    {frame.f_code.co_filename}:{frame.f_lineno} in {frame.f_code.co_name}")
            frame = frame.f_back
        with open(self.report_file, "a", errors="replace") as file:  # noqa: PTH123
            file.write("\n".join(lines) + "\n")


def _is_ours(module: str) -> bool:
    return module.partition(".")[0] == "etcdtui"
