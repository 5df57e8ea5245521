about: etcd 3.4 was first started by hand as root, with another data directory than the unit's
expected:
  first: critical data-dir-changed likely
  members:
  - n1
  manual: on n1, if /big/app/etcd/app.etcd is this member's data, set `data-dir=/big/app/etcd/app.etcd` in /etc/etcd/etcd.conf, and run `chmod a+x /big/app/etcd && chown -R etcd /big/app/etcd/app.etcd`; then run `etcdtui start-all`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id006 'connection refused: nothing listens on 192.0.2.1:2379 of n1', read_at: 1739.2864, has_failed: true}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service failed (failed) since Sat 2027-01-02 20:23:56 UTC; exit-code, exit status 1; restarted 5 times by systemd; its data directory /big/app/etcd/default.etcd is missing: etcdmain: error listing data dir: /big/app/etcd/default.etcd'
        member_name: n1
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /big/app/etcd/default.etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12453158912, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        respawns: 5
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 1739.3805
    wall_time: 1798921448.5512
    seq: 17
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798921443.6235, storage: &id002 {n1: !mounts.NodeStorage {has_data: false}}}
    location: !location.Location {sites: [['http://192.0.2.1:2380', n1#89af54545483 /big/app/etcd/default.etcd], ['http://192.0.2.1:2380', n1#89af54545483 etcd.service]], addresses: [[host, '192.0.2.1:22']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /big/app/etcd/default.etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.1:2379,http://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.1:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n1=http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
    valid_since: 1798921443.6235
    storage: *id002
  evidence:
    n1: !evidence.NodeEvidence
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::431:a1ff:fe44:9616']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /big/app/etcd/default.etcd: null
        /big/app/etcd/default.etcd/member: null
        /big/app/etcd/default.etcd/member/snap: null
        /big/app/etcd/default.etcd/member/snap/db: null
        /big/app/etcd/default.etcd/member/wal: null
        /big/app/etcd/default.etcd/member/wal/*: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798921422.0475}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798921422.0475}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 363, mode: 420, owner: root, group: root, changed: 1798921422.2475}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1798921422.2475}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 213, mode: 420, owner: root, group: root, changed: 1798921422.1955}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1798921424.2275}
      surroundings: !surroundings.Surroundings
        defined_in: {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /etc/systemd/system/etcd.service}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /etc/systemd/system/etcd.service}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28903, where: systemd's default for TasksMax}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: {/big/app/etcd/default.etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12453154816, size: 12636766208, free_inodes: 3084640, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12453154816, size: 12636766208, free_inodes: 3084640, inodes: 3085148}}
        listeners: {37519: trial (pid 432), 46179: trial (pid 432), 22: sshd (pid 34)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: its start command exits with status 1, values: {}, kind: start command}
      error_paths: {/big/app/etcd/default.etcd: null, /big: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1798921424.8395}, /big/app: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1798921425.1395}, /big/app/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798921425.1395}}
      data_beside: {/big/app/etcd/app.etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798921425.1436}}
      booted: 1798919709
      clock: [-0.9062, 0.4662]
      starts:
      - !evidence.Start {began_at: 1798921436.0, version: 3.4.23, given: &id003 {advertise-client-urls: 'http://192.0.2.1:2379', data-dir: /big/app/etcd/default.etcd, initial-advertise-peer-urls: 'http://192.0.2.1:2380', initial-cluster: 'n1=http://192.0.2.1:2380', initial-cluster-state: new, listen-client-urls: 'http://192.0.2.1:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.1:2380', name: n1}}
      - !evidence.Start {began_at: 1798921436.0, version: 3.4.23, given: *id003}
      - !evidence.Start {began_at: 1798921436.0, version: 3.4.23, given: *id003}
      - !evidence.Start {began_at: 1798921436.0, version: 3.4.23, given: *id003}
      - !evidence.Start {began_at: 1798921437.0, version: 3.4.23, given: *id003}
      log: [&id005 '2027-01-02 20:23:56.030874 C | etcdmain: error listing data dir: /big/app/etcd/default.etcd', &id007 'etcd.service: Main process exited, code=exited, status=1/FAILURE', &id008 'etcd.service: Scheduled restart job, restart counter is at 5.', Stopped etcd.service - etcd., 'etcd.service: Start request repeated too quickly.', 'etcd.service: Failed with result ''exit-code''.', Failed to start etcd.service - etcd.]
      exit_error: &id004 'etcdmain: error listing data dir: /big/app/etcd/default.etcd'
      last_logged: 1798921436.0309
      failed_at: 1798921436.0309
      log_command: journalctl -n 100 -u etcd.service
      trial: ''
      warnings: [!evidence.LogGroup {key: 'crash: etcdmain: error listing data dir: /big/app/etcd/default.etcd: ', topic: !evidence.LogTopic CRASH, text: *id004, error: '', example: *id005, times: 5, first: 1798921435.1309, last: 1798921436.0309}]
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: false, took: 0.0035, error: *id006}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n1: its data directory /big/app/etcd/default.etcd is missing', code: !codes.Code HOST_MISMATCH, members: [n1], is_observed: true}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  http://192.0.2.1:2379: !logs.Log
    recent: [[1798921435.837, Starting etcd.service - etcd...], [1798921436.03, '[WARNING] Deprecated ''--logger=capnslog'' flag is set; use ''--logger=zap'' flag instead'], [1798921436.0309, *id005], [1798921436.0309, *id007], [1798921436.0309, *id008], [1798921436.0309, Stopped etcd.service - etcd.], [1798921436.0309, 'etcd.service: Start request repeated too quickly.'], [1798921436.0309, 'etcd.service: Failed with result ''exit-code''.'], [1798921436.0309, Failed to start etcd.service - etcd.]]
    startup_error: *id004
    slow_clients: []
