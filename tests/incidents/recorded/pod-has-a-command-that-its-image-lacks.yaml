about: The command of etcd's container is not in its image.
expected:
  first: critical pod-container-invalid confirmed
  members:
  - etcd-0
  manual: in StatefulSet etcd (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-ac05a9 edit sts etcd`), set the `command` of container etcd to a binary that localhost/etcd:v3.6.17 has; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-ac05a9 delete pod etcd-0`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-ac05a9
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-ac05a9.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id004 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 17719.7142, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: CrashLoopBackOff · 1 restart (StartError 128) · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-ac05a9.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-ac05a9.svc.cluster.local:2379']
        run: 58a445c9-edee-426f-90f9-be953ba84410/1
        restarts: 1
        last_end: StartError 128
        brief: CrashLoopBackOff ↻1
        details: [[pod, CrashLoopBackOff], [restarts, '1, last exit: StartError 128'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.14], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, 1 (StartError 128)], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-ac05a9 describe pod etcd-0
        kubectl: &id002 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 17719.7183
    wall_time: 1799153587.3501
    seq: 14
    provider_note: etcdtui-ac05a9/etcd 0/1 ready
    place: kube:0d528f96-ddf0-4518-9c37-84a01612932b
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}}}, valid_since: 1799153584.9485}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-ac05a9/etcd 0d528f96-ddf0-4518-9c37-84a01612932b]], addresses: [[kube, '127.0.0.1:16443 etcdtui-ac05a9/etcd on machine#01a41dba316e'], [kube, CA 650b629f0fc5 etcdtui-ac05a9/etcd]], uid: 'kube:0d528f96-ddf0-4518-9c37-84a01612932b'}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      etcd-0: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-0, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-ac05a9.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-ac05a9.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'etcd-0=http://etcd-0.etcd.etcdtui-ac05a9.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1799153584.9485
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-ac05a9 logs --tail=100 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-ac05a9, name: etcd, container: etcd, is_down: true, cluster: *id002}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1799153582.0
        address: 10.89.120.14
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 1, waiting_reason: CrashLoopBackOff, error: 'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/opt/bin/etcd": stat /opt/bin/etcd: no such file or directory: unknown', started_at: null, exit_reason: StartError, exit_code: 128, exited_at: 1799153584.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id003 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153582.2227}
        - !pods.PodEvent {reason: FailedScheduling, message: *id003, at: 1799153582.2595}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-ac05a9/etcd-0 to kubelab, at: 1799153582.3028}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1799153583.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153583.0}
        - !pods.PodEvent {reason: Failed, message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/opt/bin/etcd": stat /opt/bin/etcd: no such file or directory: unknown', at: 1799153584.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-0_etcdtui-ac05a9(58a445c9-edee-426f-90f9-be953ba84410), at: 1799153586.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-ac05a9.svc.cluster.local:2379', name: etcd-0, health: false, took: 0.0065, error: *id004}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {'http://etcd-0.etcd.etcdtui-ac05a9.svc.cluster.local:2379': !logs.Log {recent: [], startup_error: '', slow_clients: []}}
