"""Completes the arguments of hand-written steps, so that a test names only those that matter to it."""

import msgspec

from etcdtui.ops.arguments.base import VERBS

_EMPTY = {
    "StrType": "",
    "IntType": 0,
    "FloatType": 0.0,
    "BoolType": False,
    "VarTupleType": [],
    "DictType": {},
}


def stored_args(verb, **args):
    required = [field for field in msgspec.inspect.type_info(VERBS[verb]).fields if field.required]
    return {field.encode_name: _EMPTY.get(type(field.type).__name__) for field in required} | args
