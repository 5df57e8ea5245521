{{- $name := printf "%s-etcd" .Release.Name }}
{{- $zone := printf "%s.svc.cluster.local" .Release.Namespace }}
{{- $domain := printf "%s-headless.%s" $name $zone }}
{{- $image := printf "%s:%s" .Values.image.repository .Values.image.tag }}
{{- $is8 := eq (int .Values.like) 8 }}
{{- $several := gt (int .Values.replicaCount) 1 }}
{{- $hasAuth := .Values.auth.rbac.create }}
{{- $selector := dict "app.kubernetes.io/name" "etcd" "app.kubernetes.io/instance" .Release.Name }}
{{- $labels := merge (dict "helm.sh/chart" (printf "etcd-%v.0.0" .Values.like)) $selector }}
{{- $peers := list }}
{{- range until (int .Values.replicaCount) }}
{{- $peers = append $peers (printf "%s-%d=http://%s-%d.%s:2380" $name . $name . $domain) }}
{{- end }}
{{- if $hasAuth }}
apiVersion: v1
kind: Secret
metadata: {name: {{ $name }}}
data: {etcd-root-password: {{ b64enc .Values.auth.rbac.rootPassword }}}
{{- end }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec:
  selector: {{ toJson $selector }}
  ports: [{name: client, port: 2379}]
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ toJson $selector }}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ $name }}-headless
  podManagementPolicy: Parallel
  updateStrategy: {{ toJson .Values.updateStrategy }}
  selector:
    matchLabels: {{ toJson $selector }}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: {{ .Values.persistence.storageClass }}
      resources: {requests: {storage: 1Gi}}
  template:
    metadata:
      labels: {{ toJson $labels }}
    spec:
      securityContext: {fsGroup: 1001}
      containers:
      - name: etcd
        image: {{ $image }}
        {{- with .Values.command }}
        command: {{ toJson . }}
        {{- end }}
        securityContext: {runAsUser: 1001, runAsNonRoot: true, readOnlyRootFilesystem: {{ not $is8 }}}
        ports: [{name: client, containerPort: 2379}, {name: peer, containerPort: 2380}]
        env:
        - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: MY_STS_NAME, value: {{ $name }}}
        - {name: ETCD_ON_K8S, value: "yes"}
        - {name: ETCD_DISASTER_RECOVERY, value: "{{ if .Values.disasterRecovery.enabled }}yes{{ else }}no{{ end }}"}
        - {name: ETCD_CLUSTER_DOMAIN, value: {{ $domain }}}
        - {name: ETCD_NAME, value: $(MY_POD_NAME)}
        - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
        - {name: ETCD_LOG_LEVEL, value: {{ .Values.logLevel }}}
        - {name: ETCD_LISTEN_CLIENT_URLS, value: "http://0.0.0.0:2379"}
        - {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}
        - {name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://$(MY_POD_NAME).{{ $domain }}:2379,http://{{ $name }}.{{ $zone }}:2379"}
        - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$(MY_POD_NAME).{{ $domain }}:2380"}
        {{- if or $several (not $is8) }}
        - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
        - {name: ETCD_INITIAL_CLUSTER, value: "{{ join "," $peers }}"}
        {{- end }}
        {{- if and $several $is8 }}
        - {name: ETCD_INITIAL_CLUSTER_STATE, value: {{ or .Values.initialClusterState (and .Release.IsUpgrade "existing") "new" }}}
        {{- end }}
        {{- if and $hasAuth $is8 }}
        - {name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: {{ $name }}, key: etcd-root-password}}}
        {{- else if $hasAuth }}
        - {name: ETCD_ROOT_PASSWORD_FILE, value: /opt/bitnami/etcd/secrets/etcd-root-password}
        {{- end }}
        {{- with .Values.autoCompactionMode }}
        - {name: ETCD_AUTO_COMPACTION_MODE, value: "{{ . }}"}
        {{- end }}
        {{- with .Values.autoCompactionRetention }}
        - {name: ETCD_AUTO_COMPACTION_RETENTION, value: "{{ . }}"}
        {{- end }}
        {{- range .Values.extraEnvVars }}
        - {{ toJson . }}
        {{- end }}
        readinessProbe:
          exec: {command: [/opt/bitnami/scripts/etcd/healthcheck.sh]}
          initialDelaySeconds: {{ .Values.readinessProbe.initialDelaySeconds }}
          periodSeconds: {{ .Values.readinessProbe.periodSeconds }}
          timeoutSeconds: 10
        {{- if and $is8 $several .Values.removeMemberOnContainerTermination }}
        lifecycle:
          preStop: {exec: {command: [/opt/bitnami/scripts/etcd/prestop.sh]}}
        {{- end }}
        volumeMounts:
        - {name: data, mountPath: /bitnami/etcd}
      {{- if not $is8 }}
        - {name: tmp, mountPath: /tmp}
        - {name: secrets, mountPath: /opt/bitnami/etcd/secrets}
      volumes:
      - {name: tmp, emptyDir: {}}
      - {name: secrets, projected: {sources: [{secret: {name: {{ $name }}, optional: true}}]}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-pre-upgrade
  annotations: {helm.sh/hook: pre-upgrade}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: remove-members
        image: {{ $image }}
        command: [/opt/bitnami/scripts/etcd/preupgrade.sh]
        env:
        - {name: ETCD_INITIAL_CLUSTER, value: "{{ join "," $peers }}"}
        - {name: ETCD_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: {{ $name }}, key: etcd-root-password, optional: true}}}
      {{- end }}
