about: The unit of n3 has WatchdogSec, and etcd serves between the kills.
expected:
  first: warning unit-stops-etcd confirmed
  members:
  - n3
  manual: on n3, remove WatchdogSec from /etc/systemd/system/etcd.service.d/site.conf, and run `systemctl daemon-reload`; then run `etcdtui restart n3`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 14078610673790231224, revision: 25, raft_term: 3, version: 3.6.17, db_size: 28672, leader: 2726586781071549536, raft_index: 38, raft_applied_index: 38, db_size_in_use: 28672, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0046, read_at: 17385.9824, answered_at: 17385.9824, mean_rtt: 0.0177, rtt_step: 0.02, answering_since: 17383.9614}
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
        disks: [[12021510144, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.2:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 2726586781071549536, revision: 25, raft_term: 3, version: 3.6.17, db_size: 32768, leader: 2726586781071549536, raft_index: 38, raft_applied_index: 38, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0087, read_at: 17385.9868, answered_at: 17385.9868, mean_rtt: 0.0126, rtt_step: 0.02, answering_since: 17383.9141}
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
        disks: [[12021510144, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.3:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 9581095385592568014, revision: 25, raft_term: 3, version: 3.6.17, db_size: 40960, leader: 2726586781071549536, raft_index: 38, raft_applied_index: 38, db_size_in_use: 32768, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0131, read_at: 17385.9957, answered_at: 17385.9957, mean_rtt: 0.0184, rtt_step: 0.02, answering_since: 17383.9637}
      member: &id004 !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}
      node: &id007 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 132; etcd.service active (running) since Tue 2027-01-05 12:47:30 UTC; restarted 1 time by systemd
        pid: 132
        member_name: n3
        peer_urls: ['http://192.0.2.3:2380']
        client_urls: ['http://192.0.2.3:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12021510144, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
        respawns: 1
        restarted_by: systemd
    members: [*id002, *id003, *id004]
    members_known: true
    alarms: []
    nodes:
    - *id005
    - *id006
    - *id007
    taken_at: 17386.0478
    wall_time: 1799153253.6796
    seq: 17
    history: [[17383.9141, 25]]
    measures:
      http://192.0.2.2:2379: !measures.Measures
        at: 17386.0029
        member: 25d6c83b370ba460
        started: 1799153231.38
        uptime: 21.5951
        seconds: 2.0613
        fsync: 0.001
        slow_fsyncs: [0, 3]
        slow_round_trips: {c36145d0ee4a22b8: 0, 84f6e37d896118ce: 0}
        active_peers: !set [84f6e37d896118ce, c36145d0ee4a22b8]
        proposals: 1.4554
        calls: 11.0
        size: 32768.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 38486016.0
        own_memory: 33528072.0
        files: 33.0
        max_files: 20000.0
        received: 20.3757
        watchers: 0.0
        slow_watchers: 0.0
        keys: 21.0
        compact_revision: -1.0
        clock: [-0.6596, 0.1356]
        traffic:
        - !traffic.Traffic {seconds: 2.0613, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 4}, timed: 4, spent: 0.0001, is_apply_time: true, ours: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 42.0, sent: 862.0, cpu: 0.05}
        - !traffic.Traffic
          seconds: 21.5951
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 24, spent: 0.0025, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 4}, timed: 4, spent: 0.0001, is_apply_time: true, ours: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}
          held: &id009 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 33}
          received: 53.0
          sent: 1173.0
          cpu: 0.44
      http://192.0.2.1:2379: !measures.Measures
        at: 17385.9979
        member: c36145d0ee4a22b8
        started: 1799153231.36
        uptime: 21.6128
        seconds: 2.0188
        fsync: 0.001
        slow_fsyncs: [0, 3]
        slow_round_trips: {84f6e37d896118ce: 0, 25d6c83b370ba460: 0}
        active_peers: !set [25d6c83b370ba460, 84f6e37d896118ce]
        proposals: 1.4861
        calls: 6.0
        size: 28672.0
        in_use: 28672.0
        quota: 2147483648.0
        memory: 38871040.0
        own_memory: 33192200.0
        files: 33.0
        max_files: 20000.0
        received: 9.9071
        watchers: 0.0
        slow_watchers: 0.0
        keys: 21.0
        compact_revision: -1.0
        clock: [-0.657, 0.1034]
        traffic:
        - !traffic.Traffic {seconds: 2.0188, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: *id008, received: 20.0, sent: 303.0, cpu: 0.04}
        - !traffic.Traffic {seconds: 21.6128, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 21}, timed: 24, spent: 0.0018, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: *id009, received: 322.0, sent: 944.0, cpu: 0.43}
      http://192.0.2.3:2379: !measures.Measures
        at: 17385.9998
        member: 84f6e37d896118ce
        started: 1799153249.44
        uptime: 3.5471
        seconds: 1.938
        fsync: 0.001
        slow_fsyncs: [0, 3]
        active_peers: !set [25d6c83b370ba460, c36145d0ee4a22b8]
        proposals: 1.548
        calls: 6.0
        size: 40960.0
        in_use: 32768.0
        quota: 2147483648.0
        memory: 54067200.0
        own_memory: 26097928.0
        files: 31.0
        max_files: 20000.0
        received: 10.3201
        watchers: 0.0
        slow_watchers: 0.0
        keys: 21.0
        compact_revision: -1.0
        clock: [-0.6445, 0.1319]
        traffic:
        - !traffic.Traffic {seconds: 1.938, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: *id008, received: 20.0, sent: 303.0, cpu: 0.05}
        - !traffic.Traffic {seconds: 3.5471, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 31}, received: 31.0, sent: 404.0, cpu: 0.13}
    facts: !facts.ClusterFacts
      settings: {n1: !member.MemberSettings {values: {}, is_verified: true}, n2: !member.MemberSettings {values: {}, is_verified: true}, n3: !member.MemberSettings {values: {}, is_verified: true}}
      valid_since: 1799153251.1009
      storage: &id012 {n1: &id010 !mounts.NodeStorage {has_data: true}, n2: *id010, n3: *id010}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id011 'n1=http://192.0.2.1:2380,n2=http://192.0.2.2:2380,n3=http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id011, where: /etc/etcd/etcd.conf}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id011, where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
    valid_since: 1799153251.1009
    storage: *id012
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id015
        http://192.0.2.1:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id013 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.1]}
        http://192.0.2.2:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id013, addresses: [192.0.2.2]}
        http://192.0.2.3:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id013, addresses: [192.0.2.3]}
        http://192.0.2.1:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.1], cluster_id: 5826cbb158a20288, members: &id014 [!cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}, !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}, !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}]}
        http://192.0.2.2:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.2], cluster_id: 5826cbb158a20288, members: *id014}
        http://192.0.2.3:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.3], cluster_id: 5826cbb158a20288, members: *id014}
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
        /var/lib/etcd: &id016 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153232.0444}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153234.1204}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153232.0445}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153250.3604}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153234.1276}
        &id018 /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: &id019 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799153252.1963}
      surroundings: !surroundings.Surroundings
        defined_in: &id020 {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /etc/systemd/system/etcd.service}
        limits: &id021 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 33, where: LimitNOFILE in /etc/systemd/system/etcd.service}, &id025 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, &id026 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id022 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 38727680
        file_systems: &id023 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12021510144, size: 12636766208, free_inodes: 3083667, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12021510144, size: 12636766208, free_inodes: 3083667, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1799153231.36
      booted: 1799135867
      clock: [-1.1413, 0.1704]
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
          initial-cluster: *id011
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
        given: {advertise-client-urls: 'http://192.0.2.1:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.1:2380', initial-cluster: *id011, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.1:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.1:2380', name: n1}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"14078610673790231224", "revision":"25", "raft_term":"3"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: closed TCP streaming connection with remote peer (stream-writer-type=stream Message remote-peer-id=84f6e37d896118ce), error: '', example: &id032 '{"level":"warn","ts":"2027-01-05T12:47:30.165199Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}', times: 10, first: 1799153236.0, last: 1799153251.0}]
    n2: !evidence.NodeEvidence
      probes: *id015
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
        /var/lib/etcd/member: &id017 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153234.0684}
        /var/lib/etcd/member/snap: *id016
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153250.3484}
        /var/lib/etcd/member/wal: *id017
        *id018 : *id019
      surroundings: !surroundings.Surroundings
        defined_in: *id020
        limits: *id021
        unlimited: *id022
        resident: 38678528
        file_systems: *id023
        mtu: {lo: 65536, eth0: 1500}
      started: 1799153231.38
      booted: 1799135867
      clock: [-1.131, 0.1756]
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
          initial-cluster: *id011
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
        given: {advertise-client-urls: 'http://192.0.2.2:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.2:2380', initial-cluster: *id011, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.2:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.2:2380', name: n2}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"2726586781071549536", "revision":"25", "raft_term":"3"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: closed TCP streaming connection with remote peer (stream-writer-type=stream MsgApp v2 remote-peer-id=84f6e37d896118ce), error: '', example: &id031 '{"level":"warn","ts":"2027-01-05T12:47:30.164506Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}', times: 10, first: 1799153236.0, last: 1799153251.0}]
    n3: !evidence.NodeEvidence
      probes: *id015
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::fcd6:68ff:fe95:ac98']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.3, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 2380}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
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
        /etc/systemd/system/etcd.service.d/site.conf: !evidence.FileStatus {is_directory: false, size: 38, mode: 420, owner: root, group: root, changed: 1799153236.5564}
        /etc/systemd/system/etcd.service.d: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153236.5564}
        /var/lib/etcd: &id024 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153250.1126}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153250.1484}
        /var/lib/etcd/member/snap: *id024
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153250.3164}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153250.1167}
        *id018 : *id019
      surroundings: !surroundings.Surroundings
        defined_in: *id020
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 31, where: LimitNOFILE in /etc/systemd/system/etcd.service}, *id025, *id026]
        unlimited: *id022
        resident: 54345728
        file_systems: *id023
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: '"Watchdog timeout (limit 12s)!"', values: {WatchdogSec: '12'}, kind: watchdog, files: [[WatchdogSec, /etc/systemd/system/etcd.service.d/site.conf]], sources: [/etc/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/site.conf, /etc/systemd/system/etcd.service.d], began_at: 1799153236.7898, ended_at: 1799153249.0186}
      started: 1799153249.44
      booted: 1799135867
      clock: [-0.2468, 0.9367]
      starts:
      - !evidence.Start
        settings: &id027 {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.3:2380', listen-peer-urls: 'http://192.0.2.3:2380', advertise-client-urls: 'http://192.0.2.3:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.3:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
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
          initial-cluster: *id011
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
        given: &id028 {advertise-client-urls: 'http://192.0.2.3:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.3:2380', initial-cluster: *id011, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.3:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.3:2380', name: n3}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id027
        ready_at: 1799153236.9242
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153236.8169
        version: 3.6.17
        logged: &id029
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
        given: *id028
        logs_flags: true
        revision: 24
        highest_revision: 24
        earlier_revision: 1
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id027
        ready_at: 1799153250.1793
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153250.1143
        version: 3.6.17
        logged: *id029
        given: *id028
        logs_flags: true
        revision: 24
        highest_revision: 24
        earlier_revision: 24
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"9581095385592568014", "revision":"25", "raft_term":"3"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: true, took: 0.0035}, !health.EndpointHealth {endpoint: 'http://192.0.2.2:2379', name: n2, health: true, took: 0.0052}, !health.EndpointHealth {endpoint: 'http://192.0.2.3:2379', name: n3, health: true, took: 0.004}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id030 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[*id030, *id030]]
refused_commands: []
logs:
  25d6c83b370ba460: !logs.Log
    recent:
    - [1799153253.6796, Starting etcd.service - etcd...]
    - [1799153232.0438, '{"level":"warn","ts":"2027-01-05T12:47:12.043780Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153234.0768, '{"level":"warn","ts":"2027-01-05T12:47:14.076793Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799153234.5614, Started etcd.service - etcd.]
    - [1799153235.5368, '{"level":"warn","ts":"2027-01-05T12:47:15.536770Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799153235.5372, '{"level":"warn","ts":"2027-01-05T12:47:15.537226Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799153235.54, '{"level":"warn","ts":"2027-01-05T12:47:15.540032Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node 25d6c83b370ba460)"}']
    - [1799153249.0538, '{"level":"warn","ts":"2027-01-05T12:47:29.053828Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"unexpected EOF"}']
    - [1799153249.0539, '{"level":"warn","ts":"2027-01-05T12:47:29.053947Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to read 84f6e37d896118ce on stream MsgApp v2 (unexpected EOF)"}']
    - [1799153249.0541, '{"level":"warn","ts":"2027-01-05T12:47:29.054129Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"unexpected EOF"}']
    - [1799153249.2776, '{"level":"warn","ts":"2027-01-05T12:47:29.277637Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153250.1645, *id031]
    startup_error: ''
    slow_clients: []
  c36145d0ee4a22b8: !logs.Log
    recent:
    - [1799153253.6796, Starting etcd.service - etcd...]
    - [1799153232.0441, '{"level":"warn","ts":"2027-01-05T12:47:12.044052Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153234.1249, '{"level":"warn","ts":"2027-01-05T12:47:14.124863Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799153234.5616, Started etcd.service - etcd.]
    - [1799153235.5366, '{"level":"warn","ts":"2027-01-05T12:47:15.536616Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799153235.5377, '{"level":"warn","ts":"2027-01-05T12:47:15.537653Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799153235.5396, '{"level":"warn","ts":"2027-01-05T12:47:15.539621Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}']
    - [1799153249.0537, '{"level":"warn","ts":"2027-01-05T12:47:29.053693Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"unexpected EOF"}']
    - [1799153249.0538, '{"level":"warn","ts":"2027-01-05T12:47:29.053780Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to read 84f6e37d896118ce on stream MsgApp v2 (unexpected EOF)"}']
    - [1799153249.0541, '{"level":"warn","ts":"2027-01-05T12:47:29.054060Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"unexpected EOF"}']
    - [1799153250.1651, '{"level":"warn","ts":"2027-01-05T12:47:30.165093Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153250.1652, *id032]
    startup_error: ''
    slow_clients: []
  84f6e37d896118ce: !logs.Log
    recent:
    - [1799153253.6796, runtime.(*cleanupQueue).dequeue(0x1e098c0)]
    - [1799153253.6796, runtime.runCleanups()]
    - [1799153253.6796, "\truntime/mcleanup.go:718 +0x45 fp=0x32c08026cfe0 sp=0x32c08026cfa0 pc=0x42a9a5"]
    - [1799153253.6796, created by runtime.(*cleanupQueue).createGs in goroutine 1]
    - [1799153253.6796, "\truntime/mcleanup.go:672 +0xa5"]
    - [1799153253.6796, 'runtime.gopark(0xfcc19d46d3f?, 0x32c08026d7a8?, 0xfd?, 0xbf?, 0x41b277?)']
    - [1799153253.6796, 'goroutine 60 gp=0x32c080646000 m=nil [GC worker (idle)]:']
    - [1799153253.6796, runtime.gcBgMarkWorker(0x32c0805147e0)]
    - [1799153253.6796, "\truntime/mgc.go:1791 +0xeb fp=0x32c0802667c8 sp=0x32c080266740 pc=0x43192b"]
    - [1799153253.6796, runtime.gcBgMarkStartWorkers.gowrap1()]
    - [1799153253.6796, "\truntime/mgc.go:1695 +0x17 fp=0x32c0802667e0 sp=0x32c0802667c8 pc=0x431817"]
    - [1799153253.6796, created by runtime.gcBgMarkStartWorkers in goroutine 1]
    - [1799153253.6796, "\truntime/mgc.go:1695 +0x105"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/storage/wal.(*filePipeline).run(0x32c08048a600)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/storage/wal.newFilePipeline.gowrap1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/storage/wal/file_pipeline.go:55 +0x17 fp=0x32c0802b2fe0 sp=0x32c0802b2fc8 pc=0xce0417"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/storage/wal.newFilePipeline in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/storage/wal/file_pipeline.go:55 +0x185"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/storage/backend.(*backend).run(0x32c080578000)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/storage/backend.newBackend.gowrap1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/storage/backend/backend.go:245 +0x17 fp=0x32c08041bfe0 sp=0x32c08041bfc8 pc=0xc5c077"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/storage/backend.newBackend in goroutine 129]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/storage/backend/backend.go:245 +0x67f"]
    - [1799153253.6796, go.etcd.io/raft/v3.(*node).run(0x32c080298b40)]
    - [1799153253.6796, go.etcd.io/raft/v3.RestartNode.gowrap1()]
    - [1799153253.6796, "\tgo.etcd.io/raft/v3@v3.6.0/node.go:287 +0x17 fp=0x32c080231fe0 sp=0x32c080231fc8 pc=0xcb3037"]
    - [1799153253.6796, created by go.etcd.io/raft/v3.RestartNode in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/raft/v3@v3.6.0/node.go:287 +0x245"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/lease.(*lessor).runLoop(0x32c0802c6340)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/lease.newLessor.gowrap1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/lease/lessor.go:245 +0x17 fp=0x32c08022bfe0 sp=0x32c08022bfc8 pc=0xd4ecf7"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/lease.newLessor in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/lease/lessor.go:245 +0x2e7"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/storage/mvcc.(*watchableStore).syncWatchersLoop(0x32c08045ef00)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/storage/mvcc.(*watchableStore).syncVictimsLoop(0x32c08045ef00)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/storage/mvcc.New.gowrap2()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/storage/mvcc/watchable_store.go:88 +0x17 fp=0x32c080268fe0 sp=0x32c080268fc8 pc=0xd643f7"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/storage/mvcc.New in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/storage/mvcc/watchable_store.go:88 +0xc5"]
    - [1799153253.6796, 'goroutine 144 gp=0x32c080647a40 m=3 mp=0x32c08026f008 [syscall]:']
    - [1799153253.6796, 'runtime.notetsleepg(0x1e2d440, 0xffffffffffffffff)']
    - [1799153253.6796, "\truntime/lock_futex.go:123 +0x29 fp=0x32c080414fa0 sp=0x32c080414f78 pc=0x422d09"]
    - [1799153253.6796, os/signal.signal_recv()]
    - [1799153253.6796, "\truntime/sigqueue.go:152 +0x98 fp=0x32c080414fc0 sp=0x32c080414fa0 pc=0x48fc18"]
    - [1799153253.6796, os/signal.loop()]
    - [1799153253.6796, "\tos/signal/signal_unix.go:23 +0x13 fp=0x32c080414fe0 sp=0x32c080414fc0 pc=0xf21d53"]
    - [1799153253.6796, created by os/signal.Notify.func1.1 in goroutine 1]
    - [1799153253.6796, "\tos/signal/signal.go:152 +0x1f"]
    - [1799153253.6796, 'runtime.gopark(0x32c0803bcd20?, 0x32c08023a1c0?, 0x30?, 0xcf?, 0xb?)']
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle(0x32c080298ba0)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).start.gowrap1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/pipeline.go:68 +0x17 fp=0x32c0803defe0 sp=0x32c0803defc8 pc=0xd12397"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).start in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/pipeline.go:68 +0xb2"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamWriter).run(0x32c080648180)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.startStreamWriter.gowrap1()]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.startStreamWriter in goroutine 1]
    - [1799153253.6796, 'runtime.gopark(0x32c08038efb0?, 0x2?, 0xd4?, 0xed?, 0x32c08038ee54?)']
    - [1799153253.6796, 'runtime.gopark(0x32c08038dfb0?, 0x2?, 0xd4?, 0xdd?, 0x32c08038de54?)']
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.startPeer.func3()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/peer.go:194 +0x106 fp=0x32c0803e0fe0 sp=0x32c0803e0d98 pc=0xd0f866"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.startPeer in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/peer.go:192 +0x875"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*msgAppV2Decoder).decode(0x32c0804ca000)]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/msgappv2_codec.go:179 +0x9e fp=0x32c0803074e0 sp=0x32c0803073b0 pc=0xd0debe"]
    - [1799153253.6796, 'bufio.(*Reader).ReadSlice(0x32c0803700c0, 0xa)']
    - [1799153253.6796, 'net/http/internal.readChunkLine(0x539b85?)']
    - [1799153253.6796, net/http/internal.(*chunkedReader).beginChunk(0x32c0803b97a0)]
    - [1799153253.6796, 'net/http/internal.(*chunkedReader).Read(0x32c0803b97a0, {0x32c0812581c8?, 0x4e4a90?, 0x2?})']
    - [1799153253.6796, "\tnet/http/internal/chunked.go:125 +0x131 fp=0x32c0803ed018 sp=0x32c0803ecfa0 pc=0x6f1f71"]
    - [1799153253.6796, 'net/http.(*body).readLocked(0x32c0803f7180, {0x32c0812581c8?, 0x0?, 0x14?})']
    - [1799153253.6796, "\tnet/http/transfer.go:845 +0x3b fp=0x32c0803ed060 sp=0x32c0803ed018 pc=0x75497b"]
    - [1799153253.6796, 'net/http.(*body).Read(0x7f6bc61f52a0?, {0x32c0812581c8?, 0x14?, 0x32c08053ae28?})']
    - [1799153253.6796, "\tnet/http/transfer.go:837 +0xff fp=0x32c0803ed0d0 sp=0x32c0803ed060 pc=0x75487f"]
    - [1799153253.6796, 'net/http.(*bodyEOFSignal).Read(0x32c0803f71c0, {0x32c0812581c8, 0x8, 0x8})']
    - [1799153253.6796, 'encoding/binary.Read({0x13572e0, 0x32c0803f71c0}, {0x136fb90, 0x1e2c180}, {0x105a180, 0x32c0803ed2b8})']
    - [1799153253.6796, "\tencoding/binary/binary.go:262 +0xa5 fp=0x32c0803ed288 sp=0x32c0803ed198 pc=0x651a05"]
    - [1799153253.6796, 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*messageDecoder).decodeLimit(0x32c080246260, 0x20000000)']
    - [1799153253.6796, 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*messageDecoder).decode(0x32c0805358e0?)']
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/msg_codec.go:51 +0xa7 fp=0x32c0803ed4e0 sp=0x32c0803ed380 pc=0xd0d3e7"]
    - [1799153253.6796, 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamReader).decodeLoop(0x32c08045f900, {0x135d660, 0x32c0803f71c0}, {0x12c6aca?, 0x3?})']
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamReader).run(0x32c08045f900)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamReader).start.gowrap1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/stream.go:387 +0x17 fp=0x32c0803edfe0 sp=0x32c0803edfc8 pc=0xd1a277"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamReader).start in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/stream.go:387 +0x11f"]
    - [1799153253.6796, 'runtime.gopark(0x32c080546fa8?, 0x2?, 0xfa?, 0x20?, 0x32c080546f0c?)']
    - [1799153253.6796, github.com/xiang90/probing.(*prober).AddHTTP.func1()]
    - [1799153253.6796, "\tgithub.com/xiang90/probing@v0.0.0-20190116061207-43a291ad63a2/prober.go:56 +0xb5 fp=0x32c080546fe0 sp=0x32c080546ec8 pc=0xd03175"]
    - [1799153253.6796, created by github.com/xiang90/probing.(*prober).AddHTTP in goroutine 1]
    - [1799153253.6796, "\tgithub.com/xiang90/probing@v0.0.0-20190116061207-43a291ad63a2/prober.go:53 +0x20e"]
    - [1799153253.6796, 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.monitorProbingStatus(0x32c0804caf00, {0x1370bc0, 0x32c080504910}, {0x32c0805344b0, 0x10}, {0x12deb87, 0x1a}, 0x32c08020a8e8)']
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.addPeerToProber.gowrap1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/probing_status.go:57 +0x33 fp=0x32c080226fe0 sp=0x32c080226f90 pc=0xd13ab3"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.addPeerToProber in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/probing_status.go:57 +0x40e"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).run(0x32c0804b4a08)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).start.gowrap1()]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).start in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:608 +0xeea"]
    - [1799153253.6796, 'goroutine 143 gp=0x32c0803c5860 m=nil [select, locked to thread]:']
    - [1799153253.6796, runtime.ensureSigM.func1()]
    - [1799153253.6796, "\truntime/signal_unix.go:1091 +0x188 fp=0x32c08054cfe0 sp=0x32c08054cf58 pc=0x487d28"]
    - [1799153253.6796, created by runtime.ensureSigM in goroutine 1]
    - [1799153253.6796, "\truntime/signal_unix.go:1074 +0xc5"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).purgeFile(0x32c0804b4a08)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).purgeFile-fm()]
    - [1799153253.6796, 'go.etcd.io/etcd/server/v3/etcdserver.monitorFileDescriptor(0x32c0804caf00, 0x32c080515960)']
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/metrics.go:218 +0x32a fp=0x32c0803b4f88 sp=0x32c0803b4d50 pc=0xd9f5ca"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).Start.func3()]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorClusterVersions(0x32c0804b4a08)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorClusterVersions-fm()]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorStorageVersion(0x32c0804b4a08)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorStorageVersion-fm()]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).linearizableReadLoop(0x32c0804b4a08)]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/v3_server.go:905 +0xa8 fp=0x32c0803aef98 sp=0x32c0803aed00 pc=0xdbfda8"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).linearizableReadLoop-fm()]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorDowngrade(0x32c0804b4a08)]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).monitorDowngrade-fm()]
    - [1799153253.6796, 'runtime.gopark(0x32c0803afe30?, 0x2?, 0x38?, 0xfd?, 0x32c0803afe2c?)']
    - [1799153253.6796, go.etcd.io/etcd/server/v3/embed.(*Etcd).servePeers.gowrap1()]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/embed.(*Etcd).servePeers in goroutine 1]
    - [1799153253.6796, go.etcd.io/etcd/client/pkg/v3/transport.(*rwTimeoutListener).Accept(0x32c0804efe40)]
    - [1799153253.6796, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/transport/timeout_listener.go:36 +0x22 fp=0x32c0803b0dc8 sp=0x32c0803b0d88 pc=0xa6f5c2"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/embed.(*Etcd).servePeers.func3()]
    - [1799153253.6796, internal/poll.(*FD).Accept(0x32c0804cb180)]
    - [1799153253.6796, net.(*netFD).accept(0x32c0804cb180)]
    - [1799153253.6796, "\tnet/fd_unix.go:150 +0x29 fp=0x32c080555258 sp=0x32c0805551a0 pc=0x5f5e29"]
    - [1799153253.6796, net.(*TCPListener).accept(0x32c080220540)]
    - [1799153253.6796, "\tnet/tcpsock_posix.go:159 +0x1b fp=0x32c0805552a8 sp=0x32c080555258 pc=0x60c97b"]
    - [1799153253.6796, net.(*TCPListener).Accept(0x32c080220540)]
    - [1799153253.6796, "\tnet/tcpsock.go:387 +0x30 fp=0x32c0805552d8 sp=0x32c0805552a8 pc=0x60bc10"]
    - [1799153253.6796, 'go.etcd.io/etcd/client/pkg/v3/transport.(*keepaliveListener).Accept(0x9?)']
    - [1799153253.6796, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/transport/keepalive_listener.go:53 +0x1f fp=0x32c080555350 sp=0x32c0805552d8 pc=0xa67b5f"]
    - [1799153253.6796, go.etcd.io/etcd/client/pkg/v3/transport.(*limitListener).Accept(0x32c080219e30)]
    - [1799153253.6796, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/transport/limit_listen.go:44 +0x3a fp=0x32c080555398 sp=0x32c080555350 pc=0xa67e5a"]
    - [1799153253.6796, github.com/soheilhy/cmux.(*cMux).Serve(0x32c0802facd0)]
    - [1799153253.6796, github.com/soheilhy/cmux.CMux.Serve-fm()]
    - [1799153253.6796, 'go.etcd.io/etcd/server/v3/embed.(*serveCtx).serve(0x32c08045eb40, 0x32c0804b4a08, 0x32c08067d990, {0x13556a0, 0x32c080578600}, 0x32c0804d12d0, 0x32c08048ae00, 0x0, {0x32c080294e00, 0x2, ...})']
    - [1799153253.6796, go.etcd.io/etcd/server/v3/embed.(*Etcd).serveClients.func1()]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906 +0x54 fp=0x32c080555fe0 sp=0x32c080555f90 pc=0xf1b314"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:904 +0x78"]
    - [1799153253.6796, 'runtime.gopark(0x32c080421f80?, 0x2?, 0xa0?, 0xae?, 0x32c080421f44?)']
    - [1799153253.6796, go.etcd.io/etcd/pkg/v3/schedule.(*fifo).run(0x32c080502850)]
    - [1799153253.6796, go.etcd.io/etcd/pkg/v3/schedule.NewFIFOScheduler.gowrap1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/pkg/v3@v3.6.17/schedule/schedule.go:101 +0x17 fp=0x32c080421fe0 sp=0x32c080421fc8 pc=0xd52c57"]
    - [1799153253.6796, created by go.etcd.io/etcd/pkg/v3/schedule.NewFIFOScheduler in goroutine 173]
    - [1799153253.6796, "\tgo.etcd.io/etcd/pkg/v3@v3.6.17/schedule/schedule.go:101 +0x16f"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*raftNode).start.func1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/raft.go:181 +0x15f fp=0x32c0803a7fe0 sp=0x32c0803a76e8 pc=0xda013f"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/etcdserver.(*raftNode).start in goroutine 173]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/raft.go:176 +0x6f"]
    - [1799153253.6796, go.etcd.io/etcd/client/pkg/v3/fileutil.purgeFile.func1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/fileutil/purge.go:102 +0x5ea fp=0x32c0803b3fe0 sp=0x32c0803b3b38 pc=0xa63e0a"]
    - [1799153253.6796, created by go.etcd.io/etcd/client/pkg/v3/fileutil.purgeFile in goroutine 176]
    - [1799153253.6796, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/fileutil/purge.go:55 +0x4b6"]
    - [1799153253.6796, 'runtime.gopark(0x7f6c0cc89108?, 0x7000000000070?, 0xda?, 0xa8?, 0x7f6c0cc89108?)']
    - [1799153253.6796, 'go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*streamHandler).ServeHTTP(0x32c08048a680, {0x1360680, 0x32c0803fbb30}, 0x32c08049a140)']
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/rafthttp/http.go:462 +0x1975 fp=0x32c080427a88 sp=0x32c080427440 pc=0xd0bbd5"]
    - [1799153253.6796, 'net/http.(*ServeMux).ServeHTTP(0x48a3b9?, {0x1360680, 0x32c0803fbb30}, 0x32c08049a140)']
    - [1799153253.6796, 'net/http.serverHandler.ServeHTTP({0x32c0803f6e80?}, {0x1360680?, 0x32c0803fbb30?}, 0x6?)']
    - [1799153253.6796, 'runtime.gopark(0x72?, 0xe2c542?, 0xe0?, 0xfa?, 0x32c0803efaa8?)']
    - [1799153253.6796, 'etcd.service: Main process exited, code=exited, status=2/INVALIDARGUMENT']
    - [1799153253.6796, 'etcd.service: Failed with result ''watchdog''.']
    - [1799153253.6796, 'runtime.gopark(0x48afe5?, 0x10?, 0xe0?, 0xcb?, 0x7f6c0cc89a00?)']
    - [1799153253.6796, 'runtime.gopark(0x32c080528200?, 0xb?, 0x0?, 0x0?, 0x0?)']
    - [1799153253.6796, 'runtime.gopark(0x87c9a6?, 0x32c08049a500?, 0x8?, 0xde?, 0x32c0802fb130?)']
    - [1799153253.6796, 'google.golang.org/grpc/internal/grpcsync.(*CallbackSerializer).run(0x32c080246810, {0x13658f0, 0x32c0802faf50})']
    - [1799153253.6796, google.golang.org/grpc/internal/grpcsync.NewCallbackSerializer.gowrap1()]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/grpcsync/callback_serializer.go:57 +0x1f fp=0x32c0803f3fe0 sp=0x32c0803f3fb8 pc=0x87d83f"]
    - [1799153253.6796, created by google.golang.org/grpc/internal/grpcsync.NewCallbackSerializer in goroutine 190]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/grpcsync/callback_serializer.go:57 +0x11a"]
    - [1799153253.6796, 'runtime.chanrecv1(0xc63805?, 0x32c0804d6b30?)']
    - [1799153253.6796, go.etcd.io/etcd/pkg/v3/osutil.HandleInterrupts.func1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/pkg/v3@v3.6.17/osutil/interrupt_unix.go:56 +0x48 fp=0x32c080269fe0 sp=0x32c080269ee8 pc=0xf22108"]
    - [1799153253.6796, created by go.etcd.io/etcd/pkg/v3/osutil.HandleInterrupts in goroutine 1]
    - [1799153253.6796, "\tgo.etcd.io/etcd/pkg/v3@v3.6.17/osutil/interrupt_unix.go:55 +0xcd"]
    - [1799153253.6796, 'runtime.gopark(0x32c08049adc0?, 0x32c08054bc68?, 0x40?, 0xfd?, 0xb?)']
    - [1799153253.6796, 'goroutine 215 gp=0x32c080373680 m=nil [chan receive]:']
    - [1799153253.6796, 'runtime.chanrecv(0x32c08021f490, 0x0, 0x1)']
    - [1799153253.6796, 'runtime.chanrecv1(0x32c080505bd0?, 0xe?)']
    - [1799153253.6796, "\truntime/chan.go:509 +0x12 fp=0x32c0803a1668 sp=0x32c0803a1640 pc=0x41c192"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/embed.(*serveCtx).registerGateway.func1()]
    - [1799153253.6796, 'goroutine 248 gp=0x32c080433c20 m=nil [sync.Cond.Wait]:']
    - [1799153253.6796, 'runtime.gopark(0x72?, 0xe2c542?, 0xe0?, 0xba?, 0x32c0803abaa8?)']
    - [1799153253.6796, runtime.goparkunlock(...)]
    - [1799153253.6796, "\truntime/proc.go:468"]
    - [1799153253.6796, 'sync.runtime_notifyListWait(0x32c08117f390, 0x2)']
    - [1799153253.6796, "\truntime/sema.go:617 +0x1b3 fp=0x32c0803abab0 sp=0x32c0803aba60 pc=0x48f273"]
    - [1799153253.6796, 'sync.(*Cond).Wait(0x32c08117f340?)']
    - [1799153253.6796, "\tsync/cond.go:71 +0x73 fp=0x32c0803abae8 sp=0x32c0803abab0 pc=0x49e833"]
    - [1799153253.6796, net/http.(*connReader).abortPendingRead(0x32c08117f340)]
    - [1799153253.6796, net/http.(*response).finishRequest(0x32c080520b40)]
    - [1799153253.6796, 'net/http.(*conn).serve(0x32c080366bd0, {0x13658b8, 0x32c0803d6cc0})']
    - [1799153253.6796, net/http.(*Server).Serve.gowrap3()]
    - [1799153253.6796, created by net/http.(*Server).Serve in goroutine 184]
    - [1799153253.6796, 'internal/poll.(*FD).RawRead(0x32c080648d00, 0x32c0802477f0)']
    - [1799153253.6796, 'net.(*rawConn).Read(0x32c08020ab60, 0x32c0803b9080?)']
    - [1799153253.6796, "\tnet/rawconn.go:44 +0x36 fp=0x32c080418c70 sp=0x32c080418c38 pc=0x607a96"]
    - [1799153253.6796, 'google.golang.org/grpc/internal/transport/readyreader.(*nonBlockingReader).ReadOnReady(0x32c0802fb860, 0x48afe5?, {0x135e6b0, 0x32c0803b9080})']
    - [1799153253.6796, 'google.golang.org/grpc/internal/transport/readyreader.(*bufReadyReader).Read(0x32c0804ce0e0, {0x32c0805244a4, 0x9, 0x32c08020ab01?})']
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/readyreader/ready_reader.go:221 +0x174 fp=0x32c080418d00 sp=0x32c080418cc8 pc=0x969474"]
    - [1799153253.6796, 'google.golang.org/grpc/internal/transport.(*http2Client).reader(0x32c0802f6488, 0x32c0804ce1c0)']
    - [1799153253.6796, google.golang.org/grpc/internal/transport.NewHTTP2Client.gowrap4()]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc.monitorLeader.func1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/api/v3rpc/interceptor.go:324 +0xb0 fp=0x32c0803a4fb0 sp=0x32c0803a4ea8 pc=0xed5690"]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).GoAttach.func1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:2556 +0x53 fp=0x32c0803a4fe0 sp=0x32c0803a4fb0 pc=0xdb76f3"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).GoAttach in goroutine 190]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:2554 +0xec"]
    - [1799153253.6796, 'net/http.(*onceCloseListener).Accept(0x1365678?)']
    - [1799153253.6796, 'net/http.(*Server).Serve(0x32c0803f4200, {0x1360800, 0x32c08118a940})']
    - [1799153253.6796, github.com/soheilhy/cmux.muxListener.Accept(...)]
    - [1799153253.6796, "\tgithub.com/soheilhy/cmux@v0.1.5/cmux.go:262"]
    - [1799153253.6796, 'github.com/soheilhy/cmux.(*muxListener).Accept(0x32c0804aaf58?)']
    - [1799153253.6796, 'google.golang.org/grpc.(*Server).Serve(0x32c0804aad88, {0x1360800, 0x32c08118a9a0})']
    - [1799153253.6796, go.etcd.io/etcd/server/v3/embed.(*serveCtx).serve.func4()]
    - [1799153253.6796, go.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1()]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:89 +0x62 fp=0x32c080429fe0 sp=0x32c080429f98 pc=0xf1b982"]
    - [1799153253.6796, created by go.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler in goroutine 189]
    - [1799153253.6796, "\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:87 +0x93"]
    - [1799153253.6796, google.golang.org/grpc/internal/transport.NewHTTP2Client.func6()]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_client.go:478 +0xd2 fp=0x32c0811b2fe0 sp=0x32c0811b2f68 pc=0x975e92"]
    - [1799153253.6796, created by google.golang.org/grpc/internal/transport.NewHTTP2Client in goroutine 214]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_client.go:476 +0x23db"]
    - [1799153253.6796, 'runtime.gopark(0x32c0803a2690?, 0x2?, 0x4a?, 0xca?, 0x32c0803a2664?)']
    - [1799153253.6796, 'google.golang.org/grpc/internal/transport.(*controlBuffer).get(0x32c08117f080, 0x1)']
    - [1799153253.6796, google.golang.org/grpc/internal/transport.(*loopyWriter).run(0x32c080446e60)]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/controlbuf.go:595 +0x78 fp=0x32c0803a2720 sp=0x32c0803a26c0 pc=0x96c4d8"]
    - [1799153253.6796, google.golang.org/grpc/internal/transport.NewServerTransport.func3()]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_server.go:350 +0xdc fp=0x32c0803a27e0 sp=0x32c0803a2720 pc=0x982efc"]
    - [1799153253.6796, 'runtime.selectgo(0x32c0803a3f50, 0x32c0803a3eb8, 0xe?, 0x0, 0x0?, 0x1)']
    - [1799153253.6796, google.golang.org/grpc/internal/transport.(*http2Server).keepalive(0x32c08052f6c0)]
    - [1799153253.6796, google.golang.org/grpc/internal/transport.NewServerTransport.gowrap1()]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_server.go:371 +0x17 fp=0x32c0802687e0 sp=0x32c0802687c8 pc=0x982df7"]
    - [1799153253.6796, created by google.golang.org/grpc/internal/transport.NewServerTransport in goroutine 241]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_server.go:371 +0x1929"]
    - [1799153253.6796, 'go.etcd.io/etcd/client/pkg/v3/transport.(*limitListenerConn).Read(0x32c0811984b0?, {0x32c081224000?, 0x8000?, 0x8000?})']
    - [1799153253.6796, 'bufio.(*Reader).Read(0x32c081177c20, {0x32c08036e4a4, 0x9, 0x32c080315701?})']
    - [1799153253.6796, 'io.ReadAtLeast({0x1356b20, 0x32c081177c20}, {0x32c08036e4a4, 0x9, 0x9}, 0x9)']
    - [1799153253.6796, "\tio/io.go:335 +0x8e fp=0x32c0811afc60 sp=0x32c0811afc18 pc=0x4c6a4e"]
    - [1799153253.6796, io.ReadFull(...)]
    - [1799153253.6796, "\tio/io.go:354"]
    - [1799153253.6796, 'golang.org/x/net/http2.readFrameHeader({0x32c08036e4a4, 0x9, 0x32c000000000?}, {0x1356b20?, 0x32c081177c20?})']
    - [1799153253.6796, golang.org/x/net/http2.(*Framer).ReadFrameHeader(0x32c08036e460)]
    - [1799153253.6796, "\tgolang.org/x/net@v0.62.0/http2/frame.go:513 +0x6b fp=0x32c0811afd38 sp=0x32c0811afcb0 pc=0x9423eb"]
    - [1799153253.6796, google.golang.org/grpc/internal/transport.(*framer).readFrame(0x32c0804cb780)]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http_util.go:493 +0x45 fp=0x32c0811afd78 sp=0x32c0811afd38 pc=0x98d785"]
    - [1799153253.6796, 'google.golang.org/grpc/internal/transport.(*http2Server).HandleStreams(0x32c08052f6c0, {0x13658b8, 0x32c081175770}, 0x32c0811757a0)']
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/internal/transport/http2_server.go:652 +0xff fp=0x32c0811afe98 sp=0x32c0811afd78 pc=0x985cbf"]
    - [1799153253.6796, 'google.golang.org/grpc.(*Server).serveStreams(0x32c0804aad88, {0x1365678?, 0x1e2c180?}, {0x1366070, 0x32c08052f6c0}, {0x13726f0?, 0x32c0804cec40?})']
    - [1799153253.6796, google.golang.org/grpc.(*Server).handleRawConn.func1()]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/server.go:1006 +0x56 fp=0x32c0811affe0 sp=0x32c0811aff70 pc=0xa213f6"]
    - [1799153253.6796, created by google.golang.org/grpc.(*Server).handleRawConn in goroutine 241]
    - [1799153253.6796, "\tgoogle.golang.org/grpc@v1.83.2/server.go:1005 +0x1cb"]
    - [1799153253.6796, 'runtime.gopark(0x32c08049ab40?, 0x32c0811d4c68?, 0x40?, 0xfc?, 0xb?)']
    - [1799153253.6796, 'net/http.(*persistConn).Read(0x32c08049ab40, {0x32c0811d6000?, 0x1355620?, 0x1dd20c0?})']
    - [1799153253.6796, bufio.(*Reader).fill(0x32c081191200)]
    - [1799153253.6796, 'bufio.(*Reader).Peek(0x32c081191200, 0x1)']
    - [1799153253.6796, "\tbufio/bufio.go:152 +0x53 fp=0x32c0811d4d80 sp=0x32c0811d4d68 pc=0x5396b3"]
    - [1799153253.6796, net/http.(*persistConn).readLoop(0x32c08049ab40)]
    - [1799153253.6796, 'goroutine 265 gp=0x32c0805714a0 m=nil [select]:']
    - [1799153253.6796, 'runtime.gopark(0x32c0811d5f48?, 0x2?, 0x40?, 0x7e?, 0x32c0811d5ef4?)']
    - [1799153253.6796, 'runtime.selectgo(0x32c0811d5f48, 0x32c0811d5ef0, 0x32c081197e40?, 0x0, 0x32c0811ec060?, 0x1)']
    - [1799153253.6796, "\truntime/select.go:351 +0xaa5 fp=0x32c0811d5eb8 sp=0x32c0811d5d88 pc=0x469dc5"]
    - [1799153253.6796, net/http.(*persistConn).writeLoop(0x32c08049ab40)]
    - [1799153253.6796, net/http.(*Transport).dialConn.gowrap3()]
    - [1799153253.6796, "\tnet/http/transport.go:1995 +0x17 fp=0x32c0811d5fe0 sp=0x32c0811d5fc8 pc=0x75fd57"]
    - [1799153253.6796, created by net/http.(*Transport).dialConn in goroutine 263]
    - [1799153253.6796, "\tnet/http/transport.go:1995 +0x16fe"]
    - [1799153253.6796, 'goroutine 288 gp=0x32c0812010e0 m=nil [IO wait]:']
    - [1799153253.6796, 'runtime.gopark(0x0?, 0x0?, 0x0?, 0x0?, 0xb?)']
    - [1799153253.6796, "\truntime/proc.go:462 +0xce fp=0x32c0811cecc0 sp=0x32c0811ceca0 pc=0x48d8ce"]
    - [1799153253.6796, 'runtime.netpollblock(0x4accd8?, 0x41a586?, 0x0?)']
    - [1799153253.6796, 'internal/poll.runtime_pollWait(0x7f6945e6d000, 0x72)']
    - [1799153253.6796, "\truntime/netpoll.go:351 +0x85 fp=0x32c0811ced18 sp=0x32c0811cecf8 pc=0x48caa5"]
    - [1799153253.6796, 'internal/poll.(*pollDesc).wait(0x32c080649300?, 0x32c081197de1?, 0x0)']
    - [1799153253.6796, "\tinternal/poll/fd_poll_runtime.go:84 +0x27 fp=0x32c0811ced40 sp=0x32c0811ced18 pc=0x4cfce7"]
    - [1799153253.6796, internal/poll.(*pollDesc).waitRead(...)]
    - [1799153253.6796, "\tinternal/poll/fd_poll_runtime.go:89"]
    - [1799153253.6796, 'internal/poll.(*FD).Read(0x32c080649300, {0x32c081197de1, 0x1, 0x1})']
    - [1799153253.6796, "\tinternal/poll/fd_unix.go:165 +0x2ae fp=0x32c0811cedd8 sp=0x32c0811ced40 pc=0x4d0f0e"]
    - [1799153253.6796, 'net.(*netFD).Read(0x32c080649300, {0x32c081197de1?, 0x0?, 0x1e07820?})']
    - [1799153253.6796, "\tnet/fd_posix.go:68 +0x25 fp=0x32c0811cee20 sp=0x32c0811cedd8 pc=0x5f40e5"]
    - [1799153253.6796, 'net.(*conn).Read(0x32c08020ac28, {0x32c081197de1?, 0x1e07820?, 0x1e07820?})']
    - [1799153253.6796, "\tnet/net.go:196 +0x45 fp=0x32c0811cee68 sp=0x32c0811cee20 pc=0x6036e5"]
    - [1799153253.6796, 'go.etcd.io/etcd/client/pkg/v3/transport.timeoutConn.Read({{0x13729b0?, 0x32c08020ac30?}, 0x0?, 0x0?}, {0x32c081197de1?, 0x1?, 0x1?})']
    - [1799153253.6796, "\tgo.etcd.io/etcd/client/pkg/v3@v3.6.17/transport/timeout_conn.go:43 +0x9c fp=0x32c0811ceeb0 sp=0x32c0811cee68 pc=0xa6f41c"]
    - [1799153253.6796, 'go.etcd.io/etcd/client/pkg/v3/transport.(*timeoutConn).Read(0x0?, {0x32c081197de1?, 0x0?, 0x0?})']
    - [1799153253.6796, "\t<autogenerated>:1 +0x45 fp=0x32c0811ceef8 sp=0x32c0811ceeb0 pc=0xa72765"]
    - [1799153253.6796, 'github.com/soheilhy/cmux.(*bufferedReader).Read(0x32c0804cefd0, {0x32c081197de1, 0x0?, 0x1})']
    - [1799153253.6796, "\tgithub.com/soheilhy/cmux@v0.1.5/buffer.go:53 +0x13c fp=0x32c0811cef50 sp=0x32c0811ceef8 pc=0xe2a47c"]
    - [1799153253.6796, 'github.com/soheilhy/cmux.(*MuxConn).Read(0x0?, {0x32c081197de1?, 0x0?, 0x0?})']
    - [1799153253.6796, "\tgithub.com/soheilhy/cmux@v0.1.5/cmux.go:297 +0x1e fp=0x32c0811cef80 sp=0x32c0811cef50 pc=0xe2b9de"]
    - [1799153253.6796, net/http.(*connReader).backgroundRead(0x32c081197dc0)]
    - [1799153253.6796, net/http.(*connReader).startBackgroundRead.gowrap2()]
    - [1799153253.6796, "\tnet/http/server.go:698 +0x17 fp=0x32c0811cefe0 sp=0x32c0811cefc8 pc=0x73ecd7"]
    - [1799153253.6796, 'runtime.goexit({})']
    - [1799153253.6796, "\truntime/asm_amd64.s:1771 +0x1 fp=0x32c0811cefe8 sp=0x32c0811cefe0 pc=0x4954e1"]
    - [1799153253.6796, created by net/http.(*connReader).startBackgroundRead in goroutine 262]
    - [1799153253.6796, "\tnet/http/server.go:698 +0xb6"]
    - [1799153253.6796, rax    0xca]
    - [1799153253.6796, rbx    0x0]
    - [1799153253.6796, rcx    0x497043]
    - [1799153253.6796, rdx    0x0]
    - [1799153253.6796, rdi    0x1e0aff8]
    - [1799153253.6796, rsi    0x80]
    - [1799153253.6796, rbp    0x7ffccd95e2b8]
    - [1799153253.6796, rsp    0x7ffccd95e270]
    - [1799153253.6796, r9     0x0]
    - [1799153253.6796, r15    0x1]
    - [1799153253.6796, rip    0x497041]
    - [1799153253.6796, rflags 0x286]
    - [1799153253.6796, cs     0x33]
    - [1799153253.6796, fs     0x0]
    - [1799153253.6796, gs     0x0]
    - [1799153253.6796, 'etcd.service: Scheduled restart job, restart counter is at 1.']
    - [1799153253.6796, Stopped etcd.service - etcd.]
    - [1799153253.6796, Starting etcd.service - etcd...]
    - [1799153250.1142, '{"level":"warn","ts":"2027-01-05T12:47:30.114173Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153250.1561, '{"level":"warn","ts":"2027-01-05T12:47:30.156130Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799153250.1789, Started etcd.service - etcd.]
    startup_error: ''
    slow_clients: []
