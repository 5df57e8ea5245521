"""Settings as they are pasted into the console or onto the command line."""

import shlex

import pytest

from etcdtui.cli.parsing.action_arguments import options
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.model.settings.pasted import split_assignments
from etcdtui.model.settings.values import parse_value

QUOTAS = (
    "--quota-backend-bytes=8589934592", "--quota-backend-bytes 8589934592", "quota-backend-bytes=8 GiB",
    "quota-backend-bytes='8 GiB'", "quota-backend-bytes: 8589934592", "quota-backend-bytes = 8Gi",
    'export ETCD_QUOTA_BACKEND_BYTES="8589934592"', 'Environment="ETCD_QUOTA_BACKEND_BYTES=8589934592"',
    "- --quota-backend-bytes=8GiB", '"quota-backend-bytes": 8589934592,',
)  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("profile", [[], ["prod"]])
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        *((text, {"quota-backend-bytes": "8589934592"}) for text in QUOTAS),
        ("--max-wals 3 --pre-vote", {"max-wals": "3", "pre-vote": "true"}),
        ("--pre-vote false --feature-gates A=true", {"pre-vote": "false", "feature-gates": "A=true"}),
        ("log-outputs: [stderr, /a.log]", {"log-outputs": "stderr,/a.log"}),
        ("log-outputs=", {"log-outputs": ""}),
    ],
)
def test_pasted_settings_are_understood(text, expected, profile):
    def parsed(given):
        return {name: value and parse_value(name, value) for name, value in split_assignments(given)}

    assert parsed(f"{text}  # why") == expected
    for words in (shlex.split(text), [text]):
        args = build_parser().parse_args(["settings", "set", *words, "--yes", *profile])
        assert parsed(options(args)["settings"]) == expected
        assert (args.profile or "", args.yes) == ("".join(profile), True)
