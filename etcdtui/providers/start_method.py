"""Describes etcd's command line and variables as a `StartMethod`."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from etcdtui.model.redaction import public_value
from etcdtui.model.settings.arguments import parse_flags, split_arguments
from etcdtui.model.settings.effective import read_settings
from etcdtui.model.settings.environment import parse_variables
from etcdtui.model.settings.secret_values import masked_line, public_command
from etcdtui.providers.operation import StartMethod


def with_settings(method: StartMethod, settings: Mapping[str, str]) -> StartMethod:
    """Add etcd's settings, by flag name. Plans store them, so secret values are masked."""
    public = {name: public_value(name, value) for name, value in settings.items() if value}
    data_dir = public.pop("data-dir", "")
    return replace(method, settings=public, data_dir=data_dir if data_dir.startswith("/") else "")


def with_command(
    method: StartMethod, argv: Sequence[str], env: Mapping[str, str], cwd: str = ""
) -> StartMethod:
    """Add a command. A setting is the same as a flag and as a variable, because an edit converts them."""
    settings = parse_variables(env) | parse_flags(argv)
    if not settings.get("config-file"):
        settings = read_settings(argv, env, lambda _path: "", cwd)
    method = with_settings(method, settings)

    other_variables = {
        name: value for name, value in public_command((), env).env.items() if not name.startswith("ETCD_")
    }
    operands = [word for name, _, words in split_arguments(argv) if not name for word in words]
    binary = masked_line([*argv[:1], *operands], {})
    return replace(method, binary=binary, settings=method.settings | other_variables, cwd=cwd)
