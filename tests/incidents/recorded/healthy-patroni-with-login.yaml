about: Patroni's etcd client renews a token that keeps expiring
expected: {}

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:11460
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:11460
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 18317508009857357480, member_id: 12905748912026787913, revision: 16, raft_term: 2, version: 3.6.17, db_size: 24576, leader: 12905748912026787913, raft_index: 43, raft_applied_index: 43, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0024, read_at: 19697.3158, answered_at: 19697.3158, mean_rtt: 0.0127, rtt_step: 0.02, answering_since: 19693.2755}
      member: &id001 !cluster.Member {id: 12905748912026787913, name: n1, peer_urls: ['http://127.0.0.1:11692'], client_urls: ['http://127.0.0.1:11460']}
    members: [*id001]
    members_known: true
    alarms: []
    taken_at: 19697.318
    wall_time: 1799155564.9498
    seq: 16
    history: [[19693.2755, 14]]
    measures:
      http://127.0.0.1:11460: !measures.Measures
        at: 19697.0179
        member: b31a6e4205bda049
        started: 1799155534.87
        uptime: 29.1208
        seconds: 3.7393
        fsync: 0.004
        slow_fsyncs: [0, 4]
        commit: 0.004
        slow_commits: [0, 1]
        proposals: 1.0697
        calls: 18.0
        size: 24576.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 38219776.0
        own_memory: 19224840.0
        files: 20.0
        max_files: 20000.0
        received: 47.3354
        watchers: 1.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.6589, 0.0896]
        traffic:
        - !traffic.Traffic
          seconds: 3.7393
          methods:
            Range: !traffic.Calls {codes: {InvalidArgument: 1, OK: 2}, timed: 2, spent: 0.0001, is_apply_time: true, ours: {OK: 2, InvalidArgument: 1}}
            Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}
            Authenticate: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0001, is_apply_time: true}
            LeaseKeepAlive: !traffic.Calls {codes: {OK: 3, Unauthenticated: 2}}
            MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 3}}
            Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0004, is_apply_time: true}
            Watch: !traffic.Calls {open: 1}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}
          received: 177.0
          sent: 1065.0
          events: 1.0
          cpu: 0.11
        - !traffic.Traffic
          seconds: 29.1208
          methods:
            Range: !traffic.Calls {codes: {InvalidArgument: 1, OK: 3}, timed: 5, spent: 0.0002, is_apply_time: true, ours: {OK: 2, InvalidArgument: 1}}
            Status: !traffic.Calls {codes: {InvalidArgument: 1, OK: 5}, ours: {OK: 5, InvalidArgument: 1}}
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}
            AuthEnable: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0019, is_apply_time: true}
            Authenticate: !traffic.Calls {codes: {OK: 15}, timed: 15, spent: 0.0008, is_apply_time: true, ours: {OK: 1}}
            LeaseGrant: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true}
            LeaseKeepAlive: !traffic.Calls {codes: {OK: 24, Unauthenticated: 12}}
            MemberList: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}
            Put: !traffic.Calls {codes: {OK: 13}, timed: 13, spent: 0.0048, is_apply_time: true}
            RoleAdd: !traffic.Calls {codes: {OK: 1}}
            RoleGrantPermission: !traffic.Calls {codes: {OK: 1}}
            Txn: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0014, is_apply_time: true}
            UserAdd: !traffic.Calls {codes: {OK: 2}}
            UserGrantRole: !traffic.Calls {codes: {OK: 2}}
            Watch: !traffic.Calls {open: 1}
          held: {!traffic.Held WATCHERS: 1, !traffic.Held STREAMS: 1, !traffic.Held LEASES: 1, !traffic.Held CONNECTIONS: 20}
          received: 1670.0
          sent: 4889.0
          events: 14.0
          cpu: 0.54
        has_users: true
        served_since: 19696.0176
    facts: !facts.ClusterFacts {valid_since: 1799155560.6854}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:11460 on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts {valid_since: 1799155560.6854}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
      http_api: [400, '{"code":3, "message":"etcdserver: user name is empty"}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:11460', name: n1, health: true, took: 0.0017}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {}
