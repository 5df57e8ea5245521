about: An application connects with a certificate that client-crl-file revokes.
expected:
  first: warning handshakes-refused confirmed
  members:
  - n1
  manual: for that client, give a client certificate that client-crl-file does not revoke

incident: !incident.Incident
  state: !cluster.ClusterState
    name: prod
    rows:
    - !cluster.EndpointRow
      endpoint: https://192.0.2.1:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9194081748083796765, member_id: 5963007954519467392, revision: 4, raft_term: 2, version: 3.6.17, db_size: 28672, leader: 14342939303244401434, raft_index: 14, raft_applied_index: 14, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0469, read_at: 17541.7277, answered_at: 17541.7277, mean_rtt: 0.0114, rtt_step: 0.01, answering_since: 17539.1872}
      member: &id002 !cluster.Member {id: 5963007954519467392, name: n1, peer_urls: ['https://192.0.2.1:2380'], client_urls: ['https://192.0.2.1:2379']}
      node: &id005 !cluster.Node
        name: n1
        run_state: !cluster.RunState RUNNING
        detail: &id001 pid 53; etcd.service active (running) since Tue 2027-01-05 12:49:48 UTC
        pid: 53
        member_name: n1
        peer_urls: ['https://192.0.2.1:2380']
        client_urls: ['https://192.0.2.1:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12038094848, 12636766208]]
        other_names: [192.0.2.1, n1]
        machine: 192.0.2.1
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: https://192.0.2.2:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9194081748083796765, member_id: 5196876338504674865, revision: 4, raft_term: 2, version: 3.6.17, db_size: 28672, leader: 14342939303244401434, raft_index: 14, raft_applied_index: 14, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0074, read_at: 17541.6936, answered_at: 17541.6936, mean_rtt: 0.0094, rtt_step: 0.01, answering_since: 17539.1855}
      member: &id003 !cluster.Member {id: 5196876338504674865, name: n2, peer_urls: ['https://192.0.2.2:2380'], client_urls: ['https://192.0.2.2:2379']}
      node: &id006 !cluster.Node
        name: n2
        run_state: !cluster.RunState RUNNING
        detail: *id001
        pid: 53
        member_name: n2
        peer_urls: ['https://192.0.2.2:2380']
        client_urls: ['https://192.0.2.2:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12038094848, 12636766208]]
        other_names: [192.0.2.2, n2]
        machine: 192.0.2.2
        restarted_by: systemd
    - !cluster.EndpointRow
      endpoint: https://192.0.2.3:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9194081748083796765, member_id: 14342939303244401434, revision: 4, raft_term: 2, version: 3.6.17, db_size: 28672, leader: 14342939303244401434, raft_index: 14, raft_applied_index: 14, db_size_in_use: 24576, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.006, read_at: 17541.7083, answered_at: 17541.7083, mean_rtt: 0.0087, rtt_step: 0.01, answering_since: 17539.1797}
      member: &id004 !cluster.Member {id: 14342939303244401434, name: n3, peer_urls: ['https://192.0.2.3:2380'], client_urls: ['https://192.0.2.3:2379']}
      node: &id007 !cluster.Node
        name: n3
        run_state: !cluster.RunState RUNNING
        detail: *id001
        pid: 53
        member_name: n3
        peer_urls: ['https://192.0.2.3:2380']
        client_urls: ['https://192.0.2.3:2379']
        data_dir: /var/lib/etcd
        details: [[disk, 12 GB free of 13 GB]]
        disks: [[12038094848, 12636766208]]
        other_names: [192.0.2.3, n3]
        machine: 192.0.2.3
        restarted_by: systemd
    members: [*id002, *id003, *id004]
    members_known: true
    alarms: []
    nodes:
    - *id005
    - *id006
    - *id007
    taken_at: 17541.8007
    wall_time: 1799153409.4325
    seq: 16
    history: [[17539.1797, 4]]
    measures:
      https://192.0.2.2:2379: !measures.Measures
        at: 17541.3649
        member: 481f037ee2342e31
        started: 1799153387.06
        uptime: 21.9005
        seconds: 2.1634
        fsync: 0.001
        slow_fsyncs: [0, 3]
        slow_round_trips: {52c0dc2429f62580: 0, c70c5b4ddcdf0b1a: 0}
        active_peers: !set [52c0dc2429f62580, c70c5b4ddcdf0b1a]
        proposals: 1.3867
        calls: 6.0
        size: 28672.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 44691456.0
        own_memory: 33663256.0
        files: 34.0
        max_files: 20000.0
        received: 9.2448
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.0362, 0.1667]
        traffic:
        - !traffic.Traffic {seconds: 2.1634, methods: &id009 {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 20.0, sent: 300.0, cpu: 0.06}
        - !traffic.Traffic {seconds: 21.9005, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0002, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3}, timed: 3, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: &id010 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 34}, received: 37.0, sent: 447.0, cpu: 0.4}
        served_since: 17540.3509
      https://192.0.2.3:2379: !measures.Measures
        at: 17541.3582
        member: c70c5b4ddcdf0b1a
        started: 1799153387.13
        uptime: 21.8194
        seconds: 2.1587
        fsync: 0.001
        slow_fsyncs: [0, 3]
        slow_round_trips: {52c0dc2429f62580: 0, 481f037ee2342e31: 0}
        active_peers: !set [481f037ee2342e31, 52c0dc2429f62580]
        proposals: 1.3897
        calls: 10.0
        size: 28672.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 42254336.0
        own_memory: 31512840.0
        files: 35.0
        max_files: 20000.0
        received: 19.4558
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.0406, 0.1688]
        traffic:
        - !traffic.Traffic {seconds: 2.1587, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 4}, timed: 4, spent: 0.0001, is_apply_time: true, ours: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: *id008, received: 42.0, sent: 669.0, cpu: 0.06}
        - !traffic.Traffic
          seconds: 21.8194
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0008, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 4}, timed: 4, spent: 0.0001, is_apply_time: true, ours: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 35}
          received: 53.0
          sent: 989.0
          cpu: 0.35
        served_since: 17540.3447
      https://192.0.2.1:2379: !measures.Measures
        at: 17541.3429
        member: 52c0dc2429f62580
        started: 1799153387.05
        uptime: 21.8997
        seconds: 2.1124
        fsync: 0.001
        slow_fsyncs: [0, 3]
        slow_round_trips: {481f037ee2342e31: 0, c70c5b4ddcdf0b1a: 0}
        active_peers: !set [481f037ee2342e31, c70c5b4ddcdf0b1a]
        proposals: 1.4202
        calls: 6.0
        size: 28672.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 46723072.0
        own_memory: 34552072.0
        files: 34.0
        max_files: 20000.0
        received: 9.4679
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.025, 0.1377]
        traffic:
        - !traffic.Traffic {seconds: 2.1124, methods: *id009, held: *id008, received: 20.0, sent: 300.0, cpu: 0.08}
        - !traffic.Traffic {seconds: 21.8997, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 3, spent: 0.0062, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 2}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: *id010, received: 31.0, sent: 400.0, cpu: 0.45}
        served_since: 17540.3532
    facts: !facts.ClusterFacts
      settings: {n1: !member.MemberSettings {values: {}, is_verified: true}, n2: !member.MemberSettings {values: {}, is_verified: true}, n3: !member.MemberSettings {values: {}, is_verified: true}}
      certificate_count: 8
      valid_since: 1799153406.3988
      storage: &id014 {n1: &id011 !mounts.NodeStorage {has_data: true}, n2: *id011, n3: *id011}
    location: !location.Location {sites: [['https://192.0.2.1:2380', n1#89af54545483 /var/lib/etcd], ['https://192.0.2.1:2380', n1#89af54545483 etcd.service], ['https://192.0.2.2:2380', n2#52352a0bf207 /var/lib/etcd], ['https://192.0.2.2:2380', n2#52352a0bf207 etcd.service], ['https://192.0.2.3:2380', n3#5251d4844e0d /var/lib/etcd], ['https://192.0.2.3:2380', n3#5251d4844e0d etcd.service]], addresses: [[host, '192.0.2.1:22'], [host, '192.0.2.2:22'], [host, '192.0.2.3:22']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role CLIENT, member: '', certificate: !facts.Certificate {subject: CN=admin, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [clientAuth], not_before: 1799153385.0, not_after: 2058353385.0, is_ca: false, fingerprint: b1ab9a2af3bacd2adcaf6c43e428cebdd176e3955398f8162ff40174dcc25089}, file: /srv/admin.crt}
    - !facts.CertificateFact {role: !facts.Role CLIENT_CA, member: '', certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799153385.0, not_after: 2114513385.0, is_ca: true, fingerprint: &id012 8986108879c08e009cedfd38cf76a700ae5a0449e0fff3a387c03f6e5c84d45e}, file: /srv/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n1, certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1799153385.0, not_after: 1830689385.0, is_ca: false, fingerprint: 57b4802fa0bc18af7613f74eec28afed4e75cda98786469da49af3165a6d3321}, file: /etc/etcd/pki/server.crt, url: 'https://192.0.2.1:2379'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n1, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1799153385.0, not_after: 1830689385.0, is_ca: false, fingerprint: e86f74f0faf565ecd53119ee24696bbbb1a53b4e5373f669f85f94e9454da819}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.1:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799153385.0, not_after: 2114513385.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n1, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799153385.0, not_after: 2114513385.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n2, certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1799153385.0, not_after: 1830689385.0, is_ca: false, fingerprint: 28e477cace7ecbe8a7727be9d0ee008215b0480c3b0677733ed637d264f03dfd}, file: /etc/etcd/pki/server.crt, url: 'https://192.0.2.2:2379'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n2, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1799153385.0, not_after: 1830689385.0, is_ca: false, fingerprint: bd8de71e04e3377ec5c051c1dcee9ba4c7960ad8f931a943c8e4e760262c73f0}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.2:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799153385.0, not_after: 2114513385.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n2, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799153385.0, not_after: 2114513385.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role SERVER, member: n3, certificate: !facts.Certificate {subject: CN=server, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1799153386.0, not_after: 1830689386.0, is_ca: false, fingerprint: 962bc455aee16ef6ebde1cdee93c66fbf75b98eebe31c8234c6b43effe4b909f}, file: /etc/etcd/pki/server.crt, url: 'https://192.0.2.3:2379'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: n3, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=etcd-ca, names: [127.0.0.1, 192.0.2.1, 192.0.2.2, 192.0.2.3], usages: [serverAuth, clientAuth], not_before: 1799153386.0, not_after: 1830689386.0, is_ca: false, fingerprint: 7a619acb3f7c76764f486a2bea27ac6e7b2c89b2238a9a541429cf9224835d08}, file: /etc/etcd/pki/peer.crt, url: 'https://192.0.2.3:2380'}
    - !facts.CertificateFact {role: !facts.Role SERVER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799153385.0, not_after: 2114513385.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    - !facts.CertificateFact {role: !facts.Role PEER_CA, member: n3, certificate: !facts.Certificate {subject: CN=etcd-ca, issuer: CN=etcd-ca, names: [], usages: [], not_before: 1799153385.0, not_after: 2114513385.0, is_ca: true, fingerprint: *id012}, file: /etc/etcd/pki/ca.crt}
    settings:
      n1: !member.MemberSettings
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
          client-crl-file: !setting.Setting {name: client-crl-file, value: /etc/etcd/pki/client.crl, where: /etc/etcd/etcd.conf}
        is_verified: true
      n2: !member.MemberSettings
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
          client-crl-file: !setting.Setting {name: client-crl-file, value: /etc/etcd/pki/client.crl, where: /etc/etcd/etcd.conf}
        is_verified: true
      n3: !member.MemberSettings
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
          client-crl-file: !setting.Setting {name: client-crl-file, value: /etc/etcd/pki/client.crl, where: /etc/etcd/etcd.conf}
        is_verified: true
    certificate_count: 8
    valid_since: 1799153406.3988
    storage: *id014
  evidence:
    n1: !evidence.NodeEvidence
      probes: &id017
        https://192.0.2.1:2379: !evidence.Probe {passed: !network.Layer TCP, error: &id015 'TCP works; TLS needs curl or openssl, and access to the peer key', addresses: [192.0.2.1]}
        https://192.0.2.2:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id015, addresses: [192.0.2.2]}
        https://192.0.2.3:2379: !evidence.Probe {passed: !network.Layer TCP, error: *id015, addresses: [192.0.2.3]}
        https://192.0.2.1:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.1], cluster_id: 7f97f0a3366feb1d, members: &id016 [!cluster.Member {id: 5196876338504674865, name: n2, peer_urls: ['https://192.0.2.2:2380'], client_urls: ['https://192.0.2.2:2379']}, !cluster.Member {id: 5963007954519467392, name: n1, peer_urls: ['https://192.0.2.1:2380'], client_urls: ['https://192.0.2.1:2379']}, !cluster.Member {id: 14342939303244401434, name: n3, peer_urls: ['https://192.0.2.3:2380'], client_urls: ['https://192.0.2.3:2379']}]}
        https://192.0.2.2:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.2], cluster_id: 7f97f0a3366feb1d, members: *id016}
        https://192.0.2.3:2380: !evidence.Probe {passed: !network.Layer IDENTITY, addresses: [192.0.2.3], cluster_id: 7f97f0a3366feb1d, members: *id016}
      addresses: [192.0.2.1]
      loopbacks: [127.0.0.1, '::1', 'fe80::303b:33ff:feb2:32b7']
      sockets: [!evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.1, port: 2380}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: root
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153385.7324}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153385.7404}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 784, mode: 420, owner: root, group: root, changed: 1799153386.2152}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1799153386.2152}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 210, mode: 420, owner: root, group: root, changed: 1799153385.7538}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153387.3221}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 656, mode: 420, owner: root, group: root, changed: 1799153385.7865}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 180, mode: 493, owner: root, group: root, changed: 1799153386.2084}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 652, mode: 420, owner: root, group: root, changed: 1799153385.8152}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 587, mode: 420, owner: root, group: root, changed: 1799153385.7599}
        /etc/etcd/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799153385.7671}
        /etc/etcd/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799153385.7986}
        /etc/etcd/pki/client.crl: !evidence.FileStatus {is_directory: false, size: 213, mode: 420, owner: root, group: root, changed: 1799153386.2129}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799153387.7298}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1799153387.7964}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799153387.7302}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1799153388.3404}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1799153387.8004}
        &id019 /var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal: &id020 !evidence.FileStatus {is_directory: false, size: 64000000, mode: 384, owner: root, group: root, changed: 1799153407.2402}
      surroundings: !surroundings.Surroundings
        defined_in: &id021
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
          ETCD_CLIENT_CRL_FILE: /etc/etcd/etcd.conf
          LimitNOFILE: /etc/systemd/system/etcd.service
        limits: &id022 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 34, where: LimitNOFILE in /etc/systemd/system/etcd.service}, &id027 !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345, where: systemd's default for LimitNPROC}, &id028 !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id023 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        resident: 46837760
        file_systems: &id024 {/var/lib/etcd: !surroundings.FileSystem {point: /, options: !set [mode=755, relatime, rw], free: 12038094848, size: 12636766208, free_inodes: 3083612, inodes: 3085148}, /usr/local/bin/etcd: !surroundings.FileSystem {point: /usr/local, options: !set [mode=755, relatime, rw], free: 12038094848, size: 12636766208, free_inodes: 3083612, inodes: 3085148}}
        mtu: {lo: 65536, eth0: 1500}
      started: 1799153387.05
      booted: 1799135867
      clock: [-1.2526, 0.3629]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.6.17
          name: n1
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-advertise-peer-urls: https://192.0.2.1:2380
          listen-peer-urls: https://192.0.2.1:2380
          advertise-client-urls: https://192.0.2.1:2379
          listen-client-urls: https://127.0.0.1:2379,https://192.0.2.1:2379
          listen-metrics-urls: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
        ready_at: 1799153388.2004
        had_data: false
        member_id: 52c0dc2429f62580
        cluster_id: 7f97f0a3366feb1d
        began_at: 1799153387.7295
        version: 3.6.17
        logged:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n1
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.1:2380
          listen-peer-urls: https://192.0.2.1:2380
          advertise-client-urls: https://192.0.2.1:2379
          listen-client-urls: https://127.0.0.1:2379,https://192.0.2.1:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id013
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
          crl-file: /etc/etcd/pki/client.crl
        given:
          advertise-client-urls: https://192.0.2.1:2379
          cert-file: /etc/etcd/pki/server.crt
          client-cert-auth: 'true'
          client-crl-file: /etc/etcd/pki/client.crl
          data-dir: /var/lib/etcd
          initial-advertise-peer-urls: https://192.0.2.1:2380
          initial-cluster: *id013
          initial-cluster-state: new
          key-file: /etc/etcd/pki/server.key
          listen-client-urls: https://192.0.2.1:2379,https://127.0.0.1:2379
          listen-peer-urls: https://192.0.2.1:2380
          name: n1
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-client-cert-auth: 'true'
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          trusted-ca-file: /etc/etcd/pki/ca.crt
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"9194081748083796765", "member_id":"5963007954519467392", "revision":"4", "raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: &id025 'other: rejected connection on client endpoint: certificate serial # revoked'
        topic: !evidence.LogTopic OTHER
        text: 'rejected connection on client endpoint: transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked (remote-addr=192.0.2.254:34466 ip-addresses=[''127.0.0.1'', ''192.0.2.1'', ''192.0.2.2'', ''192.0.2.3''] dns-names=[])'
        error: &id026 'transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked'
        example: &id033 '{"level":"warn","ts":"2027-01-05T12:50:08.389238Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34466","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}'
        times: 46
        first: 1799153401.0
        last: 1799153409.0
    n2: !evidence.NodeEvidence
      probes: *id017
      addresses: [192.0.2.2]
      loopbacks: [127.0.0.1, '::1', 'fe80::3cec:9fff:fef9:b7ba']
      sockets: [!evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2380}, !evidence.Address {scheme: '', host: 192.0.2.2, port: 2379}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: root
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153385.8524}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153385.8604}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 784, mode: 420, owner: root, group: root, changed: 1799153386.2331}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1799153386.2331}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 210, mode: 420, owner: root, group: root, changed: 1799153385.8758}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153387.4244}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 656, mode: 420, owner: root, group: root, changed: 1799153385.91}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 180, mode: 493, owner: root, group: root, changed: 1799153386.2298}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 656, mode: 420, owner: root, group: root, changed: 1799153385.9387}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 587, mode: 420, owner: root, group: root, changed: 1799153385.8827}
        /etc/etcd/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799153385.8917}
        /etc/etcd/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799153385.9219}
        /etc/etcd/pki/client.crl: !evidence.FileStatus {is_directory: false, size: 213, mode: 420, owner: root, group: root, changed: 1799153386.2308}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799153387.7336}
        /var/lib/etcd/member: &id018 !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1799153387.8964}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799153387.7359}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1799153388.3364}
        /var/lib/etcd/member/wal: *id018
        *id019 : *id020
      surroundings: !surroundings.Surroundings
        defined_in: *id021
        limits: *id022
        unlimited: *id023
        resident: 44777472
        file_systems: *id024
        mtu: {lo: 65536, eth0: 1500}
      started: 1799153387.06
      booted: 1799135867
      clock: [-1.1766, 0.3729]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.6.17
          name: n2
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-advertise-peer-urls: https://192.0.2.2:2380
          listen-peer-urls: https://192.0.2.2:2380
          advertise-client-urls: https://192.0.2.2:2379
          listen-client-urls: https://127.0.0.1:2379,https://192.0.2.2:2379
          listen-metrics-urls: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
        ready_at: 1799153388.1957
        had_data: false
        member_id: 481f037ee2342e31
        cluster_id: 7f97f0a3366feb1d
        began_at: 1799153387.733
        version: 3.6.17
        logged:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n2
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.2:2380
          listen-peer-urls: https://192.0.2.2:2380
          advertise-client-urls: https://192.0.2.2:2379
          listen-client-urls: https://127.0.0.1:2379,https://192.0.2.2:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id013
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
          crl-file: /etc/etcd/pki/client.crl
        given:
          advertise-client-urls: https://192.0.2.2:2379
          cert-file: /etc/etcd/pki/server.crt
          client-cert-auth: 'true'
          client-crl-file: /etc/etcd/pki/client.crl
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
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"9194081748083796765", "member_id":"5196876338504674865", "revision":"4", "raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: *id025
        topic: !evidence.LogTopic OTHER
        text: 'rejected connection on client endpoint: transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked (remote-addr=192.0.2.254:58196 ip-addresses=[''127.0.0.1'', ''192.0.2.1'', ''192.0.2.2'', ''192.0.2.3''] dns-names=[])'
        error: *id026
        example: &id032 '{"level":"warn","ts":"2027-01-05T12:49:59.883282Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:58196","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}'
        times: 25
        first: 1799153389.0
        last: 1799153400.0
      - !evidence.LogGroup
        key: 'other: rejected connection on client endpoint: ECDSA verification failure#etcd-ca"'
        topic: !evidence.LogTopic OTHER
        text: 'rejected connection on client endpoint: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "etcd-ca") (remote-addr=192.0.2.254:56128)'
        error: 'tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "etcd-ca")'
        example: &id030 '{"level":"warn","ts":"2027-01-05T12:49:54.728722Z","caller":"embed/config_logging.go:194","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56128","server-name":"","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"etcd-ca\")"}'
        times: 2
        first: 1799153390.0
        last: 1799153395.0
      - !evidence.LogGroup
        key: 'other: rejected connection on client endpoint: certificate specifies an incompatible key usage'
        topic: !evidence.LogTopic OTHER
        text: 'rejected connection on client endpoint: tls: failed to verify certificate: x509: certificate specifies an incompatible key usage (remote-addr=192.0.2.254:56144)'
        error: 'tls: failed to verify certificate: x509: certificate specifies an incompatible key usage'
        example: &id031 '{"level":"warn","ts":"2027-01-05T12:49:55.102180Z","caller":"embed/config_logging.go:194","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56144","server-name":"","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
        times: 2
        first: 1799153390.0
        last: 1799153396.0
    n3: !evidence.NodeEvidence
      probes: *id017
      addresses: [192.0.2.3]
      loopbacks: [127.0.0.1, '::1', 'fe80::cdb:4aff:fed2:f6af']
      sockets: [!evidence.Address {scheme: '', host: 127.0.0.1, port: 2379}, !evidence.Address {scheme: '', host: 0.0.0.0, port: 22}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 2379}, !evidence.Address {scheme: '', host: 192.0.2.3, port: 2380}, !evidence.Address {scheme: '', host: '::', port: 22}]
      account: root
      binary: /usr/local/bin/etcd
      sources: [/etc/etcd/etcd.conf, /etc/systemd/system/etcd.service]
      files:
        /usr/local/bin/etcd: !evidence.FileStatus {is_directory: false, size: 27271330, mode: 493, owner: root, group: root, changed: 1799153385.9764}
        /usr/local/bin: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153385.9844}
        /etc/etcd/etcd.conf: !evidence.FileStatus {is_directory: false, size: 784, mode: 420, owner: root, group: root, changed: 1799153386.2535}
        /etc/etcd: !evidence.FileStatus {is_directory: true, size: 80, mode: 493, owner: root, group: root, changed: 1799153386.2535}
        /etc/systemd/system/etcd.service: !evidence.FileStatus {is_directory: false, size: 210, mode: 420, owner: root, group: root, changed: 1799153385.9988}
        /etc/systemd/system: !evidence.FileStatus {is_directory: true, size: 100, mode: 493, owner: root, group: root, changed: 1799153387.5284}
        /etc/etcd/pki/server.crt: !evidence.FileStatus {is_directory: false, size: 656, mode: 420, owner: root, group: root, changed: 1799153386.0284}
        /etc/etcd/pki: !evidence.FileStatus {is_directory: true, size: 180, mode: 493, owner: root, group: root, changed: 1799153386.2471}
        /etc/etcd/pki/peer.crt: !evidence.FileStatus {is_directory: false, size: 656, mode: 420, owner: root, group: root, changed: 1799153386.0564}
        /etc/etcd/pki/ca.crt: !evidence.FileStatus {is_directory: false, size: 587, mode: 420, owner: root, group: root, changed: 1799153386.0045}
        /etc/etcd/pki/server.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799153386.0181}
        /etc/etcd/pki/peer.key: !evidence.FileStatus {is_directory: false, size: 241, mode: 384, owner: root, group: root, changed: 1799153386.0444}
        /etc/etcd/pki/client.crl: !evidence.FileStatus {is_directory: false, size: 212, mode: 420, owner: root, group: root, changed: 1799153386.2485}
        /var/lib/etcd: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799153387.8122}
        /var/lib/etcd/member: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1799153387.8844}
        /var/lib/etcd/member/snap: !evidence.FileStatus {is_directory: true, size: 60, mode: 448, owner: root, group: root, changed: 1799153387.8127}
        /var/lib/etcd/member/snap/db: !evidence.FileStatus {is_directory: false, size: 16801792, mode: 384, owner: root, group: root, changed: 1799153388.3204}
        /var/lib/etcd/member/wal: !evidence.FileStatus {is_directory: true, size: 80, mode: 448, owner: root, group: root, changed: 1799153387.8888}
        *id019 : *id020
      surroundings: !surroundings.Surroundings
        defined_in: *id021
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000, used: 35, where: LimitNOFILE in /etc/systemd/system/etcd.service}, *id027, *id028]
        unlimited: *id023
        resident: 42442752
        file_systems: *id024
        mtu: {lo: 65536, eth0: 1500}
      started: 1799153387.13
      booted: 1799135867
      clock: [-1.1533, 0.4252]
      starts:
      - !evidence.Start
        settings:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          etcd-version: 3.6.17
          name: n3
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-advertise-peer-urls: https://192.0.2.3:2380
          listen-peer-urls: https://192.0.2.3:2380
          advertise-client-urls: https://192.0.2.3:2379
          listen-client-urls: https://127.0.0.1:2379,https://192.0.2.3:2379
          listen-metrics-urls: ''
          quota-backend-bytes: '2147483648'
          max-request-bytes: '1572864'
          max-concurrent-streams: '4294967295'
          cert-file: /etc/etcd/pki/server.crt
          key-file: /etc/etcd/pki/server.key
          trusted-ca-file: /etc/etcd/pki/ca.crt
        ready_at: 1799153388.193
        had_data: false
        member_id: c70c5b4ddcdf0b1a
        cluster_id: 7f97f0a3366feb1d
        began_at: 1799153387.8103
        version: 3.6.17
        logged:
          peer-cert-file: /etc/etcd/pki/peer.crt
          peer-key-file: /etc/etcd/pki/peer.key
          peer-trusted-ca-file: /etc/etcd/pki/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '2'
          max-cpu-available: '2'
          name: n3
          data-dir: /var/lib/etcd
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://192.0.2.3:2380
          listen-peer-urls: https://192.0.2.3:2380
          advertise-client-urls: https://192.0.2.3:2379
          listen-client-urls: https://127.0.0.1:2379,https://192.0.2.3:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id013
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
          crl-file: /etc/etcd/pki/client.crl
        given:
          advertise-client-urls: https://192.0.2.3:2379
          cert-file: /etc/etcd/pki/server.crt
          client-cert-auth: 'true'
          client-crl-file: /etc/etcd/pki/client.crl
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
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: /usr/local/bin/etcd
      log: []
      log_command: journalctl -n 100 -u etcd.service
      http_api: [200, '{"header":{"cluster_id":"9194081748083796765", "member_id":"14342939303244401434", "revision":"4", "raft_term":"2"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'https://192.0.2.1:2379', name: n1, health: true, took: 0.0051}, !health.EndpointHealth {endpoint: 'https://192.0.2.2:2379', name: n2, health: true, took: 0.0078}, !health.EndpointHealth {endpoint: 'https://192.0.2.3:2379', name: n3, health: true, took: 0.01}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity OK, message: 'members, units, processes and data agree', code: drift}
- !health.Finding {check: initial state, severity: !events.Severity ADVICE, message: 'n1, n2, n3: if its disk were lost, etcd would start empty and still vote', remedy: harden, candidates: [&id029 !health.Remedy {action: harden}, !health.Remedy {action: harden, options: [[restart, 'yes']]}], code: !codes.Code NOT_HARDENED}
of_sources: []
hashes: []
plans: [[*id029, *id029]]
refused_commands: []
logs:
  c70c5b4ddcdf0b1a: !logs.Log
    recent: [[1799153409.4325, Starting etcd.service - etcd...], [1799153387.8103, '{"level":"warn","ts":"2027-01-05T12:49:47.810277Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1799153387.8104, '{"level":"warn","ts":"2027-01-05T12:49:47.810430Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1799153387.8888, '{"level":"warn","ts":"2027-01-05T12:49:47.888817Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'], [1799153388.1929, Started etcd.service - etcd.]]
    startup_error: ''
    slow_clients: []
  481f037ee2342e31: !logs.Log
    recent:
    - [1799153409.4325, Starting etcd.service - etcd...]
    - [1799153387.7322, '{"level":"warn","ts":"2027-01-05T12:49:47.732240Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153387.7323, '{"level":"warn","ts":"2027-01-05T12:49:47.732326Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153387.9022, '{"level":"warn","ts":"2027-01-05T12:49:47.902226Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799153388.2077, Started etcd.service - etcd.]
    - [1799153388.9083, '{"level":"warn","ts":"2027-01-05T12:49:48.908258Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56016","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153389.1864, '{"level":"warn","ts":"2027-01-05T12:49:49.186430Z","caller":"embed/config_logging.go:194","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56024","server-name":"","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"etcd-ca\")"}']
    - [1799153389.4391, '{"level":"warn","ts":"2027-01-05T12:49:49.439072Z","caller":"embed/config_logging.go:194","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56028","server-name":"","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}']
    - [1799153389.6991, '{"level":"warn","ts":"2027-01-05T12:49:49.699138Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56034","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153389.9215, '{"level":"warn","ts":"2027-01-05T12:49:49.921468Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56036","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153390.225, '{"level":"warn","ts":"2027-01-05T12:49:50.225004Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56050","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153390.82, '{"level":"warn","ts":"2027-01-05T12:49:50.819968Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56066","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153391.3478, '{"level":"warn","ts":"2027-01-05T12:49:51.347768Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56082","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153391.7559, '{"level":"warn","ts":"2027-01-05T12:49:51.755887Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56090","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153392.0544, '{"level":"warn","ts":"2027-01-05T12:49:52.054352Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56094","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153392.7059, '{"level":"warn","ts":"2027-01-05T12:49:52.705882Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56102","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153393.2171, '{"level":"warn","ts":"2027-01-05T12:49:53.217145Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56104","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153393.8083, '{"level":"warn","ts":"2027-01-05T12:49:53.808285Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56112","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153394.392, '{"level":"warn","ts":"2027-01-05T12:49:54.391952Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56118","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153394.7287, *id030]
    - [1799153395.1022, *id031]
    - [1799153395.6128, '{"level":"warn","ts":"2027-01-05T12:49:55.612766Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56154","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153396.3014, '{"level":"warn","ts":"2027-01-05T12:49:56.301383Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56166","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153396.5035, '{"level":"warn","ts":"2027-01-05T12:49:56.503512Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56170","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153396.8023, '{"level":"warn","ts":"2027-01-05T12:49:56.802302Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56174","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153397.3035, '{"level":"warn","ts":"2027-01-05T12:49:57.303502Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56186","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153397.4218, '{"level":"warn","ts":"2027-01-05T12:49:57.421784Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56194","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153397.6688, '{"level":"warn","ts":"2027-01-05T12:49:57.668842Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56200","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153397.8248, '{"level":"warn","ts":"2027-01-05T12:49:57.824784Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56202","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153398.0415, '{"level":"warn","ts":"2027-01-05T12:49:58.041506Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56218","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153398.3505, '{"level":"warn","ts":"2027-01-05T12:49:58.350456Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56222","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153398.9596, '{"level":"warn","ts":"2027-01-05T12:49:58.959630Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:58186","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153399.5342, '{"level":"warn","ts":"2027-01-05T12:49:59.534220Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:58192","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153399.8833, *id032]
    startup_error: ''
    slow_clients: []
  52c0dc2429f62580: !logs.Log
    recent:
    - [1799153409.4325, Starting etcd.service - etcd...]
    - [1799153387.7291, '{"level":"warn","ts":"2027-01-05T12:49:47.729143Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153387.7292, '{"level":"warn","ts":"2027-01-05T12:49:47.729242Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153387.8137, '{"level":"warn","ts":"2027-01-05T12:49:47.813683Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1799153388.2044, Started etcd.service - etcd.]
    - [1799153404.3856, '{"level":"warn","ts":"2027-01-05T12:50:04.385583Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34280","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153404.5906, '{"level":"warn","ts":"2027-01-05T12:50:04.590631Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34296","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153404.7755, '{"level":"warn","ts":"2027-01-05T12:50:04.775482Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34308","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153404.9602, '{"level":"warn","ts":"2027-01-05T12:50:04.960220Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34322","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153405.141, '{"level":"warn","ts":"2027-01-05T12:50:05.141022Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34336","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153405.309, '{"level":"warn","ts":"2027-01-05T12:50:05.308976Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34338","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153405.4881, '{"level":"warn","ts":"2027-01-05T12:50:05.488141Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34354","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153405.6565, '{"level":"warn","ts":"2027-01-05T12:50:05.656466Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34360","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153405.8332, '{"level":"warn","ts":"2027-01-05T12:50:05.833242Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34362","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153406.0017, '{"level":"warn","ts":"2027-01-05T12:50:06.001701Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34376","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153406.1821, '{"level":"warn","ts":"2027-01-05T12:50:06.182136Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34384","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153406.3858, '{"level":"warn","ts":"2027-01-05T12:50:06.385784Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34400","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153406.5689, '{"level":"warn","ts":"2027-01-05T12:50:06.568892Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34402","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153406.7542, '{"level":"warn","ts":"2027-01-05T12:50:06.754211Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34410","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153406.9526, '{"level":"warn","ts":"2027-01-05T12:50:06.952612Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34422","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153407.1306, '{"level":"warn","ts":"2027-01-05T12:50:07.130649Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34434","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153407.3419, '{"level":"warn","ts":"2027-01-05T12:50:07.341850Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34450","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153407.5696, '{"level":"warn","ts":"2027-01-05T12:50:07.569621Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34452","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153407.8427, '{"level":"warn","ts":"2027-01-05T12:50:07.842689Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34456","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153408.0696, '{"level":"warn","ts":"2027-01-05T12:50:08.069631Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34462","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153408.3892, *id033]
    - [1799153408.6924, '{"level":"warn","ts":"2027-01-05T12:50:08.692368Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:34478","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153408.9453, '{"level":"warn","ts":"2027-01-05T12:50:08.945276Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56554","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153409.2514, '{"level":"warn","ts":"2027-01-05T12:50:09.251382Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56560","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    - [1799153409.4907, '{"level":"warn","ts":"2027-01-05T12:50:09.490734Z","caller":"embed/config_logging.go:185","msg":"rejected connection on client endpoint","remote-addr":"192.0.2.254:56566","server-name":"","ip-addresses":["127.0.0.1","192.0.2.1","192.0.2.2","192.0.2.3"],"dns-names":[],"error":"transport: certificate serial 6fedea5b2311e71d6351d41081f858189cc81fe1 revoked"}']
    startup_error: ''
    slow_clients: []
