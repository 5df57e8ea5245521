about: 'etcd 3.5 on n1: enable-log-rotation: True'
expected:
  first: critical setting-breaks-member confirmed
  members:
  - n1
  manual: on n1, remove `enable-log-rotation` from /etc/etcd/etcd.yaml; then run `etcdtui start n1`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.11:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id028 'connection refused: nothing listens on 192.0.2.11:2379 of n1', read_at: 15766.5707, has_failed: true}
      member: &id001 !cluster.Member {id: 2844525251941016472, name: n1, peer_urls: ['https://192.0.2.11:2380'], client_urls: ['https://192.0.2.11:2379']}
      node: &id004 !cluster.Node
        name: n1
        run_state: !cluster.RunState STOPPED
        detail: pid 46 of /run/etcd/etcd.pid is gone
        member_name: n1
        peer_urls: ['https://192.0.2.11:2380']
        client_urls: ['https://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474607104, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: https://192.0.2.12:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 202584567510663893, member_id: 16018616955962570167, revision: 16, raft_term: 2, version: 3.5.36, db_size: 200704, leader: 16018616955962570167, raft_index: 30, raft_applied_index: 30, db_size_in_use: 176128}, reason: '', rtt: 0.0325, read_at: 15766.6068, answered_at: 15766.6068, mean_rtt: 0.0495, rtt_step: 0.05, answering_since: 15762.2926}
      member: &id002 !cluster.Member {id: 16018616955962570167, name: n2, peer_urls: ['https://192.0.2.12:2380'], client_urls: ['https://192.0.2.12:2379']}
      node: &id005 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: pid 36; pid file /run/etcd/etcd.pid
        pid: 36
        member_name: n2
        peer_urls: ['https://192.0.2.12:2380']
        client_urls: ['https://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474562048, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: https://192.0.2.13:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 202584567510663893, member_id: 14362956035831052085, revision: 16, raft_term: 2, version: 3.5.36, db_size: 204800, leader: 16018616955962570167, raft_index: 30, raft_applied_index: 30, db_size_in_use: 200704}, reason: '', rtt: 0.0229, read_at: 15766.5967, answered_at: 15766.5967, mean_rtt: 0.0565, rtt_step: 0.1, answering_since: 15762.3232}
      member: &id003 !cluster.Member {id: 14362956035831052085, name: n3, peer_urls: ['https://192.0.2.13:2380'], client_urls: ['https://192.0.2.13:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 36; pid file /run/etcd/etcd.pid
        pid: 36
        member_name: n3
        peer_urls: ['https://192.0.2.13:2380']
        client_urls: ['https://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474557952, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 15767.1854
    wall_time: 1798728676.0639
    seq: 31
    history: [[15762.2926, 16]]
    measures:
      https://192.0.2.12:2379: !measures.Measures
        at: 15766.6379
        member: de4d8f404d32b5b7
        started: 1798728657.84
        uptime: 17.61
        seconds: 4.1521
        active_peers: !set [c753786a98433735]
        lost_messages: {2779c8a54c92a398: 9.1519}
        proposals: 0.0
        calls: 6.0
        size: 200704.0
        in_use: 176128.0
        quota: 2147483648.0
        memory: 43065344.0
        own_memory: 36309272.0
        files: 27.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.0664, 0.1104]
        traffic:
        - !traffic.Traffic {seconds: 4.1521, methods: {MemberList: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 5}}}, held: &id007 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 525.0, cpu: 0.14}
        - !traffic.Traffic
          seconds: 17.61
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 7, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 5}}, Put: !traffic.Calls {codes: {OK: 3}, timed: 7, spent: 0.0009, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 6}}, Txn: !traffic.Calls {codes: {OK: 3}, timed: 8, spent: 0.0056, is_apply_time: true}}
          held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 27}
          received: 12498.0
          sent: 124755.0
          cpu: 0.48
      https://192.0.2.13:2379: !measures.Measures
        at: 15766.6145
        member: c753786a98433735
        started: 1798728657.86
        uptime: 17.4581
        seconds: 4.1074
        active_peers: !set [de4d8f404d32b5b7]
        proposals: 0.0
        calls: 5.0
        size: 204800.0
        in_use: 200704.0
        quota: 2147483648.0
        memory: 40808448.0
        own_memory: 33966360.0
        files: 27.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.175, 0.0938]
        traffic:
        - !traffic.Traffic {seconds: 4.1074, methods: {Status: !traffic.Calls {codes: {OK: 5}}}, held: *id007, sent: 300.0, cpu: 0.11}
        - !traffic.Traffic
          seconds: 17.4581
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 7, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 3}, timed: 7, spent: 0.0003, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 6}}, Txn: !traffic.Calls {codes: {OK: 3}, timed: 8, spent: 0.0084, is_apply_time: true}}
          held: *id008
          received: 12498.0
          sent: 124305.0
          cpu: 0.44
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, certificate_count: 8, valid_since: 1798728668.534, storage: &id012 {n1: &id009 !mounts.NodeStorage {has_data: true}, n2: *id009, n3: *id009}}
    location: !location.Location {sites: [['https://192.0.2.11:2380', n1#5a545565c350 /var/lib/etcd/data], ['https://192.0.2.11:2380', 'n1#5a545565c350 https://192.0.2.11:2379'], ['https://192.0.2.12:2380', n2#51bd29ceb77b /var/lib/etcd/data], ['https://192.0.2.12:2380', 'n2#51bd29ceb77b https://192.0.2.12:2379'], ['https://192.0.2.13:2380', n3#0354420ea6e3 /var/lib/etcd/data], ['https://192.0.2.13:2380', 'n3#0354420ea6e3 https://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [], usages: [clientAuth], not_before: 1796136658.0, not_after: 1833288658.0, is_ca: false, fingerprint: 49ee68c1377b0aed02618255cd13035bbdb5e790f1891713d8874c6e1db4a57b}, file: /run/console/admin.pem}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796136658.0, not_after: 2114088658.0, is_ca: true, fingerprint: &id010 8e56dd316829b9a8487454d9a2ac30971bbd475236775643bbeb6c52a9a4103a}, file: /run/console/ca.pem}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796136658.0, not_after: 1833288658.0, is_ca: false, fingerprint: ee26b63ef9ccf7f1fd7c48aad9dfb56706dc13f8809736519100f8b67c18938d}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796136658.0, not_after: 1833288658.0, is_ca: false, fingerprint: 3e6cdf2d948afdd7966a9c719bc64a07e6e433b1de5e54de67135914272e0acb}, file: /etc/etcd/pki/peer.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796136658.0, not_after: 2114088658.0, is_ca: true, fingerprint: *id010}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796136658.0, not_after: 2114088658.0, is_ca: true, fingerprint: *id010}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796136658.0, not_after: 1833288658.0, is_ca: false, fingerprint: 604ffde6a896e2bb04c59e86cba9f901b213196efa81fe96c7a0b5f6f70fc056}, file: /etc/etcd/pki/server.crt, url: 'https://192.0.2.12:2379'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796136658.0, not_after: 1833288658.0, is_ca: false, fingerprint: 12ff48bc0af6573752cdb96d2395883a00735be401d4487b398bd5e075095dbf}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.12:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796136658.0, not_after: 2114088658.0, is_ca: true, fingerprint: *id010}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796136658.0, not_after: 2114088658.0, is_ca: true, fingerprint: *id010}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796136658.0, not_after: 1833288658.0, is_ca: false, fingerprint: 77970ebf000ba31f7ecdca6778fa95ac34cdd4451ca2bf5a18431993ba0d188f}, file: /etc/etcd/pki/server.crt, url: 'https://192.0.2.13:2379'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796136658.0, not_after: 1833288658.0, is_ca: false, fingerprint: 18c5744756abf37f02ffcc4a947c471bd181a420211259351bd3972188b29454}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.13:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796136658.0, not_after: 2114088658.0, is_ca: true, fingerprint: *id010}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796136658.0, not_after: 2114088658.0, is_ca: true, fingerprint: *id010}, file: /etc/etcd/pki/ca.crt}
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          enable-log-rotation: !setting.Setting {name: enable-log-rotation, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id011 'n1=https://192.0.2.11:2380,n2=https://192.0.2.12:2380,n3=https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.yaml}
          cert-file: !setting.Setting {name: cert-file, value: /etc/etcd/pki/server.crt, where: /etc/etcd/etcd.yaml}
          key-file: !setting.Setting {name: key-file, value: /etc/etcd/pki/server.key, where: /etc/etcd/etcd.yaml}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.yaml}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /etc/etcd/etcd.yaml}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /etc/etcd/pki/peer.crt, where: /etc/etcd/etcd.yaml}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /etc/etcd/pki/peer.key, where: /etc/etcd/etcd.yaml}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.yaml}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /etc/etcd/etcd.yaml}
        is_verified: true
      n2: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id011, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.yaml}
          cert-file: !setting.Setting {name: cert-file, value: /etc/etcd/pki/server.crt, where: /etc/etcd/etcd.yaml}
          key-file: !setting.Setting {name: key-file, value: /etc/etcd/pki/server.key, where: /etc/etcd/etcd.yaml}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.yaml}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /etc/etcd/etcd.yaml}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /etc/etcd/pki/peer.crt, where: /etc/etcd/etcd.yaml}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /etc/etcd/pki/peer.key, where: /etc/etcd/etcd.yaml}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.yaml}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /etc/etcd/etcd.yaml}
        is_verified: true
      n3: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id011, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
          cert-file: !setting.Setting {name: cert-file, value: /etc/etcd/pki/server.crt, where: /etc/etcd/etcd.yaml}
          key-file: !setting.Setting {name: key-file, value: /etc/etcd/pki/server.key, where: /etc/etcd/etcd.yaml}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.yaml}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /etc/etcd/etcd.yaml}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /etc/etcd/pki/peer.crt, where: /etc/etcd/etcd.yaml}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /etc/etcd/pki/peer.key, where: /etc/etcd/etcd.yaml}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.yaml}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /etc/etcd/etcd.yaml}
        is_verified: true
    certificate_count: 8
    valid_since: 1798728668.534
    storage: *id012
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id017
        https://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id013 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.12]}
        https://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id013, addresses: [192.0.2.13]}
        https://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 2cfb9973f7302d5, members: &id014 [!cluster.Member {id: 2844525251941016472, name: n1, peer_urls: ['https://192.0.2.11:2380'], client_urls: ['https://192.0.2.11:2379']}, !cluster.Member {id: 14362956035831052085, name: n3, peer_urls: ['https://192.0.2.13:2380'], client_urls: ['https://192.0.2.13:2379']}, !cluster.Member {id: 16018616955962570167, name: n2, peer_urls: ['https://192.0.2.12:2380'], client_urls: ['https://192.0.2.12:2379']}]}
        https://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 2cfb9973f7302d5, members: *id014}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::d09f:91ff:feba:f053']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id018 !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798713125.0726}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798728658.2783}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 729, mode: 420, owner: root, group: root, changed: 1798728663.0428}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798728658.58}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798728658.6872}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798728658.6804}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798728658.6872}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798728658.679}
        /etc/etcd/pki/server.key: &id015 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798728658.6872}
        /etc/etcd/pki/peer.key: *id015
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798728658.7818}
        /var/lib/etcd/data/member: &id020 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798728660.7896}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798728658.7844}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798728661.9238}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798728661.9238}
        &id021 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798728661.9238}
      surroundings: !surroundings.Surroundings
        limits: [&id022 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474607104, size: 21474836480, free_inodes: 3085457, inodes: 3085464}, /usr/local/bin/etcd: &id027 !surroundings.FileSystem {point: /usr/local/bin, options: &id023 !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12637802496, size: 12638060544, free_inodes: 3085348, inodes: 3085464}}
        listeners: {22: sshd (pid 30)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.3058, 1.3072]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.5.36
          name: n1
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-advertise-peer-urls: https://192.0.2.11:2380
          listen-peer-urls: https://192.0.2.11:2380
          advertise-client-urls: https://192.0.2.11:2379
          listen-client-urls: https://192.0.2.11:2379
          listen-metrics-urls: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
        ready_at: 1798728661.1274
        had_data: false
        member_id: 2779c8a54c92a398
      - !evidence.Start {}
      log: [&id029 '{"level":"warn","ts":"2026-12-31T14:51:03.159791Z","caller":"etcdmain/etcd.go:75","msg":"failed to verify flags","error":"--log-outputs requires a single file path when --log-rotate-config-json is defined"}']
      exit_error: &id016 'failed to verify flags: --log-outputs requires a single file path when --log-rotate-config-json is defined'
      last_logged: 1798728663.1598
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: *id016
    n2: !evidence.NodeEvidence
      probes: *id017
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::7409:cff:fec9:b518']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id018
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798728658.4038}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798728658.6486}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798728658.6201}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798728658.6958}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798728658.6937}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798728658.7004}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798728658.6904}
        /etc/etcd/pki/server.key: &id019 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798728658.7004}
        /etc/etcd/pki/peer.key: *id019
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798728658.7753}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798728660.7798}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798728658.7755}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798728667.4598}
        /var/lib/etcd/data/member/wal: *id020
        *id021 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798728684.1598}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id025 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 26}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96357}, *id022]
        unlimited: &id026 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 46993408
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474562048, size: 21474836480, free_inodes: 3085456, inodes: 3085464}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local/bin, options: *id023, free: 12637794304, size: 12638060544, free_inodes: 3085345, inodes: 3085464}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798728657.84
      booted: 1798712908
      clock: [-1.6651, 0.5716]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.5.36
          name: n2
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-advertise-peer-urls: https://192.0.2.12:2380
          listen-peer-urls: https://192.0.2.12:2380
          advertise-client-urls: https://192.0.2.12:2379
          listen-client-urls: https://192.0.2.12:2379
          listen-metrics-urls: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
        ready_at: 1798728661.0929
        had_data: false
        member_id: de4d8f404d32b5b7
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"202584567510663893","member_id":"16018616955962570167","revision":"16","raft_term":"2"}}']
    n3: !evidence.NodeEvidence
      probes: *id017
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::1448:8eff:fe7f:30cc']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id018
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798728658.5038}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798728658.6779}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798728658.6486}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798728658.7146}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798728658.703}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798728658.7146}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798728658.7014}
        /etc/etcd/pki/server.key: &id024 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798728658.7146}
        /etc/etcd/pki/peer.key: *id024
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798728658.8162}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798728660.8024}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798728658.8164}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798728667.4958}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798728660.8118}
        *id021 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798728681.1998}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id025
        unlimited: *id026
        resident: 43962368
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474557952, size: 21474836480, free_inodes: 3085456, inodes: 3085464}, /usr/local/bin/etcd: *id027}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798728657.86
      booted: 1798712908
      clock: [-1.7651, 0.5167]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.5.36
          name: n3
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-advertise-peer-urls: https://192.0.2.13:2380
          listen-peer-urls: https://192.0.2.13:2380
          advertise-client-urls: https://192.0.2.13:2379
          listen-client-urls: https://192.0.2.13:2379
          listen-metrics-urls: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
        ready_at: 1798728661.108
        had_data: false
        member_id: c753786a98433735
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"202584567510663893","member_id":"14362956035831052085","revision":"16","raft_term":"2"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'https://192.0.2.11:2379', name: n1, health: false, took: 1.9035, error: *id028}, !health.EndpointHealth {endpoint: 'https://192.0.2.12:2379', name: n2, health: true, took: 0.0933}, !health.EndpointHealth {endpoint: 'https://192.0.2.13:2379', name: n3, health: true, took: 0.0428}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [!health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[!health.Remedy {action: harden}, !health.Remedy {action: harden}]]
refused_commands: []
logs:
  2779c8a54c92a398: !logs.Log
    recent:
    - [1798728658.778, '{"level":"warn","ts":"2026-12-31T14:50:58.777977Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798728660.7902, '{"level":"warn","ts":"2026-12-31T14:51:00.790221Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798728661.9202, '{"level":"warn","ts":"2026-12-31T14:51:01.920229Z","caller":"embed/serve.go:245","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798728661.9203, '{"level":"warn","ts":"2026-12-31T14:51:01.920331Z","caller":"embed/serve.go:247","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798728661.9249, '{"level":"warn","ts":"2026-12-31T14:51:01.924935Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798728661.925, '{"level":"warn","ts":"2026-12-31T14:51:01.925026Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798728661.9274, '{"level":"warn","ts":"2026-12-31T14:51:01.927382Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}']
    - [1798728661.9274, '{"level":"warn","ts":"2026-12-31T14:51:01.927408Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"de4d8f404d32b5b7","error":"failed to read de4d8f404d32b5b7 on stream MsgApp v2 (context canceled)"}']
    - [1798728661.9289, '{"level":"warn","ts":"2026-12-31T14:51:01.928918Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}']
    - [1798728661.9358, '{"level":"warn","ts":"2026-12-31T14:51:01.935780Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:39276","server-name":"","error":"read tcp 192.0.2.11:2380->192.0.2.13:39276: use of closed network connection"}']
    - [1798728661.9358, '{"level":"warn","ts":"2026-12-31T14:51:01.935821Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:39288","server-name":"","error":"set tcp 192.0.2.11:2380: use of closed network connection"}']
    - [1798728663.1598, *id029]
    startup_error: *id016
    slow_clients: []
  de4d8f404d32b5b7: !logs.Log
    recent:
    - [1798728658.7727, '{"level":"warn","ts":"2026-12-31T14:50:58.772667Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798728660.7829, '{"level":"warn","ts":"2026-12-31T14:51:00.782924Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798728661.9253, '{"level":"warn","ts":"2026-12-31T14:51:01.925272Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398","error":"EOF"}']
    - [1798728661.9262, '{"level":"warn","ts":"2026-12-31T14:51:01.926191Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398","error":"EOF"}']
    - [1798728661.9352, '{"level":"warn","ts":"2026-12-31T14:51:01.935234Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2779c8a54c92a398","error":"failed to dial 2779c8a54c92a398 on stream MsgApp v2 (read tcp 192.0.2.12:43686->192.0.2.11:2380: read: connection reset by peer)"}']
    - [1798728662.2842, '{"level":"warn","ts":"2026-12-31T14:51:02.284237Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398"}']
    - [1798728665.7945, '{"level":"warn","ts":"2026-12-31T14:51:05.794534Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398"}']
    - [1798728680.7983, '{"level":"warn","ts":"2026-12-31T14:51:20.798331Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798728680.8003, '{"level":"warn","ts":"2026-12-31T14:51:20.800295Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798728681.1672, '{"level":"warn","ts":"2026-12-31T14:51:21.167175Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://192.0.2.11:2380/version","remote-member-id":"2779c8a54c92a398","error":"Get \"https://192.0.2.11:2380/version\": dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798728681.1673, '{"level":"warn","ts":"2026-12-31T14:51:21.167262Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"2779c8a54c92a398","error":"Get \"https://192.0.2.11:2380/version\": dial tcp 192.0.2.11:2380: connect: connection refused"}']
    startup_error: ''
    slow_clients: []
  c753786a98433735: !logs.Log
    recent:
    - [1798728658.8091, '{"level":"warn","ts":"2026-12-31T14:50:58.809058Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798728660.8025, '{"level":"warn","ts":"2026-12-31T14:51:00.802498Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798728661.9206, '{"level":"warn","ts":"2026-12-31T14:51:01.920615Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c753786a98433735","remote-peer-id":"2779c8a54c92a398","error":"EOF"}']
    - [1798728661.9218, '{"level":"warn","ts":"2026-12-31T14:51:01.921827Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c753786a98433735","remote-peer-id":"2779c8a54c92a398","error":"EOF"}']
    - [1798728661.9408, '{"level":"warn","ts":"2026-12-31T14:51:01.940835Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2779c8a54c92a398","error":"failed to dial 2779c8a54c92a398 on stream MsgApp v2 (EOF)"}']
    - [1798728667.4838, '{"level":"warn","ts":"2026-12-31T14:51:07.483785Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"c753786a98433735","remote-peer-id":"2779c8a54c92a398"}']
    - [1798728667.5015, '{"level":"warn","ts":"2026-12-31T14:51:07.501481Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"c753786a98433735","remote-peer-id":"2779c8a54c92a398"}']
    - [1798728680.8363, '{"level":"warn","ts":"2026-12-31T14:51:20.836328Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798728680.8364, '{"level":"warn","ts":"2026-12-31T14:51:20.836416Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"dial tcp 192.0.2.11:2380: connect: connection refused"}']
    startup_error: ''
    slow_clients: []
