"""Sample texts and Kubernetes objects."""

import json
import random

from tests.etcd.encoded import number, text

PIECES = [
    *'ab {}[],:"\\\t\n\r\0\x1b\x0b\x0c\x1c\x7f\x85\u2028\u2029\ufeff\u202eé界␍␀\U0010fffd',
    "\r\n",
    "  ",
]


def random_text(rng: random.Random) -> str:
    def noise() -> str:
        return "".join(rng.choices(PIECES, k=rng.randrange(12)))

    if rng.random() < 0.6:
        text = f"{noise()}MARK{noise()}"
        return text.replace("\n", "\r\n") if rng.random() < 0.3 else text
    separators = rng.choice([(",", ":"), (", ", ": "), (" ,\t", " :\r")])
    data = {"a": [[], {}, noise(), {noise(): "MARK"}], "b": 1.10}
    text = json.dumps(data, separators=separators, ensure_ascii=False)
    return rng.choice(["", " ", "\ufeff"]) + text + rng.choice(["", "\n", "\r\n", " \n\n", "\r"])


def stored(api_version: bytes, kind: bytes, message: bytes) -> bytes:
    """Return an object encoded as the API server stores it."""
    return b"k8s\0" + text(1, text(1, api_version) + text(2, kind)) + text(2, message)


def metadata(name: bytes, *more: bytes) -> bytes:
    return text(1, text(1, name) + text(3, b"default") + b"".join(more))


def managed(manager: bytes, seconds: int) -> bytes:
    return text(17, text(1, manager) + text(2, b"Update") + text(4, number(1, seconds)))


OWNER = text(13, text(1, b"ReplicaSet") + text(3, b"web-1"))
CONTAINER = (
    text(1, b"app") + text(2, b"nginx:1") + text(8, text(1, text(1, b"cpu") + text(2, text(1, b"100m"))))
)
POD = stored(
    b"v1",
    b"Pod",
    metadata(b"web-1-x", managed(b"kube-scheduler", 1000), managed(b"kubelet", 2000), OWNER,
             text(11, text(1, b"app") + text(2, b"web")))
    + text(2, text(2, CONTAINER) + text(10, b"node-1") + text(99, text(1, b"unheard of") + number(2, 7))),
)  # fmt: skip


def custom(spec: str, kind: str = "Widget") -> bytes:
    return f'{{"apiVersion":"x.io/v1","kind":"{kind}","spec":{spec}}}'.encode()
