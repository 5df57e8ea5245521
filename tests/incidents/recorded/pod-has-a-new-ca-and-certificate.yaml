about: The Secret got a new CA and a peer certificate from it. Only db-2 was restarted, so the others trust the old CA.
expected:
  first: critical tls-fails confirmed
  members:
  - db-2
  manual: replace key tls.crt of secret/db-peer-tls and its private key with a pair from the CA that db-0 trusts, and have that CA in key ca.crt of secret/db-peer-tls; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 delete pod db-2`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/case-27780
    rows:
    - !cluster.EndpointRow
      endpoint: http://db-0.db-peers.case-27780.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9972065158685243980, member_id: 8012136944186093906, revision: 2, raft_term: 3, version: 3.5.36, db_size: 20480, leader: 8012136944186093906, raft_index: 12, raft_applied_index: 12, db_size_in_use: 16384}, reason: '', rtt: 0.0122, read_at: 17925.8747, answered_at: 17925.8747, mean_rtt: 0.0358, rtt_step: 0.05, answering_since: 17919.0973}
      member: &id005 !cluster.Member {id: 8012136944186093906, name: db-0, peer_urls: &id001 ['https://db-0.db-peers.case-27780.svc.cluster.local:2380'], client_urls: ['http://db-0.db-peers.case-27780.svc.cluster.local:2379']}
      node: &id008 !cluster.Node
        name: db-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-0 8Gi
        member_name: db-0
        peer_urls: *id001
        client_urls: ['http://db-0.db-peers.case-27780.svc.cluster.local:2379']
        run: 554a6d91-637b-4863-b050-18dd37ffacf9/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.10], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-0 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-0 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 describe pod db-0
        kubectl: &id003 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-1.db-peers.case-27780.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9972065158685243980, member_id: 6872171460138248733, revision: 2, raft_term: 3, version: 3.5.36, db_size: 36864, leader: 8012136944186093906, raft_index: 12, raft_applied_index: 12, db_size_in_use: 16384}, reason: '', rtt: 0.0144, read_at: 17925.8793, answered_at: 17925.8793, mean_rtt: 0.044, rtt_step: 0.05, answering_since: 17919.1084}
      member: &id006 !cluster.Member {id: 6872171460138248733, name: db-1, peer_urls: &id002 ['https://db-1.db-peers.case-27780.svc.cluster.local:2380'], client_urls: ['http://db-1.db-peers.case-27780.svc.cluster.local:2379']}
      node: &id009 !cluster.Node
        name: db-1
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-1 8Gi
        member_name: db-1
        peer_urls: *id002
        client_urls: ['http://db-1.db-peers.case-27780.svc.cluster.local:2379']
        run: c977b07b-d2ae-4db6-a16b-cbac70a91ad5/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.12], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-1 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-1 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 describe pod db-1
        kubectl: *id003
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-2.db-peers.case-27780.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id038 'db-2.db-peers.case-27780.svc.cluster.local:2379 accepts connections but does not answer', read_at: 17925.8742, has_failed: true}
      member: &id007 !cluster.Member {id: 5794798852564469779, name: db-2, peer_urls: &id004 ['https://db-2.db-peers.case-27780.svc.cluster.local:2380'], client_urls: ['http://db-2.db-peers.case-27780.svc.cluster.local:2379']}
      node: &id010 !cluster.Node
        name: db-2
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-db-2 8Gi
        member_name: db-2
        peer_urls: *id004
        client_urls: ['http://db-2.db-peers.case-27780.svc.cluster.local:2379']
        run: 7771b359-be55-419c-b710-f998540ca635/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.13], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-2 8Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-2 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 describe pod db-2
        kubectl: *id003
        machine: kubelab
    members: [*id005, *id006, *id007]
    members_known: true
    alarms: []
    nodes:
    - *id008
    - *id009
    - *id010
    taken_at: 17925.8935
    wall_time: 1799153793.5254
    seq: 88
    history: [[17919.0973, 2]]
    provider_note: case-27780/db 2/3 ready
    place: kube:28e5a53a-3c4e-49b1-b7ff-d32671f2a0ee
    measures:
      http://db-0.db-peers.case-27780.svc.cluster.local:2379: !measures.Measures
        at: 17925.4379
        member: 6f30d419c1fef152
        started: 1799153754.67
        uptime: 38.3795
        seconds: 6.2871
        round_trips: {506b42daaff24813: 0.0016, 5f5edb885d1e2a1d: 0.0025}
        slow_round_trips: {5f5edb885d1e2a1d: 0, 506b42daaff24813: 0}
        active_peers: !set [5f5edb885d1e2a1d]
        lost_messages: {506b42daaff24813: 10.8158}
        proposals: 0.0
        calls: 7.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 46194688.0
        own_memory: 38099208.0
        files: 30.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.0203, 0.2174]
        traffic:
        - !traffic.Traffic {seconds: 6.2871, methods: &id011 {Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 3}, sent: 413.0, cpu: 0.49}
        - !traffic.Traffic {seconds: 38.3795, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 8}}}, held: &id012 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 30}, received: 11.0, sent: 920.0, cpu: 2.41}
      http://db-1.db-peers.case-27780.svc.cluster.local:2379: !measures.Measures
        at: 17925.4759
        member: 5f5edb885d1e2a1d
        started: 1799153755.0
        uptime: 38.0789
        seconds: 6.3176
        round_trips: {506b42daaff24813: 0.0, 6f30d419c1fef152: 0.002}
        slow_round_trips: {506b42daaff24813: 0, 6f30d419c1fef152: 0}
        active_peers: !set [6f30d419c1fef152]
        proposals: 0.0
        calls: 7.0
        size: 36864.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 47484928.0
        own_memory: 38267160.0
        files: 30.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.0288, 0.2099]
        traffic: [!traffic.Traffic {seconds: 6.3176, methods: *id011, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 1}, sent: 413.0, cpu: 0.43}, !traffic.Traffic {seconds: 38.0789, methods: {Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 8}}}, held: *id012, sent: 472.0, cpu: 1.96}]
    facts: !facts.ClusterFacts
      settings: {db-0: !member.MemberSettings {values: {}}, db-1: !member.MemberSettings {values: {}}, db-2: !member.MemberSettings {values: {}}}
      unchecked: &id015
      - !facts.Unchecked {check: certificates, member: db-0, reason: 'peer certificate: https://db-0.db-peers.case-27780.svc.cluster.local:2380 presented no certificate: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-0, reason: &id013 'the TLS files of a pod are not read, because they are stored with its private keys'}
      - !facts.Unchecked {check: certificates, member: db-1, reason: 'peer certificate: https://db-1.db-peers.case-27780.svc.cluster.local:2380 presented no certificate: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-1, reason: *id013}
      - !facts.Unchecked {check: certificates, member: db-2, reason: *id013}
      valid_since: 1799153786.1887
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, case-27780/db 28e5a53a-3c4e-49b1-b7ff-d32671f2a0ee]], addresses: [[kube, '127.0.0.1:16443 case-27780/db on machine#01a41dba316e'], [kube, CA 3d90db4b4eb5 case-27780/db]], uid: 'kube:28e5a53a-3c4e-49b1-b7ff-d32671f2a0ee'}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      db-0: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: db-0, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /store/data, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-0.db-peers.case-27780.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-0.db-peers.case-27780.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id014 'db-0=https://db-0.db-peers.case-27780.svc.cluster.local:2380,db-1=https://db-1.db-peers.case-27780.svc.cluster.local:2380,db-2=https://db-2.db-peers.case-27780.svc.cluster.local:2380', where: StatefulSet db}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-1.db-peers.case-27780.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-1.db-peers.case-27780.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id014, where: StatefulSet db}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-2.db-peers.case-27780.svc.cluster.local:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'https://0.0.0.0:2380', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'https://db-2.db-peers.case-27780.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id014, where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.2, where: StatefulSet db}
          peer-crl-file: !setting.Setting {name: peer-crl-file, value: /tls/crl, where: StatefulSet db}
    unchecked: *id015
    valid_since: 1799153786.1887
  evidence:
    db-0: !evidence.NodeEvidence
      probes: &id018
        http://db-0.db-peers.case-27780.svc.cluster.local:2379: &id016 !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://db-1.db-peers.case-27780.svc.cluster.local:2379: *id016
        http://db-2.db-peers.case-27780.svc.cluster.local:2379: *id016
        https://db-0.db-peers.case-27780.svc.cluster.local:2380: *id016
        https://db-1.db-peers.case-27780.svc.cluster.local:2380: *id016
        https://db-2.db-peers.case-27780.svc.cluster.local:2380: *id016
      addresses: [10.89.120.10]
      loopbacks: [127.0.0.1, '::1', 'fe80::4441:eff:fe67:700f']
      sockets: &id033 [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id019 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id020 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: &id021 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75743850496, size: 270553174016, free_inodes: 16226683, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.3614, 1.6067]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-0, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-0.db-peers.case-27780.svc.cluster.local:2380', listen-peer-urls: 'https://0.0.0.0:2380', advertise-client-urls: 'http://db-0.db-peers.case-27780.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153756.5235
        had_data: false
        member_id: 6f30d419c1fef152
        cluster_id: 8a63e46d747bba4c
        began_at: 1799153755.3514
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
          initial-advertise-peer-urls: https://db-0.db-peers.case-27780.svc.cluster.local:2380
          listen-peer-urls: https://0.0.0.0:2380
          advertise-client-urls: http://db-0.db-peers.case-27780.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given:
          advertise-client-urls: http://db-0.db-peers.case-27780.svc.cluster.local:2379
          data-dir: /store/data
          initial-advertise-peer-urls: https://db-0.db-peers.case-27780.svc.cluster.local:2380
          initial-cluster: *id014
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
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 logs --tail=100 db-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-0
        workload: &id022 !pods.Workload {manifest: !pods.Manifest {namespace: case-27780, name: db, container: etcd, cluster: *id003}, service: db-peers, selector: app=db, is_ordered: false, rolls_out: true, services: [!pods.Service {name: db-peers, is_headless: true, publishes_unready: true, selector: app=db, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1799153753.0
        address: 10.89.120.10
        is_ready: true
        containers: &id023 [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153755.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: FailedScheduling, message: &id017 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153753.3908}, !pods.PodEvent {reason: FailedScheduling, message: *id017, at: 1799153753.8359}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-27780/db-0 to kubelab, at: 1799153753.9335}, &id024 !pods.PodEvent {reason: Pulled, message: &id034 'Container image "localhost/etcd:v3.5.36" already present on machine', at: 1799153755.0}, &id025 !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153755.0}, &id026 !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153755.0}]
        claims: [data-db-0]
        probes: &id027 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 3, patience: 6}}
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: &id028 {/tls/tls.crt: [[secret/db-peer-tls, tls.crt]], /tls/ca.crt: [[secret/db-peer-tls, ca.crt]], /tls/tls.key: [[secret/db-peer-tls, tls.key]], /tls/crl: [[secret/db-peer-tls, crl]]}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"9972065158685243980","member_id":"8012136944186093906","revision":"2","raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: &id029 'port check: rejected connection on peer endpoint: ECDSA verification failure#peer-ca"'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca") (remote-addr=10.89.120.13:54448 server-name=db-0.db-peers.case-27780.svc.cluster.local)'
        error: &id030 'tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca")'
        example: '{"level":"warn","ts":"2027-01-05T12:56:33.970712Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.13:54448","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
        times: 507
        first: 1799153769.5099
        last: 1799153793.9707
      - !evidence.LogGroup {key: &id031 'port check: rejected connection on peer endpoint: bad certificate', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=10.89.120.12:55706 server-name=db-0.db-peers.case-27780.svc.cluster.local)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2027-01-05T12:56:31.724334Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:55706","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}', times: 154, first: 1799153762.5063, last: 1799153791.7243}
      - !evidence.LogGroup
        key: 'peers: : ECDSA verification failure#peer-ca"'
        topic: !evidence.LogTopic PEERS
        text: 'failed to get version: Get "https://db-2.db-peers.case-27780.svc.cluster.local:2380/version": tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca") (remote-member-id=506b42daaff24813)'
        error: 'Get "https://db-2.db-peers.case-27780.svc.cluster.local:2380/version": tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca")'
        example: '{"level":"warn","ts":"2027-01-05T12:56:31.568087Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
        times: 19
        first: 1799153763.3967
        last: 1799153791.5681
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream MsgApp v2 remote-peer-id=506b42daaff24813), error: '', example: &id043 '{"level":"warn","ts":"2027-01-05T12:56:05.388903Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813"}', times: 5, first: 1799153759.4602, last: 1799153765.3889}
      - !evidence.LogGroup
        key: 'port check: rejected connection on peer endpoint: no such host'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: "10.89.120.12" does not match any of DNSNames ["db-0.db-peers.case-27780.svc.cluster.local" "db-1.db-peers.case-27780.svc.cluster.local" "db-2.db-peers.case-27780.svc.cluster.local" "localhost"] (lookup db-1.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host) (remote-addr=10.89.120.12:58624 server-name=db-0.db-peers.case-27780.svc.cluster.local ip-addresses=[] dns-names=[''db-0.db-peers.case-27780.svc.cluster.local'', ''db-1.db-peers.case-27780.svc.cluster.local'', ''db-2.db-peers.case-27780.svc.cluster.local'', ''localhost''])'
        error: 'tls: "10.89.120.12" does not match any of DNSNames ["db-0.db-peers.case-27780.svc.cluster.local" "db-1.db-peers.case-27780.svc.cluster.local" "db-2.db-peers.case-27780.svc.cluster.local" "localhost"] (lookup db-1.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)'
        example: &id042 '{"level":"warn","ts":"2027-01-05T12:55:56.470427Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:58624","server-name":"db-0.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"tls: \"10.89.120.12\" does not match any of DNSNames [\"db-0.db-peers.case-27780.svc.cluster.local\" \"db-1.db-peers.case-27780.svc.cluster.local\" \"db-2.db-peers.case-27780.svc.cluster.local\" \"localhost\"] (lookup db-1.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)"}'
        times: 2
        first: 1799153756.4655
        last: 1799153756.4704
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: 'peer became inactive (message send to peer failed): failed to dial 506b42daaff24813 on stream Message (dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host) (peer-id=506b42daaff24813)'
        error: 'failed to dial 506b42daaff24813 on stream Message (dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)'
        example: &id041 '{"level":"warn","ts":"2027-01-05T12:55:56.432539Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)"}'
        times: 1
        first: 1799153756.4325
        last: 1799153756.4325
      - !evidence.LogGroup
        key: &id032 'port check: rejected connection on peer endpoint: client didn''t provide a certificate'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:50504 server-name=db-0.db-peers.case-27780.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id044 '{"level":"warn","ts":"2027-01-05T12:56:33.672443Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:50504","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 1
        first: 1799153793.6724
        last: 1799153793.6724
    db-1: !evidence.NodeEvidence
      probes: *id018
      addresses: [10.89.120.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::980b:25ff:feb6:a090']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id019
        unlimited: *id020
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id021, free: 75743858688, size: 270553174016, free_inodes: 16226688, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.4075, 1.4233]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-1, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-1.db-peers.case-27780.svc.cluster.local:2380', listen-peer-urls: 'https://0.0.0.0:2380', advertise-client-urls: 'http://db-1.db-peers.case-27780.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153756.5254
        had_data: false
        member_id: 5f5edb885d1e2a1d
        cluster_id: 8a63e46d747bba4c
        began_at: 1799153755.6808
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
          initial-advertise-peer-urls: https://db-1.db-peers.case-27780.svc.cluster.local:2380
          listen-peer-urls: https://0.0.0.0:2380
          advertise-client-urls: http://db-1.db-peers.case-27780.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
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
          auto-compaction-mode: periodic
          auto-compaction-retention: 0s
          discovery-url: ''
          discovery-proxy: ''
          downgrade-check-interval: 5s
        given:
          advertise-client-urls: http://db-1.db-peers.case-27780.svc.cluster.local:2379
          data-dir: /store/data
          initial-advertise-peer-urls: https://db-1.db-peers.case-27780.svc.cluster.local:2380
          initial-cluster: *id014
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
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 logs --tail=100 db-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-1
        workload: *id022
        created_at: 1799153753.0
        address: 10.89.120.12
        is_ready: true
        containers: *id023
        events: [!pods.PodEvent {reason: FailedScheduling, message: *id017, at: 1799153753.7904}, !pods.PodEvent {reason: FailedScheduling, message: *id017, at: 1799153753.9554}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-27780/db-1 to kubelab, at: 1799153754.1616}, *id024, *id025, *id026]
        claims: [data-db-1]
        probes: *id027
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id028
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"9972065158685243980","member_id":"6872171460138248733","revision":"2","raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: *id029
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca") (remote-addr=10.89.120.13:58712 server-name=db-1.db-peers.case-27780.svc.cluster.local)'
        error: *id030
        example: '{"level":"warn","ts":"2027-01-05T12:56:34.135441Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.13:58712","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
        times: 492
        first: 1799153770.4086
        last: 1799153794.1354
      - !evidence.LogGroup {key: *id031, topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=10.89.120.10:60854 server-name=db-1.db-peers.case-27780.svc.cluster.local)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2027-01-05T12:56:31.463627Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.10:60854","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}', times: 172, first: 1799153762.5014, last: 1799153791.4636}
      - !evidence.LogGroup
        key: 'peers: : ECDSA verification failure#peer-ca"'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca") (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=506b42daaff24813 rtt=0s)'
        error: *id030
        example: '{"level":"warn","ts":"2027-01-05T12:56:30.709852Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
        times: 13
        first: 1799153765.7072
        last: 1799153790.7099
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: dial tcp 10.89.120.11:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=506b42daaff24813 rtt=0s)', error: 'dial tcp 10.89.120.11:2380: connect: connection refused', example: &id039 '{"level":"warn","ts":"2027-01-05T12:56:00.706725Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"dial tcp 10.89.120.11:2380: connect: connection refused"}', times: 5, first: 1799153759.4644, last: 1799153760.7067}
      - !evidence.LogGroup
        key: *id032
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:50510 server-name=db-1.db-peers.case-27780.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id040 '{"level":"warn","ts":"2027-01-05T12:56:33.687514Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:50510","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 1
        first: 1799153793.6875
        last: 1799153793.6875
    db-2: !evidence.NodeEvidence
      probes: *id018
      addresses: [10.89.120.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::5448:d8ff:feb0:ffd']
      sockets: *id033
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id019
        unlimited: *id020
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id021, free: 75743862784, size: 270553174016, free_inodes: 16226693, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.4365, 1.044]
      log:
      - &id036 '{"level":"warn","ts":"2027-01-05T12:56:30.488147Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"506b42daaff24813","local-member-attributes":"{Name:db-2 ClientURLs:[http://db-2.db-peers.case-27780.svc.cluster.local:2379]}","request-path":"/0/members/506b42daaff24813/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}'
      - '{"level":"warn","ts":"2027-01-05T12:56:32.504537Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"6f30d419c1fef152","rtt":"0s","error":"remote error: tls: unknown certificate authority"}'
      - &id035 '{"level":"warn","ts":"2027-01-05T12:56:32.504704Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"0s","error":"remote error: tls: unknown certificate authority"}'
      - &id037 '{"level":"warn","ts":"2027-01-05T12:56:33.701612Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:50516","server-name":"db-2.db-peers.case-27780.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
      - '{"level":"warn","ts":"2027-01-05T12:56:34.084830Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.10:39840","server-name":"db-2.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}'
      last_logged: 1799153794.0848
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 logs --tail=100 db-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-2
        workload: *id022
        created_at: 1799153761.0
        address: 10.89.120.13
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1799153762.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-27780/db-2 to kubelab, at: 1799153761.4038}
        - !pods.PodEvent {reason: Pulled, message: *id034, at: 1799153762.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153762.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153762.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.13:2379/health": dial tcp 10.89.120.13:2379: connect: connection refused', at: 1799153762.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.13:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1799153793.0}
        claims: [data-db-2]
        probes: *id027
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id028
        keeps_data: true
      warnings:
      - !evidence.LogGroup {key: *id031, topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=10.89.120.10:40006 server-name=db-2.db-peers.case-27780.svc.cluster.local)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2027-01-05T12:56:34.628155Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.10:40006","server-name":"db-2.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}', times: 926, first: 1799153776.8869, last: 1799153794.6282}
      - !evidence.LogGroup {key: 'peers: : unknown certificate authority', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: unknown certificate authority (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=6f30d419c1fef152 rtt=0s)', error: 'remote error: tls: unknown certificate authority', example: *id035, times: 16, first: 1799153777.4912, last: 1799153792.5047}
      - !evidence.LogGroup
        key: 'waiting: failed to publish local member to cluster through raft: request timed out'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out (local-member-attributes={Name:db-2 ClientURLs:[http://db-2.db-peers.case-27780.svc.cluster.local:2379]} request-path=/0/members/506b42daaff24813/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out'
        example: *id036
        times: 2
        first: 1799153783.4878
        last: 1799153790.4881
      - !evidence.LogGroup
        key: *id032
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:50516 server-name=db-2.db-peers.case-27780.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: *id037
        times: 1
        first: 1799153793.7016
        last: 1799153793.7016
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://db-0.db-peers.case-27780.svc.cluster.local:2379', name: db-0, health: true, took: 0.0939}, !health.EndpointHealth {endpoint: 'http://db-1.db-peers.case-27780.svc.cluster.local:2379', name: db-1, health: true, took: 0.0635}, !health.EndpointHealth {endpoint: 'http://db-2.db-peers.case-27780.svc.cluster.local:2379', name: db-2, health: false, took: 3.9646, error: *id038}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  5f5edb885d1e2a1d: !logs.Log
    recent:
    - [1799153755.6809, '{"level":"warn","ts":"2027-01-05T12:55:55.680950Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153755.6943, '{"level":"warn","ts":"2027-01-05T12:55:55.694261Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153759.4644, '{"level":"warn","ts":"2027-01-05T12:55:59.464401Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153759.4658, '{"level":"warn","ts":"2027-01-05T12:55:59.465837Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153759.4801, '{"level":"warn","ts":"2027-01-05T12:55:59.480133Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream MsgApp v2 (peer 506b42daaff24813 failed to find local node 5f5edb885d1e2a1d)"}']
    - [1799153760.7065, '{"level":"warn","ts":"2027-01-05T12:56:00.706548Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"dial tcp 10.89.120.11:2380: connect: connection refused"}']
    - [1799153760.7067, *id039]
    - [1799153793.6875, *id040]
    - [1799153794.4282, '{"level":"warn","ts":"2027-01-05T12:56:34.428190Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"100.381892ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    - [1799153795.3924, '{"level":"warn","ts":"2027-01-05T12:56:35.392414Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.10:60882","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}']
    - [1799153795.7089, '{"level":"warn","ts":"2027-01-05T12:56:35.708897Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"1.723482ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153795.7101, '{"level":"warn","ts":"2027-01-05T12:56:35.710124Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153795.7102, '{"level":"warn","ts":"2027-01-05T12:56:35.710153Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153798.2615, '{"level":"warn","ts":"2027-01-05T12:56:38.261541Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.13:59404","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    startup_error: ''
    slow_clients: ['address not logged: no key: 1 request, 4 B returned']
  6f30d419c1fef152: !logs.Log
    recent:
    - [1799153755.3514, '{"level":"warn","ts":"2027-01-05T12:55:55.351442Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153755.3741, '{"level":"warn","ts":"2027-01-05T12:55:55.374128Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153756.4325, *id041]
    - - 1799153756.4704
      - *id042
    - [1799153759.4602, '{"level":"warn","ts":"2027-01-05T12:55:59.460241Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153759.4605, '{"level":"warn","ts":"2027-01-05T12:55:59.460485Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153759.4848, '{"level":"warn","ts":"2027-01-05T12:55:59.484783Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (peer 506b42daaff24813 failed to find local node 6f30d419c1fef152)"}']
    - [1799153759.7741, '{"level":"warn","ts":"2027-01-05T12:55:59.774105Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813"}']
    - [1799153765.3889, *id043]
    - [1799153793.6724, *id044]
    - [1799153795.3898, '{"level":"warn","ts":"2027-01-05T12:56:35.389825Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"2.039564ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153795.3918, '{"level":"warn","ts":"2027-01-05T12:56:35.391780Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"5f5edb885d1e2a1d","rtt":"2.662081ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153795.5891, '{"level":"warn","ts":"2027-01-05T12:56:35.589082Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153795.5893, '{"level":"warn","ts":"2027-01-05T12:56:35.589319Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153795.7079, '{"level":"warn","ts":"2027-01-05T12:56:35.707947Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:55730","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}']
    - [1799153798.3653, '{"level":"warn","ts":"2027-01-05T12:56:38.365305Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.13:55278","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    startup_error: ''
    slow_clients: []
  506b42daaff24813: !logs.Log
    recent:
    - [1799153767.4961, '{"level":"warn","ts":"2027-01-05T12:56:07.496059Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153767.4961, '{"level":"warn","ts":"2027-01-05T12:56:07.496131Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"6f30d419c1fef152","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153793.7016, *id037]
    - [1799153797.5026, '{"level":"warn","ts":"2027-01-05T12:56:37.502623Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"506b42daaff24813","local-member-attributes":"{Name:db-2 ClientURLs:[http://db-2.db-peers.case-27780.svc.cluster.local:2379]}","request-path":"/0/members/506b42daaff24813/attributes","publish-timeout":"7s","error":"etcdserver: request timed out"}']
    - [1799153797.5135, '{"level":"warn","ts":"2027-01-05T12:56:37.513484Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"0s","error":"remote error: tls: unknown certificate authority"}']
    - [1799153797.5135, '{"level":"warn","ts":"2027-01-05T12:56:37.513532Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"6f30d419c1fef152","rtt":"0s","error":"remote error: tls: unknown certificate authority"}']
    - [1799153798.3025, '{"level":"warn","ts":"2027-01-05T12:56:38.302486Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.10:41100","server-name":"db-2.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}']
    startup_error: ''
    slow_clients: []
