"""A natural guess works, or its error shows the right line."""

import pytest

from etcdtui.exit_codes import INVALID
from tests.cli.command import one_line

CONFIG = "profiles: {prod: {kind: endpoints, endpoints: ['127.0.0.1:1'], groups: [eu]}}"


@pytest.fixture(autouse=True)
def configured(cli, tmp_path, monkeypatch):
    cli.config(CONFIG)
    monkeypatch.chdir(tmp_path)
    (tmp_path / "backups").mkdir()


@pytest.mark.parametrize(
    ("guess", "right"),
    [
        ("prod", "launch prod"),
        ("eu --read-only", "launch eu --read-only"),
        ("prod status", "status prod"),
        ("prod stop n2 --yes", "stop n2 prod --yes"),
        ("prod del /flag", "del /flag --profile prod"),
        ("prod user add bob:secret", "user add bob --profile prod"),
        ("stop prod n2", "stop n2 prod"),
        ("stop --yes prod n2", "stop --yes n2 prod"),
        ("stop prod n2 --override prod", "stop n2 prod --override prod"),
        ("scale prod 5", "scale 5 prod"),
        ("restore prod b.db", "restore b.db prod"),
        ("undelete prod /app/", "undelete /app/ prod"),
        ("resume prod 3f9c", "resume 3f9c prod"),
        ("certs prod renew", "certs renew prod"),
        ("settings set prod snapshot-count=5", "settings set snapshot-count=5 prod"),
        ("status --profile prod", "status prod"),
        ("stop n2 --profile=prod", "stop n2 prod"),
        ("forget 3f9c prod --yes", "forget 3f9c prod"),
        ("snapshot save b.db prod", "snapshot save prod --file b.db"),
        ("snapshot save prod b.db", "snapshot save prod --file b.db"),
        ("snapshot save backups prod", "snapshot save prod --to backups"),
        ("snapshot save prod s3://bucket/prod", "snapshot save prod --to s3://bucket/prod"),
        ("snapshot restore b.db prod", "restore b.db prod"),
    ],
)
def test_error_shows_the_right_line(cli, guess, right):
    done = cli(*guess.split())
    assert done.returncode == INVALID
    assert one_line(done).endswith(f"run `etcdtui {right}`)")


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("demo --read-only", "needs a terminal"),
        ("stauts prod", "did you mean status?"),
        ("status prdo", "did you mean prod?"),
        ("status prod demo", "unrecognized arguments: demo"),
        ("snapshot save prod demo", "unrecognized arguments: demo"),
        ("scale five prod", "five"),
        ("stop --override prod n2", "no cluster specified"),
        ("snapshot list missing", "unknown profile"),
    ],
)
def test_other_mistakes_keep_their_error(cli, line, error):
    message = one_line(cli(*line.split()))
    assert error in message and "(run `" not in message


def test_profiles_of_a_named_configuration_count(cli, tmp_path):
    (tmp_path / "other.yaml").write_text(CONFIG.replace("prod", "staging"))
    assert "launch staging --config other.yaml" in cli("staging", "--config", "other.yaml").stderr


def test_folder_is_listed_unless_a_profile_has_its_name(cli, tmp_path):
    (tmp_path / "prod").mkdir()
    assert cli("snapshot", "list", "backups").stdout == f"{tmp_path}/backups/: 0 snapshots\n"
    assert "/snapshots/prod/" in cli("snapshot", "list", "prod").stdout
