about: The Secret got a new CA, but keeps the peer certificate of the old one. A rollout has restarted db-2.
expected:
  first: critical tls-fails confirmed
  members:
  - db-2
  manual: add the CA that issued the certificate of db-1 to key ca.crt of secret/db-peer-tls; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 delete pod db-2`, because Kubernetes may not replace pods that are not ready
  others:
  - pod-outdated

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/case-18732
    rows:
    - !cluster.EndpointRow
      endpoint: http://db-0.db-peers.case-18732.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 3093941423524729833, member_id: 4145321988985455660, revision: 2, raft_term: 2, version: 3.5.36, db_size: 20480, leader: 9202622815649618232, raft_index: 39, raft_applied_index: 39, db_size_in_use: 16384}, reason: '', rtt: 0.0076, read_at: 17254.4931, answered_at: 17254.4931, mean_rtt: 0.0078, rtt_step: 0.01, answering_since: 17249.4673}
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
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.11], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-0 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-0 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 describe pod db-0
        kubectl: &id003 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-1.db-peers.case-18732.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 3093941423524729833, member_id: 9202622815649618232, revision: 2, raft_term: 2, version: 3.5.36, db_size: 20480, leader: 9202622815649618232, raft_index: 39, raft_applied_index: 39, db_size_in_use: 16384}, reason: '', rtt: 0.0128, read_at: 17254.5014, answered_at: 17254.5014, mean_rtt: 0.0075, rtt_step: 0.01, answering_since: 17249.4706}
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
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.12], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-1 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-1 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 describe pod db-1
        kubectl: *id003
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-2.db-peers.case-18732.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id040 'db-2.db-peers.case-18732.svc.cluster.local:2379 accepts connections but does not answer', read_at: 17254.5002, has_failed: true}
      member: &id007 !cluster.Member {id: 3213948537390345427, name: db-2, peer_urls: &id004 ['https://db-2.db-peers.case-18732.svc.cluster.local:2380'], client_urls: ['http://db-2.db-peers.case-18732.svc.cluster.local:2379']}
      node: &id010 !cluster.Node
        name: db-2
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-db-2 8Gi
        member_name: db-2
        peer_urls: *id004
        client_urls: ['http://db-2.db-peers.case-18732.svc.cluster.local:2379']
        run: 93a7e750-a5f6-4f8e-bb37-69ddad4c8d12/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.13], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-2 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 1 updated']]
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
    taken_at: 17254.5174
    wall_time: 1799153122.1492
    seq: 86
    history: [[17249.4673, 2]]
    provider_note: case-18732/db 2/3 ready, 1 updated
    place: kube:7ddd9d4c-5f7f-4e5a-8c6d-bb4410c5c849
    measures:
      http://db-0.db-peers.case-18732.svc.cluster.local:2379: !measures.Measures
        at: 17254.4985
        member: 39872462d918042c
        started: 1799153078.04
        uptime: 43.9522
        seconds: 5.0165
        fsync: 0.001
        slow_fsyncs: [0, 2]
        round_trips: {2c9a3d2aa189acd3: 0.0042}
        slow_round_trips: {7fb648b178b35938: 0, 2c9a3d2aa189acd3: 0}
        active_peers: !set [7fb648b178b35938]
        proposals: 0.3987
        calls: 9.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 51802112.0
        own_memory: 43673880.0
        files: 27.0
        max_files: 20000.0
        received: 1.5947
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.1382, 0.8218]
        traffic:
        - !traffic.Traffic {seconds: 5.0165, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 6}, ours: {OK: 6}}}, held: &id011 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 820.0, cpu: 0.28}
        - !traffic.Traffic {seconds: 30.809, methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 5, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 13}, ours: {OK: 2}}}, held: &id012 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -7}, received: 16.0, sent: 2118.0, cpu: 1.45}
        - !traffic.Traffic
          seconds: 43.9522
          methods: {Alarm: !traffic.Calls {codes: {OK: 9}, timed: 26, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 9}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0001, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 13}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 47}, ours: {OK: 7}}}
          held: &id013 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 27}
          received: 131.0
          sent: 7104.0
          cpu: 1.73
      http://db-1.db-peers.case-18732.svc.cluster.local:2379: !measures.Measures
        at: 17254.5018
        member: 7fb648b178b35938
        started: 1799153078.04
        uptime: 43.9503
        seconds: 4.9986
        fsync: 0.001
        slow_fsyncs: [0, 2]
        round_trips: {2c9a3d2aa189acd3: 0.0036}
        slow_round_trips: {39872462d918042c: 0, 2c9a3d2aa189acd3: 0}
        active_peers: !set [39872462d918042c]
        lost_messages: {2c9a3d2aa189acd3: 11.8034}
        proposals: 0.4001
        calls: 8.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 53211136.0
        own_memory: 44734728.0
        files: 27.0
        max_files: 20000.0
        received: 1.6005
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.1433, 0.8153]
        traffic:
        - !traffic.Traffic {seconds: 4.9986, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 7}}}, held: *id011, received: 8.0, sent: 762.0, cpu: 0.41}
        - !traffic.Traffic
          seconds: 30.8289
          methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 5, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 12}, ours: {OK: 5}}, UserList: !traffic.Calls {codes: {OK: 1}}}
          held: *id012
          received: 16.0
          sent: 1666.0
          cpu: 2.31
        - !traffic.Traffic
          seconds: 43.9503
          methods: {Alarm: !traffic.Calls {codes: {OK: 9}, timed: 26, spent: 0.0004, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 12}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 17}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 47}, ours: {OK: 9}}, UserList: !traffic.Calls {codes: {OK: 4}}}
          held: *id013
          received: 176.0
          sent: 8610.0
          cpu: 2.63
    facts: !facts.ClusterFacts
      settings: {db-0: !member.MemberSettings {values: {}}, db-1: !member.MemberSettings {values: {}}, db-2: !member.MemberSettings {values: {}}}
      unchecked: &id018 [!facts.Unchecked {check: certificates, member: db-0, reason: &id014 'the TLS files of a pod are not read, because they are stored with its private keys'}, !facts.Unchecked {check: certificates, member: db-1, reason: *id014}, !facts.Unchecked {check: certificates, member: db-2, reason: *id014}]
      certificate_count: 1
      valid_since: 1799153116.8032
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
    valid_since: 1799153116.8032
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
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: &id024 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75914371072, size: 270553174016, free_inodes: 16235684, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.0781, 0.5159]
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
        workload: &id025 !pods.Workload {manifest: !pods.Manifest {namespace: case-18732, name: db, container: etcd, cluster: *id003}, service: db-peers, selector: app=db, is_ordered: false, rolls_out: true, services: [!pods.Service {name: db-peers, is_headless: true, publishes_unready: true, selector: app=db, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1799153078.0
        address: 10.89.120.11
        is_ready: true
        is_outdated: true
        containers: &id026 [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153078.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [&id027 !pods.PodEvent {reason: Pulled, message: &id035 'Container image "localhost/etcd:v3.5.36" already present on machine', at: 1799153078.0}, &id028 !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153078.0}, &id029 !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153078.0}, !pods.PodEvent {reason: FailedScheduling, message: &id030 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153078.0317}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-18732/db-0 to kubelab, at: 1799153078.1433}]
        claims: [data-db-0]
        probes: &id031 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 3, patience: 6}}
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: &id032 {/tls/tls.crt: [[secret/db-peer-tls, tls.crt]], /tls/ca.crt: [[secret/db-peer-tls, ca.crt]], /tls/tls.key: [[secret/db-peer-tls, tls.key]]}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"3093941423524729833","member_id":"4145321988985455660","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: &id033 'port check: rejected connection on peer endpoint: bad certificate', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=10.89.120.13:46072 server-name=db-0.db-peers.case-18732.svc.cluster.local)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2027-01-05T12:45:22.310852Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.13:46072","server-name":"db-0.db-peers.case-18732.svc.cluster.local","error":"remote error: tls: bad certificate"}', times: 584, first: 1799153094.9856, last: 1799153122.3109}
      - !evidence.LogGroup
        key: &id034 'port check: rejected connection on peer endpoint: client didn''t provide a certificate'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:59994 server-name=db-0.db-peers.case-18732.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id042 '{"level":"warn","ts":"2027-01-05T12:45:22.228314Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:59994","server-name":"db-0.db-peers.case-18732.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 5
        first: 1799153081.3629
        last: 1799153122.2283
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream Message remote-peer-id=2c9a3d2aa189acd3), error: '', example: &id041 '{"level":"warn","ts":"2027-01-05T12:44:58.789959Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"39872462d918042c","remote-peer-id":"2c9a3d2aa189acd3"}', times: 5, first: 1799153092.5824, last: 1799153098.79}
      - !evidence.LogGroup
        key: 'peers: : unknown certificate authority'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: remote error: tls: unknown certificate authority (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=2c9a3d2aa189acd3 rtt=6.077ms)'
        error: 'remote error: tls: unknown certificate authority'
        example: '{"level":"warn","ts":"2027-01-05T12:45:18.792510Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2c9a3d2aa189acd3","rtt":"6.077ms","error":"remote error: tls: unknown certificate authority"}'
        times: 4
        first: 1799153113.7918
        last: 1799153118.7925
    db-1: !evidence.NodeEvidence
      probes: *id020
      addresses: [10.89.120.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::f0ce:dcff:fe28:178c']
      sockets: *id021
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id022
        unlimited: *id023
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id024, free: 75914358784, size: 270553174016, free_inodes: 16235678, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.0422, 0.5169]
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
        is_outdated: true
        containers: *id026
        events: [*id027, *id028, *id029, !pods.PodEvent {reason: FailedScheduling, message: *id030, at: 1799153078.1064}, !pods.PodEvent {reason: FailedScheduling, message: *id030, at: 1799153078.1277}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-18732/db-1 to kubelab, at: 1799153078.1553}]
        claims: [data-db-1]
        probes: *id031
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id032
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"3093941423524729833","member_id":"9202622815649618232","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: *id033, topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=10.89.120.13:54878 server-name=db-1.db-peers.case-18732.svc.cluster.local)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2027-01-05T12:45:22.302217Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.13:54878","server-name":"db-1.db-peers.case-18732.svc.cluster.local","error":"remote error: tls: bad certificate"}', times: 584, first: 1799153094.9847, last: 1799153122.3022}
      - !evidence.LogGroup
        key: 'peers: : unknown certificate authority'
        topic: !evidence.LogTopic PEERS
        text: 'failed to get version: Get "https://db-2.db-peers.case-18732.svc.cluster.local:2380/version": remote error: tls: unknown certificate authority (remote-member-id=2c9a3d2aa189acd3)'
        error: 'Get "https://db-2.db-peers.case-18732.svc.cluster.local:2380/version": remote error: tls: unknown certificate authority'
        example: '{"level":"warn","ts":"2027-01-05T12:45:19.501540Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"2c9a3d2aa189acd3","error":"Get \"https://db-2.db-peers.case-18732.svc.cluster.local:2380/version\": remote error: tls: unknown certificate authority"}'
        times: 18
        first: 1799153095.4709
        last: 1799153119.5015
      - !evidence.LogGroup
        key: *id034
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:60008 server-name=db-1.db-peers.case-18732.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id044 '{"level":"warn","ts":"2027-01-05T12:45:22.224215Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:60008","server-name":"db-1.db-peers.case-18732.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 5
        first: 1799153081.3567
        last: 1799153122.2242
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream MsgApp v2 remote-peer-id=2c9a3d2aa189acd3), error: '', example: &id043 '{"level":"warn","ts":"2027-01-05T12:44:58.783908Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"7fb648b178b35938","remote-peer-id":"2c9a3d2aa189acd3"}', times: 5, first: 1799153092.5961, last: 1799153098.7839}
    db-2: !evidence.NodeEvidence
      probes: *id020
      addresses: [10.89.120.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::34ad:bbff:fede:33df']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id022
        unlimited: *id023
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id024, free: 75914379264, size: 270553174016, free_inodes: 16235689, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.1006, 0.454]
      log:
      - &id038 '{"level":"warn","ts":"2027-01-05T12:45:15.979003Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"2c9a3d2aa189acd3","local-member-attributes":"{Name:db-2 ClientURLs:[http://db-2.db-peers.case-18732.svc.cluster.local:2379]}","request-path":"/0/members/2c9a3d2aa189acd3/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - '{"level":"warn","ts":"2027-01-05T12:45:19.985251Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"7fb648b178b35938","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
      - &id037 '{"level":"warn","ts":"2027-01-05T12:45:19.985262Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"7fb648b178b35938","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
      - &id039 '{"level":"warn","ts":"2027-01-05T12:45:22.233988Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:60010","server-name":"db-2.db-peers.case-18732.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
      - '{"level":"warn","ts":"2027-01-05T12:45:22.317030Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:46266","server-name":"db-2.db-peers.case-18732.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
      last_logged: 1799153122.317
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 logs --tail=100 db-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-2
        workload: *id025
        created_at: 1799153094.0
        address: 10.89.120.13
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1799153094.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Pulled, message: *id035, at: 1799153094.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153094.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153094.0}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-18732/db-2 to kubelab, at: 1799153094.4515}, !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.13:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1799153119.0}]
        claims: [data-db-2]
        probes: *id031
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id032
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: ECDSA verification failure#peer-ca"'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca") (remote-addr=10.89.120.12:46286 server-name=db-2.db-peers.case-18732.svc.cluster.local)'
        error: &id036 'tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca")'
        example: '{"level":"warn","ts":"2027-01-05T12:45:22.374870Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:46286","server-name":"db-2.db-peers.case-18732.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
        times: 913
        first: 1799153104.9905
        last: 1799153122.3749
      - !evidence.LogGroup
        key: 'peers: : ECDSA verification failure#peer-ca"'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca") (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=7fb648b178b35938 rtt=0s)'
        error: *id036
        example: *id037
        times: 14
        first: 1799153104.9833
        last: 1799153119.9853
      - !evidence.LogGroup
        key: 'waiting: failed to publish local member to cluster through raft: request timed out'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:db-2 ClientURLs:[http://db-2.db-peers.case-18732.svc.cluster.local:2379]} request-path=/0/members/2c9a3d2aa189acd3/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id038
        times: 2
        first: 1799153108.9778
        last: 1799153115.979
      - !evidence.LogGroup
        key: *id034
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:60010 server-name=db-2.db-peers.case-18732.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: *id039
        times: 1
        first: 1799153122.234
        last: 1799153122.234
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://db-0.db-peers.case-18732.svc.cluster.local:2379', name: db-0, health: true, took: 0.031}, !health.EndpointHealth {endpoint: 'http://db-1.db-peers.case-18732.svc.cluster.local:2379', name: db-1, health: true, took: 0.0312}, !health.EndpointHealth {endpoint: 'http://db-2.db-peers.case-18732.svc.cluster.local:2379', name: db-2, health: false, took: 3.9235, error: *id040}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'db-0, db-1 run an older template of StatefulSet db, and the new one has not made db-2 ready', manual: ['keep db-0, db-1 running until a pod is ready with the current template'], code: !codes.Code POD_OUTDATED, members: [db-0, db-1], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  39872462d918042c: !logs.Log
    recent:
    - [1799153078.7542, '{"level":"warn","ts":"2027-01-05T12:44:38.754234Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153078.7735, '{"level":"warn","ts":"2027-01-05T12:44:38.773453Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153092.5824, '{"level":"warn","ts":"2027-01-05T12:44:52.582419Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"39872462d918042c","remote-peer-id":"2c9a3d2aa189acd3","error":"EOF"}']
    - [1799153092.5847, '{"level":"warn","ts":"2027-01-05T12:44:52.584660Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"39872462d918042c","remote-peer-id":"2c9a3d2aa189acd3","error":"EOF"}']
    - [1799153092.6233, '{"level":"warn","ts":"2027-01-05T12:44:52.623261Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2c9a3d2aa189acd3","error":"failed to dial 2c9a3d2aa189acd3 on stream MsgApp v2 (peer 2c9a3d2aa189acd3 failed to find local node 39872462d918042c)"}']
    - [1799153098.7898, '{"level":"warn","ts":"2027-01-05T12:44:58.789839Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"39872462d918042c","remote-peer-id":"2c9a3d2aa189acd3"}']
    - [1799153098.79, *id041]
    - [1799153122.2283, *id042]
    - [1799153123.7934, '{"level":"warn","ts":"2027-01-05T12:45:23.793357Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2c9a3d2aa189acd3","rtt":"6.077ms","error":"remote error: tls: unknown certificate authority"}']
    - [1799153123.7934, '{"level":"warn","ts":"2027-01-05T12:45:23.793419Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2c9a3d2aa189acd3","rtt":"2.406852ms","error":"remote error: tls: unknown certificate authority"}']
    - [1799153126.1897, '{"level":"warn","ts":"2027-01-05T12:45:26.189734Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.13:46854","server-name":"db-0.db-peers.case-18732.svc.cluster.local","error":"remote error: tls: bad certificate"}']
    startup_error: ''
    slow_clients: []
  7fb648b178b35938: !logs.Log
    recent:
    - [1799153078.7533, '{"level":"warn","ts":"2027-01-05T12:44:38.753289Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153078.7679, '{"level":"warn","ts":"2027-01-05T12:44:38.767904Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153092.5961, '{"level":"warn","ts":"2027-01-05T12:44:52.596067Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"7fb648b178b35938","remote-peer-id":"2c9a3d2aa189acd3","error":"EOF"}']
    - [1799153092.5989, '{"level":"warn","ts":"2027-01-05T12:44:52.598903Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"7fb648b178b35938","remote-peer-id":"2c9a3d2aa189acd3","error":"EOF"}']
    - [1799153092.6298, '{"level":"warn","ts":"2027-01-05T12:44:52.629787Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2c9a3d2aa189acd3","error":"failed to dial 2c9a3d2aa189acd3 on stream Message (EOF)"}']
    - [1799153092.9676, '{"level":"warn","ts":"2027-01-05T12:44:52.967598Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"7fb648b178b35938","remote-peer-id":"2c9a3d2aa189acd3"}']
    - [1799153098.7839, *id043]
    - [1799153122.2242, *id044]
    - [1799153123.5186, '{"level":"warn","ts":"2027-01-05T12:45:23.518564Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-18732.svc.cluster.local:2380/version","remote-member-id":"2c9a3d2aa189acd3","error":"Get \"https://db-2.db-peers.case-18732.svc.cluster.local:2380/version\": remote error: tls: unknown certificate authority"}']
    - [1799153123.5186, '{"level":"warn","ts":"2027-01-05T12:45:23.518602Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"2c9a3d2aa189acd3","error":"Get \"https://db-2.db-peers.case-18732.svc.cluster.local:2380/version\": remote error: tls: unknown certificate authority"}']
    - [1799153123.7851, '{"level":"warn","ts":"2027-01-05T12:45:23.785077Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2c9a3d2aa189acd3","rtt":"5.793025ms","error":"remote error: tls: unknown certificate authority"}']
    - [1799153123.7852, '{"level":"warn","ts":"2027-01-05T12:45:23.785158Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2c9a3d2aa189acd3","rtt":"1.346543ms","error":"remote error: tls: unknown certificate authority"}']
    - [1799153126.2936, '{"level":"warn","ts":"2027-01-05T12:45:26.293579Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.13:55604","server-name":"db-1.db-peers.case-18732.svc.cluster.local","error":"remote error: tls: bad certificate"}']
    startup_error: ''
    slow_clients: []
  2c9a3d2aa189acd3: !logs.Log
    recent:
    - [1799153094.964, '{"level":"warn","ts":"2027-01-05T12:44:54.964024Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153094.9708, '{"level":"warn","ts":"2027-01-05T12:44:54.970810Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153122.234, *id039]
    - [1799153122.9858, '{"level":"warn","ts":"2027-01-05T12:45:22.985778Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"2c9a3d2aa189acd3","local-member-attributes":"{Name:db-2 ClientURLs:[http://db-2.db-peers.case-18732.svc.cluster.local:2379]}","request-path":"/0/members/2c9a3d2aa189acd3/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}']
    - [1799153124.9866, '{"level":"warn","ts":"2027-01-05T12:45:24.986618Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"7fb648b178b35938","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153124.9866, '{"level":"warn","ts":"2027-01-05T12:45:24.986644Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"7fb648b178b35938","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153126.3128, '{"level":"warn","ts":"2027-01-05T12:45:26.312825Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.11:58436","server-name":"db-2.db-peers.case-18732.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    startup_error: ''
    slow_clients: []
