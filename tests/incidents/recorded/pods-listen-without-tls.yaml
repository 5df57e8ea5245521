about: A rollout has changed listen-peer-urls to http, while the member list has https.
expected:
  first: critical tls-fails confirmed
  members:
  - db-0
  - db-1
  - db-2
  manual: in StatefulSet db (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 edit sts db`), give listen-peer-urls the scheme of the peer URL in the member list; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 delete pod db-0 db-1 db-2`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/case-2248
    rows:
    - !cluster.EndpointRow
      endpoint: http://db-0.db-peers.case-2248.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id057 'db-0.db-peers.case-2248.svc.cluster.local:2379 accepts connections but does not answer', read_at: 18173.5541, has_failed: true}
      member: &id002 !cluster.Member {id: 16154480598261352933, name: db-0, peer_urls: ['https://db-0.db-peers.case-2248.svc.cluster.local:2380'], client_urls: ['http://db-0.db-peers.case-2248.svc.cluster.local:2379']}
      node: &id005 !cluster.Node
        name: db-0
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-db-0 8Gi
        member_name: db-0
        peer_urls: ['https://db-0.db-peers.case-2248.svc.cluster.local:2380']
        client_urls: ['http://db-0.db-peers.case-2248.svc.cluster.local:2379']
        run: 09ee3cde-a307-438b-a5ad-e81985347d0b/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.24], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-0 8Gi], [StatefulSet, 'db: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-0 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 describe pod db-0
        kubectl: &id001 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-1.db-peers.case-2248.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1599029838753676123, member_id: 11129939148951888415, revision: 8, raft_term: 3, version: 3.5.36, db_size: 24576, leader: 0, raft_index: 24, raft_applied_index: 24, errors: ['etcdserver: no leader'], db_size_in_use: 24576}, reason: '', rtt: 0.0172, read_at: 18173.5584, answered_at: 18173.5584, mean_rtt: 0.0185, rtt_step: 0.05, answering_since: 18166.285}
      member: &id003 !cluster.Member {id: 11129939148951888415, name: db-1, peer_urls: ['https://db-1.db-peers.case-2248.svc.cluster.local:2380'], client_urls: ['http://db-1.db-peers.case-2248.svc.cluster.local:2379']}
      node: &id006 !cluster.Node
        name: db-1
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-db-1 8Gi
        member_name: db-1
        peer_urls: ['https://db-1.db-peers.case-2248.svc.cluster.local:2380']
        client_urls: ['http://db-1.db-peers.case-2248.svc.cluster.local:2379']
        run: 60e60e8c-0c01-452b-bf2b-ef9cbd4e0141/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.23], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-1 8Gi], [StatefulSet, 'db: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-1 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 describe pod db-1
        kubectl: *id001
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-2.db-peers.case-2248.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1599029838753676123, member_id: 6984366252620480944, revision: 8, raft_term: 2, version: 3.5.36, db_size: 24576, leader: 0, raft_index: 23, raft_applied_index: 23, errors: ['etcdserver: no leader'], db_size_in_use: 16384}, reason: '', rtt: 0.0157, read_at: 18173.5596, answered_at: 18173.5596, mean_rtt: 0.0191, rtt_step: 0.05, answering_since: 18166.2718}
      member: &id004 !cluster.Member {id: 6984366252620480944, name: db-2, peer_urls: ['https://db-2.db-peers.case-2248.svc.cluster.local:2380'], client_urls: ['http://db-2.db-peers.case-2248.svc.cluster.local:2379']}
      node: &id007 !cluster.Node
        name: db-2
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-db-2 8Gi
        member_name: db-2
        peer_urls: ['https://db-2.db-peers.case-2248.svc.cluster.local:2380']
        client_urls: ['http://db-2.db-peers.case-2248.svc.cluster.local:2379']
        run: 05f64674-bfd6-4a77-bd34-443c42e239bd/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.22], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-2 8Gi], [StatefulSet, 'db: 3 wanted, 0 ready, 3 updated']]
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
    taken_at: 18173.5623
    wall_time: 1799154041.1941
    seq: 318
    history: [[18166.2718, 8]]
    provider_note: case-2248/db 0/3 ready
    place: kube:ca791206-63bf-403d-a8fa-9d0a3891ecba
    measures:
      http://db-2.db-peers.case-2248.svc.cluster.local:2379: !measures.Measures
        at: 18173.3504
        member: 60ed741a1cab81b0
        started: 1799154010.09
        uptime: 30.8295
        seconds: 7.0386
        round_trips: {9a757cafe0fda21f: 0.0, e0303e83964ec9e5: 0.0}
        slow_round_trips: {e0303e83964ec9e5: 0, 9a757cafe0fda21f: 0}
        active_peers: !set []
        lost_messages: {e0303e83964ec9e5: 0.9945, 9a757cafe0fda21f: 0.9945}
        proposals: 0.0
        calls: 128.0
        size: 24576.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 62615552.0
        own_memory: 32274696.0
        files: 20.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.0627, 0.0178]
        traffic:
        - !traffic.Traffic {seconds: 7.0386, methods: {Status: !traffic.Calls {codes: {OK: 128}, ours: {OK: 128}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 9088.0, cpu: 0.5}
        - !traffic.Traffic {seconds: 30.8295, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 129}, ours: {OK: 129}}}, held: &id008 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 20}, sent: 9574.0, cpu: 1.95}
      http://db-1.db-peers.case-2248.svc.cluster.local:2379: !measures.Measures
        at: 18173.4628
        member: 9a757cafe0fda21f
        started: 1799154013.12
        uptime: 27.8992
        seconds: 7.1362
        round_trips: {60ed741a1cab81b0: 0.0, e0303e83964ec9e5: 0.0}
        slow_round_trips: {e0303e83964ec9e5: 0, 60ed741a1cab81b0: 0}
        active_peers: !set []
        lost_messages: {e0303e83964ec9e5: 0.7007, 60ed741a1cab81b0: 0.7007}
        proposals: 0.0
        calls: 129.0
        size: 24576.0
        in_use: 24576.0
        quota: 2147483648.0
        memory: 60116992.0
        own_memory: 31938824.0
        files: 20.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.0754, 0.15]
        traffic:
        - !traffic.Traffic {seconds: 7.1362, methods: {Status: !traffic.Calls {codes: {OK: 129}, ours: {OK: 129}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, sent: 9288.0, cpu: 0.57}
        - !traffic.Traffic {seconds: 27.8992, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 130}, ours: {OK: 130}}}, held: *id008, sent: 9776.0, cpu: 2.18}
    facts: !facts.ClusterFacts
      settings: {db-0: !member.MemberSettings {values: {}}, db-1: !member.MemberSettings {values: {}}, db-2: !member.MemberSettings {values: {}}}
      unchecked: &id011
      - !facts.Unchecked {check: certificates, member: db-0, reason: &id009 'the TLS files of a pod are not read, because they are stored with its private keys'}
      - !facts.Unchecked {check: certificates, member: db-1, reason: 'peer certificate: https://db-1.db-peers.case-2248.svc.cluster.local:2380 presented no certificate: [SSL: WRONG_VERSION_NUMBER] wrong version number (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-1, reason: *id009}
      - !facts.Unchecked {check: certificates, member: db-2, reason: 'peer certificate: https://db-2.db-peers.case-2248.svc.cluster.local:2380 presented no certificate: [SSL: WRONG_VERSION_NUMBER] wrong version number (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-2, reason: *id009}
      valid_since: 1799154033.4952
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, case-2248/db ca791206-63bf-403d-a8fa-9d0a3891ecba]], addresses: [[kube, '127.0.0.1:16443 case-2248/db on machine#01a41dba316e'], [kube, CA 3d90db4b4eb5 case-2248/db]], uid: 'kube:ca791206-63bf-403d-a8fa-9d0a3891ecba'}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      db-0: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-0, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-0.db-peers.case-2248.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-0.db-peers.case-2248.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id010 'db-0=https://db-0.db-peers.case-2248.svc.cluster.local:2380,db-1=https://db-1.db-peers.case-2248.svc.cluster.local:2380,db-2=https://db-2.db-peers.case-2248.svc.cluster.local:2380', where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.2, where: StatefulSet db}
          peer-crl-file: !setting.Setting {name: peer-crl-file, value: /tls/crl, where: StatefulSet db}
      db-1: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-1, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-1.db-peers.case-2248.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-1.db-peers.case-2248.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.2, where: StatefulSet db}
          peer-crl-file: !setting.Setting {name: peer-crl-file, value: /tls/crl, where: StatefulSet db}
      db-2: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-2, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-2.db-peers.case-2248.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-2.db-peers.case-2248.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id010, where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.2, where: StatefulSet db}
          peer-crl-file: !setting.Setting {name: peer-crl-file, value: /tls/crl, where: StatefulSet db}
    unchecked: *id011
    valid_since: 1799154033.4952
  evidence:
    db-0: !evidence.NodeEvidence
      probes: &id017
        http://db-0.db-peers.case-2248.svc.cluster.local:2379: &id012 !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://db-1.db-peers.case-2248.svc.cluster.local:2379: *id012
        http://db-2.db-peers.case-2248.svc.cluster.local:2379: *id012
        https://db-0.db-peers.case-2248.svc.cluster.local:2380: *id012
        https://db-1.db-peers.case-2248.svc.cluster.local:2380: *id012
        https://db-2.db-peers.case-2248.svc.cluster.local:2380: *id012
      addresses: [10.89.120.24]
      loopbacks: [127.0.0.1, '::1', 'fe80::e479:74ff:fe97:24f8']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id018 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id019 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: &id020 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75682664448, size: 270553174016, free_inodes: 16226520, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.1553, 0.6316]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-0, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-0.db-peers.case-2248.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://db-0.db-peers.case-2248.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        member_id: e0303e83964ec9e5
        cluster_id: 1630e52a9429bb5b
        began_at: 1799154017.6892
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
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://db-0.db-peers.case-2248.svc.cluster.local:2379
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
        given:
          advertise-client-urls: http://db-0.db-peers.case-2248.svc.cluster.local:2379
          data-dir: /store/data
          initial-advertise-peer-urls: https://db-0.db-peers.case-2248.svc.cluster.local:2380
          initial-cluster: *id010
          initial-cluster-state: new
          listen-client-urls: http://0.0.0.0:2379
          listen-peer-urls: http://0.0.0.0:2380
          name: db-0
          peer-cert-file: /tls/tls.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: /tls/crl
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          tls-max-version: TLS1.2
        logs_flags: true
        revision: 8
        highest_revision: 8
        program: etcd
      log:
      - &id058 '{"level":"warn","ts":"2027-01-05T13:00:17.689383Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id015 '{"level":"warn","ts":"2027-01-05T13:00:17.689442Z","caller":"embed/etcd.go:557","msg":"scheme is HTTP while key and cert files are present; ignoring key and cert files","peer-url":"http://0.0.0.0:2380"}'
      - &id016 '{"level":"warn","ts":"2027-01-05T13:00:17.689447Z","caller":"embed/etcd.go:560","msg":"scheme is HTTP while --peer-client-cert-auth is enabled; ignoring client cert auth for this URL","peer-url":"http://0.0.0.0:2380"}'
      - &id059 '{"level":"warn","ts":"2027-01-05T13:00:17.724103Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - '{"level":"warn","ts":"2027-01-05T13:00:37.865040Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"9a757cafe0fda21f","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}'
      - &id013 '{"level":"warn","ts":"2027-01-05T13:00:37.865174Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"9a757cafe0fda21f","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}'
      - &id014 '{"level":"warn","ts":"2027-01-05T13:00:38.769036Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"e0303e83964ec9e5","local-member-attributes":"{Name:db-0 ClientURLs:[http://db-0.db-peers.case-2248.svc.cluster.local:2379]}","request-path":"/0/members/e0303e83964ec9e5/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      last_logged: 1799154041.5217
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 logs --tail=100 db-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-0
        workload: &id021 !pods.Workload {manifest: !pods.Manifest {namespace: case-2248, name: db, container: etcd, is_down: true, cluster: *id001}, service: db-peers, selector: app=db, is_ordered: false, rolls_out: true, services: [!pods.Service {name: db-peers, is_headless: true, publishes_unready: true, selector: app=db, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1799154016.0
        address: 10.89.120.24
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1799154017.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Scheduled, message: Successfully assigned case-2248/db-0 to kubelab, at: 1799154016.3509}, !pods.PodEvent {reason: Pulled, message: &id022 'Container image "localhost/etcd:v3.5.36" already present on machine', at: 1799154017.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799154017.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799154017.0}, !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.24:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1799154039.0}]
        claims: [data-db-0]
        probes: &id023 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 3, patience: 6}}
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: &id024 {/tls/tls.crt: [[secret/db-peer-tls, tls.crt]], /tls/ca.crt: [[secret/db-peer-tls, ca.crt]], /tls/tls.key: [[secret/db-peer-tls, tls.key]], /tls/crl: [[secret/db-peer-tls, crl]]}
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: 'peers: : first record does not look like a TLS handshake'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: tls: first record does not look like a TLS handshake (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=9a757cafe0fda21f rtt=0s)'
        error: 'tls: first record does not look like a TLS handshake'
        example: *id013
        times: 16
        first: 1799154022.8347
        last: 1799154037.8652
      - !evidence.LogGroup
        key: 'waiting: failed to publish local member to cluster through raft: request timed out'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:db-0 ClientURLs:[http://db-0.db-peers.case-2248.svc.cluster.local:2379]} request-path=/0/members/e0303e83964ec9e5/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id014
        times: 3
        first: 1799154024.7666
        last: 1799154038.769
      - !evidence.LogGroup {key: &id029 'other: scheme is HTTP while key and cert files are present; ignoring key and cert files: ', topic: !evidence.LogTopic OTHER, text: &id030 'scheme is HTTP while key and cert files are present; ignoring key and cert files (peer-url=http://0.0.0.0:2380)', error: '', example: *id015, times: 1, first: 1799154017.6894, last: 1799154017.6894}
      - !evidence.LogGroup {key: &id032 'other: scheme is HTTP while --peer-client-cert-auth is enabled; ignoring client cert auth for this URL: ', topic: !evidence.LogTopic OTHER, text: &id033 'scheme is HTTP while --peer-client-cert-auth is enabled; ignoring client cert auth for this URL (peer-url=http://0.0.0.0:2380)', error: '', example: *id016, times: 1, first: 1799154017.6894, last: 1799154017.6894}
    db-1: !evidence.NodeEvidence
      probes: *id017
      addresses: [10.89.120.23]
      loopbacks: [127.0.0.1, '::1', 'fe80::64f7:5bff:fe1d:6213']
      sockets: &id039 [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id018
        unlimited: *id019
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id020, free: 75682672640, size: 270553174016, free_inodes: 16226525, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.2041, 0.7644]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-1, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-1.db-peers.case-2248.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://db-1.db-peers.case-2248.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799154014.3285
        member_id: 9a757cafe0fda21f
        cluster_id: 1630e52a9429bb5b
        began_at: 1799154013.8172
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
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://db-1.db-peers.case-2248.svc.cluster.local:2379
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
        given:
          advertise-client-urls: http://db-1.db-peers.case-2248.svc.cluster.local:2379
          data-dir: /store/data
          initial-advertise-peer-urls: https://db-1.db-peers.case-2248.svc.cluster.local:2380
          initial-cluster: *id010
          initial-cluster-state: new
          listen-client-urls: http://0.0.0.0:2379
          listen-peer-urls: http://0.0.0.0:2380
          name: db-1
          peer-cert-file: /tls/tls.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: /tls/crl
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          tls-max-version: TLS1.2
        logs_flags: true
        revision: 8
        highest_revision: 8
        program: etcd
      log:
      - &id060 '{"level":"warn","ts":"2027-01-05T13:00:13.817578Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id031 '{"level":"warn","ts":"2027-01-05T13:00:13.817767Z","caller":"embed/etcd.go:557","msg":"scheme is HTTP while key and cert files are present; ignoring key and cert files","peer-url":"http://0.0.0.0:2380"}'
      - &id034 '{"level":"warn","ts":"2027-01-05T13:00:13.817854Z","caller":"embed/etcd.go:560","msg":"scheme is HTTP while --peer-client-cert-auth is enabled; ignoring client cert auth for this URL","peer-url":"http://0.0.0.0:2380"}'
      - &id061 '{"level":"warn","ts":"2027-01-05T13:00:13.826406Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - &id062 '{"level":"warn","ts":"2027-01-05T13:00:14.413335Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-2248.svc.cluster.local:2380/version","remote-member-id":"60ed741a1cab81b0","error":"Get \"https://db-2.db-peers.case-2248.svc.cluster.local:2380/version\": http: server gave HTTP response to HTTPS client"}'
      - &id027 '{"level":"warn","ts":"2027-01-05T13:00:14.413682Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"60ed741a1cab81b0","error":"Get \"https://db-2.db-peers.case-2248.svc.cluster.local:2380/version\": http: server gave HTTP response to HTTPS client"}'
      - &id063 '{"level":"warn","ts":"2027-01-05T13:00:14.500918Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9a757cafe0fda21f","remote-peer-id":"e0303e83964ec9e5","error":"EOF"}'
      - &id064 '{"level":"warn","ts":"2027-01-05T13:00:14.502315Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9a757cafe0fda21f","remote-peer-id":"e0303e83964ec9e5","error":"EOF"}'
      - &id026 '{"level":"warn","ts":"2027-01-05T13:00:14.510296Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"e0303e83964ec9e5","error":"failed to dial e0303e83964ec9e5 on stream Message (EOF)"}'
      - &id035 '{"level":"warn","ts":"2027-01-05T13:00:16.325840Z","logger":"raft","caller":"etcdserver/zap_raft.go:85","msg":"9a757cafe0fda21f stepped down to follower since quorum is not active"}'
      - &id065 '{"level":"warn","ts":"2027-01-05T13:00:18.843482Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"dial tcp: lookup db-0.db-peers.case-2248.svc.cluster.local on 10.89.120.1:53: no such host"}'
      - &id028 '{"level":"warn","ts":"2027-01-05T13:00:18.844038Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"dial tcp: lookup db-0.db-peers.case-2248.svc.cluster.local on 10.89.120.1:53: no such host"}'
      - &id036 '{"level":"warn","ts":"2027-01-05T13:00:19.216413Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"2.99826364s","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"","error":"context canceled"}'
      - &id037 '{"level":"warn","ts":"2027-01-05T13:00:19.217215Z","caller":"etcdhttp/health.go:263","msg":"serving /health false; Range fails","error":"context canceled"}'
      - &id066 '{"level":"warn","ts":"2027-01-05T13:00:19.217461Z","caller":"etcdhttp/health.go:120","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RANGE ERROR:context canceled\"}","status-code":503}'
      - &id038 '{"level":"warn","ts":"2027-01-05T13:00:23.213970Z","caller":"etcdserver/v3_server.go:1039","msg":"timed out waiting for read index response (local node might have slow network)","timeout":"7s"}'
      - '{"level":"warn","ts":"2027-01-05T13:00:38.845842Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}'
      - &id025 '{"level":"warn","ts":"2027-01-05T13:00:38.846512Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}'
      - '{"level":"warn","ts":"2027-01-05T13:00:42.162608Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":11682235066873184530,"retry-timeout":"500ms"}'
      - '{"level":"warn","ts":"2027-01-05T13:00:42.248689Z","caller":"etcdhttp/health.go:233","msg":"serving /health false; no leader"}'
      - '{"level":"warn","ts":"2027-01-05T13:00:42.248783Z","caller":"etcdhttp/health.go:120","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}","status-code":503}'
      last_logged: 1799154042.2488
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 logs --tail=100 db-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-1
        workload: *id021
        created_at: 1799154013.0
        address: 10.89.120.23
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1799154013.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: Pulled, message: *id022, at: 1799154013.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799154013.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799154013.0}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-2248/db-1 to kubelab, at: 1799154013.2518}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.23:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1799154019.0}
        - !pods.PodEvent {reason: Unhealthy, message: &id040 'Readiness probe failed: HTTP probe failed with statuscode: 503', at: 1799154042.0}
        claims: [data-db-1]
        probes: *id023
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id024
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"1599029838753676123","member_id":"11129939148951888415","revision":"8","raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: 'peers: : first record does not look like a TLS handshake'
        topic: !evidence.LogTopic PEERS
        text: &id041 'prober detected unhealthy status: tls: first record does not look like a TLS handshake (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=e0303e83964ec9e5 rtt=0s)'
        error: 'tls: first record does not look like a TLS handshake'
        example: *id025
        times: 18
        first: 1799154018.8366
        last: 1799154038.8465
      - !evidence.LogGroup {key: 'other: /health error: ', topic: !evidence.LogTopic OTHER, text: &id043 '/health error (output={"health":"false","reason":"RAFT NO LEADER"} status-code=503)', error: '', example: '{"level":"warn","ts":"2027-01-05T13:00:40.245978Z","caller":"etcdhttp/health.go:120","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}","status-code":503}', times: 15, first: 1799154019.2175, last: 1799154040.246}
      - !evidence.LogGroup {key: &id045 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=11682235066873184529 retry-timeout=500ms)', error: '', example: '{"level":"warn","ts":"2027-01-05T13:00:41.661744Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":11682235066873184529,"retry-timeout":"500ms"}', times: 14, first: 1799154016.7134, last: 1799154041.6617}
      - !evidence.LogGroup {key: 'waiting: serving /health false; no leader: ', topic: !evidence.LogTopic WAITING, text: serving /health false; no leader, error: '', example: '{"level":"warn","ts":"2027-01-05T13:00:40.245897Z","caller":"etcdhttp/health.go:233","msg":"serving /health false; no leader"}', times: 14, first: 1799154019.2294, last: 1799154040.2459}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'peer became inactive (message send to peer failed): failed to dial e0303e83964ec9e5 on stream Message (EOF) (peer-id=e0303e83964ec9e5)', error: failed to dial e0303e83964ec9e5 on stream Message (EOF), example: *id026, times: 3, first: 1799154014.5009, last: 1799154014.5103}
      - !evidence.LogGroup
        key: 'peers: : server gave HTTP response to HTTPS client'
        topic: !evidence.LogTopic PEERS
        text: 'failed to get version: Get "https://db-2.db-peers.case-2248.svc.cluster.local:2380/version": http: server gave HTTP response to HTTPS client (remote-member-id=60ed741a1cab81b0)'
        error: 'Get "https://db-2.db-peers.case-2248.svc.cluster.local:2380/version": http: server gave HTTP response to HTTPS client'
        example: *id027
        times: 2
        first: 1799154014.4133
        last: 1799154014.4137
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: dial tcp: lookup db-0.db-peers.case-2248.svc.cluster.local on 10.89.120.1:53: no such host (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=e0303e83964ec9e5 rtt=0s)'
        error: 'dial tcp: lookup db-0.db-peers.case-2248.svc.cluster.local on 10.89.120.1:53: no such host'
        example: *id028
        times: 2
        first: 1799154018.8435
        last: 1799154018.844
      - !evidence.LogGroup {key: *id029, topic: !evidence.LogTopic OTHER, text: *id030, error: '', example: *id031, times: 1, first: 1799154013.8178, last: 1799154013.8178}
      - !evidence.LogGroup {key: *id032, topic: !evidence.LogTopic OTHER, text: *id033, error: '', example: *id034, times: 1, first: 1799154013.8179, last: 1799154013.8179}
      - !evidence.LogGroup {key: 'waiting: # stepped down to follower since quorum is not active: ', topic: !evidence.LogTopic WAITING, text: 9a757cafe0fda21f stepped down to follower since quorum is not active, error: '', example: *id035, times: 1, first: 1799154016.3258, last: 1799154016.3258}
      - !evidence.LogGroup {key: 'slow: apply request took too long: context canceled', topic: !evidence.LogTopic SLOW, text: 'apply request took too long: context canceled (took=2.99826364s expected-duration=100ms prefix=read-only range  request=limit:1 keys_only:true )', error: context canceled, example: *id036, times: 1, first: 1799154019.2164, last: 1799154019.2164}
      - !evidence.LogGroup {key: &id052 'other: serving /health false; Range fails: context canceled', topic: !evidence.LogTopic OTHER, text: 'serving /health false; Range fails: context canceled', error: context canceled, example: *id037, times: 1, first: 1799154019.2172, last: 1799154019.2172}
      - !evidence.LogGroup {key: &id054 'waiting: timed out waiting for read index response (local node might have slow network): ', topic: !evidence.LogTopic WAITING, text: &id055 timed out waiting for read index response (local node might have slow network) (timeout=7s), error: '', example: *id038, times: 1, first: 1799154023.214, last: 1799154023.214}
    db-2: !evidence.NodeEvidence
      probes: *id017
      addresses: [10.89.120.22]
      loopbacks: [127.0.0.1, '::1', 'fe80::2c7a:d5ff:fea0:540f']
      sockets: *id039
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id018
        unlimited: *id019
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id020, free: 75682680832, size: 270553174016, free_inodes: 16226530, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.2325, 1.395]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-2, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-2.db-peers.case-2248.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://db-2.db-peers.case-2248.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799154011.3253
        member_id: 60ed741a1cab81b0
        cluster_id: 1630e52a9429bb5b
        began_at: 1799154010.7778
        version: 3.5.36
        logged:
          peer-cert-file: /tls/tls.crt
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: /tls/crl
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
          initial-advertise-peer-urls: https://db-2.db-peers.case-2248.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://db-2.db-peers.case-2248.svc.cluster.local:2379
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
        given:
          advertise-client-urls: http://db-2.db-peers.case-2248.svc.cluster.local:2379
          data-dir: /store/data
          initial-advertise-peer-urls: https://db-2.db-peers.case-2248.svc.cluster.local:2380
          initial-cluster: *id010
          initial-cluster-state: new
          listen-client-urls: http://0.0.0.0:2379
          listen-peer-urls: http://0.0.0.0:2380
          name: db-2
          peer-cert-file: /tls/tls.crt
          peer-client-cert-auth: 'true'
          peer-crl-file: /tls/crl
          peer-key-file: /tls/tls.key
          peer-trusted-ca-file: /tls/ca.crt
          tls-max-version: TLS1.2
        logs_flags: true
        revision: 8
        highest_revision: 8
        program: etcd
      log:
      - &id067 '{"level":"warn","ts":"2027-01-05T13:00:10.777914Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id049 '{"level":"warn","ts":"2027-01-05T13:00:10.777989Z","caller":"embed/etcd.go:557","msg":"scheme is HTTP while key and cert files are present; ignoring key and cert files","peer-url":"http://0.0.0.0:2380"}'
      - &id050 '{"level":"warn","ts":"2027-01-05T13:00:10.777993Z","caller":"embed/etcd.go:560","msg":"scheme is HTTP while --peer-client-cert-auth is enabled; ignoring client cert auth for this URL","peer-url":"http://0.0.0.0:2380"}'
      - &id068 '{"level":"warn","ts":"2027-01-05T13:00:10.782162Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}'
      - &id069 '{"level":"warn","ts":"2027-01-05T13:00:11.397217Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"9a757cafe0fda21f","error":"failed to dial 9a757cafe0fda21f on stream MsgApp v2 (dial tcp 10.89.120.18:2380: connect: connection refused)"}'
      - &id070 '{"level":"warn","ts":"2027-01-05T13:00:14.496736Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"60ed741a1cab81b0","remote-peer-id":"e0303e83964ec9e5","error":"EOF"}'
      - &id071 '{"level":"warn","ts":"2027-01-05T13:00:14.497290Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"60ed741a1cab81b0","remote-peer-id":"e0303e83964ec9e5","error":"EOF"}'
      - &id072 '{"level":"warn","ts":"2027-01-05T13:00:14.508233Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"e0303e83964ec9e5","error":"failed to dial e0303e83964ec9e5 on stream Message (peer e0303e83964ec9e5 failed to find local node 60ed741a1cab81b0)"}'
      - &id073 '{"level":"warn","ts":"2027-01-05T13:00:15.795252Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"dial tcp 10.89.120.17:2380: connect: connection refused"}'
      - &id048 '{"level":"warn","ts":"2027-01-05T13:00:15.796163Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"dial tcp 10.89.120.17:2380: connect: connection refused"}'
      - &id051 '{"level":"warn","ts":"2027-01-05T13:00:18.199417Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"3.000517525s","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"","error":"context canceled"}'
      - &id053 '{"level":"warn","ts":"2027-01-05T13:00:18.206387Z","caller":"etcdhttp/health.go:263","msg":"serving /health false; Range fails","error":"context canceled"}'
      - &id074 '{"level":"warn","ts":"2027-01-05T13:00:18.206546Z","caller":"etcdhttp/health.go:120","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RANGE ERROR:context canceled\"}","status-code":503}'
      - &id056 '{"level":"warn","ts":"2027-01-05T13:00:22.199208Z","caller":"etcdserver/v3_server.go:1039","msg":"timed out waiting for read index response (local node might have slow network)","timeout":"7s"}'
      - '{"level":"warn","ts":"2027-01-05T13:00:40.803288Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}'
      - &id042 '{"level":"warn","ts":"2027-01-05T13:00:40.804915Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}'
      - &id047 '{"level":"warn","ts":"2027-01-05T13:00:41.242201Z","caller":"etcdhttp/health.go:233","msg":"serving /health false; no leader"}'
      - &id044 '{"level":"warn","ts":"2027-01-05T13:00:41.242325Z","caller":"etcdhttp/health.go:120","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}","status-code":503}'
      - &id046 '{"level":"warn","ts":"2027-01-05T13:00:42.164059Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":9345148335243828499,"retry-timeout":"500ms"}'
      last_logged: 1799154042.1641
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2248 logs --tail=100 db-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-2
        workload: *id021
        created_at: 1799154010.0
        address: 10.89.120.22
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1799154010.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: Pulled, message: *id022, at: 1799154010.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799154010.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799154010.0}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-2248/db-2 to kubelab, at: 1799154010.2434}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.22:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1799154018.0}
        - !pods.PodEvent {reason: Unhealthy, message: *id040, at: 1799154041.0}
        claims: [data-db-2]
        probes: *id023
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id024
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"1599029838753676123","member_id":"6984366252620480944","revision":"8","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: 'peers: : first record does not look like a TLS handshake'
        topic: !evidence.LogTopic PEERS
        text: *id041
        error: 'tls: first record does not look like a TLS handshake'
        example: *id042
        times: 22
        first: 1799154015.792
        last: 1799154040.8049
      - !evidence.LogGroup {key: 'other: /health error: ', topic: !evidence.LogTopic OTHER, text: *id043, error: '', example: *id044, times: 16, first: 1799154018.2065, last: 1799154041.2423}
      - !evidence.LogGroup {key: *id045, topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=9345148335243828499 retry-timeout=500ms)', error: '', example: *id046, times: 15, first: 1799154015.6986, last: 1799154042.1641}
      - !evidence.LogGroup {key: 'waiting: serving /health false; no leader: ', topic: !evidence.LogTopic WAITING, text: serving /health false; no leader, error: '', example: *id047, times: 15, first: 1799154018.2216, last: 1799154041.2422}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 10.89.120.17:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=e0303e83964ec9e5 rtt=0s)', error: 'dial tcp 10.89.120.17:2380: connect: connection refused', example: *id048, times: 8, first: 1799154011.3904, last: 1799154015.7962}
      - !evidence.LogGroup {key: *id029, topic: !evidence.LogTopic OTHER, text: *id030, error: '', example: *id049, times: 1, first: 1799154010.778, last: 1799154010.778}
      - !evidence.LogGroup {key: *id032, topic: !evidence.LogTopic OTHER, text: *id033, error: '', example: *id050, times: 1, first: 1799154010.778, last: 1799154010.778}
      - !evidence.LogGroup {key: 'slow: apply request took too long: context canceled', topic: !evidence.LogTopic SLOW, text: 'apply request took too long: context canceled (took=3.000517525s expected-duration=100ms prefix=read-only range  request=limit:1 keys_only:true )', error: context canceled, example: *id051, times: 1, first: 1799154018.1994, last: 1799154018.1994}
      - !evidence.LogGroup {key: *id052, topic: !evidence.LogTopic OTHER, text: 'serving /health false; Range fails: context canceled', error: context canceled, example: *id053, times: 1, first: 1799154018.2064, last: 1799154018.2064}
      - !evidence.LogGroup {key: *id054, topic: !evidence.LogTopic WAITING, text: *id055, error: '', example: *id056, times: 1, first: 1799154022.1992, last: 1799154022.1992}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://db-0.db-peers.case-2248.svc.cluster.local:2379', name: db-0, health: false, took: 3.951, error: *id057}, !health.EndpointHealth {endpoint: 'http://db-1.db-peers.case-2248.svc.cluster.local:2379', name: db-1, health: false, took: 10.0066, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://db-2.db-peers.case-2248.svc.cluster.local:2379', name: db-2, health: false, took: 10.0074, error: context deadline exceeded}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  e0303e83964ec9e5: !logs.Log
    recent:
    - [1799154017.6894, *id058]
    - [1799154017.6894, *id015]
    - [1799154017.6894, *id016]
    - [1799154017.7241, *id059]
    - [1799154045.77, '{"level":"warn","ts":"2027-01-05T13:00:45.769984Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"e0303e83964ec9e5","local-member-attributes":"{Name:db-0 ClientURLs:[http://db-0.db-peers.case-2248.svc.cluster.local:2379]}","request-path":"/0/members/e0303e83964ec9e5/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}']
    - [1799154047.8669, '{"level":"warn","ts":"2027-01-05T13:00:47.866851Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"9a757cafe0fda21f","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}']
    - [1799154047.867, '{"level":"warn","ts":"2027-01-05T13:00:47.867036Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"60ed741a1cab81b0","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}']
    startup_error: ''
    slow_clients: []
  9a757cafe0fda21f: !logs.Log
    recent:
    - [1799154013.8176, *id060]
    - [1799154013.8178, *id031]
    - [1799154013.8179, *id034]
    - [1799154013.8264, *id061]
    - [1799154014.4133, *id062]
    - [1799154014.4137, *id027]
    - [1799154014.5009, *id063]
    - [1799154014.5023, *id064]
    - [1799154014.5103, *id026]
    - [1799154016.3258, *id035]
    - [1799154018.8435, *id065]
    - [1799154018.844, *id028]
    - [1799154019.2164, *id036]
    - [1799154019.2172, *id037]
    - [1799154019.2175, *id066]
    - [1799154048.1608, '{"level":"warn","ts":"2027-01-05T13:00:48.160762Z","caller":"etcdserver/v3_server.go:1039","msg":"timed out waiting for read index response (local node might have slow network)","timeout":"7s"}']
    - [1799154048.1611, '{"level":"warn","ts":"2027-01-05T13:00:48.161135Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"7.000434436s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"etcdserver: request timed out"}']
    - [1799154048.8469, '{"level":"warn","ts":"2027-01-05T13:00:48.846942Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}']
    - [1799154048.847, '{"level":"warn","ts":"2027-01-05T13:00:48.846966Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}']
    - [1799154050.2413, '{"level":"warn","ts":"2027-01-05T13:00:50.241293Z","caller":"etcdhttp/health.go:233","msg":"serving /health false; no leader"}']
    - [1799154050.2414, '{"level":"warn","ts":"2027-01-05T13:00:50.241379Z","caller":"etcdhttp/health.go:120","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}","status-code":503}']
    - [1799154051.666, '{"level":"warn","ts":"2027-01-05T13:00:51.665950Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":11682235066873184549,"retry-timeout":"500ms"}']
    - [1799154051.9562, '{"level":"warn","ts":"2027-01-05T13:00:51.956240Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"9.996451041s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"context canceled"}']
    - [1799154051.9564, '{"level":"warn","ts":"2027-01-05T13:00:51.956386Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2027-01-05T13:00:41.959727Z","time spent":"9.996642178s","remote":"127.0.0.1:47414","response type":"/etcdserverpb.KV/Range","request count":0,"request size":8,"response count":0,"response size":0,"request content":"key:\"health\" "}']
    startup_error: ''
    slow_clients: &id075 ['127.0.0.1 (the member''s own host, or a tunnel): health: 3 requests, 0 B returned', 'address not logged: no key: 1 request, 0 B returned']
  60ed741a1cab81b0: !logs.Log
    recent:
    - [1799154010.7779, *id067]
    - [1799154010.778, *id049]
    - [1799154010.778, *id050]
    - [1799154010.7822, *id068]
    - [1799154011.3972, *id069]
    - [1799154014.4967, *id070]
    - [1799154014.4973, *id071]
    - [1799154014.5082, *id072]
    - [1799154015.7953, *id073]
    - [1799154015.7962, *id048]
    - [1799154018.1994, *id051]
    - [1799154018.2064, *id053]
    - [1799154018.2065, *id074]
    - [1799154048.1639, '{"level":"warn","ts":"2027-01-05T13:00:48.163940Z","caller":"etcdserver/v3_server.go:1039","msg":"timed out waiting for read index response (local node might have slow network)","timeout":"7s"}']
    - [1799154048.1643, '{"level":"warn","ts":"2027-01-05T13:00:48.164267Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"7.001469398s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"etcdserver: request timed out"}']
    - [1799154050.2423, '{"level":"warn","ts":"2027-01-05T13:00:50.242330Z","caller":"etcdhttp/health.go:233","msg":"serving /health false; no leader"}']
    - [1799154050.2426, '{"level":"warn","ts":"2027-01-05T13:00:50.242647Z","caller":"etcdhttp/health.go:120","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}","status-code":503}']
    - [1799154050.8043, '{"level":"warn","ts":"2027-01-05T13:00:50.804303Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}']
    - [1799154050.8065, '{"level":"warn","ts":"2027-01-05T13:00:50.806544Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"e0303e83964ec9e5","rtt":"0s","error":"tls: first record does not look like a TLS handshake"}']
    - [1799154051.6689, '{"level":"warn","ts":"2027-01-05T13:00:51.668860Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":9345148335243828518,"retry-timeout":"500ms"}']
    - [1799154051.9932, '{"level":"warn","ts":"2027-01-05T13:00:51.993202Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"9.958768551s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"context canceled"}']
    - [1799154052.01, '{"level":"warn","ts":"2027-01-05T13:00:52.009981Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2027-01-05T13:00:42.034397Z","time spent":"9.975542133s","remote":"127.0.0.1:47410","response type":"/etcdserverpb.KV/Range","request count":0,"request size":8,"response count":0,"response size":0,"request content":"key:\"health\" "}']
    startup_error: ''
    slow_clients: *id075
