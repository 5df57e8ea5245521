about: 'etcd 3.6: The first start, with initial-cluster-state=existing on all nodes.'
expected:
  first: critical initial-cluster-wrong confirmed
  members:
  - n1
  - n2
  - n3
  manual: if the cluster has never stored data, set initial-cluster-state=new everywhere; else find or mount the data directories, or restore a snapshot; then run `etcdtui start-all`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id022 'connection refused: nothing listens on 192.0.2.11:2379 of n1', read_at: 1692.9543, has_failed: true}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState STOPPED
        detail: pid 34 of /run/etcd/etcd.pid is gone
        member_name: n1
        peer_urls: ['http://192.0.2.11:2380']
        client_urls: ['http://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474816000, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://192.0.2.12:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id023 'connection refused: nothing listens on 192.0.2.12:2379 of n2', read_at: 1693.0112, has_failed: true}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState STOPPED
        detail: pid 34 of /run/etcd/etcd.pid is gone
        member_name: n2
        peer_urls: ['http://192.0.2.12:2380']
        client_urls: ['http://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474816000, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id024 'connection refused: nothing listens on 192.0.2.13:2379 of n3', read_at: 1692.9777, has_failed: true}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState STOPPED
        detail: pid 34 of /run/etcd/etcd.pid is gone
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474816000, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 1693.0606
    wall_time: 1798742297.9578
    seq: 26
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798742287.9489, storage: &id006 {n1: &id004 !mounts.NodeStorage {has_data: false}, n2: *id004, n3: *id004}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#c98f8b5645d0 /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#c98f8b5645d0 http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#bcc5a30e9c4b /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#bcc5a30e9c4b http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#a69b4f67e1a3 /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#a69b4f67e1a3 http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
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
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: existing, where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: existing, where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: existing, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798742287.9489
    storage: *id006
  evidence:
    n1: !evidence.NodeEvidence
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::b8d8:24ff:fec5:7c89']
      sockets: &id010 [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /var/lib/etcd/data/member/wal: null
        /var/lib/etcd/data/member/wal/*: null
        /usr/local/bin/etcd: &id011 !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1798741096.3381}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742278.2101}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 373, mode: 420, owner: root, group: root, changed: 1798742281.5722}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742281.0181}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742281.8825}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742281.8826}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742281.883}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742281.8841}
      surroundings: !surroundings.Surroundings
        limits: &id012 [!surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        file_systems: &id013 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474816000, size: 21474836480, free_inodes: 3085143, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636590080, size: 12636766208, free_inodes: 3085054, inodes: 3085148}}
        listeners: {22: sshd (pid 31)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-2.2203, 0.4267]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798742281.8689
        version: 3.6.17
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
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.11:2380
          listen-peer-urls: http://192.0.2.11:2380
          advertise-client-urls: http://192.0.2.11:2379
          listen-client-urls: http://192.0.2.11:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id005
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
      log:
      - &id025 '{"level":"warn","ts":"2026-12-31T18:38:01.869022Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id009 '{"level":"warn","ts":"2026-12-31T18:38:01.883964Z","caller":"etcdserver/cluster_util.go:86","msg":"failed to get cluster response","address":"http://192.0.2.13:2380/members","error":"Get \"http://192.0.2.13:2380/members\": dial tcp 192.0.2.13:2380: connect: connection refused"}'
      - &id026 '{"level":"error","ts":"2026-12-31T18:38:01.898502Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:129\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id008 '{"level":"fatal","ts":"2026-12-31T18:38:01.898757Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id007 'discovery failed: cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs'
      last_logged: 1798742281.8988
      failed_at: 1798742281.8988
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: ''
      warnings:
      - !evidence.LogGroup
        key: &id014 'crash: discovery failed: could not retrieve cluster information from the given URLs'
        topic: !evidence.LogTopic CRASH
        text: *id007
        error: &id015 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs'
        example: *id008
        times: 1
        first: 1798742281.8988
        last: 1798742281.8988
      - !evidence.LogGroup
        key: 'other: failed to get cluster response: connection refused'
        topic: !evidence.LogTopic OTHER
        text: &id017 'failed to get cluster response: Get "http://192.0.2.13:2380/members": dial tcp 192.0.2.13:2380: connect: connection refused (address=http://192.0.2.13:2380/members)'
        error: &id018 'Get "http://192.0.2.13:2380/members": dial tcp 192.0.2.13:2380: connect: connection refused'
        example: *id009
        times: 2
        first: 1798742281.8837
        last: 1798742281.884
    n2: !evidence.NodeEvidence
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::545a:b7ff:fe0c:befe']
      sockets: *id010
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /var/lib/etcd/data/member/wal: null
        /var/lib/etcd/data/member/wal/*: null
        /usr/local/bin/etcd: *id011
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742278.8821}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 373, mode: 420, owner: root, group: root, changed: 1798742281.9903}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742281.2135}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742282.3537}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742282.3538}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742282.3544}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742282.3646}
      surroundings: !surroundings.Surroundings
        limits: *id012
        file_systems: *id013
        listeners: {22: sshd (pid 31)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-2.4116, 0.3741]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798742282.3363
        version: 3.6.17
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
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.12:2380
          listen-peer-urls: http://192.0.2.12:2380
          advertise-client-urls: http://192.0.2.12:2379
          listen-client-urls: http://192.0.2.12:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id005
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
      log:
      - &id027 '{"level":"warn","ts":"2026-12-31T18:38:02.336398Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id019 '{"level":"warn","ts":"2026-12-31T18:38:02.367828Z","caller":"etcdserver/cluster_util.go:86","msg":"failed to get cluster response","address":"http://192.0.2.13:2380/members","error":"Get \"http://192.0.2.13:2380/members\": dial tcp 192.0.2.13:2380: connect: connection refused"}'
      - &id028 '{"level":"error","ts":"2026-12-31T18:38:02.368185Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:129\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id016 '{"level":"fatal","ts":"2026-12-31T18:38:02.368477Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: *id007
      last_logged: 1798742282.3685
      failed_at: 1798742282.3685
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: ''
      warnings:
      - !evidence.LogGroup
        key: *id014
        topic: !evidence.LogTopic CRASH
        text: *id007
        error: *id015
        example: *id016
        times: 1
        first: 1798742282.3685
        last: 1798742282.3685
      - !evidence.LogGroup
        key: 'other: failed to get cluster response: connection refused'
        topic: !evidence.LogTopic OTHER
        text: *id017
        error: *id018
        example: *id019
        times: 2
        first: 1798742282.356
        last: 1798742282.3678
    n3: !evidence.NodeEvidence
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::9c03:13ff:fe1a:322d']
      sockets: *id010
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /var/lib/etcd/data/member/wal: null
        /var/lib/etcd/data/member/wal/*: null
        /usr/local/bin/etcd: *id011
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742280.0861}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 373, mode: 420, owner: root, group: root, changed: 1798742282.6821}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742281.333}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742282.9694}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742282.9695}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742282.9702}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742282.9764}
      surroundings: !surroundings.Surroundings
        limits: *id012
        file_systems: *id013
        listeners: {22: sshd (pid 31)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-2.4343, 0.2286]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798742282.9641
        version: 3.6.17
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
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.13:2380
          listen-peer-urls: http://192.0.2.13:2380
          advertise-client-urls: http://192.0.2.13:2379
          listen-client-urls: http://192.0.2.13:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id005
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
      log:
      - &id029 '{"level":"warn","ts":"2026-12-31T18:38:02.964246Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id021 '{"level":"warn","ts":"2026-12-31T18:38:02.976298Z","caller":"etcdserver/cluster_util.go:86","msg":"failed to get cluster response","address":"http://192.0.2.12:2380/members","error":"Get \"http://192.0.2.12:2380/members\": dial tcp 192.0.2.12:2380: connect: connection refused"}'
      - &id030 '{"level":"error","ts":"2026-12-31T18:38:02.976589Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:129\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id020 '{"level":"fatal","ts":"2026-12-31T18:38:02.983280Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: *id007
      last_logged: 1798742282.9833
      failed_at: 1798742282.9833
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: ''
      warnings:
      - !evidence.LogGroup
        key: *id014
        topic: !evidence.LogTopic CRASH
        text: *id007
        error: *id015
        example: *id020
        times: 1
        first: 1798742282.9833
        last: 1798742282.9833
      - !evidence.LogGroup
        key: 'other: failed to get cluster response: connection refused'
        topic: !evidence.LogTopic OTHER
        text: 'failed to get cluster response: Get "http://192.0.2.12:2380/members": dial tcp 192.0.2.12:2380: connect: connection refused (address=http://192.0.2.12:2380/members)'
        error: 'Get "http://192.0.2.12:2380/members": dial tcp 192.0.2.12:2380: connect: connection refused'
        example: *id021
        times: 2
        first: 1798742282.9759
        last: 1798742282.9763
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: false, took: 1.9707, error: *id022}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: false, took: 2.0524, error: *id023}, !health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: false, took: 2.0446, error: *id024}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  http://192.0.2.11:2379: !logs.Log
    recent:
    - [1798742281.869, *id025]
    - [1798742281.884, *id009]
    - - 1798742281.8985
      - *id026
    - [1798742281.8988, *id008]
    startup_error: *id007
    slow_clients: []
  http://192.0.2.12:2379: !logs.Log
    recent:
    - [1798742282.3364, *id027]
    - [1798742282.3678, *id019]
    - - 1798742282.3682
      - *id028
    - [1798742282.3685, *id016]
    startup_error: *id007
    slow_clients: []
  http://192.0.2.13:2379: !logs.Log
    recent:
    - [1798742282.9642, *id029]
    - [1798742282.9763, *id021]
    - - 1798742282.9766
      - *id030
    - [1798742282.9833, *id020]
    startup_error: *id007
    slow_clients: []
