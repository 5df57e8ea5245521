about: The Service for clients has the targetPort 4001.
expected:
  first: warning service-misses-pods confirmed
  manual: in Service etcd-client (`kubectl -n etcdtui-3170ac edit service etcd-client`), set `targetPort` to etcd's client port

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-3170ac
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 7887010028579772143, member_id: 8307962343754669066, revision: 2, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 8307962343754669066, raft_index: 5, raft_applied_index: 5, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0081, read_at: 2593.769, answered_at: 2593.769, mean_rtt: 0.0198, rtt_step: 0.05, answering_since: 2591.0919}
      member: &id003 !cluster.Member {id: 8307962343754669066, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2379']}
      node: &id004 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: 124e4767-fad9-43e5-aba1-ab95cbbe9335/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.38], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 1 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-3170ac describe pod etcd-0
        machine: kubelab
    members: &id005 [*id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    taken_at: 2593.8032
    wall_time: 1798743198.7004
    seq: 15
    history: [[2591.0919, 2]]
    provider_note: etcdtui-3170ac/etcd 1/1 ready
    place: kube:0941db59-cc33-4085-99cd-2b91d45fe0f1
    measures:
      http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2379: !measures.Measures
        at: 2593.3798
        member: 734bcfbbf2d19c0a
        started: 1798743185.73
        uptime: 12.1885
        seconds: 2.265
        proposals: 0.0
        calls: 4.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 33337344.0
        own_memory: 14129416.0
        files: 19.0
        max_files: 20000.0
        received: 11.4789
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.3585, 0.707]
        traffic:
        - !traffic.Traffic {seconds: 2.265, methods: {Range: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0004, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 1}, received: 26.0, sent: 214.0, cpu: 0.07}
        - !traffic.Traffic {seconds: 12.1885, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0002, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0004, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 19}, received: 37.0, sent: 547.0, cpu: 0.21}
        served_since: 2592.3957
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}}, valid_since: 1798743193.3443}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-3170ac/etcd 0941db59-cc33-4085-99cd-2b91d45fe0f1]], addresses: [[kube, '127.0.0.1:16443 etcdtui-3170ac/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id006 'etcd-0=http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798743193.3443
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: {'http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}, 'http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2380': !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: 6d7449d57570d6ef, members: *id005}}
      addresses: [10.89.120.38]
      loopbacks: [127.0.0.1, '::1', 'fe80::5840:e5ff:fe01:a08c']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75879518208, size: 270553174016, free_inodes: 16283454, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-0.5939, 0.9859]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743187.1922
        had_data: false
        member_id: 734bcfbbf2d19c0a
        cluster_id: 6d7449d57570d6ef
        began_at: 1798743186.9352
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2379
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2380', initial-cluster: *id006, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-3170ac etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-3170ac, name: etcd, container: etcd}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}, !pods.Service {name: etcd-client, is_headless: false, publishes_unready: false, selector: app=etcd, selects_pods: true, client_target: 4001}]}
        created_at: 1798743183.0
        address: 10.89.120.38
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798743186.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id007 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798743184.1554}
        - !pods.PodEvent {reason: FailedScheduling, message: *id007, at: 1798743184.5445}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-3170ac/etcd-0 to kubelab, at: 1798743184.8858}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743186.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743186.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743186.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.38:2379/health": dial tcp 10.89.120.38:2379: connect: connection refused', at: 1798743186.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"7887010028579772143", "member_id":"8307962343754669066", "revision":"2", "raft_term":"2"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-3170ac.svc.cluster.local:2379', name: etcd-0, health: true, took: 0.0044}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {734bcfbbf2d19c0a: !logs.Log {recent: [[1798743186.9353, '{"level":"warn","ts":"2026-12-31T18:53:06.935318Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1798743186.9956, '{"level":"warn","ts":"2026-12-31T18:53:06.995649Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']], startup_error: '', slow_clients: []}}
