about: The start script takes longer than the liveness probe waits.
expected:
  first: critical probe-kills confirmed
  members:
  - etcd-0
  manual: in StatefulSet etcd (`kubectl -n etcdtui-32c0f8 edit sts etcd`), raise `livenessProbe.initialDelaySeconds`, because etcd gets only 9 s to start; then run `kubectl -n etcdtui-32c0f8 delete pod etcd-0`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-32c0f8
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-32c0f8.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id004 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 2889.9894, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: Running, not ready · 3 restarts (Error 137) · 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-32c0f8.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-32c0f8.svc.cluster.local:2379']
        run: a8bf7378-cef1-42ff-a44b-0ae70ec8cb9b/3
        restarts: 3
        last_end: Error 137
        brief: not ready ↻3
        details: [[pod, 'Running, not ready'], [restarts, '3, last exit: Error 137'], [age, 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.57], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, 3 (Error 137)], [pod age, 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl -n etcdtui-32c0f8 describe pod etcd-0
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 2890.1042
    wall_time: 1798743495.0015
    seq: 32
    provider_note: etcdtui-32c0f8/etcd 0/1 ready
    place: kube:5e96d7dd-e3fe-4a5f-acf0-fcb004b4bc2f
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}, is_complete: false}}, valid_since: 1798743470.1015}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-32c0f8/etcd 5e96d7dd-e3fe-4a5f-acf0-fcb004b4bc2f]], addresses: [[kube, '127.0.0.1:16443 etcdtui-32c0f8/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-32c0f8.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-32c0f8.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'etcd-0=http://etcd-0.etcd.etcdtui-32c0f8.svc.cluster.local:2380', where: StatefulSet etcd}
          c: !setting.Setting {name: c, value: sleep, where: StatefulSet etcd, is_flag: true}
        is_complete: false
    valid_since: 1798743470.1015
  evidence:
    etcd-0: !evidence.NodeEvidence
      addresses: [10.89.120.57]
      loopbacks: [127.0.0.1, '::1', 'fe80::c8e1:b9ff:fedd:9f55']
      sockets: []
      surroundings: !surroundings.Surroundings
        variables: {GOMAXPROCS: '1'}
        limits: [!surroundings.Limit {resource: !surroundings.Resource OPEN_FILES, value: 20000}, !surroundings.Limit {resource: !surroundings.Resource PROCESSES, value: 96345}, !surroundings.Limit {resource: !surroundings.Resource CONNECTIONS, value: 262144, used: 0, where: sysctl net.netfilter.nf_conntrack_max}]
        unlimited: !set [!surroundings.Resource ADDRESS_SPACE, !surroundings.Resource DATA_SIZE, !surroundings.Resource FILE_SIZE]
        file_systems: {/var/lib/etcd/data: !surroundings.FileSystem {point: /var/lib/etcd, options: !set [discard, no_prefetch_block_bitmaps, relatime, resgid=65534, resuid=65534, resv_strict, rw], free: 76265701376, size: 270553174016, free_inodes: 16281747, inodes: 16777216}}
        mtu: {lo: 65536, eth0: 1500}
      booted: 1798740604
      clock: [-1.5109, 1.9363]
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-32c0f8 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-32c0f8, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}], cluster_domain: cluster.local}
        created_at: 1798743436.0
        address: 10.89.120.57
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 3, waiting_reason: '', error: '', started_at: 1798743500.0, exit_reason: Error, exit_code: 137, exited_at: 1798743499.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id002 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798743436.2307}
        - !pods.PodEvent {reason: FailedScheduling, message: *id002, at: 1798743436.7425}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-32c0f8/etcd-0 to kubelab, at: 1798743436.9828}
        - !pods.PodEvent {reason: Unhealthy, message: 'Liveness probe failed: Get "http://10.89.120.57:2379/health": dial tcp 10.89.120.57:2379: connect: connection refused', at: 1798743467.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.57:2379/health": dial tcp 10.89.120.57:2379: connect: connection refused', at: 1798743479.0}
        - !pods.PodEvent {reason: Killing, message: 'Container etcd failed liveness probe, will be restarted', at: 1798743488.0}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798743499.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798743499.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798743500.0}
        claims: [data-etcd-0]
        probes: {livenessProbe: &id003 !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}, readinessProbe: *id003}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-32c0f8.svc.cluster.local:2379', name: etcd-0, health: false, took: 3.9469, error: *id004}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs: {'http://etcd-0.etcd.etcdtui-32c0f8.svc.cluster.local:2379': !logs.Log {recent: [], startup_error: '', slow_clients: []}}
