"""``render cronjob``: the job's command works, and the job has no Kubernetes permissions."""

from pathlib import Path

import pytest

from etcdtui.cli.commands.cronjob import schedule
from tests.cli.command import Cli
from tests.cli.commands.runs import rendered

PROD = """
profiles:
  prod:
    kind: endpoints
    endpoints: [{endpoint}]
    snapshots: {{to: "{to}", keep: 2, every: 6h}}
"""


def test_job_has_no_kubernetes_permissions(cli: Cli) -> None:
    cli.config(PROD.format(endpoint="https://etcd:2379", to="s3://bucket/prod"))
    output = rendered(cli, "prod")
    # No Role, no token.
    assert sorted(output) == ["ConfigMap", "CronJob", "ServiceAccount"]
    job = output["CronJob"]["spec"]
    pod = job["jobTemplate"]["spec"]["template"]["spec"]
    assert (job["schedule"], job["concurrencyPolicy"]) == ("0 */6 * * *", "Forbid")
    assert pod["automountServiceAccountToken"] is False and pod["securityContext"]["runAsNonRoot"]
    (container,) = pod["containers"]
    volumes = [volume["name"] for volume in pod["volumes"]]
    assert len(set(volumes)) == len(volumes)
    assert {volume["name"] for volume in container["volumeMounts"]} == set(volumes)


@pytest.mark.slow
def test_job_command_saves_a_snapshot(demo: Cli, tmp_path: Path) -> None:
    demo.config(PROD.format(endpoint=demo.rows()[0]["endpoint"], to="s3://bucket/prod"))
    output = rendered(demo, "prod")
    (container,) = output["CronJob"]["spec"]["jobTemplate"]["spec"]["template"]["spec"]["containers"]
    settings = tmp_path / "settings.yaml"
    text = output["ConfigMap"]["data"]["config.yaml"].replace("s3://bucket/prod", str(tmp_path / "kept"))
    settings.write_text(text)
    settings.chmod(0o600)
    args = [str(settings) if word.endswith("config.yaml") else word for word in container["args"]]
    done = demo(*args)
    assert done.returncode == 0, done.stderr
    assert f"{tmp_path}/kept/" in done.stdout and "SHA-256 verified" in done.stdout


def test_cronjob_is_refused_for_ssh_profiles_and_without_object_storage(cli: Cli) -> None:
    cli.config("profiles: {p: {kind: ssh, hosts: [a], snapshots: {to: 's3://b/p'}}, q: {kind: kube}}")
    assert "its members run on hosts" in cli("render", "cronjob", "p").stderr
    assert "snapshots.to is not an object storage URL" in cli("render", "cronjob", "q").stderr


@pytest.mark.parametrize(
    ("every", "cron"),
    [(0, "0 3 * * *"), (86_400, "0 3 * * *"), (21_600, "0 */6 * * *"), (18_000, "0 */4 * * *"),
     (3600, "0 */1 * * *"), (2400, "*/30 * * * *"), (60, "*/1 * * * *")],
)  # fmt: skip
def test_interval_is_converted_to_a_cron_schedule(every: float, cron: str) -> None:
    assert schedule(every) == cron
