"""Runs commands on the local cluster, and compares what its members then serve."""

from dataclasses import replace

from tests.support.aged_state import agreed_state

CONFIRMED = ("demo", "--yes", "--override", "demo")


def succeed(cli, *args):
    """Assert that a command succeeds, and return all of its output."""
    result = cli(*map(str, args))
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout + result.stderr


def assert_serves(urls, expected, **changes):
    """Assert that these members serve a state. The change lock and a revision bump may raise the revision."""
    actual = agreed_state(urls)
    differences = replace(expected, **changes).differences(actual, ignore=["revision"])
    assert not differences, differences
    assert actual.revision >= expected.revision
