"""Adding a host to a profile's list, or removing one, keeps the comments and the layout."""

import pytest

from etcdtui.config import writer

HEAD = "profiles:\n  prod:\n    kind: ssh\n    hosts:"
TAIL = "    # the account\n    user: op\n"
BLOCK = "\n      - n1  # rack 1\n      # the old one\n      - n2\n"


@pytest.mark.parametrize(
    ("before", "hosts", "after"),
    [
        (" [n1, n2]  # two\n", ["n1", "n2", "op@n4:22"], " [n1, n2, 'op@n4:22']  # two\n"),
        (" [n1, n2]  # two\n", ["n2"], " [n2]  # two\n"),
        (" [n1, n2]  # two\n", ["n1"], " [n1]  # two\n"),
        (" [n1,  # rack 1\n      n2]\n", ["n1", "n2", "n4"], " [n1,  # rack 1\n      n2, n4]\n"),
        (" [n1,  # rack 1\n      n2]\n", ["n1"], " [n1,  # rack 1\n      ]\n"),
        (BLOCK, ["n1", "n2", "[::1]"], f"{BLOCK}      - '[::1]'\n"),
        (BLOCK, ["n2"], "\n      # the old one\n      - n2\n"),
        ("\n    - n1\n", ["n1", "n4"], "\n    - n1\n    - n4\n"),
    ],
)
def test_one_item_changes_and_the_rest_of_the_file_stays(tmp_path, before, hosts, after):
    file = tmp_path / "config.yaml"
    file.write_text(HEAD + before + TAIL)
    file.chmod(0o600)

    written, _ = writer.with_values(file, "prod", {("hosts",): hosts})
    assert written.after == HEAD + after + TAIL
    assert list(written.profile.hosts) == hosts
