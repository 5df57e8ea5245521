about: OrderedReady pods wait for each other after a restart
expected:
  first: critical pods-wait-in-order confirmed
  members:
  - etcd-0
  manual: 'in a saved copy of the manifest of StatefulSet etcd, set `podManagementPolicy: Parallel`; that field is immutable, so run `kubectl -n etcdtui-99e14c delete sts etcd --cascade=orphan`, which keeps the pods and PVCs, and apply it again'

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-99e14c
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: 'etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379 accepts connections but does not answer', read_at: 17540.4211, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, not ready · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: &id009 ['http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2380']
        client_urls: &id010 ['http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379']
        run: edb635bc-dcd3-4592-a5a7-8e5c07dd0f07/0
        restarts: 0
        brief: not ready
        details: [[pod, 'Running, not ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.16], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-99e14c describe pod etcd-0
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-1.etcd.etcdtui-99e14c.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: pods "etcd-1" not found, read_at: 17540.396, has_failed: true}
      node: &id002 !cluster.Node
        name: etcd-1
        run_state: !cluster.RunState STOPPED
        detail: no pod
        member_name: etcd-1
        peer_urls: &id007 ['http://etcd-1.etcd.etcdtui-99e14c.svc.cluster.local:2380']
        client_urls: &id008 ['http://etcd-1.etcd.etcdtui-99e14c.svc.cluster.local:2379']
        brief: no pod
        details: [[PVC, data-etcd-1 1Gi]]
        cells: [[PVC, data-etcd-1 1Gi]]
        describe_command: kubectl -n etcdtui-99e14c describe sts etcd
    - !cluster.EndpointRow
      endpoint: http://etcd-2.etcd.etcdtui-99e14c.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: pods "etcd-2" not found, read_at: 17540.3715, has_failed: true}
      node: &id003 !cluster.Node
        name: etcd-2
        run_state: !cluster.RunState STOPPED
        detail: no pod
        member_name: etcd-2
        peer_urls: &id005 ['http://etcd-2.etcd.etcdtui-99e14c.svc.cluster.local:2380']
        client_urls: &id006 ['http://etcd-2.etcd.etcdtui-99e14c.svc.cluster.local:2379']
        brief: no pod
        details: [[PVC, data-etcd-2 1Gi]]
        cells: [[PVC, data-etcd-2 1Gi]]
        describe_command: kubectl -n etcdtui-99e14c describe sts etcd
    members_error: no endpoint answers
    nodes:
    - *id001
    - *id002
    - *id003
    taken_at: 17540.6304
    wall_time: 1798730449.509
    seq: 69
    provider_note: etcdtui-99e14c/etcd 0/3 ready, 1 updated
    place: kube:9371ec90-4056-4acf-933b-42eeb3482c78
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}, etcd-1: !facts.MemberSettings {values: {}}, etcd-2: !facts.MemberSettings {values: {}}}, valid_since: 1798730434.1539}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-99e14c/etcd 9371ec90-4056-4acf-933b-42eeb3482c78]], addresses: [[kube, '127.0.0.1:16443 etcdtui-99e14c/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id004 'etcd-0=http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.etcdtui-99e14c.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.etcdtui-99e14c.svc.cluster.local:2380', where: StatefulSet etcd}
      etcd-1: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-1, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-1.etcd.etcdtui-99e14c.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-1.etcd.etcdtui-99e14c.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id004, where: StatefulSet etcd}
      etcd-2: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-2, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-2.etcd.etcdtui-99e14c.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-2.etcd.etcdtui-99e14c.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id004, where: StatefulSet etcd}
    valid_since: 1798730434.1539
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes:
        http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379: !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}
        http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2380: !evidence.Probe
          passed: !network.Layer IDENTITY
          cluster_id: 66c4578ed557c7e6
          members: [!cluster.Member {id: 2120994252258190707, name: etcd-2, peer_urls: *id005, client_urls: *id006}, !cluster.Member {id: 6425901733364961490, name: etcd-1, peer_urls: *id007, client_urls: *id008}, !cluster.Member {id: 14507727163172232323, name: etcd-0, peer_urls: *id009, client_urls: *id010}]
      addresses: [10.89.120.16]
      loopbacks: [127.0.0.1, '::1', 'fe80::dc6d:70ff:fe9d:1b11']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2379}, !evidence.Address {scheme: '', host: '::', port: 2380}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96357}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 74586017792, size: 270553174016, free_inodes: 16212908, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798712908
      clock: [-1.0145, 1.7442]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        member_id: c955ccfd5b2a9c83
        cluster_id: 66c4578ed557c7e6
        began_at: 1798730426.6428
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2380', initial-cluster: *id004, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 2
        highest_revision: 2
      log:
      - &id015 '{"level":"warn","ts":"2026-12-31T15:20:26.643298Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id016 '{"level":"warn","ts":"2026-12-31T15:20:26.658355Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - '{"level":"warn","ts":"2026-12-31T15:20:51.687867Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"592d6394a2c910d2","rtt":"0s","error":"dial tcp: lookup etcd-1.etcd.etcdtui-99e14c.svc.cluster.local on 10.89.120.1:53: no such host"}'
      - &id011 '{"level":"warn","ts":"2026-12-31T15:20:51.687979Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"592d6394a2c910d2","rtt":"0s","error":"dial tcp: lookup etcd-1.etcd.etcdtui-99e14c.svc.cluster.local on 10.89.120.1:53: no such host"}'
      - &id012 '{"level":"warn","ts":"2026-12-31T15:20:54.684598Z","caller":"etcdserver/server.go:1844","msg":"failed to publish local member to cluster through raft","local-member-id":"c955ccfd5b2a9c83","local-member-attributes":"{Name:etcd-0 ClientURLs:[http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379]}","publish-timeout":"7s","error":"context deadline exceeded"}'
      last_logged: 1798730455.5563
      log_command: kubectl logs --tail=100 -n etcdtui-99e14c etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: &id013 !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-99e14c, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: true, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798730424.0
        address: 10.89.120.16
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: 1798730426.0, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-99e14c/etcd-0 to kubelab, at: 1798730424.8657}, !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798730426.0}, !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798730426.0}, !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798730426.0}, !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.16:2379/health": context deadline exceeded (Client.Timeout exceeded while awaiting headers)', at: 1798730452.0}]
        claims: [data-etcd-0]
        probes: &id014 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: 'peers: : no such host'
        topic: !evidence.LogTopic PEERS
        text: 'prober detected unhealthy status: dial tcp: lookup etcd-1.etcd.etcdtui-99e14c.svc.cluster.local on 10.89.120.1:53: no such host (round-tripper-name=ROUND_TRIPPER_SNAPSHOT remote-peer-id=592d6394a2c910d2 rtt=0s)'
        error: 'dial tcp: lookup etcd-1.etcd.etcdtui-99e14c.svc.cluster.local on 10.89.120.1:53: no such host'
        example: *id011
        times: 20
        first: 1798730431.677
        last: 1798730451.688
      - !evidence.LogGroup
        key: 'waiting: failed to publish local member to cluster through raft: context deadline exceeded'
        topic: !evidence.LogTopic WAITING
        text: 'failed to publish local member to cluster through raft: context deadline exceeded (local-member-attributes={Name:etcd-0 ClientURLs:[http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379]} publish-timeout=7s)'
        error: context deadline exceeded
        example: *id012
        times: 4
        first: 1798730433.6824
        last: 1798730454.6846
    etcd-1: !evidence.NodeEvidence
      unchecked: pods "etcd-1" not found
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-99e14c etcd-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-1
        workload: *id013
        waits_for: [etcd-0]
        claims: [data-etcd-1]
        probes: *id014
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
    etcd-2: !evidence.NodeEvidence
      unchecked: pods "etcd-2" not found
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-99e14c etcd-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-2
        workload: *id013
        waits_for: [etcd-0, etcd-1]
        claims: [data-etcd-2]
        probes: *id014
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379', name: etcd-0, health: false, took: 4.194, error: waits for its peers}, !health.EndpointHealth {endpoint: 'http://etcd-1.etcd.etcdtui-99e14c.svc.cluster.local:2379', name: etcd-1, health: false, took: 4.1292, error: pods "etcd-1" not found}, !health.EndpointHealth {endpoint: 'http://etcd-2.etcd.etcdtui-99e14c.svc.cluster.local:2379', name: etcd-2, health: false, took: 4.0014, error: pods "etcd-2" not found}]
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-1 has no pod: Kubernetes creates it once the cause is fixed', code: !codes.Code POD_NOT_STARTING, members: [etcd-1], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-2 has no pod: Kubernetes creates it once the cause is fixed', code: !codes.Code POD_NOT_STARTING, members: [etcd-2], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}
of_sources:
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-1: etcd-1: API server https://127.0.0.1:16443 (context kube-lab): pods "etcd-1" not found', row: 'http://etcd-1.etcd.etcdtui-99e14c.svc.cluster.local:2379', code: logs}
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-2: etcd-2: API server https://127.0.0.1:16443 (context kube-lab): pods "etcd-2" not found', row: 'http://etcd-2.etcd.etcdtui-99e14c.svc.cluster.local:2379', code: logs}
hashes: []
plans: []
refused_commands: []
logs:
  http://etcd-0.etcd.etcdtui-99e14c.svc.cluster.local:2379: !logs.Log
    recent:
    - [1798730426.6433, *id015]
    - [1798730426.6584, *id016]
    - [1798730454.6846, *id012]
    - [1798730456.6913, '{"level":"warn","ts":"2026-12-31T15:20:56.691277Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_SNAPSHOT","remote-peer-id":"1d6f4908f07ea573","rtt":"0s","error":"dial tcp: lookup etcd-2.etcd.etcdtui-99e14c.svc.cluster.local on 10.89.120.1:53: no such host"}']
    - [1798730456.6914, '{"level":"warn","ts":"2026-12-31T15:20:56.691374Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","round-tripper-name":"ROUND_TRIPPER_RAFT_MESSAGE","remote-peer-id":"592d6394a2c910d2","rtt":"0s","error":"dial tcp: lookup etcd-1.etcd.etcdtui-99e14c.svc.cluster.local on 10.89.120.1:53: no such host"}']
    startup_error: ''
    slow_clients: []
