about: 'etcd 3.5: All nodes get a second CA and peer certificates from it, but n3 is not restarted.'
expected:
  first: critical ca-differs confirmed
  members:
  - n3
  manual: give the new CA to all members and clients that lack it; then run `etcdtui restart n3`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 202584567510663893, member_id: 2844525251941016472, revision: 16, raft_term: 4, version: 3.5.36, db_size: 204800, leader: 2844525251941016472, raft_index: 34, raft_applied_index: 34, db_size_in_use: 200704}, reason: '', rtt: 0.0832, read_at: 1486.4417, answered_at: 1486.4417, mean_rtt: 0.2217, rtt_step: 0.5, answering_since: 1459.2668}
      member: &id001 !cluster.Member {id: 2844525251941016472, name: n1, peer_urls: ['https://192.0.2.11:2380'], client_urls: ['https://192.0.2.11:2379']}
      node: &id004 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 50; pid file /run/etcd/etcd.pid
        pid: 50
        member_name: n1
        peer_urls: ['https://192.0.2.11:2380']
        client_urls: ['https://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457960960, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: https://192.0.2.12:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 202584567510663893, member_id: 16018616955962570167, revision: 16, raft_term: 4, version: 3.5.36, db_size: 204800, leader: 2844525251941016472, raft_index: 34, raft_applied_index: 34, db_size_in_use: 200704}, reason: '', rtt: 0.0694, read_at: 1486.4187, answered_at: 1486.4187, mean_rtt: 0.1711, rtt_step: 0.5, answering_since: 1459.14}
      member: &id002 !cluster.Member {id: 16018616955962570167, name: n2, peer_urls: ['https://192.0.2.12:2380'], client_urls: ['https://192.0.2.12:2379']}
      node: &id005 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: pid 47; pid file /run/etcd/etcd.pid
        pid: 47
        member_name: n2
        peer_urls: ['https://192.0.2.12:2380']
        client_urls: ['https://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457960960, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: https://192.0.2.13:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 202584567510663893, member_id: 14362956035831052085, revision: 8, raft_term: 3, version: 3.5.36, db_size: 180224, leader: 0, raft_index: 19, raft_applied_index: 19, errors: ['etcdserver: no leader'], db_size_in_use: 163840}, reason: '', rtt: 0.254, read_at: 1486.6045, answered_at: 1486.6045, mean_rtt: 0.3512, rtt_step: 0.5, answering_since: 1459.721}
      member: &id003 !cluster.Member {id: 14362956035831052085, name: n3, peer_urls: ['https://192.0.2.13:2380'], client_urls: ['https://192.0.2.13:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 37; pid file /run/etcd/etcd.pid
        pid: 37
        member_name: n3
        peer_urls: ['https://192.0.2.13:2380']
        client_urls: ['https://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474598912, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 1487.2413
    wall_time: 1798742092.1385
    seq: 125
    history: [[1459.14, 16], [1469.7425, 16], [1480.4218, 16]]
    measures:
      https://192.0.2.12:2379: !measures.Measures
        at: 1486.516
        member: de4d8f404d32b5b7
        started: 1798742030.58
        uptime: 60.7375
        seconds: 23.8083
        round_trips: {c753786a98433735: 0.0}
        active_peers: !set [2779c8a54c92a398]
        proposals: 0.0
        calls: 30.0
        size: 204800.0
        in_use: 200704.0
        quota: 2147483648.0
        memory: 70164480.0
        own_memory: 42711304.0
        files: 31.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.0957, 0.3862]
        traffic:
        - !traffic.Traffic {seconds: 23.8083, methods: {Status: !traffic.Calls {codes: {OK: 30}, ours: {OK: 30}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 1770.0, cpu: 1.72}
        - !traffic.Traffic
          seconds: 60.7375
          methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 4, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 4, spent: 0.0068, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 37}, ours: {OK: 37}}, Txn: !traffic.Calls {codes: {OK: 2}, timed: 4, spent: 0.0007, is_apply_time: true}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 31}
          received: 8332.0
          sent: 85038.0
          cpu: 5.43
      https://192.0.2.11:2379: !measures.Measures
        at: 1486.4568
        member: 2779c8a54c92a398
        started: 1798742030.5
        uptime: 60.6979
        seconds: 24.1265
        round_trips: {c753786a98433735: 0.0}
        active_peers: !set [de4d8f404d32b5b7]
        lost_messages: {c753786a98433735: 9.3673}
        proposals: 0.0
        calls: 32.0
        size: 204800.0
        in_use: 200704.0
        quota: 2147483648.0
        memory: 71143424.0
        own_memory: 41965832.0
        files: 34.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.1562, 0.4578]
        traffic:
        - !traffic.Traffic {seconds: 24.1265, methods: {MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 29}, ours: {OK: 27}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -4}, sent: 2354.0, cpu: 2.0}
        - !traffic.Traffic
          seconds: 60.6979
          methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 4, spent: 0.0001, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 5}, ours: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 4, spent: 0.0005, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 40}, ours: {OK: 40}}, Txn: !traffic.Calls {codes: {OK: 2}, timed: 4, spent: 0.0009, is_apply_time: true}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 34}
          received: 8332.0
          sent: 85612.0
          cpu: 6.51
      https://192.0.2.13:2379: !measures.Measures
        at: 1486.6108
        member: c753786a98433735
        started: 1798742014.99
        uptime: 76.1723
        seconds: 23.9462
        round_trips: {2779c8a54c92a398: 0.0, de4d8f404d32b5b7: 0.0088}
        active_peers: !set []
        lost_messages: {2779c8a54c92a398: 0.6264, de4d8f404d32b5b7: 0.6264}
        proposals: 0.0
        calls: 27.0
        size: 180224.0
        in_use: 163840.0
        quota: 2147483648.0
        memory: 53866496.0
        own_memory: 44198168.0
        files: 29.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.3458, 0.492]
        traffic:
        - !traffic.Traffic {seconds: 23.9462, methods: {Status: !traffic.Calls {codes: {OK: 27}, ours: {OK: 26}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, sent: 1944.0, cpu: 2.19}
        - !traffic.Traffic
          seconds: 76.1723
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1, Unavailable: 1, Unknown: 4}, timed: 3, spent: 0.0007, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 36}, ours: {OK: 36}}, Txn: !traffic.Calls {codes: {OK: 1}, timed: 4, spent: 0.0008, is_apply_time: true}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 29}
          received: 24226.0
          sent: 43907.0
          cpu: 7.8
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, certificate_count: 9, valid_since: 1798742061.3743, storage: &id011 {n1: &id007 !mounts.NodeStorage {has_data: true}, n2: *id007, n3: *id007}}
    location: !location.Location {sites: [['https://192.0.2.11:2380', n1#5bbd10af8ffd /var/lib/etcd/data], ['https://192.0.2.11:2380', 'n1#5bbd10af8ffd https://192.0.2.11:2379'], ['https://192.0.2.12:2380', n2#d06540e7bf0c /var/lib/etcd/data], ['https://192.0.2.12:2380', 'n2#d06540e7bf0c https://192.0.2.12:2379'], ['https://192.0.2.13:2380', n3#a26c49d3eab4 /var/lib/etcd/data], ['https://192.0.2.13:2380', 'n3#a26c49d3eab4 https://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [], usages: [clientAuth], not_before: 1796150015.0, not_after: 1833302015.0, is_ca: false, fingerprint: fc1543b4b4dfc554ddbf3af4ae17a1e10da296d409f9f73a2fbfd012f1451834}, file: /run/console/admin.pem}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150008.0, not_after: 2114102008.0, is_ca: true, fingerprint: &id008 867097203140a00453afb82f05ef5347f2e6e5184a538e64369fccc9c8668338}, file: /run/console/ca.pem}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150015.0, not_after: 1833302015.0, is_ca: false, fingerprint: 349ed581cc863bf8e85f7d44bdb6f6768b37e7c2af4c8e9f230aef25dcf9155b}, file: /etc/etcd/pki/server.crt, url: 'https://192.0.2.11:2379'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=new-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150031.0, not_after: 1833302031.0, is_ca: false, fingerprint: bdd21ed392b1c2c7c828a5c2655436c16c0aa69e68fad4827e8bce1503c22304}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.11:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150008.0, not_after: 2114102008.0, is_ca: true, fingerprint: *id008}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=new-ca, issuer: CN=new-ca, names: [], usages: [], not_before: 1796150018.0, not_after: 2114102018.0, is_ca: true, fingerprint: &id009 20a3e2ba665bffea3ad01eff223d599f93aed310de9070fcf482ba871c825940}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150015.0, not_after: 1833302015.0, is_ca: false, fingerprint: eb934dc86c51519b24b4b4f6440bd611da6a9ce2fdfdbf1bb489789c6283d1de}, file: /etc/etcd/pki/server.crt, url: 'https://192.0.2.12:2379'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=new-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150031.0, not_after: 1833302031.0, is_ca: false, fingerprint: 9da778de08a6841d16d044976abbad174c1f6dd32157a48e26870411b5c4001d}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.12:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150008.0, not_after: 2114102008.0, is_ca: true, fingerprint: *id008}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=new-ca, issuer: CN=new-ca, names: [], usages: [], not_before: 1796150018.0, not_after: 2114102018.0, is_ca: true, fingerprint: *id009}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150015.0, not_after: 1833302015.0, is_ca: false, fingerprint: bbe6efaee69ff0d0292ef5debae14649186032a1184b76f140efda72a34dd44d}, file: /etc/etcd/pki/server.crt, url: 'https://192.0.2.13:2379'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=new-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150031.0, not_after: 1833302031.0, is_ca: false, fingerprint: 0e2687fed35315bb55be6356158c3470e3208aa419a7ed2a7ded91483bd4f285}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.13:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150008.0, not_after: 2114102008.0, is_ca: true, fingerprint: *id008}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=new-ca, issuer: CN=new-ca, names: [], usages: [], not_before: 1796150018.0, not_after: 2114102018.0, is_ca: true, fingerprint: *id009}, file: /etc/etcd/pki/ca.crt}
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id010 'n1=https://192.0.2.11:2380,n2=https://192.0.2.12:2380,n3=https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: /etc/etcd/etcd.yaml}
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
    certificate_count: 9
    valid_since: 1798742061.3743
    storage: *id011
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id016
        https://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id012 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        https://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.12]}
        https://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id012, addresses: [192.0.2.13]}
        https://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 2cfb9973f7302d5, members: &id013 [!cluster.Member {id: 2844525251941016472, name: n1, peer_urls: ['https://192.0.2.11:2380'], client_urls: ['https://192.0.2.11:2379']}, !cluster.Member {id: 14362956035831052085, name: n3, peer_urls: ['https://192.0.2.13:2380'], client_urls: ['https://192.0.2.13:2379']}, !cluster.Member {id: 16018616955962570167, name: n2, peer_urls: ['https://192.0.2.12:2380'], client_urls: ['https://192.0.2.12:2379']}]}
        https://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 2cfb9973f7302d5, members: *id013}
        https://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer TCP, failed: !network.Layer TLS, error: 'OpenSSL SSL_read: OpenSSL/3.0.19: error:0A000418:SSL routines::tlsv1 alert unknown ca, errno 0', addresses: [192.0.2.13]}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::fc3d:daff:feda:9d90']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id017 !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798741023.3621}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742009.2101}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798742014.071}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742013.5741}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798742015.1861}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798742015.0468}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798742031.3417}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 958, mode: 420, owner: root, group: root, changed: 1798742031.3323}
        /etc/etcd/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798742015.1861}
        /etc/etcd/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798742031.3419}
        /var/lib/etcd/data: &id014 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742031.7861}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742032.2221}
        /var/lib/etcd/data/member/snap: *id014
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16969728, mode: 384, owner: etcd, group: etcd, changed: 1798742055.7421}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742032.2101}
        &id019 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742101.3981}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 38}, &id020 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id021 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id022 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 71393280
        file_systems: &id023 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21457956864, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id026 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636495872, size: 12636766208, free_inodes: 3085029, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742030.5
      booted: 1798740604
      clock: [-2.0232, 1.0825]
      starts:
      - !evidence.Start
        settings: &id015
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
        ready_at: 1798742016.9134
        had_data: false
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798742015.8948
        version: 3.5.36
        logged:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n1
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.11:2380
          listen-peer-urls: https://192.0.2.11:2380
          advertise-client-urls: https://192.0.2.11:2379
          listen-client-urls: https://192.0.2.11:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id010
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-enabled: 'false'
          compact-check-time-interval: 1m0s
          auto-compaction-mode: ''
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
          client-cert-auth: 'true'
          crl-file: ''
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings: *id015
        ready_at: 1798742034.0294
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798742031.7722
        version: 3.5.36
        logged:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n1
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.11:2380
          listen-peer-urls: https://192.0.2.11:2380
          advertise-client-urls: https://192.0.2.11:2379
          listen-client-urls: https://192.0.2.11:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-enabled: 'false'
          compact-check-time-interval: 1m0s
          auto-compaction-mode: ''
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
          client-cert-auth: 'true'
          crl-file: ''
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 8
        highest_revision: 8
        earlier_revision: 1
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"202584567510663893","member_id":"2844525251941016472","revision":"16","raft_term":"4"}}']
      warnings:
      - !evidence.LogGroup {key: &id025 'port check: rejected connection on peer endpoint: bad certificate', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=192.0.2.13:49536)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2026-12-31T18:35:03.218326Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:49536","server-name":"","error":"remote error: tls: bad certificate"}', times: 1010, first: 1798742032.1849, last: 1798742103.2183}
      - !evidence.LogGroup {key: 'peers: : unknown certificate authority', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: unknown certificate authority (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=c753786a98433735 rtt=0s)', error: 'remote error: tls: unknown certificate authority', example: &id029 '{"level":"warn","ts":"2026-12-31T18:35:02.875163Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: unknown certificate authority"}', times: 62, first: 1798742034.3065, last: 1798742102.8752}
      - !evidence.LogGroup
        key: 'slow: leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk: '
        topic: !evidence.LogTopic SLOW
        text: leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk (to=c753786a98433735 heartbeat-interval=100ms expected-duration=200ms exceeded-duration=18.533845ms)
        error: ''
        example: &id028 '{"level":"warn","ts":"2026-12-31T18:34:49.200105Z","caller":"etcdserver/raft.go:428","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"c753786a98433735","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"18.533845ms"}'
        times: 8
        first: 1798742057.2835
        last: 1798742089.2001
    n2: !evidence.NodeEvidence
      probes: *id016
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::204b:f8ff:feaa:6ff3']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id017
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742010.6981}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798742014.6099}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742014.071}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798742015.3861}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798742015.256}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798742031.3432}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 958, mode: 420, owner: root, group: root, changed: 1798742031.342}
        /etc/etcd/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798742015.3861}
        /etc/etcd/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798742031.3433}
        /var/lib/etcd/data: &id018 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742031.8061}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742032.3171}
        /var/lib/etcd/data/member/snap: *id018
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16969728, mode: 384, owner: etcd, group: etcd, changed: 1798742055.7781}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742032.3741}
        *id019 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742101.4141}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 29}, *id020, *id021]
        unlimited: *id022
        resident: 69844992
        file_systems: *id023
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742030.58
      booted: 1798740604
      clock: [-2.4844, 0.8149]
      starts:
      - !evidence.Start
        settings: &id024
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
        ready_at: 1798742016.9186
        had_data: false
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798742015.9876
        version: 3.5.36
        logged:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n2
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.12:2380
          listen-peer-urls: https://192.0.2.12:2380
          advertise-client-urls: https://192.0.2.12:2379
          listen-client-urls: https://192.0.2.12:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id010
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-enabled: 'false'
          compact-check-time-interval: 1m0s
          auto-compaction-mode: ''
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
          client-cert-auth: 'true'
          crl-file: ''
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings: *id024
        ready_at: 1798742034.0617
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798742031.7881
        version: 3.5.36
        logged:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n2
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.12:2380
          listen-peer-urls: https://192.0.2.12:2380
          advertise-client-urls: https://192.0.2.12:2379
          listen-client-urls: https://192.0.2.12:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-enabled: 'false'
          compact-check-time-interval: 1m0s
          auto-compaction-mode: ''
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
          client-cert-auth: 'true'
          crl-file: ''
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 8
        highest_revision: 8
        earlier_revision: 1
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"202584567510663893","member_id":"16018616955962570167","revision":"16","raft_term":"4"}}']
      warnings:
      - !evidence.LogGroup {key: *id025, topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=192.0.2.13:38104)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2026-12-31T18:35:03.469497Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:38104","server-name":"","error":"remote error: tls: bad certificate"}', times: 1095, first: 1798742031.9147, last: 1798742103.4695}
      - !evidence.LogGroup {key: 'peers: : unknown certificate authority', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: unknown certificate authority (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=c753786a98433735 rtt=0s)', error: 'remote error: tls: unknown certificate authority', example: &id031 '{"level":"warn","ts":"2026-12-31T18:35:02.831602Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: unknown certificate authority"}', times: 28, first: 1798742037.6932, last: 1798742102.8316}
      - !evidence.LogGroup {key: 'slow: apply request took too long: ', topic: !evidence.LogTopic SLOW, text: 'apply request took too long (took=143.164708ms expected-duration=100ms prefix=read-only range  request=key:"health"  response=range_response_count:0 size:4)', error: '', example: &id030 '{"level":"warn","ts":"2026-12-31T18:34:16.185632Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"143.164708ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"range_response_count:0 size:4"}', times: 2, first: 1798742035.9855, last: 1798742056.1856}
    n3: !evidence.NodeEvidence
      probes: *id016
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::484f:27ff:fed7:ddc3']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id017
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742012.4181}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798742014.9984}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742014.6099}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798742015.5581}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798742015.4301}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798742031.3537}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 958, mode: 420, owner: root, group: root, changed: 1798742031.3434}
        /etc/etcd/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798742015.5581}
        /etc/etcd/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798742031.3539}
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742016.089}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742016.537}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742016.0893}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742018.1021}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742016.5621}
        *id019 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742018.8901}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 34}, *id020, *id021]
        unlimited: *id022
        resident: 53415936
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474598912, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id026}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742014.99
      booted: 1798740604
      clock: [-2.3095, 1.1963]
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
        ready_at: 1798742016.9933
        had_data: false
        member_id: c753786a98433735
        cluster_id: 2cfb9973f7302d5
        began_at: 1798742016.087
        version: 3.5.36
        logged:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n3
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.13:2380
          listen-peer-urls: https://192.0.2.13:2380
          advertise-client-urls: https://192.0.2.13:2379
          listen-client-urls: https://192.0.2.13:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id010
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          pre-vote: 'true'
          initial-corrupt-check: 'false'
          corrupt-check-time-interval: 0s
          compact-check-time-enabled: 'false'
          compact-check-time-interval: 1m0s
          auto-compaction-mode: ''
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
          client-cert-auth: 'true'
          crl-file: ''
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - '{"level":"warn","ts":"2026-12-31T18:34:56.819291Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"5.113167ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}'
      - '{"level":"warn","ts":"2026-12-31T18:34:56.884723Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"12.526759ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}'
      - '{"level":"warn","ts":"2026-12-31T18:34:56.921988Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}'
      - '{"level":"warn","ts":"2026-12-31T18:34:56.998718Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}'
      - '{"level":"warn","ts":"2026-12-31T18:35:01.358602Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:55330","server-name":"","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}'
      last_logged: 1798742101.3586
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [200, '{"header":{"cluster_id":"202584567510663893","member_id":"14362956035831052085","revision":"8","raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: certificate signed by unknown authority'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate signed by unknown authority (remote-addr=192.0.2.11:55754)'
        error: &id027 'tls: failed to verify certificate: x509: certificate signed by unknown authority'
        example: '{"level":"warn","ts":"2026-12-31T18:35:03.379865Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:55754","server-name":"","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}'
        times: 1771
        first: 1798742049.5558
        last: 1798742103.3799
      - !evidence.LogGroup
        key: 'peers: : certificate signed by unknown authority'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: tls: failed to verify certificate: x509: certificate signed by unknown authority (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=2779c8a54c92a398 rtt=0s)'
        error: *id027
        example: &id033 '{"level":"warn","ts":"2026-12-31T18:35:01.999053Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}'
        times: 44
        first: 1798742051.6874
        last: 1798742101.9991
      - !evidence.LogGroup {key: 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=3978264848831226383 retry-timeout=500ms)', error: '', example: '{"level":"warn","ts":"2026-12-31T18:35:03.310504Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":3978264848831226383,"retry-timeout":"500ms"}', times: 4, first: 1798742101.7574, last: 1798742103.3105}
      - !evidence.LogGroup
        key: 'slow: request stats of a slow call: '
        topic: !evidence.LogTopic SLOW
        text: request stats of a slow call (start time=2026-12-31T18:34:11.196093Z time spent=3.496061998s remote=192.0.2.100:44454 response type=/etcdserverpb.KV/Put request count=1 request size=4012 response count=0 response size=0 request content=key:"/new/n3" value_size:4000 )
        error: ''
        example: &id032 '{"level":"warn","ts":"2026-12-31T18:34:14.692188Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T18:34:11.196093Z","time spent":"3.496061998s","remote":"192.0.2.100:44454","response type":"/etcdserverpb.KV/Put","request count":1,"request size":4012,"response count":0,"response size":0,"request content":"key:\"/new/n3\" value_size:4000 "}'
        times: 1
        first: 1798742054.6922
        last: 1798742054.6922
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'https://192.0.2.11:2379', name: n1, health: true, took: 0.3054}, !health.EndpointHealth {endpoint: 'https://192.0.2.12:2379', name: n2, health: true, took: 0.1903}, !health.EndpointHealth {endpoint: 'https://192.0.2.13:2379', name: n3, health: false, took: 5.4573, error: context deadline exceeded}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [!health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources:
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'n2: no result within 5 s', row: de4d8f404d32b5b7, code: logs}
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'n3: no result within 5 s', row: c753786a98433735, code: logs}
hashes: []
plans: [[!health.Remedy {action: harden}, !health.Remedy {action: harden}]]
refused_commands: []
logs:
  2779c8a54c92a398: !logs.Log
    recent:
    - [1798742018.8959, '{"level":"warn","ts":"2026-12-31T18:33:38.895876Z","caller":"embed/serve.go:245","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798742018.8959, '{"level":"warn","ts":"2026-12-31T18:33:38.895937Z","caller":"embed/serve.go:247","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798742019.0254, '{"level":"warn","ts":"2026-12-31T18:33:39.025437Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"2779c8a54c92a398","remote-peer-id":"c753786a98433735","error":"context canceled"}']
    - [1798742019.0336, '{"level":"warn","ts":"2026-12-31T18:33:39.033564Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798742019.041, '{"level":"warn","ts":"2026-12-31T18:33:39.041046Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798742019.0742, '{"level":"warn","ts":"2026-12-31T18:33:39.074194Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}']
    - [1798742019.0742, '{"level":"warn","ts":"2026-12-31T18:33:39.074235Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"de4d8f404d32b5b7","error":"failed to read de4d8f404d32b5b7 on stream MsgApp v2 (context canceled)"}']
    - [1798742019.0906, '{"level":"warn","ts":"2026-12-31T18:33:39.090622Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7","error":"http: read on closed response body"}']
    - [1798742019.1009, '{"level":"warn","ts":"2026-12-31T18:33:39.100855Z","caller":"rafthttp/http.go:413","msg":"failed to find remote peer in cluster","local-member-id":"2779c8a54c92a398","remote-peer-id-stream-handler":"2779c8a54c92a398","remote-peer-id-from":"c753786a98433735","cluster-id":"2cfb9973f7302d5"}']
    - [1798742031.7724, '{"level":"warn","ts":"2026-12-31T18:33:51.772431Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798742032.2296, '{"level":"warn","ts":"2026-12-31T18:33:52.229612Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798742089.2001, *id028]
    - [1798742102.8744, '{"level":"warn","ts":"2026-12-31T18:35:02.874439Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: unknown certificate authority"}']
    - [1798742102.8749, '{"level":"warn","ts":"2026-12-31T18:35:02.874949Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://192.0.2.13:2380/version","remote-member-id":"c753786a98433735","error":"Get \"https://192.0.2.13:2380/version\": remote error: tls: unknown certificate authority"}']
    - [1798742102.875, '{"level":"warn","ts":"2026-12-31T18:35:02.874981Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"c753786a98433735","error":"Get \"https://192.0.2.13:2380/version\": remote error: tls: unknown certificate authority"}']
    - [1798742102.8752, *id029]
    - [1798742106.9414, '{"level":"warn","ts":"2026-12-31T18:35:06.941446Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:58662","server-name":"","error":"remote error: tls: bad certificate"}']
    startup_error: ''
    slow_clients: []
  de4d8f404d32b5b7: !logs.Log
    recent:
    - [1798742019.0149, '{"level":"warn","ts":"2026-12-31T18:33:39.014861Z","caller":"embed/serve.go:245","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798742019.0149, '{"level":"warn","ts":"2026-12-31T18:33:39.014899Z","caller":"embed/serve.go:247","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798742019.0376, '{"level":"warn","ts":"2026-12-31T18:33:39.037579Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398","error":"EOF"}']
    - [1798742019.0379, '{"level":"warn","ts":"2026-12-31T18:33:39.037919Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398","error":"EOF"}']
    - [1798742019.1063, '{"level":"warn","ts":"2026-12-31T18:33:39.106344Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2779c8a54c92a398","error":"failed to dial 2779c8a54c92a398 on stream MsgApp v2 (EOF)"}']
    - [1798742019.4635, '{"level":"warn","ts":"2026-12-31T18:33:39.463503Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398"}']
    - [1798742021.6667, '{"level":"warn","ts":"2026-12-31T18:33:41.666660Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798742021.6668, '{"level":"warn","ts":"2026-12-31T18:33:41.666813Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798742022.9887, '{"level":"warn","ts":"2026-12-31T18:33:42.988737Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://192.0.2.11:2380/version","remote-member-id":"2779c8a54c92a398","error":"Get \"https://192.0.2.11:2380/version\": dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798742022.9888, '{"level":"warn","ts":"2026-12-31T18:33:42.988830Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"2779c8a54c92a398","error":"Get \"https://192.0.2.11:2380/version\": dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798742024.9617, '{"level":"warn","ts":"2026-12-31T18:33:44.961697Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398"}']
    - [1798742026.0146, '{"level":"warn","ts":"2026-12-31T18:33:46.014585Z","caller":"etcdserver/server.go:1609","msg":"leadership transfer failed","local-member-id":"de4d8f404d32b5b7","error":"etcdserver: request timed out, leader transfer took too long"}']
    - [1798742026.0149, '{"level":"warn","ts":"2026-12-31T18:33:46.014866Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"c753786a98433735"}']
    - [1798742026.0149, '{"level":"warn","ts":"2026-12-31T18:33:46.014911Z","caller":"rafthttp/stream.go:286","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"c753786a98433735"}']
    - [1798742026.0162, '{"level":"warn","ts":"2026-12-31T18:33:46.016161Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"c753786a98433735","error":"context canceled"}']
    - [1798742026.0162, '{"level":"warn","ts":"2026-12-31T18:33:46.016204Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c753786a98433735","error":"failed to read c753786a98433735 on stream MsgApp v2 (context canceled)"}']
    - [1798742026.0163, '{"level":"warn","ts":"2026-12-31T18:33:46.016303Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"c753786a98433735","error":"context canceled"}']
    - [1798742031.7883, '{"level":"warn","ts":"2026-12-31T18:33:51.788324Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798742032.3924, '{"level":"warn","ts":"2026-12-31T18:33:52.392448Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798742056.1856, *id030]
    - [1798742102.8315, '{"level":"warn","ts":"2026-12-31T18:35:02.831475Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: unknown certificate authority"}']
    - [1798742102.8316, *id031]
    - [1798742106.8783, '{"level":"warn","ts":"2026-12-31T18:35:06.878275Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:49258","server-name":"","error":"remote error: tls: bad certificate"}']
    startup_error: ''
    slow_clients: ['address not logged: health: 2 requests, 8 B returned']
  c753786a98433735: !logs.Log
    recent:
    - [1798742054.6922, *id032]
    - [1798742101.9991, *id033]
    - [1798742106.1843, '{"level":"warn","ts":"2026-12-31T18:35:06.184271Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"4.93804412s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"context canceled"}']
    - [1798742106.1866, '{"level":"warn","ts":"2026-12-31T18:35:06.186556Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2026-12-31T18:35:01.246149Z","time spent":"4.940370919s","remote":"192.0.2.13:52366","response type":"/etcdserverpb.KV/Range","request count":0,"request size":8,"response count":0,"response size":0,"request content":"key:\"health\" "}']
    - [1798742106.1866, '2026/12/31 18:35:06 WARNING: [core] [Server #5] grpc: Server.processUnaryRPC failed to write status: connection error: desc = "transport is closing"']
    - [1798742106.8242, '{"level":"warn","ts":"2026-12-31T18:35:06.824229Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"5.113167ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}']
    - [1798742106.9472, '{"level":"warn","ts":"2026-12-31T18:35:06.947165Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:40560","server-name":"","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}']
    - [1798742106.9927, '{"level":"warn","ts":"2026-12-31T18:35:06.992708Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":3978264848831226390,"retry-timeout":"500ms"}']
    - [1798742106.9928, '{"level":"warn","ts":"2026-12-31T18:35:06.992841Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}']
    - [1798742106.9929, '{"level":"warn","ts":"2026-12-31T18:35:06.992925Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"12.526759ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority"}']
    startup_error: ''
    slow_clients: ['192.0.2.100: /new/n3: 1 request, 0 B returned', '192.0.2.13 (host of n3): health: 1 request, 0 B returned']
