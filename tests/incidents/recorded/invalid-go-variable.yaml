about: 'etcd 3.7 on n3: GOMEMLIMIT=4Gi'
expected:
  first: critical start-failed likely
  members:
  - n3
  manual: on n3, repair what the error names, or undo the last change; keep the data directory; then run `etcdtui start n3`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-a.example.test:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 16569562963495176148, member_id: 9664553235805000639, revision: 16, raft_term: 2, version: 3.7.4, db_size: 204800, leader: 9664553235805000639, raft_index: 30, raft_applied_index: 30, db_size_in_use: 200704, storage_version: 3.7.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0235, read_at: 16570.5527, answered_at: 16570.5527, mean_rtt: 0.0701, rtt_step: 0.1, answering_since: 16563.8544}
      member: &id001 !cluster.Member {id: 9664553235805000639, name: n1, peer_urls: ['http://etcd-a.example.test:2380'], client_urls: ['http://etcd-a.example.test:2379']}
      node: &id004 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 33; pid file /run/etcd/etcd.pid
        pid: 33
        member_name: n1
        peer_urls: ['http://etcd-a.example.test:2380']
        client_urls: ['http://etcd-a.example.test:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474557952, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://etcd-b.example.test:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 16569562963495176148, member_id: 6060873612274200085, revision: 16, raft_term: 2, version: 3.7.4, db_size: 204800, leader: 9664553235805000639, raft_index: 30, raft_applied_index: 30, db_size_in_use: 200704, storage_version: 3.7.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0688, read_at: 16570.5849, answered_at: 16570.5849, mean_rtt: 0.094, rtt_step: 0.2, answering_since: 16563.627}
      member: &id002 !cluster.Member {id: 6060873612274200085, name: n2, peer_urls: ['http://etcd-b.example.test:2380'], client_urls: ['http://etcd-b.example.test:2379']}
      node: &id005 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: pid 33; pid file /run/etcd/etcd.pid
        pid: 33
        member_name: n2
        peer_urls: ['http://etcd-b.example.test:2380']
        client_urls: ['http://etcd-b.example.test:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474557952, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://etcd-c.example.test:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id024 'connection refused: nothing listens on etcd-c.example.test:2379 of n3', read_at: 16570.5301, has_failed: true}
      member: &id003 !cluster.Member {id: 1889529412486271982, name: n3, peer_urls: ['http://etcd-c.example.test:2380'], client_urls: ['http://etcd-c.example.test:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState STOPPED
        detail: pid 43 of /run/etcd/etcd.pid is gone
        member_name: n3
        peer_urls: ['http://etcd-c.example.test:2380']
        client_urls: ['http://etcd-c.example.test:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474607104, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 16571.4028
    wall_time: 1798729480.2813
    seq: 48
    history: [[16563.627, 16]]
    measures:
      http://etcd-b.example.test:2379: !measures.Measures
        at: 16570.5852
        member: 541c8c7040246e15
        started: 1798729456.22
        uptime: 23.1158
        seconds: 6.7831
        round_trips: {1a38f4fd4fe593ee: 0.0}
        active_peers: !set [861f63f6850253bf]
        proposals: 0.0
        calls: 7.0
        size: 204800.0
        in_use: 200704.0
        quota: 2147483648.0
        memory: 37003264.0
        own_memory: 23161112.0
        files: 23.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.128, 0.4718]
        traffic:
        - !traffic.Traffic {seconds: 6.7831, methods: {Status: !traffic.Calls {codes: {OK: 7}}}, held: &id007 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 518.0, cpu: 0.21}
        - !traffic.Traffic
          seconds: 23.1158
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 3, spent: 0.0131}, MemberList: !traffic.Calls {codes: {OK: 4}}, Put: !traffic.Calls {codes: {OK: 3}, timed: 3, spent: 0.0188}, Range: !traffic.Calls {codes: {OK: 3}, timed: 3, spent: 0.0224}, Status: !traffic.Calls {codes: {OK: 9}}, Txn: !traffic.Calls {codes: {OK: 3}, timed: 3, spent: 0.0137}}
          held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 23}
          received: 12498.0
          sent: 125024.0
          cpu: 0.52
      http://etcd-a.example.test:2379: !measures.Measures
        at: 16570.5642
        member: 861f63f6850253bf
        started: 1798729456.18
        uptime: 23.1477
        seconds: 6.5698
        round_trips: {1a38f4fd4fe593ee: 0.0}
        active_peers: !set [541c8c7040246e15]
        lost_messages: {1a38f4fd4fe593ee: 9.7415}
        proposals: 0.0
        calls: 8.0
        size: 204800.0
        in_use: 200704.0
        quota: 2147483648.0
        memory: 39628800.0
        own_memory: 24918280.0
        files: 23.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.115, 0.4851]
        traffic:
        - !traffic.Traffic {seconds: 6.5698, methods: {MemberList: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}}}, held: *id007, sent: 798.0, cpu: 0.22}
        - !traffic.Traffic
          seconds: 23.1477
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 3, spent: 0.0068}, MemberList: !traffic.Calls {codes: {OK: 4}}, Put: !traffic.Calls {codes: {OK: 3}, timed: 3, spent: 0.0063}, Range: !traffic.Calls {codes: {OK: 3}, timed: 3, spent: 0.008}, Status: !traffic.Calls {codes: {OK: 9}}, Txn: !traffic.Calls {codes: {OK: 4}, timed: 4, spent: 0.0295}}
          held: *id008
          received: 53348.0
          sent: 125239.0
          cpu: 0.59
    facts: !facts.ClusterFacts
      settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}
      valid_since: 1798729468.9388
      storage: &id011 {n1: &id009 !mounts.NodeStorage {has_data: true}, n2: *id009, n3: *id009}
    location: !location.Location {sites: [['http://etcd-a.example.test:2380', n1#44de84091ded /var/lib/etcd/data], ['http://etcd-a.example.test:2380', 'n1#44de84091ded http://192.0.2.11:2379'], ['http://etcd-b.example.test:2380', n2#4515aaa82804 /var/lib/etcd/data], ['http://etcd-b.example.test:2380', 'n2#4515aaa82804 http://192.0.2.12:2379'], ['http://etcd-c.example.test:2380', n3#0702d0c147d1 /var/lib/etcd/data], ['http://etcd-c.example.test:2380', 'n3#0702d0c147d1 http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-a.example.test:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-a.example.test:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id010 'n1=http://etcd-a.example.test:2380,n2=http://etcd-b.example.test:2380,n3=http://etcd-c.example.test:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.yaml}
        is_verified: true
      n2: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-b.example.test:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-b.example.test:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.yaml}
        is_verified: true
      n3: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-c.example.test:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-c.example.test:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798729468.9388
    storage: *id011
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id014
        http://etcd-a.example.test:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id012 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://etcd-b.example.test:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.12]}
        http://etcd-a.example.test:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: e5f2e9b9da9947d4, members: &id013 [!cluster.Member {id: 1889529412486271982, name: n3, peer_urls: ['http://etcd-c.example.test:2380'], client_urls: ['http://etcd-c.example.test:2379']}, !cluster.Member {id: 6060873612274200085, name: n2, peer_urls: ['http://etcd-b.example.test:2380'], client_urls: ['http://etcd-b.example.test:2379']}, !cluster.Member {id: 9664553235805000639, name: n1, peer_urls: ['http://etcd-a.example.test:2380'], client_urls: ['http://etcd-a.example.test:2379']}]}
        http://etcd-b.example.test:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: e5f2e9b9da9947d4, members: *id013}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::84fe:3fff:fe70:b9f3']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id015 !evidence.FileStatus {is_directory: false, size: 24764578, mode: 493, owner: root, group: root, changed: 1798713210.9046}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798729454.8878}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 413, mode: 420, owner: root, group: root, changed: 1798729456.9028}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798729456.8238}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729457.1956}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729459.2038}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729457.1958}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798729466.4518}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729459.2238}
        &id016 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: &id017 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798729489.9478}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id018 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 25}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96357}, &id021 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id019 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 42094592
        file_systems: &id020 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474557952, size: 21474836480, free_inodes: 3085456, inodes: 3085464}, /usr/local/bin/etcd: &id022 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12637888512, size: 12638060544, free_inodes: 3085369, inodes: 3085464}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798729456.18
      booted: 1798712908
      clock: [-1.334, 1.1695]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.7.4, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-a.example.test:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://etcd-a.example.test:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798729459.931
        had_data: false
        member_id: 861f63f6850253bf
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"16569562963495176148","member_id":"9664553235805000639","revision":"16","raft_term":"2"}}']
    n2: !evidence.NodeEvidence
      probes: *id014
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::cf4:47ff:fe15:2961']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id015
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798729455.6678}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 413, mode: 420, owner: root, group: root, changed: 1798729456.9533}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798729456.9028}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729457.2135}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729459.2118}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729457.2139}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798729466.4398}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729459.2358}
        *id016 : *id017
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id018
        unlimited: *id019
        resident: 40828928
        file_systems: *id020
        mtu: {lo: 65536, eth0: 1500}
      started: 1798729456.22
      booted: 1798712908
      clock: [-1.5772, 0.7726]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.7.4, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-b.example.test:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://etcd-b.example.test:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798729459.9338
        had_data: false
        member_id: 541c8c7040246e15
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"16569562963495176148","member_id":"6060873612274200085","revision":"16","raft_term":"2"}}']
    n3: !evidence.NodeEvidence
      probes: *id014
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::3cac:1ff:fec1:7122']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id015
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798729456.4078}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 413, mode: 420, owner: root, group: root, changed: 1798729457.0313}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798729456.9533}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729457.2504}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729459.2478}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729457.2509}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798729460.8438}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729460.8438}
        *id016 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798729460.8438}
      surroundings: !surroundings.Surroundings
        variables: {GOMEMLIMIT: 4Gi}
        defined_in: {GOMEMLIMIT: its start command}
        limits: [*id021]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474607104, size: 21474836480, free_inodes: 3085457, inodes: 3085464}, /usr/local/bin/etcd: *id022}
        listeners: {22: sshd (pid 30)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.914, 0.5401]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.7.4, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-c.example.test:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://etcd-c.example.test:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798729459.9383
        had_data: false
        member_id: 1a38f4fd4fe593ee
      log:
      - &id026 '{"level":"warn","ts":"2026-12-31T15:04:17.246321Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id027 '{"level":"warn","ts":"2026-12-31T15:04:19.254238Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id028 '{"level":"error","ts":"2026-12-31T15:04:20.843759Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}'
      - &id029 '{"level":"error","ts":"2026-12-31T15:04:20.844650Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}'
      - &id030 '{"level":"warn","ts":"2026-12-31T15:04:20.846446Z","caller":"embed/serve.go:192","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}'
      - &id031 '{"level":"warn","ts":"2026-12-31T15:04:20.846481Z","caller":"embed/serve.go:194","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}'
      - &id032 '{"level":"warn","ts":"2026-12-31T15:04:20.847453Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"861f63f6850253bf"}'
      - &id033 '{"level":"warn","ts":"2026-12-31T15:04:20.847500Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"861f63f6850253bf"}'
      - &id034 '{"level":"warn","ts":"2026-12-31T15:04:20.847798Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"1a38f4fd4fe593ee","remote-peer-id":"861f63f6850253bf","error":"context canceled"}'
      - &id035 '{"level":"warn","ts":"2026-12-31T15:04:20.847824Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"861f63f6850253bf","error":"failed to read 861f63f6850253bf on stream MsgApp v2 (context canceled)"}'
      - &id036 '{"level":"warn","ts":"2026-12-31T15:04:20.847929Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"1a38f4fd4fe593ee","remote-peer-id":"861f63f6850253bf","error":"context canceled"}'
      - &id037 '{"level":"error","ts":"2026-12-31T15:04:20.848594Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.13:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:902"}'
      - GOMEMLIMIT=4Gi
      - &id023 'fatal error: malformed GOMEMLIMIT; see `go doc runtime/debug.SetMemoryLimit`'
      - ''
      - 'runtime stack:'
      - runtime.throw({0x11951f7?, 0xa?})
      - &id038 "\truntime/panic.go:1229 +0x48 fp=0x7ffe9e8f8248 sp=0x7ffe9e8f8218 pc=0x48d7a8"
      - runtime.readGOMEMLIMIT()
      - &id039 "\truntime/mgcpacer.go:1424 +0xaf fp=0x7ffe9e8f8278 sp=0x7ffe9e8f8248 pc=0x43ae0f"
      - runtime.gcinit()
      - &id040 "\truntime/mgc.go:189 +0x2f fp=0x7ffe9e8f82a8 sp=0x7ffe9e8f8278 pc=0x42ecaf"
      - runtime.schedinit()
      - &id041 "\truntime/proc.go:899 +0x22f fp=0x7ffe9e8f8340 sp=0x7ffe9e8f82a8 pc=0x45794f"
      - runtime.rt0_go()
      - &id042 "\truntime/asm_amd64.s:373 +0x123 fp=0x7ffe9e8f8348 sp=0x7ffe9e8f8340 pc=0x493903"
      exit_error: *id023
      was_shut_down: true
      last_logged: 1798729461.8495
      failed_at: 1798729461.8495
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: ''
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-a.example.test:2379', name: n1, health: true, took: 0.148}, !health.EndpointHealth {endpoint: 'http://etcd-b.example.test:2379', name: n2, health: true, took: 0.1429}, !health.EndpointHealth {endpoint: 'http://etcd-c.example.test:2379', name: n3, health: false, took: 1.9579, error: *id024}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id025 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[*id025, *id025]]
refused_commands: []
logs:
  541c8c7040246e15: !logs.Log
    recent:
    - [1798729457.2016, '{"level":"warn","ts":"2026-12-31T15:04:17.201614Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798729459.2182, '{"level":"warn","ts":"2026-12-31T15:04:19.218171Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798729460.8468, '{"level":"warn","ts":"2026-12-31T15:04:20.846821Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"541c8c7040246e15","remote-peer-id":"1a38f4fd4fe593ee","error":"EOF"}']
    - [1798729460.8474, '{"level":"warn","ts":"2026-12-31T15:04:20.847359Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"541c8c7040246e15","remote-peer-id":"1a38f4fd4fe593ee","error":"EOF"}']
    - [1798729460.8486, '{"level":"warn","ts":"2026-12-31T15:04:20.848581Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"1a38f4fd4fe593ee","error":"failed to dial 1a38f4fd4fe593ee on stream MsgApp v2 (read tcp 192.0.2.12:57826->192.0.2.13:2380: read: connection reset by peer)"}']
    - [1798729465.9088, '{"level":"warn","ts":"2026-12-31T15:04:25.908756Z","caller":"rafthttp/stream.go:198","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"541c8c7040246e15","remote-peer-id":"1a38f4fd4fe593ee"}']
    - [1798729465.9089, '{"level":"warn","ts":"2026-12-31T15:04:25.908890Z","caller":"rafthttp/stream.go:198","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"541c8c7040246e15","remote-peer-id":"1a38f4fd4fe593ee"}']
    - [1798729489.2749, '{"level":"warn","ts":"2026-12-31T15:04:49.274941Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"1a38f4fd4fe593ee","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798729489.2751, '{"level":"warn","ts":"2026-12-31T15:04:49.275057Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"1a38f4fd4fe593ee","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    startup_error: ''
    slow_clients: []
  861f63f6850253bf: !logs.Log
    recent:
    - [1798729457.195, '{"level":"warn","ts":"2026-12-31T15:04:17.194972Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798729459.2102, '{"level":"warn","ts":"2026-12-31T15:04:19.210203Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798729460.8478, '{"level":"warn","ts":"2026-12-31T15:04:20.847786Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"861f63f6850253bf","remote-peer-id":"1a38f4fd4fe593ee","error":"EOF"}']
    - [1798729460.8482, '{"level":"warn","ts":"2026-12-31T15:04:20.848199Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"861f63f6850253bf","remote-peer-id":"1a38f4fd4fe593ee","error":"EOF"}']
    - [1798729460.8508, '{"level":"warn","ts":"2026-12-31T15:04:20.850843Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"1a38f4fd4fe593ee","error":"failed to dial 1a38f4fd4fe593ee on stream Message (read tcp 192.0.2.11:38700->192.0.2.13:2380: read: connection reset by peer)"}']
    - [1798729461.1105, '{"level":"warn","ts":"2026-12-31T15:04:21.110500Z","caller":"rafthttp/stream.go:227","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"861f63f6850253bf","remote-peer-id":"1a38f4fd4fe593ee"}']
    - [1798729464.2308, '{"level":"warn","ts":"2026-12-31T15:04:24.230814Z","caller":"rafthttp/stream.go:198","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"861f63f6850253bf","remote-peer-id":"1a38f4fd4fe593ee"}']
    - [1798729488.0109, '{"level":"warn","ts":"2026-12-31T15:04:48.010862Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://etcd-c.example.test:2380/version","remote-member-id":"1a38f4fd4fe593ee","error":"Get \"http://etcd-c.example.test:2380/version\": dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798729488.0109, '{"level":"warn","ts":"2026-12-31T15:04:48.010920Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"1a38f4fd4fe593ee","error":"Get \"http://etcd-c.example.test:2380/version\": dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798729489.2575, '{"level":"warn","ts":"2026-12-31T15:04:49.257492Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"1a38f4fd4fe593ee","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798729489.2576, '{"level":"warn","ts":"2026-12-31T15:04:49.257620Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"1a38f4fd4fe593ee","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    startup_error: ''
    slow_clients: []
  1a38f4fd4fe593ee: !logs.Log
    recent:
    - [1798729457.2463, *id026]
    - [1798729459.2542, *id027]
    - [1798729460.8438, *id028]
    - [1798729460.8447, *id029]
    - [1798729460.8464, *id030]
    - [1798729460.8465, *id031]
    - [1798729460.8475, *id032]
    - [1798729460.8475, *id033]
    - [1798729460.8478, *id034]
    - [1798729460.8478, *id035]
    - [1798729460.8479, *id036]
    - [1798729460.8486, *id037]
    - [1798729461.8495, GOMEMLIMIT=4Gi]
    - [1798729461.8495, *id023]
    - [1798729461.8495, '']
    - [1798729461.8495, 'runtime stack:']
    - [1798729461.8495, 'runtime.throw({0x11951f7?, 0xa?})']
    - [1798729461.8495, *id038]
    - [1798729461.8495, runtime.readGOMEMLIMIT()]
    - [1798729461.8495, *id039]
    - [1798729461.8495, runtime.gcinit()]
    - [1798729461.8495, *id040]
    - [1798729461.8495, runtime.schedinit()]
    - [1798729461.8495, *id041]
    - [1798729461.8495, runtime.rt0_go()]
    - [1798729461.8495, *id042]
    startup_error: ''
    slow_clients: []
