"""The rules by which Go's crypto/x509, and so etcd, rejects a certificate chain.

cryptography checks the signatures. Its path validation follows the rules for public web servers, and rejects
certificates that etcd accepts, such as a CA with an Ed25519 key.
"""

from collections.abc import Iterable, Iterator

from cryptography import x509

from etcdtui.model.observed.facts import Problem
from etcdtui.model.text import sanitize
from etcdtui.providers.certs.parse import SHA1, Chain, alternative_names, describe, extension, is_named


def usage_problems(leaf: x509.Certificate, usage: str) -> Iterator[Problem]:
    if (usages := describe(leaf).usages) and usage not in usages:
        yield Problem(f"lacks the extended key usage {usage}", is_renewable=True, usage=usage)


def name_problems(leaf: x509.Certificate, hosts: Iterable[str]) -> Iterator[Problem]:
    listed = sanitize(", ".join(alternative_names(leaf)), 200) or "none"
    for host in hosts:
        if host and not is_named(leaf, host):
            text = f"is not valid for {sanitize(host, 120)} (its subject alternative names: {listed})"
            yield Problem(text, is_renewable=True, name=host, terms=(host, *alternative_names(leaf)))


def path_problems(path: Chain, usage: str, *, rejects_sha1: bool) -> Iterator[Problem]:
    """Yield the problems of a path from a leaf to a trusted CA, except for the validity periods."""
    for depth, ca in enumerate(path[1:]):
        subject = f"depends on the CA {sanitize(describe(ca).subject, 120)}, which"
        limits = extension(ca, x509.BasicConstraints)
        key_usage = extension(ca, x509.KeyUsage)

        # Version 1 has no extensions, and is accepted only for the trusted CA itself.
        is_ca = limits.ca if limits else ca.version is x509.Version.v1 and ca is path[-1]
        if not is_ca or (key_usage and not key_usage.key_cert_sign):
            yield Problem(f"{subject} may not sign certificates (basicConstraints, keyUsage)")
        if limits and limits.path_length is not None and depth > limits.path_length:
            yield Problem(f"{subject} allows only {limits.path_length} intermediate CAs")

        yield from (Problem(f"{subject} {problem.text}") for problem in usage_problems(ca, usage))
        for name in extension(path[0], x509.SubjectAlternativeName) or ():
            if not permits(ca, name):
                yield Problem(f"{subject} may not certify {sanitize(str(name.value), 120)} (nameConstraints)")

        if path[depth].signature_algorithm_oid in SHA1:
            yield Problem("has a SHA-1 signature, which Go rejects since 1.18", rejects_sha1, depth == 0)


def permits(ca: x509.Certificate, name: x509.GeneralName) -> bool:
    """Return whether the name constraints of a CA allow a DNS name or an IP address."""
    constraints = extension(ca, x509.NameConstraints)
    if constraints is None or not isinstance(name, x509.DNSName | x509.IPAddress):
        return True

    permitted = _matches(name, constraints.permitted_subtrees)
    excluded = _matches(name, constraints.excluded_subtrees)
    return (not permitted or any(permitted)) and not any(excluded)


def _matches(name: x509.GeneralName, subtrees: Iterable[x509.GeneralName] | None) -> list[bool]:
    """Return whether a name is within each subtree of its own type."""
    return [_is_within(name, subtree) for subtree in subtrees or () if type(subtree) is type(name)]


def _is_within(name: x509.GeneralName, subtree: x509.GeneralName) -> bool:
    if not isinstance(subtree, x509.DNSName):
        return name.value in subtree.value
    host = name.value.lower()
    domain = subtree.value.lower()
    return domain in ("", host) or bool(host.endswith(f".{domain.removeprefix('.')}"))
