"""Reads the certificates that an operator provides for a new cluster, and passes them to the validator."""

import datetime
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from etcdtui.errors import ProviderError, UsageError
from etcdtui.etcd.access import ClientTls
from etcdtui.model.bootstrap.plan import Discovery, HostsBootstrap, MemberPlan, ProvidedTls, Tls
from etcdtui.model.observed.facts import Problem, Role
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Setting
from etcdtui.providers.certs.client import clean_pem, load_tls
from etcdtui.providers.certs.member import CA_SETTINGS, MemberTls
from etcdtui.providers.certs.parse import load, public_key_of
from etcdtui.providers.certs.validate import judge, key_problems
from etcdtui.providers.settings.node_config import NodeConfig, TlsFile
from etcdtui.user_files import read_user_file, user_path


def problems_of(
    files: ClientTls, key_file: str, role: Role, hosts: Sequence[str], now: datetime.datetime
) -> list[Problem]:
    """Return the problems of a certificate in a cluster that trusts `files.ca`. Each text names the file."""
    chain = load(files.cert)
    if not chain or not load(files.ca):
        damaged = files.ca_file if chain else files.cert_file
        return [Problem(f"{damaged} is damaged, or not a certificate")]

    settings = {name: Setting(name, files.ca_file, "") for name in CA_SETTINGS.values()}
    config = NodeConfig(MemberSettings(settings), dict.fromkeys(settings, TlsFile(files.ca)))
    member = MemberTls(
        "",
        is_answering=False,
        client_hosts=tuple(hosts),
        peer_hosts=tuple(hosts),
        client=files,
        config=config,
    )

    problems = list(key_problems(chain[0], public_key_of(files.key), key_file))
    problems += judge(member, role, chain, [], now.timestamp())
    return [replace(problem, text=f"{files.cert_file} {problem.text}") for problem in problems]


def files_of(given: ProvidedTls, member: MemberPlan) -> dict[str, Path]:
    """Map the names of a member's certificate files on the host to their local paths."""
    paths = {
        "server-ca.pem": given.ca,
        "server.pem": given.cert,
        "server-key.pem": given.key,
        "peer-ca.pem": given.peer_ca or given.ca,
        "peer.pem": given.peer_cert or given.cert,
        "peer-key.pem": given.peer_key or given.key,
    }
    return {name: user_path(text.replace("{name}", member.name)) for name, text in paths.items()}


def texts_of(given: ProvidedTls, member: MemberPlan) -> dict[str, str]:
    """Map the names of a member's certificate files on the host to their contents. Raises ProviderError."""
    out = {}
    for name, path in files_of(given, member).items():
        try:
            out[name] = clean_pem(read_user_file(path)).decode("ascii")
        except (OSError, UnicodeDecodeError) as error:
            why = error.strerror if isinstance(error, OSError) else "expected PEM text"
            raise ProviderError(f"{path}: {why}: the certificates of {member.name}") from None
    return out


def host_problems(boot: HostsBootstrap, member: MemberPlan, now: datetime.datetime) -> list[Problem]:
    """Return the problems of a member's certificates, without duplicates."""
    files = files_of(boot.provided, member)
    # With DNS SRV discovery, the peer certificates must also be valid for the domain.
    domain = boot.discovery.domain.rstrip(".") if boot.discovery.by is Discovery.SRV else ""
    host = member.dialed.strip("[]")

    problems = []
    for kind, role, hosts in (("server", Role.SERVER, [host]), ("peer", Role.PEER, [host, domain])):
        ca = str(files[f"{kind}-ca.pem"])
        cert = str(files[f"{kind}.pem"])
        key = str(files[f"{kind}-key.pem"])
        try:
            problems += problems_of(load_tls(ca, cert, key), key, role, hosts, now)
        except UsageError as error:
            problems.append(Problem(error.message))
    return list(dict.fromkeys(problems))


def client_errors(boot: HostsBootstrap, client: ClientTls | None, now: datetime.datetime) -> list[str]:
    """Return the reasons why members would reject etcdtui's client certificate."""
    if boot.tls is not Tls.PROVIDED or not boot.provided.ca or client is None or not client.cert:
        return []

    try:
        ca = load_tls(boot.provided.ca)
    except UsageError:
        # `host_problems` reports a damaged CA file.
        return []

    files = replace(ca, cert=client.cert, key=client.key, cert_file="tls: your own certificate")
    return [problem.text for problem in problems_of(files, "", Role.CLIENT, (), now) if problem.is_fatal]
