about: An init container exceeds its memory limit.
expected:
  first: critical pod-container-fails confirmed
  members:
  - etcd-0
  manual: read `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-444b05 logs etcd-0 -c unpack`; in StatefulSet etcd (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-444b05 edit sts etcd`), raise `resources.limits.memory` of init container unpack, unless its node has run out; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-444b05 delete pod etcd-0`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-444b05
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-444b05.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id004 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 17740.0789, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState STARTING
        detail: Pending PodInitializing · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-444b05.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-444b05.svc.cluster.local:2379']
        run: b0c739b0-8c22-477d-8f41-e8dadd6b6029/0
        restarts: 0
        brief: PodInitializing
        details: [[pod, Pending PodInitializing], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.18], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-444b05 describe pod etcd-0
        kubectl: &id002 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 17740.0818
    wall_time: 1799153607.7136
    seq: 11
    provider_note: etcdtui-444b05/etcd 0/1 ready
    place: kube:bb1bf42f-fd9d-48f3-b461-d29cb3b8120b
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}}}, valid_since: 1799153605.1072}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-444b05/etcd bb1bf42f-fd9d-48f3-b461-d29cb3b8120b]], addresses: [[kube, '127.0.0.1:16443 etcdtui-444b05/etcd on machine#01a41dba316e'], [kube, CA 650b629f0fc5 etcdtui-444b05/etcd]], uid: 'kube:bb1bf42f-fd9d-48f3-b461-d29cb3b8120b'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-444b05.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-444b05.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'etcd-0=http://etcd-0.etcd.etcdtui-444b05.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1799153605.1072
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-444b05 logs --tail=100 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-444b05, name: etcd, container: etcd, is_down: true, cluster: *id002}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1799153600.0
        address: 10.89.120.18
        containers: [!pods.Container {name: unpack, image: 'localhost/etcd:v3.6.17', is_init: true, is_ready: false, restarts: 1, waiting_reason: '', error: '', started_at: null, exit_reason: OOMKilled, exit_code: 137, exited_at: 1799153604.0}, !pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 0, waiting_reason: PodInitializing, error: '', started_at: null, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id003 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153600.5496}
        - !pods.PodEvent {reason: FailedScheduling, message: *id003, at: 1799153600.6157}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-444b05/etcd-0 to kubelab, at: 1799153600.6332}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1799153603.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: unpack', at: 1799153603.0}
        - !pods.PodEvent {reason: Started, message: Started container unpack, at: 1799153603.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container unpack in pod etcd-0_etcdtui-444b05(b0c739b0-8c22-477d-8f41-e8dadd6b6029), at: 1799153605.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-444b05.svc.cluster.local:2379', name: etcd-0, health: false, took: 3.9722, error: *id004}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: [!health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-0: etcd-0: API server https://127.0.0.1:16443 (context kube-lab): container "etcd" in pod "etcd-0" is waiting to start: PodInitializing', row: 'http://etcd-0.etcd.etcdtui-444b05.svc.cluster.local:2379', code: logs}]
hashes: []
plans: []
refused_commands: []
logs: {}
