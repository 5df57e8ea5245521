"""Produces certificates when a step runs, so that no plan contains a private key, and verifies them."""

import contextlib
import json
import secrets
from dataclasses import asdict, dataclass, field
from functools import partial
from pathlib import Path

from msgspec import UNSET

from etcdtui import paths
from etcdtui.errors import NodeError, UsageError, os_errors
from etcdtui.model.formats import newer
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.certs.inventory import HERE, File, store_directory
from etcdtui.ops.arguments.certs import NewFiles, NewLeaf, RecordRound, ReplaceLocalFiles
from etcdtui.ops.engine.executors import Context
from etcdtui.ops.engine.verifications import CheckResult
from etcdtui.ops.shared import written_files
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import control_planes, settings_of
from etcdtui.providers.certs.client import clean_pem
from etcdtui.providers.certs.issue import Pair, make_ca, reissue, sign_with, utc_now
from etcdtui.providers.certs.parse import describe, load, pem, public_key_of, public_pem, trust_anchor
from etcdtui.providers.local.reconfigure import LocalFiles
from etcdtui.providers.settings.node_files import HasNodeFiles

HANDSHAKE_TIMEOUT = 5.0
"""Long enough for a slow jump host, because a timeout skips a port's check or rolls a node back."""


class _ThisMachine(LocalFiles):
    directory = Path("/")


def files_of(provider: Provider, node: str) -> HasNodeFiles:
    """Return the access to the files of a node, or of this machine."""
    return _ThisMachine() if node == HERE else settings_of(provider)


def _read(provider: Provider, node: str, path: str) -> bytes:
    content = files_of(provider, node).read_file(node or "this machine", path)
    if content is None:
        raise NodeError(f"{File(node, path)} does not exist")
    return clean_pem(content)


def new_files(node: str, args: NewFiles, context: Context) -> dict[str, bytes]:
    """Return the new contents by path."""
    if args.kubeadm:
        return _renew_with_kubeadm(node, args, context)
    if args.leaves:
        return _new_leaves(node, args, context)
    return _new_bundles(node, args, context)


# -- leaves ------------------------------------------------------------------------------------


def _new_leaves(node: str, args: NewFiles, context: Context) -> dict[str, bytes]:
    provider = context.provider
    files = dict[str, bytes]()
    for leaf in args.leaves:
        if leaf.original is not None:
            files |= {path: _read(provider, leaf.original, path) for path in (leaf.cert, leaf.key)}
            continue

        _require_reviewed(provider, node, leaf)
        pair = _supplied(provider, leaf, *leaf.source) if leaf.source else _issued(provider, node, leaf, args)
        files[leaf.cert] = pair.cert
        if leaf.key:
            is_one_file = leaf.key == leaf.cert
            files[leaf.key] = pair.cert + pair.key if is_one_file else pair.key
    return files


def _require_reviewed(provider: Provider, node: str, leaf: NewLeaf) -> None:
    """Raise NodeError if a supplied certificate would replace one that was installed after the review."""
    current = load(_read(provider, node, leaf.cert)) if leaf.replaces else []
    if current and describe(current[0]).fingerprint not in (leaf.replaces, leaf.fingerprint):
        text = f"{File(node, leaf.cert)} has been replaced since the review"
        raise NodeError(text, "make a new plan", final=True)


def _issued(provider: Provider, node: str, leaf: NewLeaf, args: NewFiles) -> Pair:
    old = load(_read(provider, node, leaf.cert))
    ca = load(leaf.ca.encode())[0]
    key = File(*leaf.ca_key)
    if not old:
        raise NodeError(f"{File(node, leaf.cert)} is not a certificate")
    if leaf.same_ca and trust_anchor(old[:1], [ca]) is None:
        raise NodeError(
            f"{File(node, leaf.cert)} has another CA than at the review", "make a new plan", final=True
        )

    if key.node == HERE:
        sign = partial(sign_with, _read(provider, HERE, key.path))
    else:
        sign = partial(settings_of(provider).sign_with, key.node, key.path)

    days = args.days if leaf.days is None else leaf.days
    pair = reissue(old[0], ca, sign, days=days, names=leaf.names, usages=leaf.usages, keep_key=not leaf.key)
    intermediates = old[1:] if old[0].issuer == ca.subject else []
    return Pair(pair.cert + pem(*intermediates), pair.key)


def _supplied(provider: Provider, leaf: NewLeaf, cert: str, key: str) -> Pair:
    chain = load(_read(provider, HERE, cert))
    content = _read(provider, HERE, key)

    is_same = bool(chain) and describe(chain[0]).fingerprint == leaf.fingerprint
    if not is_same or public_key_of(content).pem != public_pem(chain[0]):
        raise NodeError(
            f"{sanitize(cert, 300)} or its key has changed since the review", "make a new plan", final=True
        )
    return Pair(pem(*chain), content)


def _renew_with_kubeadm(node: str, args: NewFiles, context: Context) -> dict[str, bytes]:
    """Let kubeadm replace the files, after a backup."""
    provider = context.provider
    control_planes(provider).kubeadm(node).renew(args.kubeadm, args.paths, args.backup)

    renewed = {path: settings_of(provider).read_file(node, path) or b"" for path in args.paths}
    written_files.remember(provider, args.backup, renewed)
    provider.observer.renew_credentials()
    return {}


def are_kubeadm_files_valid(node: str, args: NewFiles, context: Context) -> CheckResult:
    """Check that the renewed certificates have not expired, as with a wrong clock."""
    pki = control_planes(context.provider).kubeadm(node).read()
    files = [file for file in pki.files.values() if file.path in args.paths] if pki else []
    until = min((leaf.not_valid_after_utc for file in files for leaf in load(file.pem)), default=utc_now())
    return CheckResult(until > utc_now(), f"{len(files)} new certificates on {node} last until {until:%F}")


def handshake(provider: Provider, url: str) -> bytes:
    """Return the certificate that a new connection gets. Empty if the connection does not expose it."""
    with contextlib.closing(provider.dial(url)) as reader:
        return reader.certificate(HANDSHAKE_TIMEOUT)


def is_served(_node: str, args: NewFiles, context: Context) -> CheckResult:
    """Check that each port presents the certificate in its file."""
    provider = context.provider
    waiting = [
        (node, url)
        for node, url, path in args.ports
        if load(handshake(provider, url)) != load(_read(provider, node, path))[:1]
    ]

    if not waiting:
        urls = " and ".join(sanitize(url) for _, url, _ in args.ports)
        return CheckResult(done=True, text=f"a new handshake gets the new certificate at {urls}")

    planner_for(provider).deliver_files(dict(waiting))
    return CheckResult(done=False, text=f"{sanitize(waiting[0][1])} still presents the old certificate")


def change_here(args: ReplaceLocalFiles, context: Context) -> str:
    """Replace files on this machine, or restore them, and reload the credentials."""
    here = files_of(context.provider, HERE)
    name = "this machine"
    if args.args is UNSET:
        result = here.restore_files(name, args.paths, args.backup)
    else:
        files = new_files(HERE, args.args, context)
        written_files.remember(context.provider, args.backup, files)
        result = f"this profile uses the new files; {here.replace_files(name, files, args.backup)}"

    context.provider.observer.renew_credentials()
    return result


# -- the CA ------------------------------------------------------------------------------------


@dataclass(slots=True)
class Rotation:
    """The progress of a CA rotation, stored on this machine between its rounds. It has no private keys."""

    rounds: int = 0
    """The number of completed rounds."""
    cas: dict[str, str] = field(default_factory=dict)
    """The new CA certificate for each old one, both in PEM format."""
    needs_restart: bool = False
    """Whether round 1 could not restart the members, so that they have not read the new CA yet."""
    has_restarted_neighbors: bool = False
    """Whether round 1 is known to have restarted the other clusters that share the CA files."""

    @classmethod
    def load(cls, provider: Provider) -> Rotation:
        """Raises UsageError if the file is damaged or has a newer format."""
        file = store_directory(provider) / "rotation.json"
        try:
            record = json.loads(file.read_bytes())
            if reason := newer(record):
                raise UsageError(f"{file}: {reason}", "upgrade etcdtui")
            record.pop("format", None)
            rotation = cls(**record)
            if rotation._is_intact():
                return rotation
        except FileNotFoundError:
            return cls()
        except OSError, ValueError, TypeError, AttributeError:
            pass
        raise UsageError(f"{file} is damaged or unreadable", "delete it to start the rotation again")

    def _is_intact(self) -> bool:
        if self.rounds not in (0, 1, 2):
            return False
        return all(load(old.encode()) and load(new.encode()) for old, new in self.cas.items())

    def save(self, provider: Provider) -> None:
        """Store the progress, and the CA bundle for clients. Raises NodeError."""
        directory = store_directory(provider)
        with os_errors(NodeError, directory):
            directory.mkdir(parents=True, exist_ok=True, mode=0o700)

            bundle = list(self.cas.values())
            if self.rounds < 3:
                paths.replace_file(directory / "rotation.json", json.dumps({"format": 1, **asdict(self)}))
                bundle += self.cas.keys()
            paths.replace_file(bundle_file(provider), "".join(bundle))

            if self.rounds == 3:
                (directory / "rotation.json").unlink(missing_ok=True)


def bundle_file(provider: Provider) -> Path:
    """Return the file with the CA certificates that clients need during a rotation."""
    return store_directory(provider) / "bundle.pem"


def _new_bundles(node: str, args: NewFiles, context: Context) -> dict[str, bytes]:
    """Return CA files that have the new CAs."""
    provider = context.provider
    rotation = Rotation.load(context.provider)
    if args.keys:
        # Forget an abandoned rotation of other CAs.
        rotation = Rotation(cas={old: new for old, new in rotation.cas.items() if old in args.old})

    files = {}
    for old, path in args.keys:
        # If this step is repeated, its CA may be in place already.
        key = files_of(provider, node).read_file(node, path) or b""
        if old in rotation.cas and _is_key_of(key, rotation.cas[old]):
            continue

        now = utc_now()
        until = load(old.encode())[0].not_valid_after_utc
        ca = make_ca(f"{provider.name[:32]} etcd CA {now:%Y-%m-%d} {secrets.token_hex(2)}", now, until)
        rotation.cas[old] = ca.cert.decode()
        files[path] = ca.key
        rotation.save(provider)

    files |= {path: _read(provider, source, path) for source, path in args.copies}

    successors = {load(old.encode())[0]: load(new.encode())[0] for old, new in rotation.cas.items()}
    if not successors:
        raise NodeError(
            f"{store_directory(provider)}: the state of the rotation is gone", "make a new plan", final=True
        )

    for path in args.bundles:
        present = load(_read(provider, node, path))
        # The new CA comes first, because openssl and kubeadm sign with the first certificate in a file.
        new = [successor for ca, successor in successors.items() if ca in present or successor in present]
        others = [ca for ca in present if ca not in new]
        if args.drop:
            others = [ca for ca in others if ca not in successors]
        files[path] = pem(*new, *others)
    return files


def _is_key_of(private_key: bytes, ca: str) -> bool:
    return public_key_of(private_key).pem == public_pem(load(ca.encode())[0])


def record_round(args: RecordRound, context: Context) -> str:
    rotation = Rotation.load(context.provider)
    # The state is missing only if the last step is being repeated.
    if rotation.cas:
        rotation.rounds = args.round
        rotation.needs_restart = args.needs_restart
        rotation.has_restarted_neighbors = args.has_restarted_neighbors
        rotation.save(context.provider)
    return args.message
