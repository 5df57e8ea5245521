about: The liveness probe of a native sidecar has a wrong port.
expected:
  first: warning pod-container-fails confirmed
  members:
  - etcd-0
  manual: read `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-9ebdaa logs etcd-0 -c proxy`; in StatefulSet etcd (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-9ebdaa edit sts etcd`), correct the `livenessProbe` of sidecar proxy, unless it is really unhealthy; then run `etcdtui restart etcd-0 --waive=quorum-after-loss`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-9ebdaa
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 2381929404447393361, member_id: 8038106495402002907, revision: 1, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 8038106495402002907, raft_index: 5, raft_applied_index: 5, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0042, read_at: 17822.3976, answered_at: 17822.3976, mean_rtt: 0.0081, rtt_step: 0.01, answering_since: 17820.3732}
      member: &id003 !cluster.Member {id: 8038106495402002907, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2379']}
      node: &id004 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: e900f0fc-2253-4929-8ae1-b4fe8f31f7f3/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.24], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-9ebdaa describe pod etcd-0
        kubectl: &id007 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    members: &id005 [*id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    taken_at: 17822.4229
    wall_time: 1799153690.0547
    seq: 14
    history: [[17820.3732, 1]]
    provider_note: etcdtui-9ebdaa/etcd 0/1 ready
    place: kube:e303f5a8-1c59-417b-b533-316d15bd89c3
    measures:
      http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2379: !measures.Measures
        at: 17822.4008
        member: 6f8d1745153249db
        started: 1799153668.9
        uptime: 21.0815
        seconds: 2.024
        fsync: 0.002
        slow_fsyncs: [0, 1]
        proposals: 0.4941
        calls: 8.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 32763904.0
        own_memory: 14186760.0
        files: 18.0
        max_files: 20000.0
        received: 9.8814
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.0511, 0.6388]
        traffic:
        - !traffic.Traffic {seconds: 2.024, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 2}, timed: 9, spent: 0.0003, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 20.0, sent: 619.0, cpu: 0.03}
        - !traffic.Traffic {seconds: 21.0815, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}, Range: !traffic.Calls {codes: {OK: 2}, timed: 9, spent: 0.0003, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, received: 20.0, sent: 853.0, cpu: 0.15}
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}}}, valid_since: 1799153687.7399}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-9ebdaa/etcd e303f5a8-1c59-417b-b533-316d15bd89c3]], addresses: [[kube, '127.0.0.1:16443 etcdtui-9ebdaa/etcd on machine#01a41dba316e'], [kube, CA 650b629f0fc5 etcdtui-9ebdaa/etcd]], uid: 'kube:e303f5a8-1c59-417b-b533-316d15bd89c3'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id006 'etcd-0=http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1799153687.7399
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: {'http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}, 'http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2380': !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: 210e502c60250651, members: *id005}}
      addresses: [10.89.120.24]
      loopbacks: [127.0.0.1, '::1', 'fe80::1822:1eff:fe47:8831']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 76004306944, size: 270553174016, free_inodes: 16227157, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.5934, 0.6479]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153670.2664
        had_data: false
        member_id: 6f8d1745153249db
        cluster_id: 210e502c60250651
        began_at: 1799153669.6438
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2379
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2380', initial-cluster: *id006, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: etcd
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-9ebdaa logs --tail=100 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-9ebdaa, name: etcd, container: etcd, is_down: true, cluster: *id007}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1799153668.0
        address: 10.89.120.24
        containers: [!pods.Container {name: proxy, image: 'localhost/etcd:v3.6.17', is_init: true, is_ready: false, restarts: 2, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 137, exited_at: 1799153686.0, is_sidecar: true, last_kill: &id010 !pods.PodEvent {reason: Killing, message: Init container proxy failed liveness probe, at: 1799153684.0}}, !pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153669.0, exit_reason: '', exit_code: null, exited_at: 0.0, has_started: true}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id008 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153668.2557}
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1799153668.311}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-9ebdaa/etcd-0 to kubelab, at: 1799153668.3495}
        - !pods.PodEvent {reason: Pulled, message: &id009 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1799153669.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153669.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153669.0}
        - !pods.PodEvent {reason: Pulled, message: *id009, at: 1799153680.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: proxy', at: 1799153680.0}
        - !pods.PodEvent {reason: Started, message: Started container proxy, at: 1799153680.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Liveness probe failed: dial tcp 10.89.120.24:9: connect: connection refused', at: 1799153684.0}
        - *id010
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container proxy in pod etcd-0_etcdtui-9ebdaa(e900f0fc-2253-4929-8ae1-b4fe8f31f7f3), at: 1799153687.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"2381929404447393361", "member_id":"8038106495402002907", "revision":"1", "raft_term":"2"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-9ebdaa.svc.cluster.local:2379', name: etcd-0, health: true, took: 0.0023}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {6f8d1745153249db: !logs.Log {recent: [[1799153669.6439, '{"level":"warn","ts":"2027-01-05T12:54:29.643946Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1799153669.6685, '{"level":"warn","ts":"2027-01-05T12:54:29.668497Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']], startup_error: '', slow_clients: []}}
