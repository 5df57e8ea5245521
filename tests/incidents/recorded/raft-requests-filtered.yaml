about: 'etcd 3.5: The switch inspects HTTP, and drops the raft requests from and to n3.'
expected:
  first: critical not-serving likely
  members:
  - n3
  manual: on n3, repair what the error names, or undo the last change; keep the data directory

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 11961080604765263257, revision: 16, raft_term: 2, version: 3.5.36, db_size: 204800, leader: 11063083019807938392, raft_index: 30, raft_applied_index: 30, db_size_in_use: 204800}, reason: '', rtt: 0.0405, read_at: 1928.8322, answered_at: 1928.8322, mean_rtt: 0.0794, rtt_step: 0.2, answering_since: 1920.7254}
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
        disks: [[21474557952, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://192.0.2.12:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 11063083019807938392, revision: 16, raft_term: 2, version: 3.5.36, db_size: 204800, leader: 11063083019807938392, raft_index: 30, raft_applied_index: 30, db_size_in_use: 200704}, reason: '', rtt: 0.0417, read_at: 1928.842, answered_at: 1928.842, mean_rtt: 0.0842, rtt_step: 0.2, answering_since: 1920.7923}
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
        disks: [[21474557952, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: '192.0.2.13:2379 accepts connections but does not answer', read_at: 1928.8166, has_failed: true}
      member: &id003 !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: 'pid 43; pid file /run/etcd/etcd.pid; it is running but not responding: 192.0.2.13:2379 accepts connections but does not answer'
        pid: 43
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457977344, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 1929.7291
    wall_time: 1798742534.6264
    seq: 80
    history: [[1920.7254, 16]]
    measures:
      http://192.0.2.12:2379: !measures.Measures
        at: 1928.8423
        member: 9987f7644c4ed758
        started: 1798742491.09
        uptime: 42.5871
        seconds: 7.6251
        round_trips: {a5fe4b7000d91599: 0.0009, da07dd5a1cae3dd1: 0.0}
        active_peers: !set [a5fe4b7000d91599]
        lost_messages: {da07dd5a1cae3dd1: 9.836}
        proposals: 0.0
        calls: 9.0
        size: 204800.0
        in_use: 200704.0
        quota: 2147483648.0
        memory: 40361984.0
        own_memory: 33384728.0
        files: 44.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.0625, 0.154]
        traffic:
        - !traffic.Traffic {seconds: 7.6251, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 8}}}, held: &id007 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 700.0, cpu: 0.2}
        - !traffic.Traffic
          seconds: 42.5871
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 7, spent: 0.0001, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 4}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 3}, timed: 7, spent: 0.0017, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 10}, ours: {OK: 10}}, Txn: !traffic.Calls {codes: {OK: 3}, timed: 8, spent: 0.002, is_apply_time: true}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 44}
          received: 12498.0
          sent: 124750.0
          cpu: 0.7
      http://192.0.2.11:2379: !measures.Measures
        at: 1928.8324
        member: a5fe4b7000d91599
        started: 1798742491.07
        uptime: 42.5416
        seconds: 7.6161
        round_trips: {9987f7644c4ed758: 0.0009, da07dd5a1cae3dd1: 0.0}
        active_peers: !set [9987f7644c4ed758]
        proposals: 0.0
        calls: 8.0
        size: 204800.0
        in_use: 204800.0
        quota: 2147483648.0
        memory: 38715392.0
        own_memory: 33495304.0
        files: 39.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.1181, 0.1951]
        traffic:
        - !traffic.Traffic {seconds: 7.6161, methods: {Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 8}}}, held: *id007, sent: 480.0, cpu: 0.18}
        - !traffic.Traffic
          seconds: 42.5416
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 7, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 4}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 3}, timed: 7, spent: 0.0007, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 10}, ours: {OK: 10}}, Txn: !traffic.Calls {codes: {OK: 4}, timed: 8, spent: 0.0017, is_apply_time: true}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 39}
          received: 53348.0
          sent: 124939.0
          cpu: 0.68
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798742524.2336, storage: &id010 {n1: &id008 !mounts.NodeStorage {has_data: true}, n2: *id008, n3: *id008}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#0787b367a5af /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#0787b367a5af http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#050d3b6b5f33 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#050d3b6b5f33 http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#d9452b6aa951 /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#d9452b6aa951 http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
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
    valid_since: 1798742524.2336
    storage: *id010
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id013
        http://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id011 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id011, addresses: [192.0.2.12]}
        http://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id011, addresses: [192.0.2.13]}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 121a06afa8ad6388, members: &id012 [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}, !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}]}
        http://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 121a06afa8ad6388, members: *id012}
        http://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 121a06afa8ad6388, members: *id012}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::30cc:32ff:feec:aac5']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id014 !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798741023.3621}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742491.5461}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798742491.935}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742491.9061}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742492.0815}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742492.1226}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742492.0817}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742520.9207}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742492.1421}
        &id015 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: &id016 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742539.7901}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 38}, &id017 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id018 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id019 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 42221568
        file_systems: &id020 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474557952, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id024 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636581888, size: 12636766208, free_inodes: 3085050, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742491.07
      booted: 1798740604
      clock: [-1.7699, 0.5618]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742492.3876
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: 121a06afa8ad6388
        began_at: 1798742492.0805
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
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: &id021 'prober detected unhealthy status: EOF (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=da07dd5a1cae3dd1 rtt=0s)', error: EOF, example: &id028 '{"level":"warn","ts":"2026-12-31T18:42:17.165681Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"EOF"}', times: 23, first: 1798742492.9423, last: 1798742537.1657}]
    n2: !evidence.NodeEvidence
      probes: *id013
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::b84b:71ff:fec0:3353']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id014
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742491.6847}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798742491.95}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742491.935}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742492.0691}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742492.0795}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742492.0701}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742520.9501}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742492.0981}
        *id015 : *id016
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id023 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 43}, *id017, *id018]
        unlimited: *id019
        resident: 45182976
        file_systems: *id020
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742491.09
      booted: 1798740604
      clock: [-1.7506, 0.3745]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742492.3839
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 121a06afa8ad6388
        began_at: 1798742492.068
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
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"1304362393596158856","member_id":"11063083019807938392","revision":"16","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: 'waiting: dropped internal Raft message since sending buffer is full (overloaded network): '
        topic: !evidence.LogTopic WAITING
        text: dropped internal Raft message since sending buffer is full (overloaded network) (message-type=MsgHeartbeat from=9987f7644c4ed758 remote-peer-id=da07dd5a1cae3dd1 remote-peer-name=pipeline remote-peer-active=False)
        error: ''
        example: '{"level":"warn","ts":"2026-12-31T18:42:21.681450Z","caller":"rafthttp/peer.go:267","msg":"dropped internal Raft message since sending buffer is full (overloaded network)","message-type":"MsgHeartbeat","local-member-id":"9987f7644c4ed758","from":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","remote-peer-name":"pipeline","remote-peer-active":false}'
        times: 362
        first: 1798742504.5803
        last: 1798742541.6814
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: *id021, error: EOF, example: '{"level":"warn","ts":"2026-12-31T18:42:17.122133Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"EOF"}', times: 25, first: 1798742492.933, last: 1798742537.1221}
    n3: !evidence.NodeEvidence
      probes: *id013
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::4c7b:d3ff:fe8e:c213']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id014
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742491.8021}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798742491.9645}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742491.95}
        /var/lib/etcd/data: &id022 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742498.1661}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742498.2772}
        /var/lib/etcd/data/member/snap: *id022
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742498.3261}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742498.2901}
        *id015 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742498.2701}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id023
        unlimited: *id019
        resident: 48394240
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21457977344, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id024}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742497.1
      booted: 1798740604
      clock: [-1.7947, 0.583]
      starts:
      - !evidence.Start
        settings: &id025 {etcd-version: 3.5.36, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742492.3847
        had_data: false
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798742492.0857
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
      - !evidence.Start
        settings: *id025
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798742498.1711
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
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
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
        revision: 8
        highest_revision: 8
        earlier_revision: 1
      log:
      - &id029 '{"level":"warn","ts":"2026-12-31T18:41:38.171309Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id030 '{"level":"warn","ts":"2026-12-31T18:41:38.296762Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - &id031 '{"level":"warn","ts":"2026-12-31T18:41:48.426175Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"a5fe4b7000d91599","rtt":"0s"}'
      - &id032 '{"level":"warn","ts":"2026-12-31T18:41:48.426591Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"a5fe4b7000d91599","rtt":"0s"}'
      - '{"level":"warn","ts":"2026-12-31T18:42:13.353104Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"da07dd5a1cae3dd1","local-member-attributes":"{Name:n3 ClientURLs:[http://192.0.2.13:2379]}","request-path":"/0/members/da07dd5a1cae3dd1/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - &id033 '{"level":"warn","ts":"2026-12-31T18:42:18.432799Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"a5fe4b7000d91599","rtt":"0s","error":"EOF"}'
      - &id026 '{"level":"warn","ts":"2026-12-31T18:42:18.432891Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"a5fe4b7000d91599","rtt":"0s","error":"EOF"}'
      last_logged: 1798742539.6787
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: EOF (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=a5fe4b7000d91599 rtt=0s)', error: EOF, example: *id026, times: 32, first: 1798742503.4213, last: 1798742538.4329}
      - !evidence.LogGroup
        key: 'waiting: failed to publish local member to cluster through raft: request timed out'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:n3 ClientURLs:[http://192.0.2.13:2379]} request-path=/0/members/da07dd5a1cae3dd1/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: &id034 '{"level":"warn","ts":"2026-12-31T18:42:20.354099Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"da07dd5a1cae3dd1","local-member-attributes":"{Name:n3 ClientURLs:[http://192.0.2.13:2379]}","request-path":"/0/members/da07dd5a1cae3dd1/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
        times: 6
        first: 1798742505.3503
        last: 1798742540.3541
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: true, took: 0.1283}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: true, took: 0.1786}, !health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: false, took: 1.9389, error: '192.0.2.13:2379 accepts connections but does not answer'}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n3 is running but not responding: 192.0.2.13:2379 accepts connections but does not answer', code: !codes.Code PROCESS_NOT_RESPONDING, members: [n3], is_observed: true}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id027 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[*id027, *id027]]
refused_commands: []
logs:
  a5fe4b7000d91599: !logs.Log
    recent:
    - [1798742492.0806, '{"level":"warn","ts":"2026-12-31T18:41:32.080634Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798742492.123, '{"level":"warn","ts":"2026-12-31T18:41:32.123018Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798742492.9423, '{"level":"warn","ts":"2026-12-31T18:41:32.942310Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}']
    - [1798742492.9427, '{"level":"warn","ts":"2026-12-31T18:41:32.942657Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream MsgApp v2 (dial tcp 192.0.2.13:2380: connect: connection refused)"}']
    - [1798742492.9428, '{"level":"warn","ts":"2026-12-31T18:41:32.942826Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}']
    - [1798742498.8147, '{"level":"warn","ts":"2026-12-31T18:41:38.814683Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798742498.815, '{"level":"warn","ts":"2026-12-31T18:41:38.814961Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798742507.1521, '{"level":"warn","ts":"2026-12-31T18:41:47.152147Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798742507.1523, '{"level":"warn","ts":"2026-12-31T18:41:47.152256Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798742537.1654, '{"level":"warn","ts":"2026-12-31T18:42:17.165378Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"EOF"}']
    - [1798742537.1657, *id028]
    startup_error: ''
    slow_clients: []
  9987f7644c4ed758: !logs.Log
    recent:
    - [1798742492.0681, '{"level":"warn","ts":"2026-12-31T18:41:32.068114Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798742492.0798, '{"level":"warn","ts":"2026-12-31T18:41:32.079764Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798742492.933, '{"level":"warn","ts":"2026-12-31T18:41:32.932968Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}']
    - [1798742492.9343, '{"level":"warn","ts":"2026-12-31T18:41:32.934252Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}']
    - [1798742492.941, '{"level":"warn","ts":"2026-12-31T18:41:32.941040Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream Message (read tcp 192.0.2.12:44900->192.0.2.13:2380: read: connection reset by peer)"}']
    - [1798742493.2802, '{"level":"warn","ts":"2026-12-31T18:41:33.280196Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798742496.3967, '{"level":"warn","ts":"2026-12-31T18:41:36.396694Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"http://192.0.2.13:2380/version","remote-member-id":"da07dd5a1cae3dd1","error":"Get \"http://192.0.2.13:2380/version\": dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798742496.3968, '{"level":"warn","ts":"2026-12-31T18:41:36.396756Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"da07dd5a1cae3dd1","error":"Get \"http://192.0.2.13:2380/version\": dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798742498.1692, '{"level":"warn","ts":"2026-12-31T18:41:38.169203Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798742507.1086, '{"level":"warn","ts":"2026-12-31T18:41:47.108586Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798742507.1101, '{"level":"warn","ts":"2026-12-31T18:41:47.110065Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798742542.1223, '{"level":"warn","ts":"2026-12-31T18:42:22.122339Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"EOF"}']
    - [1798742542.1224, '{"level":"warn","ts":"2026-12-31T18:42:22.122421Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"EOF"}']
    - [1798742542.18, '{"level":"warn","ts":"2026-12-31T18:42:22.179986Z","caller":"rafthttp/peer.go:267","msg":"dropped internal Raft message since sending buffer is full (overloaded network)","message-type":"MsgHeartbeat","local-member-id":"9987f7644c4ed758","from":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","remote-peer-name":"pipeline","remote-peer-active":false}']
    startup_error: ''
    slow_clients: []
  da07dd5a1cae3dd1: !logs.Log
    recent:
    - [1798742492.9326, '{"level":"warn","ts":"2026-12-31T18:41:32.932628Z","caller":"embed/serve.go:181","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798742492.9327, '{"level":"warn","ts":"2026-12-31T18:41:32.932706Z","caller":"embed/serve.go:183","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798742492.9365, '{"level":"warn","ts":"2026-12-31T18:41:32.936488Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798742492.9385, '{"level":"warn","ts":"2026-12-31T18:41:32.938518Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798742492.9402, '{"level":"warn","ts":"2026-12-31T18:41:32.940218Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798742492.9403, '{"level":"warn","ts":"2026-12-31T18:41:32.940260Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"a5fe4b7000d91599","error":"failed to read a5fe4b7000d91599 on stream MsgApp v2 (context canceled)"}']
    - [1798742492.9404, '{"level":"warn","ts":"2026-12-31T18:41:32.940357Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798742498.1713, *id029]
    - [1798742498.2968, *id030]
    - [1798742508.4262, *id031]
    - [1798742508.4266, *id032]
    - [1798742538.4328, *id033]
    - [1798742538.4329, *id026]
    - [1798742540.3541, *id034]
    startup_error: ''
    slow_clients: []
