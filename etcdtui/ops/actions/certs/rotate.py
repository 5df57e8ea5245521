"""Plans the next round of a CA rotation: trust both CAs, replace the leaves, drop the old CA."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from cryptography import x509
from msgspec import structs

from etcdtui.errors import CannotPlan, UsageError
from etcdtui.model.notes import Note, Topic, effect, harm, task, warning
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.certs import neighbors
from etcdtui.ops.actions.certs.inventory import HERE, File, InputRefused, Leaf, store_directory
from etcdtui.ops.actions.certs.issuing import Rotation, bundle_file
from etcdtui.ops.actions.certs.options import RotateOptions
from etcdtui.ops.actions.certs.renew import (
    KUBESPRAY_CLIENTS,
    RECOVERY_WAIT,
    RENEW,
    ROTATE_CA,
    FileChange,
    add_repairs,
    copy_steps,
    file_steps,
    issued_by,
    leaf_changes,
    read_inventory,
    verified_steps,
)
from etcdtui.ops.arguments.certs import NewFiles, RecordRound
from etcdtui.ops.arguments.cluster import ClusterHealthy
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.plan import Plan, Step, wait_step
from etcdtui.ops.engine.safety.service import read_dependents
from etcdtui.ops.shared.clients.dependents import labels, restart_steps
from etcdtui.ops.shared.reconfigure import change_steps
from etcdtui.ops.shared.rolling.steps import order_notes, plan_order
from etcdtui.providers.certs.issue import CA_LIFETIME, utc_now
from etcdtui.providers.certs.kubeadm import ETCD_CA
from etcdtui.providers.certs.parse import describe, load, pem, public_pem, trust_anchor
from etcdtui.suggestions import Command, Option


def plan_rotation(request: Request) -> Plan:
    """Plan the first round that is not complete, according to the stored progress and the files."""
    return _Planner(request).plan()


def _next_round(condition: str, option: str) -> Note:
    return task(f"{condition}, then run the next round", ROTATE_CA.with_option(option))


class _Planner:
    def __init__(self, request: Request) -> None:
        self.request = request
        self.inventory = read_inventory(request)
        inventory = self.inventory
        rotation = Rotation.load(request.provider)
        stored = {load(old.encode())[0]: load(new.encode())[0] for old, new in rotation.cas.items()}
        trusted = inventory.certificates(*(inventory.member_cas or inventory.client_cas))

        self.new = {old: new for old, new in stored.items() if old in trusted or new in trusted}
        """The new CA for each old CA, if it has been created."""
        if not rotation.rounds:
            # After an undo of round 1, the state may list new CAs whose keys no longer exist.
            self.new = {old: new for old, new in self.new.items() if inventory.key_of(new)}

        is_running = bool(self.new and rotation.rounds)
        if is_running:
            self.old = list(self.new)
        else:
            anchors = (trust_anchor(leaf.chain, trusted) for leaf in inventory.leaves.values() if leaf.chain)
            self.old = list(dict.fromkeys(filter(None, anchors)))
        if not self.old:
            problem = "no CA file has the issuer of the members' certificates"
            raise UsageError(problem, "list them", command=Command("certs"))
        self.leaves = [leaf for leaf in inventory.leaves.values() if self._old_ca(leaf)]

        contents = [inventory.certificates(file) for file in inventory.member_cas]
        is_trusted = all(new in cas for cas in contents for old, new in self.new.items() if old in cas)
        if not is_running or not is_trusted:
            self.round = 1
        elif self.leaves:
            self.round = 2
        else:
            self.round = rotation.rounds + 1

        self.is_expired = any(ca.not_valid_after_utc <= utc_now() for ca in self.old)
        self.is_offline = self._must_be_offline(rotation)

        self.has_restarted_neighbors = rotation.has_restarted_neighbors
        is_offline = self.is_offline and self.round < 3
        self.neighbor_steps, self.neighbor_notes = neighbors.restart_steps(
            request.provider, inventory.layouts, is_offline=is_offline
        )

    def _must_be_offline(self, rotation: Rotation) -> bool:
        """Return whether restarted members could not rejoin before they all have new certificates."""
        if self.is_expired:
            return True
        if self.round == 1:
            return any(self._cannot_be_renewed(leaf) for leaf in self.leaves)
        return rotation.needs_restart

    def _restart_neighbors(self, notes: list[Note]) -> list[Step]:
        notes += self.neighbor_notes
        self.has_restarted_neighbors = bool(self.neighbor_steps)
        return self.neighbor_steps

    def _cannot_be_renewed(self, leaf: Leaf) -> bool:
        """Return whether a needed certificate has expired, and its issuer has too or has lost its key."""
        ca = self.inventory.issuer_of(leaf)
        now = utc_now()
        is_needed = not leaf.is_client or not self.request.state.answers
        if not is_needed or all(link.not_valid_after_utc > now for link in leaf.chain):
            return False
        return ca is None or ca.not_valid_after_utc <= now or self.inventory.key_of(ca) is None

    def _old_ca(self, leaf: Leaf) -> x509.Certificate | None:
        return trust_anchor(leaf.chain, self.old)

    def plan(self) -> Plan:
        rounds = (self._trust_both, self._replace_leaves, self._drop_old)
        return rounds[self.round - 1]()

    def _trust_both(self) -> Plan:
        request = self.request
        inventory = self.inventory
        if damaged := [leaf.file for leaf in inventory.leaves.values() if not leaf.chain]:
            renew = RENEW.with_option("from", "DIR")
            raise CannotPlan(f"{damaged[0]} is damaged", "first replace it", command=renew)

        notes: list[Note] = []
        options = RotateOptions.of(request)
        if not self.new and (options.clients_have_bundle or options.clients_have_certs):
            # Its new key could take the place of the key of a rotation that is under way.
            raise InputRefused(
                "this would start a new rotation, but the options are for a later round",
                "to continue one, use the machine and the profile that ran its round 1; else omit them",
            )

        keys = dict[str, list[tuple[str, str]]]()
        new_keys = {old: key for old, new in self.new.items() if (key := inventory.key_of(new))}
        for number, old in enumerate(ca for ca in self.old if ca not in self.new):
            # Installers keep working if the new key takes the place of the old one.
            key_path = store_directory(request.provider) / f"ca-{request.plan_id}-{number}-key.pem"
            key = inventory.key_of(old) or File(HERE, str(key_path))
            new_keys[old] = key
            keys.setdefault(key.node, []).append((pem(old).decode(), key.path))

            until = max(utc_now() + CA_LIFETIME, old.not_valid_after_utc)
            subject = sanitize(describe(old).subject, 120)
            notes.append(
                effect(f"a new CA replaces {subject} and lasts until {until:%F}; its key is written to {key}")
            )

        creations = [self._bundle_change(node, keys=own_keys) for node, own_keys in keys.items()]
        for old, key in new_keys.items():
            creations += self._key_copies(old, key, notes)
        steps = file_steps(request, creations, "-ca")

        if self.is_offline:
            steps += file_steps(request, self._bundle_changes([*inventory.rows, HERE]))
            expired = "the CA has" if self.is_expired else "certificates that cannot be renewed have"
            notes.append(effect(f"{expired} expired, so no member is restarted before round 2"))
        else:
            restarts = self._rolling(notes, drop=False)
            steps += [*file_steps(request, self._bundle_changes([HERE])), *restarts]
            steps += self._restart_neighbors(notes)
            # If the first restart would be refused, refuse before anything is written.
            first_restart = next(step for step in restarts if isinstance(step.args, Reconfigure))
            steps[0] = replace(steps[0], guards=first_restart.guards)
            steps += self._restart_clients(notes, "before round 2, or they lose access to etcd")

        needs = "the new CA and a certificate from it" if self.is_expired else "both CAs"
        bundle = bundle_file(request.provider)
        after = _next_round(f"give all clients {needs} ({bundle})", "clients_have_bundle")
        return self._plan(
            "trust the old and the new CA", "trusted the old and the new CA", steps, notes, after
        )

    def _key_copies(self, old: x509.Certificate, key: File, notes: list[Note]) -> list[FileChange]:
        """Replace the copies of a CA key that kubeadm and kubespray may sign with on any of their hosts."""
        inventory = self.inventory
        changes = []
        stale = []
        for file, content in inventory.files.items():
            if content.public_key != public_pem(old) or file == key:
                continue

            pki = inventory.layouts[file.node].config.kubeadm if file.node else None
            is_kubespray = file.node and inventory.layouts[file.node].replicated
            is_kubeadm = pki and key.path == f"{pki.directory}/{ETCD_CA}.key"
            if file.path == key.path and (is_kubespray or is_kubeadm):
                change = self._bundle_change(file.node)
                title = f"copy the new CA and its key to {sanitize(file.node)}"
                args = structs.replace(change.args, copies=(key,))
                changes.append(replace(change, title=title, paths=(key.path, *change.paths), args=args))
            else:
                stale.append(str(file))

        if stale:
            notes.append(
                warning(f"the new key is not copied to {', '.join(stale)}: installers cannot sign with those")
            )
        return changes

    def _restart_clients(self, notes: list[Note], when: str) -> Sequence[Step]:
        """Return the steps that make the API servers read the CA file again. Adds the others to `notes`."""
        dependents = read_dependents(self.request.provider, self.inventory.rows)
        # An API server that round 1 does not restart is locked out by round 2.
        risk = Risk.LOCKOUT if self.round == 1 else None
        notes += (replace(note, risk=risk) for note in dependents.warnings())

        servers = [dependent for dependent in dependents.known if not dependent.is_pod]
        if restarted := labels(server for server in servers if server.can_restart):
            notes.append(effect(f"restarted one at a time, to read the CA file again: {restarted}"))

        manual = "".join(f"{server.label} and " for server in servers if not server.can_restart)
        others = f"all {'other ' if servers else ''}clients that read the CA only at startup"
        notes.append(task(f"restart {manual}{others}, such as Kubernetes API servers, {when}"))
        return restart_steps(self.request.provider, servers)

    def _replace_leaves(self) -> Plan:
        request = self.request
        inventory = self.inventory
        if not RotateOptions.of(request).clients_have_bundle:
            raise InputRefused(
                "round 2 of 3 gives the members certificates of the new CA, which clients must trust first",
                f"give them {bundle_file(request.provider)}, restart clients that read it only at "
                f"startup (such as kube-apiserver), then add {Option('clients_have_bundle')}",
            )

        sources = {}
        for leaf in self.leaves:
            ca = self.new[self._old_ca(leaf) or self.old[0]]
            if (key := inventory.key_of(ca)) is None:
                hint = (
                    f"put it next to the CA file, or into {store_directory(request.provider)} as ca-key.pem"
                )
                raise CannotPlan(f"found no key of the new CA {sanitize(describe(ca).subject)}", hint)
            sources[leaf.file] = issued_by(leaf, ca, key)

        repairs = add_repairs(request, inventory, sources)
        steps, late_checks, notes = verified_steps(
            request, inventory, leaf_changes(request, inventory, sources)
        )
        steps += copy_steps(request, inventory, inventory.leaves)
        notes += (*repairs, *map(effect, inventory.other_certificates(self.old, self.leaves)))

        if self.is_offline:
            # A restarted member cannot join members that trust only the old CA, so health is checked last.
            restarts = [self._bundle_change(node, drop=self.is_expired) for node in inventory.rows]
            steps += file_steps(request, self._bundle_changes([HERE], drop=self.is_expired), "-drop")
            steps += change_steps(request, restarts, Restart.OFFLINE, tag="-drop")
            steps += self._restart_neighbors(notes)
            steps.append(wait_step("wait until all members are healthy", ClusterHealthy(), RECOVERY_WAIT))
            steps += late_checks
            steps += self._restart_clients(notes, "with the new CA")
            outage = "all members are restarted, and writes fail until most of them are back"
            notes.insert(0, warning(outage, topic=Topic.OUTAGE))
        else:
            steps += late_checks
            notes.insert(0, effect("no member is restarted"))
            if not self.has_restarted_neighbors:
                steps[:0] = self._restart_neighbors(notes)

        if self.is_expired:
            self.round = 3
            title = "replace the certificates and drop the expired CA"
            return self._plan(title, "replaced the certificates and dropped the expired CA", steps, notes)

        keys = ", ".join(str(inventory.key_of(ca)) for ca in self.new.values())
        after = _next_round(f"give all clients certificates signed with {keys}", "clients_have_certs")
        return self._plan("replace the certificates", "replaced the certificates", steps, notes, after)

    def _drop_old(self) -> Plan:
        if not RotateOptions.of(self.request).clients_have_certs:
            raise InputRefused(
                "round 3 of 3 locks out every client that still has a certificate of the old CA",
                f"give them certificates of the new CA, then add {Option('clients_have_certs')}",
            )

        notes = [effect("clients with a certificate of the old CA are rejected from now on")]
        others = [ca for ca in self.inventory.certificates(*self.inventory.member_cas) if ca not in self.old]
        for root in dict.fromkeys(trust_anchor([ca], others) for ca in self.old):
            if root is not None:
                subject = sanitize(describe(root).subject, 120)
                text = "clients that present the old CA as an intermediate are still accepted"
                way = "first remove it from the members' CA files"
                notes.append(harm(Risk.OPEN_ACCESS, f"{text}, because {subject} stays trusted: {way}"))
        notes += map(warning, self.inventory.other_certificates(self.old, self.inventory.leaves.values()))

        steps = [
            *self._rolling(notes, drop=True),
            *file_steps(self.request, self._bundle_changes([HERE], drop=True)),
            *self._restart_neighbors(notes),
            *self._restart_clients(notes, "with only the new CA, so that they stop trusting the old one"),
        ]
        return self._plan("drop the old CA", "dropped the old CA", steps, notes)

    def _rolling(self, notes: list[Note], *, drop: bool) -> tuple[Step, ...]:
        """Return the steps that change the CA files and restart one member at a time. Adds to `notes`."""
        state = self.request.state
        nodes = list(self.inventory.rows)
        if not quorum_status(state).has_quorum:
            problem = f"this round restarts the members, but {quorum_status(state).sentence()}"
            raise CannotPlan(problem, "if certificates have expired, first renew them", command=RENEW)

        notes += order_notes(plan_order(state))
        return change_steps(
            self.request, [self._bundle_change(node, drop=drop) for node in nodes], Restart.ROLLING
        )

    def _bundle_changes(self, nodes: Iterable[str], *, drop: bool = False) -> list[FileChange]:
        return [change for node in nodes if (change := self._bundle_change(node, drop=drop)).paths]

    def _bundle_change(
        self, node: str, *, drop: bool = False, keys: Sequence[tuple[str, str]] = ()
    ) -> FileChange:
        inventory = self.inventory
        ours = {*self.old, *self.new.values()}
        shared = inventory.layouts[node].files if node and inventory.layouts[node].is_shared else ()
        bundles = [
            file.path
            for file in inventory.member_cas | inventory.client_cas
            if (file.node == node or file.path in shared) and ours & set(inventory.certificates(file))
        ]

        old: tuple[str, ...] = ()
        if keys:
            what = "create the new CA"
            old = tuple(pem(ca).decode() for ca in self.old)
        elif drop:
            what = "drop the old CA"
        else:
            what = "trust the new CA"

        args = NewFiles(bundles=tuple(bundles), drop=drop, keys=tuple(keys), old=old)
        paths = (*(path for _, path in keys), *bundles)
        return FileChange(node, f"{what} on {sanitize(node) or 'this machine'}", paths, args=args)

    def _plan(
        self, title: str, closing: str, steps: list[Step], notes: list[Note], after: Note | None = None
    ) -> Plan:
        stage = f"round {self.round} of 3"
        message = f"{stage} is complete; {after.sentence() if after else 'the CA is replaced'}"
        file = store_directory(self.request.provider) / "rotation.json"
        needs_restart = self.is_offline and self.round == 1
        args = RecordRound(self.round, message, needs_restart, self.has_restarted_neighbors)
        if any(layout.replicated for layout in self.inventory.layouts.values()):
            notes.append(KUBESPRAY_CLIENTS)
        steps.append(Step.of(args, f"record round {self.round}", f"update {file}", again=True))

        return make_plan(
            self.request,
            "certs-rotate-ca",
            f"rotate the CA, {stage}: {title}",
            tuple(steps),
            (*notes, after) if after else notes,
            (),
            dangerous=self.round == 3 or (self.round == 2 and self.is_offline),
            closing=f"CA rotation, {stage}: {closing}",
        )
