about: a corrected image does not reach the broken pod
expected:
  first: critical pod-image-unavailable confirmed
  members:
  - etcd-0
  manual: skip the edit if the current template already has it; in StatefulSet etcd (`kubectl -n etcdtui-b554c2 edit sts etcd`), set the `image` of container etcd to one that its node has, or change `imagePullPolicy`; then run `kubectl -n etcdtui-b554c2 delete pod etcd-0`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-b554c2
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-b554c2.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id003 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 17614.715, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: 'image pull failed: ErrImageNeverPull: Container image "localhost/etcd:v3.5.999" is not present with pull policy of Never · under 1m old · on kubelab · PVC data-etcd-0 1Gi'
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-b554c2.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-b554c2.svc.cluster.local:2379']
        run: dc8a44e0-42c2-4336-a7c3-453087085bb2/0
        restarts: 0
        brief: ErrImageNeverPull
        details: [[pod, 'image pull failed: ErrImageNeverPull: Container image "localhost/etcd:v3.5.999" is not present with pull policy of Never'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.29], [image, 'localhost/etcd:v3.5.999'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 0 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-b554c2 describe pod etcd-0
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 17614.7813
    wall_time: 1798730523.6598
    seq: 16
    provider_note: etcdtui-b554c2/etcd 0/1 ready, 0 updated
    place: kube:318d848b-4d13-4ad8-9272-fa1cb2bd9225
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}}}, valid_since: 1798730515.2608}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-b554c2/etcd 318d848b-4d13-4ad8-9272-fa1cb2bd9225]], addresses: [[kube, '127.0.0.1:16443 etcdtui-b554c2/etcd on machine#01a41dba316e']], uid: 'kube:318d848b-4d13-4ad8-9272-fa1cb2bd9225'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-b554c2.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-b554c2.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'etcd-0=http://etcd-0.etcd.etcdtui-b554c2.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798730515.2608
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log_command: kubectl logs --tail=100 -n etcdtui-b554c2 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-b554c2, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: true, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1798730506.0
        address: 10.89.120.29
        is_outdated: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.999', is_init: false, is_ready: false, restarts: 0, waiting_reason: ErrImageNeverPull, error: &id002 'Container image "localhost/etcd:v3.5.999" is not present with pull policy of Never', started_at: null, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-b554c2/etcd-0 to kubelab, at: 1798730506.6375}, !pods.PodEvent {reason: ErrImageNeverPull, message: *id002, at: 1798730522.0}, !pods.PodEvent {reason: Failed, message: 'Error: ErrImageNeverPull', at: 1798730522.0}]
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-b554c2.svc.cluster.local:2379', name: etcd-0, health: false, took: 3.909, error: *id003}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-0 does not start, image pull failed: ErrImageNeverPull: Container image "localhost/etcd:v3.5.999" is not present with pull policy of Never', manual: [use an image that its node can pull], code: !codes.Code POD_NOT_STARTING, members: [etcd-0], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-0 runs an older template of StatefulSet etcd: a rolling restart updates them', remedy: rolling-restart, candidates: [!health.Remedy {action: rolling-restart}], code: !codes.Code POD_OUTDATED, members: [etcd-0], is_observed: true}
of_sources: [!health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-0: etcd-0: API server https://127.0.0.1:16443 (context kube-lab): container "etcd" in pod "etcd-0" is waiting to start: ErrImageNeverPull', row: 'http://etcd-0.etcd.etcdtui-b554c2.svc.cluster.local:2379', code: logs}]
hashes: []
plans: []
refused_commands: []
logs: {}
