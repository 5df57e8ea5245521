"""Every imported package is declared, and the private names that etcdtui relies on still exist upstream."""

from __future__ import annotations

import ast
import inspect
import re
import sys
import tomllib
from importlib.metadata import packages_distributions
from pathlib import Path
from pkgutil import resolve_name

import pytest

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
