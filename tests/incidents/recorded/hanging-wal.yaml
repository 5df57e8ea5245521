about: writes to the leader's WAL hang
expected:
  first: critical stale-raft-term likely
  members:
  - n1
  manual: on n1, repair the data disk or its file system; `dmesg -T` shows its errors
  others:
  - no-failure-tolerance

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:17481,127.0.0.1:18329,127.0.0.1:12268
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:17481
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 11141069470714514783, member_id: 5840140077665585152, revision: 2, raft_term: 2, version: 3.6.17, db_size: 36864, leader: 5840140077665585152, raft_index: 9, raft_applied_index: 9, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0078, read_at: 17009.5749, answered_at: 17009.5749, mean_rtt: 0.0055, rtt_step: 0.01, answering_since: 17005.9293}
      member: &id001 !cluster.Member {id: 5840140077665585152, name: n1, peer_urls: ['http://127.0.0.1:12134'], client_urls: ['http://127.0.0.1:17481']}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:18329
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 11141069470714514783, member_id: 1673565710968490040, revision: 438, raft_term: 3, version: 3.6.17, db_size: 86016, leader: 1673565710968490040, raft_index: 448, raft_applied_index: 448, db_size_in_use: 86016, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0063, read_at: 17009.5674, answered_at: 17009.5674, mean_rtt: 0.0039, rtt_step: 0.005, answering_since: 17005.9234}
      member: &id002 !cluster.Member {id: 1673565710968490040, name: n2, peer_urls: ['http://127.0.0.1:15046'], client_urls: ['http://127.0.0.1:18329']}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:12268
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 11141069470714514783, member_id: 14625390763594052780, revision: 438, raft_term: 3, version: 3.6.17, db_size: 86016, leader: 1673565710968490040, raft_index: 448, raft_applied_index: 448, db_size_in_use: 86016, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0054, read_at: 17009.5659, answered_at: 17009.5659, mean_rtt: 0.0038, rtt_step: 0.005, answering_since: 17005.9226}
      member: &id003 !cluster.Member {id: 14625390763594052780, name: n3, peer_urls: ['http://127.0.0.1:13025'], client_urls: ['http://127.0.0.1:12268']}
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    taken_at: 17009.5861
    wall_time: 1798729918.4646
    seq: 261
    history: [[17005.9234, 294]]
    measures:
      http://127.0.0.1:12268: !measures.Measures
        at: 17009.1566
        member: caf7d3692d4d74ac
        started: 1798729905.67
        uptime: 12.3182
        seconds: 3.2331
        fsync: 0.001
        slow_fsyncs: [0, 127]
        commit: 0.002
        slow_commits: [0, 32]
        active_peers: !set [1739b325ae8d0838, 510c58754fc78800]
        proposals: 39.2815
        calls: 100.0
        size: 86016.0
        in_use: 86016.0
        quota: 2147483648.0
        memory: 45793280.0
        own_memory: 34920712.0
        files: 32.0
        max_files: 20000.0
        received: 3.7116
        watchers: 0.0
        slow_watchers: 0.0
        keys: 420.0
        compact_revision: -1.0
        clock: [-0.047, 0.1979]
        traffic:
        - !traffic.Traffic {seconds: 3.2331, methods: {MemberList: !traffic.Calls {codes: {OK: 34}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 65}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 1}, received: 12.0, sent: 12545.0, cpu: 0.2}
        - !traffic.Traffic {seconds: 10.4045, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 102}}, Range: !traffic.Calls {codes: {OK: 2, Unavailable: 1}, timed: 2, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 194}}}, held: &id004 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 5}, received: 28.0, sent: 37412.0, cpu: 0.54}
        - !traffic.Traffic {seconds: 12.3182, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 102}}, Range: !traffic.Calls {codes: {OK: 3, Unavailable: 1}, timed: 5, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 198}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 32}, received: 40.0, sent: 37740.0, cpu: 0.65}
        served_since: 17008.6969
      http://127.0.0.1:18329: !measures.Measures
        at: 17009.1581
        member: 1739b325ae8d0838
        started: 1798729905.67
        uptime: 12.3144
        seconds: 3.2264
        fsync: 0.001
        slow_fsyncs: [0, 126]
        commit: 0.001
        slow_commits: [0, 32]
        active_peers: !set [510c58754fc78800, caf7d3692d4d74ac]
        proposals: 39.3633
        calls: 225.0
        size: 86016.0
        in_use: 86016.0
        quota: 2147483648.0
        memory: 46718976.0
        own_memory: 35371272.0
        files: 34.0
        max_files: 20000.0
        received: 862.8926
        watchers: 0.0
        slow_watchers: 0.0
        keys: 420.0
        compact_revision: -1.0
        clock: [-0.0523, 0.1897]
        traffic:
        - !traffic.Traffic {seconds: 3.2264, methods: {MemberList: !traffic.Calls {codes: {OK: 33}}, Put: !traffic.Calls {codes: {OK: 127}, timed: 127, spent: 0.0106, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 64}}}, held: &id005 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 2784.0, sent: 15706.0, cpu: 0.24}
        - !traffic.Traffic {seconds: 10.4095, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 92}}, Put: !traffic.Calls {codes: {OK: 419}, timed: 419, spent: 0.0342, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 2, Unavailable: 1}, timed: 2, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 193}}}, held: *id004, received: 9118.0, sent: 46463.0, cpu: 0.7}
        - !traffic.Traffic {seconds: 12.3144, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 93}}, Put: !traffic.Calls {codes: {OK: 420}, timed: 420, spent: 0.0343, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3, Unavailable: 1}, timed: 5, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 197}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 34}, received: 9170.0, sent: 47031.0, cpu: 0.8}
        served_since: 17008.701
      http://127.0.0.1:17481: !measures.Measures
        at: 17009.1573
        member: 510c58754fc78800
        started: 1798729905.67
        uptime: 12.3067
        seconds: 3.2157
        active_peers: !set [1739b325ae8d0838, caf7d3692d4d74ac]
        proposals: 0.0
        calls: 64.0
        size: 36864.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 45801472.0
        own_memory: 34769176.0
        files: 33.0
        max_files: 20000.0
        received: 3.7316
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.0591, 0.1799]
        traffic:
        - !traffic.Traffic {seconds: 3.2157, methods: {Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 63}}}, held: *id005, received: 12.0, sent: 4689.0, cpu: 0.15}
        - !traffic.Traffic {seconds: 10.3988, methods: {Range: !traffic.Calls {codes: {Canceled: 1, OK: 1}, timed: 1, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 192}}, UserList: !traffic.Calls {codes: {Unknown: 1}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 4}, received: 20.0, sent: 14453.0, cpu: 0.44}
        - !traffic.Traffic {seconds: 12.3067, methods: {Range: !traffic.Calls {codes: {Canceled: 1, OK: 3}, timed: 5, spent: 0.0001, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 198}}, UserList: !traffic.Calls {codes: {Unknown: 1}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 33}, received: 46.0, sent: 15196.0, cpu: 0.56}
        served_since: 17008.7033
    facts: !facts.ClusterFacts {valid_since: 1798729914.7943}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:17481 on machine#01a41dba316e'], [endpoint, '127.0.0.1:18329 on machine#01a41dba316e'], [endpoint, '127.0.0.1:12268 on machine#01a41dba316e']]}
  facts: !facts.ClusterFacts {valid_since: 1798729914.7943}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: &id006 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
      http_api: [200, '{"header":{"cluster_id":"11141069470714514783", "member_id":"5840140077665585152", "revision":"2", "raft_term":"2"}}']
    n2: !evidence.NodeEvidence
      unchecked: *id006
      log: []
      http_api: [200, '{"header":{"cluster_id":"11141069470714514783", "member_id":"1673565710968490040", "revision":"413", "raft_term":"3"}}']
    n3: !evidence.NodeEvidence
      unchecked: *id006
      log: []
      http_api: [200, '{"header":{"cluster_id":"11141069470714514783", "member_id":"14625390763594052780", "revision":"413", "raft_term":"3"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:17481', name: n1, health: false, took: 5.0032, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:18329', name: n2, health: true, took: 0.002}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:12268', name: n3, health: true, took: 0.0025}]
skipped: []
of_provider: []
of_sources: [!health.Finding {check: stuck member, severity: !events.Severity CRITICAL, message: 'n1 is stuck: it stays in raft term 2, while the quorum is in term 3', row: 510c58754fc78800, code: !codes.Code STALE_RAFT_TERM, members: [n1]}]
hashes: []
plans: []
refused_commands: []
logs: {}
