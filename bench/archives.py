"""The cost of comparing large archives on three SSH hosts: ``python -m bench.archives``.

No client writes between the snapshot and the restore, so only a comparison of all keys can decide.
``BENCH_RESTORE`` sets another size in MB.
"""

import os
import shutil
import tempfile
import time
from pathlib import Path

from bench import restore, snapshot, ssh
from bench.measure import command, etcdctl, peak_memory
from etcdtui.model.leftovers import NOTE_FILE


def measure(work: str, *argv: object) -> None:
    """Fails unless the command exits with 0, so a review must need no consent."""
    began = time.monotonic()
    _, megabytes = peak_memory(*argv)
    print(f"| {work} | {time.monotonic() - began:.0f} s | {megabytes:.0f} MB |", flush=True)


def run(root: Path) -> None:
    file = root / "snapshot.db"
    with snapshot.filled(root, int(os.environ.get("BENCH_RESTORE", "1000")) * 1_000_000) as (source, _):
        command(*etcdctl(*source.urls), "snapshot", "save", file)
    shutil.rmtree(root / "cluster")
    print(f"The store has {snapshot.size_of(file)}.")

    with ssh.started_hosts(root, "etcdutl") as (config, tarball, _):
        cluster = restore.Cluster(root / "ours", config, tarball, file)
        cluster.restore_with_script()

        again = ("restore", file, *cluster.profile, "--override", cluster.profile[0])
        review = ("cleanup", *cluster.profile, "--remove", "archive", "--dry-run")
        measure("the review of a restore", *again, "--dry-run")
        measure("that restore, with the comparison of all keys", *again, "--yes")
        measure("the review of `cleanup`, with the stored answers", *review)
        for note in root.glob(f"ours/data/*/{NOTE_FILE}"):
            note.unlink()
        measure("the same without stored answers", *review)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="etcdtui-bench-") as folder:
        for name in ("CONFIG", "STATE", "DATA"):
            os.environ[f"XDG_{name}_HOME"] = f"{folder}/home"
        run(Path(folder))
