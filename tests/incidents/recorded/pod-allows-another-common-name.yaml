about: A rollout has given db-2 a peer-cert-allowed-cn that the peer certificate does not have.
expected:
  first: critical tls-fails confirmed
  members:
  - db-2
  manual: in StatefulSet db (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 edit sts db`), make peer-cert-allowed-cn or peer-cert-allowed-hostname match the certificate of db-0; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 delete pod db-2`, because Kubernetes may not replace pods that are not ready
  others:
  - pod-outdated

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/case-18732
    rows:
    - !cluster.EndpointRow
      endpoint: http://db-0.db-peers.case-18732.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 3093941423524729833, member_id: 4145321988985455660, revision: 8, raft_term: 5, version: 3.5.36, db_size: 24576, leader: 9202622815649618232, raft_index: 56, raft_applied_index: 56, db_size_in_use: 16384}, reason: '', rtt: 0.0307, read_at: 17305.0883, answered_at: 17305.0883, mean_rtt: 0.0183, rtt_step: 0.02, answering_since: 17299.9893}
      member: &id005 !cluster.Member {id: 4145321988985455660, name: db-0, peer_urls: &id001 ['https://db-0.db-peers.case-18732.svc.cluster.local:2380'], client_urls: ['http://db-0.db-peers.case-18732.svc.cluster.local:2379']}
      node: &id008 !cluster.Node
        name: db-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-0 8Gi
        member_name: db-0
        peer_urls: *id001
        client_urls: ['http://db-0.db-peers.case-18732.svc.cluster.local:2379']
        run: e9466f20-6c9d-418b-b096-621b3aac9152/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.16], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-0 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-0 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 describe pod db-0
        kubectl: &id003 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-1.db-peers.case-18732.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 3093941423524729833, member_id: 9202622815649618232, revision: 8, raft_term: 5, version: 3.5.36, db_size: 20480, leader: 9202622815649618232, raft_index: 56, raft_applied_index: 56, db_size_in_use: 16384}, reason: '', rtt: 0.0151, read_at: 17305.0844, answered_at: 17305.0844, mean_rtt: 0.0134, rtt_step: 0.02, answering_since: 17299.9943}
      member: &id006 !cluster.Member {id: 9202622815649618232, name: db-1, peer_urls: &id002 ['https://db-1.db-peers.case-18732.svc.cluster.local:2380'], client_urls: ['http://db-1.db-peers.case-18732.svc.cluster.local:2379']}
      node: &id009 !cluster.Node
        name: db-1
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-1 8Gi
        member_name: db-1
        peer_urls: *id002
        client_urls: ['http://db-1.db-peers.case-18732.svc.cluster.local:2379']
        run: eb2aeab9-5b52-4ecd-a80a-5bf03e9ce6bc/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.15], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-1 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-1 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 describe pod db-1
        kubectl: *id003
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-2.db-peers.case-18732.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id034 'db-2.db-peers.case-18732.svc.cluster.local:2379 accepts connections but does not answer', read_at: 17305.094, has_failed: true}
      member: &id007 !cluster.Member {id: 3213948537390345427, name: db-2, peer_urls: &id004 ['https://db-2.db-peers.case-18732.svc.cluster.local:2380'], client_urls: ['http://db-2.db-peers.case-18732.svc.cluster.local:2379']}
      node: &id010 !cluster.Node
        name: db-2
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-db-2 8Gi
        member_name: db-2
        peer_urls: *id004
        client_urls: ['http://db-2.db-peers.case-18732.svc.cluster.local:2379']
        run: 22bb21ec-ceda-4b4a-96d7-8797232c393d/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.17], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-2 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 1 updated']]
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
    taken_at: 17305.151
    wall_time: 1799153172.7828
    seq: 84
    history: [[17299.9893, 8]]
    provider_note: case-18732/db 2/3 ready, 1 updated
    place: kube:7ddd9d4c-5f7f-4e5a-8c6d-bb4410c5c849
    measures:
      http://db-0.db-peers.case-18732.svc.cluster.local:2379: !measures.Measures
        at: 17305.0886
        member: 39872462d918042c
        started: 1799153139.32
        uptime: 32.7141
        seconds: 5.0786
        fsync: 0.001
        slow_fsyncs: [0, 2]
        round_trips: {2c9a3d2aa189acd3: 0.0}
        slow_round_trips: {2c9a3d2aa189acd3: 0, 7fb648b178b35938: 0}
        active_peers: !set [7fb648b178b35938]
        proposals: 0.3938
        calls: 8.0
        size: 24576.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 69832704.0
        own_memory: 42748184.0
        files: 32.0
        max_files: 20000.0
        received: 1.5752
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.6863, 0.2494]
        traffic:
        - !traffic.Traffic {seconds: 5.0786, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 6}, ours: {OK: 6}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 3}, received: 8.0, sent: 400.0, cpu: 0.35}
        - !traffic.Traffic
          seconds: 32.7141
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0005, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 32}
          received: 44.0
          sent: 1864.0
          cpu: 1.78
      http://db-1.db-peers.case-18732.svc.cluster.local:2379: !measures.Measures
        at: 17305.0888
        member: 7fb648b178b35938
        started: 1799153134.26
        uptime: 37.756
        seconds: 5.0524
        fsync: 0.001
        slow_fsyncs: [0, 2]
        round_trips: {2c9a3d2aa189acd3: 0.0014}
        slow_round_trips: {2c9a3d2aa189acd3: 0, 39872462d918042c: 0}
        active_peers: !set [39872462d918042c]
        lost_messages: {2c9a3d2aa189acd3: 11.2818}
        proposals: 0.3959
        calls: 9.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 69537792.0
        own_memory: 43161864.0
        files: 28.0
        max_files: 20000.0
        received: 1.5834
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.7046, 0.2396]
        traffic:
        - !traffic.Traffic {seconds: 5.0524, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 1182.0, cpu: 0.41}
        - !traffic.Traffic
          seconds: 37.756
          methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.002, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 3}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 28}
          received: 40.0
          sent: 1444.0
          cpu: 2.21
    facts: !facts.ClusterFacts
      certificates: &id015
      - !facts.CertificateFact
        role: !facts.Role PEER
        member: db-0
        certificate: !facts.Certificate {subject: CN=peer, issuer: CN=peer-ca, names: &id011 [db-0.db-peers.case-18732.svc.cluster.local, db-1.db-peers.case-18732.svc.cluster.local, db-2.db-peers.case-18732.svc.cluster.local, localhost], usages: [serverAuth, clientAuth], not_before: 1799153077.0, not_after: 1833713077.0, is_ca: false, fingerprint: &id012 1ec750ab90b2e51919e35a5e2bdf1b59ce682baf6ce7d8e5c2321a197b91408d}
        file: /tls/tls.crt
        url: https://db-0.db-peers.case-18732.svc.cluster.local:2380
        problems: &id013 [!facts.Problem {text: 'has the common name ''peer'', but peer-cert-allowed-cn is etcd', terms: [peer-cert-allowed-cn, etcd]}]
      - !facts.CertificateFact
        role: !facts.Role PEER
        member: db-1
        certificate: !facts.Certificate {subject: CN=peer, issuer: CN=peer-ca, names: *id011, usages: [serverAuth, clientAuth], not_before: 1799153077.0, not_after: 1833713077.0, is_ca: false, fingerprint: *id012}
        file: /tls/tls.crt
        url: https://db-1.db-peers.case-18732.svc.cluster.local:2380
        problems: *id013
      - !facts.CertificateFact
        role: !facts.Role PEER
        member: db-2
        certificate: !facts.Certificate {subject: CN=peer, issuer: CN=peer-ca, names: *id011, usages: [serverAuth, clientAuth], not_before: 1799153077.0, not_after: 1833713077.0, is_ca: false, fingerprint: *id012}
        file: /tls/tls.crt
        url: https://db-2.db-peers.case-18732.svc.cluster.local:2380
        problems: *id013
      settings: {db-0: !member.MemberSettings {values: {}}, db-1: !member.MemberSettings {values: {}}, db-2: !member.MemberSettings {values: {}}}
      unchecked: &id017 [!facts.Unchecked {check: certificates, member: db-0, reason: &id014 'the TLS files of a pod are not read, because they are stored with its private keys'}, !facts.Unchecked {check: certificates, member: db-1, reason: *id014}, !facts.Unchecked {check: certificates, member: db-2, reason: *id014}]
      certificate_count: 1
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, case-18732/db 7ddd9d4c-5f7f-4e5a-8c6d-bb4410c5c849]], addresses: [[kube, '127.0.0.1:16443 case-18732/db on machine#01a41dba316e'], [kube, CA 7b8817671708 case-18732/db]], uid: 'kube:7ddd9d4c-5f7f-4e5a-8c6d-bb4410c5c849'}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates: *id015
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id016 'db-0=https://db-0.db-peers.case-18732.svc.cluster.local:2380,db-1=https://db-1.db-peers.case-18732.svc.cluster.local:2380,db-2=https://db-2.db-peers.case-18732.svc.cluster.local:2380', where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          peer-cert-allowed-cn: !setting.Setting {name: peer-cert-allowed-cn, value: etcd, where: StatefulSet db}
      db-1: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-1, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-1.db-peers.case-18732.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-1.db-peers.case-18732.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id016, where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          peer-cert-allowed-cn: !setting.Setting {name: peer-cert-allowed-cn, value: etcd, where: StatefulSet db}
      db-2: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-2, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-2.db-peers.case-18732.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-2.db-peers.case-18732.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id016, where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          peer-cert-allowed-cn: !setting.Setting {name: peer-cert-allowed-cn, value: etcd, where: StatefulSet db}
    unchecked: *id017
    certificate_count: 1
  evidence:
    db-0: !evidence.NodeEvidence
      probes: &id019
        http://db-0.db-peers.case-18732.svc.cluster.local:2379: &id018 !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://db-1.db-peers.case-18732.svc.cluster.local:2379: *id018
        http://db-2.db-peers.case-18732.svc.cluster.local:2379: *id018
        https://db-0.db-peers.case-18732.svc.cluster.local:2380: *id018
        https://db-1.db-peers.case-18732.svc.cluster.local:2380: *id018
        https://db-2.db-peers.case-18732.svc.cluster.local:2380: *id018
      addresses: [10.89.120.16]
      loopbacks: [127.0.0.1, '::1', 'fe80::c844:72ff:fe99:398e']
      sockets: &id020 [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id021 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id022 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: &id023 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75888238592, size: 270553174016, free_inodes: 16234275, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.8671, 0.5629]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-0, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-0.db-peers.case-18732.svc.cluster.local:2380', listen-peer-urls: 'https://0.0.0.0:2380', advertise-client-urls: 'http://db-0.db-peers.case-18732.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153140.5725
        member_id: 39872462d918042c
        cluster_id: 2aefe355110ed3e9
        began_at: 1799153139.9911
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://db-0.db-peers.case-18732.svc.cluster.local:2379', data-dir: /store/data, initial-advertise-peer-urls: 'https://db-0.db-peers.case-18732.svc.cluster.local:2380', initial-cluster: *id016, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'https://0.0.0.0:2380', name: db-0, peer-cert-file: /tls/tls.crt, peer-client-cert-auth: 'true', peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt}
        logs_flags: true
        revision: 2
        highest_revision: 2
        program: etcd
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 logs --tail=100 db-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-0
        workload: &id024 !pods.Workload {manifest: !pods.Manifest {namespace: case-18732, name: db, container: etcd, cluster: *id003}, service: db-peers, selector: app=db, is_ordered: false, rolls_out: true, services: [!pods.Service {name: db-peers, is_headless: true, publishes_unready: true, selector: app=db, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1799153139.0
        address: 10.89.120.16
        is_ready: true
        is_outdated: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153139.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Pulled, message: &id025 'Container image "localhost/etcd:v3.5.36" already present on machine', at: 1799153139.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153139.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153139.0}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-18732/db-0 to kubelab, at: 1799153139.5276}]
        claims: [data-db-0]
        probes: &id026 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 3, patience: 6}}
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: &id027 {/tls/tls.crt: [[secret/db-peer-tls, tls.crt]], /tls/ca.crt: [[secret/db-peer-tls, ca.crt]], /tls/tls.key: [[secret/db-peer-tls, tls.key]]}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"3093941423524729833","member_id":"4145321988985455660","revision":"8","raft_term":"5"}}']
      warnings:
      - !evidence.LogGroup {key: &id028 'port check: rejected connection on peer endpoint: bad certificate', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=10.89.120.17:33810 server-name=db-0.db-peers.case-18732.svc.cluster.local)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2027-01-05T12:46:12.936274Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.17:33810","server-name":"db-0.db-peers.case-18732.svc.cluster.local","error":"remote error: tls: bad certificate"}', times: 572, first: 1799153146.1234, last: 1799153172.9363}
      - !evidence.LogGroup {key: 'peers: : bad certificate', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: bad certificate (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=2c9a3d2aa189acd3 rtt=0s)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2027-01-05T12:46:10.013591Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2c9a3d2aa189acd3","rtt":"0s","error":"remote error: tls: bad certificate"}', times: 10, first: 1799153150.0073, last: 1799153170.0136}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 10.89.120.14:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=2c9a3d2aa189acd3 rtt=0s)', error: 'dial tcp 10.89.120.14:2380: connect: connection refused', example: &id040 '{"level":"warn","ts":"2027-01-05T12:45:45.010088Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2c9a3d2aa189acd3","rtt":"0s","error":"dial tcp 10.89.120.14:2380: connect: connection refused"}', times: 5, first: 1799153143.4898, last: 1799153145.0101}
      - !evidence.LogGroup
        key: &id029 'port check: rejected connection on peer endpoint: client didn''t provide a certificate'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:35088 server-name=db-0.db-peers.case-18732.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id041 '{"level":"warn","ts":"2027-01-05T12:46:12.891092Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:35088","server-name":"db-0.db-peers.case-18732.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 1
        first: 1799153172.8911
        last: 1799153172.8911
    db-1: !evidence.NodeEvidence
      probes: *id019
      addresses: [10.89.120.15]
      loopbacks: [127.0.0.1, '::1', 'fe80::9088:68ff:feb6:b0c7']
      sockets: *id020
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id021
        unlimited: *id022
        file_systems: &id030 {/store/data: !surroundings.FileSystem {point: /store, options: *id023, free: 75888115712, size: 270553174016, free_inodes: 16234278, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.9089, 0.5459]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-1, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-1.db-peers.case-18732.svc.cluster.local:2380', listen-peer-urls: 'https://0.0.0.0:2380', advertise-client-urls: 'http://db-1.db-peers.case-18732.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153135.577
        member_id: 7fb648b178b35938
        cluster_id: 2aefe355110ed3e9
        began_at: 1799153134.9255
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given: {advertise-client-urls: 'http://db-1.db-peers.case-18732.svc.cluster.local:2379', data-dir: /store/data, initial-advertise-peer-urls: 'https://db-1.db-peers.case-18732.svc.cluster.local:2380', initial-cluster: *id016, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'https://0.0.0.0:2380', name: db-1, peer-cert-file: /tls/tls.crt, peer-client-cert-auth: 'true', peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt}
        logs_flags: true
        revision: 2
        highest_revision: 2
        program: etcd
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 logs --tail=100 db-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-1
        workload: *id024
        created_at: 1799153134.0
        address: 10.89.120.15
        is_ready: true
        is_outdated: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153134.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Pulled, message: *id025, at: 1799153134.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153134.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153134.0}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-18732/db-1 to kubelab, at: 1799153134.4918}]
        claims: [data-db-1]
        probes: *id026
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id027
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"3093941423524729833","member_id":"9202622815649618232","revision":"8","raft_term":"5"}}']
      warnings:
      - !evidence.LogGroup {key: *id028, topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=10.89.120.17:59588 server-name=db-1.db-peers.case-18732.svc.cluster.local)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2027-01-05T12:46:13.072716Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.17:59588","server-name":"db-1.db-peers.case-18732.svc.cluster.local","error":"remote error: tls: bad certificate"}', times: 574, first: 1799153146.1241, last: 1799153173.0727}
      - !evidence.LogGroup
        key: 'peers: : bad certificate'
        topic: !evidence.LogTopic PEERS
        text: 'failed to get version: Get "https://db-2.db-peers.case-18732.svc.cluster.local:2380/version": remote error: tls: bad certificate (remote-member-id=2c9a3d2aa189acd3)'
        error: 'Get "https://db-2.db-peers.case-18732.svc.cluster.local:2380/version": remote error: tls: bad certificate'
        example: '{"level":"warn","ts":"2027-01-05T12:46:11.465526Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"2c9a3d2aa189acd3","error":"Get \"https://db-2.db-peers.case-18732.svc.cluster.local:2380/version\": remote error: tls: bad certificate"}'
        times: 16
        first: 1799153147.4174
        last: 1799153171.4655
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: no such host'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: "10.89.120.16" does not match any of DNSNames ["db-0.db-peers.case-18732.svc.cluster.local" "db-1.db-peers.case-18732.svc.cluster.local" "db-2.db-peers.case-18732.svc.cluster.local" "localhost"] (lookup db-0.db-peers.case-18732.svc.cluster.local on 10.89.120.1:53: no such host) (remote-addr=10.89.120.16:59544 server-name=db-1.db-peers.case-18732.svc.cluster.local ip-addresses=[] dns-names=[''db-0.db-peers.case-18732.svc.cluster.local'', ''db-1.db-peers.case-18732.svc.cluster.local'', ''db-2.db-peers.case-18732.svc.cluster.local'', ''localhost''])'
        error: 'tls: "10.89.120.16" does not match any of DNSNames ["db-0.db-peers.case-18732.svc.cluster.local" "db-1.db-peers.case-18732.svc.cluster.local" "db-2.db-peers.case-18732.svc.cluster.local" "localhost"] (lookup db-0.db-peers.case-18732.svc.cluster.local on 10.89.120.1:53: no such host)'
        example: &id036 '{"level":"warn","ts":"2027-01-05T12:45:40.462138Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.16:59544","server-name":"db-1.db-peers.case-18732.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-18732.svc.cluster.local","db-1.db-peers.case-18732.svc.cluster.local","db-2.db-peers.case-18732.svc.cluster.local","localhost"],"error":"tls: \"10.89.120.16\" does not match any of DNSNames [\"db-0.db-peers.case-18732.svc.cluster.local\" \"db-1.db-peers.case-18732.svc.cluster.local\" \"db-2.db-peers.case-18732.svc.cluster.local\" \"localhost\"] (lookup db-0.db-peers.case-18732.svc.cluster.local on 10.89.120.1:53: no such host)"}'
        times: 12
        first: 1799153140.0199
        last: 1799153140.4621
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream Message remote-peer-id=2c9a3d2aa189acd3), error: '', example: &id038 '{"level":"warn","ts":"2027-01-05T12:45:43.830921Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"7fb648b178b35938","remote-peer-id":"2c9a3d2aa189acd3"}', times: 9, first: 1799153137.6165, last: 1799153143.8309}
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: dial tcp: lookup db-0.db-peers.case-18732.svc.cluster.local on 10.89.120.1:53: no such host (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=39872462d918042c rtt=0s)'
        error: 'dial tcp: lookup db-0.db-peers.case-18732.svc.cluster.local on 10.89.120.1:53: no such host'
        example: &id035 '{"level":"warn","ts":"2027-01-05T12:45:39.939734Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"39872462d918042c","rtt":"0s","error":"dial tcp: lookup db-0.db-peers.case-18732.svc.cluster.local on 10.89.120.1:53: no such host"}'
        times: 2
        first: 1799153139.9392
        last: 1799153139.9397
      - !evidence.LogGroup
        key: 'peers: : i/o timeout'
        topic: !evidence.LogTopic PEERS
        text: 'peer became inactive (message send to peer failed): failed to dial 39872462d918042c on stream MsgApp v2 (dial tcp 10.89.120.11:2380: i/o timeout) (peer-id=39872462d918042c)'
        error: 'failed to dial 39872462d918042c on stream MsgApp v2 (dial tcp 10.89.120.11:2380: i/o timeout)'
        example: &id037 '{"level":"warn","ts":"2027-01-05T12:45:40.717839Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"39872462d918042c","error":"failed to dial 39872462d918042c on stream MsgApp v2 (dial tcp 10.89.120.11:2380: i/o timeout)"}'
        times: 1
        first: 1799153140.7178
        last: 1799153140.7178
      - !evidence.LogGroup
        key: *id029
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:35072 server-name=db-1.db-peers.case-18732.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id039 '{"level":"warn","ts":"2027-01-05T12:46:12.885669Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:35072","server-name":"db-1.db-peers.case-18732.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 1
        first: 1799153172.8857
        last: 1799153172.8857
    db-2: !evidence.NodeEvidence
      probes: *id019
      addresses: [10.89.120.17]
      loopbacks: [127.0.0.1, '::1', 'fe80::c469:c1ff:fe0e:dd8e']
      sockets: *id020
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id021
        unlimited: *id022
        file_systems: *id030
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.9511, 0.5714]
      log:
      - &id032 '{"level":"warn","ts":"2027-01-05T12:46:07.114052Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"2c9a3d2aa189acd3","local-member-attributes":"{Name:db-2 ClientURLs:[http://db-2.db-peers.case-18732.svc.cluster.local:2379]}","request-path":"/0/members/2c9a3d2aa189acd3/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - '{"level":"warn","ts":"2027-01-05T12:46:11.121161Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"7fb648b178b35938","rtt":"0s","error":"client certificate authentication failed"}'
      - &id031 '{"level":"warn","ts":"2027-01-05T12:46:11.121185Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"7fb648b178b35938","rtt":"0s","error":"client certificate authentication failed"}'
      - &id033 '{"level":"warn","ts":"2027-01-05T12:46:12.916155Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:35074","server-name":"db-2.db-peers.case-18732.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
      - '{"level":"warn","ts":"2027-01-05T12:46:13.059563Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.15:47668","server-name":"db-2.db-peers.case-18732.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-18732.svc.cluster.local","db-1.db-peers.case-18732.svc.cluster.local","db-2.db-peers.case-18732.svc.cluster.local","localhost"],"error":"client certificate authentication failed"}'
      last_logged: 1799153173.0596
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-18732 logs --tail=100 db-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-2
        workload: *id024
        created_at: 1799153145.0
        address: 10.89.120.17
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1799153146.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Pulled, message: *id025, at: 1799153145.0}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-18732/db-2 to kubelab, at: 1799153145.5381}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153146.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153146.0}, !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.17:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1799153170.0}]
        claims: [data-db-2]
        probes: *id026
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id027
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: client certificate authentication failed'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: client certificate authentication failed (remote-addr=10.89.120.16:49122 server-name=db-2.db-peers.case-18732.svc.cluster.local ip-addresses=[] dns-names=[''db-0.db-peers.case-18732.svc.cluster.local'', ''db-1.db-peers.case-18732.svc.cluster.local'', ''db-2.db-peers.case-18732.svc.cluster.local'', ''localhost''])'
        error: client certificate authentication failed
        example: '{"level":"warn","ts":"2027-01-05T12:46:13.106715Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.16:49122","server-name":"db-2.db-peers.case-18732.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-18732.svc.cluster.local","db-1.db-peers.case-18732.svc.cluster.local","db-2.db-peers.case-18732.svc.cluster.local","localhost"],"error":"client certificate authentication failed"}'
        times: 916
        first: 1799153155.601
        last: 1799153173.1067
      - !evidence.LogGroup {key: 'peers: : client certificate authentication failed', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: client certificate authentication failed (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=7fb648b178b35938 rtt=0s)', error: client certificate authentication failed, example: *id031, times: 16, first: 1799153156.1145, last: 1799153171.1212}
      - !evidence.LogGroup
        key: 'waiting: failed to publish local member to cluster through raft: request timed out'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:db-2 ClientURLs:[http://db-2.db-peers.case-18732.svc.cluster.local:2379]} request-path=/0/members/2c9a3d2aa189acd3/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id032
        times: 2
        first: 1799153160.1133
        last: 1799153167.1141
      - !evidence.LogGroup
        key: *id029
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:35074 server-name=db-2.db-peers.case-18732.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: *id033
        times: 1
        first: 1799153172.9162
        last: 1799153172.9162
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://db-0.db-peers.case-18732.svc.cluster.local:2379', name: db-0, health: true, took: 0.0343}, !health.EndpointHealth {endpoint: 'http://db-1.db-peers.case-18732.svc.cluster.local:2379', name: db-1, health: true, took: 0.0558}, !health.EndpointHealth {endpoint: 'http://db-2.db-peers.case-18732.svc.cluster.local:2379', name: db-2, health: false, took: 3.9912, error: *id034}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'db-0, db-1 run an older template of StatefulSet db, and the new one has not made db-2 ready', manual: ['keep db-0, db-1 running until a pod is ready with the current template'], code: !codes.Code POD_OUTDATED, members: [db-0, db-1], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  7fb648b178b35938: !logs.Log
    recent:
    - [1799153134.9256, '{"level":"warn","ts":"2027-01-05T12:45:34.925640Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153134.9309, '{"level":"warn","ts":"2027-01-05T12:45:34.930920Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153137.6188, '{"level":"warn","ts":"2027-01-05T12:45:37.618758Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"39872462d918042c","error":"failed to dial 39872462d918042c on stream Message (dial tcp 10.89.120.11:2380: connect: connection refused)"}']
    - [1799153139.9392, '{"level":"warn","ts":"2027-01-05T12:45:39.939157Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"39872462d918042c","rtt":"0s","error":"dial tcp: lookup db-0.db-peers.case-18732.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153139.9397, *id035]
    - - 1799153140.4621
      - *id036
    - [1799153140.5342, '{"level":"warn","ts":"2027-01-05T12:45:40.534179Z","caller":"rafthttp/stream.go:265","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"7fb648b178b35938","remote-peer-id":"39872462d918042c"}']
    - [1799153140.5351, '{"level":"warn","ts":"2027-01-05T12:45:40.535056Z","caller":"rafthttp/stream.go:265","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"7fb648b178b35938","remote-peer-id":"39872462d918042c"}']
    - [1799153140.7178, *id037]
    - [1799153143.4921, '{"level":"warn","ts":"2027-01-05T12:45:43.492063Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"7fb648b178b35938","remote-peer-id":"2c9a3d2aa189acd3","error":"EOF"}']
    - [1799153143.4943, '{"level":"warn","ts":"2027-01-05T12:45:43.494318Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"7fb648b178b35938","remote-peer-id":"2c9a3d2aa189acd3","error":"EOF"}']
    - [1799153143.5064, '{"level":"warn","ts":"2027-01-05T12:45:43.506352Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2c9a3d2aa189acd3","error":"failed to dial 2c9a3d2aa189acd3 on stream MsgApp v2 (peer 2c9a3d2aa189acd3 failed to find local node 7fb648b178b35938)"}']
    - [1799153143.8309, *id038]
    - [1799153172.8857, *id039]
    - [1799153174.94, '{"level":"warn","ts":"2027-01-05T12:46:14.939991Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2c9a3d2aa189acd3","rtt":"540.446µs","error":"remote error: tls: bad certificate"}']
    - [1799153174.9406, '{"level":"warn","ts":"2027-01-05T12:46:14.940554Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2c9a3d2aa189acd3","rtt":"2.255788ms","error":"remote error: tls: bad certificate"}']
    - [1799153175.4736, '{"level":"warn","ts":"2027-01-05T12:46:15.473559Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-18732.svc.cluster.local:2380/version","remote-member-id":"2c9a3d2aa189acd3","error":"Get \"https://db-2.db-peers.case-18732.svc.cluster.local:2380/version\": remote error: tls: bad certificate"}']
    - [1799153175.4737, '{"level":"warn","ts":"2027-01-05T12:46:15.473686Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"2c9a3d2aa189acd3","error":"Get \"https://db-2.db-peers.case-18732.svc.cluster.local:2380/version\": remote error: tls: bad certificate"}']
    - [1799153177.1007, '{"level":"warn","ts":"2027-01-05T12:46:17.100729Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.17:60332","server-name":"db-1.db-peers.case-18732.svc.cluster.local","error":"remote error: tls: bad certificate"}']
    startup_error: ''
    slow_clients: []
  39872462d918042c: !logs.Log
    recent:
    - [1799153139.9912, '{"level":"warn","ts":"2027-01-05T12:45:39.991167Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153139.9957, '{"level":"warn","ts":"2027-01-05T12:45:39.995673Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153143.4898, '{"level":"warn","ts":"2027-01-05T12:45:43.489789Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"39872462d918042c","remote-peer-id":"2c9a3d2aa189acd3","error":"EOF"}']
    - [1799153143.4929, '{"level":"warn","ts":"2027-01-05T12:45:43.492866Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"39872462d918042c","remote-peer-id":"2c9a3d2aa189acd3","error":"EOF"}']
    - [1799153143.5059, '{"level":"warn","ts":"2027-01-05T12:45:43.505860Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"2c9a3d2aa189acd3","error":"failed to dial 2c9a3d2aa189acd3 on stream MsgApp v2 (peer 2c9a3d2aa189acd3 failed to find local node 39872462d918042c)"}']
    - [1799153145.0065, '{"level":"warn","ts":"2027-01-05T12:45:45.006480Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2c9a3d2aa189acd3","rtt":"0s","error":"dial tcp 10.89.120.14:2380: connect: connection refused"}']
    - [1799153145.0101, *id040]
    - [1799153172.8911, *id041]
    - [1799153175.02, '{"level":"warn","ts":"2027-01-05T12:46:15.019963Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"2c9a3d2aa189acd3","rtt":"0s","error":"remote error: tls: bad certificate"}']
    - [1799153175.0201, '{"level":"warn","ts":"2027-01-05T12:46:15.020108Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"2c9a3d2aa189acd3","rtt":"0s","error":"remote error: tls: bad certificate"}']
    - [1799153177.0886, '{"level":"warn","ts":"2027-01-05T12:46:17.088569Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.17:34504","server-name":"db-0.db-peers.case-18732.svc.cluster.local","error":"remote error: tls: bad certificate"}']
    startup_error: ''
    slow_clients: []
  2c9a3d2aa189acd3: !logs.Log
    recent:
    - [1799153146.1023, '{"level":"warn","ts":"2027-01-05T12:45:46.102277Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153146.1065, '{"level":"warn","ts":"2027-01-05T12:45:46.106543Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153172.9162, *id033]
    - [1799153174.1142, '{"level":"warn","ts":"2027-01-05T12:46:14.114219Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"2c9a3d2aa189acd3","local-member-attributes":"{Name:db-2 ClientURLs:[http://db-2.db-peers.case-18732.svc.cluster.local:2379]}","request-path":"/0/members/2c9a3d2aa189acd3/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}']
    - [1799153176.1251, '{"level":"warn","ts":"2027-01-05T12:46:16.125054Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"7fb648b178b35938","rtt":"0s","error":"client certificate authentication failed"}']
    - [1799153176.1251, '{"level":"warn","ts":"2027-01-05T12:46:16.125093Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"7fb648b178b35938","rtt":"0s","error":"client certificate authentication failed"}']
    - [1799153177.106, '{"level":"warn","ts":"2027-01-05T12:46:17.106039Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.16:49852","server-name":"db-2.db-peers.case-18732.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-18732.svc.cluster.local","db-1.db-peers.case-18732.svc.cluster.local","db-2.db-peers.case-18732.svc.cluster.local","localhost"],"error":"client certificate authentication failed"}']
    startup_error: ''
    slow_clients: []
