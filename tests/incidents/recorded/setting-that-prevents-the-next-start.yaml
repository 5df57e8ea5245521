about: an edited setting would prevent the next start
expected:
  first: warning setting-blocks-restart confirmed
  members:
  - n1
  manual: before the next restart or reboot, correct election-timeout in /srv/lab/cluster.json

incident: !incident.Incident
  state: !cluster.ClusterState
    name: lab
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:10402
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 5765021051523951611, member_id: 12779989171098842686, revision: 1, raft_term: 2, version: 3.6.17, db_size: 36864, leader: 12779989171098842686, raft_index: 8, raft_applied_index: 8, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0212, read_at: 18091.8472, answered_at: 18091.8472, mean_rtt: 0.0239, rtt_step: 0.05, answering_since: 18090.7222}
      member: &id001 !cluster.Member {id: 12779989171098842686, name: n1, peer_urls: ['http://127.0.0.1:10438'], client_urls: ['http://127.0.0.1:10402']}
      node: &id002 !cluster.Node {name: n1, run_state: !cluster.RunState RUNNING, detail: pid 5594, pid: 5594, member_name: n1, peer_urls: ['http://127.0.0.1:10438'], client_urls: ['http://127.0.0.1:10402'], data_dir: /srv/lab/n1, etcd_version: 3.6.17, disks: [[23191687168, 25276125184]]}
    members: &id006 [*id001]
    members_known: true
    alarms: []
    nodes: [*id002]
    taken_at: 18091.8695
    wall_time: 1798731000.748
    seq: 15
    history: [[18090.7222, 1]]
    place: local:token
    measures:
      http://127.0.0.1:10402: !measures.Measures
        at: 18091.5538
        member: b15ba47098af763e
        started: 1798730994.97
        uptime: 4.93
        seconds: 0.8148
        proposals: 0.0
        calls: 2.0
        size: 36864.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 34594816.0
        own_memory: 15546632.0
        files: 18.0
        max_files: 20000.0
        received: 14.7267
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.5322, 0.3826]
        traffic:
        - !traffic.Traffic {seconds: 0.8148, methods: {Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 1}}}, held: &id003 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 12.0, sent: 102.0, cpu: 0.02}
        - !traffic.Traffic {seconds: 1.1791, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 2}}, UserList: !traffic.Calls {codes: {OK: 1}}}, held: *id003, received: 20.0, sent: 348.0, cpu: 0.03}
        - !traffic.Traffic {seconds: 4.93, methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 2, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 7}}, Range: !traffic.Calls {codes: {OK: 6}, timed: 6, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 10}}, UserList: !traffic.Calls {codes: {OK: 2}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, received: 67.0, sent: 1650.0, cpu: 0.19}
        served_since: 18090.7389
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {election-timeout: &id004 !setting.Setting {name: election-timeout, value: '100', where: /srv/lab/cluster.json, is_flag: true}}, problems: &id005 [!facts.SettingProblem {text: 'election-timeout=100 (/srv/lab/cluster.json): the election timeout must be at least 5 heartbeat intervals and at most 50000 ms', settings: [*id004], other_terms: [election-timeout, heartbeat-interval]}], is_verified: true}}, valid_since: 1798730999.5536}
    location: !location.Location {sites: [[directory, machine#01a41dba316e /srv/lab]], addresses: [[local, token]]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      n1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n1, where: /srv/lab/cluster.json, is_flag: true}
          data-dir: !setting.Setting {name: data-dir, value: /srv/lab/n1, where: /srv/lab/cluster.json, is_flag: true}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://127.0.0.1:10402', where: /srv/lab/cluster.json, is_flag: true}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://127.0.0.1:10402', where: /srv/lab/cluster.json, is_flag: true}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://127.0.0.1:10438', where: /srv/lab/cluster.json, is_flag: true}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://127.0.0.1:10438', where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'n1=http://127.0.0.1:10438', where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: token, where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/lab/cluster.json, is_flag: true}
          election-timeout: *id004
        problems: *id005
        is_verified: true
    valid_since: 1798730999.5536
  evidence:
    n1: !evidence.NodeEvidence
      probes: {'http://127.0.0.1:10438': !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [127.0.0.1], cluster_id: 5001781a1abbebfb, members: *id006}}
      loopbacks: [127.0.0.1, '::1']
      sockets: [!evidence.Address {scheme: '', host: 127.0.0.1, port: 10402}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 10438}]
      account: root
      files:
        /srv/lab/n1: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798730995.926}
        /srv/lab/n1/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798730995.9997}
        /srv/lab/n1/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798730995.9264}
        /srv/lab/n1/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1798730996.5317}
        /srv/lab/n1/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798730996.0117}
        /srv/lab/n1/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1798730999.3717}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 18}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96357}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 34807808
        file_systems: {/srv/lab/n1: !surroundings.FileSystem {point: /dev/shm, options: !set [relatime, rw, size=24683716k], free: 23191687168, size: 25276125184, free_inodes: 3079941, inodes: 3085464}}
        mtu: {lo: 65536}
      started: 1798730994.97
      booted: 1798712908
      clock: [-1.6444, 0.1163]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n1, data-dir: /srv/lab/n1, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 500ms, initial-advertise-peer-urls: 'http://127.0.0.1:10438', listen-peer-urls: 'http://127.0.0.1:10438', advertise-client-urls: 'http://127.0.0.1:10402', listen-client-urls: 'http://127.0.0.1:10402', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798730996.5162
        had_data: false
        member_id: b15ba47098af763e
        cluster_id: 5001781a1abbebfb
        began_at: 1798730995.9224
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n1
          data-dir: /srv/lab/n1
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 500ms
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://127.0.0.1:10438
          listen-peer-urls: http://127.0.0.1:10438
          advertise-client-urls: http://127.0.0.1:10402
          listen-client-urls: http://127.0.0.1:10402
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: n1=http://127.0.0.1:10438
          initial-cluster-state: new
          initial-cluster-token: token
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
        given: {name: n1, data-dir: /srv/lab/n1, listen-client-urls: 'http://127.0.0.1:10402', advertise-client-urls: 'http://127.0.0.1:10402', listen-peer-urls: 'http://127.0.0.1:10438', initial-advertise-peer-urls: 'http://127.0.0.1:10438', initial-cluster: 'n1=http://127.0.0.1:10438', initial-cluster-token: token, initial-cluster-state: new, election-timeout: '500'}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: tail -n 100 /srv/lab/n1.log
      http_api: [200, '{"header":{"cluster_id":"5765021051523951611", "member_id":"12779989171098842686", "revision":"1", "raft_term":"2"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:10402', name: n1, health: true, took: 0.0094}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {b15ba47098af763e: !logs.Log {recent: [[1798730995.9253, '{"level":"warn","ts":"2026-12-31T15:29:55.925337Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1798730996.0141, '{"level":"warn","ts":"2026-12-31T15:29:56.014093Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']], startup_error: '', slow_clients: []}}
