about: a user without roles writes a key every five seconds
expected:
  first: warning requests-refused likely
  members:
  - n1
  manual: add the user if it is missing, and grant it a role with the permission for the keys, or correct the application's prefix

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:12229
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:12229
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 17473384264442297986, member_id: 10694722929041920844, revision: 1, raft_term: 2, version: 3.7.4, db_size: 20480, leader: 10694722929041920844, raft_index: 16, raft_applied_index: 16, db_size_in_use: 16384, storage_version: 3.7.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.021, read_at: 18934.4421, answered_at: 18934.4421, mean_rtt: 0.0155, rtt_step: 0.02, answering_since: 18932.1407}
      member: &id001 !cluster.Member {id: 10694722929041920844, name: n1, peer_urls: ['http://127.0.0.1:12093'], client_urls: ['http://127.0.0.1:12229']}
    members: [*id001]
    members_known: true
    alarms: []
    taken_at: 18934.4777
    wall_time: 1799154802.1095
    seq: 16
    history: [[18932.1407, 1]]
    measures:
      http://127.0.0.1:12229: !measures.Measures
        at: 18934.4444
        member: 946b49d744c4d34c
        started: 1799154770.89
        uptime: 31.0898
        seconds: 2.2037
        fsync: 0.008
        slow_fsyncs: [0, 1]
        proposals: 0.4538
        calls: 6.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 32993280.0
        own_memory: 16091416.0
        files: 18.0
        max_files: 20000.0
        received: 3.6302
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.0965, 0.1275]
        traffic:
        - !traffic.Traffic {seconds: 2.2037, methods: {Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}, Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0058, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0004, ours: {OK: 1}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 372.0, cpu: 0.05}
        - !traffic.Traffic
          seconds: 31.0898
          methods:
            Status: !traffic.Calls {codes: {InvalidArgument: 1, OK: 4}, ours: {OK: 4, InvalidArgument: 1}}
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0058, ours: {OK: 1}}
            AuthEnable: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0061}
            Authenticate: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0114, ours: {OK: 1}}
            MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}
            Range: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0004, ours: {OK: 1}}
            UserAdd: !traffic.Calls {codes: {OK: 2}}
            UserGrantRole: !traffic.Calls {codes: {OK: 1}}
            Put: !traffic.Calls {codes: {PermissionDenied: 6}, timed: 6, spent: 0.013}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}
          received: 72.0
          sent: 747.0
          cpu: 0.36
        has_users: true
        served_since: 18933.4336
    facts: !facts.ClusterFacts {valid_since: 1799154799.0202}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:12229 on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts {valid_since: 1799154799.0202}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
      http_api: [400, '{"code":3,"message":"etcdserver: user name is empty"}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:12229', name: n1, health: true, took: 0.0298}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {}
