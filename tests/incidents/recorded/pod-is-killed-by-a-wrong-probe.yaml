about: The liveness and readiness probes have a path that etcd does not serve.
expected:
  first: critical probe-kills confirmed
  members:
  - etcd-0
  manual: 'in StatefulSet etcd (`kubectl -n etcdtui-06ddd2 edit sts etcd`), make `livenessProbe` an `httpGet: {path: "/health?serializable=true&exclude=NOSPACE", port: 2379, scheme: HTTP}`; then run `etcdtui restart etcd-0 --waive=quorum-after-loss`'

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-06ddd2
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 14702291474302759648, member_id: 14515622571876108023, revision: 1, raft_term: 3, version: 3.6.17, db_size: 32768, leader: 14515622571876108023, raft_index: 6, raft_applied_index: 6, db_size_in_use: 32768, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0338, read_at: 2464.3244, answered_at: 2464.3244, mean_rtt: 0.0176, rtt_step: 0.02, answering_since: 2461.3626}
      member: &id003 !cluster.Member {id: 14515622571876108023, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2379']}
      node: &id004 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · 1 restart (Completed 0) · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: e51ffff0-3f82-4d5c-9aa2-e9e62714145f/1
        restarts: 1
        last_end: Completed 0
        brief: not ready ↻1
        details: [[pod, 'Running, not ready'], [restarts, '1, last exit: Completed 0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.20], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, 1 (Completed 0)], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-06ddd2 describe pod etcd-0
        machine: kubelab
    members: &id005 [*id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    taken_at: 2464.4261
    wall_time: 1798743069.3234
    seq: 14
    history: [[2461.3626, 1]]
    provider_note: etcdtui-06ddd2/etcd 0/1 ready
    place: kube:f7557bf9-5e65-4186-b2f4-9f4f56e75b1d
    measures:
      http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2379: !measures.Measures
        at: 2464.325
        member: c971d9d2725146f7
        started: 1798743048.62
        uptime: 20.2989
        seconds: 2.9239
        proposals: 0.0
        calls: 5.0
        size: 32768.0
        in_use: 32768.0
        quota: 2147483648.0
        memory: 50442240.0
        own_memory: 14313752.0
        files: 18.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.3033, 0.2424]
        traffic:
        - !traffic.Traffic {seconds: 2.9239, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 468.0, cpu: 0.05}
        - !traffic.Traffic {seconds: 20.2989, methods: {MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, sent: 708.0, cpu: 0.23}
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}}, valid_since: 1798743061.5553}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-06ddd2/etcd f7557bf9-5e65-4186-b2f4-9f4f56e75b1d]], addresses: [[kube, '127.0.0.1:16443 etcdtui-06ddd2/etcd on machine#01a41dba316e']], uid: 'kube:f7557bf9-5e65-4186-b2f4-9f4f56e75b1d'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id006 'etcd-0=http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798743061.5553
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: {'http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}, 'http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2380': !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: cc0908332611f2e0, members: *id005}}
      addresses: [10.89.120.20]
      loopbacks: [127.0.0.1, '::1', 'fe80::a8ae:62ff:fe1a:4a1b']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 76910084096, size: 270553174016, free_inodes: 16283434, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-0.7114, 2.0961]
      starts:
      - !evidence.Start
        settings: &id007 {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743019.1337
        had_data: false
        member_id: c971d9d2725146f7
        cluster_id: cc0908332611f2e0
        began_at: 1798743018.157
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id006
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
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
        given: &id008 {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2380', initial-cluster: *id006, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings: *id007
        ready_at: 1798743051.4465
        member_id: c971d9d2725146f7
        cluster_id: cc0908332611f2e0
        began_at: 1798743050.6769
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2379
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
        given: *id008
        logs_flags: true
        revision: 1
        highest_revision: 1
        earlier_revision: 1
      log_command: kubectl logs --tail=100 -n etcdtui-06ddd2 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-06ddd2, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798743015.0
        address: 10.89.120.20
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 1, waiting_reason: '', error: '', started_at: 1798743050.0, exit_reason: Completed, exit_code: 0, exited_at: 1798743047.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id009 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798743015.7756}
        - !pods.PodEvent {reason: FailedScheduling, message: *id009, at: 1798743015.9772}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-06ddd2/etcd-0 to kubelab, at: 1798743016.1058}
        - !pods.PodEvent {reason: Killing, message: 'Container etcd failed liveness probe, will be restarted', at: 1798743046.0}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743048.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743048.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743050.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.20:2379/healthz": dial tcp 10.89.120.20:2379: connect: connection refused', at: 1798743050.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: HTTP probe failed with statuscode: 404', at: 1798743064.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Liveness probe failed: HTTP probe failed with statuscode: 404', at: 1798743066.0}
        claims: [data-etcd-0]
        probes: {livenessProbe: &id010 !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /healthz, timeout: 1, patience: 30}, readinessProbe: *id010}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"14702291474302759648", "member_id":"14515622571876108023", "revision":"1", "raft_term":"3"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-06ddd2.svc.cluster.local:2379', name: etcd-0, health: true, took: 0.0928}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {c971d9d2725146f7: !logs.Log {recent: [[1798743050.6957, '{"level":"warn","ts":"2026-12-31T18:50:50.695710Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1798743051.2332, '{"level":"warn","ts":"2026-12-31T18:50:51.233217Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']], startup_error: '', slow_clients: []}}
