about: a client removes a member that does not exist, every five seconds
expected:
  first: warning requests-refused confirmed
  members:
  - n1
  manual: make the client read the current member list

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:12364
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:12364
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 17291161228157088692, member_id: 5956349571386950319, revision: 1, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 5956349571386950319, raft_index: 21, raft_applied_index: 21, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0155, read_at: 18988.2163, answered_at: 18988.2163, mean_rtt: 0.0291, rtt_step: 0.05, answering_since: 18980.2115}
      member: &id001 !cluster.Member {id: 5956349571386950319, name: n1, peer_urls: ['http://127.0.0.1:11876'], client_urls: ['http://127.0.0.1:12364']}
    members: [*id001]
    members_known: true
    alarms: []
    taken_at: 18988.3126
    wall_time: 1799154855.9445
    seq: 23
    history: [[18980.2115, 1]]
    measures:
      http://127.0.0.1:12364: !measures.Measures
        at: 18988.1533
        member: 52a934608891c2af
        started: 1799154807.42
        uptime: 48.2395
        seconds: 7.8834
        fsync: 0.008
        slow_fsyncs: [0, 3]
        proposals: 0.3805
        calls: 14.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 38875136.0
        own_memory: 20347144.0
        files: 18.0
        max_files: 20000.0
        received: 1.5222
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.1255, 0.2149]
        traffic:
        - !traffic.Traffic
          seconds: 7.8834
          methods: {Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 9}}, MemberRemove: !traffic.Calls {codes: {NotFound: 2}}, Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 3}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}
          received: 12.0
          sent: 824.0
          cpu: 0.21
        - !traffic.Traffic
          seconds: 48.2395
          methods:
            Status: !traffic.Calls {codes: {InvalidArgument: 1, OK: 9}, ours: {OK: 10, InvalidArgument: 1}}
            MemberRemove: !traffic.Calls {codes: {NotFound: 10}}
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}
            AuthEnable: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.021, is_apply_time: true}
            Authenticate: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0002, is_apply_time: true, ours: {OK: 1}}
            MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 4}}
            Range: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}
            UserAdd: !traffic.Calls {codes: {OK: 2}}
            UserGrantRole: !traffic.Calls {codes: {OK: 1}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}
          received: 75.0
          sent: 1190.0
          cpu: 0.65
        has_users: true
        served_since: 18987.0981
    facts: !facts.ClusterFacts {valid_since: 1799154846.5917}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:12364 on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts {valid_since: 1799154846.5917}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
      http_api: [400, '{"code":3, "message":"etcdserver: user name is empty"}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:12364', name: n1, health: true, took: 0.0258}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {}
