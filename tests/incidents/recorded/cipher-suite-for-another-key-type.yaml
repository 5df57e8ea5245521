about: 'etcd 3.5: All members allow only TLS 1.2 with an RSA cipher suite, but have ECDSA certificates.'
expected:
  first: critical setting-breaks-member likely
  members:
  - n1
  - n2
  - n3
  manual: on n1, n2, n3, remove cipher-suites from /etc/etcd/etcd.yaml, or use values that all members and their certificates support; then run `etcdtui stop-all --waive=quorum-after-loss` and `etcdtui start-all`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.11:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.11:2379 closed the connection during the handshake', read_at: 3264.6133, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/0.sock: Handshake read failed (Endpoint closing)'}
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
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.12:2379 closed the connection during the handshake', read_at: 3264.6052, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/2.sock: Handshake read failed (Endpoint closing)'}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: 'pid 47; pid file /run/etcd/etcd.pid; it is running but not responding: TLS failed: 192.0.2.12:2379 closed the connection during the handshake'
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
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.13:2379 closed the connection during the handshake', read_at: 3264.6265, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/1.sock: Handshake read failed (Endpoint closing)'}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: 'pid 47; pid file /run/etcd/etcd.pid; it is running but not responding: TLS failed: 192.0.2.13:2379 closed the connection during the handshake'
        pid: 47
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
    taken_at: 3265.4046
    wall_time: 1798743870.3019
    seq: 88
    facts: !facts.ClusterFacts
      certificates:
      - &id006 !facts.CertificateFact {role: !facts.Role SERVER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796151820.0, not_after: 1833303820.0, is_ca: false, fingerprint: 1f4eb10833e419493a6f892324ecc977187f3594ded69c63d62811d329fa20c0}, file: /etc/etcd/pki/server.crt, problems: &id004 [!facts.Problem {text: 'needs an ECDSA cipher, but cipher-suites has none', terms: [cipher-suites]}]}
      - &id007 !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796151820.0, not_after: 1833303820.0, is_ca: false, fingerprint: a4fecf07935addf17d68bc2e146911ea6d71eba5864a0955490d841128dcabce}, file: /etc/etcd/pki/peer.crt, problems: *id004}
      - &id009 !facts.CertificateFact {role: !facts.Role SERVER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796151821.0, not_after: 1833303821.0, is_ca: false, fingerprint: d83ecc560758e969b74496c1d938053491f8d1b8227ab7f976079b2e2e41a6e7}, file: /etc/etcd/pki/server.crt, problems: *id004}
      - &id010 !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796151821.0, not_after: 1833303821.0, is_ca: false, fingerprint: 7e9a1e021a2a1d20d8be44ad3223abb7d5bc30bc4ae3f62ef5fcdf44556d5a79}, file: /etc/etcd/pki/peer.crt, problems: *id004}
      - &id011 !facts.CertificateFact {role: !facts.Role SERVER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796151821.0, not_after: 1833303821.0, is_ca: false, fingerprint: 3689f14886ecfaa719324ae78f2cd559c5739ea37659acf2cca9b847270ac820}, file: /etc/etcd/pki/server.crt, problems: *id004}
      - &id012 !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796151821.0, not_after: 1833303821.0, is_ca: false, fingerprint: 671987c278915ce314fe9f2e003c20a64710fbaf1a784d6fbf45a42f564b42b9}, file: /etc/etcd/pki/peer.crt, problems: *id004}
      settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}
      certificate_count: 8
      storage: &id014 {n1: &id005 !mounts.NodeStorage {has_data: true}, n2: *id005, n3: *id005}
    location: !location.Location {sites: [['https://192.0.2.11:2380', n1#2b77531073de /var/lib/etcd/data], ['https://192.0.2.11:2380', 'n1#2b77531073de https://192.0.2.11:2379'], ['https://192.0.2.12:2380', n2#497596fc1921 /var/lib/etcd/data], ['https://192.0.2.12:2380', 'n2#497596fc1921 https://192.0.2.12:2379'], ['https://192.0.2.13:2380', n3#3164895ee974 /var/lib/etcd/data], ['https://192.0.2.13:2380', 'n3#3164895ee974 https://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [], usages: [clientAuth], not_before: 1796151820.0, not_after: 1833303820.0, is_ca: false, fingerprint: dd4d480f653c88bbe940d1282f9ee854817f68113b86b81ee1934b16dde3691c}, file: /run/console/admin.pem}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796151815.0, not_after: 2114103815.0, is_ca: true, fingerprint: &id008 29224d158c14be160e76d26d1c15286d5c0bc4d5cf0727b969c1ae56e73f3617}, file: /run/console/ca.pem}
    - *id006
    - *id007
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796151815.0, not_after: 2114103815.0, is_ca: true, fingerprint: *id008}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796151815.0, not_after: 2114103815.0, is_ca: true, fingerprint: *id008}, file: /etc/etcd/pki/ca.crt}
    - *id009
    - *id010
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796151815.0, not_after: 2114103815.0, is_ca: true, fingerprint: *id008}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796151815.0, not_after: 2114103815.0, is_ca: true, fingerprint: *id008}, file: /etc/etcd/pki/ca.crt}
    - *id011
    - *id012
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796151815.0, not_after: 2114103815.0, is_ca: true, fingerprint: *id008}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796151815.0, not_after: 2114103815.0, is_ca: true, fingerprint: *id008}, file: /etc/etcd/pki/ca.crt}
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          cipher-suites: !setting.Setting {name: cipher-suites, value: TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id013 'n1=https://192.0.2.11:2380,n2=https://192.0.2.12:2380,n3=https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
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
          cipher-suites: !setting.Setting {name: cipher-suites, value: TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.12:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id013, where: /etc/etcd/etcd.yaml}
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
          cipher-suites: !setting.Setting {name: cipher-suites, value: TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id013, where: /etc/etcd/etcd.yaml}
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
    storage: *id014
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id024
        https://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id015 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        https://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id015, addresses: [192.0.2.12]}
        https://192.0.2.13:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id015, addresses: [192.0.2.13]}
        https://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer TCP, failed: !network.Layer TLS, error: &id016 'OpenSSL/3.0.19: error:0A000410:SSL routines::sslv3 alert handshake failure', addresses: [192.0.2.11]}
        https://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer TCP, failed: !network.Layer TLS, error: *id016, addresses: [192.0.2.12]}
        https://192.0.2.13:2380: !evidence.Probe {passed: !network.Layer TCP, failed: !network.Layer TLS, error: *id016, addresses: [192.0.2.13]}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::9cef:99ff:fe74:781a']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id025 !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798741023.3621}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743815.706}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 782, mode: 420, owner: root, group: root, changed: 1798743823.8512}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743818.714}
        /etc/etcd/pki/server.crt: &id017 !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798743821.038}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798743820.9799}
        /etc/etcd/pki/peer.crt: *id017
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798743820.9536}
        /etc/etcd/pki/server.key: &id018 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798743821.038}
        /etc/etcd/pki/peer.key: *id018
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743831.434}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743831.6433}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743831.438}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798743831.674}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743831.646}
        &id029 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798743831.638}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id030 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 14}, &id042 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id043 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id031 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 58019840
        file_systems: &id032 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21457977344, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636504064, size: 12636766208, free_inodes: 3085033, inodes: 3085148}}
        oom_kills:
        - !surroundings.OomKill {time: 1798743386.1671, is_own: false, used: 30019584, limit: &id033 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31461376, where: &id019 the cgroup /kubelab-c7b7c216/kubepods/burstable/pod0bc8614d-e9cf-46be-96d1-d58377c1fe46}}
        - !surroundings.OomKill {time: 1798743388.7343, is_own: false, used: 30035968, limit: &id020 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31457280, where: *id019}}
        - !surroundings.OomKill {time: 1798743401.144, is_own: false, used: 30072832, limit: *id020}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743830.26
      booted: 1798740604
      clock: [-2.1597, 0.6292]
      starts:
      - !evidence.Start
        settings: &id021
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
        ready_at: 1798743822.3386
        had_data: false
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798743821.5802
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
          initial-cluster: *id013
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
        settings: *id021
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798743831.4025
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
      log:
      - '{"level":"warn","ts":"2026-12-31T19:04:31.838284Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - '{"level":"warn","ts":"2026-12-31T19:04:31.840343Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - &id022 '{"level":"warn","ts":"2026-12-31T19:04:33.712541Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"2779c8a54c92a398","local-member-attributes":"{Name:n1 ClientURLs:[https://192.0.2.11:2379]}","request-path":"/0/members/2779c8a54c92a398/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - &id023 '{"level":"warn","ts":"2026-12-31T19:04:34.046378Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:59002","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff]"}'
      - '{"level":"warn","ts":"2026-12-31T19:04:36.464874Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:56190","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f]"}'
      last_logged: 1798743876.4649
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: [#]'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: no cipher suite supported by both client and server; client offered: [c02f] (remote-addr=192.0.2.13:59534)'
        error: &id035 'tls: no cipher suite supported by both client and server; client offered: [c02f]'
        example: '{"level":"warn","ts":"2026-12-31T19:04:38.356708Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:59534","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f]"}'
        times: 1837
        first: 1798743835.1513
        last: 1798743878.3567
      - !evidence.LogGroup {key: 'peers: : handshake failure', topic: !evidence.LogTopic PEERS, text: &id046 'prober detected unhealthy status: remote error: tls: handshake failure (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=de4d8f404d32b5b7 rtt=0s)', error: 'remote error: tls: handshake failure', example: &id049 '{"level":"warn","ts":"2026-12-31T19:04:36.843033Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}', times: 36, first: 1798743836.7918, last: 1798743876.843}
      - !evidence.LogGroup
        key: &id036 'waiting: failed to publish local member to cluster through raft: request timed out'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:n1 ClientURLs:[https://192.0.2.11:2379]} request-path=/0/members/2779c8a54c92a398/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id022
        times: 6
        first: 1798743838.7043
        last: 1798743873.7125
      - !evidence.LogGroup
        key: &id038 'port check: rejected connection on peer endpoint: [# # # # # # # # # # # # # # # # # # # # # # # ff]'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff] (remote-addr=192.0.2.11:59002)'
        error: &id039 'tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff]'
        example: *id023
        times: 1
        first: 1798743874.0464
        last: 1798743874.0464
      stored_peer_urls: ['https://192.0.2.11:2380']
    n2: !evidence.NodeEvidence
      probes: *id024
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::e463:94ff:fe6a:d4b3']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id025
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743816.842}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 782, mode: 420, owner: root, group: root, changed: 1798743823.9513}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743819.3198}
        /etc/etcd/pki/server.crt: &id026 !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798743821.122}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798743821.0719}
        /etc/etcd/pki/peer.crt: *id026
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798743821.0584}
        /etc/etcd/pki/server.key: &id027 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798743821.122}
        /etc/etcd/pki/peer.key: *id027
        /var/lib/etcd/data: &id028 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743831.49}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743831.678}
        /var/lib/etcd/data/member/snap: *id028
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798743831.706}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743831.694}
        *id029 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798743831.674}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id030
        unlimited: *id031
        resident: 57708544
        file_systems: *id032
        oom_kills: &id044
        - !surroundings.OomKill {time: 1798743387.1671, is_own: false, used: 30019584, limit: *id033}
        - !surroundings.OomKill {time: 1798743389.7343, is_own: false, used: 30035968, limit: *id020}
        - !surroundings.OomKill {time: 1798743402.144, is_own: false, used: 30072832, limit: *id020}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743830.29
      booted: 1798740604
      clock: [-2.1795, 0.9924]
      starts:
      - !evidence.Start
        settings: &id034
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
        ready_at: 1798743822.3217
        had_data: false
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798743821.7239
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
          initial-cluster: *id013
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
        settings: *id034
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798743831.4747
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
      log:
      - '{"level":"warn","ts":"2026-12-31T19:04:31.850004Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - '{"level":"warn","ts":"2026-12-31T19:04:31.850364Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - &id037 '{"level":"warn","ts":"2026-12-31T19:04:33.764942Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"de4d8f404d32b5b7","local-member-attributes":"{Name:n2 ClientURLs:[https://192.0.2.12:2379]}","request-path":"/0/members/de4d8f404d32b5b7/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - '{"level":"warn","ts":"2026-12-31T19:04:34.275360Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:35576","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff]"}'
      - '{"level":"warn","ts":"2026-12-31T19:04:36.482427Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:38938","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f]"}'
      last_logged: 1798743876.4895
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: [#]'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: no cipher suite supported by both client and server; client offered: [c02f] (remote-addr=192.0.2.11:39750)'
        error: *id035
        example: '{"level":"warn","ts":"2026-12-31T19:04:38.673396Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:39750","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f]"}'
        times: 1806
        first: 1798743835.9754
        last: 1798743878.6734
      - !evidence.LogGroup {key: 'peers: : handshake failure', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: handshake failure (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=c753786a98433735 rtt=0s)', error: 'remote error: tls: handshake failure', example: &id048 '{"level":"warn","ts":"2026-12-31T19:04:36.851152Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: handshake failure"}', times: 36, first: 1798743836.7754, last: 1798743876.8512}
      - !evidence.LogGroup
        key: *id036
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:n2 ClientURLs:[https://192.0.2.12:2379]} request-path=/0/members/de4d8f404d32b5b7/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id037
        times: 6
        first: 1798743838.7467
        last: 1798743873.7649
      - !evidence.LogGroup
        key: *id038
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff] (remote-addr=192.0.2.11:39640)'
        error: *id039
        example: '{"level":"warn","ts":"2026-12-31T19:04:38.504146Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:39640","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff]"}'
        times: 2
        first: 1798743874.2754
        last: 1798743878.5041
      stored_peer_urls: ['https://192.0.2.12:2380']
    n3: !evidence.NodeEvidence
      probes: *id024
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::b0a2:46ff:fe4e:6c99']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.13, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.13, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id025
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798743817.682}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 782, mode: 420, owner: root, group: root, changed: 1798743824.0224}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798743820.3951}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798743821.202}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798743821.1566}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798743821.202}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798743821.154}
        /etc/etcd/pki/server.key: &id040 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798743821.202}
        /etc/etcd/pki/peer.key: *id040
        /var/lib/etcd/data: &id041 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798743831.578}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743831.718}
        /var/lib/etcd/data/member/snap: *id041
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798743831.7235}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798743831.738}
        *id029 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798743831.7129}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 15}, *id042, *id043]
        unlimited: *id031
        resident: 61157376
        file_systems: *id032
        oom_kills: *id044
        mtu: {lo: 65536, eth0: 1500}
      started: 1798743830.34
      booted: 1798740604
      clock: [-1.2573, 0.9892]
      starts:
      - !evidence.Start
        settings: &id045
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
        ready_at: 1798743822.337
        had_data: false
        member_id: c753786a98433735
        cluster_id: 2cfb9973f7302d5
        began_at: 1798743821.7633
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
          initial-cluster: *id013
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
        settings: *id045
        member_id: c753786a98433735
        cluster_id: 2cfb9973f7302d5
        began_at: 1798743831.5728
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
      log:
      - '{"level":"warn","ts":"2026-12-31T19:04:31.858873Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - '{"level":"warn","ts":"2026-12-31T19:04:31.859101Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}'
      - &id047 '{"level":"warn","ts":"2026-12-31T19:04:33.767738Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"c753786a98433735","local-member-attributes":"{Name:n3 ClientURLs:[https://192.0.2.13:2379]}","request-path":"/0/members/c753786a98433735/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - '{"level":"warn","ts":"2026-12-31T19:04:34.278120Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:50404","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff]"}'
      - '{"level":"warn","ts":"2026-12-31T19:04:36.463717Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:50768","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f]"}'
      last_logged: 1798743876.4637
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: [#]'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: no cipher suite supported by both client and server; client offered: [c02f] (remote-addr=192.0.2.11:51254)'
        error: *id035
        example: '{"level":"warn","ts":"2026-12-31T19:04:38.864457Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:51254","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f]"}'
        times: 1791
        first: 1798743836.4671
        last: 1798743878.8645
      - !evidence.LogGroup {key: 'peers: : handshake failure', topic: !evidence.LogTopic PEERS, text: *id046, error: 'remote error: tls: handshake failure', example: &id050 '{"level":"warn","ts":"2026-12-31T19:04:36.861739Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}', times: 36, first: 1798743836.7653, last: 1798743876.8617}
      - !evidence.LogGroup
        key: *id036
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:n3 ClientURLs:[https://192.0.2.13:2379]} request-path=/0/members/c753786a98433735/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id047
        times: 6
        first: 1798743838.7562
        last: 1798743873.7677
      - !evidence.LogGroup
        key: *id038
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff] (remote-addr=192.0.2.11:51154)'
        error: *id039
        example: '{"level":"warn","ts":"2026-12-31T19:04:38.512707Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:51154","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff]"}'
        times: 2
        first: 1798743874.2781
        last: 1798743878.5127
      stored_peer_urls: ['https://192.0.2.13:2380']
  findings: []
endpoints:
- !health.EndpointHealth {endpoint: 'https://192.0.2.11:2379', name: n1, health: false, took: 2.2246, error: 'TLS failed: 192.0.2.11:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
- !health.EndpointHealth {endpoint: 'https://192.0.2.12:2379', name: n2, health: false, took: 2.1934, error: 'TLS failed: 192.0.2.12:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
- !health.EndpointHealth {endpoint: 'https://192.0.2.13:2379', name: n3, health: false, took: 2.0266, error: 'TLS failed: 192.0.2.13:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n1 is running but not responding: https://192.0.2.11:2379 presented no certificate: _ssl.c:975: The handshake operation timed out', code: !codes.Code PROCESS_NOT_RESPONDING, members: [n1], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n2 is running but not responding: https://192.0.2.12:2379 presented no certificate: _ssl.c:975: The handshake operation timed out', code: !codes.Code PROCESS_NOT_RESPONDING, members: [n2], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'n3 is running but not responding: https://192.0.2.13:2379 presented no certificate: _ssl.c:975: The handshake operation timed out', code: !codes.Code PROCESS_NOT_RESPONDING, members: [n3], is_observed: true}
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  https://192.0.2.12:2379: !logs.Log
    recent:
    - [1798743873.7649, *id037]
    - [1798743876.8511, '{"level":"warn","ts":"2026-12-31T19:04:36.851084Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c753786a98433735","rtt":"0s","error":"remote error: tls: handshake failure"}']
    - [1798743876.8512, *id048]
    - [1798743879.1812, '{"level":"warn","ts":"2026-12-31T19:04:39.181151Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:39974","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f]"}']
    - [1798743879.2292, '{"level":"warn","ts":"2026-12-31T19:04:39.229168Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:40848","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff]"}']
    startup_error: ''
    slow_clients: []
  https://192.0.2.11:2379: !logs.Log
    recent:
    - [1798743873.7125, *id022]
    - [1798743876.8392, '{"level":"warn","ts":"2026-12-31T19:04:36.839210Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}']
    - [1798743876.843, *id049]
    - [1798743879.1501, '{"level":"warn","ts":"2026-12-31T19:04:39.150053Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:56716","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff]"}']
    - [1798743879.3529, '{"level":"warn","ts":"2026-12-31T19:04:39.352948Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.13:59772","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f]"}']
    startup_error: ''
    slow_clients: []
  https://192.0.2.13:2379: !logs.Log
    recent:
    - [1798743873.7677, *id047]
    - [1798743876.8613, '{"level":"warn","ts":"2026-12-31T19:04:36.861331Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: handshake failure"}']
    - [1798743876.8617, *id050]
    - [1798743879.2695, '{"level":"warn","ts":"2026-12-31T19:04:39.269539Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:55026","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [1302 1303 1301 c02c c030 cca9 cca8 c02b c02f c024 c028 c023 c027 c00a c014 c009 c013 9d 9c 3d 3c 35 2f ff]"}']
    - [1798743879.3499, '{"level":"warn","ts":"2026-12-31T19:04:39.349856Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:55100","server-name":"","error":"tls: no cipher suite supported by both client and server; client offered: [c02f]"}']
    startup_error: ''
    slow_clients: []
