about: 'etcd 3.4 under systemd: only root may enter the directory above the data directory'
expected:
  first: critical file-access-denied likely
  members:
  - n1
  manual: on n1, run `chmod a+x /srv/app`; then run `etcdtui start-all`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id006 'connection refused: nothing listens on 192.0.2.1:2379 of n1', read_at: 1910.0662, has_failed: true}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service failed (failed) since Sat 2027-01-02 20:26:49 UTC; exit-code, exit status 1; restarted 5 times by systemd: etcdmain: error listing data dir: /srv/app/etcd'
        member_name: n1
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /srv/app/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12525555712, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        respawns: 5
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 1910.1209
    wall_time: 1798921619.2916
    seq: 16
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}}, valid_since: 1798921614.2939, storage: &id002 {n1: !mounts.NodeStorage {has_data: true}}}
    location: !location.Location {sites: [['http://192.0.2.1:2380', n1#89af54545483 /srv/app/etcd], ['http://192.0.2.1:2380', n1#89af54545483 etcd.service]], addresses: [[host, '192.0.2.1:22']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /srv/app/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.1:2379,http://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.1:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n1=http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
        is_verified: true
    valid_since: 1798921614.2939
    storage: *id002
  evidence:
    n1: !evidence.NodeEvidence
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::d878:64ff:fe14:63d0']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798921604.3396}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798921604.3396}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 350, mode: 420, owner: root, group: root, changed: 1798921604.3836}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1798921604.3836}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 213, mode: 420, owner: root, group: root, changed: 1798921604.3796}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1798921605.2156}
        /srv/app/etcd: &id003 !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: etcd, group: root, changed: 1798921605.6206}
        /srv/app/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798921605.6818}
        /srv/app/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798921605.6216}
        /srv/app/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 32768, mode: 384, owner: etcd, group: etcd, changed: 1798921607.9916}
        /srv/app/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798921607.9716}
        /srv/app/etcd/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798921607.9436}
      surroundings: !surroundings.Surroundings
        defined_in: {ETCD_NAME: /etc/etcd/etcd.conf, ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, LimitNOFILE: /etc/systemd/system/etcd.service}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /etc/systemd/system/etcd.service}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28903, where: systemd's default for TasksMax}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: {/srv/app/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12525551616, size: 12636766208, free_inodes: 3084644, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12525551616, size: 12636766208, free_inodes: 3084644, inodes: 3085148}}
        listeners: {22: sshd (pid 33), 43129: trial (pid 459), 37925: trial (pid 459)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: its start command exits with status 1, values: {}, kind: start command}
      error_paths: {/srv: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1798921605.5276}, /srv/app: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798921608.0196}, /srv/app/etcd: *id003}
      booted: 1798919709
      clock: [-0.593, 0.7446]
      starts:
      - !evidence.Start
        settings: {name: n1, data-dir: /srv/app/etcd, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'http://192.0.2.1:2379'}
        ready_at: 1798921607.0
        had_data: false
        member_id: c36145d0ee4a22b8
        cluster_id: f3ef7695f909a63d
        began_at: 1798921606.0
        version: 3.4.23
        logged: {name: n1, data-dir: /srv/app/etcd, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'http://192.0.2.1:2379', peer address: '192.0.2.1:2380'}
        given: &id004 {advertise-client-urls: 'http://192.0.2.1:2379', data-dir: /srv/app/etcd, initial-advertise-peer-urls: 'http://192.0.2.1:2380', initial-cluster: 'n1=http://192.0.2.1:2380', initial-cluster-state: new, listen-client-urls: 'http://192.0.2.1:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.1:2380', name: n1}
      - !evidence.Start {began_at: 1798921609.0, version: 3.4.23, given: *id004}
      - !evidence.Start {began_at: 1798921609.0, version: 3.4.23, given: *id004}
      - !evidence.Start {began_at: 1798921609.0, version: 3.4.23, given: *id004}
      - !evidence.Start {began_at: 1798921609.0, version: 3.4.23, given: *id004}
      - !evidence.Start {began_at: 1798921610.0, version: 3.4.23, given: *id004}
      log: [&id005 '2027-01-02 20:26:49.181884 C | etcdmain: error listing data dir: /srv/app/etcd', &id007 'etcd.service: Main process exited, code=exited, status=1/FAILURE', &id008 'etcd.service: Scheduled restart job, restart counter is at 5.', Stopped etcd.service - etcd., 'etcd.service: Start request repeated too quickly.', 'etcd.service: Failed with result ''exit-code''.', Failed to start etcd.service - etcd.]
      exit_error: 'etcdmain: error listing data dir: /srv/app/etcd'
      last_logged: 1798921609.1819
      failed_at: 1798921609.1819
      log_command: journalctl -n 100 -u etcd.service
      trial: ''
      warnings: [!evidence.LogGroup {key: 'crash: etcdmain: error listing data dir: /srv/app/etcd: ', topic: !evidence.LogTopic CRASH, text: 'etcdmain: error listing data dir: /srv/app/etcd', error: '', example: *id005, times: 5, first: 1798921608.115, last: 1798921609.1819}]
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: false, took: 0.0118, error: *id006}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  http://192.0.2.1:2379: !logs.Log
    recent:
    - [1798921605.6218, '2027-01-02 20:26:45.621757 W | pkg/fileutil: check file permission: directory "/srv/app/etcd" exist, but the permission is "drwxr-xr-x". The recommended permission is "-rwx------" to prevent possible unprivileged access to the data.']
    - [1798921605.6889, '2027-01-02 20:26:45.688870 W | auth: simple token is not cryptographically signed']
    - [1798921606.5912, Started etcd.service - etcd.]
    - [1798921607.9771, Stopping etcd.service - etcd...]
    - [1798921607.9771, 'etcd.service: Deactivated successfully.']
    - [1798921608.992, Starting etcd.service - etcd...]
    - [1798921609.1799, '[WARNING] Deprecated ''--logger=capnslog'' flag is set; use ''--logger=zap'' flag instead']
    - [1798921609.1819, *id005]
    - [1798921609.1819, *id007]
    - [1798921609.1819, *id008]
    - [1798921609.1819, Stopped etcd.service - etcd.]
    - [1798921609.1819, 'etcd.service: Start request repeated too quickly.']
    - [1798921609.1819, 'etcd.service: Failed with result ''exit-code''.']
    - [1798921609.1819, Failed to start etcd.service - etcd.]
    startup_error: 'etcdmain: error listing data dir: /srv/app/etcd'
    slow_clients: []
