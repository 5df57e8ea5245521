about: The only member advertises 127.0.0.1 to its clients.
expected: {}

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-f9a635
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 5961864832643635373, member_id: 18385302323547969763, revision: 2, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 18385302323547969763, raft_index: 5, raft_applied_index: 5, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0238, read_at: 2849.3553, answered_at: 2849.3553, mean_rtt: 0.0345, rtt_step: 0.05, answering_since: 2844.0492}
      member: &id002 !cluster.Member {id: 18385302323547969763, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2380'], client_urls: ['http://127.0.0.1:2379']}
      node: &id003 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: ['http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2379']
        run: 6c895547-1866-451a-a135-2ef922e7eccf/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.56], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 1 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-f9a635 describe pod etcd-0
        machine: kubelab
    members: &id004 [*id002]
    members_known: true
    alarms: []
    nodes:
    - *id003
    taken_at: 2849.4603
    wall_time: 1798743454.3576
    seq: 21
    history: [[2844.0492, 2]]
    provider_note: etcdtui-f9a635/etcd 1/1 ready
    place: kube:a955d103-24c0-4219-8b4d-e472f338dfe9
    measures:
      http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2379: !measures.Measures
        at: 2849.3597
        member: ff25b70dc33d98e3
        started: 1798743434.56
        uptime: 19.3977
        seconds: 5.2939
        proposals: 0.0
        calls: 7.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 35053568.0
        own_memory: 15800584.0
        files: 18.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.2992, 0.4585]
        traffic:
        - !traffic.Traffic {seconds: 5.2939, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 6}, ours: {OK: 6}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 1}, sent: 577.0, cpu: 0.14}
        - !traffic.Traffic {seconds: 19.3977, methods: {MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, received: 11.0, sent: 806.0, cpu: 0.28}
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}}, valid_since: 1798743444.7474}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-f9a635/etcd a955d103-24c0-4219-8b4d-e472f338dfe9]], addresses: [[kube, '127.0.0.1:16443 etcdtui-f9a635/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://127.0.0.1:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id005 'etcd-0=http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798743444.7474
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: {'http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2380': !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: 52bccc7a5c9e18ad, members: *id004}}
      addresses: [10.89.120.56]
      loopbacks: [127.0.0.1, '::1', 'fe80::447a:b6ff:fee3:68f1']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 76270014464, size: 270553174016, free_inodes: 16282118, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-0.8794, 1.1601]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://127.0.0.1:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743435.9888
        had_data: false
        member_id: ff25b70dc33d98e3
        cluster_id: 52bccc7a5c9e18ad
        began_at: 1798743435.7277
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://127.0.0.1:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id005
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
        given: {advertise-client-urls: 'http://127.0.0.1:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2380', initial-cluster: *id005, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-f9a635 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-f9a635, name: etcd, container: etcd}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1798743434.0
        address: 10.89.120.56
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798743435.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id006 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798743434.1959}
        - !pods.PodEvent {reason: FailedScheduling, message: *id006, at: 1798743434.3113}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-f9a635/etcd-0 to kubelab, at: 1798743434.3939}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743435.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743435.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743435.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"5961864832643635373", "member_id":"18385302323547969763", "revision":"2", "raft_term":"2"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-f9a635.svc.cluster.local:2379', name: etcd-0, health: true, took: 0.2841}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {ff25b70dc33d98e3: !logs.Log {recent: [[1798743435.7279, '{"level":"warn","ts":"2026-12-31T18:57:15.727851Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1798743435.8014, '{"level":"warn","ts":"2026-12-31T18:57:15.801363Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']], startup_error: '', slow_clients: []}}
