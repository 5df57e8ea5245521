about: 'etcd 3.4 under systemd: the initial-cluster of a new member has a blank after a comma'
expected:
  first: critical setting-breaks-member confirmed
  members:
  - n2
  manual: on n2, set `initial-cluster=n1=http://192.0.2.1:2380,n2=http://192.0.2.2:2380` in etcd2.service; then run `etcdtui start-all`
  others:
  - version-has-issues

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 17577398257150699069, member_id: 14078610673790231224, revision: 22, raft_term: 2, version: 3.4.23, db_size: 36864, leader: 0, raft_index: 26, raft_applied_index: 26, errors: ['etcdserver: no leader'], db_size_in_use: 28672}, reason: '', rtt: 0.0154, read_at: 1788.1861, answered_at: 1788.1861, mean_rtt: 0.0228, rtt_step: 0.05, answering_since: 1781.7294}
      member: &id001 !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}
      node: &id003 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 53; etcd2.service active (running) since Sat 2027-01-02 20:24:29 UTC
        pid: 53
        member_name: n1
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12414386176, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
    - !cluster.EndpointRow
      endpoint: http://192.0.2.2:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id019 'connection refused: nothing listens on 192.0.2.2:2379 of n2', read_at: 1788.1764, has_failed: true}
      member: &id002 !cluster.Member {id: 12071516596216379727, peer_urls: ['http://192.0.2.2:2380']}
      node: &id004 !cluster.Node
        name: n2
        run_state: !cluster.RunState FAILED
        detail: 'etcd2.service activating (auto-restart) since Sat 2027-01-02 20:24:52 UTC; exit-code, exit status 1; restarted 2 times by systemd: etcdmain: couldn''t find local name "n2" in the initial cluster configuration'
        member_name: n2
        peer_urls: ['http://192.0.2.2:2380']
        client_urls: ['http://192.0.2.2:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        is_restarting: true
        disks: [[12414386176, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
        respawns: 2
    members: [*id001, *id002]
    members_known: true
    alarms: []
    nodes:
    - *id003
    - *id004
    taken_at: 1788.207
    wall_time: 1798921497.3777
    seq: 77
    history: [[1781.7294, 22]]
    measures:
      http://192.0.2.1:2379: !measures.Measures
        at: 1787.7696
        member: c36145d0ee4a22b8
        started: 1798921468.45
        uptime: 28.2473
        seconds: 5.8664
        fsync: 0.001
        slow_fsyncs: [0, 4]
        round_trips: {a786a462f9b5b94f: 0.0}
        lost_messages: {a786a462f9b5b94f: 0.6819}
        proposals: 0.0
        calls: 79.0
        size: 36864.0
        in_use: 28672.0
        quota: 2147483648.0
        memory: 33325056.0
        own_memory: 30020872.0
        files: 22.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 21.0
        compact_revision: -1.0
        clock: [-0.2429, 0.0566]
        traffic:
        - !traffic.Traffic {seconds: 5.8664, methods: {Status: !traffic.Calls {codes: {OK: 79}, ours: {OK: 79}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 5767.0, cpu: 0.15}
        - !traffic.Traffic {seconds: 28.2473, methods: {MemberAdd: !traffic.Calls {codes: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 21}}, Status: !traffic.Calls {codes: {OK: 84}, ours: {OK: 84}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 22}, received: 325.0, sent: 7006.0, cpu: 0.45}
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798921489.4315, storage: &id005 {n1: !mounts.NodeStorage {has_data: true}, n2: !mounts.NodeStorage {has_data: false}}}
    location: !location.Location {sites: [['http://192.0.2.1:2380', n1#89af54545483 /var/lib/etcd], ['http://192.0.2.1:2380', n1#89af54545483 etcd2.service], ['http://192.0.2.2:2380', n2#52352a0bf207 /var/lib/etcd], ['http://192.0.2.2:2380', n2#52352a0bf207 etcd2.service]], addresses: [[host, '192.0.2.1:22'], [host, '192.0.2.2:22']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n1, where: etcd2.service}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: etcd2.service}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.1:2379,http://127.0.0.1:2379', where: etcd2.service}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.1:2379', where: etcd2.service}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.1:2380', where: etcd2.service}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.1:2380', where: etcd2.service}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: etcd2.service}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n1=http://192.0.2.1:2380', where: etcd2.service}
        is_verified: true
      n2: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n2, where: etcd2.service}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: etcd2.service}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.2:2379,http://127.0.0.1:2379', where: etcd2.service}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.2:2379', where: etcd2.service}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.2:2380', where: etcd2.service}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.2:2380', where: etcd2.service}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n1=http://192.0.2.1:2380, n2=http://192.0.2.2:2380', where: etcd2.service}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: existing, where: etcd2.service}
        is_verified: true
    valid_since: 1798921489.4315
    storage: *id005
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id008 {'http://192.0.2.1:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.1]}, 'http://192.0.2.1:2380': !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.1], cluster_id: f3ef7695f909a63d, members: [!cluster.Member {id: 12071516596216379727, peer_urls: ['http://192.0.2.2:2380']}, !cluster.Member {id: 14078610673790231224, name: n1, peer_urls: ['http://192.0.2.1:2380'], client_urls: ['http://192.0.2.1:2379']}]}}
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::d05c:efff:fe6d:e996']
      sockets: [!evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: &id009 [/etc/systemd/system/etcd2.service, /etc/systemd/system/etcd2.service.d/20-cloudinit.conf]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798921465.6676}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798921465.6676}
        /etc/systemd/system/etcd2.service: !evidence.FileStatus {is_directory: false, size: 174, mode: 420, owner: root, group: root, changed: 1798921466.5403}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 120, mode: 493, owner: root, group: root, changed: 1798921467.5876}
        /etc/systemd/system/etcd2.service.d/20-cloudinit.conf: !evidence.FileStatus {is_directory: false, size: 456, mode: 420, owner: root, group: root, changed: 1798921466.5476}
        /etc/systemd/system/etcd2.service.d: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1798921466.5403}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798921468.6852}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798921468.7996}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798921468.6871}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 36864, mode: 384, owner: etcd, group: etcd, changed: 1798921471.9236}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798921468.7916}
        /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798921498.0043}
      surroundings: !surroundings.Surroundings
        defined_in:
          LimitNOFILE: /etc/systemd/system/etcd2.service
          ETCD_NAME: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_DATA_DIR: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_LISTEN_CLIENT_URLS: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_ADVERTISE_CLIENT_URLS: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_LISTEN_PEER_URLS: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_INITIAL_CLUSTER_STATE: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_INITIAL_CLUSTER: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 21, where: LimitNOFILE in /etc/systemd/system/etcd2.service}, &id011 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, &id012 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 36208640
        file_systems: &id013 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12414382080, size: 12636766208, free_inodes: 3084159, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12414382080, size: 12636766208, free_inodes: 3084159, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798921468.45
      booted: 1798919709
      clock: [-1.69, 0.1069]
      starts:
      - !evidence.Start
        settings: {name: n1, data-dir: /var/lib/etcd, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://192.0.2.1:2379'}
        ready_at: 1798921470.0
        had_data: false
        member_id: c36145d0ee4a22b8
        cluster_id: f3ef7695f909a63d
        began_at: 1798921469.0
        version: 3.4.23
        logged: {name: n1, data-dir: /var/lib/etcd, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://192.0.2.1:2379', peer address: '192.0.2.1:2380'}
        given: {advertise-client-urls: 'http://192.0.2.1:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.1:2380', initial-cluster: 'n1=http://192.0.2.1:2380', initial-cluster-state: new, listen-client-urls: 'http://192.0.2.1:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.1:2380', name: n1}
      log: [&id020 '[WARNING] Deprecated ''--logger=capnslog'' flag is set; use ''--logger=zap'' flag instead', &id022 '2027-01-02 20:24:28.808596 W | auth: simple token is not cryptographically signed', Started etcd2.service - etcd., &id007 'raft2027/01/02 20:24:33 WARN: c36145d0ee4a22b8 stepped down to follower since quorum is not active', &id006 '2027-01-02 20:24:56.952546 W | rafthttp: health check for peer a786a462f9b5b94f could not connect: dial tcp 192.0.2.2:2380: connect: connection refused', '2027-01-02 20:24:58.253350 W | etcdserver: waiting for ReadIndex response took too long, retrying (sent-request-id: 2501928641923614723, retry-timeout: 500ms)']
      last_logged: 1798921498.2534
      log_command: journalctl -n 100 -u etcd2.service
      http_api: [200, '{"header":{"cluster_id":"17577398257150699069","member_id":"14078610673790231224","revision":"22","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'rafthttp: health check for peer a786a462f9b5b94f could not connect: dial tcp 192.0.2.2:2380: connect: connection refused', error: 'dial tcp 192.0.2.2:2380: connect: connection refused', example: *id006, times: 10, first: 1798921476.9444, last: 1798921496.9525}
      - !evidence.LogGroup {key: 'waiting: etcdserver: waiting for ReadIndex response took too long, retrying : #', topic: !evidence.LogTopic WAITING, text: 'etcdserver: waiting for ReadIndex response took too long, retrying (sent-request-id: 2501928641923614723, retry-timeout: 500ms)', error: 'sent-request-id: 2501928641923614723, retry-timeout: 500ms', example: '2027-01-02 20:24:58.754339 W | etcdserver: waiting for ReadIndex response took too long, retrying (sent-request-id: 2501928641923614723, retry-timeout: 500ms)', times: 3, first: 1798921497.7505, last: 1798921498.7543}
      - !evidence.LogGroup {key: 'waiting: raft: # stepped down to follower since quorum is not active: ', topic: !evidence.LogTopic WAITING, text: 'raft: c36145d0ee4a22b8 stepped down to follower since quorum is not active', error: '', example: *id007, times: 1, first: 1798921473.8095, last: 1798921473.8095}
    n2: !evidence.NodeEvidence
      probes: *id008
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::603e:aff:fec3:1187']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: *id009
      files:
        /var/lib/etcd/member/wal: null
        /var/lib/etcd/member/wal/*: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798921466.1962}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798921466.1962}
        /etc/systemd/system/etcd2.service: !evidence.FileStatus {is_directory: false, size: 174, mode: 420, owner: root, group: root, changed: 1798921466.5683}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 120, mode: 493, owner: root, group: root, changed: 1798921468.0793}
        /etc/systemd/system/etcd2.service.d/20-cloudinit.conf: !evidence.FileStatus {is_directory: false, size: 487, mode: 420, owner: root, group: root, changed: 1798921466.5722}
        /etc/systemd/system/etcd2.service.d: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1798921466.5683}
        /var/lib/etcd: &id010 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798921492.4356}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798921472.0913}
        /var/lib/etcd/member/snap: *id010
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16384, mode: 384, owner: etcd, group: etcd, changed: 1798921492.4396}
      surroundings: !surroundings.Surroundings
        defined_in:
          LimitNOFILE: /etc/systemd/system/etcd2.service
          ETCD_NAME: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_DATA_DIR: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_LISTEN_CLIENT_URLS: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_ADVERTISE_CLIENT_URLS: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_LISTEN_PEER_URLS: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_INITIAL_CLUSTER: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
          ETCD_INITIAL_CLUSTER_STATE: /etc/systemd/system/etcd2.service.d/20-cloudinit.conf
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /etc/systemd/system/etcd2.service}, *id011, !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28903, where: systemd's default for TasksMax}, *id012]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: *id013
        listeners: {40277: trial (pid 393), 37395: trial (pid 393), 22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd2.service, meaning: its start command exits with status 1, values: {}, kind: start command}
      booted: 1798919709
      clock: [-0.9928, 0.7201]
      starts:
      - !evidence.Start
        settings: &id014 {name: n2, data-dir: /var/lib/etcd, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://192.0.2.2:2379'}
        began_at: 1798921473.0
        version: 3.4.23
        logged: &id015 {name: n2, data-dir: /var/lib/etcd, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://192.0.2.2:2379'}
        given: &id016 {advertise-client-urls: 'http://192.0.2.2:2379', data-dir: /var/lib/etcd, initial-advertise-peer-urls: 'http://192.0.2.2:2380', initial-cluster: 'n1=http://192.0.2.1:2380, n2=http://192.0.2.2:2380', initial-cluster-state: existing, listen-client-urls: 'http://192.0.2.2:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.2:2380', name: n2}
      - !evidence.Start
        settings: *id014
        began_at: 1798921483.0
        version: 3.4.23
        logged: *id015
        given: *id016
      - !evidence.Start
        settings: *id014
        began_at: 1798921493.0
        version: 3.4.23
        logged: *id015
        given: *id016
      log: [&id018 '2027-01-02 20:24:52.451729 C | etcdmain: couldn''t find local name "n2" in the initial cluster configuration', &id021 'etcd2.service: Main process exited, code=exited, status=1/FAILURE', 'etcd2.service: Failed with result ''exit-code''.', Failed to start etcd2.service - etcd.]
      exit_error: &id017 'etcdmain: couldn''t find local name "n2" in the initial cluster configuration'
      last_logged: 1798921492.4517
      failed_at: 1798921492.4517
      log_command: journalctl -n 100 -u etcd2.service
      trial: ''
      warnings: [!evidence.LogGroup {key: 'crash: etcdmain: couldn''t find local name # in the initial cluster configuration: ', topic: !evidence.LogTopic CRASH, text: *id017, error: '', example: *id018, times: 3, first: 1798921472.0925, last: 1798921492.4517}]
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: false, took: 5.0156, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://192.0.2.2:2379', name: n2, health: false, took: 0.0006, error: *id019}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  a786a462f9b5b94f: !logs.Log
    recent: [[1798921492.4517, 'etcd2.service: Scheduled restart job, restart counter is at 3.'], [1798921492.4517, Stopped etcd2.service - etcd.], [1798921492.4517, Starting etcd2.service - etcd...], [1798921502.7085, *id020], [1798921502.7095, '2027-01-02 20:25:02.709474 C | etcdmain: couldn''t find local name "n2" in the initial cluster configuration'], [1798921502.7095, *id021], [1798921502.7095, 'etcd2.service: Failed with result ''exit-code''.'], [1798921502.7095, Failed to start etcd2.service - etcd.]]
    startup_error: *id017
    slow_clients: []
  c36145d0ee4a22b8: !logs.Log
    recent:
    - [1798921497.3777, Starting etcd2.service - etcd...]
    - [1798921468.6847, *id020]
    - [1798921468.8086, *id022]
    - [1798921469.8123, Started etcd2.service - etcd.]
    - [1798921471.9437, *id007]
    - [1798921501.9534, '2027-01-02 20:25:01.953419 W | rafthttp: health check for peer a786a462f9b5b94f could not connect: dial tcp 192.0.2.2:2380: connect: connection refused']
    - [1798921503.5105, '2027-01-02 20:25:03.510456 W | etcdserver: read-only range request "key:\"health\" " with result "error:context canceled" took too long (5.00530542s) to execute']
    - [1798921503.764, '2027-01-02 20:25:03.763986 W | etcdserver: waiting for ReadIndex response took too long, retrying (sent-request-id: 2501928641923614723, retry-timeout: 500ms)']
    startup_error: ''
    slow_clients: ['address not logged: health: 2 requests, 0 B returned']
