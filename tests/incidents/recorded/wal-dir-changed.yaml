about: 'etcd 3.7 on n1, n2, n3: wal-dir: /var/lib/etcd/wal'
expected:
  first: critical data-dir-changed confirmed
  members:
  - n1
  - n2
  - n3
  manual: on n1, n2, n3, remove `wal-dir` from /etc/etcd/etcd.yaml; then run `etcdtui stop-all --waive=quorum-after-loss` and `etcdtui start-all --waive=data-is-older`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: '192.0.2.11:2379 accepts connections but does not answer', read_at: 16304.8583, has_failed: true}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: 'pid 43; pid file /run/etcd/etcd.pid; it is running but not responding: 192.0.2.11:2379 accepts connections but does not answer'
        pid: 43
        member_name: n1
        peer_urls: ['http://192.0.2.11:2380']
        client_urls: ['http://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457973248, 21474836480], [21457973248, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://192.0.2.12:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: '192.0.2.12:2379 accepts connections but does not answer', read_at: 16304.8761, has_failed: true}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: 'pid 42; pid file /run/etcd/etcd.pid; it is running but not responding: 192.0.2.12:2379 accepts connections but does not answer'
        pid: 42
        member_name: n2
        peer_urls: ['http://192.0.2.12:2380']
        client_urls: ['http://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457973248, 21474836480], [21457973248, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: '192.0.2.13:2379 accepts connections but does not answer', read_at: 16304.8705, has_failed: true}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: 'pid 42; pid file /run/etcd/etcd.pid; it is running but not responding: 192.0.2.13:2379 accepts connections but does not answer'
        pid: 42
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457973248, 21474836480], [21457973248, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 16305.4323
    wall_time: 1798729214.3108
    seq: 86
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798729202.3923, storage: &id006 {n1: &id004 !mounts.NodeStorage {has_data: true}, n2: *id004, n3: *id004}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#d9ce2507797c /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#d9ce2507797c http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#5de0959a5e4e /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#5de0959a5e4e http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#565bbd5eb7c2 /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#565bbd5eb7c2 http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id005 'n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380,n3=http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.yaml}
          wal-dir: !setting.Setting {name: wal-dir, value: /var/lib/etcd/wal, where: /etc/etcd/etcd.yaml}
        is_verified: true
      n2: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.yaml}
          wal-dir: !setting.Setting {name: wal-dir, value: /var/lib/etcd/wal, where: /etc/etcd/etcd.yaml}
        is_verified: true
      n3: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
          wal-dir: !setting.Setting {name: wal-dir, value: /var/lib/etcd/wal, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798729202.3923
    storage: *id006
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id011
        http://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id007 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id007, addresses: [192.0.2.12]}
        http://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id007, addresses: [192.0.2.13]}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 121a06afa8ad6388, members: &id008 [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}, !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}]}
        http://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 121a06afa8ad6388, members: *id008}
        http://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 121a06afa8ad6388, members: *id008}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::2802:1bff:fe09:613']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id012 !evidence.FileStatus {is_directory: false, size: 24764578, mode: 493, owner: root, group: root, changed: 1798713210.9046}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798729165.5398}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 395, mode: 420, owner: root, group: root, changed: 1798729178.7527}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798729168.2638}
        /var/lib/etcd/data: &id009 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729178.9878}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729178.9878}
        /var/lib/etcd/data/member/snap: *id009
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798729216.2918}
        /var/lib/etcd/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729181.1638}
        /var/lib/etcd/wal/0000000000000000-0000000000000000.wal: &id014 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798729219.9078}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729178.6758}
        &id015 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798729178.6758}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 30}, &id016 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96357}, &id017 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id018 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 51027968
        file_systems: &id019 {/var/lib/etcd/data: &id010 !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21457973248, size: 21474836480, free_inodes: 3085454, inodes: 3085464}, /var/lib/etcd/wal: *id010, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12637896704, size: 12638060544, free_inodes: 3085373, inodes: 3085464}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798729177.92
      booted: 1798712908
      clock: [-1.5115, 0.8065]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.7.4, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798729170.9296
        had_data: false
        member_id: a5fe4b7000d91599
      - !evidence.Start
        settings: {etcd-version: 3.7.4, name: n1, data-dir: /var/lib/etcd/data, wal-dir: /var/lib/etcd/wal, force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798729216.2151
        had_data: false
        member_id: a5fe4b7000d91599
      log:
      - &id022 '{"level":"warn","ts":"2026-12-31T14:59:38.988484Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id023 '{"level":"warn","ts":"2026-12-31T14:59:41.167653Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id024 '{"level":"warn","ts":"2026-12-31T14:59:48.207960Z","caller":"etcdserver/server.go:1838","msg":"failed to publish local member to cluster through raft","local-member-id":"a5fe4b7000d91599","local-member-attributes":"{Name:n1 ClientURLs:[http://192.0.2.11:2379]}","publish-timeout":"7s","error":"etcdserver: request timed out, possibly due to previous leader failure"}'
      - &id025 '{"level":"warn","ts":"2026-12-31T14:59:48.588460Z","caller":"etcdserver/server.go:2334","msg":"failed to update cluster version","error":"etcdserver: request timed out"}'
      - &id026 '{"level":"warn","ts":"2026-12-31T15:00:16.213623Z","caller":"etcdserver/server.go:1838","msg":"failed to publish local member to cluster through raft","local-member-id":"a5fe4b7000d91599","local-member-attributes":"{Name:n1 ClientURLs:[http://192.0.2.11:2379]}","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      last_logged: 1798729216.24
      log_command: tail -n 100 /var/log/etcd/etcd.log
    n2: !evidence.NodeEvidence
      probes: *id011
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::5857:a3ff:fe45:afca']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id012
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798729166.4918}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 395, mode: 420, owner: root, group: root, changed: 1798729178.7724}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798729168.3469}
        /var/lib/etcd/data: &id013 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729179.0198}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729179.0198}
        /var/lib/etcd/data/member/snap: *id013
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798729216.3798}
        /var/lib/etcd/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729181.1718}
        /var/lib/etcd/wal/0000000000000000-0000000000000000.wal: *id014
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729171.8238}
        *id015 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798729171.8238}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id021 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 29}, *id016, *id017]
        unlimited: *id018
        resident: 51146752
        file_systems: *id019
        mtu: {lo: 65536, eth0: 1500}
      started: 1798729177.96
      booted: 1798712908
      clock: [-1.6046, 0.7535]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.7.4, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798729170.9286
        had_data: false
        member_id: 9987f7644c4ed758
      - !evidence.Start
        settings: {etcd-version: 3.7.4, name: n2, data-dir: /var/lib/etcd/data, wal-dir: /var/lib/etcd/wal, force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798729216.2166
        had_data: false
        member_id: 9987f7644c4ed758
      log:
      - &id027 '{"level":"warn","ts":"2026-12-31T14:59:39.018658Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id028 '{"level":"warn","ts":"2026-12-31T14:59:41.177695Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id029 '{"level":"warn","ts":"2026-12-31T14:59:48.207319Z","caller":"etcdserver/server.go:1838","msg":"failed to publish local member to cluster through raft","local-member-id":"9987f7644c4ed758","local-member-attributes":"{Name:n2 ClientURLs:[http://192.0.2.12:2379]}","publish-timeout":"7s","error":"etcdserver: request timed out, possibly due to connection lost"}'
      - &id030 '{"level":"warn","ts":"2026-12-31T15:00:16.212385Z","caller":"etcdserver/server.go:1838","msg":"failed to publish local member to cluster through raft","local-member-id":"9987f7644c4ed758","local-member-attributes":"{Name:n2 ClientURLs:[http://192.0.2.12:2379]}","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      last_logged: 1798729216.2511
      log_command: tail -n 100 /var/log/etcd/etcd.log
    n3: !evidence.NodeEvidence
      probes: *id011
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::9c04:d2ff:fe87:f3cd']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id012
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798729167.5209}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 395, mode: 420, owner: root, group: root, changed: 1798729178.7845}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798729168.4023}
        /var/lib/etcd/data: &id020 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729179.0998}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729179.0998}
        /var/lib/etcd/data/member/snap: *id020
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798729216.3118}
        /var/lib/etcd/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798729181.2318}
        /var/lib/etcd/wal/0000000000000000-0000000000000000.wal: *id014
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798729171.7998}
        *id015 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798729171.7998}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id021
        unlimited: *id018
        resident: 50716672
        file_systems: *id019
        mtu: {lo: 65536, eth0: 1500}
      started: 1798729178.08
      booted: 1798712908
      clock: [-1.4369, 0.8343]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.7.4, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798729170.9297
        had_data: false
        member_id: da07dd5a1cae3dd1
      - !evidence.Start
        settings: {etcd-version: 3.7.4, name: n3, data-dir: /var/lib/etcd/data, wal-dir: /var/lib/etcd/wal, force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798729216.2746
        had_data: false
        member_id: da07dd5a1cae3dd1
      log:
      - &id031 '{"level":"warn","ts":"2026-12-31T14:59:39.097382Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id032 '{"level":"warn","ts":"2026-12-31T14:59:41.208989Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id033 '{"level":"warn","ts":"2026-12-31T14:59:48.267166Z","caller":"etcdserver/server.go:1838","msg":"failed to publish local member to cluster through raft","local-member-id":"da07dd5a1cae3dd1","local-member-attributes":"{Name:n3 ClientURLs:[http://192.0.2.13:2379]}","publish-timeout":"7s","error":"etcdserver: request timed out, possibly due to connection lost"}'
      - &id034 '{"level":"warn","ts":"2026-12-31T15:00:16.271286Z","caller":"etcdserver/server.go:1838","msg":"failed to publish local member to cluster through raft","local-member-id":"da07dd5a1cae3dd1","local-member-attributes":"{Name:n3 ClientURLs:[http://192.0.2.13:2379]}","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      last_logged: 1798729216.3002
      log_command: tail -n 100 /var/log/etcd/etcd.log
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: true, took: 0.313}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: true, took: 0.1967}, !health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: true, took: 0.2038}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  http://192.0.2.11:2379: !logs.Log
    recent:
    - [1798729171.6815, '{"level":"error","ts":"2026-12-31T14:59:31.681472Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798729171.6816, '{"level":"error","ts":"2026-12-31T14:59:31.681563Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798729171.6843, '{"level":"warn","ts":"2026-12-31T14:59:31.684336Z","caller":"embed/serve.go:192","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798729171.6848, '{"level":"warn","ts":"2026-12-31T14:59:31.684831Z","caller":"embed/serve.go:194","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798729171.8113, '{"level":"warn","ts":"2026-12-31T14:59:31.811307Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"EOF"}']
    - [1798729171.8115, '{"level":"warn","ts":"2026-12-31T14:59:31.811537Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"EOF"}']
    - [1798729171.8207, '{"level":"warn","ts":"2026-12-31T14:59:31.820716Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream Message (peer da07dd5a1cae3dd1 failed to find local node a5fe4b7000d91599)"}']
    - [1798729171.8298, '{"level":"warn","ts":"2026-12-31T14:59:31.829822Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"9987f7644c4ed758","error":"failed to dial 9987f7644c4ed758 on stream MsgApp v2 (peer 9987f7644c4ed758 failed to find local node a5fe4b7000d91599)"}']
    - [1798729172.2035, '{"level":"warn","ts":"2026-12-31T14:59:32.203519Z","caller":"rafthttp/stream.go:227","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758"}']
    - [1798729173.7051, '{"level":"warn","ts":"2026-12-31T14:59:33.705131Z","logger":"raft","caller":"v3@v3.7.0/raft.go:1283","msg":"a5fe4b7000d91599 stepped down to follower since quorum is not active"}']
    - [1798729175.744, '{"level":"warn","ts":"2026-12-31T14:59:35.744015Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798729175.7442, '{"level":"warn","ts":"2026-12-31T14:59:35.744162Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798729177.4038, '{"level":"warn","ts":"2026-12-31T14:59:37.403837Z","caller":"rafthttp/stream.go:198","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798729178.6817, '{"level":"warn","ts":"2026-12-31T14:59:38.681729Z","caller":"etcdserver/server.go:1332","msg":"leadership transfer failed","local-member-id":"a5fe4b7000d91599","error":"etcdserver: request timed out, leader transfer took too long"}']
    - [1798729178.6832, '{"level":"error","ts":"2026-12-31T14:59:38.683192Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.11:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:902"}']
    - [1798729178.9885, *id022]
    - [1798729181.1677, *id023]
    - [1798729188.208, *id024]
    - [1798729188.5885, *id025]
    - [1798729216.2136, *id026]
    startup_error: ''
    slow_clients: []
  http://192.0.2.12:2379: !logs.Log
    recent:
    - [1798729171.7072, '{"level":"error","ts":"2026-12-31T14:59:31.707234Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798729171.7073, '{"level":"error","ts":"2026-12-31T14:59:31.707339Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798729171.7077, '{"level":"warn","ts":"2026-12-31T14:59:31.707682Z","caller":"embed/serve.go:192","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798729171.7077, '{"level":"warn","ts":"2026-12-31T14:59:31.707717Z","caller":"embed/serve.go:194","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798729171.7875, '{"level":"warn","ts":"2026-12-31T14:59:31.787538Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}']
    - [1798729171.7881, '{"level":"warn","ts":"2026-12-31T14:59:31.788083Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}']
    - [1798729171.8119, '{"level":"warn","ts":"2026-12-31T14:59:31.811912Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798729171.8138, '{"level":"warn","ts":"2026-12-31T14:59:31.813797Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"a5fe4b7000d91599","error":"failed to read a5fe4b7000d91599 on stream MsgApp v2 (context canceled)"}']
    - [1798729171.8188, '{"level":"warn","ts":"2026-12-31T14:59:31.818754Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798729171.819, '{"level":"warn","ts":"2026-12-31T14:59:31.818990Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798729171.8192, '{"level":"warn","ts":"2026-12-31T14:59:31.819230Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798729171.825, '{"level":"warn","ts":"2026-12-31T14:59:31.825013Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream MsgApp v2 (context canceled)"}']
    - [1798729171.8299, '{"level":"warn","ts":"2026-12-31T14:59:31.829939Z","caller":"rafthttp/http.go:425","msg":"failed to find remote peer in cluster","local-member-id":"9987f7644c4ed758","remote-peer-id-stream-handler":"9987f7644c4ed758","remote-peer-id-from":"a5fe4b7000d91599","cluster-id":"121a06afa8ad6388"}']
    - [1798729171.8332, '{"level":"error","ts":"2026-12-31T14:59:31.833245Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.12:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:902"}']
    - [1798729179.0187, *id027]
    - [1798729181.1777, *id028]
    - [1798729188.2073, *id029]
    - [1798729216.2124, *id030]
    startup_error: ''
    slow_clients: []
  http://192.0.2.13:2379: !logs.Log
    recent:
    - [1798729171.7865, '{"level":"error","ts":"2026-12-31T14:59:31.786518Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798729171.7866, '{"level":"error","ts":"2026-12-31T14:59:31.786625Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798729171.7872, '{"level":"warn","ts":"2026-12-31T14:59:31.787212Z","caller":"embed/serve.go:192","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798729171.7873, '{"level":"warn","ts":"2026-12-31T14:59:31.787285Z","caller":"embed/serve.go:194","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798729171.795, '{"level":"warn","ts":"2026-12-31T14:59:31.794994Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798729171.7954, '{"level":"warn","ts":"2026-12-31T14:59:31.795351Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798729171.7999, '{"level":"warn","ts":"2026-12-31T14:59:31.799915Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798729171.8, '{"level":"warn","ts":"2026-12-31T14:59:31.799951Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"a5fe4b7000d91599","error":"failed to read a5fe4b7000d91599 on stream MsgApp v2 (context canceled)"}']
    - [1798729171.8026, '{"level":"warn","ts":"2026-12-31T14:59:31.802591Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798729171.8198, '{"level":"warn","ts":"2026-12-31T14:59:31.819793Z","caller":"rafthttp/http.go:425","msg":"failed to find remote peer in cluster","local-member-id":"da07dd5a1cae3dd1","remote-peer-id-stream-handler":"da07dd5a1cae3dd1","remote-peer-id-from":"a5fe4b7000d91599","cluster-id":"121a06afa8ad6388"}']
    - [1798729171.82, '{"level":"error","ts":"2026-12-31T14:59:31.820013Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.13:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:902"}']
    - [1798729179.0974, *id031]
    - [1798729181.209, *id032]
    - [1798729188.2672, *id033]
    - [1798729216.2713, *id034]
    startup_error: ''
    slow_clients: []
