about: 'etcd 3.5 under systemd: the data of n3 was moved, and its unit still has the old WorkingDirectory'
expected:
  first: critical unit-fails confirmed
  members:
  - n3
  manual: on n3, restore /var/lib/etcd, or correct WorkingDirectory in the unit (see `systemctl cat etcd.service`), and run `systemctl daemon-reload`; then run `etcdtui start n3`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 14078610673790231224, revision: 6, raft_term: 2, version: 3.5.36, db_size: 28672, leader: 14078610673790231224, raft_index: 15, raft_applied_index: 15, db_size_in_use: 24576}, reason: '', rtt: 0.0687, read_at: 18983.4702, answered_at: 18983.4702, mean_rtt: 0.0823, rtt_step: 0.1, answering_since: 18976.2741}
      member: &id002 !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}
      node: &id005 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: &id001 pid 51; etcd.service active (running) since Fri 2027-01-01 05:53:52 UTC
        pid: 51
        member_name: n1
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12122046464, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
    - !cluster.EndpointRow
      endpoint: http://192.0.2.2:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 2726586781071549536, revision: 6, raft_term: 2, version: 3.5.36, db_size: 28672, leader: 14078610673790231224, raft_index: 15, raft_applied_index: 15, db_size_in_use: 16384}, reason: '', rtt: 0.0636, read_at: 18983.4809, answered_at: 18983.4809, mean_rtt: 0.0893, rtt_step: 0.1, answering_since: 18976.5288}
      member: &id003 !cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}
      node: &id006 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: *id001
        pid: 51
        member_name: n2
        peer_urls: ['http://192.0.2.2:2380']
        client_urls: ['http://192.0.2.2:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12122046464, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
    - !cluster.EndpointRow
      endpoint: http://192.0.2.3:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id027 'connection refused: nothing listens on 192.0.2.3:2379 of n3', read_at: 18983.3679, has_failed: true}
      member: &id004 !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}
      node: &id007 !cluster.Node
        name: n3
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service activating (auto-restart) since Fri 2027-01-01 05:54:23 UTC; its working directory is missing or inaccessible (200/CHDIR); restarted 5 times by systemd: lost TCP streaming connection with remote peer: context canceled'
        member_name: n3
        peer_urls: ['http://192.0.2.3:2380']
        client_urls: ['http://192.0.2.3:2379']
        data_dir: /srv/etcd/data
        details: [[disk, 12 GB free of 13 GB]]
        is_restarting: true
        disks: [[12122046464, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
        respawns: 5
    members: [*id002, *id003, *id004]
    members_known: true
    alarms: []
    nodes:
    - *id005
    - *id006
    - *id007
    taken_at: 18983.8101
    wall_time: 1798782865.7274
    seq: 56
    history: [[18976.2741, 6]]
    measures:
      http://192.0.2.2:2379: !measures.Measures
        at: 18983.4234
        member: 25d6c83b370ba460
        started: 1798782829.89
        uptime: 35.1822
        seconds: 6.7757
        fsync: 0.001
        slow_fsyncs: [0, 2]
        active_peers: !set [c36145d0ee4a22b8]
        proposals: 0.2952
        calls: 11.0
        size: 28672.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 41373696.0
        own_memory: 35637528.0
        files: 27.0
        max_files: 20000.0
        received: 1.1807
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.2686, 0.435]
        traffic:
        - !traffic.Traffic {seconds: 6.7757, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 8}}}, held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 736.0, cpu: 0.21}
        - !traffic.Traffic
          seconds: 35.1822
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 5, spent: 0.0005, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 9}, ours: {OK: 9}}}
          held: &id009 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 27}
          received: 30.0
          sent: 847.0
          cpu: 0.84
        served_since: 18982.3332
      http://192.0.2.1:2379: !measures.Measures
        at: 18983.3788
        member: c36145d0ee4a22b8
        started: 1798782829.78
        uptime: 35.1856
        seconds: 6.7412
        fsync: 0.001
        slow_fsyncs: [0, 2]
        active_peers: !set [25d6c83b370ba460]
        lost_messages: {84f6e37d896118ce: 10.0873}
        proposals: 0.2967
        calls: 10.0
        size: 28672.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 44122112.0
        own_memory: 36456728.0
        files: 27.0
        max_files: 20000.0
        received: 1.1867
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.3306, 0.445]
        traffic:
        - !traffic.Traffic {seconds: 6.7412, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 8}}}, held: *id008, received: 8.0, sent: 687.0, cpu: 0.19}
        - !traffic.Traffic
          seconds: 35.1856
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 5, spent: 0.0007, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 9}}}
          held: *id009
          received: 30.0
          sent: 1014.0
          cpu: 0.83
        served_since: 18982.3624
    facts: !facts.ClusterFacts
      settings: {n1: !member.MemberSettings {values: {}, is_verified: true}, n2: !member.MemberSettings {values: {}, is_verified: true}, n3: !member.MemberSettings {values: {}, is_verified: true}}
      valid_since: 1798782855.2975
      storage: &id012 {n1: &id010 !mounts.NodeStorage {has_data: true}, n2: *id010, n3: *id010}
    location: !location.Location {sites: [['http://192.0.2.1:2380', n1#89af54545483 /var/lib/etcd/data], ['http://192.0.2.1:2380', n1#89af54545483 etcd.service], ['http://192.0.2.2:2380', n2#52352a0bf207 /var/lib/etcd/data], ['http://192.0.2.2:2380', n2#52352a0bf207 etcd.service], ['http://192.0.2.3:2380', n3#5251d4844e0d /srv/etcd/data], ['http://192.0.2.3:2380', n3#5251d4844e0d etcd.service]], addresses: [[host, '192.0.2.1:22'], [host, '192.0.2.2:22'], [host, '192.0.2.3:22']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.1:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id011 'n1=http://192.0.2.1:2380,n2=http://192.0.2.2:2380,n3=http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
      n2: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.2:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.2:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.2:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.2:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id011, where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
      n3: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /srv/etcd/data, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.3:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.3:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id011, where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
    valid_since: 1798782855.2975
    storage: *id012
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id016
        http://192.0.2.1:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id013 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.1]}
        http://192.0.2.2:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id013, addresses: [192.0.2.2]}
        http://192.0.2.1:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.1], cluster_id: 5826cbb158a20288, members: &id014 [!cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}, !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}, !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}]}
        http://192.0.2.2:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.2], cluster_id: 5826cbb158a20288, members: *id014}
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::749b:61ff:fe4c:3112']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /opt/etcd/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /opt/etcd/etcd: !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798782817.8707}
        /opt/etcd: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1798782818.1061}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 367, mode: 420, owner: root, group: root, changed: 1798782818.5793}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1798782818.5793}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 235, mode: 420, owner: root, group: root, changed: 1798782818.5793}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1798782827.2046}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798782830.8847}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798782831.1827}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798782830.885}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798782838.2347}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798782831.1507}
        &id017 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: &id018 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798782870.5341}
      surroundings: !surroundings.Surroundings
        defined_in: &id019 {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /etc/systemd/system/etcd.service}
        limits: &id020 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 26, where: LimitNOFILE in /etc/systemd/system/etcd.service}, &id023 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, &id024 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id021 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 45662208
        file_systems: &id022 {/var/lib/etcd/data: &id015 !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12122034176, size: 12636766208, free_inodes: 3083663, inodes: 3085148}, /opt/etcd/etcd: *id015}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798782829.78
      booted: 1798763881
      clock: [-2.8389, 0.2478]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.1:2380', listen-peer-urls: 'http://192.0.2.1:2380', advertise-client-urls: 'http://192.0.2.1:2379', listen-client-urls: 'http://192.0.2.1:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798782833.0
        had_data: false
        member_id: c36145d0ee4a22b8
        cluster_id: 5826cbb158a20288
        began_at: 1798782831.0
        version: 3.5.36
        logged:
          max-cpu-set: '2'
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
          initial-advertise-peer-urls: http://192.0.2.1:2380
          listen-peer-urls: http://192.0.2.1:2380
          advertise-client-urls: http://192.0.2.1:2379
          listen-client-urls: http://192.0.2.1:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id011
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://192.0.2.1:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://192.0.2.1:2380', initial-cluster: *id011, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.1:2379', listen-peer-urls: 'http://192.0.2.1:2380', name: n1}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704","member_id":"14078610673790231224","revision":"6","raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'failed to get version: Get "http://192.0.2.3:2380/version": dial tcp 192.0.2.3:2380: connect: connection refused (remote-member-id=84f6e37d896118ce)', error: 'Get "http://192.0.2.3:2380/version": dial tcp 192.0.2.3:2380: connect: connection refused', example: &id030 '{"level":"warn","ts":"2027-01-01T05:54:28.384610Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}', times: 23, first: 1798782837.0, last: 1798782869.0}]
    n2: !evidence.NodeEvidence
      probes: *id016
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::e05a:5dff:fe02:caa3']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.2, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /opt/etcd/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /opt/etcd/etcd: !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798782821.3107}
        /opt/etcd: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1798782821.9736}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 367, mode: 420, owner: root, group: root, changed: 1798782822.6507}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1798782822.6507}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 235, mode: 420, owner: root, group: root, changed: 1798782822.6507}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1798782828.5507}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798782831.0105}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798782831.64}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798782831.0107}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798782838.1787}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798782831.6507}
        *id017 : *id018
      surroundings: !surroundings.Surroundings
        defined_in: *id019
        limits: *id020
        unlimited: *id021
        resident: 44310528
        file_systems: *id022
        mtu: {lo: 65536, eth0: 1500}
      started: 1798782829.89
      booted: 1798763881
      clock: [-2.2037, 0.408]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.2:2380', listen-peer-urls: 'http://192.0.2.2:2380', advertise-client-urls: 'http://192.0.2.2:2379', listen-client-urls: 'http://192.0.2.2:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798782833.0
        had_data: false
        member_id: 25d6c83b370ba460
        cluster_id: 5826cbb158a20288
        began_at: 1798782832.0
        version: 3.5.36
        logged:
          max-cpu-set: '2'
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
          initial-advertise-peer-urls: http://192.0.2.2:2380
          listen-peer-urls: http://192.0.2.2:2380
          advertise-client-urls: http://192.0.2.2:2379
          listen-client-urls: http://192.0.2.2:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id011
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://192.0.2.2:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://192.0.2.2:2380', initial-cluster: *id011, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.2:2379', listen-peer-urls: 'http://192.0.2.2:2380', name: n2}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704","member_id":"2726586781071549536","revision":"6","raft_term":"2"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.3:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=84f6e37d896118ce rtt=176.935µs)', error: 'dial tcp 192.0.2.3:2380: connect: connection refused', example: &id029 '{"level":"warn","ts":"2027-01-01T05:54:26.794679Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"176.935µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}', times: 7, first: 1798782837.0, last: 1798782867.0}]
    n3: !evidence.NodeEvidence
      probes: *id016
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::a021:6fff:fef5:a8cb']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /opt/etcd/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /var/lib/etcd/data: null
        /var/lib/etcd/data/member: null
        /var/lib/etcd/data/member/snap: null
        /var/lib/etcd/data/member/snap/db: null
        /var/lib/etcd/data/member/wal: null
        /var/lib/etcd/data/member/wal/*: null
        /var/lib/etcd: null
        /opt/etcd/etcd: !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798782824.9707}
        /opt/etcd: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1798782825.2267}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 363, mode: 420, owner: root, group: root, changed: 1798782837.5987}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1798782837.5987}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 235, mode: 420, owner: root, group: root, changed: 1798782825.6027}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1798782829.7027}
        /srv/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798782831.2442}
        /srv/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798782831.8867}
        /srv/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798782831.2444}
        /srv/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798782836.4787}
        /srv/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798782836.4227}
        /srv/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798782832.9067}
      surroundings: !surroundings.Surroundings
        defined_in: *id019
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /etc/systemd/system/etcd.service}, *id023, !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28903, where: systemd's default for TasksMax}, *id024]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: {/srv/etcd/data: *id015, /opt/etcd/etcd: *id015}
        listeners: {22: sshd (pid 31)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: its working directory is missing or inaccessible (200/CHDIR), values: {WorkingDirectory: /var/lib/etcd}, paths: [/var/lib/etcd]}
      booted: 1798763881
      clock: [-2.3198, 0.4915]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.3:2380', listen-peer-urls: 'http://192.0.2.3:2380', advertise-client-urls: 'http://192.0.2.3:2379', listen-client-urls: 'http://192.0.2.3:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798782833.0
        had_data: false
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1798782832.0
        version: 3.5.36
        logged:
          max-cpu-set: '2'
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
          initial-advertise-peer-urls: http://192.0.2.3:2380
          listen-peer-urls: http://192.0.2.3:2380
          advertise-client-urls: http://192.0.2.3:2379
          listen-client-urls: http://192.0.2.3:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id011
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://192.0.2.3:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://192.0.2.3:2380', initial-cluster: *id011, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.3:2379', listen-peer-urls: 'http://192.0.2.3:2380', name: n3}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - &id031 '{"level":"warn","ts":"2027-01-01T05:53:51.237349Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id032 '{"level":"warn","ts":"2027-01-01T05:53:51.890249Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - Started etcd.service - etcd.
      - Stopping etcd.service - etcd...
      - &id033 '{"level":"warn","ts":"2027-01-01T05:53:56.416711Z","caller":"embed/serve.go:181","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}'
      - &id034 '{"level":"warn","ts":"2027-01-01T05:53:56.416742Z","caller":"embed/serve.go:183","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}'
      - &id035 '{"level":"warn","ts":"2027-01-01T05:53:56.427413Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"c36145d0ee4a22b8"}'
      - &id036 '{"level":"warn","ts":"2027-01-01T05:53:56.427503Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"c36145d0ee4a22b8"}'
      - &id037 '{"level":"warn","ts":"2027-01-01T05:53:56.427839Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"84f6e37d896118ce","remote-peer-id":"c36145d0ee4a22b8","error":"context canceled"}'
      - &id038 '{"level":"warn","ts":"2027-01-01T05:53:56.427863Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c36145d0ee4a22b8","error":"failed to read c36145d0ee4a22b8 on stream MsgApp v2 (context canceled)"}'
      - &id039 '{"level":"warn","ts":"2027-01-01T05:53:56.427942Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"84f6e37d896118ce","remote-peer-id":"c36145d0ee4a22b8","error":"context canceled"}'
      - &id040 '{"level":"warn","ts":"2027-01-01T05:53:56.444762Z","caller":"rafthttp/http.go:413","msg":"failed to find remote peer in cluster","local-member-id":"84f6e37d896118ce","remote-peer-id-stream-handler":"84f6e37d896118ce","remote-peer-id-from":"25d6c83b370ba460","cluster-id":"5826cbb158a20288"}'
      - 'etcd.service: Deactivated successfully.'
      - 'etcd.service: Scheduled restart job, restart counter is at 5.'
      - Stopped etcd.service - etcd.
      - Starting etcd.service - etcd...
      - &id026 'etcd.service: Changing to the requested working directory failed: No such file or directory'
      - &id025 'etcd.service: Failed at step CHDIR spawning /opt/etcd/etcd: No such file or directory'
      - &id041 'etcd.service: Main process exited, code=exited, status=200/CHDIR'
      - 'etcd.service: Failed with result ''exit-code''.'
      - Failed to start etcd.service - etcd.
      exit_error: *id025
      was_shut_down: true
      last_logged: 1798782837.4839
      log_command: journalctl -n 100 -u etcd.service
      trial: ''
      warnings:
      - !evidence.LogGroup {key: 'other: etcd.service: Failed with result ''exit-code''.: ', topic: !evidence.LogTopic OTHER, text: 'etcd.service: Failed with result ''exit-code''.', error: '', example: 'etcd.service: Failed with result ''exit-code''.', times: 4, first: 1798782854.0, last: 1798782869.0}
      - !evidence.LogGroup {key: 'other: Failed to start etcd.service - etcd.: ', topic: !evidence.LogTopic OTHER, text: Failed to start etcd.service - etcd., error: '', example: Failed to start etcd.service - etcd., times: 4, first: 1798782854.0, last: 1798782869.0}
      - !evidence.LogGroup {key: 'other: etcd.service: Changing to the requested working directory failed: No such file or directory: ', topic: !evidence.LogTopic OTHER, text: *id026, error: '', example: *id026, times: 3, first: 1798782854.0, last: 1798782869.0}
      - !evidence.LogGroup {key: 'other: etcd.service: Failed at step CHDIR spawning /opt/etcd/etcd: No such file or directory: ', topic: !evidence.LogTopic OTHER, text: *id025, error: '', example: *id025, times: 3, first: 1798782854.0, last: 1798782869.0}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: true, took: 0.5601}, !health.EndpointHealth {endpoint: 'http://192.0.2.2:2379', name: n2, health: true, took: 0.2307}, !health.EndpointHealth {endpoint: 'http://192.0.2.3:2379', name: n3, health: false, took: 0.0014, error: *id027}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id028 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[*id028, *id028]]
refused_commands: []
logs:
  25d6c83b370ba460: !logs.Log
    recent:
    - [1798782865.7274, Starting etcd.service - etcd...]
    - [1798782831.004, '{"level":"warn","ts":"2027-01-01T05:53:51.003962Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798782831.6779, '{"level":"warn","ts":"2027-01-01T05:53:51.677918Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798782832.3491, Started etcd.service - etcd.]
    - [1798782836.4171, '{"level":"warn","ts":"2027-01-01T05:53:56.417129Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1798782836.4244, '{"level":"warn","ts":"2027-01-01T05:53:56.424355Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1798782836.4441, '{"level":"warn","ts":"2027-01-01T05:53:56.444068Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node 25d6c83b370ba460)"}']
    - [1798782841.7663, '{"level":"warn","ts":"2027-01-01T05:54:01.766281Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1798782841.7994, '{"level":"warn","ts":"2027-01-01T05:54:01.799415Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}']
    - [1798782866.7657, '{"level":"warn","ts":"2027-01-01T05:54:26.765670Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"130.64µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1798782866.7947, *id029]
    startup_error: ''
    slow_clients: []
  c36145d0ee4a22b8: !logs.Log
    recent:
    - [1798782865.7274, Starting etcd.service - etcd...]
    - [1798782830.8836, '{"level":"warn","ts":"2027-01-01T05:53:50.883636Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798782831.1988, '{"level":"warn","ts":"2027-01-01T05:53:51.198826Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798782832.3392, Started etcd.service - etcd.]
    - [1798782836.431, '{"level":"warn","ts":"2027-01-01T05:53:56.431014Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1798782836.4313, '{"level":"warn","ts":"2027-01-01T05:53:56.431326Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}']
    - [1798782836.4465, '{"level":"warn","ts":"2027-01-01T05:53:56.446463Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}']
    - [1798782836.7911, '{"level":"warn","ts":"2027-01-01T05:53:56.791129Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1798782841.3277, '{"level":"warn","ts":"2027-01-01T05:54:01.327707Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}']
    - [1798782866.3643, '{"level":"warn","ts":"2027-01-01T05:54:26.364335Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"702.294µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1798782866.3643, '{"level":"warn","ts":"2027-01-01T05:54:26.364294Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"679.367µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1798782868.3845, '{"level":"warn","ts":"2027-01-01T05:54:28.384504Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"http://192.0.2.3:2380/version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}']
    - [1798782868.3846, *id030]
    startup_error: ''
    slow_clients: []
  84f6e37d896118ce: !logs.Log
    recent:
    - [1798782831.2373, *id031]
    - [1798782831.8902, *id032]
    - [1798782832.347, Started etcd.service - etcd.]
    - [1798782832.3862, Stopping etcd.service - etcd...]
    - [1798782836.4167, *id033]
    - [1798782836.4167, *id034]
    - [1798782836.4274, *id035]
    - [1798782836.4275, *id036]
    - [1798782836.4278, *id037]
    - [1798782836.4279, *id038]
    - [1798782836.4279, *id039]
    - [1798782836.4448, *id040]
    - [1798782837.4839, 'etcd.service: Deactivated successfully.']
    - [1798782837.4839, 'etcd.service: Scheduled restart job, restart counter is at 6.']
    - [1798782837.4839, Stopped etcd.service - etcd.]
    - [1798782837.4839, *id026]
    - [1798782837.4839, *id025]
    - [1798782837.4839, Starting etcd.service - etcd...]
    - [1798782837.4839, *id041]
    - [1798782837.4839, 'etcd.service: Failed with result ''exit-code''.']
    - [1798782837.4839, Failed to start etcd.service - etcd.]
    startup_error: ''
    slow_clients: []
