"""The bootstrap wizard's draft: the entered values, their validation, and the resulting profile."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from pathlib import Path
from typing import Any, NamedTuple, cast

from etcdtui.config import parse
from etcdtui.config.bootstrap import nested, section_of
from etcdtui.config.profiles import NAME, NAME_HAS, Profile, endpoints
from etcdtui.config.remote import KubeProfile, SshProfile
from etcdtui.config.writer import as_yaml
from etcdtui.config.yaml_tree import Tree, compose
from etcdtui.debug_log import suppress
from etcdtui.model.bootstrap import plan as bootstrap
from etcdtui.model.bootstrap.fields import About, SettingKind, filled, settings_of
from etcdtui.model.bootstrap.plan import (
    BinarySource,
    Bootstrap,
    HostsBootstrap,
    KubeBootstrap,
    MemberPlan,
    Problem,
    Tls,
    bare_host,
)
from etcdtui.model.text import sanitize


class Platform(StrEnum):
    """The platform that a new cluster runs on."""

    HOSTS = "hosts"
    KUBE = "kubernetes"


HOSTS, KUBE = Platform
WHERE, PLAN, HOW = "where", "plan", "how"
"""Pages of the wizard."""


def _field(key: str, label: str, text: str, location: str = "", default: Any = "", **more: Any) -> About:
    """Define a wizard field for a profile key outside the `bootstrap` section."""
    more = {"kind": SettingKind.TEXT, "page": HOW if "needs" in more else WHERE, **more}
    return About(label, text, key=key, location=location, default=default, **more)


_PROVIDED = ("tls", Tls.PROVIDED)
_PROFILE = (
    _field("jump", "Jump hosts", "[user@]host[:port],...; default: from ~/.ssh/config", HOSTS, (),
           kind=SettingKind.NAMES),
    _field("user", "SSH user", "default: from ~/.ssh/config", HOSTS),
    _field("identity_file", "SSH private key", "path; default: SSH agent and standard key files", HOSTS,
           kind=SettingKind.FILE),
    _field("context", "Context", "kubeconfig context; default: the current one", KUBE),
    _field("namespace", "Namespace", "existing namespace; default: from the context", KUBE),
    _field("statefulset", "StatefulSet", "also the name prefix of all other objects", KUBE, "etcd"),
    _field(
        "kubeconfig", "kubeconfig", "path; default: $KUBECONFIG or ~/.kube/config", KUBE,
        kind=SettingKind.FILE,
    ),
    _field("helper_image", "Helper image", "such as busybox; for restores, if etcd's image has no shell",
           KUBE, page=PLAN),
    _field("tls.cert", "Client certificate", "local PEM file, used by etcdtui", HOSTS, kind=SettingKind.FILE,
           needs=_PROVIDED),
    _field("tls.key", "Client key", "local PEM file", HOSTS, kind=SettingKind.FILE, needs=_PROVIDED),
    _field("tls_secret", "Client Secret", "used by etcdtui: ca.crt, tls.crt and tls.key", KUBE,
           needs=_PROVIDED),
)  # fmt: skip


def _by_source(about: About) -> list[About]:
    """Expand the release location into one field per source, as in the file. Other settings are unchanged."""
    if about.key != "release.where":
        return [about]
    kinds = {
        source: SettingKind.FILE if source is BinarySource.TARBALL else SettingKind.TEXT
        for source in BinarySource
    }
    needs = "release.source"
    return [replace(about, key=f"release.{s}", needs=(needs, s), kind=kind) for s, kind in kinds.items()]


def _all_fields() -> tuple[About, ...]:
    """Return the fields in wizard order. A dependent field follows the choice that it depends on."""
    fields = [
        _field("name", "Cluster name", "also the profile name, as in `etcdtui launch NAME`", default="etcd"),
        _field("kind", "Location", "hosts over SSH, or Kubernetes", default=HOSTS, kind=SettingKind.CHOICE),
    ]
    common = {about.key for about, _ in settings_of(Bootstrap())}
    for location, plan in ((HOSTS, HostsBootstrap()), (KUBE, KubeBootstrap()), ("", Bootstrap())):
        for about, _ in settings_of(plan):
            if about.label and (not location or about.key not in common):
                page = PLAN if location == KUBE and not about.needs else HOW
                fields += [replace(item, page=page, location=location) for item in _by_source(about)]
    fields += _PROFILE
    # The version's default comes from the tarball's name, so it is asked afterwards.
    fields.sort(key=lambda about: about.key in ("release.version", "release.sha256"))
    return tuple(
        one
        for item in fields
        if not item.needs
        for one in (item, *(other for other in fields if other.needs[:1] == (item.key,)))
    )


FIELDS = _all_fields()
COLUMNS = {about.key: about for about, _ in settings_of(MemberPlan())}
"""Columns of the member table."""


class SavedProfile(NamedTuple):
    """The saved profile from which the wizard was opened."""

    name: str
    kind: Platform
    file: Path
    keys: Mapping[str, Any]
    """Its keys for which the wizard has no field, such as `known_hosts`."""


@dataclass
class Draft:
    """The values entered in the wizard so far. An empty value means the default."""

    values: dict[str, str] = field(default_factory=dict)
    """Entered text by `FIELDS` key."""
    rows: list[dict[str, str]] = field(default_factory=lambda: [{}, {}, {}])
    """Rows of the member table, each keyed by `COLUMNS`."""
    origin: SavedProfile | None = None

    @property
    def kind(self) -> Platform:
        return KUBE if self.values.get("kind") == KUBE else HOSTS

    @property
    def name(self) -> str:
        return self.text("name")

    @property
    def extends_profile(self) -> bool:
        """Whether saving adds the bootstrap to the profile of `origin`, instead of creating a profile."""
        return self.origin is not None and (self.origin.name, self.origin.kind) == (self.name, self.kind)

    def copy(self) -> Draft:
        return Draft(dict(self.values), [dict(row) for row in self.rows], self.origin)

    def field(self, key: str) -> About:
        return next(about for about in FIELDS if about.key == key and about.location in ("", self.kind))

    def text(self, key: str) -> str:
        """Return the value of a field, or its default."""
        return self.values.get(key, "").strip() or self.proposal(self.field(key))

    def proposal(self, about: About) -> str:
        """Return the value that an empty field stands for."""
        if about.key != "release.version" or self.kind != HOSTS:
            return about.proposal

        source = self.text("release.source")
        has_tarball = source in (BinarySource.TARBALL, BinarySource.URL, BinarySource.HOST_URL)
        return bootstrap.version_in_name(self.text(f"release.{source}")) if has_tarball else ""

    def shows(self, about: About) -> bool:
        """Return whether a field is relevant with the current values."""
        needed, *values = about.needs or ("", "")
        return about.location in ("", self.kind) and (not needed or self.text(needed) in values)

    def cell(self, row: int, column: str) -> str:
        """Return the value of a cell of the member table, or its default."""
        return self.rows[row].get(column, "").strip() or self.default(row, column)

    def default(self, row: int, column: str) -> str:
        if column in ("name", "address"):
            return bare_host(self.rows[row].get("host", "").strip())
        return str(COLUMNS[column].default)

    # -- the plan and the profile -------------------------------------------------------------------

    def plan(self) -> Bootstrap:
        """Return the bootstrap plan. Invalid values are replaced by their defaults."""
        if self.kind == KUBE:
            return filled(KubeBootstrap, self._value)
        members = tuple(self._member(row) for row in range(len(self.rows)))
        return replace(filled(HostsBootstrap, self._value), members=members)

    def mapping(self) -> dict[str, Any]:
        """Return the profile as a config mapping, omitting most default values."""
        plan = self.plan()
        profile_keys = {about.key: self._value(about) for about in _PROFILE if self.shows(about)}
        if isinstance(plan, HostsBootstrap):
            start = {"kind": "ssh", "hosts": [member.host for member in plan.members]}
            profile_keys |= {"tls.ca": plan.provided.ca, "etcd_user": "root" if plan.auth else ""}
        else:
            start = {"kind": "kube"}
            profile_keys["user"] = "root" if plan.auth else ""

        kept = self.origin.keys if self.origin is not None and self.origin.kind is self.kind else {}
        return {**start, **kept, **nested(without_empty(profile_keys)), "bootstrap": section_of(plan)}

    def profile(self) -> Profile:
        """Return the profile, which may still be incomplete. Raises ConfigError."""
        settings = {key: value for key, value in self.mapping().items() if key != "bootstrap"}
        # Paths are relative to the file that they come from.
        file = str(self.origin.file) if self.origin is not None else "draft"
        root = compose(file, as_yaml(settings))
        assert root is not None  # noqa: S101  # the mapping always contains `kind`
        base: Any = parse.profile("draft", Tree(file, root))
        return cast(Profile, replace(base, name=self.name, bootstrap=self.plan()))

    def _value(self, about: About) -> Any:
        """Return the value of a setting, or its default if the value is invalid or the field is hidden."""
        if about.key == "release.where":
            about = self.field(f"release.{self._value(self.field('release.source'))}")
        with suppress(ValueError):
            if about.label and self.shows(self.field(about.key)):
                return parsed(self.field(about.key), self.text(about.key))
        return about.default

    def _member(self, row: int) -> MemberPlan:
        def value(about: About) -> Any:
            with suppress(ValueError):
                if typed := self.rows[row].get(about.key, "").strip():
                    return parsed(about, typed)
            return self.default(row, "name") if about.key == "name" else about.default

        return filled(MemberPlan, value)

    # -- problems ----------------------------------------------------------------------------------

    def problems(self) -> tuple[Problem, ...]:
        """Return errors, followed by recommendations. `Problem.where` names a field or a table cell."""
        collected = [*self._invalid()]
        places = {problem.where for problem in collected}
        collected += [problem for problem in bootstrap.problems(self.plan()) if problem.where not in places]
        collected += [replace(p, text=f"{p.text}: choose generated") for p in bootstrap.exposure(self.plan())]
        if self._cannot_restore():
            text = "needed for a restore, because the default image has no shell"
            collected.append(Problem("helper_image", text, hard=False))

        # Report only one error for a row that is still empty.
        empty = tuple(f"members[{n}]." for n in range(len(self.rows)) if not self.cell(n, "host"))
        shown = [p for p in collected if not p.where.startswith(empty) or p.where.endswith(".host")]
        return tuple(sorted(dict.fromkeys(shown), key=lambda problem: not problem.hard))

    def _cannot_restore(self) -> bool:
        """Return whether the pods are known to lack a shell. Another image may have one."""
        if self.kind != KUBE or self.text("helper_image"):
            return False
        return self.text("image") == self.field("image").proposal

    def _invalid(self) -> Iterator[Problem]:
        """Yield a problem for each unparsable value and each missing file."""
        if not re.fullmatch(NAME, self.name):
            yield Problem("name", f"expected {NAME_HAS}")
        for about, typed, where in self._typed():
            try:
                value = parsed(about, typed)
            except ValueError as error:
                yield Problem(where, sanitize(str(error)))
                continue
            if about.kind is SettingKind.FILE and value:
                names = [self.cell(row, "name") for row in range(len(self.rows))]
                for path in dict.fromkeys(value.replace("{name}", name) for name in names):
                    if not Path(path).is_file():
                        yield Problem(where, f"file not found: {sanitize(path)}")
            if not value and where in ("tls.cert", "tls.key", "tls_secret"):
                yield Problem(where, "required: members verify client certificates")

    def _typed(self) -> Iterator[tuple[About, str, str]]:
        """Yield the definition, text and name of each relevant field and table cell."""
        for visible in FIELDS:
            if self.shows(visible):
                yield visible, self.text(visible.key), visible.key
        if self.kind == HOSTS:
            for row in range(len(self.rows)):
                for column, about in COLUMNS.items():
                    yield about, self.cell(row, column), f"members[{row}].{column}"


def draft_of(profile: SshProfile | KubeProfile, saved: Mapping[str, Any] | None, file: Path) -> Draft:
    """Return a draft for the hosts or the namespace of a profile.

    Args:
        saved: the profile's keys in `file`; None if flags have defined it.
    """
    draft = Draft()
    if isinstance(profile, SshProfile):
        draft.rows = []
        for host in profile.hosts:
            settings = profile.host_settings.get(bare_host(host))
            draft.rows.append({"host": host, "address": settings.address if settings else ""})
        key_file = str(profile.identity_file or "")
        draft.values = {"jump": ",".join(profile.jump), "user": profile.user, "identity_file": key_file}
    else:
        draft.values = {
            "kind": KUBE,
            "context": profile.context,
            "namespace": profile.namespace,
            "statefulset": profile.statefulset,
            "kubeconfig": str(profile.kubeconfig or ""),
            "helper_image": profile.helper_image,
        }

    if saved is not None:
        in_wizard = {"kind", "hosts", *draft.values}
        others = {key: value for key, value in saved.items() if key not in in_wizard}
        draft.origin = SavedProfile(profile.name, draft.kind, file, others)
        draft.values["name"] = profile.name
    return draft


def parsed(about: About, typed: str) -> Any:
    """Parse entered text. Raises ValueError with a message that states the expected format."""
    if about.choices and typed not in about.choices:
        raise ValueError(f"expected one of {', '.join(about.choices)}")
    if about.kind is SettingKind.CHOICE:
        return type(about.default)(typed)
    if about.kind is SettingKind.BOOL:
        return typed == about.choices[True]
    if about.kind is SettingKind.INT:
        low, high = about.limits
        if not (typed.isdecimal() and len(typed) < 11 and low <= int(typed) <= high):
            raise ValueError(f"expected an integer from {low} to {high}")
        return int(typed)
    if about.kind is SettingKind.FILE:
        # Make the path absolute, because a relative path would be resolved against the config file's
        # directory.
        with suppress(RuntimeError):
            return str(Path(typed).expanduser().absolute()) if typed else ""
        return typed
    if about.kind is SettingKind.ENDPOINTS:
        return endpoints(typed) if typed else ()
    if about.kind is SettingKind.NAMES:
        names = tuple(word.strip() for word in typed.split(",") if word.strip())
        if names and about.default and len(names) != len(about.default):
            raise ValueError(f"expected {about.expected}")
        return names or about.default
    return "" if typed == about.nothing else about.clean(typed)


def without_empty(mapping: Mapping[str, Any]) -> dict[str, Any]:
    # Keep 0, although it compares equal to False.
    return {key: value for key, value in mapping.items() if value or (value == 0 and value is not False)}
