about: The unit of n3 was stopped and masked.
expected:
  first: critical unit-fails confirmed
  members:
  - n3
  manual: on n3, unless etcd is meant to stay down, run `systemctl unmask etcd.service`; then run `etcdtui start n3`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 14078610673790231224, revision: 25, raft_term: 2, version: 3.6.17, db_size: 32768, leader: 14078610673790231224, raft_index: 35, raft_applied_index: 35, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0166, read_at: 19491.0891, answered_at: 19491.0891, mean_rtt: 0.0271, rtt_step: 0.05, answering_since: 19484.8219}
      member: &id002 !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}
      node: &id005 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: &id001 pid 53; etcd.service active (running) since Tue 2027-01-05 13:22:27 UTC
        pid: 53
        member_name: n1
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12085510144, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.2:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 2726586781071549536, revision: 25, raft_term: 2, version: 3.6.17, db_size: 32768, leader: 14078610673790231224, raft_index: 35, raft_applied_index: 35, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0113, read_at: 19491.0886, answered_at: 19491.0886, mean_rtt: 0.0299, rtt_step: 0.05, answering_since: 19484.8473}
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
        disks: [[12085510144, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.3:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id023 'connection refused: nothing listens on 192.0.2.3:2379 of n3', read_at: 19491.0799, has_failed: true}
      member: &id004 !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}
      node: &id007 !cluster.Node
        name: n3
        run_state: !cluster.RunState STOPPED
        detail: no unit; data in /var/lib/etcd
        member_name: n3
        peer_urls: ['http://192.0.2.3:2380']
        client_urls: ['http://192.0.2.3:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12085510144, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
        remembered_at: 0.0
    members: [*id002, *id003, *id004]
    members_known: true
    alarms: []
    nodes:
    - *id005
    - *id006
    - *id007
    taken_at: 19491.1458
    wall_time: 1799155358.7776
    seq: 135
    history: [[19484.8219, 25]]
    measures:
      http://192.0.2.2:2379: !measures.Measures
        at: 19490.9449
        member: 25d6c83b370ba460
        started: 1799155346.06
        uptime: 11.8871
        seconds: 6.0165
        fsync: 0.001
        slow_fsyncs: [0, 2]
        round_trips: {84f6e37d896118ce: 0.0}
        slow_round_trips: {84f6e37d896118ce: 0, c36145d0ee4a22b8: 0}
        active_peers: !set [c36145d0ee4a22b8]
        lost_messages: {84f6e37d896118ce: 0.3324}
        proposals: 0.3324
        calls: 9.0
        size: 32768.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 40841216.0
        own_memory: 31553800.0
        files: 28.0
        max_files: 20000.0
        received: 1.3297
        watchers: 0.0
        slow_watchers: 0.0
        keys: 21.0
        compact_revision: -1.0
        clock: [-0.6297, 0.3071]
        traffic:
        - !traffic.Traffic {seconds: 6.0165, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 6}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -3}, received: 8.0, sent: 570.0, cpu: 0.25}
        - !traffic.Traffic {seconds: 11.8871, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 24, spent: 0.0046, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 8}}}, held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 28}, received: 19.0, sent: 670.0, cpu: 0.6}
      http://192.0.2.1:2379: !measures.Measures
        at: 19490.9473
        member: c36145d0ee4a22b8
        started: 1799155345.97
        uptime: 11.9681
        seconds: 6.0541
        fsync: 0.001
        slow_fsyncs: [0, 2]
        round_trips: {84f6e37d896118ce: 0.0}
        slow_round_trips: {84f6e37d896118ce: 0, 25d6c83b370ba460: 0}
        active_peers: !set [25d6c83b370ba460]
        lost_messages: {84f6e37d896118ce: 10.5713}
        proposals: 0.3304
        calls: 11.0
        size: 32768.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 42872832.0
        own_memory: 33356040.0
        files: 28.0
        max_files: 20000.0
        received: 1.3214
        watchers: 0.0
        slow_watchers: 0.0
        keys: 21.0
        compact_revision: -1.0
        clock: [-0.6411, 0.3053]
        traffic:
        - !traffic.Traffic {seconds: 6.0541, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 6}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -2}, received: 8.0, sent: 1005.0, cpu: 0.27}
        - !traffic.Traffic
          seconds: 11.9681
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 21}, timed: 24, spent: 0.0026, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 8}}}
          held: *id008
          received: 310.0
          sent: 1860.0
          cpu: 0.67
    facts: !facts.ClusterFacts
      settings: {n1: !member.MemberSettings {values: {}, is_verified: true}, n2: !member.MemberSettings {values: {}, is_verified: true}, n3: !member.MemberSettings {values: {}, is_verified: true}}
      valid_since: 1799155351.6228
      storage: &id011 {n1: &id009 !mounts.NodeStorage {has_data: true}, n2: *id009, n3: *id009}
    location: !location.Location {sites: [['http://192.0.2.1:2380', n1#89af54545483 /var/lib/etcd], ['http://192.0.2.1:2380', n1#89af54545483 etcd.service], ['http://192.0.2.2:2380', n2#52352a0bf207 /var/lib/etcd], ['http://192.0.2.2:2380', n2#52352a0bf207 etcd.service], ['http://192.0.2.3:2380', n3#5251d4844e0d /var/lib/etcd], ['http://192.0.2.3:2380', 'n3#5251d4844e0d http://192.0.2.3:2379,http://127.0.0.1:2379']], addresses: [[host, '192.0.2.1:22'], [host, '192.0.2.2:22'], [host, '192.0.2.3:22']]}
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
          name: !setting.Setting {name: name, value: n3, where: command line, is_flag: true}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: command line, is_flag: true}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.3:2379,http://127.0.0.1:2379', where: command line, is_flag: true}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.3:2379', where: command line, is_flag: true}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.3:2380', where: command line, is_flag: true}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.3:2380', where: command line, is_flag: true}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: existing, where: command line, is_flag: true}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n3=http://192.0.2.3:2380', where: command line, is_flag: true}
        is_verified: true
    valid_since: 1799155351.6228
    storage: *id011
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id014
        http://192.0.2.1:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id012 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.1]}
        http://192.0.2.2:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.2]}
        http://192.0.2.1:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.1], cluster_id: 5826cbb158a20288, members: &id013 [!cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}, !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}, !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}]}
        http://192.0.2.2:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.2], cluster_id: 5826cbb158a20288, members: *id013}
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::a8cb:35ff:feda:f294']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799155344.3844}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799155344.3964}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799155344.4204}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799155344.4204}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799155344.4204}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799155345.9084}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799155346.665}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799155346.7124}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799155346.6658}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799155350.3524}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799155346.7204}
        &id015 /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: &id016 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799155359.8964}
      surroundings: !surroundings.Surroundings
        defined_in: &id017 {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /etc/systemd/system/etcd.service}
        limits: &id018 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 28, where: LimitNOFILE in /etc/systemd/system/etcd.service}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, &id022 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id019 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 44408832
        file_systems: &id020 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12085493760, size: 12636766208, free_inodes: 3083659, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12085493760, size: 12636766208, free_inodes: 3083659, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1799155345.97
      booted: 1799135867
      clock: [-0.6348, 0.913]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n1, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.1:2380', listen-peer-urls: 'http://192.0.2.1:2380', advertise-client-urls: 'http://192.0.2.1:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.1:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799155347.8513
        had_data: false
        member_id: c36145d0ee4a22b8
        cluster_id: 5826cbb158a20288
        began_at: 1799155346.6645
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
        given: {advertise-client-urls: 'http://192.0.2.1:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.1:2380', initial-cluster: *id010, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.1:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.1:2380', name: n1}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"14078610673790231224", "revision":"25", "raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'failed to get version: Get "http://192.0.2.3:2380/version": dial tcp 192.0.2.3:2380: connect: connection refused (remote-member-id=84f6e37d896118ce)', error: 'Get "http://192.0.2.3:2380/version": dial tcp 192.0.2.3:2380: connect: connection refused', example: &id025 '{"level":"warn","ts":"2027-01-05T13:22:39.865054Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}', times: 20, first: 1799155349.0, last: 1799155360.0}]
    n2: !evidence.NodeEvidence
      probes: *id014
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::342b:37ff:feaf:194c']
      sockets: [!evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799155344.5284}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799155344.5444}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799155344.5684}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799155344.5684}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799155344.5664}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799155346.1564}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799155346.8383}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799155346.9324}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799155346.8387}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799155350.3684}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799155346.9414}
        *id015 : *id016
      surroundings: !surroundings.Surroundings
        defined_in: *id017
        limits: *id018
        unlimited: *id019
        resident: 42672128
        file_systems: *id020
        mtu: {lo: 65536, eth0: 1500}
      started: 1799155346.06
      booted: 1799135867
      clock: [-0.5495, 0.968]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n2, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.2:2380', listen-peer-urls: 'http://192.0.2.2:2380', advertise-client-urls: 'http://192.0.2.2:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.2:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799155347.8531
        had_data: false
        member_id: 25d6c83b370ba460
        cluster_id: 5826cbb158a20288
        began_at: 1799155346.8421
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
        given: {advertise-client-urls: 'http://192.0.2.2:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.2:2380', initial-cluster: *id010, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.2:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.2:2380', name: n2}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"2726586781071549536", "revision":"25", "raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.3:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=84f6e37d896118ce rtt=0s)', error: 'dial tcp 192.0.2.3:2380: connect: connection refused', example: &id026 '{"level":"warn","ts":"2027-01-05T13:22:36.973622Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}', times: 14, first: 1799155349.0, last: 1799155357.0}]
    n3: !evidence.NodeEvidence
      probes: *id014
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::14a4:ff:fecc:2003']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799155344.6724}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799155344.6924}
        /var/lib/etcd: &id021 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799155350.1604}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799155350.2524}
        /var/lib/etcd/member/snap: *id021
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799155350.6324}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799155350.6204}
        *id015 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799155350.6324}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 0, mode: 438, owner: root, group: root, changed: 1799155345.5702}
        /etc/systemd/system/etcd.service.d/site.conf: !evidence.FileStatus {is_directory: false, size: 10, mode: 420, owner: root, group: root, changed: 1799155349.9404}
        /etc/systemd/system/etcd.service.d: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799155349.9404}
      surroundings: !surroundings.Surroundings
        limits: [*id022]
        file_systems: *id020
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: systemd shows its unit as masked, values: {}, kind: masked, sources: [/etc/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/site.conf, /etc/systemd/system/etcd.service.d], is_loaded: false, began_at: 1799155350.6493}
      booted: 1799135867
      clock: [-0.7757, 0.5049]
      log: []
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: true, took: 0.0253}, !health.EndpointHealth {endpoint: 'http://192.0.2.2:2379', name: n2, health: true, took: 0.0148}, !health.EndpointHealth {endpoint: 'http://192.0.2.3:2379', name: n3, health: false, took: 0.0008, error: *id023}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id024 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: [!health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'n3: n3: its log: tail: cannot open ''/var/lib/etcd/etcd.log'' for reading: No such file or directory', row: 84f6e37d896118ce, code: logs}]
hashes: []
plans: [[*id024, *id024]]
refused_commands: []
logs:
  c36145d0ee4a22b8: !logs.Log
    recent:
    - [1799155358.7776, Starting etcd.service - etcd...]
    - [1799155346.664, '{"level":"warn","ts":"2027-01-05T13:22:26.663982Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799155346.7353, '{"level":"warn","ts":"2027-01-05T13:22:26.735332Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799155347.8512, Started etcd.service - etcd.]
    - [1799155348.9186, '{"level":"warn","ts":"2027-01-05T13:22:28.918574Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}']
    - [1799155350.2727, '{"level":"warn","ts":"2027-01-05T13:22:30.272715Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799155350.6266, '{"level":"warn","ts":"2027-01-05T13:22:30.626648Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799155350.6293, '{"level":"warn","ts":"2027-01-05T13:22:30.629317Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799155350.6324, '{"level":"warn","ts":"2027-01-05T13:22:30.632380Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}']
    - [1799155350.9368, '{"level":"warn","ts":"2027-01-05T13:22:30.936752Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799155356.7836, '{"level":"warn","ts":"2027-01-05T13:22:36.783650Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1799155356.8117, '{"level":"warn","ts":"2027-01-05T13:22:36.811690Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799155356.8121, '{"level":"warn","ts":"2027-01-05T13:22:36.812104Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799155359.8649, '{"level":"warn","ts":"2027-01-05T13:22:39.864941Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://192.0.2.3:2380/version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799155359.8651, *id025]
    startup_error: ''
    slow_clients: []
  25d6c83b370ba460: !logs.Log
    recent:
    - [1799155358.7776, Starting etcd.service - etcd...]
    - [1799155346.8375, '{"level":"warn","ts":"2027-01-05T13:22:26.837527Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799155346.9413, '{"level":"warn","ts":"2027-01-05T13:22:26.941254Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799155347.8547, Started etcd.service - etcd.]
    - [1799155350.2759, '{"level":"warn","ts":"2027-01-05T13:22:30.275914Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799155350.2843, '{"level":"warn","ts":"2027-01-05T13:22:30.284297Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799155350.627, '{"level":"warn","ts":"2027-01-05T13:22:30.626971Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799155350.6277, '{"level":"warn","ts":"2027-01-05T13:22:30.627726Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1799155350.6309, '{"level":"warn","ts":"2027-01-05T13:22:30.630882Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (peer 84f6e37d896118ce failed to find local node 25d6c83b370ba460)"}']
    - [1799155356.9577, '{"level":"warn","ts":"2027-01-05T13:22:36.957733Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799155356.958, '{"level":"warn","ts":"2027-01-05T13:22:36.957964Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1799155356.9734, '{"level":"warn","ts":"2027-01-05T13:22:36.973433Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1799155356.9736, *id026]
    startup_error: ''
    slow_clients: []
