"""Generates values that resemble Kubernetes pods: one structure, with random names, IDs and digests."""

import json
import uuid
from random import Random


def pod(number: int) -> bytes:
    """Return about 3 kB of JSON."""
    random = Random(number)
    name = f"app-{random.randbytes(5).hex()}"
    image = f"registry.example/{name}@sha256:{random.randbytes(32).hex()}"
    variables = {f"OPTION_{random.randrange(500)}": random.randbytes(8).hex() for _ in range(12)}
    started = f"2025-03-{random.randint(10, 28)}T{random.randint(10, 23)}:{random.randint(10, 59)}:00Z"
    metadata = {
        "name": f"{name}-{random.randbytes(3).hex()}",
        "uid": str(uuid.UUID(bytes=random.randbytes(16))),
        "creationTimestamp": started,
        "labels": {"app.kubernetes.io/name": name, "pod-template-hash": random.randbytes(5).hex()},
        "annotations": {"checksum/config": random.randbytes(32).hex()},
        "ownerReferences": [{"kind": "ReplicaSet", "uid": str(uuid.UUID(bytes=random.randbytes(16)))}],
        "managedFields": {
            f'k:{{"name":"{key}"}}': {".": {}, "f:name": {}, "f:value": {}} for key in variables
        },
    }
    container = {
        "name": name,
        "image": image,
        "env": [{"name": key, "value": value} for key, value in variables.items()],
        "resources": {"requests": {"cpu": f"{random.randrange(2000)}m", "memory": "256Mi"}},
    }
    conditions = ("Initialized", "Ready", "ContainersReady", "PodScheduled")
    status = {
        "podIP": f"10.{random.randrange(256)}.{random.randrange(256)}.{random.randrange(256)}",
        "conditions": [
            {"type": kind, "status": "True", "lastTransitionTime": started} for kind in conditions
        ],
        "containerStatuses": [
            {"imageID": image, "containerID": f"containerd://{random.randbytes(32).hex()}"}
        ],
    }
    spec = {"nodeName": f"node-{random.randrange(300)}", "containers": [container]}
    return json.dumps({"kind": "Pod", "metadata": metadata, "spec": spec, "status": status}).encode()
