about: The peer CRL in the Secret revokes the peer certificate, and db-2 was restarted.
expected:
  first: critical tls-fails confirmed
  members:
  - db-1
  - db-2
  manual: replace key tls.crt of secret/db-peer-tls and its private key with a new pair

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/case-27780
    rows:
    - !cluster.EndpointRow
      endpoint: http://db-0.db-peers.case-27780.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9972065158685243980, member_id: 8012136944186093906, revision: 14, raft_term: 3, version: 3.5.36, db_size: 20480, leader: 8012136944186093906, raft_index: 39, raft_applied_index: 39, db_size_in_use: 16384}, reason: '', rtt: 0.1325, read_at: 18049.1495, answered_at: 18049.1495, mean_rtt: 0.0832, rtt_step: 0.1, answering_since: 18041.1929}
      member: &id005 !cluster.Member {id: 8012136944186093906, name: db-0, peer_urls: &id001 ['https://db-0.db-peers.case-27780.svc.cluster.local:2380'], client_urls: ['http://db-0.db-peers.case-27780.svc.cluster.local:2379']}
      node: &id008 !cluster.Node
        name: db-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · 2m old · on kubelab · PVC data-db-0 8Gi
        member_name: db-0
        peer_urls: *id001
        client_urls: ['http://db-0.db-peers.case-27780.svc.cluster.local:2379']
        run: 554a6d91-637b-4863-b050-18dd37ffacf9/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, 2m old], [Kubernetes node, kubelab], [pod address, 10.89.120.10], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-0 8Gi], [StatefulSet, 'db: 3 wanted, 3 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, 2m], [PVC, data-db-0 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 describe pod db-0
        kubectl: &id003 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-1.db-peers.case-27780.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9972065158685243980, member_id: 6872171460138248733, revision: 14, raft_term: 3, version: 3.5.36, db_size: 36864, leader: 8012136944186093906, raft_index: 39, raft_applied_index: 39, db_size_in_use: 16384}, reason: '', rtt: 0.0813, read_at: 18049.0991, answered_at: 18049.0991, mean_rtt: 0.1178, rtt_step: 0.2, answering_since: 18041.2902}
      member: &id006 !cluster.Member {id: 6872171460138248733, name: db-1, peer_urls: &id002 ['https://db-1.db-peers.case-27780.svc.cluster.local:2380'], client_urls: ['http://db-1.db-peers.case-27780.svc.cluster.local:2379']}
      node: &id009 !cluster.Node
        name: db-1
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · 2m old · on kubelab · PVC data-db-1 8Gi
        member_name: db-1
        peer_urls: *id002
        client_urls: ['http://db-1.db-peers.case-27780.svc.cluster.local:2379']
        run: c977b07b-d2ae-4db6-a16b-cbac70a91ad5/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, 2m old], [Kubernetes node, kubelab], [pod address, 10.89.120.12], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-1 8Gi], [StatefulSet, 'db: 3 wanted, 3 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, 2m], [PVC, data-db-1 8Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 describe pod db-1
        kubectl: *id003
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-2.db-peers.case-27780.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9972065158685243980, member_id: 5794798852564469779, revision: 14, raft_term: 3, version: 3.5.36, db_size: 24576, leader: 8012136944186093906, raft_index: 38, raft_applied_index: 38, db_size_in_use: 16384}, reason: '', rtt: 0.0811, read_at: 18049.1123, answered_at: 18049.1123, mean_rtt: 0.1198, rtt_step: 0.2, answering_since: 18041.1761}
      member: &id007 !cluster.Member {id: 5794798852564469779, name: db-2, peer_urls: &id004 ['https://db-2.db-peers.case-27780.svc.cluster.local:2380'], client_urls: ['http://db-2.db-peers.case-27780.svc.cluster.local:2379']}
      node: &id010 !cluster.Node
        name: db-2
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-2 8Gi
        member_name: db-2
        peer_urls: *id004
        client_urls: ['http://db-2.db-peers.case-27780.svc.cluster.local:2379']
        run: 3089eea7-3e55-414e-a6ac-bc893253d705/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.16], [image, 'localhost/etcd:v3.5.36'], [PVC, data-db-2 8Gi], [StatefulSet, 'db: 3 wanted, 3 ready, 3 updated']]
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
    taken_at: 18049.4783
    wall_time: 1799153917.1101
    seq: 35
    history: [[18041.1761, 14]]
    provider_note: case-27780/db 3/3 ready
    place: kube:28e5a53a-3c4e-49b1-b7ff-d32671f2a0ee
    measures:
      http://db-2.db-peers.case-27780.svc.cluster.local:2379: !measures.Measures
        at: 18049.117
        member: 506b42daaff24813
        started: 1799153880.19
        uptime: 36.4026
        seconds: 7.7459
        fsync: 0.128
        slow_fsyncs: [0, 2]
        round_trips: {5f5edb885d1e2a1d: 0.0, 6f30d419c1fef152: 0.0182}
        slow_round_trips: {6f30d419c1fef152: 0, 5f5edb885d1e2a1d: 0}
        active_peers: !set []
        lost_messages: {6f30d419c1fef152: 0.2582}
        proposals: 0.2582
        calls: 10.0
        size: 24576.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 67334144.0
        own_memory: 38840600.0
        files: 33.0
        max_files: 20000.0
        received: 1.0328
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.1562, 0.2512]
        traffic:
        - !traffic.Traffic {seconds: 7.7459, methods: {Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 9}, ours: {OK: 8}}, Alarm: !traffic.Calls {open: 1, timed: 2, spent: 0.0001, is_apply_time: true}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 1}, received: 8.0, sent: 558.0, cpu: 0.94}
        - !traffic.Traffic {seconds: 36.4026, methods: {Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 10}, ours: {OK: 10}}, Alarm: !traffic.Calls {open: 1, timed: 2, spent: 0.0001, is_apply_time: true}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 33}, received: 8.0, sent: 617.0, cpu: 4.88}
        served_since: 18048.5253
      http://db-0.db-peers.case-27780.svc.cluster.local:2379: !measures.Measures
        at: 18049.1548
        member: 6f30d419c1fef152
        started: 1799153754.67
        uptime: 162.0364
        seconds: 7.5318
        fsync: 0.032
        slow_fsyncs: [0, 3]
        round_trips: {506b42daaff24813: 0.026, 5f5edb885d1e2a1d: 0.0161}
        slow_round_trips: {5f5edb885d1e2a1d: 0, 506b42daaff24813: 0}
        active_peers: !set [5f5edb885d1e2a1d]
        proposals: 0.3983
        calls: 12.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 55160832.0
        own_memory: 45086984.0
        files: 36.0
        max_files: 20000.0
        received: 1.0622
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.0803, 0.2133]
        traffic:
        - !traffic.Traffic {seconds: 7.5318, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 11}}}, held: &id011 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 3}, received: 8.0, sent: 1486.0, cpu: 0.58}
        - !traffic.Traffic
          seconds: 64.1227
          methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0001, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 10}, ours: {OK: 2}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0007, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 6}}, Status: !traffic.Calls {codes: {OK: 25}, ours: {OK: 5}}, UserList: !traffic.Calls {codes: {OK: 1}}}
          held: *id011
          received: 78.0
          sent: 6158.0
          cpu: 4.21
        - !traffic.Traffic
          seconds: 162.0364
          methods: {Alarm: !traffic.Calls {codes: {OK: 5}, timed: 12, spent: 0.0007, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 18}, ours: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 5}, timed: 13, spent: 0.0012, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 13}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 54}, ours: {OK: 13}}, UserList: !traffic.Calls {codes: {OK: 2}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 36}
          received: 175.0
          sent: 11673.0
          cpu: 9.96
        served_since: 18048.5363
      http://db-1.db-peers.case-27780.svc.cluster.local:2379: !measures.Measures
        at: 18049.1041
        member: 5f5edb885d1e2a1d
        started: 1799153755.0
        uptime: 161.6729
        seconds: 7.5136
        fsync: 0.016
        slow_fsyncs: [0, 2]
        round_trips: {506b42daaff24813: 0.0136, 6f30d419c1fef152: 0.0286}
        slow_round_trips: {6f30d419c1fef152: 0, 506b42daaff24813: 0}
        active_peers: !set [6f30d419c1fef152]
        proposals: 0.2662
        calls: 10.0
        size: 36864.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 55529472.0
        own_memory: 44550424.0
        files: 29.0
        max_files: 20000.0
        received: 1.0647
        watchers: 0.0
        slow_watchers: 0.0
        keys: 2.0
        compact_revision: -1.0
        clock: [-0.0631, 0.264]
        traffic:
        - !traffic.Traffic {seconds: 7.5136, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 8}, ours: {OK: 8}}}, held: &id012 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: -1}, received: 8.0, sent: 526.0, cpu: 0.72}
        - !traffic.Traffic
          seconds: 64.1117
          methods: {Alarm: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0001, is_apply_time: true}, MemberList: !traffic.Calls {codes: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 2}, timed: 6, spent: 0.0004, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 5}}, Status: !traffic.Calls {codes: {OK: 24}, ours: {OK: 2}}}
          held: *id012
          received: 60.0
          sent: 2543.0
          cpu: 4.75
        - !traffic.Traffic
          seconds: 161.6729
          methods: {Alarm: !traffic.Calls {codes: {OK: 5}, timed: 12, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 6}}, Put: !traffic.Calls {codes: {OK: 4}, timed: 13, spent: 0.0009, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 11}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 53}, ours: {OK: 10}}}
          held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 29}
          received: 128.0
          sent: 6277.0
          cpu: 9.48
        served_since: 18048.5605
    facts: !facts.ClusterFacts
      settings: {db-0: !member.MemberSettings {values: {}}, db-1: !member.MemberSettings {values: {}}, db-2: !member.MemberSettings {values: {}}}
      unchecked: &id015
      - !facts.Unchecked {check: certificates, member: db-0, reason: 'peer certificate: https://db-0.db-peers.case-27780.svc.cluster.local:2380 presented no certificate: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-0, reason: &id013 'the TLS files of a pod are not read, because they are stored with its private keys'}
      - !facts.Unchecked {check: certificates, member: db-1, reason: 'peer certificate: https://db-1.db-peers.case-27780.svc.cluster.local:2380 presented no certificate: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-1, reason: *id013}
      - !facts.Unchecked {check: certificates, member: db-2, reason: 'peer certificate: https://db-2.db-peers.case-27780.svc.cluster.local:2380 presented no certificate: [SSL: SSLV3_ALERT_HANDSHAKE_FAILURE] sslv3 alert handshake failure (_ssl.c:992)'}
      - !facts.Unchecked {check: certificates, member: db-2, reason: *id013}
      valid_since: 1799153905.9694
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
    valid_since: 1799153905.9694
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
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id019 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id020 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: &id021 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75631833088, size: 270553174016, free_inodes: 16226561, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.8458, 1.656]
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 logs --tail=100 db-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-0
        workload: &id022 !pods.Workload {manifest: !pods.Manifest {namespace: case-27780, name: db, container: etcd, cluster: *id003}, service: db-peers, selector: app=db, is_ordered: false, rolls_out: true, services: [!pods.Service {name: db-peers, is_headless: true, publishes_unready: true, selector: app=db, selects_pods: true, client_target: 2379}]}
        created_at: 1799153753.0
        address: 10.89.120.10
        is_ready: true
        containers: &id023 [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153755.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: FailedScheduling, message: &id017 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153753.3908}, !pods.PodEvent {reason: FailedScheduling, message: *id017, at: 1799153753.8359}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-27780/db-0 to kubelab, at: 1799153753.9335}, &id024 !pods.PodEvent {reason: Pulled, message: &id035 'Container image "localhost/etcd:v3.5.36" already present on machine', at: 1799153755.0}, &id025 !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153755.0}, &id026 !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153755.0}]
        claims: [data-db-0]
        probes: &id027 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 3, patience: 6}}
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: &id028 {/tls/tls.crt: [[secret/db-peer-tls, tls.crt]], /tls/ca.crt: [[secret/db-peer-tls, ca.crt]], /tls/tls.key: [[secret/db-peer-tls, tls.key]], /tls/crl: [[secret/db-peer-tls, crl]]}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"9972065158685243980","member_id":"8012136944186093906","revision":"14","raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: &id031 'port check: rejected connection on peer endpoint: certificate specifies an incompatible key usage'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate specifies an incompatible key usage (remote-addr=10.89.120.15:46566 server-name=db-0.db-peers.case-27780.svc.cluster.local)'
        error: &id032 'tls: failed to verify certificate: x509: certificate specifies an incompatible key usage'
        example: &id037 '{"level":"warn","ts":"2027-01-05T12:57:48.236884Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.15:46566","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
        times: 855
        first: 1799153824.5393
        last: 1799153868.2369
      - !evidence.LogGroup {key: 'peers: : bad certificate', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: bad certificate (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=5f5edb885d1e2a1d rtt=5.13275ms)', error: 'remote error: tls: bad certificate', example: &id036 '{"level":"warn","ts":"2027-01-05T12:57:45.489423Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"5f5edb885d1e2a1d","rtt":"5.13275ms","error":"remote error: tls: bad certificate"}', times: 47, first: 1799153825.7577, last: 1799153865.4894}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'failed to get version: Get "https://db-2.db-peers.case-27780.svc.cluster.local:2380/version": EOF (remote-member-id=506b42daaff24813)', error: 'Get "https://db-2.db-peers.case-27780.svc.cluster.local:2380/version": EOF', example: &id039 '{"level":"warn","ts":"2027-01-05T12:58:37.413224Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": EOF"}', times: 36, first: 1799153876.8653, last: 1799153917.4132}
      - !evidence.LogGroup
        key: &id029 'port check: rejected connection on peer endpoint: certificate serial # revoked'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: transport: certificate serial 049e9460e663336cc26a68fe9c1ef30d95b7945c revoked (remote-addr=10.89.120.16:43606 server-name=db-0.db-peers.case-27780.svc.cluster.local ip-addresses=[] dns-names=[''db-0.db-peers.case-27780.svc.cluster.local'', ''db-1.db-peers.case-27780.svc.cluster.local'', ''db-2.db-peers.case-27780.svc.cluster.local'', ''localhost''])'
        error: &id030 'transport: certificate serial 049e9460e663336cc26a68fe9c1ef30d95b7945c revoked'
        example: '{"level":"warn","ts":"2027-01-05T12:58:37.421282Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.16:43606","server-name":"db-0.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"transport: certificate serial 049e9460e663336cc26a68fe9c1ef30d95b7945c revoked"}'
        times: 20
        first: 1799153889.3764
        last: 1799153917.4213
      - !evidence.LogGroup
        key: 'slow: leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk: '
        topic: !evidence.LogTopic SLOW
        text: leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk (to=506b42daaff24813 heartbeat-interval=100ms expected-duration=200ms exceeded-duration=10.625961ms)
        error: ''
        example: '{"level":"warn","ts":"2027-01-05T12:57:35.492181Z","caller":"etcdserver/raft.go:428","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"506b42daaff24813","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"10.625961ms"}'
        times: 4
        first: 1799153854.4277
        last: 1799153855.4922
      - !evidence.LogGroup
        key: &id033 'port check: rejected connection on peer endpoint: client didn''t provide a certificate'
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:33374 server-name=db-0.db-peers.case-27780.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id040 '{"level":"warn","ts":"2027-01-05T12:58:37.546081Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:33374","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 2
        first: 1799153853.2764
        last: 1799153917.5461
      - !evidence.LogGroup {key: 'slow: apply request took too long: ', topic: !evidence.LogTopic SLOW, text: 'apply request took too long (took=200.054674ms expected-duration=100ms prefix=read-only range  request=limit:1 keys_only:true  response=range_response_count:0 size:4)', error: '', example: '{"level":"warn","ts":"2027-01-05T12:57:34.695236Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"200.054674ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}', times: 2, first: 1799153853.9279, last: 1799153854.6952}
      - !evidence.LogGroup
        key: 'peers: : i/o timeout'
        topic: !evidence.LogTopic PEERS
        text: 'failed to get version: Get "https://db-2.db-peers.case-27780.svc.cluster.local:2380/version": dial tcp 10.89.120.15:2380: i/o timeout (remote-member-id=506b42daaff24813)'
        error: 'Get "https://db-2.db-peers.case-27780.svc.cluster.local:2380/version": dial tcp 10.89.120.15:2380: i/o timeout'
        example: &id038 '{"level":"warn","ts":"2027-01-05T12:58:00.677102Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": dial tcp 10.89.120.15:2380: i/o timeout"}'
        times: 2
        first: 1799153880.6765
        last: 1799153880.6771
    db-1: !evidence.NodeEvidence
      probes: *id018
      addresses: [10.89.120.12]
      loopbacks: [127.0.0.1, '::1', 'fe80::980b:25ff:feb6:a090']
      sockets: &id034 [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id019
        unlimited: *id020
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id021, free: 75631833088, size: 270553174016, free_inodes: 16226566, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-2.0866, 1.6207]
      log: []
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
      http_api: [200, '{"header":{"cluster_id":"9972065158685243980","member_id":"6872171460138248733","revision":"14","raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: *id029
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: transport: certificate serial 049e9460e663336cc26a68fe9c1ef30d95b7945c revoked (remote-addr=10.89.120.16:35086 server-name=db-1.db-peers.case-27780.svc.cluster.local ip-addresses=[] dns-names=[''db-0.db-peers.case-27780.svc.cluster.local'', ''db-1.db-peers.case-27780.svc.cluster.local'', ''db-2.db-peers.case-27780.svc.cluster.local'', ''localhost''])'
        error: *id030
        example: '{"level":"warn","ts":"2027-01-05T12:58:38.513439Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.16:35086","server-name":"db-1.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"transport: certificate serial 049e9460e663336cc26a68fe9c1ef30d95b7945c revoked"}'
        times: 640
        first: 1799153881.3994
        last: 1799153918.5134
      - !evidence.LogGroup
        key: *id031
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: failed to verify certificate: x509: certificate specifies an incompatible key usage (remote-addr=10.89.120.15:58070 server-name=db-1.db-peers.case-27780.svc.cluster.local)'
        error: *id032
        example: &id047 '{"level":"warn","ts":"2027-01-05T12:57:48.234780Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.15:58070","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate specifies an incompatible key usage"}'
        times: 313
        first: 1799153850.8471
        last: 1799153868.2348
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'prober detected unhealthy status: EOF (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=6f30d419c1fef152 rtt=36.53122ms)', error: EOF, example: '{"level":"warn","ts":"2027-01-05T12:58:35.780085Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"36.53122ms","error":"EOF"}', times: 16, first: 1799153876.8561, last: 1799153915.7801}
      - !evidence.LogGroup {key: 'peers: : bad certificate', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: remote error: tls: bad certificate (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=6f30d419c1fef152 rtt=9.239369ms)', error: 'remote error: tls: bad certificate', example: &id046 '{"level":"warn","ts":"2027-01-05T12:57:45.749906Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"9.239369ms","error":"remote error: tls: bad certificate"}', times: 6, first: 1799153855.7314, last: 1799153865.7499}
      - !evidence.LogGroup {key: 'slow: apply request took too long: ', topic: !evidence.LogTopic SLOW, text: 'apply request took too long (took=146.34782ms expected-duration=100ms prefix=read-only range  request=limit:1 keys_only:true  response=range_response_count:0 size:4)', error: '', example: '{"level":"warn","ts":"2027-01-05T12:58:30.536160Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"146.34782ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}', times: 5, first: 1799153853.9341, last: 1799153910.5362}
      - !evidence.LogGroup
        key: *id033
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:33382 server-name=db-1.db-peers.case-27780.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id048 '{"level":"warn","ts":"2027-01-05T12:58:37.605428Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:33382","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 2
        first: 1799153853.3225
        last: 1799153917.6054
      - !evidence.LogGroup {key: 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=3034760832302329150 retry-timeout=500ms)', error: '', example: &id043 '{"level":"warn","ts":"2027-01-05T12:57:34.875800Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":3034760832302329150,"retry-timeout":"500ms"}', times: 1, first: 1799153854.8758, last: 1799153854.8758}
      - !evidence.LogGroup
        key: 'slow: request stats of a slow call: '
        topic: !evidence.LogTopic SLOW
        text: request stats of a slow call (start time=2027-01-05T12:57:34.455940Z time spent=522.928525ms remote=127.0.0.1:56408 response type=/etcdserverpb.Maintenance/Alarm request count=-1 request size=-1 response count=-1 response size=-1)
        error: ''
        example: &id044 '{"level":"warn","ts":"2027-01-05T12:57:34.978887Z","caller":"v3rpc/interceptor.go:197","msg":"request stats","start time":"2027-01-05T12:57:34.455940Z","time spent":"522.928525ms","remote":"127.0.0.1:56408","response type":"/etcdserverpb.Maintenance/Alarm","request count":-1,"request size":-1,"response count":-1,"response size":-1,"request content":""}'
        times: 1
        first: 1799153854.9789
        last: 1799153854.9789
      - !evidence.LogGroup {key: 'waiting: ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader: ', topic: !evidence.LogTopic WAITING, text: ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader (received-request-id=3034760832302329152), error: '', example: &id045 '{"level":"warn","ts":"2027-01-05T12:57:36.369359Z","caller":"etcdserver/v3_server.go:1001","msg":"ignored out-of-date read index response; local node read indexes queueing up and waiting to be in sync with leader","received-request-id":3034760832302329152}', times: 1, first: 1799153856.3694, last: 1799153856.3694}
    db-2: !evidence.NodeEvidence
      probes: *id018
      addresses: [10.89.120.16]
      loopbacks: [127.0.0.1, '::1', 'fe80::5823:2aff:fe38:d302']
      sockets: *id034
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id019
        unlimited: *id020
        file_systems: {/store/data: !surroundings.FileSystem {point: /store, options: *id021, free: 75633168384, size: 270553174016, free_inodes: 16226556, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-1.4426, 1.3861]
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-27780 logs --tail=100 db-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-2
        workload: *id022
        created_at: 1799153879.0
        address: 10.89.120.16
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.5.36', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153881.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Scheduled, message: Successfully assigned case-27780/db-2 to kubelab, at: 1799153879.3009}, !pods.PodEvent {reason: Pulled, message: *id035, at: 1799153880.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153880.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153881.0}, !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.16:2379/health": dial tcp 10.89.120.16:2379: connect: connection refused', at: 1799153881.0}]
        claims: [data-db-2]
        probes: *id027
        mounts: {/store: persistentVolumeClaim, /tls: secret}
        tls_sources: *id028
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"9972065158685243980","member_id":"5794798852564469779","revision":"14","raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: *id029
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: transport: certificate serial 049e9460e663336cc26a68fe9c1ef30d95b7945c revoked (remote-addr=10.89.120.12:50626 server-name=db-2.db-peers.case-27780.svc.cluster.local ip-addresses=[] dns-names=[''db-0.db-peers.case-27780.svc.cluster.local'', ''db-1.db-peers.case-27780.svc.cluster.local'', ''db-2.db-peers.case-27780.svc.cluster.local'', ''localhost''])'
        error: *id030
        example: '{"level":"warn","ts":"2027-01-05T12:58:38.777495Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:50626","server-name":"db-2.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"transport: certificate serial 049e9460e663336cc26a68fe9c1ef30d95b7945c revoked"}'
        times: 978
        first: 1799153891.5363
        last: 1799153918.7775
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: 'peer became inactive (message send to peer failed): failed to write 6f30d419c1fef152 on pipeline (EOF) (peer-id=6f30d419c1fef152)', error: failed to write 6f30d419c1fef152 on pipeline (EOF), example: '{"level":"warn","ts":"2027-01-05T12:58:36.767589Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"6f30d419c1fef152","error":"failed to write 6f30d419c1fef152 on pipeline (EOF)"}', times: 13, first: 1799153896.3757, last: 1799153916.7676}
      - !evidence.LogGroup {key: 'slow: apply request took too long: ', topic: !evidence.LogTopic SLOW, text: 'apply request took too long (took=120.603444ms expected-duration=100ms prefix=read-only range  request=key:"health"  response=range_response_count:0 size:4)', error: '', example: &id042 '{"level":"warn","ts":"2027-01-05T12:58:38.447682Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"120.603444ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"range_response_count:0 size:4"}', times: 2, first: 1799153916.3091, last: 1799153918.4477}
      - !evidence.LogGroup
        key: *id033
        topic: !evidence.LogTopic PORT_CHECK
        text: 'rejected connection on peer endpoint: tls: client didn''t provide a certificate (remote-addr=127.0.0.1:33396 server-name=db-2.db-peers.case-27780.svc.cluster.local)'
        error: 'tls: client didn''t provide a certificate'
        example: &id041 '{"level":"warn","ts":"2027-01-05T12:58:37.671576Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"127.0.0.1:33396","server-name":"db-2.db-peers.case-27780.svc.cluster.local","error":"tls: client didn''t provide a certificate"}'
        times: 1
        first: 1799153917.6716
        last: 1799153917.6716
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://db-0.db-peers.case-27780.svc.cluster.local:2379', name: db-0, health: true, took: 0.1152}, !health.EndpointHealth {endpoint: 'http://db-1.db-peers.case-27780.svc.cluster.local:2379', name: db-1, health: true, took: 0.098}, !health.EndpointHealth {endpoint: 'http://db-2.db-peers.case-27780.svc.cluster.local:2379', name: db-2, health: true, took: 0.2126}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  6f30d419c1fef152: !logs.Log
    recent:
    - [1799153803.6446, '{"level":"warn","ts":"2027-01-05T12:56:43.644598Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153803.6447, '{"level":"warn","ts":"2027-01-05T12:56:43.644666Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153805.3927, '{"level":"warn","ts":"2027-01-05T12:56:45.392699Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"2.039564ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153807.6614, '{"level":"warn","ts":"2027-01-05T12:56:47.661376Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153807.6624, '{"level":"warn","ts":"2027-01-05T12:56:47.662437Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153807.7208, '{"level":"warn","ts":"2027-01-05T12:56:47.720815Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:45852","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}']
    - - 1799153807.7666
      - '{"level":"warn","ts":"2027-01-05T12:56:47.766574Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.14:39404","server-name":"db-0.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"tls: \"10.89.120.14\" does not match any of DNSNames [\"db-0.db-peers.case-27780.svc.cluster.local\" \"db-1.db-peers.case-27780.svc.cluster.local\" \"db-2.db-peers.case-27780.svc.cluster.local\" \"localhost\"] (lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)"}'
    - [1799153807.8005, '{"level":"warn","ts":"2027-01-05T12:56:47.800547Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to write 506b42daaff24813 on pipeline (dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)"}']
    - [1799153810.394, '{"level":"warn","ts":"2027-01-05T12:56:50.393955Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"2.039564ms","error":"dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153810.3943, '{"level":"warn","ts":"2027-01-05T12:56:50.394254Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"506b42daaff24813","rtt":"1.251988ms","error":"dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153811.7466, '{"level":"warn","ts":"2027-01-05T12:56:51.746621Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:59674","server-name":"db-0.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153815.399, '{"level":"warn","ts":"2027-01-05T12:56:55.398956Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"5f5edb885d1e2a1d","rtt":"2.662081ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153818.2766, '{"level":"warn","ts":"2027-01-05T12:56:58.276573Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (read tcp 10.89.120.10:58668->10.89.120.14:2380: read: connection reset by peer)"}']
    - [1799153821.621, '{"level":"warn","ts":"2027-01-05T12:57:01.620962Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream MsgApp v2 (dial tcp 10.89.120.14:2380: i/o timeout)"}']
    - [1799153821.6625, '{"level":"warn","ts":"2027-01-05T12:57:01.662482Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (dial tcp 10.89.120.14:2380: i/o timeout)"}']
    - [1799153823.7223, '{"level":"warn","ts":"2027-01-05T12:57:03.722252Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to heartbeat 506b42daaff24813 on stream MsgApp v2 (write tcp 10.89.120.10:2380->10.89.120.14:39410: write: broken pipe)"}']
    - [1799153823.7288, '{"level":"warn","ts":"2027-01-05T12:57:03.728772Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813"}']
    - [1799153853.9279, '{"level":"warn","ts":"2027-01-05T12:57:33.927909Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"125.202067ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"range_response_count:0 size:4"}']
    - [1799153857.5184, '{"level":"warn","ts":"2027-01-05T12:57:37.518361Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to write 506b42daaff24813 on pipeline (remote error: tls: bad certificate)"}']
    - [1799153862.6261, '{"level":"warn","ts":"2027-01-05T12:57:42.626074Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": remote error: tls: bad certificate"}']
    - [1799153862.6268, '{"level":"warn","ts":"2027-01-05T12:57:42.626813Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": remote error: tls: bad certificate"}']
    - [1799153865.4894, *id036]
    - [1799153868.2369, *id037]
    - [1799153876.8653, '{"level":"warn","ts":"2027-01-05T12:57:56.865289Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153876.9206, '{"level":"warn","ts":"2027-01-05T12:57:56.920554Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153877.0186, '{"level":"warn","ts":"2027-01-05T12:57:57.018647Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (peer 506b42daaff24813 failed to find local node 6f30d419c1fef152)"}']
    - [1799153877.1763, '{"level":"warn","ts":"2027-01-05T12:57:57.176312Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813"}']
    - [1799153880.6765, '{"level":"warn","ts":"2027-01-05T12:58:00.676539Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": dial tcp 10.89.120.15:2380: i/o timeout"}']
    - [1799153880.6771, *id038]
    - [1799153881.522, '{"level":"warn","ts":"2027-01-05T12:58:01.521964Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (EOF)"}']
    - [1799153881.5422, '{"level":"warn","ts":"2027-01-05T12:58:01.542212Z","caller":"rafthttp/stream.go:265","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"6f30d419c1fef152","remote-peer-id":"506b42daaff24813"}']
    - [1799153881.6003, '{"level":"warn","ts":"2027-01-05T12:58:01.600289Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream MsgApp v2 (EOF)"}']
    - [1799153917.4132, '{"level":"warn","ts":"2027-01-05T12:58:37.413180Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version","remote-member-id":"506b42daaff24813","error":"Get \"https://db-2.db-peers.case-27780.svc.cluster.local:2380/version\": EOF"}']
    - [1799153917.4132, *id039]
    - [1799153917.5461, *id040]
    - [1799153919.3072, '{"level":"warn","ts":"2027-01-05T12:58:39.307227Z","caller":"etcdserver/raft.go:428","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"506b42daaff24813","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"2.266401ms"}']
    - [1799153920.5607, '{"level":"warn","ts":"2027-01-05T12:58:40.560699Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"5f5edb885d1e2a1d","rtt":"17.953985ms","error":"EOF"}']
    - [1799153920.5615, '{"level":"warn","ts":"2027-01-05T12:58:40.561549Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"31.144199ms","error":"EOF"}']
    - [1799153920.8249, '{"level":"warn","ts":"2027-01-05T12:58:40.824917Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"489.205055ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    - [1799153921.3114, '{"level":"warn","ts":"2027-01-05T12:58:41.311351Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.16:33510","server-name":"db-0.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"transport: certificate serial 049e9460e663336cc26a68fe9c1ef30d95b7945c revoked"}']
    startup_error: ''
    slow_clients: ['address not logged: no key: 2 requests, 8 B returned', 'address not logged: health: 1 request, 4 B returned']
  506b42daaff24813: !logs.Log
    recent:
    - [1799153881.1946, '{"level":"warn","ts":"2027-01-05T12:58:01.194583Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1799153881.2606, '{"level":"warn","ts":"2027-01-05T12:58:01.260553Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1799153917.6716, *id041]
    - [1799153918.4477, *id042]
    - [1799153920.9535, '{"level":"warn","ts":"2027-01-05T12:58:40.953548Z","caller":"etcdserver/v3_server.go:1025","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":5193673903705203225,"retry-timeout":"500ms"}']
    - [1799153921.1048, '{"level":"warn","ts":"2027-01-05T12:58:41.104751Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"755.558087ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    - [1799153921.4153, '{"level":"warn","ts":"2027-01-05T12:58:41.415347Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"6f30d419c1fef152","error":"failed to write 6f30d419c1fef152 on pipeline (EOF)"}']
    - [1799153921.5064, '{"level":"warn","ts":"2027-01-05T12:58:41.506412Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"25.617713ms","error":"EOF"}']
    - [1799153921.5066, '{"level":"warn","ts":"2027-01-05T12:58:41.506559Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"5f5edb885d1e2a1d","rtt":"0s","error":"EOF"}']
    - [1799153921.5066, '{"level":"warn","ts":"2027-01-05T12:58:41.506574Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"5f5edb885d1e2a1d","rtt":"0s","error":"EOF"}']
    - [1799153921.5701, '{"level":"warn","ts":"2027-01-05T12:58:41.570061Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.12:42376","server-name":"db-2.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"transport: certificate serial 049e9460e663336cc26a68fe9c1ef30d95b7945c revoked"}']
    startup_error: ''
    slow_clients: ['address not logged: no key: 4 requests, 16 B returned', 'address not logged: health: 1 request, 4 B returned']
  5f5edb885d1e2a1d: !logs.Log
    recent:
    - [1799153804.2136, '{"level":"warn","ts":"2027-01-05T12:56:44.213596Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.13:38218","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153805.7131, '{"level":"warn","ts":"2027-01-05T12:56:45.713100Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153805.7132, '{"level":"warn","ts":"2027-01-05T12:56:45.713222Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - - 1799153807.7368
      - '{"level":"warn","ts":"2027-01-05T12:56:47.736799Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.14:34654","server-name":"db-1.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"tls: \"10.89.120.14\" does not match any of DNSNames [\"db-0.db-peers.case-27780.svc.cluster.local\" \"db-1.db-peers.case-27780.svc.cluster.local\" \"db-2.db-peers.case-27780.svc.cluster.local\" \"localhost\"] (lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host)"}'
    - [1799153807.8138, '{"level":"warn","ts":"2027-01-05T12:56:47.813756Z","caller":"rafthttp/stream.go:265","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813"}']
    - [1799153807.8141, '{"level":"warn","ts":"2027-01-05T12:56:47.814072Z","caller":"rafthttp/stream.go:265","msg":"closed TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813"}']
    - [1799153807.8398, '{"level":"warn","ts":"2027-01-05T12:56:47.839776Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream Message (EOF)"}']
    - [1799153810.7166, '{"level":"warn","ts":"2027-01-05T12:56:50.716556Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"1.723482ms","error":"tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of \"x509: ECDSA verification failure\" while trying to verify candidate authority certificate \"peer-ca\")"}']
    - [1799153810.7229, '{"level":"warn","ts":"2027-01-05T12:56:50.722895Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153810.7271, '{"level":"warn","ts":"2027-01-05T12:56:50.727135Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"0s","error":"dial tcp: lookup db-2.db-peers.case-27780.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1799153811.4302, '{"level":"warn","ts":"2027-01-05T12:56:51.430154Z","caller":"embed/config_logging.go:177","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.10:57370","server-name":"db-1.db-peers.case-27780.svc.cluster.local","error":"remote error: tls: bad certificate"}']
    - [1799153824.0434, '{"level":"warn","ts":"2027-01-05T12:57:04.043356Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to heartbeat 506b42daaff24813 on stream MsgApp v2 (write tcp 10.89.120.12:2380->10.89.120.14:34672: write: broken pipe)"}']
    - [1799153853.9341, '{"level":"warn","ts":"2027-01-05T12:57:33.934125Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"150.597004ms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"range_response_count:0 size:4"}']
    - [1799153854.8758, *id043]
    - [1799153854.9789, *id044]
    - [1799153856.3694, *id045]
    - [1799153865.7499, *id046]
    - [1799153868.2348, *id047]
    - [1799153876.8561, '{"level":"warn","ts":"2027-01-05T12:57:56.856129Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153876.8926, '{"level":"warn","ts":"2027-01-05T12:57:56.892647Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813","error":"EOF"}']
    - [1799153876.9938, '{"level":"warn","ts":"2027-01-05T12:57:56.993840Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"506b42daaff24813","error":"failed to dial 506b42daaff24813 on stream MsgApp v2 (peer 506b42daaff24813 failed to find local node 5f5edb885d1e2a1d)"}']
    - [1799153882.4218, '{"level":"warn","ts":"2027-01-05T12:58:02.421846Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813"}']
    - [1799153882.4224, '{"level":"warn","ts":"2027-01-05T12:58:02.422352Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"5f5edb885d1e2a1d","remote-peer-id":"506b42daaff24813"}']
    - [1799153917.6054, *id048]
    - [1799153920.8402, '{"level":"warn","ts":"2027-01-05T12:58:40.840242Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"506b42daaff24813","rtt":"10.42393ms","error":"EOF"}']
    - [1799153920.8404, '{"level":"warn","ts":"2027-01-05T12:58:40.840379Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"6f30d419c1fef152","rtt":"36.53122ms","error":"EOF"}']
    - [1799153920.857, '{"level":"warn","ts":"2027-01-05T12:58:40.857026Z","caller":"embed/config_logging.go:168","msg":"rejected connection on peer endpoint","remote-addr":"10.89.120.16:48464","server-name":"db-1.db-peers.case-27780.svc.cluster.local","ip-addresses":[],"dns-names":["db-0.db-peers.case-27780.svc.cluster.local","db-1.db-peers.case-27780.svc.cluster.local","db-2.db-peers.case-27780.svc.cluster.local","localhost"],"error":"transport: certificate serial 049e9460e663336cc26a68fe9c1ef30d95b7945c revoked"}']
    - [1799153920.9088, '{"level":"warn","ts":"2027-01-05T12:58:40.908839Z","caller":"etcdserver/util.go:183","msg":"apply request took too long","took":"536.675957ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    startup_error: ''
    slow_clients: ['address not logged: no key: 5 requests, 24 B returned', '127.0.0.1 (the member''s own host, or a tunnel): no key: 1 request, 0 B returned']
