about: A ResourceQuota allows no pod.
expected:
  first: critical pod-rejected confirmed
  members:
  - etcd-0
  manual: raise ResourceQuota small (`kubectl -n etcdtui-451ec7 edit quota small`), or lower the pods' `resources`

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-451ec7
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-451ec7.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: pods "etcd-0" not found, read_at: 2259.916, has_failed: true}
      node: &id001 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState STOPPED
        detail: 'no pod: pods "etcd-0" is forbidden: exceeded quota: small, requested: pods=1, used: pods=0, limited: pods=0'
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-451ec7.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-451ec7.svc.cluster.local:2379']
        brief: no pod
        details: [[PVC, data-etcd-0 1Gi]]
        cells: [[PVC, data-etcd-0 1Gi]]
        describe_command: kubectl -n etcdtui-451ec7 describe sts etcd
    members_error: no endpoint answers
    nodes:
    - *id001
    taken_at: 2259.9726
    wall_time: 1798742864.8699
    seq: 27
    provider_note: etcdtui-451ec7/etcd 0/1 ready, 0 updated
    place: kube:6a69a0aa-83cc-48be-9c72-89b99ec1b433
    facts: !facts.ClusterFacts {settings: {etcd-0: !facts.MemberSettings {values: {}}}, valid_since: 1798742850.6822}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-451ec7/etcd 6a69a0aa-83cc-48be-9c72-89b99ec1b433]], addresses: [[kube, '127.0.0.1:16443 etcdtui-451ec7/etcd on machine#01a41dba316e']]}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-451ec7.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-451ec7.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: 'etcd-0=http://etcd-0.etcd.etcdtui-451ec7.svc.cluster.local:2380', where: StatefulSet etcd}
    valid_since: 1798742850.6822
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: pods "etcd-0" not found
      log: []
      log_command: kubectl logs --tail=100 -n etcdtui-451ec7 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-451ec7, name: etcd, container: etcd, is_down: true}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        not_created: 'pods "etcd-0" is forbidden: exceeded quota: small, requested: pods=1, used: pods=0, limited: pods=0'
        claims: [data-etcd-0]
        probes: {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints: [!health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-451ec7.svc.cluster.local:2379', name: etcd-0, health: false, took: 3.9458, error: pods "etcd-0" not found}]
skipped: []
of_provider: [!health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-0 has no pod (pods "etcd-0" is forbidden: exceeded quota: small, requested: pods=1, used: pods=0, limited: pods=0): Kubernetes creates it once the cause is fixed', code: !codes.Code POD_NOT_STARTING, members: [etcd-0], is_observed: true}]
of_sources: [!health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-0: etcd-0: API server https://127.0.0.1:16443 (context kube-lab): pods "etcd-0" not found', row: 'http://etcd-0.etcd.etcdtui-451ec7.svc.cluster.local:2379', code: logs}]
hashes: []
plans: []
refused_commands: []
logs: {}
