"""Converts the JSON of plans in the formats 1 to 5 to the current format. Only `records.store` imports it.

A saved plan is planned again from its action, row and options. An interrupted plan continues with its stored
steps.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from etcdtui.model.notes import Note, Topic, archived, effect, task, warning
from etcdtui.model.redaction import public_value, without_variables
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
_RENAMED_OPTIONS = {
    "scale": {"discard": "delete_data"},
    "defrag": {"share": "min_free_percent", "free": "min_free_bytes"},
    "restore": {"bump": "revision_bump"},
}

_ANSWERS = frozenset({
    "as-expected", "data-is-newer", "join-is-certain", "keeps-data", "new-cluster-unused", "no-corrupt-alarm",
    "no-later-writes", "old-cluster-unused", "owner-paused", "owner-reverted", "pod-returns",
    "records-readable", "room-for-restore", "shared-binary", "writes-kept",
})  # fmt: skip
"""The checks that steps used to list with their answer. The table of preconditions asks them again."""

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


def _notes(lines: Iterable[str]) -> list[Json]:
    """Convert the `consequences` of a plan, which mark their kind with a prefix."""
    notes: list[Note] = []
    for line in lines:
        if line.startswith(" ") and notes:
            notes[-1] = replace(notes[-1], lines=(*notes[-1].lines, line.removeprefix("  ")))
        else:
            notes.append(_note(line))
    return [asdict(note) for note in notes]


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


def _step(step: Json) -> Json:
    """Drop the answers of preconditions, and hide the secrets that a step used to have."""
    guards = [check for check in step.get("guards", ()) if check["name"] not in _ANSWERS]
    call = without_variables(step["call"]) if "start `" in step["call"] else step["call"]
    changed = {**step, "guards": guards, "call": call, "undo": step.get("undo") and _step(step["undo"])}

    if settings := step.get("expects", {}).get("settings"):
        hidden = {
            name: [value and public_value(name, value) for value in values]
            for name, values in settings.items()
        }
        changed["expects"] = {**step["expects"], "settings": hidden}
    return changed


def _plan(plan: Json, before: Sequence[Json] = ()) -> dict[str, Any]:
    """Convert what saved and interrupted plans have in common."""
    location = dict(plan.get("location", {}))
    if plan.get("place"):
        location["uid"] = plan["place"]

    renamed = _RENAMED_OPTIONS.get(plan["action"], {})
    options = {renamed.get(name, name): value for name, value in plan.get("options", {}).items()}
    for name, resolved in _resolved_paths(options, [*before, *plan["steps"]]):
        if _is_relative(options.get(name)):
            options[name] = resolved

    return {
        **plan,
        "steps": [_step(step) for step in plan["steps"]],
        "notes": plan.get("notes") or _notes(plan.get("consequences", ())),
        "location": location,
        "options": options,
    }


def _is_relative(path: object) -> bool:
    return isinstance(path, str) and "://" not in path and not Path(path).is_absolute()


def _resolved_paths(options: Json, steps: Sequence[Json]) -> Iterator[tuple[str, str]]:
    """Yield the names of options with the absolute paths that the steps use for them."""

    def args_of(*verbs: str) -> list[Json]:
        return [step["args"] for verb in verbs for step in steps if step["verb"] == verb]

    if not args_of("backup.forget"):
        for check in args_of("snapshot.check"):
            yield "snapshot", check.get("copy_of") or check["path"]
    for install in args_of("release.install"):
        yield "release", install.get("source", "")
    for setup in args_of("host.set-up"):
        if setup["ca_key"]:
            yield "ca_key", setup["ca_key"]
    for save in args_of("v2.save", "data.salvage"):
        yield "directory", str(Path(save["path"]).parent)

    for edit in args_of("node.reconfigure", "certs.local"):
        for leaf in edit.get("args", {}).get("leaves", ()):
            key_node, key_path = leaf.get("ca_key", ("", ""))
            if not key_node and _ends_with(Path(key_path), options.get("ca_key")):
                yield "ca_key", key_path
            for directory in Path(leaf["source"][0]).parents if leaf.get("source") else ():
                if _ends_with(directory, options.get("from")):
                    yield "from", str(directory)


def _ends_with(path: Path, typed: str | None) -> bool:
    parts = Path(typed or "").parts
    return bool(parts) and path.parts[-len(parts) :] == parts


def saved_plan(data: Json) -> Json:
    """Return the plan in a plan file. Raises KeyError, TypeError or ValueError."""
    plan = dict(data["plan"])
    if data["format"] == 1:
        members = data.get("members")
        plan["members"] = None if members is None else [int(word, 16) for word in members]
        plan["target"] = _target(plan)
        plan["options"] = _options(plan)
    return _plan(plan)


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
    """Return the JSON of a stored plan. Raises KeyError, TypeError or ValueError."""
    before = [_step(step) for step in data["before"]]
    data = {**data, "plan": _plan(data["plan"], before), "before": before}
    if data.get("format") in (1, 2, 3):
        data = {**data, "plan": {**data["plan"], "mode": _mode(data["plan"])}}
    if data.get("format") not in (1, 2):
        return data
    plan = _with_subject(data["plan"])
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
