about: The peer certificate in the Secret has only the usage serverAuth, and db-2 was restarted.
expected:
  first: critical tls-fails confirmed
  members:
  - db-1
  - db-2
  manual: reissue key tls.crt of secret/db-peer-tls with the usages serverAuth and clientAuth, from a CA that allows both

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/case-27780
    rows:
    - !cluster.EndpointRow
      endpoint: http://db-0.db-peers.case-27780.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9972065158685243980, member_id: 8012136944186093906, revision: 8, raft_term: 3, version: 3.5.36, db_size: 20480, leader: 8012136944186093906, raft_index: 25, raft_applied_index: 25, db_size_in_use: 16384}, reason: '', rtt: 0.0885, read_at: 17985.0317, answered_at: 17985.0317, mean_rtt: 0.0856, rtt_step: 0.1, answering_since: 17978.6848}
      member: &id005 !cluster.Member {id: 8012136944186093906, name: db-0, peer_urls: &id001 ['https://db-0.db-peers.case-27780.svc.cluster.local:2380'], client_urls: ['http://db-0.db-peers.case-27780.svc.cluster.local:2379']}
      node: &id008 !cluster.Node
        name: db-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · 1m old · on kubelab · PVC data-db-0 8Gi
        member_name: db-0
        peer_urls: *id001
        client_urls: ['http://db-0.db-peers.case-27780.svc.cluster.local:2379']
        run: 554a6d91-637b-4863-b050-18dd37ffacf9/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.10], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-0 8Gi], [StatefulSet, 'db: 3 wanted, 3 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, 1m], [PVC, data-db-0 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 describe pod db-0
        kubectl: &id003 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-1.db-peers.case-27780.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9972065158685243980, member_id: 6872171460138248733, revision: 8, raft_term: 3, version: 3.5.36, db_size: 36864, leader: 8012136944186093906, raft_index: 24, raft_applied_index: 24, db_size_in_use: 16384}, reason: '', rtt: 0.0427, read_at: 17984.9865, answered_at: 17984.9865, mean_rtt: 0.0648, rtt_step: 0.1, answering_since: 17978.6647}
      member: &id006 !cluster.Member {id: 6872171460138248733, name: db-1, peer_urls: &id002 ['https://db-1.db-peers.case-27780.svc.cluster.local:2380'], client_urls: ['http://db-1.db-peers.case-27780.svc.cluster.local:2379']}
      node: &id009 !cluster.Node
        name: db-1
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · 1m old · on kubelab · PVC data-db-1 8Gi
        member_name: db-1
        peer_urls: *id002
        client_urls: ['http://db-1.db-peers.case-27780.svc.cluster.local:2379']
        run: c977b07b-d2ae-4db6-a16b-cbac70a91ad5/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.12], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-1 8Gi], [StatefulSet, 'db: 3 wanted, 3 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, 1m], [PVC, data-db-1 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 describe pod db-1
        kubectl: *id003
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-2.db-peers.case-27780.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9972065158685243980, member_id: 5794798852564469779, revision: 8, raft_term: 3, version: 3.5.36, db_size: 24576, leader: 8012136944186093906, raft_index: 24, raft_applied_index: 24, db_size_in_use: 16384}, reason: '', rtt: 0.0707, read_at: 17985.0146, answered_at: 17985.0146, mean_rtt: 0.1141, rtt_step: 0.2, answering_since: 17978.7569}
      member: &id007 !cluster.Member {id: 5794798852564469779, name: db-2, peer_urls: &id004 ['https://db-2.db-peers.case-27780.svc.cluster.local:2380'], client_urls: ['http://db-2.db-peers.case-27780.svc.cluster.local:2379']}
      node: &id010 !cluster.Node
        name: db-2
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-2 8Gi
        member_name: db-2
        peer_urls: *id004
        client_urls: ['http://db-2.db-peers.case-27780.svc.cluster.local:2379']
        run: 6da99339-9e9e-4b22-afd0-8757dd313c2c/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.15], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-2 8Gi], [StatefulSet, 'db: 3 wanted, 3 ready, 3 updated']]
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
    taken_at: 17985.3246
    wall_time: 1799153852.9564
    seq: 26
    history: [[17978.6647, 8]]
    provider_note: case-27780/db 3/3 ready
    place: kube:28e5a53a-3c4e-49b1-b7ff-d32671f2a0ee
    measures:
      http://db-0.db-peers.case-27780.svc.cluster.local:2379: !measures.Measures
        at: 17985.0321
        member: 6f30d419c1fef152
        started: 1799153754.67
        uptime: 97.8225
        seconds: 6.2311
        fsync: 0.008
        slow_fsyncs: [0, 3]
        round_trips: {506b42daaff24813: 0.0135, 5f5edb885d1e2a1d: 0.0054}
        slow_round_trips: {506b42daaff24813: 0, 5f5edb885d1e2a1d: 0}
        active_peers: !set [506b42daaff24813, 5f5edb885d1e2a1d]
        lost_messages: {506b42daaff24813: 0.321}
        proposals: 0.321
        calls: 10.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 56139776.0
        own_memory: 46782728.0
        files: 33.0
        max_files: 20000.0
        received: 1.2839
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.1714, 0.2112]
        traffic:
        - !traffic.Traffic {seconds: 6.2311, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}}, held: &id011 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 3}, received: 8.0, sent: 888.0, cpu: 0.4}
        - !traffic.Traffic
          seconds: 59.5942
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 6, spent: 0.0006, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 7}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0005, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 7}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 21}}, UserList: !traffic.Calls {codes: {OK: 1}}}
          held: *id011
          received: 86.0
          sent: 4595.0
          cpu: 3.34
        - !traffic.Traffic
          seconds: 97.8225
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 6, spent: 0.0006, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 8}, ours: {OK: 1}}, Put: !traffic.Calls {codes: {OK: 3}, timed: 7, spent: 0.0005, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 7}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 29}, ours: {OK: 8}}, UserList: !traffic.Calls {codes: {OK: 1}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 33}
          received: 97.0
          sent: 5515.0
          cpu: 5.75
        served_since: 17984.0461
      http://db-1.db-peers.case-27780.svc.cluster.local:2379: !measures.Measures
        at: 17984.9925
        member: 5f5edb885d1e2a1d
        started: 1799153755.0
        uptime: 96.9114
        seconds: 6.2212
        fsync: 0.016
        slow_fsyncs: [0, 2]
        round_trips: {506b42daaff24813: 0.0072, 6f30d419c1fef152: 0.0084}
        slow_round_trips: {6f30d419c1fef152: 0, 506b42daaff24813: 0}
        active_peers: !set [6f30d419c1fef152]
        proposals: 0.3215
        calls: 9.0
        size: 36864.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 52776960.0
        own_memory: 47302936.0
        files: 30.0
        max_files: 20000.0
        received: 1.2859
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.7129, 0.2095]
        traffic:
        - !traffic.Traffic {seconds: 6.2212, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {open: 1, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 7}, ours: {OK: 6}}}, held: &id012 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 888.0, cpu: 0.31}
        - !traffic.Traffic
          seconds: 59.5165
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 6, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 3}, open: 1, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 7, spent: 0.0004, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 6}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 21}}}
          held: *id012
          received: 68.0
          sent: 3262.0
          cpu: 2.77
        - !traffic.Traffic
          seconds: 96.9114
          methods: {Alarm: !traffic.Calls {codes: {OK: 3}, timed: 6, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 3}, open: 1, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 7, spent: 0.0004, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 6}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 29}, ours: {OK: 8}}}
          held: &id013 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 30}
          received: 68.0
          sent: 3734.0
          cpu: 4.73
        served_since: 17984.0362
      http://db-2.db-peers.case-27780.svc.cluster.local:2379: !measures.Measures
        at: 17985.0151
        member: 506b42daaff24813
        started: 1799153820.0
        uptime: 32.4475
        seconds: 5.7739
        fsync: 0.016
        slow_fsyncs: [0, 2]
        round_trips: {5f5edb885d1e2a1d: 0.0, 6f30d419c1fef152: 0.0}
        slow_round_trips: {6f30d419c1fef152: 0, 5f5edb885d1e2a1d: 0}
        active_peers: !set []
        proposals: 0.1732
        calls: 7.0
        size: 24576.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 66351104.0
        own_memory: 38762760.0
        files: 30.0
        max_files: 20000.0
        received: 1.3855
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.1994, 0.1912]
        traffic:
        - !traffic.Traffic {seconds: 5.7739, methods: {Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 6}, ours: {OK: 9}}, Alarm: !traffic.Calls {open: 1, timed: 1, is_apply_time: true}}, held: *id011, received: 8.0, sent: 381.0, cpu: 0.71}
        - !traffic.Traffic {seconds: 32.4475, methods: {Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 11}}, Alarm: !traffic.Calls {open: 1, timed: 1, is_apply_time: true}}, held: *id013, received: 8.0, sent: 499.0, cpu: 3.75}
        served_since: 17984.0443
    facts: !facts.ClusterFacts
      settings: {db-0: !member.MemberSettings {values: {}}, db-1: !member.MemberSettings {values: {}}, db-2: !member.MemberSettings {values: {}}}
      unchecked: &id016
      - !facts.Unchecked {check: certificates, member: db-0, reason: 'peer certificate: https://db-0.db-peers.case-27780.svc.cluster.local:2380 presented no certificate: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-0, reason: &id014 'the TLS files of a pod are not read, because they are stored with its private keys'}
      - !facts.Unchecked {check: certificates, member: db-1, reason: 'peer certificate: https://db-1.db-peers.case-27780.svc.cluster.local:2380 presented no certificate: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-1, reason: *id014}
      - !facts.Unchecked {check: certificates, member: db-2, reason: 'peer certificate: https://db-2.db-peers.case-27780.svc.cluster.local:2380 presented no certificate: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-2, reason: *id014}
      valid_since: 1799153844.7917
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id015 'db-0=https://db-0.db-peers.case-27780.svc.cluster.local:2380,db-1=https://db-1.db-peers.case-27780.svc.cluster.local:2380,db-2=https://db-2.db-peers.case-27780.svc.cluster.local:2380', where: StatefulSet db}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id015, where: StatefulSet db}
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
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id015, where: StatefulSet db}
          peer-cert-file: !setting.Setting {name: peer-cert-file, value: /tls/tls.crt, where: StatefulSet db}
          peer-key-file: !setting.Setting {name: peer-key-file, value: /tls/tls.key, where: StatefulSet db}
          peer-trusted-ca-file: !setting.Setting {name: peer-trusted-ca-file, value: /tls/ca.crt, where: StatefulSet db}
          peer-client-cert-auth: !setting.Setting {name: peer-client-cert-auth, value: 'true', where: StatefulSet db}
          tls-max-version: !setting.Setting {name: tls-max-version, value: TLS1.2, where: StatefulSet db}
          peer-crl-file: !setting.Setting {name: peer-crl-file, value: /tls/crl, where: StatefulSet db}
    unchecked: *id016
    valid_since: 1799153844.7917
  evidence:
    db-0: !evidence.NodeEvidence
      probes: &id020
        http://db-0.db-peers.case-27780.svc.cluster.local:2379: &id017 !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://db-1.db-peers.case-27780.svc.cluster.local:2379: *id017
        http://db-2.db-peers.case-27780.svc.cluster.local:2379: *id017
        https://db-0.db-peers.case-27780.svc.cluster.local:2380: *id017
        https://db-1.db-peers.case-27780.svc.cluster.local:2380: *id017
        https://db-2.db-peers.case-27780.svc.cluster.local:2380: *id017
      addresses: [10.89.120.10]
      loopbacks: [127.0.0.1, '::1', 'fe80::4441:eff:fe67:700f']
      sockets: &id039 [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id021 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id022 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: &id023 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75648253952, size: 270553174016, free_inodes: 16226534, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.0549, 1.7536]
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 logs --tail=100 db-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-0
        workload: &id024 !pods.Workload {manifest: !pods.Manifest {namespace: case-27780, name: db, container: etcd, cluster: *id003}, service: db-peers, selector: app=db, is_ordered: false, rolls_out: true, services: [!pods.Service {name: db-peers, is_headless: true, publishes_unready: true, selector: app=db, selects_pods: true, client_target: 2379}]}
        created_at: 1799153753.0
        address: 10.89.120.10
        is_ready: true
        containers: &id025 [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153755.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: FailedScheduling, message: &id018 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153753.3908}, !pods.PodEvent {reason: FailedScheduling, message: *id018, at: 1799153753.8359}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-27780/db-0 to kubelab, at: 1799153753.9335}, &id026 !pods.PodEvent {reason: Pulled, message: &id040 'Container image "localhost/etcd:v3.5.36" already present on machine', at: 1799153755.0}, &id027 !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153755.0}, &id028 !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153755.0}]
        claims: [data-db-0]
        probes: &id029 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 3, patience: 6}}
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: &id030 {/tls/tls.crt: [[secret/db-peer-tls, tls.crt]], /tls/ca.crt: [[secret/db-peer-tls, ca.crt]], /tls/tls.key: [[secret/db-peer-tls, tls.key]], /tls/crl: [[secret/db-peer-tls, crl]]}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"9972065158685243980","member_id":"8012136944186093906","revision":"8","raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: &id031 'port check: rejected connection on peer endpoint: certificate specifies an incompatible key usage'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate specifies an incompatible key usage (remote-addr=10.89.120.15:52238 server-name=db-0.db-peers.case-27780.svc.cluster.local)'
        error: &id032 'tls: failed to verify certificate: x509: certificate specifies an incompatible key usage'
        example: '{"level":"warn","ts":"2027-01-05T12:57:33.802685Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.15:52238","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
        times: 688
        first: 1799153820.8973
        last: 1799153853.8027
      - !evidence.LogGroup
        key: &id033 'port check: rejected connection on peer endpoint: ECDSA verification failure#peer-ca"'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca") (remote-addr=10.89.120.12:59674 server-name=db-0.db-peers.case-27780.svc.cluster.local)'
        error: &id019 'tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca")'
        example: &id050 '{"level":"warn","ts":"2027-01-05T12:56:51.746621Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:59674","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
        times: 220
        first: 1799153793.8679
        last: 1799153811.7466
      - !evidence.LogGroup {key: 'peers: : bad certificate', topic: !evidence.LogTopic PEERS, text: 'peer became inactive (message send to peer failed): failed to write 506b42daaff24813 on pipeline (remote error: tls: bad certificate) (peer-id=506b42daaff24813)', error: 'failed to write 506b42daaff24813 on pipeline (remote error: tls: bad certificate)', example: '{"level":"warn","ts":"2027-01-05T12:57:32.642199Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to write 506b42daaff24813 on pipeline (remote error: tls: bad certificate)"}', times: 19, first: 1799153825.7577, last: 1799153852.6422}
      - !evidence.LogGroup
        key: 'peers: : ECDSA verification failure#peer-ca"'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca") (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=5f5edb885d1e2a1d rtt=2.662081ms)'
        error: *id019
        example: &id051 '{"level":"warn","ts":"2027-01-05T12:56:55.398956Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"5f5edb885d1e2a1d","rtt":"2.662081ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
        times: 17
        first: 1799153795.3898
        last: 1799153815.399
      - !evidence.LogGroup
        key: &id034 'port check: rejected connection on peer endpoint: no such host'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: "10.89.120.14" does not match any of DNSNames ["db-0.db-peers.case-27780.svc.cluster.local" "db-1.db-peers.case-27780.svc.cluster.local" "db-2.db-peers.case-27780.svc.cluster.local" "localhost"] (lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host) (remote-addr=10.89.120.14:39404 server-name=db-0.db-peers.case-27780.svc.cluster.local ip-addresses=[] dns-names=[''db-0.db-peers.case-27780.svc.cluster.local'', ''db-1.db-peers.case-27780.svc.cluster.local'', ''db-2.db-peers.case-27780.svc.cluster.local'', ''localhost''])'
        error: &id035 'tls: "10.89.120.14" does not match any of DNSNames ["db-0.db-peers.case-27780.svc.cluster.local" "db-1.db-peers.case-27780.svc.cluster.local" "db-2.db-peers.case-27780.svc.cluster.local" "localhost"] (lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)'
        example: &id048 '{"level":"warn","ts":"2027-01-05T12:56:47.766574Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.14:39404","server-name":"db-0.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"tls: \"10.89.120.14\" does not match any of DNSNames [\"db-0.db-peers.case-27780.svc.cluster.local\" \"db-1.db-peers.case-27780.svc.cluster.local\" \"db-2.db-peers.case-27780.svc.cluster.local\" \"localhost\"] (lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)"}'
        times: 17
        first: 1799153807.0288
        last: 1799153807.7666
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream MsgApp v2 remote-peer-id=506b42daaff24813), error: '', example: &id053 '{"level":"warn","ts":"2027-01-05T12:57:03.728772Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813"}', times: 7, first: 1799153807.9086, last: 1799153823.7288}
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=506b42daaff24813 rtt=1.251988ms)'
        error: &id038 'dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host'
        example: &id049 '{"level":"warn","ts":"2027-01-05T12:56:50.394254Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"506b42daaff24813","rtt":"1.251988ms","error":"dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}'
        times: 5
        first: 1799153807.6614
        last: 1799153810.3943
      - !evidence.LogGroup {key: &id036 'port check: rejected connection on peer endpoint: bad certificate', topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=10.89.120.12:45852 server-name=db-0.db-peers.case-27780.svc.cluster.local)', error: 'remote error: tls: bad certificate', example: &id047 '{"level":"warn","ts":"2027-01-05T12:56:47.720815Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:45852","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}', times: 4, first: 1799153795.7079, last: 1799153807.7208}
      - !evidence.LogGroup
        key: 'peers: : i/o timeout'
        topic: !evidence.LogTopic PEERS
        text: 'failed to get version: Get "https://db-2.db-peers.case-27780.svc.cluster.local:2380/version": dial tcp 10.89.120.14:2380: i/o timeout (remote-member-id=506b42daaff24813)'
        error: 'Get "https://db-2.db-peers.case-27780.svc.cluster.local:2380/version": dial tcp 10.89.120.14:2380: i/o timeout'
        example: &id052 '{"level":"warn","ts":"2027-01-05T12:57:01.735290Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": dial tcp 10.89.120.14:2380: i/o timeout"}'
        times: 4
        first: 1799153821.621
        last: 1799153821.7353
      - !evidence.LogGroup
        key: &id037 'port check: rejected connection on peer endpoint: client didn''t provide a certificate'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:58416 server-name=db-0.db-peers.case-27780.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id054 '{"level":"warn","ts":"2027-01-05T12:57:33.276377Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:58416","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 1
        first: 1799153853.2764
        last: 1799153853.2764
    db-1: !evidence.NodeEvidence
      probes: *id020
      addresses: [10.89.120.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::980b:25ff:feb6:a090']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id021
        unlimited: *id022
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id023, free: 75647512576, size: 270553174016, free_inodes: 16226539, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.6751, 1.0052]
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 logs --tail=100 db-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-1
        workload: *id024
        created_at: 1799153753.0
        address: 10.89.120.12
        is_ready: true
        containers: *id025
        events: [!pods.PodEvent {reason: FailedScheduling, message: *id018, at: 1799153753.7904}, !pods.PodEvent {reason: FailedScheduling, message: *id018, at: 1799153753.9554}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-27780/db-1 to kubelab, at: 1799153754.1616}, *id026, *id027, *id028]
        claims: [data-db-1]
        probes: *id029
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id030
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"9972065158685243980","member_id":"6872171460138248733","revision":"8","raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: *id031
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate specifies an incompatible key usage (remote-addr=10.89.120.15:57574 server-name=db-1.db-peers.case-27780.svc.cluster.local)'
        error: *id032
        example: '{"level":"warn","ts":"2027-01-05T12:57:34.273397Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.15:57574","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
        times: 688
        first: 1799153820.8788
        last: 1799153854.2734
      - !evidence.LogGroup
        key: *id033
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca") (remote-addr=10.89.120.13:38218 server-name=db-1.db-peers.case-27780.svc.cluster.local)'
        error: *id019
        example: &id055 '{"level":"warn","ts":"2027-01-05T12:56:44.213596Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.13:38218","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
        times: 247
        first: 1799153792.3046
        last: 1799153804.2136
      - !evidence.LogGroup
        key: *id034
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: "10.89.120.14" does not match any of DNSNames ["db-0.db-peers.case-27780.svc.cluster.local" "db-1.db-peers.case-27780.svc.cluster.local" "db-2.db-peers.case-27780.svc.cluster.local" "localhost"] (lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host) (remote-addr=10.89.120.14:34654 server-name=db-1.db-peers.case-27780.svc.cluster.local ip-addresses=[] dns-names=[''db-0.db-peers.case-27780.svc.cluster.local'', ''db-1.db-peers.case-27780.svc.cluster.local'', ''db-2.db-peers.case-27780.svc.cluster.local'', ''localhost''])'
        error: *id035
        example: &id056 '{"level":"warn","ts":"2027-01-05T12:56:47.736799Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.14:34654","server-name":"db-1.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"tls: \"10.89.120.14\" does not match any of DNSNames [\"db-0.db-peers.case-27780.svc.cluster.local\" \"db-1.db-peers.case-27780.svc.cluster.local\" \"db-2.db-peers.case-27780.svc.cluster.local\" \"localhost\"] (lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)"}'
        times: 16
        first: 1799153807.032
        last: 1799153807.7368
      - !evidence.LogGroup
        key: 'peers: : ECDSA verification failure#peer-ca"'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "x509: ECDSA verification failure" while trying to verify candidate authority certificate "peer-ca") (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=6f30d419c1fef152 rtt=1.723482ms)'
        error: *id019
        example: &id057 '{"level":"warn","ts":"2027-01-05T12:56:50.716556Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"1.723482ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}'
        times: 10
        first: 1799153795.7089
        last: 1799153810.7166
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream Message remote-peer-id=506b42daaff24813), error: '', example: &id060 '{"level":"warn","ts":"2027-01-05T12:57:04.044083Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813"}', times: 9, first: 1799153807.8138, last: 1799153824.0441}
      - !evidence.LogGroup {key: *id036, topic: !evidence.LogTopic PORT_CHECK, text: 'rejected connection on peer endpoint: remote error: tls: bad certificate (remote-addr=10.89.120.10:57370 server-name=db-1.db-peers.case-27780.svc.cluster.local)', error: 'remote error: tls: bad certificate', example: &id059 '{"level":"warn","ts":"2027-01-05T12:56:51.430154Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.10:57370","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}', times: 5, first: 1799153795.3924, last: 1799153811.4302}
      - !evidence.LogGroup {key: 'peers: : bad certificate', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: bad certificate (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=6f30d419c1fef152 rtt=9.239369ms)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2027-01-05T12:57:30.731751Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"9.239369ms","error":"remote error: tls: bad certificate"}', times: 4, first: 1799153845.7287, last: 1799153850.7318}
      - !evidence.LogGroup
        key: *id037
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:58428 server-name=db-1.db-peers.case-27780.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id061 '{"level":"warn","ts":"2027-01-05T12:57:33.322535Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:58428","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 2
        first: 1799153793.6875
        last: 1799153853.3225
      - !evidence.LogGroup {key: 'slow: apply request took too long: ', topic: !evidence.LogTopic SLOW, text: 'apply request took too long (took=150.597004ms expected-duration=100ms prefix=read-only range  request=key:"health"  response=range_response_count:0 size:4)', error: '', example: &id062 '{"level":"warn","ts":"2027-01-05T12:57:33.934125Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"150.597004ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"range_response_count:0 size:4"}', times: 2, first: 1799153794.4282, last: 1799153853.9341}
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=506b42daaff24813 rtt=0s)'
        error: *id038
        example: &id058 '{"level":"warn","ts":"2027-01-05T12:56:50.727135Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}'
        times: 2
        first: 1799153810.7229
        last: 1799153810.7271
    db-2: !evidence.NodeEvidence
      probes: *id020
      addresses: [10.89.120.15]
      loopbacks: [127.0.0.1, '::1', 'fe80::4488:85ff:fe6a:8bef']
      sockets: *id039
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id021
        unlimited: *id022
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id023, free: 75647332352, size: 270553174016, free_inodes: 16226549, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.8577, 1.716]
      starts:
      - !evidence.Start
        settings: {peer-cert-file: /tls/tls.crt, peer-key-file: /tls/tls.key, peer-trusted-ca-file: /tls/ca.crt, etcd-version: 3.5.36, name: db-2, data-dir: /store/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'https://db-2.db-peers.case-27780.svc.cluster.local:2380', listen-peer-urls: 'https://0.0.0.0:2380', advertise-client-urls: 'http://db-2.db-peers.case-27780.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153827.8797
        member_id: 506b42daaff24813
        cluster_id: 8a63e46d747bba4c
        began_at: 1799153820.8027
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
          initial-advertise-peer-urls: https://db-2.db-peers.case-27780.svc.cluster.local:2380
          listen-peer-urls: https://0.0.0.0:2380
          advertise-client-urls: http://db-2.db-peers.case-27780.svc.cluster.local:2379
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
          advertise-client-urls: http://db-2.db-peers.case-27780.svc.cluster.local:2379
          data-dir: /store/data
          initial-advertise-peer-urls: https://db-2.db-peers.case-27780.svc.cluster.local:2380
          initial-cluster: *id015
          initial-cluster-state: new
          listen-client-urls: http://0.0.0.0:2379
          listen-peer-urls: https://0.0.0.0:2380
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
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 logs --tail=100 db-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-2
        workload: *id024
        created_at: 1799153819.0
        address: 10.89.120.15
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153820.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-27780/db-2 to kubelab, at: 1799153819.8688}
        - !pods.PodEvent {reason: Pulled, message: *id040, at: 1799153820.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153820.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153820.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.15:2379/health": dial tcp 10.89.120.15:2379: connect: connection refused', at: 1799153820.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.15:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1799153827.0}
        claims: [data-db-2]
        probes: *id029
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id030
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"9972065158685243980","member_id":"5794798852564469779","revision":"8","raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: *id031
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate specifies an incompatible key usage (remote-addr=10.89.120.10:49786 server-name=db-2.db-peers.case-27780.svc.cluster.local)'
        error: *id032
        example: '{"level":"warn","ts":"2027-01-05T12:57:35.106248Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.10:49786","server-name":"db-2.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
        times: 68
        first: 1799153823.4093
        last: 1799153855.1062
      - !evidence.LogGroup {key: 'peers: : bad certificate', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: bad certificate (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=6f30d419c1fef152 rtt=0s)', error: 'remote error: tls: bad certificate', example: '{"level":"warn","ts":"2027-01-05T12:57:30.889359Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"6f30d419c1fef152","rtt":"0s","error":"remote error: tls: bad certificate"}', times: 26, first: 1799153821.7406, last: 1799153850.8894}
      - !evidence.LogGroup {key: 'other: serving /health false; Range fails: context canceled', topic: !evidence.LogTopic OTHER, text: 'serving /health false; Range fails: context canceled', error: context canceled, example: &id042 '{"level":"warn","ts":"2027-01-05T12:57:07.889883Z","caller":"etcdhttp/health.go:263","msg":"serving /health false; Range fails","error":"context canceled"}', times: 2, first: 1799153827.8891, last: 1799153827.8899}
      - !evidence.LogGroup {key: 'other: /health error: ', topic: !evidence.LogTopic OTHER, text: '/health error (output={"health":"false","reason":"RANGE ERROR:context canceled"} status-code=503)', error: '', example: &id043 '{"level":"warn","ts":"2027-01-05T12:57:07.892455Z","caller":"etcdhttp/health.go:120","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RANGE ERROR:context canceled\"}","status-code":503}', times: 2, first: 1799153827.8923, last: 1799153827.8925}
      - !evidence.LogGroup {key: 'slow: apply request took too long: ', topic: !evidence.LogTopic SLOW, text: 'apply request took too long (took=905.753813ms expected-duration=100ms prefix=read-only range  request=key:"health"  response=range_response_count:0 size:4)', error: '', example: &id045 '{"level":"warn","ts":"2027-01-05T12:57:34.727256Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"905.753813ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"range_response_count:0 size:4"}', times: 2, first: 1799153854.1534, last: 1799153854.7273}
      - !evidence.LogGroup
        key: 'waiting: failed to publish local member to cluster through raft: request timed out, possibly due to connection lost'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: etcdserver: request timed out, possibly due to connection lost (local-member-attributes={Name:db-2 ClientURLs:[http://db-2.db-peers.case-27780.svc.cluster.local:2379]} request-path=/0/members/506b42daaff24813/attributes publish-timeout=7s)'
        error: 'etcdserver: request timed out, possibly due to connection lost'
        example: &id041 '{"level":"warn","ts":"2027-01-05T12:57:07.859637Z","caller":"etcdserver/server.go:2203","msg":"failed to publish local member to cluster through raft","local-member-id":"506b42daaff24813","local-member-attributes":"{Name:db-2 ClientURLs:[http://db-2.db-peers.case-27780.svc.cluster.local:2379]}","request-path":"/0/members/506b42daaff24813/attributes","publish-timeout":"7s","error":"etcdserver: request timed out, possibly due to connection lost"}'
        times: 1
        first: 1799153827.8596
        last: 1799153827.8596
      - !evidence.LogGroup
        key: *id037
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:58438 server-name=db-2.db-peers.case-27780.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id044 '{"level":"warn","ts":"2027-01-05T12:57:33.378990Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:58438","server-name":"db-2.db-peers.case-27780.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 1
        first: 1799153853.379
        last: 1799153853.379
      - !evidence.LogGroup {key: 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=5193673903689736212 retry-timeout=500ms)', error: '', example: '{"level":"warn","ts":"2027-01-05T12:57:34.655774Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":5193673903689736212,"retry-timeout":"500ms"}', times: 1, first: 1799153854.6558, last: 1799153854.6558}
      - !evidence.LogGroup
        key: 'slow: request stats of a slow call: '
        topic: !evidence.LogTopic SLOW
        text: request stats of a slow call (start time=2027-01-05T12:57:33.821435Z time spent=905.902667ms remote=127.0.0.1:56412 response type=/etcdserverpb.KV/Range request count=0 request size=8 response count=0 response size=27 request content=key:"health" )
        error: ''
        example: &id046 '{"level":"warn","ts":"2027-01-05T12:57:34.727351Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2027-01-05T12:57:33.821435Z","time spent":"905.902667ms","remote":"127.0.0.1:56412","response type":"/etcdserverpb.KV/Range","request count":0,"request size":8,"response count":0,"response size":27,"request content":"key:\"health\" "}'
        times: 1
        first: 1799153854.7274
        last: 1799153854.7274
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://db-0.db-peers.case-27780.svc.cluster.local:2379', name: db-0, health: true, took: 0.5226}, !health.EndpointHealth {endpoint: 'http://db-1.db-peers.case-27780.svc.cluster.local:2379', name: db-1, health: true, took: 0.5126}, !health.EndpointHealth {endpoint: 'http://db-2.db-peers.case-27780.svc.cluster.local:2379', name: db-2, health: true, took: 1.1415}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  506b42daaff24813: !logs.Log
    recent:
    - [1799153820.8028, '{"level":"warn","ts":"2027-01-05T12:57:00.802842Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153820.8403, '{"level":"warn","ts":"2027-01-05T12:57:00.840282Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153821.7988, '{"level":"warn","ts":"2027-01-05T12:57:01.798840Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"5f5edb885d1e2a1d","error":"failed to dial 5f5edb885d1e2a1d on stream Message (remote error: tls: bad certificate)"}']
    - [1799153827.8596, *id041]
    - [1799153827.8899, *id042]
    - [1799153827.8925, *id043]
    - [1799153853.379, *id044]
    - [1799153854.1534, '{"level":"warn","ts":"2027-01-05T12:57:34.153364Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"355.754091ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    - [1799153854.7273, *id045]
    - [1799153854.7274, *id046]
    - [1799153855.7966, '{"level":"warn","ts":"2027-01-05T12:57:35.796612Z","caller":"etcdserver/v3_server.go:1001","msg":"ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader","received-request-id":5193673903689736213}']
    - [1799153855.9034, '{"level":"warn","ts":"2027-01-05T12:57:35.903430Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"0s","error":"remote error: tls: bad certificate"}']
    - [1799153855.9123, '{"level":"warn","ts":"2027-01-05T12:57:35.912328Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"6f30d419c1fef152","rtt":"0s","error":"remote error: tls: bad certificate"}']
    - [1799153856.4645, '{"level":"warn","ts":"2027-01-05T12:57:36.464528Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2027-01-05T12:57:35.049362Z","time spent":"1.415159815s","remote":"127.0.0.1:56412","response type":"/etcdserverpb.Maintenance/Alarm","request count":-1,"request size":-1,"response count":-1,"response size":-1,"request content":""}']
    - [1799153857.1754, '{"level":"warn","ts":"2027-01-05T12:57:37.175425Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":5193673903689736216,"retry-timeout":"500ms"}']
    - [1799153857.3835, '{"level":"warn","ts":"2027-01-05T12:57:37.383548Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"1.586938687s","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    - [1799153858.6114, '{"level":"warn","ts":"2027-01-05T12:57:38.611392Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.10:50256","server-name":"db-2.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}']
    startup_error: ''
    slow_clients: ['127.0.0.1 (the member''s own host, or a tunnel): health: 1 request, 27 B returned', 'address not logged: no key: 1 request, 8 B returned']
  6f30d419c1fef152: !logs.Log
    recent:
    - [1799153755.3514, '{"level":"warn","ts":"2027-01-05T12:55:55.351442Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153755.3741, '{"level":"warn","ts":"2027-01-05T12:55:55.374128Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153756.4325, '{"level":"warn","ts":"2027-01-05T12:55:56.432539Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)"}']
    - [1799153759.4848, '{"level":"warn","ts":"2027-01-05T12:55:59.484783Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (peer 506b42daaff24813 failed to find local node 6f30d419c1fef152)"}']
    - [1799153803.6446, '{"level":"warn","ts":"2027-01-05T12:56:43.644598Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153803.6447, '{"level":"warn","ts":"2027-01-05T12:56:43.644666Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153805.3927, '{"level":"warn","ts":"2027-01-05T12:56:45.392699Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"2.039564ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153807.6614, '{"level":"warn","ts":"2027-01-05T12:56:47.661376Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153807.6624, '{"level":"warn","ts":"2027-01-05T12:56:47.662437Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153807.7208, *id047]
    - - 1799153807.7666
      - *id048
    - [1799153807.8005, '{"level":"warn","ts":"2027-01-05T12:56:47.800547Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to write 506b42daaff24813 on pipeline (dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)"}']
    - [1799153807.9086, '{"level":"warn","ts":"2027-01-05T12:56:47.908562Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (EOF)"}']
    - [1799153810.394, '{"level":"warn","ts":"2027-01-05T12:56:50.393955Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"2.039564ms","error":"dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153810.3943, *id049]
    - [1799153811.7466, *id050]
    - [1799153815.399, *id051]
    - [1799153818.2175, '{"level":"warn","ts":"2027-01-05T12:56:58.217542Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153818.2609, '{"level":"warn","ts":"2027-01-05T12:56:58.260878Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153818.2766, '{"level":"warn","ts":"2027-01-05T12:56:58.276573Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (read tcp 10.89.120.10:58668->10.89.120.14:2380: read: connection reset by peer)"}']
    - [1799153818.374, '{"level":"warn","ts":"2027-01-05T12:56:58.373969Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813"}']
    - [1799153821.621, '{"level":"warn","ts":"2027-01-05T12:57:01.620962Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream MsgApp v2 (dial tcp 10.89.120.14:2380: i/o timeout)"}']
    - [1799153821.6625, '{"level":"warn","ts":"2027-01-05T12:57:01.662482Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (dial tcp 10.89.120.14:2380: i/o timeout)"}']
    - [1799153821.7345, '{"level":"warn","ts":"2027-01-05T12:57:01.734527Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": dial tcp 10.89.120.14:2380: i/o timeout"}']
    - [1799153821.7353, *id052]
    - [1799153823.7223, '{"level":"warn","ts":"2027-01-05T12:57:03.722252Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to heartbeat 506b42daaff24813 on stream MsgApp v2 (write tcp 10.89.120.10:2380->10.89.120.14:39410: write: broken pipe)"}']
    - [1799153823.7288, *id053]
    - [1799153853.2764, *id054]
    - [1799153853.9279, '{"level":"warn","ts":"2027-01-05T12:57:33.927909Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"125.202067ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"range_response_count:0 size:4"}']
    - [1799153854.6952, '{"level":"warn","ts":"2027-01-05T12:57:34.695236Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"200.054674ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    - [1799153855.4811, '{"level":"warn","ts":"2027-01-05T12:57:35.481051Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"5f5edb885d1e2a1d","rtt":"5.13275ms","error":"remote error: tls: bad certificate"}']
    - [1799153855.4922, '{"level":"warn","ts":"2027-01-05T12:57:35.492181Z","caller":"etcdserver/raft.go:428","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"506b42daaff24813","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"10.625961ms"}']
    - [1799153857.5184, '{"level":"warn","ts":"2027-01-05T12:57:37.518361Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to write 506b42daaff24813 on pipeline (remote error: tls: bad certificate)"}']
    - [1799153858.6026, '{"level":"warn","ts":"2027-01-05T12:57:38.602579Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": remote error: tls: bad certificate"}']
    - [1799153858.6079, '{"level":"warn","ts":"2027-01-05T12:57:38.607934Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": remote error: tls: bad certificate"}']
    - [1799153858.9858, '{"level":"warn","ts":"2027-01-05T12:57:38.985836Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.15:44960","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}']
    startup_error: ''
    slow_clients: ['address not logged: health: 1 request, 4 B returned', 'address not logged: no key: 1 request, 4 B returned']
  5f5edb885d1e2a1d: !logs.Log
    recent:
    - [1799153755.6809, '{"level":"warn","ts":"2027-01-05T12:55:55.680950Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153755.6943, '{"level":"warn","ts":"2027-01-05T12:55:55.694261Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153760.7065, '{"level":"warn","ts":"2027-01-05T12:56:00.706548Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"dial tcp 10.89.120.11:2380: connect: connection refused"}']
    - [1799153760.7067, '{"level":"warn","ts":"2027-01-05T12:56:00.706725Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"dial tcp 10.89.120.11:2380: connect: connection refused"}']
    - [1799153804.2136, *id055]
    - [1799153805.7131, '{"level":"warn","ts":"2027-01-05T12:56:45.713100Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153805.7132, '{"level":"warn","ts":"2027-01-05T12:56:45.713222Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - - 1799153807.7368
      - *id056
    - [1799153807.8138, '{"level":"warn","ts":"2027-01-05T12:56:47.813756Z","caller":"rafthttp/stream.go:265","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813"}']
    - [1799153807.8141, '{"level":"warn","ts":"2027-01-05T12:56:47.814072Z","caller":"rafthttp/stream.go:265","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813"}']
    - [1799153807.8398, '{"level":"warn","ts":"2027-01-05T12:56:47.839776Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (EOF)"}']
    - [1799153810.7166, *id057]
    - [1799153810.7229, '{"level":"warn","ts":"2027-01-05T12:56:50.722895Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153810.7271, *id058]
    - [1799153811.4302, *id059]
    - [1799153818.1936, '{"level":"warn","ts":"2027-01-05T12:56:58.193624Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153818.2051, '{"level":"warn","ts":"2027-01-05T12:56:58.205096Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153818.2655, '{"level":"warn","ts":"2027-01-05T12:56:58.265508Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream MsgApp v2 (peer 506b42daaff24813 failed to find local node 5f5edb885d1e2a1d)"}']
    - [1799153824.0434, '{"level":"warn","ts":"2027-01-05T12:57:04.043356Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to heartbeat 506b42daaff24813 on stream MsgApp v2 (write tcp 10.89.120.12:2380->10.89.120.14:34672: write: broken pipe)"}']
    - [1799153824.0436, '{"level":"warn","ts":"2027-01-05T12:57:04.043574Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813"}']
    - [1799153824.0441, *id060]
    - [1799153853.3225, *id061]
    - [1799153853.9341, *id062]
    - [1799153854.8758, '{"level":"warn","ts":"2027-01-05T12:57:34.875800Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":3034760832302329150,"retry-timeout":"500ms"}']
    - [1799153854.8797, '{"level":"warn","ts":"2027-01-05T12:57:34.879731Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"539.280503ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    - [1799153854.9789, '{"level":"warn","ts":"2027-01-05T12:57:34.978887Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2027-01-05T12:57:34.455940Z","time spent":"522.928525ms","remote":"127.0.0.1:56408","response type":"/etcdserverpb.Maintenance/Alarm","request count":-1,"request size":-1,"response count":-1,"response size":-1,"request content":""}']
    - [1799153855.7323, '{"level":"warn","ts":"2027-01-05T12:57:35.732296Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"9.239369ms","error":"remote error: tls: bad certificate"}']
    - [1799153856.3694, '{"level":"warn","ts":"2027-01-05T12:57:36.369359Z","caller":"etcdserver/v3_server.go:1001","msg":"ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader","received-request-id":3034760832302329152}']
    - [1799153858.9667, '{"level":"warn","ts":"2027-01-05T12:57:38.966675Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.15:56402","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}']
    startup_error: ''
    slow_clients: ['address not logged: no key: 1 request, 8 B returned', '127.0.0.1 (the member''s own host, or a tunnel): no key: 1 request, 0 B returned']
