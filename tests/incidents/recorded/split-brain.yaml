about: one member was restarted with --force-new-cluster
expected:
  first: critical split-brain confirmed
  members:
  - http://127.0.0.1:12023
  - http://127.0.0.1:19927
  - n3
  manual: save a snapshot from each side, decide which side has the data to keep, and stop the other side. Then add its machines as new members with empty data directories

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:19927,127.0.0.1:12023,127.0.0.1:15669
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:15669
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 522707777853262973, member_id: 5970810817001600400, revision: 1, raft_term: 3, version: 3.6.17, db_size: 32768, leader: 5970810817001600400, raft_index: 12, raft_applied_index: 12, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0638, read_at: 17271.4901, answered_at: 17271.4901, mean_rtt: 0.0709, rtt_step: 0.1, answering_since: 17269.9965}
      member: &id001 !cluster.Member {id: 5970810817001600400, name: n3, peer_urls: ['http://127.0.0.1:15074'], client_urls: ['http://127.0.0.1:15669']}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:19927
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 522707777853262973, member_id: 7593433744531536685, revision: 1, raft_term: 3, version: 3.6.17, db_size: 40960, leader: 7593433744531536685, raft_index: 9, raft_applied_index: 9, db_size_in_use: 40960, storage_version: 3.5.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0829, read_at: 17271.5047, answered_at: 17271.5047, mean_rtt: 0.0708, rtt_step: 0.1, answering_since: 17270.0124}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:12023
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 522707777853262973, member_id: 9507593951688263806, revision: 1, raft_term: 3, version: 3.6.17, db_size: 40960, leader: 7593433744531536685, raft_index: 9, raft_applied_index: 9, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0789, read_at: 17271.5278, answered_at: 17271.5278, mean_rtt: 0.077, rtt_step: 0.1, answering_since: 17270.0002}
    members: [*id001]
    members_known: true
    alarms: []
    taken_at: 17271.5848
    wall_time: 1798730180.4633
    seq: 12
    history: [[17270.0002, 1]]
    measures:
      http://127.0.0.1:15669: !measures.Measures
        at: 17270.9816
        member: 52dc94cda870b590
        started: 1798730176.38
        uptime: 3.4486
        seconds: 0.9749
        proposals: 0.0
        calls: 9.0
        size: 32768.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 50581504.0
        own_memory: 17455368.0
        files: 18.0
        max_files: 20000.0
        received: 12.3096
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.0316, 0.1398]
        traffic:
        - !traffic.Traffic {seconds: 0.9749, methods: {MemberList: !traffic.Calls {codes: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 4, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 7}}}, held: &id002 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 12.0, sent: 625.0, cpu: 0.04}
        - !traffic.Traffic {seconds: 3.4486, methods: {MemberList: !traffic.Calls {codes: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 4, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 8}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, received: 12.0, sent: 786.0, cpu: 0.16}
      http://127.0.0.1:19927: !measures.Measures
        at: 17271.1452
        member: 69614bc248443b2d
        started: 1798730175.42
        uptime: 4.4196
        seconds: 0.9814
        active_peers: !set [83f1c2535f08087e]
        lost_messages: {52dc94cda870b590: 20.3787}
        proposals: 0.0
        calls: 9.0
        size: 40960.0
        in_use: 40960.0
        quota: 2147483648.0
        memory: 35573760.0
        own_memory: 25065736.0
        files: 24.0
        max_files: 20000.0
        received: 12.2272
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.1841, 0.5277]
        traffic:
        - !traffic.Traffic {seconds: 0.9814, methods: {Range: !traffic.Calls {codes: {OK: 1}, timed: 5, spent: 0.0013, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 8}}}, held: *id002, received: 12.0, sent: 610.0, cpu: 0.07}
        - !traffic.Traffic {seconds: 4.4196, methods: {Range: !traffic.Calls {codes: {OK: 1}, timed: 5, spent: 0.0013, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 9}}}, held: &id003 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 24}, received: 12.0, sent: 683.0, cpu: 0.21}
      http://127.0.0.1:12023: !measures.Measures
        at: 17271.4302
        member: 83f1c2535f08087e
        started: 1798730175.42
        uptime: 4.6717
        seconds: 1.3007
        active_peers: !set [69614bc248443b2d]
        proposals: 0.0
        calls: 12.0
        size: 40960.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 35643392.0
        own_memory: 24074504.0
        files: 24.0
        max_files: 20000.0
        received: 9.2257
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.217, 0.446]
        traffic:
        - !traffic.Traffic {seconds: 1.3007, methods: {Range: !traffic.Calls {codes: {OK: 1}, timed: 6, spent: 0.0033, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 11}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, received: 12.0, sent: 841.0, cpu: 0.06}
        - !traffic.Traffic {seconds: 4.6717, methods: {Range: !traffic.Calls {codes: {OK: 1}, timed: 6, spent: 0.0033, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 13}}}, held: *id003, received: 12.0, sent: 989.0, cpu: 0.2}
    facts: !facts.ClusterFacts {valid_since: 1798730178.7521}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:19927 on machine#01a41dba316e'], [endpoint, '127.0.0.1:12023 on machine#01a41dba316e'], [endpoint, '127.0.0.1:15669 on machine#01a41dba316e']]}
  facts: !facts.ClusterFacts {valid_since: 1798730178.7521}
  evidence:
    n3: !evidence.NodeEvidence
      unchecked: &id004 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
      http_api: [200, '{"header":{"cluster_id":"522707777853262973", "member_id":"5970810817001600400", "revision":"1", "raft_term":"3"}}']
    http://127.0.0.1:19927: !evidence.NodeEvidence
      unchecked: *id004
      log: []
      http_api: [200, '{"header":{"cluster_id":"522707777853262973", "member_id":"7593433744531536685", "revision":"1", "raft_term":"3"}}']
    http://127.0.0.1:12023: !evidence.NodeEvidence
      unchecked: *id004
      log: []
      http_api: [200, '{"header":{"cluster_id":"522707777853262973", "member_id":"9507593951688263806", "revision":"1", "raft_term":"3"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:15669', name: n3, health: true, took: 0.0642}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:19927', name: 'http://127.0.0.1:19927', health: true, took: 0.1276}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:12023', name: 'http://127.0.0.1:12023', health: true, took: 0.0961}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {}
