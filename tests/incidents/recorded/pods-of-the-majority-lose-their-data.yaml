about: etcd-1 and etcd-2 have lost their data.
expected:
  first: critical quorum-lost confirmed
  fix: recover-quorum --override
  others:
  - member-data-lost
  - member-data-lost

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-274253
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 1108372722772416137, member_id: 11292617100746700854, revision: 2, raft_term: 3, version: 3.6.17, db_size: 24576, leader: 0, raft_index: 10, raft_applied_index: 10, errors: ['etcdserver: no leader'], db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.1297, read_at: 2945.9648, answered_at: 2945.9648, mean_rtt: 0.1455, rtt_step: 0.2, answering_since: 2926.1534}
      member: &id007 !cluster.Member {id: 11292617100746700854, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2379']}
      node: &id010 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: e3437a24-1655-4e29-911a-ee5bcac3e5a5/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.59], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-274253 describe pod etcd-0
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id032 'connection refused: nothing listens on port 2379 of etcd-1', read_at: 2945.9498, has_failed: true}
      member: &id008 !cluster.Member {id: 1622988040351143531, name: etcd-1, peer_urls: &id003 ['http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2380'], client_urls: &id004 ['http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2379']}
      node: &id011 !cluster.Node
        name: etcd-1
        run_state: !cluster.RunState FAILED
        detail: 'discovery failed: member 1686030613d6566b has already been bootstrapped · CrashLoopBackOff · 3 restarts (Error 1) · 1m old · on kubelab · PVC data-etcd-1 1Gi'
        member_name: etcd-1
        peer_urls: *id003
        client_urls: *id004
        run: 67d1a192-8eef-4105-9a38-c85b982001ae/3
        restarts: 3
        last_end: Error 1
        brief: CrashLoopBackOff ↻3
        details: [[pod, CrashLoopBackOff], [restarts, '3, last exit: Error 1'], [age, 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.60], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-1 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, 3 (Error 1)], [pod age, 1m], [PVC, data-etcd-1 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-274253 describe pod etcd-1
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id033 'connection refused: nothing listens on port 2379 of etcd-2', read_at: 2945.9628, has_failed: true}
      member: &id009 !cluster.Member {id: 54927895901311206, name: etcd-2, peer_urls: &id005 ['http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2380'], client_urls: &id006 ['http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2379']}
      node: &id012 !cluster.Node
        name: etcd-2
        run_state: !cluster.RunState FAILED
        detail: 'discovery failed: member c324a15b7510e6 has already been bootstrapped · CrashLoopBackOff · 3 restarts (Error 1) · 1m old · on kubelab · PVC data-etcd-2 1Gi'
        member_name: etcd-2
        peer_urls: *id005
        client_urls: *id006
        run: bb16ae6a-3303-44fc-a8f2-0c853474f66e/3
        restarts: 3
        last_end: Error 1
        brief: CrashLoopBackOff ↻3
        details: [[pod, CrashLoopBackOff], [restarts, '3, last exit: Error 1'], [age, 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.58], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-2 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, 3 (Error 1)], [pod age, 1m], [PVC, data-etcd-2 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-274253 describe pod etcd-2
        machine: kubelab
    members: [*id007, *id008, *id009]
    members_known: true
    alarms: []
    nodes:
    - *id010
    - *id011
    - *id012
    taken_at: 2946.2818
    wall_time: 1798743551.1791
    seq: 72
    history: [[2926.1534, 2], [2936.2591, 2]]
    provider_note: etcdtui-274253/etcd 0/3 ready
    place: kube:35bf00a3-e81e-4fea-ac05-e5ef13fa668b
    measures:
      http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2379: !measures.Measures
        at: 2945.9669
        member: 9cb76f6c1a823836
        started: 1798743476.18
        uptime: 74.6325
        seconds: 18.985
        round_trips: {1686030613d6566b: 0.0013, c324a15b7510e6: 0.0043}
        active_peers: !set []
        lost_messages: {1686030613d6566b: 0.6321, c324a15b7510e6: 0.6321}
        proposals: 0.0
        calls: 37.0
        size: 24576.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 47353856.0
        own_memory: 34830600.0
        files: 18.0
        max_files: 20000.0
        received: 0.0
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.0517, 0.1281]
        traffic:
        - !traffic.Traffic {seconds: 18.985, methods: {MemberList: !traffic.Calls {codes: {OK: 7}, ours: {OK: 7}}, Status: !traffic.Calls {codes: {OK: 30}, ours: {OK: 30}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, sent: 5662.0, cpu: 1.25}
        - !traffic.Traffic {seconds: 74.6325, methods: {MemberList: !traffic.Calls {codes: {OK: 8}, ours: {OK: 8}}, Put: !traffic.Calls {codes: {OK: 1}, timed: 1, spent: 0.0002, is_apply_time: true}, Status: !traffic.Calls {codes: {OK: 37}, ours: {OK: 37}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, received: 11.0, sent: 6734.0, cpu: 3.92}
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}, etcd-1: !facts.MemberSettings {values: {}}, etcd-2: !facts.MemberSettings {values: {}}}, valid_since: 1798743524.3822}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-274253/etcd 35bf00a3-e81e-4fea-ac05-e5ef13fa668b]], addresses: [[kube, '127.0.0.1:16443 etcdtui-274253/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id013 'etcd-0=http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2380', where: StatefulSet etcd}
      etcd-1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-1, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id013, where: StatefulSet etcd}
      etcd-2: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-2, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id013, where: StatefulSet etcd}
    valid_since: 1798743524.3822
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes:
        http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2379: !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2380: !evidence.Probe
          passed: !network.Layer IDENTITY
          cluster_id: f61bb1e73951689
          members: [!cluster.Member {id: 54927895901311206, name: etcd-2, peer_urls: *id005, client_urls: *id006}, !cluster.Member {id: 1622988040351143531, name: etcd-1, peer_urls: *id003, client_urls: *id004}, !cluster.Member {id: 11292617100746700854, name: etcd-0, peer_urls: *id001, client_urls: *id002}]
      addresses: [10.89.120.59]
      loopbacks: [127.0.0.1, '::1', 'fe80::f4a2:27ff:fe3e:81f4']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 75740172288, size: 270553174016, free_inodes: 16281440, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-1.5441, 0.7953]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1798743479.8886
        had_data: false
        member_id: 9cb76f6c1a823836
        cluster_id: f61bb1e73951689
        began_at: 1798743478.5809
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id013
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2380', initial-cluster: *id013, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
      log:
      - &id039 '{"level":"warn","ts":"2026-12-31T18:57:58.581003Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id040 '{"level":"warn","ts":"2026-12-31T18:57:59.075892Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id041 '{"level":"warn","ts":"2026-12-31T18:58:05.968482Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"1686030613d6566b","error":"failed to dial 1686030613d6566b on stream Message (peer 1686030613d6566b failed to find local node 9cb76f6c1a823836)"}'
      - &id042 '{"level":"warn","ts":"2026-12-31T18:58:08.955106Z","caller":"etcdserver/cluster_util.go:261","msg":"failed to reach the peer URL","address":"http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2380/version","remote-member-id":"1686030613d6566b","error":"Get \"http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2380/version\": dial tcp 10.89.120.60:2380: connect: connection refused"}'
      - &id043 '{"level":"warn","ts":"2026-12-31T18:58:08.955230Z","caller":"etcdserver/cluster_util.go:162","msg":"failed to get version","remote-member-id":"1686030613d6566b","error":"Get \"http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2380/version\": dial tcp 10.89.120.60:2380: connect: connection refused"}'
      - &id044 '{"level":"warn","ts":"2026-12-31T18:58:08.997102Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream MsgApp v2","local-member-id":"9cb76f6c1a823836","remote-peer-id":"c324a15b7510e6","error":"EOF"}'
      - &id045 '{"level":"warn","ts":"2026-12-31T18:58:08.999660Z","caller":"rafthttp/stream.go:420","msg":"lost TCP streaming connection with remote peer","stream-reader-type":"stream Message","local-member-id":"9cb76f6c1a823836","remote-peer-id":"c324a15b7510e6","error":"EOF"}'
      - &id046 '{"level":"warn","ts":"2026-12-31T18:58:09.054853Z","caller":"rafthttp/peer_status.go:66","msg":"peer became inactive (message send to peer failed)","peer-id":"c324a15b7510e6","error":"failed to dial c324a15b7510e6 on stream MsgApp v2 (peer c324a15b7510e6 failed to find local node 9cb76f6c1a823836)"}'
      - &id047 '{"level":"warn","ts":"2026-12-31T18:58:09.184465Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream Message","local-member-id":"9cb76f6c1a823836","remote-peer-id":"c324a15b7510e6"}'
      - &id016 '{"level":"warn","ts":"2026-12-31T18:58:10.873480Z","logger":"raft","caller":"v3@v3.6.0/raft.go:1275","msg":"9cb76f6c1a823836 stepped down to follower since quorum is not active"}'
      - &id017 '{"level":"warn","ts":"2026-12-31T18:58:14.091641Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"4.997210377s","expected-duration":"100ms","prefix":"read-only range ","request":"limit:1 keys_only:true ","response":"","error":"context canceled"}'
      - &id018 '{"level":"warn","ts":"2026-12-31T18:58:14.091820Z","caller":"etcdhttp/health.go:229","msg":"serving /health false; Range fails","error":"context canceled"}'
      - &id048 '{"level":"warn","ts":"2026-12-31T18:58:14.091905Z","caller":"etcdhttp/health.go:101","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RANGE ERROR:context canceled\"}","status-code":503}'
      - &id049 '{"level":"warn","ts":"2026-12-31T18:58:14.183583Z","caller":"rafthttp/stream.go:193","msg":"lost TCP streaming connection with remote peer","stream-writer-type":"stream MsgApp v2","local-member-id":"9cb76f6c1a823836","remote-peer-id":"c324a15b7510e6"}'
      - '{"level":"warn","ts":"2026-12-31T18:58:15.661769Z","caller":"etcdserver/v3_server.go:1016","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":4050603918220271379,"retry-timeout":"500ms"}'
      - &id019 '{"level":"warn","ts":"2026-12-31T18:58:16.095976Z","caller":"etcdserver/v3_server.go:1030","msg":"timed out waiting for read index response (local node might have slow network)","timeout":"7s"}'
      - '{"level":"warn","ts":"2026-12-31T18:59:13.453876Z","caller":"etcdhttp/health.go:214","msg":"serving /health false; no leader"}'
      - '{"level":"warn","ts":"2026-12-31T18:59:13.453945Z","caller":"etcdhttp/health.go:101","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}","status-code":503}'
      - '{"level":"warn","ts":"2026-12-31T18:59:14.206823Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c324a15b7510e6","rtt":"5.192735ms","error":"dial tcp 10.89.120.58:2380: connect: connection refused"}'
      - '{"level":"warn","ts":"2026-12-31T18:59:14.207017Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c324a15b7510e6","rtt":"3.358975ms","error":"dial tcp 10.89.120.58:2380: connect: connection refused"}'
      - &id015 '{"level":"warn","ts":"2026-12-31T18:59:14.216288Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"1686030613d6566b","rtt":"523.432µs","error":"dial tcp 10.89.120.60:2380: connect: connection refused"}'
      last_logged: 1798743555.2728
      log_command: kubectl logs --tail=100 -n etcdtui-274253 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: &id020 !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-274253, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798743468.0
        address: 10.89.120.59
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1798743478.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id014 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798743468.8207}
        - !pods.PodEvent {reason: FailedScheduling, message: *id014, at: 1798743469.026}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-274253/etcd-0 to kubelab, at: 1798743469.6091}
        - !pods.PodEvent {reason: Pulled, message: &id021 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743475.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743475.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743478.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.59:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1798743494.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: HTTP probe failed with statuscode: 503', at: 1798743550.0}
        claims: [data-etcd-0]
        probes: &id022 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"1108372722772416137", "member_id":"11292617100746700854", "revision":"2", "raft_term":"3"}}']
      warnings:
      - !evidence.LogGroup
        key: 'peer down: : '
        topic: !evidence.LogTopic PEER_DOWN
        text: 'prober detected unhealthy status: dial tcp 10.89.120.60:2380: connect: connection refused (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=1686030613d6566b rtt=523.432µs)'
        error: 'dial tcp 10.89.120.60:2380: connect: connection refused'
        example: *id015
        times: 48
        first: 1798743485.9116
        last: 1798743554.2163
      - !evidence.LogGroup {key: 'other: /health error: ', topic: !evidence.LogTopic OTHER, text: '/health error (output={"health":"false","reason":"RAFT NO LEADER"} status-code=503)', error: '', example: '{"level":"warn","ts":"2026-12-31T18:59:16.461087Z","caller":"etcdhttp/health.go:101","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}","status-code":503}', times: 27, first: 1798743494.0919, last: 1798743556.4611}
      - !evidence.LogGroup {key: 'waiting: serving /health false; no leader: ', topic: !evidence.LogTopic WAITING, text: serving /health false; no leader, error: '', example: '{"level":"warn","ts":"2026-12-31T18:59:16.461033Z","caller":"etcdhttp/health.go:214","msg":"serving /health false; no leader"}', times: 26, first: 1798743494.0941, last: 1798743556.461}
      - !evidence.LogGroup {key: 'waiting: waiting for ReadIndex response took too long, retrying: ', topic: !evidence.LogTopic WAITING, text: 'waiting for ReadIndex response took too long, retrying (sent-request-id=4050603918220271382 retry-timeout=500ms)', error: '', example: '{"level":"warn","ts":"2026-12-31T18:59:16.364953Z","caller":"etcdserver/v3_server.go:1016","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":4050603918220271382,"retry-timeout":"500ms"}', times: 15, first: 1798743489.6028, last: 1798743556.365}
      - !evidence.LogGroup {key: 'waiting: # stepped down to follower since quorum is not active: ', topic: !evidence.LogTopic WAITING, text: 9cb76f6c1a823836 stepped down to follower since quorum is not active, error: '', example: *id016, times: 1, first: 1798743490.8735, last: 1798743490.8735}
      - !evidence.LogGroup {key: 'slow: apply request took too long: context canceled', topic: !evidence.LogTopic SLOW, text: 'apply request took too long: context canceled (took=4.997210377s expected-duration=100ms prefix=read-only range  request=limit:1 keys_only:true )', error: context canceled, example: *id017, times: 1, first: 1798743494.0916, last: 1798743494.0916}
      - !evidence.LogGroup {key: 'other: serving /health false; Range fails: context canceled', topic: !evidence.LogTopic OTHER, text: 'serving /health false; Range fails: context canceled', error: context canceled, example: *id018, times: 1, first: 1798743494.0918, last: 1798743494.0918}
      - !evidence.LogGroup {key: 'waiting: timed out waiting for read index response (local node might have slow network): ', topic: !evidence.LogTopic WAITING, text: timed out waiting for read index response (local node might have slow network) (timeout=7s), error: '', example: *id019, times: 1, first: 1798743496.096, last: 1798743496.096}
    etcd-1: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798743537.6263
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
          initial-advertise-peer-urls: http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id013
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
        given: {advertise-client-urls: 'http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2380', initial-cluster: *id013, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-1}
        logs_flags: true
      log:
      - &id035 '{"level":"warn","ts":"2026-12-31T18:58:57.626698Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id025 '{"level":"warn","ts":"2026-12-31T18:58:57.701472Z","caller":"schema/schema.go:39","msg":"Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster."}'
      - &id036 '{"level":"error","ts":"2026-12-31T18:58:57.742737Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"member 1686030613d6566b has already been bootstrapped","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:114\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id024 '{"level":"fatal","ts":"2026-12-31T18:58:57.746805Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"member 1686030613d6566b has already been bootstrapped","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id023 'discovery failed: member 1686030613d6566b has already been bootstrapped'
      last_logged: 1798743537.7468
      failed_at: 1798743537.7468
      log_command: kubectl logs --tail=100 -n etcdtui-274253 etcd-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-1
        workload: *id020
        created_at: 1798743468.0
        address: 10.89.120.60
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 3, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 1, exited_at: 1798743537.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: *id014, at: 1798743469.1326}
        - !pods.PodEvent {reason: FailedScheduling, message: *id014, at: 1798743469.4898}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-274253/etcd-1 to kubelab, at: 1798743470.0075}
        - !pods.PodEvent {reason: Pulled, message: *id021, at: 1798743536.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743536.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743537.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.60:2379/health": dial tcp 10.89.120.60:2379: connect: connection refused', at: 1798743538.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-1_etcdtui-274253(67d1a192-8eef-4105-9a38-c85b982001ae), at: 1798743555.0}
        claims: [data-etcd-1]
        probes: *id022
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: &id026 'crash: discovery failed: member # has already been bootstrapped'
        topic: !evidence.LogTopic CRASH
        text: *id023
        error: member 1686030613d6566b has already been bootstrapped
        example: *id024
        times: 1
        first: 1798743537.7468
        last: 1798743537.7468
      - !evidence.LogGroup {key: &id029 'other: Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster.: ', topic: !evidence.LogTopic OTHER, text: &id030 Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster., error: '', example: *id025, times: 1, first: 1798743537.7015, last: 1798743537.7015}
    etcd-2: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798743540.4123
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
          initial-advertise-peer-urls: http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id013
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
        given: {advertise-client-urls: 'http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2380', initial-cluster: *id013, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-2}
        logs_flags: true
      log:
      - &id037 '{"level":"warn","ts":"2026-12-31T18:59:00.412685Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id031 '{"level":"warn","ts":"2026-12-31T18:59:00.463814Z","caller":"schema/schema.go:39","msg":"Failed to detect storage schema version. Please wait till wal snapshot before upgrading cluster."}'
      - &id038 '{"level":"error","ts":"2026-12-31T18:59:00.529630Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"member c324a15b7510e6 has already been bootstrapped","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:114\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id028 '{"level":"fatal","ts":"2026-12-31T18:59:00.530097Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"member c324a15b7510e6 has already been bootstrapped","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id027 'discovery failed: member c324a15b7510e6 has already been bootstrapped'
      last_logged: 1798743540.5301
      failed_at: 1798743540.5301
      log_command: kubectl logs --tail=100 -n etcdtui-274253 etcd-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-2
        workload: *id020
        created_at: 1798743469.0
        address: 10.89.120.58
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 3, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 1, exited_at: 1798743540.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: *id014, at: 1798743469.3331}
        - !pods.PodEvent {reason: FailedScheduling, message: *id014, at: 1798743469.4904}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-274253/etcd-2 to kubelab, at: 1798743469.7977}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.58:2379/health": read tcp 10.89.120.1:45610->10.89.120.58:2379: read: connection reset by peer', at: 1798743491.0}
        - !pods.PodEvent {reason: Pulled, message: *id021, at: 1798743539.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743539.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743540.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.58:2379/health": dial tcp 10.89.120.58:2379: connect: connection refused', at: 1798743540.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-2_etcdtui-274253(bb16ae6a-3303-44fc-a8f2-0c853474f66e), at: 1798743556.0}
        claims: [data-etcd-2]
        probes: *id022
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: *id026
        topic: !evidence.LogTopic CRASH
        text: *id027
        error: member c324a15b7510e6 has already been bootstrapped
        example: *id028
        times: 1
        first: 1798743540.5301
        last: 1798743540.5301
      - !evidence.LogGroup {key: *id029, topic: !evidence.LogTopic OTHER, text: *id030, error: '', example: *id031, times: 1, first: 1798743540.4638, last: 1798743540.4638}
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-274253.svc.cluster.local:2379', name: etcd-0, health: false, took: 10.1302, error: context deadline exceeded}, !health.EndpointHealth {endpoint: 'http://etcd-1.etcd.etcdtui-274253.svc.cluster.local:2379', name: etcd-1, health: false, took: 4.01, error: *id032}, !health.EndpointHealth {endpoint: 'http://etcd-2.etcd.etcdtui-274253.svc.cluster.local:2379', name: etcd-2, health: false, took: 3.94, error: *id033}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-1 keeps failing (3 restarts, discovery failed: member 1686030613d6566b has already been bootstrapped)', remedy: replace-member, row: etcd-1, candidates: [!health.Remedy {action: replace-member, row: etcd-1}], manual: [replace the member], code: !codes.Code POD_FAILING, members: [etcd-1], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-2 keeps failing (3 restarts, discovery failed: member c324a15b7510e6 has already been bootstrapped)', remedy: replace-member, row: etcd-2, candidates: [!health.Remedy {action: replace-member, row: etcd-2}], manual: [replace the member], code: !codes.Code POD_FAILING, members: [etcd-2], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}
of_sources: []
hashes: []
plans: [[&id034 !health.Remedy {action: recover-quorum, override: true}, *id034]]
refused_commands: []
logs:
  1686030613d6566b: !logs.Log
    recent:
    - [1798743537.6267, *id035]
    - [1798743537.7015, *id025]
    - - 1798743537.7427
      - *id036
    - [1798743537.7468, *id024]
    startup_error: *id023
    slow_clients: []
  c324a15b7510e6: !logs.Log
    recent:
    - [1798743540.4127, *id037]
    - [1798743540.4638, *id031]
    - - 1798743540.5296
      - *id038
    - [1798743540.5301, *id028]
    startup_error: *id027
    slow_clients: []
  9cb76f6c1a823836: !logs.Log
    recent:
    - [1798743478.581, *id039]
    - [1798743479.0759, *id040]
    - [1798743485.9685, *id041]
    - [1798743488.9551, *id042]
    - [1798743488.9552, *id043]
    - [1798743488.9971, *id044]
    - [1798743488.9997, *id045]
    - [1798743489.0549, *id046]
    - [1798743489.1845, *id047]
    - [1798743490.8735, *id016]
    - [1798743494.0916, *id017]
    - [1798743494.0918, *id018]
    - [1798743494.0919, *id048]
    - [1798743494.1836, *id049]
    - [1798743562.3634, '{"level":"warn","ts":"2026-12-31T18:59:22.363446Z","caller":"etcdserver/v3_server.go:1030","msg":"timed out waiting for read index response (local node might have slow network)","timeout":"7s"}']
    - [1798743562.3661, '{"level":"warn","ts":"2026-12-31T18:59:22.366114Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"7.003912087s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"etcdserver: request timed out"}']
    - [1798743564.2084, '{"level":"warn","ts":"2026-12-31T18:59:24.208403Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"c324a15b7510e6","rtt":"3.358975ms","error":"dial tcp 10.89.120.58:2380: connect: connection refused"}']
    - [1798743564.2097, '{"level":"warn","ts":"2026-12-31T18:59:24.209657Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"c324a15b7510e6","rtt":"5.192735ms","error":"dial tcp 10.89.120.58:2380: connect: connection refused"}']
    - [1798743564.218, '{"level":"warn","ts":"2026-12-31T18:59:24.217977Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"1686030613d6566b","rtt":"523.432µs","error":"dial tcp 10.89.120.60:2380: connect: connection refused"}']
    - [1798743565.3586, '{"level":"warn","ts":"2026-12-31T18:59:25.358604Z","caller":"txn/util.go:93","msg":"apply request took too long","took":"2.783323307s","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"health\" ","response":"","error":"context canceled"}']
    - [1798743565.3588, '{"level":"warn","ts":"2026-12-31T18:59:25.358784Z","caller":"v3rpc/interceptor.go:202","msg":"request stats","start time":"2026-12-31T18:59:22.575209Z","time spent":"2.783559278s","remote":"127.0.0.1:37348","response type":"/etcdserverpb.KV/Range","request count":0,"request size":8,"response count":0,"response size":0,"request content":"key:\"health\" "}']
    - [1798743565.4629, '{"level":"warn","ts":"2026-12-31T18:59:25.462946Z","caller":"etcdhttp/health.go:214","msg":"serving /health false; no leader"}']
    - [1798743565.463, '{"level":"warn","ts":"2026-12-31T18:59:25.463019Z","caller":"etcdhttp/health.go:101","msg":"/health error","output":"{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}","status-code":503}']
    - [1798743565.5885, '{"level":"warn","ts":"2026-12-31T18:59:25.588544Z","caller":"etcdserver/v3_server.go:1016","msg":"waiting for ReadIndex response took too long, retrying","sent-request-id":4050603918220271400,"retry-timeout":"500ms"}']
    startup_error: ''
    slow_clients: ['127.0.0.1 (the member''s own host, or a tunnel): health: 2 requests, 0 B returned', 'address not logged: no key: 1 request, 0 B returned']
