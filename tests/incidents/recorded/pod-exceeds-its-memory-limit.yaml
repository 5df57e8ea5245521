about: The pod has 40 MB of data and a memory limit of 30 MiB.
expected:
  first: critical oom-killed confirmed
  members:
  - etcd-0
  manual: in StatefulSet etcd (`kubectl -n etcdtui-037886 edit sts etcd`), raise `resources.limits.memory`; then run `kubectl -n etcdtui-037886 delete pod etcd-0`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-037886
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id003 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 2802.9499, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: Bootstrapping WAL from snapshot · CrashLoopBackOff · 2 restarts (OOMKilled 137) · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2379']
        run: 0bc8614d-e9cf-46be-96d1-d58377c1fe46/2
        restarts: 2
        last_end: OOMKilled 137
        was_oom_killed: true
        memory_limit: 31457280
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: OOMKilled 137'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.53], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, 2 (OOMKilled 137)], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-037886 describe pod etcd-0
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 2802.9848
    wall_time: 1798743407.882
    seq: 13
    provider_note: etcdtui-037886/etcd 0/1 ready
    place: kube:0f9752e5-7140-4553-ba75-bf4eded7caa6
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}}, valid_since: 1798743404.6919}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-037886/etcd 0f9752e5-7140-4553-ba75-bf4eded7caa6]], addresses: [[kube, '127.0.0.1:16443 etcdtui-037886/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id002 'etcd-0=http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798743404.6919
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798743401.7901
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2379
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2380', initial-cluster: *id002, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
      log: [&id004 '{"level":"warn","ts":"2026-12-31T18:56:41.791921Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
      last_logged: 1798743401.959
      log_command: kubectl logs --tail=100 -n etcdtui-037886 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-037886, name: etcd, container: etcd, resources: '{"limits":{"memory":"30Mi"}}', is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1798743384.0
        address: 10.89.120.53
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 2, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: OOMKilled, exit_code: 137, exited_at: 1798743402.0}]
        events:
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-037886/etcd-0 to kubelab, at: 1798743384.3072}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.53:2379/health": dial tcp 10.89.120.53:2379: connect: connection refused', at: 1798743387.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.53:2379/health": read tcp 10.89.120.1:38214->10.89.120.53:2379: read: connection reset by peer', at: 1798743389.0}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743401.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743401.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743401.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-0_etcdtui-037886(0bc8614d-e9cf-46be-96d1-d58377c1fe46), at: 1798743404.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        requests: {memory: 30Mi}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2379', name: etcd-0, health: false, took: 3.9567, error: *id003}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {'http://etcd-0.etcd.etcdtui-037886.svc.cluster.local:2379': !logs.Log {recent: [[1798743401.7919, *id004]], startup_error: '', slow_clients: []}}
