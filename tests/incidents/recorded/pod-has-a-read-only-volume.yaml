about: The data volume is mounted with readOnly.
expected:
  first: critical disk-failing confirmed
  members:
  - etcd-0
  manual: in StatefulSet etcd (`kubectl -n etcdtui-c233bd edit sts etcd`), make its `volumeMounts` entry writable, or repair the volume; then run `kubectl -n etcdtui-c233bd delete pod etcd-0`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-c233bd
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id006 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 2450.576, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: 'discovery failed: cannot access data directory: mkdir /var/lib/etcd/data: read-only file system · CrashLoopBackOff · 2 restarts (Error 1) · under 1m old · on kubelab · PVC data-etcd-0 1Gi'
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2379']
        run: a9b242ae-9b75-4584-a81b-952d6ec3ddf8/2
        restarts: 2
        last_end: Error 1
        brief: CrashLoopBackOff ↻2
        details: [[pod, CrashLoopBackOff], [restarts, '2, last exit: Error 1'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.21], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, 2 (Error 1)], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-c233bd describe pod etcd-0
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 2450.9078
    wall_time: 1798743055.8051
    seq: 25
    provider_note: etcdtui-c233bd/etcd 0/1 ready
    place: kube:a89937f9-94fe-44cf-ac4f-3728562d492d
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}}, valid_since: 1798743033.1712}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-c233bd/etcd a89937f9-94fe-44cf-ac4f-3728562d492d]], addresses: [[kube, '127.0.0.1:16443 etcdtui-c233bd/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id002 'etcd-0=http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798743033.1712
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      starts:
      - !evidence.Start
        settings: {etcd-version: 3.6.17, name: etcd-0, data-dir: /var/lib/etcd/data, wal-dir: '', force-new-cluster: 'false', heartbeat-interval: 100ms, election-timeout: 1s, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2380', listen-peer-urls: 'http://0.0.0.0:2380', advertise-client-urls: 'http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2379', listen-client-urls: 'http://0.0.0.0:2379', listen-metrics-urls: '', quota-backend-bytes: '2147483648', max-request-bytes: '1572864', max-concurrent-streams: '4294967295'}
        began_at: 1798743035.7557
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
          initial-advertise-peer-urls: http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2380
          listen-peer-urls: http://0.0.0.0:2380
          advertise-client-urls: http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2379
          listen-client-urls: http://0.0.0.0:2379
          listen-metrics-urls: ''
          experimental-local-address: ''
          cors: '*'
          host-whitelist: '*'
          initial-cluster: *id002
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
        given: {advertise-client-urls: 'http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2379', data-dir: /var/lib/etcd/data, initial-advertise-peer-urls: 'http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2380', initial-cluster: *id002, initial-cluster-state: new, listen-client-urls: 'http://0.0.0.0:2379', listen-peer-urls: 'http://0.0.0.0:2380', name: etcd-0}
        logs_flags: true
      log:
      - &id007 '{"level":"warn","ts":"2026-12-31T18:50:35.755742Z","caller":"embed/config.go:1207","msg":"Running http and grpc server on single port. This is not recommended for production."}'
      - &id008 '{"level":"error","ts":"2026-12-31T18:50:35.756626Z","caller":"etcdserver/server.go:309","msg":"bootstrap failed","error":"cannot access data directory: mkdir /var/lib/etcd/data: read-only file system","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.NewServer\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdserver/server.go:309\ngo.etcd.io/etcd/server/v3/embed.StartEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/embed/etcd.go:262\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcd\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:207\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:129\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      - &id005 '{"level":"fatal","ts":"2026-12-31T18:50:35.756808Z","caller":"etcdmain/etcd.go:183","msg":"discovery failed","error":"cannot access data directory: mkdir /var/lib/etcd/data: read-only file system","stacktrace":"go.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:183\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id004 'discovery failed: cannot access data directory: mkdir /var/lib/etcd/data: read-only file system'
      last_logged: 1798743035.7568
      failed_at: 1798743035.7568
      log_command: kubectl logs --tail=100 -n etcdtui-c233bd etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-c233bd, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1798743003.0
        address: 10.89.120.21
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 2, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 1, exited_at: 1798743035.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id003 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798743003.7861}
        - !pods.PodEvent {reason: FailedMount, message: 'Unable to attach or mount volumes: unmounted volumes=[data kube-api-access-rr2dc], unattached volumes=[], failed to process volumes=[data]: error processing PVC etcdtui-c233bd/data-etcd-0: failed to fetch PVC from API server: persistentvolumeclaims "data-etcd-0" is forbidden: User "system:node:kubelab" cannot get resource "persistentvolumeclaims" in API group "" in the namespace "etcdtui-c233bd": no relationship found between node ''kubelab'' and this object', at: 1798743004.0}
        - !pods.PodEvent {reason: FailedScheduling, message: *id003, at: 1798743004.0305}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-c233bd/etcd-0 to kubelab, at: 1798743004.1924}
        - !pods.PodEvent {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "kube-api-access-rr2dc" : failed to sync configmap cache: timed out waiting for the condition', at: 1798743005.0}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743033.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743034.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743035.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.21:2379/health": dial tcp 10.89.120.21:2379: connect: connection refused', at: 1798743036.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-0_etcdtui-c233bd(a9b242ae-9b75-4584-a81b-952d6ec3ddf8), at: 1798743052.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: 'crash: discovery failed: read-only file system'
        topic: !evidence.LogTopic CRASH
        text: *id004
        error: 'cannot access data directory: mkdir /var/lib/etcd/data: read-only file system'
        example: *id005
        times: 1
        first: 1798743035.7568
        last: 1798743035.7568
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2379', name: etcd-0, health: false, took: 4.0314, error: *id006}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  http://etcd-0.etcd.etcdtui-c233bd.svc.cluster.local:2379: !logs.Log
    recent:
    - [1798743035.7557, *id007]
    - - 1798743035.7566
      - *id008
    - [1798743035.7568, *id005]
    startup_error: *id004
    slow_clients: []
