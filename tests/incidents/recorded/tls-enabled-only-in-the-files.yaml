about: the settings have https URLs, and the member list http
expected:
  first: critical setting-breaks-member confirmed
  members:
  - n1
  - n2
  - n3
  manual: on n1, set `listen-peer-urls=http://192.0.2.11:2380` in /etc/etcd/etcd.yaml; on n2, set `listen-peer-urls=http://192.0.2.12:2380` in /etc/etcd/etcd.yaml; on n3, set `listen-peer-urls=http://192.0.2.13:2380` in /etc/etcd/etcd.yaml; then run `etcdtui stop-all --waive=quorum-after-loss` and `etcdtui start-all`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.11:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.11:2379 closed the connection during the handshake', read_at: 2289.0578, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/2.sock: Handshake read failed (Endpoint closing)'}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: 'pid 46; pid file /run/etcd/etcd.pid; it is running but not responding: TLS failed: 192.0.2.11:2379 closed the connection during the handshake'
        pid: 46
        member_name: n1
        peer_urls: ['https://192.0.2.11:2380']
        client_urls: ['https://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457977344, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: https://192.0.2.12:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.12:2379 closed the connection during the handshake', read_at: 2289.0404, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/0.sock: Handshake read failed (Endpoint closing)'}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: 'pid 46; pid file /run/etcd/etcd.pid; it is running but not responding: TLS failed: 192.0.2.12:2379 closed the connection during the handshake'
        pid: 46
        member_name: n2
        peer_urls: ['https://192.0.2.12:2380']
        client_urls: ['https://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457977344, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: https://192.0.2.13:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.13:2379 closed the connection during the handshake', read_at: 2289.0549, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/1.sock: Handshake read failed (Endpoint closing)'}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: 'pid 46; pid file /run/etcd/etcd.pid; it is running but not responding: TLS failed: 192.0.2.13:2379 closed the connection during the handshake'
        pid: 46
        member_name: n3
        peer_urls: ['https://192.0.2.13:2380']
        client_urls: ['https://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21457977344, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 2289.7905
    wall_time: 1798742894.6878
    seq: 84
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, certificate_count: 8, valid_since: 1798742883.9324, storage: &id007 {n1: &id004 !mounts.NodeStorage {has_data: true}, n2: *id004, n3: *id004}}
    location: !location.Location {sites: [['https://192.0.2.11:2380', n1#3ea249860055 /var/lib/etcd/data], ['https://192.0.2.11:2380', 'n1#3ea249860055 https://192.0.2.11:2379'], ['https://192.0.2.12:2380', n2#aefc64eb8439 /var/lib/etcd/data], ['https://192.0.2.12:2380', 'n2#aefc64eb8439 https://192.0.2.12:2379'], ['https://192.0.2.13:2380', n3#a1f5adee4743 /var/lib/etcd/data], ['https://192.0.2.13:2380', 'n3#a1f5adee4743 https://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [], usages: [clientAuth], not_before: 1796150858.0, not_after: 1833302858.0, is_ca: false, fingerprint: ffc279169a7731e42ffa5a98b620da6c16b5aa75b3c08eb7f6bb78c9583c0ce2}, file: /run/console/admin.pem}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150852.0, not_after: 2114102852.0, is_ca: true, fingerprint: &id005 e292a4ac452675af746f969288d2fd3949374683d45133f1054c8add5e8efd32}, file: /run/console/ca.pem}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150858.0, not_after: 1833302858.0, is_ca: false, fingerprint: c0c9f4b2185329159128dcb4a0a4fe1f8216786bbfba559308442bfebf93bc04}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150858.0, not_after: 1833302858.0, is_ca: false, fingerprint: 7325fe8f0fb377926fd1c46f73267f1d9876107419d520b3f15cc5a8a0479bd9}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.11:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150852.0, not_after: 2114102852.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150852.0, not_after: 2114102852.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150858.0, not_after: 1833302858.0, is_ca: false, fingerprint: c138d436d3f96af7cf019f0450a1586dd5b3535bf67483a6090d13b1c44d24a2}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150858.0, not_after: 1833302858.0, is_ca: false, fingerprint: e306a1e1c4022f7c4999752e94d2c855d8f71012e5b244da983f3db9c947d223}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.12:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150852.0, not_after: 2114102852.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150852.0, not_after: 2114102852.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150858.0, not_after: 1833302858.0, is_ca: false, fingerprint: 2b0f549d4c7359d58700d30c9d6f5f165257e6f5ee47d0e334740058ffb8f589}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796150858.0, not_after: 1833302858.0, is_ca: false, fingerprint: 37a40ddaa73fcdbe8854c21d38b83893ec40d32118fdc9d2596575d01cf03c70}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.13:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150852.0, not_after: 2114102852.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796150852.0, not_after: 2114102852.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id006 'n1=https://192.0.2.11:2380,n2=https://192.0.2.12:2380,n3=https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id006, where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id006, where: /etc/etcd/etcd.yaml}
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
    valid_since: 1798742883.9324
    storage: *id007
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id015
        https://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id008 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        https://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id008, addresses: [192.0.2.12]}
        https://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id008, addresses: [192.0.2.13]}
        https://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 121a06afa8ad6388, members: &id009 [!cluster.Member {id: 11063083019807938392, name: n2, peer_urls: ['http://192.0.2.12:2380'], client_urls: ['http://192.0.2.12:2379']}, !cluster.Member {id: 11961080604765263257, name: n1, peer_urls: ['http://192.0.2.11:2380'], client_urls: ['http://192.0.2.11:2379']}, !cluster.Member {id: 15710769204203240913, name: n3, peer_urls: ['http://192.0.2.13:2380'], client_urls: ['http://192.0.2.13:2379']}]}
        https://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 121a06afa8ad6388, members: *id009}
        https://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 121a06afa8ad6388, members: *id009}
        http://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer TCP, failed: !network.Layer IDENTITY, error: 'Recv failure: Connection reset by peer', addresses: [192.0.2.11]}
        http://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer TCP, failed: !network.Layer IDENTITY, error: 'Recv failure: Connection reset by peer', addresses: [192.0.2.12]}
        http://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer TCP, failed: !network.Layer IDENTITY, error: 'Recv failure: Connection reset by peer', addresses: [192.0.2.13]}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::bc61:96ff:fe85:8c86']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id016 !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1798741096.3381}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742852.738}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798742857.8856}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742855.35}
        /etc/etcd/pki/server.crt: &id010 !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798742858.11}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798742858.1054}
        /etc/etcd/pki/peer.crt: *id010
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798742858.1009}
        /etc/etcd/pki/server.key: &id011 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798742858.11}
        /etc/etcd/pki/peer.key: *id011
        /var/lib/etcd/data: &id012 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742858.262}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742858.342}
        /var/lib/etcd/data/member/snap: *id012
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742858.374}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742858.386}
        &id019 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742858.338}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 14}, &id020 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id021 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id022 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 56340480
        file_systems: &id023 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21457977344, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636504064, size: 12636766208, free_inodes: 3085033, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742857.27
      booted: 1798740604
      clock: [-1.5799, 1.486]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.11:2380', listen-peer-urls: 'http://192.0.2.11:2380', advertise-client-urls: 'http://192.0.2.11:2379', listen-client-urls: 'http://192.0.2.11:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742856.6872
        had_data: false
        member_id: a5fe4b7000d91599
        cluster_id: 121a06afa8ad6388
        began_at: 1798742855.9245
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n1
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.11:2380
          listen-peer-urls: http://192.0.2.11:2380
          advertise-client-urls: http://192.0.2.11:2379
          listen-client-urls: http://192.0.2.11:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: &id024 n1=http://192.0.2.11:2380,n2=http://192.0.2.12:2380,n3=http://192.0.2.13:2380
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.6.17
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
        member_id: a5fe4b7000d91599
        cluster_id: 121a06afa8ad6388
        began_at: 1798742858.2392
        version: 3.6.17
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
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.11:2380
          listen-peer-urls: https://192.0.2.11:2380
          advertise-client-urls: https://192.0.2.11:2379
          listen-client-urls: https://192.0.2.11:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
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
      log:
      - &id035 '{"level":"warn","ts":"2026-12-31T18:48:18.466708Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"EOF"}'
      - &id013 '{"level":"warn","ts":"2026-12-31T18:48:18.466802Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"EOF"}'
      - '{"level":"warn","ts":"2026-12-31T18:48:20.459043Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:59506","server-name":"","error":"tls: first record does not look like a TLS handshake"}'
      - &id014 '{"level":"warn","ts":"2026-12-31T18:48:20.465681Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"a5fe4b7000d91599","local-member-attributes":"{Name:n1 ClientURLs:[https://192.0.2.11:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      last_logged: 1798742900.4657
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup {key: &id025 'port check: rejected connection on peer endpoint: first record does not look like a TLS handshake', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: tls: first record does not look like a TLS handshake (remote-addr=192.0.2.12:60842)', error: 'tls: first record does not look like a TLS handshake', example: '{"level":"warn","ts":"2026-12-31T18:48:23.001778Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:60842","server-name":"","error":"tls: first record does not look like a TLS handshake"}', times: 1794, first: 1798742860.7004, last: 1798742903.0018}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: EOF (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=da07dd5a1cae3dd1 rtt=0s)', error: EOF, example: *id013, times: 32, first: 1798742863.4276, last: 1798742898.4668}
      - !evidence.LogGroup
        key: &id027 'waiting: failed to publish local member to cluster through raft: context deadline exceeded'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:n1 ClientURLs:[https://192.0.2.11:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id014
        times: 6
        first: 1798742865.4588
        last: 1798742900.4657
    n2: !evidence.NodeEvidence
      probes: *id015
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::43:4cff:fe36:ec62']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id016
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742853.61}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798742857.9865}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742855.4355}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798742858.122}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798742858.1172}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798742858.122}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798742858.115}
        /etc/etcd/pki/server.key: &id017 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798742858.122}
        /etc/etcd/pki/peer.key: *id017
        /var/lib/etcd/data: &id018 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742858.266}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742858.354}
        /var/lib/etcd/data/member/snap: *id018
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742858.386}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742858.374}
        *id019 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742858.354}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id032 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 13}, *id020, *id021]
        unlimited: *id022
        resident: 57090048
        file_systems: *id023
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742857.28
      booted: 1798740604
      clock: [-2.225, 0.4993]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.12:2380', listen-peer-urls: 'http://192.0.2.12:2380', advertise-client-urls: 'http://192.0.2.12:2379', listen-client-urls: 'http://192.0.2.12:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742856.7148
        had_data: false
        member_id: 9987f7644c4ed758
        cluster_id: 121a06afa8ad6388
        began_at: 1798742855.9834
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n2
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.12:2380
          listen-peer-urls: http://192.0.2.12:2380
          advertise-client-urls: http://192.0.2.12:2379
          listen-client-urls: http://192.0.2.12:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id024
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.6.17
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
        member_id: 9987f7644c4ed758
        cluster_id: 121a06afa8ad6388
        began_at: 1798742858.2456
        version: 3.6.17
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
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.12:2380
          listen-peer-urls: https://192.0.2.12:2380
          advertise-client-urls: https://192.0.2.12:2379
          listen-client-urls: https://192.0.2.12:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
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
      log:
      - &id036 '{"level":"warn","ts":"2026-12-31T18:48:18.485418Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"EOF"}'
      - &id026 '{"level":"warn","ts":"2026-12-31T18:48:18.485516Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"da07dd5a1cae3dd1","rtt":"0s","error":"EOF"}'
      - &id028 '{"level":"warn","ts":"2026-12-31T18:48:20.485222Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"9987f7644c4ed758","local-member-attributes":"{Name:n2 ClientURLs:[https://192.0.2.12:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      - '{"level":"warn","ts":"2026-12-31T18:48:20.650410Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:41564","server-name":"","error":"tls: first record does not look like a TLS handshake"}'
      last_logged: 1798742900.6504
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup {key: *id025, topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: tls: first record does not look like a TLS handshake (remote-addr=192.0.2.13:41994)', error: 'tls: first record does not look like a TLS handshake', example: '{"level":"warn","ts":"2026-12-31T18:48:22.961440Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:41994","server-name":"","error":"tls: first record does not look like a TLS handshake"}', times: 1782, first: 1798742860.9029, last: 1798742902.9614}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: EOF (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=da07dd5a1cae3dd1 rtt=0s)', error: EOF, example: *id026, times: 32, first: 1798742863.4393, last: 1798742898.4855}
      - !evidence.LogGroup
        key: *id027
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:n2 ClientURLs:[https://192.0.2.12:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id028
        times: 6
        first: 1798742865.4788
        last: 1798742900.4852
    n3: !evidence.NodeEvidence
      probes: *id015
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::30ad:ffff:fe5d:35e6']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id016
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798742854.562}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798742858.0981}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798742855.5397}
        /etc/etcd/pki/server.crt: &id029 !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798742858.134}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798742858.1295}
        /etc/etcd/pki/peer.crt: *id029
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798742858.1272}
        /etc/etcd/pki/server.key: &id030 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798742858.134}
        /etc/etcd/pki/peer.key: *id030
        /var/lib/etcd/data: &id031 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798742858.338}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742858.418}
        /var/lib/etcd/data/member/snap: *id031
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798742858.478}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798742858.466}
        *id019 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798742858.418}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id032
        unlimited: *id022
        resident: 56741888
        file_systems: *id023
        mtu: {lo: 65536, eth0: 1500}
      started: 1798742857.3
      booted: 1798740604
      clock: [-2.1519, 0.5758]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: n3, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://192.0.2.13:2380', listen-peer-urls: 'http://192.0.2.13:2380', advertise-client-urls: 'http://192.0.2.13:2379', listen-client-urls: 'http://192.0.2.13:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798742856.6845
        had_data: false
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798742856.0537
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: n3
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://192.0.2.13:2380
          listen-peer-urls: http://192.0.2.13:2380
          advertise-client-urls: http://192.0.2.13:2379
          listen-client-urls: http://192.0.2.13:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id024
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster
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
        given: {config-file: /etc/etcd/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.6.17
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
        member_id: da07dd5a1cae3dd1
        cluster_id: 121a06afa8ad6388
        began_at: 1798742858.3322
        version: 3.6.17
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
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.13:2380
          listen-peer-urls: https://192.0.2.13:2380
          advertise-client-urls: https://192.0.2.13:2379
          listen-client-urls: https://192.0.2.13:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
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
      log:
      - &id037 '{"level":"warn","ts":"2026-12-31T18:48:18.609493Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"a5fe4b7000d91599","rtt":"0s","error":"EOF"}'
      - &id033 '{"level":"warn","ts":"2026-12-31T18:48:18.609556Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"a5fe4b7000d91599","rtt":"0s","error":"EOF"}'
      - &id034 '{"level":"warn","ts":"2026-12-31T18:48:20.600514Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"da07dd5a1cae3dd1","local-member-attributes":"{Name:n3 ClientURLs:[https://192.0.2.13:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      - '{"level":"warn","ts":"2026-12-31T18:48:20.642978Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:47506","server-name":"","error":"tls: first record does not look like a TLS handshake"}'
      last_logged: 1798742900.643
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup {key: *id025, topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: tls: first record does not look like a TLS handshake (remote-addr=192.0.2.12:47940)', error: 'tls: first record does not look like a TLS handshake', example: &id038 '{"level":"warn","ts":"2026-12-31T18:48:22.944332Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:47940","server-name":"","error":"tls: first record does not look like a TLS handshake"}', times: 1806, first: 1798742860.4109, last: 1798742902.9443}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: EOF (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=a5fe4b7000d91599 rtt=0s)', error: EOF, example: *id033, times: 32, first: 1798742863.5753, last: 1798742898.6096}
      - !evidence.LogGroup
        key: *id027
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:n3 ClientURLs:[https://192.0.2.13:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id034
        times: 6
        first: 1798742865.594
        last: 1798742900.6005
  findings: []
endpoints:
- !health.EndpointHealth {endpoint: 'https://192.0.2.11:2379', name: n1, health: false, took: 1.9271, error: 'TLS failed: 192.0.2.11:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
- !health.EndpointHealth {endpoint: 'https://192.0.2.12:2379', name: n2, health: false, took: 2.0189, error: 'TLS failed: 192.0.2.12:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
- !health.EndpointHealth {endpoint: 'https://192.0.2.13:2379', name: n3, health: false, took: 1.9444, error: 'TLS failed: 192.0.2.13:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources:
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'n2: no result within 5 s', row: 'https://192.0.2.12:2379', code: logs}
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'n3: no result within 5 s', row: 'https://192.0.2.13:2379', code: logs}
hashes: []
plans: []
refused_commands: []
logs:
  https://192.0.2.11:2379: !logs.Log
    recent:
    - [1798742898.4667, *id035]
    - [1798742898.4668, *id013]
    - [1798742900.4657, *id014]
    - [1798742902.8606, '{"level":"warn","ts":"2026-12-31T18:48:22.860558Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:60000","server-name":"","error":"tls: first record does not look like a TLS handshake"}']
    startup_error: ''
    slow_clients: []
  https://192.0.2.12:2379: !logs.Log
    recent:
    - [1798742898.4854, *id036]
    - [1798742898.4855, *id026]
    - [1798742900.4852, *id028]
    - [1798742902.8976, '{"level":"warn","ts":"2026-12-31T18:48:22.897575Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:57010","server-name":"","error":"tls: first record does not look like a TLS handshake"}']
    startup_error: ''
    slow_clients: []
  https://192.0.2.13:2379: !logs.Log
    recent:
    - [1798742898.6095, *id037]
    - [1798742898.6096, *id033]
    - [1798742900.6005, *id034]
    - [1798742902.9443, *id038]
    startup_error: ''
    slow_clients: []
