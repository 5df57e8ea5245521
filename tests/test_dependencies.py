"""Imported packages are declared and locked, and the private names that etcdtui uses still exist."""

import ast
import inspect
import re
import sys
import tomllib
from importlib.metadata import packages_distributions
from itertools import chain
from pathlib import Path
from pkgutil import resolve_name

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

import etcdtui.etcd.rpc  # noqa: F401  # makes etcd3 importable

ROOT = Path(__file__).parents[1]

PRIVATE_NAMES = {
    "etcd3:Etcd3Client": "_get_secure_creds",
    "paramiko:Transport": (
        "_channels _handler_table _parse_disconnect _parse_newkeys _send_message _send_user_message"
    ),
    "paramiko:Channel": "_set_transport",
    "paramiko.agent:AgentSSH": "_connect",
    "paramiko.auth_handler:AuthHandler": (
        "_finalize_pubkey_algorithm _parse_service_accept _parse_userauth_failure "
        "_parse_userauth_info_request"
    ),
    "urllib3.connection:HTTPConnection": "_dns_host _new_conn",
    "urllib3.connectionpool:HTTPConnectionPool": "_new_conn",
    "kubernetes.client.rest:RESTClientObject": "pool_manager",
    "textual.app:App": "_close_messages_no_wait _driver _exception _exit _fatal_error _handle_exception",
    "textual._xterm_parser:XTermParser": "_sequence_to_key_events",
    "textual.drivers.linux_driver:LinuxDriver": "_app _file _writer_thread",
    "textual.drivers._writer_thread:WriterThread": "_queue",
    "textual.screen:Screen": "_compositor _compositor_refresh _set_dirty",
    "textual._compositor:Compositor": "_dirty_regions render_strips",
    "argparse:ArgumentParser": (
        "_action_groups _actions _check_value _get_formatter _get_value _option_string_actions "
        "_parse_optional _positionals _subparsers"
    ),
    "argparse:HelpFormatter": "_get_help_string",
    "argparse:_ActionsContainer": "add_argument",
    "argparse:_ArgumentGroup": "_group_actions",
    "argparse:_SubParsersAction": "_choices_actions",
}
"""The undocumented methods and attributes that etcdtui overrides or uses, by upstream class."""


@pytest.mark.parametrize("path", PRIVATE_NAMES)
def test_private_names_still_exist_upstream(path):
    upstream = resolve_name(path)
    initializers = [vars(base).get("__init__") for base in upstream.__mro__]
    assigned = "".join(inspect.getsource(init) for init in initializers if inspect.isfunction(init))
    assigned += "".join(
        inspect.getsource(p.fset) for p in vars(upstream).values() if isinstance(p, property) and p.fset
    )
    missing = [
        name
        for name in PRIVATE_NAMES[path].split()
        if not hasattr(upstream, name) and not re.search(rf"self\.{name}\b[^=\n]*=", assigned)
    ]
    assert not missing


@pytest.mark.slow
def test_every_imported_package_is_a_declared_dependency():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    extras = [group for name, group in project["optional-dependencies"].items() if name != "dev"]
    requirements = [item for group in (project["dependencies"], *extras) for item in group]
    declared = {re.match(r"[\w.-]+", item)[0].lower() for item in requirements}
    imported = set()
    for file in (ROOT / "etcdtui").rglob("*.py"):
        for node in ast.walk(ast.parse(file.read_text())):
            if isinstance(node, ast.Import):
                imported |= {alias.name.partition(".")[0] for alias in node.names}
            elif isinstance(node, ast.ImportFrom):
                imported.add(node.module.partition(".")[0])
    providers = packages_distributions()
    undeclared = [
        package
        for package in imported - sys.stdlib_module_names - {"etcdtui"}
        if declared.isdisjoint(name.lower().replace("_", "-") for name in providers[package])
    ]
    assert not undeclared


def locked(name: str) -> set[tuple[str, str]]:
    """Return the packages and versions of a lock file, which may have nothing but pins with hashes."""
    text = (ROOT / f"requirements/{name}.txt").read_text().replace("\\\n", "")
    assert "/" not in text, "a lock file must not name a registry or a path"
    pin = re.compile(r"([\w-]+)==(\S+)(?: ; [^-]+)?(?: +--hash=sha256:\w{64})+")
    matches = [pin.fullmatch(line) for line in text.splitlines() if not line.startswith("#")]
    assert all(matches)
    return {match.groups() for match in matches}


def test_lock_files_satisfy_pyproject_and_agree():
    config = tomllib.loads((ROOT / "pyproject.toml").read_text())
    extras = config["project"]["optional-dependencies"]
    release = config["project"]["dependencies"] + extras["backup"] + extras["notify"] + extras["socks"]
    needs = {"build": config["build-system"]["requires"], "release": release, "dev": chain(*extras.values())}
    for file, requirements in needs.items():
        pins = locked(file)
        assert pins <= locked("dev"), "run `make lock`"
        for wanted in map(Requirement, requirements):
            versions = [version for name, version in pins if name == canonicalize_name(wanted.name)]
            is_met = versions and all(version in wanted.specifier for version in versions)
            assert is_met or wanted.name == "etcdtui", f"{file}.txt lacks {wanted}: run `make lock`"
