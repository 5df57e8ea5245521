about: The unit has Type=notify and starts etcd through sh -c, so systemd stops it at each start timeout.
expected:
  first: warning unit-stops-etcd confirmed
  members:
  - n1
  manual: on n1, set NotifyAccess=all under [Service] in /etc/systemd/system/etcd3.service, and run `systemctl daemon-reload`; then run `etcdtui restart n1 --waive=quorum-after-loss`
  others:
  - version-has-issues

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 14841639068965178418, member_id: 10276657743932975437, revision: 23, raft_term: 4, version: 3.5.1, db_size: 32768, leader: 10276657743932975437, raft_index: 31, raft_applied_index: 31, db_size_in_use: 24576}, reason: '', rtt: 0.0167, read_at: 19354.7929, answered_at: 19354.7929, mean_rtt: 0.0239, rtt_step: 0.05, answering_since: 19351.469}
      member: &id001 !cluster.Member {id: 10276657743932975437, name: n1, peer_urls: ['http://localhost:2380'], client_urls: ['http://localhost:2379']}
      node: &id002 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 485; etcd3.service activating (start) since Tue 2027-01-05 13:20:16 UTC; restarted 2 times by systemd
        pid: 485
        member_name: n1
        peer_urls: ['http://localhost:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /mnt/space/etcd/data
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12442632192, 12636766208], [12442632192, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        respawns: 2
        restarted_by: systemd
    members: &id004 [*id001]
    members_known: true
    alarms: []
    nodes:
    - *id002
    taken_at: 19354.8939
    wall_time: 1799155222.5257
    seq: 16
    history: [[19351.469, 23]]
    measures:
      http://192.0.2.1:2379: !measures.Measures
        at: 19354.794
        member: 8e9e05c52164694d
        started: 1799155215.41
        uptime: 6.827
        seconds: 3.2961
        fsync: 0.001
        slow_fsyncs: [0, 1]
        proposals: 0.3034
        calls: 10.0
        size: 32768.0
        in_use: 24576.0
        quota: 268435456.0
        memory: 33841152.0
        own_memory: 20923400.0
        files: 19.0
        max_files: 20000.0
        received: 10.3152
        watchers: 0.0
        slow_watchers: 0.0
        keys: 21.0
        compact_revision: -1.0
        clock: [-0.1888, 0.099]
        traffic:
        - !traffic.Traffic {seconds: 3.2961, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 3}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 34.0, sent: 546.0, cpu: 0.09}
        - !traffic.Traffic
          seconds: 6.827
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 19}
          received: 45.0
          sent: 723.0
          cpu: 0.26
    facts: !facts.ClusterFacts {settings: {n1: !member.MemberSettings {values: {}, is_complete: false}}, valid_since: 1799155218.5349, storage: &id003 {n1: !mounts.NodeStorage {has_data: true}}}
    location: !location.Location {sites: [['http://localhost:2380', n1#89af54545483 /mnt/space/etcd/data], ['http://localhost:2380', n1#89af54545483 etcd3.service]], addresses: [[host, '192.0.2.1:22']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !member.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://localhost:2379', where: /etc/etcd.conf.yml}
          data-dir: !setting.Setting {name: data-dir, value: /mnt/space/etcd/data, where: running process}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://localhost:2380', where: /etc/etcd.conf.yml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://localhost:2379', where: /etc/etcd.conf.yml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://localhost:2380', where: /etc/etcd.conf.yml}
          log-level: !setting.Setting {name: log-level, value: debug, where: /etc/etcd.conf.yml}
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd.conf.yml}
          quota-backend-bytes: !setting.Setting {name: quota-backend-bytes, value: '268435456', where: /etc/etcd.conf.yml}
          snapshot-count: !setting.Setting {name: snapshot-count, value: '10000', where: /etc/etcd.conf.yml}
          wal-dir: !setting.Setting {name: wal-dir, value: /mnt/space/etcd/wal, where: running process}
        is_complete: false
    valid_since: 1799155218.5349
    storage: *id003
  evidence:
    n1: !evidence.NodeEvidence
      probes: {'http://localhost:2380': !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [127.0.0.1], cluster_id: cdf818194e3a8c32, members: *id004}}
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::6c9c:93ff:fee8:feb2']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2380}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd.conf.yml, /etc/systemd/system/etcd3.service]
      files:
        /mnt/space/etcd/data/.touch: null
        /etc/systemd/system/etcd3.service.d: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 23568384, mode: 493, owner: root, group: root, changed: 1799155092.9164}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799155093.0444}
        /etc/etcd.conf.yml: !evidence.FileStatus {is_directory: false, size: 319, mode: 420, owner: root, group: root, changed: 1799155093.3764}
        /etc: !evidence.FileStatus {is_directory: true, size: 380, mode: 493, owner: root, group: root, changed: 1799155094.6692}
        /etc/systemd/system/etcd3.service: !evidence.FileStatus {is_directory: false, size: 216, mode: 420, owner: root, group: root, changed: 1799155093.4179}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799155095.141}
        /mnt/space/etcd/data: &id005 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799155216.2084}
        /mnt/space/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799155216.5284}
        /mnt/space/etcd/data/member/snap: *id005
        /mnt/space/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 32768, mode: 384, owner: etcd, group: etcd, changed: 1799155217.6604}
        /mnt/space/etcd/wal: &id006 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1799155216.2244}
        /mnt/space/etcd/wal/0000000000000000-0000000000000000.wal: &id007 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1799155219.7924}
        /mnt/space/etcd/wal/: *id006
        /mnt/space/etcd/wal//0000000000000000-0000000000000000.wal: *id007
      surroundings: !surroundings.Surroundings
        defined_in: {LimitNOFILE: /etc/systemd/system/etcd3.service}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 18, where: LimitNOFILE in /etc/systemd/system/etcd3.service}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 33824768
        file_systems: {/mnt/space/etcd/data: &id008 !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12442632192, size: 12636766208, free_inodes: 3084640, inodes: 3085148}, /mnt/space/etcd/wal: *id008, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12442632192, size: 12636766208, free_inodes: 3084640, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd3.service, meaning: '"start operation timed out. Terminating.", "Got notification message from PID 309, but reception only permitted for main PID 308"', values: {NotifyAccess: main, Type: notify, TimeoutStartSec: 50s}, kind: ignored notification, files: [[Type, /etc/systemd/system/etcd3.service]], sources: [/etc/systemd/system/etcd3.service, /etc/systemd/system/etcd3.service.d], times: 2, began_at: 1799155155.9059, ended_at: 1799155205.8972}
      started: 1799155215.41
      booted: 1799135867
      clock: [-1.3206, 0.191]
      starts:
      - !evidence.Start
        settings: &id009 {etcd-version: 3.5.1, name: n1, data-dir: /mnt/space/etcd/data/, wal-dir: /mnt/space/etcd/wal/, force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://localhost:2380', listen-peer-urls: 'http://localhost:2380', advertise-client-urls: 'http://localhost:2379', listen-client-urls: 'http://localhost:2379', listen-metrics-urls: ''}
        ready_at: 1799155096.2887
        had_data: false
        member_id: 8e9e05c52164694d
        cluster_id: cdf818194e3a8c32
        began_at: 1799155095.7888
        version: 3.5.1
        logged:
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n1
          data-dir: /mnt/space/etcd/data/
          wal-dir: /mnt/space/etcd/wal/
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://localhost:2380
          listen-peer-urls: http://localhost:2380
          advertise-client-urls: http://localhost:2379
          listen-client-urls: http://localhost:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: n1=http://localhost:2380
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
          quota-size-bytes: '268435456'
          pre-vote: 'true'
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          auto-compaction-mode: ''
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {config-file: /etc/etcd.conf.yml}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id009
        ready_at: 1799155157.8306
        member_id: 8e9e05c52164694d
        cluster_id: cdf818194e3a8c32
        began_at: 1799155155.9807
        version: 3.5.1
        logged: &id010
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n1
          data-dir: /mnt/space/etcd/data/
          wal-dir: /mnt/space/etcd/wal/
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://localhost:2380
          listen-peer-urls: http://localhost:2380
          advertise-client-urls: http://localhost:2379
          listen-client-urls: http://localhost:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
          quota-size-bytes: '268435456'
          pre-vote: 'true'
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          auto-compaction-mode: ''
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {config-file: /etc/etcd.conf.yml}
        logs_flags: true
        revision: 22
        highest_revision: 22
        earlier_revision: 1
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id009
        ready_at: 1799155217.6368
        member_id: 8e9e05c52164694d
        cluster_id: cdf818194e3a8c32
        began_at: 1799155216.1978
        version: 3.5.1
        logged: *id010
        given: {config-file: /etc/etcd.conf.yml}
        logs_flags: true
        revision: 22
        highest_revision: 22
        earlier_revision: 22
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd3.service
      http_api: [200, '{"header":{"cluster_id":"14841639068965178418","member_id":"10276657743932975437","revision":"23","raft_term":"4"}}']
      warnings:
      - !evidence.LogGroup {key: 'other: [transport] transport: http#Server.HandleStreams failed to read frame: read tcp #:#->#:#: read: connection reset by peer: ', topic: !evidence.LogTopic OTHER, text: '[transport] transport: http2Server.HandleStreams failed to read frame: read tcp 127.0.0.1:2379->127.0.0.1:37678: read: connection reset by peer', error: '', example: &id012 '{"level":"warn","ts":"2027-01-05T13:20:17.654Z","caller":"zapgrpc/zapgrpc.go:191","msg":"[transport] transport: http2Server.HandleStreams failed to read frame: read tcp 127.0.0.1:2379->127.0.0.1:37678: read: connection reset by peer"}', times: 2, first: 1799155097.0, last: 1799155218.0}
      - !evidence.LogGroup {key: 'other: etcd#.service: start operation timed out. Terminating.: ', topic: !evidence.LogTopic OTHER, text: 'etcd3.service: start operation timed out. Terminating.', error: '', example: 'etcd3.service: start operation timed out. Terminating.', times: 2, first: 1799155146.0, last: 1799155206.0}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: true, took: 0.0095}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id011 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[*id011, *id011]]
refused_commands: []
logs:
  8e9e05c52164694d: !logs.Log
    recent:
    - [1799155157.833, 'etcd3.service: start operation timed out. Terminating.']
    - [1799155205.897, '{"level":"warn","ts":"2027-01-05T13:20:05.897Z","caller":"zapgrpc/zapgrpc.go:191","msg":"[transport] transport: http2Server.HandleStreams failed to read frame: read tcp 127.0.0.1:2379->127.0.0.1:57326: use of closed network connection"}']
    - [1799155205.898, '{"level":"warn","ts":"2027-01-05T13:20:05.898Z","caller":"zapgrpc/zapgrpc.go:191","msg":"[core] grpc: addrConn.createTransport failed to connect to {localhost:2379 localhost:2379 <nil> 0 <nil>}. Err: connection error: desc = \"transport: Error while dialing dial tcp 127.0.0.1:2379: connect: connection refused\". Reconnecting..."}']
    - [1799155205.953, 'etcd3.service: Failed with result ''timeout''.']
    - [1799155205.953, Failed to start etcd3.service - etcd.]
    - [1799155205.953, 'etcd3.service: Scheduled restart job, restart counter is at 2.']
    - [1799155205.953, Stopped etcd3.service - etcd.]
    - [1799155205.953, Starting etcd3.service - etcd...]
    - [1799155216.535, '{"level":"warn","ts":"2027-01-05T13:20:16.535Z","caller":"auth/store.go:1220","msg":"simple token is not cryptographically signed"}']
    - [1799155217.638, 'etcd3.service: Got notification message from PID 485, but reception only permitted for main PID 484']
    - [1799155217.654, *id012]
    startup_error: ''
    slow_clients: []
