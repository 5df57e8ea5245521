about: the data directory of n2 also has a proxy directory
expected:
  first: critical data-dir-invalid likely
  members:
  - n2
  manual: move the directory `proxy` out of its data directory; then run `etcdtui start n2`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 11961080604765263257, revision: 16, raft_term: 2, version: 3.5.36, db_size: 204800, leader: 11961080604765263257, raft_index: 30, raft_applied_index: 30, db_size_in_use: 200704}, reason: '', rtt: 0.0351, read_at: 17710.3774, answered_at: 17710.3774, mean_rtt: 0.0763, rtt_step: 0.1, answering_since: 17707.4606}
      member: &id001 !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}
      node: &id004 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 33; pid file /run/etcd/etcd.pid
        pid: 33
        member_name: n1
        peer_urls: ['http://192.0.2.11:2380']
        client_urls: ['http://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474557952, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://192.0.2.12:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id023 'connection refused: nothing listens on 192.0.2.12:2379 of n2', read_at: 17710.3543, has_failed: true}
      member: &id002 !cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}
      node: &id005 !cluster.Node
        name: n2
        run_state: !cluster.RunState STOPPED
        detail: pid 45 of /run/etcd/etcd.pid is gone
        member_name: n2
        peer_urls: ['http://192.0.2.12:2380']
        client_urls: ['http://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474623488, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 15710769204203240913, revision: 16, raft_term: 2, version: 3.5.36, db_size: 204800, leader: 11961080604765263257, raft_index: 30, raft_applied_index: 30, db_size_in_use: 172032}, reason: '', rtt: 0.0332, read_at: 17710.3968, answered_at: 17710.3968, mean_rtt: 0.0606, rtt_step: 0.1, answering_since: 17707.5727}
      member: &id003 !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 33; pid file /run/etcd/etcd.pid
        pid: 33
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474557952, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 17711.1947
    wall_time: 1798730620.0733
    seq: 28
    history: [[17707.4606, 16]]
    measures:
      http://192.0.2.11:2379: !measures.Measures
        at: 17710.3872
        member: a5fe4b7000d91599
        started: 1798730604.47
        uptime: 14.4718
        seconds: 2.754
        active_peers: !set [da07dd5a1cae3dd1]
        lost_messages: {9987f7644c4ed758: 9.804}
        proposals: 0.0
        calls: 4.0
        size: 204800.0
        in_use: 200704.0
        quota: 2147483648.0
        memory: 38535168.0
        own_memory: 31172888.0
        files: 27.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.3239, 0.3908]
        traffic:
        - !traffic.Traffic {seconds: 2.754, methods: {MemberList: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, sent: 400.0, cpu: 0.06}
        - !traffic.Traffic
          seconds: 14.4718
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 7, spent: 0.0001, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 5}}, Put: !traffic.Calls {codes: {OK: 3}, timed: 7, spent: 0.0005, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 5}}, Txn: !traffic.Calls {codes: {OK: 4}, timed: 8, spent: 0.002, is_apply_time: true}}
          held: &id007 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 27}
          received: 53348.0
          sent: 124859.0
          cpu: 0.28
      http://192.0.2.13:2379: !measures.Measures
        at: 17710.4007
        member: da07dd5a1cae3dd1
        started: 1798730604.52
        uptime: 14.4131
        seconds: 2.7587
        active_peers: !set [a5fe4b7000d91599]
        proposals: 0.0
        calls: 3.0
        size: 204800.0
        in_use: 172032.0
        quota: 2147483648.0
        memory: 37744640.0
        own_memory: 33351960.0
        files: 27.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.3462, 0.3428]
        traffic:
        - !traffic.Traffic {seconds: 2.7587, methods: {Status: !traffic.Calls {codes: {OK: 3}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 180.0, cpu: 0.06}
        - !traffic.Traffic
          seconds: 14.4131
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 7, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 3}, timed: 7, spent: 0.0015, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 5}}, Txn: !traffic.Calls {codes: {OK: 3}, timed: 8, spent: 0.0015, is_apply_time: true}}
          held: *id007
          received: 12498.0
          sent: 124230.0
          cpu: 0.26
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798730614.4811, storage: &id010 {n1: &id008 !mounts.NodeStorage {has_data: true}, n2: *id008, n3: *id008}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#e989ed1c3a9e /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#e989ed1c3a9e http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#7114d0e55ca8 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#7114d0e55ca8 http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#706853dd2b9e /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#706853dd2b9e http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id009 'n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380,n3=http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id009, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.yaml}
        is_verified: true
      n3: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id009, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798730614.4811
    storage: *id010
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id013
        http://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id011 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id011, addresses: [192.0.2.13]}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 121a06afa8ad6388, members: &id012 [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}, !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}]}
        http://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 121a06afa8ad6388, members: *id012}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::1cdd:55ff:febe:ebb8']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id014 !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798713125.0726}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798730604.6397}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798730605.3111}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798730605.2877}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798730605.4256}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798730605.4277}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798730605.4258}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798730612.6877}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798730605.4357}
        &id015 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: &id019 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798730623.8077}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id020 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 26}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96357}, &id016 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id021 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 43216896
        file_systems: &id022 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474557952, size: 21474836480, free_inodes: 3085456, inodes: 3085464}, /usr/local/bin/etcd: &id017 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12637888512, size: 12638060544, free_inodes: 3085369, inodes: 3085464}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798730604.47
      booted: 1798712908
      clock: [-0.9791, 1.0859]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798730606.3378
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: 121a06afa8ad6388
        began_at: 1798730605.4251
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
          initial-cluster: *id009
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
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"1304362393596158856","member_id":"11961080604765263257","revision":"16","raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'failed to get version: Get "http://192.0.2.12:2380/version": dial tcp 192.0.2.12:2380: connect: connection refused (remote-member-id=9987f7644c4ed758)', error: 'Get "http://192.0.2.12:2380/version": dial tcp 192.0.2.12:2380: connect: connection refused', example: &id024 '{"level":"warn","ts":"2026-12-31T15:23:42.408132Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"9987f7644c4ed758","error":"Get \"http://192.0.2.12:2380/version\": dial tcp 192.0.2.12:2380: connect: connection refused"}', times: 19, first: 1798730606.7259, last: 1798730622.4081}]
    n2: !evidence.NodeEvidence
      probes: *id013
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::fc94:bdff:febb:77a']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id014
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798730604.8277}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798730605.3301}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798730605.3111}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798730607.8773}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798730605.4717}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798730605.4553}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798730606.7317}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798730606.7317}
        *id015 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798730606.7317}
      surroundings: !surroundings.Surroundings
        limits: [*id016]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474623488, size: 21474836480, free_inodes: 3085456, inodes: 3085464}, /usr/local/bin/etcd: *id017}
        listeners: {22: sshd (pid 30)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-0.8059, 1.0751]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798730606.3368
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 121a06afa8ad6388
        began_at: 1798730605.4543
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
          initial-cluster: *id009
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
      - !evidence.Start {began_at: 1798730607.9405, given: {config-file: /etc/etcd/etcd.yaml}, logs_flags: true, earlier_revision: 1}
      log: [&id018 '{"level":"fatal","ts":"2026-12-31T15:23:27.940825Z","caller":"etcdmain/etcd.go:455","msg":"invalid datadir; both member and proxy directories exist","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.identifyDataDirOrDie\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/etcd.go:455\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/etcd.go:114\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/main.go:31\nruntime.main\n\truntime/proc.go:290"}']
      exit_error: invalid datadir; both member and proxy directories exist
      last_logged: 1798730607.9408
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: ''
      warnings:
      - !evidence.LogGroup
        key: 'crash: invalid datadir; both member and proxy directories exist: '
        topic: !evidence.LogTopic CRASH
        text: invalid datadir; both member and proxy directories exist
        error: ''
        example: *id018
        times: 1
        first: 1798730607.9408
        last: 1798730607.9408
    n3: !evidence.NodeEvidence
      probes: *id013
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::28a8:72ff:fe44:f994']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id014
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798730605.0597}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798730605.3435}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798730605.3301}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798730605.5057}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798730605.5077}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798730605.5059}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798730612.6637}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798730605.5237}
        *id015 : *id019
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id020
        unlimited: *id021
        resident: 40595456
        file_systems: *id022
        mtu: {lo: 65536, eth0: 1500}
      started: 1798730604.52
      booted: 1798712908
      clock: [-1.8717, 0.1626]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798730606.3375
        had_data: false
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798730605.5049
        version: 3.5.36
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
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.13:2380
          listen-peer-urls: http://192.0.2.13:2380
          advertise-client-urls: http://192.0.2.13:2379
          listen-client-urls: http://192.0.2.13:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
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
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"1304362393596158856","member_id":"15710769204203240913","revision":"16","raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.12:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=9987f7644c4ed758 rtt=0s)', error: 'dial tcp 192.0.2.12:2380: connect: connection refused', example: '{"level":"warn","ts":"2026-12-31T15:23:40.541369Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"9987f7644c4ed758","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}', times: 11, first: 1798730606.7349, last: 1798730620.5414}]
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: true, took: 0.1261}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: false, took: 1.9669, error: *id023}, !health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: true, took: 0.0959}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [!health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[!health.Remedy {action: harden}, !health.Remedy {action: harden}]]
refused_commands: []
logs:
  da07dd5a1cae3dd1: !logs.Log
    recent:
    - [1798730605.505, '{"level":"warn","ts":"2026-12-31T15:23:25.504983Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798730605.5111, '{"level":"warn","ts":"2026-12-31T15:23:25.511092Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798730606.7349, '{"level":"warn","ts":"2026-12-31T15:23:26.734946Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"9987f7644c4ed758","error":"EOF"}']
    - [1798730606.7365, '{"level":"warn","ts":"2026-12-31T15:23:26.736494Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"9987f7644c4ed758","error":"EOF"}']
    - [1798730606.7385, '{"level":"warn","ts":"2026-12-31T15:23:26.738508Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"9987f7644c4ed758","error":"failed to dial 9987f7644c4ed758 on stream MsgApp v2 (peer 9987f7644c4ed758 failed to find local node da07dd5a1cae3dd1)"}']
    - [1798730612.1967, '{"level":"warn","ts":"2026-12-31T15:23:32.196650Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"9987f7644c4ed758"}']
    - [1798730612.1968, '{"level":"warn","ts":"2026-12-31T15:23:32.196793Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"9987f7644c4ed758"}']
    - [1798730625.542, '{"level":"warn","ts":"2026-12-31T15:23:45.542045Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"9987f7644c4ed758","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}']
    - [1798730625.5421, '{"level":"warn","ts":"2026-12-31T15:23:45.542131Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"9987f7644c4ed758","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}']
    startup_error: ''
    slow_clients: []
  a5fe4b7000d91599: !logs.Log
    recent:
    - [1798730605.4251, '{"level":"warn","ts":"2026-12-31T15:23:25.425133Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798730605.4322, '{"level":"warn","ts":"2026-12-31T15:23:25.432202Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798730606.7259, '{"level":"warn","ts":"2026-12-31T15:23:26.725935Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"EOF"}']
    - [1798730606.7261, '{"level":"warn","ts":"2026-12-31T15:23:26.726137Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"EOF"}']
    - [1798730606.7383, '{"level":"warn","ts":"2026-12-31T15:23:26.738325Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"9987f7644c4ed758","error":"failed to dial 9987f7644c4ed758 on stream MsgApp v2 (peer 9987f7644c4ed758 failed to find local node a5fe4b7000d91599)"}']
    - [1798730607.0321, '{"level":"warn","ts":"2026-12-31T15:23:27.032112Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758"}']
    - [1798730610.469, '{"level":"warn","ts":"2026-12-31T15:23:30.469034Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758"}']
    - [1798730622.4081, '{"level":"warn","ts":"2026-12-31T15:23:42.408069Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"http://192.0.2.12:2380/version","remote-member-id":"9987f7644c4ed758","error":"Get \"http://192.0.2.12:2380/version\": dial tcp 192.0.2.12:2380: connect: connection refused"}']
    - [1798730622.4081, *id024]
    - [1798730625.4751, '{"level":"warn","ts":"2026-12-31T15:23:45.475112Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"9987f7644c4ed758","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}']
    - [1798730625.4752, '{"level":"warn","ts":"2026-12-31T15:23:45.475191Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"9987f7644c4ed758","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}']
    startup_error: ''
    slow_clients: []
  9987f7644c4ed758: !logs.Log
    recent:
    - [1798730605.475, '{"level":"warn","ts":"2026-12-31T15:23:25.475021Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798730606.7219, '{"level":"warn","ts":"2026-12-31T15:23:26.721949Z","caller":"embed/serve.go:181","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798730606.722, '{"level":"warn","ts":"2026-12-31T15:23:26.721974Z","caller":"embed/serve.go:183","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798730606.7301, '{"level":"warn","ts":"2026-12-31T15:23:26.730070Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798730606.7363, '{"level":"warn","ts":"2026-12-31T15:23:26.736269Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798730606.7365, '{"level":"warn","ts":"2026-12-31T15:23:26.736548Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"context canceled"}']
    - [1798730606.7366, '{"level":"warn","ts":"2026-12-31T15:23:26.736571Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to read da07dd5a1cae3dd1 on stream MsgApp v2 (context canceled)"}']
    - [1798730606.7367, '{"level":"warn","ts":"2026-12-31T15:23:26.736699Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"context canceled"}']
    - [1798730606.7378, '{"level":"warn","ts":"2026-12-31T15:23:26.737838Z","caller":"rafthttp/http.go:413","msg":"failed to find remote peer in cluster","local-member-id":"9987f7644c4ed758","remote-peer-id-stream-handler":"9987f7644c4ed758","remote-peer-id-from":"da07dd5a1cae3dd1","cluster-id":"121a06afa8ad6388"}']
    - [1798730607.9393, '{"level":"warn","ts":"2026-12-31T15:23:27.939276Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798730607.9408, *id018]
    startup_error: invalid datadir; both member and proxy directories exist
    slow_clients: []
