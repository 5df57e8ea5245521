about: Three pods have imagePullPolicy Never, and an image that the node lacks.
expected:
  first: critical pod-image-unavailable confirmed
  members:
  - etcd-0
  - etcd-1
  - etcd-2
  manual: in StatefulSet etcd (`kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4456fd edit sts etcd`), set the `image` of container etcd to one that its node has, or change `imagePullPolicy`; then run `kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4456fd delete pod etcd-0 etcd-1 etcd-2`, because Kubernetes may not replace pods that are not ready

incident: !incident.Incident
  state: !cluster.ClusterState
    name: kube-lab/etcdtui-4456fd
    rows:
    - !cluster.EndpointRow
      endpoint: http://etcd-0.etcd.etcdtui-4456fd.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id014 'connection refused: nothing listens on port 2379 of etcd-0', read_at: 17693.8906, has_failed: true}
      node: &id003 !cluster.Node
        name: etcd-0
        run_state: !cluster.RunState FAILED
        detail: 'image pull failed: ErrImageNeverPull: Container image "localhost/etcd:absent" is not present with pull policy of Never · under 1m old · on kubelab · PVC data-etcd-0 1Gi'
        member_name: etcd-0
        peer_urls: ['http://etcd-0.etcd.etcdtui-4456fd.svc.cluster.local:2380']
        client_urls: ['http://etcd-0.etcd.etcdtui-4456fd.svc.cluster.local:2379']
        run: 5468079c-3fbd-4fca-be7b-01e36921dd88/0
        restarts: 0
        brief: ErrImageNeverPull
        details: [&id001 [pod, 'image pull failed: ErrImageNeverPull: Container image "localhost/etcd:absent" is not present with pull policy of Never'], [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.11], [image, 'localhost/etcd:absent'], [PVC, data-etcd-0 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-0 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4456fd describe pod etcd-0
        kubectl: &id002 !suggestions.Kubectl {context: kube-lab, kubeconfigs: [/srv/state/kubeconfig]}
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-1.etcd.etcdtui-4456fd.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id015 'connection refused: nothing listens on port 2379 of etcd-1', read_at: 17693.8913, has_failed: true}
      node: &id004 !cluster.Node
        name: etcd-1
        run_state: !cluster.RunState FAILED
        detail: 'image pull failed: ErrImageNeverPull: Container image "localhost/etcd:absent" is not present with pull policy of Never · under 1m old · on kubelab · PVC data-etcd-1 1Gi'
        member_name: etcd-1
        peer_urls: ['http://etcd-1.etcd.etcdtui-4456fd.svc.cluster.local:2380']
        client_urls: ['http://etcd-1.etcd.etcdtui-4456fd.svc.cluster.local:2379']
        run: db39f21f-31d5-4c45-befb-81cf4ea0e91c/0
        restarts: 0
        brief: ErrImageNeverPull
        details: [*id001, [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.10], [image, 'localhost/etcd:absent'], [PVC, data-etcd-1 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-1 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4456fd describe pod etcd-1
        kubectl: *id002
        machine: kubelab
    - !cluster.EndpointRow
      endpoint: http://etcd-2.etcd.etcdtui-4456fd.svc.cluster.local:2379
      reading: !cluster.Reading {outcome: !cluster.State DOWN, reason: &id016 'connection refused: nothing listens on port 2379 of etcd-2', read_at: 17693.8932, has_failed: true}
      node: &id005 !cluster.Node
        name: etcd-2
        run_state: !cluster.RunState FAILED
        detail: 'image pull failed: ErrImageNeverPull: Container image "localhost/etcd:absent" is not present with pull policy of Never · under 1m old · on kubelab · PVC data-etcd-2 1Gi'
        member_name: etcd-2
        peer_urls: ['http://etcd-2.etcd.etcdtui-4456fd.svc.cluster.local:2380']
        client_urls: ['http://etcd-2.etcd.etcdtui-4456fd.svc.cluster.local:2379']
        run: 127f3781-524e-4067-b07a-ca0b1697ab54/0
        restarts: 0
        brief: ErrImageNeverPull
        details: [*id001, [restarts, '0'], [age, under 1m old], [Kubernetes node, kubelab], [pod address, 10.89.120.12], [image, 'localhost/etcd:absent'], [PVC, data-etcd-2 1Gi], [StatefulSet, 'etcd: 3 wanted, 0 ready, 3 updated']]
        cells: [[restarts, '0'], [pod age, under 1m], [PVC, data-etcd-2 1Gi], [Kubernetes node, kubelab]]
        can_start: false
        describe_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4456fd describe pod etcd-2
        kubectl: *id002
        machine: kubelab
    members_error: no endpoint answers
    nodes:
    - *id003
    - *id004
    - *id005
    taken_at: 17693.8986
    wall_time: 1799153561.5304
    seq: 16
    provider_note: etcdtui-4456fd/etcd 0/3 ready
    place: kube:50beaecf-0cc7-4824-b303-8842d70e7413
    facts: !facts.ClusterFacts {settings: {etcd-0: !member.MemberSettings {values: {}}, etcd-1: !member.MemberSettings {values: {}}, etcd-2: !member.MemberSettings {values: {}}}, valid_since: 1799153558.8463}
    timeout: 3.0
    location: !location.Location {sites: [[StatefulSet, etcdtui-4456fd/etcd 50beaecf-0cc7-4824-b303-8842d70e7413]], addresses: [[kube, '127.0.0.1:16443 etcdtui-4456fd/etcd on machine#01a41dba316e'], [kube, CA 650b629f0fc5 etcdtui-4456fd/etcd]], uid: 'kube:50beaecf-0cc7-4824-b303-8842d70e7413'}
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
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-0.etcd.etcdtui-4456fd.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-0.etcd.etcdtui-4456fd.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: &id006 'etcd-0=http://etcd-0.etcd.etcdtui-4456fd.svc.cluster.local:2380,etcd-1=http://etcd-1.etcd.etcdtui-4456fd.svc.cluster.local:2380,etcd-2=http://etcd-2.etcd.etcdtui-4456fd.svc.cluster.local:2380', where: StatefulSet etcd}
      etcd-1: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-1, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-1.etcd.etcdtui-4456fd.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-1.etcd.etcdtui-4456fd.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id006, where: StatefulSet etcd}
      etcd-2: !member.MemberSettings
        values:
          name: !setting.Setting {name: name, value: etcd-2, where: StatefulSet etcd}
          data-dir: !setting.Setting {name: data-dir, value: /var/lib/etcd/data, where: StatefulSet etcd}
          listen-client-urls: !setting.Setting {name: listen-client-urls, value: 'http://0.0.0.0:2379', where: StatefulSet etcd}
          listen-peer-urls: !setting.Setting {name: listen-peer-urls, value: 'http://0.0.0.0:2380', where: StatefulSet etcd}
          initial-cluster-state: !setting.Setting {name: initial-cluster-state, value: new, where: StatefulSet etcd}
          advertise-client-urls: !setting.Setting {name: advertise-client-urls, value: 'http://etcd-2.etcd.etcdtui-4456fd.svc.cluster.local:2379', where: StatefulSet etcd}
          initial-advertise-peer-urls: !setting.Setting {name: initial-advertise-peer-urls, value: 'http://etcd-2.etcd.etcdtui-4456fd.svc.cluster.local:2380', where: StatefulSet etcd}
          initial-cluster: !setting.Setting {name: initial-cluster, value: *id006, where: StatefulSet etcd}
    valid_since: 1799153558.8463
  evidence:
    etcd-0: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4456fd logs --tail=100 etcd-0 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-0
        workload: &id009 !pods.Workload {manifest: !pods.Manifest {namespace: etcdtui-4456fd, name: etcd, container: etcd, is_down: true, cluster: *id002}, service: etcd, selector: app=etcd, is_ordered: false, rolls_out: true, services: [!pods.Service {name: etcd, is_headless: true, publishes_unready: true, selector: app=etcd, selects_pods: true, client_target: 2379}]}
        created_at: 1799153556.0
        address: 10.89.120.11
        containers: &id010 [!pods.Container {name: etcd, image: 'localhost/etcd:absent', is_init: false, is_ready: false, restarts: 0, waiting_reason: ErrImageNeverPull, error: &id008 'Container image "localhost/etcd:absent" is not present with pull policy of Never', started_at: null, exit_reason: '', exit_code: null, exited_at: 0.0}]
        events: [!pods.PodEvent {reason: FailedScheduling, message: &id007 '0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found', at: 1799153556.5792}, !pods.PodEvent {reason: FailedScheduling, message: *id007, at: 1799153556.6868}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-4456fd/etcd-0 to kubelab, at: 1799153556.8637}, &id011 !pods.PodEvent {reason: ErrImageNeverPull, message: *id008, at: 1799153557.0}, &id012 !pods.PodEvent {reason: Failed, message: 'Error: ErrImageNeverPull', at: 1799153557.0}]
        claims: [data-etcd-0]
        probes: &id013 {readinessProbe: !pods.KubeletProbe {port: 2379, scheme: HTTP, path: /health, timeout: 5, patience: 9}}
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
    etcd-1: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4456fd logs --tail=100 etcd-1 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-1
        workload: *id009
        created_at: 1799153556.0
        address: 10.89.120.10
        containers: *id010
        events: [!pods.PodEvent {reason: FailedScheduling, message: *id007, at: 1799153556.6528}, !pods.PodEvent {reason: FailedScheduling, message: *id007, at: 1799153556.6889}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-4456fd/etcd-1 to kubelab, at: 1799153556.7741}, *id011, *id012]
        claims: [data-etcd-1]
        probes: *id013
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
    etcd-2: !evidence.NodeEvidence
      unchecked: container not found ("etcd")
      log: []
      log_command: kubectl --kubeconfig /srv/state/kubeconfig --context kube-lab -n etcdtui-4456fd logs --tail=100 etcd-2 -c etcd
      is_pod: true
      pod: !pods.Pod
        name: etcd-2
        workload: *id009
        created_at: 1799153556.0
        address: 10.89.120.12
        containers: *id010
        events: [!pods.PodEvent {reason: FailedScheduling, message: *id007, at: 1799153556.6354}, !pods.PodEvent {reason: FailedScheduling, message: *id007, at: 1799153556.6892}, !pods.PodEvent {reason: Scheduled, message: Successfully assigned etcdtui-4456fd/etcd-2 to kubelab, at: 1799153556.7299}, *id011, *id012]
        claims: [data-etcd-2]
        probes: *id013
        mounts: {/var/lib/etcd: persistentVolumeClaim}
        keeps_data: true
  findings: []
endpoints:
- !health.EndpointHealth {endpoint: 'http://etcd-0.etcd.etcdtui-4456fd.svc.cluster.local:2379', name: etcd-0, health: false, took: 0.0075, error: *id014}
- !health.EndpointHealth {endpoint: 'http://etcd-1.etcd.etcdtui-4456fd.svc.cluster.local:2379', name: etcd-1, health: false, took: 0.0164, error: *id015}
- !health.EndpointHealth {endpoint: 'http://etcd-2.etcd.etcdtui-4456fd.svc.cluster.local:2379', name: etcd-2, health: false, took: 0.013, error: *id016}
skipped: []
of_provider:
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-0 does not start, image pull failed: ErrImageNeverPull: Container image "localhost/etcd:absent" is not present with pull policy of Never', manual: [use an image that its node can pull], code: !codes.Code POD_NOT_STARTING, members: [etcd-0], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-1 does not start, image pull failed: ErrImageNeverPull: Container image "localhost/etcd:absent" is not present with pull policy of Never', manual: [use an image that its node can pull], code: !codes.Code POD_NOT_STARTING, members: [etcd-1], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity WARNING, message: 'etcd-2 does not start, image pull failed: ErrImageNeverPull: Container image "localhost/etcd:absent" is not present with pull policy of Never', manual: [use an image that its node can pull], code: !codes.Code POD_NOT_STARTING, members: [etcd-2], is_observed: true}
- !health.Finding {check: drift, severity: !events.Severity ADVICE, message: 'no PodDisruptionBudget covers the pods: a drain may break quorum', code: !codes.Code BUDGET_MISSING}
of_sources:
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-0: etcd-0: API server https://127.0.0.1:16443 (context kube-lab): container "etcd" in pod "etcd-0" is waiting to start: ErrImageNeverPull', row: 'http://etcd-0.etcd.etcdtui-4456fd.svc.cluster.local:2379', code: logs}
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-1: etcd-1: API server https://127.0.0.1:16443 (context kube-lab): container "etcd" in pod "etcd-1" is waiting to start: ErrImageNeverPull', row: 'http://etcd-1.etcd.etcdtui-4456fd.svc.cluster.local:2379', code: logs}
- !health.Finding {check: logs, severity: !events.Severity NOT_CHECKED, message: 'etcd-2: etcd-2: API server https://127.0.0.1:16443 (context kube-lab): container "etcd" in pod "etcd-2" is waiting to start: ErrImageNeverPull', row: 'http://etcd-2.etcd.etcdtui-4456fd.svc.cluster.local:2379', code: logs}
hashes: []
plans: []
refused_commands: []
logs: {}
