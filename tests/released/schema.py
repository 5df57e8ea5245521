"""Derives the schemas of stored data and JSON output from the source of the etcdtui that is imported.

Run as a script, it prints them.
Classes are described by their annotations. Dictionaries are followed from the call that writes them back to
their literals, through all branches. A value that cannot be followed is "any", and only its key is recorded.

A schema is the name of a basic type or class, an object of schemas, or one of ``["or", A, B]``,
``["enum", VALUE, ...]``, ``["list", ITEM]``, ``["tuple", A, B]`` and ``["map", KEY, VALUE]``.
A field that is not always written has the alternative "unset".
"""

import ast
import builtins
import dataclasses
import enum
import importlib
import inspect
import json
import re
import sys
import types
import typing
from annotationlib import Format, get_annotations
from collections import abc
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any

import msgspec

import etcdtui

ROOT = Path(etcdtui.__file__).parent
WRITERS = {"print_json": 0, "dumps": 0, "dump": 0, "write_json": 1, "Reply": 2}
"""The calls that write JSON, with the position of the value."""
FOREIGN = re.compile(r"^etcdtui\.(etcd|model)\.|\.(kube|new_host_files|completion|screens)\b")
"""Modules that write JSON only for other tools, for a cache or for the screen."""
UNTYPED = re.compile(r"\b(Any|object|dict|Mapping|Args|Payload|Check|Step)\b")
"""Annotations that do not list the keys of a value."""
RESULTS = {
    "len": int,
    "round": float,
    "any": bool,
    "all": bool,
    "join": str,
    "isoformat": str,
    "strftime": str,
}


@dataclasses.dataclass
class Const:
    """A known value. The other inferred values are an annotation, a dict of fields, and `Items`."""

    value: Any


@dataclasses.dataclass
class Items:
    alternatives: list


@cache
def sources():
    files = (file for file in sorted(ROOT.rglob("*.py")) if file.stem != "__main__")
    names = {".".join(file.relative_to(ROOT.parent).with_suffix("").parts): file for file in files}
    return {name.removesuffix(".__init__"): file.read_text() for name, file in names.items()}


@cache
def walk(node):
    """Return the nodes below a node, without the leaves that bind and call nothing."""
    leaves = ast.Name, ast.Constant, ast.Attribute, ast.expr_context
    return [own for own in ast.walk(node) if not isinstance(own, leaves)]


@cache
def nodes(module):
    return walk(ast.parse(sources()[module]))


@cache
class Names(dict):
    """The global names of a module, including lazy imports and imports for annotations."""

    def __init__(self, module):
        own = vars(importlib.import_module(module))
        loaded = {name: value for name, value in own.items() if not isinstance(value, types.LazyImportType)}
        super().__init__(vars(builtins) | loaded)

    def __missing__(self, name):
        for node in nodes(self["__name__"]):
            for alias in node.names if isinstance(node, ast.ImportFrom) else ():
                if (alias.asname or alias.name) == name:
                    return getattr(__import__(node.module, fromlist=[alias.name]), alias.name)
        return Any


def annotation(text, module):
    text = getattr(text, "__forward_arg__", text)
    for name in re.findall(r"\b(etcdtui[a-z_.]+)\.[A-Z]", str(text)):
        importlib.import_module(name)
    with suppress(TypeError, AttributeError):
        return eval(text, {}, Names(module)) if isinstance(text, str) else text
    return Any


def alternatives(kind):
    is_union = typing.get_origin(kind) in (types.UnionType, typing.Union)
    return list(typing.get_args(kind)) if is_union else [kind]


@cache
def fields_of(kind):
    names = getattr(
        kind, "__struct_fields__", getattr(kind, "_fields", ()) if issubclass(kind, tuple) else ()
    )
    names = [field.name for field in dataclasses.fields(kind)] if dataclasses.is_dataclass(kind) else names
    hints = {
        k: (v, base.__module__)
        for base in kind.__mro__[::-1]
        for k, v in get_annotations(base, format=Format.STRING).items()
    }
    kinds = [annotation(*hints[name]) for name in names]
    if hasattr(kind, "__struct_config__") and kind.__struct_config__.omit_defaults:
        pairs = zip(kinds, msgspec.structs.fields(kind), strict=True)
        kinds = [own if field.required else own | msgspec.UnsetType for own, field in pairs]
    return dict(zip(getattr(kind, "__struct_encode_fields__", names), kinds, strict=True))


def called(node):
    return getattr(node.func, "id", getattr(node.func, "attr", "")) if isinstance(node, ast.Call) else ""


@cache
def functions(pattern):
    """Return a scope for each function and constant of the modules whose source matches."""
    return [
        Scope(module, node, owner=Names(module)[top.name] if top is not node else Any)
        for module, text in sources().items()
        if re.search(pattern, text)
        for top in nodes(module)[0].body
        for node in (top.body if isinstance(top, ast.ClassDef) else [top])
    ]


def merged(values):
    """Return the fields that any of these alternatives has."""
    result = {}
    for value in values:
        if isinstance(value, Const) and isinstance(value.value, dict):
            value = {key: [Const(item)] for key, item in value.value.items()}
        elif isinstance(value, type):
            value = {name: alternatives(kind) for name, kind in fields_of(value).items()}
        for key, item in value.items() if isinstance(value, dict) else ():
            result[key] = result.get(key, []) + item
    return result


def either(dicts):
    """Like `merged`, but a field can be unset if any dict lacks it."""
    return {
        key: own + [msgspec.UnsetType for one in dicts if key not in one]
        for key, own in merged(dicts).items()
    }


def items_of(values):
    for value in values:
        if isinstance(value, Items):
            yield from value.alternatives
        elif isinstance(value, Const) and isinstance(value.value, tuple | list):
            yield from map(Const, value.value)
        else:
            yield from alternatives(next(iter(typing.get_args(value)), Any))


def words(values):
    return [str(v.value) for v in values if isinstance(v, Const) and isinstance(v.value, str)]


class Scope:
    """Infers the possible values of the expressions in one function, regardless of their order."""

    active: typing.ClassVar[set] = set()

    def __init__(self, module, function, bound=(), owner=Any):
        self.module, self.function, self.bound = module, function, {"self": [owner], **dict(bound)}

    def infer(self, node):
        if node in self.active:
            return []
        self.active.add(node)
        try:
            return list(self._infer(node))
        finally:
            self.active.remove(node)

    def each(self, *expressions):
        return [value for node in expressions for value in self.infer(node)]

    def _infer(self, node):
        match node:
            case ast.Constant(value):
                yield Const(value)
            case ast.JoinedStr():
                yield str
            case ast.Compare() | ast.UnaryOp(ast.Not()):
                yield bool
            case ast.IfExp(_, first, second):
                values = self.each(first, second)
                yield from (
                    [either(values)] if all(isinstance(own, dict) for own in values) and values else values
                )
            case ast.BoolOp(ast.Or(), [*first, last]):
                yield from (value for value in self.each(*first) if value is not types.NoneType)
                yield from self.infer(last)
            case ast.BinOp(first, ast.BitOr(), second):
                yield merged(self.infer(first)) | merged(self.infer(second))
            case ast.Dict(keys, values):
                result = {}
                for key, value in zip(keys, map(self.infer, values), strict=True):
                    result |= dict.fromkeys(words(self.infer(key)) or ["*"], value) if key else merged(value)
                yield result
            case ast.DictComp(ast.Name() as key, ast.Call(ast.Name("getattr"), [owner, _])):
                yield {name: self.infer(ast.Attribute(owner, name)) for name in words(self.infer(key))}
            case ast.DictComp(key, value):
                yield dict.fromkeys(words(self.infer(key)) or ["*"], self.infer(value))
            case ast.List(items) | ast.Tuple(items):
                yield Items(self.each(*items))
            case ast.ListComp(item) | ast.GeneratorExp(item):
                yield Items(self.infer(item))
            case ast.Starred(value):
                yield from items_of(self.infer(value))
            case ast.Name(name):
                yield from self._name(name)
            case ast.Attribute(value, name):
                for owner in self.infer(value):
                    yield from self._attribute(owner, name)
            case ast.Call():
                yield from self._call(node)
            case _:
                yield Any

    def _name(self, name):
        found = []
        for node in walk(self.function):
            match node:
                case ast.arg(own, hint) if own == name:
                    found.append(self._parameter(name, ast.unparse(hint) if hint else "object"))
                case ast.Call(ast.Name("isinstance"), [ast.Name(own), kind]) if own == name == "provider":
                    found.append([getattr(value, "value", Any) for value in self.infer(kind)])
                case ast.Assign([ast.Tuple(targets)], ast.Tuple(values)):
                    pairs = zip(targets, values, strict=False)
                    found += [self.infer(value) for own, value in pairs if getattr(own, "id", "") == name]
                case ast.Assign([ast.Subscript(ast.Name(own), key)], value) if own == name:
                    (added,) = self.infer(ast.Dict([key], [value]))
                    is_certain = node in self.function.body or any(
                        added.keys() <= merged(own).keys() for own in found
                    )
                    found.append([added if is_certain else either([added, {}])])
                case ast.Call(ast.Attribute(ast.Name(own), "append"), [value]) if own == name:
                    found.append([Items(self.infer(value))])
                case ast.For(target, value) | ast.comprehension(target, value):
                    found += self._assigned(name, target, ast.Starred(value))
                case ast.Assign([target], value) | ast.NamedExpr(target, value):
                    found += self._assigned(name, target, value)
                case ast.AnnAssign(target, _, value) | ast.AugAssign(target, _, value):
                    found += self._assigned(name, target, value)
        return [value for values in found for value in values] if found else [Const(Names(self.module)[name])]

    def _assigned(self, name, target, value):
        if getattr(target, "id", "") == name:
            yield self.infer(value)
        for at, part in enumerate(getattr(target, "elts", ())):
            for whole in self.infer(value) if getattr(part, "id", "") == name else ():
                parts = list(fields_of(whole).values()) if isinstance(whole, type) else typing.get_args(whole)
                yield alternatives(parts[at] if at < len(parts) else Any)

    def _parameter(self, name, hint):
        declared = alternatives(annotation(hint, self.module))
        if any(fields_of(arg) for arg in typing.get_args(declared[0]) if isinstance(arg, type)):
            return declared
        if name in self.bound and (UNTYPED.search(hint) or words(self.bound[name])):
            return self.bound[name]
        values, own = [], getattr(self.function, "name", "")
        if own and (UNTYPED.search(hint) or name in ("verb", "check")) and own not in WRITERS:
            for scope in functions(rf"\b{own}\("):
                for call in (node for node in walk(scope.function) if called(node) == own):
                    if any(
                        getattr(getattr(f, "value", 0), "__module__", "") == self.module
                        for f in scope.infer(call.func)
                    ):
                        values += scope.each(*filter(None, [_arguments(self.function, call).get(name)]))
        return values or declared

    def _attribute(self, owner, name):
        if isinstance(owner, Const):
            return [Const(getattr(owner.value, name, Any))]
        if owner is types.NoneType:
            return []
        if name in (fields := merged([owner])):
            return fields[name]
        if isinstance(owner, enum.EnumType) and name == "value":
            return [owner]
        if isinstance(owner, type) and owner.__module__ in sources() and not hasattr(owner, name):
            hints = re.findall(rf"self\.{name}: (.+) = ", sources()[owner.__module__])
            return alternatives(annotation(hints[0], owner.__module__)) if hints else [Any]
        member = getattr(owner, name, Any) if isinstance(owner, type) else Any
        return (
            self._result(member.fget, ast.Call(None, [], []))
            if isinstance(member, property)
            else [Const(member)]
        )

    def _call(self, call):
        match called(call), call.args:
            case "asdict", [value]:
                yield merged(self.infer(value))
            case "items", []:
                yield from (list[tuple[typing.get_args(kind)]] for kind in self.infer(call.func.value))
            case "_asdict", []:
                yield merged(self.infer(call.func.value))
            case "dict", [ast.Call(ast.Name("zip"), [keys, _])]:
                yield {key: [Any] for key in words(items_of(self.infer(keys)))}
            case "dict" | "replace" | "_ids_as_text", [value, *_]:
                yield from self.infer(value)
            case "list" | "tuple" | "sorted", [value]:
                yield Items(list(items_of(self.infer(value))))
            case "map", [function, value]:
                yield Items(self.infer(ast.Call(function, [ast.Starred(value)], [])))
            case "Step" | "Check", _:
                given = dict(zip(("name", "args"), call.args, strict=False))
                given |= {"name" if word.arg == "verb" else word.arg: word.value for word in call.keywords}
                yield {key: self.infer(given[key]) if key in given else [] for key in ("name", "args")}
            case name, _ if name in RESULTS:
                yield RESULTS[name]
            case _:
                for function in self.infer(call.func):
                    if typing.get_origin(function) is abc.Callable:
                        yield from alternatives(typing.get_args(function)[-1])
                    else:
                        yield from self._result(inspect.unwrap(getattr(function, "value", Any)), call)

    def _result(self, function, call):
        if isinstance(function, type):
            return [function]
        if not hasattr(function, "__code__") or (module := function.__module__) not in sources():
            return [Any]
        hint = get_annotations(function, format=Format.STRING).get("return", "object")
        if not UNTYPED.search(str(hint)):
            return alternatives(annotation(hint, module))
        named = (n for n in nodes(module) if isinstance(n, ast.FunctionDef | ast.Lambda))
        node = min(named, key=lambda node: abs(node.lineno - function.__code__.co_firstlineno))
        bound = {name: self.infer(value) for name, value in _arguments(node, call).items()}
        return Scope(module, node, bound, Names(module)[function.__qualname__.split(".")[0]]).returned() or [
            Any
        ]

    def returned(self):
        if isinstance(self.function, ast.Lambda):
            return self.infer(self.function.body)
        return self.each(*(node.value for node in walk(self.function) if isinstance(node, ast.Return)))


def _arguments(function, call):
    """Return the expression that a call passes for each parameter."""
    names = [
        arg.arg for arg in function.args.args + function.args.kwonlyargs if arg.arg not in ("self", "cls")
    ]
    given = dict(zip(names, call.args, strict=False)) | {word.arg: word.value for word in call.keywords}
    if function.args.kwarg:
        more = [name for name in given if name not in names]
        keys = [name and ast.Constant(name) for name in more]
        given[function.args.kwarg.arg] = ast.Dict(keys, [given[name] for name in more])
    return given


class Classes(dict):
    """The schemas of all classes that `describe` has met, by name."""

    def __init__(self):
        self.names = {}

    def describe(self, values):
        values = [own for value in values for own in alternatives(value)]
        dicts = [value for value in values if isinstance(value, dict)]
        lists = [value for value in values if isinstance(value, Items)]
        schemas = [self._one(value) for value in values if not isinstance(value, dict | Items)]
        schemas += [{key: self.describe(item) for key, item in merged(dicts).items()}] if dicts else []
        schemas += [["list", self.describe(items_of(lists))]] if lists else []
        unique = list({repr(schema): schema for schema in schemas}.values()) or ["any"]
        return unique[0] if len(unique) == 1 else ["or", *unique]

    def _one(self, kind):
        if isinstance(kind, Const):
            kind = type(kind.value)
        if kind is msgspec.UnsetType:
            return "unset"
        origin, args = typing.get_origin(kind) or kind, typing.get_args(kind)
        if origin is typing.Literal or isinstance(kind, enum.EnumType):
            values = args or [member.value for member in kind]
            return ["enum", *values]
        if kind in (str, int, float, bool, bytes, types.NoneType):
            return kind.__name__.replace("NoneType", "null")
        if not isinstance(origin, type):
            return "any"
        if args and issubclass(origin, abc.Iterable):
            is_fixed = origin is tuple and ... not in args
            word = "map" if issubclass(origin, abc.Mapping) else "tuple" if is_fixed else "list"
            return [word, *(self.describe([arg]) for arg in args if arg is not ...)]
        if not fields_of(origin):
            return "any"
        if origin not in self.names:
            name = self.names[origin] = origin.__name__ + "'" * sum(
                k.__name__ == origin.__name__ for k in self.names
            )
            fields = self.describe([merged([origin])])
            self[name] = ["tuple", *fields.values()] if issubclass(origin, tuple) else fields
        return self.names[origin]


def documents():
    """Yield the place and the values of each JSON document that is printed, stored or sent as an alert."""
    for scope in functions(rf"(?:{'|'.join(WRITERS)}|def to_json|def payload_of)\("):
        if FOREIGN.search(scope.module):
            continue
        place = f"{scope.module.removeprefix('etcdtui.')}.{getattr(scope.function, 'name', '')}"
        if place.endswith(".to_json"):
            yield place, scope.returned()
        for node in walk(scope.function):
            if called(node) in WRITERS:
                yield place, scope.each(*node.args[WRITERS[called(node)] :][:1])
            elif (
                isinstance(node, ast.Dict)
                and scope.module.endswith((".alerts", ".alert_targets", ".payload"))
                and len(node.keys) > 4
            ):
                yield place, scope.infer(node)


def arguments():
    """Yield each step and check with the struct of its arguments."""
    for module in (name for name in sources() if name.startswith("etcdtui.ops.")):
        importlib.import_module(module)
    base = sys.modules["etcdtui.ops.arguments.base"]
    yield from ((f"step {name}", [kind]) for name, kind in base.VERBS.items())
    yield from ((f"check {name}", [kind]) for name, kinds in base.CHECKS.items() for kind in kinds)


def history():
    """Return the classes of the history's records, by table."""
    for module in (name for name, text in sources().items() if "INTO snapshots" in text):
        names = Names(module)
        return {"snapshots": names["ClusterState"], "events": names["Event"]}
    return {}


def derive():
    classes, outputs = Classes(), {}
    tables = {table: classes.describe([kind]) for table, kind in history().items()}
    uses = merged({name: [merged(values)]} for name, values in arguments())
    for place, values in documents():
        earlier = [schema for name, schema in outputs.items() if name.rstrip("'") == place]
        if "{" in repr(schema := classes.describe(values)) and schema not in earlier:
            outputs[place + "'" * len(earlier)] = schema
    steps = {name: classes.describe([either(uses[name])]) for name in sorted(uses)}
    return {"history": tables, "arguments": steps, "documents": outputs, "classes": classes}


if __name__ == "__main__":
    for section, schemas in derive().items():
        for name, schema in schemas.items():
            print(json.dumps([section, name, schema], separators=(",", ":")))
