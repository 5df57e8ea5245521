"""Makes steps and checks by their stored names. A test gives only the arguments that matter to it."""

import msgspec

from etcdtui.ops.arguments.base import CHECKS, VERBS, UnknownCheck, UnknownStep
from etcdtui.ops.arguments.cluster import Settled
from etcdtui.ops.arguments.rolling import HealthyAgain

_EMPTY = {
    "StrType": "",
    "IntType": 0,
    "FloatType": 0.0,
    "BoolType": False,
    "VarTupleType": [],
    "DictType": {},
    "EnumType": "none",
}


def _completed(kind, args):
    required = [field for field in msgspec.inspect.type_info(kind).fields if field.required]
    return kind.read({field.encode_name: _EMPTY.get(type(field.type).__name__) for field in required} | args)


def step_args(verb, given=(), /, **more):
    args = dict(given, **more)
    return _completed(VERBS[verb], args) if verb in VERBS else UnknownStep(verb, args)


def check_args(name, given=(), /, **more):
    args = dict(given, **more)
    if name == Settled.name:
        return _completed(HealthyAgain if "node" in args else Settled, args)
    return _completed(CHECKS[name][0], args) if name in CHECKS else UnknownCheck(name, args)
