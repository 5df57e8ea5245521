about: 'etcd 3.6: The only cipher suite that the members share does not fit their ECDSA certificates.'
expected:
  first: critical setting-breaks-member likely
  members:
  - n1
  - n2
  - n3
  manual: on n1, n2, n3, remove cipher-suites and tls-max-version from /etc/etcd/etcd.yaml, or use values that all members and their certificates support; then run `etcdtui stop-all --waive=quorum-after-loss` and `etcdtui start-all`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.11:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.11:2379 closed the connection during the handshake', read_at: 3648.0845, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/0.sock: Handshake read failed (Endpoint closing)'}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: pid 46; pid file /run/etcd/etcd.pid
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
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.12:2379 closed the connection during the handshake', read_at: 3648.0829, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/1.sock: Handshake read failed (Endpoint closing)'}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: pid 47; pid file /run/etcd/etcd.pid
        pid: 47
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
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.13:2379 closed the connection during the handshake', read_at: 3648.0877, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/2.sock: Handshake read failed (Endpoint closing)'}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: pid 46; pid file /run/etcd/etcd.pid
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
    taken_at: 3648.6558
    wall_time: 1798744253.5531
    seq: 85
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, certificate_count: 8, valid_since: 1798744247.3021, storage: &id007 {n1: &id004 !mounts.NodeStorage {has_data: true}, n2: *id004, n3: *id004}}
    location: !location.Location {sites: [['https://192.0.2.11:2380', n1#ad730416c31c /var/lib/etcd/data], ['https://192.0.2.11:2380', 'n1#ad730416c31c https://192.0.2.11:2379'], ['https://192.0.2.12:2380', n2#81a3896ac175 /var/lib/etcd/data], ['https://192.0.2.12:2380', 'n2#81a3896ac175 https://192.0.2.12:2379'], ['https://192.0.2.13:2380', n3#29fd813edf37 /var/lib/etcd/data], ['https://192.0.2.13:2380', 'n3#29fd813edf37 https://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [], usages: [clientAuth], not_before: 1796152214.0, not_after: 1833304214.0, is_ca: false, fingerprint: c0419c00c5b8ed4a5ee8e2d5c275fc3c8f4766c6e35836a632eb33888764acdc}, file: /run/console/admin.pem}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152212.0, not_after: 2114104212.0, is_ca: true, fingerprint: &id005 55c0a578cd5e6d79ac54a7737b606835bf7591770c6e537b20b6a05732dbe3da}, file: /run/console/ca.pem}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152214.0, not_after: 1833304214.0, is_ca: false, fingerprint: d5255a5c9c52c762720f65299f1c6e4f4cea7a484a1f4a6cdf8ec527ef67ef1e}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152214.0, not_after: 1833304214.0, is_ca: false, fingerprint: 0b35b3949b9c2803508c09f9ebc2aaf8cc4d6c3d644687e221e829c7869c2d8d}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.11:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152212.0, not_after: 2114104212.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152212.0, not_after: 2114104212.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152214.0, not_after: 1833304214.0, is_ca: false, fingerprint: e27e91da757e1ec20ad9d59d057e5e1ea19ef8bb1fcdc88cfd52adc310ec5c10}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152214.0, not_after: 1833304214.0, is_ca: false, fingerprint: 81c1e3fba52420c2ea1e030a8e41affaaa8855399363a515b53dedcc11d79849}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.12:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152212.0, not_after: 2114104212.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152212.0, not_after: 2114104212.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152214.0, not_after: 1833304214.0, is_ca: false, fingerprint: 3fd31ecd2f885a48868dd72314cdc321e81dd781c573af6f1912426384442cc5}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152214.0, not_after: 1833304214.0, is_ca: false, fingerprint: 70bf607fcb0f239b560791a904b11ad0b7ba3e4c1837aa3720e1c7453bfeb3bf}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.13:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152212.0, not_after: 2114104212.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152212.0, not_after: 2114104212.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          cipher-suites: !setting.Setting {name: cipher-suites, value: 'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id006 'n1=https://192.0.2.11:2380,n2=https://192.0.2.12:2380,n3=https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.yaml}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.2, where: /etc/etcd/etcd.yaml}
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
          cipher-suites: !setting.Setting {name: cipher-suites, value: 'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id006, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.12:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd/etcd.yaml}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.2, where: /etc/etcd/etcd.yaml}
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
          cipher-suites: !setting.Setting {name: cipher-suites, value: 'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id006, where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.13:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd/etcd.yaml}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.2, where: /etc/etcd/etcd.yaml}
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
    valid_since: 1798744247.3021
    storage: *id007
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id018
        https://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id008 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        https://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id008, addresses: [192.0.2.12]}
        https://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id008, addresses: [192.0.2.13]}
        https://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 2cfb9973f7302d5, members: &id009 [!cluster.Member {id: 2844525251941016472, name: n1, peer_urls: ['https://192.0.2.11:2380'], client_urls: ['https://192.0.2.11:2379']}, !cluster.Member {id: 14362956035831052085, name: n3, peer_urls: ['https://192.0.2.13:2380'], client_urls: ['https://192.0.2.13:2379']}, !cluster.Member {id: 16018616955962570167, name: n2, peer_urls: ['https://192.0.2.12:2380'], client_urls: ['https://192.0.2.12:2379']}]}
        https://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 2cfb9973f7302d5, members: *id009}
        https://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.13], cluster_id: 2cfb9973f7302d5, members: *id009}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::d070:62ff:fed1:fe4d']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id019 !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1798741096.3381}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744212.626}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 824, mode: 420, owner: root, group: root, changed: 1798744216.0662}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744213.622}
        /etc/etcd/pki/server.crt: &id010 !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798744214.526}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798744214.5009}
        /etc/etcd/pki/peer.crt: *id010
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798744214.4993}
        /etc/etcd/pki/server.key: &id011 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798744214.526}
        /etc/etcd/pki/peer.key: *id011
        /var/lib/etcd/data: &id012 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744223.322}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744223.378}
        /var/lib/etcd/data/member/snap: *id012
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744223.402}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744223.398}
        &id022 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744223.374}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id023 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 13}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id024 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 57032704
        file_systems: &id025 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21457977344, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636504064, size: 12636766208, free_inodes: 3085033, inodes: 3085148}}
        oom_kills:
        - !surroundings.OomKill {time: 1798743386.1671, is_own: false, used: 30019584, limit: &id026 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31461376, where: &id013 the cgroup /kubelab-c7b7c216/kubepods/burstable/pod0bc8614d-e9cf-46be-96d1-d58377c1fe46}}
        - !surroundings.OomKill {time: 1798743388.7343, is_own: false, used: 30035968, limit: &id014 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31457280, where: *id013}}
        - !surroundings.OomKill {time: 1798743401.144, is_own: false, used: 30072832, limit: *id014}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798744222.37
      booted: 1798740604
      clock: [-1.6208, 1.2248]
      starts:
      - !evidence.Start
        settings: &id015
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
        ready_at: 1798744215.2279
        had_data: false
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744214.7677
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
          initial-cluster: *id006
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
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744223.3264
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
      - &id017 '{"level":"warn","ts":"2026-12-31T19:10:51.469959Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"2779c8a54c92a398","local-member-attributes":"{Name:n1 ClientURLs:[https://192.0.2.11:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      - '{"level":"warn","ts":"2026-12-31T19:10:53.471777Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - &id016 '{"level":"warn","ts":"2026-12-31T19:10:53.472946Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - '{"level":"warn","ts":"2026-12-31T19:10:56.691989Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:47672","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f c02c]"}'
      last_logged: 1798744256.692
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: [# #]'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: no cipher suite supported by both client and server; client offered: [c02f c02c] (remote-addr=192.0.2.12:47886)'
        error: &id036 'tls: no cipher suite supported by both client and server; client offered: [c02f c02c]'
        example: '{"level":"warn","ts":"2026-12-31T19:10:57.690471Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:47886","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f c02c]"}'
        times: 1441
        first: 1798744223.586
        last: 1798744257.6905
      - !evidence.LogGroup {key: 'peers: : handshake failure', topic: !evidence.LogTopic PEERS, text: &id037 'prober detected unhealthy status: remote error: tls: handshake failure (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=de4d8f404d32b5b7 rtt=0s)', error: 'remote error: tls: handshake failure', example: *id016, times: 24, first: 1798744228.4542, last: 1798744253.4729}
      - !evidence.LogGroup
        key: &id029 'waiting: failed to publish local member to cluster through raft: context deadline exceeded'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:n1 ClientURLs:[https://192.0.2.11:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id017
        times: 4
        first: 1798744230.4679
        last: 1798744251.47
    n2: !evidence.NodeEvidence
      probes: *id018
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::2499:48ff:fe17:309c']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id019
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744213.098}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 824, mode: 420, owner: root, group: root, changed: 1798744216.1217}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744213.9102}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798744214.558}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798744214.5503}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798744214.5652}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798744214.5418}
        /etc/etcd/pki/server.key: &id020 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798744214.5652}
        /etc/etcd/pki/peer.key: *id020
        /var/lib/etcd/data: &id021 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744223.434}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744223.53}
        /var/lib/etcd/data/member/snap: *id021
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744223.542}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744223.538}
        *id022 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744223.53}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id023
        unlimited: *id024
        resident: 57257984
        file_systems: *id025
        oom_kills: &id034
        - !surroundings.OomKill {time: 1798743387.1671, is_own: false, used: 30019584, limit: *id026}
        - !surroundings.OomKill {time: 1798743389.7343, is_own: false, used: 30035968, limit: *id014}
        - !surroundings.OomKill {time: 1798743402.144, is_own: false, used: 30072832, limit: *id014}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798744222.42
      booted: 1798740604
      clock: [-1.3992, 1.1989]
      starts:
      - !evidence.Start
        settings: &id027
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
        ready_at: 1798744215.2269
        had_data: false
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744214.813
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
          initial-cluster: *id006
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
        settings: *id027
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744223.4283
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
      - &id030 '{"level":"warn","ts":"2026-12-31T19:10:51.583267Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"de4d8f404d32b5b7","local-member-attributes":"{Name:n2 ClientURLs:[https://192.0.2.12:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      - '{"level":"warn","ts":"2026-12-31T19:10:53.583486Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - &id028 '{"level":"warn","ts":"2026-12-31T19:10:53.583522Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - '{"level":"warn","ts":"2026-12-31T19:10:56.766298Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:55956","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f cca9]"}'
      last_logged: 1798744256.7663
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: [# #]'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: no cipher suite supported by both client and server; client offered: [c02b c02f] (remote-addr=192.0.2.11:56134)'
        error: 'tls: no cipher suite supported by both client and server; client offered: [c02b c02f]'
        example: '{"level":"warn","ts":"2026-12-31T19:10:57.733198Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:56134","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02b c02f]"}'
        times: 1450
        first: 1798744223.5297
        last: 1798744257.7332
      - !evidence.LogGroup {key: 'peers: : handshake failure', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: handshake failure (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=c753786a98433735 rtt=0s)', error: 'remote error: tls: handshake failure', example: *id028, times: 24, first: 1798744228.5803, last: 1798744253.5835}
      - !evidence.LogGroup
        key: *id029
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:n2 ClientURLs:[https://192.0.2.12:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id030
        times: 4
        first: 1798744230.581
        last: 1798744251.5833
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'lost TCP streaming connection with remote peer: EOF (stream-reader-type=stream Message remote-peer-id=2779c8a54c92a398)', error: EOF, example: '{"level":"warn","ts":"2026-12-31T19:10:16.219464Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398","error":"EOF"}', times: 3, first: 1798744216.2181, last: 1798744216.2195}
    n3: !evidence.NodeEvidence
      probes: *id018
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::e856:8eff:fe2f:e43a']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id019
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744213.462}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 830, mode: 420, owner: root, group: root, changed: 1798744216.1757}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744214.2548}
        /etc/etcd/pki/server.crt: &id031 !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798744214.602}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798744214.5767}
        /etc/etcd/pki/peer.crt: *id031
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798744214.568}
        /etc/etcd/pki/server.key: &id032 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798744214.602}
        /etc/etcd/pki/peer.key: *id032
        /var/lib/etcd/data: &id033 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744223.486}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744223.562}
        /var/lib/etcd/data/member/snap: *id033
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744223.586}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744223.586}
        *id022 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744223.562}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id023
        unlimited: *id024
        resident: 57221120
        file_systems: *id025
        oom_kills: *id034
        mtu: {lo: 65536, eth0: 1500}
      started: 1798744222.46
      booted: 1798740604
      clock: [-1.4699, 0.94]
      starts:
      - !evidence.Start
        settings: &id035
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
        ready_at: 1798744215.2379
        had_data: false
        member_id: c753786a98433735
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744214.8992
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
          initial-cluster: *id006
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
        settings: *id035
        member_id: c753786a98433735
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744223.4902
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
      - &id039 '{"level":"warn","ts":"2026-12-31T19:10:51.635348Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"c753786a98433735","local-member-attributes":"{Name:n3 ClientURLs:[https://192.0.2.13:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      - '{"level":"warn","ts":"2026-12-31T19:10:53.635325Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - &id038 '{"level":"warn","ts":"2026-12-31T19:10:53.635416Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - '{"level":"warn","ts":"2026-12-31T19:10:56.763311Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:57226","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02b c02f]"}'
      last_logged: 1798744256.7633
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: [# #]'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: no cipher suite supported by both client and server; client offered: [c02f c02c] (remote-addr=192.0.2.12:53578)'
        error: *id036
        example: '{"level":"warn","ts":"2026-12-31T19:10:57.911087Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:53578","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f c02c]"}'
        times: 1454
        first: 1798744223.563
        last: 1798744257.9111
      - !evidence.LogGroup {key: 'peers: : handshake failure', topic: !evidence.LogTopic PEERS, text: *id037, error: 'remote error: tls: handshake failure', example: *id038, times: 24, first: 1798744228.6307, last: 1798744253.6354}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'failed to get version: Get "https://192.0.2.11:2380/version": dial tcp 192.0.2.11:2380: connect: connection refused (remote-member-id=2779c8a54c92a398)', error: 'Get "https://192.0.2.11:2380/version": dial tcp 192.0.2.11:2380: connect: connection refused', example: &id040 '{"level":"warn","ts":"2026-12-31T19:10:16.238769Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"2779c8a54c92a398","error":"Get \"https://192.0.2.11:2380/version\": dial tcp 192.0.2.11:2380: connect: connection refused"}', times: 5, first: 1798744216.212, last: 1798744216.2388}
      - !evidence.LogGroup
        key: *id029
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:n3 ClientURLs:[https://192.0.2.13:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id039
        times: 4
        first: 1798744230.6339
        last: 1798744251.6353
  findings: []
endpoints:
- !health.EndpointHealth {endpoint: 'https://192.0.2.11:2379', name: n1, health: false, took: 2.0449, error: 'TLS failed: 192.0.2.11:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
- !health.EndpointHealth {endpoint: 'https://192.0.2.12:2379', name: n2, health: false, took: 1.9227, error: 'TLS failed: 192.0.2.12:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
- !health.EndpointHealth {endpoint: 'https://192.0.2.13:2379', name: n3, health: false, took: 1.9973, error: 'TLS failed: 192.0.2.13:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  https://192.0.2.12:2379: !logs.Log
    recent:
    - [1798744216.2192, '{"level":"warn","ts":"2026-12-31T19:10:16.219226Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2779c8a54c92a398","error":"failed to dial 2779c8a54c92a398 on stream MsgApp v2 (write tcp 192.0.2.12:45014->192.0.2.11:2380: write: connection reset by peer)"}']
    - [1798744216.2266, '{"level":"error","ts":"2026-12-31T19:10:16.226649Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798744216.2361, '{"level":"warn","ts":"2026-12-31T19:10:16.236147Z","caller":"embed/serve.go:255","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798744216.2363, '{"level":"warn","ts":"2026-12-31T19:10:16.236264Z","caller":"embed/serve.go:257","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798744216.2622, '{"level":"warn","ts":"2026-12-31T19:10:16.262174Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"https://192.0.2.11:2380/version","remote-member-id":"2779c8a54c92a398","error":"Get \"https://192.0.2.11:2380/version\": dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798744216.2623, '{"level":"warn","ts":"2026-12-31T19:10:16.262282Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"2779c8a54c92a398","error":"Get \"https://192.0.2.11:2380/version\": dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798744216.3725, '{"level":"warn","ts":"2026-12-31T19:10:16.372498Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"c753786a98433735","error":"EOF"}']
    - [1798744216.3727, '{"level":"warn","ts":"2026-12-31T19:10:16.372726Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"c753786a98433735","error":"EOF"}']
    - [1798744216.4079, '{"level":"warn","ts":"2026-12-31T19:10:16.407874Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c753786a98433735","error":"failed to dial c753786a98433735 on stream MsgApp v2 (EOF)"}']
    - [1798744216.6761, '{"level":"warn","ts":"2026-12-31T19:10:16.676090Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"c753786a98433735"}']
    - [1798744218.2239, '{"level":"warn","ts":"2026-12-31T19:10:18.223928Z","logger":"raft","caller":"v3@v3.6.0/raft.go:1275","msg":"de4d8f404d32b5b7 stepped down to follower since quorum is not active"}']
    - [1798744220.0095, '{"level":"warn","ts":"2026-12-31T19:10:20.009511Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c753786a98433735","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798744220.0088, '{"level":"warn","ts":"2026-12-31T19:10:20.008770Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c753786a98433735","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}']
    - [1798744221.6744, '{"level":"warn","ts":"2026-12-31T19:10:21.674356Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"c753786a98433735"}']
    - [1798744223.2315, '{"level":"warn","ts":"2026-12-31T19:10:23.231510Z","caller":"etcdserver/server.go:1336","msg":"leadership transfer failed","local-member-id":"de4d8f404d32b5b7","error":"etcdserver: request timed out, leader transfer took too long"}']
    - [1798744223.2322, '{"level":"error","ts":"2026-12-31T19:10:23.232225Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.12:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798744223.4284, '{"level":"warn","ts":"2026-12-31T19:10:23.428406Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798744223.5463, '{"level":"warn","ts":"2026-12-31T19:10:23.546284Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798744258.5837, '{"level":"warn","ts":"2026-12-31T19:10:58.583653Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"de4d8f404d32b5b7","local-member-attributes":"{Name:n2 ClientURLs:[https://192.0.2.12:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}']
    - [1798744258.5837, '{"level":"warn","ts":"2026-12-31T19:10:58.583687Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: handshake failure"}']
    - [1798744258.5837, '{"level":"warn","ts":"2026-12-31T19:10:58.583714Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"remote error: tls: handshake failure"}']
    - [1798744258.8375, '{"level":"warn","ts":"2026-12-31T19:10:58.837489Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:56374","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02b c02f]"}']
    startup_error: ''
    slow_clients: []
  https://192.0.2.13:2379: !logs.Log
    recent:
    - [1798744216.212, '{"level":"warn","ts":"2026-12-31T19:10:16.212007Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c753786a98433735","remote-peer-id":"2779c8a54c92a398","error":"EOF"}']
    - [1798744216.2123, '{"level":"warn","ts":"2026-12-31T19:10:16.212326Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c753786a98433735","remote-peer-id":"2779c8a54c92a398","error":"EOF"}']
    - [1798744216.2199, '{"level":"warn","ts":"2026-12-31T19:10:16.219860Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2779c8a54c92a398","error":"failed to dial 2779c8a54c92a398 on stream Message (read tcp 192.0.2.13:39710->192.0.2.11:2380: read: connection reset by peer)"}']
    - [1798744216.2387, '{"level":"warn","ts":"2026-12-31T19:10:16.238709Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"https://192.0.2.11:2380/version","remote-member-id":"2779c8a54c92a398","error":"Get \"https://192.0.2.11:2380/version\": dial tcp 192.0.2.11:2380: connect: connection refused"}']
    - [1798744216.2388, *id040]
    - [1798744216.2476, '{"level":"error","ts":"2026-12-31T19:10:16.247611Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798744216.2496, '{"level":"warn","ts":"2026-12-31T19:10:16.249626Z","caller":"embed/serve.go:255","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798744216.2497, '{"level":"warn","ts":"2026-12-31T19:10:16.249675Z","caller":"embed/serve.go:257","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798744216.3654, '{"level":"warn","ts":"2026-12-31T19:10:16.365438Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798744216.3671, '{"level":"warn","ts":"2026-12-31T19:10:16.367053Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798744216.3704, '{"level":"warn","ts":"2026-12-31T19:10:16.370382Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c753786a98433735","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}']
    - [1798744216.3734, '{"level":"warn","ts":"2026-12-31T19:10:16.373399Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"de4d8f404d32b5b7","error":"failed to read de4d8f404d32b5b7 on stream MsgApp v2 (context canceled)"}']
    - [1798744216.3737, '{"level":"warn","ts":"2026-12-31T19:10:16.373700Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c753786a98433735","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}']
    - [1798744216.4012, '{"level":"warn","ts":"2026-12-31T19:10:16.401223Z","caller":"rafthttp/http.go:424","msg":"failed to find remote peer in cluster","local-member-id":"c753786a98433735","remote-peer-id-stream-handler":"c753786a98433735","remote-peer-id-from":"de4d8f404d32b5b7","cluster-id":"2cfb9973f7302d5"}']
    - [1798744216.4026, '{"level":"error","ts":"2026-12-31T19:10:16.402648Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.13:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798744223.4903, '{"level":"warn","ts":"2026-12-31T19:10:23.490310Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798744223.5759, '{"level":"warn","ts":"2026-12-31T19:10:23.575905Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798744258.6364, '{"level":"warn","ts":"2026-12-31T19:10:58.636371Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}']
    - [1798744258.6364, '{"level":"warn","ts":"2026-12-31T19:10:58.636423Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}']
    - [1798744258.6365, '{"level":"warn","ts":"2026-12-31T19:10:58.636458Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"c753786a98433735","local-member-attributes":"{Name:n3 ClientURLs:[https://192.0.2.13:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}']
    - [1798744258.8103, '{"level":"warn","ts":"2026-12-31T19:10:58.810300Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:53772","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f c02c]"}']
    startup_error: ''
    slow_clients: []
  https://192.0.2.11:2379: !logs.Log
    recent:
    - [1798744216.1991, '{"level":"error","ts":"2026-12-31T19:10:16.199133Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798744216.2099, '{"level":"warn","ts":"2026-12-31T19:10:16.209865Z","caller":"embed/serve.go:255","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798744216.21, '{"level":"warn","ts":"2026-12-31T19:10:16.209951Z","caller":"embed/serve.go:257","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798744216.2177, '{"level":"warn","ts":"2026-12-31T19:10:16.217679Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798744216.2178, '{"level":"warn","ts":"2026-12-31T19:10:16.217764Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798744216.2182, '{"level":"warn","ts":"2026-12-31T19:10:16.218222Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}']
    - [1798744216.2183, '{"level":"warn","ts":"2026-12-31T19:10:16.218287Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"de4d8f404d32b5b7","error":"failed to read de4d8f404d32b5b7 on stream MsgApp v2 (context canceled)"}']
    - [1798744216.2185, '{"level":"warn","ts":"2026-12-31T19:10:16.218453Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}']
    - [1798744216.219, '{"level":"warn","ts":"2026-12-31T19:10:16.218976Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:39710","server-name":"","error":"set tcp 192.0.2.11:2380: use of closed network connection"}']
    - [1798744216.219, '{"level":"error","ts":"2026-12-31T19:10:16.219019Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.11:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798744223.3266, '{"level":"warn","ts":"2026-12-31T19:10:23.326574Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798744223.3843, '{"level":"warn","ts":"2026-12-31T19:10:23.384317Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798744258.4724, '{"level":"warn","ts":"2026-12-31T19:10:58.472399Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}']
    - [1798744258.4726, '{"level":"warn","ts":"2026-12-31T19:10:58.472577Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"2779c8a54c92a398","local-member-attributes":"{Name:n1 ClientURLs:[https://192.0.2.11:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}']
    - [1798744258.4742, '{"level":"warn","ts":"2026-12-31T19:10:58.474220Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}']
    - [1798744259.1721, '{"level":"warn","ts":"2026-12-31T19:10:59.172066Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:58378","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f cca9]"}']
    startup_error: ''
    slow_clients: []
