"""Commands on several clusters: one line per cluster, selection by group or pattern, and exit codes."""

import json
from pathlib import Path

import pytest

from tests.cli.command import Cli, one_line
from tests.support.etcd import running

NOWHERE = "{kind: endpoints, endpoints: ['127.0.0.1:9'], groups: [old]}"


@pytest.mark.usefixtures("patched_etcd")
def test_status_selects_clusters_by_all_group_or_pattern(cli: Cli, tmp_path: Path) -> None:
    with running(tmp_path / "shop", 1) as shop:
        profile = f"{{kind: endpoints, endpoints: ['{shop.urls[0]}'], groups: [eu, shop]}}"
        cli.config(f"profiles: {{shop-1: {profile}, shop-2: {profile}, gone: {NOWHERE}}}")

        done = cli("status", "--all", "-o", "json")
        parsed = json.loads(done.stdout)
        assert [item["name"] for item in parsed] == ["gone", "shop-1", "shop-2"]
        assert [item["health"] for item in parsed] == ["unreachable", "healthy", "healthy"]
        assert "refused" in parsed[0]["finding"]
        assert (parsed[1]["voters"], parsed[1]["leader"], parsed[1]["finding"]) == (1, "n1", None)
        assert (done.returncode, one_line(done)) == (5, "unhealthy: gone (unreachable)")

        for word in ("eu", "shop-*"):
            done = cli("status", word)
            assert (done.returncode, done.stderr) == (0, "")
            assert done.stdout.count("● healthy") == 2
        assert cli("status", "old").returncode == cli("status", "gone").returncode == 5


@pytest.mark.slow
@pytest.mark.usefixtures("patched_etcd")
def test_exit_code_for_several_clusters_is_the_worst_single_code(cli: Cli, tmp_path: Path) -> None:
    with running(tmp_path / "shop", 3) as shop, running(tmp_path / "one", 1) as one:
        shop_urls = ", ".join(f"'{url}'" for url in shop.urls)
        profiles = f"one: {{kind: endpoints, endpoints: ['{one.urls[0]}']}}"
        cli.config(f"profiles: {{{profiles}, shop: {{kind: endpoints, endpoints: [{shop_urls}]}}}}")
        assert cli("status", "--all").returncode == 0
        for code in (1, 5):
            next(proc for proc in shop.procs if proc.alive()).kill()
            assert cli("status", "shop").returncode == code
            assert cli("status", "--all").returncode == code


@pytest.mark.parametrize(
    ("args", "words"),
    [
        (["--all"], "there are no profiles"),
        (["prod-*"], "no profile matches 'prod-*'"),
        (["--all", "--endpoints", "a:1"], "--all cannot be combined"),
    ],
)
def test_selection_that_matches_no_cluster_gets_a_one_line_error(
    cli: Cli, args: list[str], words: str
) -> None:
    done = cli("status", *args)
    assert done.returncode == 2
    assert words in one_line(done)
