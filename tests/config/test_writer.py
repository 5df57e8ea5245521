"""Adding a profile to a user's configuration file changes nothing else in the file."""

import stat
from pathlib import Path

import pytest

from etcdtui.config.load import load
from etcdtui.config.remote import SshProfile
from etcdtui.config.writer import check_writable, save, with_profile, with_values
from etcdtui.errors import ConfigError

NEW = {
    "kind": "ssh",
    "hosts": ["a", "b"],
    "description": "it's: new",
    "bootstrap": {
        "members": [{"host": "a", "name": "a1"}, {"host": "b", "name": "on"}],
        "release": {"version": "3.5", "installed": "/usr/bin/etcd"},
        "settings": {"quota-backend-bytes": 1, "auto-compaction-retention": "1h"},
    },
}
KEPT = """\
# mine
default: one   # the first

profiles:
    # about one
    one:
        kind: local  # here
        # binary: /x

    two: {kind: endpoints, endpoints: ["h:1"]}
        # behind two

# the rest
ui: {theme: dark}
"""


@pytest.mark.parametrize(
    "text",
    [
        "",
        "# only a comment\n",
        "ui:\n  theme: dark",
        "profiles:\n",
        "profiles: ~\n",
        "profiles:   # none yet\nui: {theme: dark}\n",
        "profiles: {}\n",
        "profiles: {one: {kind: local}}  # all of them\n",
        "profiles: {\n  one: {kind: local},\n}\nui: {theme: dark}\n",
        "profiles:\n  one:\n    kind: local\n    description: |\n      two\n      lines\n",
        "profiles:\n  one:\n    kind: local\n    keep_running:\n# end\n",
        "profiles:\n  one: {kind: local}",
        "profiles:\n  one:\n    kind: endpoints\n    endpoints:\n    - h:1\n    - h:2\ndefault: one\n",
        KEPT,
    ],
)
def test_existing_profiles_settings_and_comments_are_preserved(tmp_path: Path, text: str) -> None:
    file = tmp_path / "config.yaml"
    file.write_text(text)
    file.chmod(0o640)
    before = load(file)
    kept = save(with_profile(file, "new", NEW))
    after = load(file)
    profile = after.profiles["new"]
    assert isinstance(profile, SshProfile) and profile.bootstrap is not None
    assert [m.name for m in profile.bootstrap.members] == ["a1", "on"]
    assert profile.bootstrap.settings == NEW["bootstrap"]["settings"]  # type: ignore[index]
    assert {k: v for k, v in after.profiles.items() if k != "new"} == dict(before.profiles)
    assert (after.ui, after.default) == (before.ui, before.default)
    assert stat.S_IMODE(file.stat().st_mode) == 0o640
    comments = [line.partition("#")[2] for line in text.splitlines() if "#" in line]
    assert [line.partition("#")[2] for line in file.read_text().splitlines() if "#" in line] == comments
    assert (kept.read_text() if kept else "") == text


def test_comment_stays_with_its_profile(tmp_path: Path) -> None:
    file = tmp_path / "config.yaml"
    file.write_text(KEPT)
    save(with_profile(file, "new", NEW))
    head, tail = file.read_text().split("    new:\n")
    assert head.endswith("# behind two\n\n") and "\n# the rest\nui: {theme: dark}\n" in tail
    save(with_profile(file, "one", NEW, replace=True))
    text = file.read_text()
    assert text.index("# about one") < text.index("    one:\n      kind: ssh")
    assert "# binary" not in text and load(file).profiles["two"].kind == "endpoints"


def test_existing_profile_or_concurrent_edit_is_never_overwritten(tmp_path: Path) -> None:
    file = tmp_path / "config.yaml"
    file.write_text(KEPT)
    with pytest.raises(ConfigError, match=r":6: profiles.one: profile already exists"):
        with_profile(file, "one", NEW)
    with pytest.raises(ConfigError, match=r"hosts"):
        with_profile(file, "new", {"kind": "ssh"})
    written = with_profile(file, "new", NEW)
    file.write_text(KEPT + "# more\n")
    with pytest.raises(ConfigError, match="changed by another process"):
        save(written)
    assert file.read_text() == KEPT + "# more\n"


def test_unwritable_file_is_detected_in_advance(tmp_path: Path) -> None:
    check_writable(tmp_path / "new" / "config.yaml")
    for file, words in (
        (tmp_path, "is a directory"),
        (tmp_path / "file" / "config.yaml", "cannot be written"),
    ):
        (tmp_path / "file").touch()
        with pytest.raises(ConfigError, match=words):
            check_writable(file)


def test_new_file_is_created_and_symlink_is_kept(tmp_path: Path) -> None:
    file = tmp_path / "fresh" / "config.yaml"
    assert save(with_profile(file, "new", NEW)) is None
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    link = tmp_path / "link.yaml"
    link.symlink_to(file)
    save(with_profile(link, "more", NEW))
    assert link.is_symlink() and set(load(file).profiles) == {"new", "more"}


@pytest.mark.parametrize("more", ["", "    host_settings:\n      10.0.0.1: {port: 2}\n"])
def test_command_is_saved_for_a_host_whose_name_has_dots(tmp_path, more):
    file = tmp_path / "config.yaml"
    file.write_text(f"profiles:\n  prod:\n    kind: ssh # ours\n    hosts: [10.0.0.1]\n{more}")
    entry = ("host_settings", "10.0.0.1")

    written, _ = with_values(
        file, "prod", {(*entry, "command"): ["/etcd", "--x=a,b"], (*entry, "command_uid"): 0}
    )
    host = written.profile.host_settings["10.0.0.1"]
    assert (host.command, host.command_uid, host.port) == (("/etcd", "--x=a,b"), 0, 2 if more else None)
    assert "kind: ssh # ours" in written.after


def test_edit_changes_no_other_line(tmp_path):
    file = tmp_path / "config.yaml"
    text = """\
---
profiles:
  one: &base
    kind: ssh
    hosts: [
      h1,  # rack 1
      # h2 is away
    ]
    user: ops

  # production
  two:
    kind: endpoints
    endpoints:
    - h:1
"""
    file.write_text(text)

    assert with_values(file, "one", {("user",): None})[0].after == text.replace("    user: ops\n", "")
    assert with_profile(file, "new", NEW).after.startswith(text)
    for word in ("no", "on", "0755", "1:30"):
        assert with_values(file, "one", {("user",): word})[0].after == text.replace("ops", f"'{word}'")
