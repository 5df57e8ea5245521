about: a client lists the members without a login, every five seconds
expected:
  first: warning requests-refused confirmed
  members:
  - n1
  manual: give the client a user and its password. If it has one, upgrade the client so that it logs in before it asks

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:11818
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:11818
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 4063667964935749049, member_id: 2277421430869123238, revision: 1, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 2277421430869123238, raft_index: 10, raft_applied_index: 10, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0252, read_at: 18940.146, answered_at: 18940.146, mean_rtt: 0.006, rtt_step: 0.005, answering_since: 18932.8959}
      member: &id001 !cluster.Member {id: 2277421430869123238, name: n1, peer_urls: ['http://127.0.0.1:12365'], client_urls: ['http://127.0.0.1:11818']}
    members: [*id001]
    members_known: true
    alarms: []
    taken_at: 18940.1629
    wall_time: 1799154807.7948
    seq: 18
    history: [[18932.8959, 1]]
    measures:
      http://127.0.0.1:11818: !measures.Measures
        at: 18939.9957
        member: 1f9b06b99ed0e0a6
        started: 1799154770.89
        uptime: 36.2766
        seconds: 7.0858
        fsync: 0.001
        slow_fsyncs: [0, 1]
        proposals: 0.1411
        calls: 12.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 38211584.0
        own_memory: 19175688.0
        files: 18.0
        max_files: 20000.0
        received: 1.129
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.4609, 0.3685]
        traffic:
        - !traffic.Traffic {seconds: 7.0858, methods: {MemberList: !traffic.Calls {codes: {InvalidArgument: 2, OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}, Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 651.0, cpu: 0.12}
        - !traffic.Traffic
          seconds: 36.2766
          methods:
            MemberList: !traffic.Calls {codes: {InvalidArgument: 8, OK: 2}, ours: {OK: 2}}
            Status: !traffic.Calls {codes: {InvalidArgument: 1, OK: 8}, ours: {OK: 8, InvalidArgument: 1}}
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}
            AuthEnable: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.005, is_apply_time: true}
            Authenticate: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}
            Range: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}
            UserAdd: !traffic.Calls {codes: {OK: 2}}
            UserGrantRole: !traffic.Calls {codes: {OK: 1}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}
          received: 46.0
          sent: 962.0
          cpu: 0.42
        has_users: true
    facts: !facts.ClusterFacts {valid_since: 1799154799.7366}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:11818 on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts {valid_since: 1799154799.7366}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
      http_api: [400, '{"code":3, "message":"etcdserver: user name is empty"}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:11818', name: n1, health: true, took: 0.0086}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {}
