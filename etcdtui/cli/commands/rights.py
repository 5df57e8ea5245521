"""The `rights` command, which prints the minimum permissions for a profile in a ready-to-apply form."""

import argparse
import re
from collections.abc import Iterable
from typing import Any

import yaml

from etcdtui.cli.target import choose, read_config
from etcdtui.config.profiles import EndpointsProfile, LocalProfile, Profile
from etcdtui.config.remote import KubeProfile, SshProfile, this_host_name
from etcdtui.model.bootstrap.plan import Tls
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.permissions import RbacPermission
from etcdtui.providers.kube.statefulset.selection import SYSTEM
from etcdtui.providers.ssh.connection.route import HopResolver
from etcdtui.providers.ssh.connection.ssh_config import account, sudo_caller

SUDOERS = """\
# /etc/sudoers.d/etcdtui. These accounts are as good as root: starting, stopping and setting up etcd runs
# scripts as root, and no list of commands would limit those. Protect their keys as you protect root's.
# Without NOPASSWD etcdtui asks for the password. Watching needs none of this.
"""
SUDOER = "# on {hosts}:\n{user} ALL=(root) NOPASSWD: ALL\n"
NO_ROOT = "# A login on every host is enough.\n"
OPERATING = """\
# An account that may change a StatefulSet can run any command in its namespace and read all its Secrets.
# Leave out the rule that patches Secrets if etcdtui does not manage your certificates.
"""
ETCD = """\
# etcd with authentication: any user may watch. Maintenance and changes of members need the role root.
{mark}etcdctl user add {user}
"""
GRANT = "{mark}etcdctl user grant-role {user} root\n"


def rights(args: argparse.Namespace) -> int:
    """Run `etcdtui rights`, without contacting a cluster."""
    profile = choose(args, read_config(args))
    print(text_for(profile, read_only=args.read_only or profile.read_only), end="")
    return 0


def text_for(profile: Profile, *, read_only: bool) -> str:
    """Return the sudoers lines, Kubernetes Role and etcdctl commands that a profile needs."""
    parts = []
    user = ""
    if isinstance(profile, SshProfile):
        parts.append(NO_ROOT if read_only or not profile.sudo else sudoers(profile))
        user = profile.etcd_user
    elif isinstance(profile, KubeProfile):
        text = yaml.safe_dump(role(profile, read_only=read_only), sort_keys=False, default_flow_style=None)
        parts.append(("" if read_only or profile.static_pods or profile.selector else OPERATING) + text)
    if isinstance(profile, EndpointsProfile | KubeProfile):
        user = profile.user
    if isinstance(profile, LocalProfile):
        parts.append("# None: the nodes are your own processes.\n")
    elif user or not parts:
        user = user or "etcdtui"
        # The rest of the output is a file for sudo or kubectl, so comment out these lines.
        mark = "# " if parts else ""
        parts.append((ETCD + ("" if read_only else GRANT)).format(user=user, mark=mark))
    return "\n".join(parts)


def sudoers(profile: SshProfile) -> str:
    """Return a sudoers file for the accounts that a profile logs in with. Raises ConfigError."""
    route = HopResolver(profile)
    accounts = dict[str, list[str]]()
    if (
        profile.this_host
        and (local_user := caller.pw_name if (caller := sudo_caller()) else account()[0]) != "root"
    ):
        accounts[local_user] = [this_host_name()]
    for text in profile.hosts:
        last = route.hops(text)[-1]
        if last.user != "root":
            accounts.setdefault(last.user, []).append(last.name)
    lines = [
        SUDOER.format(hosts=", ".join(hosts), user=re.sub(r"([^\w.-])", r"\\\1", user))
        for user, hosts in sorted(accounts.items())
    ]
    return SUDOERS + "".join(lines) if lines else NO_ROOT


def role(profile: KubeProfile, *, read_only: bool) -> dict[str, Any]:
    """Return a Role with the permissions that a profile needs in its namespace."""
    namespace = profile.namespace
    if profile.static_pods:
        # The API server cannot start or stop static pods. Without a certificate, etcdctl runs inside them.
        read_only = True
        namespace = namespace or SYSTEM
        required = [
            *permissions.STATIC,
            *(permissions.for_certificate(profile.tls_secret) or permissions.EXECUTING),
        ]
    else:
        # Some pods read etcd's options from a ConfigMap.
        files = [
            permission
            for permission in permissions.ACTING
            if (permission.verb, permission.resource) == ("get", "configmaps")
        ]
        reading = permissions.STATIC if profile.selector else permissions.READING
        required = [*reading, *permissions.for_certificate(profile.tls_secret), *files]
        # etcdtui changes no object that belongs to selected pods.
        read_only = read_only or bool(profile.selector)
    required += permissions.for_password(profile.password_secret)
    if not read_only:
        required += [*permissions.ACTING, *permissions.RESTORING]
        if profile.bootstrap is not None:
            required += permissions.for_bootstrap(secrets=profile.bootstrap.tls is Tls.GENERATED)
    return {
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "Role",
        "metadata": {
            "name": f"etcdtui-{'read-only' if read_only else 'operating'}",
            **({"namespace": namespace} if namespace else {}),
        },
        "rules": _rules(required),
    }


def _rules(wanted: Iterable[RbacPermission]) -> list[dict[str, list[str]]]:
    """Return RBAC rules, with one rule for each group of resources that share the same verbs."""
    verbs: dict[tuple[str, str, str], set[str]] = {}
    for permission in wanted:
        verbs.setdefault((permission.group, permission.resource, permission.name), set()).add(permission.verb)
    rules: dict[tuple[str, str, tuple[str, ...]], list[str]] = {}
    for (group, resource, name), allowed in verbs.items():
        rules.setdefault((group, name, tuple(sorted(allowed))), []).append(resource)
    return [
        {
            "apiGroups": [group],
            "resources": resources,
            **({"resourceNames": [name]} if name else {}),
            "verbs": list(allowed),
        }
        for (group, name, allowed), resources in rules.items()
    ]
