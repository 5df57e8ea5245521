"""python -m tests.failed_reads.interrupted VERB ARGUMENT...: runs etcdtui, and dies before that step."""

import os
import runpy
import sys

from etcdtui.ops.engine.running import execution

DIED = 9


def main():
    verb = sys.argv.pop(1)
    execute = execution.execute
    execution.execute = lambda step, *args: os._exit(DIED) if step.verb == verb else execute(step, *args)
    runpy.run_module("etcdtui", run_name="__main__")


if __name__ == "__main__":
    main()
