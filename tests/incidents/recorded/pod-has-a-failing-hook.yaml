about: A postStart hook fails.
expected:
  first: critical pod-container-fails likely
  members:
  - etcd-0
  manual: in StatefulSet etcd (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-ffeb24 edit sts etcd`), correct or remove `lifecycle.postStart` of container etcd; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-ffeb24 delete pod etcd-0`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-ffeb24
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id006 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 17765.6515, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: 'setting up serving from embedded etcd failed.: accept tcp [::]:2380: use of closed network connection · CrashLoopBackOff · 1 restart (Completed 0) · under 1m old · on kubelab · PVC data-etcd-0 1Gi'
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2379']
        run: 64756daa-9330-4e63-b39a-4fe748bb2d30/1
        restarts: 1
        last_end: Completed 0
        brief: CrashLoopBackOff ↻1
        details: [[pod, CrashLoopBackOff], [restarts, '1, last exit: Completed 0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.20], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, 1 (Completed 0)], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-ffeb24 describe pod etcd-0
        kubectl: &id003 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 17765.6612
    wall_time: 1799153633.293
    seq: 11
    provider_note: etcdtui-ffeb24/etcd 0/1 ready
    place: kube:b47a47c9-c589-499c-9abc-8b9f99b849bd
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}}}, valid_since: 1799153630.6786}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-ffeb24/etcd b47a47c9-c589-499c-9abc-8b9f99b849bd]], addresses: [[kube, '127.0.0.1:16443 etcdtui-ffeb24/etcd on machine#01a41dba316e'], [kube, CA 650b629f0fc5 etcdtui-ffeb24/etcd]], uid: 'kube:b47a47c9-c589-499c-9abc-8b9f99b849bd'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id002 'etcd-0=http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1799153630.6786
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        ready_at: 1799153627.3299
        member_id: 7b9f80836c926751
        cluster_id: 46c910ca0f63187f
        began_at: 1799153626.4967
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2379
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2380', initial-cluster: *id002, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
        revision: 1
        highest_revision: 1
        program: etcd
      log:
      - &id007 '{"level":"warn","ts":"2027-01-05T12:53:46.497008Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id008 '{"level":"warn","ts":"2027-01-05T12:53:46.539161Z","caller":"auth/store.go:1137","msg":"simple token is not cryptographically signed"}'
      - &id009 '{"level":"error","ts":"2027-01-05T12:53:48.657349Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"mux: server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id010 '{"level":"error","ts":"2027-01-05T12:53:48.657396Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"http: Server closed","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*serveCtx).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/serve.go:91"}'
      - &id011 '{"level":"warn","ts":"2027-01-05T12:53:48.663792Z","caller":"embed/serve.go:195","msg":"stopping insecure grpc server due to error","error":"accept tcp [::]:2379: use of closed network connection"}'
      - &id012 '{"level":"warn","ts":"2027-01-05T12:53:48.664162Z","caller":"embed/serve.go:197","msg":"stopped insecure grpc server due to error","error":"accept tcp [::]:2379: use of closed network connection"}'
      - &id013 '{"level":"error","ts":"2027-01-05T12:53:48.674383Z","caller":"embed/etcd.go:912","msg":"setting up serving from embedded etcd failed.","error":"accept tcp [::]:2380: use of closed network connection","stacktrace":"go.etcd.io/etcd/server/v3/embed.(*Etcd).errHandler\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:912\ngo.etcd.io/etcd/server/v3/embed.(*Etcd).startHandler.func1\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:906"}'
      was_shut_down: true
      last_logged: 1799153628.6745
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-ffeb24 logs --tail=100 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-ffeb24, name: etcd, container: etcd, is_down: true, cluster: *id003}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1799153622.0
        address: 10.89.120.20
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 1, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Completed, exit_code: 0, exited_at: 1799153628.0, last_kill: &id005 !pods.PodEvent {reason: FailedPostStartHook, message: PostStartHook failed, at: 1799153628.0}}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id004 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153622.6599}
        - !pods.PodEvent {reason: FailedScheduling, message: *id004, at: 1799153622.7624}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-ffeb24/etcd-0 to kubelab, at: 1799153622.8398}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1799153626.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1799153626.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1799153626.0}
        - *id005
        - !pods.PodEvent {reason: Killing, message: FailedPostStartHook, at: 1799153628.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-0_etcdtui-ffeb24(64756daa-9330-4e63-b39a-4fe748bb2d30), at: 1799153632.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2379', name: etcd-0, health: false, took: 0.0434, error: *id006}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  http://etcd-0.etcd.etcdtui-ffeb24.svc.cluster.local:2379: !logs.Log
    recent:
    - [1799153626.497, *id007]
    - [1799153626.5392, *id008]
    - [1799153628.6573, *id009]
    - [1799153628.6574, *id010]
    - [1799153628.6638, *id011]
    - [1799153628.6642, *id012]
    - [1799153628.6744, *id013]
    startup_error: ''
    slow_clients: []
