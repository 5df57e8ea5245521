"""The TLS settings of etcd 3.4 to 3.7, by flag name. Source: etcd's ``server/embed/config.go``."""

from collections.abc import Mapping

KEY_OF = {
    "cert-file": "key-file",
    "client-cert-file": "client-key-file",
    "peer-cert-file": "peer-key-file",
    "peer-client-cert-file": "peer-client-key-file",
    "discovery-cert": "discovery-key",
}
FILE_KINDS = {
    **dict.fromkeys((*KEY_OF, "trusted-ca-file", "peer-trusted-ca-file", "discovery-cacert"), "certificate"),
    **dict.fromkeys(KEY_OF.values(), "key"),
    **dict.fromkeys(("client-crl-file", "peer-crl-file"), "crl"),
}
"""The settings that name a file, with the kind of its content."""


def flatten_tls(config: Mapping[str, object]) -> dict[str, object]:
    """Return the keys of a configuration file in lower case, with nested TLS keys named like their flags."""
    flat = _section(config)
    for side, prefix in (("client", ""), ("peer", "peer-")):
        for key, value in _section(flat.pop(f"{side}-transport-security", None)).items():
            flat[f"{side}-cert-{key}" if key.startswith("allowed-") else prefix + key] = value
        # A CRL has no documented key, but etcd accepts the names of its Go fields.
        if crl := _section(flat.pop(f"{side}tlsinfo", None)).get("crlfile"):
            flat[f"{side}-crl-file"] = crl
    secure = _section(_section(flat.get("discovery-config")).get("secure"))
    return flat | {f"discovery-{key}": value for key, value in secure.items()}


def _section(value: object) -> dict[str, object]:
    return {str(key).lower(): inner for key, inner in value.items()} if isinstance(value, Mapping) else {}
