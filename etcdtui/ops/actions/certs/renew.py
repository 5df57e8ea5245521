"""Plans the renewal of leaf certificates. It needs neither a restart nor etcd's API."""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from cryptography import x509
from msgspec import structs

from etcdtui.debug_log import suppress
from etcdtui.errors import CannotPlan, EtcdtuiError, UsageError
from etcdtui.model.notes import Note, effect, task, warning
from etcdtui.model.observed.facts import Role, shared_problems
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.actions.certs.inventory import HERE, File, InputRefused, Inventory, Leaf
from etcdtui.ops.actions.certs.issuing import files_of, handshake
from etcdtui.ops.actions.certs.options import DaysOption, RenewOptions
from etcdtui.ops.actions.certs.supplied import supplied_files
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.certs import NewFiles, NewLeaf, Port, ReplaceLocalFiles
from etcdtui.ops.arguments.cluster import HasQuorum
from etcdtui.ops.arguments.settings import Restart
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.plan import Plan, Step, wait_step
from etcdtui.ops.shared.reconfigure import NodeChange, change_steps
from etcdtui.providers.certs.issue import general_names, renewed_until, utc_now
from etcdtui.providers.certs.parse import describe, is_named, load, pem, trust_anchor, trust_path
from etcdtui.providers.certs.rules import permits
from etcdtui.providers.settings.facts import tls_urls
from etcdtui.suggestions import Command, Option
from etcdtui.tasks import parallel

_CA_KEY_FILE = Option("ca_key", placeholder="FILE")
_FROM_DIR = Option("from", placeholder="DIR")
KUBESPRAY_CLIENTS = task(
    "if hosts without a member have ca.pem and node-*.pem, update them with kubespray's cluster.yml"
)
MAX_DAYS = 36_500
RECOVERY_WAIT = 90.0
"""Seconds until a cluster responds again."""
RENEW, RENEW_KUBEADM, ROTATE_CA = map(Command, ("certs renew", "certs renew-kubeadm", "certs rotate-ca"))
Sources = Mapping[File, NewLeaf]


@dataclass(frozen=True, slots=True)
class FileChange(NodeChange):
    """A change of certificate files."""

    producer: str = "certs.files"
    args: NewFiles = field(default_factory=NewFiles)


def plan_renewal(request: Request) -> Plan:
    """Plan to reissue the certificates, or to install those that the operator supplies."""
    options = RenewOptions.of(request)
    guards = tuple[CheckArgs, ...]()
    if options.from_ and (options.ca_key or options.days is not None):
        raise UsageError(
            f"{Option('from')} installs finished certificates",
            f"omit {Option('ca_key')} and {Option('days')}",
        )

    inventory = read_inventory(request)
    leaves = _selected(inventory, options.only)
    if options.from_:
        sources, guards, notes = supplied_files(request, inventory, leaves)
    else:
        sources = _issuers(inventory, leaves)
        notes = add_repairs(request, inventory, sources)
        keys = dict.fromkeys(str(File(*source.ca_key)) for source in sources.values())
        notes.append(
            effect(f"subjects and existing names and usages are kept; signed with {', '.join(keys)}")
        )

    changes = [
        _with_kubeadm(request, inventory, change) for change in leaf_changes(request, inventory, sources)
    ]
    steps, late_checks, unproven = verified_steps(request, inventory, changes)
    steps += late_checks
    steps += copy_steps(request, inventory, sources)

    renewed = [inventory.leaves[file] for file in sources]
    is_complete = all(leaf in renewed or _is_valid(leaf) for leaf in inventory.leaves.values())
    all_run = all(row.node and row.node.run_state.may_serve for row in inventory.rows.values())
    if not quorum_status(request.state).has_quorum and is_complete and all_run:
        steps.append(wait_step("wait until the cluster responds", HasQuorum(), RECOVERY_WAIT))
    steps[0] = replace(steps[0], guards=(*steps[0].guards, *guards))

    others = inventory.other_certificates(inventory.certificates(*inventory.member_cas), renewed)
    notes = [
        effect(
            "no member is restarted, and open connections stay open; the old files are kept as *.before-ID"
        ),
        *notes,
        *unproven,
        *_control_plane_notes(inventory),
        *_sharing_notes(inventory),
        *map(effect, others),
    ]
    if others:
        notes.append(
            effect("an installer such as Ansible or Helm may put its own copies back: renew those too")
        )

    count = plural(len(sources), "certificate")
    return make_plan(
        request, "certs-renew", f"renew {count}", tuple(steps), notes, (), closing=f"Renewed {count}"
    )


def _sharing_notes(inventory: Inventory) -> Iterator[Note]:
    layouts = inventory.layouts.values()
    if services := sorted({neighbor.service for layout in layouts for neighbor in layout.neighbors}):
        yield effect(f"{sanitize(', '.join(services))} uses these files too, and needs no restart either")
    if any(layout.replicated for layout in layouts):
        yield KUBESPRAY_CLIENTS


def copy_steps(request: Request, inventory: Inventory, originals: Container[File]) -> list[Step]:
    """Return the steps that update the copies on other nodes, which kubespray would otherwise put back."""
    by_node: dict[str, list[NewLeaf]] = {}
    for file, leaf in inventory.copies.items():
        if leaf.file in originals:
            copy = NewLeaf(file.path, leaf.key.path, original=leaf.file.node)
            by_node.setdefault(file.node, []).append(copy)

    changes = []
    for node, copies in by_node.items():
        title = f"update the copies of {plural(len(copies), 'certificate')} on {sanitize(node)}"
        paths = tuple(path for copy in copies for path in (copy.cert, copy.key))
        changes.append(FileChange(node, title, paths, args=NewFiles(leaves=tuple(copies))))
    return file_steps(request, changes)


def _control_plane_notes(inventory: Inventory) -> Iterator[Note]:
    facts = inventory.control_plane_certificates()
    problems = sorted(shared_problems(facts, utc_now().timestamp()), key=lambda problem: not problem.is_fatal)
    if problems:
        outcome = "stays broken" if problems[0].is_fatal else "will fail"
        yield warning(f"this renews only etcd's certificates, but {problems[0].message}")
        yield task(f"Kubernetes {outcome} unless you renew its certificates too", RENEW_KUBEADM)
    elif facts:
        yield effect(f"not renewed: Kubernetes' own certificates; see {RENEW_KUBEADM}")


def read_inventory(request: Request) -> Inventory:
    """Return the inventory. Raises UsageError if the members have no certificate files."""
    days = DaysOption.of(request).days
    if days is not None and not 1 <= days <= MAX_DAYS:
        raise UsageError(f"{Option('days', days)}: expected 1 to {MAX_DAYS}")

    inventory = Inventory(request)
    if all(leaf.is_client for leaf in inventory.leaves.values()):
        hint = "for --auto-tls, delete fixtures/ in the data directory and restart the member"
        raise UsageError(f"{sanitize(request.state.name)}: the members have no certificate files", hint)
    return inventory


def _selected(inventory: Inventory, only: str) -> list[Leaf]:
    if not only:
        return list(inventory.leaves.values())

    nodes = []
    for node, row in inventory.rows.items():
        if only == row.name or (row.node and row.node.is_named(only)):
            nodes.append(node)
    if not nodes:
        raise UsageError(f"node {sanitize(only)!r} not found", f"available: {', '.join(inventory.rows)}")
    return [leaf for leaf in inventory.leaves.values() if nodes[0] in dict(leaf.uses)]


def _is_valid(leaf: Leaf) -> bool:
    return bool(leaf.chain) and leaf.chain[0].not_valid_after_utc > utc_now()


def issued_by(leaf: Leaf, ca: x509.Certificate, key: File, *, same_ca: bool = False) -> NewLeaf:
    """Return the source of a certificate that a CA reissues."""
    return NewLeaf(leaf.file.path, leaf.key.path, ca=pem(ca).decode(), ca_key=key, same_ca=same_ca)


def _issuers(inventory: Inventory, leaves: Iterable[Leaf]) -> dict[File, NewLeaf]:
    """Find the CA key for each certificate. A client certificate of another CA is left out."""
    sources = {}
    given = inventory.given_key
    trusted = inventory.certificates(*inventory.member_cas, *inventory.client_cas)
    for leaf in leaves:
        if not leaf.chain:
            raise InputRefused(
                f"{leaf.file} is damaged, so its names are unknown",
                f"use {_FROM_DIR}",
            )

        ca = inventory.issuer_of(leaf)
        for link in (ca, trust_anchor(leaf.chain, trusted)):
            if link is not None and link.not_valid_after_utc <= utc_now():
                problem = f"the CA of {leaf.file} expired on {link.not_valid_after_utc:%Y-%m-%d}"
                raise CannotPlan(problem, "replace the CA", command=ROTATE_CA)

        key = inventory.key_of(ca, leaf.file.node) if ca else None
        if ca and key:
            sources[leaf.file] = issued_by(leaf, ca, key, same_ca=True)
        elif not leaf.is_client:
            issuer = f"{sanitize(describe(leaf.chain[0]).issuer, 120)}, which issued {leaf.file}"
            if ca is None:
                raise InputRefused(f"no file has the certificate of {issuer}", f"use {_FROM_DIR}")
            problem = f"{given} is not the key of {issuer}" if given else f"found no key of {issuer}"
            hint = f"give that key with {_CA_KEY_FILE}, or new certificates with {_FROM_DIR}"
            raise InputRefused(problem, f"{hint}; if the key is lost, replace the CA", command=ROTATE_CA)

    if given and all(File(*source.ca_key) != given for source in sources.values()):
        raise InputRefused(
            f"{given} is not the key of a CA that issued these certificates", f"omit {Option('ca_key')}"
        )
    return sources


def add_repairs(request: Request, inventory: Inventory, sources: Sources) -> list[Note]:
    """Add the missing names and usages to the sources, and return the notes for the review."""
    notes = []
    outliving = dict[str, list[File]]()
    trusted = inventory.certificates(*inventory.member_cas, *inventory.client_cas)
    for file, source in sources.items():
        leaf = inventory.leaves[file]
        ca = load(source.ca.encode())[0]
        issuers = trust_path([ca, *leaf.chain[1:]], trusted) or [ca]

        for problem in inventory.problems(leaf, leaf.chain, None):
            names = [problem.name] if problem.name else []
            # One name that a CA may not certify would invalidate the whole certificate.
            is_permitted = all(permits(link, name) for link in issuers for name in general_names(names))
            if inventory.may_repair(leaf, problem) and is_permitted:
                source.names += names
                if problem.usage:
                    source.usages += [problem.usage]
                delay = "; the gateway may need two minutes to reconnect" if problem.breaks_gateway else ""
                notes.append(effect(f"repairs {file}, which {problem.text}{delay}"))
            elif problem.usage:
                notes.append(warning(f"{file} keeps its usages, and still {problem.text}"))
            else:
                notes.append(warning(f"the current {file} {problem.text}; check it again afterwards"))

        until = renewed_until(leaf.chain[0], DaysOption.of(request).days or 0).timestamp()
        first_to_expire = min(issuers, key=lambda link: link.not_valid_after_utc)
        if text := describe(first_to_expire).outlived_by(until):
            outliving.setdefault(text, []).append(file)

    for text, files in outliving.items():
        subject = f"each of {len(files)} new certificates" if len(files) > 1 else f"the new {files[0]}"
        notes.append(warning(f"{subject} {text}; rotate the CA before then", ROTATE_CA))
    return notes


def leaf_changes(request: Request, inventory: Inventory, sources: Sources) -> list[FileChange]:
    """Return one change for each node, and last the one for this machine."""
    by_node: dict[str, list[NewLeaf]] = {}
    for file, source in sources.items():
        key = inventory.leaves[file].key
        # A new key would break the other certificates of the same key.
        keeps_key = source.ca and sum(other.key == key for other in inventory.leaves.values()) > 1
        by_node.setdefault(file.node, []).append(structs.replace(source, key="") if keeps_key else source)

    changes = []
    for node, leaves in sorted(by_node.items(), key=lambda item: item[0] == HERE):
        users = (user for leaf in leaves for user, _ in inventory.leaves[File(node, leaf.cert)].uses)
        owners = sanitize(", ".join(dict.fromkeys(users)), 200) or "this profile"
        title = f"replace the certificates of {owners}"
        paths = tuple(dict.fromkeys(path for leaf in leaves for path in (leaf.cert, leaf.key) if path))
        args = NewFiles(leaves=tuple(leaves), days=DaysOption.of(request).days or 0)
        changes.append(FileChange(node, title, paths, args=args))
    return changes


def _with_kubeadm(request: Request, inventory: Inventory, change: FileChange) -> FileChange:
    """Let kubeadm renew a node's certificates if it knows all of them and the CA key is on that node."""
    names = inventory.layouts[change.node].kubeadm if change.node else None
    if not names or change.args.days:
        return change

    leaves = change.args.leaves
    # kubeadm copies the names and usages of the old certificate.
    if any(leaf.names or leaf.usages for leaf in leaves):
        return change
    own_key = (change.node, "/etc/kubernetes/pki/etcd/ca.key")
    if any(leaf.ca_key != own_key or leaf.cert not in names for leaf in leaves):
        return change

    kubeadm = tuple(names[leaf.cert] for leaf in leaves)
    args = structs.replace(change.args, kubeadm=kubeadm, paths=change.paths, backup=request.plan_id)
    return replace(
        change, title=f"{change.title} with `kubeadm certs renew` for {', '.join(kubeadm)}", args=args
    )


def file_steps(request: Request, changes: Iterable[FileChange], tag: str = "") -> list[Step]:
    """Return steps that replace files without a restart, on nodes and on this machine."""
    steps: list[Step] = []
    for change in changes:
        if change.node != HERE:
            (step,) = change_steps(request, [change], Restart.NONE, tag=tag)
            steps.append(step if change.paths else replace(step, call="TLS handshake", undo=None))
            continue

        # etcdtui's own directory is created when it is needed.
        here = files_of(request.provider, HERE)
        here.check_files("this machine", [path for path in change.paths if here.read_file(HERE, path)])

        backup = request.plan_id + tag
        listed = sanitize(", ".join(change.paths), 1000)
        title = "restore the previous files here"
        undo = Step.of(ReplaceLocalFiles(change.paths, backup), title, f"restore {listed}", again=True)
        args = ReplaceLocalFiles(change.paths, backup, change.args)
        steps.append(Step.of(args, change.title, f"back up and replace {listed}", undo=undo, again=True))
    return steps


def verified_steps(
    request: Request, inventory: Inventory, changes: Sequence[FileChange]
) -> tuple[list[Step], list[Step], list[Note]]:
    """Return the steps with their handshakes, the handshakes that need a quorum first, and warnings."""
    ports: dict[Port, str] = {}
    for change in changes:
        for leaf in change.args.leaves:
            for node, role in inventory.leaves[File(change.node, leaf.cert)].uses:
                if role in (Role.SERVER, Role.PEER) and (urls := tls_urls(inventory.rows[node])[role]):
                    ports[node, urls[0], leaf.cert] = change.node

    def probe(port: Port) -> bytes | None:
        with suppress(EtcdtuiError):
            return handshake(request.provider, port[1])
        return None

    presented = dict(zip(ports, parallel("handshake", probe, ports, 8), strict=True))
    timeout = request.provider.timeouts.new_certificate

    verified = []
    for change in changes:
        node_ports = tuple(port for port, owner in ports.items() if owner == change.node and presented[port])
        args = structs.replace(change.args, ports=node_ports)
        verified.append(
            replace(change, verifier="certs.served" if node_ports else "", args=args, timeout=timeout)
        )

    warnings = []
    later = []
    for port in ports:
        if presented[port]:
            continue
        row = inventory.rows[port[0]]
        if presented[port] is None and not row.reading.answered and row.node and row.node.run_state.may_serve:
            # etcd 3.6 closes client connections until it has joined a quorum, which may need the others.
            later.append(port)
        else:
            warnings.append(
                warning(f"no handshake is possible with {sanitize(port[1])}, so it is not checked")
            )

    late_checks = []
    if later:
        title = f"check the certificates of {sanitize(', '.join(dict.fromkeys(port[0] for port in later)))}"
        wait = max(timeout, RECOVERY_WAIT)
        args = NewFiles(ports=tuple(later))
        late_checks.append(
            FileChange(later[0][0], title, producer="", verifier="certs.served", args=args, timeout=wait)
        )

    return file_steps(request, verified), file_steps(request, late_checks), warnings


def changes_adding_names(request: Request, names: Mapping[str, Sequence[str]]) -> list[FileChange]:
    """Return the changes that add host names or addresses, by node, to server and peer certificates.

    The old names stay. Raises InputRefused if a certificate lacks a name and its CA key is not found.
    """
    rows = [row for row in map(request.state.row_of_node, names) if row is not None]
    if not any(urls for row in rows for urls in tls_urls(row).values()):
        return []

    inventory = Inventory(request)
    missing = dict[File, list[str]]()
    for leaf in inventory.leaves.values():
        nodes = (node for node, role in leaf.uses if role is Role.SERVER or role.is_peer)
        wanted = (name for node in nodes for name in names.get(node, ()))
        if lacking := [name for name in wanted if not (leaf.chain and is_named(leaf.chain[0], name))]:
            missing[leaf.file] = lacking
    if not missing:
        return []

    sources = _issuers(inventory, [inventory.leaves[file] for file in missing])
    for file, source in sources.items():
        # The caller's review has no warning about a certificate that outlives its CA.
        ca = load(source.ca.encode())[0]
        old = inventory.leaves[file].chain[0]
        days = (min(renewed_until(old, 0), ca.not_valid_after_utc) - utc_now()).days
        source.names = missing[file]
        source.days = days + 1
    return leaf_changes(request, inventory, sources)
