about: Three pods with OrderedReady request 500 CPUs each.
expected:
  first: critical pod-unschedulable confirmed
  members:
  - etcd-0
  manual: in StatefulSet etcd (`kubectl -n etcdtui-cad564 edit sts etcd`), lower `resources.requests.cpu` (now 500), unless you free or add a node; then run `kubectl -n etcdtui-cad564 delete pod etcd-0`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-cad564
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-cad564.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: pod etcd-0 does not have a host assigned, read_at: 2363.5716, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState STARTING
        detail: 'Pending and cannot be scheduled: 0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling. · 2m old · PVC data-etcd-0 1Gi'
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-cad564.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-cad564.svc.cluster.local:2379']
        run: 1a49833a-fd10-45c9-a158-73f22cb00c6e/0
        restarts: 0
        brief: Unschedulable
        details: [[pod, 'Pending and cannot be scheduled: 0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.'], [restarts, '0'], [age, 2m old], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, 2m], [PVC, data-etcd-0 1Gi], [Kubernetes node, '']]
        describe_command: kubectl -n etcdtui-cad564 describe pod etcd-0
    - !cluster.EndpointRow
      endpoint: http://etcd-1.etcd.etcdtui-cad564.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: pods "etcd-1" not found, read_at: 2363.4323, has_failed: true}
      node: &id002 !cluster.Node
        name: etcd-1
        run_state: !cluster.RunState STOPPED
        detail: no pod
        member_name: etcd-1
        peer_urls: ['http://etcd-1.etcd.etcdtui-cad564.svc.cluster.local:2380']
        client_urls: ['http://etcd-1.etcd.etcdtui-cad564.svc.cluster.local:2379']
        brief: no pod
        details: [[PVC, no data-etcd-1]]
        cells: [[PVC, no data-etcd-1]]
        describe_command: kubectl -n etcdtui-cad564 describe sts etcd
    - !cluster.EndpointRow
      endpoint: http://etcd-2.etcd.etcdtui-cad564.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: pods "etcd-2" not found, read_at: 2363.6296, has_failed: true}
      node: &id003 !cluster.Node
        name: etcd-2
        run_state: !cluster.RunState STOPPED
        detail: no pod
        member_name: etcd-2
        peer_urls: ['http://etcd-2.etcd.etcdtui-cad564.svc.cluster.local:2380']
        client_urls: ['http://etcd-2.etcd.etcdtui-cad564.svc.cluster.local:2379']
        brief: no pod
        details: [[PVC, no data-etcd-2]]
        cells: [[PVC, no data-etcd-2]]
        describe_command: kubectl -n etcdtui-cad564 describe sts etcd
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 2363.9024
    wall_time: 1798742968.7996
    seq: 95
    provider_note: etcdtui-cad564/etcd 0/3 ready, 1 updated
    place: kube:2b927b5e-82f5-419f-90ad-a4b4101af41b
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}, etcd-1: !facts.MemberSettings {values: {}}, etcd-2: !facts.MemberSettings {values: {}}}, valid_since: 1798742923.0101}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-cad564/etcd 2b927b5e-82f5-419f-90ad-a4b4101af41b]], addresses: [[kube, '127.0.0.1:16443 etcdtui-cad564/etcd on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      etcd-0: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-0, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-cad564.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-cad564.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id004 'etcd-0=http://etcd-0.etcd.etcdtui-cad564.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.etcdtui-cad564.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.etcdtui-cad564.svc.cluster.local:2380', where: StatefulSet etcd}
      etcd-1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-1, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-1.etcd.etcdtui-cad564.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-1.etcd.etcdtui-cad564.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id004, where: StatefulSet etcd}
      etcd-2: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-2, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-2.etcd.etcdtui-cad564.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-2.etcd.etcdtui-cad564.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id004, where: StatefulSet etcd}
    valid_since: 1798742923.0101
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: pod etcd-0 does not have a host assigned
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-cad564 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: &id007 !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-cad564, name: etcd, container: etcd, resources: '{"requests":{"cpu":"500"}}', is_down: true}, service: etcd, selector: app=etcd, is_ordered: true, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1798742844.0
        not_scheduled: &id006 '0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.'
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: null, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: FailedScheduling, message: &id005 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798742844.1828}, !pods.PodEvent {reason: FailedScheduling, message: *id005, at: 1798742844.5037}, !pods.PodEvent {reason: FailedScheduling, message: *id006, at: 1798742923.0049}]
        claims: [data-etcd-0]
        probes: &id008 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        requests: {cpu: '500'}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
    etcd-1: !evidence.NodeEvidence
      unchecked: pods "etcd-1" not found
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-cad564 etcd-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-1
        workload: *id007
        waits_for: [etcd-0]
        claims: [data-etcd-1]
        probes: *id008
        requests: {cpu: '500'}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
    etcd-2: !evidence.NodeEvidence
      unchecked: pods "etcd-2" not found
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-cad564 etcd-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-2
        workload: *id007
        waits_for: [etcd-0, etcd-1]
        claims: [data-etcd-2]
        probes: *id008
        requests: {cpu: '500'}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-cad564.svc.cluster.local:2379', name: etcd-0, health: false, took: 4.0186, error: waits for its peers}, !health.EndpointHealth {endpoint: 'http://etcd-1.etcd.etcdtui-cad564.svc.cluster.local:2379', name: etcd-1, health: false, took: 4.0151, error: pods "etcd-1" not found}, !health.EndpointHealth {endpoint: 'http://etcd-2.etcd.etcdtui-cad564.svc.cluster.local:2379', name: etcd-2, health: false, took: 3.9303, error: pods "etcd-2" not found}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-0 is Pending and cannot be scheduled: 0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is…', manual: [give it a node and a volume that meet its demands], code: !codes.Code POD_NOT_STARTING, members: [etcd-0], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-1 has no pod: Kubernetes creates it once the cause is fixed', code: !codes.Code POD_NOT_STARTING, members: [etcd-1], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-2 has no pod: Kubernetes creates it once the cause is fixed', code: !codes.Code POD_NOT_STARTING, members: [etcd-2], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}
of_sources:
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-1: etcd-1: API server https://127.0.0.1:16443 (context kube-lab): pods "etcd-1" not found', row: 'http://etcd-1.etcd.etcdtui-cad564.svc.cluster.local:2379', code: logs}
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-2: etcd-2: API server https://127.0.0.1:16443 (context kube-lab): pods "etcd-2" not found', row: 'http://etcd-2.etcd.etcdtui-cad564.svc.cluster.local:2379', code: logs}
hashes: []
plans: []
refused_commands: []
logs: {'http://etcd-0.etcd.etcdtui-cad564.svc.cluster.local:2379': !logs.Log {recent: [], startup_error: '', slow_clients: []}}
