"""Searches a directory with a local shell. That proves nothing about helper pods."""

import subprocess

from etcdtui.providers.kube.statefulset.leftovers.volumes import other_data


def test_only_data_that_nothing_compares_is_reported(tmp_path):
    def search():
        return other_data(
            [f"{tmp_path}/"],
            str(tmp_path),
            [f"{tmp_path}/shelf-1"],
            lambda argv: subprocess.check_output(argv, text=True),
        )

    def add(name):
        (tmp_path / name / "member/snap").mkdir(parents=True)
        (tmp_path / name / "member/snap/db").touch()

    add(".")
    add("shelf-1")
    assert search() == []

    add("old/default.etcd")
    assert search() == [f"{tmp_path}/old/default.etcd"]
