about: a client logs in with a wrong password every five seconds
expected:
  first: warning requests-refused confirmed
  members:
  - n1
  manual: correct the user or the password of the client

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:12062
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:12062
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 15482847929288297827, member_id: 222656189974825931, revision: 1, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 222656189974825931, raft_index: 10, raft_applied_index: 10, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0161, read_at: 18974.4678, answered_at: 18974.4678, mean_rtt: 0.0451, rtt_step: 0.1, answering_since: 18963.7213}
      member: &id001 !cluster.Member {id: 222656189974825931, name: n1, peer_urls: ['http://127.0.0.1:12034'], client_urls: ['http://127.0.0.1:12062']}
    members: [*id001]
    members_known: true
    alarms: []
    taken_at: 18974.6782
    wall_time: 1799154842.31
    seq: 24
    history: [[18963.7213, 1], [18974.4678, 1]]
    measures:
      http://127.0.0.1:12062: !measures.Measures
        at: 18974.4959
        member: 31708a0067dcbcb
        started: 1799154802.07
        uptime: 39.8646
        seconds: 10.7538
        fsync: 0.002
        slow_fsyncs: [0, 1]
        proposals: 0.093
        calls: 17.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 38678528.0
        own_memory: 19200264.0
        files: 18.0
        max_files: 20000.0
        received: 2.2318
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.1932, 0.1296]
        traffic:
        - !traffic.Traffic
          seconds: 10.7538
          methods: {Authenticate: !traffic.Calls {codes: {InvalidArgument: 2}, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 11}, ours: {OK: 11}}, Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}
          received: 24.0
          sent: 1046.0
          cpu: 0.3
        - !traffic.Traffic
          seconds: 39.8646
          methods:
            Authenticate: !traffic.Calls {codes: {InvalidArgument: 8, OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}
            Status: !traffic.Calls {codes: {InvalidArgument: 1, OK: 12}, ours: {OK: 12, InvalidArgument: 1}}
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}
            AuthEnable: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0166, is_apply_time: true}
            MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}
            Range: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}
            UserAdd: !traffic.Calls {codes: {OK: 2}}
            UserGrantRole: !traffic.Calls {codes: {OK: 1}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}
          received: 110.0
          sent: 1364.0
          cpu: 0.61
        has_users: true
        served_since: 18973.7353
    facts: !facts.ClusterFacts {valid_since: 1799154830.4779}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:12062 on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts {valid_since: 1799154830.4779}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
      http_api: [400, '{"code":3, "message":"etcdserver: user name is empty"}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:12062', name: n1, health: true, took: 0.0614}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {}
