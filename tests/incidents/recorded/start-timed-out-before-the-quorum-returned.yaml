about: n3 has waited for its quorum until its start timed out, and the others are back.
expected:
  first: warning unit-stops-etcd likely
  members:
  - n3
  fix: start-node 84f6e37d896118ce

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 14078610673790231224, revision: 49, raft_term: 4, version: 3.6.17, db_size: 40960, leader: 2726586781071549536, raft_index: 176, raft_applied_index: 176, db_size_in_use: 40960, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0134, read_at: 17673.4825, answered_at: 17673.4825, mean_rtt: 0.0256, rtt_step: 0.05, answering_since: 17671.3746}
      member: &id001 !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}
      node: &id004 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 9736; etcd.service active (running) since Tue 2027-01-05 12:52:17 UTC
        pid: 9736
        member_name: n1
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[11987918848, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.2:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 2726586781071549536, revision: 49, raft_term: 4, version: 3.6.17, db_size: 40960, leader: 2726586781071549536, raft_index: 176, raft_applied_index: 176, db_size_in_use: 36864, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0128, read_at: 17673.4832, answered_at: 17673.4832, mean_rtt: 0.0228, rtt_step: 0.05, answering_since: 17671.4045}
      member: &id002 !cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}
      node: &id005 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: pid 9764; etcd.service active (running) since Tue 2027-01-05 12:52:17 UTC
        pid: 9764
        member_name: n2
        peer_urls: ['http://192.0.2.2:2380']
        client_urls: ['http://192.0.2.2:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[11987918848, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.3:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id034 'connection refused: nothing listens on 192.0.2.3:2379 of n3', read_at: 17673.4712, has_failed: true}
      member: &id003 !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service failed (failed) since Tue 2027-01-05 12:52:08 UTC; timeout, exit status 15; restarted 2 times by systemd; the unit is disabled: it does not start at boot: prober detected unhealthy status: dial tcp 192.0.2.1:2380: connect: connection refused'
        member_name: n3
        peer_urls: ['http://192.0.2.3:2380']
        client_urls: ['http://192.0.2.3:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[11987918848, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
        respawns: 2
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 17673.5962
    wall_time: 1799153541.228
    seq: 15
    history: [[17671.3746, 49]]
    measures:
      http://192.0.2.1:2379: !measures.Measures
        at: 17673.4921
        member: c36145d0ee4a22b8
        started: 1799153535.12
        uptime: 5.8368
        seconds: 2.093
        fsync: 0.001
        slow_fsyncs: [0, 2]
        round_trips: {25d6c83b370ba460: 0.0001, 84f6e37d896118ce: 0.0}
        slow_round_trips: {84f6e37d896118ce: 0, 25d6c83b370ba460: 0}
        active_peers: !set [25d6c83b370ba460]
        proposals: 0.9556
        calls: 5.0
        size: 40960.0
        in_use: 40960.0
        quota: 2147483648.0
        memory: 53809152.0
        own_memory: 23763208.0
        files: 28.0
        max_files: 20000.0
        received: 3.8223
        watchers: 0.0
        slow_watchers: 0.0
        keys: 22.0
        compact_revision: -1.0
        clock: [-0.1671, 0.8667]
        traffic:
        - !traffic.Traffic {seconds: 2.093, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: &id007 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 2}, received: 8.0, sent: 282.0, cpu: 0.08}
        - !traffic.Traffic
          seconds: 5.8368
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 2, spent: 0.0001, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}
          held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 28}
          received: 19.0
          sent: 598.0
          cpu: 0.24
      http://192.0.2.2:2379: !measures.Measures
        at: 17673.4856
        member: 25d6c83b370ba460
        started: 1799153535.18
        uptime: 5.7762
        seconds: 2.0452
        fsync: 0.001
        slow_fsyncs: [0, 2]
        round_trips: {84f6e37d896118ce: 0.0, c36145d0ee4a22b8: 0.0004}
        slow_round_trips: {84f6e37d896118ce: 0, c36145d0ee4a22b8: 0}
        active_peers: !set [c36145d0ee4a22b8]
        lost_messages: {84f6e37d896118ce: 10.7567}
        proposals: 0.9779
        calls: 7.0
        size: 40960.0
        in_use: 36864.0
        quota: 2147483648.0
        memory: 55050240.0
        own_memory: 25934088.0
        files: 28.0
        max_files: 20000.0
        received: 3.9115
        watchers: 0.0
        slow_watchers: 0.0
        keys: 22.0
        compact_revision: -1.0
        clock: [-0.1613, 0.8675]
        traffic:
        - !traffic.Traffic {seconds: 2.0452, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: *id007, received: 8.0, sent: 701.0, cpu: 0.08}
        - !traffic.Traffic
          seconds: 5.7762
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 2, spent: 0.0001, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}
          held: *id008
          received: 19.0
          sent: 802.0
          cpu: 0.24
    facts: !facts.ClusterFacts
      settings: {n1: !member.MemberSettings {values: {}, is_verified: true}, n2: !member.MemberSettings {values: {}, is_verified: true}, n3: !member.MemberSettings {values: {}, is_verified: true}}
      valid_since: 1799153538.488
      storage: &id011 {n1: &id009 !mounts.NodeStorage {has_data: true}, n2: *id009, n3: *id009}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id010 'n1=http://192.0.2.1:2380,n2=http://192.0.2.2:2380,n3=http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: /etc/etcd/etcd.conf}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
    valid_since: 1799153538.488
    storage: *id011
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id017
        http://192.0.2.1:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id012 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.1]}
        http://192.0.2.2:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.2]}
        http://192.0.2.1:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.1], cluster_id: 5826cbb158a20288, members: &id013 [!cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}, !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}, !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}]}
        http://192.0.2.2:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.2], cluster_id: 5826cbb158a20288, members: *id013}
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::fcfb:5aff:fe96:ae6d']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153396.4721}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153396.4809}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799153396.4932}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153396.4932}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799153396.4932}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153397.6404}
        /var/lib/etcd: &id014 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153535.8004}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153535.9284}
        /var/lib/etcd/member/snap: *id014
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153537.6404}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153535.8313}
        &id019 /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: &id020 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799153542.8404}
      surroundings: !surroundings.Surroundings
        defined_in: &id021 {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /etc/systemd/system/etcd.service}
        limits: &id022 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 28, where: LimitNOFILE in /etc/systemd/system/etcd.service}, &id028 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, &id029 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id023 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 56221696
        file_systems: &id024 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 11987918848, size: 12636766208, free_inodes: 3083649, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 11987918848, size: 12636766208, free_inodes: 3083649, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1799153535.12
      booted: 1799135867
      clock: [-1.5163, 0.215]
      starts:
      - !evidence.Start
        settings: &id015 {etcd-version: 3.6.17, name: n1, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.1:2380', listen-peer-urls: 'http://192.0.2.1:2380', advertise-client-urls: 'http://192.0.2.1:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.1:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153398.4452
        had_data: false
        member_id: c36145d0ee4a22b8
        cluster_id: 5826cbb158a20288
        began_at: 1799153398.1055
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
        given: &id016 {advertise-client-urls: 'http://192.0.2.1:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.1:2380', initial-cluster: *id010, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.1:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.1:2380', name: n1}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id015
        ready_at: 1799153537.5912
        member_id: c36145d0ee4a22b8
        cluster_id: 5826cbb158a20288
        began_at: 1799153535.8037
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
        given: *id016
        logs_flags: true
        revision: 47
        highest_revision: 47
        earlier_revision: 1
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"14078610673790231224", "revision":"49", "raft_term":"4"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.3:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=84f6e37d896118ce rtt=0s)', error: 'dial tcp 192.0.2.3:2380: connect: connection refused', example: &id038 '{"level":"warn","ts":"2027-01-05T12:52:20.956255Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}', times: 77, first: 1799153400.0, last: 1799153541.0}]
    n2: !evidence.NodeEvidence
      probes: *id017
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::cc1f:84ff:feea:a03c']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2380}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153396.5404}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153396.5514}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799153396.5609}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153396.5609}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799153396.5609}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153397.8124}
        /var/lib/etcd: &id018 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153535.8524}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153535.9764}
        /var/lib/etcd/member/snap: *id018
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153537.6964}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153535.8842}
        *id019 : *id020
      surroundings: !surroundings.Surroundings
        defined_in: *id021
        limits: *id022
        unlimited: *id023
        resident: 56909824
        file_systems: *id024
        mtu: {lo: 65536, eth0: 1500}
      started: 1799153535.18
      booted: 1799135867
      clock: [-1.3589, 0.2941]
      starts:
      - !evidence.Start
        settings: &id025 {etcd-version: 3.6.17, name: n2, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.2:2380', listen-peer-urls: 'http://192.0.2.2:2380', advertise-client-urls: 'http://192.0.2.2:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.2:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153398.443
        had_data: false
        member_id: 25d6c83b370ba460
        cluster_id: 5826cbb158a20288
        began_at: 1799153398.0907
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
        given: &id026 {advertise-client-urls: 'http://192.0.2.2:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.2:2380', initial-cluster: *id010, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.2:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.2:2380', name: n2}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id025
        ready_at: 1799153537.5901
        member_id: 25d6c83b370ba460
        cluster_id: 5826cbb158a20288
        began_at: 1799153535.8659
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
        revision: 47
        highest_revision: 47
        earlier_revision: 1
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"2726586781071549536", "revision":"49", "raft_term":"4"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'failed to get version: Get "http://192.0.2.3:2380/version": dial tcp 192.0.2.3:2380: connect: connection refused (remote-member-id=84f6e37d896118ce)', error: 'Get "http://192.0.2.3:2380/version": dial tcp 192.0.2.3:2380: connect: connection refused', example: &id037 '{"level":"warn","ts":"2027-01-05T12:52:21.592408Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}', times: 127, first: 1799153400.0, last: 1799153542.0}]
    n3: !evidence.NodeEvidence
      probes: *id017
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::fc07:5ff:fe7b:33aa']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /usr/local/lib/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/site.conf]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153396.6067}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153396.6159}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799153396.6302}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1799153405.1564}
        /usr/local/lib/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799153495.9524}
        /usr/local/lib/systemd/system: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153495.9524}
        /etc/systemd/system/etcd.service.d/site.conf: !evidence.FileStatus {is_directory: false, size: 52, mode: 420, owner: root, group: root, changed: 1799153526.9235}
        /etc/systemd/system/etcd.service.d: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153526.9235}
        /var/lib/etcd: &id027 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153522.4844}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153522.5364}
        /var/lib/etcd/member/snap: *id027
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153522.5404}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153522.4884}
        *id019 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799153522.5324}
      surroundings: !surroundings.Surroundings
        defined_in: {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /usr/local/lib/systemd/system/etcd.service}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /usr/local/lib/systemd/system/etcd.service}, *id028, !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28903, where: systemd's default for TasksMax}, *id029]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: *id024
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: '"start operation timed out. Terminating."', values: {Type: notify, TimeoutStartSec: 6s}, kind: start not noticed, files: [[Type, /usr/local/lib/systemd/system/etcd.service], [TimeoutStartSec, /etc/systemd/system/etcd.service.d/site.conf]], sources: [/usr/local/lib/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/site.conf, /etc/systemd/system/etcd.service.d], times: 3, began_at: 1799153522.4548, ended_at: 1799153528.672}
      dependency_started: 1799153396.9404
      booted: 1799135867
      clock: [-0.8435, 0.5712]
      starts:
      - !evidence.Start
        settings: &id030 {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.3:2380', listen-peer-urls: 'http://192.0.2.3:2380', advertise-client-urls: 'http://192.0.2.3:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.3:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153398.4426
        had_data: false
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153398.1186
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
        given: &id031 {advertise-client-urls: 'http://192.0.2.3:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.3:2380', initial-cluster: *id010, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.3:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.3:2380', name: n3}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        ready_at: 1799153411.391
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153411.2799
        version: 3.6.17
        logged: &id032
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
        given: *id031
        logs_flags: true
        revision: 24
        highest_revision: 24
        earlier_revision: 1
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        ready_at: 1799153437.8357
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153437.5468
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 29
        highest_revision: 29
        earlier_revision: 24
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        ready_at: 1799153463.7391
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153463.691
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 29
        highest_revision: 29
        earlier_revision: 29
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        ready_at: 1799153468.6368
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153468.5632
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 34
        highest_revision: 34
        earlier_revision: 29
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        ready_at: 1799153477.2595
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153477.1975
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 35
        highest_revision: 35
        earlier_revision: 34
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        ready_at: 1799153479.6376
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153479.5625
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 36
        highest_revision: 36
        earlier_revision: 35
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        ready_at: 1799153484.7835
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153484.6933
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 36
        highest_revision: 36
        earlier_revision: 36
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        ready_at: 1799153494.714
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153494.6154
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 41
        highest_revision: 41
        earlier_revision: 36
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        ready_at: 1799153503.0627
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153503.0047
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 42
        highest_revision: 42
        earlier_revision: 41
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153508.2262
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 47
        highest_revision: 47
        earlier_revision: 42
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153515.4324
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 47
        highest_revision: 47
        earlier_revision: 47
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id030
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153522.4894
        version: 3.6.17
        logged: *id032
        given: *id031
        logs_flags: true
        revision: 47
        highest_revision: 47
        earlier_revision: 47
        program: /usr/local/bin/etcd
      log:
      - &id039 '{"level":"warn","ts":"2027-01-05T12:52:02.489538Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id040 '{"level":"warn","ts":"2027-01-05T12:52:02.545081Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id041 '{"level":"warn","ts":"2027-01-05T12:52:07.556962Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c36145d0ee4a22b8","rtt":"0s","error":"dial tcp 192.0.2.1:2380: connect: connection refused"}'
      - &id033 '{"level":"warn","ts":"2027-01-05T12:52:07.556974Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c36145d0ee4a22b8","rtt":"0s","error":"dial tcp 192.0.2.1:2380: connect: connection refused"}'
      - 'etcd.service: start operation timed out. Terminating.'
      - 'etcd.service: Failed with result ''timeout''.'
      - Failed to start etcd.service - etcd.
      last_logged: 1799153528.0438
      log_command: journalctl -n 100 -u etcd.service
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.1:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=c36145d0ee4a22b8 rtt=0s)', error: 'dial tcp 192.0.2.1:2380: connect: connection refused', example: *id033, times: 20, first: 1799153507.0, last: 1799153528.0}
      - !evidence.LogGroup {key: 'other: etcd.service: start operation timed out. Terminating.: ', topic: !evidence.LogTopic OTHER, text: 'etcd.service: start operation timed out. Terminating.', error: '', example: 'etcd.service: start operation timed out. Terminating.', times: 3, first: 1799153515.0, last: 1799153529.0}
      - !evidence.LogGroup {key: 'other: etcd.service: Stopping timed out. Terminating.: ', topic: !evidence.LogTopic OTHER, text: 'etcd.service: Stopping timed out. Terminating.', error: '', example: 'etcd.service: Stopping timed out. Terminating.', times: 1, first: 1799153472.0, last: 1799153472.0}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: true, took: 0.0791}, !health.EndpointHealth {endpoint: 'http://192.0.2.2:2379', name: n2, health: true, took: 0.033}, !health.EndpointHealth {endpoint: 'http://192.0.2.3:2379', name: n3, health: false, took: 0.0116, error: *id034}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n3: the unit is disabled: it does not start at boot', code: !codes.Code HOST_MISMATCH, members: [n3], is_observed: true}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id036 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[&id035 !health.Remedy {action: start-node, row: 84f6e37d896118ce}, *id035], [*id036, *id036]]
refused_commands: []
logs:
  25d6c83b370ba460: !logs.Log
    recent:
    - [1799153479.6075, '{"level":"warn","ts":"2027-01-05T12:51:19.607500Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153479.7143, '{"level":"warn","ts":"2027-01-05T12:51:19.714272Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (dial tcp 192.0.2.3:2380: connect: connection refused)"}']
    - [1799153495.9395, '{"level":"warn","ts":"2027-01-05T12:51:35.939510Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (peer 84f6e37d896118ce failed to find local node 25d6c83b370ba460)"}']
    - [1799153499.8056, '{"level":"warn","ts":"2027-01-05T12:51:39.805569Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153503.1556, '{"level":"warn","ts":"2027-01-05T12:51:43.155648Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"358.957µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153503.1558, '{"level":"warn","ts":"2027-01-05T12:51:43.155810Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"430.445µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153506.8891, '{"level":"warn","ts":"2027-01-05T12:51:46.889101Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"c36145d0ee4a22b8","error":"EOF"}']
    - [1799153506.8894, '{"level":"warn","ts":"2027-01-05T12:51:46.889418Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"c36145d0ee4a22b8","error":"EOF"}']
    - [1799153506.8945, '{"level":"warn","ts":"2027-01-05T12:51:46.894458Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c36145d0ee4a22b8","error":"failed to dial c36145d0ee4a22b8 on stream Message (peer c36145d0ee4a22b8 failed to find local node 25d6c83b370ba460)"}']
    - [1799153507.2351, '{"level":"warn","ts":"2027-01-05T12:51:47.235056Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"c36145d0ee4a22b8"}']
    - [1799153507.2351, Stopping etcd.service - etcd...]
    - [1799153507.9189, '{"level":"error","ts":"2027-01-05T12:51:47.918853Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1799153507.9189, '{"level":"error","ts":"2027-01-05T12:51:47.918879Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1799153507.9191, '{"level":"warn","ts":"2027-01-05T12:51:47.919058Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 127.0.0.1:2379: use of closed network connection"}']
    - [1799153507.9191, '{"level":"warn","ts":"2027-01-05T12:51:47.919119Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 127.0.0.1:2379: use of closed network connection"}']
    - [1799153508.0206, '{"level":"warn","ts":"2027-01-05T12:51:48.020590Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153508.021, '{"level":"warn","ts":"2027-01-05T12:51:48.021042Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153508.0211, '{"level":"warn","ts":"2027-01-05T12:51:48.021139Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"context canceled"}']
    - [1799153508.0212, '{"level":"warn","ts":"2027-01-05T12:51:48.021167Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to read 84f6e37d896118ce on stream MsgApp v2 (context canceled)"}']
    - [1799153508.0212, '{"level":"warn","ts":"2027-01-05T12:51:48.021213Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"context canceled"}']
    - [1799153508.0227, '{"level":"warn","ts":"2027-01-05T12:51:48.022657Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"25d6c83b370ba460","remote-peer-id-stream-handler":"25d6c83b370ba460","remote-peer-id-from":"84f6e37d896118ce","cluster-id":"5826cbb158a20288"}']
    - [1799153508.0313, '{"level":"error","ts":"2027-01-05T12:51:48.031259Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.2:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1799153508.0314, 'etcd.service: Deactivated successfully.']
    - [1799153508.0314, Stopped etcd.service - etcd.]
    - [1799153508.0314, Starting etcd.service - etcd...]
    - [1799153535.859, '{"level":"warn","ts":"2027-01-05T12:52:15.859031Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153535.9831, '{"level":"warn","ts":"2027-01-05T12:52:15.983053Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799153537.5898, Started etcd.service - etcd.]
    - [1799153541.0007, '{"level":"warn","ts":"2027-01-05T12:52:21.000697Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153541.0011, '{"level":"warn","ts":"2027-01-05T12:52:21.001059Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153541.5923, '{"level":"warn","ts":"2027-01-05T12:52:21.592346Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://192.0.2.3:2380/version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153541.5924, *id037]
    startup_error: ''
    slow_clients: []
  c36145d0ee4a22b8: !logs.Log
    recent:
    - [1799153479.7148, '{"level":"warn","ts":"2027-01-05T12:51:19.714808Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (dial tcp 192.0.2.3:2380: connect: connection refused)"}']
    - [1799153484.7641, '{"level":"warn","ts":"2027-01-05T12:51:24.764056Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153484.7676, '{"level":"warn","ts":"2027-01-05T12:51:24.767619Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153488.1311, '{"level":"warn","ts":"2027-01-05T12:51:28.131052Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}']
    - [1799153495.9363, '{"level":"warn","ts":"2027-01-05T12:51:35.936303Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799153495.9398, '{"level":"warn","ts":"2027-01-05T12:51:35.939805Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}']
    - [1799153495.9399, '{"level":"warn","ts":"2027-01-05T12:51:35.939908Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799153501.5341, '{"level":"warn","ts":"2027-01-05T12:51:41.534121Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153501.5357, '{"level":"warn","ts":"2027-01-05T12:51:41.535732Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153503.217, '{"level":"warn","ts":"2027-01-05T12:51:43.216976Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"550.06µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153503.218, '{"level":"warn","ts":"2027-01-05T12:51:43.218029Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"658.123µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153506.887, Stopping etcd.service - etcd...]
    - [1799153506.8879, '{"level":"error","ts":"2027-01-05T12:51:46.887947Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1799153506.888, '{"level":"error","ts":"2027-01-05T12:51:46.887965Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1799153506.8882, '{"level":"warn","ts":"2027-01-05T12:51:46.888202Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.1:2379: use of closed network connection"}']
    - [1799153506.8882, '{"level":"warn","ts":"2027-01-05T12:51:46.888203Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 127.0.0.1:2379: use of closed network connection"}']
    - [1799153506.8907, '{"level":"warn","ts":"2027-01-05T12:51:46.890737Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153506.8937, '{"level":"warn","ts":"2027-01-05T12:51:46.893691Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"84f6e37d896118ce"}']
    - [1799153506.8938, '{"level":"warn","ts":"2027-01-05T12:51:46.893775Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"context canceled"}']
    - [1799153506.8938, '{"level":"warn","ts":"2027-01-05T12:51:46.893787Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to read 84f6e37d896118ce on stream MsgApp v2 (context canceled)"}']
    - [1799153506.8938, '{"level":"warn","ts":"2027-01-05T12:51:46.893825Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"context canceled"}']
    - [1799153506.8948, '{"level":"warn","ts":"2027-01-05T12:51:46.894772Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"c36145d0ee4a22b8","remote-peer-id-stream-handler":"c36145d0ee4a22b8","remote-peer-id-from":"84f6e37d896118ce","cluster-id":"5826cbb158a20288"}']
    - [1799153506.9043, '{"level":"error","ts":"2027-01-05T12:51:46.904302Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.1:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1799153507.9054, 'etcd.service: Deactivated successfully.']
    - [1799153507.9054, Stopped etcd.service - etcd.]
    - [1799153507.9054, Starting etcd.service - etcd...]
    - [1799153535.8042, '{"level":"warn","ts":"2027-01-05T12:52:15.804204Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153535.9431, '{"level":"warn","ts":"2027-01-05T12:52:15.943054Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799153537.5957, Started etcd.service - etcd.]
    - [1799153540.9561, '{"level":"warn","ts":"2027-01-05T12:52:20.956095Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799153540.9563, *id038]
    startup_error: ''
    slow_clients: []
  84f6e37d896118ce: !logs.Log
    recent:
    - [1799153400.0968, etcd.service - etcd was skipped because of an unmet condition check (ConditionPathExists=/etc/etcd/enabled).]
    - [1799153415.8005, 'etcd.service: Starting requested but asserts failed.']
    - [1799153415.8005, Assertion failed for etcd.service - etcd.]
    - [1799153415.8005, 'etcd.service: Skipped due to ''exec-condition''.']
    - [1799153415.8005, Condition check resulted in etcd.service - etcd being skipped.]
    - [1799153415.8005, 'etcd.service: Failed to load environment files: No such file or directory']
    - [1799153415.8005, 'etcd.service: Failed to run ''start'' task: No such file or directory']
    - [1799153415.8005, 'etcd.service: Failed with result ''resources''.']
    - [1799153415.8005, 'etcd.service: Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.']
    - [1799153437.8506, 'etcd.service: Control process exited, code=exited, status=1/FAILURE']
    - [1799153437.8978, 'etcd.service: start-pre operation timed out. Terminating.']
    - [1799153437.8978, 'etcd.service: Main process exited, code=killed, status=31/SYS']
    - [1799153437.8978, 'etcd.service: Failed with result ''signal''.']
    - [1799153468.6519, 'etcd.service: Stopping timed out. Terminating.']
    - [1799153468.6519, 'etcd.service: Control process exited, code=killed, status=15/TERM']
    - [1799153479.6604, 'etcd.service: Start request repeated too quickly.']
    - [1799153479.6604, 'etcd.service: Failed with result ''start-limit-hit''.']
    - [1799153489.1399, 'etcd.service: Changing to the requested working directory failed: No such file or directory']
    - [1799153489.1399, 'etcd.service: Failed at step CHDIR spawning /usr/local/bin/etcd: No such file or directory']
    - [1799153489.1399, 'etcd.service: Main process exited, code=exited, status=200/CHDIR']
    - [1799153489.1399, 'etcd.service: Failed with result ''exit-code''.']
    - [1799153495.938, '{"level":"warn","ts":"2027-01-05T12:51:35.937955Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"84f6e37d896118ce","remote-peer-id":"c36145d0ee4a22b8","error":"context canceled"}']
    - [1799153495.938, '{"level":"warn","ts":"2027-01-05T12:51:35.937974Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c36145d0ee4a22b8","error":"failed to read c36145d0ee4a22b8 on stream MsgApp v2 (context canceled)"}']
    - [1799153495.9384, '{"level":"warn","ts":"2027-01-05T12:51:35.938376Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"84f6e37d896118ce","remote-peer-id":"c36145d0ee4a22b8","error":"context canceled"}']
    - [1799153495.9406, '{"level":"warn","ts":"2027-01-05T12:51:35.940615Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"84f6e37d896118ce","remote-peer-id-stream-handler":"84f6e37d896118ce","remote-peer-id-from":"c36145d0ee4a22b8","cluster-id":"5826cbb158a20288"}']
    - [1799153503.0612, Started etcd.service - etcd.]
    - [1799153507.9205, '{"level":"warn","ts":"2027-01-05T12:51:47.920539Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://192.0.2.1:2380/version","remote-member-id":"c36145d0ee4a22b8","error":"Get \"http://192.0.2.1:2380/version\": dial tcp 192.0.2.1:2380: connect: connection refused"}']
    - [1799153507.9206, '{"level":"warn","ts":"2027-01-05T12:51:47.920583Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"c36145d0ee4a22b8","error":"Get \"http://192.0.2.1:2380/version\": dial tcp 192.0.2.1:2380: connect: connection refused"}']
    - [1799153508.0217, '{"level":"warn","ts":"2027-01-05T12:51:48.021668Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"84f6e37d896118ce","remote-peer-id":"25d6c83b370ba460","error":"EOF"}']
    - [1799153508.0218, '{"level":"warn","ts":"2027-01-05T12:51:48.021756Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"84f6e37d896118ce","remote-peer-id":"25d6c83b370ba460","error":"EOF"}']
    - [1799153508.0228, '{"level":"warn","ts":"2027-01-05T12:51:48.022771Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"25d6c83b370ba460","error":"failed to dial 25d6c83b370ba460 on stream MsgApp v2 (peer 25d6c83b370ba460 failed to find local node 84f6e37d896118ce)"}']
    - [1799153508.0452, '{"level":"error","ts":"2027-01-05T12:51:48.045244Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1799153508.0453, '{"level":"error","ts":"2027-01-05T12:51:48.045253Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1799153508.0453, Stopping etcd.service - etcd...]
    - [1799153508.0457, '{"level":"warn","ts":"2027-01-05T12:51:48.045691Z","caller":"etcdserver/server.go:1336","msg":"leadership transfer failed","local-member-id":"84f6e37d896118ce","error":"etcdserver: unhealthy cluster"}']
    - [1799153508.0459, '{"level":"warn","ts":"2027-01-05T12:51:48.045917Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}']
    - [1799153508.0459, '{"level":"warn","ts":"2027-01-05T12:51:48.045923Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}']
    - [1799153508.0461, '{"level":"warn","ts":"2027-01-05T12:51:48.046063Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"c36145d0ee4a22b8"}']
    - [1799153508.0461, '{"level":"warn","ts":"2027-01-05T12:51:48.046080Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"c36145d0ee4a22b8"}']
    - [1799153508.0552, '{"level":"error","ts":"2027-01-05T12:51:48.055217Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.3:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1799153508.0554, 'etcd.service: Deactivated successfully.']
    - [1799153520.6295, 'etcd.service: Scheduled restart job, restart counter is at 2.']
    - [1799153520.6295, Stopped etcd.service - etcd.]
    - [1799153520.6295, Starting etcd.service - etcd...]
    - [1799153522.4895, *id039]
    - [1799153522.5451, *id040]
    - [1799153527.557, *id041]
    - [1799153527.557, *id033]
    - [1799153528.0438, 'etcd.service: start operation timed out. Terminating.']
    - [1799153528.0438, 'etcd.service: Failed with result ''timeout''.']
    - [1799153528.0438, Failed to start etcd.service - etcd.]
    startup_error: ''
    slow_clients: []
