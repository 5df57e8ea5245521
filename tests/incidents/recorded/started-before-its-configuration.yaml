about: n2 started before its configuration file was complete
expected:
  first: critical setting-breaks-member confirmed
  members:
  - n2
  fix: restart-node (never planned)
  others:
  - version-has-issues

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 11961080604765263257, revision: 16, raft_term: 2, version: 3.4.23, db_size: 188416, leader: 15710769204203240913, raft_index: 24, raft_applied_index: 24, db_size_in_use: 159744}, reason: '', rtt: 0.0192, read_at: 703.0803, answered_at: 703.0803, mean_rtt: 0.0584, rtt_step: 0.1, answering_since: 695.2047}
      member: &id001 !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}
      node: &id004 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 34; pid file /run/etcd/etcd.pid
        pid: 34
        member_name: n1
        peer_urls: ['http://192.0.2.11:2380']
        client_urls: ['http://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474574336, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://localhost:2379
      reading: !cluster.Reading {reason: 'it advertises http://localhost:2379, which points to this machine instead of the member''s host', read_at: 703.0622, has_failed: true}
      member: &id002 !cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://localhost:2379']}
      node: &id005 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: 'pid 44; pid file /run/etcd/etcd.pid; it is running but not responding: connection refused: nothing listens on 192.0.2.12:2379 of n2'
        pid: 44
        member_name: n2
        peer_urls: ['http://192.0.2.12:2380']
        client_urls: ['http://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474574336, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 15710769204203240913, revision: 16, raft_term: 2, version: 3.4.23, db_size: 188416, leader: 15710769204203240913, raft_index: 24, raft_applied_index: 24, db_size_in_use: 188416}, reason: '', rtt: 0.0502, read_at: 703.1104, answered_at: 703.1104, mean_rtt: 0.0758, rtt_step: 0.1, answering_since: 695.1415}
      member: &id003 !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 34; pid file /run/etcd/etcd.pid
        pid: 34
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474574336, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    - !cluster.EndpointRow {endpoint: 'http://192.0.2.12:2379', reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id029 'connection refused: nothing listens on 192.0.2.12:2379 of n2', read_at: 703.0659, has_failed: true}}
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 703.121
    wall_time: 1798741308.0182
    seq: 44
    history: [[695.1415, 16]]
    measures:
      http://192.0.2.13:2379: !measures.Measures
        at: 702.1208
        member: da07dd5a1cae3dd1
        started: 1798741262.28
        uptime: 44.6084
        seconds: 6.2784
        round_trips: {9987f7644c4ed758: 0.0, a5fe4b7000d91599: 0.0025}
        active_peers: !set [a5fe4b7000d91599]
        proposals: 0.0
        calls: 8.0
        size: 188416.0
        in_use: 188416.0
        quota: 2147483648.0
        memory: 40071168.0
        own_memory: 46511368.0
        files: 29.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.1297, 0.2888]
        traffic:
        - !traffic.Traffic {seconds: 6.2784, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}}, held: &id007 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 639.0, cpu: 0.23}
        - !traffic.Traffic
          seconds: 44.6084
          methods: {MemberList: !traffic.Calls {codes: {OK: 5}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 3}}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 9}, ours: {OK: 9}}, Txn: !traffic.Calls {codes: {OK: 3}}}
          held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 29}
          received: 12492.0
          sent: 124825.0
          cpu: 1.2
      http://192.0.2.11:2379: !measures.Measures
        at: 702.0769
        member: a5fe4b7000d91599
        started: 1798741262.25
        uptime: 44.6586
        seconds: 6.2054
        round_trips: {9987f7644c4ed758: 0.0, da07dd5a1cae3dd1: 0.0018}
        active_peers: !set [da07dd5a1cae3dd1]
        proposals: 0.0
        calls: 7.0
        size: 188416.0
        in_use: 159744.0
        quota: 2147483648.0
        memory: 37330944.0
        own_memory: 42841352.0
        files: 29.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.0656, 0.4228]
        traffic:
        - !traffic.Traffic {seconds: 6.2054, methods: {Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}}, held: *id007, sent: 420.0, cpu: 0.2}
        - !traffic.Traffic
          seconds: 44.6586
          methods: {MemberList: !traffic.Calls {codes: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 3}}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 9}, ours: {OK: 9}}, Txn: !traffic.Calls {codes: {OK: 4}}}
          held: *id008
          received: 53342.0
          sent: 124576.0
          cpu: 1.03
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798741295.363, storage: &id011 {n1: &id009 !mounts.NodeStorage {has_data: true}, n2: *id009, n3: *id009}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#f3c146cca7d6 /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#f3c146cca7d6 http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#7a0473f6b5b9 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#7a0473f6b5b9 http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#5aa80ea73a62 /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#5aa80ea73a62 http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id010 'n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380,n3=http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798741295.363
    storage: *id011
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id015
        http://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id012 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.13]}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 121a06afa8ad6388, members: &id013 [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://localhost:2379']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}, !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}]}
        http://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer DNS, failed: !network.Layer TCP, error: connection refused, addresses: [192.0.2.12]}
        http://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 121a06afa8ad6388, members: *id013}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::ec6c:5bff:fe06:d5f4']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id016 !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798740836.6581}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798741261.3301}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798741263.0618}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798741263.0261}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798741264.1269}
        /var/lib/etcd/data/member: &id014 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798741266.1356}
        /var/lib/etcd/data/member/snap: &id025 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798741264.1305}
        /var/lib/etcd/data/member/snap/db: &id018 !evidence.FileStatus {is_directory: false, size: 188416, mode: 384, owner: etcd, group: etcd, changed: 1798741290.2741}
        /var/lib/etcd/data/member/wal: *id014
        &id020 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798741290.2421}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id027 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 28}, &id021 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id022 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id023 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 38432768
        file_systems: &id024 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474574336, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636581888, size: 12636766208, free_inodes: 3085049, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798741262.25
      booted: 1798740604
      clock: [-1.1846, 0.4748]
      starts: [!evidence.Start {settings: {name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://192.0.2.11:2379'}, ready_at: 1798741266.3573, had_data: false, member_id: a5fe4b7000d91599, cluster_id: 121a06afa8ad6388, began_at: 1798741264.1265, version: 3.4.23, logged: {name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://192.0.2.11:2379', peer address: '192.0.2.11:2380'}}]
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"1304362393596158856","member_id":"11961080604765263257","revision":"16","raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: &id028 'rafthttp: health check for peer 9987f7644c4ed758 could not connect: dial tcp 192.0.2.12:2380: connect: connection refused', error: 'dial tcp 192.0.2.12:2380: connect: connection refused', example: &id032 '2026-12-31 18:21:51.217784 W | rafthttp: health check for peer 9987f7644c4ed758 could not connect: dial tcp 192.0.2.12:2380: connect: connection refused', times: 24, first: 1798741267.1158, last: 1798741311.2178}]
    n2: !evidence.NodeEvidence
      probes: *id015
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::3453:c5ff:fedd:4c22']
      sockets: [!evidence.Address {scheme: '', host: 127.0.0.1, port: 2380}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id016
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798741262.3981}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798741267.5852}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798741263.0618}
        /var/lib/etcd/data: &id017 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798741267.3501}
        /var/lib/etcd/data/member: &id019 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798741267.3581}
        /var/lib/etcd/data/member/snap: *id017
        /var/lib/etcd/data/member/snap/db: *id018
        /var/lib/etcd/data/member/wal: *id019
        *id020 : &id026 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798741290.2381}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 19}, *id021, *id022]
        unlimited: *id023
        resident: 30257152
        file_systems: *id024
        mtu: {lo: 65536, eth0: 1500}
      started: 1798741266.34
      booted: 1798740604
      clock: [-1.088, 0.738]
      starts:
      - !evidence.Start {settings: {name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://192.0.2.12:2379'}, ready_at: 1798741266.3553, had_data: false, member_id: 9987f7644c4ed758, cluster_id: 121a06afa8ad6388, began_at: 1798741264.124, version: 3.4.23, logged: {name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://192.0.2.12:2379', peer address: '192.0.2.12:2380'}}
      - !evidence.Start {settings: {name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://localhost:2379'}, ready_at: 1798741267.4504, member_id: 9987f7644c4ed758, cluster_id: 121a06afa8ad6388, began_at: 1798741267.3551, version: 3.4.23, logged: {name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://localhost:2379', peer address: '127.0.0.1:2380'}}
      log: [&id030 '[WARNING] Deprecated ''--logger=capnslog'' flag is set; use ''--logger=zap'' flag instead', &id031 '2026-12-31 18:21:07.363781 W | auth: simple token is not cryptographically signed']
      last_logged: 1798741267.4861
      log_command: tail -n 100 /var/log/etcd/etcd.log
    n3: !evidence.NodeEvidence
      probes: *id015
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::54a4:aaff:fecc:6904']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id016
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798741262.8141}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798741263.1192}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798741263.0836}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798741264.1304}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798741266.1328}
        /var/lib/etcd/data/member/snap: *id025
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 188416, mode: 384, owner: etcd, group: etcd, changed: 1798741290.3261}
        /var/lib/etcd/data/member/wal: *id014
        *id020 : *id026
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id027
        unlimited: *id023
        resident: 41959424
        file_systems: *id024
        mtu: {lo: 65536, eth0: 1500}
      started: 1798741262.28
      booted: 1798740604
      clock: [-1.2005, 0.4619]
      starts: [!evidence.Start {settings: {name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://192.0.2.13:2379'}, ready_at: 1798741266.3544, had_data: false, member_id: da07dd5a1cae3dd1, cluster_id: 121a06afa8ad6388, began_at: 1798741264.1299, version: 3.4.23, logged: {name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://192.0.2.13:2379', peer address: '192.0.2.13:2380'}}]
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"1304362393596158856","member_id":"15710769204203240913","revision":"16","raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: *id028, error: 'dial tcp 192.0.2.12:2380: connect: connection refused', example: &id033 '2026-12-31 18:21:51.235282 W | rafthttp: health check for peer 9987f7644c4ed758 could not connect: dial tcp 192.0.2.12:2380: connect: connection refused', times: 46, first: 1798741267.1199, last: 1798741311.2353}]
    http://192.0.2.12:2379: !evidence.NodeEvidence
      unchecked: 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
  findings: []
endpoints:
- !health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: true, took: 0.0448}
- !health.EndpointHealth {endpoint: 'http://localhost:2379', name: n2, health: false, took: 1.9205, error: 'connection refused: nothing listens on localhost:2379 of n1'}
- !health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: true, took: 0.0664}
- !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: 'http://192.0.2.12:2379', health: false, took: 1.9587, error: *id029}
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n2: it is running but not responding: connection refused: nothing listens on 192.0.2.12:2379 of n2', code: !codes.Code PROCESS_NOT_RESPONDING, members: [n2], is_observed: true}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: would start with an empty data directory; `harden` prevents that', remedy: harden, candidates: [!health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[!health.Remedy {action: harden}, !health.Remedy {action: harden}]]
refused_commands: []
logs:
  9987f7644c4ed758: !logs.Log
    recent:
    - [1798741267.146, '2026-12-31 18:21:07.146005 W | rafthttp: lost the TCP streaming connection with peer da07dd5a1cae3dd1 (stream MsgApp v2 reader)']
    - [1798741267.146, '2026-12-31 18:21:07.146022 E | rafthttp: failed to read da07dd5a1cae3dd1 on stream MsgApp v2 (context canceled)']
    - [1798741267.1466, '2026-12-31 18:21:07.146640 W | rafthttp: lost the TCP streaming connection with peer da07dd5a1cae3dd1 (stream Message reader)']
    - [1798741267.1491, '2026-12-31 18:21:07.149082 E | rafthttp: failed to find member da07dd5a1cae3dd1 in cluster 121a06afa8ad6388']
    - [1798741267.3552, *id030]
    - [1798741267.3638, *id031]
    startup_error: ''
    slow_clients: []
  a5fe4b7000d91599: !logs.Log
    recent:
    - [1798741264.1265, *id030]
    - [1798741266.1377, '2026-12-31 18:21:06.137657 W | auth: simple token is not cryptographically signed']
    - [1798741267.1158, '2026-12-31 18:21:07.115787 W | rafthttp: lost the TCP streaming connection with peer 9987f7644c4ed758 (stream MsgApp v2 reader)']
    - [1798741267.1172, '2026-12-31 18:21:07.117200 W | rafthttp: lost the TCP streaming connection with peer 9987f7644c4ed758 (stream Message reader)']
    - [1798741267.1481, '2026-12-31 18:21:07.148126 E | rafthttp: failed to dial 9987f7644c4ed758 on stream Message (peer 9987f7644c4ed758 failed to find local node a5fe4b7000d91599)']
    - [1798741267.4356, '2026-12-31 18:21:07.435558 W | rafthttp: closed an existing TCP streaming connection with peer 9987f7644c4ed758 (stream MsgApp v2 writer)']
    - [1798741267.4399, '2026-12-31 18:21:07.439944 W | rafthttp: closed an existing TCP streaming connection with peer 9987f7644c4ed758 (stream Message writer)']
    - [1798741267.5169, '2026-12-31 18:21:07.516914 E | rafthttp: failed to dial 9987f7644c4ed758 on stream MsgApp v2 (dial tcp 192.0.2.12:2380: connect: connection refused)']
    - [1798741311.2178, *id032]
    startup_error: ''
    slow_clients: []
  da07dd5a1cae3dd1: !logs.Log
    recent:
    - [1798741264.1299, *id030]
    - [1798741266.1404, '2026-12-31 18:21:06.140419 W | auth: simple token is not cryptographically signed']
    - [1798741267.1199, '2026-12-31 18:21:07.119862 W | rafthttp: lost the TCP streaming connection with peer 9987f7644c4ed758 (stream MsgApp v2 reader)']
    - [1798741267.1472, '2026-12-31 18:21:07.147161 W | rafthttp: lost the TCP streaming connection with peer 9987f7644c4ed758 (stream Message reader)']
    - [1798741267.15, '2026-12-31 18:21:07.150015 E | rafthttp: failed to dial 9987f7644c4ed758 on stream MsgApp v2 (peer 9987f7644c4ed758 failed to find local node da07dd5a1cae3dd1)']
    - [1798741267.4372, '2026-12-31 18:21:07.437152 W | rafthttp: closed an existing TCP streaming connection with peer 9987f7644c4ed758 (stream MsgApp v2 writer)']
    - [1798741267.4379, '2026-12-31 18:21:07.437878 W | rafthttp: closed an existing TCP streaming connection with peer 9987f7644c4ed758 (stream Message writer)']
    - [1798741267.4521, '2026-12-31 18:21:07.452120 E | rafthttp: failed to dial 9987f7644c4ed758 on stream Message (dial tcp 192.0.2.12:2380: connect: connection refused)']
    - [1798741310.4993, '2026-12-31 18:21:50.499307 W | etcdserver: failed to reach the peerURL(http://192.0.2.12:2380) of member 9987f7644c4ed758 (Get "http://192.0.2.12:2380/version": dial tcp 192.0.2.12:2380: connect: connection refused)']
    - [1798741310.4993, '2026-12-31 18:21:50.499338 W | etcdserver: cannot get the version of member 9987f7644c4ed758 (Get "http://192.0.2.12:2380/version": dial tcp 192.0.2.12:2380: connect: connection refused)']
    - [1798741311.2353, *id033]
    startup_error: ''
    slow_clients: []
