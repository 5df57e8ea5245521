about: The member of etcd-1 was removed, and a file has replaced its data.
expected:
  first: critical member-not-added confirmed
  members:
  - etcd-1
  fix: replace-member http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2379

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-a25b29
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 3275566964394038581, member_id: 11011183056014099024, revision: 2, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 11011183056014099024, raft_index: 9, raft_applied_index: 9, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0327, read_at: 3012.1526, answered_at: 3012.1526, mean_rtt: 0.0654, rtt_step: 0.1, answering_since: 3008.5037}
      member: &id003 !cluster.Member {id: 11011183056014099024, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2379']}
      node: &id004 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: 2faa631e-1a5e-41bf-ac8a-172db97027b7/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.62], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 2 wanted, 1 ready, 2 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-a25b29 describe pod etcd-0
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id015 'connection refused: nothing listens on port 2379 of etcd-1', read_at: 3012.1968, has_failed: true}
      node: &id005 !cluster.Node
        name: etcd-1
        run_state: !cluster.RunState FAILED
        detail: 'discovery failed: cannot access member directory: open /var/lib/etcd/data/member/.touch: not a directory · CrashLoopBackOff · 2 restarts (Error 1) · under 1m old · on kubelab · PVC data-etcd-1 1Gi'
        member_name: etcd-1
        peer_urls: ['http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2380']
        client_urls: ['http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2379']
        run: 1ac781e1-0dc0-4efe-bb18-b6c44f7d247b/2
        restarts: 2
        last_end: Error 1
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: Error 1'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.63], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-1 1Gi], [StatefulSet, 'etcd: 2 wanted, 1 ready, 2 updated']]
        cells: [[restarts, 2 (Error 1)], [pod age, under 1m], [PVC, data-etcd-1 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-a25b29 describe pod etcd-1
        machine: kubelab
    members: &id006 [*id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    taken_at: 3012.2562
    wall_time: 1798743617.1535
    seq: 25
    history: [[3008.5037, 2]]
    provider_note: etcdtui-a25b29/etcd 1/2 ready
    place: kube:5d3cb925-e3a4-4f47-955b-9ba1cf5173f7
    measures:
      http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2379: !measures.Measures
        at: 3012.186
        member: 98cf94a652854250
        started: 1798743578.71
        uptime: 38.2523
        seconds: 3.4286
        active_peers: !set []
        proposals: 0.0
        calls: 5.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 36290560.0
        own_memory: 21420296.0
        files: 18.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.1209, 0.1189]
        traffic:
        - !traffic.Traffic {seconds: 3.4286, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 463.0, cpu: 0.1}
        - !traffic.Traffic {seconds: 38.2523, methods: {MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 2}}, MemberRemove: !traffic.Calls {codes: {OK: 1, Unavailable: 2}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0022, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 6}, ours: {OK: 6}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, received: 46.0, sent: 1267.0, cpu: 0.5}
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}}, valid_since: 1798743609.4764}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-a25b29/etcd 5d3cb925-e3a4-4f47-955b-9ba1cf5173f7]], addresses: [[kube, '127.0.0.1:16443 etcdtui-a25b29/etcd on machine#01a41dba316e']], uid: 'kube:5d3cb925-e3a4-4f47-955b-9ba1cf5173f7'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id007 'etcd-0=http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798743609.4764
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: {'http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}, 'http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2380': !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: 2d7526cca6b61535, members: *id006}}
      addresses: [10.89.120.62]
      loopbacks: [127.0.0.1, '::1', 'fe80::74cf:c2ff:fe84:863f']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75254579200, size: 270553174016, free_inodes: 16274142, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-0.7484, 1.4173]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743581.8055
        had_data: false
        member_id: 98cf94a652854250
        cluster_id: 2d7526cca6b61535
        began_at: 1798743580.1357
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id007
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2380', initial-cluster: *id007, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log_command: kubectl logs --tail=100 -n etcdtui-a25b29 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: &id009 !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-a25b29, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798743576.0
        address: 10.89.120.62
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798743580.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id008 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798743576.8169}
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798743576.894}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-a25b29/etcd-0 to kubelab, at: 1798743577.1879}
        - !pods.PodEvent {reason: Pulled, message: &id010 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743579.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743579.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743580.0}
        claims: [data-etcd-0]
        probes: &id011 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"3275566964394038581", "member_id":"11011183056014099024", "revision":"2", "raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'lost TCP streaming connection with remote peer: context canceled (stream-reader-type=stream Message remote-peer-id=df6b33f2993f867f)', error: context canceled, example: &id021 '{"level":"warn","ts":"2026-12-31T18:59:48.434934Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"98cf94a652854250","remote-peer-id":"df6b33f2993f867f","error":"context canceled"}', times: 5, first: 1798743588.4343, last: 1798743588.4349}
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: 'failed to get version: Get "http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2380/version": dial tcp: lookup etcd-1.etcd.etcdtui-a25b29.svc.cluster.local on 10.89.120.1:53: no such host (remote-member-id=df6b33f2993f867f)'
        error: 'Get "http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2380/version": dial tcp: lookup etcd-1.etcd.etcdtui-a25b29.svc.cluster.local on 10.89.120.1:53: no such host'
        example: &id018 '{"level":"warn","ts":"2026-12-31T18:59:41.937829Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"df6b33f2993f867f","error":"Get \"http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2380/version\": dial tcp: lookup etcd-1.etcd.etcdtui-a25b29.svc.cluster.local on 10.89.120.1:53: no such host"}'
        times: 3
        first: 1798743581.5117
        last: 1798743581.9378
      - !evidence.LogGroup
        key: 'other: rejecting member remove request; local member has not been connected to all peers, reconfigure breaks active quorum: unhealthy cluster'
        topic: !evidence.LogTopic OTHER
        text: 'rejecting member remove request; local member has not been connected to all peers, reconfigure breaks active quorum: etcdserver: unhealthy cluster (requested-member-remove=df6b33f2993f867f active-peers=1)'
        error: 'etcdserver: unhealthy cluster'
        example: &id020 '{"level":"warn","ts":"2026-12-31T18:59:47.248292Z","caller":"etcdserver/server.go:1644","msg":"rejecting member remove request; local member has not been connected to all peers, reconfigure breaks active quorum","local-member-id":"98cf94a652854250","requested-member-remove":"df6b33f2993f867f","active-peers":1,"error":"etcdserver: unhealthy cluster"}'
        times: 2
        first: 1798743586.1423
        last: 1798743587.2483
      - !evidence.LogGroup {key: 'other: rejected stream from remote peer because it was removed: ', topic: !evidence.LogTopic OTHER, text: rejected stream from remote peer because it was removed (remote-peer-id-stream-handler=98cf94a652854250 remote-peer-id-from=df6b33f2993f867f), error: '', example: &id022 '{"level":"warn","ts":"2026-12-31T18:59:48.479947Z","caller":"rafthttp/http.go:405","msg":"rejected stream from remote peer because it was removed","local-member-id":"98cf94a652854250","remote-peer-id-stream-handler":"98cf94a652854250","remote-peer-id-from":"df6b33f2993f867f"}', times: 2, first: 1798743588.4687, last: 1798743588.4799}
      - !evidence.LogGroup {key: 'slow: apply request took too long: ', topic: !evidence.LogTopic SLOW, text: 'apply request took too long (took=166.555481ms expected-duration=100ms prefix=read-only range  request=limit:1 keys_only:true  response=range_response_count:0 size:4)', error: '', example: &id019 '{"level":"warn","ts":"2026-12-31T18:59:42.106856Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"166.555481ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}', times: 1, first: 1798743582.1069, last: 1798743582.1069}
    etcd-1: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798743606.9344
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
          initial-advertise-peer-urls: http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id007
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
        given: {advertise-client-urls: 'http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2380', initial-cluster: *id007, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-1}
        logs_flags: true
      log:
      - &id014 '{"level":"warn","ts":"2026-12-31T19:00:06.934540Z","caller":"etcdmain/etcd.go:238","msg":"found invalid file under data directory","filename":"old","data-dir":"/var/lib/etcd/data"}'
      - &id023 '{"level":"warn","ts":"2026-12-31T19:00:06.934608Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id024 '{"level":"warn","ts":"2026-12-31T19:00:06.935589Z","caller":"fileutil/fileutil.go:56","msg":"check file permission","error":"directory \"/var/lib/etcd/data/member\" exist, but the permission is \"-rw-r--r--\". The recommended permission is \"-rwx------\" to prevent possible unprivileged access to the data"}'
      - &id025 '{"level":"error","ts":"2026-12-31T19:00:06.935701Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"cannot access member directory: open /var/lib/etcd/data/member/.touch: not a directory","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:114\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id013 '{"level":"fatal","ts":"2026-12-31T19:00:06.935951Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"cannot access member directory: open /var/lib/etcd/data/member/.touch: not a directory","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id012 'discovery failed: cannot access member directory: open /var/lib/etcd/data/member/.touch: not a directory'
      last_logged: 1798743606.936
      failed_at: 1798743606.936
      log_command: kubectl logs --tail=100 -n etcdtui-a25b29 etcd-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-1
        workload: *id009
        created_at: 1798743576.0
        address: 10.89.120.63
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 2, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 1, exited_at: 1798743606.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798743577.023}
        - !pods.PodEvent {reason: FailedScheduling, message: *id008, at: 1798743577.2329}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-a25b29/etcd-1 to kubelab, at: 1798743577.3267}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.63:2379/health": dial tcp 10.89.120.63:2379: connect: connection refused', at: 1798743591.0}
        - !pods.PodEvent {reason: Pulled, message: *id010, at: 1798743606.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743606.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743606.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-1_etcdtui-a25b29(1ac781e1-0dc0-4efe-bb18-b6c44f7d247b), at: 1798743608.0}
        claims: [data-etcd-1]
        probes: *id011
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: 'crash: discovery failed: not a directory'
        topic: !evidence.LogTopic CRASH
        text: *id012
        error: 'cannot access member directory: open /var/lib/etcd/data/member/.touch: not a directory'
        example: *id013
        times: 1
        first: 1798743606.936
        last: 1798743606.936
      - !evidence.LogGroup {key: 'other: found invalid file under data directory: ', topic: !evidence.LogTopic OTHER, text: found invalid file under data directory (filename=old data-dir=/var/lib/etcd/data), error: '', example: *id014, times: 1, first: 1798743606.9345, last: 1798743606.9345}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-a25b29.svc.cluster.local:2379', name: etcd-0, health: true, took: 0.0395}, !health.EndpointHealth {endpoint: 'http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2379', name: etcd-1, health: false, took: 4.0028, error: *id015}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-1 keeps failing (2 restarts, discovery failed: cannot access member directory: open /var/lib/etcd/data/member/.touch: not a directory)', remedy: replace-member, row: etcd-1, candidates: [&id016 !health.Remedy {action: replace-member, row: etcd-1}], manual: [replace the member], code: !codes.Code POD_FAILING, members: [etcd-1], is_observed: true}]
of_sources: []
hashes: []
plans: [[!health.Remedy {action: scale, options: [[voters, '2']]}, [refused, no member of this cluster runs on etcd-1 (run `etcdtui replace-member etcd-1` first)]], [*id016, &id017 !health.Remedy {action: replace-member, row: 'http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2379'}], [*id017, *id017]]
refused_commands: []
logs:
  98cf94a652854250: !logs.Log
    recent:
    - [1798743580.1358, '{"level":"warn","ts":"2026-12-31T18:59:40.135783Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798743580.2046, '{"level":"warn","ts":"2026-12-31T18:59:40.204577Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798743581.5117, '{"level":"warn","ts":"2026-12-31T18:59:41.511709Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"df6b33f2993f867f","error":"failed to dial df6b33f2993f867f on stream Message (dial tcp: lookup etcd-1.etcd.etcdtui-a25b29.svc.cluster.local on 10.89.120.1:53: no such host)"}']
    - [1798743581.9377, '{"level":"warn","ts":"2026-12-31T18:59:41.937740Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2380/version","remote-member-id":"df6b33f2993f867f","error":"Get \"http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2380/version\": dial tcp: lookup etcd-1.etcd.etcdtui-a25b29.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1798743581.9378, *id018]
    - [1798743582.1069, *id019]
    - [1798743587.2483, *id020]
    - [1798743588.4343, '{"level":"warn","ts":"2026-12-31T18:59:48.434327Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"df6b33f2993f867f"}']
    - [1798743588.4344, '{"level":"warn","ts":"2026-12-31T18:59:48.434409Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"df6b33f2993f867f"}']
    - [1798743588.4348, '{"level":"warn","ts":"2026-12-31T18:59:48.434751Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"98cf94a652854250","remote-peer-id":"df6b33f2993f867f","error":"context canceled"}']
    - [1798743588.4348, '{"level":"warn","ts":"2026-12-31T18:59:48.434813Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"df6b33f2993f867f","error":"failed to read df6b33f2993f867f on stream MsgApp v2 (context canceled)"}']
    - [1798743588.4349, *id021]
    - [1798743588.4799, *id022]
    startup_error: ''
    slow_clients: ['address not logged: no key: 1 request, 4 B returned']
  http://etcd-1.etcd.etcdtui-a25b29.svc.cluster.local:2379: !logs.Log
    recent:
    - [1798743606.9345, *id014]
    - [1798743606.9346, *id023]
    - [1798743606.9356, *id024]
    - - 1798743606.9357
      - *id025
    - [1798743606.936, *id013]
    startup_error: *id012
    slow_clients: []
