about: All server and peer certificates lack the usage clientAuth, so the new cluster never forms
expected:
  first: critical certificate-invalid confirmed
  members:
  - n1
  fix: certs-renew
  others:
  - certificate-invalid certs-renew
  - certificate-invalid certs-renew
  - certificate-breaks-gateway
  - certificate-breaks-gateway
  - certificate-breaks-gateway

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.1:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.1:2379 closed the connection during the handshake', read_at: 17581.7724, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/0.sock: Handshake read failed (Endpoint closing)'}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: 'pid 8; pid file /srv/n1/etcd.pid; it is running but not responding: TLS failed: 192.0.2.1:2379 closed the connection during the handshake'
        pid: 8
        member_name: n1
        peer_urls: ['https://192.0.2.1:2380']
        client_urls: ['https://192.0.2.1:2379']
        data_dir: /srv/n1/disk/etcd
        details: [[disk, 21 GB free of 22 GB]]
        disks: [[21346803712, 21474836480]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
    - !cluster.EndpointRow
      endpoint: https://192.0.2.2:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.2:2379 closed the connection during the handshake', read_at: 17581.7603, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/1.sock: Handshake read failed (Endpoint closing)'}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: 'pid 8; pid file /srv/n2/etcd.pid; it is running but not responding: TLS failed: 192.0.2.2:2379 closed the connection during the handshake'
        pid: 8
        member_name: n2
        peer_urls: ['https://192.0.2.2:2380']
        client_urls: ['https://192.0.2.2:2379']
        data_dir: /srv/n2/disk/etcd
        details: [[disk, 21 GB free of 22 GB]]
        disks: [[21346816000, 21474836480]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
    - !cluster.EndpointRow
      endpoint: https://192.0.2.3:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.3:2379 closed the connection during the handshake', read_at: 17581.7441, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/6/2.sock: Handshake read failed (Endpoint closing)'}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: 'pid 8; pid file /srv/n3/etcd.pid; it is running but not responding: TLS failed: 192.0.2.3:2379 closed the connection during the handshake'
        pid: 8
        member_name: n3
        peer_urls: ['https://192.0.2.3:2380']
        client_urls: ['https://192.0.2.3:2379']
        data_dir: /srv/n3/disk/etcd
        details: [[disk, 21 GB free of 22 GB]]
        disks: [[21346795520, 21474836480]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 17581.8975
    wall_time: 1798781463.8149
    seq: 82
    facts: !facts.ClusterFacts
      certificates:
      - &id007 !facts.CertificateFact
        role: !facts.Role SERVER
        member: n1
        certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth], not_before: 1798781435.0, not_after: 1830317435.0, is_ca: false, fingerprint: ee41d765701d5a744784757719892bdda1d0debeaea67a68c2f3d2ef1bc6ab02}
        file: /srv/n1/pki/server.crt
        problems: &id004 [!facts.Problem {text: 'lacks the extended key usage clientAuth, so etcd''s HTTP API fails: its JSON gateway connects to etcd with this certificate', is_fatal: false, usage: clientAuth, breaks_gateway: true}]
      - &id008 !facts.CertificateFact
        role: !facts.Role PEER
        member: n1
        certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth], not_before: 1798781435.0, not_after: 1830317435.0, is_ca: false, fingerprint: ced4bacb15804df52e07253f607d2b75ab9552a73aa8d9f46f40de43bfea99d2}
        file: /srv/n1/pki/peer.crt
        url: https://192.0.2.1:2380
        problems: &id005 [!facts.Problem {text: 'lacks the extended key usage clientAuth, which a member needs to connect to its peers', is_renewable: true, usage: clientAuth}]
      - &id010 !facts.CertificateFact
        role: !facts.Role SERVER
        member: n2
        certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth], not_before: 1798781436.0, not_after: 1830317436.0, is_ca: false, fingerprint: 6298f14b717b76f2045fe0caee267c7b26c5fedb6728209645a0a5c18f7eec4b}
        file: /srv/n2/pki/server.crt
        problems: *id004
      - &id011 !facts.CertificateFact
        role: !facts.Role PEER
        member: n2
        certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth], not_before: 1798781436.0, not_after: 1830317436.0, is_ca: false, fingerprint: fc701a9e9b22c31a16be393ca3cfb19312a78017572bbfec88a6bb8d58ad4edc}
        file: /srv/n2/pki/peer.crt
        url: https://192.0.2.2:2380
        problems: *id005
      - &id012 !facts.CertificateFact
        role: !facts.Role SERVER
        member: n3
        certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth], not_before: 1798781436.0, not_after: 1830317436.0, is_ca: false, fingerprint: e0cc4ba85eace21755e4dcced176dc8e01c048f9f4b556d03d6011919be275a2}
        file: /srv/n3/pki/server.crt
        problems: *id004
      - &id013 !facts.CertificateFact
        role: !facts.Role PEER
        member: n3
        certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth], not_before: 1798781436.0, not_after: 1830317436.0, is_ca: false, fingerprint: a1fe0e9bde80c1cf3223576fc1f8a7361ad586e1dbea3f318ec87ed77c81c657}
        file: /srv/n3/pki/peer.crt
        url: https://192.0.2.3:2380
        problems: *id005
      settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}
      certificate_count: 8
      storage: &id015 {n1: &id006 !mounts.NodeStorage {has_data: true}, n2: *id006, n3: *id006}
    location: !location.Location {sites: [['https://192.0.2.1:2380', n1#01a41dba316e /srv/n1/disk/etcd], ['https://192.0.2.1:2380', 'n1#01a41dba316e https://192.0.2.1:2379'], ['https://192.0.2.2:2380', n2#01a41dba316e /srv/n2/disk/etcd], ['https://192.0.2.2:2380', 'n2#01a41dba316e https://192.0.2.2:2379'], ['https://192.0.2.3:2380', n3#01a41dba316e /srv/n3/disk/etcd], ['https://192.0.2.3:2380', 'n3#01a41dba316e https://192.0.2.3:2379']], addresses: [[host, '192.0.2.1:22 /srv/n1/etcd.pid'], [host, '192.0.2.2:22 /srv/n2/etcd.pid'], [host, '192.0.2.3:22 /srv/n3/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [clientAuth], not_before: 1798781432.0, not_after: 2057981432.0, is_ca: false, fingerprint: e7edacacb1edc39939b2cc7cfcbbd39f83d87aec57f08d53519aa11f77907f7c}, file: /srv/admin.crt}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798781431.0, not_after: 2114141431.0, is_ca: true, fingerprint: &id009 c2d73d0bf2a72c03e38a54d13629d3db11158038e48b63a930871418cc4bc985}, file: /srv/ca.crt}
    - *id007
    - *id008
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798781431.0, not_after: 2114141431.0, is_ca: true, fingerprint: *id009}, file: /srv/n1/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798781431.0, not_after: 2114141431.0, is_ca: true, fingerprint: *id009}, file: /srv/n1/pki/ca.crt}
    - *id010
    - *id011
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798781431.0, not_after: 2114141431.0, is_ca: true, fingerprint: *id009}, file: /srv/n2/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798781431.0, not_after: 2114141431.0, is_ca: true, fingerprint: *id009}, file: /srv/n2/pki/ca.crt}
    - *id012
    - *id013
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798781431.0, not_after: 2114141431.0, is_ca: true, fingerprint: *id009}, file: /srv/n3/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1798781431.0, not_after: 2114141431.0, is_ca: true, fingerprint: *id009}, file: /srv/n3/pki/ca.crt}
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.1:2379', where: /srv/n1/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /srv/n1/disk/etcd, where: /srv/n1/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /srv/n1/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.1:2380', where: /srv/n1/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id014 'n1=https://192.0.2.1:2380,n2=https://192.0.2.2:2380,n3=https://192.0.2.3:2380', where: /srv/n1/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/n1/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.1:2379', where: /srv/n1/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.1:2380', where: /srv/n1/etcd.yaml}
          name: !setting.Setting {name: name, value: n1, where: /srv/n1/etcd.yaml}
          cert-file: !setting.Setting {name: cert-file, value: /srv/n1/pki/server.crt, where: /srv/n1/etcd.yaml}
          key-file: !setting.Setting {name: key-file, value: /srv/n1/pki/server.key, where: /srv/n1/etcd.yaml}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /srv/n1/pki/ca.crt, where: /srv/n1/etcd.yaml}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /srv/n1/etcd.yaml}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /srv/n1/pki/peer.crt, where: /srv/n1/etcd.yaml}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /srv/n1/pki/peer.key, where: /srv/n1/etcd.yaml}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /srv/n1/pki/ca.crt, where: /srv/n1/etcd.yaml}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /srv/n1/etcd.yaml}
        is_verified: true
      n2: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.2:2379', where: /srv/n2/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /srv/n2/disk/etcd, where: /srv/n2/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /srv/n2/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.2:2380', where: /srv/n2/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id014, where: /srv/n2/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/n2/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.2:2379', where: /srv/n2/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.2:2380', where: /srv/n2/etcd.yaml}
          name: !setting.Setting {name: name, value: n2, where: /srv/n2/etcd.yaml}
          cert-file: !setting.Setting {name: cert-file, value: /srv/n2/pki/server.crt, where: /srv/n2/etcd.yaml}
          key-file: !setting.Setting {name: key-file, value: /srv/n2/pki/server.key, where: /srv/n2/etcd.yaml}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /srv/n2/pki/ca.crt, where: /srv/n2/etcd.yaml}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /srv/n2/etcd.yaml}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /srv/n2/pki/peer.crt, where: /srv/n2/etcd.yaml}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /srv/n2/pki/peer.key, where: /srv/n2/etcd.yaml}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /srv/n2/pki/ca.crt, where: /srv/n2/etcd.yaml}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /srv/n2/etcd.yaml}
        is_verified: true
      n3: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.3:2379', where: /srv/n3/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /srv/n3/disk/etcd, where: /srv/n3/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /srv/n3/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.3:2380', where: /srv/n3/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id014, where: /srv/n3/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /srv/n3/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.3:2379', where: /srv/n3/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.3:2380', where: /srv/n3/etcd.yaml}
          name: !setting.Setting {name: name, value: n3, where: /srv/n3/etcd.yaml}
          cert-file: !setting.Setting {name: cert-file, value: /srv/n3/pki/server.crt, where: /srv/n3/etcd.yaml}
          key-file: !setting.Setting {name: key-file, value: /srv/n3/pki/server.key, where: /srv/n3/etcd.yaml}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /srv/n3/pki/ca.crt, where: /srv/n3/etcd.yaml}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /srv/n3/etcd.yaml}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /srv/n3/pki/peer.crt, where: /srv/n3/etcd.yaml}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /srv/n3/pki/peer.key, where: /srv/n3/etcd.yaml}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /srv/n3/pki/ca.crt, where: /srv/n3/etcd.yaml}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /srv/n3/etcd.yaml}
        is_verified: true
    certificate_count: 8
    storage: *id015
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id021
        https://192.0.2.1:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id016 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.1]}
        https://192.0.2.2:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id016, addresses: [192.0.2.2]}
        https://192.0.2.3:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id016, addresses: [192.0.2.3]}
        https://192.0.2.1:2380: !evidence.Probe {passed: !network.Layer TCP, failed: !network.Layer TLS, error: &id017 'OpenSSL SSL_read: OpenSSL/3.0.19: error:0A000412:SSL routines::sslv3 alert bad certificate, errno 0', addresses: [192.0.2.1]}
        https://192.0.2.2:2380: !evidence.Probe {passed: !network.Layer TCP, failed: !network.Layer TLS, error: *id017, addresses: [192.0.2.2]}
        https://192.0.2.3:2380: !evidence.Probe {passed: !network.Layer TCP, failed: !network.Layer TLS, error: *id017, addresses: [192.0.2.3]}
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::2c39:35ff:fe36:103e']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.1, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2380}]
      account: root
      binary: /srv/n1/bin/etcd
      sources: [/srv/n1/etcd.yaml]
      files:
        /srv/n1/bin/etcd: &id022 !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1798764807.9166}
        /srv/n1/bin: &id023 !evidence.FileStatus {is_directory: true, size: 4096, mode: 493, owner: root, group: root, changed: 1798764807.9166}
        /srv/n1/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 767, mode: 420, owner: root, group: root, changed: 1798781433.2388}
        /srv/n1: !evidence.FileStatus {is_directory: true, size: 280, mode: 493, owner: root, group: root, changed: 1798781437.0188}
        /srv/n1/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 644, mode: 420, owner: root, group: root, changed: 1798781435.6748}
        /srv/n1/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798781433.2148}
        /srv/n1/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 644, mode: 420, owner: root, group: root, changed: 1798781435.9268}
        /srv/n1/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 591, mode: 420, owner: root, group: root, changed: 1798781432.4569}
        /srv/n1/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1798781435.4948}
        /srv/n1/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1798781435.7388}
        /srv/n1/disk/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798781437.1646}
        /srv/n1/disk/etcd/member: &id018 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798781437.3315}
        /srv/n1/disk/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798781437.1649}
        /srv/n1/disk/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1798781437.8108}
        /srv/n1/disk/etcd/member/wal: *id018
        /srv/n1/disk/etcd/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1798781437.5588}
      surroundings: !surroundings.Surroundings
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 23}, &id024 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id025 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id026 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 48078848
        file_systems: {/srv/n1/disk/etcd: !surroundings.FileSystem {point: /srv/n1/disk, options: !set [mode=755, relatime, rw, size=20971520k], free: 21346803712, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /srv/n1/bin/etcd: !surroundings.FileSystem {point: /srv/n1/bin, options: &id027 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, ro, rw], free: 74710188032, size: 270553174016, free_inodes: 16218591, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798781436.1
      booted: 1798763881
      clock: [-2.4427, 1.0255]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /srv/n1/pki/peer.crt
          peer-key-file: /srv/n1/pki/peer.key
          peer-trusted-ca-file: /srv/n1/pki/ca.crt
          etcd-version: 3.5.36
          name: n1
          data-dir: /srv/n1/disk/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-advertise-peer-urls: https://192.0.2.1:2380
          listen-peer-urls: https://192.0.2.1:2380
          advertise-client-urls: https://192.0.2.1:2379
          listen-client-urls: https://192.0.2.1:2379
          listen-metrics-urls: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          cert-file: /srv/n1/pki/server.crt
          key-file: /srv/n1/pki/server.key
          trusted-ca-file: /srv/n1/pki/ca.crt
        had_data: false
        member_id: 52c0dc2429f62580
        cluster_id: 7f97f0a3366feb1d
        began_at: 1798781437.1624
        version: 3.5.36
        logged:
          peer-cert-file: /srv/n1/pki/peer.crt
          peer-key-file: /srv/n1/pki/peer.key
          peer-trusted-ca-file: /srv/n1/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n1
          data-dir: /srv/n1/disk/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.1:2380
          listen-peer-urls: https://192.0.2.1:2380
          advertise-client-urls: https://192.0.2.1:2379
          listen-client-urls: https://192.0.2.1:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id014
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
          cert-file: /srv/n1/pki/server.crt
          key-file: /srv/n1/pki/server.key
          trusted-ca-file: /srv/n1/pki/ca.crt
          client-cert-auth: 'true'
          crl-file: ''
        given: {config-file: /srv/n1/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - &id020 '{"level":"warn","ts":"2027-01-01T05:31:05.653697Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"52c0dc2429f62580","local-member-attributes":"{Name:n1 ClientURLs:[https://192.0.2.1:2379]}","request-path":"/0/members/52c0dc2429f62580/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - '{"level":"warn","ts":"2027-01-01T05:31:07.631666Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c70c5b4ddcdf0b1a","rtt":"0s","error":"remote error: tls: bad certificate"}'
      - &id019 '{"level":"warn","ts":"2027-01-01T05:31:07.663505Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c70c5b4ddcdf0b1a","rtt":"0s","error":"remote error: tls: bad certificate"}'
      - '{"level":"warn","ts":"2027-01-01T05:31:09.762786Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.3:48696","server-name":"","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
      last_logged: 1798781469.7628
      log_command: tail -n 100 /srv/n1/etcd.log
      warnings:
      - !evidence.LogGroup
        key: &id028 'port check: rejected connection on peer endpoint: certificate specifies an incompatible key usage'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate specifies an incompatible key usage (remote-addr=192.0.2.3:48892)'
        error: &id029 'tls: failed to verify certificate: x509: certificate specifies an incompatible key usage'
        example: '{"level":"warn","ts":"2027-01-01T05:31:10.319174Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.3:48892","server-name":"","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
        times: 1127
        first: 1798781437.2196
        last: 1798781470.3192
      - !evidence.LogGroup {key: 'peers: : bad certificate', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: bad certificate (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=c70c5b4ddcdf0b1a rtt=0s)', error: 'remote error: tls: bad certificate', example: *id019, times: 24, first: 1798781442.4264, last: 1798781467.6635}
      - !evidence.LogGroup
        key: &id031 'waiting: failed to publish local member to cluster through raft: request timed out'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:n1 ClientURLs:[https://192.0.2.1:2379]} request-path=/0/members/52c0dc2429f62580/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id020
        times: 4
        first: 1798781444.5927
        last: 1798781465.6537
      stored_peer_urls: ['https://192.0.2.1:2380']
    n2: !evidence.NodeEvidence
      probes: *id021
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::885b:abff:fe1a:b9c1']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.2, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2380}]
      account: root
      binary: /srv/n2/bin/etcd
      sources: [/srv/n2/etcd.yaml]
      files:
        /srv/n2/bin/etcd: *id022
        /srv/n2/bin: *id023
        /srv/n2/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 767, mode: 420, owner: root, group: root, changed: 1798781434.0948}
        /srv/n2: !evidence.FileStatus {is_directory: true, size: 280, mode: 493, owner: root, group: root, changed: 1798781437.0708}
        /srv/n2/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 644, mode: 420, owner: root, group: root, changed: 1798781436.2228}
        /srv/n2/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798781434.0908}
        /srv/n2/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 639, mode: 420, owner: root, group: root, changed: 1798781436.5268}
        /srv/n2/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 591, mode: 420, owner: root, group: root, changed: 1798781433.7352}
        /srv/n2/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1798781435.9948}
        /srv/n2/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1798781436.3388}
        /srv/n2/disk/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798781437.2228}
        /srv/n2/disk/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798781437.6127}
        /srv/n2/disk/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798781437.229}
        /srv/n2/disk/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1798781437.8708}
        /srv/n2/disk/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798781437.6308}
        /srv/n2/disk/etcd/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1798781437.7948}
      surroundings: !surroundings.Surroundings
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 27}, *id024, *id025]
        unlimited: *id026
        resident: 47665152
        file_systems: {/srv/n2/disk/etcd: !surroundings.FileSystem {point: /srv/n2/disk, options: !set [mode=755, relatime, rw, size=20971520k], free: 21346816000, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /srv/n2/bin/etcd: !surroundings.FileSystem {point: /srv/n2/bin, options: *id027, free: 74470584320, size: 270553174016, free_inodes: 16218546, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798781436.14
      booted: 1798763881
      clock: [-2.0291, 1.4141]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /srv/n2/pki/peer.crt
          peer-key-file: /srv/n2/pki/peer.key
          peer-trusted-ca-file: /srv/n2/pki/ca.crt
          etcd-version: 3.5.36
          name: n2
          data-dir: /srv/n2/disk/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-advertise-peer-urls: https://192.0.2.2:2380
          listen-peer-urls: https://192.0.2.2:2380
          advertise-client-urls: https://192.0.2.2:2379
          listen-client-urls: https://192.0.2.2:2379
          listen-metrics-urls: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          cert-file: /srv/n2/pki/server.crt
          key-file: /srv/n2/pki/server.key
          trusted-ca-file: /srv/n2/pki/ca.crt
        had_data: false
        member_id: 481f037ee2342e31
        cluster_id: 7f97f0a3366feb1d
        began_at: 1798781437.2178
        version: 3.5.36
        logged:
          peer-cert-file: /srv/n2/pki/peer.crt
          peer-key-file: /srv/n2/pki/peer.key
          peer-trusted-ca-file: /srv/n2/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n2
          data-dir: /srv/n2/disk/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.2:2380
          listen-peer-urls: https://192.0.2.2:2380
          advertise-client-urls: https://192.0.2.2:2379
          listen-client-urls: https://192.0.2.2:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id014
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
          cert-file: /srv/n2/pki/server.crt
          key-file: /srv/n2/pki/server.key
          trusted-ca-file: /srv/n2/pki/ca.crt
          client-cert-auth: 'true'
          crl-file: ''
        given: {config-file: /srv/n2/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - '{"level":"warn","ts":"2027-01-01T05:31:02.832351Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c70c5b4ddcdf0b1a","rtt":"0s","error":"readLoopPeekFailLocked: remote error: tls: bad certificate"}'
      - &id032 '{"level":"warn","ts":"2027-01-01T05:31:05.870195Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"481f037ee2342e31","local-member-attributes":"{Name:n2 ClientURLs:[https://192.0.2.2:2379]}","request-path":"/0/members/481f037ee2342e31/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - '{"level":"warn","ts":"2027-01-01T05:31:07.885943Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c70c5b4ddcdf0b1a","rtt":"0s","error":"remote error: tls: bad certificate"}'
      - &id030 '{"level":"warn","ts":"2027-01-01T05:31:07.831505Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"52c0dc2429f62580","rtt":"0s","error":"remote error: tls: bad certificate"}'
      - '{"level":"warn","ts":"2027-01-01T05:31:09.698236Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.1:39964","server-name":"","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
      last_logged: 1798781469.6982
      log_command: tail -n 100 /srv/n2/etcd.log
      warnings:
      - !evidence.LogGroup
        key: *id028
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate specifies an incompatible key usage (remote-addr=192.0.2.1:40304)'
        error: *id029
        example: '{"level":"warn","ts":"2027-01-01T05:31:10.875016Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.1:40304","server-name":"","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
        times: 1141
        first: 1798781437.2447
        last: 1798781470.875
      - !evidence.LogGroup {key: 'peers: : bad certificate', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: bad certificate (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=52c0dc2429f62580 rtt=0s)', error: 'remote error: tls: bad certificate', example: *id030, times: 24, first: 1798781442.7768, last: 1798781467.8315}
      - !evidence.LogGroup
        key: *id031
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:n2 ClientURLs:[https://192.0.2.2:2379]} request-path=/0/members/481f037ee2342e31/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id032
        times: 4
        first: 1798781444.8105
        last: 1798781465.8702
      stored_peer_urls: ['https://192.0.2.2:2380']
    n3: !evidence.NodeEvidence
      probes: *id021
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::b8ac:73ff:fe44:4136']
      sockets: [!evidence.Address {scheme: '', host: 192.0.2.3, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 2380}]
      account: root
      binary: /srv/n3/bin/etcd
      sources: [/srv/n3/etcd.yaml]
      files:
        /srv/n3/bin/etcd: *id022
        /srv/n3/bin: *id023
        /srv/n3/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 767, mode: 420, owner: root, group: root, changed: 1798781434.9828}
        /srv/n3: !evidence.FileStatus {is_directory: true, size: 280, mode: 493, owner: root, group: root, changed: 1798781437.0988}
        /srv/n3/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 644, mode: 420, owner: root, group: root, changed: 1798781436.7788}
        /srv/n3/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798781434.9788}
        /srv/n3/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 644, mode: 420, owner: root, group: root, changed: 1798781436.9788}
        /srv/n3/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 591, mode: 420, owner: root, group: root, changed: 1798781434.5821}
        /srv/n3/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1798781436.6331}
        /srv/n3/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1798781436.8591}
        /srv/n3/disk/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798781437.192}
        /srv/n3/disk/etcd/member: &id033 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1798781437.3364}
        /srv/n3/disk/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1798781437.1921}
        /srv/n3/disk/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1798781437.5388}
        /srv/n3/disk/etcd/member/wal: *id033
        /srv/n3/disk/etcd/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1798781437.4708}
      surroundings: !surroundings.Surroundings
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 30}, *id024, *id025]
        unlimited: *id026
        resident: 47857664
        file_systems: {/srv/n3/disk/etcd: !surroundings.FileSystem {point: /srv/n3/disk, options: !set [mode=755, relatime, rw, size=20971520k], free: 21346795520, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /srv/n3/bin/etcd: !surroundings.FileSystem {point: /srv/n3/bin, options: *id027, free: 74470031360, size: 270553174016, free_inodes: 16218535, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798781436.18
      booted: 1798763881
      clock: [-2.2168, 2.7707]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /srv/n3/pki/peer.crt
          peer-key-file: /srv/n3/pki/peer.key
          peer-trusted-ca-file: /srv/n3/pki/ca.crt
          etcd-version: 3.5.36
          name: n3
          data-dir: /srv/n3/disk/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-advertise-peer-urls: https://192.0.2.3:2380
          listen-peer-urls: https://192.0.2.3:2380
          advertise-client-urls: https://192.0.2.3:2379
          listen-client-urls: https://192.0.2.3:2379
          listen-metrics-urls: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          cert-file: /srv/n3/pki/server.crt
          key-file: /srv/n3/pki/server.key
          trusted-ca-file: /srv/n3/pki/ca.crt
        had_data: false
        member_id: c70c5b4ddcdf0b1a
        cluster_id: 7f97f0a3366feb1d
        began_at: 1798781437.1868
        version: 3.5.36
        logged:
          peer-cert-file: /srv/n3/pki/peer.crt
          peer-key-file: /srv/n3/pki/peer.key
          peer-trusted-ca-file: /srv/n3/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n3
          data-dir: /srv/n3/disk/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.3:2380
          listen-peer-urls: https://192.0.2.3:2380
          advertise-client-urls: https://192.0.2.3:2379
          listen-client-urls: https://192.0.2.3:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id014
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
          cert-file: /srv/n3/pki/server.crt
          key-file: /srv/n3/pki/server.key
          trusted-ca-file: /srv/n3/pki/ca.crt
          client-cert-auth: 'true'
          crl-file: ''
        given: {config-file: /srv/n3/etcd.yaml}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - &id035 '{"level":"warn","ts":"2027-01-01T05:31:05.522112Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"c70c5b4ddcdf0b1a","local-member-attributes":"{Name:n3 ClientURLs:[https://192.0.2.3:2379]}","request-path":"/0/members/c70c5b4ddcdf0b1a/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - '{"level":"warn","ts":"2027-01-01T05:31:07.540174Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"481f037ee2342e31","rtt":"0s","error":"remote error: tls: bad certificate"}'
      - &id034 '{"level":"warn","ts":"2027-01-01T05:31:07.564323Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"481f037ee2342e31","rtt":"0s","error":"remote error: tls: bad certificate"}'
      - '{"level":"warn","ts":"2027-01-01T05:31:09.888143Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.2:34976","server-name":"","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
      last_logged: 1798781469.8881
      log_command: tail -n 100 /srv/n3/etcd.log
      warnings:
      - !evidence.LogGroup
        key: *id028
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate specifies an incompatible key usage (remote-addr=192.0.2.2:35250)'
        error: *id029
        example: '{"level":"warn","ts":"2027-01-01T05:31:10.718384Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.2:35250","server-name":"","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
        times: 1140
        first: 1798781437.2769
        last: 1798781470.7184
      - !evidence.LogGroup {key: 'peers: : bad certificate', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: bad certificate (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=481f037ee2342e31 rtt=0s)', error: 'remote error: tls: bad certificate', example: *id034, times: 24, first: 1798781442.3978, last: 1798781467.5643}
      - !evidence.LogGroup
        key: *id031
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:n3 ClientURLs:[https://192.0.2.3:2379]} request-path=/0/members/c70c5b4ddcdf0b1a/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id035
        times: 4
        first: 1798781444.4744
        last: 1798781465.5221
      stored_peer_urls: ['https://192.0.2.3:2380']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'https://192.0.2.1:2379', name: n1, health: false, took: 2.1985, error: 'TLS failed: 192.0.2.1:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}, !health.EndpointHealth {endpoint: 'https://192.0.2.2:2379', name: n2, health: false, took: 2.2674, error: 'no answer from root@n2, the connection may be lost'}, !health.EndpointHealth {endpoint: 'https://192.0.2.3:2379', name: n3, health: false, took: 3.2336, error: 'no answer from root@n3, the connection may be lost'}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources:
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'n2: no result within 5 s', row: 'https://192.0.2.2:2379', code: logs}
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'n3: no result within 5 s', row: 'https://192.0.2.3:2379', code: logs}
hashes: []
plans: [[&id036 !health.Remedy {action: certs-renew}, *id036]]
refused_commands: []
logs:
  https://192.0.2.1:2379: !logs.Log
    recent:
    - [1798781437.1626, '{"level":"warn","ts":"2027-01-01T05:30:37.162583Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798781437.3317, '{"level":"warn","ts":"2027-01-01T05:30:37.331701Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798781472.632, '{"level":"warn","ts":"2027-01-01T05:31:12.632037Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c70c5b4ddcdf0b1a","rtt":"0s","error":"remote error: tls: bad certificate"}']
    - [1798781472.6695, '{"level":"warn","ts":"2027-01-01T05:31:12.669544Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"52c0dc2429f62580","local-member-attributes":"{Name:n1 ClientURLs:[https://192.0.2.1:2379]}","request-path":"/0/members/52c0dc2429f62580/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}']
    - [1798781472.67, '{"level":"warn","ts":"2027-01-01T05:31:12.670030Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c70c5b4ddcdf0b1a","rtt":"0s","error":"remote error: tls: bad certificate"}']
    - [1798781474.3508, '{"level":"warn","ts":"2027-01-01T05:31:14.350779Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.2:60276","server-name":"","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}']
    startup_error: ''
    slow_clients: []
