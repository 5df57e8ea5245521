about: 'etcd 3.6: n1 allows only TLS 1.3, n2 only TLS 1.2, and n3 is stopped.'
expected:
  first: critical setting-breaks-member likely
  members:
  - n1
  manual: on n1, remove tls-min-version from /etc/etcd/etcd.yaml, or use values that all members and their certificates support; then run `etcdtui stop-all --waive=quorum-after-loss` and `etcdtui start-all`
  others:
  - setting-breaks-member
  - member-down start-node https://192.0.2.13:2379

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.11:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.11:2379 closed the connection during the handshake', read_at: 3549.5416, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/4/0.sock: Handshake read failed (Endpoint closing)'}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: 'pid 47; pid file /run/etcd/etcd.pid; it is running but not responding: TLS failed: 192.0.2.11:2379 closed the connection during the handshake'
        pid: 47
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
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'TLS failed: 192.0.2.12:2379 closed the connection during the handshake', read_at: 3549.5477, hint: 'if it does not speak TLS, use http:// for it', has_failed: true, tls_error: 'failed to connect to all addresses; last error: UNAVAILABLE: unix:/proc/self/fd/4/1.sock: Handshake read failed (Endpoint closing)'}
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
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id038 'connection refused: nothing listens on 192.0.2.13:2379 of n3', read_at: 3549.5059, has_failed: true}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState STOPPED
        detail: pid 37 of /run/etcd/etcd.pid is gone
        member_name: n3
        peer_urls: ['https://192.0.2.13:2380']
        client_urls: ['https://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474615296, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 3550.1253
    wall_time: 1798744155.0226
    seq: 84
    facts: !facts.ClusterFacts
      certificates:
      - &id006 !facts.CertificateFact
        role: !facts.Role PEER
        member: n2
        certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152110.0, not_after: 1833304110.0, is_ca: false, fingerprint: 955ce1506cc6f6845df86038101a6a1010cf03ca7c6ef1a0fffbf03069709697}
        file: /etc/etcd/pki/peer.crt
        url: https://192.0.2.12:2380
        problems: [!facts.Problem {text: 'is served with tls-max-version TLS1.2, but a peer has tls-min-version TLS1.3', terms: [tls-max-version, tls-min-version]}]
      settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}
      certificate_count: 8
      storage: &id008 {n1: &id004 !mounts.NodeStorage {has_data: true}, n2: *id004, n3: *id004}
    location: !location.Location {sites: [['https://192.0.2.11:2380', n1#e7b3d9538e8f /var/lib/etcd/data], ['https://192.0.2.11:2380', 'n1#e7b3d9538e8f https://192.0.2.11:2379'], ['https://192.0.2.12:2380', n2#e7e31cff6d11 /var/lib/etcd/data], ['https://192.0.2.12:2380', 'n2#e7e31cff6d11 https://192.0.2.12:2379'], ['https://192.0.2.13:2380', n3#2866182457a8 /var/lib/etcd/data], ['https://192.0.2.13:2380', 'n3#2866182457a8 https://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [], usages: [clientAuth], not_before: 1796152110.0, not_after: 1833304110.0, is_ca: false, fingerprint: dcd79d93c7c1da8c79914836f142d62bea0c4c3ccb855266f89ce6600ee4d352}, file: /run/console/admin.pem}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152105.0, not_after: 2114104105.0, is_ca: true, fingerprint: &id005 6ea0555356fa10d28be90343eda404c19add0977ec46b5d80b0435a71ebc8438}, file: /run/console/ca.pem}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152110.0, not_after: 1833304110.0, is_ca: false, fingerprint: 60a4c6d1080d6f2357445a14a9fa3c14de5c62f3ba47dbcd99ddcf2cc7d81d01}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152110.0, not_after: 1833304110.0, is_ca: false, fingerprint: 72dfbd14fdfbcec5fd64cadcc802c8238e6749de184d2de18267942bed232c86}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.11:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152105.0, not_after: 2114104105.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152105.0, not_after: 2114104105.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152110.0, not_after: 1833304110.0, is_ca: false, fingerprint: 7aacf83f7498750871372a7a9940090fe4980be5cd2cbee6ce8335917ed0c521}, file: /etc/etcd/pki/server.crt}
    - *id006
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152105.0, not_after: 2114104105.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152105.0, not_after: 2114104105.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152110.0, not_after: 1833304110.0, is_ca: false, fingerprint: 8f783015dea74b96414dc618fc21c6c8b553084a7570d224df70b15b14bfc2e3}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796152110.0, not_after: 1833304110.0, is_ca: false, fingerprint: 102eb62ce04fafb08bf316864155264938989c5b747d9dd7bb14928a63a5896d}, file: /etc/etcd/pki/peer.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152105.0, not_after: 2114104105.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796152105.0, not_after: 2114104105.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    settings:
      n1: !facts.MemberSettings
        values:
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'https://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id007 'n1=https://192.0.2.11:2380,n2=https://192.0.2.12:2380,n3=https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd/etcd.yaml}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'https://192.0.2.11:2379', where: /etc/etcd/etcd.yaml}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://192.0.2.11:2380', where: /etc/etcd/etcd.yaml}
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd/etcd.yaml}
          tls-min-version: !setting.Setting {name: tls-min-version, value: TLS1.3, where: /etc/etcd/etcd.yaml}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id007, where: /etc/etcd/etcd.yaml}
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
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: /etc/etcd/etcd.yaml}
          enable-grpc-gateway: !setting.Setting {name: enable-grpc-gateway, value: 'true', where: /etc/etcd/etcd.yaml}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://192.0.2.13:2380', where: /etc/etcd/etcd.yaml}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id007, where: /etc/etcd/etcd.yaml}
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
    storage: *id008
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id020
        https://192.0.2.11:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id009 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.11]}
        https://192.0.2.12:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id009, addresses: [192.0.2.12]}
        https://192.0.2.11:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.11], cluster_id: 2cfb9973f7302d5, members: &id010 [!cluster.Member {id: 2844525251941016472, name: n1, peer_urls: ['https://192.0.2.11:2380'], client_urls: ['https://192.0.2.11:2379']}, !cluster.Member {id: 14362956035831052085, name: n3, peer_urls: ['https://192.0.2.13:2380'], client_urls: ['https://192.0.2.13:2379']}, !cluster.Member {id: 16018616955962570167, name: n2, peer_urls: ['https://192.0.2.12:2380'], client_urls: ['https://192.0.2.12:2379']}]}
        https://192.0.2.12:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.12], cluster_id: 2cfb9973f7302d5, members: *id010}
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::ac5c:41ff:feaf:e6a4']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.11, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id021 !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1798741096.3381}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744106.602}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 727, mode: 420, owner: root, group: root, changed: 1798744122.1706}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744109.486}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798744110.834}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798744110.7586}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798744110.834}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 477, mode: 420, owner: root, group: root, changed: 1798744110.7467}
        /etc/etcd/pki/server.key: &id011 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798744110.834}
        /etc/etcd/pki/peer.key: *id011
        /var/lib/etcd/data: &id012 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744122.374}
        /var/lib/etcd/data/member: &id013 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744122.458}
        /var/lib/etcd/data/member/snap: *id012
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744122.474}
        /var/lib/etcd/data/member/wal: *id013
        &id024 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744122.446}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id025 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 13}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, &id035 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id026 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 56688640
        file_systems: &id027 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21457977344, size: 21474836480, free_inodes: 3085140, inodes: 3085148}, /usr/local/bin/etcd: &id036 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12636504064, size: 12636766208, free_inodes: 3085033, inodes: 3085148}}
        oom_kills: &id028
        - !surroundings.OomKill {time: 1798743386.1671, is_own: false, used: 30019584, limit: &id037 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31461376, where: &id014 the cgroup /kubelab-c7b7c216/kubepods/burstable/pod0bc8614d-e9cf-46be-96d1-d58377c1fe46}}
        - !surroundings.OomKill {time: 1798743388.7343, is_own: false, used: 30035968, limit: &id015 !surroundings.Limit {resource: !surroundings.Resource MEMORY, value: 31457280, used: 31457280, where: *id014}}
        - !surroundings.OomKill {time: 1798743401.144, is_own: false, used: 30072832, limit: *id015}
        mtu: {lo: 65536, eth0: 1500}
      started: 1798744121.3
      booted: 1798740604
      clock: [-1.4531, 0.1964]
      starts:
      - !evidence.Start
        settings: &id016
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
        ready_at: 1798744114.1097
        had_data: false
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744111.5315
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
          initial-cluster: *id007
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
        settings: *id016
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744122.3729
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
      - &id019 '{"level":"warn","ts":"2026-12-31T19:09:17.528622Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"2779c8a54c92a398","local-member-attributes":"{Name:n1 ClientURLs:[https://192.0.2.11:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      - &id051 '{"level":"warn","ts":"2026-12-31T19:09:17.528728Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c753786a98433735","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}'
      - &id017 '{"level":"warn","ts":"2026-12-31T19:09:17.528779Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c753786a98433735","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}'
      - &id052 '{"level":"warn","ts":"2026-12-31T19:09:17.528802Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: protocol version not supported"}'
      - &id018 '{"level":"warn","ts":"2026-12-31T19:09:17.528826Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"remote error: tls: protocol version not supported"}'
      - '{"level":"warn","ts":"2026-12-31T19:09:19.657529Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:51140","server-name":"","error":"tls: client offered only unsupported versions: [303]"}'
      last_logged: 1798744159.6575
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup {key: 'port check: rejected connection on peer endpoint: [#]', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: tls: client offered only unsupported versions: [303] (remote-addr=192.0.2.12:51348)', error: 'tls: client offered only unsupported versions: [303]', example: '{"level":"warn","ts":"2026-12-31T19:09:20.759735Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:51348","server-name":"","error":"tls: client offered only unsupported versions: [303]"}', times: 807, first: 1798744122.5459, last: 1798744160.7597}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.13:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=c753786a98433735 rtt=0s)', error: 'dial tcp 192.0.2.13:2380: connect: connection refused', example: *id017, times: 14, first: 1798744127.5227, last: 1798744157.5288}
      - !evidence.LogGroup {key: 'peers: : protocol version not supported', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: protocol version not supported (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=de4d8f404d32b5b7 rtt=0s)', error: 'remote error: tls: protocol version not supported', example: *id018, times: 14, first: 1798744127.5229, last: 1798744157.5288}
      - !evidence.LogGroup
        key: &id032 'waiting: failed to publish local member to cluster through raft: context deadline exceeded'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:n1 ClientURLs:[https://192.0.2.11:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id019
        times: 5
        first: 1798744129.5243
        last: 1798744157.5286
    n2: !evidence.NodeEvidence
      probes: *id020
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::ec4e:4aff:fe9b:a761']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.12, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: etcd
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id021
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744107.35}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 727, mode: 420, owner: root, group: root, changed: 1798744122.1872}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744110.0097}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798744110.922}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798744110.878}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798744110.922}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 477, mode: 420, owner: root, group: root, changed: 1798744110.8712}
        /etc/etcd/pki/server.key: &id022 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798744110.922}
        /etc/etcd/pki/peer.key: *id022
        /var/lib/etcd/data: &id023 !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744122.398}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744122.47}
        /var/lib/etcd/data/member/snap: *id023
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744122.502}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744122.49}
        *id024 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744122.47}
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id025
        unlimited: *id026
        resident: 56442880
        file_systems: *id027
        oom_kills: *id028
        mtu: {lo: 65536, eth0: 1500}
      started: 1798744121.32
      booted: 1798740604
      clock: [-1.4182, 0.1296]
      starts:
      - !evidence.Start
        settings: &id029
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
        ready_at: 1798744114.2086
        had_data: false
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744111.5228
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
          initial-cluster: *id007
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
        settings: *id029
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744122.3952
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
      - &id053 '{"level":"warn","ts":"2026-12-31T19:08:42.497395Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id033 '{"level":"warn","ts":"2026-12-31T19:09:17.540146Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"de4d8f404d32b5b7","local-member-attributes":"{Name:n2 ClientURLs:[https://192.0.2.12:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      - &id054 '{"level":"warn","ts":"2026-12-31T19:09:17.540236Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"remote error: tls: protocol version not supported"}'
      - &id030 '{"level":"warn","ts":"2026-12-31T19:09:17.540299Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2779c8a54c92a398","rtt":"0s","error":"remote error: tls: protocol version not supported"}'
      - &id055 '{"level":"warn","ts":"2026-12-31T19:09:17.545080Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c753786a98433735","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}'
      - &id031 '{"level":"warn","ts":"2026-12-31T19:09:17.545168Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c753786a98433735","rtt":"0s","error":"dial tcp 192.0.2.13:2380: connect: connection refused"}'
      - '{"level":"warn","ts":"2026-12-31T19:09:19.647895Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:41712","server-name":"","error":"tls: client offered only unsupported versions: [304]"}'
      last_logged: 1798744159.6479
      log_command: tail -n 100 /var/log/etcd/etcd.log
      warnings:
      - !evidence.LogGroup {key: 'port check: rejected connection on peer endpoint: [#]', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: tls: client offered only unsupported versions: [304] (remote-addr=192.0.2.11:42136)', error: 'tls: client offered only unsupported versions: [304]', example: '{"level":"warn","ts":"2026-12-31T19:09:20.755459Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:42136","server-name":"","error":"tls: client offered only unsupported versions: [304]"}', times: 813, first: 1798744122.5448, last: 1798744160.7555}
      - !evidence.LogGroup {key: 'peers: : protocol version not supported', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: protocol version not supported (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=2779c8a54c92a398 rtt=0s)', error: 'remote error: tls: protocol version not supported', example: *id030, times: 14, first: 1798744127.5305, last: 1798744157.5403}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 192.0.2.13:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=c753786a98433735 rtt=0s)', error: 'dial tcp 192.0.2.13:2380: connect: connection refused', example: *id031, times: 14, first: 1798744127.534, last: 1798744157.5452}
      - !evidence.LogGroup
        key: *id032
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:n2 ClientURLs:[https://192.0.2.12:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id033
        times: 5
        first: 1798744129.5345
        last: 1798744157.5401
    n3: !evidence.NodeEvidence
      probes: *id020
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::a03e:eeff:feb1:b634']
      sockets: [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id021
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798744108.41}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 703, mode: 420, owner: root, group: root, changed: 1798744110.7371}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798744110.4004}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798744110.982}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798744110.9558}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798744110.982}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 477, mode: 420, owner: root, group: root, changed: 1798744110.9357}
        /etc/etcd/pki/server.key: &id034 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798744110.982}
        /etc/etcd/pki/peer.key: *id034
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744111.6297}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798744113.646}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744111.646}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798744115.162}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798744115.158}
        *id024 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798744115.158}
      surroundings: !surroundings.Surroundings
        limits: [*id035]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474615296, size: 21474836480, free_inodes: 3085141, inodes: 3085148}, /usr/local/bin/etcd: *id036}
        oom_kills:
        - !surroundings.OomKill {time: 1798743387.1671, is_own: false, used: 30019584, limit: *id037}
        - !surroundings.OomKill {time: 1798743389.7343, is_own: false, used: 30035968, limit: *id015}
        - !surroundings.OomKill {time: 1798743402.144, is_own: false, used: 30072832, limit: *id015}
        listeners: {22: sshd (pid 31)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-0.6227, 1.0106]
      starts:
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
        ready_at: 1798744114.1254
        had_data: false
        member_id: c753786a98433735
        cluster_id: 2cfb9973f7302d5
        began_at: 1798744111.6162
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
          initial-cluster: *id007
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
      log:
      - &id040 '{"level":"warn","ts":"2026-12-31T19:08:31.616370Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id041 '{"level":"warn","ts":"2026-12-31T19:08:33.691831Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id042 '{"level":"error","ts":"2026-12-31T19:08:35.153813Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id043 '{"level":"warn","ts":"2026-12-31T19:08:35.161526Z","caller":"embed/serve.go:255","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}'
      - &id044 '{"level":"warn","ts":"2026-12-31T19:08:35.161584Z","caller":"embed/serve.go:257","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}'
      - &id045 '{"level":"warn","ts":"2026-12-31T19:08:35.162340Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"de4d8f404d32b5b7"}'
      - &id046 '{"level":"warn","ts":"2026-12-31T19:08:35.162404Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"de4d8f404d32b5b7"}'
      - &id047 '{"level":"warn","ts":"2026-12-31T19:08:35.162684Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c753786a98433735","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}'
      - &id048 '{"level":"warn","ts":"2026-12-31T19:08:35.162710Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"de4d8f404d32b5b7","error":"failed to read de4d8f404d32b5b7 on stream MsgApp v2 (context canceled)"}'
      - &id049 '{"level":"warn","ts":"2026-12-31T19:08:35.162827Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c753786a98433735","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}'
      - &id050 '{"level":"error","ts":"2026-12-31T19:08:35.167949Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.13:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}'
      was_shut_down: true
      last_logged: 1798744116.1688
      log_command: tail -n 100 /var/log/etcd/etcd.log
  findings: []
endpoints:
- !health.EndpointHealth {endpoint: 'https://192.0.2.11:2379', name: n1, health: false, took: 2.0204, error: 'TLS failed: 192.0.2.11:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
- !health.EndpointHealth {endpoint: 'https://192.0.2.12:2379', name: n2, health: false, took: 1.9302, error: 'TLS failed: 192.0.2.12:2379 closed the connection during the handshake (if it does not speak TLS, use http:// for it)'}
- !health.EndpointHealth {endpoint: 'https://192.0.2.13:2379', name: n3, health: false, took: 1.907, error: *id038}
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: [[&id039 !health.Remedy {action: start-node, row: 'https://192.0.2.13:2379'}, *id039]]
refused_commands: []
logs:
  https://192.0.2.13:2379: !logs.Log
    recent:
    - [1798744111.6164, *id040]
    - [1798744113.6918, *id041]
    - [1798744115.1538, *id042]
    - [1798744115.1615, *id043]
    - [1798744115.1616, *id044]
    - [1798744115.1623, *id045]
    - [1798744115.1624, *id046]
    - [1798744115.1627, *id047]
    - [1798744115.1627, *id048]
    - [1798744115.1628, *id049]
    - [1798744115.1679, *id050]
    startup_error: ''
    slow_clients: []
  https://192.0.2.11:2379: !logs.Log
    recent:
    - [1798744115.0728, '{"level":"error","ts":"2026-12-31T19:08:35.072845Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798744115.0846, '{"level":"warn","ts":"2026-12-31T19:08:35.084596Z","caller":"embed/serve.go:255","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798744115.0847, '{"level":"warn","ts":"2026-12-31T19:08:35.084663Z","caller":"embed/serve.go:257","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798744115.2292, '{"level":"warn","ts":"2026-12-31T19:08:35.229154Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7","error":"EOF"}']
    - [1798744115.2295, '{"level":"warn","ts":"2026-12-31T19:08:35.229463Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7","error":"EOF"}']
    - [1798744115.2395, '{"level":"warn","ts":"2026-12-31T19:08:35.239475Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"de4d8f404d32b5b7","error":"failed to dial de4d8f404d32b5b7 on stream MsgApp v2 (read tcp 192.0.2.11:33380->192.0.2.12:2380: read: connection reset by peer)"}']
    - [1798744115.4306, '{"level":"warn","ts":"2026-12-31T19:08:35.430553Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798744117.1275, '{"level":"warn","ts":"2026-12-31T19:08:37.127466Z","logger":"raft","caller":"v3@v3.6.0/raft.go:1275","msg":"2779c8a54c92a398 stepped down to follower since quorum is not active"}']
    - [1798744120.3976, '{"level":"warn","ts":"2026-12-31T19:08:40.397579Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798744122.0814, '{"level":"warn","ts":"2026-12-31T19:08:42.081411Z","caller":"etcdserver/server.go:1336","msg":"leadership transfer failed","local-member-id":"2779c8a54c92a398","error":"etcdserver: request timed out, leader transfer took too long"}']
    - [1798744122.0822, '{"level":"error","ts":"2026-12-31T19:08:42.082229Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.11:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798744122.375, '{"level":"warn","ts":"2026-12-31T19:08:42.375008Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798744122.4689, '{"level":"warn","ts":"2026-12-31T19:08:42.468895Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798744157.5286, *id019]
    - [1798744157.5287, *id051]
    - [1798744157.5288, *id017]
    - [1798744157.5288, *id052]
    - [1798744157.5288, *id018]
    - [1798744161.6554, '{"level":"warn","ts":"2026-12-31T19:09:21.655390Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.12:51518","server-name":"","error":"tls: client offered only unsupported versions: [303]"}']
    startup_error: ''
    slow_clients: []
  https://192.0.2.12:2379: !logs.Log
    recent:
    - [1798744115.1245, '{"level":"error","ts":"2026-12-31T19:08:35.124549Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}']
    - [1798744115.1271, '{"level":"warn","ts":"2026-12-31T19:08:35.127125Z","caller":"embed/serve.go:255","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798744115.1272, '{"level":"warn","ts":"2026-12-31T19:08:35.127174Z","caller":"embed/serve.go:257","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798744115.1656, '{"level":"warn","ts":"2026-12-31T19:08:35.165640Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"c753786a98433735","error":"EOF"}']
    - [1798744115.1659, '{"level":"warn","ts":"2026-12-31T19:08:35.165904Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"c753786a98433735","error":"EOF"}']
    - [1798744115.1689, '{"level":"warn","ts":"2026-12-31T19:08:35.168874Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c753786a98433735","error":"failed to dial c753786a98433735 on stream MsgApp v2 (read tcp 192.0.2.12:35076->192.0.2.13:2380: read: connection reset by peer)"}']
    - [1798744115.2285, '{"level":"warn","ts":"2026-12-31T19:08:35.228453Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398","error":"context canceled"}']
    - [1798744115.2285, '{"level":"warn","ts":"2026-12-31T19:08:35.228490Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2779c8a54c92a398","error":"failed to read 2779c8a54c92a398 on stream MsgApp v2 (context canceled)"}']
    - [1798744115.2286, '{"level":"warn","ts":"2026-12-31T19:08:35.228620Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398","error":"context canceled"}']
    - [1798744115.2287, '{"level":"warn","ts":"2026-12-31T19:08:35.228725Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"c753786a98433735"}']
    - [1798744115.2309, '{"level":"warn","ts":"2026-12-31T19:08:35.230862Z","caller":"rafthttp/stream.go:285","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"c753786a98433735"}']
    - [1798744115.2345, '{"level":"error","ts":"2026-12-31T19:08:35.234515Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.12:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}']
    - [1798744122.3954, '{"level":"warn","ts":"2026-12-31T19:08:42.395439Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798744122.4974, *id053]
    - [1798744157.5401, *id033]
    - [1798744157.5402, *id054]
    - [1798744157.5403, *id030]
    - [1798744157.5451, *id055]
    - [1798744157.5452, *id031]
    - [1798744161.7543, '{"level":"warn","ts":"2026-12-31T19:09:21.754261Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:42494","server-name":"","error":"tls: client offered only unsupported versions: [304]"}']
    startup_error: ''
    slow_clients: []
