about: 'etcd 3.6: n3 restarts with force-new-cluster, while the others run.'
expected:
  first: critical forced-new-cluster confirmed
  members:
  - n3
  manual: on n3, remove `force-new-cluster` from /etc/etcd/etcd.yaml; keep the data of the other nodes, and add them as new members if this member has all writes

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.13:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1304362393596158856, member_id: 15710769204203240913, revision: 8, raft_term: 3, version: 3.6.17, db_size: 180224, leader: 15710769204203240913, raft_index: 22, raft_applied_index: 22, db_size_in_use: 131072, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0325, read_at: 1527.0116, answered_at: 1527.0116, mean_rtt: 0.1219, rtt_step: 0.2, answering_since: 1513.5229}
      member: &id001 !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}
      node: &id004 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 43; pid file /run/etcd/etcd.pid
        pid: 43
        member_name: n3
        peer_urls: ['http://192.0.2.13:2380']
        client_urls: ['http://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457977344, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    - !cluster.EndpointRow
      endpoint: http://192.0.2.11:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id023 'connection refused: nothing listens on 192.0.2.11:2379 of n1', read_at: 1527.0085, has_failed: true}
      node: &id002 !cluster.Node
        name: n1
        run_state: !cluster.RunState STOPPED
        detail: pid 34 of /run/etcd/etcd.pid is gone
        member_name: n1
        peer_urls: ['http://192.0.2.11:2380']
        client_urls: ['http://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474590720, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: http://192.0.2.12:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id024 'connection refused: nothing listens on 192.0.2.12:2379 of n2', read_at: 1527.0014, has_failed: true}
      node: &id003 !cluster.Node
        name: n2
        run_state: !cluster.RunState STOPPED
        detail: pid 34 of /run/etcd/etcd.pid is gone
        member_name: n2
        peer_urls: ['http://192.0.2.12:2380']
        client_urls: ['http://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474582528, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    members: &id007 [*id001]
    members_known: true
    alarms: []
    nodes:
    - *id002
    - *id003
    - *id004
    taken_at: 1527.2194
    wall_time: 1798742132.1166
    seq: 79
    history: [[1513.5229, 8], [1524.078, 8]]
    measures:
      http://192.0.2.13:2379: !measures.Measures
        at: 1526.1207
        member: da07dd5a1cae3dd1
        started: 1798742104.14
        uptime: 26.6587
        seconds: 12.2455
        active_peers: !set []
        proposals: 0.0
        calls: 15.0
        size: 180224.0
        in_use: 131072.0
        quota: 2147483648.0
        memory: 55021568.0
        own_memory: 18991384.0
        files: 18.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.2193, 0.1809]
        traffic:
        - !traffic.Traffic {seconds: 12.2455, methods: {MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 13}, ours: {OK: 13}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 1155.0, cpu: 0.28}
        - !traffic.Traffic {seconds: 26.6587, methods: {MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 15}, ours: {OK: 15}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, sent: 1395.0, cpu: 0.41}
    facts: !facts.ClusterFacts {settings: {n3: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798742116.0647, storage: &id006 {n1: &id005 !mounts.NodeStorage {has_data: true}, n2: *id005, n3: *id005}}
    location: !location.Location {sites: [['http://192.0.2.11:2380', n1#9ab78a3971d7 /var/lib/etcd/data], ['http://192.0.2.11:2380', 'n1#9ab78a3971d7 http://192.0.2.11:2379'], ['http://192.0.2.12:2380', n2#d3cd792cfaa3 /var/lib/etcd/data], ['http://192.0.2.12:2380', 'n2#d3cd792cfaa3 http://192.0.2.12:2379'], ['http://192.0.2.13:2380', n3#5bbe2fb7194e /var/lib/etcd/data], ['http://192.0.2.13:2380', 'n3#5bbe2fb7194e http://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n3: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          force-new-cluster: !setting.Setting {name: force-new-cluster, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id009 'n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380,n3=http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
        is_verified: true
    valid_since: 1798742116.0647
    storage: *id006
  evidence:
    n3: !evidence.NodeEvidence
      probes: &id010 {'http://192.0.2.13:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.13]}, 'http://192.0.2.13:2380': !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 121a06afa8ad6388, members: *id007}}
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::9829:4eff:fe27:77f5']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id011 !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1798741096.3381}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742101.2101}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 392, mode: 420, owner: root, group: root, changed: 1798742104.7246}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742102.3075}
        /var/lib/etcd/data: &id008 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742105.3381}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742105.5061}
        /var/lib/etcd/data/member/snap: *id008
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742112.7621}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742105.5381}
        &id012 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742142.9621}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 18}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id013 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 56156160
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21457977344, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local/bin, options: &id014 !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636573696, size: 12636766208, free_inodes: 3085047, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742104.14
      booted: 1798740604
      clock: [-2.1566, 0.6031]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742103.3181
        had_data: false
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798742103.009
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
          initial-cluster: *id009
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'true', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742112.6885
        began_at: 1798742105.3422
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n3
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'true'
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 8
        highest_revision: 8
        earlier_revision: 1
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"1304362393596158856", "member_id":"15710769204203240913", "revision":"8", "raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'peer became inactive (message send to peer failed): failed to dial a5fe4b7000d91599 on stream MsgApp v2 (context canceled) (peer-id=a5fe4b7000d91599)', error: failed to dial a5fe4b7000d91599 on stream MsgApp v2 (context canceled), example: &id038 '{"level":"warn","ts":"2026-12-31T18:35:05.799493Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"a5fe4b7000d91599","error":"failed to dial a5fe4b7000d91599 on stream MsgApp v2 (context canceled)"}', times: 7, first: 1798742105.7985, last: 1798742105.7995}
      - !evidence.LogGroup {key: 'other: rejected stream from remote peer because it was removed: ', topic: !evidence.LogTopic OTHER, text: rejected stream from remote peer because it was removed (remote-peer-id-stream-handler=da07dd5a1cae3dd1 remote-peer-id-from=a5fe4b7000d91599), error: '', example: &id039 '{"level":"warn","ts":"2026-12-31T18:35:05.835290Z","caller":"rafthttp/http.go:405","msg":"rejected stream from remote peer because it was removed","local-member-id":"da07dd5a1cae3dd1","remote-peer-id-stream-handler":"da07dd5a1cae3dd1","remote-peer-id-from":"a5fe4b7000d91599"}', times: 4, first: 1798742105.8343, last: 1798742105.8353}
      - !evidence.LogGroup
        key: 'waiting: failed to publish local member to cluster through raft: request timed out, possibly due to previous leader failure'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out, possibly due to previous leader failure (local-member-attributes={Name:n3 ClientURLs:[http://192.0.2.13:2379]} publish-timeout=7s)'
        error: 'etcdserver: request timed out, possibly due to previous leader failure'
        example: &id040 '{"level":"warn","ts":"2026-12-31T18:35:12.688006Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"da07dd5a1cae3dd1","local-member-attributes":"{Name:n3 ClientURLs:[http://192.0.2.13:2379]}","publish-timeout":"7s","error":"etcdserver: request timed out, possibly due to previous leader failure"}'
        times: 1
        first: 1798742112.688
        last: 1798742112.688
    n1: !evidence.NodeEvidence
      probes: *id010
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::7cba:f1ff:feca:843d']
      sockets: &id018 [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id011
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742099.4141}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798742102.1917}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742102.0301}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742102.847}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742102.9701}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742102.8476}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742105.8301}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742105.8301}
        *id012 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742105.8301}
      surroundings: !surroundings.Surroundings {limits: &id019 [*id013], file_systems: &id020 {/usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local/bin, options: *id014, free: 12636581888, size: 12636766208, free_inodes: 3085050, inodes: 3085148}}, listeners: {22: sshd (pid 31)}, mtu: {lo: 65536, eth0: 1500}}
      booted: 1798740604
      clock: [-1.3599, 1.3101]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742103.3115
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: 121a06afa8ad6388
        began_at: 1798742102.808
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
          initial-cluster: *id009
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - &id025 '{"level":"warn","ts":"2026-12-31T18:35:02.808137Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id026 '{"level":"warn","ts":"2026-12-31T18:35:02.997558Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id027 '{"level":"warn","ts":"2026-12-31T18:35:04.924983Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream MsgApp v2 (peer da07dd5a1cae3dd1 failed to find local node a5fe4b7000d91599)"}'
      - &id028 '{"level":"warn","ts":"2026-12-31T18:35:05.801394Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1"}'
      - &id029 '{"level":"warn","ts":"2026-12-31T18:35:05.801586Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1"}'
      - &id030 '{"level":"warn","ts":"2026-12-31T18:35:05.801670Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}'
      - &id017 '{"level":"warn","ts":"2026-12-31T18:35:05.801806Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}'
      - &id031 '{"level":"warn","ts":"2026-12-31T18:35:05.834619Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream Message (the member has been permanently removed from the cluster)"}'
      - &id016 '{"level":"warn","ts":"2026-12-31T18:35:05.834676Z","caller":"etcdserver/server.go:860","msg":"server error","error":"the member has been permanently removed from the cluster"}'
      - &id032 '{"level":"warn","ts":"2026-12-31T18:35:05.834732Z","caller":"etcdserver/server.go:861","msg":"data-dir used by this member must be removed"}'
      - &id033 '{"level":"warn","ts":"2026-12-31T18:35:05.835143Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"context canceled"}'
      - &id034 '{"level":"warn","ts":"2026-12-31T18:35:05.835163Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"9987f7644c4ed758","error":"failed to read 9987f7644c4ed758 on stream MsgApp v2 (context canceled)"}'
      - &id035 '{"level":"warn","ts":"2026-12-31T18:35:05.835240Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"a5fe4b7000d91599","remote-peer-id":"9987f7644c4ed758","error":"context canceled"}'
      - &id036 '{"level":"warn","ts":"2026-12-31T18:35:05.835292Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"da07dd5a1cae3dd1"}'
      - &id037 '{"level":"warn","ts":"2026-12-31T18:35:05.835331Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"da07dd5a1cae3dd1"}'
      exit_error: &id015 'server error: the member has been permanently removed from the cluster'
      has_crashed: true
      last_logged: 1798742105.8355
      failed_at: 1798742105.8355
      log_command: tail -n 100 /var/log/etcd/etcd.log
      data: !evidence.DataSummary {cluster_id: 1304362393596158856, member_id: 11961080604765263257, raft_index: 22, revision: 12, has_writes: true}
      warnings:
      - !evidence.LogGroup {key: &id021 'crash: server error: the member has been permanently removed from the cluster', topic: !evidence.LogTopic CRASH, text: *id015, error: the member has been permanently removed from the cluster, example: *id016, times: 1, first: 1798742105.8347, last: 1798742105.8347}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'lost TCP streaming connection with remote peer: EOF (stream-reader-type=stream Message remote-peer-id=da07dd5a1cae3dd1)', error: EOF, example: *id017, times: 7, first: 1798742104.8174, last: 1798742105.8018}
    n2: !evidence.NodeEvidence
      probes: *id010
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::1403:1eff:feed:ed2b']
      sockets: *id018
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id011
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742100.5861}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 368, mode: 420, owner: root, group: root, changed: 1798742102.3075}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742102.1917}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742102.7612}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742102.7741}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742102.769}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742105.8581}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742105.8581}
        *id012 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742105.8581}
      surroundings: !surroundings.Surroundings {limits: *id019, file_systems: *id020, listeners: {22: sshd (pid 31)}, mtu: {lo: 65536, eth0: 1500}}
      booted: 1798740604
      clock: [-1.4857, 1.3356]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742103.3197
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 121a06afa8ad6388
        began_at: 1798742102.7606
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
          initial-cluster: *id009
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - &id041 '{"level":"warn","ts":"2026-12-31T18:35:02.760683Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id042 '{"level":"warn","ts":"2026-12-31T18:35:02.784878Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id043 '{"level":"warn","ts":"2026-12-31T18:35:04.924437Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream MsgApp v2 (read tcp 192.0.2.12:43350->192.0.2.13:2380: read: connection reset by peer)"}'
      - &id044 '{"level":"warn","ts":"2026-12-31T18:35:05.286207Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1"}'
      - &id045 '{"level":"warn","ts":"2026-12-31T18:35:05.326095Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1"}'
      - &id046 '{"level":"warn","ts":"2026-12-31T18:35:05.841966Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"da07dd5a1cae3dd1","error":"failed to dial da07dd5a1cae3dd1 on stream MsgApp v2 (the member has been permanently removed from the cluster)"}'
      - &id022 '{"level":"warn","ts":"2026-12-31T18:35:05.842024Z","caller":"etcdserver/server.go:860","msg":"server error","error":"the member has been permanently removed from the cluster"}'
      - &id047 '{"level":"warn","ts":"2026-12-31T18:35:05.842069Z","caller":"etcdserver/server.go:861","msg":"data-dir used by this member must be removed"}'
      - &id048 '{"level":"warn","ts":"2026-12-31T18:35:05.842117Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9987f7644c4ed758","remote-peer-id":"a5fe4b7000d91599","error":"EOF"}'
      - &id049 '{"level":"warn","ts":"2026-12-31T18:35:05.842321Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"a5fe4b7000d91599","error":"EOF"}'
      - &id050 '{"level":"warn","ts":"2026-12-31T18:35:05.842754Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"a5fe4b7000d91599","error":"failed to dial a5fe4b7000d91599 on stream MsgApp v2 (context canceled)"}'
      - &id051 '{"level":"warn","ts":"2026-12-31T18:35:05.842872Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"da07dd5a1cae3dd1"}'
      - &id052 '{"level":"warn","ts":"2026-12-31T18:35:05.842907Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"da07dd5a1cae3dd1"}'
      exit_error: *id015
      has_crashed: true
      last_logged: 1798742105.843
      failed_at: 1798742105.843
      log_command: tail -n 100 /var/log/etcd/etcd.log
      data: !evidence.DataSummary {cluster_id: 1304362393596158856, member_id: 11063083019807938392, raft_index: 22, revision: 12, has_writes: true}
      warnings:
      - !evidence.LogGroup {key: *id021, topic: !evidence.LogTopic CRASH, text: *id015, error: the member has been permanently removed from the cluster, example: *id022, times: 1, first: 1798742105.842, last: 1798742105.842}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'lost TCP streaming connection with remote peer: EOF (stream-reader-type=stream MsgApp v2 remote-peer-id=da07dd5a1cae3dd1)', error: EOF, example: '{"level":"warn","ts":"2026-12-31T18:35:05.800517Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9987f7644c4ed758","remote-peer-id":"da07dd5a1cae3dd1","error":"EOF"}', times: 7, first: 1798742104.9139, last: 1798742105.8005}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.13:2379', name: n3, health: true, took: 0.0927}, !health.EndpointHealth {endpoint: 'http://192.0.2.11:2379', name: n1, health: false, took: 2.0655, error: *id023}, !health.EndpointHealth {endpoint: 'http://192.0.2.12:2379', name: n2, health: false, took: 1.9342, error: *id024}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [!health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[!health.Remedy {action: harden}, !health.Remedy {action: harden}]]
refused_commands: []
logs:
  http://192.0.2.11:2379: !logs.Log
    recent:
    - [1798742102.8081, *id025]
    - [1798742102.9976, *id026]
    - [1798742104.925, *id027]
    - [1798742105.8014, *id028]
    - [1798742105.8016, *id029]
    - [1798742105.8017, *id030]
    - [1798742105.8018, *id017]
    - [1798742105.8346, *id031]
    - [1798742105.8347, *id016]
    - [1798742105.8347, *id032]
    - [1798742105.8351, *id033]
    - [1798742105.8352, *id034]
    - [1798742105.8352, *id035]
    - [1798742105.8353, *id036]
    - [1798742105.8353, *id037]
    startup_error: *id015
    slow_clients: []
  da07dd5a1cae3dd1: !logs.Log
    recent:
    - [1798742104.7977, '{"level":"error","ts":"2026-12-31T18:35:04.797729Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798742104.7978, '{"level":"error","ts":"2026-12-31T18:35:04.797776Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798742104.8125, '{"level":"warn","ts":"2026-12-31T18:35:04.812516Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798742104.8166, '{"level":"warn","ts":"2026-12-31T18:35:04.816571Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798742104.9135, '{"level":"warn","ts":"2026-12-31T18:35:04.913489Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"9987f7644c4ed758","error":"context canceled"}']
    - [1798742104.9135, '{"level":"warn","ts":"2026-12-31T18:35:04.913522Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"9987f7644c4ed758","error":"failed to read 9987f7644c4ed758 on stream MsgApp v2 (context canceled)"}']
    - [1798742104.924, '{"level":"warn","ts":"2026-12-31T18:35:04.923975Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"da07dd5a1cae3dd1","remote-peer-id-stream-handler":"da07dd5a1cae3dd1","remote-peer-id-from":"a5fe4b7000d91599","cluster-id":"121a06afa8ad6388"}']
    - [1798742104.9321, '{"level":"error","ts":"2026-12-31T18:35:04.932127Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.13:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798742105.3424, '{"level":"warn","ts":"2026-12-31T18:35:05.342369Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798742105.5866, '{"level":"warn","ts":"2026-12-31T18:35:05.586581Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798742105.7989, '{"level":"warn","ts":"2026-12-31T18:35:05.798928Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"da07dd5a1cae3dd1","remote-peer-id":"9987f7644c4ed758","error":"context canceled"}']
    - [1798742105.7993, '{"level":"warn","ts":"2026-12-31T18:35:05.799288Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798742105.7993, '{"level":"warn","ts":"2026-12-31T18:35:05.799325Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"a5fe4b7000d91599"}']
    - [1798742105.7995, *id038]
    - [1798742105.8353, *id039]
    - [1798742112.688, *id040]
    startup_error: ''
    slow_clients: []
  http://192.0.2.12:2379: !logs.Log
    recent:
    - [1798742102.7607, *id041]
    - [1798742102.7849, *id042]
    - [1798742104.9244, *id043]
    - [1798742105.2862, *id044]
    - [1798742105.3261, *id045]
    - [1798742105.842, *id046]
    - [1798742105.842, *id022]
    - [1798742105.8421, *id047]
    - [1798742105.8421, *id048]
    - [1798742105.8423, *id049]
    - [1798742105.8428, *id050]
    - [1798742105.8429, *id051]
    - [1798742105.8429, *id052]
    startup_error: *id015
    slow_clients: []
