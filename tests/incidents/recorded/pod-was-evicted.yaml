about: An emptyDir has exceeded its sizeLimit.
expected:
  first: warning pod-evicted confirmed
  members:
  - etcd-0
  manual: in StatefulSet etcd (`kubectl -n etcdtui-f413d8 edit sts etcd`), raise the volume's `sizeLimit` or `resources.limits.ephemeral-storage`, as the message says

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-f413d8
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 17095658244903270227, member_id: 6118752067308649788, revision: 2, raft_term: 3, version: 3.6.17, db_size: 20480, leader: 6118752067308649788, raft_index: 7, raft_applied_index: 7, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.041, read_at: 2568.4172, answered_at: 2568.4172, mean_rtt: 0.1189, rtt_step: 0.2, answering_since: 2558.7771}
      member: &id003 !cluster.Member {id: 6118752067308649788, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2379']}
      node: &id004 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: 9b3fa75c-3bb9-4e0e-8e23-5ee2ccfa0f30/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.36], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 1 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-f413d8 describe pod etcd-0
        machine: kubelab
    members: &id005 [*id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    taken_at: 2568.8513
    wall_time: 1798743173.7485
    seq: 33
    history: [[2558.7771, 2]]
    provider_note: etcdtui-f413d8/etcd 1/1 ready
    place: kube:2c9800e2-25ba-4701-ba3a-8782806c7b46
    measures:
      http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2379: !measures.Measures
        at: 2568.4255
        member: 54ea2c96309e7d3c
        started: 1798743153.11
        uptime: 19.9917
        seconds: 9.5105
        proposals: 0.0
        calls: 11.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 49672192.0
        own_memory: 17398024.0
        files: 18.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.2211, 0.1285]
        traffic:
        - !traffic.Traffic {seconds: 9.5105, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 10}, ours: {OK: 10}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 902.0, cpu: 0.23}
        - !traffic.Traffic {seconds: 19.9917, methods: {MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 11}, ours: {OK: 11}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, sent: 1138.0, cpu: 0.35}
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}}, valid_since: 1798743159.2349}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-f413d8/etcd 2c9800e2-25ba-4701-ba3a-8782806c7b46]], addresses: [[kube, '127.0.0.1:16443 etcdtui-f413d8/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id006 'etcd-0=http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798743159.2349
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: {'http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}, 'http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2380': !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: ed3ffa98d8eff753, members: *id005}}
      addresses: [10.89.120.36]
      loopbacks: [127.0.0.1, '::1', 'fe80::90f0:9bff:feee:215']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 77033304064, size: 270553174016, free_inodes: 16283661, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-1.3863, 0.7823]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743154.5832
        member_id: 54ea2c96309e7d3c
        cluster_id: ed3ffa98d8eff753
        began_at: 1798743154.3079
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2379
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2380', initial-cluster: *id006, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 2
        highest_revision: 2
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-f413d8 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-f413d8, name: etcd, container: etcd}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1798743151.0
        address: 10.89.120.36
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798743154.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Evicted, message: Usage of EmptyDir volume "scratch" exceeds the limit "1Mi"., at: 1798743150.0}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-f413d8/etcd-0 to kubelab, at: 1798743151.68}, !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743153.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743153.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743154.0}]
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim, /scratch: emptyDir}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"17095658244903270227", "member_id":"6118752067308649788", "revision":"2", "raft_term":"3"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-f413d8.svc.cluster.local:2379', name: etcd-0, health: true, took: 0.0645}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {54ea2c96309e7d3c: !logs.Log {recent: [[1798743154.3085, '{"level":"warn","ts":"2026-12-31T18:52:34.308491Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1798743154.3883, '{"level":"warn","ts":"2026-12-31T18:52:34.388282Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']], startup_error: '', slow_clients: []}}
