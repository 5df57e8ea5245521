about: A rollout has given db-2 tls-min-version TLS1.3, while the others have tls-max-version TLS1.2.
expected:
  first: critical tls-fails confirmed
  members:
  - db-2
  manual: in StatefulSet db (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 edit sts db`), make tls-min-version, tls-max-version and cipher-suites agree with the other members; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 delete pod db-2`, because Kubernetes may not replace pods that are not ready
  others:
  - pod-outdated

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/case-2248
    rows:
    - !cluster.EndpointRow
      endpoint: http://db-0.db-peers.case-2248.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1599029838753676123, member_id: 16154480598261352933, revision: 2, raft_term: 2, version: 3.5.36, db_size: 20480, leader: 16154480598261352933, raft_index: 9, raft_applied_index: 9, db_size_in_use: 16384}, reason: '', rtt: 0.0461, read_at: 18123.0605, answered_at: 18123.0605, mean_rtt: 0.0381, rtt_step: 0.05, answering_since: 18117.7239}
      member: &id002 !cluster.Member {id: 16154480598261352933, name: db-0, peer_urls: ['https://db-0.db-peers.case-2248.svc.cluster.local:2380'], client_urls: ['http://db-0.db-peers.case-2248.svc.cluster.local:2379']}
      node: &id005 !cluster.Node
        name: db-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-0 8Gi
        member_name: db-0
        peer_urls: ['https://db-0.db-peers.case-2248.svc.cluster.local:2380']
        client_urls: ['http://db-0.db-peers.case-2248.svc.cluster.local:2379']
        run: acbbd41b-45a3-41f3-8c1b-21d8a41d3d75/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.17], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-0 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-0 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 describe pod db-0
        kubectl: &id001 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-1.db-peers.case-2248.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1599029838753676123, member_id: 11129939148951888415, revision: 2, raft_term: 2, version: 3.5.36, db_size: 20480, leader: 16154480598261352933, raft_index: 9, raft_applied_index: 9, db_size_in_use: 16384}, reason: '', rtt: 0.0192, read_at: 18123.0204, answered_at: 18123.0204, mean_rtt: 0.0268, rtt_step: 0.05, answering_since: 18117.6992}
      member: &id003 !cluster.Member {id: 11129939148951888415, name: db-1, peer_urls: ['https://db-1.db-peers.case-2248.svc.cluster.local:2380'], client_urls: ['http://db-1.db-peers.case-2248.svc.cluster.local:2379']}
      node: &id006 !cluster.Node
        name: db-1
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-1 8Gi
        member_name: db-1
        peer_urls: ['https://db-1.db-peers.case-2248.svc.cluster.local:2380']
        client_urls: ['http://db-1.db-peers.case-2248.svc.cluster.local:2379']
        run: 95228a68-3049-436b-bf15-8fcf3ae86cf4/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.18], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-1 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-1 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 describe pod db-1
        kubectl: *id001
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-2.db-peers.case-2248.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id029 'db-2.db-peers.case-2248.svc.cluster.local:2379 accepts connections but does not answer', read_at: 18123.0487, has_failed: true}
      member: &id004 !cluster.Member {id: 6984366252620480944, name: db-2, peer_urls: ['https://db-2.db-peers.case-2248.svc.cluster.local:2380'], client_urls: ['http://db-2.db-peers.case-2248.svc.cluster.local:2379']}
      node: &id007 !cluster.Node
        name: db-2
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-db-2 8Gi
        member_name: db-2
        peer_urls: ['https://db-2.db-peers.case-2248.svc.cluster.local:2380']
        client_urls: ['http://db-2.db-peers.case-2248.svc.cluster.local:2379']
        run: 70841e4f-6dfb-45a7-969e-6f5cb48ab301/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.20], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-2 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-2 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 describe pod db-2
        kubectl: *id001
        machine: kubelab
    members: [*id002, *id003, *id004]
    members_known: true
    alarms: []
    nodes:
    - *id005
    - *id006
    - *id007
    taken_at: 18123.1196
    wall_time: 1799153990.7514
    seq: 81
    history: [[18117.6992, 2]]
    provider_note: case-2248/db 2/3 ready, 1 updated
    place: kube:ca791206-63bf-403d-a8fa-9d0a3891ecba
    measures:
      http://db-0.db-peers.case-2248.svc.cluster.local:2379: !measures.Measures
        at: 18122.8488
        member: e0303e83964ec9e5
        started: 1799153949.7
        uptime: 40.2978
        seconds: 5.009
        round_trips: {60ed741a1cab81b0: 0.003, 9a757cafe0fda21f: 0.0125}
        slow_round_trips: {60ed741a1cab81b0: 0, 9a757cafe0fda21f: 0}
        active_peers: !set [9a757cafe0fda21f]
        lost_messages: {60ed741a1cab81b0: 10.3814}
        proposals: 0.0
        calls: 5.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 46157824.0
        own_memory: 37816600.0
        files: 28.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.4829, 0.5194]
        traffic:
        - !traffic.Traffic {seconds: 5.009, methods: &id008 {Status: !traffic.Calls {codes: {OK: 5}, ours: {OK: 5}}}, held: &id009 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 300.0, cpu: 0.31}
        - !traffic.Traffic {seconds: 40.2978, methods: {Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 28}, received: 11.0, sent: 447.0, cpu: 2.07}
      http://db-1.db-peers.case-2248.svc.cluster.local:2379: !measures.Measures
        at: 18122.848
        member: 9a757cafe0fda21f
        started: 1799153950.63
        uptime: 39.3823
        seconds: 5.0241
        round_trips: {60ed741a1cab81b0: 0.0111, e0303e83964ec9e5: 0.0159}
        slow_round_trips: {60ed741a1cab81b0: 0, e0303e83964ec9e5: 0}
        active_peers: !set [e0303e83964ec9e5]
        proposals: 0.0
        calls: 5.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 47673344.0
        own_memory: 39549192.0
        files: 27.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.4674, 0.5061]
        traffic:
        - !traffic.Traffic {seconds: 5.0241, methods: *id008, held: *id009, sent: 300.0, cpu: 0.27}
        - !traffic.Traffic {seconds: 39.3823, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 27}, sent: 836.0, cpu: 1.83}
    facts: !facts.ClusterFacts
      settings: {db-0: !member.MemberSettings {values: {}}, db-1: !member.MemberSettings {values: {}}, db-2: !member.MemberSettings {values: {}}}
      unchecked: &id012
      - !facts.Unchecked {check: certificates, member: db-0, reason: 'peer certificate: https://db-0.db-peers.case-2248.svc.cluster.local:2380 presented no certificate: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-0, reason: &id010 'the TLS files of a pod are not read, because they are stored with its private keys'}
      - !facts.Unchecked {check: certificates, member: db-1, reason: 'peer certificate: https://db-1.db-peers.case-2248.svc.cluster.local:2380 presented no certificate: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-1, reason: *id010}
      - !facts.Unchecked {check: certificates, member: db-2, reason: *id010}
      certificate_count: 1
      valid_since: 1799153983.8833
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, case-2248/db ca791206-63bf-403d-a8fa-9d0a3891ecba]], addresses: [[kube, '127.0.0.1:16443 case-2248/db on machine#01a41dba316e'], [kube, CA 3d90db4b4eb5 case-2248/db]], uid: 'kube:ca791206-63bf-403d-a8fa-9d0a3891ecba'}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    certificates: [!facts.CertificateFact {role: !facts.Role PEER, member: db-2, certificate: !facts.Certificate {subject: CN=peer, issuer: CN=peer-ca, names: [db-0.db-peers.case-2248.svc.cluster.local, db-1.db-peers.case-2248.svc.cluster.local, db-2.db-peers.case-2248.svc.cluster.local, localhost], usages: [serverAuth, clientAuth], not_before: 1799153946.0, not_after: 1833713946.0, is_ca: false, fingerprint: b9d18bc971817db9873351b9821c8c99b2df3d7daf3a22cc9e0cd08f07a5e95d}, file: /tls/tls.crt, url: 'https://db-2.db-peers.case-2248.svc.cluster.local:2380'}]
    settings:
      db-0: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-0, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-0.db-peers.case-2248.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-0.db-peers.case-2248.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id011 'db-0=https://db-0.db-peers.case-2248.svc.cluster.local:2380,db-1=https://db-1.db-peers.case-2248.svc.cluster.local:2380,db-2=https://db-2.db-peers.case-2248.svc.cluster.local:2380', where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.3, where: StatefulSet db}
          peer-crl-file: !setting.Setting {name: peer-crl-file, value: /tls/crl, where: StatefulSet db}
          tls-min-version: !setting.Setting {name: tls-min-version, value: TLS1.3, where: StatefulSet db}
      db-1: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-1, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-1.db-peers.case-2248.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-1.db-peers.case-2248.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id011, where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.3, where: StatefulSet db}
          peer-crl-file: !setting.Setting {name: peer-crl-file, value: /tls/crl, where: StatefulSet db}
          tls-min-version: !setting.Setting {name: tls-min-version, value: TLS1.3, where: StatefulSet db}
      db-2: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-2, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-2.db-peers.case-2248.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-2.db-peers.case-2248.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id011, where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.3, where: StatefulSet db}
          peer-crl-file: !setting.Setting {name: peer-crl-file, value: /tls/crl, where: StatefulSet db}
          tls-min-version: !setting.Setting {name: tls-min-version, value: TLS1.3, where: StatefulSet db}
    unchecked: *id012
    certificate_count: 1
    valid_since: 1799153983.8833
  evidence:
    db-0: !evidence.NodeEvidence
      probes: &id015
        http://db-0.db-peers.case-2248.svc.cluster.local:2379: &id013 !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://db-1.db-peers.case-2248.svc.cluster.local:2379: *id013
        http://db-2.db-peers.case-2248.svc.cluster.local:2379: *id013
        https://db-0.db-peers.case-2248.svc.cluster.local:2380: *id013
        https://db-1.db-peers.case-2248.svc.cluster.local:2380: *id013
        https://db-2.db-peers.case-2248.svc.cluster.local:2380: *id013
      addresses: [10.89.120.17]
      loopbacks: [127.0.0.1, '::1', 'fe80::5c60:e2ff:fe03:3d73']
      sockets: &id025 [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id016 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id017 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: &id018 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75684048896, size: 270553174016, free_inodes: 16226595, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-2.4421, 1.2818]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-0, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-0.db-peers.case-2248.svc.cluster.local:2380', listen-peer-urls: 'https://0.0.0.0:2380', advertise-client-urls: 'http://db-0.db-peers.case-2248.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153952.4107
        had_data: false
        member_id: e0303e83964ec9e5
        cluster_id: 1630e52a9429bb5b
        began_at: 1799153950.6333
        version: 3.5.36
        logged:
          peer-cert-file: /tls/tls.crt
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: /tls/crl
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
          initial-advertise-peer-urls: https://db-0.db-peers.case-2248.svc.cluster.local:2380
          listen-peer-urls: https://0.0.0.0:2380
          advertise-client-urls: http://db-0.db-peers.case-2248.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id011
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
        given:
          advertise-client-urls: http://db-0.db-peers.case-2248.svc.cluster.local:2379
          data-dir: /store/data
          initial-advertise-peer-urls: https://db-0.db-peers.case-2248.svc.cluster.local:2380
          initial-cluster: *id011
          initial-cluster-state: new
          listen-client-urls: http://0.0.0.0:2379
          listen-peer-urls: https://0.0.0.0:2380
          name: db-0
          peer-cert-file: /tls/tls.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: /tls/crl
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          tls-max-version: TLS1.2
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: etcd
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 logs --tail=100 db-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-0
        workload: &id019 !pods.Workload {manifest: !pods.Manifest {namespace: case-2248, name: db, container: etcd, cluster: *id001}, service: db-peers, selector: app=db, is_ordered: false, rolls_out: true, services: [!pods.Service {name: db-peers, is_headless: true, publishes_unready: true, selector: app=db, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1799153948.0
        address: 10.89.120.17
        is_ready: true
        is_outdated: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153950.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: FailedScheduling, message: &id014 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153948.6422}, !pods.PodEvent {reason: Pulled, message: &id020 'Container image "localhost/etcd:v3.5.36" already present on machine', at: 1799153949.0}, !pods.PodEvent {reason: FailedScheduling, message: *id014, at: 1799153949.0578}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-2248/db-0 to kubelab, at: 1799153949.1522}, &id021 !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153950.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153950.0}]
        claims: [data-db-0]
        probes: &id022 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 3, patience: 6}}
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: &id023 {/tls/tls.crt: [[secret/db-peer-tls, tls.crt]], /tls/ca.crt: [[secret/db-peer-tls, ca.crt]], /tls/tls.key: [[secret/db-peer-tls, tls.key]], /tls/crl: [[secret/db-peer-tls, crl]]}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"1599029838753676123","member_id":"16154480598261352933","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'port check: rejected connection on peer endpoint: [#]', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: tls: client offered only unsupported versions: [304] (remote-addr=10.89.120.20:33820)', error: 'tls: client offered only unsupported versions: [304]', example: '{"level":"warn","ts":"2027-01-05T12:59:51.245884Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.20:33820","server-name":"","error":"tls: client offered only unsupported versions: [304]"}', times: 679, first: 1799153959.1694, last: 1799153991.2459}
      - !evidence.LogGroup
        key: 'peers: : protocol version not supported'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: remote error: tls: protocol version not supported (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=60ed741a1cab81b0 rtt=779.569µs)'
        error: 'remote error: tls: protocol version not supported'
        example: &id031 '{"level":"warn","ts":"2027-01-05T12:59:50.848043Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"60ed741a1cab81b0","rtt":"779.569µs","error":"remote error: tls: protocol version not supported"}'
        times: 20
        first: 1799153960.5467
        last: 1799153990.848
      - !evidence.LogGroup
        key: 'peer down: : '
        topic: !evidence.LogTopic PEER_DOWN
        text: 'failed to get version: Get "https://db-2.db-peers.case-2248.svc.cluster.local:2380/version": dial tcp 10.89.120.19:2380: connect: connection refused (remote-member-id=60ed741a1cab81b0)'
        error: 'Get "https://db-2.db-peers.case-2248.svc.cluster.local:2380/version": dial tcp 10.89.120.19:2380: connect: connection refused'
        example: &id030 '{"level":"warn","ts":"2027-01-05T12:59:16.537124Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"60ed741a1cab81b0","error":"Get \"https://db-2.db-peers.case-2248.svc.cluster.local:2380/version\": dial tcp 10.89.120.19:2380: connect: connection refused"}'
        times: 6
        first: 1799153955.9448
        last: 1799153956.5371
      - !evidence.LogGroup
        key: &id024 'port check: rejected connection on peer endpoint: client didn''t provide a certificate'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:56818 server-name=db-0.db-peers.case-2248.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id032 '{"level":"warn","ts":"2027-01-05T12:59:50.956979Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:56818","server-name":"db-0.db-peers.case-2248.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 1
        first: 1799153990.957
        last: 1799153990.957
    db-1: !evidence.NodeEvidence
      probes: *id015
      addresses: [10.89.120.18]
      loopbacks: [127.0.0.1, '::1', 'fe80::8078:54ff:fe33:6b72']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id016
        unlimited: *id017
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id018, free: 75684061184, size: 270553174016, free_inodes: 16226585, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.41, 1.196]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-1, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-1.db-peers.case-2248.svc.cluster.local:2380', listen-peer-urls: 'https://0.0.0.0:2380', advertise-client-urls: 'http://db-1.db-peers.case-2248.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153952.4156
        had_data: false
        member_id: 9a757cafe0fda21f
        cluster_id: 1630e52a9429bb5b
        began_at: 1799153951.764
        version: 3.5.36
        logged:
          peer-cert-file: /tls/tls.crt
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: /tls/crl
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
          initial-advertise-peer-urls: https://db-1.db-peers.case-2248.svc.cluster.local:2380
          listen-peer-urls: https://0.0.0.0:2380
          advertise-client-urls: http://db-1.db-peers.case-2248.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id011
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
        given:
          advertise-client-urls: http://db-1.db-peers.case-2248.svc.cluster.local:2379
          data-dir: /store/data
          initial-advertise-peer-urls: https://db-1.db-peers.case-2248.svc.cluster.local:2380
          initial-cluster: *id011
          initial-cluster-state: new
          listen-client-urls: http://0.0.0.0:2379
          listen-peer-urls: https://0.0.0.0:2380
          name: db-1
          peer-cert-file: /tls/tls.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: /tls/crl
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          tls-max-version: TLS1.2
        logs_flags: true
        revision: 1
        highest_revision: 1
        is_unused: true
        program: etcd
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 logs --tail=100 db-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-1
        workload: *id019
        created_at: 1799153948.0
        address: 10.89.120.18
        is_ready: true
        is_outdated: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153951.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: FailedScheduling, message: *id014, at: 1799153948.9661}, !pods.PodEvent {reason: FailedScheduling, message: *id014, at: 1799153949.0834}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-2248/db-1 to kubelab, at: 1799153949.4116}, !pods.PodEvent {reason: Pulled, message: *id020, at: 1799153950.0}, *id021, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153951.0}]
        claims: [data-db-1]
        probes: *id022
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id023
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"1599029838753676123","member_id":"11129939148951888415","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'port check: rejected connection on peer endpoint: [#]', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: tls: client offered only unsupported versions: [304] (remote-addr=10.89.120.20:59780)', error: 'tls: client offered only unsupported versions: [304]', example: '{"level":"warn","ts":"2027-01-05T12:59:51.185522Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.20:59780","server-name":"","error":"tls: client offered only unsupported versions: [304]"}', times: 678, first: 1799153959.168, last: 1799153991.1855}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream MsgApp v2 remote-peer-id=60ed741a1cab81b0), error: '', example: &id033 '{"level":"warn","ts":"2027-01-05T12:59:21.980968Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"9a757cafe0fda21f","remote-peer-id":"60ed741a1cab81b0"}', times: 6, first: 1799153955.9382, last: 1799153961.981}
      - !evidence.LogGroup {key: 'peers: : protocol version not supported', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: protocol version not supported (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=60ed741a1cab81b0 rtt=0s)', error: 'remote error: tls: protocol version not supported', example: '{"level":"warn","ts":"2027-01-05T12:59:47.002317Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"60ed741a1cab81b0","rtt":"0s","error":"remote error: tls: protocol version not supported"}', times: 6, first: 1799153966.996, last: 1799153987.0023}
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: dial tcp: lookup db-2.db-peers.case-2248.svc.cluster.local on 10.89.120.1:53: no such host (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=60ed741a1cab81b0 rtt=0s)'
        error: 'dial tcp: lookup db-2.db-peers.case-2248.svc.cluster.local on 10.89.120.1:53: no such host'
        example: &id034 '{"level":"warn","ts":"2027-01-05T12:59:21.995289Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"60ed741a1cab81b0","rtt":"0s","error":"dial tcp: lookup db-2.db-peers.case-2248.svc.cluster.local on 10.89.120.1:53: no such host"}'
        times: 1
        first: 1799153961.9953
        last: 1799153961.9953
      - !evidence.LogGroup
        key: *id024
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:56840 server-name=db-1.db-peers.case-2248.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id035 '{"level":"warn","ts":"2027-01-05T12:59:50.985188Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:56840","server-name":"db-1.db-peers.case-2248.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 1
        first: 1799153990.9852
        last: 1799153990.9852
    db-2: !evidence.NodeEvidence
      probes: *id015
      addresses: [10.89.120.20]
      loopbacks: [127.0.0.1, '::1', 'fe80::7815:ebff:feeb:a113']
      sockets: *id025
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id016
        unlimited: *id017
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id018, free: 75684048896, size: 270553174016, free_inodes: 16226590, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.2009, 1.948]
      log:
      - &id027 '{"level":"warn","ts":"2027-01-05T12:59:47.143158Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"60ed741a1cab81b0","local-member-attributes":"{Name:db-2 ClientURLs:[http://db-2.db-peers.case-2248.svc.cluster.local:2379]}","request-path":"/0/members/60ed741a1cab81b0/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - '{"level":"warn","ts":"2027-01-05T12:59:49.174784Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"remote error: tls: protocol version not supported"}'
      - &id026 '{"level":"warn","ts":"2027-01-05T12:59:49.174794Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"9a757cafe0fda21f","rtt":"0s","error":"remote error: tls: protocol version not supported"}'
      - &id028 '{"level":"warn","ts":"2027-01-05T12:59:50.981233Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:56824","server-name":"db-2.db-peers.case-2248.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
      - '{"level":"warn","ts":"2027-01-05T12:59:51.290459Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.18:41870","server-name":"","error":"tls: client offered only unsupported versions: [303]"}'
      last_logged: 1799153991.2905
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 logs --tail=100 db-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-2
        workload: *id019
        created_at: 1799153957.0
        address: 10.89.120.20
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1799153959.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Scheduled, message: Successfully assigned case-2248/db-2 to kubelab, at: 1799153957.9846}, !pods.PodEvent {reason: Pulled, message: *id020, at: 1799153958.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153958.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153959.0}, !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.20:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1799153990.0}]
        claims: [data-db-2]
        probes: *id022
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id023
        keeps_data: true
      warnings:
      - !evidence.LogGroup {key: 'port check: rejected connection on peer endpoint: [#]', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: tls: client offered only unsupported versions: [303] (remote-addr=10.89.120.18:41944)', error: 'tls: client offered only unsupported versions: [303]', example: '{"level":"warn","ts":"2027-01-05T12:59:51.674951Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.18:41944","server-name":"","error":"tls: client offered only unsupported versions: [303]"}', times: 926, first: 1799153974.0231, last: 1799153991.675}
      - !evidence.LogGroup {key: 'peers: : protocol version not supported', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: protocol version not supported (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=9a757cafe0fda21f rtt=0s)', error: 'remote error: tls: protocol version not supported', example: *id026, times: 16, first: 1799153974.1499, last: 1799153989.1748}
      - !evidence.LogGroup
        key: 'waiting: failed to publish local member to cluster through raft: request timed out'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:db-2 ClientURLs:[http://db-2.db-peers.case-2248.svc.cluster.local:2379]} request-path=/0/members/60ed741a1cab81b0/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id027
        times: 2
        first: 1799153980.1419
        last: 1799153987.1432
      - !evidence.LogGroup
        key: *id024
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:56824 server-name=db-2.db-peers.case-2248.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: *id028
        times: 1
        first: 1799153990.9812
        last: 1799153990.9812
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://db-0.db-peers.case-2248.svc.cluster.local:2379', name: db-0, health: true, took: 0.2365}, !health.EndpointHealth {endpoint: 'http://db-1.db-peers.case-2248.svc.cluster.local:2379', name: db-1, health: true, took: 0.1933}, !health.EndpointHealth {endpoint: 'http://db-2.db-peers.case-2248.svc.cluster.local:2379', name: db-2, health: false, took: 3.9449, error: *id029}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'db-0, db-1 run an older template of StatefulSet db, and the new one has not made db-2 ready', manual: ['keep db-0, db-1 running until a pod is ready with the current template'], code: !codes.Code POD_OUTDATED, members: [db-0, db-1], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  e0303e83964ec9e5: !logs.Log
    recent:
    - [1799153950.6359, '{"level":"warn","ts":"2027-01-05T12:59:10.635939Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153950.7486, '{"level":"warn","ts":"2027-01-05T12:59:10.748590Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153955.9448, '{"level":"warn","ts":"2027-01-05T12:59:15.944778Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"e0303e83964ec9e5","remote-peer-id":"60ed741a1cab81b0","error":"EOF"}']
    - [1799153955.945, '{"level":"warn","ts":"2027-01-05T12:59:15.944982Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"e0303e83964ec9e5","remote-peer-id":"60ed741a1cab81b0","error":"EOF"}']
    - [1799153956.114, '{"level":"warn","ts":"2027-01-05T12:59:16.114033Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"60ed741a1cab81b0","error":"failed to dial 60ed741a1cab81b0 on stream Message (peer 60ed741a1cab81b0 failed to find local node e0303e83964ec9e5)"}']
    - [1799153956.3238, '{"level":"warn","ts":"2027-01-05T12:59:16.323797Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"e0303e83964ec9e5","remote-peer-id":"60ed741a1cab81b0"}']
    - [1799153956.537, '{"level":"warn","ts":"2027-01-05T12:59:16.537042Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-2248.svc.cluster.local:2380/version","remote-member-id":"60ed741a1cab81b0","error":"Get \"https://db-2.db-peers.case-2248.svc.cluster.local:2380/version\": dial tcp 10.89.120.19:2380: connect: connection refused"}']
    - [1799153956.5371, *id030]
    - [1799153990.8479, '{"level":"warn","ts":"2027-01-05T12:59:50.847930Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"60ed741a1cab81b0","rtt":"5.240008ms","error":"remote error: tls: protocol version not supported"}']
    - [1799153990.848, *id031]
    - [1799153990.957, *id032]
    - [1799153992.5275, '{"level":"warn","ts":"2027-01-05T12:59:52.527493Z","caller":"etcdserver/raft.go:428","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"60ed741a1cab81b0","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"170.321616ms"}']
    - [1799153993.167, '{"level":"warn","ts":"2027-01-05T12:59:53.167042Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-2248.svc.cluster.local:2380/version","remote-member-id":"60ed741a1cab81b0","error":"Get \"https://db-2.db-peers.case-2248.svc.cluster.local:2380/version\": remote error: tls: protocol version not supported"}']
    - [1799153993.1671, '{"level":"warn","ts":"2027-01-05T12:59:53.167123Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"60ed741a1cab81b0","error":"Get \"https://db-2.db-peers.case-2248.svc.cluster.local:2380/version\": remote error: tls: protocol version not supported"}']
    - [1799153995.4203, '{"level":"warn","ts":"2027-01-05T12:59:55.420285Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.20:34350","server-name":"","error":"tls: client offered only unsupported versions: [304]"}']
    startup_error: ''
    slow_clients: []
  9a757cafe0fda21f: !logs.Log
    recent:
    - [1799153951.7641, '{"level":"warn","ts":"2027-01-05T12:59:11.764060Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153951.9188, '{"level":"warn","ts":"2027-01-05T12:59:11.918831Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153955.9382, '{"level":"warn","ts":"2027-01-05T12:59:15.938199Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9a757cafe0fda21f","remote-peer-id":"60ed741a1cab81b0","error":"EOF"}']
    - [1799153955.9411, '{"level":"warn","ts":"2027-01-05T12:59:15.941135Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9a757cafe0fda21f","remote-peer-id":"60ed741a1cab81b0","error":"EOF"}']
    - [1799153956.0827, '{"level":"warn","ts":"2027-01-05T12:59:16.082678Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"60ed741a1cab81b0","error":"failed to dial 60ed741a1cab81b0 on stream MsgApp v2 (peer 60ed741a1cab81b0 failed to find local node 9a757cafe0fda21f)"}']
    - [1799153956.9948, '{"level":"warn","ts":"2027-01-05T12:59:16.994839Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"60ed741a1cab81b0","rtt":"0s","error":"EOF"}']
    - [1799153961.9809, '{"level":"warn","ts":"2027-01-05T12:59:21.980859Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"9a757cafe0fda21f","remote-peer-id":"60ed741a1cab81b0"}']
    - [1799153961.981, *id033]
    - [1799153961.9953, *id034]
    - [1799153990.9852, *id035]
    - [1799153992.0404, '{"level":"warn","ts":"2027-01-05T12:59:52.040367Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"60ed741a1cab81b0","rtt":"22.145869ms","error":"remote error: tls: protocol version not supported"}']
    - [1799153992.0405, '{"level":"warn","ts":"2027-01-05T12:59:52.040528Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"60ed741a1cab81b0","rtt":"0s","error":"remote error: tls: protocol version not supported"}']
    - [1799153992.5477, '{"level":"warn","ts":"2027-01-05T12:59:52.547716Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":11682235066857335066,"retry-timeout":"500ms"}']
    - [1799153993.8213, '{"level":"warn","ts":"2027-01-05T12:59:53.821258Z","caller":"etcdserver/v3_server.go:1001","msg":"ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader","received-request-id":11682235066857335067}']
    - [1799153994.0285, '{"level":"warn","ts":"2027-01-05T12:59:54.028462Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"207.175661ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    - [1799153995.5544, '{"level":"warn","ts":"2027-01-05T12:59:55.554426Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.20:60428","server-name":"","error":"tls: client offered only unsupported versions: [304]"}']
    startup_error: ''
    slow_clients: ['address not logged: no key: 2 requests, 8 B returned']
  60ed741a1cab81b0: !logs.Log
    recent:
    - [1799153959.071, '{"level":"warn","ts":"2027-01-05T12:59:19.070958Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153959.106, '{"level":"warn","ts":"2027-01-05T12:59:19.106048Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153990.9812, *id028]
    - [1799153994.1461, '{"level":"warn","ts":"2027-01-05T12:59:54.146073Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"60ed741a1cab81b0","local-member-attributes":"{Name:db-2 ClientURLs:[http://db-2.db-peers.case-2248.svc.cluster.local:2379]}","request-path":"/0/members/60ed741a1cab81b0/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}']
    - [1799153994.1969, '{"level":"warn","ts":"2027-01-05T12:59:54.196869Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"remote error: tls: protocol version not supported"}']
    - [1799153994.2008, '{"level":"warn","ts":"2027-01-05T12:59:54.200830Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"9a757cafe0fda21f","rtt":"0s","error":"remote error: tls: protocol version not supported"}']
    - [1799153995.5372, '{"level":"warn","ts":"2027-01-05T12:59:55.537182Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.18:42484","server-name":"","error":"tls: client offered only unsupported versions: [303]"}']
    startup_error: ''
    slow_clients: []
