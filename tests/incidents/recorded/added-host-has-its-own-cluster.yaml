about: n2 was added to the single member n1, but runs its own cluster
expected:
  first: critical other-cluster confirmed
  members:
  - n2
  fix: recover-quorum node=n1 --override

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 843642746245622503, member_id: 11961080604765263257, revision: 2, raft_term: 2, version: 3.5.36, db_size: 106496, leader: 0, raft_index: 6, raft_applied_index: 6, errors: ['etcdserver: no leader'], db_size_in_use: 106496}, reason: '', rtt: 0.0156, read_at: 3237.5008, answered_at: 3237.5008, mean_rtt: 0.0324, rtt_step: 0.05, answering_since: 3230.5596}
      member: &id001 !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}
      node: &id003 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 45; pid file /run/etcd/etcd.pid
        pid: 45
        member_name: n1
        peer_urls: ['http://192.0.2.11:2380']
        client_urls: ['http://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474684928, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://192.0.2.12:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 11013511575783449081, member_id: 11063083019807938392, revision: 1, raft_term: 2, version: 3.5.36, db_size: 36864, leader: 11063083019807938392, raft_index: 4, raft_applied_index: 4, db_size_in_use: 24576}, reason: '', rtt: 0.0142, read_at: 3237.4953, answered_at: 3237.4953, mean_rtt: 0.0267, rtt_step: 0.05, answering_since: 3230.6372}
      member: &id002 !cluster.Member {id: 7519201537739488022, peer_urls: ['http://192.0.2.12:2380']}
      node: &id004 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: pid 45; pid file /run/etcd/etcd.pid
        pid: 45
        member_name: n2
        peer_urls: ['http://192.0.2.12:2380']
        client_urls: ['http://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474795520, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    members: [*id001, *id002]
    members_known: true
    alarms: []
    nodes:
    - *id003
    - *id004
    taken_at: 3237.5153
    wall_time: 1798743842.4126
    seq: 39
    history: [[3230.5596, 2]]
    measures:
      http://192.0.2.12:2379: !measures.Measures
        at: 3237.2686
        member: 9987f7644c4ed758
        started: 1798743826.97
        uptime: 15.0534
        seconds: 6.4971
        proposals: 0.0
        calls: 77.0
        size: 36864.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 35819520.0
        own_memory: 17676552.0
        files: 21.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.1424, 0.2568]
        traffic: [!traffic.Traffic {seconds: 6.4971, methods: {Status: !traffic.Calls {codes: {OK: 77}, ours: {OK: 77}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 4697.0, cpu: 0.38}, !traffic.Traffic {seconds: 15.0534, methods: {Status: !traffic.Calls {codes: {OK: 80}, ours: {OK: 80}}}, held: &id005 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 21}, sent: 4880.0, cpu: 0.57}]
      http://192.0.2.11:2379: !measures.Measures
        at: 3237.1417
        member: a5fe4b7000d91599
        started: 1798743826.9
        uptime: 15.0349
        seconds: 6.3979
        lost_messages: {685991f5cb887b16: 0.7815}
        proposals: 0.0
        calls: 70.0
        size: 106496.0
        in_use: 106496.0
        quota: 2147483648.0
        memory: 38895616.0
        own_memory: 22898968.0
        files: 21.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 20.0
        compact_revision: -1.0
        clock: [-0.104, 0.0377]
        traffic:
        - !traffic.Traffic {seconds: 6.3979, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 69}, ours: {OK: 69}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, sent: 5094.0, cpu: 0.36}
        - !traffic.Traffic
          seconds: 15.0349
          methods: {MemberAdd: !traffic.Calls {codes: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 74}, ours: {OK: 74}}, Txn: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0003, is_apply_time: true}, Put: !traffic.Calls {codes: {Unknown: 1}}}
          held: *id005
          received: 40883.0
          sent: 5931.0
          cpu: 0.65
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798743834.6487, storage: &id007 {n1: &id006 !mounts.NodeStorage {has_data: true}, n2: *id006}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#70afdfbb26b9 /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#70afdfbb26b9 http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#32ef6e713c90 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#32ef6e713c90 http://192.0.2.12:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n1=http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.yaml}
        is_verified: true
      n2: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n2=http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798743834.6487
    storage: *id007
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id013
        http://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: bb5389b9f4e2ae7, members: [!cluster.Member {id: 7519201537739488022, peer_urls: ['http://192.0.2.12:2380']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}]}
        http://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 98d7da6d1439a1f9, members: [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}]}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::6050:d4ff:fef0:f7cd']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id014 !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798741023.3621}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743816.014}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 316, mode: 420, owner: root, group: root, changed: 1798743827.7696}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743817.662}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743828.002}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743828.01}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743828.0071}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798743828.626}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743828.018}
        &id015 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798743828.658}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id016 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 20}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id017 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 41234432
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474684928, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id018 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636585984, size: 12636766208, free_inodes: 3085053, inodes: 3085148}}
        oom_kills: &id019
        - !surroundings.OomKill {time: 1798743386.1671, is_own: false, used: 30019584, limit: !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31461376, where: &id008 the cgroup /kubelab-c7b7c216/kubepods/burstable/pod0bc8614d-e9cf-46be-96d1-d58377c1fe46}}
        - !surroundings.OomKill {time: 1798743388.7343, is_own: false, used: 30035968, limit: &id009 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31457280, where: *id008}}
        - !surroundings.OomKill {time: 1798743401.144, is_own: false, used: 30072832, limit: *id009}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743826.9
      booted: 1798740604
      clock: [-1.8202, 0.259]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743828.4169
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: bb5389b9f4e2ae7
        began_at: 1798743827.9924
        version: 3.5.36
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n1
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.11:2380
          listen-peer-urls: http://192.0.2.11:2380
          advertise-client-urls: http://192.0.2.11:2379
          listen-client-urls: http://192.0.2.11:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: n1=http://192.0.2.11:2380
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
          auto-compaction-mode: ''
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - &id023 '{"level":"warn","ts":"2026-12-31T19:03:47.992481Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id024 '{"level":"warn","ts":"2026-12-31T19:03:48.015503Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - &id011 '{"level":"warn","ts":"2026-12-31T19:03:50.416358Z","logger":"raft","caller":"etcdserver/zap_raft.go:85","msg":"a5fe4b7000d91599 stepped down to follower since quorum is not active"}'
      - &id012 '{"level":"warn","ts":"2026-12-31T19:03:52.636968Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T19:03:48.664461Z","time spent":"3.972088892s","remote":"192.0.2.100:49266","response type":"/etcdserverpb.KV/Put","request count":1,"request size":9,"response count":0,"response size":0,"request content":"key:\"/new\" value_size:1 "}'
      - '{"level":"warn","ts":"2026-12-31T19:04:03.565352Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"685991f5cb887b16","remote-peer-cluster-id":"98d7da6d1439a1f9","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"bb5389b9f4e2ae7","error":"cluster ID mismatch"}'
      - &id010 '{"level":"error","ts":"2026-12-31T19:04:03.617592Z","caller":"rafthttp/util.go:99","msg":"request sent was ignored due to cluster ID mismatch","remote-peer-id":"685991f5cb887b16","remote-peer-cluster-id":"98d7da6d1439a1f9","local-member-cluster-id":"bb5389b9f4e2ae7","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.checkPostResponse\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/util.go:99\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).post\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:163\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:100"}'
      last_logged: 1798743843.6176
      log_command: tail -n 100 /var/log/etcd/etcd.log
      data: !evidence.DataSummary {cluster_id: 843642746245622503, member_id: 11961080604765263257, raft_index: 7, revision: 3, has_writes: true}
      http_api: [200, '{"header":{"cluster_id":"843642746245622503","member_id":"11961080604765263257","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: 'other: request sent was ignored by remote peer due to cluster ID mismatch: cluster ID mismatch'
        topic: !evidence.LogTopic OTHER
        text: 'request sent was ignored by remote peer due to cluster ID mismatch: cluster ID mismatch (remote-peer-id=685991f5cb887b16 remote-peer-cluster-id=98d7da6d1439a1f9 local-member-cluster-id=bb5389b9f4e2ae7)'
        error: cluster ID mismatch
        example: '{"level":"warn","ts":"2026-12-31T19:04:04.413037Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"685991f5cb887b16","remote-peer-cluster-id":"98d7da6d1439a1f9","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"bb5389b9f4e2ae7","error":"cluster ID mismatch"}'
        times: 320
        first: 1798743828.5593
        last: 1798743844.413
      - !evidence.LogGroup
        key: 'other: request sent was ignored due to cluster ID mismatch: '
        topic: !evidence.LogTopic OTHER
        text: request sent was ignored due to cluster ID mismatch (remote-peer-id=685991f5cb887b16 remote-peer-cluster-id=98d7da6d1439a1f9 local-member-cluster-id=bb5389b9f4e2ae7)
        error: ''
        example: *id010
        times: 29
        first: 1798743828.617
        last: 1798743843.6176
      - !evidence.LogGroup {key: 'waiting: # stepped down to follower since quorum is not active: ', topic: !evidence.LogTopic WAITING, text: a5fe4b7000d91599 stepped down to follower since quorum is not active, error: '', example: *id011, times: 1, first: 1798743830.4164, last: 1798743830.4164}
      - !evidence.LogGroup
        key: 'slow: request stats of a slow call: '
        topic: !evidence.LogTopic SLOW
        text: request stats of a slow call (start time=2026-12-31T19:03:48.664461Z time spent=3.972088892s remote=192.0.2.100:49266 response type=/etcdserverpb.KV/Put request count=1 request size=9 response count=0 response size=0 request content=key:"/new" value_size:1 )
        error: ''
        example: *id012
        times: 1
        first: 1798743832.637
        last: 1798743832.637
      - !evidence.LogGroup {key: 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=1556454149676478214 retry-timeout=500ms)', error: '', example: '{"level":"warn","ts":"2026-12-31T19:04:04.178669Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":1556454149676478214,"retry-timeout":"500ms"}', times: 1, first: 1798743844.1787, last: 1798743844.1787}
    n2: !evidence.NodeEvidence
      probes: *id013
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::a453:5cff:fea2:f196']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id014
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743816.758}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 316, mode: 420, owner: root, group: root, changed: 1798743827.8211}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743817.8085}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743828.0384}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743828.0443}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743828.0386}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798743828.87}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743828.066}
        *id015 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798743843.726}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id016
        unlimited: *id017
        resident: 36380672
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474795520, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id018}
        oom_kills: *id019
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743826.97
      booted: 1798740604
      clock: [-1.8386, 0.3061]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743828.8473
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 98d7da6d1439a1f9
        began_at: 1798743828.0378
        version: 3.5.36
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n2
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.12:2380
          listen-peer-urls: http://192.0.2.12:2380
          advertise-client-urls: http://192.0.2.12:2379
          listen-client-urls: http://192.0.2.12:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: n2=http://192.0.2.12:2380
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
          auto-compaction-mode: ''
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - &id021 '{"level":"warn","ts":"2026-12-31T19:03:48.037871Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id022 '{"level":"warn","ts":"2026-12-31T19:03:48.044494Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - '{"level":"warn","ts":"2026-12-31T19:04:03.763862Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"9987f7644c4ed758","local-member-cluster-id":"98d7da6d1439a1f9","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"a5fe4b7000d91599","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"bb5389b9f4e2ae7"}'
      last_logged: 1798743843.7639
      log_command: tail -n 100 /var/log/etcd/etcd.log
      data: !evidence.DataSummary {cluster_id: 11013511575783449081, member_id: 11063083019807938392, raft_index: 5, revision: 1, has_writes: false}
      http_api: [200, '{"header":{"cluster_id":"11013511575783449081","member_id":"11063083019807938392","revision":"1","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: 'other: request cluster ID mismatch: '
        topic: !evidence.LogTopic OTHER
        text: request cluster ID mismatch (local-member-cluster-id=98d7da6d1439a1f9 local-member-server-version=3.5.36 local-member-server-minimum-cluster-version=3.0.0 remote-peer-server-name=a5fe4b7000d91599 remote-peer-server-version=3.5.36 remote-peer-server-minimum-cluster-version=3.0.0 remote-peer-cluster-id=bb5389b9f4e2ae7)
        error: ''
        example: '{"level":"warn","ts":"2026-12-31T19:04:04.411321Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"9987f7644c4ed758","local-member-cluster-id":"98d7da6d1439a1f9","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"a5fe4b7000d91599","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"bb5389b9f4e2ae7"}'
        times: 349
        first: 1798743828.5565
        last: 1798743844.4113
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: false, took: 5.0563, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: true, took: 0.0622}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: [[&id020 !health.Remedy {action: recover-quorum, options: [[node, n1]], override: true}, *id020]]
refused_commands: []
logs:
  685991f5cb887b16: !logs.Log
    recent:
    - [1798743828.0379, *id021]
    - [1798743828.0445, *id022]
    - [1798743848.7631, '{"level":"warn","ts":"2026-12-31T19:04:08.763066Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"9987f7644c4ed758","local-member-cluster-id":"98d7da6d1439a1f9","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"a5fe4b7000d91599","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"bb5389b9f4e2ae7"}']
    startup_error: ''
    slow_clients: []
  a5fe4b7000d91599: !logs.Log
    recent:
    - [1798743827.9925, *id023]
    - [1798743828.0155, *id024]
    - [1798743830.4164, *id011]
    - [1798743832.637, *id012]
    - - 1798743848.4174
      - '{"level":"error","ts":"2026-12-31T19:04:08.417384Z","caller":"rafthttp/util.go:99","msg":"request sent was ignored due to cluster ID mismatch","remote-peer-id":"685991f5cb887b16","remote-peer-cluster-id":"98d7da6d1439a1f9","local-member-cluster-id":"bb5389b9f4e2ae7","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.checkPostResponse\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/util.go:99\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).post\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:163\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:100"}'
    - [1798743848.6581, '{"level":"warn","ts":"2026-12-31T19:04:08.658114Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"4.980414648s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"context canceled"}']
    - [1798743848.6583, '{"level":"warn","ts":"2026-12-31T19:04:08.658342Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T19:04:03.677609Z","time spent":"4.980713611s","remote":"192.0.2.11:37504","response type":"/etcdserverpb.KV/Range","request count":0,"request size":8,"response count":0,"response size":0,"request content":"key:\"health\" "}']
    - [1798743848.6934, '{"level":"warn","ts":"2026-12-31T19:04:08.693388Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":1556454149676478223,"retry-timeout":"500ms"}']
    - [1798743848.7635, '{"level":"warn","ts":"2026-12-31T19:04:08.763516Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"685991f5cb887b16","remote-peer-cluster-id":"98d7da6d1439a1f9","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"bb5389b9f4e2ae7","error":"cluster ID mismatch"}']
    startup_error: ''
    slow_clients: ['192.0.2.100: /new: 1 request, 0 B returned', '192.0.2.11 (host of n1): health: 1 request, 0 B returned']
