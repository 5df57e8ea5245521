about: 'etcd 3.5: n3 was emptied and bootstrapped with another token, and n2 is stopped.'
expected:
  first: critical other-cluster confirmed
  members:
  - n3
  manual: stop n3, and keep the data of n1; start the other members of that cluster; once it has a quorum, add n3 as a new member
  others:
  - member-down start-node http://192.0.2.12:2379
  - process-not-responding

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: '192.0.2.11:2379 accepts connections but does not answer', read_at: 3522.2088, has_failed: true}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 43; pid file /run/etcd/etcd.pid
        pid: 43
        member_name: n1
        peer_urls: ['http://192.0.2.11:2380']
        client_urls: ['http://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457977344, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://192.0.2.12:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id030 'connection refused: nothing listens on 192.0.2.12:2379 of n2', read_at: 3522.1882, has_failed: true}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState STOPPED
        detail: pid 34 of /run/etcd/etcd.pid is gone
        member_name: n2
        peer_urls: ['http://192.0.2.12:2380']
        client_urls: ['http://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474598912, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: '192.0.2.13:2379 accepts connections but does not answer', read_at: 3522.2023, has_failed: true}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 45; pid file /run/etcd/etcd.pid
        pid: 45
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474795520, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 3522.8169
    wall_time: 1798744127.7142
    seq: 85
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798744121.2784, storage: &id006 {n1: &id004 !mounts.NodeStorage {has_data: true}, n2: *id004, n3: *id004}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#c069c42dcb17 /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#c069c42dcb17 http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#030d093124d1 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#030d093124d1 http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#cbeafda3d4d2 /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#cbeafda3d4d2 http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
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
        is_verified: true
      n3: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: other, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798744121.2784
    storage: *id006
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id014
        http://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id007 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        http://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id007, addresses: [192.0.2.13]}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 121a06afa8ad6388, members: [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}, !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}]}
        http://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 7feb5530090b2dfa, members: [!cluster.Member {id: 5560936476745375641, name: n2, peer_urls: ['http://192.0.2.12:2380']}, !cluster.Member {id: 13897823073062658241, name: n3, peer_urls: ['http://192.0.2.13:2380']}, !cluster.Member {id: 17343053818945093078, name: n1, peer_urls: ['http://192.0.2.11:2380']}]}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::48f8:cdff:fe96:b5f']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id015 !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798741023.3621}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744106.666}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798744109.9723}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744109.846}
        /var/lib/etcd/data: &id008 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744119.654}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744119.69}
        /var/lib/etcd/data/member/snap: *id008
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744119.702}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744119.698}
        &id016 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744119.69}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 18}, &id020 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id017 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id021 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 55967744
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21457977344, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id018 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636590080, size: 12636766208, free_inodes: 3085054, inodes: 3085148}}
        oom_kills: &id022
        - !surroundings.OomKill {time: 1798743386.1671, is_own: false, used: 30019584, limit: &id019 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31461376, where: &id009 the cgroup /kubelab-c7b7c216/kubepods/burstable/pod0bc8614d-e9cf-46be-96d1-d58377c1fe46}}
        - !surroundings.OomKill {time: 1798743388.7343, is_own: false, used: 30035968, limit: &id010 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31457280, where: *id009}}
        - !surroundings.OomKill {time: 1798743401.144, is_own: false, used: 30072832, limit: *id010}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798744118.7
      booted: 1798740604
      clock: [-2.1114, 0.2741]
      starts:
      - !evidence.Start
        settings: &id011 {etcd-version: 3.5.36, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798744111.1343
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: 121a06afa8ad6388
        began_at: 1798744110.5801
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
          initial-cluster: *id005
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
      - !evidence.Start
        settings: *id011
        member_id: a5fe4b7000d91599
        cluster_id: 121a06afa8ad6388
        began_at: 1798744119.6582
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
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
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
        revision: 8
        highest_revision: 8
        earlier_revision: 1
      log:
      - &id044 '{"level":"warn","ts":"2026-12-31T19:08:39.658581Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id045 '{"level":"warn","ts":"2026-12-31T19:08:39.696911Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - &id013 '{"level":"warn","ts":"2026-12-31T19:08:46.717424Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"a5fe4b7000d91599","local-member-attributes":"{Name:n1 ClientURLs:[http://192.0.2.11:2379]}","request-path":"/0/members/a5fe4b7000d91599/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - '{"level":"error","ts":"2026-12-31T19:08:49.498858Z","caller":"rafthttp/util.go:99","msg":"request sent was ignored due to cluster ID mismatch","remote-peer-id":"da07dd5a1cae3dd1","remote-peer-cluster-id":"7feb5530090b2dfa","local-member-cluster-id":"121a06afa8ad6388","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.checkPostResponse\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/util.go:99\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).post\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:163\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:100"}'
      - &id046 '{"level":"warn","ts":"2026-12-31T19:08:49.731949Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"9987f7644c4ed758","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}'
      - &id012 '{"level":"warn","ts":"2026-12-31T19:08:49.737595Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"9987f7644c4ed758","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}'
      - '{"level":"warn","ts":"2026-12-31T19:08:50.462208Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"da07dd5a1cae3dd1","remote-peer-cluster-id":"7feb5530090b2dfa","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"121a06afa8ad6388","error":"cluster ID mismatch"}'
      - '{"level":"warn","ts":"2026-12-31T19:08:50.469064Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"121a06afa8ad6388","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"c0defc737d20a0c1","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"7feb5530090b2dfa"}'
      last_logged: 1798744130.4691
      log_command: tail -n 100 /var/log/etcd/etcd.log
      data: !evidence.DataSummary {cluster_id: 1304362393596158856, member_id: 11961080604765263257, raft_index: 20, revision: 8, has_writes: true}
      warnings:
      - !evidence.LogGroup
        key: 'other: request cluster ID mismatch: '
        topic: !evidence.LogTopic OTHER
        text: request cluster ID mismatch (local-member-cluster-id=121a06afa8ad6388 local-member-server-version=3.5.36 local-member-server-minimum-cluster-version=3.0.0 remote-peer-server-name=c0defc737d20a0c1 remote-peer-server-version=3.5.36 remote-peer-server-minimum-cluster-version=3.0.0 remote-peer-cluster-id=7feb5530090b2dfa)
        error: ''
        example: '{"level":"warn","ts":"2026-12-31T19:08:51.660288Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"121a06afa8ad6388","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"c0defc737d20a0c1","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"7feb5530090b2dfa"}'
        times: 248
        first: 1798744119.7537
        last: 1798744131.6603
      - !evidence.LogGroup
        key: &id024 'other: request sent was ignored by remote peer due to cluster ID mismatch: cluster ID mismatch'
        topic: !evidence.LogTopic OTHER
        text: 'request sent was ignored by remote peer due to cluster ID mismatch: cluster ID mismatch (remote-peer-id=da07dd5a1cae3dd1 remote-peer-cluster-id=7feb5530090b2dfa local-member-cluster-id=121a06afa8ad6388)'
        error: cluster ID mismatch
        example: '{"level":"warn","ts":"2026-12-31T19:08:51.660396Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"da07dd5a1cae3dd1","remote-peer-cluster-id":"7feb5530090b2dfa","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"121a06afa8ad6388","error":"cluster ID mismatch"}'
        times: 242
        first: 1798744119.7484
        last: 1798744131.6604
      - !evidence.LogGroup
        key: &id025 'other: request sent was ignored due to cluster ID mismatch: '
        topic: !evidence.LogTopic OTHER
        text: request sent was ignored due to cluster ID mismatch (remote-peer-id=da07dd5a1cae3dd1 remote-peer-cluster-id=7feb5530090b2dfa local-member-cluster-id=121a06afa8ad6388)
        error: ''
        example: '{"level":"error","ts":"2026-12-31T19:08:50.900195Z","caller":"rafthttp/util.go:99","msg":"request sent was ignored due to cluster ID mismatch","remote-peer-id":"da07dd5a1cae3dd1","remote-peer-cluster-id":"7feb5530090b2dfa","local-member-cluster-id":"121a06afa8ad6388","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.checkPostResponse\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/util.go:99\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).post\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:163\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:100"}'
        times: 8
        first: 1798744121.1023
        last: 1798744130.9002
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.12:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=9987f7644c4ed758 rtt=0s)', error: 'dial tcp 192.0.2.12:2380: connect: connection refused', example: *id012, times: 4, first: 1798744124.7311, last: 1798744129.7376}
      - !evidence.LogGroup
        key: &id028 'waiting: failed to publish local member to cluster through raft: request timed out'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:n1 ClientURLs:[http://192.0.2.11:2379]} request-path=/0/members/a5fe4b7000d91599/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id013
        times: 1
        first: 1798744126.7174
        last: 1798744126.7174
    n2: !evidence.NodeEvidence
      probes: *id014
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::f859:2dff:fe75:4ffa']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id015
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744107.6675}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798744110.1358}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744109.9723}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744110.6074}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744110.7785}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744110.6077}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744112.57}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744112.5624}
        *id016 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744112.5624}
      surroundings: !surroundings.Surroundings
        limits: [*id017]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474598912, size: 21474836480, free_inodes: 3085141, inodes: 3085148}, /usr/local/bin/etcd: *id018}
        oom_kills:
        - !surroundings.OomKill {time: 1798743387.1671, is_own: false, used: 30019584, limit: *id019}
        - !surroundings.OomKill {time: 1798743389.7343, is_own: false, used: 30035968, limit: *id010}
        - !surroundings.OomKill {time: 1798743402.144, is_own: false, used: 30072832, limit: *id010}
        listeners: {22: sshd (pid 31)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-0.9618, 1.1577]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798744111.1458
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 121a06afa8ad6388
        began_at: 1798744110.6065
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
          initial-cluster: *id005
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
      - &id032 '{"level":"warn","ts":"2026-12-31T19:08:30.606629Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id033 '{"level":"warn","ts":"2026-12-31T19:08:30.778796Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - &id034 '{"level":"warn","ts":"2026-12-31T19:08:32.470088Z","caller":"embed/serve.go:181","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}'
      - &id035 '{"level":"warn","ts":"2026-12-31T19:08:32.470279Z","caller":"embed/serve.go:183","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}'
      - &id036 '{"level":"warn","ts":"2026-12-31T19:08:32.502653Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}'
      - &id037 '{"level":"warn","ts":"2026-12-31T19:08:32.508169Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}'
      - &id038 '{"level":"warn","ts":"2026-12-31T19:08:32.518772Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream MsgApp v2 (read tcp 192.0.2.12:35014->192.0.2.13:2380: read: connection reset by peer)"}'
      - &id039 '{"level":"warn","ts":"2026-12-31T19:08:32.568410Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}'
      - &id040 '{"level":"warn","ts":"2026-12-31T19:08:32.568454Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"a5fe4b7000d91599","error":"failed to read a5fe4b7000d91599 on stream MsgApp v2 (context canceled)"}'
      - &id041 '{"level":"warn","ts":"2026-12-31T19:08:32.568583Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}'
      - &id042 '{"level":"warn","ts":"2026-12-31T19:08:32.568720Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"da07dd5a1cae3dd1"}'
      - &id043 '{"level":"warn","ts":"2026-12-31T19:08:32.568809Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"da07dd5a1cae3dd1"}'
      was_shut_down: true
      last_logged: 1798744113.5741
      log_command: tail -n 100 /var/log/etcd/etcd.log
    n3: !evidence.NodeEvidence
      probes: *id014
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::d01c:7fff:fe75:b0d0']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id015
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744108.926}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 397, mode: 420, owner: root, group: root, changed: 1798744119.5689}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744110.1358}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744119.6828}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744119.7177}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744119.683}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744119.7786}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744119.7366}
        *id016 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744119.742}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 16}, *id020, *id017]
        unlimited: *id021
        resident: 38952960
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474795520, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id018}
        oom_kills: *id022
        mtu: {lo: 65536, eth0: 1500}
      started: 1798744118.68
      booted: 1798740604
      clock: [-1.8038, 0.7847]
      starts:
      - !evidence.Start
        settings: &id023 {etcd-version: 3.5.36, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798744111.0897
        had_data: false
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798744110.7939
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
          initial-cluster: *id005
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
      - !evidence.Start
        settings: *id023
        had_data: false
        member_id: c0defc737d20a0c1
        cluster_id: 7feb5530090b2dfa
        began_at: 1798744119.6818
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
          initial-cluster: *id005
          initial-cluster-state: new
          initial-cluster-token: other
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
        earlier_revision: 1
      log:
      - &id047 '{"level":"warn","ts":"2026-12-31T19:08:39.681928Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id048 '{"level":"warn","ts":"2026-12-31T19:08:39.717963Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - &id029 '{"level":"warn","ts":"2026-12-31T19:08:46.748417Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"c0defc737d20a0c1","local-member-attributes":"{Name:n3 ClientURLs:[http://192.0.2.13:2379]}","request-path":"/0/members/c0defc737d20a0c1/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - &id049 '{"level":"warn","ts":"2026-12-31T19:08:49.748483Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"4d2c6a4332eb9f99","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}'
      - &id027 '{"level":"warn","ts":"2026-12-31T19:08:49.748614Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"4d2c6a4332eb9f99","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}'
      - &id026 '{"level":"error","ts":"2026-12-31T19:08:50.519345Z","caller":"rafthttp/util.go:99","msg":"request sent was ignored due to cluster ID mismatch","remote-peer-id":"f0aee78f96b43dd6","remote-peer-cluster-id":"121a06afa8ad6388","local-member-cluster-id":"7feb5530090b2dfa","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.checkPostResponse\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/util.go:99\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).post\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:163\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:100"}'
      - '{"level":"warn","ts":"2026-12-31T19:08:50.552330Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"c0defc737d20a0c1","local-member-cluster-id":"7feb5530090b2dfa","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"a5fe4b7000d91599","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"121a06afa8ad6388"}'
      - '{"level":"warn","ts":"2026-12-31T19:08:50.560658Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"f0aee78f96b43dd6","remote-peer-cluster-id":"121a06afa8ad6388","local-member-id":"c0defc737d20a0c1","local-member-cluster-id":"7feb5530090b2dfa","error":"cluster ID mismatch"}'
      last_logged: 1798744130.5607
      log_command: tail -n 100 /var/log/etcd/etcd.log
      data: !evidence.DataSummary {cluster_id: 9217554727142370810, member_id: 13897823073062658241, raft_index: 3, revision: 1, has_writes: false}
      warnings:
      - !evidence.LogGroup
        key: 'other: request cluster ID mismatch: '
        topic: !evidence.LogTopic OTHER
        text: request cluster ID mismatch (local-member-cluster-id=7feb5530090b2dfa local-member-server-version=3.5.36 local-member-server-minimum-cluster-version=3.0.0 remote-peer-server-name=a5fe4b7000d91599 remote-peer-server-version=3.5.36 remote-peer-server-minimum-cluster-version=3.0.0 remote-peer-cluster-id=121a06afa8ad6388)
        error: ''
        example: '{"level":"warn","ts":"2026-12-31T19:08:52.169368Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"c0defc737d20a0c1","local-member-cluster-id":"7feb5530090b2dfa","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"a5fe4b7000d91599","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"121a06afa8ad6388"}'
        times: 260
        first: 1798744119.7482
        last: 1798744132.1694
      - !evidence.LogGroup
        key: *id024
        topic: !evidence.LogTopic OTHER
        text: 'request sent was ignored by remote peer due to cluster ID mismatch: cluster ID mismatch (remote-peer-id=f0aee78f96b43dd6 remote-peer-cluster-id=121a06afa8ad6388 local-member-cluster-id=7feb5530090b2dfa)'
        error: cluster ID mismatch
        example: '{"level":"warn","ts":"2026-12-31T19:08:52.169840Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"f0aee78f96b43dd6","remote-peer-cluster-id":"121a06afa8ad6388","local-member-id":"c0defc737d20a0c1","local-member-cluster-id":"7feb5530090b2dfa","error":"cluster ID mismatch"}'
        times: 252
        first: 1798744119.7543
        last: 1798744132.1698
      - !evidence.LogGroup
        key: *id025
        topic: !evidence.LogTopic OTHER
        text: request sent was ignored due to cluster ID mismatch (remote-peer-id=f0aee78f96b43dd6 remote-peer-cluster-id=121a06afa8ad6388 local-member-cluster-id=7feb5530090b2dfa)
        error: ''
        example: *id026
        times: 6
        first: 1798744121.5237
        last: 1798744130.5193
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.12:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=4d2c6a4332eb9f99 rtt=0s)', error: 'dial tcp 192.0.2.12:2380: connect: connection refused', example: *id027, times: 4, first: 1798744124.7478, last: 1798744129.7486}
      - !evidence.LogGroup
        key: *id028
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:n3 ClientURLs:[http://192.0.2.13:2379]} request-path=/0/members/c0defc737d20a0c1/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id029
        times: 1
        first: 1798744126.7484
        last: 1798744126.7484
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: false, took: 1.992, error: '192.0.2.11:2379 accepts connections but does not answer'}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: false, took: 2.0819, error: *id030}, !health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: false, took: 2.1039, error: '192.0.2.13:2379 accepts connections but does not answer'}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n1 is running but not responding: 192.0.2.11:2379 accepts connections but does not answer', code: !codes.Code PROCESS_NOT_RESPONDING, members: [n1], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n3 is running but not responding: 192.0.2.13:2379 accepts connections but does not answer', code: !codes.Code PROCESS_NOT_RESPONDING, members: [n3], is_observed: true}
of_sources: []
hashes: []
plans: [[&id031 !health.Remedy {action: start-node, row: 'http://192.0.2.12:2379'}, *id031]]
refused_commands: []
logs:
  http://192.0.2.12:2379: !logs.Log
    recent:
    - [1798744110.6066, *id032]
    - [1798744110.7788, *id033]
    - [1798744112.4701, *id034]
    - [1798744112.4703, *id035]
    - [1798744112.5027, *id036]
    - [1798744112.5082, *id037]
    - [1798744112.5188, *id038]
    - [1798744112.5684, *id039]
    - [1798744112.5685, *id040]
    - [1798744112.5686, *id041]
    - [1798744112.5687, *id042]
    - [1798744112.5688, *id043]
    startup_error: ''
    slow_clients: []
  http://192.0.2.11:2379: !logs.Log
    recent:
    - [1798744112.4313, '{"level":"warn","ts":"2026-12-31T19:08:32.431318Z","caller":"embed/serve.go:181","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798744112.4314, '{"level":"warn","ts":"2026-12-31T19:08:32.431402Z","caller":"embed/serve.go:183","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798744112.5191, '{"level":"warn","ts":"2026-12-31T19:08:32.519132Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream Message (read tcp 192.0.2.11:38836->192.0.2.13:2380: read: connection reset by peer)"}']
    - [1798744112.5696, '{"level":"warn","ts":"2026-12-31T19:08:32.569612Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"EOF"}']
    - [1798744112.5699, '{"level":"warn","ts":"2026-12-31T19:08:32.569910Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"EOF"}']
    - [1798744112.5756, '{"level":"warn","ts":"2026-12-31T19:08:32.575650Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"9987f7644c4ed758","error":"failed to dial 9987f7644c4ed758 on stream MsgApp v2 (read tcp 192.0.2.11:60890->192.0.2.12:2380: read: connection reset by peer)"}']
    - [1798744112.9096, '{"level":"warn","ts":"2026-12-31T19:08:32.909571Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758"}']
    - [1798744114.4117, '{"level":"warn","ts":"2026-12-31T19:08:34.411715Z","logger":"raft","caller":"etcdserver/zap_raft.go:85","msg":"a5fe4b7000d91599 stepped down to follower since quorum is not active"}']
    - [1798744119.0663, '{"level":"warn","ts":"2026-12-31T19:08:39.066329Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1"}']
    - [1798744119.4316, '{"level":"warn","ts":"2026-12-31T19:08:39.431640Z","caller":"etcdserver/server.go:1609","msg":"leadership transfer failed","local-member-id":"a5fe4b7000d91599","error":"etcdserver: request timed out, leader transfer took too long"}']
    - [1798744119.6586, *id044]
    - [1798744119.6969, *id045]
    - [1798744126.7174, *id013]
    - [1798744129.7319, *id046]
    - [1798744129.7376, *id012]
    - - 1798744132.3129
      - '{"level":"error","ts":"2026-12-31T19:08:52.312911Z","caller":"rafthttp/util.go:99","msg":"request sent was ignored due to cluster ID mismatch","remote-peer-id":"da07dd5a1cae3dd1","remote-peer-cluster-id":"7feb5530090b2dfa","local-member-cluster-id":"121a06afa8ad6388","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.checkPostResponse\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/util.go:99\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).post\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:163\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:100"}'
    - [1798744132.6648, '{"level":"warn","ts":"2026-12-31T19:08:52.664810Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"121a06afa8ad6388","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"c0defc737d20a0c1","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"7feb5530090b2dfa"}']
    - [1798744132.7676, '{"level":"warn","ts":"2026-12-31T19:08:52.767630Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"da07dd5a1cae3dd1","remote-peer-cluster-id":"7feb5530090b2dfa","local-member-id":"a5fe4b7000d91599","local-member-cluster-id":"121a06afa8ad6388","error":"cluster ID mismatch"}']
    startup_error: request sent was ignored by remote peer due to cluster ID mismatch  remote-peer-id=da07dd5a1cae3dd1 remote-peer-cluster-id=7feb5530090b2dfa local-member-id=a5fe4b7000d91599 local-member-cluster-id=121a06afa8ad6388 error=cluster ID mismatch
    slow_clients: []
  http://192.0.2.13:2379: !logs.Log
    recent:
    - [1798744112.5024, '{"level":"warn","ts":"2026-12-31T19:08:32.502365Z","caller":"embed/serve.go:181","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798744112.5024, '{"level":"warn","ts":"2026-12-31T19:08:32.502410Z","caller":"embed/serve.go:183","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798744112.5051, '{"level":"warn","ts":"2026-12-31T19:08:32.505060Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798744112.5051, '{"level":"warn","ts":"2026-12-31T19:08:32.505149Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798744112.513, '{"level":"warn","ts":"2026-12-31T19:08:32.513004Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798744112.5131, '{"level":"warn","ts":"2026-12-31T19:08:32.513052Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"a5fe4b7000d91599","error":"failed to read a5fe4b7000d91599 on stream MsgApp v2 (context canceled)"}']
    - [1798744112.5132, '{"level":"warn","ts":"2026-12-31T19:08:32.513200Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"a5fe4b7000d91599","error":"context canceled"}']
    - [1798744119.6819, *id047]
    - [1798744119.718, *id048]
    - [1798744126.7484, *id029]
    - [1798744129.7485, *id049]
    - [1798744129.7486, *id027]
    - - 1798744132.3203
      - '{"level":"error","ts":"2026-12-31T19:08:52.320261Z","caller":"rafthttp/util.go:99","msg":"request sent was ignored due to cluster ID mismatch","remote-peer-id":"f0aee78f96b43dd6","remote-peer-cluster-id":"121a06afa8ad6388","local-member-cluster-id":"7feb5530090b2dfa","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.checkPostResponse\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/util.go:99\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).post\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:163\ngo.etcd.io/etcd/server/v3/etcdserver/api/rafthttp.(*pipeline).handle\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdserver/api/rafthttp/pipeline.go:100"}'
    - [1798744132.7528, '{"level":"warn","ts":"2026-12-31T19:08:52.752767Z","caller":"rafthttp/http.go:500","msg":"request cluster ID mismatch","local-member-id":"c0defc737d20a0c1","local-member-cluster-id":"7feb5530090b2dfa","local-member-server-version":"3.5.36","local-member-server-minimum-cluster-version":"3.0.0","remote-peer-server-name":"a5fe4b7000d91599","remote-peer-server-version":"3.5.36","remote-peer-server-minimum-cluster-version":"3.0.0","remote-peer-cluster-id":"121a06afa8ad6388"}']
    - [1798744132.7756, '{"level":"warn","ts":"2026-12-31T19:08:52.775639Z","caller":"rafthttp/stream.go:653","msg":"request sent was ignored by remote peer due to cluster ID mismatch","remote-peer-id":"f0aee78f96b43dd6","remote-peer-cluster-id":"121a06afa8ad6388","local-member-id":"c0defc737d20a0c1","local-member-cluster-id":"7feb5530090b2dfa","error":"cluster ID mismatch"}']
    startup_error: request sent was ignored by remote peer due to cluster ID mismatch  remote-peer-id=f0aee78f96b43dd6 remote-peer-cluster-id=121a06afa8ad6388 local-member-id=c0defc737d20a0c1 local-member-cluster-id=7feb5530090b2dfa error=cluster ID mismatch
    slow_clients: []
