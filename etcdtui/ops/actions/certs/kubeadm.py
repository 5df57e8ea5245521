"""Plans the renewal of all of kubeadm's certificates. It needs neither etcd's API nor an API server."""

import time
from collections.abc import Iterator, Mapping
from dataclasses import replace

from etcdtui.errors import CannotPlan, UsageError
from etcdtui.model.cluster import RunState
from etcdtui.model.notes import Note, effect, task
from etcdtui.model.observed.facts import CertificateFact, Problem, Role
from etcdtui.model.state.dependents import Dependent
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.actions.certs.inventory import File
from etcdtui.ops.actions.certs.renew import RECOVERY_WAIT, RENEW, FileChange, file_steps
from etcdtui.ops.arguments.certs import (
    NewFiles,
    RestartControlPlane,
    RestartKubelet,
    StartEtcdPod,
    TryKubectl,
)
from etcdtui.ops.arguments.cluster import HasQuorum
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.plan import Plan, Step, wait_step
from etcdtui.ops.engine.safety.service import read_dependents
from etcdtui.ops.shared.clients import dependents
from etcdtui.providers.capabilities import control_planes
from etcdtui.providers.certs.kubeadm import ETCD_CA, KUBELET, LEAVES, KubeadmFile, KubeadmPki
from etcdtui.providers.certs.parse import describe, load, public_pem
from etcdtui.suggestions import KUBEADM_ADMIN, Command
from etcdtui.tasks import parallel


def plan_kubeadm_renewal(request: Request) -> Plan:
    """Renew the files of all nodes before the first restart, because an API server needs etcd's quorum."""
    pkis, left_out = _read_hosts(request)
    can_recover = quorum_status(request.state).has_quorum or len(pkis) > len(left_out)
    notes: list[Note] = []
    renewed = {node: _renewable(node, pki, notes) for node, pki in pkis.items()}

    steps = [_renew_step(request, node, pkis[node], files) for node, files in renewed.items()]
    steps += _start_steps(request, renewed)
    if can_recover:
        servers = read_dependents(request.provider, list(pkis))
        notes += servers.warnings()
        steps += _recovery_steps(request, pkis, servers.known)
    else:
        steps += (_restart_step(request, node, pki) for node, pki in pkis.items() if pki.pods)

    if left_out:
        names = sanitize(name_list(left_out), 200)
        until = "" if can_recover else "kubectl fails until most control planes are renewed: "
        notes.append(task(f"{until}run this for {names} too, unless you already have"))
    notes = _review_notes(pkis, notes)
    if any(KUBELET in files for files in renewed.values()):
        cause = "its kubelet's certificate may have expired too"
        nodes = f"`{KUBEADM_ADMIN.line('get', 'nodes')}` on a control plane"
        notes.append(task(f"if {nodes} shows a worker as NotReady, {cause}: join it again"))

    subject = f"kubeadm's certificates on {sanitize(', '.join(pkis), 200)}"
    title = f"renew {subject}"
    closing = f"Renewed {subject}"
    return make_plan(request, "certs-renew-kubeadm", title, tuple(steps), notes, (), closing=closing)


def _review_notes(pkis: Mapping[str, KubeadmPki], particular: list[Note]) -> list[Note]:
    """Return the notes that every renewal has, around the `particular` ones."""
    outage = "one node at a time" if len(pkis) > 1 else "so its API server is down for a moment"
    copies = ", ".join(str(File(node, path)) for node, pki in pkis.items() for path in pki.admin_copies)

    notes = [
        effect(f"the control plane is restarted, {outage}; etcd is not"),
        effect("the old files are kept as *.before-ID; the CAs stay the same"),
    ]
    if copies:
        notes.append(effect(f"these copies of admin.conf get its new certificate: {copies}"))
    notes += particular
    notes.append(
        task(
            f"replace your {'other ' if copies else ''}copies of /etc/kubernetes/admin.conf, such as "
            "~/.kube/config: they still have the old certificate"
        )
    )
    return notes


def _read_hosts(request: Request) -> tuple[dict[str, KubeadmPki], list[str]]:
    """Return the files of each control plane, and the members whose hosts are out of reach."""
    state = request.state
    rows = [
        row for row in state.rows if (row.member or not state.members_known) and not state.is_foreign(row)
    ]
    nodes = sorted({row.node.name for row in rows if row.node and row.node.run_state is not RunState.UNKNOWN})
    if not nodes:
        problem = f"{sanitize(state.name)}: no member's host is reachable"
        raise CannotPlan(problem, "find the cause", command=Command("diagnose"))

    read = parallel("certs", lambda node: control_planes(request.provider).kubeadm(node).read(), nodes)
    pkis = {node: pki for node, pki in zip(nodes, read, strict=True) if pki and "apiserver" in pki.files}
    if not pkis:
        problem = f"{sanitize(request.state.name)}: no member's host has a kubeadm control plane"
        raise UsageError(problem, "renew only etcd's certificates", command=RENEW)

    for node, pki in pkis.items():
        if pki.unreadable:
            raise CannotPlan(f"{File(node, pki.unreadable[0])} is not readable", "use an account with sudo")
        if not pki.has_kubeadm:
            raise CannotPlan(f"{sanitize(node)}: kubeadm is not in root's PATH", "install it there")

    left_out = [row.name for row in rows if row.node is None or row.node.name not in nodes]
    return pkis, left_out


def _date_problems(file: KubeadmFile) -> tuple[Problem, ...]:
    chain = load(file.pem)
    fact = CertificateFact(file.role or Role.SERVER, "", describe(chain[0]) if chain else None)
    return fact.problems_at(time.time())


def _why_cannot_sign(pki: KubeadmPki, name: str) -> str:
    path = sanitize(f"{pki.directory}/{name}", 200)
    ca = pki.files.get(name)
    if ca is None or not (chain := load(ca.pem)):
        return f"{path}.crt is missing or damaged"
    if fatal := [problem.text for problem in _date_problems(ca) if problem.is_fatal]:
        return f"{path}.crt {fatal[0]}"

    if name not in pki.ca_keys:
        return f"{path}.key is missing (external CA)"
    is_own_key = pki.ca_keys[name] in (b"", public_pem(chain[0]).strip())
    return "" if is_own_key else f"{path}.key is another CA's key"


def _renewable(node: str, pki: KubeadmPki, notes: list[Note]) -> dict[str, KubeadmFile]:
    """Return the files to renew, and add to `notes`. Refuses if kubeadm cannot renew a file that is due."""
    files = {}
    skipped = dict[str, list[str]]()
    for name, file in pki.leaves.items():
        ca = LEAVES.get(name, "ca")
        problems = _date_problems(file)
        place = File(node, file.path)
        if not load(file.pem):
            raise CannotPlan(f"{place} is damaged", "restore it, or recreate it with `kubeadm init phase`")
        if name == KUBELET and not problems:
            continue

        reason = _why_cannot_sign(pki, ca)
        if not reason:
            files[name] = file
        elif problems or name == "apiserver":
            problem = f"kubeadm cannot renew {place}: {reason}"
            if ca == ETCD_CA:
                raise CannotPlan(problem, "first renew etcd's certificates", command=RENEW)
            raise CannotPlan(problem, "get a new certificate from a valid CA")
        else:
            skipped.setdefault(reason, []).append(name)

    for reason, names in skipped.items():
        notes.append(effect(f"not renewed on {sanitize(node)}: {', '.join(names)}: {reason}"))
    return files


def _renew_step(request: Request, node: str, pki: KubeadmPki, files: Mapping[str, KubeadmFile]) -> Step:
    is_complete = pki.leaves.keys() <= {*files, KUBELET}
    names = ["all"] if is_complete else [name.replace("/", "-") for name in files if name != KUBELET]
    calls = [f"kubeadm certs renew {name}" for name in names]
    if KUBELET in files:
        names.append(KUBELET)
        calls.append(f"kubeadm kubeconfig user --org system:nodes, for {files[KUBELET].path}")

    paths = (*(path for file in files.values() for path in file.paths), *pki.admin_copies)
    args = NewFiles(kubeadm=tuple(names), paths=paths, backup=request.plan_id)
    title = f"renew the certificates of {sanitize(node)}"
    (step,) = file_steps(request, [FileChange(node, title, paths, verifier="kubeadm.valid", args=args)])
    return replace(step, call=sanitize(f"{node}: back up {len(paths)} files; {'; '.join(calls)}", 1000))


def _start_steps(request: Request, renewed: Mapping[str, Mapping[str, KubeadmFile]]) -> Iterator[Step]:
    """Bring etcd back. After a reboot with expired certificates, it backs off or has no kubelet."""
    for node, files in renewed.items():
        row = request.state.row_of_node(node)
        name = sanitize(node)
        if KUBELET in files:
            call = f"{name}: systemctl restart kubelet"
            yield Step.of(RestartKubelet(node), f"restart the kubelet of {name}", call, again=True)
        if row is not None and not row.reading.answered:
            call = f"{name}: end the kubelet's back-off if etcd's static pod is not running"
            yield Step.of(StartEtcdPod(node), f"make sure that etcd runs on {name}", call, again=True)


def _restart_step(request: Request, node: str, pki: KubeadmPki) -> Step:
    title = f"restart the control plane of {sanitize(node)}"
    call = control_planes(request.provider).kubeadm(node).plan_restart(pki.pods)
    return Step.of(RestartControlPlane(node, tuple(pki.pods)), title, call, again=True)


def _recovery_steps(
    request: Request, pkis: Mapping[str, KubeadmPki], servers: tuple[Dependent, ...]
) -> Iterator[Step]:
    """Restart the broken control planes first, so that they serve while the working ones restart."""
    # kubeadm does not renew a client certificate on this machine, so etcd may still reject etcdtui.
    local_tls = request.provider.observer.local_tls()
    if not quorum_status(request.state).has_quorum and not (local_tls and local_tls.cert):
        yield wait_step("wait until etcd responds", HasQuorum(), RECOVERY_WAIT)

    ready = {server.node for server in servers if server.is_ready}
    for node in sorted(pkis, key=lambda node: node in ready):
        if pkis[node].pods:
            yield _restart_step(request, node, pkis[node])
        if of_node := [server for server in servers if server.node == node]:
            yield dependents.wait_step(of_node, required=len(servers) == 1)

    # An API server with another defect fails the plan only after the others are repaired.
    if len(servers) > 1 and (broken := [server for server in servers if not server.is_ready]):
        yield replace(
            dependents.wait_step(broken, required=True), title="check that all API servers are ready"
        )

    for node in pkis:
        call = f"{sanitize(node)}: kubectl --kubeconfig admin.conf get --raw /api/v1/namespaces/kube-system"
        yield Step.of(TryKubectl(node), f"try kubectl on {sanitize(node)}", call, again=True)
