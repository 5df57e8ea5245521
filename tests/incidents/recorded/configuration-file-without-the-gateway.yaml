about: the configuration file of n3 does not enable the gateway
expected:
  first: warning http-api-disabled likely
  fix: settings-set settings=enable-grpc-gateway=true
  others:
  - version-has-issues

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 11961080604765263257, revision: 14, raft_term: 3, version: 3.4.23, db_size: 176128, leader: 11961080604765263257, raft_index: 23, raft_applied_index: 23, db_size_in_use: 176128}, reason: '', rtt: 0.028, read_at: 2710.5148, answered_at: 2710.5148, mean_rtt: 0.0645, rtt_step: 0.1, answering_since: 2704.7029}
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
        disks: [[21474590720, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://192.0.2.12:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 11063083019807938392, revision: 14, raft_term: 3, version: 3.4.23, db_size: 188416, leader: 11961080604765263257, raft_index: 23, raft_applied_index: 23, db_size_in_use: 188416}, reason: '', rtt: 0.0174, read_at: 2710.5083, answered_at: 2710.5083, mean_rtt: 0.1532, rtt_step: 0.5, answering_since: 2704.6373}
      member: &id002 !cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}
      node: &id005 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: pid 34; pid file /run/etcd/etcd.pid
        pid: 34
        member_name: n2
        peer_urls: ['http://192.0.2.12:2380']
        client_urls: ['http://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474578432, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 15710769204203240913, revision: 14, raft_term: 3, version: 3.4.23, db_size: 172032, leader: 11961080604765263257, raft_index: 23, raft_applied_index: 23, db_size_in_use: 172032}, reason: '', rtt: 0.0355, read_at: 2710.5092, answered_at: 2710.5092, mean_rtt: 0.062, rtt_step: 0.1, answering_since: 2704.8172}
      member: &id003 !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 44; pid file /run/etcd/etcd.pid
        pid: 44
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474594816, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 2711.3121
    wall_time: 1798743316.2094
    seq: 36
    history: [[2704.6373, 14]]
    measures:
      http://192.0.2.11:2379: !measures.Measures
        at: 2710.1007
        member: a5fe4b7000d91599
        started: 1798743301.71
        uptime: 13.2144
        seconds: 5.1044
        active_peers: !set [9987f7644c4ed758, da07dd5a1cae3dd1]
        proposals: 0.0
        calls: 5.0
        size: 176128.0
        in_use: 176128.0
        quota: 2147483648.0
        memory: 32546816.0
        own_memory: 40219912.0
        files: 34.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.0735, 0.7988]
        traffic:
        - !traffic.Traffic {seconds: 5.1044, methods: &id007 {Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}, held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -2}, sent: 300.0, cpu: 0.13}
        - !traffic.Traffic
          seconds: 13.2144
          methods: {MemberList: !traffic.Calls {codes: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}, Txn: !traffic.Calls {codes: {OK: 3}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 34}
          received: 49181.0
          sent: 83202.0
          cpu: 0.39
      http://192.0.2.12:2379: !measures.Measures
        at: 2710.1226
        member: 9987f7644c4ed758
        started: 1798743301.73
        uptime: 13.1765
        seconds: 5.1274
        active_peers: !set [a5fe4b7000d91599, da07dd5a1cae3dd1]
        proposals: 0.0
        calls: 5.0
        size: 188416.0
        in_use: 188416.0
        quota: 2147483648.0
        memory: 32473088.0
        own_memory: 40023304.0
        files: 32.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.1134, 0.835]
        traffic:
        - !traffic.Traffic {seconds: 5.1274, methods: *id007, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, sent: 300.0, cpu: 0.13}
        - !traffic.Traffic
          seconds: 13.1765
          methods: {MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}, Txn: !traffic.Calls {codes: {OK: 2}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 32}
          received: 8331.0
          sent: 83233.0
          cpu: 0.34
      http://192.0.2.13:2379: !measures.Measures
        at: 2710.1104
        member: da07dd5a1cae3dd1
        started: 1798743303.49
        uptime: 11.423
        seconds: 5.0527
        active_peers: !set [9987f7644c4ed758, a5fe4b7000d91599]
        proposals: 0.0
        calls: 5.0
        size: 172032.0
        in_use: 172032.0
        quota: 2147483648.0
        memory: 32247808.0
        own_memory: 37655816.0
        files: 30.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.0947, 0.7974]
        traffic:
        - !traffic.Traffic {seconds: 5.0527, methods: *id007, held: *id008, sent: 300.0, cpu: 0.12}
        - !traffic.Traffic {seconds: 11.423, methods: {MemberList: !traffic.Calls {codes: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}, Txn: !traffic.Calls {codes: {OK: 1}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 30}, received: 4172.0, sent: 41730.0, cpu: 0.3}
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798743308.371, storage: &id011 {n1: &id009 !mounts.NodeStorage {has_data: true}, n2: *id009, n3: *id009}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#0efe9348f13a /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#0efe9348f13a http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#bf79f10d9789 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#bf79f10d9789 http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#f8051d29c572 /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#f8051d29c572 http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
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
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798743308.371
    storage: *id011
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id015
        http://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id012 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.12]}
        http://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.13]}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 121a06afa8ad6388, members: &id013 [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}, !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}]}
        http://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 121a06afa8ad6388, members: *id013}
        http://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 121a06afa8ad6388, members: *id013}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::bc7a:5cff:fe02:be4e']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id016 !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798740836.6581}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743301.494}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798743302.474}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743302.354}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743302.7222}
        /var/lib/etcd/data/member: &id014 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743302.7598}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743302.7224}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 176128, mode: 384, owner: etcd, group: etcd, changed: 1798743305.878}
        /var/lib/etcd/data/member/wal: *id014
        &id018 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: &id019 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798743321.598}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 32}, &id020 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id021 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id022 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 38203392
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474590720, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id023 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636573696, size: 12636766208, free_inodes: 3085047, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743301.71
      booted: 1798740604
      clock: [-1.9, 0.9864]
      starts: [!evidence.Start {settings: {name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://192.0.2.11:2379'}, ready_at: 1798743303.4477, had_data: false, member_id: a5fe4b7000d91599, cluster_id: 121a06afa8ad6388, began_at: 1798743302.7214, version: 3.4.23, logged: {name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://192.0.2.11:2379', peer address: '192.0.2.11:2380'}}]
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"1304362393596158856","member_id":"11961080604765263257","revision":"14","raft_term":"3"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: &id024 'rafthttp: closed an existing TCP streaming connection with peer da07dd5a1cae3dd1 (stream MsgApp v2 writer)', error: '', example: &id032 '2026-12-31 18:55:04.636059 W | rafthttp: closed an existing TCP streaming connection with peer da07dd5a1cae3dd1 (stream MsgApp v2 writer)', times: 6, first: 1798743304.2495, last: 1798743304.6361}]
    n2: !evidence.NodeEvidence
      probes: *id015
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::4439:75ff:fe97:3b59']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id016
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743301.762}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798743302.5364}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743302.474}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743302.7711}
        /var/lib/etcd/data/member: &id017 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743302.9421}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743302.7794}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 188416, mode: 384, owner: etcd, group: etcd, changed: 1798743305.946}
        /var/lib/etcd/data/member/wal: *id017
        *id018 : *id019
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 31}, *id020, *id021]
        unlimited: *id022
        resident: 37289984
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474578432, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id023}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743301.73
      booted: 1798740604
      clock: [-2.1656, 0.9211]
      starts: [!evidence.Start {settings: {name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://192.0.2.12:2379'}, ready_at: 1798743303.446, had_data: false, member_id: 9987f7644c4ed758, cluster_id: 121a06afa8ad6388, began_at: 1798743302.7704, version: 3.4.23, logged: {name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://192.0.2.12:2379', peer address: '192.0.2.12:2380'}}]
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"1304362393596158856","member_id":"11063083019807938392","revision":"14","raft_term":"3"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: *id024, error: '', example: &id031 '2026-12-31 18:55:04.669447 W | rafthttp: closed an existing TCP streaming connection with peer da07dd5a1cae3dd1 (stream MsgApp v2 writer)', times: 5, first: 1798743304.2345, last: 1798743304.6694}]
    n3: !evidence.NodeEvidence
      probes: *id015
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::8ac:3fff:fe53:b421']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id016
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743302.086}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 342, mode: 420, owner: root, group: root, changed: 1798743304.3624}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743302.5364}
        /var/lib/etcd/data: &id025 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743304.482}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743304.494}
        /var/lib/etcd/data/member/snap: *id025
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 172032, mode: 384, owner: etcd, group: etcd, changed: 1798743305.946}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743304.498}
        *id018 : *id019
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 29}, *id020, *id021]
        unlimited: *id022
        resident: 37543936
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474594816, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id023}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743303.49
      booted: 1798740604
      clock: [-1.9831, 0.8834]
      starts:
      - !evidence.Start {settings: &id026 {name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://192.0.2.13:2379'}, ready_at: 1798743303.4444, had_data: false, member_id: da07dd5a1cae3dd1, cluster_id: 121a06afa8ad6388, began_at: 1798743302.7441, version: 3.4.23, logged: &id027 {name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://192.0.2.13:2379', peer address: '192.0.2.13:2380'}}
      - !evidence.Start {settings: *id026, ready_at: 1798743304.6974, member_id: da07dd5a1cae3dd1, cluster_id: 121a06afa8ad6388, began_at: 1798743304.4851, version: 3.4.23, logged: *id027}
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [404, 404 page not found]
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'rafthttp: failed to find member a5fe4b7000d91599 in cluster 121a06afa8ad6388', error: '', example: &id029 '2026-12-31 18:55:04.614621 E | rafthttp: failed to find member a5fe4b7000d91599 in cluster 121a06afa8ad6388', times: 1, first: 1798743304.6146, last: 1798743304.6146}]
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: true, took: 0.0557}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: true, took: 0.1221}, !health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: true, took: 0.1168}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [!health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[!health.Remedy {action: harden}, !health.Remedy {action: harden}], [&id028 !health.Remedy {action: settings-set, options: [[settings, enable-grpc-gateway=true]]}, *id028]]
refused_commands: []
logs:
  da07dd5a1cae3dd1: !logs.Log
    recent:
    - [1798743304.2512, '2026-12-31 18:55:04.251238 W | rafthttp: lost the TCP streaming connection with peer a5fe4b7000d91599 (stream MsgApp v2 reader)']
    - [1798743304.2513, '2026-12-31 18:55:04.251255 E | rafthttp: failed to read a5fe4b7000d91599 on stream MsgApp v2 (context canceled)']
    - [1798743304.2527, '2026-12-31 18:55:04.252724 W | rafthttp: lost the TCP streaming connection with peer a5fe4b7000d91599 (stream Message reader)']
    - [1798743304.4881, &id030 '[WARNING] Deprecated ''--logger=capnslog'' flag is set; use ''--logger=zap'' flag instead']
    - [1798743304.5021, '2026-12-31 18:55:04.502071 W | auth: simple token is not cryptographically signed']
    - [1798743304.6146, *id029]
    startup_error: ''
    slow_clients: []
  9987f7644c4ed758: !logs.Log
    recent:
    - [1798743302.7704, *id030]
    - [1798743302.9478, '2026-12-31 18:55:02.947793 W | auth: simple token is not cryptographically signed']
    - [1798743304.2345, '2026-12-31 18:55:04.234531 W | rafthttp: lost the TCP streaming connection with peer da07dd5a1cae3dd1 (stream MsgApp v2 reader)']
    - [1798743304.2434, '2026-12-31 18:55:04.243402 W | rafthttp: lost the TCP streaming connection with peer da07dd5a1cae3dd1 (stream Message reader)']
    - [1798743304.2542, '2026-12-31 18:55:04.254192 E | rafthttp: failed to dial da07dd5a1cae3dd1 on stream Message (read tcp 192.0.2.12:36080->192.0.2.13:2380: read: connection reset by peer)']
    - [1798743304.6541, '2026-12-31 18:55:04.654127 W | rafthttp: closed an existing TCP streaming connection with peer da07dd5a1cae3dd1 (stream Message writer)']
    - [1798743304.6694, *id031]
    startup_error: ''
    slow_clients: []
  a5fe4b7000d91599: !logs.Log
    recent:
    - [1798743302.7215, *id030]
    - [1798743302.7633, '2026-12-31 18:55:02.763255 W | auth: simple token is not cryptographically signed']
    - [1798743304.2495, '2026-12-31 18:55:04.249458 W | rafthttp: lost the TCP streaming connection with peer da07dd5a1cae3dd1 (stream MsgApp v2 reader)']
    - [1798743304.2506, '2026-12-31 18:55:04.250567 W | rafthttp: lost the TCP streaming connection with peer da07dd5a1cae3dd1 (stream Message reader)']
    - [1798743304.2556, '2026-12-31 18:55:04.255624 E | rafthttp: failed to dial da07dd5a1cae3dd1 on stream Message (read tcp 192.0.2.11:49780->192.0.2.13:2380: read: connection reset by peer)']
    - [1798743304.564, '2026-12-31 18:55:04.564007 W | rafthttp: lost the TCP streaming connection with peer da07dd5a1cae3dd1 (stream Message writer)']
    - [1798743304.6161, '2026-12-31 18:55:04.616070 E | rafthttp: failed to dial da07dd5a1cae3dd1 on stream Message (peer da07dd5a1cae3dd1 failed to find local node a5fe4b7000d91599)']
    - [1798743304.6361, *id032]
    startup_error: ''
    slow_clients: []
