about: The pod has a sysctl that the kubelet does not allow.
expected:
  first: critical pod-rejected confirmed
  members:
  - etcd-0
  manual: in StatefulSet etcd (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-53fba8 edit sts etcd`), remove that entry of `securityContext.sysctls`, unless you allow it on the nodes

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-53fba8
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-53fba8.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: pod not found ("etcd-0_etcdtui-53fba8"), read_at: 17775.0078, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState STARTING
        detail: Pending · under 1m old · on kubelab · PVC data-etcd-0 1Gi
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-53fba8.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-53fba8.svc.cluster.local:2379']
        run: 988b1522-f7df-4b42-a27c-618dda370a9a/0
        restarts: 0
        brief: Pending
        details: [[pod, Pending], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [image, 'localhost/etcd:v3.6.17'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 1 wanted, 0 ready, 1 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-53fba8 describe pod etcd-0
        kubectl: &id002 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 17775.0187
    wall_time: 1799153642.6505
    seq: 32
    provider_note: etcdtui-53fba8/etcd 0/1 ready
    place: kube:5d00917d-bb68-45cd-8320-4f4cdcd2bdbc
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}}}, valid_since: 1799153639.2029}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-53fba8/etcd 5d00917d-bb68-45cd-8320-4f4cdcd2bdbc]], addresses: [[kube, '127.0.0.1:16443 etcdtui-53fba8/etcd on machine#01a41dba316e'], [kube, CA 650b629f0fc5 etcdtui-53fba8/etcd]], uid: 'kube:5d00917d-bb68-45cd-8320-4f4cdcd2bdbc'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-53fba8.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-53fba8.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'etcd-0=http://etcd-0.etcd.etcdtui-53fba8.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1799153639.2029
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-53fba8 logs --tail=100 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-53fba8, name: etcd, container: etcd, is_down: true, cluster: *id002}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1799153641.0
        containers: [!pods.Container {name: etcd, image: 'localhost/etcd:v3.6.17', is_init: false, is_ready: false, restarts: 0, waiting_reason: '', error: '', started_at: null, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events:
        - &id003 !pods.PodEvent {reason: SysctlForbidden, message: 'forbidden sysctl: "net.core.somaxconn" not allowlisted', at: 1799153638.0}
        - *id003
        - *id003
        - *id003
        - &id004 !pods.PodEvent {reason: SysctlForbidden, message: 'forbidden sysctl: "net.core.somaxconn" not allowlisted', at: 1799153639.0}
        - *id004
        - *id004
        - &id005 !pods.PodEvent {reason: SysctlForbidden, message: 'forbidden sysctl: "net.core.somaxconn" not allowlisted', at: 1799153640.0}
        - *id005
        - *id005
        - *id005
        - *id005
        - &id006 !pods.PodEvent {reason: SysctlForbidden, message: 'forbidden sysctl: "net.core.somaxconn" not allowlisted', at: 1799153641.0}
        - *id006
        - *id006
        - !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-53fba8/etcd-0 to kubelab, at: 1799153641.634}
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-53fba8.svc.cluster.local:2379', name: etcd-0, health: false, took: 3.9322, error: pod not found ("etcd-0_etcdtui-53fba8")}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity OK, message: 'replicas, pods, PVCs and members agree', code: drift}]
of_sources: [!health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-0: etcd-0: API server https://127.0.0.1:16443 (context kube-lab): container "etcd" in pod "etcd-0" is not available', row: 'http://etcd-0.etcd.etcdtui-53fba8.svc.cluster.local:2379', code: logs}]
hashes: []
plans: []
refused_commands: []
logs: {}
