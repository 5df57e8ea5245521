about: 'etcd 3.4 on n1, n2, n3: auth-token: jwt,priv-key=/etc/etcd/pki/jwt.key,sign-method=RS256'
expected:
  first: critical setting-breaks-member confirmed
  members:
  - n1
  - n2
  - n3
  manual: 'on n1, n2, n3, correct auth-token in /etc/etcd/etcd.yaml: use `simple`, or `jwt` with a sign-method and key files that etcd can read; then run `etcdtui start-all`'

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-a.example.test:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id038 'connection refused: nothing listens on etcd-a.example.test:2379 of n1', read_at: 19317.8278, has_failed: true}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState STOPPED
        detail: pid 43 of /run/etcd/etcd.pid is gone
        member_name: n1
        peer_urls: ['http://etcd-a.example.test:2380']
        client_urls: ['http://etcd-a.example.test:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474598912, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://etcd-b.example.test:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id039 'connection refused: nothing listens on etcd-b.example.test:2379 of n2', read_at: 19317.8628, has_failed: true}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState STOPPED
        detail: pid 43 of /run/etcd/etcd.pid is gone
        member_name: n2
        peer_urls: ['http://etcd-b.example.test:2380']
        client_urls: ['http://etcd-b.example.test:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474598912, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://etcd-c.example.test:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id040 'connection refused: nothing listens on etcd-c.example.test:2379 of n3', read_at: 19317.8927, has_failed: true}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState STOPPED
        detail: pid 42 of /run/etcd/etcd.pid is gone
        member_name: n3
        peer_urls: ['http://etcd-c.example.test:2380']
        client_urls: ['http://etcd-c.example.test:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474598912, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 19317.9855
    wall_time: 1798732226.8641
    seq: 22
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798732219.3622, storage: &id006 {n1: &id004 !mounts.NodeStorage {has_data: true}, n2: *id004, n3: *id004}}
    location: !location.Location {sites: [['http://etcd-a.example.test:2380', n1#c197c94ea96b /var/lib/etcd/data], ['http://etcd-a.example.test:2380', 'n1#c197c94ea96b http://192.0.2.11:2379'], ['http://etcd-b.example.test:2380', n2#b06569c60c04 /var/lib/etcd/data], ['http://etcd-b.example.test:2380', 'n2#b06569c60c04 http://192.0.2.12:2379'], ['http://etcd-c.example.test:2380', n3#7a05f29a66bf /var/lib/etcd/data], ['http://etcd-c.example.test:2380', 'n3#7a05f29a66bf http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-a.example.test:2379', where: /etc/etcd/etcd.yaml}
          auth-token: !setting.Setting {name: auth-token, value: 'jwt,priv-key=/etc/etcd/pki/jwt.key,sign-method=RS256', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-a.example.test:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id005 'n1=http://etcd-a.example.test:2380,n2=http://etcd-b.example.test:2380,n3=http://etcd-c.example.test:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.yaml}
        is_verified: true
      n2: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-b.example.test:2379', where: /etc/etcd/etcd.yaml}
          auth-token: !setting.Setting {name: auth-token, value: 'jwt,priv-key=/etc/etcd/pki/jwt.key,sign-method=RS256', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-b.example.test:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.yaml}
        is_verified: true
      n3: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-c.example.test:2379', where: /etc/etcd/etcd.yaml}
          auth-token: !setting.Setting {name: auth-token, value: 'jwt,priv-key=/etc/etcd/pki/jwt.key,sign-method=RS256', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-c.example.test:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798732219.3622
    storage: *id006
  evidence:
    n1: !evidence.NodeEvidence
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::28a0:f2ff:fe57:c85d']
      sockets: &id014 [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id015 !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798713013.4926}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798732201.6076}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 478, mode: 420, owner: root, group: root, changed: 1798732212.8393}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798732203.6556}
        /var/lib/etcd/data: &id007 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732213.0396}
        /var/lib/etcd/data/member: &id008 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798732213.0756}
        /var/lib/etcd/data/member/snap: *id007
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 180224, mode: 384, owner: etcd, group: etcd, changed: 1798732213.0836}
        /var/lib/etcd/data/member/wal: *id008
        &id018 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798732213.0636}
      surroundings: !surroundings.Surroundings
        limits: &id019 [!surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        file_systems: &id020 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474598912, size: 21474836480, free_inodes: 3085456, inodes: 3085464}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12637896704, size: 12638060544, free_inodes: 3085373, inodes: 3085464}}
        listeners: {22: sshd (pid 30)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.556, 1.4463]
      starts:
      - !evidence.Start
        settings: &id009 {name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://etcd-a.example.test:2379'}
        ready_at: 1798732204.6345
        had_data: false
        member_id: 861f63f6850253bf
        cluster_id: e5f2e9b9da9947d4
        began_at: 1798732203.9648
        version: 3.4.23
        logged: {name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://etcd-a.example.test:2379', peer address: '192.0.2.11:2380'}
      - !evidence.Start {settings: *id009, member_id: 861f63f6850253bf, cluster_id: e5f2e9b9da9947d4, began_at: 1798732213.0432, version: 3.4.23, logged: {name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://etcd-a.example.test:2379'}}
      log: [&id022 '[WARNING] Deprecated ''--logger=capnslog'' flag is set; use ''--logger=zap'' flag instead', &id012 '2026-12-31 15:50:13.087242 E | auth: problem loading JWT options: open /etc/etcd/pki/jwt.key: no such file or directory', &id013 '2026-12-31 15:50:13.087347 W | etcdserver: failed to create token provider,err is auth: invalid auth options', &id010 '2026-12-31 15:50:13.087548 C | etcdmain: auth: invalid auth options']
      exit_error: 'etcdmain: auth: invalid auth options'
      last_logged: 1798732213.0875
      failed_at: 1798732213.0875
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: 'etcdmain: auth: invalid auth options'
      warnings:
      - !evidence.LogGroup {key: 'crash: etcdmain: auth: invalid auth options: ', topic: !evidence.LogTopic CRASH, text: 'etcdmain: auth: invalid auth options', error: '', example: *id010, times: 1, first: 1798732213.0875, last: 1798732213.0875}
      - !evidence.LogGroup {key: &id024 'other: raft#/#/# #:#:# INFO: # [logterm: #, index: #, vote: #] rejected MsgVote from # [logterm: #, index: #] at term #: ', topic: !evidence.LogTopic OTHER, text: &id011 'raft2026/12/31 15:50:04 INFO: 861f63f6850253bf [logterm: 1, index: 3, vote: 1a38f4fd4fe593ee] rejected MsgVote from 541c8c7040246e15 [logterm: 1, index: 3] at term 2', error: '', example: *id011, times: 1, first: 1798732204.3855, last: 1798732204.3855}
      - !evidence.LogGroup {key: &id026 'other: auth: problem loading JWT options: open /etc/etcd/pki/jwt.key: no such file or directory: ', topic: !evidence.LogTopic OTHER, text: &id027 'auth: problem loading JWT options: open /etc/etcd/pki/jwt.key: no such file or directory', error: '', example: *id012, times: 1, first: 1798732213.0872, last: 1798732213.0872}
      - !evidence.LogGroup {key: &id029 'other: etcdserver: failed to create token provider,: invalid auth options', topic: !evidence.LogTopic OTHER, text: &id030 'etcdserver: failed to create token provider,err is auth: invalid auth options', error: 'auth: invalid auth options', example: *id013, times: 1, first: 1798732213.0873, last: 1798732213.0873}
    n2: !evidence.NodeEvidence
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::981e:b3ff:fe33:9e8e']
      sockets: *id014
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id015
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798732202.5396}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 478, mode: 420, owner: root, group: root, changed: 1798732212.8662}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798732203.692}
        /var/lib/etcd/data: &id016 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732213.1636}
        /var/lib/etcd/data/member: &id017 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798732213.1796}
        /var/lib/etcd/data/member/snap: *id016
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 180224, mode: 384, owner: etcd, group: etcd, changed: 1798732213.1796}
        /var/lib/etcd/data/member/wal: *id017
        *id018 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798732213.1636}
      surroundings: !surroundings.Surroundings
        limits: *id019
        file_systems: *id020
        listeners: {22: sshd (pid 30)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.8359, 0.9708]
      starts:
      - !evidence.Start
        settings: &id021 {name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://etcd-b.example.test:2379'}
        ready_at: 1798732204.6232
        had_data: false
        member_id: 541c8c7040246e15
        cluster_id: e5f2e9b9da9947d4
        began_at: 1798732203.9954
        version: 3.4.23
        logged: {name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://etcd-b.example.test:2379', peer address: '192.0.2.12:2380'}
      - !evidence.Start {settings: *id021, member_id: 541c8c7040246e15, cluster_id: e5f2e9b9da9947d4, began_at: 1798732213.1584, version: 3.4.23, logged: {name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://etcd-b.example.test:2379'}}
      log: [*id022, &id028 '2026-12-31 15:50:13.185980 E | auth: problem loading JWT options: open /etc/etcd/pki/jwt.key: no such file or directory', &id031 '2026-12-31 15:50:13.185998 W | etcdserver: failed to create token provider,err is auth: invalid auth options', &id023 '2026-12-31 15:50:13.186238 C | etcdmain: auth: invalid auth options']
      exit_error: 'etcdmain: auth: invalid auth options'
      last_logged: 1798732213.1862
      failed_at: 1798732213.1862
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: 'etcdmain: auth: invalid auth options'
      warnings:
      - !evidence.LogGroup {key: 'crash: etcdmain: auth: invalid auth options: ', topic: !evidence.LogTopic CRASH, text: 'etcdmain: auth: invalid auth options', error: '', example: *id023, times: 1, first: 1798732213.1862, last: 1798732213.1862}
      - !evidence.LogGroup {key: *id024, topic: !evidence.LogTopic OTHER, text: &id025 'raft2026/12/31 15:50:04 INFO: 541c8c7040246e15 [logterm: 2, index: 4, vote: 541c8c7040246e15] rejected MsgVote from 1a38f4fd4fe593ee [logterm: 1, index: 3] at term 2', error: '', example: *id025, times: 1, first: 1798732204.3808, last: 1798732204.3808}
      - !evidence.LogGroup {key: *id026, topic: !evidence.LogTopic OTHER, text: *id027, error: '', example: *id028, times: 1, first: 1798732213.186, last: 1798732213.186}
      - !evidence.LogGroup {key: *id029, topic: !evidence.LogTopic OTHER, text: *id030, error: 'auth: invalid auth options', example: *id031, times: 1, first: 1798732213.186, last: 1798732213.186}
    n3: !evidence.NodeEvidence
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::e092:2ff:feaa:f3ee']
      sockets: *id014
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id015
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798732203.1796}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 478, mode: 420, owner: root, group: root, changed: 1798732212.892}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798732203.7574}
        /var/lib/etcd/data: &id032 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732213.2556}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798732213.2796}
        /var/lib/etcd/data/member/snap: *id032
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 180224, mode: 384, owner: etcd, group: etcd, changed: 1798732213.2876}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798732213.2836}
        *id018 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798732213.2756}
      surroundings: !surroundings.Surroundings
        limits: *id019
        file_systems: *id020
        listeners: {22: sshd (pid 30)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.9863, 0.8338]
      starts:
      - !evidence.Start
        settings: &id033 {name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://etcd-c.example.test:2379'}
        ready_at: 1798732204.606
        had_data: false
        member_id: 1a38f4fd4fe593ee
        cluster_id: e5f2e9b9da9947d4
        began_at: 1798732204.0683
        version: 3.4.23
        logged: {name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://etcd-c.example.test:2379', peer address: '192.0.2.13:2380'}
      - !evidence.Start {settings: *id033, member_id: 1a38f4fd4fe593ee, cluster_id: e5f2e9b9da9947d4, began_at: 1798732213.2605, version: 3.4.23, logged: {name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://etcd-c.example.test:2379'}}
      log: [*id022, &id036 '2026-12-31 15:50:13.290695 E | auth: problem loading JWT options: open /etc/etcd/pki/jwt.key: no such file or directory', &id037 '2026-12-31 15:50:13.290715 W | etcdserver: failed to create token provider,err is auth: invalid auth options', &id034 '2026-12-31 15:50:13.290896 C | etcdmain: auth: invalid auth options']
      exit_error: 'etcdmain: auth: invalid auth options'
      last_logged: 1798732213.2909
      failed_at: 1798732213.2909
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: 'etcdmain: auth: invalid auth options'
      warnings:
      - !evidence.LogGroup {key: 'crash: etcdmain: auth: invalid auth options: ', topic: !evidence.LogTopic CRASH, text: 'etcdmain: auth: invalid auth options', error: '', example: *id034, times: 1, first: 1798732213.2909, last: 1798732213.2909}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'rafthttp: failed to dial 861f63f6850253bf on stream Message (peer 861f63f6850253bf failed to find local node 1a38f4fd4fe593ee)', error: peer 861f63f6850253bf failed to find local node 1a38f4fd4fe593ee, example: &id041 '2026-12-31 15:50:05.753420 E | rafthttp: failed to dial 861f63f6850253bf on stream Message (peer 861f63f6850253bf failed to find local node 1a38f4fd4fe593ee)', times: 5, first: 1798732205.6986, last: 1798732205.7534}
      - !evidence.LogGroup {key: *id024, topic: !evidence.LogTopic OTHER, text: &id035 'raft2026/12/31 15:50:04 INFO: 1a38f4fd4fe593ee [logterm: 1, index: 3, vote: 1a38f4fd4fe593ee] rejected MsgVote from 541c8c7040246e15 [logterm: 1, index: 3] at term 2', error: '', example: *id035, times: 1, first: 1798732204.3924, last: 1798732204.3924}
      - !evidence.LogGroup {key: *id026, topic: !evidence.LogTopic OTHER, text: *id027, error: '', example: *id036, times: 1, first: 1798732213.2907, last: 1798732213.2907}
      - !evidence.LogGroup {key: *id029, topic: !evidence.LogTopic OTHER, text: *id030, error: 'auth: invalid auth options', example: *id037, times: 1, first: 1798732213.2907, last: 1798732213.2907}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-a.example.test:2379', name: n1, health: false, took: 1.932, error: *id038}, !health.EndpointHealth {endpoint: 'http://etcd-b.example.test:2379', name: n2, health: false, took: 1.9947, error: *id039}, !health.EndpointHealth {endpoint: 'http://etcd-c.example.test:2379', name: n3, health: false, took: 1.9886, error: *id040}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  http://etcd-a.example.test:2379: !logs.Log
    recent:
    - [1798732204.0063, '2026-12-31 15:50:04.006270 W | auth: simple token is not cryptographically signed']
    - [1798732205.7425, '2026-12-31 15:50:05.742452 W | rafthttp: lost the TCP streaming connection with peer 541c8c7040246e15 (stream MsgApp v2 reader)']
    - [1798732205.7425, '2026-12-31 15:50:05.742472 E | rafthttp: failed to read 541c8c7040246e15 on stream MsgApp v2 (context canceled)']
    - [1798732205.7426, '2026-12-31 15:50:05.742632 W | rafthttp: lost the TCP streaming connection with peer 541c8c7040246e15 (stream Message reader)']
    - [1798732205.7527, '2026-12-31 15:50:05.752714 E | rafthttp: failed to find member 1a38f4fd4fe593ee in cluster e5f2e9b9da9947d4']
    - [1798732213.0432, *id022]
    - [1798732213.0872, *id012]
    - [1798732213.0873, *id013]
    - [1798732213.0875, *id010]
    startup_error: 'etcdmain: auth: invalid auth options'
    slow_clients: []
  http://etcd-c.example.test:2379: !logs.Log
    recent:
    - [1798732204.1883, '2026-12-31 15:50:04.188349 W | auth: simple token is not cryptographically signed']
    - [1798732205.7267, '2026-12-31 15:50:05.726741 W | rafthttp: lost the TCP streaming connection with peer 541c8c7040246e15 (stream Message reader)']
    - [1798732205.7271, '2026-12-31 15:50:05.727058 W | rafthttp: lost the TCP streaming connection with peer 541c8c7040246e15 (stream MsgApp v2 reader)']
    - [1798732205.7534, *id041]
    - [1798732205.8165, '2026-12-31 15:50:05.816529 E | rafthttp: failed to dial 541c8c7040246e15 on stream MsgApp v2 (peer 541c8c7040246e15 failed to find local node 1a38f4fd4fe593ee)']
    - [1798732205.9893, '2026-12-31 15:50:05.989334 W | rafthttp: lost the TCP streaming connection with peer 861f63f6850253bf (stream Message writer)']
    - [1798732205.9893, 'raft2026/12/31 15:50:07 WARN: 1a38f4fd4fe593ee stepped down to follower since quorum is not active']
    - [1798732209.3433, '2026-12-31 15:50:09.343256 W | rafthttp: health check for peer 861f63f6850253bf could not connect: dial tcp 192.0.2.11:2380: connect: connection refused']
    - [1798732210.9549, '2026-12-31 15:50:10.954947 W | rafthttp: lost the TCP streaming connection with peer 861f63f6850253bf (stream MsgApp v2 writer)']
    - [1798732212.8118, '2026-12-31 15:50:12.811813 W | etcdserver: 1a38f4fd4fe593ee failed to transfer leadership (etcdserver: request timed out, leader transfer took too long)']
    - [1798732213.2605, *id022]
    - [1798732213.2907, *id036]
    - [1798732213.2907, *id037]
    - [1798732213.2909, *id034]
    startup_error: 'etcdmain: auth: invalid auth options'
    slow_clients: []
  http://etcd-b.example.test:2379: !logs.Log
    recent:
    - [1798732204.1904, '2026-12-31 15:50:04.190363 W | auth: simple token is not cryptographically signed']
    - [1798732205.7327, '2026-12-31 15:50:05.732654 E | rafthttp: failed to read 1a38f4fd4fe593ee on stream MsgApp v2 (context canceled)']
    - [1798732205.7778, '2026-12-31 15:50:05.777806 W | rafthttp: lost the TCP streaming connection with peer 861f63f6850253bf (stream MsgApp v2 reader)']
    - [1798732205.778, '2026-12-31 15:50:05.778042 W | rafthttp: lost the TCP streaming connection with peer 861f63f6850253bf (stream Message reader)']
    - [1798732205.806, '2026-12-31 15:50:05.806022 E | rafthttp: failed to dial 861f63f6850253bf on stream Message (dial tcp 192.0.2.11:2380: connect: connection refused)']
    - [1798732205.8375, '2026-12-31 15:50:05.837533 E | rafthttp: failed to find member 1a38f4fd4fe593ee in cluster e5f2e9b9da9947d4']
    - [1798732213.1585, *id022]
    - [1798732213.186, *id028]
    - [1798732213.186, *id031]
    - [1798732213.1862, *id023]
    startup_error: 'etcdmain: auth: invalid auth options'
    slow_clients: []
