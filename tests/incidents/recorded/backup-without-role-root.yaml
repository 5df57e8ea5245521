about: a user without the role root asks etcd 3.5 for a snapshot every five seconds
expected:
  first: warning requests-failing likely
  members:
  - n1
  manual: on "user name is empty", give the client a user and its password; on "permission denied", stop these requests, or give a trusted client the role root; on "invalid auth token", restart the client so that it logs in again, and make it renew its token; on "context deadline exceeded", raise the timeout of the client, or reduce the load on the member; on any other error, read the error in the log of the member

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:11242
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:11242
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 10090450023424147239, member_id: 7845953047584315924, revision: 1, raft_term: 2, version: 3.5.36, db_size: 20480, leader: 7845953047584315924, raft_index: 11, raft_applied_index: 11, db_size_in_use: 16384}, reason: '', rtt: 0.0044, read_at: 19698.8286, answered_at: 19698.8286, mean_rtt: 0.0025, rtt_step: 0.005, answering_since: 19692.7495}
      member: &id001 !cluster.Member {id: 7845953047584315924, name: n1, peer_urls: ['http://127.0.0.1:11328'], client_urls: ['http://127.0.0.1:11242']}
    members: [*id001]
    members_known: true
    alarms: []
    taken_at: 19698.8362
    wall_time: 1799155566.468
    seq: 18
    history: [[19692.7495, 1]]
    measures:
      http://127.0.0.1:11242: !measures.Measures
        at: 19698.5902
        member: 6ce26cba25a81a14
        started: 1799155534.89
        uptime: 31.103
        seconds: 5.8263
        fsync: 0.008
        slow_fsyncs: [0, 1]
        proposals: 0.1716
        calls: 12.0
        failed_calls: 2.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 35147776.0
        own_memory: 17045768.0
        files: 20.0
        max_files: 20000.0
        received: 3.4327
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.2291, 0.6042]
        traffic:
        - !traffic.Traffic
          seconds: 5.8263
          methods: {Range: !traffic.Calls {codes: {InvalidArgument: 1, OK: 1}, ours: {OK: 1, InvalidArgument: 1}}, Status: !traffic.Calls {codes: {OK: 6}, ours: {OK: 6}}, Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Snapshot: !traffic.Calls {codes: {Unknown: 2}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}
          received: 20.0
          sent: 497.0
          cpu: 0.12
        - !traffic.Traffic
          seconds: 31.103
          methods:
            Range: !traffic.Calls {codes: {InvalidArgument: 1, OK: 1}, ours: {OK: 1, InvalidArgument: 1}}
            Status: !traffic.Calls {codes: {InvalidArgument: 1, OK: 7}, ours: {OK: 7, InvalidArgument: 1}}
            Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}
            AuthEnable: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0007, is_apply_time: true}
            Authenticate: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0036, is_apply_time: true, ours: {OK: 1}}
            MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}
            UserAdd: !traffic.Calls {codes: {OK: 2}}
            UserGrantRole: !traffic.Calls {codes: {OK: 1}}
            Snapshot: !traffic.Calls {codes: {Unknown: 7}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 20}
          received: 66.0
          sent: 847.0
          cpu: 0.39
        has_users: true
    facts: !facts.ClusterFacts {valid_since: 1799155560.1651}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:11242 on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts {valid_since: 1799155560.1651}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      http_api: [400, '{"error":"etcdserver: user name is empty","code":3,"message":"etcdserver: user name is empty"}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:11242', name: n1, health: true, took: 0.0019}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {}
