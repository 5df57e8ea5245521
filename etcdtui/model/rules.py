"""Former location of `etcdtui.model.findings.rules`. Import from there."""

from etcdtui.model.findings.rules import ranked

__all__ = ["ranked"]
