about: The PVC names a StorageClass that does not exist.
expected:
  first: critical pod-volume-unbound confirmed
  members:
  - etcd-0
  manual: create StorageClass fast; or, in a saved copy of the manifest of StatefulSet etcd, set `volumeClaimTemplates[].spec.storageClassName` to standard; that field is immutable, so run `kubectl -n etcdtui-292f26 delete sts etcd --cascade=orphan`, which keeps the pods and PVCs, and apply it again; then delete the unbound PVCs, which hold no data, with `kubectl -n etcdtui-292f26 delete pvc data-etcd-0 --wait=false` and `kubectl -n etcdtui-292f26 delete pod etcd-0`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-292f26
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-292f26.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: pod etcd-0 does not have a host assigned, read_at: 2304.9739, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState STARTING
        detail: 'PVC data-etcd-0 is not bound: storageclass.storage.k8s.io "fast" not found · Pending and cannot be scheduled: 0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found · under 1m old · PVC data-etcd-0 Pending'
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-292f26.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-292f26.svc.cluster.local:2379']
        run: a2adf262-44ed-4c13-af50-172390a996cc/0
        restarts: 0
        brief: Unschedulable
        details: [[pod, 'Pending and cannot be scheduled: 0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found'], [restarts, '0'], [age, under 1m old], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 Pending], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 Pending], [Kubernetes node, '']]
        describe_command: kubectl -n etcdtui-292f26 describe pod etcd-0
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 2305.1673
    wall_time: 1798742910.0646
    seq: 54
    provider_note: etcdtui-292f26/etcd 0/1 ready
    place: kube:7f1a523c-a375-4434-a9f6-3a895c86b039
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}}, valid_since: 1798742882.7458}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-292f26/etcd 7f1a523c-a375-4434-a9f6-3a895c86b039]], addresses: [[kube, '127.0.0.1:16443 etcdtui-292f26/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-292f26.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-292f26.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'etcd-0=http://etcd-0.etcd.etcdtui-292f26.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798742882.7458
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: pod etcd-0 does not have a host assigned
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-292f26 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-292f26, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], storage_classes: [standard]}
        created_at: 1798742876.0
        not_scheduled: &id002 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found'
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: null, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: FailedScheduling, message: *id002, at: 1798742876.2441}, !pods.PodEvent {reason: FailedScheduling, message: *id002, at: 1798742880.3087}]
        claims: [data-etcd-0]
        pending_claims: [!pods.PendingClaim {name: data-etcd-0, storage_class: fast, last_event: storageclass.storage.k8s.io "fast" not found}]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-292f26.svc.cluster.local:2379', name: etcd-0, health: false, took: 3.9426, error: pod etcd-0 does not have a host assigned}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-0 is Pending and cannot be scheduled: 0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', manual: [give it a node and a volume that meet its demands], code: !codes.Code POD_NOT_STARTING, members: [etcd-0], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: PVC data-etcd-0 is not bound, code: !codes.Code PVC_UNBOUND, is_observed: true}
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {'http://etcd-0.etcd.etcdtui-292f26.svc.cluster.local:2379': !logs.Log {recent: [], startup_error: '', slow_clients: []}}
