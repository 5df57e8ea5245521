about: the server certificates lack clientAuth
expected:
  first: warning certificate-breaks-gateway confirmed
  members:
  - n1
  - n2
  - n3
  manual: replace it, set client-cert-file to a trusted one, or set enable-grpc-gateway to false
  others:
  - version-has-issues

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.11:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 202584567510663893, member_id: 2844525251941016472, revision: 14, raft_term: 13, version: 3.4.23, db_size: 192512, leader: 14362956035831052085, raft_index: 30, raft_applied_index: 30, db_size_in_use: 192512}, reason: '', rtt: 0.0376, read_at: 785.7008, answered_at: 785.7008, mean_rtt: 0.0945, rtt_step: 0.2, answering_since: 781.4246}
      member: &id001 !cluster.Member {id: 2844525251941016472, name: n1, peer_urls: ['https://192.0.2.11:2380'], client_urls: ['https://192.0.2.11:2379']}
      node: &id004 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 46; pid file /run/etcd/etcd.pid
        pid: 46
        member_name: n1
        peer_urls: ['https://192.0.2.11:2380']
        client_urls: ['https://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474574336, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: https://192.0.2.12:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 202584567510663893, member_id: 16018616955962570167, revision: 14, raft_term: 13, version: 3.4.23, db_size: 192512, leader: 14362956035831052085, raft_index: 30, raft_applied_index: 30, db_size_in_use: 192512}, reason: '', rtt: 0.0115, read_at: 785.671, answered_at: 785.671, mean_rtt: 0.0295, rtt_step: 0.05, answering_since: 781.6161}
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
        disks: [[21474574336, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: https://192.0.2.13:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 202584567510663893, member_id: 14362956035831052085, revision: 14, raft_term: 13, version: 3.4.23, db_size: 192512, leader: 14362956035831052085, raft_index: 30, raft_applied_index: 30, db_size_in_use: 192512}, reason: '', rtt: 0.0323, read_at: 785.6927, answered_at: 785.6927, mean_rtt: 0.1081, rtt_step: 0.2, answering_since: 781.462}
      member: &id003 !cluster.Member {id: 14362956035831052085, name: n3, peer_urls: ['https://192.0.2.13:2380'], client_urls: ['https://192.0.2.13:2379']}
      node: &id006 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 46; pid file /run/etcd/etcd.pid
        pid: 46
        member_name: n3
        peer_urls: ['https://192.0.2.13:2380']
        client_urls: ['https://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474570240, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members: [*id001, *id002, *id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    - *id005
    - *id006
    taken_at: 786.3684
    wall_time: 1798741391.2656
    seq: 32
    history: [[781.4246, 14]]
    measures:
      https://192.0.2.13:2379: !measures.Measures
        at: 785.7173
        member: c753786a98433735
        started: 1798741369.67
        uptime: 20.8297
        seconds: 3.9269
        active_peers: !set [2779c8a54c92a398, de4d8f404d32b5b7]
        proposals: 0.0
        calls: 6.0
        size: 192512.0
        in_use: 192512.0
        quota: 2147483648.0
        memory: 33968128.0
        own_memory: 40424712.0
        files: 31.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.1149, 0.3282]
        traffic:
        - !traffic.Traffic {seconds: 3.9269, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}, held: &id007 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 525.0, cpu: 0.08}
        - !traffic.Traffic
          seconds: 20.8297
          methods: &id009 {MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}, Txn: !traffic.Calls {codes: {OK: 1}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 31}
          received: 4164.0
          sent: 41933.0
          cpu: 0.45
      https://192.0.2.12:2379: !measures.Measures
        at: 785.7001
        member: de4d8f404d32b5b7
        started: 1798741369.58
        uptime: 20.8465
        seconds: 3.8844
        active_peers: !set [2779c8a54c92a398, c753786a98433735]
        proposals: 0.0
        calls: 5.0
        size: 192512.0
        in_use: 192512.0
        quota: 2147483648.0
        memory: 32047104.0
        own_memory: 38073608.0
        files: 30.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.1709, 0.4027]
        traffic:
        - !traffic.Traffic {seconds: 3.8844, methods: &id008 {Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}, held: *id007, sent: 300.0, cpu: 0.07}
        - !traffic.Traffic
          seconds: 20.8465
          methods: {MemberList: !traffic.Calls {codes: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 6}, ours: {OK: 6}}, Txn: !traffic.Calls {codes: {OK: 1}}}
          held: &id010 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 30}
          received: 4164.0
          sent: 41648.0
          cpu: 0.42
      https://192.0.2.11:2379: !measures.Measures
        at: 785.7247
        member: 2779c8a54c92a398
        started: 1798741369.51
        uptime: 20.8047
        seconds: 3.9794
        active_peers: !set [c753786a98433735, de4d8f404d32b5b7]
        proposals: 0.0
        calls: 5.0
        size: 192512.0
        in_use: 192512.0
        quota: 2147483648.0
        memory: 33615872.0
        own_memory: 40105224.0
        files: 30.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 44.0
        compact_revision: -1.0
        clock: [-0.3073, 0.3781]
        traffic:
        - !traffic.Traffic {seconds: 3.9794, methods: *id008, held: *id007, sent: 295.0, cpu: 0.06}
        - !traffic.Traffic
          seconds: 20.8047
          methods: *id009
          held: *id010
          received: 4164.0
          sent: 41921.0
          cpu: 0.41
    facts: !facts.ClusterFacts
      certificates:
      - &id013 !facts.CertificateFact
        role: !facts.Role SERVER
        member: n1
        certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth], not_before: 1796149370.0, not_after: 1833301370.0, is_ca: false, fingerprint: 52a19774d7fdf759d2b331b4c3be368d130b89423e5b9f80f28251999ecdb19a}
        file: /etc/etcd/pki/server.crt
        url: https://192.0.2.11:2379
        problems: &id011 [!facts.Problem {text: 'lacks the extended key usage clientAuth, so etcd''s HTTP API fails: its JSON gateway connects to etcd with this certificate', is_fatal: false, usage: clientAuth, breaks_gateway: true}]
      - &id015 !facts.CertificateFact
        role: !facts.Role SERVER
        member: n2
        certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth], not_before: 1796149370.0, not_after: 1833301370.0, is_ca: false, fingerprint: 62255e5611c24e2abb4ba4138585e8f8585787effd0da0a243d0c89acd4761d0}
        file: /etc/etcd/pki/server.crt
        url: https://192.0.2.12:2379
        problems: *id011
      - &id016 !facts.CertificateFact
        role: !facts.Role SERVER
        member: n3
        certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth], not_before: 1796149370.0, not_after: 1833301370.0, is_ca: false, fingerprint: 36b14db8a3ef59dd868394aa1954f9bb3c9f110df61e5d2b7759b032ead16e69}
        file: /etc/etcd/pki/server.crt
        url: https://192.0.2.13:2379
        problems: *id011
      settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}
      certificate_count: 8
      valid_since: 1798741385.109
      storage: &id018 {n1: &id012 !mounts.NodeStorage {has_data: true}, n2: *id012, n3: *id012}
    location: !location.Location {sites: [['https://192.0.2.11:2380', n1#df5b434a06dd /var/lib/etcd/data], ['https://192.0.2.11:2380', 'n1#df5b434a06dd https://192.0.2.11:2379'], ['https://192.0.2.12:2380', n2#ac4582edefb4 /var/lib/etcd/data], ['https://192.0.2.12:2380', 'n2#ac4582edefb4 https://192.0.2.12:2379'], ['https://192.0.2.13:2380', n3#441f22fc7e95 /var/lib/etcd/data], ['https://192.0.2.13:2380', 'n3#441f22fc7e95 https://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [], usages: [clientAuth], not_before: 1796149360.0, not_after: 1833301360.0, is_ca: false, fingerprint: 87416bdbc64037eae980b0e4f4775ea06173f332c87eb80bfb0a872a390edc14}, file: /run/console/admin.pem}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796149358.0, not_after: 2114101358.0, is_ca: true, fingerprint: &id014 70a42258aec4fa58544b9795d9d7882f0bb75725d45e3932cd7b8baf2f34b8c3}, file: /run/console/ca.pem}
    - *id013
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796149360.0, not_after: 1833301360.0, is_ca: false, fingerprint: 7aef314b96c7afbbec4edab5610b947a183467fcd2d1f277cef96774ec428849}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.11:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796149358.0, not_after: 2114101358.0, is_ca: true, fingerprint: *id014}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796149358.0, not_after: 2114101358.0, is_ca: true, fingerprint: *id014}, file: /etc/etcd/pki/ca.crt}
    - *id015
    - !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796149360.0, not_after: 1833301360.0, is_ca: false, fingerprint: 97ae1db7e7e6639190a49599fce428588e89d1f8bea39a2cddd7034d3afc486c}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.12:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796149358.0, not_after: 2114101358.0, is_ca: true, fingerprint: *id014}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796149358.0, not_after: 2114101358.0, is_ca: true, fingerprint: *id014}, file: /etc/etcd/pki/ca.crt}
    - *id016
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796149360.0, not_after: 1833301360.0, is_ca: false, fingerprint: cc02611b5def9876e1ab8e1cbf2377f111ee4264faf8a2457991dc20b1a7b182}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.13:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796149358.0, not_after: 2114101358.0, is_ca: true, fingerprint: *id014}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796149358.0, not_after: 2114101358.0, is_ca: true, fingerprint: *id014}, file: /etc/etcd/pki/ca.crt}
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id017 'n1=https://192.0.2.11:2380,n2=https://192.0.2.12:2380,n3=https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id017, where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id017, where: /etc/etcd/etcd.yaml}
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
    valid_since: 1798741385.109
    storage: *id018
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id025
        https://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id019 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        https://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id019, addresses: [192.0.2.12]}
        https://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id019, addresses: [192.0.2.13]}
        https://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 2cfb9973f7302d5, members: &id020 [!cluster.Member {id: 2844525251941016472, name: n1, peer_urls: ['https://192.0.2.11:2380'], client_urls: ['https://192.0.2.11:2379']}, !cluster.Member {id: 14362956035831052085, name: n3, peer_urls: ['https://192.0.2.13:2380'], client_urls: ['https://192.0.2.13:2379']}, !cluster.Member {id: 16018616955962570167, name: n2, peer_urls: ['https://192.0.2.12:2380'], client_urls: ['https://192.0.2.12:2379']}]}
        https://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 2cfb9973f7302d5, members: *id020}
        https://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 2cfb9973f7302d5, members: *id020}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::3406:48ff:fe7e:f3f8']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id026 !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798740836.6581}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798741358.6501}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798741360.2447}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798741359.8381}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 546, mode: 420, owner: etcd, group: etcd, changed: 1798741370.3777}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798741360.769}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798741360.8461}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798741360.7508}
        /etc/etcd/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798741370.3778}
        /etc/etcd/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798741360.8461}
        /var/lib/etcd/data: &id021 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798741370.5301}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798741370.5701}
        /var/lib/etcd/data/member/snap: *id021
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 192512, mode: 384, owner: etcd, group: etcd, changed: 1798741379.3461}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798741370.5781}
        &id028 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798741398.0941}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id040 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 30}, &id029 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id030 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id031 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 39702528
        file_systems: &id041 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474570240, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id032 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636487680, size: 12636766208, free_inodes: 3085026, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798741369.51
      booted: 1798740604
      clock: [-1.7968, 0.9048]
      starts:
      - !evidence.Start
        settings: &id022 {peer-cert-file: /etc/etcd/pki/peer.crt, peer-key-file: /etc/etcd/pki/peer.key, peer-trusted-ca-file: /etc/etcd/pki/ca.crt, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'https://192.0.2.11:2379', cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, trusted-ca-file: /etc/etcd/pki/ca.crt}
        ready_at: 1798741362.299
        had_data: false
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798741361.1646
        version: 3.4.23
        logged: &id023 {peer-cert-file: /etc/etcd/pki/peer.crt, peer-key-file: /etc/etcd/pki/peer.key, peer-trusted-ca-file: /etc/etcd/pki/ca.crt, peer-client-cert-auth: 'true', peer-crl-file: '', name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'https://192.0.2.11:2379', cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, trusted-ca-file: /etc/etcd/pki/ca.crt, client-cert-auth: 'true', crl-file: '', peer address: '192.0.2.11:2380'}
      - !evidence.Start
        settings: *id022
        ready_at: 1798741378.1532
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798741370.5352
        version: 3.4.23
        logged: *id023
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: &id044 [503, '{"error":"connection closed","message":"connection closed","code":14}']
      warnings:
      - !evidence.LogGroup
        key: &id035 'other: embed: rejected connection from # : certificate specifies an incompatible key usage'
        topic: !evidence.LogTopic OTHER
        text: 'embed: rejected connection from "192.0.2.11:39270" (error "tls: failed to verify client certificate: x509: certificate specifies an incompatible key usage", ServerName "")'
        error: &id036 'tls: failed to verify client certificate: x509: certificate specifies an incompatible key usage'
        example: '2026-12-31 18:23:13.783243 I | embed: rejected connection from "192.0.2.11:39270" (error "tls: failed to verify client certificate: x509: certificate specifies an incompatible key usage", ServerName "")'
        times: 6
        first: 1798741378.1905
        last: 1798741393.7832
      - !evidence.LogGroup {key: &id045 'waiting: etcdserver: publish error: etcdserver: request timed out: ', topic: !evidence.LogTopic WAITING, text: 'etcdserver: publish error: etcdserver: request timed out', error: '', example: &id047 '2026-12-31 18:22:57.651961 E | etcdserver: publish error: etcdserver: request timed out', times: 1, first: 1798741377.652, last: 1798741377.652}
      - !evidence.LogGroup
        key: 'other: WARNING: #/#/# #:#:# [core] grpc: addrConn.createTransport failed to connect to {#:# #:# <nil> # <nil>}. Err: write tcp #:#->#:#: write: broken pipe. Reconnecting...: '
        topic: !evidence.LogTopic OTHER
        text: &id024 'WARNING: 2026/12/31 18:23:03 [core] grpc: addrConn.createTransport failed to connect to {192.0.2.11:2379 192.0.2.11:2379 <nil> 0 <nil>}. Err: write tcp 192.0.2.11:60366->192.0.2.11:2379: write: broken pipe. Reconnecting...'
        error: ''
        example: *id024
        times: 1
        first: 1798741383.3944
        last: 1798741383.3944
    n2: !evidence.NodeEvidence
      probes: *id025
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::9471:5aff:fe68:c06b']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id026
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798741358.9861}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798741360.5563}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798741360.2447}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 542, mode: 420, owner: etcd, group: etcd, changed: 1798741370.3787}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798741360.8768}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798741360.9341}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798741360.8641}
        /etc/etcd/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798741370.3788}
        /etc/etcd/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798741360.9341}
        /var/lib/etcd/data: &id027 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798741370.6501}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798741370.6741}
        /var/lib/etcd/data/member/snap: *id027
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 192512, mode: 384, owner: etcd, group: etcd, changed: 1798741379.3061}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798741370.6821}
        *id028 : &id039 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798741398.0861}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 29}, *id029, *id030]
        unlimited: *id031
        resident: 38449152
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474574336, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: *id032}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798741369.58
      booted: 1798740604
      clock: [-2.0002, 0.9219]
      starts:
      - !evidence.Start
        settings: &id033 {peer-cert-file: /etc/etcd/pki/peer.crt, peer-key-file: /etc/etcd/pki/peer.key, peer-trusted-ca-file: /etc/etcd/pki/ca.crt, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'https://192.0.2.12:2379', cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, trusted-ca-file: /etc/etcd/pki/ca.crt}
        ready_at: 1798741362.2899
        had_data: false
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798741361.2323
        version: 3.4.23
        logged: &id034 {peer-cert-file: /etc/etcd/pki/peer.crt, peer-key-file: /etc/etcd/pki/peer.key, peer-trusted-ca-file: /etc/etcd/pki/ca.crt, peer-client-cert-auth: 'true', peer-crl-file: '', name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'https://192.0.2.12:2379', cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, trusted-ca-file: /etc/etcd/pki/ca.crt, client-cert-auth: 'true', crl-file: '', peer address: '192.0.2.12:2380'}
      - !evidence.Start
        settings: *id033
        ready_at: 1798741378.0465
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798741370.6537
        version: 3.4.23
        logged: *id034
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: [503, '{"error":"write tcp 192.0.2.12:48076-\u003e192.0.2.12:2379: write: connection reset by peer","message":"write tcp 192.0.2.12:48076-\u003e192.0.2.12:2379: write: connection reset by peer","code":14}']
      warnings:
      - !evidence.LogGroup
        key: *id035
        topic: !evidence.LogTopic OTHER
        text: 'embed: rejected connection from "192.0.2.12:48076" (error "tls: failed to verify client certificate: x509: certificate specifies an incompatible key usage", ServerName "")'
        error: *id036
        example: '2026-12-31 18:23:14.835610 I | embed: rejected connection from "192.0.2.12:48076" (error "tls: failed to verify client certificate: x509: certificate specifies an incompatible key usage", ServerName "")'
        times: 6
        first: 1798741378.067
        last: 1798741394.8356
      - !evidence.LogGroup {key: 'port check: embed: rejected connection from # : EOF', topic: !evidence.LogTopic PORT_CHECK, text: 'embed: rejected connection from "192.0.2.12:39558" (error "EOF", ServerName "")', error: EOF, example: '2026-12-31 18:23:18.523946 I | embed: rejected connection from "192.0.2.12:39558" (error "EOF", ServerName "")', times: 3, first: 1798741397.9357, last: 1798741398.5239}
      - !evidence.LogGroup {key: 'waiting: etcdserver: publish error: etcdserver: request timed out, possibly due to previous leader failure: ', topic: !evidence.LogTopic WAITING, text: 'etcdserver: publish error: etcdserver: request timed out, possibly due to previous leader failure', error: '', example: &id050 '2026-12-31 18:22:57.746511 E | etcdserver: publish error: etcdserver: request timed out, possibly due to previous leader failure', times: 1, first: 1798741377.7465, last: 1798741377.7465}
      - !evidence.LogGroup
        key: 'other: WARNING: #/#/# #:#:# [core] grpc: addrConn.createTransport failed to connect to {#:# #:# <nil> # <nil>}. Err: write tcp #:#->#:#: write: connection reset by peer. Reconnecting...: '
        topic: !evidence.LogTopic OTHER
        text: &id037 'WARNING: 2026/12/31 18:23:14 [core] grpc: addrConn.createTransport failed to connect to {192.0.2.12:2379 192.0.2.12:2379 <nil> 0 <nil>}. Err: write tcp 192.0.2.12:48076->192.0.2.12:2379: write: connection reset by peer. Reconnecting...'
        error: ''
        example: *id037
        times: 1
        first: 1798741394.8356
        last: 1798741394.8356
    n3: !evidence.NodeEvidence
      probes: *id025
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::b439:74ff:fe5a:4718']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id026
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798741359.4421}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798741360.7283}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798741360.5563}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 542, mode: 420, owner: etcd, group: etcd, changed: 1798741370.3795}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798741360.9701}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798741361.0171}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798741360.9618}
        /etc/etcd/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798741370.3796}
        /etc/etcd/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798741361.0171}
        /var/lib/etcd/data: &id038 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798741370.6821}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798741370.7}
        /var/lib/etcd/data/member/snap: *id038
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 192512, mode: 384, owner: etcd, group: etcd, changed: 1798741379.3021}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798741370.7061}
        *id028 : *id039
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id040
        unlimited: *id031
        resident: 39821312
        file_systems: *id041
        mtu: {lo: 65536, eth0: 1500}
      started: 1798741369.67
      booted: 1798740604
      clock: [-1.7131, 0.9082]
      starts:
      - !evidence.Start
        settings: &id042 {peer-cert-file: /etc/etcd/pki/peer.crt, peer-key-file: /etc/etcd/pki/peer.key, peer-trusted-ca-file: /etc/etcd/pki/ca.crt, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'https://192.0.2.13:2379', cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, trusted-ca-file: /etc/etcd/pki/ca.crt}
        ready_at: 1798741362.3532
        had_data: false
        member_id: c753786a98433735
        cluster_id: 2cfb9973f7302d5
        began_at: 1798741361.3575
        version: 3.4.23
        logged: &id043 {peer-cert-file: /etc/etcd/pki/peer.crt, peer-key-file: /etc/etcd/pki/peer.key, peer-trusted-ca-file: /etc/etcd/pki/ca.crt, peer-client-cert-auth: 'true', peer-crl-file: '', name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'https://192.0.2.13:2379', cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, trusted-ca-file: /etc/etcd/pki/ca.crt, client-cert-auth: 'true', crl-file: '', peer address: '192.0.2.13:2380'}
      - !evidence.Start
        settings: *id042
        ready_at: 1798741378.0413
        member_id: c753786a98433735
        cluster_id: 2cfb9973f7302d5
        began_at: 1798741370.6786
        version: 3.4.23
        logged: *id043
      log: []
      log_command: tail -n 100 /var/log/etcd/etcd.log
      http_api: *id044
      warnings:
      - !evidence.LogGroup
        key: *id035
        topic: !evidence.LogTopic OTHER
        text: 'embed: rejected connection from "192.0.2.13:59248" (error "tls: failed to verify client certificate: x509: certificate specifies an incompatible key usage", ServerName "")'
        error: *id036
        example: '2026-12-31 18:23:14.533768 I | embed: rejected connection from "192.0.2.13:59248" (error "tls: failed to verify client certificate: x509: certificate specifies an incompatible key usage", ServerName "")'
        times: 6
        first: 1798741378.1524
        last: 1798741394.5338
      - !evidence.LogGroup {key: *id045, topic: !evidence.LogTopic WAITING, text: 'etcdserver: publish error: etcdserver: request timed out', error: '', example: &id049 '2026-12-31 18:22:57.749439 E | etcdserver: publish error: etcdserver: request timed out', times: 1, first: 1798741377.7494, last: 1798741377.7494}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'https://192.0.2.11:2379', name: n1, health: true, took: 0.1414}, !health.EndpointHealth {endpoint: 'https://192.0.2.12:2379', name: n2, health: true, took: 0.0852}, !health.EndpointHealth {endpoint: 'https://192.0.2.13:2379', name: n3, health: true, took: 0.08}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [!health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[!health.Remedy {action: harden}, !health.Remedy {action: harden}], [&id046 !health.Remedy {action: certs-renew}, *id046]]
refused_commands: []
logs:
  2779c8a54c92a398: !logs.Log
    recent:
    - [1798741363.2802, 'WARNING: 2026/12/31 18:22:43 [core] grpc: addrConn.createTransport failed to connect to {192.0.2.11:2379 192.0.2.11:2379 <nil> 0 <nil>}. Err: connection error: desc = "transport: Error while dialing dial tcp 192.0.2.11:2379: connect: connection refused". Reconnecting...']
    - [1798741363.4316, '2026-12-31 18:22:43.431612 W | rafthttp: lost the TCP streaming connection with peer de4d8f404d32b5b7 (stream MsgApp v2 reader)']
    - [1798741363.4656, '2026-12-31 18:22:43.465554 W | rafthttp: lost the TCP streaming connection with peer de4d8f404d32b5b7 (stream Message reader)']
    - [1798741363.4797, '2026-12-31 18:22:43.479660 E | rafthttp: failed to dial c753786a98433735 on stream Message (EOF)']
    - [1798741363.5095, '2026-12-31 18:22:43.509491 E | rafthttp: failed to dial de4d8f404d32b5b7 on stream Message (read tcp 192.0.2.11:58500->192.0.2.12:2380: read: connection reset by peer)']
    - [1798741363.786, '2026-12-31 18:22:43.786041 W | rafthttp: lost the TCP streaming connection with peer de4d8f404d32b5b7 (stream Message writer)']
    - [1798741363.786, 'raft2026/12/31 18:22:45 WARN: 2779c8a54c92a398 stepped down to follower since quorum is not active']
    - [1798741366.3894, '2026-12-31 18:22:46.389444 W | rafthttp: health check for peer de4d8f404d32b5b7 could not connect: dial tcp 192.0.2.12:2380: connect: connection refused']
    - [1798741369.6875, '2026-12-31 18:22:49.687469 W | rafthttp: lost the TCP streaming connection with peer de4d8f404d32b5b7 (stream MsgApp v2 writer)']
    - [1798741370.2829, '2026-12-31 18:22:50.282892 W | etcdserver: 2779c8a54c92a398 failed to transfer leadership (etcdserver: request timed out, leader transfer took too long)']
    - [1798741370.5354, &id048 '[WARNING] Deprecated ''--logger=capnslog'' flag is set; use ''--logger=zap'' flag instead']
    - [1798741370.5774, '2026-12-31 18:22:50.577403 W | auth: simple token is not cryptographically signed']
    - [1798741377.652, *id047]
    - [1798741383.3944, *id024]
    startup_error: ''
    slow_clients: []
  c753786a98433735: !logs.Log
    recent:
    - [1798741363.3772, 'WARNING: 2026/12/31 18:22:43 [core] grpc: addrConn.createTransport failed to connect to {192.0.2.13:2379 192.0.2.13:2379 <nil> 0 <nil>}. Err: connection error: desc = "transport: Error while dialing dial tcp 192.0.2.13:2379: connect: connection refused". Reconnecting...']
    - [1798741363.4142, '2026-12-31 18:22:43.414155 W | rafthttp: lost the TCP streaming connection with peer de4d8f404d32b5b7 (stream MsgApp v2 reader)']
    - [1798741363.4142, '2026-12-31 18:22:43.414175 E | rafthttp: failed to read de4d8f404d32b5b7 on stream MsgApp v2 (context canceled)']
    - [1798741363.4143, '2026-12-31 18:22:43.414325 W | rafthttp: lost the TCP streaming connection with peer de4d8f404d32b5b7 (stream Message reader)']
    - [1798741363.4737, '2026-12-31 18:22:43.473744 E | rafthttp: failed to find member 2779c8a54c92a398 in cluster 2cfb9973f7302d5']
    - [1798741370.6788, *id048]
    - [1798741370.7005, '2026-12-31 18:22:50.700486 W | auth: simple token is not cryptographically signed']
    - [1798741377.7494, *id049]
    startup_error: ''
    slow_clients: []
  de4d8f404d32b5b7: !logs.Log
    recent:
    - [1798741363.3221, 'WARNING: 2026/12/31 18:22:43 [core] grpc: addrConn.createTransport failed to connect to {192.0.2.12:2379 192.0.2.12:2379 <nil> 0 <nil>}. Err: connection error: desc = "transport: Error while dialing dial tcp 192.0.2.12:2379: connect: connection refused". Reconnecting...']
    - [1798741363.4612, '2026-12-31 18:22:43.461230 W | rafthttp: lost the TCP streaming connection with peer 2779c8a54c92a398 (stream MsgApp v2 reader)']
    - [1798741363.4613, '2026-12-31 18:22:43.461302 E | rafthttp: failed to read 2779c8a54c92a398 on stream MsgApp v2 (context canceled)']
    - [1798741363.4616, '2026-12-31 18:22:43.461568 W | rafthttp: lost the TCP streaming connection with peer 2779c8a54c92a398 (stream Message reader)']
    - [1798741363.5055, '2026-12-31 18:22:43.505468 E | rafthttp: failed to dial c753786a98433735 on stream MsgApp v2 (context canceled)']
    - [1798741370.6538, *id048]
    - [1798741370.6813, '2026-12-31 18:22:50.681341 W | auth: simple token is not cryptographically signed']
    - [1798741377.7465, *id050]
    - [1798741394.8356, *id037]
    startup_error: ''
    slow_clients: []
