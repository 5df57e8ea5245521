about: one member has exited without disk space, and its disk has space again
expected:
  first: critical crashed likely
  members:
  - n1
  fix: start-node e40e23bf706068f8

incident: !incident.Incident
  state: !cluster.ClusterState
    name: demo
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:20292
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'connection refused: nothing listens on 127.0.0.1:20292', read_at: 10944.8407, has_failed: true, was_refused: true}
      member: &id001 !cluster.Member {id: 16433111395452610808, name: n1, peer_urls: ['http://127.0.0.1:20318'], client_urls: ['http://127.0.0.1:20292']}
      node: &id004 !cluster.Node
        name: n1
        run_state: !cluster.RunState FAILED
        detail: 'exited with 1: failed to save Raft hard state and entries: no space left on device'
        member_name: n1
        peer_urls: ['http://127.0.0.1:20318']
        client_urls: ['http://127.0.0.1:20292']
        data_dir: /srv/data/etcdtui/demo/n1
        etcd_version: 3.6.17
        disks: [[24859516928, 25272467456]]
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:20157
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6535829289949903022, member_id: 370493653365955577, revision: 3, raft_term: 2, version: 3.6.17, db_size: 32768, leader: 370493653365955577, raft_index: 12, raft_applied_index: 12, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0056, read_at: 10944.8431, answered_at: 10944.8431, mean_rtt: 0.0113, rtt_step: 0.02, answering_since: 10944.0593}
      member: &id002 !cluster.Member {id: 370493653365955577, name: n2, peer_urls: ['http://127.0.0.1:20042'], client_urls: ['http://127.0.0.1:20157']}
      node: &id005 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: pid 13573
        pid: 13573
        member_name: n2
        peer_urls: ['http://127.0.0.1:20042']
        client_urls: ['http://127.0.0.1:20157']
        data_dir: /srv/data/etcdtui/demo/n2
        etcd_version: 3.6.17
        disks: [[24859516928, 25272467456]]
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:20583
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6535829289949903022, member_id: 16667897080779325366, revision: 3, raft_term: 2, version: 3.6.17, db_size: 32768, leader: 370493653365955577, raft_index: 12, raft_applied_index: 12, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0108, read_at: 10944.8523, answered_at: 10944.8523, mean_rtt: 0.0031, rtt_step: 0.005, answering_since: 10944.0923}
      member: &id003 !cluster.Member {id: 16667897080779325366, name: n3, peer_urls: ['http://127.0.0.1:20406'], client_urls: ['http://127.0.0.1:20583']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 13630
        pid: 13630
        member_name: n3
        peer_urls: ['http://127.0.0.1:20406']
        client_urls: ['http://127.0.0.1:20583']
        data_dir: /srv/data/etcdtui/demo/n3
        etcd_version: 3.6.17
        disks: [[24859516928, 25272467456]]
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 10944.9785
    wall_time: 1799504695.6237
    seq: 12
    history: [[10944.0593, 3]]
    place: local:demo-710ff026
    measures:
      http://127.0.0.1:20157: !measures.Measures
        at: 10944.8434
        member: 5244203c86a1bf9
        started: 1799504691.58
        uptime: 3.3692
        seconds: 0.7507
        fsync: 0.001
        slow_fsyncs: [0, 2]
        active_peers: !set [e7504415ac9f3fb6]
        lost_messages: {e40e23bf706068f8: 13.3205}
        proposals: 2.6641
        calls: 5.0
        size: 32768.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 35856384.0
        own_memory: 27261192.0
        files: 28.0
        max_files: 20000.0
        received: 10.6564
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.5395, 0.262]
        traffic:
        - !traffic.Traffic {seconds: 0.7507, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 1}, received: 8.0, sent: 416.0, cpu: 0.04}
        - !traffic.Traffic
          seconds: 3.3692
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0003, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 3}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 28}
          received: 32.0
          sent: 1269.0
          cpu: 0.22
        served_since: 10944.0927
        leaders_seen: 1.0
        lost_peers: !set [e40e23bf706068f8]
      http://127.0.0.1:20583: !measures.Measures
        at: 10944.8547
        member: e7504415ac9f3fb6
        started: 1799504691.82
        uptime: 3.117
        seconds: 0.6287
        fsync: 0.001
        slow_fsyncs: [0, 2]
        active_peers: !set [5244203c86a1bf9]
        proposals: 3.1813
        calls: 5.0
        size: 32768.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 35082240.0
        own_memory: 25417992.0
        files: 30.0
        max_files: 20000.0
        received: 12.7251
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.563, 0.1287]
        traffic:
        - !traffic.Traffic {seconds: 0.6287, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 2}, ours: {OK: 3}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 421.0, cpu: 0.03}
        - !traffic.Traffic {seconds: 3.117, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 6}, ours: {OK: 4}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 30}, received: 8.0, sent: 717.0, cpu: 0.2}
        served_since: 10944.226
        leaders_seen: 1.0
        lost_peers: !set [e40e23bf706068f8]
    facts: !facts.ClusterFacts
      settings: {n1: !member.MemberSettings {values: &id007 {election-timeout: &id008 !setting.Setting {name: election-timeout, value: '500', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}}, is_verified: true}, n2: !member.MemberSettings {values: *id007, is_verified: true}, n3: !member.MemberSettings {values: *id007, is_verified: true}}
      valid_since: 1799504694.8554
    location: !location.Location {sites: [[directory, machine#01a41dba316e /srv/data/etcdtui/demo]], addresses: [[local, demo-710ff026]], uid: 'local:demo-710ff026'}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n1, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          data-dir: !setting.Setting {name: data-dir, value: /srv/data/etcdtui/demo/n1, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://127.0.0.1:20292', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://127.0.0.1:20292', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://127.0.0.1:20318', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://127.0.0.1:20318', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id009 'n1=http://127.0.0.1:20318,n2=http://127.0.0.1:20042,n3=http://127.0.0.1:20406', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: demo-710ff026, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          election-timeout: *id008
        is_verified: true
      n2: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n2, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          data-dir: !setting.Setting {name: data-dir, value: /srv/data/etcdtui/demo/n2, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://127.0.0.1:20157', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://127.0.0.1:20157', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://127.0.0.1:20042', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://127.0.0.1:20042', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id009, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: demo-710ff026, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          election-timeout: !setting.Setting {name: election-timeout, value: '500', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
        is_verified: true
      n3: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n3, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          data-dir: !setting.Setting {name: data-dir, value: /srv/data/etcdtui/demo/n3, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://127.0.0.1:20583', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://127.0.0.1:20583', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://127.0.0.1:20406', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://127.0.0.1:20406', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id009, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: demo-710ff026, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
          election-timeout: !setting.Setting {name: election-timeout, value: '500', where: /srv/data/etcdtui/demo/cluster.json, is_flag: true}
        is_verified: true
    valid_since: 1799504694.8554
    data_uses:
      n1: !data_use.DataUse {unread: its etcd has no process}
      n2: !data_use.DataUse {data_dir: /srv/data/etcdtui/demo/n2, wal_dir: /srv/data/etcdtui/demo/n2/member/wal, database: !data_use.OpenFile {path: /srv/data/etcdtui/demo/n2/member/snap/db, is_in_place: true}, wal: [!data_use.OpenFile {path: &id016 /srv/data/etcdtui/demo/n2/member/wal/0000000000000000-0000000000000000.wal, is_in_place: true}]}
      n3: !data_use.DataUse {data_dir: /srv/data/etcdtui/demo/n3, wal_dir: /srv/data/etcdtui/demo/n3/member/wal, database: !data_use.OpenFile {path: /srv/data/etcdtui/demo/n3/member/snap/db, is_in_place: true}, wal: [!data_use.OpenFile {path: &id020 /srv/data/etcdtui/demo/n3/member/wal/0000000000000000-0000000000000000.wal, is_in_place: true}]}
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id013
        http://127.0.0.1:20042: &id010 !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [127.0.0.1], cluster_id: 5ab3ee1c640eb8ae, members: [!cluster.Member {id: 370493653365955577, name: n2, peer_urls: ['http://127.0.0.1:20042'], client_urls: ['http://127.0.0.1:20157']}, !cluster.Member {id: 16433111395452610808, name: n1, peer_urls: ['http://127.0.0.1:20318'], client_urls: ['http://127.0.0.1:20292']}, !cluster.Member {id: 16667897080779325366, name: n3, peer_urls: ['http://127.0.0.1:20406'], client_urls: ['http://127.0.0.1:20583']}]}
        http://127.0.0.1:20406: *id010
      loopbacks: [127.0.0.1, '::1']
      sockets: &id014 [!evidence.Address {scheme: '', host: 127.0.0.1, port: 20406}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 20042}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 20157}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 20583}]
      files:
        /srv/data/etcdtui/demo/n1: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799504692.1264}
        /srv/data/etcdtui/demo/n1/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1799504692.3601}
        /srv/data/etcdtui/demo/n1/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799504692.1271}
        /srv/data/etcdtui/demo/n1/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1799504693.3441}
        /srv/data/etcdtui/demo/n1/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1799504692.3761}
        /srv/data/etcdtui/demo/n1/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1799504694.3121}
      surroundings: !surroundings.Surroundings {limits: [&id017 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}], file_systems: {/srv/data/etcdtui/demo/n1: !surroundings.FileSystem {point: /dev/shm, options: &id018 !set [relatime, rw, size=24680144k, type=tmpfs], free: 24859500544, size: 25272467456, free_inodes: 3083612, inodes: 3085018}}, listeners: {20406: etcd (pid 13630), 20042: etcd (pid 13573), 20157: etcd (pid 13573), 20583: etcd (pid 13630)}, mtu: {lo: 65536}}
      booted: 1799493750
      clock: [-1.0284, 0.7526]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n1, data-dir: /srv/data/etcdtui/demo/n1, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 500ms, initial-advertise-peer-urls: 'http://127.0.0.1:20318', listen-peer-urls: 'http://127.0.0.1:20318', advertise-client-urls: 'http://127.0.0.1:20292', listen-client-urls: 'http://127.0.0.1:20292', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799504693.218
        had_data: false
        member_id: e40e23bf706068f8
        cluster_id: 5ab3ee1c640eb8ae
        began_at: 1799504692.1195
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n1
          data-dir: /srv/data/etcdtui/demo/n1
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 500ms
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://127.0.0.1:20318
          listen-peer-urls: http://127.0.0.1:20318
          advertise-client-urls: http://127.0.0.1:20292
          listen-client-urls: http://127.0.0.1:20292
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
          initial-cluster-state: new
          initial-cluster-token: demo-710ff026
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
        given: {name: n1, data-dir: /srv/data/etcdtui/demo/n1, listen-client-urls: 'http://127.0.0.1:20292', advertise-client-urls: 'http://127.0.0.1:20292', listen-peer-urls: 'http://127.0.0.1:20318', initial-advertise-peer-urls: 'http://127.0.0.1:20318', initial-cluster: *id009, initial-cluster-token: demo-710ff026, initial-cluster-state: new, election-timeout: '500'}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /opt/etcdtui/etcd/3.6.17/etcd
      log: [&id028 '{"level":"warn","ts":"2027-01-09T14:24:52.119670Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}', &id029 '{"level":"warn","ts":"2027-01-09T14:24:52.386165Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}', &id012 '{"level":"fatal","ts":"2027-01-09T14:24:54.328249Z","caller":"etcdserver/raft.go:255","msg":"failed to save Raft hard state and entries","error":"no space left on device","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.(*raftNode).start.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/raft.go:255"}']
      exit_error: &id011 'failed to save Raft hard state and entries: no space left on device'
      has_crashed: true
      last_logged: 1799504694.3282
      failed_at: 1799504694.3282
      log_command: tail -n 100 /srv/data/etcdtui/demo/n1.log
      warnings: [!evidence.LogGroup {key: 'crash: failed to save Raft hard state and entries: no space left on device', topic: !evidence.LogTopic CRASH, text: *id011, error: no space left on device, example: *id012, times: 1, first: 1799504694.3282, last: 1799504694.3282}]
      leaders: [!elections.LeaderSeen {at: 1799504693.1961, term: 2, leader: 5244203c86a1bf9}]
      launched_at: 1799504691.28
    n2: !evidence.NodeEvidence
      probes: *id013
      loopbacks: [127.0.0.1, '::1']
      sockets: *id014
      account: root
      files:
        /srv/data/etcdtui/demo/n2: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799504692.4012}
        /srv/data/etcdtui/demo/n2/member: &id015 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1799504692.8081}
        /srv/data/etcdtui/demo/n2/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799504692.4133}
        /srv/data/etcdtui/demo/n2/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1799504694.5081}
        /srv/data/etcdtui/demo/n2/member/wal: *id015
        *id016 : &id021 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1799504699.4561}
      surroundings: !surroundings.Surroundings
        limits: &id022 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 28}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96337}, *id017]
        unlimited: &id023 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 40640512
        file_systems: {/srv/data/etcdtui/demo/n2: &id024 !surroundings.FileSystem {point: /dev/shm, options: *id018, free: 24859496448, size: 25272467456, free_inodes: 3083610, inodes: 3085018}}
        mtu: {lo: 65536}
      started: 1799504691.58
      booted: 1799493750
      clock: [-0.9399, 0.9768]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n2, data-dir: /srv/data/etcdtui/demo/n2, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 500ms, initial-advertise-peer-urls: 'http://127.0.0.1:20042', listen-peer-urls: 'http://127.0.0.1:20042', advertise-client-urls: 'http://127.0.0.1:20157', listen-client-urls: 'http://127.0.0.1:20157', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799504693.212
        had_data: false
        member_id: 5244203c86a1bf9
        cluster_id: 5ab3ee1c640eb8ae
        began_at: 1799504692.4005
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n2
          data-dir: /srv/data/etcdtui/demo/n2
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 500ms
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://127.0.0.1:20042
          listen-peer-urls: http://127.0.0.1:20042
          advertise-client-urls: http://127.0.0.1:20157
          listen-client-urls: http://127.0.0.1:20157
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
          initial-cluster-state: new
          initial-cluster-token: demo-710ff026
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
        given: {name: n2, data-dir: /srv/data/etcdtui/demo/n2, listen-client-urls: 'http://127.0.0.1:20157', advertise-client-urls: 'http://127.0.0.1:20157', listen-peer-urls: 'http://127.0.0.1:20042', initial-advertise-peer-urls: 'http://127.0.0.1:20042', initial-cluster: *id009, initial-cluster-token: demo-710ff026, initial-cluster-state: new, election-timeout: '500'}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /opt/etcdtui/etcd/3.6.17/etcd
      log: []
      log_command: tail -n 100 /srv/data/etcdtui/demo/n2.log
      http_api: [200, '{"header":{"cluster_id":"6535829289949903022", "member_id":"370493653365955577", "revision":"3", "raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: &id025 'prober detected unhealthy status: dial tcp 127.0.0.1:20318: connect: connection refused (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=e40e23bf706068f8 rtt=0s)', error: 'dial tcp 127.0.0.1:20318: connect: connection refused', example: &id027 '{"level":"warn","ts":"2027-01-09T14:24:57.872145Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"e40e23bf706068f8","rtt":"0s","error":"dial tcp 127.0.0.1:20318: connect: connection refused"}', times: 9, first: 1799504694.3406, last: 1799504697.8721}]
      leaders: [!elections.LeaderSeen {at: 1799504693.1958, term: 2, leader: 5244203c86a1bf9}]
      launched_at: 1799504691.58
    n3: !evidence.NodeEvidence
      probes: *id013
      loopbacks: [127.0.0.1, '::1']
      sockets: *id014
      account: root
      files:
        /srv/data/etcdtui/demo/n3: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799504692.709}
        /srv/data/etcdtui/demo/n3/member: &id019 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1799504693.0761}
        /srv/data/etcdtui/demo/n3/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799504692.7201}
        /srv/data/etcdtui/demo/n3/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1799504694.5961}
        /srv/data/etcdtui/demo/n3/member/wal: *id019
        *id020 : *id021
      surroundings: !surroundings.Surroundings
        limits: *id022
        unlimited: *id023
        resident: 39682048
        file_systems: {/srv/data/etcdtui/demo/n3: *id024}
        mtu: {lo: 65536}
      started: 1799504691.82
      booted: 1799493750
      clock: [-0.9076, 0.7778]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n3, data-dir: /srv/data/etcdtui/demo/n3, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 500ms, initial-advertise-peer-urls: 'http://127.0.0.1:20406', listen-peer-urls: 'http://127.0.0.1:20406', advertise-client-urls: 'http://127.0.0.1:20583', listen-client-urls: 'http://127.0.0.1:20583', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799504693.2982
        had_data: false
        member_id: e7504415ac9f3fb6
        cluster_id: 5ab3ee1c640eb8ae
        began_at: 1799504692.7082
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n3
          data-dir: /srv/data/etcdtui/demo/n3
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 500ms
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://127.0.0.1:20406
          listen-peer-urls: http://127.0.0.1:20406
          advertise-client-urls: http://127.0.0.1:20583
          listen-client-urls: http://127.0.0.1:20583
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
          initial-cluster-state: new
          initial-cluster-token: demo-710ff026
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
        given: {name: n3, data-dir: /srv/data/etcdtui/demo/n3, listen-client-urls: 'http://127.0.0.1:20583', advertise-client-urls: 'http://127.0.0.1:20583', listen-peer-urls: 'http://127.0.0.1:20406', initial-advertise-peer-urls: 'http://127.0.0.1:20406', initial-cluster: *id009, initial-cluster-token: demo-710ff026, initial-cluster-state: new, election-timeout: '500'}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /opt/etcdtui/etcd/3.6.17/etcd
      log: []
      log_command: tail -n 100 /srv/data/etcdtui/demo/n3.log
      http_api: [200, '{"header":{"cluster_id":"6535829289949903022", "member_id":"16667897080779325366", "revision":"3", "raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: *id025, error: 'dial tcp 127.0.0.1:20318: connect: connection refused', example: &id030 '{"level":"warn","ts":"2027-01-09T14:24:58.180669Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"e40e23bf706068f8","rtt":"0s","error":"dial tcp 127.0.0.1:20318: connect: connection refused"}', times: 5, first: 1799504694.3426, last: 1799504698.1807}]
      leaders: [!elections.LeaderSeen {at: 1799504693.2008, term: 2, leader: 5244203c86a1bf9}]
      launched_at: 1799504691.82
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:20292', name: n1, health: false, took: 0.0006, error: 'connection refused: nothing listens on 127.0.0.1:20292'}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:20157', name: n2, health: true, took: 0.0661}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:20583', name: n3, health: true, took: 0.0363}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: [[&id026 !health.Remedy {action: start-node, row: e40e23bf706068f8}, *id026]]
refused_commands: []
logs:
  5244203c86a1bf9: !logs.Log
    recent:
    - [1799504692.4006, '{"level":"warn","ts":"2027-01-09T14:24:52.400616Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799504692.827, '{"level":"warn","ts":"2027-01-09T14:24:52.826979Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799504694.3406, '{"level":"warn","ts":"2027-01-09T14:24:54.340577Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"5244203c86a1bf9","remote-peer-id":"e40e23bf706068f8","error":"unexpected EOF"}']
    - [1799504694.3408, '{"level":"warn","ts":"2027-01-09T14:24:54.340784Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"e40e23bf706068f8","error":"failed to read e40e23bf706068f8 on stream MsgApp v2 (unexpected EOF)"}']
    - [1799504694.3458, '{"level":"warn","ts":"2027-01-09T14:24:54.345770Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"5244203c86a1bf9","remote-peer-id":"e40e23bf706068f8","error":"unexpected EOF"}']
    - [1799504694.6285, '{"level":"warn","ts":"2027-01-09T14:24:54.628530Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"5244203c86a1bf9","remote-peer-id":"e40e23bf706068f8"}']
    - [1799504694.9352, '{"level":"warn","ts":"2027-01-09T14:24:54.935236Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"5244203c86a1bf9","remote-peer-id":"e40e23bf706068f8"}']
    - [1799504697.2054, '{"level":"warn","ts":"2027-01-09T14:24:57.205436Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://127.0.0.1:20318/version","remote-member-id":"e40e23bf706068f8","error":"Get \"http://127.0.0.1:20318/version\": dial tcp 127.0.0.1:20318: connect: connection refused"}']
    - [1799504697.2056, '{"level":"warn","ts":"2027-01-09T14:24:57.205563Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"e40e23bf706068f8","error":"Get \"http://127.0.0.1:20318/version\": dial tcp 127.0.0.1:20318: connect: connection refused"}']
    - [1799504697.8622, '{"level":"warn","ts":"2027-01-09T14:24:57.862227Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"e40e23bf706068f8","rtt":"0s","error":"dial tcp 127.0.0.1:20318: connect: connection refused"}']
    - [1799504697.8721, *id027]
    startup_error: ''
    slow_clients: []
  e40e23bf706068f8: !logs.Log
    recent: [[1799504692.1197, *id028], [1799504692.3862, *id029], [1799504694.3282, *id012]]
    startup_error: *id011
    slow_clients: []
  e7504415ac9f3fb6: !logs.Log
    recent:
    - [1799504692.7084, '{"level":"warn","ts":"2027-01-09T14:24:52.708383Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799504693.0878, '{"level":"warn","ts":"2027-01-09T14:24:53.087822Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799504693.1996, '{"level":"warn","ts":"2027-01-09T14:24:53.199569Z","caller":"etcdserver/server.go:2334","msg":"Failed to detect schema version","error":"missing term information"}']
    - [1799504694.3426, '{"level":"warn","ts":"2027-01-09T14:24:54.342645Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"e7504415ac9f3fb6","remote-peer-id":"e40e23bf706068f8","error":"unexpected EOF"}']
    - [1799504694.3427, '{"level":"warn","ts":"2027-01-09T14:24:54.342724Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"e40e23bf706068f8","error":"failed to read e40e23bf706068f8 on stream MsgApp v2 (unexpected EOF)"}']
    - [1799504694.3429, '{"level":"warn","ts":"2027-01-09T14:24:54.342943Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"e7504415ac9f3fb6","remote-peer-id":"e40e23bf706068f8","error":"unexpected EOF"}']
    - [1799504698.1805, '{"level":"warn","ts":"2027-01-09T14:24:58.180455Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"e40e23bf706068f8","rtt":"0s","error":"dial tcp 127.0.0.1:20318: connect: connection refused"}']
    - [1799504698.1807, *id030]
    startup_error: ''
    slow_clients: []
