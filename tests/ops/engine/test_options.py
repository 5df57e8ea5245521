"""The typed options of actions."""

from etcdtui.ops.engine.action import Kind, Options, option


class Shared(Options):
    pause = option("Pause", Kind.DURATION)


class Own(Shared):
    from_ = option("From", Kind.PATH, default=lambda _request: "proposal")
    keep = option("Keep", Kind.INT, default=10)
    force = option("Force", Kind.BOOL)


def test_form_has_own_options_before_inherited_ones() -> None:
    assert [field.name for field in Own.fields] == ["from", "keep", "force", "pause"]


def test_only_omitted_options_get_their_default() -> None:
    assert vars(Own({})) == {"from_": "", "keep": 10, "force": False, "pause": None}
    given = Own({"from": "dir", "keep": 0, "force": True, "pause": 0.0})
    assert vars(given) == {"from_": "dir", "keep": 0, "force": True, "pause": 0.0}
