about: The unit of n3 has ConditionPathExists for a missing file.
expected:
  first: critical unit-fails confirmed
  members:
  - n3
  manual: on n3, meet that condition, which may protect the data; correct /etc/systemd/system/etcd.service.d/site.conf only if it is outdated, and run `systemctl daemon-reload`; then run `etcdtui start n3`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 14078610673790231224, revision: 24, raft_term: 2, version: 3.6.17, db_size: 40960, leader: 14078610673790231224, raft_index: 38, raft_applied_index: 38, db_size_in_use: 40960, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0484, read_at: 18519.0123, answered_at: 18519.0123, mean_rtt: 0.0237, rtt_step: 0.02, answering_since: 18516.8773}
      member: &id001 !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}
      node: &id004 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 55; etcd.service active (running) since Tue 2027-01-05 13:05:58 UTC
        pid: 55
        member_name: n1
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12102238208, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.2:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 2726586781071549536, revision: 24, raft_term: 2, version: 3.6.17, db_size: 40960, leader: 14078610673790231224, raft_index: 37, raft_applied_index: 37, db_size_in_use: 40960, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0377, read_at: 18519.0026, answered_at: 18519.0026, mean_rtt: 0.0252, rtt_step: 0.05, answering_since: 18516.8842}
      member: &id002 !cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}
      node: &id005 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: pid 53; etcd.service active (running) since Tue 2027-01-05 13:05:58 UTC
        pid: 53
        member_name: n2
        peer_urls: ['http://192.0.2.2:2380']
        client_urls: ['http://192.0.2.2:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12102238208, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.3:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id025 'connection refused: nothing listens on 192.0.2.3:2379 of n3', read_at: 18519.0174, has_failed: true}
      member: &id003 !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState STOPPED
        detail: etcd.service inactive (dead) since Tue 2027-01-05 13:06:03 UTC
        member_name: n3
        peer_urls: ['http://192.0.2.3:2380']
        client_urls: ['http://192.0.2.3:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12102238208, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
        restarted_by: systemd
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 18519.2062
    wall_time: 1799154386.838
    seq: 18
    history: [[18516.8773, 24]]
    measures:
      http://192.0.2.2:2379: !measures.Measures
        at: 18519.0126
        member: 25d6c83b370ba460
        started: 1799154356.82
        uptime: 29.5793
        seconds: 2.0481
        fsync: 0.001
        slow_fsyncs: [0, 2]
        slow_round_trips: {84f6e37d896118ce: 0, c36145d0ee4a22b8: 0}
        active_peers: !set [c36145d0ee4a22b8]
        proposals: 0.9765
        calls: 6.0
        size: 40960.0
        in_use: 40960.0
        quota: 2147483648.0
        memory: 44257280.0
        own_memory: 32766216.0
        files: 28.0
        max_files: 20000.0
        received: 3.9061
        watchers: 0.0
        slow_watchers: 0.0
        keys: 21.0
        compact_revision: -1.0
        clock: [-0.2452, 0.3556]
        traffic:
        - !traffic.Traffic {seconds: 2.0481, methods: &id008 {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: &id007 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 486.0, cpu: 0.07}
        - !traffic.Traffic {seconds: 14.7358, methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 4, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 3}}, Range: !traffic.Calls {codes: {OK: 3}, timed: 3, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 13}}}, held: *id007, received: 28.0, sent: 1728.0, cpu: 0.58}
        - !traffic.Traffic
          seconds: 29.5793
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 6, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 4}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 23, spent: 0.0029, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 4}, timed: 4, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 18}, ours: {OK: 4}}}
          held: &id009 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 28}
          received: 47.0
          sent: 2388.0
          cpu: 1.14
        served_since: 18518.5292
      http://192.0.2.1:2379: !measures.Measures
        at: 18519.0176
        member: c36145d0ee4a22b8
        started: 1799154356.74
        uptime: 29.6528
        seconds: 2.0613
        fsync: 0.001
        slow_fsyncs: [0, 2]
        slow_round_trips: {84f6e37d896118ce: 0, 25d6c83b370ba460: 0}
        active_peers: !set [25d6c83b370ba460]
        lost_messages: {84f6e37d896118ce: 9.7027}
        proposals: 0.9703
        calls: 6.0
        size: 40960.0
        in_use: 40960.0
        quota: 2147483648.0
        memory: 46288896.0
        own_memory: 33917208.0
        files: 28.0
        max_files: 20000.0
        received: 3.8811
        watchers: 0.0
        slow_watchers: 0.0
        keys: 21.0
        compact_revision: -1.0
        clock: [-0.2566, 0.3506]
        traffic:
        - !traffic.Traffic {seconds: 2.0613, methods: *id008, held: *id007, received: 8.0, sent: 492.0, cpu: 0.11}
        - !traffic.Traffic {seconds: 14.744, methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 4, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 4}}, Range: !traffic.Calls {codes: {OK: 4}, timed: 4, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 13}}, UserList: !traffic.Calls {codes: {OK: 1}}}, held: *id007, received: 42.0, sent: 2032.0, cpu: 0.74}
        - !traffic.Traffic
          seconds: 29.6528
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 6, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 6}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 21}, timed: 23, spent: 0.0184, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 5}, timed: 5, spent: 0.0002, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 18}, ours: {OK: 4}}, UserList: !traffic.Calls {codes: {OK: 1}}}
          held: *id009
          received: 352.0
          sent: 3454.0
          cpu: 1.5
        served_since: 18518.5531
    facts: !facts.ClusterFacts
      settings: {n1: !member.MemberSettings {values: {}, is_verified: true}, n2: !member.MemberSettings {values: {}, is_verified: true}, n3: !member.MemberSettings {values: {}, is_verified: true}}
      valid_since: 1799154383.0065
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
    valid_since: 1799154383.0065
    storage: *id012
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id015
        http://192.0.2.1:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id013 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.1]}
        http://192.0.2.2:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id013, addresses: [192.0.2.2]}
        http://192.0.2.1:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.1], cluster_id: 5826cbb158a20288, members: &id014 [!cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}, !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}, !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}]}
        http://192.0.2.2:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.2], cluster_id: 5826cbb158a20288, members: *id014}
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::40d4:d5ff:fe57:9c7d']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2380}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799154350.5484}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799154350.6004}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799154350.7804}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799154350.7804}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799154350.7604}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799154354.8564}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799154357.4501}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799154357.5444}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799154357.4515}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799154361.2084}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799154357.5484}
        &id016 /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: &id017 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799154389.8769}
      surroundings: !surroundings.Surroundings
        defined_in: &id018 {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /etc/systemd/system/etcd.service}
        limits: &id019 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 28, where: LimitNOFILE in /etc/systemd/system/etcd.service}, &id023 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, &id024 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id020 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 47112192
        file_systems: &id021 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12102238208, size: 12636766208, free_inodes: 3083659, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12102238208, size: 12636766208, free_inodes: 3083659, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1799154356.74
      booted: 1799135867
      clock: [-2.2465, 0.2149]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n1, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.1:2380', listen-peer-urls: 'http://192.0.2.1:2380', advertise-client-urls: 'http://192.0.2.1:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.1:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799154358.388
        had_data: false
        member_id: c36145d0ee4a22b8
        cluster_id: 5826cbb158a20288
        began_at: 1799154357.4474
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
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"14078610673790231224", "revision":"24", "raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: &id022 'prober detected unhealthy status: dial tcp 192.0.2.3:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=84f6e37d896118ce rtt=0s)', error: 'dial tcp 192.0.2.3:2380: connect: connection refused', example: &id027 '{"level":"warn","ts":"2027-01-05T13:06:27.660547Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}', times: 31, first: 1799154362.0, last: 1799154388.0}]
    n2: !evidence.NodeEvidence
      probes: *id015
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::a4:deff:feef:5c67']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.2, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2380}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799154351.2524}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799154351.3244}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799154351.4324}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799154351.4324}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799154351.4004}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799154355.9604}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799154357.5773}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799154357.7844}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799154357.5801}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799154361.2724}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799154357.7884}
        *id016 : *id017
      surroundings: !surroundings.Surroundings
        defined_in: *id018
        limits: *id019
        unlimited: *id020
        resident: 46727168
        file_systems: *id021
        mtu: {lo: 65536, eth0: 1500}
      started: 1799154356.82
      booted: 1799135867
      clock: [-2.1404, 0.1651]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n2, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.2:2380', listen-peer-urls: 'http://192.0.2.2:2380', advertise-client-urls: 'http://192.0.2.2:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.2:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799154358.3922
        had_data: false
        member_id: 25d6c83b370ba460
        cluster_id: 5826cbb158a20288
        began_at: 1799154357.5722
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
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"2726586781071549536", "revision":"24", "raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: *id022, error: 'dial tcp 192.0.2.3:2380: connect: connection refused', example: &id028 '{"level":"warn","ts":"2027-01-05T13:06:27.842906Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}', times: 17, first: 1799154362.0, last: 1799154388.0}]
    n3: !evidence.NodeEvidence
      probes: *id015
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::58e9:b3ff:fe6f:643a']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/site.conf]
      files:
        /etc/etcd/enabled: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799154351.7724}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799154351.8284}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799154351.9284}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799154351.9284}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799154351.9044}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 120, mode: 493, owner: root, group: root, changed: 1799154361.2204}
        /etc/systemd/system/etcd.service.d/site.conf: !evidence.FileStatus {is_directory: false, size: 80, mode: 420, owner: root, group: root, changed: 1799154378.9524}
        /etc/systemd/system/etcd.service.d: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799154362.5004}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799154357.8091}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799154358.0084}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799154357.8158}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799154361.4604}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799154361.3364}
        *id016 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799154361.4564}
      surroundings: !surroundings.Surroundings
        defined_in: *id018
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /etc/systemd/system/etcd.service}, *id023, !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28903, where: systemd's default for TasksMax}, *id024]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: *id021
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: '"etcd.service - etcd was skipped because of an unmet condition check (ConditionPathExists=/etc/etcd/enabled)."', values: {ConditionPathExists: /etc/etcd/enabled}, paths: [/etc/etcd/enabled], kind: condition, files: [[ConditionPathExists, /etc/systemd/system/etcd.service.d/site.conf]], sources: [/etc/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/site.conf, /etc/systemd/system/etcd.service.d], began_at: 1799154379.9327, ended_at: 1799154379.9327}
      dependency_started: 1799154355.0352
      booted: 1799135867
      clock: [-1.5981, 0.3274]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.3:2380', listen-peer-urls: 'http://192.0.2.3:2380', advertise-client-urls: 'http://192.0.2.3:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.3:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799154358.3965
        had_data: false
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799154357.8094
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
        given: {advertise-client-urls: 'http://192.0.2.3:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.3:2380', initial-cluster: *id011, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.3:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.3:2380', name: n3}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log:
      - &id029 '{"level":"warn","ts":"2027-01-05T13:05:57.808349Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id030 '{"level":"warn","ts":"2027-01-05T13:05:58.018428Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - Started etcd.service - etcd.
      - Stopping etcd.service - etcd...
      - &id031 '{"level":"error","ts":"2027-01-05T13:06:01.292402Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id032 '{"level":"error","ts":"2027-01-05T13:06:01.292301Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id033 '{"level":"warn","ts":"2027-01-05T13:06:01.298800Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"c36145d0ee4a22b8"}'
      - &id034 '{"level":"warn","ts":"2027-01-05T13:06:01.304443Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"c36145d0ee4a22b8"}'
      - &id035 '{"level":"warn","ts":"2027-01-05T13:06:01.315774Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}'
      - &id036 '{"level":"warn","ts":"2027-01-05T13:06:01.315785Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}'
      - &id037 '{"level":"warn","ts":"2027-01-05T13:06:01.335148Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"84f6e37d896118ce","remote-peer-id":"c36145d0ee4a22b8","error":"context canceled"}'
      - &id038 '{"level":"warn","ts":"2027-01-05T13:06:01.337212Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c36145d0ee4a22b8","error":"failed to read c36145d0ee4a22b8 on stream MsgApp v2 (context canceled)"}'
      - &id039 '{"level":"warn","ts":"2027-01-05T13:06:01.341886Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"84f6e37d896118ce","remote-peer-id":"c36145d0ee4a22b8","error":"context canceled"}'
      - &id040 '{"level":"warn","ts":"2027-01-05T13:06:01.447709Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"84f6e37d896118ce","remote-peer-id-stream-handler":"84f6e37d896118ce","remote-peer-id-from":"c36145d0ee4a22b8","cluster-id":"5826cbb158a20288"}'
      - &id041 '{"level":"error","ts":"2027-01-05T13:06:01.467481Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.3:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}'
      - 'etcd.service: Deactivated successfully.'
      - Stopped etcd.service - etcd.
      - Starting etcd.service - etcd...
      - 'etcd.service: Skipped due to ''exec-condition''.'
      - &id042 Condition check resulted in etcd.service - etcd being skipped.
      - &id043 etcd.service - etcd was skipped because of an unmet condition check (ConditionPathExists=/etc/etcd/enabled).
      was_shut_down: true
      last_logged: 1799154362.4648
      log_command: journalctl -n 100 -u etcd.service
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: true, took: 0.133}, !health.EndpointHealth {endpoint: 'http://192.0.2.2:2379', name: n2, health: true, took: 0.0608}, !health.EndpointHealth {endpoint: 'http://192.0.2.3:2379', name: n3, health: false, took: 0.044, error: *id025}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id026 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[*id026, *id026]]
refused_commands: []
logs:
  c36145d0ee4a22b8: !logs.Log
    recent:
    - [1799154386.838, Starting etcd.service - etcd...]
    - [1799154357.4485, '{"level":"warn","ts":"2027-01-05T13:05:57.448534Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799154357.5655, '{"level":"warn","ts":"2027-01-05T13:05:57.565527Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799154358.3882, Started etcd.service - etcd.]
    - [1799154361.3225, '{"level":"warn","ts":"2027-01-05T13:06:01.322457Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799154361.329, '{"level":"warn","ts":"2027-01-05T13:06:01.329007Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799154361.35, '{"level":"warn","ts":"2027-01-05T13:06:01.349967Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}']
    - [1799154361.6692, '{"level":"warn","ts":"2027-01-05T13:06:01.669155Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799154367.6486, '{"level":"warn","ts":"2027-01-05T13:06:07.648619Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799154386.4737, '{"level":"warn","ts":"2027-01-05T13:06:26.473736Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://192.0.2.3:2380/version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799154386.4877, '{"level":"warn","ts":"2027-01-05T13:06:26.487688Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799154387.647, '{"level":"warn","ts":"2027-01-05T13:06:27.646978Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799154387.6605, *id027]
    startup_error: ''
    slow_clients: []
  25d6c83b370ba460: !logs.Log
    recent:
    - [1799154386.838, Starting etcd.service - etcd...]
    - [1799154357.572, '{"level":"warn","ts":"2027-01-05T13:05:57.572019Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799154357.8091, '{"level":"warn","ts":"2027-01-05T13:05:57.809123Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799154358.4071, Started etcd.service - etcd.]
    - [1799154361.2994, '{"level":"warn","ts":"2027-01-05T13:06:01.299408Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799154361.2997, '{"level":"warn","ts":"2027-01-05T13:06:01.299729Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799154361.3596, '{"level":"warn","ts":"2027-01-05T13:06:01.359589Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node 25d6c83b370ba460)"}']
    - [1799154367.8338, '{"level":"warn","ts":"2027-01-05T13:06:07.833829Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799154367.8339, '{"level":"warn","ts":"2027-01-05T13:06:07.833913Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799154387.8428, '{"level":"warn","ts":"2027-01-05T13:06:27.842779Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799154387.8429, *id028]
    startup_error: ''
    slow_clients: []
  84f6e37d896118ce: !logs.Log
    recent:
    - [1799154357.8083, *id029]
    - [1799154358.0184, *id030]
    - [1799154358.3995, Started etcd.service - etcd.]
    - [1799154358.4606, Stopping etcd.service - etcd...]
    - [1799154361.2924, *id031]
    - [1799154361.2923, *id032]
    - [1799154361.2988, *id033]
    - [1799154361.3044, *id034]
    - [1799154361.3158, *id035]
    - [1799154361.3158, *id036]
    - [1799154361.3351, *id037]
    - [1799154361.3372, *id038]
    - [1799154361.3419, *id039]
    - [1799154361.4477, *id040]
    - [1799154361.4675, *id041]
    - [1799154362.4648, 'etcd.service: Deactivated successfully.']
    - [1799154362.4648, Stopped etcd.service - etcd.]
    - [1799154362.4648, Starting etcd.service - etcd...]
    - [1799154362.4648, 'etcd.service: Skipped due to ''exec-condition''.']
    - [1799154362.4648, *id042]
    - [1799154362.4648, *id043]
    startup_error: ''
    slow_clients: []
