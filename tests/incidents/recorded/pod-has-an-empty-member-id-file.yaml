about: The chart's file member_id is empty on one volume, and the pod is restarted.
expected:
  first: critical start-failed likely
  members:
  - db-1
  manual: if the file `member_id` in its data directory is empty, write acc3327924804c55 into it; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2148 delete pod db-1`, because Kubernetes may not replace pods that are not ready; if it still fails, give it a new copy of the other members' data with `etcdtui replace-member db-1`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/case-2148
    rows:
    - !cluster.EndpointRow
      endpoint: http://db-0.db-headless.case-2148.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9432251431402362760, member_id: 5020205237384081235, revision: 2, raft_term: 2, version: 3.5.36, db_size: 20480, leader: 5020205237384081235, raft_index: 36, raft_applied_index: 36, db_size_in_use: 16384}, reason: '', rtt: 0.0172, read_at: 740.811, answered_at: 740.811, mean_rtt: 0.0195, rtt_step: 0.02, answering_since: 738.6666}
      member: &id005 !cluster.Member {id: 5020205237384081235, name: db-0, peer_urls: &id001 ['http://db-0.db-headless.case-2148.svc.cluster.local:2380'], client_urls: &id014 ['http://db-0.db-headless.case-2148.svc.cluster.local:2379', 'http://db.case-2148.svc.cluster.local:2379']}
      node: &id008 !cluster.Node
        name: db-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-0 1Gi
        member_name: db-0
        peer_urls: *id001
        client_urls: ['http://db-0.db-headless.case-2148.svc.cluster.local:2379']
        run: d1135520-fb20-4619-aa78-bf6d5c4a7878/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.13], [image, 'localhost/leaving/etcd:3.5.36-r1'], [PVC, data-db-0 1Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2148 describe pod db-0
        kubectl: &id003 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-1.db-headless.case-2148.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'connection refused: nothing listens on port 2379 of db-1', read_at: 740.8019, has_failed: true}
      member: &id006 !cluster.Member {id: 12448849290867002453, name: db-1, peer_urls: &id002 ['http://db-1.db-headless.case-2148.svc.cluster.local:2380'], client_urls: &id016 ['http://db-1.db-headless.case-2148.svc.cluster.local:2379', 'http://db.case-2148.svc.cluster.local:2379']}
      node: &id009 !cluster.Node
        name: db-1
        run_state: !cluster.RunState FAILED
        detail: 'exited: Error 128 · 2 restarts (Error 128) · under 1m old · on kubelab · PVC data-db-1 1Gi'
        member_name: db-1
        peer_urls: *id002
        client_urls: ['http://db-1.db-headless.case-2148.svc.cluster.local:2379']
        run: f683d1d4-ec09-4afb-b64a-0c1643a2044e/2
        restarts: 2
        last_end: Error 128
        brief: exited ↻2
        details: [[pod, 'exited: Error 128'], [restarts, '2, last exit: Error 128'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.16], [image, 'localhost/leaving/etcd:3.5.36-r1'], [PVC, data-db-1 1Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 3 updated']]
        cells: [[restarts, 2 (Error 128)], [pod age, under 1m], [PVC, data-db-1 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2148 describe pod db-1
        kubectl: *id003
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://db-2.db-headless.case-2148.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 9432251431402362760, member_id: 8408117615423619308, revision: 2, raft_term: 2, version: 3.5.36, db_size: 20480, leader: 5020205237384081235, raft_index: 36, raft_applied_index: 36, db_size_in_use: 16384}, reason: '', rtt: 0.0067, read_at: 740.8088, answered_at: 740.8088, mean_rtt: 0.0188, rtt_step: 0.02, answering_since: 738.6799}
      member: &id007 !cluster.Member {id: 8408117615423619308, name: db-2, peer_urls: &id004 ['http://db-2.db-headless.case-2148.svc.cluster.local:2380'], client_urls: &id015 ['http://db-2.db-headless.case-2148.svc.cluster.local:2379', 'http://db.case-2148.svc.cluster.local:2379']}
      node: &id010 !cluster.Node
        name: db-2
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-db-2 1Gi
        member_name: db-2
        peer_urls: *id004
        client_urls: ['http://db-2.db-headless.case-2148.svc.cluster.local:2379']
        run: 7ecd1776-5bc7-4155-bf86-d5197dec6bb1/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.15], [image, 'localhost/leaving/etcd:3.5.36-r1'], [PVC, data-db-2 1Gi], [StatefulSet, 'db: 3 wanted, 2 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-db-2 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2148 describe pod db-2
        kubectl: *id003
        machine: kubelab
    members:
    - *id005
    - *id006
    - *id007
    members_known: true
    alarms: []
    nodes:
    - *id008
    - *id009
    - *id010
    taken_at: 740.8354
    wall_time: 1798920450.0061
    seq: 16
    history: [[738.6666, 2]]
    provider_note: case-2148/db 2/3 ready
    place: kube:fcf84cfa-cd9c-4a8f-9ec4-025004df5974
    measures:
      http://db-2.db-headless.case-2148.svc.cluster.local:2379: !measures.Measures
        at: 740.8099
        member: 74afa26c510780ec
        started: 1798920418.4
        uptime: 31.3156
        seconds: 2.1024
        fsync: 0.001
        slow_fsyncs: [0, 2]
        active_peers: !set [45ab5a10b1d56f53]
        proposals: 0.9513
        calls: 5.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 39600128.0
        own_memory: 34105624.0
        files: 27.0
        max_files: 20000.0
        received: 3.8051
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.265, 0.0194]
        traffic:
        - !traffic.Traffic {seconds: 2.1024, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 1}, received: 8.0, sent: 231.0, cpu: 0.06}
        - !traffic.Traffic {seconds: 31.3156, methods: {Alarm: !traffic.Calls {codes: {OK: 13}, timed: 27, spent: 0.0001, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 13}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: &id011 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 27}, received: 108.0, sent: 2064.0, cpu: 0.56}
      http://db-0.db-headless.case-2148.svc.cluster.local:2379: !measures.Measures
        at: 740.8124
        member: 45ab5a10b1d56f53
        started: 1798920418.23
        uptime: 31.4927
        seconds: 2.1098
        fsync: 0.001
        slow_fsyncs: [0, 2]
        active_peers: !set [74afa26c510780ec]
        lost_messages: {acc3327924804c55: 10.9014}
        proposals: 0.948
        calls: 7.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 43925504.0
        own_memory: 37505304.0
        files: 27.0
        max_files: 20000.0
        received: 3.7918
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.2603, 0.0169]
        traffic:
        - !traffic.Traffic {seconds: 2.1098, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 2, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 8.0, sent: 1357.0, cpu: 0.07}
        - !traffic.Traffic
          seconds: 31.4927
          methods: {Alarm: !traffic.Calls {codes: {OK: 13}, timed: 27, spent: 0.0002, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 4}, ours: {OK: 3}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true}, Range: !traffic.Calls {codes: {OK: 13}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}
          held: *id011
          received: 117.0
          sent: 3217.0
          cpu: 0.68
    facts: !facts.ClusterFacts {settings: {db-0: !facts.MemberSettings {values: {}, is_complete: false}, db-1: !facts.MemberSettings {values: {}, is_complete: false}, db-2: !facts.MemberSettings {values: {}, is_complete: false}}, valid_since: 1798920447.1942}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, case-2148/db fcf84cfa-cd9c-4a8f-9ec4-025004df5974]], addresses: [[kube, '127.0.0.1:16443 case-2148/db on machine#01a41dba316e'], [kube, CA e49045de3fbb case-2148/db]], uid: 'kube:fcf84cfa-cd9c-4a8f-9ec4-025004df5974'}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      db-0: !facts.MemberSettings
        values:
          on-k8s: !setting.Setting {name: on-k8s, value: 'yes', where: StatefulSet db}
          disaster-recovery: !setting.Setting {name: disaster-recovery, value: 'no', where: StatefulSet db}
          cluster-domain: !setting.Setting {name: cluster-domain, value: db-headless.case-2148.svc.cluster.local, where: StatefulSet db}
          name: !setting.Setting {name: name, value: db-0, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /bitnami/etcd/data, where: StatefulSet db}
          log-level: !setting.Setting {name: log-level, value: info, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: &id018 'http://db-0.db-headless.case-2148.svc.cluster.local:2379,http://db.case-2148.svc.cluster.local:2379', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://db-0.db-headless.case-2148.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: etcd-cluster-k8s, where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id012 'db-0=http://db-0.db-headless.case-2148.svc.cluster.local:2380,db-1=http://db-1.db-headless.case-2148.svc.cluster.local:2380,db-2=http://db-2.db-headless.case-2148.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
        is_complete: false
      db-1: !facts.MemberSettings
        values:
          on-k8s: !setting.Setting {name: on-k8s, value: 'yes', where: StatefulSet db}
          disaster-recovery: !setting.Setting {name: disaster-recovery, value: 'no', where: StatefulSet db}
          cluster-domain: !setting.Setting {name: cluster-domain, value: db-headless.case-2148.svc.cluster.local, where: StatefulSet db}
          name: !setting.Setting {name: name, value: db-1, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /bitnami/etcd/data, where: StatefulSet db}
          log-level: !setting.Setting {name: log-level, value: info, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://db-1.db-headless.case-2148.svc.cluster.local:2379,http://db.case-2148.svc.cluster.local:2379', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://db-1.db-headless.case-2148.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: etcd-cluster-k8s, where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id012, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
        is_complete: false
      db-2: !facts.MemberSettings
        values:
          on-k8s: !setting.Setting {name: on-k8s, value: 'yes', where: StatefulSet db}
          disaster-recovery: !setting.Setting {name: disaster-recovery, value: 'no', where: StatefulSet db}
          cluster-domain: !setting.Setting {name: cluster-domain, value: db-headless.case-2148.svc.cluster.local, where: StatefulSet db}
          name: !setting.Setting {name: name, value: db-2, where: StatefulSet db}
          data-dir: !setting.Setting {name: data-dir, value: /bitnami/etcd/data, where: StatefulSet db}
          log-level: !setting.Setting {name: log-level, value: info, where: StatefulSet db}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet db}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet db}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: &id030 'http://db-2.db-headless.case-2148.svc.cluster.local:2379,http://db.case-2148.svc.cluster.local:2379', where: StatefulSet db}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://db-2.db-headless.case-2148.svc.cluster.local:2380', where: StatefulSet db}
          initial-cluster-token: !setting.Setting {name: initial-cluster-token, value: etcd-cluster-k8s, where: StatefulSet db}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id012, where: StatefulSet db}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet db}
        is_complete: false
    valid_since: 1798920447.1942
  evidence:
    db-0: !evidence.NodeEvidence
      probes: &id026
        http://db-0.db-headless.case-2148.svc.cluster.local:2379: &id013 !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://db-2.db-headless.case-2148.svc.cluster.local:2379: *id013
        http://db-0.db-headless.case-2148.svc.cluster.local:2380: &id017 !evidence.Probe
          passed: !network.Layer IDENTITY
          cluster_id: 82e616b3e0e85788
          members:
          - !cluster.Member {id: 5020205237384081235, name: db-0, peer_urls: *id001, client_urls: *id014}
          - !cluster.Member {id: 8408117615423619308, name: db-2, peer_urls: *id004, client_urls: *id015}
          - !cluster.Member {id: 12448849290867002453, name: db-1, peer_urls: *id002, client_urls: *id016}
        http://db-2.db-headless.case-2148.svc.cluster.local:2380: *id017
      addresses: [10.89.120.13]
      loopbacks: [127.0.0.1, '::1', 'fe80::44c:c8ff:fea3:7919']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id027 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id028 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/bitnami/etcd/data: !surroundings.FileSystem {point: /bitnami/etcd, options: &id029 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 78735437824, size: 270553174016, free_inodes: 16247830, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798919709
      clock: [-0.46, 0.8447]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: db-0, data-dir: /bitnami/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://db-0.db-headless.case-2148.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: *id018, listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798920419.5406
        had_data: false
        member_id: 45ab5a10b1d56f53
        cluster_id: 82e616b3e0e85788
        began_at: 1798920418.5214
        version: 3.5.36
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: db-0
          data-dir: /bitnami/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://db-0.db-headless.case-2148.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: *id018
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id012
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster-k8s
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
        given: {advertise-client-urls: *id018, bcrypt-cost: '4', data-dir: /bitnami/etcd/data, initial-advertise-peer-urls: 'http://db-0.db-headless.case-2148.svc.cluster.local:2380', initial-cluster: *id012, initial-cluster-state: new, initial-cluster-token: etcd-cluster-k8s, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', log-level: info, name: db-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2148 logs --tail=100 db-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-0
        workload: &id022 !pods.Workload
          manifest: !pods.Manifest {namespace: case-2148, name: db, container: etcd, owner: the values of Helm release db, chart_prefix: '', chart_version: [8, 0], cluster: *id003}
          service: db-headless
          selector: &id019 app=db,app.kubernetes.io/instance=db,app.kubernetes.io/name=etcd
          is_ordered: false
          rolls_out: true
          services: [!pods.Service {name: db, is_headless: false, publishes_unready: false, selector: *id019, selects_pods: true, client_target: 2379}, !pods.Service {name: db-headless, is_headless: true, publishes_unready: true, selector: *id019, selects_pods: true, client_target: 2379}]
          cluster_domain: cluster.local
        created_at: 1798920417.0
        address: 10.89.120.13
        is_ready: true
        containers: &id031 [!pods.Container {name: etcd, image: 'localhost/leaving/etcd:3.5.36-r1', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798920418.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id020 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798920417.7781}
        - !pods.PodEvent {reason: FailedScheduling, message: *id020, at: 1798920417.8327}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-2148/db-0 to kubelab, at: 1798920417.8681}
        - &id032 !pods.PodEvent {reason: Pulled, message: &id023 'Container image "localhost/leaving/etcd:3.5.36-r1" already present on machine', at: 1798920418.0}
        - &id033 !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798920418.0}
        - &id034 !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798920418.0}
        claims: [data-db-0]
        probes: &id024 {readinessProbe: !pods.KubeletProbe {port: 0, scheme: '', path: '', timeout: 10, patience: 12}}
        mounts: {/bitnami/etcd: persistentVolumeClaim}
        user: 0
        fs_group: 1001
        keeps_data: true
        has_hooks: true
      http_api: [200, '{"header":{"cluster_id":"9432251431402362760","member_id":"5020205237384081235","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: 'peer down: : '
        topic: !evidence.LogTopic PEER_DOWN
        text: 'failed to get version: Get "http://db-1.db-headless.case-2148.svc.cluster.local:2380/version": dial tcp 10.89.120.16:2380: connect: connection refused (remote-member-id=acc3327924804c55)'
        error: 'Get "http://db-1.db-headless.case-2148.svc.cluster.local:2380/version": dial tcp 10.89.120.16:2380: connect: connection refused'
        example: &id039 '{"level":"warn","ts":"2027-01-02T20:07:27.601591Z","caller":"etcdserver/cluster_util.go:160","msg":"failed to get version","remote-member-id":"acc3327924804c55","error":"Get \"http://db-1.db-headless.case-2148.svc.cluster.local:2380/version\": dial tcp 10.89.120.16:2380: connect: connection refused"}'
        times: 17
        first: 1798920424.7769
        last: 1798920447.6016
      - !evidence.LogGroup {key: 'other: unrecognized environment variable: ', topic: !evidence.LogTopic OTHER, text: &id035 unrecognized environment variable (environment-variable=ETCD_CLUSTER_DOMAIN=***), error: '', example: &id038 '{"level":"warn","ts":"2027-01-02T20:06:58.520089Z","caller":"flags/flag.go:93","msg":"unrecognized environment variable","environment-variable":"ETCD_CLUSTER_DOMAIN=***"}', times: 3, first: 1798920418.5201, last: 1798920418.5201}
    db-1: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: [&id021 'Error: bad member ID arg (strconv.ParseUint: parsing "": invalid syntax), expecting ID in Hex']
      exit_error: *id021
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2148 logs --tail=100 db-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-1
        workload: *id022
        created_at: 1798920426.0
        address: 10.89.120.16
        containers: [!pods.Container {name: etcd, image: 'localhost/leaving/etcd:3.5.36-r1', is_init: false, is_ready: false, restarts: 2, waiting_reason: '', error: '', started_at: null, exit_reason: Error, exit_code: 128, exited_at: 1798920446.0}]
        events: [!pods.PodEvent {reason: Scheduled, message: Successfully assigned case-2148/db-1 to kubelab, at: 1798920426.4943}, !pods.PodEvent {reason: Pulled, message: *id023, at: 1798920444.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798920444.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798920444.0}, !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod db-1_case-2148(f683d1d4-ec09-4afb-b64a-0c1643a2044e), at: 1798920447.0}]
        claims: [data-db-1]
        probes: *id024
        mounts: {/bitnami/etcd: persistentVolumeClaim}
        user: 0
        fs_group: 1001
        keeps_data: true
        has_hooks: true
      warnings:
      - !evidence.LogGroup {key: 'other: unable to retrieve container logs for containerd://#: ', topic: !evidence.LogTopic OTHER, text: &id025 'unable to retrieve container logs for containerd://537fb87c7c5640b3f6c64a799910a40be30e06d8398629ec7924665905cddbdd', error: '', example: *id025, times: 1, first: 0.0, last: 0.0}
      - !evidence.LogGroup {key: 'other: Error: bad member ID arg : invalid syntax), expecting ID in Hex', topic: !evidence.LogTopic OTHER, text: *id021, error: 'strconv.ParseUint: parsing "": invalid syntax), expecting ID in Hex', example: *id021, times: 1, first: 0.0, last: 0.0}
    db-2: !evidence.NodeEvidence
      probes: *id026
      addresses: [10.89.120.15]
      loopbacks: [127.0.0.1, '::1', 'fe80::e002:f7ff:fe8d:998b']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id027
        unlimited: *id028
        file_systems: {/bitnami/etcd/data: !surroundings.FileSystem {point: /bitnami/etcd, options: *id029, free: 78735433728, size: 270553174016, free_inodes: 16247831, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798919709
      clock: [-0.5641, 0.743]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.5.36, name: db-2, data-dir: /bitnami/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://db-2.db-headless.case-2148.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: *id030, listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798920419.5483
        had_data: false
        member_id: 74afa26c510780ec
        cluster_id: 82e616b3e0e85788
        began_at: 1798920418.6679
        version: 3.5.36
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: db-2
          data-dir: /bitnami/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '100000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://db-2.db-headless.case-2148.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: *id030
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id012
          initial-cluster-state: new
          initial-cluster-token: etcd-cluster-k8s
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
        given: {advertise-client-urls: *id030, bcrypt-cost: '4', data-dir: /bitnami/etcd/data, initial-advertise-peer-urls: 'http://db-2.db-headless.case-2148.svc.cluster.local:2380', initial-cluster: *id012, initial-cluster-state: new, initial-cluster-token: etcd-cluster-k8s, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', log-level: info, name: db-2}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n case-2148 logs --tail=100 db-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: db-2
        workload: *id022
        created_at: 1798920417.0
        address: 10.89.120.15
        is_ready: true
        containers: *id031
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: *id020, at: 1798920417.8007}
        - !pods.PodEvent {reason: FailedScheduling, message: *id020, at: 1798920417.8456}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned case-2148/db-2 to kubelab, at: 1798920417.9544}
        - *id032
        - *id033
        - *id034
        claims: [data-db-2]
        probes: *id024
        mounts: {/bitnami/etcd: persistentVolumeClaim}
        user: 0
        fs_group: 1001
        keeps_data: true
        has_hooks: true
      http_api: [200, '{"header":{"cluster_id":"9432251431402362760","member_id":"8408117615423619308","revision":"2","raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: lost TCP streaming connection with remote peer (stream-writer-type=stream MsgApp v2 remote-peer-id=acc3327924804c55), error: '', example: &id037 '{"level":"warn","ts":"2027-01-02T20:07:10.375646Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"74afa26c510780ec","remote-peer-id":"acc3327924804c55"}', times: 5, first: 1798920424.7861, last: 1798920430.3756}
      - !evidence.LogGroup {key: 'other: unrecognized environment variable: ', topic: !evidence.LogTopic OTHER, text: *id035, error: '', example: &id036 '{"level":"warn","ts":"2027-01-02T20:06:58.666715Z","caller":"flags/flag.go:93","msg":"unrecognized environment variable","environment-variable":"ETCD_CLUSTER_DOMAIN=***"}', times: 3, first: 1798920418.6667, last: 1798920418.6667}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://db-0.db-headless.case-2148.svc.cluster.local:2379', name: db-0, health: true, took: 0.0218}, !health.EndpointHealth {endpoint: 'http://db-1.db-headless.case-2148.svc.cluster.local:2379', name: db-1, health: false, took: 0.0099, error: 'connection refused: nothing listens on port 2379 of db-1'}, !health.EndpointHealth {endpoint: 'http://db-2.db-headless.case-2148.svc.cluster.local:2379', name: db-2, health: true, took: 0.0247}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}]
of_sources: []
hashes: []
plans: [[!health.Remedy {action: replace-member, row: db-1}, !health.Remedy {action: replace-member, row: acc3327924804c55}]]
refused_commands: []
logs:
  acc3327924804c55: !logs.Log {recent: [[1798920450.0061, *id021]], startup_error: '', slow_clients: []}
  74afa26c510780ec: !logs.Log
    recent:
    - [1798920418.6667, '{"level":"warn","ts":"2027-01-02T20:06:58.666667Z","caller":"flags/flag.go:93","msg":"unrecognized environment variable","environment-variable":"ETCD_ON_K8S=***"}']
    - [1798920418.6667, '{"level":"warn","ts":"2027-01-02T20:06:58.666686Z","caller":"flags/flag.go:93","msg":"unrecognized environment variable","environment-variable":"ETCD_DISASTER_RECOVERY=***"}']
    - [1798920418.6667, *id036]
    - [1798920418.668, '{"level":"warn","ts":"2027-01-02T20:06:58.667978Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798920418.7007, '{"level":"warn","ts":"2027-01-02T20:06:58.700684Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798920424.7861, '{"level":"warn","ts":"2027-01-02T20:07:04.786120Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"74afa26c510780ec","remote-peer-id":"acc3327924804c55","error":"EOF"}']
    - [1798920424.7895, '{"level":"warn","ts":"2027-01-02T20:07:04.789529Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"74afa26c510780ec","remote-peer-id":"acc3327924804c55","error":"EOF"}']
    - [1798920424.7913, '{"level":"warn","ts":"2027-01-02T20:07:04.791287Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"acc3327924804c55","error":"failed to dial acc3327924804c55 on stream MsgApp v2 (peer acc3327924804c55 failed to find local node 74afa26c510780ec)"}']
    - [1798920430.3754, '{"level":"warn","ts":"2027-01-02T20:07:10.375429Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"74afa26c510780ec","remote-peer-id":"acc3327924804c55"}']
    - [1798920430.3756, *id037]
    startup_error: ''
    slow_clients: []
  45ab5a10b1d56f53: !logs.Log
    recent:
    - [1798920418.5201, '{"level":"warn","ts":"2027-01-02T20:06:58.520070Z","caller":"flags/flag.go:93","msg":"unrecognized environment variable","environment-variable":"ETCD_ON_K8S=***"}']
    - [1798920418.5201, '{"level":"warn","ts":"2027-01-02T20:06:58.520081Z","caller":"flags/flag.go:93","msg":"unrecognized environment variable","environment-variable":"ETCD_DISASTER_RECOVERY=***"}']
    - [1798920418.5201, *id038]
    - [1798920418.5214, '{"level":"warn","ts":"2027-01-02T20:06:58.521393Z","caller":"embed/config.go:689","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798920418.5424, '{"level":"warn","ts":"2027-01-02T20:06:58.542361Z","caller":"auth/store.go:1243","msg":"simple token is not cryptographically signed"}']
    - [1798920424.7769, '{"level":"warn","ts":"2027-01-02T20:07:04.776919Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"45ab5a10b1d56f53","remote-peer-id":"acc3327924804c55","error":"EOF"}']
    - [1798920424.7775, '{"level":"warn","ts":"2027-01-02T20:07:04.777514Z","caller":"rafthttp/stream.go:421","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"45ab5a10b1d56f53","remote-peer-id":"acc3327924804c55","error":"EOF"}']
    - [1798920424.7938, '{"level":"warn","ts":"2027-01-02T20:07:04.793789Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"acc3327924804c55","error":"failed to dial acc3327924804c55 on stream MsgApp v2 (peer acc3327924804c55 failed to find local node 45ab5a10b1d56f53)"}']
    - [1798920425.1417, '{"level":"warn","ts":"2027-01-02T20:07:05.141669Z","caller":"rafthttp/stream.go:223","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"45ab5a10b1d56f53","remote-peer-id":"acc3327924804c55"}']
    - [1798920428.5668, '{"level":"warn","ts":"2027-01-02T20:07:08.566772Z","caller":"rafthttp/stream.go:194","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"45ab5a10b1d56f53","remote-peer-id":"acc3327924804c55"}']
    - [1798920447.6015, '{"level":"warn","ts":"2027-01-02T20:07:27.601538Z","caller":"etcdserver/cluster_util.go:296","msg":"failed to reach the peer URL","address":"http://db-1.db-headless.case-2148.svc.cluster.local:2380/version","remote-member-id":"acc3327924804c55","error":"Get \"http://db-1.db-headless.case-2148.svc.cluster.local:2380/version\": dial tcp 10.89.120.16:2380: connect: connection refused"}']
    - [1798920447.6016, *id039]
    startup_error: ''
    slow_clients: []
