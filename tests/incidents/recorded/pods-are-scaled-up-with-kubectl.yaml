about: The replicas are raised from 1 to 3, and initial-cluster lists only the first pod.
expected:
  first: critical member-not-added confirmed
  members:
  - db-1
  - db-2
  fix: scale voters=3

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/case-14820
    rows:
    - !cluster.EndpointRow
      endpoint: http://db-0.db-peers.case-14820.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 733379730929042357, member_id: 17857640200165023452, revision: 2, raft_term: 2, version: 3.5.36, db_size: 20480, leader: 17857640200165023452, raft_index: 6, raft_applied_index: 6, db_size_in_use: 20480}, reason: '', rtt: 0.0209, read_at: 775.3443, answered_at: 775.3443, mean_rtt: 0.0159, rtt_step: 0.02, answering_since: 773.1288}
      member: &id002 !cluster.Member {id: 17857640200165023452, name: db-0, peer_urls: ['http://db-0.db-peers.case-14820.svc.cluster.local:2380'], client_urls: ['http://db-0.db-peers.case-14820.svc.cluster.local:2379']}
      node: &id003 !cluster.Node
        name: db-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-0 8Gi
        member_name: db-0
        peer_urls: ['http://db-0.db-peers.case-14820.svc.cluster.local:2380']
        client_urls: ['http://db-0.db-peers.case-14820.svc.cluster.local:2379']
        run: 1af39caa-a2e2-44e3-9a4a-bc18e8b0d48e/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.17], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-0 8Gi], [StatefulSet, 'db: 3 wanted, 1 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-0 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-14820 describe pod db-0
        kubectl: &id001 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-1.db-peers.case-14820.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'connection refused: nothing listens on port 2379 of db-1', read_at: 775.3552, has_failed: true}
      node: &id004 !cluster.Node
        name: db-1
        run_state: !cluster.RunState FAILED
        detail: 'discovery failed: couldn''t find local name "db-1" in the initial cluster configuration · CrashLoopBackOff · 2 restarts (Error 1) · under 1m old · on kubelab · PVC data-db-1 8Gi'
        member_name: db-1
        peer_urls: ['http://db-1.db-peers.case-14820.svc.cluster.local:2380']
        client_urls: ['http://db-1.db-peers.case-14820.svc.cluster.local:2379']
        run: 9fae6ac7-2d0e-4073-99b1-16782a44a045/2
        restarts: 2
        last_end: Error 1
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: Error 1'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.19], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-1 8Gi], [StatefulSet, 'db: 3 wanted, 1 ready, 3 updated']]
        cells: [[restarts, 2 (Error 1)], [pod age, under 1m], [PVC, data-db-1 8Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-14820 describe pod db-1
        kubectl: *id001
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-2.db-peers.case-14820.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'connection refused: nothing listens on port 2379 of db-2', read_at: 775.3392, has_failed: true}
      node: &id005 !cluster.Node
        name: db-2
        run_state: !cluster.RunState FAILED
        detail: 'discovery failed: couldn''t find local name "db-2" in the initial cluster configuration · CrashLoopBackOff · 2 restarts (Error 1) · under 1m old · on kubelab · PVC data-db-2 8Gi'
        member_name: db-2
        peer_urls: ['http://db-2.db-peers.case-14820.svc.cluster.local:2380']
        client_urls: ['http://db-2.db-peers.case-14820.svc.cluster.local:2379']
        run: 5dcdf787-719f-45fa-b509-42ea346547c2/2
        restarts: 2
        last_end: Error 1
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: Error 1'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.18], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-2 8Gi], [StatefulSet, 'db: 3 wanted, 1 ready, 3 updated']]
        cells: [[restarts, 2 (Error 1)], [pod age, under 1m], [PVC, data-db-2 8Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-14820 describe pod db-2
        kubectl: *id001
        machine: kubelab
    members: &id006 [*id002]
    members_known: true
    alarms: []
    nodes:
    - *id003
    - *id004
    - *id005
    taken_at: 775.401
    wall_time: 1798920484.5717
    seq: 15
    history: [[773.1288, 2]]
    provider_note: case-14820/db 1/3 ready
    place: kube:792c048f-3216-4895-b3d7-867383481cae
    measures:
      http://db-0.db-peers.case-14820.svc.cluster.local:2379: !measures.Measures
        at: 775.3584
        member: f7d31525f1925edc
        started: 1798920461.37
        uptime: 22.6119
        seconds: 2.1842
        fsync: 0.001
        slow_fsyncs: [0, 1]
        proposals: 0.4578
        calls: 5.0
        size: 20480.0
        in_use: 20480.0
        quota: 2147483648.0
        memory: 32002048.0
        own_memory: 13908232.0
        files: 20.0
        max_files: 20000.0
        received: 3.6626
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.5472, 0.4678]
        traffic:
        - !traffic.Traffic {seconds: 2.1842, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 331.0, cpu: 0.02}
        - !traffic.Traffic
          seconds: 22.6119
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 20}
          received: 19.0
          sent: 635.0
          cpu: 0.11
        served_since: 774.3615
    facts: !facts.ClusterFacts {settings: {db-0: !facts.MemberSettings {values: {}}}, valid_since: 1798920481.4728}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, case-14820/db 792c048f-3216-4895-b3d7-867383481cae]], addresses: [[kube, '127.0.0.1:16443 case-14820/db on machine#01a41dba316e'], [kube, CA e49045de3fbb case-14820/db]], uid: 'kube:792c048f-3216-4895-b3d7-867383481cae'}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      db-0: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-0, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-0.db-peers.case-14820.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://db-0.db-peers.case-14820.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id007 'db-0=http://db-0.db-peers.case-14820.svc.cluster.local:2380', where: StatefulSet db}
    valid_since: 1798920481.4728
  evidence:
    db-0: !evidence.NodeEvidence
      probes: {'http://db-0.db-peers.case-14820.svc.cluster.local:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}, 'http://db-0.db-peers.case-14820.svc.cluster.local:2380': !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: a2d7cfacb7f43b5, members: *id006}}
      addresses: [10.89.120.17]
      loopbacks: [127.0.0.1, '::1', 'fe80::1448:efff:fe24:58bd']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 78358245376, size: 270553174016, free_inodes: 16242395, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798919709
      clock: [-0.4367, 1.1695]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: db-0, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://db-0.db-peers.case-14820.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://db-0.db-peers.case-14820.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798920462.2265
        had_data: false
        member_id: f7d31525f1925edc
        cluster_id: a2d7cfacb7f43b5
        began_at: 1798920461.61
        version: 3.5.36
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: db-0
          data-dir: /store/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://db-0.db-peers.case-14820.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://db-0.db-peers.case-14820.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id007
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-enabled: 'false'
          compact-check-time-interval: 1m0s
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://db-0.db-peers.case-14820.svc.cluster.local:2379', data-dir: /store/data, initial-advertise-peer-urls: 'http://db-0.db-peers.case-14820.svc.cluster.local:2380', initial-cluster: *id007, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: db-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-14820 logs --tail=100 db-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-0
        workload: &id009 !pods.Workload {manifest: !pods.Manifest {namespace: case-14820, name: db, container: etcd, is_down: true, cluster: *id001}, service: db-peers, selector: app=db, is_ordered: false, rolls_out: true, services: [!pods.Service {name: db-peers, is_headless: true, publishes_unready: true, selector: app=db, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798920461.0
        address: 10.89.120.17
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798920461.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: Pulled, message: &id010 'Container image "localhost/etcd:v3.5.36" already present on machine', at: 1798920461.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798920461.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798920461.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.17:2379/health": dial tcp 10.89.120.17:2379: connect: connection refused', at: 1798920461.0}
        - !pods.PodEvent {reason: FailedScheduling, message: &id008 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798920461.0221}
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798920461.0396}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-14820/db-0 to kubelab, at: 1798920461.0591}
        claims: [data-db-0]
        probes: &id011 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 3, patience: 6}}
        mounts: {/store: persistentVolumeClaim}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"733379730929042357","member_id":"17857640200165023452","revision":"2","raft_term":"2"}}']
    db-1: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: db-1, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://db-1.db-peers.case-14820.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://db-1.db-peers.case-14820.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798920479.6088
        version: 3.5.36
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: db-1
          data-dir: /store/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://db-1.db-peers.case-14820.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://db-1.db-peers.case-14820.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id007
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-enabled: 'false'
          compact-check-time-interval: 1m0s
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://db-1.db-peers.case-14820.svc.cluster.local:2379', data-dir: /store/data, initial-advertise-peer-urls: 'http://db-1.db-peers.case-14820.svc.cluster.local:2380', initial-cluster: *id007, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: db-1}
        logs_flags: true
      log:
      - &id022 '{"level":"warn","ts":"2027-01-02T20:07:59.617492Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id013 '{"level":"fatal","ts":"2027-01-02T20:07:59.626239Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"couldn''t find local name \"db-1\" in the initial cluster configuration","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/etcd.go:204\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id012 'discovery failed: couldn''t find local name "db-1" in the initial cluster configuration'
      last_logged: 1798920479.6262
      failed_at: 1798920479.6262
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-14820 logs --tail=100 db-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-1
        workload: *id009
        created_at: 1798920462.0
        address: 10.89.120.19
        containers: &id014 [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: false, restarts: 2, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 1, exited_at: 1798920479.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798920462.9579}
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798920463.0241}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-14820/db-1 to kubelab, at: 1798920463.1103}
        - &id015 !pods.PodEvent {reason: Pulled, message: *id010, at: 1798920479.0}
        - &id016 !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798920479.0}
        - &id017 !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798920479.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.19:2379/health": dial tcp 10.89.120.19:2379: connect: connection refused', at: 1798920479.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod db-1_case-14820(9fae6ac7-2d0e-4073-99b1-16782a44a045), at: 1798920481.0}
        claims: [data-db-1]
        probes: *id011
        mounts: {/store: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: &id018 'crash: discovery failed: couldn''t find local name # in the initial cluster configuration'
        topic: !evidence.LogTopic CRASH
        text: *id012
        error: couldn't find local name "db-1" in the initial cluster configuration
        example: *id013
        times: 1
        first: 1798920479.6262
        last: 1798920479.6262
    db-2: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: db-2, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://db-2.db-peers.case-14820.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://db-2.db-peers.case-14820.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798920479.6117
        version: 3.5.36
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: db-2
          data-dir: /store/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://db-2.db-peers.case-14820.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://db-2.db-peers.case-14820.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id007
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-enabled: 'false'
          compact-check-time-interval: 1m0s
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://db-2.db-peers.case-14820.svc.cluster.local:2379', data-dir: /store/data, initial-advertise-peer-urls: 'http://db-2.db-peers.case-14820.svc.cluster.local:2380', initial-cluster: *id007, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: db-2}
        logs_flags: true
      log:
      - &id023 '{"level":"warn","ts":"2027-01-02T20:07:59.611802Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id020 '{"level":"fatal","ts":"2027-01-02T20:07:59.632585Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"couldn''t find local name \"db-2\" in the initial cluster configuration","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/etcd.go:204\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id019 'discovery failed: couldn''t find local name "db-2" in the initial cluster configuration'
      last_logged: 1798920479.6326
      failed_at: 1798920479.6326
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-14820 logs --tail=100 db-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-2
        workload: *id009
        created_at: 1798920462.0
        address: 10.89.120.18
        containers: *id014
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798920462.9382}
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798920463.0224}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-14820/db-2 to kubelab, at: 1798920463.0801}
        - *id015
        - *id016
        - *id017
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.18:2379/health": dial tcp 10.89.120.18:2379: connect: connection refused', at: 1798920479.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod db-2_case-14820(5dcdf787-719f-45fa-b509-42ea346547c2), at: 1798920481.0}
        claims: [data-db-2]
        probes: *id011
        mounts: {/store: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: *id018
        topic: !evidence.LogTopic CRASH
        text: *id019
        error: couldn't find local name "db-2" in the initial cluster configuration
        example: *id020
        times: 1
        first: 1798920479.6326
        last: 1798920479.6326
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://db-0.db-peers.case-14820.svc.cluster.local:2379', name: db-0, health: true, took: 0.0207}, !health.EndpointHealth {endpoint: 'http://db-1.db-peers.case-14820.svc.cluster.local:2379', name: db-1, health: false, took: 0.0129, error: 'connection refused: nothing listens on port 2379 of db-1'}, !health.EndpointHealth {endpoint: 'http://db-2.db-peers.case-14820.svc.cluster.local:2379', name: db-2, health: false, took: 0.0118, error: 'connection refused: nothing listens on port 2379 of db-2'}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}]
of_sources: []
hashes: []
plans: [[&id021 !health.Remedy {action: scale, options: [[voters, '3']]}, *id021]]
refused_commands: []
logs:
  f7d31525f1925edc: !logs.Log {recent: [[1798920461.6102, '{"level":"warn","ts":"2027-01-02T20:07:41.610172Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1798920461.6266, '{"level":"warn","ts":"2027-01-02T20:07:41.626596Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']], startup_error: '', slow_clients: []}
  http://db-1.db-peers.case-14820.svc.cluster.local:2379: !logs.Log
    recent:
    - [1798920479.6175, *id022]
    - [1798920479.6262, *id013]
    startup_error: *id012
    slow_clients: []
  http://db-2.db-peers.case-14820.svc.cluster.local:2379: !logs.Log
    recent:
    - [1798920479.6118, *id023]
    - [1798920479.6326, *id020]
    startup_error: *id019
    slow_clients: []
