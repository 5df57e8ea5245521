about: The replicas are raised from 1 to 2 without `member add`.
expected:
  first: critical member-not-added confirmed
  members:
  - etcd-1
  fix: replace-member http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2379

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-8eb755
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 2741557937113664586, member_id: 16107226481916418258, revision: 2, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 16107226481916418258, raft_index: 5, raft_applied_index: 5, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0515, read_at: 2617.0125, answered_at: 2617.0125, mean_rtt: 0.0369, rtt_step: 0.05, answering_since: 2612.8179}
      member: &id003 !cluster.Member {id: 16107226481916418258, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379']}
      node: &id004 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: e1a97546-494c-4dcf-8472-0abdb2ba476a/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.37], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 2 wanted, 1 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-8eb755 describe pod etcd-0
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id016 'connection refused: nothing listens on port 2379 of etcd-1', read_at: 2617.0252, has_failed: true}
      node: &id005 !cluster.Node
        name: etcd-1
        run_state: !cluster.RunState FAILED
        detail: 'discovery failed: error validating peerURLs {ClusterID:260bf86b1cd00c4a Members:[&{ID:df885d25436498d2 RaftAttributes:{PeerURLs:[http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380] IsLearner:fa… · CrashLoopBackOff · 2 restarts (Error 1) · under 1m old · on kubelab · PVC data-etcd-1 1Gi'
        member_name: etcd-1
        peer_urls: ['http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2380']
        client_urls: ['http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2379']
        run: a6c043bb-9530-4670-a7f3-20ef630d32f0/2
        restarts: 2
        last_end: Error 1
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: Error 1'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.39], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-1 1Gi], [StatefulSet, 'etcd: 2 wanted, 1 ready, 1 updated']]
        cells: [[restarts, 2 (Error 1)], [pod age, under 1m], [PVC, data-etcd-1 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-8eb755 describe pod etcd-1
        machine: kubelab
    members: &id006 [*id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    taken_at: 2617.1359
    wall_time: 1798743222.0332
    seq: 22
    history: [[2612.8179, 2]]
    provider_note: etcdtui-8eb755/etcd 1/2 ready, 1 updated
    place: kube:41221cfa-9348-48ec-8eeb-db4323b77689
    measures:
      http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379: !measures.Measures
        at: 2617.013
        member: df885d25436498d2
        started: 1798743182.32
        uptime: 39.4947
        seconds: 4.126
        proposals: 0.0
        calls: 6.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 34201600.0
        own_memory: 14752008.0
        files: 18.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.0956, 0.0897]
        traffic:
        - !traffic.Traffic {seconds: 4.126, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 4}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 538.0, cpu: 0.11}
        - !traffic.Traffic {seconds: 39.4947, methods: {MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0009, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 6}, ours: {OK: 6}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, received: 11.0, sent: 803.0, cpu: 0.38}
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}}, valid_since: 1798743214.7604}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-8eb755/etcd 41221cfa-9348-48ec-8eeb-db4323b77689]], addresses: [[kube, '127.0.0.1:16443 etcdtui-8eb755/etcd on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      etcd-0: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-0, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: existing, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id009 'etcd-0=http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798743214.7604
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: {'http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}, 'http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380': !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: 260bf86b1cd00c4a, members: *id006}}
      addresses: [10.89.120.37]
      loopbacks: [127.0.0.1, '::1', 'fe80::788c:1bff:fec9:5556']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75654496256, size: 270553174016, free_inodes: 16283245, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-0.3799, 2.2143]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743183.6212
        had_data: false
        member_id: df885d25436498d2
        cluster_id: 260bf86b1cd00c4a
        began_at: 1798743183.4532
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: &id007 etcd-0=http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380', initial-cluster: *id007, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-8eb755 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: &id010 !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-8eb755, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798743181.0
        address: 10.89.120.37
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798743183.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id008 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798743181.0923}
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798743181.3008}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-8eb755/etcd-0 to kubelab, at: 1798743181.4732}
        - !pods.PodEvent {reason: Pulled, message: &id011 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743182.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743183.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743183.0}
        claims: [data-etcd-0]
        probes: &id012 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"2741557937113664586", "member_id":"16107226481916418258", "revision":"2", "raft_term":"2"}}']
    etcd-1: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798743209.1343
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: etcd-1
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
          initial-advertise-peer-urls: http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
          initial-cluster-state: existing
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
        given: {advertise-client-urls: 'http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2380', initial-cluster: *id009, initial-cluster-state: existing, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-1}
        logs_flags: true
      log:
      - &id018 '{"level":"warn","ts":"2026-12-31T18:53:29.134393Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id015 '{"level":"warn","ts":"2026-12-31T18:53:29.151447Z","caller":"schema/schema.go:39","msg":"Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster."}'
      - &id019 '{"level":"error","ts":"2026-12-31T18:53:29.163929Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"error validating peerURLs {ClusterID:260bf86b1cd00c4a Members:[&{ID:df885d25436498d2 RaftAttributes:{PeerURLs:[http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380] IsLearner:false} Attributes:{Name:etcd-0 ClientURLs:[http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379]}}] RemovedMemberIDs:[]}: member count is unequal","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:114\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id014 '{"level":"fatal","ts":"2026-12-31T18:53:29.164157Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"error validating peerURLs {ClusterID:260bf86b1cd00c4a Members:[&{ID:df885d25436498d2 RaftAttributes:{PeerURLs:[http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380] IsLearner:false} Attributes:{Name:etcd-0 ClientURLs:[http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379]}}] RemovedMemberIDs:[]}: member count is unequal","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id013 'discovery failed: error validating peerURLs {ClusterID:260bf86b1cd00c4a Members:[&{ID:df885d25436498d2 RaftAttributes:{PeerURLs:[http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380] IsLearner:false} Attributes:{Name:etcd-0 ClientURLs:[http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379]}}] RemovedMemberIDs:[]}: member count is unequal'
      last_logged: 1798743209.1642
      failed_at: 1798743209.1642
      log_command: kubectl logs --tail=100 -n etcdtui-8eb755 etcd-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-1
        workload: *id010
        created_at: 1798743188.0
        address: 10.89.120.39
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 2, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 1, exited_at: 1798743209.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798743188.8882}
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798743189.0687}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-8eb755/etcd-1 to kubelab, at: 1798743189.1875}
        - !pods.PodEvent {reason: Pulled, message: *id011, at: 1798743208.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743208.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743209.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.39:2379/health": dial tcp 10.89.120.39:2379: connect: connection refused', at: 1798743209.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-1_etcdtui-8eb755(a6c043bb-9530-4670-a7f3-20ef630d32f0), at: 1798743211.0}
        claims: [data-etcd-1]
        probes: *id012
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: 'crash: discovery failed: member count is unequal'
        topic: !evidence.LogTopic CRASH
        text: *id013
        error: 'error validating peerURLs {ClusterID:260bf86b1cd00c4a Members:[&{ID:df885d25436498d2 RaftAttributes:{PeerURLs:[http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2380] IsLearner:false} Attributes:{Name:etcd-0 ClientURLs:[http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379]}}] RemovedMemberIDs:[]}: member count is unequal'
        example: *id014
        times: 1
        first: 1798743209.1642
        last: 1798743209.1642
      - !evidence.LogGroup {key: 'other: Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster.: ', topic: !evidence.LogTopic OTHER, text: Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster., error: '', example: *id015, times: 1, first: 1798743209.1514, last: 1798743209.1514}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-8eb755.svc.cluster.local:2379', name: etcd-0, health: true, took: 0.0771}, !health.EndpointHealth {endpoint: 'http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2379', name: etcd-1, health: false, took: 3.9843, error: *id016}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: [[&id017 !health.Remedy {action: replace-member, row: 'http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2379'}, *id017]]
refused_commands: []
logs:
  df885d25436498d2: !logs.Log
    recent:
    - [1798743183.4537, '{"level":"warn","ts":"2026-12-31T18:53:03.453749Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798743183.5457, '{"level":"warn","ts":"2026-12-31T18:53:03.545719Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798743183.6774, '{"level":"warn","ts":"2026-12-31T18:53:03.677420Z","caller":"etcdserver/server.go:2334","msg":"Failed to detect schema version","error":"missing term information"}']
    - [1798743183.6776, '{"level":"error","ts":"2026-12-31T18:53:03.677570Z","caller":"version/monitor.go:120","msg":"failed to update storage version","cluster-version":"3.6.0","error":"cannot detect storage schema version: missing term information","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver/version.(*Monitor).UpdateStorageVersionIfNeeded\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/version/monitor.go:120\ngo.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorStorageVersion\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:2375\ngo.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).GoAttach.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:2556"}']
    startup_error: ''
    slow_clients: []
  http://etcd-1.etcd.etcdtui-8eb755.svc.cluster.local:2379: !logs.Log
    recent:
    - [1798743209.1344, *id018]
    - [1798743209.1514, *id015]
    - - 1798743209.1639
      - *id019
    - - 1798743209.1642
      - *id014
    startup_error: *id013
    slow_clients: []
