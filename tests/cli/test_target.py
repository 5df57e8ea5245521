"""Tests the errors for an argument that is interpreted as a profile name."""

import pytest

from tests.cli.command import Cli


@pytest.mark.parametrize(
    ("args", "said"),
    [
        (
            ["add-member", "etcd-4", "-n", "etcd"],
            "'etcd-4' is treated as a profile name, and there is none: --namespace cannot be combined",
        ),
        (
            ["status", "prod", "--statefulset", "x"],
            "'prod' is treated as a profile name: --statefulset cannot be combined",
        ),
        (
            ["status", "a", "--cacert", "x"],
            "'a' is treated as a profile name, and there is none: --cacert",
        ),
    ],
)
def test_error_says_that_the_argument_was_taken_as_a_profile(cli: Cli, args: list[str], said: str) -> None:
    cli.config("profiles: {prod: {kind: kube}}")
    done = cli(*args)
    assert done.returncode == 2 and said in " ".join(done.stderr.split()), done.stderr


@pytest.mark.parametrize("line", ["run", "snapshot verify", "config check", "status --local --dir"])
def test_home_of_an_unknown_user_is_a_missing_path(cli, line):
    done = cli(*line.split(), "~nobody-here/x")
    assert done.returncode in (1, 2) and "~nobody-here/x" in done.stderr, done.stderr
