about: the member list has the addresses of earlier pods
expected:
  first: critical peer-url-mismatch confirmed
  members:
  - etcd-0
  - etcd-1
  - etcd-2
  manual: in StatefulSet etcd (`kubectl -n etcdtui-90f56d edit sts etcd`), put the names `POD.etcd.etcdtui-90f56d.svc` into etcd's initial-advertise-peer-urls and initial-cluster; the member list cannot change without a quorum, so then run `etcdtui recover-quorum --node=etcd-0 --waive=quorum-gone`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-90f56d
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id035 'etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379 accepts connections but does not answer', read_at: 17621.4849, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2380']
        client_urls: &id006 ['http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379']
        run: 8b35e4de-c0e7-4f06-be75-9a720baf0fbd/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.27], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-90f56d describe pod etcd-0
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id036 'etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379 accepts connections but does not answer', read_at: 17621.5009, has_failed: true}
      node: &id002 !cluster.Node
        name: etcd-1
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-etcd-1 1Gi
        member_name: etcd-1
        peer_urls: ['http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2380']
        client_urls: &id007 ['http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379']
        run: 407daccd-f83c-4d79-8cdc-326070a13c2e/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.28], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-1 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-1 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-90f56d describe pod etcd-1
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id037 'etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379 accepts connections but does not answer', read_at: 17621.4958, has_failed: true}
      node: &id003 !cluster.Node
        name: etcd-2
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-etcd-2 1Gi
        member_name: etcd-2
        peer_urls: ['http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2380']
        client_urls: &id005 ['http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379']
        run: 9ca319a8-a943-49c7-8bf0-8a34b2d01244/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.30], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-2 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-2 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-90f56d describe pod etcd-2
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 17621.5813
    wall_time: 1798730530.4598
    seq: 78
    provider_note: etcdtui-90f56d/etcd 0/3 ready
    place: kube:5a479352-7eb9-43ed-8ea7-f678b55b5b59
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}, is_complete: false}, etcd-1: !facts.MemberSettings {values: {}, is_complete: false}, etcd-2: !facts.MemberSettings {values: {}, is_complete: false}}, valid_since: 1798730518.2808}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-90f56d/etcd 5a479352-7eb9-43ed-8ea7-f678b55b5b59]], addresses: [[kube, '127.0.0.1:16443 etcdtui-90f56d/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379', where: StatefulSet etcd}
          c: !setting.Setting {name: c, value: 'true', where: StatefulSet etcd, is_flag: true}
          c1: !setting.Setting {name: c1, value: -W1, where: StatefulSet etcd, is_flag: true}
          m1: !setting.Setting {name: m1, value: 'true', where: StatefulSet etcd, is_flag: true}
          o: !setting.Setting {name: o, value: E, where: StatefulSet etcd, is_flag: true}
        is_complete: false
      etcd-1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-1, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379', where: StatefulSet etcd}
          c: !setting.Setting {name: c, value: 'true', where: StatefulSet etcd, is_flag: true}
          c1: !setting.Setting {name: c1, value: -W1, where: StatefulSet etcd, is_flag: true}
          m1: !setting.Setting {name: m1, value: 'true', where: StatefulSet etcd, is_flag: true}
          o: !setting.Setting {name: o, value: E, where: StatefulSet etcd, is_flag: true}
        is_complete: false
      etcd-2: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-2, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379', where: StatefulSet etcd}
          c: !setting.Setting {name: c, value: 'true', where: StatefulSet etcd, is_flag: true}
          c1: !setting.Setting {name: c1, value: -W1, where: StatefulSet etcd, is_flag: true}
          m1: !setting.Setting {name: m1, value: 'true', where: StatefulSet etcd, is_flag: true}
          o: !setting.Setting {name: o, value: E, where: StatefulSet etcd, is_flag: true}
        is_complete: false
    valid_since: 1798730518.2808
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: &id029
        http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379: &id004 !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379: *id004
        http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379: *id004
        http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2380: &id008 !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: 2206756d8a039d6, members: [!cluster.Member {id: 7494418541095314619, name: etcd-2, peer_urls: ['http://10.89.120.23:2380'], client_urls: *id005}, !cluster.Member {id: 8579560726296880951, name: etcd-0, peer_urls: ['http://10.89.120.24:2380'], client_urls: *id006}, !cluster.Member {id: 9373681318129459563, name: etcd-1, peer_urls: ['http://10.89.120.25:2380'], client_urls: *id007}]}
        http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2380: *id008
        http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2380: *id008
        http://10.89.120.24:2380: &id013 !evidence.Probe {passed: !network.Layer DNS, failed: !network.Layer TCP, error: no route to host, addresses: [10.89.120.24]}
        http://10.89.120.25:2380: &id014 !evidence.Probe {passed: !network.Layer DNS, failed: !network.Layer TCP, error: no route to host, addresses: [10.89.120.25]}
        http://10.89.120.23:2380: !evidence.Probe {passed: !network.Layer DNS, failed: !network.Layer TCP, error: no route to host, addresses: [10.89.120.23]}
      addresses: [10.89.120.27]
      loopbacks: [127.0.0.1, '::1', 'fe80::b4cf:cdff:fefa:fbab']
      sockets: &id015 [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: &id016 [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96357}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: &id017 !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: &id018 !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 74390601728, size: 270553174016, free_inodes: 16212605, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.6421, 2.4407]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://10.89.120.27:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        member_id: 7710b9062bd16737
        cluster_id: 2206756d8a039d6
        began_at: 1798730511.4365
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
          initial-advertise-peer-urls: http://10.89.120.27:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://10.89.120.27:2380', initial-cluster: &id030 'etcd-0=http://10.89.120.27:2380,etcd-1=http://10.89.120.28:2380,etcd-2=http://10.89.120.30:2380', initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 2
        highest_revision: 2
      log:
      - &id042 '{"level":"warn","ts":"2026-12-31T15:21:51.436765Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id043 '{"level":"warn","ts":"2026-12-31T15:21:51.556501Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id044 '{"level":"warn","ts":"2026-12-31T15:21:56.586593Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"8216017eb4d2616b","rtt":"0s"}'
      - &id010 '{"level":"warn","ts":"2026-12-31T15:21:56.586617Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"8216017eb4d2616b","rtt":"0s"}'
      - &id012 '{"level":"warn","ts":"2026-12-31T15:22:05.587407Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"7710b9062bd16737","local-member-attributes":"{Name:etcd-0 ClientURLs:[http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      - &id045 '{"level":"warn","ts":"2026-12-31T15:22:06.587309Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"680185f4bc1664bb","rtt":"0s","error":"dial tcp 10.89.120.23:2380: connect: no route to host"}'
      - &id009 '{"level":"warn","ts":"2026-12-31T15:22:06.587323Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"680185f4bc1664bb","rtt":"0s","error":"dial tcp 10.89.120.23:2380: connect: no route to host"}'
      - &id046 '{"level":"warn","ts":"2026-12-31T15:22:11.587747Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"8216017eb4d2616b","rtt":"0s","error":"dial tcp 10.89.120.25:2380: i/o timeout"}'
      - &id011 '{"level":"warn","ts":"2026-12-31T15:22:11.587760Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"680185f4bc1664bb","rtt":"0s","error":"dial tcp 10.89.120.23:2380: i/o timeout"}'
      last_logged: 1798730531.5878
      log_command: kubectl logs --tail=100 -n etcdtui-90f56d etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: &id019 !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-90f56d, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798730502.0
        address: 10.89.120.27
        containers: &id020 [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1798730505.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-90f56d/etcd-0 to kubelab, at: 1798730502.8462}
        - !pods.PodEvent {reason: Pulled, message: &id021 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798730504.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798730504.0}
        - &id022 !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798730505.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.27:2379/health": dial tcp 10.89.120.27:2379: connect: connection refused', at: 1798730509.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.27:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1798730532.0}
        claims: [data-etcd-0]
        probes: &id023 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup {key: 'peers: : no route to host', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: dial tcp 10.89.120.23:2380: connect: no route to host (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=680185f4bc1664bb rtt=0s)', error: 'dial tcp 10.89.120.23:2380: connect: no route to host', example: *id009, times: 8, first: 1798730521.5869, last: 1798730526.5873}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: prober detected unhealthy status (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=8216017eb4d2616b rtt=0s), error: '', example: *id010, times: 4, first: 1798730516.5864, last: 1798730516.5866}
      - !evidence.LogGroup {key: 'peers: : i/o timeout', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: dial tcp 10.89.120.23:2380: i/o timeout (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=680185f4bc1664bb rtt=0s)', error: 'dial tcp 10.89.120.23:2380: i/o timeout', example: *id011, times: 4, first: 1798730531.5874, last: 1798730531.5878}
      - !evidence.LogGroup
        key: &id027 'waiting: failed to publish local member to cluster through raft: context deadline exceeded'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:etcd-0 ClientURLs:[http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id012
        times: 2
        first: 1798730518.5864
        last: 1798730525.5874
    etcd-1: !evidence.NodeEvidence
      probes:
        http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379: *id004
        http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379: *id004
        http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379: *id004
        http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2380: *id008
        http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2380: *id008
        http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2380: *id008
        http://10.89.120.24:2380: *id013
        http://10.89.120.25:2380: *id014
        http://10.89.120.23:2380: !evidence.Probe {passed: !network.Layer DNS, failed: !network.Layer TCP, error: timeout, addresses: [10.89.120.23]}
      addresses: [10.89.120.28]
      loopbacks: [127.0.0.1, '::1', 'fe80::d067:18ff:fe45:1f4a']
      sockets: *id015
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id016
        unlimited: *id017
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: *id018, free: 74390597632, size: 270553174016, free_inodes: 16212595, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-2.2279, 1.2344]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-1, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://10.89.120.28:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        member_id: 8216017eb4d2616b
        cluster_id: 2206756d8a039d6
        began_at: 1798730505.9964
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
          initial-advertise-peer-urls: http://10.89.120.28:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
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
        given: {advertise-client-urls: 'http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://10.89.120.28:2380', initial-cluster: 'etcd-0=http://10.89.120.27:2380,etcd-1=http://10.89.120.28:2380,etcd-2=http://10.89.120.23:2380', initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-1}
        logs_flags: true
        revision: 2
        highest_revision: 2
      log:
      - &id047 '{"level":"warn","ts":"2026-12-31T15:21:45.996594Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id048 '{"level":"warn","ts":"2026-12-31T15:21:46.042148Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id049 '{"level":"warn","ts":"2026-12-31T15:21:51.184492Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"7710b9062bd16737","rtt":"0s"}'
      - &id026 '{"level":"warn","ts":"2026-12-31T15:21:51.184600Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"7710b9062bd16737","rtt":"0s"}'
      - &id028 '{"level":"warn","ts":"2026-12-31T15:22:07.187913Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"8216017eb4d2616b","local-member-attributes":"{Name:etcd-1 ClientURLs:[http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      - &id050 '{"level":"warn","ts":"2026-12-31T15:22:11.157631Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"680185f4bc1664bb","rtt":"0s","error":"dial tcp 10.89.120.23:2380: i/o timeout"}'
      - &id024 '{"level":"warn","ts":"2026-12-31T15:22:11.157730Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"680185f4bc1664bb","rtt":"0s","error":"dial tcp 10.89.120.23:2380: i/o timeout"}'
      - &id051 '{"level":"warn","ts":"2026-12-31T15:22:11.187874Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"7710b9062bd16737","rtt":"0s","error":"dial tcp 10.89.120.24:2380: connect: no route to host"}'
      - &id025 '{"level":"warn","ts":"2026-12-31T15:22:11.187972Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"7710b9062bd16737","rtt":"0s","error":"dial tcp 10.89.120.24:2380: connect: no route to host"}'
      last_logged: 1798730532.0307
      log_command: kubectl logs --tail=100 -n etcdtui-90f56d etcd-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-1
        workload: *id019
        created_at: 1798730503.0
        address: 10.89.120.28
        containers: *id020
        events: [!pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-90f56d/etcd-1 to kubelab, at: 1798730503.4217}, !pods.PodEvent {reason: Pulled, message: *id021, at: 1798730505.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798730505.0}, *id022, !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.28:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1798730531.0}]
        claims: [data-etcd-1]
        probes: *id023
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup {key: 'peers: : i/o timeout', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: dial tcp 10.89.120.23:2380: i/o timeout (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=680185f4bc1664bb rtt=0s)', error: 'dial tcp 10.89.120.23:2380: i/o timeout', example: *id024, times: 10, first: 1798730516.1559, last: 1798730531.1577}
      - !evidence.LogGroup {key: 'peers: : no route to host', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: dial tcp 10.89.120.24:2380: connect: no route to host (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=7710b9062bd16737 rtt=0s)', error: 'dial tcp 10.89.120.24:2380: connect: no route to host', example: *id025, times: 6, first: 1798730516.1855, last: 1798730531.188}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: prober detected unhealthy status (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=7710b9062bd16737 rtt=0s), error: '', example: *id026, times: 4, first: 1798730511.1551, last: 1798730511.1846}
      - !evidence.LogGroup
        key: *id027
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:etcd-1 ClientURLs:[http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id028
        times: 3
        first: 1798730513.1862
        last: 1798730527.1879
    etcd-2: !evidence.NodeEvidence
      probes: *id029
      addresses: [10.89.120.30]
      loopbacks: [127.0.0.1, '::1', 'fe80::a05e:5aff:fe00:6e57']
      sockets: *id015
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: *id016
        unlimited: *id017
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: *id018, free: 74390593536, size: 270553174016, free_inodes: 16212600, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.4794, 2.2638]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-2, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://10.89.120.30:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        member_id: 680185f4bc1664bb
        cluster_id: 2206756d8a039d6
        began_at: 1798730509.9623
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
          initial-advertise-peer-urls: http://10.89.120.30:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: ''
          initial-cluster-state: new
          initial-cluster-token: ''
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
        given: {advertise-client-urls: 'http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://10.89.120.30:2380', initial-cluster: *id030, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-2}
        logs_flags: true
        revision: 2
        highest_revision: 2
      log:
      - &id038 '{"level":"warn","ts":"2026-12-31T15:21:49.964758Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id039 '{"level":"warn","ts":"2026-12-31T15:21:50.085132Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id040 '{"level":"warn","ts":"2026-12-31T15:21:55.177478Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"8216017eb4d2616b","rtt":"0s"}'
      - &id032 '{"level":"warn","ts":"2026-12-31T15:21:55.177578Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"8216017eb4d2616b","rtt":"0s"}'
      - '{"level":"warn","ts":"2026-12-31T15:22:05.180745Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"8216017eb4d2616b","rtt":"0s","error":"dial tcp 10.89.120.25:2380: connect: no route to host"}'
      - &id031 '{"level":"warn","ts":"2026-12-31T15:22:05.180847Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"8216017eb4d2616b","rtt":"0s","error":"dial tcp 10.89.120.25:2380: connect: no route to host"}'
      - &id041 '{"level":"warn","ts":"2026-12-31T15:22:10.181829Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"8216017eb4d2616b","rtt":"0s","error":"dial tcp 10.89.120.25:2380: i/o timeout"}'
      - &id033 '{"level":"warn","ts":"2026-12-31T15:22:10.181932Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"8216017eb4d2616b","rtt":"0s","error":"dial tcp 10.89.120.25:2380: i/o timeout"}'
      - &id034 '{"level":"warn","ts":"2026-12-31T15:22:11.179900Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"680185f4bc1664bb","local-member-attributes":"{Name:etcd-2 ClientURLs:[http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      last_logged: 1798730531.6752
      log_command: kubectl logs --tail=100 -n etcdtui-90f56d etcd-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-2
        workload: *id019
        created_at: 1798730507.0
        address: 10.89.120.30
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1798730509.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-90f56d/etcd-2 to kubelab, at: 1798730507.768}, !pods.PodEvent {reason: Pulled, message: *id021, at: 1798730509.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798730509.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798730509.0}, !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.30:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1798730530.0}]
        claims: [data-etcd-2]
        probes: *id023
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup {key: 'peers: : no route to host', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: dial tcp 10.89.120.25:2380: connect: no route to host (round-tripper-name=ROUND_TRIPPER_RAFT_MESSAGE remote-peer-id=8216017eb4d2616b rtt=0s)', error: 'dial tcp 10.89.120.25:2380: connect: no route to host', example: *id031, times: 8, first: 1798730520.1708, last: 1798730525.1808}
      - !evidence.LogGroup {key: 'peer down: : ', topic: !evidence.LogTopic PEER_DOWN, text: prober detected unhealthy status (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=8216017eb4d2616b rtt=0s), error: '', example: *id032, times: 4, first: 1798730515.1706, last: 1798730515.1776}
      - !evidence.LogGroup {key: 'peers: : i/o timeout', topic: !evidence.LogTopic PEERS, text: 'prober detected unhealthy status: dial tcp 10.89.120.25:2380: i/o timeout (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=8216017eb4d2616b rtt=0s)', error: 'dial tcp 10.89.120.25:2380: i/o timeout', example: *id033, times: 4, first: 1798730530.1721, last: 1798730530.1819}
      - !evidence.LogGroup
        key: *id027
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:etcd-2 ClientURLs:[http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id034
        times: 3
        first: 1798730517.1778
        last: 1798730531.1799
  findings: []
endpoints:
- !health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379', name: etcd-0, health: false, took: 3.9579, error: *id035}
- !health.EndpointHealth {endpoint: 'http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379', name: etcd-1, health: false, took: 3.9464, error: *id036}
- !health.EndpointHealth {endpoint: 'http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379', name: etcd-2, health: false, took: 3.9559, error: *id037}
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  http://etcd-2.etcd.etcdtui-90f56d.svc.cluster.local:2379: !logs.Log
    recent:
    - [1798730509.9648, *id038]
    - [1798730510.0851, *id039]
    - [1798730515.1775, *id040]
    - [1798730515.1776, *id032]
    - [1798730530.1818, *id041]
    - [1798730530.1819, *id033]
    - [1798730531.1799, *id034]
    - [1798730535.1896, '{"level":"warn","ts":"2026-12-31T15:22:15.189640Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"8216017eb4d2616b","rtt":"0s","error":"dial tcp 10.89.120.25:2380: connect: no route to host"}']
    - [1798730535.1897, '{"level":"warn","ts":"2026-12-31T15:22:15.189730Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"8216017eb4d2616b","rtt":"0s","error":"dial tcp 10.89.120.25:2380: connect: no route to host"}']
    startup_error: ''
    slow_clients: []
  http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379: !logs.Log
    recent:
    - [1798730530.4598, 'ping: bad address ''etcd-2.etcd.etcdtui-90f56d.svc.cluster.local''']
    - [1798730511.4368, *id042]
    - [1798730511.5565, *id043]
    - [1798730516.5866, *id044]
    - [1798730516.5866, *id010]
    - [1798730526.5873, *id045]
    - [1798730526.5873, *id009]
    - [1798730531.5877, *id046]
    - [1798730531.5878, *id011]
    - [1798730532.628, '{"level":"warn","ts":"2026-12-31T15:22:12.628019Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"7710b9062bd16737","local-member-attributes":"{Name:etcd-0 ClientURLs:[http://etcd-0.etcd.etcdtui-90f56d.svc.cluster.local:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}']
    startup_error: ''
    slow_clients: []
  http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379: !logs.Log
    recent:
    - [1798730505.9966, *id047]
    - [1798730506.0421, *id048]
    - [1798730511.1845, *id049]
    - [1798730511.1846, *id026]
    - [1798730531.1576, *id050]
    - [1798730531.1577, *id024]
    - [1798730531.1879, *id051]
    - [1798730531.188, *id025]
    - [1798730534.1885, '{"level":"warn","ts":"2026-12-31T15:22:14.188546Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"8216017eb4d2616b","local-member-attributes":"{Name:etcd-1 ClientURLs:[http://etcd-1.etcd.etcdtui-90f56d.svc.cluster.local:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}']
    startup_error: ''
    slow_clients: []
