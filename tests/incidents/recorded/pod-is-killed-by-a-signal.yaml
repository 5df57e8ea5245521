about: etcd gets SIGKILL soon after each start.
expected:
  first: critical pod-container-fails likely
  members:
  - etcd-0
  manual: correct the probe or hook that fails in `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4504e9 describe pod etcd-0`; if none does, raise its memory or repair its node

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-4504e9
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id005 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 17798.6224, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: serving client traffic insecurely; this is strongly discouraged! · CrashLoopBackOff · 1 restart (Error 137) · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2379']
        run: 487d5584-62fd-4555-b63f-bbbf68b74e20/1
        restarts: 1
        last_end: Error 137
        brief: CrashLoopBackOff ↻1
        details: [[pod, CrashLoopBackOff], [restarts, '1, last exit: Error 137'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.23], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, 1 (Error 137)], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4504e9 describe pod etcd-0
        kubectl: &id003 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 17798.6302
    wall_time: 1799153666.262
    seq: 12
    provider_note: etcdtui-4504e9/etcd 0/1 ready
    place: kube:b4e72d81-e366-442f-bbcc-fca0847bfd12
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}, is_complete: false}}, valid_since: 1799153663.5424}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-4504e9/etcd b4e72d81-e366-442f-bbcc-fca0847bfd12]], addresses: [[kube, '127.0.0.1:16443 etcdtui-4504e9/etcd on machine#01a41dba316e'], [kube, CA 650b629f0fc5 etcdtui-4504e9/etcd]], uid: 'kube:b4e72d81-e366-442f-bbcc-fca0847bfd12'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id002 'etcd-0=http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2380', where: StatefulSet etcd}
          c: !setting.Setting {name: c, value: etcd, where: StatefulSet etcd, is_flag: true}
        is_complete: false
    valid_since: 1799153663.5424
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153658.3068
        member_id: c392683faadc4981
        cluster_id: 16772eeb4fe680b8
        began_at: 1799153657.6796
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: etcd-0
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          feature-gates: ''
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-interval: 1m0s
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          discovery-token: ''
          discovery-endpoints: ''
          discovery-dial-timeout: 2s
          discovery-request-timeout: 5s
          discovery-keepalive-time: 2s
          discovery-keepalive-timeout: 6s
          discovery-insecure-transport: 'true'
          discovery-insecure-skip-tls-verify: 'false'
          discovery-cert: ''
          discovery-key: ''
          discovery-cacert: ''
          discovery-user: ''
          downgrade-check-interval: 5s
          max-learners: '1'
          v2-deprecation: write-only
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2380', initial-cluster: *id002, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
        program: etcd
      log: [&id006 '{"level":"warn","ts":"2027-01-05T12:54:17.681387Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}', &id007 '{"level":"warn","ts":"2027-01-05T12:54:17.722582Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}', Killed]
      last_logged: 1799153658.3141
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4504e9 logs --tail=100 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-4504e9, name: etcd, container: etcd, is_down: true, cluster: *id003}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1799153652.0
        address: 10.89.120.23
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 1, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 137, exited_at: 1799153660.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id004 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153652.999}
        - !pods.PodEvent {reason: FailedScheduling, message: *id004, at: 1799153653.0351}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-4504e9/etcd-0 to kubelab, at: 1799153653.1198}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1799153657.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153657.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153657.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.23:2379/health": dial tcp 10.89.120.23:2379: connect: connection refused', at: 1799153661.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-0_etcdtui-4504e9(487d5584-62fd-4555-b63f-bbbf68b74e20), at: 1799153664.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings: [!evidence.LogGroup {key: 'other: Killed: ', topic: !evidence.LogTopic OTHER, text: Killed, error: '', example: Killed, times: 1, first: 1799153658.3141, last: 1799153658.3141}]
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2379', name: etcd-0, health: false, took: 0.0204, error: *id005}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {'http://etcd-0.etcd.etcdtui-4504e9.svc.cluster.local:2379': !logs.Log {recent: [[1799153657.6814, *id006], [1799153657.7226, *id007], [1799153658.3141, Killed]], startup_error: '', slow_clients: []}}
