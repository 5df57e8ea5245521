"""Converts the JSON of plans from earlier releases to the current format.

A saved plan is planned again from its action, row and options. An interrupted plan continues with its stored
steps. `FORMAT` in `plan` and `store` changes whenever the fields change.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import asdict, replace
from typing import Any

from etcdtui import __version__
from etcdtui.model.notes import Note, Topic, archived, effect, task, warning
from etcdtui.model.redaction import without_variables
from etcdtui.renamed import current_name_of
from etcdtui.suggestions import Command

Json = Mapping[str, Any]

_ON_A_ROW = frozenset({
    "start-node", "stop-node", "restart-node", "kill-node", "move-leader", "promote", "remove-member",
    "replace-member", "update-peer-urls", "defrag-member",
})  # fmt: skip
"""The format 1 actions that apply to a single node or member."""
_OPTIONS = {
    "add-member": {"node": ("node.prepare", "node"), "peer_urls": ("member.add", "peer_urls")},
    "update-peer-urls": {"peer_urls": ("member.update", "peer_urls")},
    "upgrade": {"version": ("release.switch", "version")},
    "downgrade": {"version": ("release.switch", "version")},
    "compact": {"revision": ("store.compact", "revision"), "physical": ("store.compact", "physical")},
    "disarm-alarm": {"alarm": ("alarm.disarm", "kind")},
    "recover-quorum": {"node": ("node.force-new", "node")},
    "restore": {"snapshot": ("snapshot.check", "path"), "revision_bump": ("node.restore", "bump")},
}
"""For each option of an action, the step verb and argument that contain its value in format 1."""

_ADDED = re.compile(r" is (?:learner|voter) ([0-9a-f]+)")
"""Extracts the added member's ID from the result of a format 1 step."""


_TASK = re.compile(
    r"next: (.*)|(?:warning: )?(?:then |afterwards, |)((?:scale back to|start etcd on the new host"
    r"|its data directory must be empty|give all clients|restart all clients with watches"
    r"|the alarm will return).*)"
)
_COMMAND = re.compile(r"(.*?)(?::| with|, run)? `etcdtui ([a-z-]+)([\w. -]*?)(?: PROFILE)?`")
_TOPICS = {
    "the result shows how to keep the change": Topic.KEEP_CHANGE,
    "Patroni (": Topic.PATRONI,
    "clients with watches": Topic.WATCHERS,
    "scale back to": Topic.SCALE_BACK,
    "is archived in": Topic.ARCHIVE,
    "next: ": Topic.REBUILD,
}
"""Phrases by which the lines of format 1 and 2 are recognized."""
_FINAL_FAILURE = re.compile(
    r"make a new plan|plan again:|run change-address again|; rolled back:| differs?\b"
)


def notes_of(lines: Iterable[str | Note]) -> tuple[Note, ...]:
    """Convert the consequences of released plans and recipes, which mark their kind with a prefix."""
    notes: list[Note] = []
    for line in lines:
        if isinstance(line, Note):
            notes.append(line)
        elif line.startswith(" ") and notes:
            notes[-1] = replace(notes[-1], lines=(*notes[-1].lines, line.removeprefix("  ")))
        else:
            notes.append(_note(line))
    return tuple(notes)


def _note(line: str) -> Note:
    topic = next((topic for phrase, topic in _TOPICS.items() if phrase in line), Topic.NONE)
    if match := _TASK.fullmatch(line):
        text = match[1] or match[2]
        if command := _COMMAND.fullmatch(text):
            return task(command[1], Command(command[2], tuple(command[3].split())), topic=topic)
        return task(text.replace(" PROFILE", ""), topic=topic)
    text = line.removeprefix("warning: ")
    return effect(text, topic=topic) if text == line else warning(text, topic=topic)


def _with_subject(plan: Json) -> dict[str, Any]:
    """Add the subject, which formats 1 and 2 have only in the title."""
    return {**plan, "subject": plan["title"].removeprefix("finish: ").removeprefix("undo: ")}


def _mode(plan: Json) -> str:
    """Return the value of `Plan.mode`, which formats 1 to 3 have only in the title."""
    is_resumed = plan["title"].startswith("finish: ")
    if plan.get("undoes") or plan["title"].removeprefix("finish: ").startswith("undo: "):
        return "resumed-undo" if is_resumed else "undo"
    if is_resumed:
        return "resumed"
    return "repeated" if plan.get("origin") else "fresh"


def _without_commands(step: Json) -> Json:
    return {**step, "commands": [], "undo": step.get("undo") and _without_commands(step["undo"])}


def _without_secrets(step: Json) -> Json:
    """Earlier releases have stored the whole command of a manually started process."""
    call = without_variables(step["call"]) if "start `" in step["call"] else step["call"]
    return {**step, "call": call, "undo": step.get("undo") and _without_secrets(step["undo"])}


def saved_plan(data: Json) -> Json:
    """Return the plan in a plan file of any format. Raises KeyError, TypeError or ValueError."""
    plan = dict(data["plan"])
    if data["format"] == 1:
        members = data.get("members")
        plan["members"] = None if members is None else [int(word, 16) for word in members]
        plan["target"] = _target(plan)
        plan["options"] = _options(plan)
    command = plan["action"].removesuffix("-node")
    renamed = {name: current_name_of(command, _flag(name)) for name in plan["options"]}
    return {**plan, "options": {_field(renamed[name]): value for name, value in plan["options"].items()}}


def _flag(name: str) -> str:
    return f"--{name.replace('_', '-')}"


def _field(flag: str) -> str:
    return flag.removeprefix("--").replace("-", "_")


def _target(plan: Json) -> str:
    """Return the member ID, or else the node name, that the plan targets; empty for the whole cluster."""
    if plan["action"] not in _ON_A_ROW:
        return ""
    nodes = [step["args"]["node"] for step in plan["steps"] if step["args"].get("node")]
    return str(nodes[0]) if nodes and len(plan["member_ids"]) != 1 else f"{plan['member_ids'][-1]:x}"


def _options(plan: Json) -> dict[str, Any]:
    """Recover the action's options from its steps. Other options keep their defaults."""
    options: dict[str, Any] = {}
    for name, (verb, key) in _OPTIONS.get(plan["action"], {}).items():
        values = [step["args"][key] for step in plan["steps"] if step["verb"] == verb]
        if values:
            options[name] = ",".join(values[0]) if isinstance(values[0], list) else values[0]
    if plan["action"] == "add-member" and "node" in options:
        # The node determines the peer URLs.
        del options["peer_urls"]
    if plan["action"] == "scale":
        verbs = [step["verb"] for step in plan["steps"]]
        options["voters"] = len(plan["members"]) + verbs.count("member.add") - verbs.count("member.remove")
    return options


def interrupted_plan(data: Json) -> Json:
    """Return the JSON of a stored plan of any format. Raises KeyError, TypeError or ValueError."""
    plan = {**data["plan"], "steps": [_without_secrets(step) for step in data["plan"]["steps"]]}
    data = {**data, "plan": plan, "before": [_without_secrets(step) for step in data["before"]]}
    if data.get("version") != __version__:
        # Another version has other scripts. The review must not show them, nor the runner expect them.
        plan = {**data["plan"], "steps": [_without_commands(step) for step in data["plan"]["steps"]]}
        data = {**data, "plan": plan, "before": [_without_commands(step) for step in data["before"]]}
    if data.get("format") in (1, 2, 3):
        data = {**data, "plan": {**data["plan"], "mode": _mode(data["plan"])}}
    if data.get("format") not in (1, 2):
        return data
    plan = _with_subject(data["plan"])
    before = data["before"]
    if data["format"] == 1:
        added = _added(plan["steps"], data["states"])
        plan["steps"] = [_with_member(step, added) for step in plan["steps"]]
        before = [_with_member(step, added) for step in before]
    states = [_with_notes(*pair) for pair in zip(plan["steps"], data["states"], strict=True)]
    final = bool(_FINAL_FAILURE.search(data["message"]))
    return {**data, "plan": plan, "before": before, "states": states, "final": final}


def _with_notes(step: Json, state: Json) -> Json:
    """Add the notes that formats 1 and 2 have in a step's arguments and in the text of its result."""
    notes = [_note(f"next: {text}") for text in step["args"].get("next_steps", ())]
    _, _, place = state["result"].partition(": its data is in ")
    if step["verb"] == "data.shelve" and place:
        notes.append(archived(step["args"]["node"], place))
    return {**state, "notes": [asdict(note) for note in notes]}


def _added(steps: list[Json], states: list[Json]) -> dict[str, int]:
    """Return the IDs of the added members by peer URLs. Format 1 has them only in the step results."""
    member_ids = {}
    for step, state in zip(steps, states, strict=True):
        if step["verb"] == "member.add" and (match := _ADDED.search(state["result"])):
            member_ids[",".join(step["args"]["peer_urls"])] = int(match[1], 16)
    return member_ids


def _with_member(item: Json, added: Mapping[str, int]) -> Json:
    """Fill in the member ID of a step or check that has only peer URLs. The ID is None if unknown."""
    args = item["args"]
    if "peer_urls" in args and args.get("member") is None:
        args = {**args, "member": added.get(",".join(args["peer_urls"]))}
    changed = {**item, "args": args}
    if item.get("guards"):
        changed["guards"] = [_with_member(check, added) for check in item["guards"]]
    for key in ("verify", "undo"):
        if item.get(key):
            changed[key] = _with_member(item[key], added)
    return changed
