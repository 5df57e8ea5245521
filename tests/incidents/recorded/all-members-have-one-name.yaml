about: Three cloned hosts give their host name to their members. None has ever started.
expected:
  first: critical setting-breaks-member confirmed
  members:
  - n1
  - n2
  - n3
  manual: on n1, n2, n3, set `initial-cluster=etcd-1=http://192.0.2.1:2380,etcd-2=http://192.0.2.2:2380,etcd-3=http://192.0.2.3:2380` in /etc/etcd/etcd.conf; on n1, set `name=etcd-1` in /etc/etcd/etcd.conf; on n2, set `name=etcd-2` in /etc/etcd/etcd.conf; on n3, set `name=etcd-3` in /etc/etcd/etcd.conf; then run `etcdtui start-all`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: http://192.0.2.1:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id038 'connection refused: nothing listens on 192.0.2.1:2379 of n1', read_at: 10937.695, has_failed: true}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service failed (failed) since Sat 2027-01-09 14:24:20 UTC; exit-code, exit status 1; restarted 5 times by systemd: discovery failed: --initial-cluster has etcd=http://192.0.2.2:2380,etcd=http://192.0.2.3:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.1:2380 (len(["http://192.0.2.1:2380"]) != len(["http://192.0.2.1:2380" "http://192.0.2.2:2380" "http://192.0.2.3:2380"]))'
        member_name: etcd
        peer_urls: ['http://192.0.2.1:2380']
        client_urls: ['http://192.0.2.1:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12363485184, 12636233728]]
        other_names: [192.0.2.1]
        machine: 192.0.2.1
        respawns: 5
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.2:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id039 'connection refused: nothing listens on 192.0.2.2:2379 of n2', read_at: 10937.694, has_failed: true}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service failed (failed) since Sat 2027-01-09 14:24:20 UTC; exit-code, exit status 1; restarted 5 times by systemd: discovery failed: --initial-cluster has etcd=http://192.0.2.1:2380,etcd=http://192.0.2.3:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.2:2380 (len(["http://192.0.2.2:2380"]) != len(["http://192.0.2.1:2380" "http://192.0.2.2:2380" "http://192.0.2.3:2380"]))'
        member_name: etcd
        peer_urls: ['http://192.0.2.2:2380']
        client_urls: ['http://192.0.2.2:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12363485184, 12636233728]]
        other_names: [192.0.2.2]
        machine: 192.0.2.2
        respawns: 5
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: http://192.0.2.3:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id040 'connection refused: nothing listens on 192.0.2.3:2379 of n3', read_at: 10937.7087, has_failed: true}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service failed (failed) since Sat 2027-01-09 14:24:21 UTC; exit-code, exit status 1; restarted 5 times by systemd: discovery failed: --initial-cluster has etcd=http://192.0.2.1:2380,etcd=http://192.0.2.2:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.3:2380 (len(["http://192.0.2.3:2380"]) != len(["http://192.0.2.1:2380" "http://192.0.2.2:2380" "http://192.0.2.3:2380"]))'
        member_name: etcd
        peer_urls: ['http://192.0.2.3:2380']
        client_urls: ['http://192.0.2.3:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12363485184, 12636233728]]
        other_names: [192.0.2.3]
        machine: 192.0.2.3
        respawns: 5
        restarted_by: systemd
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 10937.8526
    wall_time: 1799504688.4978
    seq: 47
    facts: !facts.ClusterFacts
      settings:
        n1: !member.MemberSettings {values: &id004 {heartbeat-interval: &id007 !setting.Setting {name: heartbeat-interval, value: '1000', where: /etc/etcd/etcd.conf}, election-timeout: &id006 !setting.Setting {name: election-timeout, value: '5000', where: /etc/etcd/etcd.conf}, auto-compaction-retention: &id008 !setting.Setting {name: auto-compaction-retention, value: '1', where: /etc/etcd/etcd.conf}}, is_complete: false}
        n2: !member.MemberSettings {values: *id004, is_complete: false}
        n3: !member.MemberSettings {values: *id004, is_complete: false}
      valid_since: 1799504686.302
      storage: &id010 {n1: &id005 !mounts.NodeStorage {has_data: false}, n2: *id005, n3: *id005}
    location: !location.Location {sites: [['http://192.0.2.1:2380', etcd#89af54545483 /var/lib/etcd], ['http://192.0.2.1:2380', etcd#89af54545483 etcd.service], ['http://192.0.2.2:2380', etcd#52352a0bf207 /var/lib/etcd], ['http://192.0.2.2:2380', etcd#52352a0bf207 etcd.service], ['http://192.0.2.3:2380', etcd#5251d4844e0d /var/lib/etcd], ['http://192.0.2.3:2380', etcd#5251d4844e0d etcd.service]], addresses: [[host, '192.0.2.1:22'], [host, '192.0.2.2:22'], [host, '192.0.2.3:22']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !member.MemberSettings
        values:
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.1:2379,http://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.1:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
          name: !setting.Setting {name: name, value: etcd, where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id009 'etcd=http://192.0.2.1:2380,etcd=http://192.0.2.2:2380,etcd=http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          election-timeout: *id006
          heartbeat-interval: *id007
          auto-compaction-retention: *id008
        is_complete: false
      n2: !member.MemberSettings
        values:
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.2:2379,http://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.2:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.2:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.2:2380', where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
          name: !setting.Setting {name: name, value: etcd, where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id009, where: /etc/etcd/etcd.conf}
          election-timeout: !setting.Setting {name: election-timeout, value: '5000', where: /etc/etcd/etcd.conf}
          heartbeat-interval: !setting.Setting {name: heartbeat-interval, value: '1000', where: /etc/etcd/etcd.conf}
          auto-compaction-retention: !setting.Setting {name: auto-compaction-retention, value: '1', where: /etc/etcd/etcd.conf}
        is_complete: false
      n3: !member.MemberSettings
        values:
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://192.0.2.3:2379,http://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://192.0.2.3:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
          name: !setting.Setting {name: name, value: etcd, where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id009, where: /etc/etcd/etcd.conf}
          election-timeout: !setting.Setting {name: election-timeout, value: '5000', where: /etc/etcd/etcd.conf}
          heartbeat-interval: !setting.Setting {name: heartbeat-interval, value: '1000', where: /etc/etcd/etcd.conf}
          auto-compaction-retention: !setting.Setting {name: auto-compaction-retention, value: '1', where: /etc/etcd/etcd.conf}
        is_complete: false
    valid_since: 1799504686.302
    storage: *id010
    data_uses: {n1: !data_use.DataUse {unread: its service has no etcd process}, n2: !data_use.DataUse {unread: its service has no etcd process}, n3: !data_use.DataUse {unread: its service has no etcd process}}
  evidence:
    n1: !evidence.NodeEvidence
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::7c38:48ff:fe09:dee6']
      sockets: &id017 [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /var/lib/etcd/member/wal: null
        /var/lib/etcd/member/wal/*: null
        /etc/systemd/system/etcd.service.d: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 26931360, mode: 493, owner: root, group: root, changed: 1799504654.6121}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799504654.6601}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 503, mode: 420, owner: root, group: root, changed: 1799504655.3184}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799504655.3184}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 279, mode: 420, owner: root, group: root, changed: 1799504655.2832}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799504657.0761}
        /var/lib/etcd: &id011 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799504660.3241}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799504658.8819}
        /var/lib/etcd/member/snap: *id011
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799504660.3361}
      surroundings: !surroundings.Surroundings
        defined_in: &id019 {ETCD_DATA_DIR: /etc/etcd/etcd.conf, ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf, ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf, ETCD_NAME: /etc/etcd/etcd.conf, ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf, ETCD_ELECTION_TIMEOUT: /etc/etcd/etcd.conf, ETCD_HEARTBEAT_INTERVAL: /etc/etcd/etcd.conf, ETCD_AUTO_COMPACTION_RETENTION: /etc/etcd/etcd.conf, GOMAXPROCS: /etc/systemd/system/etcd.service, LimitNOFILE: /etc/systemd/system/etcd.service}
        limits: &id020 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /etc/systemd/system/etcd.service}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96337, where: systemd's default for LimitNPROC}, !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28901, where: systemd's default for TasksMax}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id021 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: &id022 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw, type=tmpfs], free: 12363501568, size: 12636233728, free_inodes: 3083547, inodes: 3085018}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw, type=tmpfs], free: 12363501568, size: 12636233728, free_inodes: 3083547, inodes: 3085018}}
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: its start command exits with status 1, values: {}, kind: start command, sources: &id023 [/etc/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d], times: 5, began_at: 1799504660.1739, ended_at: 1799504660.3592, is_rate_limited: true}
      dependency_started: 1799504655.6782
      booted: 1799493750
      clock: [-1.0521, 0.8282]
      starts:
      - !evidence.Start
        settings: &id012 {etcd-version: 3.5.36, name: etcd, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 1s, election-timeout: 5s, initial-advertise-peer-urls: 'http://192.0.2.1:2380', listen-peer-urls: 'http://192.0.2.1:2380', advertise-client-urls: 'http://192.0.2.1:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.1:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1799504658.8788
        version: 3.5.36
        logged: &id013
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: etcd
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 1s
          election-timeout: 5s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.1:2380
          listen-peer-urls: http://192.0.2.1:2380
          advertise-client-urls: http://192.0.2.1:2379
          listen-client-urls: http://127.0.0.1:2379,http://192.0.2.1:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 1h0m0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: &id014 {advertise-client-urls: 'http://192.0.2.1:2379', auto-compaction-retention: '1', data-dir: /var/lib/etcd, election-timeout: '5000', heartbeat-interval: '1000', initial-advertise-peer-urls: 'http://192.0.2.1:2380', initial-cluster: *id009, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.1:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.1:2380', name: etcd}
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id012
        began_at: 1799504659.2386
        version: 3.5.36
        logged: *id013
        given: *id014
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id012
        began_at: 1799504659.4909
        version: 3.5.36
        logged: *id013
        given: *id014
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id012
        began_at: 1799504659.8005
        version: 3.5.36
        logged: *id013
        given: *id014
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id012
        began_at: 1799504660.3298
        version: 3.5.36
        logged: *id013
        given: *id014
        logs_flags: true
        program: /usr/local/bin/etcd
      log:
      - &id043 '{"level":"warn","ts":"2027-01-09T14:24:20.324565Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id016 '{"level":"fatal","ts":"2027-01-09T14:24:20.345671Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"--initial-cluster has etcd=http://192.0.2.2:2380,etcd=http://192.0.2.3:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.1:2380 (len([\"http://192.0.2.1:2380\"]) != len([\"http://192.0.2.1:2380\" \"http://192.0.2.2:2380\" \"http://192.0.2.3:2380\"]))","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/etcd.go:204\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/main.go:31\nruntime.main\n\truntime/proc.go:302"}'
      - &id027 'etcd.service: Main process exited, code=exited, status=1/FAILURE'
      - &id028 'etcd.service: Scheduled restart job, restart counter is at 5.'
      - Stopped etcd.service - etcd.
      - 'etcd.service: Start request repeated too quickly.'
      - 'etcd.service: Failed with result ''exit-code''.'
      - Failed to start etcd.service - etcd.
      exit_error: &id015 'discovery failed: --initial-cluster has etcd=http://192.0.2.2:2380,etcd=http://192.0.2.3:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.1:2380 (len(["http://192.0.2.1:2380"]) != len(["http://192.0.2.1:2380" "http://192.0.2.2:2380" "http://192.0.2.3:2380"]))'
      last_logged: 1799504660.3457
      failed_at: 1799504660.3457
      log_command: journalctl -n 100 -u etcd.service
      warnings:
      - !evidence.LogGroup
        key: &id029 'crash: discovery failed: --initial-cluster has etcd=http://#:#,etcd=http://#:# but missing from --initial-advertise-peer-urls=http://#:# (len([#]) != len([# # #]'
        topic: !evidence.LogTopic CRASH
        text: *id015
        error: --initial-cluster has etcd=http://192.0.2.2:2380,etcd=http://192.0.2.3:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.1:2380 (len(["http://192.0.2.1:2380"]) != len(["http://192.0.2.1:2380" "http://192.0.2.2:2380" "http://192.0.2.3:2380"]))
        example: *id016
        times: 5
        first: 1799504659.0
        last: 1799504661.0
    n2: !evidence.NodeEvidence
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::44d5:95ff:fec6:528c']
      sockets: *id017
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /var/lib/etcd/member/wal: null
        /var/lib/etcd/member/wal/*: null
        /etc/systemd/system/etcd.service.d: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 26931360, mode: 493, owner: root, group: root, changed: 1799504654.8841}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799504654.9241}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 503, mode: 420, owner: root, group: root, changed: 1799504655.377}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799504655.377}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 279, mode: 420, owner: root, group: root, changed: 1799504655.3212}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799504657.7961}
        /var/lib/etcd: &id018 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799504660.2121}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799504658.878}
        /var/lib/etcd/member/snap: *id018
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799504660.2321}
      surroundings: !surroundings.Surroundings
        defined_in: *id019
        limits: *id020
        unlimited: *id021
        file_systems: *id022
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: its start command exits with status 1, values: {}, kind: start command, sources: *id023, times: 5, began_at: 1799504660.0982, ended_at: 1799504660.2651, is_rate_limited: true}
      dependency_started: 1799504656.4493
      booted: 1799493750
      clock: [-1.0379, 0.9551]
      starts:
      - !evidence.Start
        settings: &id024 {etcd-version: 3.5.36, name: etcd, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 1s, election-timeout: 5s, initial-advertise-peer-urls: 'http://192.0.2.2:2380', listen-peer-urls: 'http://192.0.2.2:2380', advertise-client-urls: 'http://192.0.2.2:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.2:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1799504658.8773
        version: 3.5.36
        logged: &id025
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: etcd
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 1s
          election-timeout: 5s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.2:2380
          listen-peer-urls: http://192.0.2.2:2380
          advertise-client-urls: http://192.0.2.2:2379
          listen-client-urls: http://127.0.0.1:2379,http://192.0.2.2:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 1h0m0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: &id026 {advertise-client-urls: 'http://192.0.2.2:2379', auto-compaction-retention: '1', data-dir: /var/lib/etcd, election-timeout: '5000', heartbeat-interval: '1000', initial-advertise-peer-urls: 'http://192.0.2.2:2380', initial-cluster: *id009, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.2:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.2:2380', name: etcd}
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id024
        began_at: 1799504659.1473
        version: 3.5.36
        logged: *id025
        given: *id026
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id024
        began_at: 1799504659.4606
        version: 3.5.36
        logged: *id025
        given: *id026
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id024
        began_at: 1799504659.9649
        version: 3.5.36
        logged: *id025
        given: *id026
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id024
        began_at: 1799504660.2154
        version: 3.5.36
        logged: *id025
        given: *id026
        logs_flags: true
        program: /usr/local/bin/etcd
      log:
      - &id041 '{"level":"warn","ts":"2027-01-09T14:24:20.215158Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id031 '{"level":"fatal","ts":"2027-01-09T14:24:20.246218Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"--initial-cluster has etcd=http://192.0.2.1:2380,etcd=http://192.0.2.3:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.2:2380 (len([\"http://192.0.2.2:2380\"]) != len([\"http://192.0.2.1:2380\" \"http://192.0.2.2:2380\" \"http://192.0.2.3:2380\"]))","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/etcd.go:204\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/main.go:31\nruntime.main\n\truntime/proc.go:302"}'
      - *id027
      - *id028
      - Stopped etcd.service - etcd.
      - 'etcd.service: Start request repeated too quickly.'
      - 'etcd.service: Failed with result ''exit-code''.'
      - Failed to start etcd.service - etcd.
      exit_error: &id030 'discovery failed: --initial-cluster has etcd=http://192.0.2.1:2380,etcd=http://192.0.2.3:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.2:2380 (len(["http://192.0.2.2:2380"]) != len(["http://192.0.2.1:2380" "http://192.0.2.2:2380" "http://192.0.2.3:2380"]))'
      last_logged: 1799504660.2462
      failed_at: 1799504660.2462
      log_command: journalctl -n 100 -u etcd.service
      warnings:
      - !evidence.LogGroup
        key: *id029
        topic: !evidence.LogTopic CRASH
        text: *id030
        error: --initial-cluster has etcd=http://192.0.2.1:2380,etcd=http://192.0.2.3:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.2:2380 (len(["http://192.0.2.2:2380"]) != len(["http://192.0.2.1:2380" "http://192.0.2.2:2380" "http://192.0.2.3:2380"]))
        example: *id031
        times: 5
        first: 1799504659.0
        last: 1799504661.0
    n3: !evidence.NodeEvidence
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::186e:f8ff:fed7:94bf']
      sockets: *id017
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /var/lib/etcd/member/wal: null
        /var/lib/etcd/member/wal/*: null
        /etc/systemd/system/etcd.service.d: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 26931360, mode: 493, owner: root, group: root, changed: 1799504655.1241}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799504655.1521}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 503, mode: 420, owner: root, group: root, changed: 1799504655.4176}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 493, owner: root, group: root, changed: 1799504655.4176}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 279, mode: 420, owner: root, group: root, changed: 1799504655.3836}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799504658.2601}
        /var/lib/etcd: &id032 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799504660.7121}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1799504659.0178}
        /var/lib/etcd/member/snap: *id032
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1799504660.7281}
      surroundings: !surroundings.Surroundings
        defined_in: *id019
        limits: *id020
        unlimited: *id021
        file_systems: *id022
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: its start command exits with status 1, values: {}, kind: start command, sources: *id023, times: 5, began_at: 1799504660.5862, ended_at: 1799504660.7579, is_rate_limited: true}
      dependency_started: 1799504657.0454
      booted: 1799493750
      clock: [-1.1416, 0.928]
      starts:
      - !evidence.Start
        settings: &id033 {etcd-version: 3.5.36, name: etcd, data-dir: /var/lib/etcd, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 1s, election-timeout: 5s, initial-advertise-peer-urls: 'http://192.0.2.3:2380', listen-peer-urls: 'http://192.0.2.3:2380', advertise-client-urls: 'http://192.0.2.3:2379', listen-client-urls: 'http://127.0.0.1:2379,http://192.0.2.3:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1799504659.019
        version: 3.5.36
        logged: &id034
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: etcd
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 1s
          election-timeout: 5s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.3:2380
          listen-peer-urls: http://192.0.2.3:2380
          advertise-client-urls: http://192.0.2.3:2379
          listen-client-urls: http://127.0.0.1:2379,http://192.0.2.3:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id009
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 1h0m0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: &id035 {advertise-client-urls: 'http://192.0.2.3:2379', auto-compaction-retention: '1', data-dir: /var/lib/etcd, election-timeout: '5000', heartbeat-interval: '1000', initial-advertise-peer-urls: 'http://192.0.2.3:2380', initial-cluster: *id009, initial-cluster-state: new, listen-client-urls: 'http://192.0.2.3:2379,http://127.0.0.1:2379', listen-peer-urls: 'http://192.0.2.3:2380', name: etcd}
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id033
        began_at: 1799504659.3903
        version: 3.5.36
        logged: *id034
        given: *id035
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id033
        began_at: 1799504659.7004
        version: 3.5.36
        logged: *id034
        given: *id035
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id033
        began_at: 1799504660.2034
        version: 3.5.36
        logged: *id034
        given: *id035
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        settings: *id033
        began_at: 1799504660.7139
        version: 3.5.36
        logged: *id034
        given: *id035
        logs_flags: true
        program: /usr/local/bin/etcd
      log:
      - &id042 '{"level":"warn","ts":"2027-01-09T14:24:20.712341Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id037 '{"level":"fatal","ts":"2027-01-09T14:24:20.741846Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"--initial-cluster has etcd=http://192.0.2.1:2380,etcd=http://192.0.2.2:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.3:2380 (len([\"http://192.0.2.3:2380\"]) != len([\"http://192.0.2.1:2380\" \"http://192.0.2.2:2380\" \"http://192.0.2.3:2380\"]))","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/etcd.go:204\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.5.36/main.go:31\nruntime.main\n\truntime/proc.go:302"}'
      - *id027
      - *id028
      - Stopped etcd.service - etcd.
      - 'etcd.service: Start request repeated too quickly.'
      - 'etcd.service: Failed with result ''exit-code''.'
      - Failed to start etcd.service - etcd.
      exit_error: &id036 'discovery failed: --initial-cluster has etcd=http://192.0.2.1:2380,etcd=http://192.0.2.2:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.3:2380 (len(["http://192.0.2.3:2380"]) != len(["http://192.0.2.1:2380" "http://192.0.2.2:2380" "http://192.0.2.3:2380"]))'
      last_logged: 1799504660.7418
      failed_at: 1799504660.7418
      log_command: journalctl -n 100 -u etcd.service
      warnings:
      - !evidence.LogGroup
        key: *id029
        topic: !evidence.LogTopic CRASH
        text: *id036
        error: --initial-cluster has etcd=http://192.0.2.1:2380,etcd=http://192.0.2.2:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.3:2380 (len(["http://192.0.2.3:2380"]) != len(["http://192.0.2.1:2380" "http://192.0.2.2:2380" "http://192.0.2.3:2380"]))
        example: *id037
        times: 5
        first: 1799504660.0
        last: 1799504661.0
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://192.0.2.1:2379', name: n1, health: false, took: 0.0036, error: *id038}, !health.EndpointHealth {endpoint: 'http://192.0.2.2:2379', name: n2, health: false, took: 0.021, error: *id039}, !health.EndpointHealth {endpoint: 'http://192.0.2.3:2379', name: n3, health: false, took: 0.0164, error: *id040}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  http://192.0.2.2:2379: !logs.Log
    recent:
    - [1799504658.8792, '{"level":"warn","ts":"2027-01-09T14:24:18.879153Z","caller":"etcdmain/etcd.go:146","msg":"failed to start etcd","error":"--initial-cluster has etcd=http://192.0.2.1:2380,etcd=http://192.0.2.3:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.2:2380 (len([\"http://192.0.2.2:2380\"]) != len([\"http://192.0.2.1:2380\" \"http://192.0.2.2:2380\" \"http://192.0.2.3:2380\"]))"}']
    - [1799504659.9785, Starting etcd.service - etcd...]
    - [1799504660.2152, *id041]
    - - 1799504660.2462
      - *id031
    - [1799504660.2462, *id027]
    - [1799504660.2462, *id028]
    - [1799504660.2462, Stopped etcd.service - etcd.]
    - [1799504660.2462, 'etcd.service: Start request repeated too quickly.']
    - [1799504660.2462, 'etcd.service: Failed with result ''exit-code''.']
    - [1799504660.2462, Failed to start etcd.service - etcd.]
    startup_error: *id030
    slow_clients: []
  http://192.0.2.3:2379: !logs.Log
    recent:
    - [1799504659.0185, '{"level":"warn","ts":"2027-01-09T14:24:19.018509Z","caller":"etcdmain/etcd.go:146","msg":"failed to start etcd","error":"--initial-cluster has etcd=http://192.0.2.1:2380,etcd=http://192.0.2.2:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.3:2380 (len([\"http://192.0.2.3:2380\"]) != len([\"http://192.0.2.1:2380\" \"http://192.0.2.2:2380\" \"http://192.0.2.3:2380\"]))"}']
    - [1799504660.222, Starting etcd.service - etcd...]
    - [1799504660.7123, *id042]
    - - 1799504660.7418
      - *id037
    - [1799504660.7418, *id027]
    - [1799504660.7418, *id028]
    - [1799504660.7418, Stopped etcd.service - etcd.]
    - [1799504660.7418, 'etcd.service: Start request repeated too quickly.']
    - [1799504660.7418, 'etcd.service: Failed with result ''exit-code''.']
    - [1799504660.7418, Failed to start etcd.service - etcd.]
    startup_error: *id036
    slow_clients: []
  http://192.0.2.1:2379: !logs.Log
    recent:
    - [1799504658.8862, '{"level":"warn","ts":"2027-01-09T14:24:18.886246Z","caller":"etcdmain/etcd.go:146","msg":"failed to start etcd","error":"--initial-cluster has etcd=http://192.0.2.2:2380,etcd=http://192.0.2.3:2380 but missing from --initial-advertise-peer-urls=http://192.0.2.1:2380 (len([\"http://192.0.2.1:2380\"]) != len([\"http://192.0.2.1:2380\" \"http://192.0.2.2:2380\" \"http://192.0.2.3:2380\"]))"}']
    - [1799504659.8196, Starting etcd.service - etcd...]
    - [1799504660.3246, *id043]
    - - 1799504660.3457
      - *id016
    - [1799504660.3457, *id027]
    - [1799504660.3457, *id028]
    - [1799504660.3457, Stopped etcd.service - etcd.]
    - [1799504660.3457, 'etcd.service: Start request repeated too quickly.']
    - [1799504660.3457, 'etcd.service: Failed with result ''exit-code''.']
    - [1799504660.3457, Failed to start etcd.service - etcd.]
    startup_error: *id015
    slow_clients: []
