about: n2 was added to the single member n1, but runs its own cluster
expected:
  first: critical other-cluster confirmed
  members:
  - n2
  manual: on n2, stop etcd; then run `etcdtui recover-quorum --waive=quorum-gone --node n1`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 843642746245622503, member_id: 11961080604765263257, revision: 2, raft_term: 2, version: 3.5.36, db_size: 106496, leader: 0, raft_index: 6, raft_applied_index: 6, errors: ['etcdserver: no leader'], db_size_in_use: 106496}, reason: '', rtt: 0.0147, read_at: 3720.4516, answered_at: 3720.4516, mean_rtt: 0.0172, rtt_step: 0.05, answering_since: 3716.5497}
      member: &id001 !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}
      node: &id003 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 46; pid file /run/etcd/etcd.pid
        pid: 46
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
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 11013511575783449081, member_id: 11063083019807938392, revision: 1, raft_term: 2, version: 3.5.36, db_size: 36864, leader: 11063083019807938392, raft_index: 4, raft_applied_index: 4, db_size_in_use: 24576}, reason: '', rtt: 0.0158, read_at: 3720.4561, answered_at: 3720.4561, mean_rtt: 0.0173, rtt_step: 0.05, answering_since: 3716.401}
      member: &id002 !cluster.Member {id: 11686386238176132011, peer_urls: ['http://192.0.2.12:2380']}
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
    taken_at: 3720.4855
    wall_time: 1798744325.3828
    seq: 45
    history: [[3716.401, 1]]
    measures:
      http://192.0.2.11:2379: !measures.Measures
        at: 3720.2964
        member: a5fe4b7000d91599
        started: 1798744313.25
        uptime: 11.7081
        seconds: 3.7114
        lost_messages: {a22e625dd2807bab: 0.8083}
        proposals: 0.0
        calls: 55.0
        size: 106496.0
        in_use: 106496.0
        quota: 2147483648.0
        memory: 38060032.0
        own_memory: 22493448.0
        files: 21.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 20.0
        compact_revision: -1.0
        clock: [-0.2356, 0.0992]
        traffic:
        - !traffic.Traffic {seconds: 3.7114, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 54}, ours: {OK: 53}}}, held: &id005 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 4015.0, cpu: 0.23}
        - !traffic.Traffic
          seconds: 11.7081
          methods: {MemberAdd: !traffic.Calls {codes: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 56}, ours: {OK: 56}}, Txn: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0005, is_apply_time: true}, Put: !traffic.Calls {codes: {Unknown: 1}}}
          held: &id006 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 21}
          received: 40883.0
          sent: 4639.0
          cpu: 0.5
      http://192.0.2.12:2379: !measures.Measures
        at: 3720.3594
        member: 9987f7644c4ed758
        started: 1798744313.29
        uptime: 11.7339
        seconds: 3.8222
        proposals: 0.0
        calls: 56.0
        size: 36864.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 35307520.0
        own_memory: 16611592.0
        files: 21.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.2327, 0.2416]
        traffic:
        - !traffic.Traffic {seconds: 3.8222, methods: {Status: !traffic.Calls {codes: {OK: 56}, ours: {OK: 56}}}, held: *id005, sent: 3416.0, cpu: 0.22}
        - !traffic.Traffic {seconds: 11.7339, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 58}, ours: {OK: 59}}}, held: *id006, sent: 3629.0, cpu: 0.42}
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798744320.6392, storage: &id008 {n1: &id007 !mounts.NodeStorage {has_data: true}, n2: *id007}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#729aac833529 /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#729aac833529 http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#54e42d652da8 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#54e42d652da8 http://192.0.2.12:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid']]}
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
    valid_since: 1798744320.6392
    storage: *id008
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id014
        http://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: bb5389b9f4e2ae7, members: [!cluster.Member {id: 11686386238176132011, peer_urls: ['http://192.0.2.12:2380']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}]}
        http://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 98d7da6d1439a1f9, members: [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}]}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::1c6c:89ff:fefe:5e99']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id015 !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798741023.3621}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744304.506}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 316, mode: 420, owner: root, group: root, changed: 1798744314.1427}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744305.478}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744314.2401}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744314.2504}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744314.2404}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744314.87}
        /var/lib/etcd/data/member/wal: &id016 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744314.2671}
        &id017 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744315.266}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id018 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 20}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id019 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 40644608
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474684928, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id020 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636585984, size: 12636766208, free_inodes: 3085053, inodes: 3085148}}
        oom_kills: &id021
        - !surroundings.OomKill {time: 1798743387.1671, is_own: false, used: 30019584, limit: !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31461376, where: &id009 the cgroup /kubelab-c7b7c216/kubepods/burstable/pod0bc8614d-e9cf-46be-96d1-d58377c1fe46}}
        - !surroundings.OomKill {time: 1798743389.7343, is_own: false, used: 30035968, limit: &id010 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31457280, where: *id009}}
        - !surroundings.OomKill {time: 1798743402.144, is_own: false, used: 30072832, limit: *id010}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798744313.25
      booted: 1798740604
      clock: [-1.3, 0.8389]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798744314.6528
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: bb5389b9f4e2ae7
        began_at: 1798744314.2392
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
      - &id024 '{"level":"warn","ts":"2026-12-31T19:11:54.239287Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id025 '{"level":"warn","ts":"2026-12-31T19:11:54.250650Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - &id012 '{"level":"warn","ts":"2026-12-31T19:11:56.651440Z","logger":"raft","caller":"etcdserver/zap_raft.go:85","msg":"a5fe4b7000d91599 stepped down to follower since quorum is not active"}'
      - &id013 '{"level":"warn","ts":"2026-12-31T19:11:59.249983Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T19:11:55.271178Z","time spent":"3.978539547s","remote":"192.0.2.100:52464","response type":"/etcdserverpb.KV/Put","request count":1,"request size":9,"response count":0,"response size":0,"request content":"key:\"/new\" value_size:1 "}'
      - &id011 '{"level":"error","ts":"2026-12-31T19:12:06.453789Z","caller":"rafthttp/util.go:99","msg":"request sent was ignored due to cluster ID mismatch","remote-peer-id":"a22e625dd2807bab","remote-peer-cluster-id":"98d7da6d1439a1f9","local-member-cluster-id":"bb5389b9f4e2ae7","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.checkPostResponse\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/util.go:99\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).post\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:163\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:100"}'
      - '{"level":"warn","ts":"2026-12-31T19:12:06.470417Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"a22e625dd2807bab","remote-peer-cluster-id":"98d7da6d1439a1f9","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"bb5389b9f4e2ae7","error":"cluster ID mismatch"}'
      last_logged: 1798744326.4704
      log_command: tail -n 100 /var/log/etcd/etcd.log
      data: !evidence.DataSummary {cluster_id: 843642746245622503, member_id: 11961080604765263257, raft_index: 7, revision: 3, has_writes: true}
      http_api: [200, '{"header":{"cluster_id":"843642746245622503","member_id":"11961080604765263257","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: 'other: request sent was ignored by remote peer due to cluster ID mismatch: cluster ID mismatch'
        topic: !evidence.LogTopic OTHER
        text: 'request sent was ignored by remote peer due to cluster ID mismatch: cluster ID mismatch (remote-peer-id=a22e625dd2807bab remote-peer-cluster-id=98d7da6d1439a1f9 local-member-cluster-id=bb5389b9f4e2ae7)'
        error: cluster ID mismatch
        example: '{"level":"warn","ts":"2026-12-31T19:12:07.066294Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"a22e625dd2807bab","remote-peer-cluster-id":"98d7da6d1439a1f9","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"bb5389b9f4e2ae7","error":"cluster ID mismatch"}'
        times: 248
        first: 1798744314.8575
        last: 1798744327.0663
      - !evidence.LogGroup
        key: 'other: request sent was ignored due to cluster ID mismatch: '
        topic: !evidence.LogTopic OTHER
        text: request sent was ignored due to cluster ID mismatch (remote-peer-id=a22e625dd2807bab remote-peer-cluster-id=98d7da6d1439a1f9 local-member-cluster-id=bb5389b9f4e2ae7)
        error: ''
        example: *id011
        times: 25
        first: 1798744314.8587
        last: 1798744326.4538
      - !evidence.LogGroup {key: 'waiting: # stepped down to follower since quorum is not active: ', topic: !evidence.LogTopic WAITING, text: a5fe4b7000d91599 stepped down to follower since quorum is not active, error: '', example: *id012, times: 1, first: 1798744316.6514, last: 1798744316.6514}
      - !evidence.LogGroup
        key: 'slow: request stats of a slow call: '
        topic: !evidence.LogTopic SLOW
        text: request stats of a slow call (start time=2026-12-31T19:11:55.271178Z time spent=3.978539547s remote=192.0.2.100:52464 response type=/etcdserverpb.KV/Put request count=1 request size=9 response count=0 response size=0 request content=key:"/new" value_size:1 )
        error: ''
        example: *id013
        times: 1
        first: 1798744319.25
        last: 1798744319.25
      - !evidence.LogGroup {key: 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=1556454149800954374 retry-timeout=500ms)', error: '', example: '{"level":"warn","ts":"2026-12-31T19:12:06.882828Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":1556454149800954374,"retry-timeout":"500ms"}', times: 1, first: 1798744326.8828, last: 1798744326.8828}
    n2: !evidence.NodeEvidence
      probes: *id014
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::8a0:ff:fe35:b4dd']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id015
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744304.874}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 316, mode: 420, owner: root, group: root, changed: 1798744314.17}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744305.5349}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744314.2635}
        /var/lib/etcd/data/member: *id016
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744314.2637}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744315.274}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744314.286}
        *id017 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744326.434}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id018
        unlimited: *id019
        resident: 35815424
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474795520, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id020}
        oom_kills: *id021
        mtu: {lo: 65536, eth0: 1500}
      started: 1798744313.29
      booted: 1798740604
      clock: [-1.1006, 0.8286]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798744315.2693
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 98d7da6d1439a1f9
        began_at: 1798744314.2622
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
      - &id022 '{"level":"warn","ts":"2026-12-31T19:11:54.262358Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id023 '{"level":"warn","ts":"2026-12-31T19:11:54.267415Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - '{"level":"warn","ts":"2026-12-31T19:12:06.470121Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"9987f7644c4ed758","local-member-cluster-id":"98d7da6d1439a1f9","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"a5fe4b7000d91599","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"bb5389b9f4e2ae7"}'
      last_logged: 1798744326.4701
      log_command: tail -n 100 /var/log/etcd/etcd.log
      data: !evidence.DataSummary {cluster_id: 11013511575783449081, member_id: 11063083019807938392, raft_index: 5, revision: 1, has_writes: false}
      http_api: [200, '{"header":{"cluster_id":"11013511575783449081","member_id":"11063083019807938392","revision":"1","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: 'other: request cluster ID mismatch: '
        topic: !evidence.LogTopic OTHER
        text: request cluster ID mismatch (local-member-cluster-id=98d7da6d1439a1f9 local-member-server-version=3.5.36 local-member-server-minimum-cluster-version=3.0.0 remote-peer-server-name=a5fe4b7000d91599 remote-peer-server-version=3.5.36 remote-peer-server-minimum-cluster-version=3.0.0 remote-peer-cluster-id=bb5389b9f4e2ae7)
        error: ''
        example: '{"level":"warn","ts":"2026-12-31T19:12:06.967068Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"9987f7644c4ed758","local-member-cluster-id":"98d7da6d1439a1f9","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"a5fe4b7000d91599","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"bb5389b9f4e2ae7"}'
        times: 271
        first: 1798744314.8501
        last: 1798744326.9671
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: false, took: 5.0179, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: true, took: 0.0383}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  a22e625dd2807bab: !logs.Log
    recent:
    - [1798744314.2624, *id022]
    - [1798744314.2674, *id023]
    - [1798744331.4672, '{"level":"warn","ts":"2026-12-31T19:12:11.467185Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"9987f7644c4ed758","local-member-cluster-id":"98d7da6d1439a1f9","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"a5fe4b7000d91599","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"bb5389b9f4e2ae7"}']
    startup_error: ''
    slow_clients: []
  a5fe4b7000d91599: !logs.Log
    recent:
    - [1798744314.2393, *id024]
    - [1798744314.2506, *id025]
    - [1798744316.6514, *id012]
    - [1798744319.25, *id013]
    - - 1798744330.6775
      - '{"level":"error","ts":"2026-12-31T19:12:10.677474Z","caller":"rafthttp/util.go:99","msg":"request sent was ignored due to cluster ID mismatch","remote-peer-id":"a22e625dd2807bab","remote-peer-cluster-id":"98d7da6d1439a1f9","local-member-cluster-id":"bb5389b9f4e2ae7","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.checkPostResponse\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/util.go:99\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).post\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:163\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:100"}'
    - [1798744331.3836, '{"level":"warn","ts":"2026-12-31T19:12:11.383552Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"5.001617408s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"context canceled"}']
    - [1798744331.3837, '{"level":"warn","ts":"2026-12-31T19:12:11.383727Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T19:12:06.381862Z","time spent":"5.001852109s","remote":"192.0.2.11:54242","response type":"/etcdserverpb.KV/Range","request count":0,"request size":8,"response count":0,"response size":0,"request content":"key:\"health\" "}']
    - [1798744331.3962, '{"level":"warn","ts":"2026-12-31T19:12:11.396162Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":1556454149800954383,"retry-timeout":"500ms"}']
    - [1798744331.4676, '{"level":"warn","ts":"2026-12-31T19:12:11.467569Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"a22e625dd2807bab","remote-peer-cluster-id":"98d7da6d1439a1f9","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"bb5389b9f4e2ae7","error":"cluster ID mismatch"}']
    startup_error: ''
    slow_clients: ['192.0.2.100: /new: 1 request, 0 B returned', '192.0.2.11 (host of n1): health: 1 request, 0 B returned']
