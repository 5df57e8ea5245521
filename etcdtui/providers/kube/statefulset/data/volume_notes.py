"""Stores a note about a pod's PVCs in an annotation, which can be read without a shell."""

import json

from etcdtui.debug_log import suppress
from etcdtui.model.formats import read_annotations, with_format
from etcdtui.model.untrusted import read_json
from etcdtui.providers.kube.connection.api import ApiForbidden
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase

NOTES = "etcdtui/volume-notes"
"""JSON with the notes by the UID of their PVC, so that a copy of the object gets none.

It is on the PVC, or on the StatefulSet if the account may not patch PVCs.
"""


def read_note(client: KubeProviderBase, pod: str) -> str:
    """Return the note that all PVCs of a pod have; empty if there is none. Raises ProviderError."""
    pvcs = pvcs_of(client, pod)
    of_set = _notes_in(client.statefulset()) if pvcs else {}
    texts = {(of_set | _notes_in(pvc)).get(pvc["metadata"]["uid"], "") for pvc in pvcs}
    return texts.pop() if len(texts) == 1 else ""


def write_note(client: KubeProviderBase, pod: str, text: str) -> None:
    """Raises ProviderError."""
    reader = client.reader()
    pvcs = [pvc["metadata"] for pvc in pvcs_of(client, pod)]
    try:
        for pvc in pvcs:
            path = f"{reader.core}/persistentvolumeclaims/{pvc['name']}"
            reader.api.patch(path, _patch({pvc["uid"]: text}))
    except ApiForbidden:
        existing = set(client.pvc_uids().values())

        def add(statefulset: Json) -> Json:
            kept = {uid: note for uid, note in _notes_in(statefulset).items() if uid in existing}
            return _patch(kept | {pvc["uid"]: text for pvc in pvcs})

        client.update_object(reader.set_path, add)
    reader.invalidate()


def pvcs_of(client: KubeProviderBase, pod: str) -> list[Json]:
    state = client.refresh_all()
    return [state.known_pvcs()[name] for name in state.existing_pvcs(pod)]


def _patch(notes: dict[str, str]) -> dict[str, object]:
    return {"metadata": {"annotations": with_format({NOTES: json.dumps(notes)})}}


def _notes_in(resource: Json) -> dict[str, str]:
    with suppress(ValueError, AttributeError):
        notes = read_json(read_annotations(resource).get(NOTES, "{}"))
        return {uid: str(note) for uid, note in notes.items()}
    return {}
