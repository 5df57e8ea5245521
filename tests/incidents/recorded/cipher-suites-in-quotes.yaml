about: the list of cipher suites is in quotes
expected:
  first: critical setting-blocks-start confirmed
  members:
  - n3
  manual: on n3, correct cipher-suites in /srv/lab/cluster.json; then run `etcdtui start n3`
  others:
  - setting-blocks-restart

incident: !incident.Incident
  state: !cluster.ClusterState
    name: lab
    rows:
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:10412
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 11013280575616029908, member_id: 17889137859681299504, revision: 5, raft_term: 2, version: 3.6.17, db_size: 28672, leader: 17889137859681299504, raft_index: 17, raft_applied_index: 17, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0388, read_at: 18341.5886, answered_at: 18341.5886, mean_rtt: 0.0311, rtt_step: 0.05, answering_since: 18340.929}
      member: &id001 !cluster.Member {id: 17889137859681299504, name: n1, peer_urls: ['https://127.0.0.1:10401'], client_urls: ['http://127.0.0.1:10412']}
      node: &id004 !cluster.Node {name: n1, run_state: !cluster.RunState RUNNING, detail: pid 10854, pid: 10854, member_name: n1, peer_urls: ['https://127.0.0.1:10401'], client_urls: ['http://127.0.0.1:10412'], data_dir: /srv/lab/n1, etcd_version: 3.6.17, disks: [[24047247360, 25276125184]]}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:10061
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 11013280575616029908, member_id: 15432908627297311151, revision: 5, raft_term: 2, version: 3.6.17, db_size: 32768, leader: 17889137859681299504, raft_index: 17, raft_applied_index: 17, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0274, read_at: 18341.5744, answered_at: 18341.5744, mean_rtt: 0.0337, rtt_step: 0.05, answering_since: 18340.9043}
      member: &id002 !cluster.Member {id: 15432908627297311151, name: n2, peer_urls: ['https://127.0.0.1:10322'], client_urls: ['http://127.0.0.1:10061']}
      node: &id005 !cluster.Node {name: n2, run_state: !cluster.RunState RUNNING, detail: pid 10857, pid: 10857, member_name: n2, peer_urls: ['https://127.0.0.1:10322'], client_urls: ['http://127.0.0.1:10061'], data_dir: /srv/lab/n2, etcd_version: 3.6.17, disks: [[24047247360, 25276125184]]}
    - !cluster.EndpointRow
      endpoint: http://127.0.0.1:10497
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'connection refused: nothing listens on 127.0.0.1:10497', read_at: 18341.554, has_failed: true, was_refused: true}
      member: &id003 !cluster.Member {id: 7682544688903844779, name: n3, peer_urls: ['https://127.0.0.1:10459'], client_urls: ['http://127.0.0.1:10497']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState FAILED
        detail: 'exited with 1: discovery failed: unexpected TLS cipher suite "\"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256\""'
        member_name: n3
        peer_urls: ['https://127.0.0.1:10459']
        client_urls: ['http://127.0.0.1:10497']
        data_dir: /srv/lab/n3
        etcd_version: 3.6.17
        disks: [[24047247360, 25276125184]]
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 18341.719
    wall_time: 1798731250.5976
    seq: 12
    history: [[18340.9043, 5]]
    place: local:token
    measures:
      http://127.0.0.1:10061: !measures.Measures
        at: 18341.5747
        member: d62cb4a1251e19af
        started: 1798731243.14
        uptime: 6.7774
        seconds: 0.663
        round_trips: {6a9de1b0d12d73ab: 0.0, f842fc1a484bac30: 0.0019}
        active_peers: !set [f842fc1a484bac30]
        proposals: 0.0
        calls: 2.0
        size: 32768.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 37806080.0
        own_memory: 25565448.0
        files: 28.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.5359, 0.2097]
        traffic:
        - !traffic.Traffic {seconds: 0.663, methods: {Status: !traffic.Calls {codes: {OK: 2}}}, held: &id007 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, sent: 152.0, cpu: 0.03}
        - !traffic.Traffic {seconds: 6.7774, methods: {MemberList: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 16}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 28}, sent: 1861.0, cpu: 0.25, deleted: 2.0}
      http://127.0.0.1:10412: !measures.Measures
        at: 18341.5889
        member: f842fc1a484bac30
        started: 1798731243.1
        uptime: 6.8045
        seconds: 0.6372
        active_peers: !set [d62cb4a1251e19af]
        lost_messages: {6a9de1b0d12d73ab: 9.4164}
        proposals: 0.0
        calls: 2.0
        size: 28672.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 39038976.0
        own_memory: 25860360.0
        files: 26.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 0.0
        compact_revision: -1.0
        clock: [-0.563, 0.1697]
        traffic:
        - !traffic.Traffic {seconds: 0.6372, methods: {MemberList: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 1}}}, held: *id007, sent: 299.0, cpu: 0.01}
        - !traffic.Traffic
          seconds: 6.8045
          methods: {LeaseGrant: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0001, is_apply_time: true}, LeaseRevoke: !traffic.Calls {codes: {OK: 2}, timed: 2, spent: 0.0003, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 10}}, Range: !traffic.Calls {codes: {OK: 5}, timed: 5, spent: 0.0001, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 16}}, Txn: !traffic.Calls {codes: {OK: 5}, timed: 5, spent: 0.0003, is_apply_time: true}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 26}
          received: 812.0
          sent: 3917.0
          cpu: 0.26
          deleted: 2.0
    facts: !facts.ClusterFacts
      settings:
        n1: !facts.MemberSettings {values: &id008 {election-timeout: &id012 !setting.Setting {name: election-timeout, value: '500', where: /srv/lab/cluster.json, is_flag: true}}, problems: &id009 [!facts.SettingProblem {text: 'cipher-suites="TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256" (/srv/lab/cluster.json) must be cipher names, without quotes or spaces', settings: [&id013 !setting.Setting {name: cipher-suites, value: '"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"', where: /srv/lab/cluster.json, is_flag: true}]}], is_verified: true}
        n2: !facts.MemberSettings {values: *id008, problems: *id009, is_verified: true}
        n3: !facts.MemberSettings {values: *id008, problems: *id009, is_verified: true}
      certificate_count: 2
      valid_since: 1798731249.6908
    location: !location.Location {sites: [[directory, machine#01a41dba316e /srv/lab]], addresses: [[local, token]]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=etcd, issuer: CN=test-ca, names: [127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796139243.0, not_after: 1833291243.0, is_ca: false, fingerprint: &id010 66f52a20f0834ac2f6cd725e3b11e5bee143e665abe8c70b31e8e778ca89d364}, file: peer.pem, url: 'https://127.0.0.1:10401'}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=test-ca, issuer: CN=test-ca, names: [], usages: [], not_before: 1796139243.0, not_after: 2114091243.0, is_ca: true, fingerprint: &id011 47efd37a4c79dd6795707be30c0f8e60589ed6130afdaf7ae74f3d53de6df061}, file: ca.pem}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=etcd, issuer: CN=test-ca, names: [127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796139243.0, not_after: 1833291243.0, is_ca: false, fingerprint: *id010}, file: peer.pem, url: 'https://127.0.0.1:10322'}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=test-ca, issuer: CN=test-ca, names: [], usages: [], not_before: 1796139243.0, not_after: 2114091243.0, is_ca: true, fingerprint: *id011}, file: ca.pem}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=etcd, issuer: CN=test-ca, names: [127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796139243.0, not_after: 1833291243.0, is_ca: false, fingerprint: *id010}, file: peer.pem}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=test-ca, issuer: CN=test-ca, names: [], usages: [], not_before: 1796139243.0, not_after: 2114091243.0, is_ca: true, fingerprint: *id011}, file: ca.pem}
    settings:
      n1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n1, where: /srv/lab/cluster.json, is_flag: true}
          data-dir: !setting.Setting {name: data-dir, value: /srv/lab/n1, where: /srv/lab/cluster.json, is_flag: true}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://127.0.0.1:10412', where: /srv/lab/cluster.json, is_flag: true}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://127.0.0.1:10412', where: /srv/lab/cluster.json, is_flag: true}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://127.0.0.1:10401', where: /srv/lab/cluster.json, is_flag: true}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://127.0.0.1:10401', where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id014 'n1=https://127.0.0.1:10401,n2=https://127.0.0.1:10322,n3=https://127.0.0.1:10459', where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: token, where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/lab/cluster.json, is_flag: true}
          election-timeout: *id012
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: peer.pem, where: /srv/lab/cluster.json, is_flag: true}
          peer-key-file: !setting.Setting {name: peer-key-file, value: peer-key.pem, where: /srv/lab/cluster.json, is_flag: true}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: ca.pem, where: /srv/lab/cluster.json, is_flag: true}
          cipher-suites: *id013
        problems: *id009
        is_verified: true
      n2: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n2, where: /srv/lab/cluster.json, is_flag: true}
          data-dir: !setting.Setting {name: data-dir, value: /srv/lab/n2, where: /srv/lab/cluster.json, is_flag: true}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://127.0.0.1:10061', where: /srv/lab/cluster.json, is_flag: true}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://127.0.0.1:10061', where: /srv/lab/cluster.json, is_flag: true}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://127.0.0.1:10322', where: /srv/lab/cluster.json, is_flag: true}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://127.0.0.1:10322', where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id014, where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: token, where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/lab/cluster.json, is_flag: true}
          election-timeout: !setting.Setting {name: election-timeout, value: '500', where: /srv/lab/cluster.json, is_flag: true}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: peer.pem, where: /srv/lab/cluster.json, is_flag: true}
          peer-key-file: !setting.Setting {name: peer-key-file, value: peer-key.pem, where: /srv/lab/cluster.json, is_flag: true}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: ca.pem, where: /srv/lab/cluster.json, is_flag: true}
          cipher-suites: !setting.Setting {name: cipher-suites, value: '"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"', where: /srv/lab/cluster.json, is_flag: true}
        problems: *id009
        is_verified: true
      n3: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n3, where: /srv/lab/cluster.json, is_flag: true}
          data-dir: !setting.Setting {name: data-dir, value: /srv/lab/n3, where: /srv/lab/cluster.json, is_flag: true}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://127.0.0.1:10497', where: /srv/lab/cluster.json, is_flag: true}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://127.0.0.1:10497', where: /srv/lab/cluster.json, is_flag: true}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://127.0.0.1:10459', where: /srv/lab/cluster.json, is_flag: true}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://127.0.0.1:10459', where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id014, where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: token, where: /srv/lab/cluster.json, is_flag: true}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/lab/cluster.json, is_flag: true}
          election-timeout: !setting.Setting {name: election-timeout, value: '500', where: /srv/lab/cluster.json, is_flag: true}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: peer.pem, where: /srv/lab/cluster.json, is_flag: true}
          peer-key-file: !setting.Setting {name: peer-key-file, value: peer-key.pem, where: /srv/lab/cluster.json, is_flag: true}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: ca.pem, where: /srv/lab/cluster.json, is_flag: true}
          cipher-suites: !setting.Setting {name: cipher-suites, value: '"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"', where: /srv/lab/cluster.json, is_flag: true}
        problems: *id009
        is_verified: true
    certificate_count: 2
    valid_since: 1798731249.6908
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id016
        https://127.0.0.1:10401: &id015 !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [127.0.0.1], cluster_id: 98d70855294d94d4, members: [!cluster.Member {id: 7682544688903844779, name: n3, peer_urls: ['https://127.0.0.1:10459'], client_urls: ['http://127.0.0.1:10497']}, !cluster.Member {id: 15432908627297311151, name: n2, peer_urls: ['https://127.0.0.1:10322'], client_urls: ['http://127.0.0.1:10061']}, !cluster.Member {id: 17889137859681299504, name: n1, peer_urls: ['https://127.0.0.1:10401'], client_urls: ['http://127.0.0.1:10412']}]}
        https://127.0.0.1:10322: *id015
      loopbacks: [127.0.0.1, '::1']
      sockets: &id017 [!evidence.Address {scheme: '', host: 127.0.0.1, port: 10061}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 10322}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 10412}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 10401}]
      account: root
      files:
        peer.pem: &id018 !evidence.FileStatus {is_directory: false, size: 522, mode: 420, owner: root, group: root, changed: 1798731243.7895}
        ca.pem: &id019 !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798731243.7897}
        peer-key.pem: &id020 !evidence.FileStatus {is_directory: false, size: 241, mode: 420, owner: root, group: root, changed: 1798731243.7896}
        /srv/lab/n1: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798731244.2018}
        /srv/lab/n1/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798731244.4357}
        /srv/lab/n1/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798731244.2037}
        /srv/lab/n1/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1798731249.6015}
        /srv/lab/n1/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798731244.4477}
        /srv/lab/n1/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1798731251.9677}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id021 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 26}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96357}, &id024 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id022 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 42422272
        file_systems: {/srv/lab/n1: !surroundings.FileSystem {point: /dev/shm, options: !set [relatime, rw, size=24683716k], free: 24044896256, size: 25276125184, free_inodes: 3082021, inodes: 3085464}}
        mtu: {lo: 65536}
      started: 1798731243.1
      booted: 1798712908
      clock: [-2.1183, 0.9548]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: peer.pem, peer-key-file: peer-key.pem, peer-trusted-ca-file: ca.pem, etcd-version: 3.6.17, name: n1, data-dir: /srv/lab/n1, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 500ms, initial-advertise-peer-urls: 'https://127.0.0.1:10401', listen-peer-urls: 'https://127.0.0.1:10401', advertise-client-urls: 'http://127.0.0.1:10412', listen-client-urls: 'http://127.0.0.1:10412', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798731245.3959
        had_data: false
        member_id: f842fc1a484bac30
        cluster_id: 98d70855294d94d4
        began_at: 1798731244.187
        version: 3.6.17
        logged:
          peer-cert-file: peer.pem
          peer-key-file: peer-key.pem
          peer-trusted-ca-file: ca.pem
          peer-client-cert-auth: 'false'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n1
          data-dir: /srv/lab/n1
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 500ms
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://127.0.0.1:10401
          listen-peer-urls: https://127.0.0.1:10401
          advertise-client-urls: http://127.0.0.1:10412
          listen-client-urls: http://127.0.0.1:10412
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id014
          initial-cluster-state: new
          initial-cluster-token: token
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          feature-gates: ''
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-interval: 1m0s
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          discovery-token: ''
          discovery-endpoints: ''
          discovery-dial-timeout: 2s
          discovery-request-timeout: 5s
          discovery-keepalive-time: 2s
          discovery-keepalive-timeout: 6s
          discovery-insecure-transport: 'true'
          discovery-insecure-skip-tls-verify: 'false'
          discovery-cert: ''
          discovery-key: ''
          discovery-cacert: ''
          discovery-user: ''
          downgrade-check-interval: 5s
          max-learners: '1'
          v2-deprecation: write-only
        given: {name: n1, data-dir: /srv/lab/n1, listen-client-urls: 'http://127.0.0.1:10412', advertise-client-urls: 'http://127.0.0.1:10412', listen-peer-urls: 'https://127.0.0.1:10401', initial-advertise-peer-urls: 'https://127.0.0.1:10401', initial-cluster: *id014, initial-cluster-token: token, initial-cluster-state: new, election-timeout: '500', peer-cert-file: peer.pem, peer-key-file: peer-key.pem, peer-trusted-ca-file: ca.pem}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: tail -n 100 /srv/lab/n1.log
      http_api: [200, '{"header":{"cluster_id":"11013280575616029908", "member_id":"17889137859681299504", "revision":"5", "raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream MsgApp v2 remote-peer-id=6a9de1b0d12d73ab), error: '', example: &id028 '{"level":"warn","ts":"2026-12-31T15:34:11.158891Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"f842fc1a484bac30","remote-peer-id":"6a9de1b0d12d73ab"}', times: 9, first: 1798731247.4377, last: 1798731251.1589}
      - !evidence.LogGroup {key: &id023 'other: rejected connection on peer endpoint: client didn''t provide a certificate', topic: !evidence.LogTopic OTHER, text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:50322)', error: 'tls: client didn''t provide a certificate', example: &id027 '{"level":"warn","ts":"2026-12-31T15:34:10.992527Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:50322","server-name":"","error":"tls: client didn''t provide a certificate"}', times: 1, first: 1798731250.9925, last: 1798731250.9925}
    n2: !evidence.NodeEvidence
      probes: *id016
      loopbacks: [127.0.0.1, '::1']
      sockets: *id017
      account: root
      files:
        peer.pem: *id018
        ca.pem: *id019
        peer-key.pem: *id020
        /srv/lab/n2: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798731244.2302}
        /srv/lab/n2/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798731244.8317}
        /srv/lab/n2/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798731244.2311}
        /srv/lab/n2/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1798731249.6051}
        /srv/lab/n2/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798731244.872}
        /srv/lab/n2/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1798731251.9717}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id021
        unlimited: *id022
        resident: 40853504
        file_systems: {/srv/lab/n2: !surroundings.FileSystem {point: /dev/shm, options: !set [relatime, rw, size=24683716k], free: 24045076480, size: 25276125184, free_inodes: 3082021, inodes: 3085464}}
        mtu: {lo: 65536}
      started: 1798731243.14
      booted: 1798712908
      clock: [-1.7903, 0.7687]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: peer.pem, peer-key-file: peer-key.pem, peer-trusted-ca-file: ca.pem, etcd-version: 3.6.17, name: n2, data-dir: /srv/lab/n2, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 500ms, initial-advertise-peer-urls: 'https://127.0.0.1:10322', listen-peer-urls: 'https://127.0.0.1:10322', advertise-client-urls: 'http://127.0.0.1:10061', listen-client-urls: 'http://127.0.0.1:10061', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798731245.4
        had_data: false
        member_id: d62cb4a1251e19af
        cluster_id: 98d70855294d94d4
        began_at: 1798731244.2121
        version: 3.6.17
        logged:
          peer-cert-file: peer.pem
          peer-key-file: peer-key.pem
          peer-trusted-ca-file: ca.pem
          peer-client-cert-auth: 'false'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n2
          data-dir: /srv/lab/n2
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 500ms
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://127.0.0.1:10322
          listen-peer-urls: https://127.0.0.1:10322
          advertise-client-urls: http://127.0.0.1:10061
          listen-client-urls: http://127.0.0.1:10061
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id014
          initial-cluster-state: new
          initial-cluster-token: token
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          feature-gates: ''
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-interval: 1m0s
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          discovery-token: ''
          discovery-endpoints: ''
          discovery-dial-timeout: 2s
          discovery-request-timeout: 5s
          discovery-keepalive-time: 2s
          discovery-keepalive-timeout: 6s
          discovery-insecure-transport: 'true'
          discovery-insecure-skip-tls-verify: 'false'
          discovery-cert: ''
          discovery-key: ''
          discovery-cacert: ''
          discovery-user: ''
          downgrade-check-interval: 5s
          max-learners: '1'
          v2-deprecation: write-only
        given: {name: n2, data-dir: /srv/lab/n2, listen-client-urls: 'http://127.0.0.1:10061', advertise-client-urls: 'http://127.0.0.1:10061', listen-peer-urls: 'https://127.0.0.1:10322', initial-advertise-peer-urls: 'https://127.0.0.1:10322', initial-cluster: *id014, initial-cluster-token: token, initial-cluster-state: new, election-timeout: '500', peer-cert-file: peer.pem, peer-key-file: peer-key.pem, peer-trusted-ca-file: ca.pem}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: tail -n 100 /srv/lab/n2.log
      http_api: [200, '{"header":{"cluster_id":"11013280575616029908", "member_id":"15432908627297311151", "revision":"5", "raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 127.0.0.1:10459: connect: connection refused (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=6a9de1b0d12d73ab rtt=0s)', error: 'dial tcp 127.0.0.1:10459: connect: connection refused', example: &id029 '{"level":"warn","ts":"2026-12-31T15:34:10.043014Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6a9de1b0d12d73ab","rtt":"0s","error":"dial tcp 127.0.0.1:10459: connect: connection refused"}', times: 5, first: 1798731247.4366, last: 1798731250.043}
      - !evidence.LogGroup {key: *id023, topic: !evidence.LogTopic OTHER, text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:42962)', error: 'tls: client didn''t provide a certificate', example: &id030 '{"level":"warn","ts":"2026-12-31T15:34:11.228731Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:42962","server-name":"","error":"tls: client didn''t provide a certificate"}', times: 1, first: 1798731251.2287, last: 1798731251.2287}
    n3: !evidence.NodeEvidence
      probes: *id016
      loopbacks: [127.0.0.1, '::1']
      sockets: *id017
      files:
        peer.pem: *id018
        ca.pem: *id019
        peer-key.pem: *id020
        /srv/lab/n3: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798731244.2712}
        /srv/lab/n3/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798731245.4397}
        /srv/lab/n3/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798731244.2719}
        /srv/lab/n3/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1798731247.6157}
        /srv/lab/n3/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798731247.4397}
        /srv/lab/n3/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1798731247.6157}
      surroundings: !surroundings.Surroundings {limits: [*id024], file_systems: {/srv/lab/n3: !surroundings.FileSystem {point: /dev/shm, options: !set [relatime, rw, size=24683716k], free: 24045101056, size: 25276125184, free_inodes: 3082021, inodes: 3085464}}, listeners: {10061: etcd (pid 10857), 10322: etcd (pid 10857), 10412: etcd (pid 10854), 10401: etcd (pid 10854)}, mtu: {lo: 65536}}
      booted: 1798712908
      clock: [-1.923, 0.589]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: peer.pem, peer-key-file: peer-key.pem, peer-trusted-ca-file: ca.pem, etcd-version: 3.6.17, name: n3, data-dir: /srv/lab/n3, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 500ms, initial-advertise-peer-urls: 'https://127.0.0.1:10459', listen-peer-urls: 'https://127.0.0.1:10459', advertise-client-urls: 'http://127.0.0.1:10497', listen-client-urls: 'http://127.0.0.1:10497', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798731245.8382
        had_data: false
        member_id: 6a9de1b0d12d73ab
        cluster_id: 98d70855294d94d4
        began_at: 1798731244.2535
        version: 3.6.17
        logged:
          peer-cert-file: peer.pem
          peer-key-file: peer-key.pem
          peer-trusted-ca-file: ca.pem
          peer-client-cert-auth: 'false'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n3
          data-dir: /srv/lab/n3
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 500ms
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://127.0.0.1:10459
          listen-peer-urls: https://127.0.0.1:10459
          advertise-client-urls: http://127.0.0.1:10497
          listen-client-urls: http://127.0.0.1:10497
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id014
          initial-cluster-state: new
          initial-cluster-token: token
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          feature-gates: ''
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-interval: 1m0s
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          discovery-token: ''
          discovery-endpoints: ''
          discovery-dial-timeout: 2s
          discovery-request-timeout: 5s
          discovery-keepalive-time: 2s
          discovery-keepalive-timeout: 6s
          discovery-insecure-transport: 'true'
          discovery-insecure-skip-tls-verify: 'false'
          discovery-cert: ''
          discovery-key: ''
          discovery-cacert: ''
          discovery-user: ''
          downgrade-check-interval: 5s
          max-learners: '1'
          v2-deprecation: write-only
        given: {name: n3, data-dir: /srv/lab/n3, listen-client-urls: 'http://127.0.0.1:10497', advertise-client-urls: 'http://127.0.0.1:10497', listen-peer-urls: 'https://127.0.0.1:10459', initial-advertise-peer-urls: 'https://127.0.0.1:10459', initial-cluster: *id014, initial-cluster-token: token, initial-cluster-state: new, election-timeout: '500', peer-cert-file: peer.pem, peer-key-file: peer-key.pem, peer-trusted-ca-file: ca.pem}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        began_at: 1798731249.4964
        given: {name: n3, data-dir: /srv/lab/n3, listen-client-urls: 'http://127.0.0.1:10497', advertise-client-urls: 'http://127.0.0.1:10497', listen-peer-urls: 'https://127.0.0.1:10459', initial-advertise-peer-urls: 'https://127.0.0.1:10459', initial-cluster: *id014, initial-cluster-token: token, initial-cluster-state: new, election-timeout: '500', peer-cert-file: peer.pem, peer-key-file: peer-key.pem, peer-trusted-ca-file: ca.pem, cipher-suites: '"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"'}
        logs_flags: true
        earlier_revision: 1
      log:
      - &id031 '{"level":"warn","ts":"2026-12-31T15:34:09.496533Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id026 '{"level":"fatal","ts":"2026-12-31T15:34:09.496614Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"unexpected TLS cipher suite \"\\\"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256\\\"\"","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id025 'discovery failed: unexpected TLS cipher suite "\"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256\""'
      last_logged: 1798731249.4966
      failed_at: 1798731249.4966
      log_command: tail -n 100 /srv/lab/n3.log
      warnings:
      - !evidence.LogGroup
        key: 'crash: discovery failed: unexpected TLS cipher suite #'
        topic: !evidence.LogTopic CRASH
        text: *id025
        error: unexpected TLS cipher suite "\"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256\""
        example: *id026
        times: 1
        first: 1798731249.4966
        last: 1798731249.4966
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://127.0.0.1:10412', name: n1, health: true, took: 0.0327}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:10061', name: n2, health: true, took: 0.0649}, !health.EndpointHealth {endpoint: 'http://127.0.0.1:10497', name: n3, health: false, took: 1.9261, error: 'connection refused: nothing listens on 127.0.0.1:10497'}]
skipped: []
of_provider: []
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  f842fc1a484bac30: !logs.Log
    recent:
    - [1798731244.1872, '{"level":"warn","ts":"2026-12-31T15:34:04.187239Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798731244.4406, '{"level":"warn","ts":"2026-12-31T15:34:04.440623Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798731247.4377, '{"level":"warn","ts":"2026-12-31T15:34:07.437663Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"f842fc1a484bac30","remote-peer-id":"6a9de1b0d12d73ab","error":"EOF"}']
    - [1798731247.4379, '{"level":"warn","ts":"2026-12-31T15:34:07.437858Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"f842fc1a484bac30","remote-peer-id":"6a9de1b0d12d73ab","error":"EOF"}']
    - [1798731247.4922, '{"level":"warn","ts":"2026-12-31T15:34:07.492189Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"6a9de1b0d12d73ab","error":"failed to dial 6a9de1b0d12d73ab on stream Message (peer 6a9de1b0d12d73ab failed to find local node f842fc1a484bac30)"}']
    - [1798731247.7428, '{"level":"warn","ts":"2026-12-31T15:34:07.742755Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"f842fc1a484bac30","remote-peer-id":"6a9de1b0d12d73ab"}']
    - [1798731249.5135, '{"level":"warn","ts":"2026-12-31T15:34:09.513530Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6a9de1b0d12d73ab","rtt":"0s","error":"dial tcp 127.0.0.1:10459: connect: connection refused"}']
    - [1798731249.5135, '{"level":"warn","ts":"2026-12-31T15:34:09.513484Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"6a9de1b0d12d73ab","rtt":"0s","error":"dial tcp 127.0.0.1:10459: connect: connection refused"}']
    - [1798731250.9925, *id027]
    - [1798731251.1589, *id028]
    - [1798731253.7749, '{"level":"warn","ts":"2026-12-31T15:34:13.774867Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"https://127.0.0.1:10459/version","remote-member-id":"6a9de1b0d12d73ab","error":"Get \"https://127.0.0.1:10459/version\": dial tcp 127.0.0.1:10459: connect: connection refused"}']
    - [1798731253.7749, '{"level":"warn","ts":"2026-12-31T15:34:13.774925Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"6a9de1b0d12d73ab","error":"Get \"https://127.0.0.1:10459/version\": dial tcp 127.0.0.1:10459: connect: connection refused"}']
    startup_error: ''
    slow_clients: []
  d62cb4a1251e19af: !logs.Log
    recent:
    - [1798731244.2122, '{"level":"warn","ts":"2026-12-31T15:34:04.212226Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798731244.8719, '{"level":"warn","ts":"2026-12-31T15:34:04.871902Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798731247.4366, '{"level":"warn","ts":"2026-12-31T15:34:07.436637Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"d62cb4a1251e19af","remote-peer-id":"6a9de1b0d12d73ab","error":"EOF"}']
    - [1798731247.4459, '{"level":"warn","ts":"2026-12-31T15:34:07.445911Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"d62cb4a1251e19af","remote-peer-id":"6a9de1b0d12d73ab","error":"EOF"}']
    - [1798731247.4897, '{"level":"warn","ts":"2026-12-31T15:34:07.489670Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"6a9de1b0d12d73ab","error":"failed to dial 6a9de1b0d12d73ab on stream Message (peer 6a9de1b0d12d73ab failed to find local node d62cb4a1251e19af)"}']
    - [1798731250.0429, '{"level":"warn","ts":"2026-12-31T15:34:10.042919Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"6a9de1b0d12d73ab","rtt":"0s","error":"dial tcp 127.0.0.1:10459: connect: connection refused"}']
    - [1798731250.043, *id029]
    - [1798731251.2287, *id030]
    - [1798731253.297, '{"level":"warn","ts":"2026-12-31T15:34:13.297050Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"d62cb4a1251e19af","remote-peer-id":"6a9de1b0d12d73ab"}']
    - [1798731253.2972, '{"level":"warn","ts":"2026-12-31T15:34:13.297187Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"d62cb4a1251e19af","remote-peer-id":"6a9de1b0d12d73ab"}']
    startup_error: ''
    slow_clients: []
  6a9de1b0d12d73ab: !logs.Log
    recent:
    - [1798731245.4439, '{"level":"warn","ts":"2026-12-31T15:34:05.443938Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798731245.6891, '{"level":"warn","ts":"2026-12-31T15:34:05.689062Z","caller":"etcdserver/server.go:2334","msg":"Failed to detect schema version","error":"missing term information"}']
    - [1798731247.4032, '{"level":"error","ts":"2026-12-31T15:34:07.403189Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798731247.4032, '{"level":"error","ts":"2026-12-31T15:34:07.403245Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798731247.4356, '{"level":"warn","ts":"2026-12-31T15:34:07.435623Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp 127.0.0.1:10497: use of closed network connection"}']
    - [1798731247.4357, '{"level":"warn","ts":"2026-12-31T15:34:07.435708Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp 127.0.0.1:10497: use of closed network connection"}']
    - [1798731247.4364, '{"level":"warn","ts":"2026-12-31T15:34:07.436382Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"d62cb4a1251e19af"}']
    - [1798731247.4364, '{"level":"warn","ts":"2026-12-31T15:34:07.436428Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"d62cb4a1251e19af"}']
    - [1798731247.4453, '{"level":"warn","ts":"2026-12-31T15:34:07.445322Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"6a9de1b0d12d73ab","remote-peer-id":"d62cb4a1251e19af","error":"context canceled"}']
    - [1798731247.4454, '{"level":"warn","ts":"2026-12-31T15:34:07.445353Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"d62cb4a1251e19af","error":"failed to read d62cb4a1251e19af on stream MsgApp v2 (context canceled)"}']
    - [1798731247.4454, '{"level":"warn","ts":"2026-12-31T15:34:07.445444Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"6a9de1b0d12d73ab","remote-peer-id":"d62cb4a1251e19af","error":"context canceled"}']
    - [1798731247.6164, '{"level":"warn","ts":"2026-12-31T15:34:07.616411Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"6a9de1b0d12d73ab","remote-peer-id-stream-handler":"6a9de1b0d12d73ab","remote-peer-id-from":"d62cb4a1251e19af","cluster-id":"98d70855294d94d4"}']
    - [1798731247.6212, '{"level":"error","ts":"2026-12-31T15:34:07.621245Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 127.0.0.1:10459: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798731249.4965, *id031]
    - [1798731249.4966, *id026]
    startup_error: *id025
    slow_clients: []
