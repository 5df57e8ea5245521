about: two followers cannot reach each other
expected:
  first: critical peers-disconnected likely
  members:
  - n1
  - n3
  manual: repair the route or the firewall from n1 to http://127.0.0.1:19105

incident: !incident.Incident
  state: !cluster.ClusterState
    name: 127.0.0.1:13608,127.0.0.1:16297,127.0.0.1:15014
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:13608
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 13023248265664726974, member_id: 1553512085000692704, revision: 1, raft_term: 2, version: 3.6.17, db_size: 32768, leader: 16956868960523983220, raft_index: 12, raft_applied_index: 12, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0018, read_at: 16939.1852, answered_at: 16939.1852, mean_rtt: 0.0145, rtt_step: 0.02, answering_since: 16938.4817}
      member: &id001 !cluster.Member {id: 1553512085000692704, name: n1, peer_urls: ['http://127.0.0.1:19644'], client_urls: ['http://127.0.0.1:13608']}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:16297
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 13023248265664726974, member_id: 16956868960523983220, revision: 1, raft_term: 2, version: 3.6.17, db_size: 32768, leader: 16956868960523983220, raft_index: 12, raft_applied_index: 12, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0024, read_at: 16939.1864, answered_at: 16939.1864, mean_rtt: 0.0038, rtt_step: 0.005, answering_since: 16938.479}
      member: &id002 !cluster.Member {id: 16956868960523983220, name: n2, peer_urls: ['http://127.0.0.1:15885'], client_urls: ['http://127.0.0.1:16297']}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:15014
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 13023248265664726974, member_id: 11350242857488535979, revision: 1, raft_term: 2, version: 3.6.17, db_size: 36864, leader: 16956868960523983220, raft_index: 12, raft_applied_index: 12, db_size_in_use: 36864, storage_version: 3.5.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0009, read_at: 16939.1849, answered_at: 16939.1849, mean_rtt: 0.006, rtt_step: 0.01, answering_since: 16938.49}
      member: &id003 !cluster.Member {id: 11350242857488535979, name: n3, peer_urls: ['http://127.0.0.1:19105'], client_urls: ['http://127.0.0.1:15014']}
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    taken_at: 16939.2126
    wall_time: 1798729848.0911
    seq: 14
    history: [[16938.4817, 1]]
    measures:
      http://127.0.0.1:16297: !measures.Measures
        at: 16939.0973
        member: eb52e67a6ee11974
        started: 1798729842.2
        uptime: 5.7395
        seconds: 0.613
        active_peers: !set [158f2f02acbe23e0, 9d8429be2304d1ab]
        proposals: 0.0
        calls: 3.0
        size: 32768.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 36364288.0
        own_memory: 24762632.0
        files: 36.0
        max_files: 20000.0
        received: 19.5765
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.0363, 0.6372]
        traffic:
        - !traffic.Traffic {seconds: 0.613, methods: {MemberList: !traffic.Calls {codes: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 1}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 1}, received: 12.0, sent: 324.0, cpu: 0.02}
        - !traffic.Traffic {seconds: 1.1775, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 8}}, UserList: !traffic.Calls {codes: {OK: 1}}}, held: &id004 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 20.0, sent: 1160.0, cpu: 0.05}
        - !traffic.Traffic {seconds: 5.7395, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 4}}, Range: !traffic.Calls {codes: {OK: 3}, timed: 5, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 12}}, UserList: !traffic.Calls {codes: {OK: 1}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 36}, received: 32.0, sent: 1932.0, cpu: 0.22}
        served_since: 16938.4843
      http://127.0.0.1:13608: !measures.Measures
        at: 16939.1077
        member: 158f2f02acbe23e0
        started: 1798729842.2
        uptime: 5.7332
        seconds: 0.6075
        active_peers: !set [eb52e67a6ee11974]
        proposals: 0.0
        calls: 2.0
        size: 32768.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 37089280.0
        own_memory: 25827592.0
        files: 27.0
        max_files: 20000.0
        received: 19.7519
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.053, 0.6213]
        traffic:
        - !traffic.Traffic {seconds: 0.6075, methods: &id005 {Range: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 1}}}, held: *id004, received: 12.0, sent: 102.0, cpu: 0.03}
        - !traffic.Traffic {seconds: 1.1882, methods: &id006 {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 8}}}, held: *id004, received: 20.0, sent: 900.0, cpu: 0.06}
        - !traffic.Traffic {seconds: 5.7332, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 3}, timed: 5, spent: 0.0003, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 12}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 27}, received: 32.0, sent: 1227.0, cpu: 0.22}
        served_since: 16938.5001
      http://127.0.0.1:15014: !measures.Measures
        at: 16939.1095
        member: 9d8429be2304d1ab
        started: 1798729842.2
        uptime: 5.7652
        seconds: 0.6025
        active_peers: !set [eb52e67a6ee11974]
        proposals: 0.0
        calls: 2.0
        size: 36864.0
        in_use: 36864.0
        quota: 2147483648.0
        memory: 37806080.0
        own_memory: 25819400.0
        files: 31.0
        max_files: 20000.0
        received: 19.9164
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.0228, 0.6144]
        traffic:
        - !traffic.Traffic {seconds: 0.6025, methods: *id005, held: *id004, received: 12.0, sent: 104.0, cpu: 0.03}
        - !traffic.Traffic {seconds: 1.1707, methods: *id006, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, received: 20.0, sent: 912.0, cpu: 0.05}
        - !traffic.Traffic {seconds: 5.7652, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 3}, timed: 6, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 12}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 31}, received: 32.0, sent: 1244.0, cpu: 0.21}
        served_since: 16938.507
    facts: !facts.ClusterFacts {valid_since: 1798729847.3191}
    location: !location.Location {addresses: [[endpoint, '127.0.0.1:13608 on machine#01a41dba316e'], [endpoint, '127.0.0.1:16297 on machine#01a41dba316e'], [endpoint, '127.0.0.1:15014 on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts {valid_since: 1798729847.3191}
  evidence:
    n1: !evidence.NodeEvidence
      unchecked: &id007 'probes need access to the nodes: connect with --this-host, --ssh or --context'
      http_api: [200, '{"header":{"cluster_id":"13023248265664726974", "member_id":"1553512085000692704", "revision":"1", "raft_term":"2"}}']
    n2: !evidence.NodeEvidence
      unchecked: *id007
      http_api: [200, '{"header":{"cluster_id":"13023248265664726974", "member_id":"16956868960523983220", "revision":"1", "raft_term":"2"}}']
    n3: !evidence.NodeEvidence
      unchecked: *id007
      http_api: [200, '{"header":{"cluster_id":"13023248265664726974", "member_id":"11350242857488535979", "revision":"1", "raft_term":"2"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:13608', name: n1, health: true, took: 0.0115}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:16297', name: n2, health: true, took: 0.0035}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:15014', name: n3, health: true, took: 0.007}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {}
