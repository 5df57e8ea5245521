about: a follower cannot reach the leader
expected:
  first: critical cut-off-from-leader confirmed
  members:
  - '-'
  - n1
  - n2
  - n3
  manual: repair the network and the firewalls between the peer URLs
  others:
  - peers-disconnected
  - no-failure-tolerance

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:18028,127.0.0.1:15245,127.0.0.1:15743
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:18028
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 890603943493374438, member_id: 16419026661221861399, revision: 1, raft_term: 2, version: 3.6.17, db_size: 32768, leader: 10454538149975652883, raft_index: 11, raft_applied_index: 11, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0214, read_at: 16956.0378, answered_at: 16956.0378, mean_rtt: 0.0138, rtt_step: 0.02, answering_since: 16952.2661}
      member: &id001 !cluster.Member {id: 16419026661221861399, name: n1, peer_urls: ['http://127.0.0.1:15917'], client_urls: ['http://127.0.0.1:18028']}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:15245
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 890603943493374438, member_id: 12794681173840032126, revision: 1, raft_term: 2, version: 3.6.17, db_size: 40960, leader: 0, raft_index: 8, raft_applied_index: 8, errors: ['etcdserver: no leader'], db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0093, read_at: 16956.0457, answered_at: 16956.0457, mean_rtt: 0.0104, rtt_step: 0.02, answering_since: 16952.3051}
      member: &id002 !cluster.Member {id: 12794681173840032126, name: n2, peer_urls: ['http://127.0.0.1:15892'], client_urls: ['http://127.0.0.1:15245']}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:15743
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 890603943493374438, member_id: 10454538149975652883, revision: 1, raft_term: 2, version: 3.6.17, db_size: 40960, leader: 10454538149975652883, raft_index: 11, raft_applied_index: 11, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0217, read_at: 16956.0443, answered_at: 16956.0443, mean_rtt: 0.0122, rtt_step: 0.02, answering_since: 16952.2729}
      member: &id003 !cluster.Member {id: 10454538149975652883, name: n3, peer_urls: ['http://127.0.0.1:16401'], client_urls: ['http://127.0.0.1:15743']}
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    taken_at: 16956.0665
    wall_time: 1798729864.945
    seq: 112
    history: [[16952.2661, 1]]
    measures:
      http://127.0.0.1:18028: !measures.Measures
        at: 16955.7294
        member: e3dc19c1b3cc0817
        started: 1798729849.74
        uptime: 14.7176
        seconds: 3.4428
        active_peers: !set [9115fb0e90117a13, b18fd6bd0d1cf17e]
        proposals: 0.0
        calls: 46.0
        size: 32768.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 49143808.0
        own_memory: 37894408.0
        files: 31.0
        max_files: 20000.0
        received: 3.4856
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.1504, 0.2759]
        traffic:
        - !traffic.Traffic {seconds: 3.4428, methods: &id004 {Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 45}}}, held: &id005 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 12.0, sent: 3402.0, cpu: 0.15}
        - !traffic.Traffic {seconds: 10.0924, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 3}, timed: 3, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 128}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 3}, received: 32.0, sent: 10073.0, cpu: 0.44}
        - !traffic.Traffic {seconds: 14.7176, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 4}, timed: 6, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 177}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 31}, received: 44.0, sent: 13850.0, cpu: 0.66}
        served_since: 16955.2524
      http://127.0.0.1:15245: !measures.Measures
        at: 16955.7831
        member: b18fd6bd0d1cf17e
        started: 1798729849.74
        uptime: 14.7296
        seconds: 3.437
        active_peers: !set [e3dc19c1b3cc0817]
        lost_messages: {9115fb0e90117a13: 1.4548}
        proposals: 0.0
        calls: 46.0
        size: 40960.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 47960064.0
        own_memory: 36317464.0
        files: 25.0
        max_files: 20000.0
        received: 3.4914
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.1921, 0.2497]
        traffic:
        - !traffic.Traffic {seconds: 3.437, methods: *id004, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, received: 12.0, sent: 3942.0, cpu: 0.17}
        - !traffic.Traffic {seconds: 9.7378, methods: {Range: !traffic.Calls {codes: {Canceled: 1, OK: 2}, timed: 2, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 128}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -5}, received: 32.0, sent: 11410.0, cpu: 0.52}
        - !traffic.Traffic {seconds: 14.7296, methods: {Range: !traffic.Calls {codes: {Canceled: 1, OK: 3}, timed: 6, spent: 0.0003, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 179}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 25}, received: 44.0, sent: 15826.0, cpu: 0.78}
      http://127.0.0.1:15743: !measures.Measures
        at: 16955.9423
        member: 9115fb0e90117a13
        started: 1798729849.75
        uptime: 14.8054
        seconds: 3.5987
        active_peers: !set [e3dc19c1b3cc0817]
        lost_messages: {b18fd6bd0d1cf17e: 20.2853}
        proposals: 0.0
        calls: 45.0
        size: 40960.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 48291840.0
        own_memory: 36428040.0
        files: 26.0
        max_files: 20000.0
        received: 3.3346
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.2654, 0.0617]
        traffic:
        - !traffic.Traffic {seconds: 3.5987, methods: {Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 44}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -4}, received: 12.0, sent: 3327.0, cpu: 0.22}
        - !traffic.Traffic {seconds: 10.2688, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 3}}, Range: !traffic.Calls {codes: {OK: 3}, timed: 3, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 128}}, UserList: !traffic.Calls {codes: {OK: 1}}}, held: *id005, received: 32.0, sent: 10395.0, cpu: 0.66}
        - !traffic.Traffic {seconds: 14.8054, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 5}}, Range: !traffic.Calls {codes: {OK: 4}, timed: 7, spent: 0.0011, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 175}}, UserList: !traffic.Calls {codes: {OK: 1}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 26}, received: 44.0, sent: 14387.0, cpu: 0.96}
        served_since: 16955.4764
    facts: !facts.ClusterFacts {valid_since: 1798729861.1008}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:18028 on machine#01a41dba316e'], [endpoint, '127.0.0.1:15245 on machine#01a41dba316e'], [endpoint, '127.0.0.1:15743 on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts {valid_since: 1798729861.1008}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: &id006 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
      http_api: [200, '{"header":{"cluster_id":"890603943493374438", "member_id":"16419026661221861399", "revision":"1", "raft_term":"2"}}']
    n2: !evidence.NodeEvidence
      unchecked: *id006
      log: []
      http_api: [200, '{"header":{"cluster_id":"890603943493374438", "member_id":"12794681173840032126", "revision":"1", "raft_term":"2"}}']
    n3: !evidence.NodeEvidence
      unchecked: *id006
      log: []
      http_api: [200, '{"header":{"cluster_id":"890603943493374438", "member_id":"10454538149975652883", "revision":"1", "raft_term":"2"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:18028', name: n1, health: true, took: 0.0677}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:15245', name: n2, health: false, took: 5.0121, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:15743', name: n3, health: true, took: 0.019}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {}
