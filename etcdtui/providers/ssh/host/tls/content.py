"""Extracts the public content of a TLS file on a host. Private keys stay on the host."""

from __future__ import annotations

import base64

from etcdtui.model.observed.facts import Defect
from etcdtui.providers.script import Script
from etcdtui.providers.settings.node_config import TlsFile

TLS_CONTENT = Script(
    r"""
certificates() { # a certificate file may contain the private key too
    head -c 1000000 -- "$1" | tr -d '@%' | awk '
        /-----BEGIN/ { on = /BEGIN CERTIFICATE-----/ && !/KEY-----/ }
        on
        /-----END/ && !/BEGIN/ { on = 0 }'
}
public_key() { openssl pkey -pubout -passin pass: -in "$1" 2>/dev/null </dev/null; }
tls_content() { # KIND FILE: prints "@ STATUS" and the content
    if [ "$1" = certificate ]; then echo '@ ok'; certificates "$2"
    elif [ "$1" = crl ]; then echo '@ base64'; grep -q 'PRIVATE KEY' "$2" || base64 < "$2"
    elif ! command -v openssl >/dev/null; then echo '@ no-openssl'
    elif public=$(public_key "$2"); then printf '@ ok\n%s\n' "$public"
    elif openssl pkey -noout -passin pass: -in "$2" 2>&1 </dev/null |
        grep -qiE 'unsupported (private key )?algorithm|unknown group|for fips'; then echo '@ old-openssl'
    else echo '@ invalid'; fi
}
""",
    needs="awk base64 grep head tr",
    optional="openssl",
)


def tls_file(path: str, status: str, text: str, paths_are_known: bool) -> TlsFile:
    if status in ("ok", "base64"):
        return TlsFile(text.encode() if status == "ok" else base64.b64decode(text))
    if status == "missing" and paths_are_known:
        return TlsFile(error="does not exist")
    if status == "denied":
        return TlsFile(error="is not readable for etcd's account", defect=Defect.UNREADABLE)
    if status == "invalid":
        return TlsFile(error="is damaged, encrypted, or not a private key")
    if status == "no-openssl":
        return TlsFile(unchecked="openssl is not installed, so keys were not compared with certificates")
    if status == "old-openssl":
        return TlsFile(unchecked=f"the node's openssl does not support the type of {path}")
    if status == "missing":
        return TlsFile(unchecked="the TLS files are inside a container")
    return TlsFile(unchecked=f"{path} is not readable without sudo")
