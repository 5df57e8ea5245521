"""With ``default: prod``, a command that names staging never runs on prod."""

import re
import shlex
from pathlib import Path

import pytest

from etcdtui.cli.entrypoint import main
from etcdtui.cli.etcdctl.lines import BAD_ARGUMENTS, LINES
from etcdtui.cli.etcdctl.surplus import ARGUMENTS
from etcdtui.suggestions import Command
from tests.examples.judge import Judge
from tests.examples.shell import shell
from tests.support.etcd import etcdctl, running

__all__ = ["shell"]


@pytest.fixture(scope="module")
def clusters(tmp_path_factory):
    root = tmp_path_factory.mktemp("clusters")
    with running(root / "prod", 1) as prod, running(root / "staging", 1) as staging:
        yield {"prod": Judge(etcdctl, lambda: prod.urls), "staging": Judge(etcdctl, lambda: staging.urls)}


@pytest.fixture
def prod(clusters):
    return clusters["prod"]


@pytest.fixture
def staging(clusters):
    return clusters["staging"]


@pytest.fixture(autouse=True)
def script(shell, clusters):
    """Return a function that runs a line without a terminal."""
    profiles = {name: {"kind": "endpoints", "endpoints": own.urls()} for name, own in clusters.items()}
    shell.configure("prod", **profiles)
    for name, cluster in clusters.items():
        cluster.etcdctl("del", "", "--prefix")
        cluster.etcdctl("put", "/flag", name)
        cluster.etcdctl("put", "/orders/1", name)
    return lambda line, **environ: shell.cli(*shlex.split(line), **environ)


@pytest.mark.slow
def test_last_word_selects_the_profile(script, prod, staging):
    revision = prod.revision()
    for line in ("endpoint health staging", "member list staging", "member l staging -w json"):
        assert staging.urls()[0] in "".join((script(line).stdout, script(line).stderr))
    for line in ("get /fl staging --prefix", "get /a /g staging"):
        assert script(line).stdout == "/flag\nstaging\n"

    for line in (
        "put /flag on staging",
        "put /flag staging --ignore-value",
        "put -- /negative -1 staging",
        "del /orders/ --prefix staging",
        "role add app staging",
        "role grant-permission app read /app/ --prefix staging",
        "role get app staging",
        "user add alice:secret staging",
        "user get alice staging",
        "lease grant 600 staging",
        "alarm list staging",
    ):
        assert script(line).returncode == 0, line
    assert staging.etcdctl("get", "/", "--prefix").split() == ["/flag", "on", "/negative", "-1"]
    assert "/app/" in staging.etcdctl("role", "get", "app") and "found 1" in staging.etcdctl("lease", "list")
    assert prod.revision() == revision and not prod.etcdctl("role", "list")


def test_possible_range_end_is_refused_and_both_spellings_work(script, prod, staging):
    refused = script("del /flag staging", ETCDCTL_ENDPOINTS=prod.urls()[0])
    assert refused.returncode == BAD_ARGUMENTS
    assert len(prod.keys("/")) == len(staging.keys("/")) == 2

    on_profile, as_range = re.findall("`etcdtui (.*?)`", refused.stderr)
    script(on_profile)
    assert staging.keys("/") == ["/orders/1"] and len(prod.keys("/")) == 2
    script(as_range)
    assert not prod.keys("/")


@pytest.mark.parametrize(
    ("line", "on_profile"),
    [
        ("get /flag staging", "get /flag --profile staging"),
        ("get -- -a staging", "get --profile staging -- -a"),
        ("watch /flag staging -- echo staging", "watch /flag --profile staging -- echo staging"),
        ("role revoke-permission app /a staging", "role revoke-permission app /a --profile staging"),
    ],
)
def test_other_ranges_are_refused_too(script, line, on_profile):
    assert re.findall("`etcdtui (.*?)`", script(line).stderr) == [on_profile, f"ctl {line}"]


def test_refusal_repeats_no_password(script):
    error = script("del /flag staging --user root:hunter2 --password=hunter2").stderr
    assert "--range" in error and "hunter2" not in error


def test_two_clusters_are_refused(script, prod, staging):
    for flag in ("--profile prod", f"--endpoints {prod.urls()[0]}", "--local"):
        assert script(f"put /flag on staging {flag}").returncode
    assert (prod.value("/flag"), staging.value("/flag")) == ("prod", "staging")


def test_invalid_profile_does_not_fall_back_to_the_default(shell, script, prod):
    shell.configure("prod", prod={"kind": "endpoints", "endpoints": prod.urls()}, staging={"kind": "typo"})
    assert script("put /flag on staging").returncode
    assert prod.value("/flag") == "prod"


def test_keys_values_and_ranges_may_have_the_name_of_a_profile(script, prod):
    script("put /env staging")
    script("put staging 1")
    assert prod.value("/env") == "staging"
    assert script("get staging").stdout == "staging\n1\n"

    for line in ("get /o staging --profile prod", "ctl get /o staging", "get /o stable"):
        done = script(line)
        assert (done.stdout, done.stderr) == (prod.etcdctl("get", "/o", "staging"), "")
    assert script("ctl put /flag on staging").stderr == ""
    assert prod.value("/flag") == "on"


def test_other_surplus_is_refused_in_a_terminal(shell, prod):
    assert "did you mean the profile staging?" in shell.run("etcdtui put /flag on stagign", BAD_ARGUMENTS)
    assert "put /flag on --profile staging" in shell.run("etcdtui put staging /flag on", BAD_ARGUMENTS)
    assert "del /flag --profile staging" in shell.run("etcdtui del /flag stagign", BAD_ARGUMENTS)
    assert prod.value("/flag") == "prod" and not prod.value("staging")


@pytest.mark.parametrize(
    "line",
    [
        "put /flag on stagign", "put /flag on stg", "put staging /flag on", "del /flag stagign",
        "del /flag STAGING", "del /flag stag", "get /flag stagign", "member list stagign",
        "del /flag stg", "del /flag staging-cluster", "put /flag on staging-cluster",
    ],
)  # fmt: skip
def test_misspelled_profile_is_refused_in_a_script(script, prod, line):
    revision = prod.revision()
    refused = script(line)
    assert refused.returncode == BAD_ARGUMENTS and "staging" in refused.stderr
    assert prod.revision() == revision


def test_script_that_names_no_profile_behaves_like_etcdctl(script, prod):
    done = script("put /flag on extra")
    assert done.returncode == 0 and "warning: unexpected argument 'extra'" in done.stderr
    assert prod.value("/flag") == "on"

    script("put prod/a 1")
    for line in ("get prod/ prod0", "get prod/a prod/z"):
        assert script(line).stdout == "prod/a\n1\n"
    assert script("get /o memo").stdout == "/orders/1\nprod\n"


def test_change_is_refused_if_the_variable_selects_another_cluster(script, prod, staging):
    (url,) = staging.urls()
    for line in (
        "purge /orders/ --yes",
        "compact --keep 0 --yes",
        "undelete /orders/ --yes",
        "snapshot save",
    ):
        refused = script(line, ETCDCTL_ENDPOINTS=url)
        assert refused.returncode == 3 and "is another cluster than the default profile" in refused.stderr
    assert prod.keys("/orders/") and staging.keys("/orders/")

    assert script("del /flag", ETCDCTL_ENDPOINTS=url).stdout == "1\n"
    assert script("purge /orders/ prod --yes", ETCDCTL_ENDPOINTS=url).returncode == 0
    assert (prod.keys("/"), staging.keys("/")) == (["/flag"], ["/orders/1"])


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost"])
def test_variable_may_select_the_default_cluster(script, prod, host):
    url = prod.urls()[0].replace("127.0.0.1", host)
    assert script("purge /orders/ --yes", ETCDCTL_ENDPOINTS=url).returncode == 0
    assert not prod.keys("/orders/")


def test_password_variable_is_used_for_one_cluster_only(shell, script, clusters):
    profiles = {
        name: {"kind": "endpoints", "endpoints": own.urls(), "user": "root"} for name, own in clusters.items()
    }
    shell.configure("prod", **profiles)
    assert script("health --all", ETCDCTL_PASSWORD="pw").stdout.count("no password is set") == 2
    assert "no password" not in script("health 'pro*'", ETCDCTL_PASSWORD="pw").stdout


def test_numbers_of_arguments_match_the_usage_lines():
    assert {*ARGUMENTS, "ctl"} == {*LINES}
    for name, counts in ARGUMENTS.items():
        if not isinstance(counts, int):
            forms = [form.split() for form in LINES[name].usage.replace(" [END]", "").split("|")]
            assert counts == {verb: len(arguments) for verb, *arguments in forms}


@pytest.mark.slow
def test_terminal_is_told_which_cluster_was_chosen(shell, script, prod, staging):
    (url,) = staging.urls()
    assert shell.run("etcdtui get /flag") == "etcdtui: using prod, the default profile\n/flag\nprod"

    shell.cli.env["ETCDCTL_ENDPOINTS"] = url
    output = shell.run("etcdtui members")
    assert "using prod, the default profile, and not ETCDCTL_ENDPOINTS" in output
    assert prod.ids()["n1"] in output
    output = shell.run("etcdtui member list")
    assert f"using {url}, from ETCDCTL_ENDPOINTS, and not the default profile prod" in output
    assert staging.ids()["n1"] in output

    assert "using" not in shell.run("etcdtui member list staging") + shell.run("etcdtui ctl member list")
    assert script("members").stderr == ""
    shell.configure()
    assert "using" not in shell.run("etcdtui member list")


def test_suggested_command_names_the_profile(script, tmp_path):
    assert "`etcdtui health staging`" in script("doctor staging").stderr
    assert "plan.json staging`" in script(f"compact staging --keep 0 --save {tmp_path}/plan.json").stdout


def test_suggestions_forget_the_cluster_after_the_command(staging):
    assert main(["members", "--endpoints", staging.urls()[0]]) == 0
    assert Command("status").line() == "etcdtui status"


@pytest.mark.slow
def test_terminal_warns_of_a_profile_in_the_place_of_an_argument(shell, prod):
    assert "for that cluster, use --profile staging" in shell.run("etcdtui put /env staging")
    assert prod.value("/env") == "staging"
    assert "staging is read as the prefix" in shell.run("etcdtui diff staging")
    assert re.search(r"^prod: compact .*\[y/N\]", shell.run("etcdtui compact --keep 0"), re.MULTILINE)


def test_listed_name_of_a_snapshot_leads_to_its_path(shell, script):
    file = Path(shell.cli.json("snapshot", "save", "staging", "-o", "json")["file"])
    for guess in ("snapshot verify {}", "diff / staging --from {}", "snapshot delete {} staging --yes"):
        (right,) = re.findall("run `etcdtui (.*)`", script(guess.format(file.name)).stderr)
        assert script(right).returncode == 0
    assert not file.exists()
