about: A pod with a higher priority needed the same host port.
expected:
  first: warning pod-evicted confirmed
  members:
  - etcd-0
  manual: in StatefulSet etcd (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-8038f1 edit sts etcd`), set a `priorityClassName` with a higher priority, unless you add a node

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-8038f1
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: null, status: !cluster.EndpointStatus {cluster_id: 5464936488282450394, member_id: 16147787028818762263, revision: 2, raft_term: 3, version: 3.6.17, db_size: 20480, leader: 16147787028818762263, raft_index: 8, raft_applied_index: 8, db_size_in_use: 16384, storage_version: 3.6.0, db_size_quota: 2147483648, downgrade_target_version: '', downgrade_enabled: false}, reason: '', rtt: 0.0111, read_at: 17842.0434, answered_at: 17842.0434, mean_rtt: 0.0116, rtt_step: 0.02, answering_since: 17839.9965}
      member: &id003 !cluster.Member {id: 16147787028818762263, name: etcd-0, peer_urls: &id001 ['http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2380'], client_urls: &id002 ['http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2379']}
      node: &id004 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState RUNNING
        detail: Running, ready · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: *id001
        client_urls: *id002
        run: ea022aa9-4c26-455f-a18a-36c873bf17f5/0
        restarts: 0
        brief: ready
        details: [[pod, 'Running, ready'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.28], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 1 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-8038f1 describe pod etcd-0
        kubectl: &id007 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    members: &id005 [*id003]
    members_known: true
    alarms: []
    nodes:
    - *id004
    taken_at: 17842.0696
    wall_time: 1799153709.7014
    seq: 14
    history: [[17839.9965, 2]]
    provider_note: etcdtui-8038f1/etcd 1/1 ready
    place: kube:daecb40f-413a-47ee-80d2-56511e735fba
    measures:
      http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2379: !measures.Measures
        at: 17842.0438
        member: e01876bf81671a17
        started: 1799153702.58
        uptime: 6.3986
        seconds: 2.0418
        fsync: 0.001
        slow_fsyncs: [0, 1]
        proposals: 0.4898
        calls: 9.0
        size: 20480.0
        in_use: 16384.0
        quota: 2147483648.0
        memory: 49901568.0
        own_memory: 14219528.0
        files: 18.0
        max_files: 20000.0
        received: 16.6519
        watchers: 0.0
        slow_watchers: 0.0
        keys: 1.0
        compact_revision: -1.0
        clock: [-0.697, 0.0464]
        traffic:
        - !traffic.Traffic {seconds: 2.0418, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 2}, ours: {OK: 2}}, Range: !traffic.Calls {codes: {OK: 3}, timed: 6, spent: 0.0003, is_apply_time: true, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 0}, received: 34.0, sent: 675.0, cpu: 0.04}
        - !traffic.Traffic {seconds: 6.3986, methods: {Alarm: !traffic.Calls {codes: {OK: 1}, timed: 1, is_apply_time: true, ours: {OK: 1}}, MemberList: !traffic.Calls {codes: {OK: 3}, ours: {OK: 3}}, Range: !traffic.Calls {codes: {OK: 3}, timed: 6, spent: 0.0003, is_apply_time: true, ours: {OK: 2}}, Status: !traffic.Calls {codes: {OK: 4}, ours: {OK: 4}}}, held: {!traffic.Held WATCHERS: 0, !traffic.Held STREAMS: 0, !traffic.Held LEASES: 0, !traffic.Held CONNECTIONS: 18}, received: 34.0, sent: 913.0, cpu: 0.11}
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}}}, valid_since: 1799153707.3009}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-8038f1/etcd daecb40f-413a-47ee-80d2-56511e735fba]], addresses: [[kube, '127.0.0.1:16443 etcdtui-8038f1/etcd on machine#01a41dba316e'], [kube, CA 650b629f0fc5 etcdtui-8038f1/etcd]], uid: 'kube:daecb40f-413a-47ee-80d2-56511e735fba'}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      etcd-0: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-0, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id006 'etcd-0=http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1799153707.3009
  evidence:
    etcd-0: !evidence.NodeEvidence
      probes: {'http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2379': !evidence.Probe {passed: !network.Layer TCP, error: 'TCP works; TLS needs curl or openssl, and access to the peer key'}, 'http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2380': !evidence.Probe {passed: !network.Layer IDENTITY, cluster_id: 4bd75ac8182569da, members: *id005}}
      addresses: [10.89.120.28]
      loopbacks: [127.0.0.1, '::1', 'fe80::54d9:8fff:feea:bbce']
      sockets: [!evidence.Address {scheme: '', host: '::', port: 2380}, !evidence.Address {scheme: '', host: '::', port: 2379}]
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 76002668544, size: 270553174016, free_inodes: 16227063, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1799135867
      clock: [-0.3451, 0.7834]
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153704.312
        member_id: e01876bf81671a17
        cluster_id: 4bd75ac8182569da
        began_at: 1799153703.2553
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2379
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2380', initial-cluster: *id006, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 2
        highest_revision: 2
        program: etcd
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-8038f1 logs --tail=100 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-8038f1, name: etcd, container: etcd, cluster: *id007}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1799153700.0
        address: 10.89.120.28
        is_ready: true
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: true, restarts: 0, waiting_reason: '', error: '', started_at: 1799153703.0, exit_reason: '', exit_code: null, exited_at: 0.0, has_started: true}]
        events:
        - !pods.PodEvent {reason: Preempted, message: Preempted by pod 31e38283-11fc-47b5-929d-9fc1f4f5c10c on node kubelab, at: 1799153698.4709}
        - !pods.PodEvent {reason: FailedScheduling, message: '0/1 nodes are available: 1 node(s) didn''t have free ports for the requested pod ports. no new claims to deallocate, preemption: 0/1 nodes are available: 1 No preemption victims found for incoming pod.', at: 1799153700.7344}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-8038f1/etcd-0 to kubelab, at: 1799153702.734}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1799153703.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153703.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153703.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      http_api: [200, '{"header":{"cluster_id":"5464936488282450394", "member_id":"16147787028818762263", "revision":"2", "raft_term":"3"}}']
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-8038f1.svc.cluster.local:2379', name: etcd-0, health: true, took: 0.0047}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {e01876bf81671a17: !logs.Log {recent: [[1799153703.2555, '{"level":"warn","ts":"2027-01-05T12:55:03.255479Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'], [1799153703.3042, '{"level":"warn","ts":"2027-01-05T12:55:03.304231Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}']], startup_error: '', slow_clients: []}}
