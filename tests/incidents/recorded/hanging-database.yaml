about: writes to the leader's database hang
expected:
  first: critical status-timeout likely
  members:
  - n1
  manual: on n1, repair the data disk or its file system; `dmesg -T` shows its errors

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:18074,127.0.0.1:16670,127.0.0.1:18581
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:18074
      reading: !cluster.Reading
        outcome: !cluster.State DOWN
        status: !cluster.EndpointStatus {cluster_id: 11666755303075695255, member_id: 10641647768581514138, revision: 2, raft_term: 2, version: 3.6.17, db_size: 36864, leader: 10641647768581514138, raft_index: 9, raft_applied_index: 9, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}
        reason: 'no answer within 1.5 s: frozen, overloaded or cut off'
        read_at: 16989.6648
        answered_at: 16985.046
        has_failed: true
        timed_out: true
      member: &id001 !cluster.Member {id: 10641647768581514138, name: n1, peer_urls: ['http://127.0.0.1:19395'], client_urls: ['http://127.0.0.1:18074']}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:16670
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 11666755303075695255, member_id: 16440412632826858764, revision: 172, raft_term: 2, version: 3.6.17, db_size: 65536, leader: 10641647768581514138, raft_index: 179, raft_applied_index: 179, db_size_in_use: 65536, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0043, read_at: 16989.6387, answered_at: 16989.6387, mean_rtt: 0.0058, rtt_step: 0.005, answering_since: 16985.0411}
      member: &id002 !cluster.Member {id: 16440412632826858764, name: n2, peer_urls: ['http://127.0.0.1:10212'], client_urls: ['http://127.0.0.1:16670']}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:18581
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 11666755303075695255, member_id: 3265983503231033080, revision: 172, raft_term: 2, version: 3.6.17, db_size: 65536, leader: 10641647768581514138, raft_index: 179, raft_applied_index: 179, db_size_in_use: 65536, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0029, read_at: 16989.6376, answered_at: 16989.6376, mean_rtt: 0.0049, rtt_step: 0.005, answering_since: 16985.0442}
      member: &id003 !cluster.Member {id: 3265983503231033080, name: n3, peer_urls: ['http://127.0.0.1:11602'], client_urls: ['http://127.0.0.1:18581']}
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    taken_at: 16989.6861
    wall_time: 1798729898.5646
    seq: 20
    history: [[16985.0411, 2]]
    measures:
      http://127.0.0.1:18581: !measures.Measures
        at: 16989.4307
        member: 2d531ab1385f1ef8
        started: 1798729891.51
        uptime: 6.7781
        seconds: 4.3845
        fsync: 0.001
        slow_fsyncs: [0, 164]
        commit: 0.001
        slow_commits: [0, 43]
        active_peers: !set [93aeba437f21239a, e428142f3c7d4d0c]
        proposals: 37.4042
        calls: 97.0
        size: 65536.0
        in_use: 65536.0
        quota: 2147483648.0
        memory: 40038400.0
        own_memory: 29513992.0
        files: 32.0
        max_files: 20000.0
        received: 2.7369
        watchers: 0.0
        slow_watchers: 0.0
        keys: 165.0
        compact_revision: -1.0
        clock: [-0.0211, 0.0227]
        traffic:
        - !traffic.Traffic {seconds: 4.3845, methods: {MemberList: !traffic.Calls {codes: {OK: 38}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 4, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 58}}}, held: &id004 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 3}, received: 12.0, sent: 12776.0, cpu: 0.24}
        - !traffic.Traffic {seconds: 6.7781, methods: {MemberList: !traffic.Calls {codes: {OK: 38}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 4, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 60}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 32}, received: 12.0, sent: 12926.0, cpu: 0.35}
      http://127.0.0.1:16670: !measures.Measures
        at: 16989.433
        member: e428142f3c7d4d0c
        started: 1798729891.49
        uptime: 6.7974
        seconds: 4.3886
        fsync: 0.001
        slow_fsyncs: [0, 163]
        commit: 0.002
        slow_commits: [0, 43]
        active_peers: !set [2d531ab1385f1ef8, 93aeba437f21239a]
        proposals: 37.1417
        calls: 243.0
        size: 65536.0
        in_use: 65536.0
        quota: 2147483648.0
        memory: 40816640.0
        own_memory: 29595912.0
        files: 35.0
        max_files: 20000.0
        received: 795.6976
        watchers: 0.0
        slow_watchers: 0.0
        keys: 165.0
        compact_revision: -1.0
        clock: [-0.0242, 0.0235]
        traffic:
        - !traffic.Traffic {seconds: 4.3886, methods: {MemberList: !traffic.Calls {codes: {OK: 21}}, Put: !traffic.Calls {codes: {OK: 163}, timed: 163, spent: 0.0105, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, timed: 4, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 58}}}, held: *id004, received: 3492.0, sent: 13736.0, cpu: 0.31}
        - !traffic.Traffic {seconds: 6.7974, methods: {MemberList: !traffic.Calls {codes: {OK: 22}}, Put: !traffic.Calls {codes: {OK: 165}, timed: 165, spent: 0.0106, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}, timed: 4, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 60}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 35}, received: 3532.0, sent: 14164.0, cpu: 0.42}
        served_since: 16988.9613
      http://127.0.0.1:18074: !measures.Measures
        at: 16988.1613
        member: 93aeba437f21239a
        started: 1798729891.49
        uptime: 5.4774
        seconds: 3.0827
        fsync: 0.001
        slow_fsyncs: [0, 121]
        active_peers: !set [2d531ab1385f1ef8, e428142f3c7d4d0c]
        proposals: 39.2516
        size: 36864.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 35840000.0
        own_memory: 24869128.0
        files: 34.0
        max_files: 20000.0
        received: 3.8927
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.0725, 0.0429]
        traffic:
        - !traffic.Traffic {seconds: 3.0827, methods: {Range: !traffic.Calls {open: 1, is_apply_time: true}, Status: !traffic.Calls {open: 3}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, received: 12.0, cpu: 0.23}
        - !traffic.Traffic {seconds: 5.4774, methods: {Range: !traffic.Calls {codes: {OK: 1}, open: 1, timed: 3, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 2}, open: 3}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 34}, received: 26.0, sent: 207.0, cpu: 0.34}
    facts: !facts.ClusterFacts {valid_since: 1798729893.912}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:18074 on machine#01a41dba316e'], [endpoint, '127.0.0.1:16670 on machine#01a41dba316e'], [endpoint, '127.0.0.1:18581 on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts {valid_since: 1798729893.912}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: &id005 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
    n2: !evidence.NodeEvidence
      unchecked: *id005
      log: []
      http_api: [200, '{"header":{"cluster_id":"11666755303075695255", "member_id":"16440412632826858764", "revision":"174", "raft_term":"2"}}']
    n3: !evidence.NodeEvidence
      unchecked: *id005
      log: []
      http_api: [200, '{"header":{"cluster_id":"11666755303075695255", "member_id":"3265983503231033080", "revision":"174", "raft_term":"2"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:18074', name: n1, health: false, took: 5.0021, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:16670', name: n2, health: true, took: 0.0262}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:18581', name: n3, health: true, took: 0.0478}]
skipped: []
of_provider: []
of_sources: [!health.Finding {check: stuck member, severity: !events.Severity CRITICAL, message: 'n1 is stuck: it serves its metrics, but status requests time out', row: 93aeba437f21239a, code: !codes.Code STATUS_TIMEOUT, members: [n1], is_observed: true}]
hashes: []
plans: []
refused_commands: []
logs: {}
