about: The fourth diagnosis in ten seconds of pods with peer TLS and without a shell.
expected: {}

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/case-18732
    rows:
    - !cluster.EndpointRow
      endpoint: http://db-0.db-peers.case-18732.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 3093941423524729833, member_id: 4145321988985455660, revision: 2, raft_term: 2, version: 3.5.36, db_size: 20480, leader: 9202622815649618232, raft_index: 33, raft_applied_index: 33, db_size_in_use: 16384}, reason: '', rtt: 0.0317, read_at: 17223.6892, answered_at: 17223.6892, mean_rtt: 0.0175, rtt_step: 0.02, answering_since: 17221.6431}
      member: &id005 !cluster.Member {id: 4145321988985455660, name: db-0, peer_urls: &id001 ['https://db-0.db-peers.case-18732.svc.cluster.local:2380'], client_urls: ['http://db-0.db-peers.case-18732.svc.cluster.local:2379']}
      node: &id008 !cluster.Node
        name: db-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-0 8Gi
        member_name: db-0
        peer_urls: *id001
        client_urls: ['http://db-0.db-peers.case-18732.svc.cluster.local:2379']
        run: 0ad599ac-4a5a-4731-b6cb-106c67f654e7/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.11], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-0 8Gi], [StatefulSet, 'db: 3 wanted, 3 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-0 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 describe pod db-0
        kubectl: &id003 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-1.db-peers.case-18732.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 3093941423524729833, member_id: 9202622815649618232, revision: 2, raft_term: 2, version: 3.5.36, db_size: 20480, leader: 9202622815649618232, raft_index: 33, raft_applied_index: 33, db_size_in_use: 16384}, reason: '', rtt: 0.0141, read_at: 17223.6726, answered_at: 17223.6726, mean_rtt: 0.0093, rtt_step: 0.01, answering_since: 17221.6359}
      member: &id006 !cluster.Member {id: 9202622815649618232, name: db-1, peer_urls: &id002 ['https://db-1.db-peers.case-18732.svc.cluster.local:2380'], client_urls: ['http://db-1.db-peers.case-18732.svc.cluster.local:2379']}
      node: &id009 !cluster.Node
        name: db-1
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-1 8Gi
        member_name: db-1
        peer_urls: *id002
        client_urls: ['http://db-1.db-peers.case-18732.svc.cluster.local:2379']
        run: b722f867-1efe-40dd-af3d-7b9c373c31d1/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.12], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-1 8Gi], [StatefulSet, 'db: 3 wanted, 3 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-1 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 describe pod db-1
        kubectl: *id003
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-2.db-peers.case-18732.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 3093941423524729833, member_id: 3213948537390345427, revision: 2, raft_term: 2, version: 3.5.36, db_size: 36864, leader: 9202622815649618232, raft_index: 33, raft_applied_index: 33, db_size_in_use: 16384}, reason: '', rtt: 0.0355, read_at: 17223.6959, answered_at: 17223.6959, mean_rtt: 0.0144, rtt_step: 0.02, answering_since: 17221.6349}
      member: &id007 !cluster.Member {id: 3213948537390345427, name: db-2, peer_urls: &id004 ['https://db-2.db-peers.case-18732.svc.cluster.local:2380'], client_urls: ['http://db-2.db-peers.case-18732.svc.cluster.local:2379']}
      node: &id010 !cluster.Node
        name: db-2
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-2 8Gi
        member_name: db-2
        peer_urls: *id004
        client_urls: ['http://db-2.db-peers.case-18732.svc.cluster.local:2379']
        run: 3718862d-eb52-458e-8518-e433dd1e51ce/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.10], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-2 8Gi], [StatefulSet, 'db: 3 wanted, 3 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-2 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 describe pod db-2
        kubectl: *id003
        machine: kubelab
    members: [*id005, *id006, *id007]
    members_known: true
    alarms: []
    nodes:
    - *id008
    - *id009
    - *id010
    taken_at: 17223.77
    wall_time: 1799153091.4018
    seq: 12
    history: [[17221.6359, 2]]
    provider_note: case-18732/db 3/3 ready
    place: kube:7ddd9d4c-5f7f-4e5a-8c6d-bb4410c5c849
    measures:
      http://db-2.db-peers.case-18732.svc.cluster.local:2379: !measures.Measures
        at: 17223.6963
        member: 2c9a3d2aa189acd3
        started: 1799153078.04
        uptime: 12.8972
        seconds: 2.0411
        fsync: 0.001
        slow_fsyncs: [0, 3]
        slow_round_trips: {7fb648b178b35938: 0, 39872462d918042c: 0}
        active_peers: !set [39872462d918042c, 7fb648b178b35938]
        proposals: 1.4698
        calls: 6.0
        size: 36864.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 42909696.0
        own_memory: 35408152.0
        files: 33.0
        max_files: 20000.0
        received: 9.7988
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.391, 0.6031]
        traffic:
        - !traffic.Traffic {seconds: 2.0411, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 2}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 5}}}, held: &id011 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -3}, received: 20.0, sent: 252.0, cpu: 0.06}
        - !traffic.Traffic {seconds: 2.9683, methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 6, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 10}, ours: {OK: 2}}}, held: &id012 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 28.0, sent: 1130.0, cpu: 0.07}
        - !traffic.Traffic {seconds: 12.8972, methods: {Alarm: !traffic.Calls {codes: {OK: 7}, timed: 21, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 5}}, Range: !traffic.Calls {codes: {OK: 11}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 34}, ours: {OK: 6}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 33}, received: 104.0, sent: 4540.0, cpu: 0.31}
      http://db-1.db-peers.case-18732.svc.cluster.local:2379: !measures.Measures
        at: 17223.6729
        member: 7fb648b178b35938
        started: 1799153078.04
        uptime: 12.8775
        seconds: 2.015
        fsync: 0.001
        slow_fsyncs: [0, 3]
        slow_round_trips: {2c9a3d2aa189acd3: 0, 39872462d918042c: 0}
        active_peers: !set [2c9a3d2aa189acd3, 39872462d918042c]
        proposals: 1.4888
        calls: 9.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 43347968.0
        own_memory: 35928328.0
        files: 34.0
        max_files: 20000.0
        received: 16.8731
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.3872, 0.6006]
        traffic:
        - !traffic.Traffic {seconds: 2.015, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 3}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 3}}}, held: *id011, received: 34.0, sent: 772.0, cpu: 0.05}
        - !traffic.Traffic {seconds: 2.9445, methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0001, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 3}}, Range: !traffic.Calls {codes: {OK: 4}}, Status: !traffic.Calls {codes: {OK: 11}}, UserList: !traffic.Calls {codes: {OK: 1}}}, held: *id012, received: 42.0, sent: 2096.0, cpu: 0.07}
        - !traffic.Traffic
          seconds: 12.8775
          methods: {Alarm: !traffic.Calls {codes: {OK: 7}, timed: 21, spent: 0.0003, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 10}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 15}, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 35}, ours: {OK: 4}}, UserList: !traffic.Calls {codes: {OK: 3}}}
          held: &id013 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 34}
          received: 160.0
          sent: 6944.0
          cpu: 0.32
      http://db-0.db-peers.case-18732.svc.cluster.local:2379: !measures.Measures
        at: 17223.6895
        member: 39872462d918042c
        started: 1799153078.04
        uptime: 12.9031
        seconds: 1.926
        fsync: 0.001
        slow_fsyncs: [0, 3]
        slow_round_trips: {7fb648b178b35938: 0, 2c9a3d2aa189acd3: 0}
        active_peers: !set [2c9a3d2aa189acd3, 7fb648b178b35938]
        proposals: 1.5577
        calls: 6.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 42758144.0
        own_memory: 34777368.0
        files: 34.0
        max_files: 20000.0
        received: 10.3845
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.3783, 0.6046]
        traffic:
        - !traffic.Traffic {seconds: 1.926, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 3, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 2}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 2}, ours: {OK: 3}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -2}, received: 20.0, sent: 614.0, cpu: 0.04}
        - !traffic.Traffic {seconds: 2.9678, methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 6, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 3}}, Status: !traffic.Calls {codes: {OK: 10}, ours: {OK: 1}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 1}, received: 28.0, sent: 1550.0, cpu: 0.06}
        - !traffic.Traffic
          seconds: 12.9031
          methods: {Alarm: !traffic.Calls {codes: {OK: 7}, timed: 21, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 6}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 11}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 34}, ours: {OK: 5}}}
          held: *id013
          received: 115.0
          sent: 4986.0
          cpu: 0.28
    facts: !facts.ClusterFacts
      settings: {db-0: !member.MemberSettings {values: {}}, db-1: !member.MemberSettings {values: {}}, db-2: !member.MemberSettings {values: {}}}
      unchecked: &id018 [!facts.Unchecked {check: certificates, member: db-0, reason: &id014 'the TLS files of a pod are not read, because they are stored with its private keys'}, !facts.Unchecked {check: certificates, member: db-1, reason: *id014}, !facts.Unchecked {check: certificates, member: db-2, reason: *id014}]
      certificate_count: 1
      valid_since: 1799153089.0001
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, case-18732/db 7ddd9d4c-5f7f-4e5a-8c6d-bb4410c5c849]], addresses: [[kube, '127.0.0.1:16443 case-18732/db on machine#01a41dba316e'], [kube, CA 7b8817671708 case-18732/db]], uid: 'kube:7ddd9d4c-5f7f-4e5a-8c6d-bb4410c5c849'}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates:
    - !facts.CertificateFact {role: !facts.Role PEER, member: db-0, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=peer-ca, names: &id015 [db-0.db-peers.case-18732.svc.cluster.local, db-1.db-peers.case-18732.svc.cluster.local, db-2.db-peers.case-18732.svc.cluster.local, localhost], usages: [serverAuth, clientAuth], not_before: 1799153077.0, not_after: 1833713077.0, is_ca: false, fingerprint: &id016 1ec750ab90b2e51919e35a5e2bdf1b59ce682baf6ce7d8e5c2321a197b91408d}, file: /tls/tls.crt, url: 'https://db-0.db-peers.case-18732.svc.cluster.local:2380'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: db-1, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=peer-ca, names: *id015, usages: [serverAuth, clientAuth], not_before: 1799153077.0, not_after: 1833713077.0, is_ca: false, fingerprint: *id016}, file: /tls/tls.crt, url: 'https://db-1.db-peers.case-18732.svc.cluster.local:2380'}
    - !facts.CertificateFact {role: !facts.Role PEER, member: db-2, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=peer-ca, names: *id015, usages: [serverAuth, clientAuth], not_before: 1799153077.0, not_after: 1833713077.0, is_ca: false, fingerprint: *id016}, file: /tls/tls.crt, url: 'https://db-2.db-peers.case-18732.svc.cluster.local:2380'}
    settings:
      db-0: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-0, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-0.db-peers.case-18732.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-0.db-peers.case-18732.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id017 'db-0=https://db-0.db-peers.case-18732.svc.cluster.local:2380,db-1=https://db-1.db-peers.case-18732.svc.cluster.local:2380,db-2=https://db-2.db-peers.case-18732.svc.cluster.local:2380', where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
      db-1: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-1, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-1.db-peers.case-18732.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-1.db-peers.case-18732.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id017, where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
      db-2: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-2, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-2.db-peers.case-18732.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-2.db-peers.case-18732.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id017, where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
    unchecked: *id018
    certificate_count: 1
    valid_since: 1799153089.0001
  evidence:
    db-0: !evidence.NodeEvidence
      probes: &id020
        http://db-0.db-peers.case-18732.svc.cluster.local:2379: &id019 !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://db-1.db-peers.case-18732.svc.cluster.local:2379: *id019
        http://db-2.db-peers.case-18732.svc.cluster.local:2379: *id019
        https://db-0.db-peers.case-18732.svc.cluster.local:2380: *id019
        https://db-1.db-peers.case-18732.svc.cluster.local:2380: *id019
        https://db-2.db-peers.case-18732.svc.cluster.local:2380: *id019
      addresses: [10.89.120.11]
      loopbacks: [127.0.0.1, '::1', 'fe80::f886:5fff:fe8c:325f']
      sockets: &id021 [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id022 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id023 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: &id024 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75916025856, size: 270553174016, free_inodes: 16235713, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.5075, 0.8511]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-0, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-0.db-peers.case-18732.svc.cluster.local:2380', listen-peer-urls: 'https://0.0.0.0:2380', advertise-client-urls: 'http://db-0.db-peers.case-18732.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153079.451
        had_data: false
        member_id: 39872462d918042c
        cluster_id: 2aefe355110ed3e9
        began_at: 1799153078.7541
        version: 3.5.36
        logged:
          peer-cert-file: /tls/tls.crt
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: db-0
          data-dir: /store/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://db-0.db-peers.case-18732.svc.cluster.local:2380
          listen-peer-urls: https://0.0.0.0:2380
          advertise-client-urls: http://db-0.db-peers.case-18732.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id017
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://db-0.db-peers.case-18732.svc.cluster.local:2379', data-dir: /store/data, initial-advertise-peer-urls: 'https://db-0.db-peers.case-18732.svc.cluster.local:2380', initial-cluster: *id017, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'https://0.0.0.0:2380', name: db-0, peer-cert-file: /tls/tls.crt, peer-client-cert-auth: 'true', peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: etcd
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 logs --tail=100 db-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-0
        workload: &id025 !pods.Workload {manifest: !pods.Manifest {namespace: case-18732, name: db, container: etcd, cluster: *id003}, service: db-peers, selector: app=db, is_ordered: false, rolls_out: true, services: [!pods.Service {name: db-peers, is_headless: true, publishes_unready: true, selector: app=db, selects_pods: true, client_target: 2379}]}
        created_at: 1799153078.0
        address: 10.89.120.11
        is_ready: true
        containers: &id026 [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153078.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [&id027 !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.5.36" already present on machine', at: 1799153078.0}, &id028 !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153078.0}, &id029 !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153078.0}, !pods.PodEvent {reason: FailedScheduling, message: &id030 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153078.0317}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-18732/db-0 to kubelab, at: 1799153078.1433}]
        claims: [data-db-0]
        probes: &id031 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 3, patience: 6}}
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: &id032 {/tls/tls.crt: [[secret/db-peer-tls, tls.crt]], /tls/ca.crt: [[secret/db-peer-tls, ca.crt]], /tls/tls.key: [[secret/db-peer-tls, tls.key]]}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"3093941423524729833","member_id":"4145321988985455660","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: &id033 'port check: rejected connection on peer endpoint: client didn''t provide a certificate'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:35526 server-name=db-0.db-peers.case-18732.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id035 '{"level":"warn","ts":"2027-01-05T12:44:50.066353Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:35526","server-name":"db-0.db-peers.case-18732.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 4
        first: 1799153081.3629
        last: 1799153090.0664
    db-1: !evidence.NodeEvidence
      probes: *id020
      addresses: [10.89.120.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::f0ce:dcff:fe28:178c']
      sockets: *id021
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id022
        unlimited: *id023
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id024, free: 75916013568, size: 270553174016, free_inodes: 16235707, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.4977, 0.8328]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-1, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-1.db-peers.case-18732.svc.cluster.local:2380', listen-peer-urls: 'https://0.0.0.0:2380', advertise-client-urls: 'http://db-1.db-peers.case-18732.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153079.4466
        had_data: false
        member_id: 7fb648b178b35938
        cluster_id: 2aefe355110ed3e9
        began_at: 1799153078.7532
        version: 3.5.36
        logged:
          peer-cert-file: /tls/tls.crt
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: db-1
          data-dir: /store/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://db-1.db-peers.case-18732.svc.cluster.local:2380
          listen-peer-urls: https://0.0.0.0:2380
          advertise-client-urls: http://db-1.db-peers.case-18732.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id017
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://db-1.db-peers.case-18732.svc.cluster.local:2379', data-dir: /store/data, initial-advertise-peer-urls: 'https://db-1.db-peers.case-18732.svc.cluster.local:2380', initial-cluster: *id017, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'https://0.0.0.0:2380', name: db-1, peer-cert-file: /tls/tls.crt, peer-client-cert-auth: 'true', peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: etcd
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 logs --tail=100 db-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-1
        workload: *id025
        created_at: 1799153078.0
        address: 10.89.120.12
        is_ready: true
        containers: *id026
        events: [*id027, *id028, *id029, !pods.PodEvent {reason: FailedScheduling, message: *id030, at: 1799153078.1064}, !pods.PodEvent {reason: FailedScheduling, message: *id030, at: 1799153078.1277}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-18732/db-1 to kubelab, at: 1799153078.1553}]
        claims: [data-db-1]
        probes: *id031
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id032
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"3093941423524729833","member_id":"9202622815649618232","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: *id033
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:35542 server-name=db-1.db-peers.case-18732.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id034 '{"level":"warn","ts":"2027-01-05T12:44:50.069566Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:35542","server-name":"db-1.db-peers.case-18732.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 4
        first: 1799153081.3567
        last: 1799153090.0696
    db-2: !evidence.NodeEvidence
      probes: *id020
      addresses: [10.89.120.10]
      loopbacks: [127.0.0.1, '::1', 'fe80::78fe:90ff:fe73:322a']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id022
        unlimited: *id023
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id024, free: 75916038144, size: 270553174016, free_inodes: 16235722, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.5324, 0.6975]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-2, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-2.db-peers.case-18732.svc.cluster.local:2380', listen-peer-urls: 'https://0.0.0.0:2380', advertise-client-urls: 'http://db-2.db-peers.case-18732.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153079.4471
        had_data: false
        member_id: 2c9a3d2aa189acd3
        cluster_id: 2aefe355110ed3e9
        began_at: 1799153078.7272
        version: 3.5.36
        logged:
          peer-cert-file: /tls/tls.crt
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: ''
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: db-2
          data-dir: /store/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: https://db-2.db-peers.case-18732.svc.cluster.local:2380
          listen-peer-urls: https://0.0.0.0:2380
          advertise-client-urls: http://db-2.db-peers.case-18732.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id017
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://db-2.db-peers.case-18732.svc.cluster.local:2379', data-dir: /store/data, initial-advertise-peer-urls: 'https://db-2.db-peers.case-18732.svc.cluster.local:2380', initial-cluster: *id017, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'https://0.0.0.0:2380', name: db-2, peer-cert-file: /tls/tls.crt, peer-client-cert-auth: 'true', peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt}
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: etcd
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 logs --tail=100 db-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-2
        workload: *id025
        created_at: 1799153078.0
        address: 10.89.120.10
        is_ready: true
        containers: *id026
        events: [*id027, *id028, *id029, !pods.PodEvent {reason: FailedScheduling, message: *id030, at: 1799153078.0954}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-18732/db-2 to kubelab, at: 1799153078.143}]
        claims: [data-db-2]
        probes: *id031
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id032
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"3093941423524729833","member_id":"3213948537390345427","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: *id033
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:35516 server-name=db-2.db-peers.case-18732.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id036 '{"level":"warn","ts":"2027-01-05T12:44:50.062371Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:35516","server-name":"db-2.db-peers.case-18732.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 4
        first: 1799153081.3683
        last: 1799153090.0624
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://db-0.db-peers.case-18732.svc.cluster.local:2379', name: db-0, health: true, took: 0.0061}, !health.EndpointHealth {endpoint: 'http://db-1.db-peers.case-18732.svc.cluster.local:2379', name: db-1, health: true, took: 0.0042}, !health.EndpointHealth {endpoint: 'http://db-2.db-peers.case-18732.svc.cluster.local:2379', name: db-2, health: true, took: 0.0066}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  7fb648b178b35938: !logs.Log
    recent: [[1799153078.7533, '{"level":"warn","ts":"2027-01-05T12:44:38.753289Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1799153078.7679, '{"level":"warn","ts":"2027-01-05T12:44:38.767904Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'], [1799153090.0696, *id034]]
    startup_error: ''
    slow_clients: []
  39872462d918042c: !logs.Log
    recent: [[1799153078.7542, '{"level":"warn","ts":"2027-01-05T12:44:38.754234Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1799153078.7735, '{"level":"warn","ts":"2027-01-05T12:44:38.773453Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'], [1799153090.0664, *id035]]
    startup_error: ''
    slow_clients: []
  2c9a3d2aa189acd3: !logs.Log
    recent: [[1799153078.7272, '{"level":"warn","ts":"2027-01-05T12:44:38.727240Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1799153078.745, '{"level":"warn","ts":"2027-01-05T12:44:38.744956Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'], [1799153090.0624, *id036]]
    startup_error: ''
    slow_clients: []
