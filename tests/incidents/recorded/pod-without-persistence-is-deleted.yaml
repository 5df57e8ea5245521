about: etcd-0 has its data in an emptyDir, and is deleted.
expected:
  first: critical member-data-lost confirmed
  members:
  - etcd-0
  manual: 'save a snapshot, because no pod has a persistent volume; in StatefulSet etcd (`kubectl -n etcdtui-9a65f4 edit sts etcd`), set `updateStrategy: {type: OnDelete}`, so that the other pods keep their data, and etcd''s initial-cluster-state to `existing`; in a healthy pod, run `etcdctl member remove ebc03b58dfda3d64` and `etcdctl member add etcd-0 --peer-urls=http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380`; then run `kubectl -n etcdtui-9a65f4 delete pod etcd-0`'

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-9a65f4
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id029 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 2756.4207, has_failed: true}
      member: &id008 !cluster.Member {id: 16987643047340293476, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2379']}
      node: &id011 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: 'discovery failed: member ebc03b58dfda3d64 has already been bootstrapped · CrashLoopBackOff · 2 restarts (Error 1) · under 1m old · on kubelab'
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: 171f5741-2cb1-4c80-99d7-f54291180c43/2
        restarts: 2
        last_end: Error 1
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: Error 1'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.50], [image, 'localhost/etcd:v3.6.17'], [StatefulSet, 'etcd: 3 wanted, 2 ready, 3 updated']]
        cells: [[restarts, 2 (Error 1)], [pod age, under 1m], [PVC, ''], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-9a65f4 describe pod etcd-0
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 14668578162263311344, member_id: 411216643572678174, revision: 2, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 9788490838016236171, raft_index: 9, raft_applied_index: 9, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0892, read_at: 2756.4367, answered_at: 2756.4367, mean_rtt: 0.0685, rtt_step: 0.1, answering_since: 2753.8412}
      member: &id009 !cluster.Member {id: 411216643572678174, name: etcd-1, peer_urls: &id003 ['http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2380'], client_urls: &id004 ['http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2379']}
      node: &id012 !cluster.Node
        name: etcd-1
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab
        member_name: etcd-1
        peer_urls: *id003
        client_urls: *id004
        run: f9fe71a0-817d-4401-bc29-f69d80af1e37/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.48], [image, 'localhost/etcd:v3.6.17'], [StatefulSet, 'etcd: 3 wanted, 2 ready, 3 updated']]
        cells: &id007 [[restarts, '0'], [pod age, under 1m], [PVC, ''], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-9a65f4 describe pod etcd-1
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 14668578162263311344, member_id: 9788490838016236171, revision: 2, raft_term: 2, version: 3.6.17, db_size: 20480, leader: 9788490838016236171, raft_index: 9, raft_applied_index: 9, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.1005, read_at: 2756.4532, answered_at: 2756.4532, mean_rtt: 0.2937, rtt_step: 0.5, answering_since: 2753.8462}
      member: &id010 !cluster.Member {id: 9788490838016236171, name: etcd-2, peer_urls: &id005 ['http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2380'], client_urls: &id006 ['http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2379']}
      node: &id013 !cluster.Node
        name: etcd-2
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab
        member_name: etcd-2
        peer_urls: *id005
        client_urls: *id006
        run: 2ad23937-4417-477a-af35-d9225ccd9629/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.46], [image, 'localhost/etcd:v3.6.17'], [StatefulSet, 'etcd: 3 wanted, 2 ready, 3 updated']]
        cells: *id007
        describe_command: kubectl -n etcdtui-9a65f4 describe pod etcd-2
        machine: kubelab
    members: [*id008, *id009, *id010]
    members_known: true
    alarms: []
    nodes:
    - *id011
    - *id012
    - *id013
    taken_at: 2756.5214
    wall_time: 1798743361.4187
    seq: 24
    history: [[2753.8412, 2]]
    provider_note: etcdtui-9a65f4/etcd 2/3 ready
    place: kube:754ab0f5-9aa0-4c5a-af73-5b14ffdbeab2
    measures:
      http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2379: !measures.Measures
        at: 2756.1213
        member: 87d7b48e371f9a8b
        started: 1798743309.44
        uptime: 51.3887
        seconds: 2.1644
        active_peers: !set [5b4ef5bcde0be1e]
        lost_messages: {ebc03b58dfda3d64: 9.2405}
        proposals: 0.0
        calls: 3.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 45252608.0
        own_memory: 32205080.0
        files: 25.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.1899, 0.3398]
        traffic:
        - !traffic.Traffic {seconds: 2.1644, methods: {Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: &id014 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 228.0, cpu: 0.1}
        - !traffic.Traffic {seconds: 51.3887, methods: {MemberList: !traffic.Calls {codes: {OK: 1}, ours: {OK: 1}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: &id015 {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 25}, sent: 743.0, cpu: 1.85}
      http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2379: !measures.Measures
        at: 2756.0838
        member: 5b4ef5bcde0be1e
        started: 1798743310.55
        uptime: 50.3106
        seconds: 2.1642
        active_peers: !set [87d7b48e371f9a8b]
        proposals: 0.0
        calls: 2.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 45838336.0
        own_memory: 32958744.0
        files: 25.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.1204, 1.0109]
        traffic: [!traffic.Traffic {seconds: 2.1642, methods: {Status: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}}, held: *id014, sent: 150.0, cpu: 0.07}, !traffic.Traffic {seconds: 50.3106, methods: {Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: *id015, sent: 300.0, cpu: 1.55}]
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}, etcd-1: !facts.MemberSettings {values: {}}, etcd-2: !facts.MemberSettings {values: {}}}, valid_since: 1798743354.303}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-9a65f4/etcd 754ab0f5-9aa0-4c5a-af73-5b14ffdbeab2]], addresses: [[kube, '127.0.0.1:16443 etcdtui-9a65f4/etcd on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      etcd-0: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-0, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id016 'etcd-0=http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2380', where: StatefulSet etcd}
      etcd-1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-1, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id016, where: StatefulSet etcd}
      etcd-2: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-2, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id016, where: StatefulSet etcd}
    valid_since: 1798743354.303
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798743347.4472
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: etcd-0
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id016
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380', initial-cluster: *id016, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
      log:
      - &id030 '{"level":"warn","ts":"2026-12-31T18:55:47.451552Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id019 '{"level":"warn","ts":"2026-12-31T18:55:47.499183Z","caller":"schema/schema.go:39","msg":"Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster."}'
      - &id031 '{"level":"error","ts":"2026-12-31T18:55:47.535604Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"member ebc03b58dfda3d64 has already been bootstrapped","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:114\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id018 '{"level":"fatal","ts":"2026-12-31T18:55:47.543244Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"member ebc03b58dfda3d64 has already been bootstrapped","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id017 'discovery failed: member ebc03b58dfda3d64 has already been bootstrapped'
      last_logged: 1798743347.5432
      failed_at: 1798743347.5432
      log_command: kubectl logs --tail=100 -n etcdtui-9a65f4 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: &id022 !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-9a65f4, name: etcd, container: etcd}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798743321.0
        address: 10.89.120.50
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 2, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 1, exited_at: 1798743347.0}]
        events:
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-9a65f4/etcd-0 to kubelab, at: 1798743322.0373}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.50:2379/health": read tcp 10.89.120.1:33238->10.89.120.50:2379: read: connection reset by peer', at: 1798743328.0}
        - !pods.PodEvent {reason: Pulled, message: &id023 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743346.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743346.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743347.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.50:2379/health": dial tcp 10.89.120.50:2379: connect: connection refused', at: 1798743347.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-0_etcdtui-9a65f4(171f5741-2cb1-4c80-99d7-f54291180c43), at: 1798743362.0}
        probes: &id024 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: emptyDir}
      warnings:
      - !evidence.LogGroup
        key: 'crash: discovery failed: member # has already been bootstrapped'
        topic: !evidence.LogTopic CRASH
        text: *id017
        error: member ebc03b58dfda3d64 has already been bootstrapped
        example: *id018
        times: 1
        first: 1798743347.5432
        last: 1798743347.5432
      - !evidence.LogGroup {key: 'other: Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster.: ', topic: !evidence.LogTopic OTHER, text: Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster., error: '', example: *id019, times: 1, first: 1798743347.4992, last: 1798743347.4992}
    etcd-1: !evidence.NodeEvidence
      probes: &id025
        http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2379: &id020 !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2379: *id020
        http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2380: &id021 !evidence.Probe
          passed: !network.Layer IDENTITY
          cluster_id: cb91421f01c1c3f0
          members: [!cluster.Member {id: 411216643572678174, name: etcd-1, peer_urls: *id003, client_urls: *id004}, !cluster.Member {id: 9788490838016236171, name: etcd-2, peer_urls: *id005, client_urls: *id006}, !cluster.Member {id: 16987643047340293476, name: etcd-0, peer_urls: *id001, client_urls: *id002}]
        http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2380: *id021
      addresses: [10.89.120.48]
      loopbacks: [127.0.0.1, '::1', 'fe80::74b9:d3ff:fecd:6c25']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id026 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id027 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: &id028 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75188330496, size: 270553174016, free_inodes: 16281997, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-1.1349, 1.6756]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743313.3933
        had_data: false
        member_id: 5b4ef5bcde0be1e
        cluster_id: cb91421f01c1c3f0
        began_at: 1798743312.2877
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: etcd-1
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id016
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
        given: {advertise-client-urls: 'http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2380', initial-cluster: *id016, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-1}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-9a65f4 etcd-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-1
        workload: *id022
        created_at: 1798743307.0
        address: 10.89.120.48
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798743312.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-9a65f4/etcd-1 to kubelab, at: 1798743307.7245}, !pods.PodEvent {reason: Pulled, message: *id023, at: 1798743310.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743310.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743312.0}]
        probes: *id024
        mounts: {/var/lib/etcd: emptyDir}
      http_api: [200, '{"header":{"cluster_id":"14668578162263311344", "member_id":"411216643572678174", "revision":"2", "raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: 'peer down: : '
        topic: !evidence.LogTopic PEER_DOWN
        text: 'prober detected unhealthy status: dial tcp 10.89.120.50:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=ebc03b58dfda3d64 rtt=3.329164ms)'
        error: 'dial tcp 10.89.120.50:2380: connect: connection refused'
        example: '{"level":"warn","ts":"2026-12-31T18:55:57.724458Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"ebc03b58dfda3d64","rtt":"3.329164ms","error":"dial tcp 10.89.120.50:2380: connect: connection refused"}'
        times: 11
        first: 1798743318.4078
        last: 1798743357.7245
      - !evidence.LogGroup {key: 'slow: apply request took too long: ', topic: !evidence.LogTopic SLOW, text: 'apply request took too long (took=161.128604ms expected-duration=100ms prefix=read-only range  request=limit:1 keys_only:true  response=range_response_count:0 size:4)', error: '', example: '{"level":"warn","ts":"2026-12-31T18:55:51.812938Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"161.128604ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}', times: 3, first: 1798743324.9086, last: 1798743351.8129}
    etcd-2: !evidence.NodeEvidence
      probes: *id025
      addresses: [10.89.120.46]
      loopbacks: [127.0.0.1, '::1', 'fe80::9cd0:6bff:fe32:5773']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id026
        unlimited: *id027
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: *id028, free: 75185344512, size: 270553174016, free_inodes: 16282007, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-1.7631, 1.4188]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743313.2112
        had_data: false
        member_id: 87d7b48e371f9a8b
        cluster_id: cb91421f01c1c3f0
        began_at: 1798743310.8625
        version: 3.6.17
        logged:
          max-cpu-set: '1'
          max-cpu-available: '2'
          name: etcd-2
          data-dir: /var/lib/etcd/data
          wal-dir: ''
          force-new-cluster: 'false'
          heartbeat-interval: 100ms
          election-timeout: 1s
          initial-election-tick-advance: 'true'
          snapshot-count: '10000'
          max-wals: '5'
          max-snapshots: '5'
          snapshot-catchup-entries: '5000'
          initial-advertise-peer-urls: http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id016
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
        given: {advertise-client-urls: 'http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2380', initial-cluster: *id016, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-2}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-9a65f4 etcd-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-2
        workload: *id022
        created_at: 1798743307.0
        address: 10.89.120.46
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1798743310.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-9a65f4/etcd-2 to kubelab, at: 1798743307.737}, !pods.PodEvent {reason: Pulled, message: *id023, at: 1798743309.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743309.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743310.0}]
        probes: *id024
        mounts: {/var/lib/etcd: emptyDir}
      http_api: [200, '{"header":{"cluster_id":"14668578162263311344", "member_id":"9788490838016236171", "revision":"2", "raft_term":"2"}}']
      warnings:
      - !evidence.LogGroup
        key: 'peer down: : '
        topic: !evidence.LogTopic PEER_DOWN
        text: 'failed to get version: Get "http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version": dial tcp 10.89.120.50:2380: connect: connection refused (remote-member-id=ebc03b58dfda3d64)'
        error: 'Get "http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version": dial tcp 10.89.120.50:2380: connect: connection refused'
        example: '{"level":"warn","ts":"2026-12-31T18:56:02.135398Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"ebc03b58dfda3d64","error":"Get \"http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version\": dial tcp 10.89.120.50:2380: connect: connection refused"}'
        times: 31
        first: 1798743318.4681
        last: 1798743362.1354
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: 'failed to get version: Get "http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version": dial tcp: lookup etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local on 10.89.120.1:53: no such host (remote-member-id=ebc03b58dfda3d64)'
        error: 'Get "http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version": dial tcp: lookup etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local on 10.89.120.1:53: no such host'
        example: &id032 '{"level":"warn","ts":"2026-12-31T18:55:25.612675Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"ebc03b58dfda3d64","error":"Get \"http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version\": dial tcp: lookup etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local on 10.89.120.1:53: no such host"}'
        times: 6
        first: 1798743312.7057
        last: 1798743325.6127
      - !evidence.LogGroup {key: 'slow: apply request took too long: ', topic: !evidence.LogTopic SLOW, text: 'apply request took too long (took=332.64451ms expected-duration=100ms prefix=read-only range  request=limit:1 keys_only:true  response=range_response_count:0 size:4)', error: '', example: &id033 '{"level":"warn","ts":"2026-12-31T18:55:52.825999Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"332.64451ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}', times: 1, first: 1798743352.826, last: 1798743352.826}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2379', name: etcd-0, health: false, took: 3.9693, error: *id029}, !health.EndpointHealth {endpoint: 'http://etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local:2379', name: etcd-1, health: true, took: 0.1439}, !health.EndpointHealth {endpoint: 'http://etcd-2.etcd.etcdtui-9a65f4.svc.cluster.local:2379', name: etcd-2, health: true, took: 0.1582}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-0 keeps failing (2 restarts, discovery failed: member ebc03b58dfda3d64 has already been bootstrapped)', remedy: replace-member, row: etcd-0, candidates: [!health.Remedy {action: replace-member, row: etcd-0}], manual: [replace the member], code: !codes.Code POD_FAILING, members: [etcd-0], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-0: /var/lib/etcd/data is on emptyDir volume data: the data is lost with the pod; a node drain or an update would delete it', code: !codes.Code EPHEMERAL_DATA, members: [etcd-0], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  5b4ef5bcde0be1e: !logs.Log
    recent:
    - [1798743312.2904, '{"level":"warn","ts":"2026-12-31T18:55:12.290381Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798743312.4632, '{"level":"warn","ts":"2026-12-31T18:55:12.463176Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798743318.4078, '{"level":"warn","ts":"2026-12-31T18:55:18.407807Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"5b4ef5bcde0be1e","remote-peer-id":"ebc03b58dfda3d64","error":"EOF"}']
    - [1798743318.4098, '{"level":"warn","ts":"2026-12-31T18:55:18.409793Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"5b4ef5bcde0be1e","remote-peer-id":"ebc03b58dfda3d64","error":"EOF"}']
    - [1798743318.5349, '{"level":"warn","ts":"2026-12-31T18:55:18.534914Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"ebc03b58dfda3d64","error":"failed to dial ebc03b58dfda3d64 on stream Message (peer ebc03b58dfda3d64 failed to find local node 5b4ef5bcde0be1e)"}']
    - [1798743324.3, '{"level":"warn","ts":"2026-12-31T18:55:24.300027Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"5b4ef5bcde0be1e","remote-peer-id":"ebc03b58dfda3d64"}']
    - [1798743324.3017, '{"level":"warn","ts":"2026-12-31T18:55:24.301729Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"5b4ef5bcde0be1e","remote-peer-id":"ebc03b58dfda3d64"}']
    - [1798743362.7176, '{"level":"warn","ts":"2026-12-31T18:56:02.717646Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"ebc03b58dfda3d64","rtt":"3.285425ms","error":"dial tcp 10.89.120.50:2380: connect: connection refused"}']
    - [1798743362.7336, '{"level":"warn","ts":"2026-12-31T18:56:02.733602Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"ebc03b58dfda3d64","rtt":"3.329164ms","error":"dial tcp 10.89.120.50:2380: connect: connection refused"}']
    - [1798743363.9143, '{"level":"warn","ts":"2026-12-31T18:56:03.914298Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"308.459398ms","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"range_response_count:0 size:4"}']
    startup_error: ''
    slow_clients: ['address not logged: no key: 4 requests, 16 B returned']
  ebc03b58dfda3d64: !logs.Log
    recent:
    - [1798743347.4516, *id030]
    - [1798743347.4992, *id019]
    - - 1798743347.5356
      - *id031
    - [1798743347.5432, *id018]
    startup_error: *id017
    slow_clients: []
  87d7b48e371f9a8b: !logs.Log
    recent:
    - [1798743310.8627, '{"level":"warn","ts":"2026-12-31T18:55:10.862678Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}']
    - [1798743311.0708, '{"level":"warn","ts":"2026-12-31T18:55:11.070764Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']
    - [1798743312.7057, '{"level":"warn","ts":"2026-12-31T18:55:12.705725Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"5b4ef5bcde0be1e","error":"failed to dial 5b4ef5bcde0be1e on stream MsgApp v2 (dial tcp: lookup etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local on 10.89.120.1:53: no such host)"}']
    - [1798743312.8325, '{"level":"warn","ts":"2026-12-31T18:55:12.832467Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"5b4ef5bcde0be1e","error":"failed to dial 5b4ef5bcde0be1e on stream Message (dial tcp: lookup etcd-1.etcd.etcdtui-9a65f4.svc.cluster.local on 10.89.120.1:53: no such host)"}']
    - [1798743318.4681, '{"level":"warn","ts":"2026-12-31T18:55:18.468148Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"87d7b48e371f9a8b","remote-peer-id":"ebc03b58dfda3d64","error":"EOF"}']
    - [1798743318.4879, '{"level":"warn","ts":"2026-12-31T18:55:18.487901Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"87d7b48e371f9a8b","remote-peer-id":"ebc03b58dfda3d64","error":"EOF"}']
    - [1798743318.5456, '{"level":"warn","ts":"2026-12-31T18:55:18.545643Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"ebc03b58dfda3d64","error":"failed to dial ebc03b58dfda3d64 on stream MsgApp v2 (peer ebc03b58dfda3d64 failed to find local node 87d7b48e371f9a8b)"}']
    - [1798743318.8557, '{"level":"warn","ts":"2026-12-31T18:55:18.855660Z","caller":"rafthttp/stream.go:222","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"87d7b48e371f9a8b","remote-peer-id":"ebc03b58dfda3d64"}']
    - [1798743324.5158, '{"level":"warn","ts":"2026-12-31T18:55:24.515763Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"87d7b48e371f9a8b","remote-peer-id":"ebc03b58dfda3d64"}']
    - [1798743325.6108, '{"level":"warn","ts":"2026-12-31T18:55:25.610753Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version","remote-member-id":"ebc03b58dfda3d64","error":"Get \"http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version\": dial tcp: lookup etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1798743325.6127, *id032]
    - [1798743352.826, *id033]
    - [1798743366.1389, '{"level":"warn","ts":"2026-12-31T18:56:06.138859Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version","remote-member-id":"ebc03b58dfda3d64","error":"Get \"http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version\": dial tcp 10.89.120.50:2380: connect: connection refused"}']
    - [1798743366.1389, '{"level":"warn","ts":"2026-12-31T18:56:06.138924Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"ebc03b58dfda3d64","error":"Get \"http://etcd-0.etcd.etcdtui-9a65f4.svc.cluster.local:2380/version\": dial tcp 10.89.120.50:2380: connect: connection refused"}']
    - [1798743366.2056, '{"level":"warn","ts":"2026-12-31T18:56:06.205601Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"ebc03b58dfda3d64","rtt":"1.485833ms","error":"dial tcp 10.89.120.50:2380: connect: connection refused"}']
    - [1798743366.2057, '{"level":"warn","ts":"2026-12-31T18:56:06.205719Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"ebc03b58dfda3d64","rtt":"3.139492ms","error":"dial tcp 10.89.120.50:2380: connect: connection refused"}']
    startup_error: ''
    slow_clients: ['address not logged: no key: 1 request, 4 B returned']
