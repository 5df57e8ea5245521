"""`cleanup` on three SSH hosts with real etcd."""

from contextlib import closing
from pathlib import Path
from unittest import mock

import pytest

from etcdtui.errors import GuardRefused
from etcdtui.providers.ssh import leftovers
from etcdtui.providers.ssh.host.settings.sources import read
from tests.providers.ssh.stage import run_to_its_end
from tests.support.consoles import do, done, ready

pytestmark = [pytest.mark.timeout(400), pytest.mark.long]


def test_backup_stays_while_the_next_start_names_it(stage, tmp_path):
    with closing(stage.session(stage.boot)) as session:
        run_to_its_end(session)
        ready(session, 3)
        host = session.provider.leftovers.hosts()["n1"]
        config = Path(read(host).config_file)
        original = config.read_text()
        host.files.replace({str(config): f"{original}\n".encode()}, "3f9c0a1b2c4d")
        backup = Path(f"{config}.before-3f9c0a1b2c4d")

        (tmp_path / "link.crt").symlink_to(backup)
        config.write_text(f"{original}\ndiscovery-cacert: {tmp_path}/link.crt\n")
        with pytest.raises(GuardRefused, match="is needed: etcd uses it"):
            session.prepare("cleanup", None, {"remove": "3f9c0a1b2c4d"})

        config.write_text(original)
        done(do(session, "cleanup", remove="3f9c0a1b2c4d"))
        assert not backup.exists()


def test_search_on_one_host_probes_no_other_machine(stage):
    with closing(stage.session(stage.boot)) as session:
        run_to_its_end(session)
        ready(session, 3)
        part = session.provider.leftovers
        with mock.patch.object(leftovers, "_configured_places", wraps=leftovers._configured_places) as places:
            assert not part.find("n2").unread
            assert [call.args[0].name for call in places.call_args_list] == ["n2"]
