about: two of three members are down, without access to the nodes
expected:
  first: critical quorum-lost confirmed
  manual: start or repair n2 or n3, and nothing is lost; do not start a member that has lost its data; if n2, n3 are gone for good, stop all members, back up the data directory of the member with the highest raft index, and start it once with --force-new-cluster
  others:
  - member-down
  - member-down

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:19088,127.0.0.1:18062,127.0.0.1:16491
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:19088
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 15382407322148253354, member_id: 3326364540129400693, revision: 1, raft_term: 2, version: 3.6.17, db_size: 40960, leader: 0, raft_index: 8, raft_applied_index: 8, errors: ['etcdserver: no leader'], db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0095, read_at: 16768.8714, answered_at: 16768.8714, mean_rtt: 0.0114, rtt_step: 0.01, answering_since: 16767.3527}
      member: &id001 !cluster.Member {id: 3326364540129400693, name: n1, peer_urls: ['http://127.0.0.1:11497'], client_urls: ['http://127.0.0.1:19088']}
    - !cluster.EndpointRow {endpoint: 'http://127.0.0.1:18062', reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'connection refused: nothing listens on 127.0.0.1:18062', read_at: 16768.8637, has_failed: true, was_refused: true}, member: &id002 !cluster.Member {id: 4633173186894508272, name: n2, peer_urls: ['http://127.0.0.1:19676'], client_urls: ['http://127.0.0.1:18062']}}
    - !cluster.EndpointRow {endpoint: 'http://127.0.0.1:16491', reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'connection refused: nothing listens on 127.0.0.1:16491', read_at: 16768.8807, has_failed: true, was_refused: true}, member: &id003 !cluster.Member {id: 7854064573105989972, name: n3, peer_urls: ['http://127.0.0.1:12135'], client_urls: ['http://127.0.0.1:16491']}}
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    taken_at: 16768.9116
    wall_time: 1798729677.7901
    seq: 30
    history: [[16767.3527, 1]]
    measures:
      http://127.0.0.1:19088: !measures.Measures
        at: 16768.6667
        member: 2e299eece7de5775
        started: 1798729674.09
        uptime: 3.3061
        seconds: 1.304
        active_peers: !set []
        lost_messages: {6cff3e1ddaf66954: 9.9692, 404c567743b630f0: 9.9692}
        proposals: 0.0
        calls: 10.0
        size: 40960.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 35770368.0
        own_memory: 23689480.0
        files: 20.0
        max_files: 20000.0
        received: 6.1349
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.1492, 0.4547]
        traffic:
        - !traffic.Traffic {seconds: 1.304, methods: {Status: !traffic.Calls {codes: {OK: 10}}, Range: !traffic.Calls {open: 1, timed: 2, spent: 0.0001, is_apply_time: true}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 870.0, cpu: 0.05}
        - !traffic.Traffic {seconds: 3.3061, methods: {MemberList: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 11}}, Range: !traffic.Calls {open: 1, timed: 2, spent: 0.0001, is_apply_time: true}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 20}, received: 8.0, sent: 1161.0, cpu: 0.19}
    facts: !facts.ClusterFacts {valid_since: 1798729676.1559}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:19088 on machine#01a41dba316e'], [endpoint, '127.0.0.1:18062 on machine#01a41dba316e'], [endpoint, '127.0.0.1:16491 on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts {valid_since: 1798729676.1559}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: &id004 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      log: []
      http_api: [200, '{"header":{"cluster_id":"15382407322148253354", "member_id":"3326364540129400693", "revision":"1", "raft_term":"2"}}']
    n2: !evidence.NodeEvidence
      unchecked: *id004
      log: []
    n3: !evidence.NodeEvidence
      unchecked: *id004
      log: []
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:19088', name: n1, health: false, took: 5.0077, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:18062', name: n2, health: false, took: 1.9182, error: 'connection refused: nothing listens on 127.0.0.1:18062'}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:16491', name: n3, health: false, took: 1.9008, error: 'connection refused: nothing listens on 127.0.0.1:16491'}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {}
