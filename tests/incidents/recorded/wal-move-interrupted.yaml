about: a move of a separate WAL was interrupted, and its latch is left
expected:
  first: critical fence-left confirmed
  members:
  - n2
  fix: start-node 25d6c83b370ba460

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 14078610673790231224, revision: 11, raft_term: 3, version: 3.6.17, db_size: 36864, leader: 14078610673790231224, raft_index: 29, raft_applied_index: 29, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.085, read_at: 1665.2649, answered_at: 1665.2649, mean_rtt: 0.0918, rtt_step: 0.1, answering_since: 1654.2746}
      member: &id001 !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}
      node: &id004 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 2418; pid file /srv/n1/etcd.pid
        pid: 2418
        member_name: n1
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /srv/n1/disk/etcd
        details: [[disk, '22 GB free of 22 GB, 12 GB free of 13 GB']]
        disks: [[21458034688, 21474836480], [12508766208, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
    - !cluster.EndpointRow
      endpoint: http://192.0.2.2:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id031 'connection refused: nothing listens on 192.0.2.2:2379 of n2', read_at: 1665.2403, has_failed: true}
      member: &id002 !cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}
      node: &id005 !cluster.Node
        name: n2
        run_state: !cluster.RunState STOPPED
        detail: pid 2635 of /srv/n2/etcd.pid is gone
        member_name: n2
        peer_urls: ['http://192.0.2.2:2380']
        client_urls: ['http://192.0.2.2:2379']
        data_dir: /srv/n2/disk/etcd
        details: [[disk, '21 GB free of 22 GB, 13 GB free of 13 GB']]
        disks: [[21394030592, 21474836480], [12636766208, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
    - !cluster.EndpointRow
      endpoint: http://192.0.2.3:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 6351988287009325704, member_id: 9581095385592568014, revision: 11, raft_term: 3, version: 3.6.17, db_size: 28672, leader: 14078610673790231224, raft_index: 29, raft_applied_index: 29, db_size_in_use: 28672, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0455, read_at: 1665.2488, answered_at: 1665.2488, mean_rtt: 0.092, rtt_step: 0.2, answering_since: 1654.3004}
      member: &id003 !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 2403; pid file /srv/n3/etcd.pid
        pid: 2403
        member_name: n3
        peer_urls: ['http://192.0.2.3:2380']
        client_urls: ['http://192.0.2.3:2379']
        data_dir: /srv/n3/disk/etcd
        details: [[disk, '22 GB free of 22 GB, 12 GB free of 13 GB']]
        disks: [[21458034688, 21474836480], [12508766208, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 1665.5273
    wall_time: 1798921374.698
    seq: 30
    history: [[1654.2746, 11], [1665.2649, 11]]
    measures:
      http://192.0.2.1:2379: !measures.Measures
        at: 1665.0597
        member: c36145d0ee4a22b8
        started: 1798921347.77
        uptime: 26.1496
        seconds: 10.5695
        fsync: 0.001
        slow_fsyncs: [0, 3]
        commit: 0.001
        slow_commits: [0, 1]
        active_peers: !set [84f6e37d896118ce]
        lost_messages: {25d6c83b370ba460: 10.1234}
        proposals: 0.2838
        calls: 13.0
        size: 36864.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 59604992.0
        own_memory: 31226120.0
        files: 25.0
        max_files: 20000.0
        received: 0.7569
        watchers: 0.0
        slow_watchers: 0.0
        keys: 3.0
        compact_revision: -1.0
        clock: [-0.3108, 0.3392]
        traffic:
        - !traffic.Traffic {seconds: 10.5695, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 10}, ours: {OK: 10}}}, held: &id007 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: -1, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 1017.0, cpu: 0.24}
        - !traffic.Traffic
          seconds: 26.1496
          methods:
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}
            LeaseGrant: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}
            LeaseRevoke: !traffic.Calls {codes: {OK: 1}, timed: 2, spent: 0.0003, is_apply_time: true}
            MemberList: !traffic.Calls {codes: {OK: 8}, ours: {OK: 3}}
            Put: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0002, is_apply_time: true}
            Range: !traffic.Calls {codes: {OK: 5}, timed: 5, spent: 0.0003, is_apply_time: true, ours: {OK: 1}}
            Status: !traffic.Calls {codes: {OK: 20}, ours: {OK: 11}}
            Txn: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0002, is_apply_time: true}
          held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: -1, !traffic.Held CONNECTIONS: 25}
          received: 448.0
          sent: 4422.0
          cpu: 0.58
          deleted: 1.0
        served_since: 1664.0837
      http://192.0.2.3:2379: !measures.Measures
        at: 1665.1356
        member: 84f6e37d896118ce
        started: 1798921350.9
        uptime: 23.1266
        seconds: 10.6182
        fsync: 0.001
        slow_fsyncs: [0, 3]
        commit: 0.001
        slow_commits: [0, 1]
        round_trips: {25d6c83b370ba460: 0.0}
        active_peers: !set [c36145d0ee4a22b8]
        proposals: 0.2825
        calls: 13.0
        size: 28672.0
        in_use: 28672.0
        quota: 2147483648.0
        memory: 60399616.0
        own_memory: 33397000.0
        files: 25.0
        max_files: 20000.0
        received: 0.7534
        watchers: 0.0
        slow_watchers: 0.0
        keys: 3.0
        compact_revision: -1.0
        clock: [-0.2797, 0.3119]
        traffic:
        - !traffic.Traffic {seconds: 10.6182, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 10}, ours: {OK: 11}}}, held: *id007, received: 8.0, sent: 1017.0, cpu: 0.24}
        - !traffic.Traffic
          seconds: 23.1266
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 6}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0004, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 17}, ours: {OK: 12}}}
          held: *id008
          received: 26.0
          sent: 2682.0
          cpu: 0.5
          deleted: 1.0
        served_since: 1664.0543
    facts: !facts.ClusterFacts
      settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}
      valid_since: 1798921362.6144
      storage: &id011 {n1: &id009 !mounts.NodeStorage {has_data: true}, n2: *id009, n3: *id009}
    location: !location.Location {sites: [['http://192.0.2.1:2380', n1#01a41dba316e /srv/n1/disk/etcd], ['http://192.0.2.1:2380', 'n1#01a41dba316e http://192.0.2.1:2379'], ['http://192.0.2.2:2380', n2#01a41dba316e /srv/n2/disk/etcd], ['http://192.0.2.2:2380', 'n2#01a41dba316e http://192.0.2.2:2379'], ['http://192.0.2.3:2380', n3#01a41dba316e /srv/n3/disk/etcd], ['http://192.0.2.3:2380', 'n3#01a41dba316e http://192.0.2.3:2379']], addresses: [[host, '192.0.2.1:22 /srv/n1/etcd.pid'], [host, '192.0.2.2:22 /srv/n2/etcd.pid'], [host, '192.0.2.3:22 /srv/n3/etcd.pid']]}
    emptied_nodes: !set []
    outdated_records: [!unfinished.OperationRecord {id: efb4aef5d2ce, plan: efb4aef5d2ce, action: restore, operator: root@machine, started: '2027-01-02T20:21:35.688+00:00', archives: [the directory *efb4aef5d2ce of n1, the directory *efb4aef5d2ce of n2, the directory *efb4aef5d2ce of n3], voters: 3, founds: 6574847828979912778, is_own: true, is_repaired: true, revision: 6, raft_term: 2}]
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.1:2379', where: /srv/n1/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /srv/n1/disk/etcd, where: /srv/n1/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /srv/n1/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.1:2380', where: /srv/n1/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id010 'n1=http://192.0.2.1:2380,n2=http://192.0.2.2:2380,n3=http://192.0.2.3:2380', where: /srv/n1/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/n1/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.1:2379', where: /srv/n1/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.1:2380', where: /srv/n1/etcd.yaml}
          name: !setting.Setting {name: name, value: n1, where: /srv/n1/etcd.yaml}
          wal-dir: !setting.Setting {name: wal-dir, value: /srv/n1/w/wal, where: /srv/n1/etcd.yaml}
        is_verified: true
      n2: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.2:2379', where: /srv/n2/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /srv/n2/disk/etcd, where: /srv/n2/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /srv/n2/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.2:2380', where: /srv/n2/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n2=http://192.0.2.2:2380', where: /srv/n2/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: existing, where: /srv/n2/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.2:2379', where: /srv/n2/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.2:2380', where: /srv/n2/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /srv/n2/etcd.yaml}
          wal-dir: !setting.Setting {name: wal-dir, value: /srv/n2/w/wal, where: /srv/n2/etcd.yaml}
        is_verified: true
      n3: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.3:2379', where: /srv/n3/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /srv/n3/disk/etcd, where: /srv/n3/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /srv/n3/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.3:2380', where: /srv/n3/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: /srv/n3/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/n3/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.3:2379', where: /srv/n3/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.3:2380', where: /srv/n3/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /srv/n3/etcd.yaml}
          wal-dir: !setting.Setting {name: wal-dir, value: /srv/n3/w/wal, where: /srv/n3/etcd.yaml}
        is_verified: true
    valid_since: 1798921362.6144
    storage: *id011
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id016
        http://192.0.2.1:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id012 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.1]}
        http://192.0.2.3:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.3]}
        http://192.0.2.1:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.1], cluster_id: 5826cbb158a20288, members: &id013 [!cluster.Member {id: 2726586781071549536, name: n2, peer_urls: ['http://192.0.2.2:2380'], client_urls: ['http://192.0.2.2:2379']}, !cluster.Member {id: 9581095385592568014, name: n3, peer_urls: ['http://192.0.2.3:2380'], client_urls: ['http://192.0.2.3:2379']}, !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}]}
        http://192.0.2.3:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.3], cluster_id: 5826cbb158a20288, members: *id013}
      addresses: [192.0.2.1, 192.0.2.2, 192.0.2.3]
      loopbacks: [127.0.0.1, '::1']
      sockets: &id017 [!evidence.Address {scheme: '', host: 192.0.2.1, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 22}]
      account: root
      binary: /srv/n1/bin/etcd
      sources: [/srv/n1/etcd.yaml]
      files:
        /srv/n1/disk/etcd/.touch: null
        /srv/n1/bin/etcd: &id018 !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1798919918.4555}
        /srv/n1/bin: &id019 !evidence.FileStatus {is_directory: true, size: 4096, mode: 493, owner: root, group: root, changed: 1798919918.4555}
        /srv/n1/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 411, mode: 420, owner: root, group: root, changed: 1798921345.2795}
        /srv/n1: !evidence.FileStatus {is_directory: true, size: 340, mode: 493, owner: root, group: root, changed: 1798921345.2795}
        /srv/n1/disk/etcd: &id014 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798921347.9755}
        /srv/n1/disk/etcd/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798921348.1635}
        /srv/n1/disk/etcd/member/snap: *id014
        /srv/n1/disk/etcd/member/snap/db: &id027 !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1798921366.1795}
        /srv/n1/w/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798921348.0195}
        /srv/n1/w/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1798921379.7955}
      surroundings: !surroundings.Surroundings
        limits: &id028 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 25}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id020 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id029 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 63012864
        file_systems: {/srv/n1/disk/etcd: !surroundings.FileSystem {point: /srv/n1/disk, options: !set [mode=755, relatime, rw, size=20971520k], free: 21458034688, size: 21474836480, free_inodes: 3085143, inodes: 3085148}, /srv/n1/w/wal: !surroundings.FileSystem {point: /srv/n1/w, options: !set [relatime, rw], free: 12508766208, size: 12636766208, free_inodes: 3085144, inodes: 3085148}, /srv/n1/bin/etcd: !surroundings.FileSystem {point: /srv/n1/bin, options: &id021 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, ro, rw], free: 76776910848, size: 270553174016, free_inodes: 16232205, inodes: 16777216}}
        mtu: {lo: 65536}
      started: 1798921347.77
      booted: 1798919709
      clock: [-0.9539, 0.8498]
      starts:
      - !evidence.Start
        settings: &id015 {etcd-version: 3.6.17, name: n1, data-dir: /srv/n1/disk/etcd, wal-dir: /srv/n1/w/wal, force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.1:2380', listen-peer-urls: 'http://192.0.2.1:2380', advertise-client-urls: 'http://192.0.2.1:2379', listen-client-urls: 'http://192.0.2.1:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798921290.302
        had_data: false
        member_id: c36145d0ee4a22b8
        cluster_id: 5826cbb158a20288
        began_at: 1798921289.7724
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n1
          data-dir: /srv/n1/disk/etcd
          wal-dir: /srv/n1/w/wal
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
          listen-client-urls: http://192.0.2.1:2379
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
        given: {config-file: /srv/n1/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings: *id015
        ready_at: 1798921349.7734
        member_id: c36145d0ee4a22b8
        cluster_id: 5826cbb158a20288
        began_at: 1798921347.9803
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n1
          data-dir: /srv/n1/disk/etcd
          wal-dir: /srv/n1/w/wal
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
          listen-client-urls: http://192.0.2.1:2379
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
        given: {config-file: /srv/n1/etcd.yaml}
        logs_flags: true
        revision: 6
        highest_revision: 6
        earlier_revision: 1
      log: []
      log_command: tail -n 100 /srv/n1/etcd.log
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"14078610673790231224", "revision":"11", "raft_term":"3"}}']
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'failed to get version: Get "http://192.0.2.2:2380/version": dial tcp 192.0.2.2:2380: connect: connection refused (remote-member-id=25d6c83b370ba460)', error: 'Get "http://192.0.2.2:2380/version": dial tcp 192.0.2.2:2380: connect: connection refused', example: &id034 '{"level":"warn","ts":"2027-01-02T20:22:57.790521Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"25d6c83b370ba460","error":"Get \"http://192.0.2.2:2380/version\": dial tcp 192.0.2.2:2380: connect: connection refused"}', times: 19, first: 1798921349.7772, last: 1798921377.7905}]
    n2: !evidence.NodeEvidence
      probes: *id016
      addresses: [192.0.2.1, 192.0.2.2, 192.0.2.3]
      loopbacks: [127.0.0.1, '::1']
      sockets: *id017
      binary: /srv/n2/bin/etcd
      sources: [/srv/n2/etcd.yaml]
      files:
        /srv/n2/w/wal: null
        /srv/n2/w/wal/*: null
        /srv/n2/bin/etcd: *id018
        /srv/n2/bin: *id019
        /srv/n2/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 366, mode: 420, owner: root, group: root, changed: 1798921301.4021}
        /srv/n2: !evidence.FileStatus {is_directory: true, size: 320, mode: 493, owner: root, group: root, changed: 1798921301.4021}
        /srv/n2/disk/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798921356.5284}
        /srv/n2/disk/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798921356.5315}
        /srv/n2/disk/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798921349.4715}
        /srv/n2/disk/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1798921355.4395}
        /srv/n2/disk/etcd/.touch: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798921356.5284}
      surroundings: !surroundings.Surroundings
        limits: [*id020]
        file_systems: {/srv/n2/disk/etcd: !surroundings.FileSystem {point: /srv/n2/disk, options: !set [mode=755, relatime, rw, size=20971520k], free: 21394030592, size: 21474836480, free_inodes: 3085138, inodes: 3085148}, /srv/n2/w/wal: !surroundings.FileSystem {point: /srv/n2/w, options: !set [relatime, rw], free: 12636766208, size: 12636766208, free_inodes: 3085147, inodes: 3085148}, /srv/n2/bin/etcd: !surroundings.FileSystem {point: /srv/n2/bin, options: *id021, free: 76776910848, size: 270553174016, free_inodes: 16232205, inodes: 16777216}}
        listeners: {22: sshd (pid 5)}
        mtu: {lo: 65536}
      booted: 1798919709
      clock: [-0.9012, 0.8115]
      starts:
      - !evidence.Start
        settings: &id022 {etcd-version: 3.6.17, name: n2, data-dir: /srv/n2/disk/etcd, wal-dir: /srv/n2/w/wal, force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.2:2380', listen-peer-urls: 'http://192.0.2.2:2380', advertise-client-urls: 'http://192.0.2.2:2379', listen-client-urls: 'http://192.0.2.2:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798921290.3001
        had_data: false
        member_id: 25d6c83b370ba460
        cluster_id: 5826cbb158a20288
        began_at: 1798921289.819
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n2
          data-dir: /srv/n2/disk/etcd
          wal-dir: /srv/n2/w/wal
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
          listen-client-urls: http://192.0.2.2:2379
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
        given: {config-file: /srv/n2/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings: *id022
        began_at: 1798921302.4506
        version: 3.6.17
        logged: &id023
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n2
          data-dir: /srv/n2/disk/etcd
          wal-dir: /srv/n2/w/wal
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
          listen-client-urls: http://192.0.2.2:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: existing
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
        given: {config-file: /srv/n2/etcd.yaml}
        logs_flags: true
        earlier_revision: 1
      - !evidence.Start
        settings: *id022
        ready_at: 1798921349.7746
        member_id: 25d6c83b370ba460
        cluster_id: 5826cbb158a20288
        began_at: 1798921349.477
        version: 3.6.17
        logged: *id023
        given: {config-file: /srv/n2/etcd.yaml}
        logs_flags: true
        revision: 6
        highest_revision: 6
        earlier_revision: 1
      - !evidence.Start
        settings: *id022
        began_at: 1798921356.9683
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n2
          data-dir: /srv/n2/disk/etcd
          wal-dir: /srv/n2/w/wal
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
          listen-client-urls: http://192.0.2.2:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: n2=http://192.0.2.2:2380
          initial-cluster-state: existing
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
        given: {config-file: /srv/n2/etcd.yaml}
        logs_flags: true
        earlier_revision: 6
      log:
      - &id036 '{"level":"warn","ts":"2027-01-02T20:22:36.968373Z","caller":"etcdmain/etcd.go:238","msg":"found invalid file under data directory","filename":".touch","data-dir":"/srv/n2/disk/etcd"}'
      - &id037 '{"level":"warn","ts":"2027-01-02T20:22:36.968451Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id038 '{"level":"error","ts":"2027-01-02T20:22:36.968799Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"cannot access data directory: open /srv/n2/disk/etcd/.touch: is a directory","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:114\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id025 '{"level":"fatal","ts":"2027-01-02T20:22:36.968921Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"cannot access data directory: open /srv/n2/disk/etcd/.touch: is a directory","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id024 'discovery failed: cannot access data directory: open /srv/n2/disk/etcd/.touch: is a directory'
      last_logged: 1798921356.9689
      failed_at: 1798921356.9689
      log_command: tail -n 100 /srv/n2/etcd.log
      trial: ''
      warnings:
      - !evidence.LogGroup
        key: 'crash: discovery failed: is a directory'
        topic: !evidence.LogTopic CRASH
        text: *id024
        error: 'cannot access data directory: open /srv/n2/disk/etcd/.touch: is a directory'
        example: *id025
        times: 2
        first: 1798921302.4516
        last: 1798921356.9689
      - !evidence.LogGroup
        key: 'peer down: : '
        topic: !evidence.LogTopic PEER_DOWN
        text: 'peer became inactive (message send to peer failed): failed to dial c36145d0ee4a22b8 on stream Message (peer c36145d0ee4a22b8 failed to find local node 25d6c83b370ba460) (peer-id=c36145d0ee4a22b8)'
        error: failed to dial c36145d0ee4a22b8 on stream Message (peer c36145d0ee4a22b8 failed to find local node 25d6c83b370ba460)
        example: &id035 '{"level":"warn","ts":"2027-01-02T20:21:37.610165Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c36145d0ee4a22b8","error":"failed to dial c36145d0ee4a22b8 on stream Message (peer c36145d0ee4a22b8 failed to find local node 25d6c83b370ba460)"}'
        times: 3
        first: 1798921297.5812
        last: 1798921297.6102
    n3: !evidence.NodeEvidence
      probes: *id016
      addresses: [192.0.2.1, 192.0.2.2, 192.0.2.3]
      loopbacks: [127.0.0.1, '::1']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.1, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 22}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 46449}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 22}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 37025}]
      account: root
      binary: /srv/n3/bin/etcd
      sources: [/srv/n3/etcd.yaml]
      files:
        /srv/n3/disk/etcd/.touch: null
        /srv/n3/bin/etcd: *id018
        /srv/n3/bin: *id019
        /srv/n3/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 411, mode: 420, owner: root, group: root, changed: 1798921346.5875}
        /srv/n3: !evidence.FileStatus {is_directory: true, size: 340, mode: 493, owner: root, group: root, changed: 1798921346.5875}
        /srv/n3/disk/etcd: &id026 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798921351.1715}
        /srv/n3/disk/etcd/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798921351.5875}
        /srv/n3/disk/etcd/member/snap: *id026
        /srv/n3/disk/etcd/member/snap/db: *id027
        /srv/n3/w/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798921351.2395}
        /srv/n3/w/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1798921381.3915}
      surroundings: !surroundings.Surroundings
        limits: *id028
        unlimited: *id029
        resident: 63037440
        file_systems: {/srv/n3/disk/etcd: !surroundings.FileSystem {point: /srv/n3/disk, options: !set [mode=755, relatime, rw, size=20971520k], free: 21458034688, size: 21474836480, free_inodes: 3085143, inodes: 3085148}, /srv/n3/w/wal: !surroundings.FileSystem {point: /srv/n3/w, options: !set [relatime, rw], free: 12508766208, size: 12636766208, free_inodes: 3085144, inodes: 3085148}, /srv/n3/bin/etcd: !surroundings.FileSystem {point: /srv/n3/bin, options: *id021, free: 76648857600, size: 270553174016, free_inodes: 16232196, inodes: 16777216}}
        mtu: {lo: 65536}
      started: 1798921350.9
      booted: 1798919709
      clock: [-0.9036, 1.1023]
      starts:
      - !evidence.Start
        settings: &id030 {etcd-version: 3.6.17, name: n3, data-dir: /srv/n3/disk/etcd, wal-dir: /srv/n3/w/wal, force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.3:2380', listen-peer-urls: 'http://192.0.2.3:2380', advertise-client-urls: 'http://192.0.2.3:2379', listen-client-urls: 'http://192.0.2.3:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798921290.2999
        had_data: false
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1798921289.8107
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n3
          data-dir: /srv/n3/disk/etcd
          wal-dir: /srv/n3/w/wal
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
          listen-client-urls: http://192.0.2.3:2379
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
        given: {config-file: /srv/n3/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings: *id030
        ready_at: 1798921351.7349
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1798921351.1691
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n3
          data-dir: /srv/n3/disk/etcd
          wal-dir: /srv/n3/w/wal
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
          listen-client-urls: http://192.0.2.3:2379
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
        given: {config-file: /srv/n3/etcd.yaml}
        logs_flags: true
        revision: 6
        highest_revision: 6
        earlier_revision: 1
      log: []
      log_command: tail -n 100 /srv/n3/etcd.log
      http_api: [200, '{"header":{"cluster_id":"6351988287009325704", "member_id":"9581095385592568014", "revision":"11", "raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.2:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=25d6c83b370ba460 rtt=0s)', error: 'dial tcp 192.0.2.2:2380: connect: connection refused', example: &id040 '{"level":"warn","ts":"2027-01-02T20:22:56.670244Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"25d6c83b370ba460","rtt":"0s","error":"dial tcp 192.0.2.2:2380: connect: connection refused"}', times: 25, first: 1798921297.5957, last: 1798921376.6702}
      - !evidence.LogGroup {key: 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=1787545150986168589 retry-timeout=500ms)', error: '', example: &id039 '{"level":"warn","ts":"2027-01-02T20:21:39.639780Z","caller":"etcdserver/v3_server.go:1016","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":1787545150986168589,"retry-timeout":"500ms"}', times: 2, first: 1798921299.1394, last: 1798921299.6398}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: true, took: 0.3458}, !health.EndpointHealth {endpoint: 'http://192.0.2.2:2379', name: n2, health: false, took: 0.0356, error: *id031}, !health.EndpointHealth {endpoint: 'http://192.0.2.3:2379', name: n3, health: true, took: 0.132}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id033 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[&id032 !health.Remedy {action: start-node, row: 25d6c83b370ba460}, *id032], [*id033, *id033]]
refused_commands: []
logs:
  c36145d0ee4a22b8: !logs.Log
    recent:
    - [1798921297.5631, '{"level":"error","ts":"2027-01-02T20:21:37.563149Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798921297.5632, '{"level":"error","ts":"2027-01-02T20:21:37.563206Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798921297.5809, '{"level":"warn","ts":"2027-01-02T20:21:37.580938Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.1:2379: use of closed network connection"}']
    - [1798921297.581, '{"level":"warn","ts":"2027-01-02T20:21:37.581013Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.1:2379: use of closed network connection"}']
    - [1798921297.5865, '{"level":"warn","ts":"2027-01-02T20:21:37.586514Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"25d6c83b370ba460","error":"context canceled"}']
    - [1798921297.6053, '{"level":"warn","ts":"2027-01-02T20:21:37.605280Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"84f6e37d896118ce"}']
    - [1798921297.6058, '{"level":"warn","ts":"2027-01-02T20:21:37.605795Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"84f6e37d896118ce"}']
    - [1798921297.6092, '{"level":"warn","ts":"2027-01-02T20:21:37.609248Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"context canceled"}']
    - [1798921297.6093, '{"level":"warn","ts":"2027-01-02T20:21:37.609292Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to read 84f6e37d896118ce on stream MsgApp v2 (context canceled)"}']
    - [1798921297.6095, '{"level":"warn","ts":"2027-01-02T20:21:37.609493Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"http: read on closed response body"}']
    - [1798921297.6111, '{"level":"warn","ts":"2027-01-02T20:21:37.611052Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"c36145d0ee4a22b8","remote-peer-id-stream-handler":"c36145d0ee4a22b8","remote-peer-id-from":"84f6e37d896118ce","cluster-id":"5826cbb158a20288"}']
    - [1798921297.6354, '{"level":"error","ts":"2027-01-02T20:21:37.635400Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.1:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798921347.9804, '{"level":"warn","ts":"2027-01-02T20:22:27.980353Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798921348.17, '{"level":"warn","ts":"2027-01-02T20:22:28.170042Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798921355.3766, '{"level":"warn","ts":"2027-01-02T20:22:35.376594Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"25d6c83b370ba460","error":"EOF"}']
    - [1798921355.3789, '{"level":"warn","ts":"2027-01-02T20:22:35.378888Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"25d6c83b370ba460","error":"EOF"}']
    - [1798921355.3815, '{"level":"warn","ts":"2027-01-02T20:22:35.381512Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"25d6c83b370ba460","error":"failed to dial 25d6c83b370ba460 on stream MsgApp v2 (peer 25d6c83b370ba460 failed to find local node c36145d0ee4a22b8)"}']
    - [1798921355.7701, '{"level":"warn","ts":"2027-01-02T20:22:35.770068Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"25d6c83b370ba460"}']
    - [1798921361.5136, '{"level":"warn","ts":"2027-01-02T20:22:41.513579Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"25d6c83b370ba460"}']
    - [1798921377.7905, '{"level":"warn","ts":"2027-01-02T20:22:57.790465Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://192.0.2.2:2380/version","remote-member-id":"25d6c83b370ba460","error":"Get \"http://192.0.2.2:2380/version\": dial tcp 192.0.2.2:2380: connect: connection refused"}']
    - [1798921377.7905, *id034]
    startup_error: ''
    slow_clients: []
  25d6c83b370ba460: !logs.Log
    recent:
    - [1798921297.5812, '{"level":"warn","ts":"2027-01-02T20:21:37.581202Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"c36145d0ee4a22b8","error":"EOF"}']
    - [1798921297.5827, '{"level":"warn","ts":"2027-01-02T20:21:37.582692Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"c36145d0ee4a22b8","error":"EOF"}']
    - [1798921297.6102, *id035]
    - [1798921349.6992, '{"level":"warn","ts":"2027-01-02T20:22:29.699179Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798921355.3651, '{"level":"error","ts":"2027-01-02T20:22:35.365076Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798921355.3651, '{"level":"error","ts":"2027-01-02T20:22:35.365140Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798921355.3657, '{"level":"warn","ts":"2027-01-02T20:22:35.365723Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.2:2379: use of closed network connection"}']
    - [1798921355.3657, '{"level":"warn","ts":"2027-01-02T20:22:35.365741Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.2:2379: use of closed network connection"}']
    - [1798921355.3708, '{"level":"warn","ts":"2027-01-02T20:22:35.370788Z","caller":"rafthttp/peer.go:180","msg":"failed to process Raft message","error":"raft: stopped"}']
    - [1798921355.3724, '{"level":"warn","ts":"2027-01-02T20:22:35.372407Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"c36145d0ee4a22b8"}']
    - [1798921355.3779, '{"level":"warn","ts":"2027-01-02T20:22:35.377889Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"c36145d0ee4a22b8"}']
    - [1798921355.3781, '{"level":"warn","ts":"2027-01-02T20:22:35.378084Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"c36145d0ee4a22b8","error":"context canceled"}']
    - [1798921355.3781, '{"level":"warn","ts":"2027-01-02T20:22:35.378098Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c36145d0ee4a22b8","error":"failed to read c36145d0ee4a22b8 on stream MsgApp v2 (context canceled)"}']
    - [1798921355.3782, '{"level":"warn","ts":"2027-01-02T20:22:35.378168Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"c36145d0ee4a22b8","error":"context canceled"}']
    - [1798921355.3822, '{"level":"warn","ts":"2027-01-02T20:22:35.382228Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"25d6c83b370ba460","remote-peer-id-stream-handler":"25d6c83b370ba460","remote-peer-id-from":"c36145d0ee4a22b8","cluster-id":"5826cbb158a20288"}']
    - [1798921355.445, '{"level":"error","ts":"2027-01-02T20:22:35.444984Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.2:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798921356.9684, *id036]
    - [1798921356.9685, *id037]
    - - 1798921356.9688
      - *id038
    - [1798921356.9689, *id025]
    startup_error: *id024
    slow_clients: []
  84f6e37d896118ce: !logs.Log
    recent:
    - [1798921297.6109, '{"level":"warn","ts":"2027-01-02T20:21:37.610942Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c36145d0ee4a22b8","error":"failed to dial c36145d0ee4a22b8 on stream MsgApp v2 (peer c36145d0ee4a22b8 failed to find local node 84f6e37d896118ce)"}']
    - [1798921298.3088, '{"level":"warn","ts":"2027-01-02T20:21:38.308773Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://192.0.2.1:2380/version","remote-member-id":"c36145d0ee4a22b8","error":"Get \"http://192.0.2.1:2380/version\": dial tcp 192.0.2.1:2380: connect: connection refused"}']
    - [1798921298.3088, '{"level":"warn","ts":"2027-01-02T20:21:38.308834Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"c36145d0ee4a22b8","error":"Get \"http://192.0.2.1:2380/version\": dial tcp 192.0.2.1:2380: connect: connection refused"}']
    - [1798921299.6398, *id039]
    - [1798921300.03, '{"level":"error","ts":"2027-01-02T20:21:40.029976Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798921300.1362, '{"level":"warn","ts":"2027-01-02T20:21:40.136201Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"1.497075124s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"context canceled"}']
    - [1798921300.1363, '{"level":"warn","ts":"2027-01-02T20:21:40.136318Z","caller":"v3rpc/interceptor.go:202","msg":"request stats","start time":"2027-01-02T20:21:38.639057Z","time spent":"1.497253088s","remote":"192.0.2.3:57652","response type":"/etcdserverpb.KV/Range","request count":0,"request size":8,"response count":0,"response size":0,"request content":"key:\"health\" "}']
    - [1798921300.1371, '{"level":"warn","ts":"2027-01-02T20:21:40.137063Z","caller":"etcdserver/server.go:1336","msg":"leadership transfer failed","local-member-id":"84f6e37d896118ce","error":"etcdserver: unhealthy cluster"}']
    - [1798921300.1373, '{"level":"warn","ts":"2027-01-02T20:21:40.137292Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}']
    - [1798921300.1373, '{"level":"warn","ts":"2027-01-02T20:21:40.137313Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}']
    - [1798921300.1375, '{"level":"warn","ts":"2027-01-02T20:21:40.137459Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"c36145d0ee4a22b8"}']
    - [1798921300.1684, '{"level":"error","ts":"2027-01-02T20:21:40.168425Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.3:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798921351.1692, '{"level":"warn","ts":"2027-01-02T20:22:31.169166Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798921351.5961, '{"level":"warn","ts":"2027-01-02T20:22:31.596069Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798921351.7372, '2027/01/02 20:22:33 WARNING: [core] [Server #3] grpc: Server.processUnaryRPC failed to write status: connection error: desc = "transport is closing"']
    - [1798921355.3663, '{"level":"warn","ts":"2027-01-02T20:22:35.366256Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"84f6e37d896118ce","remote-peer-id":"25d6c83b370ba460","error":"EOF"}']
    - [1798921355.3685, '{"level":"warn","ts":"2027-01-02T20:22:35.368478Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"84f6e37d896118ce","remote-peer-id":"25d6c83b370ba460","error":"EOF"}']
    - [1798921355.3817, '{"level":"warn","ts":"2027-01-02T20:22:35.381681Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"25d6c83b370ba460","error":"failed to dial 25d6c83b370ba460 on stream Message (peer 25d6c83b370ba460 failed to find local node 84f6e37d896118ce)"}']
    - [1798921361.6402, '{"level":"warn","ts":"2027-01-02T20:22:41.640223Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"84f6e37d896118ce","remote-peer-id":"25d6c83b370ba460"}']
    - [1798921361.6404, '{"level":"warn","ts":"2027-01-02T20:22:41.640393Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"84f6e37d896118ce","remote-peer-id":"25d6c83b370ba460"}']
    - [1798921376.67, '{"level":"warn","ts":"2027-01-02T20:22:56.670028Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"25d6c83b370ba460","rtt":"0s","error":"dial tcp 192.0.2.2:2380: connect: connection refused"}']
    - [1798921376.6702, *id040]
    startup_error: ''
    slow_clients: ['192.0.2.3 (host of n3): health: 1 request, 0 B returned']
