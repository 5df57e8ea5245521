about: all URLs have IPv6 addresses without brackets, and the certificates are valid
expected:
  first: critical setting-blocks-start confirmed
  members:
  - n1
  - n2
  - n3
  manual: 'on n1, n2, n3, correct listen-peer-urls, listen-client-urls, advertise-client-urls, initial-advertise-peer-urls, initial-cluster in /etc/etcd.env: put each IPv6 address in brackets, as in [::1]:2379; then run `etcdtui start-all`'

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.1:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id047 'connection refused: nothing listens on 192.0.2.1:2379 of n1', read_at: 21300.6473, has_failed: true}
      node: &id001 !cluster.Node
        name: n1
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service activating (auto-restart) since Tue 2027-01-05 13:52:39 UTC; exit-code, exit status 1; restarted 1 time by systemd: failed to verify flags: invalid value "https://2001:db8::1:2380" for ETCD_LISTEN_PEER_URLS: parse "https://2001:db8::1:2380": invalid port ":db8::1:2380" after host'
        member_name: n1
        client_urls: ['https://192.0.2.1:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        is_restarting: true
        disks: [[12416880640, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        respawns: 1
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: https://192.0.2.2:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id048 'connection refused: nothing listens on 192.0.2.2:2379 of n2', read_at: 21300.6465, has_failed: true}
      node: &id002 !cluster.Node
        name: n2
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service activating (auto-restart) since Tue 2027-01-05 13:52:39 UTC; exit-code, exit status 1; restarted 1 time by systemd: failed to verify flags: invalid value "https://2001:db8::2:2380" for ETCD_LISTEN_PEER_URLS: parse "https://2001:db8::2:2380": invalid port ":db8::2:2380" after host'
        member_name: n2
        client_urls: ['https://192.0.2.2:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        is_restarting: true
        disks: [[12416880640, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
        respawns: 1
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: https://192.0.2.3:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id049 'connection refused: nothing listens on 192.0.2.3:2379 of n3', read_at: 21300.6471, has_failed: true}
      node: &id003 !cluster.Node
        name: n3
        run_state: !cluster.RunState FAILED
        detail: 'etcd.service activating (auto-restart) since Tue 2027-01-05 13:52:40 UTC; exit-code, exit status 1; restarted 1 time by systemd: failed to verify flags: invalid value "https://2001:db8::3:2380" for ETCD_LISTEN_PEER_URLS: parse "https://2001:db8::3:2380": invalid port ":db8::3:2380" after host'
        member_name: n3
        client_urls: ['https://192.0.2.3:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        is_restarting: true
        disks: [[12416880640, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
        respawns: 1
        restarted_by: systemd
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 21300.681
    wall_time: 1799157168.3129
    seq: 28
    facts: !facts.ClusterFacts
      settings:
        n1: !member.MemberSettings
          values: &id004 {heartbeat-interval: &id015 !setting.Setting {name: heartbeat-interval, value: '250', where: /etc/etcd.env}, election-timeout: &id014 !setting.Setting {name: election-timeout, value: '5000', where: /etc/etcd.env}, auto-compaction-retention: &id016 !setting.Setting {name: auto-compaction-retention, value: '8', where: /etc/etcd.env}}
          problems: &id017
          - !member.SettingProblem
            text: listen-peer-urls=https://2001:db8::1:2380 (/etc/etcd.env) has an invalid URL
            settings: [&id011 !setting.Setting {name: listen-peer-urls, value: 'https://2001:db8::1:2380', where: /etc/etcd.env}, &id009 !setting.Setting {name: listen-client-urls, value: 'https://2001:db8::1:2379,https://127.0.0.1:2379', where: /etc/etcd.env}, &id010 !setting.Setting {name: advertise-client-urls, value: 'https://2001:db8::1:2379', where: /etc/etcd.env}, &id012 !setting.Setting {name: initial-advertise-peer-urls, value: 'https://2001:db8::1:2380', where: /etc/etcd.env}, &id013 !setting.Setting {name: initial-cluster, value: &id005 'n1=https://2001:db8::1:2380,n2=https://2001:db8::2:2380,n3=https://2001:db8::3:2380', where: /etc/etcd.env}]
            repair: put each IPv6 address in brackets, as in [::1]:2379
          is_verified: true
        n2: !member.MemberSettings
          values: *id004
          problems: &id023
          - !member.SettingProblem
            text: listen-peer-urls=https://2001:db8::2:2380 (/etc/etcd.env) has an invalid URL
            settings: [&id020 !setting.Setting {name: listen-peer-urls, value: 'https://2001:db8::2:2380', where: /etc/etcd.env}, &id018 !setting.Setting {name: listen-client-urls, value: 'https://2001:db8::2:2379,https://127.0.0.1:2379', where: /etc/etcd.env}, &id019 !setting.Setting {name: advertise-client-urls, value: 'https://2001:db8::2:2379', where: /etc/etcd.env}, &id021 !setting.Setting {name: initial-advertise-peer-urls, value: 'https://2001:db8::2:2380', where: /etc/etcd.env}, &id022 !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd.env}]
            repair: put each IPv6 address in brackets, as in [::1]:2379
          is_verified: true
        n3: !member.MemberSettings
          values: *id004
          problems: &id029
          - !member.SettingProblem
            text: listen-peer-urls=https://2001:db8::3:2380 (/etc/etcd.env) has an invalid URL
            settings: [&id026 !setting.Setting {name: listen-peer-urls, value: 'https://2001:db8::3:2380', where: /etc/etcd.env}, &id024 !setting.Setting {name: listen-client-urls, value: 'https://2001:db8::3:2379,https://127.0.0.1:2379', where: /etc/etcd.env}, &id025 !setting.Setting {name: advertise-client-urls, value: 'https://2001:db8::3:2379', where: /etc/etcd.env}, &id027 !setting.Setting {name: initial-advertise-peer-urls, value: 'https://2001:db8::3:2380', where: /etc/etcd.env}, &id028 !setting.Setting {name: initial-cluster, value: *id005, where: /etc/etcd.env}]
            repair: put each IPv6 address in brackets, as in [::1]:2379
          is_verified: true
      certificate_count: 8
      valid_since: 1799157165.4279
      storage: &id030 {n1: &id006 !mounts.NodeStorage {has_data: false}, n2: *id006, n3: *id006}
    location: !location.Location {sites: [['http://localhost:2380', n1#89af54545483 /var/lib/etcd], ['http://localhost:2380', n1#89af54545483 etcd.service], ['http://localhost:2380', n2#52352a0bf207 /var/lib/etcd], ['http://localhost:2380', n2#52352a0bf207 etcd.service], ['http://localhost:2380', n3#5251d4844e0d /var/lib/etcd], ['http://localhost:2380', n3#5251d4844e0d etcd.service]], addresses: [[host, '192.0.2.1:22'], [host, '192.0.2.2:22'], [host, '192.0.2.3:22']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: &id007 [127.0.0.1, '2001:db8::1', '2001:db8::2', '2001:db8::3', 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [clientAuth], not_before: 1799157146.0, not_after: 2058357146.0, is_ca: false, fingerprint: 00b73610a457eb9763b583e4f9946f9a5ae58f98b841fdb0bdc768c9ff9c5baf}, file: /srv/admin.crt}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799157146.0, not_after: 2114517146.0, is_ca: true, fingerprint: &id008 c189edfb926610d9e33ad1c8b0b822fa2c3b2ea9047b98148f60ced49046c75d}, file: /srv/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n1, certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: *id007, usages: [serverAuth, clientAuth], not_before: 1799157147.0, not_after: 1830693147.0, is_ca: false, fingerprint: 36431bc4a392bc0a0cc07e5190b143a25d80592dfd2521cc0c4ee3e5b4eb3c82}, file: /etc/ssl/etcd/ssl/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: *id007, usages: [serverAuth, clientAuth], not_before: 1799157147.0, not_after: 1830693147.0, is_ca: false, fingerprint: fafde01439022720775b94d7384eb7b94d85110fc8f9d3e0c89353014f1773ff}, file: /etc/ssl/etcd/ssl/peer.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799157146.0, not_after: 2114517146.0, is_ca: true, fingerprint: *id008}, file: /etc/ssl/etcd/ssl/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799157146.0, not_after: 2114517146.0, is_ca: true, fingerprint: *id008}, file: /etc/ssl/etcd/ssl/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n2, certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: *id007, usages: [serverAuth, clientAuth], not_before: 1799157147.0, not_after: 1830693147.0, is_ca: false, fingerprint: 757cc54fe0f61278985e74ca81a8cc72d27116c05673b1ad44133a0431839cad}, file: /etc/ssl/etcd/ssl/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: *id007, usages: [serverAuth, clientAuth], not_before: 1799157147.0, not_after: 1830693147.0, is_ca: false, fingerprint: c10a45e157dda0d1a892a78d3e5e58cf4dd3df60e39367037c6a38a7add1eaee}, file: /etc/ssl/etcd/ssl/peer.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799157146.0, not_after: 2114517146.0, is_ca: true, fingerprint: *id008}, file: /etc/ssl/etcd/ssl/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799157146.0, not_after: 2114517146.0, is_ca: true, fingerprint: *id008}, file: /etc/ssl/etcd/ssl/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n3, certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: *id007, usages: [serverAuth, clientAuth], not_before: 1799157147.0, not_after: 1830693147.0, is_ca: false, fingerprint: 249136ee9f937f349be9e889bce99e3af3367820e7486c1f70839f38982a7d07}, file: /etc/ssl/etcd/ssl/server.crt}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: *id007, usages: [serverAuth, clientAuth], not_before: 1799157148.0, not_after: 1830693148.0, is_ca: false, fingerprint: 2fa347c0bbc98b11ac2f669829d0f648ad588047caa205b10736030fae38ba7c}, file: /etc/ssl/etcd/ssl/peer.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799157146.0, not_after: 2114517146.0, is_ca: true, fingerprint: *id008}, file: /etc/ssl/etcd/ssl/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799157146.0, not_after: 2114517146.0, is_ca: true, fingerprint: *id008}, file: /etc/ssl/etcd/ssl/ca.crt}
    settings:
      n1: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n1, where: /etc/etcd.env}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd.env}
          listen-client-urls: *id009
          advertise-client-urls: *id010
          listen-peer-urls: *id011
          initial-advertise-peer-urls: *id012
          initial-cluster: *id013
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd.env}
          cert-file: !setting.Setting {name: cert-file, value: /etc/ssl/etcd/ssl/server.crt, where: /etc/etcd.env}
          key-file: !setting.Setting {name: key-file, value: /etc/ssl/etcd/ssl/server.key, where: /etc/etcd.env}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /etc/ssl/etcd/ssl/peer.crt, where: /etc/etcd.env}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /etc/ssl/etcd/ssl/peer.key, where: /etc/etcd.env}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /etc/ssl/etcd/ssl/ca.crt, where: /etc/etcd.env}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /etc/ssl/etcd/ssl/ca.crt, where: /etc/etcd.env}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /etc/etcd.env}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /etc/etcd.env}
          election-timeout: *id014
          heartbeat-interval: *id015
          auto-compaction-retention: *id016
        problems: *id017
        is_verified: true
      n2: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n2, where: /etc/etcd.env}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd.env}
          listen-client-urls: *id018
          advertise-client-urls: *id019
          listen-peer-urls: *id020
          initial-advertise-peer-urls: *id021
          initial-cluster: *id022
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd.env}
          cert-file: !setting.Setting {name: cert-file, value: /etc/ssl/etcd/ssl/server.crt, where: /etc/etcd.env}
          key-file: !setting.Setting {name: key-file, value: /etc/ssl/etcd/ssl/server.key, where: /etc/etcd.env}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /etc/ssl/etcd/ssl/peer.crt, where: /etc/etcd.env}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /etc/ssl/etcd/ssl/peer.key, where: /etc/etcd.env}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /etc/ssl/etcd/ssl/ca.crt, where: /etc/etcd.env}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /etc/ssl/etcd/ssl/ca.crt, where: /etc/etcd.env}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /etc/etcd.env}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /etc/etcd.env}
          election-timeout: !setting.Setting {name: election-timeout, value: '5000', where: /etc/etcd.env}
          heartbeat-interval: !setting.Setting {name: heartbeat-interval, value: '250', where: /etc/etcd.env}
          auto-compaction-retention: !setting.Setting {name: auto-compaction-retention, value: '8', where: /etc/etcd.env}
        problems: *id023
        is_verified: true
      n3: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: n3, where: /etc/etcd.env}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd, where: /etc/etcd.env}
          listen-client-urls: *id024
          advertise-client-urls: *id025
          listen-peer-urls: *id026
          initial-advertise-peer-urls: *id027
          initial-cluster: *id028
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: /etc/etcd.env}
          cert-file: !setting.Setting {name: cert-file, value: /etc/ssl/etcd/ssl/server.crt, where: /etc/etcd.env}
          key-file: !setting.Setting {name: key-file, value: /etc/ssl/etcd/ssl/server.key, where: /etc/etcd.env}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /etc/ssl/etcd/ssl/peer.crt, where: /etc/etcd.env}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /etc/ssl/etcd/ssl/peer.key, where: /etc/etcd.env}
          trusted-ca-file: !setting.Setting {name: trusted-ca-file, value: /etc/ssl/etcd/ssl/ca.crt, where: /etc/etcd.env}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /etc/ssl/etcd/ssl/ca.crt, where: /etc/etcd.env}
          client-cert-auth: !setting.Setting {name: client-cert-auth, value: 'true', where: /etc/etcd.env}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: /etc/etcd.env}
          election-timeout: !setting.Setting {name: election-timeout, value: '5000', where: /etc/etcd.env}
          heartbeat-interval: !setting.Setting {name: heartbeat-interval, value: '250', where: /etc/etcd.env}
          auto-compaction-retention: !setting.Setting {name: auto-compaction-retention, value: '8', where: /etc/etcd.env}
        problems: *id029
        is_verified: true
    certificate_count: 8
    valid_since: 1799157165.4279
    storage: *id030
  evidence:
    n1: !evidence.NodeEvidence
      addresses: [192.0.2.1, '2001:db8::1']
      loopbacks: [127.0.0.1, '::1', 'fe80::a8e2:d4ff:fec3:3b48']
      sockets: &id034 [!evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: root
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd.env, /etc/systemd/system/etcd.service]
      files:
        /var/lib/etcd/member: null
        /var/lib/etcd/member/snap: null
        /var/lib/etcd/member/snap/db: null
        /var/lib/etcd/member/wal: null
        /var/lib/etcd/member/wal/*: null
        /etc/systemd/system/etcd.service.d: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1799157147.0004}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799157147.0484}
        /etc/etcd.env: !evidence.FileStatus {is_directory: false, size: 830, mode: 420, owner: root, group: root, changed: 1799157148.0844}
        /etc: !evidence.FileStatus {is_directory: true, size: 400, mode: 493, owner: root, group: root, changed: 1799157148.4558}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 217, mode: 420, owner: root, group: root, changed: 1799157148.0914}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799157149.2724}
        /etc/ssl/etcd/ssl/server.crt: !evidence.FileStatus {is_directory: false, size: 729, mode: 420, owner: root, group: root, changed: 1799157147.2404}
        /etc/ssl/etcd/ssl: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1799157147.3244}
        /etc/ssl/etcd/ssl/peer.crt: !evidence.FileStatus {is_directory: false, size: 729, mode: 420, owner: root, group: root, changed: 1799157147.3317}
        /etc/ssl/etcd/ssl/ca.crt: !evidence.FileStatus {is_directory: false, size: 587, mode: 420, owner: root, group: root, changed: 1799157147.1323}
        /etc/ssl/etcd/ssl/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799157147.1511}
        /etc/ssl/etcd/ssl/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799157147.2804}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 40, mode: 448, owner: root, group: root, changed: 1799157147.1004}
      surroundings: !surroundings.Surroundings
        defined_in: &id035
          ETCD_NAME: /etc/etcd.env
          ETCD_DATA_DIR: /etc/etcd.env
          ETCD_LISTEN_CLIENT_URLS: /etc/etcd.env
          ETCD_ADVERTISE_CLIENT_URLS: /etc/etcd.env
          ETCD_LISTEN_PEER_URLS: /etc/etcd.env
          ETCD_INITIAL_ADVERTISE_PEER_URLS: /etc/etcd.env
          ETCD_INITIAL_CLUSTER: /etc/etcd.env
          ETCD_INITIAL_CLUSTER_STATE: /etc/etcd.env
          ETCD_CERT_FILE: /etc/etcd.env
          ETCD_KEY_FILE: /etc/etcd.env
          ETCD_PEER_CERT_FILE: /etc/etcd.env
          ETCD_PEER_KEY_FILE: /etc/etcd.env
          ETCD_TRUSTED_CA_FILE: /etc/etcd.env
          ETCD_PEER_TRUSTED_CA_FILE: /etc/etcd.env
          ETCD_CLIENT_CERT_AUTH: /etc/etcd.env
          ETCD_PEER_CLIENT_CERT_AUTH: /etc/etcd.env
          ETCD_ELECTION_TIMEOUT: /etc/etcd.env
          ETCD_HEARTBEAT_INTERVAL: /etc/etcd.env
          ETCD_AUTO_COMPACTION_RETENTION: /etc/etcd.env
          LimitNOFILE: /etc/systemd/system/etcd.service
        limits: &id036 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 65536, where: LimitNOFILE in /etc/systemd/system/etcd.service}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, !surroundings.Limit {resource: !surroundings.Resource TASKS, value: 28903, where: systemd's default for TasksMax}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id037 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE, !surroundings.Resource MEMORY]
        file_systems: &id038 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12416876544, size: 12636766208, free_inodes: 3083661, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12416876544, size: 12636766208, free_inodes: 3083661, inodes: 3085148}}
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: its start command exits with status 1, values: {}, kind: start command, sources: &id039 [/etc/systemd/system/etcd.service, /etc/systemd/system/etcd.service.d], times: 2, began_at: 1799157159.9355, ended_at: 1799157159.9751}
      dependency_started: 1799157147.8913
      booted: 1799135867
      clock: [-0.443, 0.7429]
      starts:
      - !evidence.Start
        began_at: 1799157149.7751
        given: &id031 {auto-compaction-retention: '8', cert-file: /etc/ssl/etcd/ssl/server.crt, client-cert-auth: 'true', data-dir: /var/lib/etcd, election-timeout: '5000', heartbeat-interval: '250', initial-cluster: *id005, initial-cluster-state: new, key-file: /etc/ssl/etcd/ssl/server.key, name: n1, peer-cert-file: /etc/ssl/etcd/ssl/peer.crt, peer-client-cert-auth: 'true', peer-key-file: /etc/ssl/etcd/ssl/peer.key, peer-trusted-ca-file: /etc/ssl/etcd/ssl/ca.crt, trusted-ca-file: /etc/ssl/etcd/ssl/ca.crt}
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        began_at: 1799157159.9725
        given: *id031
        logs_flags: true
        program: /usr/local/bin/etcd
      log: [&id033 '{"level":"warn","ts":"2027-01-05T13:52:39.970726Z","caller":"etcdmain/etcd.go:75","msg":"failed to verify flags","error":"invalid value \"https://2001:db8::1:2380\" for ETCD_LISTEN_PEER_URLS: parse \"https://2001:db8::1:2380\": invalid port \":db8::1:2380\" after host"}', &id041 'etcd.service: Main process exited, code=exited, status=1/FAILURE', 'etcd.service: Failed with result ''exit-code''.', Failed to start etcd.service - etcd.]
      exit_error: &id032 'failed to verify flags: invalid value "https://2001:db8::1:2380" for ETCD_LISTEN_PEER_URLS: parse "https://2001:db8::1:2380": invalid port ":db8::1:2380" after host'
      last_logged: 1799157159.9707
      log_command: journalctl -n 100 -u etcd.service
      warnings:
      - !evidence.LogGroup
        key: 'other: failed to verify flags: invalid port # after host'
        topic: !evidence.LogTopic OTHER
        text: *id032
        error: 'invalid value "https://2001:db8::1:2380" for ETCD_LISTEN_PEER_URLS: parse "https://2001:db8::1:2380": invalid port ":db8::1:2380" after host'
        example: *id033
        times: 2
        first: 1799157150.0
        last: 1799157160.0
    n2: !evidence.NodeEvidence
      addresses: [192.0.2.2, '2001:db8::2']
      loopbacks: [127.0.0.1, '::1', 'fe80::88e1:a4ff:fe00:706a']
      sockets: *id034
      account: root
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd.env, /etc/systemd/system/etcd.service]
      files:
        /var/lib/etcd/member: null
        /var/lib/etcd/member/snap: null
        /var/lib/etcd/member/snap/db: null
        /var/lib/etcd/member/wal: null
        /var/lib/etcd/member/wal/*: null
        /etc/systemd/system/etcd.service.d: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1799157147.4557}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799157147.4844}
        /etc/etcd.env: !evidence.FileStatus {is_directory: false, size: 830, mode: 420, owner: root, group: root, changed: 1799157148.1044}
        /etc: !evidence.FileStatus {is_directory: true, size: 400, mode: 493, owner: root, group: root, changed: 1799157148.8098}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 217, mode: 420, owner: root, group: root, changed: 1799157148.1147}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799157149.4204}
        /etc/ssl/etcd/ssl/server.crt: !evidence.FileStatus {is_directory: false, size: 729, mode: 420, owner: root, group: root, changed: 1799157147.6324}
        /etc/ssl/etcd/ssl: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1799157147.7084}
        /etc/ssl/etcd/ssl/peer.crt: !evidence.FileStatus {is_directory: false, size: 725, mode: 420, owner: root, group: root, changed: 1799157147.7164}
        /etc/ssl/etcd/ssl/ca.crt: !evidence.FileStatus {is_directory: false, size: 587, mode: 420, owner: root, group: root, changed: 1799157147.5346}
        /etc/ssl/etcd/ssl/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799157147.5884}
        /etc/ssl/etcd/ssl/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799157147.6589}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 40, mode: 448, owner: root, group: root, changed: 1799157147.5139}
      surroundings: !surroundings.Surroundings
        defined_in: *id035
        limits: *id036
        unlimited: *id037
        file_systems: *id038
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: its start command exits with status 1, values: {}, kind: start command, sources: *id039, times: 2, began_at: 1799157159.9132, ended_at: 1799157159.9408}
      dependency_started: 1799157148.1961
      booted: 1799135867
      clock: [-0.3944, 0.8065]
      starts:
      - !evidence.Start
        began_at: 1799157149.8289
        given: &id040 {auto-compaction-retention: '8', cert-file: /etc/ssl/etcd/ssl/server.crt, client-cert-auth: 'true', data-dir: /var/lib/etcd, election-timeout: '5000', heartbeat-interval: '250', initial-cluster: *id005, initial-cluster-state: new, key-file: /etc/ssl/etcd/ssl/server.key, name: n2, peer-cert-file: /etc/ssl/etcd/ssl/peer.crt, peer-client-cert-auth: 'true', peer-key-file: /etc/ssl/etcd/ssl/peer.key, peer-trusted-ca-file: /etc/ssl/etcd/ssl/ca.crt, trusted-ca-file: /etc/ssl/etcd/ssl/ca.crt}
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        began_at: 1799157159.9347
        given: *id040
        logs_flags: true
        program: /usr/local/bin/etcd
      log: [&id043 '{"level":"warn","ts":"2027-01-05T13:52:39.933952Z","caller":"etcdmain/etcd.go:75","msg":"failed to verify flags","error":"invalid value \"https://2001:db8::2:2380\" for ETCD_LISTEN_PEER_URLS: parse \"https://2001:db8::2:2380\": invalid port \":db8::2:2380\" after host"}', *id041, 'etcd.service: Failed with result ''exit-code''.', Failed to start etcd.service - etcd.]
      exit_error: &id042 'failed to verify flags: invalid value "https://2001:db8::2:2380" for ETCD_LISTEN_PEER_URLS: parse "https://2001:db8::2:2380": invalid port ":db8::2:2380" after host'
      last_logged: 1799157159.934
      log_command: journalctl -n 100 -u etcd.service
      warnings:
      - !evidence.LogGroup
        key: 'other: failed to verify flags: invalid port # after host'
        topic: !evidence.LogTopic OTHER
        text: *id042
        error: 'invalid value "https://2001:db8::2:2380" for ETCD_LISTEN_PEER_URLS: parse "https://2001:db8::2:2380": invalid port ":db8::2:2380" after host'
        example: *id043
        times: 2
        first: 1799157150.0
        last: 1799157160.0
    n3: !evidence.NodeEvidence
      addresses: [192.0.2.3, '2001:db8::3']
      loopbacks: [127.0.0.1, '::1', 'fe80::4f2:c6ff:fe0e:5b35']
      sockets: *id034
      account: root
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd.env, /etc/systemd/system/etcd.service]
      files:
        /var/lib/etcd/member: null
        /var/lib/etcd/member/snap: null
        /var/lib/etcd/member/snap/db: null
        /var/lib/etcd/member/wal: null
        /var/lib/etcd/member/wal/*: null
        /etc/systemd/system/etcd.service.d: null
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 26886306, mode: 493, owner: root, group: root, changed: 1799157147.7884}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799157147.8324}
        /etc/etcd.env: !evidence.FileStatus {is_directory: false, size: 830, mode: 420, owner: root, group: root, changed: 1799157148.1346}
        /etc: !evidence.FileStatus {is_directory: true, size: 400, mode: 493, owner: root, group: root, changed: 1799157149.2656}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 217, mode: 420, owner: root, group: root, changed: 1799157148.1378}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799157149.5564}
        /etc/ssl/etcd/ssl/server.crt: !evidence.FileStatus {is_directory: false, size: 729, mode: 420, owner: root, group: root, changed: 1799157147.9944}
        /etc/ssl/etcd/ssl: !evidence.FileStatus {is_directory: true, size: 160, mode: 493, owner: root, group: root, changed: 1799157148.0324}
        /etc/ssl/etcd/ssl/peer.crt: !evidence.FileStatus {is_directory: false, size: 729, mode: 420, owner: root, group: root, changed: 1799157148.0364}
        /etc/ssl/etcd/ssl/ca.crt: !evidence.FileStatus {is_directory: false, size: 587, mode: 420, owner: root, group: root, changed: 1799157147.9069}
        /etc/ssl/etcd/ssl/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799157147.9341}
        /etc/ssl/etcd/ssl/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799157148.0178}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 40, mode: 448, owner: root, group: root, changed: 1799157147.8948}
      surroundings: !surroundings.Surroundings
        defined_in: *id035
        limits: *id036
        unlimited: *id037
        file_systems: *id038
        listeners: {22: sshd (pid 32)}
        mtu: {lo: 65536, eth0: 1500}
      unit_failure: !surroundings.UnitFailure {unit: etcd.service, meaning: its start command exits with status 1, values: {}, kind: start command, sources: *id039, times: 2, began_at: 1799157160.0213, ended_at: 1799157160.0464}
      dependency_started: 1799157148.6638
      booted: 1799135867
      clock: [-0.4287, 0.7643]
      starts:
      - !evidence.Start
        began_at: 1799157149.9007
        given: &id044 {auto-compaction-retention: '8', cert-file: /etc/ssl/etcd/ssl/server.crt, client-cert-auth: 'true', data-dir: /var/lib/etcd, election-timeout: '5000', heartbeat-interval: '250', initial-cluster: *id005, initial-cluster-state: new, key-file: /etc/ssl/etcd/ssl/server.key, name: n3, peer-cert-file: /etc/ssl/etcd/ssl/peer.crt, peer-client-cert-auth: 'true', peer-key-file: /etc/ssl/etcd/ssl/peer.key, peer-trusted-ca-file: /etc/ssl/etcd/ssl/ca.crt, trusted-ca-file: /etc/ssl/etcd/ssl/ca.crt}
        logs_flags: true
        program: /usr/local/bin/etcd
      - !evidence.Start
        began_at: 1799157160.0439
        given: *id044
        logs_flags: true
        program: /usr/local/bin/etcd
      log: [&id046 '{"level":"warn","ts":"2027-01-05T13:52:40.042039Z","caller":"etcdmain/etcd.go:75","msg":"failed to verify flags","error":"invalid value \"https://2001:db8::3:2380\" for ETCD_LISTEN_PEER_URLS: parse \"https://2001:db8::3:2380\": invalid port \":db8::3:2380\" after host"}', *id041, 'etcd.service: Failed with result ''exit-code''.', Failed to start etcd.service - etcd.]
      exit_error: &id045 'failed to verify flags: invalid value "https://2001:db8::3:2380" for ETCD_LISTEN_PEER_URLS: parse "https://2001:db8::3:2380": invalid port ":db8::3:2380" after host'
      last_logged: 1799157160.042
      log_command: journalctl -n 100 -u etcd.service
      warnings:
      - !evidence.LogGroup
        key: 'other: failed to verify flags: invalid port # after host'
        topic: !evidence.LogTopic OTHER
        text: *id045
        error: 'invalid value "https://2001:db8::3:2380" for ETCD_LISTEN_PEER_URLS: parse "https://2001:db8::3:2380": invalid port ":db8::3:2380" after host'
        example: *id046
        times: 2
        first: 1799157150.0
        last: 1799157161.0
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'https://192.0.2.1:2379', name: n1, health: false, took: 0.0014, error: *id047}, !health.EndpointHealth {endpoint: 'https://192.0.2.2:2379', name: n2, health: false, took: 0.0024, error: *id048}, !health.EndpointHealth {endpoint: 'https://192.0.2.3:2379', name: n3, health: false, took: 0.0056, error: *id049}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  https://192.0.2.3:2379: !logs.Log
    recent: [[1799157149.9003, &id050 'etcd.service: Scheduled restart job, restart counter is at 1.'], [1799157149.9003, Stopped etcd.service - etcd.], [1799157149.9003, Starting etcd.service - etcd...], [1799157160.042, *id046], [1799157160.042, *id041], [1799157160.042, 'etcd.service: Failed with result ''exit-code''.'], [1799157160.042, Failed to start etcd.service - etcd.]]
    startup_error: ''
    slow_clients: []
  https://192.0.2.2:2379: !logs.Log
    recent: [[1799157149.8288, *id050], [1799157149.8288, Stopped etcd.service - etcd.], [1799157149.8288, Starting etcd.service - etcd...], [1799157159.934, *id043], [1799157159.934, *id041], [1799157159.934, 'etcd.service: Failed with result ''exit-code''.'], [1799157159.934, Failed to start etcd.service - etcd.]]
    startup_error: ''
    slow_clients: []
  https://192.0.2.1:2379: !logs.Log
    recent:
    - [1799157149.7746, *id050]
    - [1799157149.7746, Stopped etcd.service - etcd.]
    - [1799157149.7746, Starting etcd.service - etcd...]
    - [1799157159.9707, *id033]
    - [1799157159.9707, *id041]
    - [1799157159.9707, 'etcd.service: Failed with result ''exit-code''.']
    - [1799157159.9707, Failed to start etcd.service - etcd.]
    startup_error: ''
    slow_clients: []
