about: The unit of n3 has Type=forking, and has failed at its start timeout.
expected:
  first: critical unit-stops-etcd confirmed
  members:
  - n3
  manual: on n3, set Type=notify in /etc/systemd/system/etcd.service.d/site.conf, and run `systemctl daemon-reload`; then run `etcdtui start n3`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 14078610673790231224, revision: 37, raft_term: 3, version: 3.6.17, db_size: 40960, leader: 2726586781071549536, raft_index: 113, raft_applied_index: 113, db_size_in_use: 36864, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0043, read_at: 17448.0206, answered_at: 17448.0206, mean_rtt: 0.0072, rtt_step: 0.01, answering_since: 17445.966}
      member: &id002 !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}
      node: &id005 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: &id001 pid 53; etcd.service active (running) since Tue 2027-01-05 12:47:14 UTC
        pid: 53
        member_name: n1
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12084871168, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.2:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 2726586781071549536, revision: 37, raft_term: 3, version: 3.6.17, db_size: 36864, leader: 2726586781071549536, raft_index: 113, raft_applied_index: 113, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0075, read_at: 17448.0241, answered_at: 17448.0241, mean_rtt: 0.0056, rtt_step: 0.01, answering_since: 17445.9688}
      member: &id003 !cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}
      node: &id006 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: *id001
        pid: 53
        member_name: n2
        peer_urls: ['http://192.0.2.2:2380']
        client_urls: ['http://192.0.2.2:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12084871168, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.3:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id028 'connection refused: nothing listens on 192.0.2.3:2379 of n3', read_at: 17448.0211, has_failed: true}
      member: &id004 !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}
      node: &id007 !cluster.Node
        name: n3
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service failed (failed) since Tue 2027-01-05 12:48:32 UTC; timeout, exit status 0: setting up serving from embedded etcd failed.: accept tcp 192.0.2.3:2380: use of closed network connection'
        member_name: n3
        peer_urls: ['http://192.0.2.3:2380']
        client_urls: ['http://192.0.2.3:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12084871168, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
    members: [*id002, *id003, *id004]
    members_known: true
    alarms: []
    nodes:
    - *id005
    - *id006
    - *id007
    taken_at: 17448.0544
    wall_time: 1799153315.6862
    seq: 15
    history: [[17445.966, 37]]
    measures:
      http://192.0.2.1:2379: !measures.Measures
        at: 17448.0212
        member: c36145d0ee4a22b8
        started: 1799153231.36
        uptime: 83.6615
        seconds: 2.0391
        fsync: 0.001
        slow_fsyncs: [0, 2]
        slow_round_trips: {84f6e37d896118ce: 0, 25d6c83b370ba460: 0}
        active_peers: !set [25d6c83b370ba460]
        proposals: 0.9808
        calls: 5.0
        size: 40960.0
        in_use: 36864.0
        quota: 2147483648.0
        memory: 51191808.0
        own_memory: 41474312.0
        files: 30.0
        max_files: 20000.0
        received: 3.9233
        watchers: 0.0
        slow_watchers: 0.0
        keys: 22.0
        compact_revision: -1.0
        clock: [-0.6316, 0.3376]
        traffic:
        - !traffic.Traffic {seconds: 2.0391, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 276.0, cpu: 0.05}
        - !traffic.Traffic {seconds: 12.743, methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 5, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 11}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -3}, received: 16.0, sent: 1348.0, cpu: 0.22}
        - !traffic.Traffic
          seconds: 83.6615
          methods: {Alarm: !traffic.Calls {codes: {OK: 17}, timed: 46, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 18}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 23}, timed: 32, spent: 0.0024, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 29}, timed: 29, spent: 0.001, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 95}, ours: {OK: 4}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 30}
          received: 614.0
          sent: 13555.0
          cpu: 1.7
          deleted: 2.0
      http://192.0.2.2:2379: !measures.Measures
        at: 17448.0266
        member: 25d6c83b370ba460
        started: 1799153231.38
        uptime: 83.6385
        seconds: 2.0441
        fsync: 0.001
        slow_fsyncs: [0, 2]
        slow_round_trips: {84f6e37d896118ce: 0, c36145d0ee4a22b8: 0}
        active_peers: !set [c36145d0ee4a22b8]
        lost_messages: {84f6e37d896118ce: 10.7628}
        proposals: 0.9784
        calls: 7.0
        size: 36864.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 50978816.0
        own_memory: 40212744.0
        files: 28.0
        max_files: 20000.0
        received: 3.9137
        watchers: 0.0
        slow_watchers: 0.0
        keys: 22.0
        compact_revision: -1.0
        clock: [-0.6399, 0.34]
        traffic:
        - !traffic.Traffic {seconds: 2.0441, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, received: 8.0, sent: 695.0, cpu: 0.06}
        - !traffic.Traffic
          seconds: 12.7458
          methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 5, spent: 0.0004, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 4}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 11}}, UserList: !traffic.Calls {codes: {OK: 1}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -7}
          received: 16.0
          sent: 1781.0
          cpu: 0.24
        - !traffic.Traffic
          seconds: 83.6385
          methods:
            Alarm: !traffic.Calls {codes: {OK: 17}, timed: 46, spent: 0.0009, is_apply_time: true, ours: {OK: 1}}
            LeaseGrant: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0001, is_apply_time: true}
            LeaseRevoke: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0006, is_apply_time: true}
            MemberList: !traffic.Calls {codes: {OK: 39}, ours: {OK: 2}}
            Put: !traffic.Calls {codes: {OK: 3}, timed: 32, spent: 0.0031, is_apply_time: true}
            Range: !traffic.Calls {codes: {OK: 48}, timed: 48, spent: 0.0016, is_apply_time: true, ours: {OK: 1}}
            Status: !traffic.Calls {codes: {OK: 101}, ours: {OK: 4}}
            Txn: !traffic.Calls {codes: {OK: 6}, timed: 6, spent: 0.0005, is_apply_time: true}
            UserList: !traffic.Calls {codes: {OK: 8}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 28}
          received: 1360.0
          sent: 19170.0
          cpu: 1.87
          deleted: 2.0
    facts: !facts.ClusterFacts
      settings: {n1: !member.MemberSettings {values: {}, is_verified: true}, n2: !member.MemberSettings {values: {}, is_verified: true}, n3: !member.MemberSettings {values: {}, is_verified: true}}
      valid_since: 1799153313.3717
      storage: &id010 {n1: &id008 !mounts.NodeStorage {has_data: true}, n2: *id008, n3: *id008}
    location: !location.Location {sites: [['http://192.0.2.1:2380', n1#89af54545483 /var/lib/etcd], ['http://192.0.2.1:2380', n1#89af54545483 etcd.service], ['http://192.0.2.2:2380', n2#52352a0bf207 /var/lib/etcd], ['http://192.0.2.2:2380', n2#52352a0bf207 etcd.service], ['http://192.0.2.3:2380', n3#5251d4844e0d /var/lib/etcd], ['http://192.0.2.3:2380', n3#5251d4844e0d etcd.service]], addresses: [[host, '192.0.2.1:22'], [host, '192.0.2.2:22'], [host, '192.0.2.3:22']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.1:2379,http://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.1:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id009 'n1=http://192.0.2.1:2380,n2=http://192.0.2.2:2380,n3=http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
      n2: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.2:2379,http://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.2:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.2:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.2:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id009, where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
      n3: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.3:2379,http://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.3:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id009, where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
    valid_since: 1799153313.3717
    storage: *id010
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id013
        http://192.0.2.1:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id011 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.1]}
        http://192.0.2.2:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id011, addresses: [192.0.2.2]}
        http://192.0.2.1:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.1], cluster_id: 5826cbb158a20288, members: &id012 [!cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}, !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}, !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}]}
        http://192.0.2.2:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.2], cluster_id: 5826cbb158a20288, members: *id012}
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::c41:d5ff:feb6:4bfa']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153230.4884}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153230.5004}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799153230.5273}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153230.5273}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799153230.5273}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153231.7084}
        /var/lib/etcd: &id014 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153232.0444}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153234.1204}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153232.0445}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153300.0084}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153234.1276}
        &id016 /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: &id017 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799153316.1444}
      surroundings: !surroundings.Surroundings
        defined_in: &id018 {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /etc/systemd/system/etcd.service}
        limits: &id019 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 28, where: LimitNOFILE in /etc/systemd/system/etcd.service}, &id023 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, &id024 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id020 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 51290112
        file_systems: &id021 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12084871168, size: 12636766208, free_inodes: 3083653, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12084871168, size: 12636766208, free_inodes: 3083653, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1799153231.36
      booted: 1799135867
      clock: [-0.3813, 0.8229]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n1, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.1:2380', listen-peer-urls: 'http://192.0.2.1:2380', advertise-client-urls: 'http://192.0.2.1:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.1:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153234.5607
        had_data: false
        member_id: c36145d0ee4a22b8
        cluster_id: 5826cbb158a20288
        began_at: 1799153232.0446
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n1
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.1:2380
          listen-peer-urls: http://192.0.2.1:2380
          advertise-client-urls: http://192.0.2.1:2379
          listen-client-urls: http://127.0.0.1:2379,http://192.0.2.1:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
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
        given: {advertise-client-urls: 'http://192.0.2.1:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.1:2380', initial-cluster: *id009, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.1:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.1:2380', name: n1}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"14078610673790231224", "revision":"37", "raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: 'peer down: : '
        topic: !evidence.LogTopic PEER_DOWN
        text: 'peer became inactive (message send to peer failed): failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8) (peer-id=84f6e37d896118ce)'
        error: failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)
        example: &id031 '{"level":"warn","ts":"2027-01-05T12:48:31.921625Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}'
        times: 45
        first: 1799153236.0
        last: 1799153312.0
    n2: !evidence.NodeEvidence
      probes: *id013
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::2c56:5ff:fe92:6da5']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.2, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2379}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153230.5844}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153230.5964}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799153230.6204}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153230.6204}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799153230.6199}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153231.8044}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153232.0443}
        /var/lib/etcd/member: &id015 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153234.0684}
        /var/lib/etcd/member/snap: *id014
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153300.0924}
        /var/lib/etcd/member/wal: *id015
        *id016 : *id017
      surroundings: !surroundings.Surroundings
        defined_in: *id018
        limits: *id019
        unlimited: *id020
        resident: 51077120
        file_systems: *id021
        mtu: {lo: 65536, eth0: 1500}
      started: 1799153231.38
      booted: 1799135867
      clock: [-0.4043, 0.7749]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n2, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.2:2380', listen-peer-urls: 'http://192.0.2.2:2380', advertise-client-urls: 'http://192.0.2.2:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.2:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153234.5604
        had_data: false
        member_id: 25d6c83b370ba460
        cluster_id: 5826cbb158a20288
        began_at: 1799153232.045
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n2
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.2:2380
          listen-peer-urls: http://192.0.2.2:2380
          advertise-client-urls: http://192.0.2.2:2379
          listen-client-urls: http://127.0.0.1:2379,http://192.0.2.2:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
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
        given: {advertise-client-urls: 'http://192.0.2.2:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.2:2380', initial-cluster: *id009, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.2:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.2:2380', name: n2}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"2726586781071549536", "revision":"37", "raft_term":"3"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream MsgApp v2 remote-peer-id=84f6e37d896118ce), error: '', example: &id030 '{"level":"warn","ts":"2027-01-05T12:48:35.752097Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}', times: 59, first: 1799153236.0, last: 1799153316.0}]
    n3: !evidence.NodeEvidence
      probes: *id013
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::fcd6:68ff:fe95:ac98']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/site.conf]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153230.6724}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153230.6804}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799153230.7026}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153230.7026}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799153230.7026}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 120, mode: 493, owner: root, group: root, changed: 1799153235.4084}
        /etc/systemd/system/etcd.service.d/site.conf: !evidence.FileStatus {is_directory: false, size: 53, mode: 420, owner: root, group: root, changed: 1799153299.7484}
        /etc/systemd/system/etcd.service.d: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153295.2694}
        /var/lib/etcd: &id022 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153299.8964}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153299.9564}
        /var/lib/etcd/member/snap: *id022
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153311.9284}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153311.9124}
        *id016 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799153311.9284}
      surroundings: !surroundings.Surroundings
        defined_in: *id018
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /etc/systemd/system/etcd.service}, *id023, !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28903, where: systemd's default for TasksMax}, *id024]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: *id021
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: '"start operation timed out. Terminating."', values: {Type: forking, TimeoutStartSec: 12s}, kind: wrong type, files: [[Type, /etc/systemd/system/etcd.service.d/site.conf], [TimeoutStartSec, /etc/systemd/system/etcd.service.d/site.conf]], sources: [/etc/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/site.conf, /etc/systemd/system/etcd.service.d], began_at: 1799153299.881, ended_at: 1799153311.9056}
      dependency_started: 1799153231.0228
      booted: 1799135867
      clock: [-0.4931, 0.5746]
      starts:
      - !evidence.Start
        settings: &id025 {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.3:2380', listen-peer-urls: 'http://192.0.2.3:2380', advertise-client-urls: 'http://192.0.2.3:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.3:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153234.5586
        had_data: false
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153232.0826
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n3
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.3:2380
          listen-peer-urls: http://192.0.2.3:2380
          advertise-client-urls: http://192.0.2.3:2379
          listen-client-urls: http://127.0.0.1:2379,http://192.0.2.3:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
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
        given: &id026 {advertise-client-urls: 'http://192.0.2.3:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.3:2380', initial-cluster: *id009, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.3:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.3:2380', name: n3}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id025
        ready_at: 1799153236.9242
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153236.8169
        version: 3.6.17
        logged: &id027
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n3
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.3:2380
          listen-peer-urls: http://192.0.2.3:2380
          advertise-client-urls: http://192.0.2.3:2379
          listen-client-urls: http://127.0.0.1:2379,http://192.0.2.3:2379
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
        given: *id026
        logs_flags: true
        revision: 24
        highest_revision: 24
        earlier_revision: 1
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id025
        ready_at: 1799153250.1793
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153250.1143
        version: 3.6.17
        logged: *id027
        given: *id026
        logs_flags: true
        revision: 24
        highest_revision: 24
        earlier_revision: 24
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id025
        ready_at: 1799153257.1055
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153256.9982
        version: 3.6.17
        logged: *id027
        given: *id026
        logs_flags: true
        revision: 26
        highest_revision: 26
        earlier_revision: 24
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id025
        ready_at: 1799153260.6789
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153260.5293
        version: 3.6.17
        logged: *id027
        given: *id026
        logs_flags: true
        revision: 30
        highest_revision: 30
        earlier_revision: 26
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id025
        ready_at: 1799153273.2582
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153273.179
        version: 3.6.17
        logged: *id027
        given: *id026
        logs_flags: true
        revision: 30
        highest_revision: 30
        earlier_revision: 30
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id025
        ready_at: 1799153277.3157
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153277.2695
        version: 3.6.17
        logged: *id027
        given: *id026
        logs_flags: true
        revision: 35
        highest_revision: 35
        earlier_revision: 30
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id025
        ready_at: 1799153291.6821
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153291.5934
        version: 3.6.17
        logged: *id027
        given: *id026
        logs_flags: true
        revision: 35
        highest_revision: 35
        earlier_revision: 35
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id025
        ready_at: 1799153299.9928
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153299.9039
        version: 3.6.17
        logged: *id027
        given: *id026
        logs_flags: true
        revision: 36
        highest_revision: 36
        earlier_revision: 35
        program: /usr/local/bin/etcd
      log:
      - &id032 '{"level":"warn","ts":"2027-01-05T12:48:19.900208Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id033 '{"level":"warn","ts":"2027-01-05T12:48:19.962621Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - 'etcd.service: start operation timed out. Terminating.'
      - &id034 '{"level":"error","ts":"2027-01-05T12:48:31.906777Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id035 '{"level":"error","ts":"2027-01-05T12:48:31.906830Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id036 '{"level":"warn","ts":"2027-01-05T12:48:31.907163Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}'
      - &id037 '{"level":"warn","ts":"2027-01-05T12:48:31.907170Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}'
      - &id038 '{"level":"warn","ts":"2027-01-05T12:48:31.915046Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"25d6c83b370ba460"}'
      - &id039 '{"level":"warn","ts":"2027-01-05T12:48:31.915259Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"25d6c83b370ba460"}'
      - &id040 '{"level":"warn","ts":"2027-01-05T12:48:31.917361Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"84f6e37d896118ce","remote-peer-id":"25d6c83b370ba460","error":"context canceled"}'
      - &id041 '{"level":"warn","ts":"2027-01-05T12:48:31.917388Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"25d6c83b370ba460","error":"failed to read 25d6c83b370ba460 on stream MsgApp v2 (context canceled)"}'
      - &id042 '{"level":"warn","ts":"2027-01-05T12:48:31.917459Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"84f6e37d896118ce","remote-peer-id":"25d6c83b370ba460","error":"context canceled"}'
      - &id043 '{"level":"warn","ts":"2027-01-05T12:48:31.921946Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"84f6e37d896118ce","remote-peer-id-stream-handler":"84f6e37d896118ce","remote-peer-id-from":"c36145d0ee4a22b8","cluster-id":"5826cbb158a20288"}'
      - &id044 '{"level":"error","ts":"2027-01-05T12:48:31.934278Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.3:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}'
      - 'etcd.service: Failed with result ''timeout''.'
      - Failed to start etcd.service - etcd.
      was_shut_down: true
      last_logged: 1799153312.9344
      log_command: journalctl -n 100 -u etcd.service
      warnings: [!evidence.LogGroup {key: 'other: etcd.service: start operation timed out. Terminating.: ', topic: !evidence.LogTopic OTHER, text: 'etcd.service: start operation timed out. Terminating.', error: '', example: 'etcd.service: start operation timed out. Terminating.', times: 1, first: 1799153312.0, last: 1799153312.0}]
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: true, took: 0.0067}, !health.EndpointHealth {endpoint: 'http://192.0.2.2:2379', name: n2, health: true, took: 0.0041}, !health.EndpointHealth {endpoint: 'http://192.0.2.3:2379', name: n3, health: false, took: 0.0041, error: *id028}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id029 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[*id029, *id029]]
refused_commands: []
logs:
  25d6c83b370ba460: !logs.Log
    recent:
    - [1799153315.6862, Starting etcd.service - etcd...]
    - [1799153232.0438, '{"level":"warn","ts":"2027-01-05T12:47:12.043780Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153234.0768, '{"level":"warn","ts":"2027-01-05T12:47:14.076793Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799153234.5614, Started etcd.service - etcd.]
    - [1799153260.5867, '{"level":"warn","ts":"2027-01-05T12:47:40.586652Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153263.8606, '{"level":"warn","ts":"2027-01-05T12:47:43.860594Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"unexpected EOF"}']
    - [1799153263.8607, '{"level":"warn","ts":"2027-01-05T12:47:43.860690Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to read 84f6e37d896118ce on stream MsgApp v2 (unexpected EOF)"}']
    - [1799153263.8626, '{"level":"warn","ts":"2027-01-05T12:47:43.862609Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"unexpected EOF"}']
    - [1799153274.0975, '{"level":"warn","ts":"2027-01-05T12:47:54.097546Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"740.324µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153274.0978, '{"level":"warn","ts":"2027-01-05T12:47:54.097813Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"914.394µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153289.5037, '{"level":"warn","ts":"2027-01-05T12:48:09.503651Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (peer 84f6e37d896118ce failed to find local node 25d6c83b370ba460)"}']
    - [1799153299.981, '{"level":"warn","ts":"2027-01-05T12:48:19.981043Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153311.9161, '{"level":"warn","ts":"2027-01-05T12:48:31.916101Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799153311.9178, '{"level":"warn","ts":"2027-01-05T12:48:31.917838Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799153311.9207, '{"level":"warn","ts":"2027-01-05T12:48:31.920749Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node 25d6c83b370ba460)"}']
    - [1799153312.2779, '{"level":"warn","ts":"2027-01-05T12:48:32.277901Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153315.4845, '{"level":"warn","ts":"2027-01-05T12:48:35.484490Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://192.0.2.3:2380/version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153315.4846, '{"level":"warn","ts":"2027-01-05T12:48:35.484552Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153315.7521, *id030]
    startup_error: ''
    slow_clients: []
  c36145d0ee4a22b8: !logs.Log
    recent:
    - [1799153315.6862, Starting etcd.service - etcd...]
    - [1799153232.0441, '{"level":"warn","ts":"2027-01-05T12:47:12.044052Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153234.1249, '{"level":"warn","ts":"2027-01-05T12:47:14.124863Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799153234.5616, Started etcd.service - etcd.]
    - [1799153249.0538, '{"level":"warn","ts":"2027-01-05T12:47:29.053780Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to read 84f6e37d896118ce on stream MsgApp v2 (unexpected EOF)"}']
    - [1799153263.8619, '{"level":"warn","ts":"2027-01-05T12:47:43.861850Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"unexpected EOF"}']
    - [1799153263.8619, '{"level":"warn","ts":"2027-01-05T12:47:43.861938Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to read 84f6e37d896118ce on stream Message (unexpected EOF)"}']
    - [1799153263.8622, '{"level":"warn","ts":"2027-01-05T12:47:43.862152Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"unexpected EOF"}']
    - [1799153269.1426, '{"level":"warn","ts":"2027-01-05T12:47:49.142587Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153269.1426, '{"level":"warn","ts":"2027-01-05T12:47:49.142580Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153269.1438, '{"level":"warn","ts":"2027-01-05T12:47:49.143769Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"3.236249ms","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153269.1449, '{"level":"warn","ts":"2027-01-05T12:47:49.144880Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"3.136347ms","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153298.7317, '{"level":"warn","ts":"2027-01-05T12:48:18.731725Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}']
    - [1799153299.9939, '{"level":"warn","ts":"2027-01-05T12:48:19.993876Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153299.9961, '{"level":"warn","ts":"2027-01-05T12:48:19.996065Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153311.9076, '{"level":"warn","ts":"2027-01-05T12:48:31.907598Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799153311.9129, '{"level":"warn","ts":"2027-01-05T12:48:31.912880Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799153311.9216, *id031]
    startup_error: ''
    slow_clients: []
  84f6e37d896118ce: !logs.Log
    recent:
    - [1799153315.6862, 'runtime.selectgo(0x36624616fec8, 0x366245e045d0, 0x366245e045c0?, 0x0, 0xf?, 0x1)']
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle(0x3662460f7440)]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).start.gowrap1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/pipeline.go:68 +0x17 fp=0x36624616ffe0 sp=0x36624616ffc8 pc=0xd12397"]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).start in goroutine 1]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/pipeline.go:68 +0xb2"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamWriter).run(0x366245fce380)]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.startStreamWriter.gowrap1()]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.startStreamWriter in goroutine 1]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.startPeer.func3()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/peer.go:194 +0x106 fp=0x366245ecbfe0 sp=0x366245ecbd98 pc=0xd0f866"]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.startPeer in goroutine 1]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/peer.go:192 +0x875"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*msgAppV2Decoder).decode(0x366246018b80)]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/msgappv2_codec.go:179 +0x9e fp=0x3662461754e0 sp=0x3662461753b0 pc=0xd0debe"]
    - [1799153315.6862, 'net/http.(*persistConn).Read(0x366245fc5040, {0x366245f0e000?, 0x2?, 0x1000?})']
    - [1799153315.6862, 'bufio.(*Reader).ReadSlice(0x366245ebfc20, 0xa)']
    - [1799153315.6862, 'net/http/internal.readChunkLine(0x539b85?)']
    - [1799153315.6862, net/http/internal.(*chunkedReader).beginChunk(0x366246191c50)]
    - [1799153315.6862, 'net/http/internal.(*chunkedReader).Read(0x366246191c50, {0x366245d876d8?, 0x4e4a90?, 0x2?})']
    - [1799153315.6862, "\tnet/http/internal/chunked.go:125 +0x131 fp=0x36624617d018 sp=0x36624617cfa0 pc=0x6f1f71"]
    - [1799153315.6862, 'net/http.(*body).readLocked(0x3662461b4980, {0x366245d876d8?, 0x0?, 0x14?})']
    - [1799153315.6862, "\tnet/http/transfer.go:845 +0x3b fp=0x36624617d060 sp=0x36624617d018 pc=0x75497b"]
    - [1799153315.6862, 'net/http.(*body).Read(0x0?, {0x366245d876d8?, 0x14?, 0x366245dca918?})']
    - [1799153315.6862, "\tnet/http/transfer.go:837 +0xff fp=0x36624617d0d0 sp=0x36624617d060 pc=0x75487f"]
    - [1799153315.6862, 'net/http.(*bodyEOFSignal).Read(0x3662461b49c0, {0x366245d876d8, 0x8, 0x8})']
    - [1799153315.6862, 'encoding/binary.Read({0x13572e0, 0x3662461b49c0}, {0x136fb90, 0x1e2c180}, {0x105a180, 0x36624617d2b8})']
    - [1799153315.6862, "\tencoding/binary/binary.go:262 +0xa5 fp=0x36624617d288 sp=0x36624617d198 pc=0x651a05"]
    - [1799153315.6862, 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*messageDecoder).decodeLimit(0x3662461b6a60, 0x20000000)']
    - [1799153315.6862, 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*messageDecoder).decode(0x366245d86920?)']
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/msg_codec.go:51 +0xa7 fp=0x36624617d4e0 sp=0x36624617d380 pc=0xd0d3e7"]
    - [1799153315.6862, 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamReader).decodeLoop(0x36624612b180, {0x135d660, 0x3662461b49c0}, {0x12c6aca?, 0x3?})']
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamReader).run(0x36624612b180)]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamReader).start.gowrap1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/stream.go:387 +0x17 fp=0x36624617dfe0 sp=0x36624617dfc8 pc=0xd1a277"]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamReader).start in goroutine 1]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/stream.go:387 +0x11f"]
    - [1799153315.6862, github.com/xiang90/probing.(*prober).AddHTTP.func1()]
    - [1799153315.6862, "\tgithub.com/xiang90/probing@v0.0.0-20190116061207-43a291ad63a2/prober.go:56 +0xb5 fp=0x366245e00fe0 sp=0x366245e00ec8 pc=0xd03175"]
    - [1799153315.6862, created by github.com/xiang90/probing.(*prober).AddHTTP in goroutine 1]
    - [1799153315.6862, "\tgithub.com/xiang90/probing@v0.0.0-20190116061207-43a291ad63a2/prober.go:53 +0x20e"]
    - [1799153315.6862, 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.monitorProbingStatus(0x366245fce500, {0x1370bc0, 0x366246196a50}, {0x366245d001e0, 0x10}, {0x12deb87, 0x1a}, 0x366245cf0108)']
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.addPeerToProber.gowrap1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/probing_status.go:57 +0x33 fp=0x366245d03fe0 sp=0x366245d03f90 pc=0xd13ab3"]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.addPeerToProber in goroutine 1]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/probing_status.go:57 +0x40e"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).run(0x366245fb6008)]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).start.gowrap1()]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).start in goroutine 1]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:608 +0xeea"]
    - [1799153315.6862, 'goroutine 64 gp=0x366245d0f4a0 m=nil [select, locked to thread]:']
    - [1799153315.6862, runtime.ensureSigM.func1()]
    - [1799153315.6862, "\truntime/signal_unix.go:1091 +0x188 fp=0x366245e067e0 sp=0x366245e06758 pc=0x487d28"]
    - [1799153315.6862, created by runtime.ensureSigM in goroutine 1]
    - [1799153315.6862, "\truntime/signal_unix.go:1074 +0xc5"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).purgeFile(0x366245fb6008)]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).purgeFile-fm()]
    - [1799153315.6862, 'go.etcd.io/etcd/server/v3/etcdserver.monitorFileDescriptor(0x366245fce500, 0x3662460273b0)']
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/metrics.go:218 +0x32a fp=0x36624616cf88 sp=0x36624616cd50 pc=0xd9f5ca"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).Start.func3()]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorClusterVersions(0x366245fb6008)]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorClusterVersions-fm()]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorStorageVersion(0x366245fb6008)]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorStorageVersion-fm()]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).linearizableReadLoop(0x366245fb6008)]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/v3_server.go:905 +0xa8 fp=0x36624616df98 sp=0x36624616dd00 pc=0xdbfda8"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).linearizableReadLoop-fm()]
    - [1799153315.6862, net/http.(*persistConn).readLoop(0x366245fc5040)]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorDowngrade(0x366245fb6008)]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorDowngrade-fm()]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/embed.(*Etcd).servePeers.gowrap1()]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/embed.(*Etcd).servePeers in goroutine 1]
    - [1799153315.6862, go.etcd.io/etcd/client/pkg/v3/transport.(*rwTimeoutListener).Accept(0x366245ff2aa0)]
    - [1799153315.6862, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/transport/timeout_listener.go:36 +0x22 fp=0x366245ee7dc8 sp=0x366245ee7d88 pc=0xa6f5c2"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/embed.(*Etcd).servePeers.func3()]
    - [1799153315.6862, internal/poll.(*FD).Accept(0x366245fce780)]
    - [1799153315.6862, net.(*netFD).accept(0x366245fce780)]
    - [1799153315.6862, "\tnet/fd_unix.go:150 +0x29 fp=0x366245e67258 sp=0x366245e671a0 pc=0x5f5e29"]
    - [1799153315.6862, net.(*TCPListener).accept(0x366245fd0c80)]
    - [1799153315.6862, "\tnet/tcpsock_posix.go:159 +0x1b fp=0x366245e672a8 sp=0x366245e67258 pc=0x60c97b"]
    - [1799153315.6862, net.(*TCPListener).Accept(0x366245fd0c80)]
    - [1799153315.6862, "\tnet/tcpsock.go:387 +0x30 fp=0x366245e672d8 sp=0x366245e672a8 pc=0x60bc10"]
    - [1799153315.6862, 'go.etcd.io/etcd/client/pkg/v3/transport.(*keepaliveListener).Accept(0x9?)']
    - [1799153315.6862, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/transport/keepalive_listener.go:53 +0x1f fp=0x366245e67350 sp=0x366245e672d8 pc=0xa67b5f"]
    - [1799153315.6862, go.etcd.io/etcd/client/pkg/v3/transport.(*limitListener).Accept(0x366245db2ff0)]
    - [1799153315.6862, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/transport/limit_listen.go:44 +0x3a fp=0x366245e67398 sp=0x366245e67350 pc=0xa67e5a"]
    - [1799153315.6862, github.com/soheilhy/cmux.(*cMux).Serve(0x366246014dc0)]
    - [1799153315.6862, github.com/soheilhy/cmux.CMux.Serve-fm()]
    - [1799153315.6862, 'go.etcd.io/etcd/server/v3/embed.(*serveCtx).serve(0x36624612a8c0, 0x366245fb6008, 0x366245ff8990, {0x13556a0, 0x36624602ca80}, 0x366245fd8bd0, 0x366245d83e00, 0x0, {0x3662461985c0, 0x2, ...})']
    - [1799153315.6862, go.etcd.io/etcd/server/v3/embed.(*Etcd).serveClients.func1()]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906 +0x54 fp=0x366245e67fe0 sp=0x366245e67f90 pc=0xf1b314"]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler in goroutine 1]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:904 +0x78"]
    - [1799153315.6862, go.etcd.io/etcd/pkg/v3/schedule.(*fifo).run(0x3662460f98f0)]
    - [1799153315.6862, go.etcd.io/etcd/pkg/v3/schedule.NewFIFOScheduler.gowrap1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/pkg/v3@v3.6.17/schedule/schedule.go:101 +0x17 fp=0x366245f07fe0 sp=0x366245f07fc8 pc=0xd52c57"]
    - [1799153315.6862, created by go.etcd.io/etcd/pkg/v3/schedule.NewFIFOScheduler in goroutine 171]
    - [1799153315.6862, "\tgo.etcd.io/etcd/pkg/v3@v3.6.17/schedule/schedule.go:101 +0x16f"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*raftNode).start.func1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/raft.go:181 +0x15f fp=0x366246173fe0 sp=0x3662461736e8 pc=0xda013f"]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/etcdserver.(*raftNode).start in goroutine 171]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/raft.go:176 +0x6f"]
    - [1799153315.6862, go.etcd.io/etcd/client/pkg/v3/fileutil.purgeFile.func1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/fileutil/purge.go:102 +0x5ea fp=0x36624616bfe0 sp=0x36624616bb38 pc=0xa63e0a"]
    - [1799153315.6862, created by go.etcd.io/etcd/client/pkg/v3/fileutil.purgeFile in goroutine 174]
    - [1799153315.6862, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/fileutil/purge.go:55 +0x4b6"]
    - [1799153315.6862, net/http.(*persistConn).writeLoop(0x366245fc4780)]
    - [1799153315.6862, net/http.(*Transport).dialConn.gowrap3()]
    - [1799153315.6862, "\tnet/http/transport.go:1995 +0x17 fp=0x366245f25fe0 sp=0x366245f25fc8 pc=0x75fd57"]
    - [1799153315.6862, created by net/http.(*Transport).dialConn in goroutine 56]
    - [1799153315.6862, "\tnet/http/transport.go:1995 +0x16fe"]
    - [1799153315.6862, 'runtime.gopark(0x7fe5ebe4ea00?, 0x7000000000070?, 0xda?, 0xa8?, 0x7fe5ebe4ea00?)']
    - [1799153315.6862, 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamHandler).ServeHTTP(0x366245d83a00, {0x1360680, 0x366245e69590}, 0x366245fc52c0)']
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/http.go:462 +0x1975 fp=0x366245ed9a88 sp=0x366245ed9440 pc=0xd0bbd5"]
    - [1799153315.6862, 'net/http.(*ServeMux).ServeHTTP(0x48a3b9?, {0x1360680, 0x366245e69590}, 0x366245fc52c0)']
    - [1799153315.6862, 'net/http.serverHandler.ServeHTTP({0x3662461b5080?}, {0x1360680?, 0x366245e69590?}, 0x6?)']
    - [1799153315.6862, 'runtime.gopark(0x366245e03668?, 0xe2b55e?, 0x30?, 0x9?, 0xffffffffffffffff?)']
    - [1799153315.6862, go.etcd.io/etcd/pkg/v3/osutil.HandleInterrupts.func1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/pkg/v3@v3.6.17/osutil/interrupt_unix.go:56 +0x48 fp=0x366245e037e0 sp=0x366245e036e8 pc=0xf22108"]
    - [1799153315.6862, created by go.etcd.io/etcd/pkg/v3/osutil.HandleInterrupts in goroutine 1]
    - [1799153315.6862, "\tgo.etcd.io/etcd/pkg/v3@v3.6.17/osutil/interrupt_unix.go:55 +0xcd"]
    - [1799153315.6862, 'runtime.gopark(0x48afe5?, 0x10?, 0xe0?, 0xcb?, 0x7fe5ebe4e108?)']
    - [1799153315.6862, 'runtime.gopark(0x366245d36740?, 0xb?, 0x0?, 0x0?, 0x0?)']
    - [1799153315.6862, 'runtime.gopark(0x87c9a6?, 0x36624602e3c0?, 0x8?, 0xde?, 0x366245df4f00?)']
    - [1799153315.6862, 'runtime.chanrecv2(0x13658f0?, 0x366246015270?)']
    - [1799153315.6862, 'google.golang.org/grpc/internal/grpcsync.(*CallbackSerializer).run(0x366245da84c0, {0x13658f0, 0x366246015270})']
    - [1799153315.6862, google.golang.org/grpc/internal/grpcsync.NewCallbackSerializer.gowrap1()]
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/grpcsync/callback_serializer.go:57 +0x1f fp=0x366246171fe0 sp=0x366246171fb8 pc=0x87d83f"]
    - [1799153315.6862, created by google.golang.org/grpc/internal/grpcsync.NewCallbackSerializer in goroutine 187]
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/grpcsync/callback_serializer.go:57 +0x11a"]
    - [1799153315.6862, 'net/http.(*connReader).Read(0x36624620af80, {0x36624622c000, 0x1000, 0x1000})']
    - [1799153315.6862, bufio.(*Reader).fill(0x366246206cc0)]
    - [1799153315.6862, 'bufio.(*Reader).Peek(0x366246206cc0, 0x4)']
    - [1799153315.6862, 'goroutine 225 gp=0x366245f18960 m=nil [chan receive]:']
    - [1799153315.6862, 'runtime.chanrecv(0x366246166e70, 0x0, 0x1)']
    - [1799153315.6862, 'runtime.chanrecv1(0x366245df4140?, 0xe?)']
    - [1799153315.6862, "\truntime/chan.go:509 +0x12 fp=0x366245e86e68 sp=0x366245e86e40 pc=0x41c192"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/embed.(*serveCtx).registerGateway.func1()]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc.monitorLeader.func1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/v3rpc/interceptor.go:324 +0xb0 fp=0x366245e07fb0 sp=0x366245e07ea8 pc=0xed5690"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).GoAttach.func1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:2556 +0x53 fp=0x366245e07fe0 sp=0x366245e07fb0 pc=0xdb76f3"]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).GoAttach in goroutine 187]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:2554 +0xec"]
    - [1799153315.6862, 'internal/poll.(*FD).RawRead(0x366246019200, 0x3662461247a0)']
    - [1799153315.6862, 'net.(*rawConn).Read(0x366245d9e8c0, 0x3662460d1470?)']
    - [1799153315.6862, "\tnet/rawconn.go:44 +0x36 fp=0x366245f21c70 sp=0x366245f21c38 pc=0x607a96"]
    - [1799153315.6862, 'google.golang.org/grpc/internal/transport/readyreader.(*nonBlockingReader).ReadOnReady(0x366246015b30, 0x48afe5?, {0x135e6b0, 0x3662460d1470})']
    - [1799153315.6862, 'google.golang.org/grpc/internal/transport/readyreader.(*bufReadyReader).Read(0x366245d74310, {0x366245ffc664, 0x9, 0x366245d9e901?})']
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/readyreader/ready_reader.go:221 +0x174 fp=0x366245f21d00 sp=0x366245f21cc8 pc=0x969474"]
    - [1799153315.6862, 'google.golang.org/grpc/internal/transport.(*http2Client).reader(0x366245fafb08, 0x366245d74380)']
    - [1799153315.6862, google.golang.org/grpc/internal/transport.NewHTTP2Client.gowrap4()]
    - [1799153315.6862, google.golang.org/grpc/internal/transport.NewHTTP2Client.func6()]
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_client.go:478 +0xd2 fp=0x366245e027e0 sp=0x366245e02768 pc=0x975e92"]
    - [1799153315.6862, created by google.golang.org/grpc/internal/transport.NewHTTP2Client in goroutine 208]
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_client.go:476 +0x23db"]
    - [1799153315.6862, 'runtime.gopark(0x366245e01e90?, 0x2?, 0x4a?, 0xca?, 0x366245e01e64?)']
    - [1799153315.6862, 'google.golang.org/grpc/internal/transport.(*controlBuffer).get(0x36624629c8c0, 0x1)']
    - [1799153315.6862, google.golang.org/grpc/internal/transport.(*loopyWriter).run(0x3662461a9540)]
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/controlbuf.go:595 +0x78 fp=0x366245e01f20 sp=0x366245e01ec0 pc=0x96c4d8"]
    - [1799153315.6862, google.golang.org/grpc/internal/transport.NewServerTransport.func3()]
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_server.go:350 +0xdc fp=0x366245e01fe0 sp=0x366245e01f20 pc=0x982efc"]
    - [1799153315.6862, 'runtime.selectgo(0x366245e8cf50, 0x366245e8ceb8, 0xe?, 0x0, 0x0?, 0x1)']
    - [1799153315.6862, google.golang.org/grpc/internal/transport.(*http2Server).keepalive(0x3662460029c0)]
    - [1799153315.6862, google.golang.org/grpc/internal/transport.NewServerTransport.gowrap1()]
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_server.go:371 +0x17 fp=0x366245e897e0 sp=0x366245e897c8 pc=0x982df7"]
    - [1799153315.6862, created by google.golang.org/grpc/internal/transport.NewServerTransport in goroutine 248]
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_server.go:371 +0x1929"]
    - [1799153315.6862, 'go.etcd.io/etcd/client/pkg/v3/transport.(*limitListenerConn).Read(0x366246298ab0?, {0x3662462c0000?, 0x8000?, 0x8000?})']
    - [1799153315.6862, 'bufio.(*Reader).Read(0x366246293860, {0x366245ffc824, 0x9, 0x1?})']
    - [1799153315.6862, "\tbufio/bufio.go:245 +0x197 fp=0x366245ee1c18 sp=0x366245ee1be0 pc=0x539ab7"]
    - [1799153315.6862, 'io.ReadAtLeast({0x1356b20, 0x366246293860}, {0x366245ffc824, 0x9, 0x9}, 0x9)']
    - [1799153315.6862, "\tio/io.go:335 +0x8e fp=0x366245ee1c60 sp=0x366245ee1c18 pc=0x4c6a4e"]
    - [1799153315.6862, io.ReadFull(...)]
    - [1799153315.6862, "\tio/io.go:354"]
    - [1799153315.6862, 'golang.org/x/net/http2.readFrameHeader({0x366245ffc824, 0x9, 0x0?}, {0x1356b20?, 0x366246293860?})']
    - [1799153315.6862, golang.org/x/net/http2.(*Framer).ReadFrameHeader(0x366245ffc7e0)]
    - [1799153315.6862, "\tgolang.org/x/net@v0.62.0/http2/frame.go:513 +0x6b fp=0x366245ee1d38 sp=0x366245ee1cb0 pc=0x9423eb"]
    - [1799153315.6862, google.golang.org/grpc/internal/transport.(*framer).readFrame(0x366246019580)]
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http_util.go:493 +0x45 fp=0x366245ee1d78 sp=0x366245ee1d38 pc=0x98d785"]
    - [1799153315.6862, 'google.golang.org/grpc/internal/transport.(*http2Server).HandleStreams(0x3662460029c0, {0x13658b8, 0x366246298e70}, 0x366246298ea0)']
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_server.go:652 +0xff fp=0x366245ee1e98 sp=0x366245ee1d78 pc=0x985cbf"]
    - [1799153315.6862, 'google.golang.org/grpc.(*Server).serveStreams(0x3662460fe6c8, {0x1365678?, 0x1e2c180?}, {0x1366070, 0x3662460029c0}, {0x13726f0?, 0x366245d74850?})']
    - [1799153315.6862, google.golang.org/grpc.(*Server).handleRawConn.func1()]
    - [1799153315.6862, created by google.golang.org/grpc.(*Server).handleRawConn in goroutine 248]
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/server.go:1005 +0x1cb"]
    - [1799153315.6862, 'net/http.(*onceCloseListener).Accept(0x1365678?)']
    - [1799153315.6862, 'net/http.(*Server).Serve(0x366245f0ad00, {0x1360800, 0x3662461bfe40})']
    - [1799153315.6862, 'etcd.service: Main process exited, code=exited, status=2/INVALIDARGUMENT']
    - [1799153315.6862, 'goroutine 228 gp=0x366245f192c0 m=nil [select]:']
    - [1799153315.6862, 'runtime.selectgo(0x36624617bdf0, 0x36624617bde8, 0x874fb7?, 0x0, 0x366245da82e0?, 0x1)']
    - [1799153315.6862, "\truntime/select.go:351 +0xaa5 fp=0x36624617bdb8 sp=0x36624617bc88 pc=0x469dc5"]
    - [1799153315.6862, github.com/soheilhy/cmux.muxListener.Accept(...)]
    - [1799153315.6862, "\tgithub.com/soheilhy/cmux@v0.1.5/cmux.go:262"]
    - [1799153315.6862, 'github.com/soheilhy/cmux.(*muxListener).Accept(0x1378d20?)']
    - [1799153315.6862, 'google.golang.org/grpc.(*Server).Serve(0x366245faeb48, {0x1360800, 0x3662461bfea0})']
    - [1799153315.6862, "\tgoogle.golang.org/grpc@v1.83.2/server.go:934 +0x45c fp=0x36624617bf70 sp=0x36624617be30 pc=0xa209bc"]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/embed.(*serveCtx).serve.func4()]
    - [1799153315.6862, go.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1()]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:89 +0x62 fp=0x36624617bfe0 sp=0x36624617bf98 pc=0xf1b982"]
    - [1799153315.6862, created by go.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler in goroutine 188]
    - [1799153315.6862, "\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:87 +0x93"]
    - [1799153315.6862, 'etcd.service: Failed with result ''watchdog''.']
    - [1799153315.6862, 'runtime.gopark(0x72?, 0xe2c542?, 0xe0?, 0xba?, 0x366245f9baa8?)']
    - [1799153315.6862, 'goroutine 233 gp=0x366245f19860 m=nil [IO wait]:']
    - [1799153315.6862, 'runtime.gopark(0x7fe3250a2448?, 0x2?, 0x78?, 0x0?, 0xb?)']
    - [1799153315.6862, 'runtime.netpollblock(0x4accd8?, 0x41a586?, 0x0?)']
    - [1799153315.6862, 'internal/poll.runtime_pollWait(0x7fe3250a2400, 0x72)']
    - [1799153315.6862, "\truntime/netpoll.go:351 +0x85 fp=0x366245d4ed18 sp=0x366245d4ecf8 pc=0x48caa5"]
    - [1799153315.6862, 'internal/poll.(*pollDesc).wait(0x366245fcf480?, 0x36624620ade1?, 0x0)']
    - [1799153315.6862, "\tinternal/poll/fd_poll_runtime.go:84 +0x27 fp=0x366245d4ed40 sp=0x366245d4ed18 pc=0x4cfce7"]
    - [1799153315.6862, internal/poll.(*pollDesc).waitRead(...)]
    - [1799153315.6862, "\tinternal/poll/fd_poll_runtime.go:89"]
    - [1799153315.6862, 'internal/poll.(*FD).Read(0x366245fcf480, {0x36624620ade1, 0x1, 0x1})']
    - [1799153315.6862, "\tinternal/poll/fd_unix.go:165 +0x2ae fp=0x366245d4edd8 sp=0x366245d4ed40 pc=0x4d0f0e"]
    - [1799153315.6862, 'net.(*netFD).Read(0x366245fcf480, {0x36624620ade1?, 0x0?, 0x1e07820?})']
    - [1799153315.6862, "\tnet/fd_posix.go:68 +0x25 fp=0x366245d4ee20 sp=0x366245d4edd8 pc=0x5f40e5"]
    - [1799153315.6862, 'net.(*conn).Read(0x366245cf06a0, {0x36624620ade1?, 0x1e07820?, 0x1e07820?})']
    - [1799153315.6862, "\tnet/net.go:196 +0x45 fp=0x366245d4ee68 sp=0x366245d4ee20 pc=0x6036e5"]
    - [1799153315.6862, 'go.etcd.io/etcd/client/pkg/v3/transport.timeoutConn.Read({{0x13729b0?, 0x366245cf06a8?}, 0x0?, 0x1?}, {0x36624620ade1?, 0x1?, 0x1?})']
    - [1799153315.6862, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/transport/timeout_conn.go:43 +0x9c fp=0x366245d4eeb0 sp=0x366245d4ee68 pc=0xa6f41c"]
    - [1799153315.6862, 'go.etcd.io/etcd/client/pkg/v3/transport.(*timeoutConn).Read(0x1361fd0?, {0x36624620ade1?, 0x3662460f8d20?, 0x3662460275e0?})']
    - [1799153315.6862, "\t<autogenerated>:1 +0x45 fp=0x366245d4eef8 sp=0x366245d4eeb0 pc=0xa72765"]
    - [1799153315.6862, 'github.com/soheilhy/cmux.(*bufferedReader).Read(0x366245fc97b0, {0x36624620ade1, 0xe2b540?, 0x1})']
    - [1799153315.6862, "\tgithub.com/soheilhy/cmux@v0.1.5/buffer.go:53 +0x13c fp=0x366245d4ef50 sp=0x366245d4eef8 pc=0xe2a47c"]
    - [1799153315.6862, 'github.com/soheilhy/cmux.(*MuxConn).Read(0x13726f0?, {0x36624620ade1?, 0x366245d4ef60?, 0x366245d4efd0?})']
    - [1799153315.6862, "\tgithub.com/soheilhy/cmux@v0.1.5/cmux.go:297 +0x1e fp=0x366245d4ef80 sp=0x366245d4ef50 pc=0xe2b9de"]
    - [1799153315.6862, net/http.(*connReader).backgroundRead(0x36624620adc0)]
    - [1799153315.6862, net/http.(*connReader).startBackgroundRead.gowrap2()]
    - [1799153315.6862, created by net/http.(*connReader).startBackgroundRead in goroutine 232]
    - [1799153315.6862, 'goroutine 256 gp=0x366245f19a40 m=nil [sync.Cond.Wait]:']
    - [1799153315.6862, 'runtime.gopark(0x72?, 0xe2c542?, 0xe0?, 0x7a?, 0x366246177aa8?)']
    - [1799153315.6862, "\truntime/proc.go:462 +0xce fp=0x366246177a60 sp=0x366246177a40 pc=0x48d8ce"]
    - [1799153315.6862, runtime.goparkunlock(...)]
    - [1799153315.6862, "\truntime/proc.go:468"]
    - [1799153315.6862, 'sync.runtime_notifyListWait(0x36624629cc10, 0x0)']
    - [1799153315.6862, "\truntime/sema.go:617 +0x1b3 fp=0x366246177ab0 sp=0x366246177a60 pc=0x48f273"]
    - [1799153315.6862, 'sync.(*Cond).Wait(0x36624629cbc0?)']
    - [1799153315.6862, "\tsync/cond.go:71 +0x73 fp=0x366246177ae8 sp=0x366246177ab0 pc=0x49e833"]
    - [1799153315.6862, net/http.(*connReader).abortPendingRead(0x36624629cbc0)]
    - [1799153315.6862, net/http.(*response).finishRequest(0x36624606a960)]
    - [1799153315.6862, 'net/http.(*conn).serve(0x366245fea7e0, {0x13658b8, 0x366245f7fe30})']
    - [1799153315.6862, net/http.(*Server).Serve.gowrap3()]
    - [1799153315.6862, "\tnet/http/server.go:3464 +0x1f fp=0x366246177fe0 sp=0x366246177fb8 pc=0x74acff"]
    - [1799153315.6862, 'runtime.goexit({})']
    - [1799153315.6862, "\truntime/asm_amd64.s:1771 +0x1 fp=0x366246177fe8 sp=0x366246177fe0 pc=0x4954e1"]
    - [1799153315.6862, created by net/http.(*Server).Serve in goroutine 182]
    - [1799153315.6862, "\tnet/http/server.go:3464 +0x485"]
    - [1799153315.6862, rax    0xca]
    - [1799153315.6862, rbx    0x0]
    - [1799153315.6862, rcx    0x497043]
    - [1799153315.6862, rdx    0x0]
    - [1799153315.6862, rdi    0x1e2d440]
    - [1799153315.6862, rsi    0x80]
    - [1799153315.6862, rbp    0x366245e05f28]
    - [1799153315.6862, rsp    0x366245e05ee0]
    - [1799153315.6862, r9     0x0]
    - [1799153315.6862, r15    0x6]
    - [1799153315.6862, rip    0x497041]
    - [1799153315.6862, rflags 0x286]
    - [1799153315.6862, cs     0x33]
    - [1799153315.6862, fs     0x0]
    - [1799153315.6862, gs     0x0]
    - [1799153277.3631, 'etcd.service: Service reached runtime time limit. Stopping.']
    - [1799153290.5125, 'etcd.service: Scheduled restart job, restart counter is at 1.']
    - [1799153291.6821, Started etcd.service - etcd.]
    - [1799153298.7271, Stopping etcd.service - etcd...]
    - [1799153299.7465, 'etcd.service: Deactivated successfully.']
    - [1799153299.7465, Stopped etcd.service - etcd.]
    - [1799153299.7465, Starting etcd.service - etcd...]
    - [1799153299.9002, *id032]
    - [1799153299.9626, *id033]
    - [1799153300.0357, 'etcd.service: start operation timed out. Terminating.']
    - [1799153311.9068, *id034]
    - [1799153311.9068, *id035]
    - [1799153311.9072, *id036]
    - [1799153311.9072, *id037]
    - [1799153311.915, *id038]
    - [1799153311.9153, *id039]
    - [1799153311.9174, *id040]
    - [1799153311.9174, *id041]
    - [1799153311.9175, *id042]
    - [1799153311.9219, *id043]
    - [1799153311.9343, *id044]
    - [1799153312.9344, 'etcd.service: Failed with result ''timeout''.']
    - [1799153312.9344, Failed to start etcd.service - etcd.]
    startup_error: ''
    slow_clients: []
