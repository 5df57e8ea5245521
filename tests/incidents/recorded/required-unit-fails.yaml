about: a unit that etcd's unit requires has emptied the data directory of n1, and then failed
expected:
  first: critical unit-fails confirmed
  members:
  - n1
  manual: on n1, repair node-prepare.service (see `systemctl status node-prepare.service`), and run `systemctl start node-prepare.service`; then start etcd on n1, if it still has its data
  others:
  - version-has-issues

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.1:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id035 'connection refused: nothing listens on 192.0.2.1:2379 of n1', read_at: 1854.0147, has_failed: true}
      member: &id002 !cluster.Member {id: 5963007954519467392, name: n1, peer_urls: ['https://192.0.2.1:2380'], client_urls: ['https://192.0.2.1:2379']}
      node: &id005 !cluster.Node
        name: n1
        run_state: !cluster.RunState STOPPED
        detail: etcd-member.service inactive (dead) since Sat 2027-01-02 20:25:42 UTC
        member_name: n1
        peer_urls: ['https://192.0.2.1:2380']
        client_urls: ['https://192.0.2.1:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12239101952, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
    - !cluster.EndpointRow
      endpoint: https://192.0.2.2:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9194081748083796765, member_id: 5196876338504674865, revision: 46, raft_term: 2, version: 3.4.23, db_size: 40960, leader: 5196876338504674865, raft_index: 53, raft_applied_index: 53, db_size_in_use: 32768}, reason: '', rtt: 0.0218, read_at: 1854.0341, answered_at: 1854.0341, mean_rtt: 0.0573, rtt_step: 0.1, answering_since: 1849.8375}
      member: &id003 !cluster.Member {id: 5196876338504674865, name: n2, peer_urls: ['https://192.0.2.2:2380'], client_urls: ['https://192.0.2.2:2379']}
      node: &id006 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: &id001 pid 54; etcd-member.service active (running) since Sat 2027-01-02 20:25:36 UTC
        pid: 54
        member_name: n2
        peer_urls: ['https://192.0.2.2:2380']
        client_urls: ['https://192.0.2.2:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12239101952, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
    - !cluster.EndpointRow
      endpoint: https://192.0.2.3:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9194081748083796765, member_id: 14342939303244401434, revision: 46, raft_term: 2, version: 3.4.23, db_size: 40960, leader: 5196876338504674865, raft_index: 53, raft_applied_index: 53, db_size_in_use: 40960}, reason: '', rtt: 0.0407, read_at: 1854.0454, answered_at: 1854.0454, mean_rtt: 0.058, rtt_step: 0.1, answering_since: 1849.8427}
      member: &id004 !cluster.Member {id: 14342939303244401434, name: n3, peer_urls: ['https://192.0.2.3:2380'], client_urls: ['https://192.0.2.3:2379']}
      node: &id007 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: *id001
        pid: 54
        member_name: n3
        peer_urls: ['https://192.0.2.3:2380']
        client_urls: ['https://192.0.2.3:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12239101952, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
    members: [*id002, *id003, *id004]
    members_known: true
    alarms: []
    nodes:
    - *id005
    - *id006
    - *id007
    taken_at: 1854.1366
    wall_time: 1798921563.3073
    seq: 20
    history: [[1849.8375, 46]]
    measures:
      https://192.0.2.3:2379: !measures.Measures
        at: 1853.6392
        member: c70c5b4ddcdf0b1a
        started: 1798921535.74
        uptime: 26.7243
        seconds: 3.5979
        round_trips: {52c0dc2429f62580: 0.0}
        active_peers: !set [481f037ee2342e31]
        proposals: 0.0
        calls: 4.0
        size: 40960.0
        in_use: 40960.0
        quota: 2147483648.0
        memory: 35950592.0
        own_memory: 42636552.0
        files: 29.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 41.0
        compact_revision: -1.0
        clock: [-0.3457, 0.1543]
        traffic:
        - !traffic.Traffic {seconds: 3.5979, methods: &id008 {Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: &id009 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 236.0, cpu: 0.08}
        - !traffic.Traffic {seconds: 26.7243, methods: {Put: !traffic.Calls {codes: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}, held: &id010 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 29}, received: 22.0, sent: 349.0, cpu: 0.48}
      https://192.0.2.2:2379: !measures.Measures
        at: 1853.6217
        member: 481f037ee2342e31
        started: 1798921535.54
        uptime: 26.8932
        seconds: 3.6108
        round_trips: {52c0dc2429f62580: 0.0}
        active_peers: !set [c70c5b4ddcdf0b1a]
        lost_messages: {52c0dc2429f62580: 9.4162}
        proposals: 0.0
        calls: 4.0
        size: 40960.0
        in_use: 32768.0
        quota: 2147483648.0
        memory: 39514112.0
        own_memory: 44455176.0
        files: 29.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 41.0
        compact_revision: -1.0
        clock: [-0.3592, 0.1512]
        traffic:
        - !traffic.Traffic {seconds: 3.6108, methods: *id008, held: *id009, sent: 232.0, cpu: 0.08}
        - !traffic.Traffic {seconds: 26.8932, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 42}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}, held: *id010, received: 613.0, sent: 1599.0, cpu: 0.62}
    facts: !facts.ClusterFacts
      settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}
      certificate_count: 8
      valid_since: 1798921558.0376
      storage: &id014 {n1: !mounts.NodeStorage {has_data: false}, n2: &id011 !mounts.NodeStorage {has_data: true}, n3: *id011}
    location: !location.Location {sites: [['https://192.0.2.1:2380', n1#89af54545483 /var/lib/etcd], ['https://192.0.2.1:2380', n1#89af54545483 etcd-member.service], ['https://192.0.2.2:2380', n2#52352a0bf207 /var/lib/etcd], ['https://192.0.2.2:2380', n2#52352a0bf207 etcd-member.service], ['https://192.0.2.3:2380', n3#5251d4844e0d /var/lib/etcd], ['https://192.0.2.3:2380', n3#5251d4844e0d etcd-member.service]], addresses: [[host, '192.0.2.1:22'], [host, '192.0.2.2:22'], [host, '192.0.2.3:22']]}
    emptied_nodes: !set [n1]
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [clientAuth], not_before: 1798921528.0, not_after: 2058121528.0, is_ca: false, fingerprint: a6f3b9cbfdd08fb91ba94481c0b98ed6b0a65ab988b7e27205b953b60f838d32}, file: /srv/admin.crt}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798921528.0, not_after: 2114281528.0, is_ca: true, fingerprint: &id012 0fb1b69f8fbbb0e578dbd9839fcfcfcea3001bfeb273fb7cb5fff286ea0e9eac}, file: /srv/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n1, certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1798921529.0, not_after: 1830457529.0, is_ca: false, fingerprint: 4333de5adffd57c7ea33803afa0f280f67a700b52b0badd7975f92ddc24fa2a8}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1798921529.0, not_after: 1830457529.0, is_ca: false, fingerprint: 45b98f921efe6fb2427fe68ca2f6cd9a83e7a0e181073ef176158d8485848740}, file: /etc/etcd/pki/peer.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798921528.0, not_after: 2114281528.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798921528.0, not_after: 2114281528.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n2, certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1798921530.0, not_after: 1830457530.0, is_ca: false, fingerprint: 7562437cccb185aeddbeeb290d37e58cbc3d24a54c45b1bec5c936a3ce264076}, file: /etc/etcd/pki/server.crt, url: 'https://192.0.2.2:2379'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1798921530.0, not_after: 1830457530.0, is_ca: false, fingerprint: 24f70b092f6f2438e3f33191098d00f4258d166abb393807a287d81ad121148d}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.2:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798921528.0, not_after: 2114281528.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798921528.0, not_after: 2114281528.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n3, certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1798921531.0, not_after: 1830457531.0, is_ca: false, fingerprint: f2d49424215d809bc47fc95c01375aa330b4f5dc66b5ca991ffa5bf6423f8eb4}, file: /etc/etcd/pki/server.crt, url: 'https://192.0.2.3:2379'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1798921531.0, not_after: 1830457531.0, is_ca: false, fingerprint: 6731c6ce47d839552f0734595dbd9225e730e50f549d85fbd9975fbcbd9d267a}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.3:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798921528.0, not_after: 2114281528.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798921528.0, not_after: 2114281528.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    settings:
      n1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.1:2379,https://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.1:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.1:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id013 'n1=https://192.0.2.1:2380,n2=https://192.0.2.2:2380,n3=https://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
          cert-file: !setting.Setting {name: cert-file, value: /etc/etcd/pki/server.crt, where: /etc/etcd/etcd.conf}
          key-file: !setting.Setting {name: key-file, value: /etc/etcd/pki/server.key, where: /etc/etcd/etcd.conf}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /etc/etcd/pki/peer.crt, where: /etc/etcd/etcd.conf}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /etc/etcd/pki/peer.key, where: /etc/etcd/etcd.conf}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.conf}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.conf}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /etc/etcd/etcd.conf}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /etc/etcd/etcd.conf}
        is_verified: true
      n2: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.2:2379,https://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.2:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.2:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.2:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id013, where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
          cert-file: !setting.Setting {name: cert-file, value: /etc/etcd/pki/server.crt, where: /etc/etcd/etcd.conf}
          key-file: !setting.Setting {name: key-file, value: /etc/etcd/pki/server.key, where: /etc/etcd/etcd.conf}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /etc/etcd/pki/peer.crt, where: /etc/etcd/etcd.conf}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /etc/etcd/pki/peer.key, where: /etc/etcd/etcd.conf}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.conf}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.conf}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /etc/etcd/etcd.conf}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /etc/etcd/etcd.conf}
        is_verified: true
      n3: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.conf}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd/etcd.conf}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.3:2379,https://127.0.0.1:2379', where: /etc/etcd/etcd.conf}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.3:2379', where: /etc/etcd/etcd.conf}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.3:2380', where: /etc/etcd/etcd.conf}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id013, where: /etc/etcd/etcd.conf}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.conf}
          cert-file: !setting.Setting {name: cert-file, value: /etc/etcd/pki/server.crt, where: /etc/etcd/etcd.conf}
          key-file: !setting.Setting {name: key-file, value: /etc/etcd/pki/server.key, where: /etc/etcd/etcd.conf}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /etc/etcd/pki/peer.crt, where: /etc/etcd/etcd.conf}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /etc/etcd/pki/peer.key, where: /etc/etcd/etcd.conf}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.conf}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /etc/etcd/pki/ca.crt, where: /etc/etcd/etcd.conf}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /etc/etcd/etcd.conf}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /etc/etcd/etcd.conf}
        is_verified: true
    certificate_count: 8
    valid_since: 1798921558.0376
    storage: *id014
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id020
        https://192.0.2.2:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id015 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.2]}
        https://192.0.2.3:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id015, addresses: [192.0.2.3]}
        https://192.0.2.2:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.2], cluster_id: 7f97f0a3366feb1d, members: &id016 [!cluster.Member {id: 5196876338504674865, name: n2, peer_urls: ['https://192.0.2.2:2380'], client_urls: ['https://192.0.2.2:2379']}, !cluster.Member {id: 5963007954519467392, name: n1, peer_urls: ['https://192.0.2.1:2380'], client_urls: ['https://192.0.2.1:2379']}, !cluster.Member {id: 14342939303244401434, name: n3, peer_urls: ['https://192.0.2.3:2380'], client_urls: ['https://192.0.2.3:2379']}]}
        https://192.0.2.3:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.3], cluster_id: 7f97f0a3366feb1d, members: *id016}
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::f4ec:12ff:fe02:4a45']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: &id021 [/etc/etcd/etcd.conf, /etc/systemd/system/etcd-member.service]
      files:
        /var/lib/etcd/member: null
        /var/lib/etcd/member/snap: null
        /var/lib/etcd/member/snap/db: null
        /var/lib/etcd/member/wal: null
        /var/lib/etcd/member/wal/*: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798921528.8596}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798921528.8596}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 736, mode: 420, owner: root, group: root, changed: 1798921529.5836}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798921528.9796}
        /etc/systemd/system/etcd-member.service: !evidence.FileStatus {is_directory: false, size: 267, mode: 420, owner: root, group: root, changed: 1798921531.7543}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 120, mode: 493, owner: root, group: root, changed: 1798921533.5316}
        /etc/etcd/pki/server.crt: &id017 !evidence.FileStatus {is_directory: false, size: 656, mode: 420, owner: etcd, group: etcd, changed: 1798921529.5916}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: etcd, group: etcd, changed: 1798921529.5916}
        /etc/etcd/pki/peer.crt: *id017
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 591, mode: 420, owner: etcd, group: etcd, changed: 1798921529.5916}
        /etc/etcd/pki/server.key: &id018 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798921529.5916}
        /etc/etcd/pki/peer.key: *id018
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 40, mode: 448, owner: etcd, group: etcd, changed: 1798921542.7836}
      surroundings: !surroundings.Surroundings
        defined_in: &id025
          ETCD_NAME: /etc/etcd/etcd.conf
          ETCD_DATA_DIR: /etc/etcd/etcd.conf
          ETCD_LISTEN_CLIENT_URLS: /etc/etcd/etcd.conf
          ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd/etcd.conf
          ETCD_LISTEN_PEER_URLS: /etc/etcd/etcd.conf
          ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd/etcd.conf
          ETCD_INITIAL_CLUSTER: /etc/etcd/etcd.conf
          ETCD_INITIAL_CLUSTER_STATE: /etc/etcd/etcd.conf
          ETCD_CERT_FILE: /etc/etcd/etcd.conf
          ETCD_KEY_FILE: /etc/etcd/etcd.conf
          ETCD_PEER_CERT_FILE: /etc/etcd/etcd.conf
          ETCD_PEER_KEY_FILE: /etc/etcd/etcd.conf
          ETCD_TRUSTED_CA_FILE: /etc/etcd/etcd.conf
          ETCD_PEER_TRUSTED_CA_FILE: /etc/etcd/etcd.conf
          ETCD_CLIENT_CERT_AUTH: /etc/etcd/etcd.conf
          ETCD_PEER_CLIENT_CERT_AUTH: /etc/etcd/etcd.conf
          LimitNOFILE: /etc/systemd/system/etcd-member.service
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /etc/systemd/system/etcd-member.service}, &id026 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28903, where: systemd's default for TasksMax}, &id027 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: &id028 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12239085568, size: 12636766208, free_inodes: 3083642, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12239085568, size: 12636766208, free_inodes: 3083642, inodes: 3085148}}
        listeners: {22: sshd (pid 33)}
        mtu: {lo: 65536, eth0: 1500}
      failed_dependencies: [!surroundings.FailedDependency {unit: node-prepare.service, state: failed, last_line: no image with the tag vv3.2.26}]
      booted: 1798919709
      clock: [-0.7358, 0.8036]
      log: [Dependency failed for etcd-member.service - etcd., &id019 'etcd-member.service: Job etcd-member.service/start failed with result ''dependency''.']
      log_command: journalctl -n 100 -u etcd-member.service
      warnings:
      - !evidence.LogGroup {key: 'other: Dependency failed for etcd-member.service - etcd.: ', topic: !evidence.LogTopic OTHER, text: Dependency failed for etcd-member.service - etcd., error: '', example: Dependency failed for etcd-member.service - etcd., times: 1, first: 1798921543.0, last: 1798921543.0}
      - !evidence.LogGroup {key: 'other: etcd-member.service: Job etcd-member.service/start failed with result ''dependency''.: ', topic: !evidence.LogTopic OTHER, text: *id019, error: '', example: *id019, times: 1, first: 1798921543.0, last: 1798921543.0}
    n2: !evidence.NodeEvidence
      probes: *id020
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::e0ef:adff:fe8e:fc0b']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.2, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: *id021
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798921529.9596}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798921529.9596}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 736, mode: 420, owner: root, group: root, changed: 1798921530.5716}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798921530.0956}
        /etc/systemd/system/etcd-member.service: !evidence.FileStatus {is_directory: false, size: 267, mode: 420, owner: root, group: root, changed: 1798921531.7613}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 120, mode: 493, owner: root, group: root, changed: 1798921534.2156}
        /etc/etcd/pki/server.crt: &id022 !evidence.FileStatus {is_directory: false, size: 656, mode: 420, owner: etcd, group: etcd, changed: 1798921530.5796}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: etcd, group: etcd, changed: 1798921530.5796}
        /etc/etcd/pki/peer.crt: *id022
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 591, mode: 420, owner: etcd, group: etcd, changed: 1798921530.5796}
        /etc/etcd/pki/server.key: &id023 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798921530.5796}
        /etc/etcd/pki/peer.key: *id023
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798921535.7958}
        /var/lib/etcd/member: &id024 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798921535.9148}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798921535.7966}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 40960, mode: 384, owner: etcd, group: etcd, changed: 1798921544.4636}
        /var/lib/etcd/member/wal: *id024
        &id031 /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: &id032 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798921566.2996}
      surroundings: !surroundings.Surroundings
        defined_in: *id025
        limits: &id033 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 28, where: LimitNOFILE in /etc/systemd/system/etcd-member.service}, *id026, *id027]
        unlimited: &id034 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 40706048
        file_systems: *id028
        mtu: {lo: 65536, eth0: 1500}
      started: 1798921535.54
      booted: 1798919709
      clock: [-0.7657, 1.0737]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /etc/etcd/pki/peer.crt, peer-key-file: /etc/etcd/pki/peer.key, peer-trusted-ca-file: /etc/etcd/pki/ca.crt, name: n2, data-dir: /var/lib/etcd, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'https://192.0.2.2:2379', cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, trusted-ca-file: /etc/etcd/pki/ca.crt}
        ready_at: 1798921537.0
        had_data: false
        member_id: 481f037ee2342e31
        cluster_id: 7f97f0a3366feb1d
        began_at: 1798921536.0
        version: 3.4.23
        logged: {peer-cert-file: /etc/etcd/pki/peer.crt, peer-key-file: /etc/etcd/pki/peer.key, peer-trusted-ca-file: /etc/etcd/pki/ca.crt, peer-client-cert-auth: 'true', peer-crl-file: '', name: n2, data-dir: /var/lib/etcd, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'https://192.0.2.2:2379', cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, trusted-ca-file: /etc/etcd/pki/ca.crt, client-cert-auth: 'true', crl-file: '', peer address: '192.0.2.2:2380'}
        given:
          advertise-client-urls: https://192.0.2.2:2379
          cert-file: /etc/etcd/pki/server.crt
          client-cert-auth: 'true'
          data-dir: /var/lib/etcd
          initial-advertise-peer-urls: https://192.0.2.2:2380
          initial-cluster: *id013
          initial-cluster-state: new
          key-file: /etc/etcd/pki/server.key
          listen-client-urls: https://192.0.2.2:2379,https://127.0.0.1:2379
          listen-peer-urls: https://192.0.2.2:2380
          name: n2
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-client-cert-auth: 'true'
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          trusted-ca-file: /etc/etcd/pki/ca.crt
      log: []
      log_command: journalctl -n 100 -u etcd-member.service
      http_api: [200, '{"header":{"cluster_id":"9194081748083796765","member_id":"5196876338504674865","revision":"46","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'etcdserver: cannot get the version of member 52c0dc2429f62580 (Get "https://192.0.2.1:2380/version": dial tcp 192.0.2.1:2380: connect: connection refused)', error: 'Get "https://192.0.2.1:2380/version": dial tcp 192.0.2.1:2380: connect: connection refused', example: &id039 '2027-01-02 20:26:05.818845 W | etcdserver: cannot get the version of member 52c0dc2429f62580 (Get "https://192.0.2.1:2380/version": dial tcp 192.0.2.1:2380: connect: connection refused)', times: 29, first: 1798921541.0065, last: 1798921565.8188}
      - !evidence.LogGroup {key: 'port check: embed: rejected connection from # : EOF', topic: !evidence.LogTopic PORT_CHECK, text: 'embed: rejected connection from "192.0.2.2:60864" (error "EOF", ServerName "")', error: EOF, example: '2027-01-02 20:26:05.871502 I | embed: rejected connection from "192.0.2.2:60864" (error "EOF", ServerName "")', times: 2, first: 1798921565.7992, last: 1798921565.8715}
    n3: !evidence.NodeEvidence
      probes: *id020
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::6476:d3ff:fe25:3670']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.3, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: *id021
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 21529688, mode: 493, owner: root, group: root, changed: 1798921530.9236}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798921530.9236}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 736, mode: 420, owner: root, group: root, changed: 1798921531.6116}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798921531.0916}
        /etc/systemd/system/etcd-member.service: !evidence.FileStatus {is_directory: false, size: 267, mode: 420, owner: root, group: root, changed: 1798921531.7725}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 120, mode: 493, owner: root, group: root, changed: 1798921535.0036}
        /etc/etcd/pki/server.crt: &id029 !evidence.FileStatus {is_directory: false, size: 656, mode: 420, owner: etcd, group: etcd, changed: 1798921531.6156}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: etcd, group: etcd, changed: 1798921531.6156}
        /etc/etcd/pki/peer.crt: *id029
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 591, mode: 420, owner: etcd, group: etcd, changed: 1798921531.6156}
        /etc/etcd/pki/server.key: &id030 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798921531.6156}
        /etc/etcd/pki/peer.key: *id030
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798921535.9656}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798921536.0821}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798921535.9657}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 40960, mode: 384, owner: etcd, group: etcd, changed: 1798921544.4276}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798921536.0836}
        *id031 : *id032
      surroundings: !surroundings.Surroundings
        defined_in: *id025
        limits: *id033
        unlimited: *id034
        resident: 39235584
        file_systems: *id028
        mtu: {lo: 65536, eth0: 1500}
      started: 1798921535.74
      booted: 1798919709
      clock: [-0.7729, 1.0615]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /etc/etcd/pki/peer.crt, peer-key-file: /etc/etcd/pki/peer.key, peer-trusted-ca-file: /etc/etcd/pki/ca.crt, name: n3, data-dir: /var/lib/etcd, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, advertise-client-urls: 'https://192.0.2.3:2379', cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, trusted-ca-file: /etc/etcd/pki/ca.crt}
        ready_at: 1798921537.0
        had_data: false
        member_id: c70c5b4ddcdf0b1a
        cluster_id: 7f97f0a3366feb1d
        began_at: 1798921536.0
        version: 3.4.23
        logged: {peer-cert-file: /etc/etcd/pki/peer.crt, peer-key-file: /etc/etcd/pki/peer.key, peer-trusted-ca-file: /etc/etcd/pki/ca.crt, peer-client-cert-auth: 'true', peer-crl-file: '', name: n3, data-dir: /var/lib/etcd, wal-dir: '', heartbeat-interval: 100ms, election-timeout: 1000ms, snapshot-count: '100000', advertise-client-urls: 'https://192.0.2.3:2379', cert-file: /etc/etcd/pki/server.crt, key-file: /etc/etcd/pki/server.key, trusted-ca-file: /etc/etcd/pki/ca.crt, client-cert-auth: 'true', crl-file: '', peer address: '192.0.2.3:2380'}
        given:
          advertise-client-urls: https://192.0.2.3:2379
          cert-file: /etc/etcd/pki/server.crt
          client-cert-auth: 'true'
          data-dir: /var/lib/etcd
          initial-advertise-peer-urls: https://192.0.2.3:2380
          initial-cluster: *id013
          initial-cluster-state: new
          key-file: /etc/etcd/pki/server.key
          listen-client-urls: https://192.0.2.3:2379,https://127.0.0.1:2379
          listen-peer-urls: https://192.0.2.3:2380
          name: n3
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-client-cert-auth: 'true'
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          trusted-ca-file: /etc/etcd/pki/ca.crt
      log: []
      log_command: journalctl -n 100 -u etcd-member.service
      http_api: [200, '{"header":{"cluster_id":"9194081748083796765","member_id":"14342939303244401434","revision":"46","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'rafthttp: health check for peer 52c0dc2429f62580 could not connect: dial tcp 192.0.2.1:2380: connect: connection refused', error: 'dial tcp 192.0.2.1:2380: connect: connection refused', example: &id037 '2027-01-02 20:26:01.175329 W | rafthttp: health check for peer 52c0dc2429f62580 could not connect: dial tcp 192.0.2.1:2380: connect: connection refused', times: 15, first: 1798921541.1698, last: 1798921561.1753}
      - !evidence.LogGroup {key: 'port check: embed: rejected connection from # : EOF', topic: !evidence.LogTopic PORT_CHECK, text: 'embed: rejected connection from "192.0.2.2:33778" (error "EOF", ServerName "")', error: EOF, example: '2027-01-02 20:26:05.871736 I | embed: rejected connection from "192.0.2.2:33778" (error "EOF", ServerName "")', times: 2, first: 1798921565.8093, last: 1798921565.8717}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'https://192.0.2.1:2379', name: n1, health: false, took: 0.0154, error: *id035}, !health.EndpointHealth {endpoint: 'https://192.0.2.2:2379', name: n2, health: true, took: 0.0342}, !health.EndpointHealth {endpoint: 'https://192.0.2.3:2379', name: n3, health: true, took: 0.0642}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id036 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: [!health.Finding {check: lost data, severity: !events.Severity WARNING, message: 'n1 has lost its data: /var/lib/etcd holds no data, and member 52c0dc2429f62580 has run before', remedy: replace-member, row: 52c0dc2429f62580, cause: 'Replace it once the others have a quorum: it then joins as a new member and copies all data.', candidates: [!health.Remedy {action: replace-member, row: 52c0dc2429f62580}], code: !codes.Code MEMBER_DATA_LOST, members: [n1], is_observed: true}]
hashes: []
plans: [[*id036, *id036]]
refused_commands: []
logs:
  52c0dc2429f62580: !logs.Log {recent: [[1798921563.3073, Dependency failed for etcd-member.service - etcd.], [1798921563.3073, *id019]], startup_error: '', slow_clients: []}
  c70c5b4ddcdf0b1a: !logs.Log
    recent:
    - [1798921563.3073, Starting etcd-member.service - etcd...]
    - [1798921535.9626, &id038 '[WARNING] Deprecated ''--logger=capnslog'' flag is set; use ''--logger=zap'' flag instead']
    - [1798921536.0912, '2027-01-02 20:25:36.091238 W | auth: simple token is not cryptographically signed']
    - [1798921536.232, Started etcd-member.service - etcd.]
    - [1798921541.1702, '2027-01-02 20:25:41.170158 W | rafthttp: health check for peer 52c0dc2429f62580 could not connect: <nil>']
    - [1798921541.7945, '2027-01-02 20:25:41.794470 W | rafthttp: lost the TCP streaming connection with peer 52c0dc2429f62580 (stream MsgApp v2 reader)']
    - [1798921541.7946, '2027-01-02 20:25:41.794569 E | rafthttp: failed to read 52c0dc2429f62580 on stream MsgApp v2 (unexpected EOF)']
    - [1798921541.7946, '2027-01-02 20:25:41.794622 W | rafthttp: lost the TCP streaming connection with peer 52c0dc2429f62580 (stream Message reader)']
    - [1798921547.8284, '2027-01-02 20:25:47.828432 W | rafthttp: lost the TCP streaming connection with peer 52c0dc2429f62580 (stream Message writer)']
    - [1798921547.8418, '2027-01-02 20:25:47.841764 W | rafthttp: lost the TCP streaming connection with peer 52c0dc2429f62580 (stream MsgApp v2 writer)']
    - [1798921561.1753, *id037]
    startup_error: ''
    slow_clients: []
  481f037ee2342e31: !logs.Log
    recent:
    - [1798921563.3073, Starting etcd-member.service - etcd...]
    - [1798921535.7925, *id038]
    - [1798921535.9183, '2027-01-02 20:25:35.918326 W | auth: simple token is not cryptographically signed']
    - [1798921536.2305, Started etcd-member.service - etcd.]
    - [1798921541.0069, '2027-01-02 20:25:41.006880 W | rafthttp: health check for peer 52c0dc2429f62580 could not connect: <nil>']
    - [1798921541.7927, '2027-01-02 20:25:41.792691 W | rafthttp: lost the TCP streaming connection with peer 52c0dc2429f62580 (stream Message reader)']
    - [1798921541.7928, '2027-01-02 20:25:41.792802 E | rafthttp: failed to read 52c0dc2429f62580 on stream Message (unexpected EOF)']
    - [1798921541.7929, '2027-01-02 20:25:41.792851 W | rafthttp: lost the TCP streaming connection with peer 52c0dc2429f62580 (stream MsgApp v2 reader)']
    - [1798921542.1167, '2027-01-02 20:25:42.116717 W | rafthttp: lost the TCP streaming connection with peer 52c0dc2429f62580 (stream Message writer)']
    - [1798921544.2911, '2027-01-02 20:25:44.291136 W | rafthttp: lost the TCP streaming connection with peer 52c0dc2429f62580 (stream MsgApp v2 writer)']
    - [1798921565.8187, '2027-01-02 20:26:05.818733 W | etcdserver: failed to reach the peerURL(https://192.0.2.1:2380) of member 52c0dc2429f62580 (Get "https://192.0.2.1:2380/version": dial tcp 192.0.2.1:2380: connect: connection refused)']
    - [1798921565.8188, *id039]
    - [1798921566.0102, '2027-01-02 20:26:06.010215 W | rafthttp: health check for peer 52c0dc2429f62580 could not connect: dial tcp 192.0.2.1:2380: connect: connection refused']
    startup_error: ''
    slow_clients: []
