"""Finds object storage credentials in the same places as each cloud's own CLI.

obstore reads the environment itself. This module adds what obstore lacks: the files of the AWS CLI, and the
variable names of the Azure CLI. The instance metadata service is used only where these CLIs would use it.
"""

import configparser
import json
import re
import shlex
import shutil
import subprocess
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from etcdtui.errors import UsageError, os_errors
from etcdtui.model.text import sanitize
from etcdtui.user_files import user_path

Options = dict[str, Any]
"""The keyword arguments for a store of obstore."""
_PROCESS_TIMEOUT = 60.0


def options(cloud: str, environ: Mapping[str, str]) -> Options:
    """Return the options for the storage of a cloud. Raises UsageError without credentials."""
    return {"s3": _s3, "gs": _google, "az": _azure}[cloud](environ)


def _with_client(config: Options, endpoint: str, ca: str) -> Options:
    """Add the options of the HTTP client."""
    client: Options = {"connect_timeout": "10s", "allow_http": endpoint.startswith("http://")}
    if ca:
        with os_errors(UsageError, ca, "check AWS_CA_BUNDLE"):
            client["root_certificate"] = user_path(ca).read_bytes()
    return {**config, "client_options": client}


# -- Amazon S3 and compatible servers ------------------------------------------------------------


def _s3(environ: Mapping[str, str]) -> Options:
    profile = environ.get("AWS_PROFILE") or environ.get("AWS_DEFAULT_PROFILE") or "default"
    settings = _aws_settings(environ, profile)
    config: Options = {}
    region = environ.get("AWS_REGION") or environ.get("AWS_DEFAULT_REGION") or settings.get("region")
    if region:
        config["region"] = region
    names = ("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL", "AWS_ENDPOINT")
    endpoint = next(filter(None, map(environ.get, names)), None) or settings.get("endpoint_url", "")
    if endpoint:
        config["endpoint"] = endpoint
    mode = environ.get("AWS_REQUEST_CHECKSUM_CALCULATION") or settings.get("request_checksum_calculation", "")
    if mode.lower() != "when_required":
        # A bucket with Object Lock rejects uploads without a checksum.
        config["checksum_algorithm"] = "SHA256"
    ca = environ.get("AWS_CA_BUNDLE") or settings.get("ca_bundle", "")
    return _with_client({**config, **_s3_credentials(environ, profile, settings, endpoint)}, endpoint, ca)


def _s3_credentials(
    environ: Mapping[str, str], profile: str, settings: Mapping[str, str], endpoint: str
) -> Options:
    if environ.get("AWS_SKIP_SIGNATURE", "").lower() == "true":
        return {"skip_signature": True}
    if environ.get("AWS_ACCESS_KEY_ID") and environ.get("AWS_SECRET_ACCESS_KEY"):
        return {}
    if environ.get("AWS_WEB_IDENTITY_TOKEN_FILE") and environ.get("AWS_ROLE_ARN"):
        return {}
    if any(key in settings for key in ("role_arn", "sso_session", "sso_start_url")):
        if not (aws := shutil.which("aws", path=environ.get("PATH", ""))):
            text = f"the AWS profile {sanitize(profile, 60)} needs the command aws, which was not found"
            raise UsageError(text, "install it, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
        command = [aws, "configure", "export-credentials", "--format", "process", "--profile", profile]
        return {"credential_provider": _process_provider(command)}
    if "aws_access_key_id" in settings and "aws_secret_access_key" in settings:
        names = ("access_key_id", "secret_access_key", "session_token")
        return {name: settings[f"aws_{name}"] for name in names if f"aws_{name}" in settings}
    if "credential_process" in settings:
        try:
            program, *arguments = shlex.split(settings["credential_process"])
        except ValueError:
            text = f"the AWS profile {sanitize(profile, 60)} has an invalid credential_process"
            raise UsageError(text, "expected a command with balanced quotes") from None
        return {"credential_provider": _process_provider([program, *arguments])}
    in_container = any(name.startswith("AWS_CONTAINER_CREDENTIALS_") for name in environ)
    disabled = environ.get("AWS_EC2_METADATA_DISABLED", "").lower() == "true"
    if not in_container and (disabled or endpoint):
        hint = "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE"
        raise UsageError("no credentials for S3 found", hint)
    return {}


def _aws_settings(environ: Mapping[str, str], profile: str) -> dict[str, str]:
    """Return a profile's settings from the files of the AWS CLI. Raises UsageError."""
    home = Path(environ.get("HOME") or "/")
    config_file = environ.get("AWS_CONFIG_FILE") or home / ".aws/config"
    config = _read_ini(config_file)
    secrets = _read_ini(environ.get("AWS_SHARED_CREDENTIALS_FILE") or home / ".aws/credentials")
    candidates = [(config, "default")] if profile == "default" else []
    candidates += [(config, f"profile {profile}"), (secrets, profile)]
    sections = [file[name] for file, name in candidates if file.has_section(name)]
    if not sections and (environ.get("AWS_PROFILE") or environ.get("AWS_DEFAULT_PROFILE")):
        raise UsageError(f"unknown AWS profile {sanitize(profile, 60)!r}", f"it is not in {config_file}")
    settings = {key: value for section in sections for key, value in section.items()}
    if services := settings.get("services"):
        if not config.has_section(section := f"services {services}"):
            # Without it, the snapshot would go to Amazon instead of the intended server.
            text = f"{config_file}: the section [{sanitize(section, 60)}] is missing"
            raise UsageError(text, f"add it, or remove services from the profile {sanitize(profile, 60)}")
        # The settings of a service are indented lines, which configparser returns as one value.
        if endpoint := re.search(r"^endpoint_url\s*=\s*(\S+)", config[section].get("s3", ""), re.MULTILINE):
            settings["endpoint_url"] = endpoint[1]
    return settings


def _read_ini(path: str | Path) -> configparser.RawConfigParser:
    parser = configparser.RawConfigParser(default_section="\0", strict=False)
    try:
        parser.read(user_path(path), encoding="utf-8")
    except configparser.Error, OSError, UnicodeDecodeError:
        raise UsageError(f"{path}: cannot be read", "expected a configuration file of the AWS CLI") from None
    return parser


def _process_provider(command: list[str]) -> Callable[[], Options]:
    """Return a function that gets credentials from a command. obstore calls it again when they expire."""

    def fetch() -> Options:
        try:
            result = subprocess.run(
                command, capture_output=True, text=True, timeout=_PROCESS_TIMEOUT, check=True,
                stdin=subprocess.DEVNULL,
            )  # fmt: skip
            output = json.loads(result.stdout)
            return {
                "access_key_id": output["AccessKeyId"],
                "secret_access_key": output["SecretAccessKey"],
                "token": output.get("SessionToken"),
                "expires_at": _parse_expiry(output["Expiration"]) if output.get("Expiration") else None,
            }
        except OSError, subprocess.SubprocessError, ValueError, KeyError, TypeError, AttributeError:
            # Do not print its arguments or its output: they may contain secrets.
            raise UsageError(f"{command[0]} returned no credentials for S3", "run it manually") from None

    # Fetch now, because obstore would wrap the error.
    first = [fetch()]
    return lambda: first.pop() if first else fetch()


def _parse_expiry(text: str) -> datetime:
    """Return an ISO 8601 time in UTC, the only zone that obstore accepts. A time without a zone is UTC."""
    expiry = datetime.fromisoformat(text)
    return expiry.astimezone(UTC) if expiry.tzinfo else expiry.replace(tzinfo=UTC)


# -- Google and Azure -----------------------------------------------------------------------------


def _google(environ: Mapping[str, str]) -> Options:
    folder = Path(environ.get("CLOUDSDK_CONFIG") or Path(environ.get("HOME") or "/") / ".config/gcloud")
    default_credentials = folder / "application_default_credentials.json"
    names = ("GOOGLE_SERVICE_ACCOUNT", "GOOGLE_SERVICE_ACCOUNT_PATH", "GOOGLE_SERVICE_ACCOUNT_KEY")
    config: Options = {}
    if environ.get("GOOGLE_SKIP_SIGNATURE", "").lower() == "true":
        config["skip_signature"] = True
        # Without a provider, obstore still queries the metadata service for every write.
        config["credential_provider"] = lambda: {"token": "none", "expires_at": None}
    elif environ.get("GOOGLE_APPLICATION_CREDENTIALS") or any(map(environ.get, names)):
        pass
    elif default_credentials.is_file():
        config["application_credentials"] = str(default_credentials)
    elif environ.get("NO_GCE_CHECK", "").lower() == "true":
        raise UsageError(
            "no credentials for Google Cloud Storage found", "gcloud auth application-default login"
        )
    return _with_client(config, environ.get("GOOGLE_BASE_URL", ""), "")


def _azure(environ: Mapping[str, str]) -> Options:
    config: Options = {}
    for name, variable in (
        ("account_name", "AZURE_STORAGE_ACCOUNT"),
        ("account_key", "AZURE_STORAGE_KEY"),
        ("sas_key", "AZURE_STORAGE_SAS_TOKEN"),
    ):
        if value := environ.get(variable):
            config[name] = value
    if "account_name" not in config and not environ.get("AZURE_STORAGE_ACCOUNT_NAME"):
        raise UsageError("no Azure storage account named", "set AZURE_STORAGE_ACCOUNT")
    keys = ("AZURE_STORAGE_ACCOUNT_KEY", "AZURE_CLIENT_ID", "AZURE_FEDERATED_TOKEN_FILE", "IDENTITY_ENDPOINT")
    if not {"account_key", "sas_key"} & config.keys() and not any(map(environ.get, keys)):
        if shutil.which("az", path=environ.get("PATH", "")):
            config["use_azure_cli"] = True
        elif environ.get("AZCOPY_AUTO_LOGIN_TYPE") != "MSI":
            hint = "set AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN; for a managed identity AZURE_CLIENT_ID"
            raise UsageError("no credentials for Azure found", hint)
    return _with_client(config, environ.get("AZURE_STORAGE_ENDPOINT", ""), "")
