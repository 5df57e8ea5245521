about: 'etcd 3.7 on n1, n2, n3: tls-max-version: TLS1.1'
expected:
  first: critical setting-breaks-member confirmed
  members:
  - n1
  - n2
  - n3
  manual: 'on n1, n2, n3, correct tls-max-version in /etc/etcd/etcd.yaml: use TLS1.2 or TLS1.3, with a minimum that is not above the maximum; then run `etcdtui start-all`'

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.11:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id023 'connection refused: nothing listens on 192.0.2.11:2379 of n1', read_at: 19172.4756, has_failed: true}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState STOPPED
        detail: pid 45 of /run/etcd/etcd.pid is gone
        member_name: n1
        peer_urls: ['https://192.0.2.11:2380']
        client_urls: ['https://192.0.2.11:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474598912, 21474836480]]
        other_names: [192.0.2.11, n1]
        machine: 192.0.2.11
    - !cluster.EndpointRow
      endpoint: https://192.0.2.12:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id024 'connection refused: nothing listens on 192.0.2.12:2379 of n2', read_at: 19172.4725, has_failed: true}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState STOPPED
        detail: pid 45 of /run/etcd/etcd.pid is gone
        member_name: n2
        peer_urls: ['https://192.0.2.12:2380']
        client_urls: ['https://192.0.2.12:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474623488, 21474836480]]
        other_names: [192.0.2.12, n2]
        machine: 192.0.2.12
    - !cluster.EndpointRow
      endpoint: https://192.0.2.13:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id025 'connection refused: nothing listens on 192.0.2.13:2379 of n3', read_at: 19172.4864, has_failed: true}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState STOPPED
        detail: pid 45 of /run/etcd/etcd.pid is gone
        member_name: n3
        peer_urls: ['https://192.0.2.13:2380']
        client_urls: ['https://192.0.2.13:2379']
        data_dir: /var/lib/etcd/data
        details: [[disk, 22 GB free of 22 GB]]
        disks: [[21474598912, 21474836480]]
        other_names: [192.0.2.13, n3]
        machine: 192.0.2.13
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 19172.5817
    wall_time: 1798732081.4602
    seq: 17
    facts: !facts.ClusterFacts {settings: {n1: !facts.MemberSettings {values: {}, is_verified: true}, n2: !facts.MemberSettings {values: {}, is_verified: true}, n3: !facts.MemberSettings {values: {}, is_verified: true}}, certificate_count: 8, valid_since: 1798732075.3087, storage: &id007 {n1: &id004 !mounts.NodeStorage {has_data: true}, n2: *id004, n3: *id004}}
    location: !location.Location {sites: [['https://192.0.2.11:2380', n1#be300a1dd7e1 /var/lib/etcd/data], ['https://192.0.2.11:2380', 'n1#be300a1dd7e1 https://192.0.2.11:2379'], ['https://192.0.2.12:2380', n2#f7ee022a4db2 /var/lib/etcd/data], ['https://192.0.2.12:2380', 'n2#f7ee022a4db2 https://192.0.2.12:2379'], ['https://192.0.2.13:2380', n3#e7f10e775daa /var/lib/etcd/data], ['https://192.0.2.13:2380', 'n3#e7f10e775daa https://192.0.2.13:2379']], addresses: [[host, '192.0.2.11:22 /run/etcd/etcd.pid'], [host, '192.0.2.12:22 /run/etcd/etcd.pid'], [host, '192.0.2.13:22 /run/etcd/etcd.pid']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [], usages: [clientAuth], not_before: 1796140059.0, not_after: 1833292059.0, is_ca: false, fingerprint: 8ea7aa82dc221a23caa5f47fc4e8d334835e1eae26255119b29c8effc9ee9b32}, file: /run/console/admin.pem}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796140055.0, not_after: 2114092055.0, is_ca: true, fingerprint: &id005 0f4b5cad059ac92bc377029d9490736e80b79ce082d4f81430556ce5a54b8681}, file: /run/console/ca.pem}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796140059.0, not_after: 1833292059.0, is_ca: false, fingerprint: 5decda86d4681efa9877ccc5038271d2178be22d15a2db333625d04424a5cb42}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=n1, issuer: CN=etcd-ca, names: [etcd-a.example.test, 192.0.2.11, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796140059.0, not_after: 1833292059.0, is_ca: false, fingerprint: b77cec9b8b4261bcadede5e2fe343199ccb402377e8fce58c1b436639bd1de19}, file: /etc/etcd/pki/peer.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796140055.0, not_after: 2114092055.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796140055.0, not_after: 2114092055.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796140059.0, not_after: 1833292059.0, is_ca: false, fingerprint: 600e2690e81db4d722a98a6312438a1a0b3c11c9702bbfcc33ca2d41035953de}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=n2, issuer: CN=etcd-ca, names: [etcd-b.example.test, 192.0.2.12, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796140059.0, not_after: 1833292059.0, is_ca: false, fingerprint: 2b814ee67ca175fb89526fc8dc9782bb511dc7957c4ffe3a434e830d6dfb07be}, file: /etc/etcd/pki/peer.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796140055.0, not_after: 2114092055.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796140055.0, not_after: 2114092055.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796140059.0, not_after: 1833292059.0, is_ca: false, fingerprint: a1a62d5776516acd861c527afab4abbb2724a13279d7050c844d70c66b4fb0f1}, file: /etc/etcd/pki/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=n3, issuer: CN=etcd-ca, names: [etcd-c.example.test, 192.0.2.13, 127.0.0.1], usages: [serverAuth, clientAuth], not_before: 1796140059.0, not_after: 1833292059.0, is_ca: false, fingerprint: ef62622ab46d3299e166107e35a47429d994706790cf8cfbab702287227d8e82}, file: /etc/etcd/pki/peer.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796140055.0, not_after: 2114092055.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1796140055.0, not_after: 2114092055.0, is_ca: true, fingerprint: *id005}, file: /etc/etcd/pki/ca.crt}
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
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.1, where: /etc/etcd/etcd.yaml}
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
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.1, where: /etc/etcd/etcd.yaml}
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
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.1, where: /etc/etcd/etcd.yaml}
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
    valid_since: 1798732075.3087
    storage: *id007
  evidence:
    n1: !evidence.NodeEvidence
      addresses: [192.0.2.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::bc57:7cff:fec7:d0a']
      sockets: &id011 [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: &id012 !evidence.FileStatus {is_directory: false, size: 24764578, mode: 493, owner: root, group: root, changed: 1798713210.9046}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798732056.0316}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 727, mode: 420, owner: root, group: root, changed: 1798732068.302}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798732058.2236}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798732059.4156}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798732059.3941}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798732059.4214}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798732059.3659}
        /etc/etcd/pki/server.key: &id008 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798732059.4214}
        /etc/etcd/pki/peer.key: *id008
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732059.7962}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798732059.8196}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732059.7967}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798732068.1836}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732068.1836}
        &id015 /var/lib/etcd/data/member/wal/0000000000000000-0000000000000000.wal: !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798732068.1836}
      surroundings: !surroundings.Surroundings
        limits: &id016 [!surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        file_systems: &id021 {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474598912, size: 21474836480, free_inodes: 3085457, inodes: 3085464}, /usr/local/bin/etcd: &id017 !surroundings.FileSystem {point: /usr/local/bin, options: !set [lowerdir=release, relatime, rw, upperdir=bin, uuid=on, workdir=bin.work], free: 12637810688, size: 12638060544, free_inodes: 3085352, inodes: 3085464}}
        listeners: {22: sshd (pid 30)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.4944, 0.73]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.7.4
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
        ready_at: 1798732060.2235
        had_data: false
        member_id: 2779c8a54c92a398
        cluster_id: 2cfb9973f7302d5
        began_at: 1798732059.7953
        version: 3.7.4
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
          local-address: ''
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
      - !evidence.Start {began_at: 1798732068.7015, given: {config-file: /etc/etcd/etcd.yaml}, logs_flags: true, earlier_revision: 1}
      log: [&id010 '{"level":"warn","ts":"2026-12-31T15:47:48.701621Z","caller":"etcdmain/etcd.go:65","msg":"failed to verify flags","error":"unexpected TLS version \"TLS1.1\" (must be one of: TLS1.2, TLS1.3)"}']
      exit_error: &id009 'failed to verify flags: unexpected TLS version "TLS1.1" (must be one of: TLS1.2, TLS1.3)'
      last_logged: 1798732068.7016
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: *id009
      warnings: [!evidence.LogGroup {key: 'other: failed to verify flags: TLS#.#, TLS#.#', topic: !evidence.LogTopic OTHER, text: *id009, error: &id018 'unexpected TLS version "TLS1.1" (must be one of: TLS1.2, TLS1.3)', example: *id010, times: 1, first: 1798732068.7016, last: 1798732068.7016}]
    n2: !evidence.NodeEvidence
      addresses: [192.0.2.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::a0dd:14ff:fe30:f9e6']
      sockets: *id011
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id012
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798732056.9496}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 727, mode: 420, owner: root, group: root, changed: 1798732068.3263}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798732058.5756}
        /etc/etcd/pki/server.crt: &id013 !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798732059.4578}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798732059.4373}
        /etc/etcd/pki/peer.crt: *id013
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798732059.4311}
        /etc/etcd/pki/server.key: &id014 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798732059.4578}
        /etc/etcd/pki/peer.key: *id014
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732059.8551}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798732059.9676}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732059.8556}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798732061.3036}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732061.3036}
        *id015 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798732061.3036}
      surroundings: !surroundings.Surroundings
        limits: *id016
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [mode=755, relatime, rw, size=20971520k], free: 21474623488, size: 21474836480, free_inodes: 3085457, inodes: 3085464}, /usr/local/bin/etcd: *id017}
        listeners: {22: sshd (pid 30)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.7153, 0.7623]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.7.4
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
        ready_at: 1798732060.224
        had_data: false
        member_id: de4d8f404d32b5b7
        cluster_id: 2cfb9973f7302d5
        began_at: 1798732059.8297
        version: 3.7.4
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
          local-address: ''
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
      - !evidence.Start {began_at: 1798732068.7579, given: {config-file: /etc/etcd/etcd.yaml}, logs_flags: true, earlier_revision: 1}
      log: [&id019 '{"level":"warn","ts":"2026-12-31T15:47:48.757991Z","caller":"etcdmain/etcd.go:65","msg":"failed to verify flags","error":"unexpected TLS version \"TLS1.1\" (must be one of: TLS1.2, TLS1.3)"}']
      exit_error: *id009
      last_logged: 1798732068.758
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: *id009
      warnings: [!evidence.LogGroup {key: 'other: failed to verify flags: TLS#.#, TLS#.#', topic: !evidence.LogTopic OTHER, text: *id009, error: *id018, example: *id019, times: 1, first: 1798732068.758, last: 1798732068.758}]
    n3: !evidence.NodeEvidence
      addresses: [192.0.2.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::48a9:8bff:fe31:91ec']
      sockets: *id011
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.yaml]
      files:
        /usr/local/bin/etcd: *id012
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 40, mode: 493, owner: root, group: root, changed: 1798732057.6556}
        /etc/etcd/etcd.yaml: !evidence.FileStatus {is_directory: false, size: 727, mode: 420, owner: root, group: root, changed: 1798732068.3676}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1798732058.9239}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 554, mode: 420, owner: etcd, group: etcd, changed: 1798732059.5036}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1798732059.4734}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 558, mode: 420, owner: etcd, group: etcd, changed: 1798732059.5036}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 481, mode: 420, owner: root, group: root, changed: 1798732059.4656}
        /etc/etcd/pki/server.key: &id020 !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: etcd, group: etcd, changed: 1798732059.5036}
        /etc/etcd/pki/peer.key: *id020
        /var/lib/etcd/data: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732059.957}
        /var/lib/etcd/data/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: etcd, group: etcd, changed: 1798732060.0076}
        /var/lib/etcd/data/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732059.9593}
        /var/lib/etcd/data/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: etcd, group: etcd, changed: 1798732061.2316}
        /var/lib/etcd/data/member/wal: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: etcd, group: etcd, changed: 1798732061.2316}
        *id015 : !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: etcd, group: etcd, changed: 1798732061.2316}
      surroundings: !surroundings.Surroundings
        limits: *id016
        file_systems: *id021
        listeners: {22: sshd (pid 30)}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.7127, 0.7811]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.7.4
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
        ready_at: 1798732060.3682
        had_data: false
        member_id: c753786a98433735
        cluster_id: 2cfb9973f7302d5
        began_at: 1798732059.952
        version: 3.7.4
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
          local-address: ''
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
      - !evidence.Start {began_at: 1798732068.8477, given: {config-file: /etc/etcd/etcd.yaml}, logs_flags: true, earlier_revision: 1}
      log: [&id022 '{"level":"warn","ts":"2026-12-31T15:47:48.847774Z","caller":"etcdmain/etcd.go:65","msg":"failed to verify flags","error":"unexpected TLS version \"TLS1.1\" (must be one of: TLS1.2, TLS1.3)"}']
      exit_error: *id009
      last_logged: 1798732068.8478
      log_command: tail -n 100 /var/log/etcd/etcd.log
      trial: *id009
      warnings: [!evidence.LogGroup {key: 'other: failed to verify flags: TLS#.#, TLS#.#', topic: !evidence.LogTopic OTHER, text: *id009, error: *id018, example: *id022, times: 1, first: 1798732068.8478, last: 1798732068.8478}]
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'https://192.0.2.11:2379', name: n1, health: false, took: 2.0297, error: *id023}, !health.EndpointHealth {endpoint: 'https://192.0.2.12:2379', name: n2, health: false, took: 2.0079, error: *id024}, !health.EndpointHealth {endpoint: 'https://192.0.2.13:2379', name: n3, health: false, took: 1.9387, error: *id025}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  https://192.0.2.12:2379: !logs.Log
    recent:
    - [1798732059.9753, '{"level":"warn","ts":"2026-12-31T15:47:39.975290Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798732061.2021, '{"level":"error","ts":"2026-12-31T15:47:41.202092Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798732061.2051, '{"level":"warn","ts":"2026-12-31T15:47:41.205099Z","caller":"embed/serve.go:252","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798732061.2062, '{"level":"warn","ts":"2026-12-31T15:47:41.206182Z","caller":"embed/serve.go:254","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.12:2379: use of closed network connection"}']
    - [1798732061.2353, '{"level":"warn","ts":"2026-12-31T15:47:41.235323Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"c753786a98433735","error":"EOF"}']
    - [1798732061.2508, '{"level":"warn","ts":"2026-12-31T15:47:41.250829Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"c753786a98433735","error":"EOF"}']
    - [1798732061.2514, '{"level":"warn","ts":"2026-12-31T15:47:41.251395Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c753786a98433735","error":"failed to dial c753786a98433735 on stream MsgApp v2 (read tcp 192.0.2.12:32924->192.0.2.13:2380: read: connection reset by peer)"}']
    - [1798732061.3068, '{"level":"warn","ts":"2026-12-31T15:47:41.306820Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398","error":"context canceled"}']
    - [1798732061.3068, '{"level":"warn","ts":"2026-12-31T15:47:41.306849Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2779c8a54c92a398","error":"failed to read 2779c8a54c92a398 on stream MsgApp v2 (context canceled)"}']
    - [1798732061.307, '{"level":"warn","ts":"2026-12-31T15:47:41.306958Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"de4d8f404d32b5b7","remote-peer-id":"2779c8a54c92a398","error":"context canceled"}']
    - [1798732061.307, '{"level":"warn","ts":"2026-12-31T15:47:41.307004Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"c753786a98433735"}']
    - [1798732061.307, '{"level":"warn","ts":"2026-12-31T15:47:41.307037Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"c753786a98433735"}']
    - [1798732061.3076, '{"level":"error","ts":"2026-12-31T15:47:41.307583Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.12:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:902"}']
    - [1798732068.7497, '{"level":"warn","ts":"2026-12-31T15:47:48.749653Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798732068.758, *id019]
    startup_error: *id009
    slow_clients: []
  https://192.0.2.11:2379: !logs.Log
    recent:
    - [1798732059.8254, '{"level":"warn","ts":"2026-12-31T15:47:39.825422Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798732061.1799, '{"level":"error","ts":"2026-12-31T15:47:41.179923Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798732061.1803, '{"level":"warn","ts":"2026-12-31T15:47:41.180266Z","caller":"embed/serve.go:252","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798732061.1803, '{"level":"warn","ts":"2026-12-31T15:47:41.180295Z","caller":"embed/serve.go:254","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.11:2379: use of closed network connection"}']
    - [1798732061.2428, '{"level":"warn","ts":"2026-12-31T15:47:41.242769Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c753786a98433735","error":"failed to dial c753786a98433735 on stream Message (read tcp 192.0.2.11:44790->192.0.2.13:2380: read: connection reset by peer)"}']
    - [1798732061.308, '{"level":"warn","ts":"2026-12-31T15:47:41.307965Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7","error":"EOF"}']
    - [1798732061.3082, '{"level":"warn","ts":"2026-12-31T15:47:41.308150Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7","error":"EOF"}']
    - [1798732061.3083, '{"level":"warn","ts":"2026-12-31T15:47:41.308274Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"de4d8f404d32b5b7","error":"failed to dial de4d8f404d32b5b7 on stream MsgApp v2 (dial tcp 192.0.2.12:2380: connect: connection refused)"}']
    - [1798732061.526, '{"level":"warn","ts":"2026-12-31T15:47:41.526038Z","caller":"rafthttp/stream.go:227","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"2779c8a54c92a398","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798732063.1267, '{"level":"warn","ts":"2026-12-31T15:47:43.126748Z","logger":"raft","caller":"v3@v3.7.0/raft.go:1283","msg":"2779c8a54c92a398 stepped down to follower since quorum is not active"}']
    - [1798732064.8555, '{"level":"warn","ts":"2026-12-31T15:47:44.855509Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}']
    - [1798732064.8555, '{"level":"warn","ts":"2026-12-31T15:47:44.855535Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"de4d8f404d32b5b7","rtt":"0s","error":"dial tcp 192.0.2.12:2380: connect: connection refused"}']
    - [1798732066.5201, '{"level":"warn","ts":"2026-12-31T15:47:46.520052Z","caller":"rafthttp/stream.go:198","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"2779c8a54c92a398","remote-peer-id":"c753786a98433735"}']
    - [1798732068.1817, '{"level":"warn","ts":"2026-12-31T15:47:48.181713Z","caller":"etcdserver/server.go:1332","msg":"leadership transfer failed","local-member-id":"2779c8a54c92a398","error":"etcdserver: request timed out, leader transfer took too long"}']
    - [1798732068.1894, '{"level":"error","ts":"2026-12-31T15:47:48.189421Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.11:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:902"}']
    - [1798732068.7011, '{"level":"warn","ts":"2026-12-31T15:47:48.701084Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798732068.7016, *id010]
    startup_error: *id009
    slow_clients: []
  https://192.0.2.13:2379: !logs.Log
    recent:
    - [1798732060.028, '{"level":"warn","ts":"2026-12-31T15:47:40.028050Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798732061.2291, '{"level":"error","ts":"2026-12-31T15:47:41.229099Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/serve.go:91"}']
    - [1798732061.2326, '{"level":"warn","ts":"2026-12-31T15:47:41.232615Z","caller":"embed/serve.go:252","msg":"stopping secure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798732061.2327, '{"level":"warn","ts":"2026-12-31T15:47:41.232660Z","caller":"embed/serve.go:254","msg":"stopped secure grpc server due to error","error":"accept tcp 192.0.2.13:2379: use of closed network connection"}']
    - [1798732061.235, '{"level":"warn","ts":"2026-12-31T15:47:41.234956Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798732061.235, '{"level":"warn","ts":"2026-12-31T15:47:41.234997Z","caller":"rafthttp/stream.go:290","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","remote-peer-id":"de4d8f404d32b5b7"}']
    - [1798732061.2377, '{"level":"warn","ts":"2026-12-31T15:47:41.237680Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"c753786a98433735","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}']
    - [1798732061.2377, '{"level":"warn","ts":"2026-12-31T15:47:41.237744Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"de4d8f404d32b5b7","error":"failed to read de4d8f404d32b5b7 on stream MsgApp v2 (context canceled)"}']
    - [1798732061.238, '{"level":"warn","ts":"2026-12-31T15:47:41.237955Z","caller":"rafthttp/stream.go:425","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"c753786a98433735","remote-peer-id":"de4d8f404d32b5b7","error":"context canceled"}']
    - [1798732061.2459, '{"level":"warn","ts":"2026-12-31T15:47:41.245911Z","caller":"embed/config_logging.go:194","msg":"rejected connection on peer endpoint","remote-addr":"192.0.2.11:44788","server-name":"","error":"set tcp 192.0.2.13:2380: use of closed network connection"}']
    - [1798732061.246, '{"level":"error","ts":"2026-12-31T15:47:41.246018Z","caller":"embed/etcd.go:908","msg":"setting up serving from embedded etcd failed.","error":"accept tcp 192.0.2.13:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:908\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.7.4/embed/etcd.go:902"}']
    - [1798732068.8473, '{"level":"warn","ts":"2026-12-31T15:47:48.847321Z","caller":"embed/config.go:956","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798732068.8478, *id022]
    startup_error: *id009
    slow_clients: []
