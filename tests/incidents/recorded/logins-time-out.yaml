about: clients log in for each request, and n1 is so short of CPU that all logins time out
expected:
  first: warning member-down likely
  members:
  - n1
  manual: repair the route, the login or the TLS settings; if it is slow, raise --timeout; start its etcd only if it still has its data
  others:
  - no-failure-tolerance
  - frequent-logins
  - peer-latency
  - requests-failing

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {reason: 'no token for the user within 9 s: there is no quorum, or it is overloaded', read_at: 3442.9176, has_failed: true, timed_out: true}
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
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 11063083019807938392, revision: 117, raft_term: 2, version: 3.5.36, db_size: 159744, leader: 15710769204203240913, raft_index: 260, raft_applied_index: 260, db_size_in_use: 159744}, reason: '', rtt: 0.0267, read_at: 3442.4333, answered_at: 3442.4333, mean_rtt: 0.056, rtt_step: 0.1, answering_since: 3424.7818}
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
        disks: [[21474594816, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 15710769204203240913, revision: 117, raft_term: 2, version: 3.5.36, db_size: 172032, leader: 15710769204203240913, raft_index: 260, raft_applied_index: 260, db_size_in_use: 159744}, reason: '', rtt: 0.0544, read_at: 3442.4736, answered_at: 3442.4736, mean_rtt: 0.057, rtt_step: 0.1, answering_since: 3424.9015}
      member: &id003 !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 34; pid file /run/etcd/etcd.pid
        pid: 34
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474582528, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 3443.0687
    wall_time: 1798744047.9659
    seq: 112
    history: [[3424.7818, 117], [3435.4669, 117]]
    measures:
      http://192.0.2.12:2379: !measures.Measures
        at: 3442.4507
        member: 9987f7644c4ed758
        started: 1798743978.65
        uptime: 68.3718
        seconds: 17.2286
        fsync: 0.001
        slow_fsyncs: [0, 12]
        round_trips: {a5fe4b7000d91599: 0.1601, da07dd5a1cae3dd1: 0.0027}
        active_peers: !set [a5fe4b7000d91599, da07dd5a1cae3dd1]
        proposals: 0.6965
        calls: 24.0
        size: 159744.0
        in_use: 159744.0
        quota: 2147483648.0
        memory: 46362624.0
        own_memory: 38844680.0
        files: 33.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 45.0
        compact_revision: -1.0
        clock: [-0.3262, 0.6032]
        traffic:
        - !traffic.Traffic {seconds: 17.2286, methods: &id007 {Status: !traffic.Calls {codes: {OK: 18}, ours: {OK: 18}}, MemberList: !traffic.Calls {codes: {OK: 6}, ours: {OK: 6}}}, held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 2436.0, cpu: 0.49}
        - !traffic.Traffic
          seconds: 68.3718
          methods:
            Status: !traffic.Calls {codes: {InvalidArgument: 3, OK: 20}, ours: {OK: 20, InvalidArgument: 2}}
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true}
            Authenticate: !traffic.Calls {codes: {OK: 1, Unknown: 1}, timed: 128, spent: 0.0111, is_apply_time: true, ours: {OK: 1}}
            MemberList: !traffic.Calls {codes: {OK: 8}, ours: {OK: 7}}
            Put: !traffic.Calls {codes: {OK: 1}, timed: 112, spent: 0.0128, is_apply_time: true}
            Range: !traffic.Calls {codes: {OK: 2}, ours: {OK: 1}}
            Txn: !traffic.Calls {codes: {OK: 1}, timed: 4, spent: 0.0006, is_apply_time: true}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 33}
          received: 4202.0
          sent: 44166.0
          cpu: 1.56
        has_users: true
      http://192.0.2.13:2379: !measures.Measures
        at: 3442.4741
        member: da07dd5a1cae3dd1
        started: 1798743978.69
        uptime: 68.331
        seconds: 17.2276
        fsync: 0.001
        slow_fsyncs: [0, 12]
        round_trips: {9987f7644c4ed758: 0.0033, a5fe4b7000d91599: 0.1127}
        active_peers: !set [9987f7644c4ed758, a5fe4b7000d91599]
        proposals: 0.6966
        calls: 24.0
        size: 172032.0
        in_use: 159744.0
        quota: 2147483648.0
        memory: 44777472.0
        own_memory: 39061784.0
        files: 34.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 45.0
        compact_revision: -1.0
        clock: [-0.3504, 0.6286]
        traffic:
        - !traffic.Traffic {seconds: 17.2276, methods: *id007, held: *id008, sent: 2436.0, cpu: 0.53}
        - !traffic.Traffic
          seconds: 68.331
          methods:
            Status: !traffic.Calls {codes: {InvalidArgument: 3, OK: 20}, ours: {OK: 20, InvalidArgument: 2}}
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true}
            Authenticate: !traffic.Calls {codes: {OK: 2}, timed: 128, spent: 0.0216, is_apply_time: true, ours: {OK: 1}}
            MemberList: !traffic.Calls {codes: {OK: 8}, ours: {OK: 7}}
            Put: !traffic.Calls {codes: {OK: 1}, timed: 112, spent: 0.0121, is_apply_time: true}
            Range: !traffic.Calls {codes: {OK: 1}}
            Txn: !traffic.Calls {codes: {OK: 1}, timed: 4, spent: 0.0072, is_apply_time: true}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 34}
          received: 4194.0
          sent: 44188.0
          cpu: 1.76
        has_users: true
      http://192.0.2.11:2379: !measures.Measures
        at: 3433.8766
        member: a5fe4b7000d91599
        started: 1798743978.61
        uptime: 59.6079
        seconds: 8.296
        fsync: 0.001
        slow_fsyncs: [0, 6]
        active_peers: !set [9987f7644c4ed758, da07dd5a1cae3dd1]
        proposals: 0.7232
        calls: 21.0
        failed_calls: 12.0
        size: 172032.0
        in_use: 159744.0
        quota: 2147483648.0
        memory: 47489024.0
        own_memory: 39647496.0
        files: 37.0
        max_files: 20000.0
        received: 27.0008
        watchers: 0.0
        slow_watchers: 0.0
        keys: 45.0
        compact_revision: -1.0
        clock: [-0.556, 1.1094]
        traffic:
        - !traffic.Traffic {seconds: 8.296, methods: {Status: !traffic.Calls {codes: {InvalidArgument: 9}, ours: {InvalidArgument: 5}}, Authenticate: !traffic.Calls {codes: {Unknown: 12}, open: 10, timed: 6, spent: 0.0003, is_apply_time: true}}, held: *id008, received: 224.0, cpu: 1.78}
        - !traffic.Traffic
          seconds: 59.6079
          methods:
            AuthEnable: !traffic.Calls {codes: {FailedPrecondition: 1, OK: 1}, timed: 2, spent: 0.0005, is_apply_time: true}
            Status: !traffic.Calls {codes: {InvalidArgument: 13}, ours: {InvalidArgument: 7}}
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true}
            Authenticate: !traffic.Calls {codes: {OK: 109, Unknown: 20}, open: 10, timed: 122, spent: 0.0244, is_apply_time: true}
            MemberList: !traffic.Calls {codes: {OK: 1}}
            Put: !traffic.Calls {codes: {OK: 110}, timed: 112, spent: 0.0353, is_apply_time: true}
            Range: !traffic.Calls {codes: {OK: 1}}
            RoleAdd: !traffic.Calls {codes: {OK: 1}}
            Txn: !traffic.Calls {codes: {OK: 2}, timed: 4, spent: 0.0008, is_apply_time: true}
            UserAdd: !traffic.Calls {codes: {OK: 1}}
            UserGrantRole: !traffic.Calls {codes: {OK: 1}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 37}
          received: 48304.0
          sent: 49852.0
          cpu: 16.12
        has_users: true
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798744025.6887, storage: &id011 {n1: &id009 !mounts.NodeStorage {has_data: true}, n2: *id009, n3: *id009}}
    timeout: 9.0
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#38b296d89f03 /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#38b296d89f03 http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#f31c377aef01 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#f31c377aef01 http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#d5d30c001380 /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#d5d30c001380 http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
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
    valid_since: 1798744025.6887
    storage: *id011
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id020
        http://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id012 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.12]}
        http://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.13]}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 121a06afa8ad6388, members: &id013 [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}, !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}]}
        http://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 121a06afa8ad6388, members: *id013}
        http://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 121a06afa8ad6388, members: *id013}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::5849:80ff:fe1a:3964']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id021 !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798741023.3621}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743977.594}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798743979.4708}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743979.43}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743979.6255}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743979.638}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743979.6257}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744026.746}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743979.65}
        &id022 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744056.97}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 38}, &id023 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id024 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id025 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 48590848
        file_systems: &id032 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474582528, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id026 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636549120, size: 12636766208, free_inodes: 3085048, inodes: 3085148}}
        oom_kills: &id027
        - !surroundings.OomKill {time: 1798743386.1671, is_own: false, used: 30019584, limit: &id033 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31461376, where: &id014 the cgroup /kubelab-c7b7c216/kubepods/burstable/pod0bc8614d-e9cf-46be-96d1-d58377c1fe46}}
        - !surroundings.OomKill {time: 1798743388.7343, is_own: false, used: 30035968, limit: &id015 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31457280, where: *id014}}
        - !surroundings.OomKill {time: 1798743401.144, is_own: false, used: 30072832, limit: *id015}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743978.61
      booted: 1798740604
      clock: [-1.8398, 0.7669]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743980.1632
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: 121a06afa8ad6388
        began_at: 1798743979.6228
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
          initial-cluster: *id010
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
      log:
      - &id039 '{"level":"warn","ts":"2026-12-31T19:06:19.622903Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id040 '{"level":"warn","ts":"2026-12-31T19:06:19.643363Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - &id019 '{"level":"warn","ts":"2026-12-31T19:06:21.154197Z","caller":"etcdserver/util.go:136","msg":"failed to apply request","took":"134.373µs","request":"header:<ID:1556454149715294729 > auth_enable:<> ","response":"","error":"auth: root user does not have root role"}'
      - &id041 '{"level":"warn","ts":"2026-12-31T19:07:19.053799Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T19:07:18.627422Z","time spent":"426.363878ms","remote":"192.0.2.11:39584","response type":"/etcdserverpb.Auth/Authenticate","request count":-1,"request size":-1,"response count":-1,"response size":-1,"request content":""}'
      - &id018 '{"level":"warn","ts":"2026-12-31T19:07:31.351728Z","caller":"etcdserver/v3_server.go:1001","msg":"ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader","received-request-id":1556454149715295148}'
      - &id017 '{"level":"warn","ts":"2026-12-31T19:07:32.990379Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":1556454149715295156,"retry-timeout":"500ms"}'
      - &id016 '{"level":"warn","ts":"2026-12-31T19:07:34.182071Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T19:07:27.212190Z","time spent":"6.969870746s","remote":"192.0.2.100:46104","response type":"/etcdserverpb.Auth/Authenticate","request count":-1,"request size":-1,"response count":-1,"response size":-1,"request content":""}'
      last_logged: 1798744054.9509
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup
        key: 'slow: request stats of a slow call: '
        topic: !evidence.LogTopic SLOW
        text: request stats of a slow call (start time=2026-12-31T19:07:27.212190Z time spent=6.969870746s remote=192.0.2.100:46104 response type=/etcdserverpb.Auth/Authenticate request count=-1 request size=-1 response count=-1 response size=-1)
        error: ''
        example: *id016
        times: 154
        first: 1798743982.9852
        last: 1798744054.1821
      - !evidence.LogGroup {key: 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=1556454149715295156 retry-timeout=500ms)', error: '', example: *id017, times: 8, first: 1798744041.0276, last: 1798744052.9904}
      - !evidence.LogGroup {key: 'waiting: ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader: ', topic: !evidence.LogTopic WAITING, text: ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader (received-request-id=1556454149715295148), error: '', example: *id018, times: 3, first: 1798744043.3256, last: 1798744051.3517}
      - !evidence.LogGroup {key: &id028 'other: failed to apply request: root user does not have root role', topic: !evidence.LogTopic OTHER, text: 'failed to apply request: auth: root user does not have root role (took=134.373µs request=header:<ID:1556454149715294729 > auth_enable:<> )', error: 'auth: root user does not have root role', example: *id019, times: 1, first: 1798743981.1542, last: 1798743981.1542}
    n2: !evidence.NodeEvidence
      probes: *id020
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::50e2:40ff:fe60:f0e1']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id021
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743978.25}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798743979.4838}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743979.4708}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743979.6824}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743979.733}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743979.6826}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744026.686}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743979.758}
        *id022 : &id030 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744056.502}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id031 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 33}, *id023, *id024]
        unlimited: *id025
        resident: 46968832
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474594816, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id026}
        oom_kills: *id027
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743978.65
      booted: 1798740604
      clock: [-1.8932, 0.7339]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743980.1667
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 121a06afa8ad6388
        began_at: 1798743979.6773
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
          initial-cluster: *id010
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
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: &id034 [400, '{"error":"etcdserver: user name is empty","code":3,"message":"etcdserver: user name is empty"}']
      warnings:
      - !evidence.LogGroup
        key: 'slow: request stats of a slow call: '
        topic: !evidence.LogTopic SLOW
        text: request stats of a slow call (start time=2026-12-31T19:07:09.006828Z time spent=646.935581ms remote=192.0.2.12:38004 response type=/etcdserverpb.Auth/Authenticate request count=-1 request size=-1 response count=-1 response size=-1)
        error: ''
        example: &id036 '{"level":"warn","ts":"2026-12-31T19:07:09.653773Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T19:07:09.006828Z","time spent":"646.935581ms","remote":"192.0.2.12:38004","response type":"/etcdserverpb.Auth/Authenticate","request count":-1,"request size":-1,"response count":-1,"response size":-1,"request content":""}'
        times: 2
        first: 1798744028.8034
        last: 1798744029.6538
      - !evidence.LogGroup {key: *id028, topic: !evidence.LogTopic OTHER, text: 'failed to apply request: auth: root user does not have root role (took=151.51µs request=header:<ID:1556454149715294729 > auth_enable:<> )', error: 'auth: root user does not have root role', example: &id035 '{"level":"warn","ts":"2026-12-31T19:06:21.156283Z","caller":"etcdserver/util.go:136","msg":"failed to apply request","took":"151.51µs","request":"header:<ID:1556454149715294729 > auth_enable:<> ","response":"","error":"auth: root user does not have root role"}', times: 1, first: 1798743981.1563, last: 1798743981.1563}
    n3: !evidence.NodeEvidence
      probes: *id020
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::6468:88ff:fe31:b0c']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id021
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743979.106}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798743979.4977}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743979.4838}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743979.7209}
        /var/lib/etcd/data/member: &id029 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743979.7511}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743979.7211}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744026.614}
        /var/lib/etcd/data/member/wal: *id029
        *id022 : *id030
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id031
        unlimited: *id025
        resident: 47214592
        file_systems: *id032
        oom_kills:
        - !surroundings.OomKill {time: 1798743387.1671, is_own: false, used: 30019584, limit: *id033}
        - !surroundings.OomKill {time: 1798743389.7343, is_own: false, used: 30035968, limit: *id015}
        - !surroundings.OomKill {time: 1798743402.144, is_own: false, used: 30072832, limit: *id015}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743978.69
      booted: 1798740604
      clock: [-1.2335, 1.111]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743980.1638
        had_data: false
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798743979.717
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
          initial-cluster: *id010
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
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: *id034
      warnings:
      - !evidence.LogGroup
        key: 'slow: request stats of a slow call: '
        topic: !evidence.LogTopic SLOW
        text: request stats of a slow call (start time=2026-12-31T19:07:09.071678Z time spent=654.833945ms remote=192.0.2.13:45642 response type=/etcdserverpb.Auth/Authenticate request count=-1 request size=-1 response count=-1 response size=-1)
        error: ''
        example: &id038 '{"level":"warn","ts":"2026-12-31T19:07:09.726520Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T19:07:09.071678Z","time spent":"654.833945ms","remote":"192.0.2.13:45642","response type":"/etcdserverpb.Auth/Authenticate","request count":-1,"request size":-1,"response count":-1,"response size":-1,"request content":""}'
        times: 2
        first: 1798744028.6331
        last: 1798744029.7265
      - !evidence.LogGroup {key: *id028, topic: !evidence.LogTopic OTHER, text: 'failed to apply request: auth: root user does not have root role (took=150.3µs request=header:<ID:1556454149715294729 > auth_enable:<> )', error: 'auth: root user does not have root role', example: &id037 '{"level":"warn","ts":"2026-12-31T19:06:21.149139Z","caller":"etcdserver/util.go:136","msg":"failed to apply request","took":"150.3µs","request":"header:<ID:1556454149715294729 > auth_enable:<> ","response":"","error":"auth: root user does not have root role"}', times: 1, first: 1798743981.1491, last: 1798743981.1491}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: true, took: 12.0601}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: true, took: 0.1272}, !health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: true, took: 0.0753}]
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
    - [1798743979.6774, '{"level":"warn","ts":"2026-12-31T19:06:19.677413Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798743979.7369, '{"level":"warn","ts":"2026-12-31T19:06:19.736935Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798743981.1563, *id035]
    - [1798744029.6538, *id036]
    startup_error: ''
    slow_clients: ['192.0.2.12 (host of n2): no key: 2 requests, 0 B returned']
  da07dd5a1cae3dd1: !logs.Log
    recent:
    - [1798743979.7172, '{"level":"warn","ts":"2026-12-31T19:06:19.717153Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798743979.7568, '{"level":"warn","ts":"2026-12-31T19:06:19.756806Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798743981.1491, *id037]
    - [1798744029.7265, *id038]
    startup_error: ''
    slow_clients: ['192.0.2.13 (host of n3): no key: 2 requests, 0 B returned']
  a5fe4b7000d91599: !logs.Log
    recent:
    - [1798743979.6229, *id039]
    - [1798743979.6434, *id040]
    - [1798743981.1542, *id019]
    - [1798744039.0538, *id041]
    - [1798744065.8587, '{"level":"warn","ts":"2026-12-31T19:07:45.858686Z","caller":"etcdserver/v3_server.go:1001","msg":"ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader","received-request-id":1556454149715295212}']
    - [1798744066.6615, '{"level":"warn","ts":"2026-12-31T19:07:46.661537Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"240.457119ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"range_response_count:0 size:4"}']
    - [1798744067.3622, '{"level":"warn","ts":"2026-12-31T19:07:47.362225Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T19:07:41.197149Z","time spent":"6.165059464s","remote":"192.0.2.100:51008","response type":"/etcdserverpb.Auth/Authenticate","request count":-1,"request size":-1,"response count":-1,"response size":-1,"request content":""}']
    - [1798744067.4676, '{"level":"warn","ts":"2026-12-31T19:07:47.467590Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T19:07:47.010783Z","time spent":"456.798129ms","remote":"192.0.2.11:39584","response type":"/etcdserverpb.Maintenance/Alarm","request count":-1,"request size":-1,"response count":-1,"response size":-1,"request content":""}']
    - [1798744067.9958, '{"level":"warn","ts":"2026-12-31T19:07:47.995755Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":1556454149715295226,"retry-timeout":"500ms"}']
    startup_error: ''
    slow_clients: ['address not logged: health: 1 request, 4 B returned', '192.0.2.100: no key: 175 requests, 0 B returned']
