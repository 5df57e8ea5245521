about: n1 and n2 are stopped, and n3 has waited for them until its start timed out.
expected:
  first: critical member-down confirmed
  members:
  - n1
  fix: start-all
  others:
  - member-down start-all
  - member-down start-all
  - host-mismatch

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id023 'connection refused: nothing listens on 192.0.2.1:2379 of n1', read_at: 17666.099, has_failed: true}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState STOPPED
        detail: etcd.service inactive (dead) since Tue 2027-01-05 12:51:47 UTC
        member_name: n1
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12149440512, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.2:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id024 'connection refused: nothing listens on 192.0.2.2:2379 of n2', read_at: 17666.1063, has_failed: true}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState STOPPED
        detail: etcd.service inactive (dead) since Tue 2027-01-05 12:51:48 UTC
        member_name: n2
        peer_urls: ['http://192.0.2.2:2380']
        client_urls: ['http://192.0.2.2:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12149440512, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.3:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id025 'connection refused: nothing listens on 192.0.2.3:2379 of n3', read_at: 17666.0961, has_failed: true}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service failed (failed) since Tue 2027-01-05 12:52:08 UTC; timeout, exit status 15; restarted 2 times by systemd; the unit is disabled: it does not start at boot: prober detected unhealthy status: dial tcp 192.0.2.1:2380: connect: connection refused'
        member_name: n3
        peer_urls: ['http://192.0.2.3:2380']
        client_urls: ['http://192.0.2.3:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12149440512, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
        respawns: 2
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 17666.1485
    wall_time: 1799153533.7803
    seq: 44
    facts: !facts.ClusterFacts
      settings: {n1: !member.MemberSettings {values: {}, is_verified: true}, n2: !member.MemberSettings {values: {}, is_verified: true}, n3: !member.MemberSettings {values: {}, is_verified: true}}
      valid_since: 1799153529.8933
      storage: &id006 {n1: &id004 !mounts.NodeStorage {has_data: true}, n2: *id004, n3: *id004}
    location: !location.Location {sites: [['http://192.0.2.1:2380', n1#89af54545483 /var/lib/etcd], ['http://192.0.2.1:2380', n1#89af54545483 etcd.service], ['http://192.0.2.2:2380', n2#52352a0bf207 /var/lib/etcd], ['http://192.0.2.2:2380', n2#52352a0bf207 etcd.service], ['http://192.0.2.3:2380', n3#5251d4844e0d /var/lib/etcd], ['http://192.0.2.3:2380', n3#5251d4844e0d etcd.service]], addresses: [[host, '192.0.2.1:22'], [host, '192.0.2.2:22'], [host, '192.0.2.3:22']]}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id005 'n1=http://192.0.2.1:2380,n2=http://192.0.2.2:2380,n3=http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
      n3: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.3:2379,http://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.3:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
    valid_since: 1799153529.8933
    storage: *id006
  evidence:
    n1: !evidence.NodeEvidence
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::fcfb:5aff:fe96:ae6d']
      sockets: &id008 [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153396.4721}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153396.4809}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799153396.4932}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153396.4932}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799153396.4932}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153397.6404}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153398.1063}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153398.1764}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153398.1071}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153506.9004}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153506.8884}
        &id009 /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799153506.3364}
      surroundings: !surroundings.Surroundings
        defined_in: &id010 {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /etc/systemd/system/etcd.service}
        limits: &id011 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /etc/systemd/system/etcd.service}, &id016 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, &id017 !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28903, where: systemd's default for TasksMax}, &id018 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id012 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: &id013 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12149440512, size: 12636766208, free_inodes: 3083651, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12149440512, size: 12636766208, free_inodes: 3083651, inodes: 3085148}}
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      dependency_started: 1799153396.3242
      booted: 1799135867
      clock: [-0.4002, 0.8964]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n1, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.1:2380', listen-peer-urls: 'http://192.0.2.1:2380', advertise-client-urls: 'http://192.0.2.1:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.1:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153398.4452
        had_data: false
        member_id: c36145d0ee4a22b8
        cluster_id: 5826cbb158a20288
        began_at: 1799153398.1055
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
          initial-cluster: *id005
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
        given: {advertise-client-urls: 'http://192.0.2.1:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.1:2380', initial-cluster: *id005, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.1:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.1:2380', name: n1}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log:
      - &id027 '{"level":"warn","ts":"2027-01-05T12:49:58.105137Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id028 '{"level":"warn","ts":"2027-01-05T12:49:58.183385Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - Started etcd.service - etcd.
      - &id029 '{"level":"warn","ts":"2027-01-05T12:50:13.204025Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}'
      - &id030 '{"level":"warn","ts":"2027-01-05T12:50:13.204105Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}'
      - &id031 '{"level":"warn","ts":"2027-01-05T12:51:19.714808Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (dial tcp 192.0.2.3:2380: connect: connection refused)"}'
      - &id032 '{"level":"warn","ts":"2027-01-05T12:51:24.764056Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}'
      - &id033 '{"level":"warn","ts":"2027-01-05T12:51:24.767619Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}'
      - &id034 '{"level":"warn","ts":"2027-01-05T12:51:28.131052Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream Message (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}'
      - &id035 '{"level":"warn","ts":"2027-01-05T12:51:35.936303Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}'
      - &id036 '{"level":"warn","ts":"2027-01-05T12:51:35.939805Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (peer 84f6e37d896118ce failed to find local node c36145d0ee4a22b8)"}'
      - &id037 '{"level":"warn","ts":"2027-01-05T12:51:35.939908Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"EOF"}'
      - &id038 '{"level":"warn","ts":"2027-01-05T12:51:41.534121Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}'
      - &id039 '{"level":"warn","ts":"2027-01-05T12:51:41.535732Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce"}'
      - &id040 '{"level":"warn","ts":"2027-01-05T12:51:43.216976Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"550.06µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}'
      - &id007 '{"level":"warn","ts":"2027-01-05T12:51:43.218029Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"658.123µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}'
      - Stopping etcd.service - etcd...
      - &id041 '{"level":"error","ts":"2027-01-05T12:51:46.887947Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id042 '{"level":"error","ts":"2027-01-05T12:51:46.887965Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id043 '{"level":"warn","ts":"2027-01-05T12:51:46.888202Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.1:2379: use of closed network connection"}'
      - &id044 '{"level":"warn","ts":"2027-01-05T12:51:46.888203Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 127.0.0.1:2379: use of closed network connection"}'
      - &id045 '{"level":"warn","ts":"2027-01-05T12:51:46.890737Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"84f6e37d896118ce"}'
      - &id046 '{"level":"warn","ts":"2027-01-05T12:51:46.893691Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"84f6e37d896118ce"}'
      - &id047 '{"level":"warn","ts":"2027-01-05T12:51:46.893775Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"context canceled"}'
      - &id048 '{"level":"warn","ts":"2027-01-05T12:51:46.893787Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to read 84f6e37d896118ce on stream MsgApp v2 (context canceled)"}'
      - &id049 '{"level":"warn","ts":"2027-01-05T12:51:46.893825Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c36145d0ee4a22b8","remote-peer-id":"84f6e37d896118ce","error":"context canceled"}'
      - &id050 '{"level":"warn","ts":"2027-01-05T12:51:46.894772Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"c36145d0ee4a22b8","remote-peer-id-stream-handler":"c36145d0ee4a22b8","remote-peer-id-from":"84f6e37d896118ce","cluster-id":"5826cbb158a20288"}'
      - &id051 '{"level":"error","ts":"2027-01-05T12:51:46.904302Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.1:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}'
      - 'etcd.service: Deactivated successfully.'
      - Stopped etcd.service - etcd.
      was_shut_down: true
      last_logged: 1799153507.9054
      log_command: journalctl -n 100 -u etcd.service
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.3:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=84f6e37d896118ce rtt=658.123µs)', error: 'dial tcp 192.0.2.3:2380: connect: connection refused', example: *id007, times: 75, first: 1799153400.0, last: 1799153504.0}]
    n2: !evidence.NodeEvidence
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::cc1f:84ff:feea:a03c']
      sockets: *id008
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153396.5404}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153396.5514}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799153396.5609}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153396.5609}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799153396.5609}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153397.8124}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153398.0909}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153398.1284}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153398.0911}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153508.0244}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153508.0164}
        *id009 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799153508.0244}
      surroundings: !surroundings.Surroundings
        defined_in: *id010
        limits: *id011
        unlimited: *id012
        file_systems: *id013
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      dependency_started: 1799153396.6434
      booted: 1799135867
      clock: [-0.3185, 1.0137]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n2, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.2:2380', listen-peer-urls: 'http://192.0.2.2:2380', advertise-client-urls: 'http://192.0.2.2:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.2:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153398.443
        had_data: false
        member_id: 25d6c83b370ba460
        cluster_id: 5826cbb158a20288
        began_at: 1799153398.0907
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
          initial-cluster: *id005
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
        given: {advertise-client-urls: 'http://192.0.2.2:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.2:2380', initial-cluster: *id005, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.2:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.2:2380', name: n2}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log:
      - &id052 '{"level":"warn","ts":"2027-01-05T12:49:58.090528Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id053 '{"level":"warn","ts":"2027-01-05T12:49:58.134255Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - Started etcd.service - etcd.
      - &id054 '{"level":"warn","ts":"2027-01-05T12:50:13.146376Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}'
      - &id055 '{"level":"warn","ts":"2027-01-05T12:50:13.147603Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"0s","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}'
      - &id056 '{"level":"warn","ts":"2027-01-05T12:51:19.607500Z","caller":"rafthttp/stream.go:264","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}'
      - &id057 '{"level":"warn","ts":"2027-01-05T12:51:19.714272Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (dial tcp 192.0.2.3:2380: connect: connection refused)"}'
      - &id058 '{"level":"warn","ts":"2027-01-05T12:51:35.939510Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to dial 84f6e37d896118ce on stream MsgApp v2 (peer 84f6e37d896118ce failed to find local node 25d6c83b370ba460)"}'
      - &id059 '{"level":"warn","ts":"2027-01-05T12:51:39.805569Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce"}'
      - &id060 '{"level":"warn","ts":"2027-01-05T12:51:42.504065Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://192.0.2.3:2380/version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}'
      - &id061 '{"level":"warn","ts":"2027-01-05T12:51:42.504154Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"84f6e37d896118ce","error":"Get \"http://192.0.2.3:2380/version\": dial tcp 192.0.2.3:2380: connect: connection refused"}'
      - &id062 '{"level":"warn","ts":"2027-01-05T12:51:43.155648Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"84f6e37d896118ce","rtt":"358.957µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}'
      - &id063 '{"level":"warn","ts":"2027-01-05T12:51:43.155810Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"84f6e37d896118ce","rtt":"430.445µs","error":"dial tcp 192.0.2.3:2380: connect: connection refused"}'
      - &id064 '{"level":"warn","ts":"2027-01-05T12:51:46.889101Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"c36145d0ee4a22b8","error":"EOF"}'
      - &id065 '{"level":"warn","ts":"2027-01-05T12:51:46.889418Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"c36145d0ee4a22b8","error":"EOF"}'
      - &id066 '{"level":"warn","ts":"2027-01-05T12:51:46.894458Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c36145d0ee4a22b8","error":"failed to dial c36145d0ee4a22b8 on stream Message (peer c36145d0ee4a22b8 failed to find local node 25d6c83b370ba460)"}'
      - &id014 '{"level":"warn","ts":"2027-01-05T12:51:47.235056Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"c36145d0ee4a22b8"}'
      - Stopping etcd.service - etcd...
      - &id067 '{"level":"error","ts":"2027-01-05T12:51:47.918853Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id068 '{"level":"error","ts":"2027-01-05T12:51:47.918879Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id069 '{"level":"warn","ts":"2027-01-05T12:51:47.919058Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 127.0.0.1:2379: use of closed network connection"}'
      - &id070 '{"level":"warn","ts":"2027-01-05T12:51:47.919119Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 127.0.0.1:2379: use of closed network connection"}'
      - &id071 '{"level":"warn","ts":"2027-01-05T12:51:48.020590Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"84f6e37d896118ce"}'
      - &id072 '{"level":"warn","ts":"2027-01-05T12:51:48.021042Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"84f6e37d896118ce"}'
      - &id073 '{"level":"warn","ts":"2027-01-05T12:51:48.021139Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"context canceled"}'
      - &id074 '{"level":"warn","ts":"2027-01-05T12:51:48.021167Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"84f6e37d896118ce","error":"failed to read 84f6e37d896118ce on stream MsgApp v2 (context canceled)"}'
      - &id075 '{"level":"warn","ts":"2027-01-05T12:51:48.021213Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"25d6c83b370ba460","remote-peer-id":"84f6e37d896118ce","error":"context canceled"}'
      - &id076 '{"level":"warn","ts":"2027-01-05T12:51:48.022657Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"25d6c83b370ba460","remote-peer-id-stream-handler":"25d6c83b370ba460","remote-peer-id-from":"84f6e37d896118ce","cluster-id":"5826cbb158a20288"}'
      - &id077 '{"level":"error","ts":"2027-01-05T12:51:48.031259Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.2:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}'
      - 'etcd.service: Deactivated successfully.'
      - Stopped etcd.service - etcd.
      was_shut_down: true
      last_logged: 1799153508.0314
      log_command: journalctl -n 100 -u etcd.service
      warnings: [!evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream Message remote-peer-id=c36145d0ee4a22b8), error: '', example: *id014, times: 121, first: 1799153400.0, last: 1799153508.0}]
    n3: !evidence.NodeEvidence
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::fc07:5ff:fe7b:33aa']
      sockets: *id008
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /usr/local/lib/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/site.conf]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153396.6067}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153396.6159}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 400, mode: 420, owner: root, group: root, changed: 1799153396.6302}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1799153405.1564}
        /usr/local/lib/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 209, mode: 420, owner: root, group: root, changed: 1799153495.9524}
        /usr/local/lib/systemd/system: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153495.9524}
        /etc/systemd/system/etcd.service.d/site.conf: !evidence.FileStatus {is_directory: false, size: 52, mode: 420, owner: root, group: root, changed: 1799153526.9235}
        /etc/systemd/system/etcd.service.d: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799153526.9235}
        /var/lib/etcd: &id015 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799153522.4844}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153522.5364}
        /var/lib/etcd/member/snap: *id015
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799153522.5404}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799153522.4884}
        *id009 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799153522.5324}
      surroundings: !surroundings.Surroundings
        defined_in: {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /usr/local/lib/systemd/system/etcd.service}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /usr/local/lib/systemd/system/etcd.service}, *id016, *id017, *id018]
        unlimited: *id012
        file_systems: *id013
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: '"start operation timed out. Terminating."', values: {Type: notify, TimeoutStartSec: 6s}, kind: start not noticed, files: [[Type, /usr/local/lib/systemd/system/etcd.service], [TimeoutStartSec, /etc/systemd/system/etcd.service.d/site.conf]], sources: [/usr/local/lib/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d/site.conf, /etc/systemd/system/etcd.service.d], times: 3, began_at: 1799153522.4548, ended_at: 1799153528.672}
      dependency_started: 1799153396.9404
      booted: 1799135867
      clock: [-0.4727, 0.7463]
      starts:
      - !evidence.Start
        settings: &id019 {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.3:2380', listen-peer-urls: 'http://192.0.2.3:2380', advertise-client-urls: 'http://192.0.2.3:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.3:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153398.4426
        had_data: false
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153398.1186
        version: 3.6.17
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n3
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
          initial-advertise-peer-urls: http://192.0.2.3:2380
          listen-peer-urls: http://192.0.2.3:2380
          advertise-client-urls: http://192.0.2.3:2379
          listen-client-urls: http://127.0.0.1:2379,http://192.0.2.3:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id005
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
        given: &id020 {advertise-client-urls: 'http://192.0.2.3:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.3:2380', initial-cluster: *id005, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.3:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.3:2380', name: n3}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        ready_at: 1799153411.391
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153411.2799
        version: 3.6.17
        logged: &id021
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n3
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
          initial-advertise-peer-urls: http://192.0.2.3:2380
          listen-peer-urls: http://192.0.2.3:2380
          advertise-client-urls: http://192.0.2.3:2379
          listen-client-urls: http://127.0.0.1:2379,http://192.0.2.3:2379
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
        given: *id020
        logs_flags: true
        revision: 24
        highest_revision: 24
        earlier_revision: 1
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        ready_at: 1799153437.8357
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153437.5468
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 29
        highest_revision: 29
        earlier_revision: 24
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        ready_at: 1799153463.7391
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153463.691
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 29
        highest_revision: 29
        earlier_revision: 29
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        ready_at: 1799153468.6368
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153468.5632
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 34
        highest_revision: 34
        earlier_revision: 29
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        ready_at: 1799153477.2595
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153477.1975
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 35
        highest_revision: 35
        earlier_revision: 34
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        ready_at: 1799153479.6376
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153479.5625
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 36
        highest_revision: 36
        earlier_revision: 35
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        ready_at: 1799153484.7835
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153484.6933
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 36
        highest_revision: 36
        earlier_revision: 36
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        ready_at: 1799153494.714
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153494.6154
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 41
        highest_revision: 41
        earlier_revision: 36
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        ready_at: 1799153503.0627
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153503.0047
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 42
        highest_revision: 42
        earlier_revision: 41
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153508.2262
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 47
        highest_revision: 47
        earlier_revision: 42
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153515.4324
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 47
        highest_revision: 47
        earlier_revision: 47
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id019
        member_id: 84f6e37d896118ce
        cluster_id: 5826cbb158a20288
        began_at: 1799153522.4894
        version: 3.6.17
        logged: *id021
        given: *id020
        logs_flags: true
        revision: 47
        highest_revision: 47
        earlier_revision: 47
        program: /usr/local/bin/etcd
      log:
      - &id078 '{"level":"warn","ts":"2027-01-05T12:52:02.489538Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id079 '{"level":"warn","ts":"2027-01-05T12:52:02.545081Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id080 '{"level":"warn","ts":"2027-01-05T12:52:07.556962Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c36145d0ee4a22b8","rtt":"0s","error":"dial tcp 192.0.2.1:2380: connect: connection refused"}'
      - &id022 '{"level":"warn","ts":"2027-01-05T12:52:07.556974Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c36145d0ee4a22b8","rtt":"0s","error":"dial tcp 192.0.2.1:2380: connect: connection refused"}'
      - 'etcd.service: start operation timed out. Terminating.'
      - 'etcd.service: Failed with result ''timeout''.'
      - Failed to start etcd.service - etcd.
      last_logged: 1799153528.0438
      log_command: journalctl -n 100 -u etcd.service
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.1:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=c36145d0ee4a22b8 rtt=0s)', error: 'dial tcp 192.0.2.1:2380: connect: connection refused', example: *id022, times: 20, first: 1799153507.0, last: 1799153528.0}
      - !evidence.LogGroup {key: 'other: etcd.service: start operation timed out. Terminating.: ', topic: !evidence.LogTopic OTHER, text: 'etcd.service: start operation timed out. Terminating.', error: '', example: 'etcd.service: start operation timed out. Terminating.', times: 3, first: 1799153515.0, last: 1799153529.0}
      - !evidence.LogGroup {key: 'other: etcd.service: Stopping timed out. Terminating.: ', topic: !evidence.LogTopic OTHER, text: 'etcd.service: Stopping timed out. Terminating.', error: '', example: 'etcd.service: Stopping timed out. Terminating.', times: 1, first: 1799153472.0, last: 1799153472.0}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: false, took: 0.0019, error: *id023}, !health.EndpointHealth {endpoint: 'http://192.0.2.2:2379', name: n2, health: false, took: 0.008, error: *id024}, !health.EndpointHealth {endpoint: 'http://192.0.2.3:2379', name: n3, health: false, took: 0.0005, error: *id025}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n3: the unit is disabled: it does not start at boot', code: !codes.Code HOST_MISMATCH, members: [n3], is_observed: true}]
of_sources: []
hashes: []
plans: [[&id026 !health.Remedy {action: start-all}, *id026]]
refused_commands: []
logs:
  http://192.0.2.1:2379: !logs.Log
    recent:
    - [1799153533.7803, Starting etcd.service - etcd...]
    - [1799153398.1051, *id027]
    - [1799153398.1834, *id028]
    - [1799153398.4473, Started etcd.service - etcd.]
    - [1799153413.204, *id029]
    - [1799153413.2041, *id030]
    - [1799153479.7148, *id031]
    - [1799153484.7641, *id032]
    - [1799153484.7676, *id033]
    - [1799153488.1311, *id034]
    - [1799153495.9363, *id035]
    - [1799153495.9398, *id036]
    - [1799153495.9399, *id037]
    - [1799153501.5341, *id038]
    - [1799153501.5357, *id039]
    - [1799153503.217, *id040]
    - [1799153503.218, *id007]
    - [1799153506.887, Stopping etcd.service - etcd...]
    - [1799153506.8879, *id041]
    - [1799153506.888, *id042]
    - [1799153506.8882, *id043]
    - [1799153506.8882, *id044]
    - [1799153506.8907, *id045]
    - [1799153506.8937, *id046]
    - [1799153506.8938, *id047]
    - [1799153506.8938, *id048]
    - [1799153506.8938, *id049]
    - [1799153506.8948, *id050]
    - [1799153506.9043, *id051]
    - [1799153507.9054, 'etcd.service: Deactivated successfully.']
    - [1799153507.9054, Stopped etcd.service - etcd.]
    startup_error: ''
    slow_clients: []
  http://192.0.2.2:2379: !logs.Log
    recent:
    - [1799153533.7803, Starting etcd.service - etcd...]
    - [1799153398.0905, *id052]
    - [1799153398.1343, *id053]
    - [1799153398.4419, Started etcd.service - etcd.]
    - [1799153413.1464, *id054]
    - [1799153413.1476, *id055]
    - [1799153479.6075, *id056]
    - [1799153479.7143, *id057]
    - [1799153495.9395, *id058]
    - [1799153499.8056, *id059]
    - [1799153502.5041, *id060]
    - [1799153502.5042, *id061]
    - [1799153503.1556, *id062]
    - [1799153503.1558, *id063]
    - [1799153506.8891, *id064]
    - [1799153506.8894, *id065]
    - [1799153506.8945, *id066]
    - [1799153507.2351, *id014]
    - [1799153507.2351, Stopping etcd.service - etcd...]
    - [1799153507.9189, *id067]
    - [1799153507.9189, *id068]
    - [1799153507.9191, *id069]
    - [1799153507.9191, *id070]
    - [1799153508.0206, *id071]
    - [1799153508.021, *id072]
    - [1799153508.0211, *id073]
    - [1799153508.0212, *id074]
    - [1799153508.0212, *id075]
    - [1799153508.0227, *id076]
    - [1799153508.0313, *id077]
    - [1799153508.0314, 'etcd.service: Deactivated successfully.']
    - [1799153508.0314, Stopped etcd.service - etcd.]
    startup_error: ''
    slow_clients: []
  http://192.0.2.3:2379: !logs.Log
    recent:
    - [1799153400.0968, etcd.service - etcd was skipped because of an unmet condition check (ConditionPathExists=/etc/etcd/enabled).]
    - [1799153415.8005, 'etcd.service: Starting requested but asserts failed.']
    - [1799153415.8005, Assertion failed for etcd.service - etcd.]
    - [1799153415.8005, 'etcd.service: Skipped due to ''exec-condition''.']
    - [1799153415.8005, Condition check resulted in etcd.service - etcd being skipped.]
    - [1799153415.8005, 'etcd.service: Failed to load environment files: No such file or directory']
    - [1799153415.8005, 'etcd.service: Failed to run ''start'' task: No such file or directory']
    - [1799153415.8005, 'etcd.service: Failed with result ''resources''.']
    - [1799153415.8005, 'etcd.service: Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.']
    - [1799153437.8506, 'etcd.service: Control process exited, code=exited, status=1/FAILURE']
    - [1799153437.8978, 'etcd.service: start-pre operation timed out. Terminating.']
    - [1799153437.8978, 'etcd.service: Main process exited, code=killed, status=31/SYS']
    - [1799153437.8978, 'etcd.service: Failed with result ''signal''.']
    - [1799153468.6519, 'etcd.service: Stopping timed out. Terminating.']
    - [1799153468.6519, 'etcd.service: Control process exited, code=killed, status=15/TERM']
    - [1799153479.6604, 'etcd.service: Start request repeated too quickly.']
    - [1799153479.6604, 'etcd.service: Failed with result ''start-limit-hit''.']
    - [1799153489.1399, 'etcd.service: Changing to the requested working directory failed: No such file or directory']
    - [1799153489.1399, 'etcd.service: Failed at step CHDIR spawning /usr/local/bin/etcd: No such file or directory']
    - [1799153489.1399, 'etcd.service: Main process exited, code=exited, status=200/CHDIR']
    - [1799153489.1399, 'etcd.service: Failed with result ''exit-code''.']
    - [1799153495.938, '{"level":"warn","ts":"2027-01-05T12:51:35.937955Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"84f6e37d896118ce","remote-peer-id":"c36145d0ee4a22b8","error":"context canceled"}']
    - [1799153495.938, '{"level":"warn","ts":"2027-01-05T12:51:35.937974Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c36145d0ee4a22b8","error":"failed to read c36145d0ee4a22b8 on stream MsgApp v2 (context canceled)"}']
    - [1799153495.9384, '{"level":"warn","ts":"2027-01-05T12:51:35.938376Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"84f6e37d896118ce","remote-peer-id":"c36145d0ee4a22b8","error":"context canceled"}']
    - [1799153495.9406, '{"level":"warn","ts":"2027-01-05T12:51:35.940615Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"84f6e37d896118ce","remote-peer-id-stream-handler":"84f6e37d896118ce","remote-peer-id-from":"c36145d0ee4a22b8","cluster-id":"5826cbb158a20288"}']
    - [1799153503.0612, Started etcd.service - etcd.]
    - [1799153507.9205, '{"level":"warn","ts":"2027-01-05T12:51:47.920539Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://192.0.2.1:2380/version","remote-member-id":"c36145d0ee4a22b8","error":"Get \"http://192.0.2.1:2380/version\": dial tcp 192.0.2.1:2380: connect: connection refused"}']
    - [1799153507.9206, '{"level":"warn","ts":"2027-01-05T12:51:47.920583Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"c36145d0ee4a22b8","error":"Get \"http://192.0.2.1:2380/version\": dial tcp 192.0.2.1:2380: connect: connection refused"}']
    - [1799153508.0217, '{"level":"warn","ts":"2027-01-05T12:51:48.021668Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"84f6e37d896118ce","remote-peer-id":"25d6c83b370ba460","error":"EOF"}']
    - [1799153508.0218, '{"level":"warn","ts":"2027-01-05T12:51:48.021756Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"84f6e37d896118ce","remote-peer-id":"25d6c83b370ba460","error":"EOF"}']
    - [1799153508.0228, '{"level":"warn","ts":"2027-01-05T12:51:48.022771Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"25d6c83b370ba460","error":"failed to dial 25d6c83b370ba460 on stream MsgApp v2 (peer 25d6c83b370ba460 failed to find local node 84f6e37d896118ce)"}']
    - [1799153508.0452, '{"level":"error","ts":"2027-01-05T12:51:48.045244Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1799153508.0453, '{"level":"error","ts":"2027-01-05T12:51:48.045253Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1799153508.0453, Stopping etcd.service - etcd...]
    - [1799153508.0457, '{"level":"warn","ts":"2027-01-05T12:51:48.045691Z","caller":"etcdserver/server.go:1336","msg":"leadership transfer failed","local-member-id":"84f6e37d896118ce","error":"etcdserver: unhealthy cluster"}']
    - [1799153508.0459, '{"level":"warn","ts":"2027-01-05T12:51:48.045917Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}']
    - [1799153508.0459, '{"level":"warn","ts":"2027-01-05T12:51:48.045923Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 192.0.2.3:2379: use of closed network connection"}']
    - [1799153508.0461, '{"level":"warn","ts":"2027-01-05T12:51:48.046063Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"c36145d0ee4a22b8"}']
    - [1799153508.0461, '{"level":"warn","ts":"2027-01-05T12:51:48.046080Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"c36145d0ee4a22b8"}']
    - [1799153508.0552, '{"level":"error","ts":"2027-01-05T12:51:48.055217Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.3:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1799153508.0554, 'etcd.service: Deactivated successfully.']
    - [1799153520.6295, 'etcd.service: Scheduled restart job, restart counter is at 2.']
    - [1799153520.6295, Stopped etcd.service - etcd.]
    - [1799153520.6295, Starting etcd.service - etcd...]
    - [1799153522.4895, *id078]
    - [1799153522.5451, *id079]
    - [1799153527.557, *id080]
    - [1799153527.557, *id022]
    - [1799153528.0438, 'etcd.service: start operation timed out. Terminating.']
    - [1799153528.0438, 'etcd.service: Failed with result ''timeout''.']
    - [1799153528.0438, Failed to start etcd.service - etcd.]
    startup_error: ''
    slow_clients: []
