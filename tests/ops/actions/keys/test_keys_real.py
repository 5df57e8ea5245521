"""Writing or deleting a key on a frozen member has an unknown outcome."""

from pathlib import Path
from typing import Any

import pytest

from etcdtui.errors import OutcomeUnknown
from etcdtui.etcd.rpc import dial
from etcdtui.ops.actions import keys
from etcdtui.ops.arguments.keys import DeleteKey, PutKey
from etcdtui.ops.engine.executors import put_secret
from etcdtui.providers.endpoints import target
from tests.support.etcd import running


def test_write_without_a_response_has_an_unknown_outcome(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    context: Any = None
    with running(tmp_path, 1) as cluster:
        api = dial(target(cluster.urls[0]))
        revision = api.put(b"a", b"1", 5)
        monkeypatch.setattr(keys, "voter", lambda _: api)
        monkeypatch.setattr(keys, "CALL_TIMEOUT", 0.5)
        cluster.procs[0].freeze()
        with pytest.raises(OutcomeUnknown, match="the key may be gone: no answer within"):
            keys._delete(DeleteKey("a", revision), context)
        with pytest.raises(OutcomeUnknown, match="the key may have been written: no answer within"):
            keys._put(PutKey("a", revision, put_secret("new"), lease=0), context)
        cluster.procs[0].thaw()
        api.close()
