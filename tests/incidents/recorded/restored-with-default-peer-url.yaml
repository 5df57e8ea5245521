about: n1 was restored with the default peer URL, and n2 was added
expected:
  first: critical peer-url-mismatch confirmed
  members:
  - n1
  manual: bring back a quorum; if this member is needed for it, run `etcdtui recover-quorum --waive=quorum-gone`; run `etcdctl member update 8e9e05c52164694d --peer-urls=http://192.0.2.11:2380`
  others:
  - node-without-member
  - host-mismatch

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 14841639068965178418, member_id: 10276657743932975437, revision: 9, raft_term: 2, version: 3.6.17, db_size: 180224, leader: 0, raft_index: 5, raft_applied_index: 5, errors: ['etcdserver: no leader'], db_size_in_use: 139264, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0111, read_at: 18032.8636, answered_at: 18032.8636, mean_rtt: 0.0313, rtt_step: 0.05, answering_since: 18023.5858}
      member: &id001 !cluster.Member {id: 10276657743932975437, name: n1, peer_urls: ['http://localhost:2380'], client_urls: ['http://192.0.2.11:2379']}
      node: &id003 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 50; pid file /run/etcd/etcd.pid
        pid: 50
        member_name: n1
        peer_urls: ['http://192.0.2.11:2380']
        client_urls: ['http://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474639872, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://192.0.2.12:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id023 'connection refused: nothing listens on 192.0.2.12:2379 of n2', read_at: 18032.8594, has_failed: true}
      member: &id002 !cluster.Member {id: 13933179560630067064, peer_urls: ['http://192.0.2.12:2380']}
      node: &id004 !cluster.Node
        name: n2
        run_state: !cluster.RunState STOPPED
        detail: pid 44 of /run/etcd/etcd.pid is gone
        member_name: n2
        peer_urls: ['http://192.0.2.12:2380']
        client_urls: ['http://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474816000, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id024 'connection refused: nothing listens on 192.0.2.13:2379 of n3', read_at: 18032.86, has_failed: true}
      node: &id005 !cluster.Node
        name: n3
        run_state: !cluster.RunState STOPPED
        detail: pid 33 of /run/etcd/etcd.pid is gone; its data directory /var/lib/etcd/data is missing
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474836480, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members: [*id001, *id002]
    members_known: true
    alarms: []
    nodes:
    - *id003
    - *id004
    - *id005
    taken_at: 18032.8898
    wall_time: 1798730941.7683
    seq: 86
    history: [[18023.5858, 9]]
    measures:
      http://192.0.2.11:2379: !measures.Measures
        at: 18032.441
        member: 8e9e05c52164694d
        started: 1798730921.55
        uptime: 19.3849
        seconds: 8.6891
        round_trips: {c15c98fd3f169f78: 0.0}
        lost_messages: {c15c98fd3f169f78: 0.5754}
        proposals: 0.0
        calls: 73.0
        size: 180224.0
        in_use: 139264.0
        quota: 2147483648.0
        memory: 40759296.0
        own_memory: 23042312.0
        files: 18.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 45.0
        compact_revision: -1.0
        clock: [-0.3846, 0.1185]
        traffic:
        - !traffic.Traffic {seconds: 8.6891, methods: {MemberList: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 72}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 6463.0, cpu: 0.33}
        - !traffic.Traffic {seconds: 19.3849, methods: {MemberAdd: !traffic.Calls {codes: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 1, Unknown: 1}, timed: 1, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 75}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, received: 4057.0, sent: 7046.0, cpu: 0.49}
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798730929.6518, storage: &id007 {n1: !mounts.NodeStorage {has_data: true}, n2: &id006 !mounts.NodeStorage {has_data: false}, n3: *id006}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#564bd65dfe24 /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#564bd65dfe24 http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#8d2695b07c92 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#8d2695b07c92 http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#2a60b8e57b88 /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#2a60b8e57b88 http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id008 'n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380,n3=http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: existing, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798730929.6518
    storage: *id007
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id013 {'http://192.0.2.11:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}, 'http://localhost:2380': !evidence.Probe {passed: !network.Layer DNS, failed: !network.Layer TCP, error: connection refused, addresses: [127.0.0.1]}}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::ec86:21ff:fe1c:35b9']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id014 !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1798713174.2841}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798730917.4606}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798730919.4672}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798730919.3917}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798730922.5517}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798730922.5637}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798730922.5557}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 180224, mode: 384, owner: etcd, group: etcd, changed: 1798730923.7117}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798730922.5717}
        /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798730924.2597}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 18}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96357}, &id015 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 41345024
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474639872, size: 21474836480, free_inodes: 3085455, inodes: 3085464}, /usr/local/bin/etcd: &id016 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12637708288, size: 12638060544, free_inodes: 3085370, inodes: 3085464}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798730921.55
      booted: 1798712908
      clock: [-1.1083, 0.7507]
      starts:
      - !evidence.Start
        settings: &id009 {etcd-version: 3.6.17, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798730920.4067
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: 121a06afa8ad6388
        began_at: 1798730919.7643
        version: 3.6.17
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
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.11:2380
          listen-peer-urls: http://192.0.2.11:2380
          advertise-client-urls: http://192.0.2.11:2379
          listen-client-urls: http://192.0.2.11:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id008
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings: *id009
        ready_at: 1798730922.7704
        member_id: 8e9e05c52164694d
        cluster_id: cdf818194e3a8c32
        began_at: 1798730922.554
        version: 3.6.17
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
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.11:2380
          listen-peer-urls: http://192.0.2.11:2380
          advertise-client-urls: http://192.0.2.11:2379
          listen-client-urls: http://192.0.2.11:2379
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        is_restored: true
        revision: 8
        highest_revision: 8
        earlier_revision: 1
      log:
      - &id040 '{"level":"warn","ts":"2026-12-31T15:28:42.554391Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id041 '{"level":"warn","ts":"2026-12-31T15:28:42.586242Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id011 '{"level":"warn","ts":"2026-12-31T15:28:44.771103Z","logger":"raft","caller":"v3@v3.6.0/raft.go:1275","msg":"8e9e05c52164694d stepped down to follower since quorum is not active"}'
      - &id012 '{"level":"warn","ts":"2026-12-31T15:28:48.225411Z","caller":"v3rpc/interceptor.go:202","msg":"request stats","start time":"2026-12-31T15:28:44.264067Z","time spent":"3.961176285s","remote":"192.0.2.100:57014","response type":"/etcdserverpb.KV/Put","request count":1,"request size":4012,"response count":0,"response size":0,"request content":"key:\"/new/n1\" value_size:4000 "}'
      - &id042 '2026/12/31 15:28:48 WARNING: [core] [Server #3] grpc: Server.processUnaryRPC failed to write status: connection error: desc = "transport is closing"'
      - '{"level":"warn","ts":"2026-12-31T15:29:03.700687Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c15c98fd3f169f78","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}'
      - &id010 '{"level":"warn","ts":"2026-12-31T15:29:03.700752Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c15c98fd3f169f78","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}'
      last_logged: 1798730943.9693
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"14841639068965178418", "member_id":"10276657743932975437", "revision":"9", "raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.12:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=c15c98fd3f169f78 rtt=0s)', error: 'dial tcp 192.0.2.12:2380: connect: connection refused', example: *id010, times: 8, first: 1798730928.6927, last: 1798730943.7008}
      - !evidence.LogGroup {key: 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=7587899947328620295 retry-timeout=500ms)', error: '', example: '{"level":"warn","ts":"2026-12-31T15:29:06.806416Z","caller":"etcdserver/v3_server.go:1016","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":7587899947328620295,"retry-timeout":"500ms"}', times: 3, first: 1798730945.8056, last: 1798730946.8064}
      - !evidence.LogGroup {key: 'waiting: # stepped down to follower since quorum is not active: ', topic: !evidence.LogTopic WAITING, text: 8e9e05c52164694d stepped down to follower since quorum is not active, error: '', example: *id011, times: 1, first: 1798730924.7711, last: 1798730924.7711}
      - !evidence.LogGroup
        key: 'slow: request stats of a slow call: '
        topic: !evidence.LogTopic SLOW
        text: request stats of a slow call (start time=2026-12-31T15:28:44.264067Z time spent=3.961176285s remote=192.0.2.100:57014 response type=/etcdserverpb.KV/Put request count=1 request size=4012 response count=0 response size=0 request content=key:"/new/n1" value_size:4000 )
        error: ''
        example: *id012
        times: 1
        first: 1798730928.2254
        last: 1798730928.2254
    n2: !evidence.NodeEvidence
      probes: *id013
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::cc24:9aff:feb3:d221']
      sockets: &id020 [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /var/lib/etcd/data/member/wal: null
        /var/lib/etcd/data/member/wal/*: null
        /usr/local/bin/etcd: *id014
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798730918.1157}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 347, mode: 420, owner: root, group: root, changed: 1798730923.732}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798730919.4672}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798730923.9236}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798730923.9237}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798730923.9277}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798730923.9397}
      surroundings: !surroundings.Surroundings
        limits: &id021 [*id015]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474816000, size: 21474836480, free_inodes: 3085459, inodes: 3085464}, /usr/local/bin/etcd: *id016}
        listeners: {22: sshd (pid 30)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.3797, 0.7051]
      starts:
      - !evidence.Start
        settings: &id017 {etcd-version: 3.6.17, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798730920.405
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 121a06afa8ad6388
        began_at: 1798730919.79
        version: 3.6.17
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
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.12:2380
          listen-peer-urls: http://192.0.2.12:2380
          advertise-client-urls: http://192.0.2.12:2379
          listen-client-urls: http://192.0.2.12:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id008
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings: *id017
        began_at: 1798730923.9144
        version: 3.6.17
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
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.12:2380
          listen-peer-urls: http://192.0.2.12:2380
          advertise-client-urls: http://192.0.2.12:2379
          listen-client-urls: http://192.0.2.12:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        earlier_revision: 1
      log:
      - &id026 '{"level":"warn","ts":"2026-12-31T15:28:43.914603Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id027 '{"level":"error","ts":"2026-12-31T15:28:43.943617Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"error validating peerURLs {ClusterID:cdf818194e3a8c32 Members:[&{ID:8e9e05c52164694d RaftAttributes:{PeerURLs:[http://localhost:2380] IsLearner:false} Attributes:{Name:n1 ClientURLs:[http://192.0.2.11:2379]}} &{ID:c15c98fd3f169f78 RaftAttributes:{PeerURLs:[http://192.0.2.12:2380] IsLearner:false} Attributes:{Name: ClientURLs:[]}}] RemovedMemberIDs:[]}: PeerURLs: no match found for existing member (8e9e05c52164694d, [http://localhost:2380]), last resolver error (resolved urls: \"http://localhost:2380\" != \"http://192.0.2.11:2380\")","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:129\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id019 '{"level":"fatal","ts":"2026-12-31T15:28:43.943854Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"error validating peerURLs {ClusterID:cdf818194e3a8c32 Members:[&{ID:8e9e05c52164694d RaftAttributes:{PeerURLs:[http://localhost:2380] IsLearner:false} Attributes:{Name:n1 ClientURLs:[http://192.0.2.11:2379]}} &{ID:c15c98fd3f169f78 RaftAttributes:{PeerURLs:[http://192.0.2.12:2380] IsLearner:false} Attributes:{Name: ClientURLs:[]}}] RemovedMemberIDs:[]}: PeerURLs: no match found for existing member (8e9e05c52164694d, [http://localhost:2380]), last resolver error (resolved urls: \"http://localhost:2380\" != \"http://192.0.2.11:2380\")","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id018 'discovery failed: error validating peerURLs {ClusterID:cdf818194e3a8c32 Members:[&{ID:8e9e05c52164694d RaftAttributes:{PeerURLs:[http://localhost:2380] IsLearner:false} Attributes:{Name:n1 ClientURLs:[http://192.0.2.11:2379]}} &{ID:c15c98fd3f169f78 RaftAttributes:{PeerURLs:[http://192.0.2.12:2380] IsLearner:false} Attributes:{Name: ClientURLs:[]}}] RemovedMemberIDs:[]}: PeerURLs: no match found for existing member (8e9e05c52164694d, [http://localhost:2380]), last resolver error (resolved urls: "http://localhost:2380" != "http://192.0.2.11:2380")'
      last_logged: 1798730923.9439
      failed_at: 1798730923.9439
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup
        key: 'crash: discovery failed: # != #'
        topic: !evidence.LogTopic CRASH
        text: *id018
        error: 'error validating peerURLs {ClusterID:cdf818194e3a8c32 Members:[&{ID:8e9e05c52164694d RaftAttributes:{PeerURLs:[http://localhost:2380] IsLearner:false} Attributes:{Name:n1 ClientURLs:[http://192.0.2.11:2379]}} &{ID:c15c98fd3f169f78 RaftAttributes:{PeerURLs:[http://192.0.2.12:2380] IsLearner:false} Attributes:{Name: ClientURLs:[]}}] RemovedMemberIDs:[]}: PeerURLs: no match found for existing member (8e9e05c52164694d, [http://localhost:2380]), last resolver error (resolved urls: "http://localhost:2380" != "http://192.0.2.11:2380")'
        example: *id019
        times: 1
        first: 1798730923.9439
        last: 1798730923.9439
      - !evidence.LogGroup
        key: 'peer down: : '
        topic: !evidence.LogTopic PEER_DOWN
        text: 'peer became inactive (message send to peer failed): failed to dial a5fe4b7000d91599 on stream Message (peer a5fe4b7000d91599 failed to find local node 9987f7644c4ed758) (peer-id=a5fe4b7000d91599)'
        error: failed to dial a5fe4b7000d91599 on stream Message (peer a5fe4b7000d91599 failed to find local node 9987f7644c4ed758)
        example: &id025 '{"level":"warn","ts":"2026-12-31T15:28:41.678824Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"a5fe4b7000d91599","error":"failed to dial a5fe4b7000d91599 on stream Message (peer a5fe4b7000d91599 failed to find local node 9987f7644c4ed758)"}'
        times: 3
        first: 1798730921.6466
        last: 1798730921.6788
    n3: !evidence.NodeEvidence
      probes: *id013
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::fc66:b6ff:fe06:c7b8']
      sockets: *id020
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /var/lib/etcd/data: null
        /var/lib/etcd/data/member: null
        /var/lib/etcd/data/member/snap: null
        /var/lib/etcd/data/member/snap/db: null
        /var/lib/etcd/data/member/wal: null
        /var/lib/etcd/data/member/wal/*: null
        /usr/local/bin/etcd: *id014
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798730918.8037}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798730919.5922}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798730919.5124}
      surroundings: !surroundings.Surroundings {limits: *id021, file_systems: {/usr/local/bin/etcd: *id016}, listeners: {22: sshd (pid 30)}, mtu: {lo: 65536, eth0: 1500}}
      booted: 1798712908
      clock: [-1.2905, 0.684]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798730920.376
        had_data: false
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798730919.9381
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n3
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
          initial-advertise-peer-urls: http://192.0.2.13:2380
          listen-peer-urls: http://192.0.2.13:2380
          advertise-client-urls: http://192.0.2.13:2379
          listen-client-urls: http://192.0.2.13:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id008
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - &id028 '{"level":"warn","ts":"2026-12-31T15:28:39.938176Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id029 '{"level":"warn","ts":"2026-12-31T15:28:39.966641Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id030 '{"level":"warn","ts":"2026-12-31T15:28:41.707595Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"9987f7644c4ed758","error":"EOF"}'
      - &id031 '{"level":"warn","ts":"2026-12-31T15:28:41.721829Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"9987f7644c4ed758","error":"failed to dial 9987f7644c4ed758 on stream MsgApp v2 (peer 9987f7644c4ed758 failed to find local node da07dd5a1cae3dd1)"}'
      - &id022 '{"level":"warn","ts":"2026-12-31T15:28:41.721892Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"9987f7644c4ed758","error":"EOF"}'
      - &id032 '{"level":"error","ts":"2026-12-31T15:28:41.787016Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id033 '{"level":"error","ts":"2026-12-31T15:28:41.787087Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id034 '{"level":"warn","ts":"2026-12-31T15:28:41.787729Z","caller":"etcdserver/server.go:1336","msg":"leadership transfer failed","local-member-id":"da07dd5a1cae3dd1","error":"etcdserver: unhealthy cluster"}'
      - &id035 '{"level":"warn","ts":"2026-12-31T15:28:41.790941Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}'
      - &id036 '{"level":"warn","ts":"2026-12-31T15:28:41.790991Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}'
      - &id037 '{"level":"warn","ts":"2026-12-31T15:28:41.791401Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"a5fe4b7000d91599"}'
      - &id038 '{"level":"warn","ts":"2026-12-31T15:28:41.791967Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"a5fe4b7000d91599"}'
      - &id039 '{"level":"error","ts":"2026-12-31T15:28:41.798735Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.13:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}'
      was_shut_down: true
      last_logged: 1798730921.7989
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'lost TCP streaming connection with remote peer: EOF (stream-reader-type=stream Message remote-peer-id=9987f7644c4ed758)', error: EOF, example: *id022, times: 6, first: 1798730921.6642, last: 1798730921.7219}]
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: false, took: 5.0235, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: false, took: 1.9787, error: *id023}, !health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: false, took: 1.9288, error: *id024}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n3: its data directory /var/lib/etcd/data is missing', code: !codes.Code HOST_MISMATCH, members: [n3], is_observed: true}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  c15c98fd3f169f78: !logs.Log
    recent:
    - [1798730919.932, '{"level":"warn","ts":"2026-12-31T15:28:39.931979Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798730921.6466, '{"level":"warn","ts":"2026-12-31T15:28:41.646647Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"a5fe4b7000d91599","error":"EOF"}']
    - [1798730921.6469, '{"level":"warn","ts":"2026-12-31T15:28:41.646888Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"a5fe4b7000d91599","error":"EOF"}']
    - [1798730921.6788, *id025]
    - [1798730921.7038, '{"level":"error","ts":"2026-12-31T15:28:41.703783Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798730921.7038, '{"level":"error","ts":"2026-12-31T15:28:41.703843Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798730921.7071, '{"level":"warn","ts":"2026-12-31T15:28:41.707120Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798730921.7071, '{"level":"warn","ts":"2026-12-31T15:28:41.707150Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798730921.7074, '{"level":"warn","ts":"2026-12-31T15:28:41.707391Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798730921.7074, '{"level":"warn","ts":"2026-12-31T15:28:41.707415Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798730921.7198, '{"level":"warn","ts":"2026-12-31T15:28:41.719779Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"context canceled"}']
    - [1798730921.7198, '{"level":"warn","ts":"2026-12-31T15:28:41.719812Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to read da07dd5a1cae3dd1 on stream MsgApp v2 (context canceled)"}']
    - [1798730921.7199, '{"level":"warn","ts":"2026-12-31T15:28:41.719888Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"context canceled"}']
    - [1798730921.7202, '{"level":"warn","ts":"2026-12-31T15:28:41.720200Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"9987f7644c4ed758","remote-peer-id-stream-handler":"9987f7644c4ed758","remote-peer-id-from":"da07dd5a1cae3dd1","cluster-id":"121a06afa8ad6388"}']
    - [1798730921.7206, '{"level":"error","ts":"2026-12-31T15:28:41.720578Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.12:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798730923.9146, *id026]
    - - 1798730923.9436
      - *id027
    - - 1798730923.9439
      - *id019
    startup_error: *id018
    slow_clients: []
  http://192.0.2.13:2379: !logs.Log
    recent:
    - [1798730919.9382, *id028]
    - [1798730919.9666, *id029]
    - [1798730921.7076, *id030]
    - [1798730921.7218, *id031]
    - [1798730921.7219, *id022]
    - [1798730921.787, *id032]
    - [1798730921.7871, *id033]
    - [1798730921.7877, *id034]
    - [1798730921.7909, *id035]
    - [1798730921.791, *id036]
    - [1798730921.7914, *id037]
    - [1798730921.792, *id038]
    - [1798730921.7987, *id039]
    startup_error: ''
    slow_clients: []
  8e9e05c52164694d: !logs.Log
    recent:
    - [1798730921.6451, '{"level":"error","ts":"2026-12-31T15:28:41.645070Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798730921.6451, '{"level":"error","ts":"2026-12-31T15:28:41.645137Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798730921.6462, '{"level":"warn","ts":"2026-12-31T15:28:41.646231Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798730921.6463, '{"level":"warn","ts":"2026-12-31T15:28:41.646279Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798730921.6602, '{"level":"warn","ts":"2026-12-31T15:28:41.660233Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"context canceled"}']
    - [1798730921.6604, '{"level":"warn","ts":"2026-12-31T15:28:41.660434Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798730921.6606, '{"level":"warn","ts":"2026-12-31T15:28:41.660628Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798730921.6629, '{"level":"warn","ts":"2026-12-31T15:28:41.662912Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1","error":"context canceled"}']
    - [1798730921.663, '{"level":"warn","ts":"2026-12-31T15:28:41.662980Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to read da07dd5a1cae3dd1 on stream MsgApp v2 (context canceled)"}']
    - [1798730921.6665, '{"level":"warn","ts":"2026-12-31T15:28:41.666529Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1","error":"http: read on closed response body"}']
    - [1798730921.6844, '{"level":"warn","ts":"2026-12-31T15:28:41.684366Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"a5fe4b7000d91599","remote-peer-id-stream-handler":"a5fe4b7000d91599","remote-peer-id-from":"da07dd5a1cae3dd1","cluster-id":"121a06afa8ad6388"}']
    - [1798730921.6887, '{"level":"error","ts":"2026-12-31T15:28:41.688680Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.11:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798730922.5544, *id040]
    - [1798730922.5862, *id041]
    - [1798730924.7711, *id011]
    - [1798730928.2254, *id012]
    - [1798730928.2254, *id042]
    - [1798730948.7021, '{"level":"warn","ts":"2026-12-31T15:29:08.702088Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c15c98fd3f169f78","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}']
    - [1798730948.7022, '{"level":"warn","ts":"2026-12-31T15:29:08.702158Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c15c98fd3f169f78","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}']
    - [1798730950.2836, '{"level":"warn","ts":"2026-12-31T15:29:10.283572Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"4.978690042s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"context canceled"}']
    - [1798730950.2837, '{"level":"warn","ts":"2026-12-31T15:29:10.283700Z","caller":"v3rpc/interceptor.go:202","msg":"request stats","start time":"2026-12-31T15:29:05.304821Z","time spent":"4.978865882s","remote":"192.0.2.11:47932","response type":"/etcdserverpb.KV/Range","request count":0,"request size":8,"response count":0,"response size":0,"request content":"key:\"health\" "}']
    - [1798730950.3186, '{"level":"warn","ts":"2026-12-31T15:29:10.318611Z","caller":"etcdserver/v3_server.go:1016","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":7587899947328620302,"retry-timeout":"500ms"}']
    startup_error: ''
    slow_clients: ['192.0.2.100: /new/n1: 1 request, 0 B returned', '192.0.2.11 (host of n1): health: 1 request, 0 B returned']
