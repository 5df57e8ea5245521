about: data-dir is both a flag and a variable.
expected:
  first: critical setting-blocks-start confirmed
  members:
  - etcd-0
  manual: remove the variable or the flag; then run `kubectl -n etcdtui-489061 delete pod etcd-0`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-489061
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-489061.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id006 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 2392.3563, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: 'conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)): ETCD_DATA_DIR · CrashLoopBackOff · 3 restarts (Error 1) · 1m old · on kubelab · PVC data-etcd-0 1Gi'
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-489061.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-489061.svc.cluster.local:2379']
        run: 67cda7c0-0baf-4788-ad42-595da8f543a4/3
        restarts: 3
        last_end: Error 1
        brief: CrashLoopBackOff ↻3
        details: [[pod, CrashLoopBackOff], [restarts, '3, last exit: Error 1'], [age, 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.18], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, 3 (Error 1)], [pod age, 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl -n etcdtui-489061 describe pod etcd-0
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 2392.5013
    wall_time: 1798742997.3986
    seq: 54
    provider_note: etcdtui-489061/etcd 0/1 ready
    place: kube:e1b6b586-8f3a-4a65-8d0a-87811d72ac39
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}, problems: &id003 [!facts.SettingProblem {text: 'data-dir=/var/lib/etcd/data (StatefulSet etcd) is also set as the variable ETCD_DATA_DIR (StatefulSet etcd), and etcd refuses to start with both', settings: [&id002 !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd, is_flag: true}], flaw: !facts.Flaw SET_TWICE}]}}, valid_since: 1798742956.8436}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-489061/etcd e1b6b586-8f3a-4a65-8d0a-87811d72ac39]], addresses: [[kube, '127.0.0.1:16443 etcdtui-489061/etcd on machine#01a41dba316e']]}
    emptied_nodes: !set []
  facts: !facts.ClusterFacts
    settings:
      etcd-0: !facts.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-0, where: StatefulSet etcd}
          data-dir: *id002
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-489061.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-489061.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'etcd-0=http://etcd-0.etcd.etcdtui-489061.svc.cluster.local:2380', where: StatefulSet etcd}
        problems: *id003
    valid_since: 1798742956.8436
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log:
      - &id005 '{"level":"fatal","ts":"2026-12-31T18:49:41.150308Z","caller":"flags/flag.go:86","msg":"conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))","environment-variable":"ETCD_DATA_DIR","stacktrace":"go.etcd.io/etcd/pkg/v3/flags.verifyEnv\n\tgo.etcd.io/etcd/pkg/v3@v3.6.17/flags/flag.go:86\ngo.etcd.io/etcd/pkg/v3/flags.SetFlagsFromEnv\n\tgo.etcd.io/etcd/pkg/v3@v3.6.17/flags/flag.go:46\ngo.etcd.io/etcd/server/v3/etcdmain.(*config).configFromCmdLine\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/config.go:298\ngo.etcd.io/etcd/server/v3/etcdmain.(*config).parse\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/config.go:181\ngo.etcd.io/etcd/server/v3/etcdmain.startEtcdOrProxyV2\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/etcd.go:50\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/etcdmain/main.go:40\nmain.main\n\tgo.etcd.io/etcd/server/v3@v3.6.17/main.go:31\nruntime.main\n\truntime/proc.go:290"}'
      exit_error: &id007 'conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)): ETCD_DATA_DIR'
      last_logged: 1798742981.1503
      failed_at: 1798742981.1503
      log_command: kubectl logs --tail=100 -n etcdtui-489061 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-489061, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1798742929.0
        address: 10.89.120.18
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 3, waiting_reason: CrashLoopBackOff, error: '', started_at: null, exit_reason: Error, exit_code: 1, exited_at: 1798742981.0}]
        events:
        - !pods.PodEvent {reason: FailedScheduling, message: &id004 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1798742929.3182}
        - !pods.PodEvent {reason: FailedScheduling, message: *id004, at: 1798742929.5338}
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-489061/etcd-0 to kubelab, at: 1798742929.6317}
        - !pods.PodEvent {reason: Pulled, message: 'Container image "localhost/etcd:v3.6.17" already present on machine', at: 1798742980.0}
        - !pods.PodEvent {reason: Created, message: 'Created container: etcd', at: 1798742980.0}
        - !pods.PodEvent {reason: Started, message: Started container etcd, at: 1798742981.0}
        - !pods.PodEvent {reason: Unhealthy, message: 'Readiness probe failed: Get "http://10.89.120.18:2379/health": dial tcp 10.89.120.18:2379: connect: connection refused', at: 1798742981.0}
        - !pods.PodEvent {reason: BackOff, message: Back-off restarting failed container etcd in pod etcd-0_etcdtui-489061(67cda7c0-0baf-4788-ad42-595da8f543a4), at: 1798742983.0}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
      warnings:
      - !evidence.LogGroup
        key: 'crash: conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)): '
        topic: !evidence.LogTopic CRASH
        text: conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)) (environment-variable=ETCD_DATA_DIR)
        error: ''
        example: *id005
        times: 1
        first: 1798742981.1503
        last: 1798742981.1503
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-489061.svc.cluster.local:2379', name: etcd-0, health: false, took: 3.9856, error: *id006}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-0 keeps failing (3 restarts, conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)): ETCD_DATA_DIR)', code: !codes.Code POD_FAILING, members: [etcd-0], is_observed: true}]
of_sources: []
hashes: []
plans: []
refused_commands: []
logs:
  http://etcd-0.etcd.etcdtui-489061.svc.cluster.local:2379: !logs.Log
    recent:
    - - 1798742981.1503
      - *id005
    startup_error: *id007
    slow_clients: []
