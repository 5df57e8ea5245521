about: the start script of the pods has a syntax error
expected:
  first: critical pod-container-fails likely
  members:
  - etcd-0
  - etcd-1
  - etcd-2
  manual: in StatefulSet etcd (`kubectl -n etcdtui-0cc37b edit sts etcd`), correct the `command`, `args` or `env` of container etcd, unless its log shows another cause; then run `kubectl -n etcdtui-0cc37b delete pod etcd-0 etcd-1 etcd-2`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-0cc37b
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-0cc37b.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id014 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 17538.4407, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: CrashLoopBackOff · 2 restarts (Error 2) · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-0cc37b.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-0cc37b.svc.cluster.local:2379']
        run: 03fb33e9-1130-4c13-96bc-87ad94b79492/2
        restarts: 2
        last_end: Error 2
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: Error 2'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.13], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, 2 (Error 2)], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-0cc37b describe pod etcd-0
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-1.etcd.etcdtui-0cc37b.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id015 'connection refused: nothing listens on port 2379 of etcd-1', read_at: 17538.5073, has_failed: true}
      node: &id002 !cluster.Node
        name: etcd-1
        run_state: !cluster.RunState FAILED
        detail: CrashLoopBackOff · 2 restarts (Error 2) · under 1m old · on kubelab · PVC data-etcd-1 1Gi
        member_name: etcd-1
        peer_urls: ['http://etcd-1.etcd.etcdtui-0cc37b.svc.cluster.local:2380']
        client_urls: ['http://etcd-1.etcd.etcdtui-0cc37b.svc.cluster.local:2379']
        run: b726aa51-c4ef-410d-9f2a-5a48ee89545d/2
        restarts: 2
        last_end: Error 2
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: Error 2'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.15], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-1 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, 2 (Error 2)], [pod age, under 1m], [PVC, data-etcd-1 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-0cc37b describe pod etcd-1
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-2.etcd.etcdtui-0cc37b.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id016 'connection refused: nothing listens on port 2379 of etcd-2', read_at: 17538.5635, has_failed: true}
      node: &id003 !cluster.Node
        name: etcd-2
        run_state: !cluster.RunState FAILED
        detail: CrashLoopBackOff · 2 restarts (Error 2) · under 1m old · on kubelab · PVC data-etcd-2 1Gi
        member_name: etcd-2
        peer_urls: ['http://etcd-2.etcd.etcdtui-0cc37b.svc.cluster.local:2380']
        client_urls: ['http://etcd-2.etcd.etcdtui-0cc37b.svc.cluster.local:2379']
        run: 2aa2446f-bf5b-4df1-9b06-1b24dc457008/2
        restarts: 2
        last_end: Error 2
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: Error 2'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.14], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-2 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, 2 (Error 2)], [pod age, under 1m], [PVC, data-etcd-2 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-0cc37b describe pod etcd-2
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 17538.6446
    wall_time: 1798730447.5232
    seq: 24
    provider_note: etcdtui-0cc37b/etcd 0/3 ready
    place: kube:bee393be-2252-4433-adfc-0e2300b973e0
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}, is_complete: false}, etcd-1: !member.MemberSettings {values: {}, is_complete: false}, etcd-2: !member.MemberSettings {values: {}, is_complete: false}}, valid_since: 1798730435.4722}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-0cc37b/etcd bee393be-2252-4433-adfc-0e2300b973e0]], addresses: [[kube, '127.0.0.1:16443 etcdtui-0cc37b/etcd on machine#01a41dba316e']], uid: 'kube:bee393be-2252-4433-adfc-0e2300b973e0'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-0cc37b.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-0cc37b.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id004 'etcd-0=http://etcd-0.etcd.etcdtui-0cc37b.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.etcdtui-0cc37b.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.etcdtui-0cc37b.svc.cluster.local:2380', where: StatefulSet etcd}
        is_complete: false
      etcd-1: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-1, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-1.etcd.etcdtui-0cc37b.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-1.etcd.etcdtui-0cc37b.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id004, where: StatefulSet etcd}
        is_complete: false
      etcd-2: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-2, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-2.etcd.etcdtui-0cc37b.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-2.etcd.etcdtui-0cc37b.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id004, where: StatefulSet etcd}
        is_complete: false
    valid_since: 1798730435.4722
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: ['sh: syntax error: bad substitution']
      log_command: kubectl logs --tail=100 -n etcdtui-0cc37b etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: &id006 !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-0cc37b, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1798730405.0
        address: 10.89.120.13
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 2, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 2, exited_at: 1798730431.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id005 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798730405.8824}
        - !pods.PodEvent {reason: FailedScheduling, message: *id005, at: 1798730405.9443}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-0cc37b/etcd-0 to kubelab, at: 1798730406.222}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.13:2379/health": dial tcp 10.89.120.13:2379: connect: connection refused', at: 1798730415.0}
        - !pods.PodEvent {reason: Pulled, message: &id007 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798730430.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798730430.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798730431.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-0_etcdtui-0cc37b(03fb33e9-1130-4c13-96bc-87ad94b79492), at: 1798730445.0}
        claims: [data-etcd-0]
        probes: &id008 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings: &id009 [!evidence.LogGroup {key: 'other: sh: syntax error: bad substitution: ', topic: !evidence.LogTopic OTHER, text: 'sh: syntax error: bad substitution', error: '', example: 'sh: syntax error: bad substitution', times: 1, first: 0.0, last: 0.0}]
    etcd-1: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: ['sh: syntax error: bad substitution']
      log_command: kubectl logs --tail=100 -n etcdtui-0cc37b etcd-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-1
        workload: *id006
        created_at: 1798730405.0
        address: 10.89.120.15
        containers: &id010 [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 2, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 2, exited_at: 1798730430.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: *id005, at: 1798730406.0681}
        - !pods.PodEvent {reason: FailedScheduling, message: *id005, at: 1798730406.3312}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-0cc37b/etcd-1 to kubelab, at: 1798730406.7393}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.15:2379/health": dial tcp 10.89.120.15:2379: connect: connection refused', at: 1798730415.0}
        - &id011 !pods.PodEvent {reason: Pulled, message: *id007, at: 1798730429.0}
        - &id012 !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798730429.0}
        - &id013 !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798730430.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-1_etcdtui-0cc37b(b726aa51-c4ef-410d-9f2a-5a48ee89545d), at: 1798730447.0}
        claims: [data-etcd-1]
        probes: *id008
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings: *id009
    etcd-2: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: ['sh: syntax error: bad substitution']
      log_command: kubectl logs --tail=100 -n etcdtui-0cc37b etcd-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-2
        workload: *id006
        created_at: 1798730405.0
        address: 10.89.120.14
        containers: *id010
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: *id005, at: 1798730406.0326}
        - !pods.PodEvent {reason: FailedScheduling, message: *id005, at: 1798730406.2981}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-0cc37b/etcd-2 to kubelab, at: 1798730406.5211}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.14:2379/health": dial tcp 10.89.120.14:2379: connect: connection refused', at: 1798730415.0}
        - *id011
        - *id012
        - *id013
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-2_etcdtui-0cc37b(2aa2446f-bf5b-4df1-9b06-1b24dc457008), at: 1798730444.0}
        claims: [data-etcd-2]
        probes: *id008
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings: *id009
  findings: []
endpoints:
- !health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-0cc37b.svc.cluster.local:2379', name: etcd-0, health: false, took: 4.4485, error: *id014}
- !health.EndpointHealth {endpoint: 'http://etcd-1.etcd.etcdtui-0cc37b.svc.cluster.local:2379', name: etcd-1, health: false, took: 4.1197, error: *id015}
- !health.EndpointHealth {endpoint: 'http://etcd-2.etcd.etcdtui-0cc37b.svc.cluster.local:2379', name: etcd-2, health: false, took: 4.0592, error: *id016}
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {'http://etcd-0.etcd.etcdtui-0cc37b.svc.cluster.local:2379': &id017 !logs.Log {recent: [[1798730447.5232, 'sh: syntax error: bad substitution']], startup_error: '', slow_clients: []}, 'http://etcd-2.etcd.etcdtui-0cc37b.svc.cluster.local:2379': *id017, 'http://etcd-1.etcd.etcdtui-0cc37b.svc.cluster.local:2379': *id017}
