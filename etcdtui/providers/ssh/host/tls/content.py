"""Extracts the public content of a TLS file on a host. Private keys stay on the host."""

import base64

from etcdtui.model.observed.facts import Defect
from etcdtui.providers.script import Script, script_file
from etcdtui.providers.settings.node_config import TlsFile

TLS_CONTENT = Script(
    script_file(__name__, "tls_content.sh"), needs="awk base64 grep head tr", optional="openssl"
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
