about: The start script runs a file that is not executable.
expected:
  first: critical pod-container-fails confirmed
  members:
  - etcd-0
  manual: in StatefulSet etcd (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-b92336 edit sts etcd`), correct the `command`, `args` or `env` of container etcd; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-b92336 delete pod etcd-0`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-b92336
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-b92336.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id004 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 17729.2247, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: CrashLoopBackOff · 1 restart (Error 126) · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-b92336.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-b92336.svc.cluster.local:2379']
        run: eb6ef815-5332-471a-a183-905807953ec5/1
        restarts: 1
        last_end: Error 126
        brief: CrashLoopBackOff ↻1
        details: [[pod, CrashLoopBackOff], [restarts, '1, last exit: Error 126'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.16], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, 1 (Error 126)], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-b92336 describe pod etcd-0
        kubectl: &id002 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 17729.2403
    wall_time: 1799153596.8721
    seq: 12
    provider_note: etcdtui-b92336/etcd 0/1 ready
    place: kube:6f3f38d4-45ed-428a-8a42-0c86b72ed373
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}, is_complete: false}}, valid_since: 1799153594.4646}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-b92336/etcd 6f3f38d4-45ed-428a-8a42-0c86b72ed373]], addresses: [[kube, '127.0.0.1:16443 etcdtui-b92336/etcd on machine#01a41dba316e'], [kube, CA 650b629f0fc5 etcdtui-b92336/etcd]], uid: 'kube:6f3f38d4-45ed-428a-8a42-0c86b72ed373'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-b92336.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-b92336.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'etcd-0=http://etcd-0.etcd.etcdtui-b92336.svc.cluster.local:2380', where: StatefulSet etcd}
          c: !setting.Setting {name: c, value: /etc/hosts, where: StatefulSet etcd, is_flag: true}
        is_complete: false
    valid_since: 1799153594.4646
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: ['sh: /etc/hosts: Permission denied']
      exit_error: 'sh: /etc/hosts: Permission denied'
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-b92336 logs --tail=100 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-b92336, name: etcd, container: etcd, is_down: true, cluster: *id002}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1799153591.0
        address: 10.89.120.16
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 1, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 126, exited_at: 1799153593.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id003 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153591.6649}
        - !pods.PodEvent {reason: FailedScheduling, message: *id003, at: 1799153591.7131}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-b92336/etcd-0 to kubelab, at: 1799153591.7714}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1799153592.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153592.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153593.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-0_etcdtui-b92336(eb6ef815-5332-471a-a183-905807953ec5), at: 1799153595.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings: [!evidence.LogGroup {key: 'other: sh: /etc/hosts: Permission denied: ', topic: !evidence.LogTopic OTHER, text: 'sh: /etc/hosts: Permission denied', error: '', example: 'sh: /etc/hosts: Permission denied', times: 1, first: 0.0, last: 0.0}]
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-b92336.svc.cluster.local:2379', name: etcd-0, health: false, took: 0.0083, error: *id004}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {'http://etcd-0.etcd.etcdtui-b92336.svc.cluster.local:2379': !logs.Log {recent: [[1799153596.8721, 'sh: /etc/hosts: Permission denied']], startup_error: '', slow_clients: []}}
