about: n2, one of two members, has started without its data
expected:
  first: critical quorum-lost confirmed
  fix: recover-quorum --override
  others:
  - member-data-lost
  - even-voters

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 4946558993765726440, member_id: 11961080604765263257, revision: 2, raft_term: 2, version: 3.7.4, db_size: 106496, leader: 0, raft_index: 7, raft_applied_index: 7, errors: ['etcdserver: no leader'], db_size_in_use: 106496, storage_version: 3.7.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0237, read_at: 1896.2181, answered_at: 1896.2181, mean_rtt: 0.0237, rtt_step: 0.05, answering_since: 1892.1919}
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
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id025 'connection refused: nothing listens on 192.0.2.12:2379 of n2', read_at: 1896.2022, has_failed: true}
      member: &id002 !cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}
      node: &id004 !cluster.Node
        name: n2
        run_state: !cluster.RunState STOPPED
        detail: pid 57 of /run/etcd/etcd.pid is gone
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
    taken_at: 1896.2312
    wall_time: 1798742501.1285
    seq: 40
    history: [[1892.1919, 2]]
    measures:
      http://192.0.2.11:2379: !measures.Measures
        at: 1896.1051
        member: a5fe4b7000d91599
        started: 1798742351.83
        uptime: 149.1397
        seconds: 3.7224
        round_trips: {9987f7644c4ed758: 0.0018}
        active_peers: !set []
        lost_messages: {9987f7644c4ed758: 0.2686}
        proposals: 0.0
        calls: 51.0
        size: 106496.0
        in_use: 106496.0
        quota: 2147483648.0
        memory: 36872192.0
        own_memory: 20199688.0
        files: 16.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 20.0
        compact_revision: -1.0
        clock: [-0.0327, 0.3453]
        traffic:
        - !traffic.Traffic {seconds: 3.7224, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 50}, ours: {OK: 50}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 4455.0, cpu: 0.17}
        - !traffic.Traffic {seconds: 149.1397, methods: {Txn: !traffic.Calls {codes: {Canceled: 1, DeadlineExceeded: 7, OK: 1}, timed: 9, spent: 119.7219}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 53}, ours: {OK: 53}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 16}, received: 41098.0, sent: 5057.0, cpu: 1.84}
    facts: !facts.ClusterFacts
      settings: {n1: !facts.MemberSettings {values: &id005 {election-timeout: &id007 !setting.Setting {name: election-timeout, value: '5000', where: /etc/etcd/etcd.yaml}}, is_verified: true}, n2: !facts.MemberSettings {values: *id005, is_verified: true}}
      valid_since: 1798742496.6055
      storage: &id008 {n1: &id006 !mounts.NodeStorage {has_data: true}, n2: *id006}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#14b90f1b123a /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#14b90f1b123a http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#818fbbd27454 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#818fbbd27454 http://192.0.2.12:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          election-timeout: *id007
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.yaml}
        is_verified: true
      n2: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          election-timeout: !setting.Setting {name: election-timeout, value: '5000', where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: existing, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798742496.6055
    storage: *id008
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id014 {'http://192.0.2.11:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}, 'http://192.0.2.11:2380': !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 44a5b53263eb78e8, members: [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}]}}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::3083:4fff:fee7:cfe8']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id015 !evidence.FileStatus {is_directory: false, size: 24764578, mode: 493, owner: root, group: root, changed: 1798741191.2781}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742341.3821}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 365, mode: 420, owner: root, group: root, changed: 1798742352.6876}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742343.6861}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742352.9445}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742352.9621}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742352.9452}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742358.8301}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742352.9958}
        &id016 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742358.7301}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 18}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id017 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 38748160
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474684928, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id018 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636585984, size: 12636766208, free_inodes: 3085053, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742351.83
      booted: 1798740604
      clock: [-0.4697, 0.8778]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.7.4, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 5s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742358.6896
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: 44a5b53263eb78e8
        began_at: 1798742352.9436
        version: 3.7.4
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n1
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 5s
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
          local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380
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
      - &id040 '{"level":"warn","ts":"2026-12-31T18:39:12.943749Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id041 '{"level":"warn","ts":"2026-12-31T18:39:12.982728Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id042 '{"level":"warn","ts":"2026-12-31T18:39:18.821937Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"EOF"}'
      - &id043 '{"level":"warn","ts":"2026-12-31T18:39:18.822264Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"EOF"}'
      - &id044 '{"level":"warn","ts":"2026-12-31T18:39:18.843398Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"9987f7644c4ed758","error":"failed to dial 9987f7644c4ed758 on stream Message (read tcp 192.0.2.11:55932->192.0.2.12:2380: read: connection reset by peer)"}'
      - &id045 '{"level":"warn","ts":"2026-12-31T18:39:19.169588Z","caller":"rafthttp/stream.go:227","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758"}'
      - &id046 '{"level":"warn","ts":"2026-12-31T18:39:24.669540Z","caller":"rafthttp/stream.go:198","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758"}'
      - &id010 '{"level":"warn","ts":"2026-12-31T18:39:28.569882Z","caller":"rafthttp/peer.go:254","msg":"dropped internal Raft message since sending buffer is full","message-type":"MsgHeartbeat","local-member-id":"a5fe4b7000d91599","from":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","remote-peer-name":"pipeline","remote-peer-active":false}'
      - &id012 '{"level":"warn","ts":"2026-12-31T18:39:28.669662Z","logger":"raft","caller":"v3@v3.7.0/raft.go:1283","msg":"a5fe4b7000d91599 stepped down to follower since quorum is not active"}'
      - '{"level":"warn","ts":"2026-12-31T18:39:34.685644Z","caller":"read/read.go:206","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":1556454149298866208,"retry-timeout":"500ms"}'
      - &id013 '{"level":"warn","ts":"2026-12-31T18:39:35.149838Z","caller":"read/read.go:220","msg":"timed out waiting for read index response (local node might have slow network)","timeout":"15s"}'
      - &id047 '{"level":"warn","ts":"2026-12-31T18:39:35.177193Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"9987f7644c4ed758","error":"failed to write 9987f7644c4ed758 on pipeline (read tcp 192.0.2.11:56382->192.0.2.12:2380: read: connection reset by peer)"}'
      - &id011 '{"level":"warn","ts":"2026-12-31T18:41:35.382777Z","caller":"v3rpc/interceptor.go:203","msg":"request stats","start time":"2026-12-31T18:41:20.672051Z","time spent":"14.710714799s","remote":"192.0.2.100:56712","response type":"/etcdserverpb.KV/Txn","request count":0,"request size":0,"response count":0,"response size":0,"request content":""}'
      - &id048 '2026/12/31 18:41:35 WARNING: [core] [Server #2] grpc: Server.processUnaryRPC failed to write status: connection error: desc = "transport is closing"'
      - '{"level":"warn","ts":"2026-12-31T18:41:43.028484Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"9987f7644c4ed758","rtt":"1.956599ms","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}'
      - &id009 '{"level":"warn","ts":"2026-12-31T18:41:43.038445Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"9987f7644c4ed758","rtt":"1.594365ms","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}'
      last_logged: 1798742503.0384
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"4946558993765726440","member_id":"11961080604765263257","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.12:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=9987f7644c4ed758 rtt=1.594365ms)', error: 'dial tcp 192.0.2.12:2380: connect: connection refused', example: *id009, times: 54, first: 1798742358.8219, last: 1798742503.0384}
      - !evidence.LogGroup
        key: 'waiting: dropped internal Raft message since sending buffer is full: '
        topic: !evidence.LogTopic WAITING
        text: dropped internal Raft message since sending buffer is full (message-type=MsgHeartbeat from=a5fe4b7000d91599 remote-peer-id=9987f7644c4ed758 remote-peer-name=pipeline remote-peer-active=False)
        error: ''
        example: *id010
        times: 34
        first: 1798742365.769
        last: 1798742368.5699
      - !evidence.LogGroup {key: 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=1556454149298866218 retry-timeout=500ms)', error: '', example: '{"level":"warn","ts":"2026-12-31T18:41:43.781795Z","caller":"read/read.go:206","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":1556454149298866218,"retry-timeout":"500ms"}', times: 30, first: 1798742360.6506, last: 1798742503.7818}
      - !evidence.LogGroup
        key: 'slow: request stats of a slow call: '
        topic: !evidence.LogTopic SLOW
        text: request stats of a slow call (start time=2026-12-31T18:41:20.672051Z time spent=14.710714799s remote=192.0.2.100:56712 response type=/etcdserverpb.KV/Txn request count=0 request size=0 response count=0 response size=0)
        error: ''
        example: *id011
        times: 8
        first: 1798742390.4683
        last: 1798742495.3828
      - !evidence.LogGroup {key: 'waiting: # stepped down to follower since quorum is not active: ', topic: !evidence.LogTopic WAITING, text: a5fe4b7000d91599 stepped down to follower since quorum is not active, error: '', example: *id012, times: 1, first: 1798742368.6697, last: 1798742368.6697}
      - !evidence.LogGroup {key: 'waiting: timed out waiting for read index response (local node might have slow network): ', topic: !evidence.LogTopic WAITING, text: timed out waiting for read index response (local node might have slow network) (timeout=15s), error: '', example: *id013, times: 1, first: 1798742375.1498, last: 1798742375.1498}
    n2: !evidence.NodeEvidence
      probes: *id014
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::f085:5bff:fe4a:f0d0']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id015
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742342.1621}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 370, mode: 420, owner: root, group: root, changed: 1798742359.9301}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742343.7831}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742360.1251}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742375.1461}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742360.1341}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742375.1636}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742375.1636}
        *id016 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742375.1461}
      surroundings: !surroundings.Surroundings
        limits: [*id017]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474795520, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id018}
        listeners: {22: sshd (pid 31)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-1.0177, 0.4848]
      starts:
      - !evidence.Start
        settings: &id019 {etcd-version: 3.7.4, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 5s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742358.6891
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 44a5b53263eb78e8
        began_at: 1798742352.9838
        version: 3.7.4
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n2
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 5s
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
          local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380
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
        settings: *id019
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 44a5b53263eb78e8
        began_at: 1798742360.1242
        version: 3.7.4
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n2
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 5s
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
          local-address: ''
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
        earlier_revision: 1
      log:
      - &id027 '{"level":"warn","ts":"2026-12-31T18:39:20.124416Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id022 '{"level":"warn","ts":"2026-12-31T18:39:35.150509Z","caller":"etcdserver/cluster_util.go:423","msg":"failed to convert response","address":"http://192.0.2.11:2380/downgrade/enabled","remote-member-id":"a5fe4b7000d91599","error":"strconv.ParseBool: parsing \"failed linearized read: etcdserver: request timed out\\n\": invalid syntax"}'
      - &id024 '{"level":"warn","ts":"2026-12-31T18:39:35.150623Z","caller":"etcdserver/cluster_util.go:377","msg":"failed to get downgrade enabled status","remote-member-id":"a5fe4b7000d91599","error":"strconv.ParseBool: parsing \"failed linearized read: etcdserver: request timed out\\n\": invalid syntax"}'
      - &id028 '{"level":"warn","ts":"2026-12-31T18:39:35.152985Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id029 '{"level":"warn","ts":"2026-12-31T18:39:35.169346Z","caller":"etcdserver/server.go:2206","msg":"Failed to detect schema version","error":"missing term information"}'
      - &id021 '{"level":"panic","ts":"2026-12-31T18:39:35.170908Z","logger":"raft","caller":"v3@v3.7.0/log.go:326","msg":"tocommit(7) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?","stacktrace":"go.etcd.io/raft/v3.(*raftLog).commitTo\n\tgo.etcd.io/raft/v3@v3.7.0/log.go:326\ngo.etcd.io/raft/v3.(*raft).handleHeartbeat\n\tgo.etcd.io/raft/v3@v3.7.0/raft.go:1836\ngo.etcd.io/raft/v3.stepFollower\n\tgo.etcd.io/raft/v3@v3.7.0/raft.go:1737\ngo.etcd.io/raft/v3.(*raft).Step\n\tgo.etcd.io/raft/v3@v3.7.0/raft.go:1265\ngo.etcd.io/raft/v3.(*node).run\n\tgo.etcd.io/raft/v3@v3.7.0/node.go:399"}'
      - &id030 'panic: tocommit(7) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?'
      - ''
      - 'goroutine 128 [running]:'
      - &id031 go.uber.org/zap/zapcore.CheckWriteAction.OnWrite(0x0?, 0x374c54fb81e0?, {0x0?, 0x0?, 0x374c55158f60?})
      - &id032 go.uber.org/zap/zapcore.(*CheckedEntry).Write(0x374c5518b1e0, {0x0, 0x0, 0x0})
      - "\tgo.uber.org/zap@v1.27.1/zapcore/entry.go:272 +0x26e"
      - &id033 go.uber.org/zap.(*SugaredLogger).log(0x374c54eecd10, 0x4, {0x119ebf7?, 0x425985?}, {0x374c54f52520?, 0xf5efe0?, 0x301?}, {0x0, 0x0, 0x0})
      - "\tgo.uber.org/zap@v1.27.1/sugar.go:355 +0xec"
      - go.uber.org/zap.(*SugaredLogger).Panicf(...)
      - "\tgo.uber.org/zap@v1.27.1/sugar.go:229"
      - &id034 go.etcd.io/etcd/server/v3/etcdserver.(*zapRaftLogger).Panicf(0x0?, {0x119ebf7?, 0x1d?}, {0x374c54f52520?, 0x374c554db950?, 0x0?})
      - &id035 "\tgo.etcd.io/etcd/server/v3@v3.7.4/etcdserver/zap_raft.go:102 +0x45"
      - &id036 go.etcd.io/raft/v3.(*raftLog).commitTo(0x374c551c8be0, 0x7)
      - "\tgo.etcd.io/raft/v3@v3.7.0/log.go:326 +0xef"
      - &id037 go.etcd.io/raft/v3.(*raft).handleHeartbeat(0x374c55117080, 0x374c55025450)
      - &id038 go.etcd.io/raft/v3.stepFollower(0x374c55117080, 0x374c55025450)
      - &id039 go.etcd.io/raft/v3.(*raft).Step(0x374c55117080, 0x374c55025450)
      - "\tgo.etcd.io/raft/v3@v3.7.0/raft.go:1265 +0x117d"
      - go.etcd.io/raft/v3.(*node).run(0x374c55161560)
      - created by go.etcd.io/raft/v3.RestartNode in goroutine 1
      - "\tgo.etcd.io/raft/v3@v3.7.0/node.go:287 +0x245"
      exit_error: &id020 tocommit(7) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?
      last_logged: 1798742375.1709
      failed_at: 1798742375.1709
      log_command: tail -n 100 /var/log/etcd/etcd.log
      data: !evidence.DataSummary {cluster_id: 4946558993765726440, member_id: 11063083019807938392, raft_index: 0, revision: 1, has_writes: false}
      warnings:
      - !evidence.LogGroup
        key: 'crash: tocommit(#) is out of range [lastIndex(#)]. Was the raft log corrupted, truncated, or lost?: '
        topic: !evidence.LogTopic CRASH
        text: *id020
        error: ''
        example: *id021
        times: 1
        first: 1798742375.1709
        last: 1798742375.1709
      - !evidence.LogGroup
        key: 'other: failed to convert response: invalid syntax'
        topic: !evidence.LogTopic OTHER
        text: 'failed to convert response: strconv.ParseBool: parsing "failed linearized read: etcdserver: request timed out\n": invalid syntax (address=http://192.0.2.11:2380/downgrade/enabled remote-member-id=a5fe4b7000d91599)'
        error: &id023 'strconv.ParseBool: parsing "failed linearized read: etcdserver: request timed out\n": invalid syntax'
        example: *id022
        times: 1
        first: 1798742375.1505
        last: 1798742375.1505
      - !evidence.LogGroup
        key: 'other: failed to get downgrade enabled status: invalid syntax'
        topic: !evidence.LogTopic OTHER
        text: 'failed to get downgrade enabled status: strconv.ParseBool: parsing "failed linearized read: etcdserver: request timed out\n": invalid syntax (remote-member-id=a5fe4b7000d91599)'
        error: *id023
        example: *id024
        times: 1
        first: 1798742375.1506
        last: 1798742375.1506
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: false, took: 5.0153, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: false, took: 1.9232, error: *id025}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: [[&id026 !health.Remedy {action: recover-quorum, override: true}, *id026]]
refused_commands: []
logs:
  9987f7644c4ed758: !logs.Log
    recent:
    - [1798742358.8208, '{"level":"error","ts":"2026-12-31T18:39:18.820817Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798742358.8209, '{"level":"error","ts":"2026-12-31T18:39:18.820908Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798742358.8212, '{"level":"warn","ts":"2026-12-31T18:39:18.821244Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798742358.8214, '{"level":"warn","ts":"2026-12-31T18:39:18.821360Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798742358.8215, '{"level":"warn","ts":"2026-12-31T18:39:18.821454Z","caller":"embed/serve.go:192","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798742358.8215, '{"level":"warn","ts":"2026-12-31T18:39:18.821488Z","caller":"embed/serve.go:194","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798742358.8218, '{"level":"warn","ts":"2026-12-31T18:39:18.821848Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798742358.8219, '{"level":"warn","ts":"2026-12-31T18:39:18.821911Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"a5fe4b7000d91599","error":"failed to read a5fe4b7000d91599 on stream MsgApp v2 (context canceled)"}']
    - [1798742358.8221, '{"level":"warn","ts":"2026-12-31T18:39:18.822051Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798742358.8433, '{"level":"error","ts":"2026-12-31T18:39:18.843338Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.12:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:902"}']
    - [1798742360.1244, *id027]
    - [1798742375.1505, *id022]
    - [1798742375.1506, *id024]
    - [1798742375.153, *id028]
    - [1798742375.1693, *id029]
    - [1798742375.1709, *id021]
    - [1798742375.1709, *id030]
    - [1798742375.1709, '']
    - [1798742375.1709, 'goroutine 128 [running]:']
    - [1798742375.1709, *id031]
    - [1798742375.1709, *id032]
    - [1798742375.1709, "\tgo.uber.org/zap@v1.27.1/zapcore/entry.go:272 +0x26e"]
    - [1798742375.1709, *id033]
    - [1798742375.1709, "\tgo.uber.org/zap@v1.27.1/sugar.go:355 +0xec"]
    - [1798742375.1709, go.uber.org/zap.(*SugaredLogger).Panicf(...)]
    - [1798742375.1709, "\tgo.uber.org/zap@v1.27.1/sugar.go:229"]
    - [1798742375.1709, *id034]
    - [1798742375.1709, *id035]
    - [1798742375.1709, *id036]
    - [1798742375.1709, "\tgo.etcd.io/raft/v3@v3.7.0/log.go:326 +0xef"]
    - [1798742375.1709, *id037]
    - [1798742375.1709, *id038]
    - [1798742375.1709, *id039]
    - [1798742375.1709, "\tgo.etcd.io/raft/v3@v3.7.0/raft.go:1265 +0x117d"]
    - [1798742375.1709, go.etcd.io/raft/v3.(*node).run(0x374c55161560)]
    - [1798742375.1709, created by go.etcd.io/raft/v3.RestartNode in goroutine 1]
    - [1798742375.1709, "\tgo.etcd.io/raft/v3@v3.7.0/node.go:287 +0x245"]
    startup_error: *id020
    slow_clients: []
  a5fe4b7000d91599: !logs.Log
    recent:
    - [1798742352.9437, *id040]
    - [1798742352.9827, *id041]
    - [1798742358.8219, *id042]
    - [1798742358.8223, *id043]
    - [1798742358.8434, *id044]
    - [1798742359.1696, *id045]
    - [1798742364.6695, *id046]
    - [1798742368.5699, *id010]
    - [1798742368.6697, *id012]
    - [1798742375.1498, *id013]
    - [1798742375.1772, *id047]
    - [1798742495.3828, *id011]
    - [1798742495.3828, *id048]
    - [1798742508.0292, '{"level":"warn","ts":"2026-12-31T18:41:48.029230Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"9987f7644c4ed758","rtt":"1.956599ms","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}']
    - [1798742508.0387, '{"level":"warn","ts":"2026-12-31T18:41:48.038695Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"9987f7644c4ed758","rtt":"1.594365ms","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}']
    - [1798742508.2688, '{"level":"warn","ts":"2026-12-31T18:41:48.268775Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"4.987862199s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\"","response":"","error":"context canceled"}']
    - [1798742508.269, '{"level":"warn","ts":"2026-12-31T18:41:48.269023Z","caller":"v3rpc/interceptor.go:203","msg":"request stats","start time":"2026-12-31T18:41:43.280821Z","time spent":"4.988184808s","remote":"192.0.2.11:43924","response type":"/etcdserverpb.KV/Range","request count":0,"request size":8,"response count":0,"response size":0,"request content":"key:\"health\""}']
    - [1798742508.2894, '{"level":"warn","ts":"2026-12-31T18:41:48.289418Z","caller":"read/read.go:206","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":1556454149298866227,"retry-timeout":"500ms"}']
    startup_error: ''
    slow_clients: ['192.0.2.100: no key: 8 requests, 0 B returned', '192.0.2.11 (host of n1): health: 1 request, 0 B returned']
