about: A preStop hook has removed the member of etcd-1.
expected:
  first: critical member-removed confirmed
  members:
  - etcd-1
  fix: replace-member http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379
  others:
  - no-failure-tolerance
  - even-voters

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-303daa
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 17777865388457723594, member_id: 12783295406778801099, revision: 2, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 12783295406778801099, raft_index: 10, raft_applied_index: 10, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.1601, read_at: 2656.0684, answered_at: 2656.0684, mean_rtt: 0.206, rtt_step: 0.5, answering_since: 2639.8501}
      member: &id005 !cluster.Member {id: 12783295406778801099, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2379']}
      node: &id007 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: 6ed215a9-b536-4c81-a309-28362b7a6c64/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.40], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 3 wanted, 2 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_stop: false
        describe_command: kubectl -n etcdtui-303daa describe pod etcd-0
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 17777865388457723594, member_id: 14190361685506481283, revision: 2, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 12783295406778801099, raft_index: 10, raft_applied_index: 10, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.1127, read_at: 2656.1131, answered_at: 2656.1131, mean_rtt: 0.1606, rtt_step: 0.5, answering_since: 2639.9732}
      member: &id006 !cluster.Member {id: 14190361685506481283, name: etcd-2, peer_urls: &id003 ['http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2380'], client_urls: &id004 ['http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2379']}
      node: &id009 !cluster.Node
        name: etcd-2
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · 1m old · on kubelab · PVC data-etcd-2 1Gi
        member_name: etcd-2
        peer_urls: *id003
        client_urls: *id004
        run: 4b889742-e601-4c6f-a4a9-0bdec7d06464/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.41], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-2 1Gi], [StatefulSet, 'etcd: 3 wanted, 2 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, 1m], [PVC, data-etcd-2 1Gi], [Kubernetes node, kubelab]]
        can_stop: false
        describe_command: kubectl -n etcdtui-303daa describe pod etcd-2
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id033 'connection refused: nothing listens on port 2379 of etcd-1', read_at: 2656.1148, has_failed: true}
      node: &id008 !cluster.Node
        name: etcd-1
        run_state: !cluster.RunState FAILED
        detail: 'server error: the member has been permanently removed from the cluster · CrashLoopBackOff · 2 restarts (Completed 0) · under 1m old · on kubelab · PVC data-etcd-1 1Gi'
        member_name: etcd-1
        peer_urls: ['http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2380']
        client_urls: ['http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379']
        run: b8ec4a37-9063-4e07-8c49-d13f27173c07/2
        restarts: 2
        last_end: Completed 0
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: Completed 0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.43], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-1 1Gi], [StatefulSet, 'etcd: 3 wanted, 2 ready, 3 updated']]
        cells: [[restarts, 2 (Completed 0)], [pod age, under 1m], [PVC, data-etcd-1 1Gi], [Kubernetes node, kubelab]]
        can_stop: false
        can_start: false
        describe_command: kubectl -n etcdtui-303daa describe pod etcd-1
        machine: kubelab
    members: &id014 [*id005, *id006]
    members_known: true
    alarms: []
    nodes:
    - *id007
    - *id008
    - *id009
    taken_at: 2656.4822
    wall_time: 1798743261.3794
    seq: 76
    history: [[2639.8501, 2], [2649.9943, 2]]
    provider_note: etcdtui-303daa/etcd 2/3 ready
    place: kube:cdb09995-657b-4901-9825-676f8e5e4d14
    measures:
      http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2379: !measures.Measures
        at: 2655.9488
        member: c4ee4ac4eaed5c83
        started: 1798743203.66
        uptime: 56.9259
        seconds: 15.5559
        active_peers: !set [b167637193eedbcb]
        proposals: 0.0
        calls: 15.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 41586688.0
        own_memory: 26994968.0
        files: 25.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.2602, 0.1539]
        traffic: [!traffic.Traffic {seconds: 15.5559, methods: {Status: !traffic.Calls {codes: {OK: 15}, ours: {OK: 15}}}, held: &id010 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 1140.0, cpu: 0.44}, !traffic.Traffic {seconds: 56.9259, methods: {Status: !traffic.Calls {codes: {OK: 17}, ours: {OK: 18}}}, held: &id011 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 25}, sent: 1292.0, cpu: 0.99}]
      http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2379: !measures.Measures
        at: 2655.8475
        member: b167637193eedbcb
        started: 1798743203.28
        uptime: 57.2518
        seconds: 15.501
        active_peers: !set [c4ee4ac4eaed5c83]
        proposals: 0.0
        calls: 17.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 45256704.0
        own_memory: 33446152.0
        files: 25.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.213, 0.2087]
        traffic:
        - !traffic.Traffic {seconds: 15.501, methods: {MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 15}, ours: {OK: 15}}}, held: *id010, sent: 1744.0, cpu: 0.45}
        - !traffic.Traffic {seconds: 57.2518, methods: {MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 17}, ours: {OK: 18}}}, held: *id011, received: 11.0, sent: 2226.0, cpu: 1.13}
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}, etcd-2: !facts.MemberSettings {values: {}}}, valid_since: 1798743239.385}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-303daa/etcd cdb09995-657b-4901-9825-676f8e5e4d14]], addresses: [[kube, '127.0.0.1:16443 etcdtui-303daa/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id012 'etcd-0=http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2380', where: StatefulSet etcd}
      etcd-2: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-2, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id012, where: StatefulSet etcd}
    valid_since: 1798743239.385
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: &id017
        http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2379: &id013 !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2379: *id013
        http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2380: &id015 !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: f6b7aa612fbc06ca, members: *id014}
        http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2380: *id015
      addresses: [10.89.120.40]
      loopbacks: [127.0.0.1, '::1', 'fe80::b090:ecff:fe8f:d6b8']
      sockets: &id018 [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id019 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id020 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: &id021 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75493888000, size: 270553174016, free_inodes: 16281998, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-1.9208, 2.616]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743206.5225
        had_data: false
        member_id: b167637193eedbcb
        cluster_id: f6b7aa612fbc06ca
        began_at: 1798743204.8514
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id012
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2380', initial-cluster: *id012, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-303daa etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: &id022 !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-303daa, name: etcd, container: etcd}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798743201.0
        address: 10.89.120.40
        is_ready: true
        containers: &id023 [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798743204.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id016 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798743201.2263}
        - !pods.PodEvent {reason: FailedScheduling, message: *id016, at: 1798743201.4156}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-303daa/etcd-0 to kubelab, at: 1798743201.6876}
        - !pods.PodEvent {reason: Pulled, message: &id024 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743203.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743203.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743204.0}
        claims: [data-etcd-0]
        probes: &id025 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
        has_hooks: true
      http_api: [200, '{"header":{"cluster_id":"17777865388457723594", "member_id":"12783295406778801099", "revision":"2", "raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: &id026 'other: rejected stream from remote peer because it was removed: ', topic: !evidence.LogTopic OTHER, text: rejected stream from remote peer because it was removed (remote-peer-id-stream-handler=b167637193eedbcb remote-peer-id-from=12c6580c7121e433), error: '', example: '{"level":"warn","ts":"2026-12-31T18:53:53.341855Z","caller":"rafthttp/http.go:405","msg":"rejected stream from remote peer because it was removed","local-member-id":"b167637193eedbcb","remote-peer-id-stream-handler":"b167637193eedbcb","remote-peer-id-from":"12c6580c7121e433"}', times: 8, first: 1798743217.5536, last: 1798743233.3419}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: &id027 'lost TCP streaming connection with remote peer: context canceled (stream-reader-type=stream Message remote-peer-id=12c6580c7121e433)', error: context canceled, example: &id036 '{"level":"warn","ts":"2026-12-31T18:53:32.799638Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"b167637193eedbcb","remote-peer-id":"12c6580c7121e433","error":"context canceled"}', times: 5, first: 1798743212.5657, last: 1798743212.7996}
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: &id028 'peer became inactive (message send to peer failed): failed to dial 12c6580c7121e433 on stream MsgApp v2 (dial tcp: lookup etcd-1.etcd.etcdtui-303daa.svc.cluster.local on 10.89.120.1:53: no such host) (peer-id=12c6580c7121e433)'
        error: &id029 'failed to dial 12c6580c7121e433 on stream MsgApp v2 (dial tcp: lookup etcd-1.etcd.etcdtui-303daa.svc.cluster.local on 10.89.120.1:53: no such host)'
        example: &id035 '{"level":"warn","ts":"2026-12-31T18:53:26.481808Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"12c6580c7121e433","error":"failed to dial 12c6580c7121e433 on stream MsgApp v2 (dial tcp: lookup etcd-1.etcd.etcdtui-303daa.svc.cluster.local on 10.89.120.1:53: no such host)"}'
        times: 1
        first: 1798743206.4818
        last: 1798743206.4818
      - !evidence.LogGroup
        key: 'slow: leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk: '
        topic: !evidence.LogTopic SLOW
        text: leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk (to=c4ee4ac4eaed5c83 heartbeat-interval=100ms expected-duration=200ms exceeded-duration=34.949204ms)
        error: ''
        example: &id037 '{"level":"warn","ts":"2026-12-31T18:53:32.799859Z","caller":"etcdserver/raft.go:387","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"c4ee4ac4eaed5c83","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"34.949204ms"}'
        times: 1
        first: 1798743212.7999
        last: 1798743212.7999
      - !evidence.LogGroup {key: 'slow: apply request took too long: ', topic: !evidence.LogTopic SLOW, text: 'apply request took too long (took=125.447695ms expected-duration=100ms prefix=read-only range  request=limit:1 keys_only:true  response=range_response_count:0 size:4)', error: '', example: &id038 '{"level":"warn","ts":"2026-12-31T18:53:32.880633Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"125.447695ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}', times: 1, first: 1798743212.8806, last: 1798743212.8806}
    etcd-2: !evidence.NodeEvidence
      probes: *id017
      addresses: [10.89.120.41]
      loopbacks: [127.0.0.1, '::1', 'fe80::94de:75ff:fefe:9a79']
      sockets: *id018
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id019
        unlimited: *id020
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: *id021, free: 75492777984, size: 270553174016, free_inodes: 16282019, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-1.6643, 1.8892]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743206.5318
        had_data: false
        member_id: c4ee4ac4eaed5c83
        cluster_id: f6b7aa612fbc06ca
        began_at: 1798743205.2235
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: etcd-2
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
          initial-advertise-peer-urls: http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id012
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
        given: {advertise-client-urls: 'http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2380', initial-cluster: *id012, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-2}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-303daa etcd-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-2
        workload: *id022
        created_at: 1798743201.0
        address: 10.89.120.41
        is_ready: true
        containers: *id023
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: *id016, at: 1798743201.4307}
        - !pods.PodEvent {reason: FailedScheduling, message: *id016, at: 1798743201.6524}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-303daa/etcd-2 to kubelab, at: 1798743201.8117}
        - !pods.PodEvent {reason: Pulled, message: *id024, at: 1798743204.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743204.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743205.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.41:2379/health": dial tcp 10.89.120.41:2379: connect: connection refused', at: 1798743205.0}
        claims: [data-etcd-2]
        probes: *id025
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
        has_hooks: true
      http_api: [200, '{"header":{"cluster_id":"17777865388457723594", "member_id":"14190361685506481283", "revision":"2", "raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: *id026, topic: !evidence.LogTopic OTHER, text: rejected stream from remote peer because it was removed (remote-peer-id-stream-handler=c4ee4ac4eaed5c83 remote-peer-id-from=12c6580c7121e433), error: '', example: '{"level":"warn","ts":"2026-12-31T18:53:53.341493Z","caller":"rafthttp/http.go:405","msg":"rejected stream from remote peer because it was removed","local-member-id":"c4ee4ac4eaed5c83","remote-peer-id-stream-handler":"c4ee4ac4eaed5c83","remote-peer-id-from":"12c6580c7121e433"}', times: 7, first: 1798743212.6722, last: 1798743233.3415}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: *id027, error: context canceled, example: &id040 '{"level":"warn","ts":"2026-12-31T18:53:32.671584Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c4ee4ac4eaed5c83","remote-peer-id":"12c6580c7121e433","error":"context canceled"}', times: 5, first: 1798743212.6144, last: 1798743212.6716}
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: *id028
        error: *id029
        example: &id039 '{"level":"warn","ts":"2026-12-31T18:53:26.502854Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"12c6580c7121e433","error":"failed to dial 12c6580c7121e433 on stream MsgApp v2 (dial tcp: lookup etcd-1.etcd.etcdtui-303daa.svc.cluster.local on 10.89.120.1:53: no such host)"}'
        times: 1
        first: 1798743206.5029
        last: 1798743206.5029
    etcd-1: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        member_id: 12c6580c7121e433
        cluster_id: f6b7aa612fbc06ca
        began_at: 1798743233.214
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
          initial-advertise-peer-urls: http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379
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
        given: {advertise-client-urls: 'http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2380', initial-cluster: *id012, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-1}
        logs_flags: true
        revision: 2
        highest_revision: 2
      log:
      - '{"level":"warn","ts":"2026-12-31T18:53:53.214295Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - '{"level":"warn","ts":"2026-12-31T18:53:53.260228Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id032 '{"level":"warn","ts":"2026-12-31T18:53:53.333017Z","caller":"membership/cluster.go:511","msg":"skipped attributes update of removed member","cluster-id":"f6b7aa612fbc06ca","local-member-id":"12c6580c7121e433","updated-peer-id":"12c6580c7121e433"}'
      - &id031 '{"level":"warn","ts":"2026-12-31T18:53:53.369575Z","caller":"etcdserver/server.go:860","msg":"server error","error":"the member has been permanently removed from the cluster"}'
      - '{"level":"warn","ts":"2026-12-31T18:53:53.369677Z","caller":"etcdserver/server.go:861","msg":"data-dir used by this member must be removed"}'
      - '{"level":"error","ts":"2026-12-31T18:53:53.370023Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"server is stopping","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}'
      - '{"level":"warn","ts":"2026-12-31T18:53:53.370076Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"12c6580c7121e433","local-member-attributes":"{Name:etcd-1 ClientURLs:[http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379]}","publish-timeout":"7s","error":"context canceled"}'
      - '{"level":"warn","ts":"2026-12-31T18:53:53.370103Z","caller":"etcdserver/server.go:1817","msg":"stopped publish because server is stopping","local-member-id":"12c6580c7121e433","local-member-attributes":"{Name:etcd-1 ClientURLs:[http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379]}","publish-timeout":"7s"}'
      exit_error: &id030 'server error: the member has been permanently removed from the cluster'
      last_logged: 1798743233.3851
      failed_at: 1798743233.3851
      log_command: kubectl logs --tail=100 -n etcdtui-303daa etcd-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-1
        workload: *id022
        created_at: 1798743215.0
        address: 10.89.120.43
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 2, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Completed, exit_code: 0, exited_at: 1798743233.0}]
        events:
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-303daa/etcd-1 to kubelab, at: 1798743215.717}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.43:2379/health": read tcp 10.89.120.1:46930->10.89.120.43:2379: read: connection reset by peer', at: 1798743217.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.43:2379/health": read tcp 10.89.120.1:46946->10.89.120.43:2379: read: connection reset by peer', at: 1798743219.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743233.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-1_etcdtui-303daa(b8ec4a37-9063-4e07-8c49-d13f27173c07), at: 1798743247.0}
        - !pods.PodEvent {reason: Pulled, message: *id024, at: 1798743262.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743262.0}
        claims: [data-etcd-1]
        probes: *id025
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
        has_hooks: true
      warnings:
      - !evidence.LogGroup {key: 'crash: server error: the member has been permanently removed from the cluster', topic: !evidence.LogTopic CRASH, text: *id030, error: the member has been permanently removed from the cluster, example: *id031, times: 1, first: 1798743233.3696, last: 1798743233.3696}
      - !evidence.LogGroup {key: 'other: skipped attributes update of removed member: ', topic: !evidence.LogTopic OTHER, text: skipped attributes update of removed member (cluster-id=f6b7aa612fbc06ca updated-peer-id=12c6580c7121e433), error: '', example: *id032, times: 1, first: 1798743233.333, last: 1798743233.333}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-303daa.svc.cluster.local:2379', name: etcd-0, health: true, took: 0.1051}, !health.EndpointHealth {endpoint: 'http://etcd-2.etcd.etcdtui-303daa.svc.cluster.local:2379', name: etcd-2, health: true, took: 0.1071}, !health.EndpointHealth {endpoint: 'http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379', name: etcd-1, health: false, took: 3.9985, error: *id033}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'pod etcd-1 is running but is not a member: replace it, which adds a new member', remedy: replace-member, row: etcd-1, candidates: [!health.Remedy {action: replace-member, row: etcd-1}], code: !codes.Code POD_WITHOUT_MEMBER, members: [etcd-1], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}
of_sources: []
hashes: []
plans: [[&id034 !health.Remedy {action: replace-member, row: 'http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379'}, *id034]]
refused_commands: []
logs:
  b167637193eedbcb: !logs.Log
    recent:
    - [1798743204.8516, '{"level":"warn","ts":"2026-12-31T18:53:24.851553Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798743204.9485, '{"level":"warn","ts":"2026-12-31T18:53:24.948451Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798743206.4818, *id035]
    - [1798743212.5657, '{"level":"warn","ts":"2026-12-31T18:53:32.565703Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"12c6580c7121e433"}']
    - [1798743212.7322, '{"level":"warn","ts":"2026-12-31T18:53:32.732197Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"12c6580c7121e433"}']
    - [1798743212.7994, '{"level":"warn","ts":"2026-12-31T18:53:32.799393Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"b167637193eedbcb","remote-peer-id":"12c6580c7121e433","error":"context canceled"}']
    - [1798743212.7995, '{"level":"warn","ts":"2026-12-31T18:53:32.799476Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"12c6580c7121e433","error":"failed to read 12c6580c7121e433 on stream MsgApp v2 (context canceled)"}']
    - [1798743212.7996, *id036]
    - [1798743212.7999, *id037]
    - [1798743212.8806, *id038]
    - [1798743264.6824, '{"level":"warn","ts":"2026-12-31T18:54:24.682420Z","caller":"rafthttp/http.go:405","msg":"rejected stream from remote peer because it was removed","local-member-id":"b167637193eedbcb","remote-peer-id-stream-handler":"b167637193eedbcb","remote-peer-id-from":"12c6580c7121e433"}']
    startup_error: ''
    slow_clients: ['address not logged: no key: 1 request, 4 B returned']
  c4ee4ac4eaed5c83: !logs.Log
    recent:
    - [1798743205.2236, '{"level":"warn","ts":"2026-12-31T18:53:25.223567Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798743205.5437, '{"level":"warn","ts":"2026-12-31T18:53:25.543738Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798743206.5029, *id039]
    - [1798743212.6144, '{"level":"warn","ts":"2026-12-31T18:53:32.614381Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"12c6580c7121e433"}']
    - [1798743212.6145, '{"level":"warn","ts":"2026-12-31T18:53:32.614498Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"12c6580c7121e433"}']
    - [1798743212.6713, '{"level":"warn","ts":"2026-12-31T18:53:32.671335Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c4ee4ac4eaed5c83","remote-peer-id":"12c6580c7121e433","error":"context canceled"}']
    - [1798743212.6714, '{"level":"warn","ts":"2026-12-31T18:53:32.671421Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"12c6580c7121e433","error":"failed to read 12c6580c7121e433 on stream MsgApp v2 (context canceled)"}']
    - [1798743212.6716, *id040]
    - [1798743264.6535, '{"level":"warn","ts":"2026-12-31T18:54:24.653460Z","caller":"rafthttp/http.go:405","msg":"rejected stream from remote peer because it was removed","local-member-id":"c4ee4ac4eaed5c83","remote-peer-id-stream-handler":"c4ee4ac4eaed5c83","remote-peer-id-from":"12c6580c7121e433"}']
    - [1798743266.4692, '{"level":"warn","ts":"2026-12-31T18:54:26.469224Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"102.24136ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    startup_error: ''
    slow_clients: ['address not logged: no key: 1 request, 4 B returned']
  http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379: !logs.Log
    recent:
    - [1798743264.0651, '{"level":"warn","ts":"2026-12-31T18:54:24.065088Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798743264.2969, '{"level":"warn","ts":"2026-12-31T18:54:24.296908Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798743264.6063, '{"level":"warn","ts":"2026-12-31T18:54:24.606263Z","caller":"membership/cluster.go:511","msg":"skipped attributes update of removed member","cluster-id":"f6b7aa612fbc06ca","local-member-id":"12c6580c7121e433","updated-peer-id":"12c6580c7121e433"}']
    - [1798743264.6602, '{"level":"warn","ts":"2026-12-31T18:54:24.660165Z","caller":"etcdserver/server.go:860","msg":"server error","error":"the member has been permanently removed from the cluster"}']
    - [1798743264.6663, '{"level":"warn","ts":"2026-12-31T18:54:24.666347Z","caller":"etcdserver/server.go:861","msg":"data-dir used by this member must be removed"}']
    - [1798743264.6668, '{"level":"error","ts":"2026-12-31T18:54:24.666761Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"server is stopping","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798743264.6668, '{"level":"warn","ts":"2026-12-31T18:54:24.666825Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"12c6580c7121e433","local-member-attributes":"{Name:etcd-1 ClientURLs:[http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379]}","publish-timeout":"7s","error":"context canceled"}']
    - [1798743264.6669, '{"level":"warn","ts":"2026-12-31T18:54:24.666853Z","caller":"etcdserver/server.go:1817","msg":"stopped publish because server is stopping","local-member-id":"12c6580c7121e433","local-member-attributes":"{Name:etcd-1 ClientURLs:[http://etcd-1.etcd.etcdtui-303daa.svc.cluster.local:2379]}","publish-timeout":"7s"}']
    startup_error: *id030
    slow_clients: []
