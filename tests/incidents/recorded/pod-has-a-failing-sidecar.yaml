about: A backup sidecar keeps exiting.
expected:
  first: warning pod-container-fails confirmed
  members:
  - etcd-0
  manual: read `kubectl -n etcdtui-7e825a logs etcd-0 -c backup`; in StatefulSet etcd (`kubectl -n etcdtui-7e825a edit sts etcd`), correct the `command`, `args` or `env` of sidecar backup, unless its log shows another cause; then run `etcdtui restart etcd-0 --waive=quorum-after-loss`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-7e825a
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 11527628531818756987, member_id: 8650432756356112189, revision: 1, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 8650432756356112189, raft_index: 4, raft_applied_index: 4, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.1999, read_at: 2533.0769, answered_at: 2533.0769, mean_rtt: 0.0808, rtt_step: 0.1, answering_since: 2528.2033}
      member: &id003 !cluster.Member {id: 8650432756356112189, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2379']}
      node: &id004 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: d852b1da-8414-4098-8ec1-3f05d4198736/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.31], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-7e825a describe pod etcd-0
        machine: kubelab
    members: &id005 [*id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    taken_at: 2533.3789
    wall_time: 1798743138.2761
    seq: 21
    history: [[2528.2033, 1]]
    provider_note: etcdtui-7e825a/etcd 0/1 ready
    place: kube:3b9a1687-a178-4fed-95ce-2b9e7acb9a7f
    measures:
      http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2379: !measures.Measures
        at: 2532.8022
        member: 780c82c28c025f3d
        started: 1798743117.51
        uptime: 20.0985
        seconds: 4.4621
        proposals: 0.0
        calls: 7.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 34435072.0
        own_memory: 15407368.0
        files: 18.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.091, 0.3006]
        traffic:
        - !traffic.Traffic {seconds: 4.4621, methods: {MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 6}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 694.0, cpu: 0.12}
        - !traffic.Traffic {seconds: 20.0985, methods: {MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 4}}, Status: !traffic.Calls {codes: {OK: 6}, ours: {OK: 7}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, sent: 930.0, cpu: 0.25}
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}}}, valid_since: 1798743127.8369}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-7e825a/etcd 3b9a1687-a178-4fed-95ce-2b9e7acb9a7f]], addresses: [[kube, '127.0.0.1:16443 etcdtui-7e825a/etcd on machine#01a41dba316e']], uid: 'kube:3b9a1687-a178-4fed-95ce-2b9e7acb9a7f'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id006 'etcd-0=http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798743127.8369
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: {'http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}, 'http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2380': !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: 9ffa5d12ddb6fb7b, members: *id005}}
      addresses: [10.89.120.31]
      loopbacks: [127.0.0.1, '::1', 'fe80::a832:16ff:fec0:4067']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 76344561664, size: 270553174016, free_inodes: 16283141, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-1.9832, 1.1904]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743119.3343
        had_data: false
        member_id: 780c82c28c025f3d
        cluster_id: 9ffa5d12ddb6fb7b
        began_at: 1798743118.7842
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2379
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2380', initial-cluster: *id006, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log_command: kubectl logs --tail=100 -n etcdtui-7e825a etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-7e825a, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798743116.0
        address: 10.89.120.31
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798743118.0, exit_reason: '', exit_code: null, exited_at: 0.0}, !pods.Container {name: backup, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 2, waiting_reason: '', error: '', started_at: null, exit_reason: Error, exit_code: 1, exited_at: 1798743136.0, last_line: no bucket is set}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id007 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798743116.8855}
        - !pods.PodEvent {reason: FailedScheduling, message: *id007, at: 1798743117.0286}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-7e825a/etcd-0 to kubelab, at: 1798743117.1096}
        - !pods.PodEvent {reason: Pulled, message: &id008 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743118.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743118.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743118.0}
        - !pods.PodEvent {reason: Pulled, message: *id008, at: 1798743135.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: backup', at: 1798743135.0}
        - !pods.PodEvent {reason: Started, message: Started container backup, at: 1798743136.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container backup in pod etcd-0_etcdtui-7e825a(d852b1da-8414-4098-8ec1-3f05d4198736), at: 1798743137.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"11527628531818756987", "member_id":"8650432756356112189", "revision":"1", "raft_term":"2"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-7e825a.svc.cluster.local:2379', name: etcd-0, health: true, took: 0.0752}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {780c82c28c025f3d: !logs.Log {recent: [[1798743118.7844, '{"level":"warn","ts":"2026-12-31T18:51:58.784375Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1798743118.8268, '{"level":"warn","ts":"2026-12-31T18:51:58.826834Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']], startup_error: '', slow_clients: []}}
