about: 'etcd 3.6: A firewall rule on n3 rejects the connections of etcd''s account to the client port.'
expected:
  first: warning http-api-fails likely
  manual: let n3 connect to its own listen-client-urls

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 11961080604765263257, revision: 14, raft_term: 2, version: 3.6.17, db_size: 184320, leader: 11961080604765263257, raft_index: 28, raft_applied_index: 28, db_size_in_use: 184320, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0336, read_at: 1839.2983, answered_at: 1839.2983, mean_rtt: 0.0512, rtt_step: 0.1, answering_since: 1835.9743}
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
        disks: [[21474582528, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://192.0.2.12:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 11063083019807938392, revision: 14, raft_term: 2, version: 3.6.17, db_size: 200704, leader: 11961080604765263257, raft_index: 28, raft_applied_index: 28, db_size_in_use: 200704, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0097, read_at: 1839.2782, answered_at: 1839.2782, mean_rtt: 0.0326, rtt_step: 0.05, answering_since: 1835.9182}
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
        disks: [[21474566144, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 15710769204203240913, revision: 14, raft_term: 2, version: 3.6.17, db_size: 188416, leader: 11961080604765263257, raft_index: 28, raft_applied_index: 28, db_size_in_use: 188416, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0139, read_at: 1839.2846, answered_at: 1839.2846, mean_rtt: 0.0175, rtt_step: 0.02, answering_since: 1836.1023}
      member: &id003 !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 45; pid file /run/etcd/etcd.pid
        pid: 45
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457965056, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 1840.0246
    wall_time: 1798742444.9219
    seq: 33
    history: [[1835.9182, 14]]
    measures:
      http://192.0.2.11:2379: !measures.Measures
        at: 1839.0296
        member: a5fe4b7000d91599
        started: 1798742433.44
        uptime: 10.3982
        seconds: 2.7821
        active_peers: !set [9987f7644c4ed758, da07dd5a1cae3dd1]
        proposals: 0.0
        calls: 3.0
        size: 184320.0
        in_use: 184320.0
        quota: 2147483648.0
        memory: 38735872.0
        own_memory: 31164696.0
        files: 33.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.0886, 0.0732]
        traffic:
        - !traffic.Traffic {seconds: 2.7821, methods: &id007 {Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 225.0, cpu: 0.08}
        - !traffic.Traffic
          seconds: 10.3982
          methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 6, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0005, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}, Txn: !traffic.Calls {codes: {OK: 3}, timed: 7, spent: 0.0045, is_apply_time: true}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 33}
          received: 49182.0
          sent: 83404.0
          cpu: 0.29
      http://192.0.2.12:2379: !measures.Measures
        at: 1839.0387
        member: 9987f7644c4ed758
        started: 1798742433.46
        uptime: 10.3993
        seconds: 2.8328
        active_peers: !set [a5fe4b7000d91599, da07dd5a1cae3dd1]
        proposals: 0.0
        calls: 3.0
        size: 200704.0
        in_use: 200704.0
        quota: 2147483648.0
        memory: 37814272.0
        own_memory: 30669064.0
        files: 32.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.0767, 0.064]
        traffic:
        - !traffic.Traffic {seconds: 2.8328, methods: *id007, held: *id008, sent: 225.0, cpu: 0.07}
        - !traffic.Traffic
          seconds: 10.3993
          methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 6, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0007, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}, Txn: !traffic.Calls {codes: {OK: 2}, timed: 7, spent: 0.0014, is_apply_time: true}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 32}
          received: 8332.0
          sent: 82995.0
          cpu: 0.25
      http://192.0.2.13:2379: !measures.Measures
        at: 1839.0464
        member: da07dd5a1cae3dd1
        started: 1798742435.55
        uptime: 8.3507
        seconds: 2.85
        round_trips: {9987f7644c4ed758: 0.0003, a5fe4b7000d91599: 0.0003}
        active_peers: !set [9987f7644c4ed758, a5fe4b7000d91599]
        proposals: 0.0
        calls: 3.0
        size: 188416.0
        in_use: 188416.0
        quota: 2147483648.0
        memory: 53411840.0
        own_memory: 26089736.0
        files: 29.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.043, 0.9063]
        traffic:
        - !traffic.Traffic {seconds: 2.85, methods: *id007, held: *id008, sent: 225.0, cpu: 0.07}
        - !traffic.Traffic
          seconds: 8.3507
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0002, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}, Txn: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0004, is_apply_time: true}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 29}
          received: 4166.0
          sent: 41610.0
          cpu: 0.21
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798742439.634, storage: &id011 {n1: &id009 !mounts.NodeStorage {has_data: true}, n2: *id009, n3: *id009}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#93b358193b97 /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#93b358193b97 http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#ec9ab261b9f0 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#ec9ab261b9f0 http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#ea7f941dac61 /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#ea7f941dac61 http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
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
    valid_since: 1798742439.634
    storage: *id011
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id014
        http://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id012 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.12]}
        http://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.13]}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 121a06afa8ad6388, members: &id013 [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}, !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}]}
        http://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 121a06afa8ad6388, members: *id013}
        http://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 121a06afa8ad6388, members: *id013}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::909e:64ff:fedb:d88']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id015 !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1798741096.3381}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742433.1021}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798742434.2062}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742434.1141}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742434.4289}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742434.4351}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742434.4301}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742437.6581}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742434.4781}
        &id016 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: &id017 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742448.0181}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 32}, &id018 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id019 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id020 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 41967616
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474582528, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id021 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636573696, size: 12636766208, free_inodes: 3085047, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742433.44
      booted: 1798740604
      clock: [-0.9896, 0.9212]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742434.6536
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: 121a06afa8ad6388
        began_at: 1798742434.428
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
          initial-cluster: *id010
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
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"1304362393596158856", "member_id":"11961080604765263257", "revision":"14", "raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: closed TCP streaming connection with remote peer (stream-writer-type=stream MsgApp v2 remote-peer-id=da07dd5a1cae3dd1), error: '', example: &id026 '{"level":"warn","ts":"2026-12-31T18:40:36.688276Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1"}', times: 5, first: 1798742435.3419, last: 1798742436.6883}]
    n2: !evidence.NodeEvidence
      probes: *id014
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::700c:baff:fea4:de47']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id015
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742433.4181}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798742434.254}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742434.2062}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742434.4983}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742434.5101}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742434.4988}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742437.6221}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742434.5459}
        *id016 : *id017
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 31}, *id018, *id019]
        unlimited: *id020
        resident: 40992768
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474566144, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id021}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742433.46
      booted: 1798740604
      clock: [-1.0897, 0.9104]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742434.653
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 121a06afa8ad6388
        began_at: 1798742434.4971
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
          initial-cluster: *id010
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
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"1304362393596158856", "member_id":"11063083019807938392", "revision":"14", "raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: closed TCP streaming connection with remote peer (stream-writer-type=stream Message remote-peer-id=da07dd5a1cae3dd1), error: '', example: &id025 '{"level":"warn","ts":"2026-12-31T18:40:36.689710Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1"}', times: 5, first: 1798742435.339, last: 1798742436.6897}]
    n3: !evidence.NodeEvidence
      probes: *id014
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::2487:cfff:fe51:6254']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id015
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742433.7941}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798742434.296}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742434.254}
        /var/lib/etcd/data: &id022 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742436.5541}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742436.6061}
        /var/lib/etcd/data/member/snap: *id022
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742437.6461}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742436.6341}
        *id016 : *id017
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 29}, *id018, *id019]
        unlimited: *id020
        resident: 55615488
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21457965056, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id021}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742435.55
      booted: 1798740604
      clock: [-1.1084, 0.8575]
      starts:
      - !evidence.Start
        settings: &id023 {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742434.6532
        had_data: false
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798742434.5201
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
          initial-cluster: *id010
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
        settings: *id023
        ready_at: 1798742436.6946
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798742436.56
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
        revision: 8
        highest_revision: 8
        earlier_revision: 1
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [503, '{"code":14, "message":"connection error: desc = \"transport: Error while dialing: dial tcp 192.0.2.13:2379: connect: connection refused\""}']
      warnings:
      - !evidence.LogGroup
        key: 'other: #/#/# #:#:# WARNING: [core] [Channel ## SubChannel ##] grpc: addrConn.createTransport failed to connect to {Addr: #, ServerName: #, }. Err: connection error: desc = #: '
        topic: !evidence.LogTopic OTHER
        text: &id024 '2026/12/31 18:40:45 WARNING: [core] [Channel #1 SubChannel #2] grpc: addrConn.createTransport failed to connect to {Addr: "192.0.2.13:2379", ServerName: "192.0.2.13:2379", }. Err: connection error: desc = "transport: Error while dialing: dial tcp 192.0.2.13:2379: connect: connection refused"'
        error: ''
        example: *id024
        times: 5
        first: 1798742436.7003
        last: 1798742436.7205
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: true, took: 0.0799}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: true, took: 0.1106}, !health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: true, took: 0.0997}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [!health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[!health.Remedy {action: harden}, !health.Remedy {action: harden}]]
refused_commands: []
logs:
  9987f7644c4ed758: !logs.Log
    recent:
    - [1798742434.4972, '{"level":"warn","ts":"2026-12-31T18:40:34.497211Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798742434.5171, '{"level":"warn","ts":"2026-12-31T18:40:34.517149Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798742435.339, '{"level":"warn","ts":"2026-12-31T18:40:35.338980Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}']
    - [1798742435.3398, '{"level":"warn","ts":"2026-12-31T18:40:35.339831Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}']
    - [1798742435.3447, '{"level":"warn","ts":"2026-12-31T18:40:35.344687Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream MsgApp v2 (read tcp 192.0.2.12:37032->192.0.2.13:2380: read: connection reset by peer)"}']
    - [1798742436.6894, '{"level":"warn","ts":"2026-12-31T18:40:36.689396Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798742436.6897, *id025]
    startup_error: ''
    slow_clients: []
  a5fe4b7000d91599: !logs.Log
    recent:
    - [1798742434.4281, '{"level":"warn","ts":"2026-12-31T18:40:34.428121Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798742434.4457, '{"level":"warn","ts":"2026-12-31T18:40:34.445705Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798742435.3419, '{"level":"warn","ts":"2026-12-31T18:40:35.341908Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}']
    - [1798742435.3427, '{"level":"warn","ts":"2026-12-31T18:40:35.342672Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}']
    - [1798742435.345, '{"level":"warn","ts":"2026-12-31T18:40:35.344972Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream Message (read tcp 192.0.2.11:33232->192.0.2.13:2380: read: connection reset by peer)"}']
    - [1798742435.6455, '{"level":"warn","ts":"2026-12-31T18:40:35.645536Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798742436.6883, *id026]
    startup_error: ''
    slow_clients: []
  da07dd5a1cae3dd1: !logs.Log
    recent:
    - [1798742435.131, '{"level":"error","ts":"2026-12-31T18:40:35.130989Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798742435.1311, '{"level":"error","ts":"2026-12-31T18:40:35.131080Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798742435.3386, '{"level":"warn","ts":"2026-12-31T18:40:35.338556Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798742435.3387, '{"level":"warn","ts":"2026-12-31T18:40:35.338666Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798742435.3415, '{"level":"warn","ts":"2026-12-31T18:40:35.341478Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798742435.3416, '{"level":"warn","ts":"2026-12-31T18:40:35.341589Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798742435.3434, '{"level":"warn","ts":"2026-12-31T18:40:35.343385Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798742435.3434, '{"level":"warn","ts":"2026-12-31T18:40:35.343423Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"a5fe4b7000d91599","error":"failed to read a5fe4b7000d91599 on stream MsgApp v2 (context canceled)"}']
    - [1798742435.3437, '{"level":"warn","ts":"2026-12-31T18:40:35.343723Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798742435.3453, '{"level":"error","ts":"2026-12-31T18:40:35.345296Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.13:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798742436.5602, '{"level":"warn","ts":"2026-12-31T18:40:36.560162Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798742436.6204, '{"level":"warn","ts":"2026-12-31T18:40:36.620401Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798742436.7205, *id024]
    startup_error: ''
    slow_clients: []
