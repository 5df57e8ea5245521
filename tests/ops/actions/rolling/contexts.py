"""The context of a rolling plan on real processes."""

from pathlib import Path

from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.providers.local.provider import LocalProvider
from tests.support.provider import DirectContext


def context_of(provider: LocalProvider, tmp_path: Path) -> DirectContext:
    context = DirectContext(provider, AuditLog(tmp_path / "audit.jsonl"))
    context.fresh(5)
    return context
