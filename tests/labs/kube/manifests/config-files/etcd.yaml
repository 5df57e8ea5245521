# etcd without a shell: each pod has its own configuration file in one ConfigMap, and Kubernetes expands
# $(POD_NAME). The file of a new pod must be added before the StatefulSet is scaled up.
apiVersion: v1
kind: ConfigMap
metadata:
  name: etcd-config
data: {}  # one file per pod, see tests/support/kube.py
---
apiVersion: v1
kind: Service
metadata:
  name: etcd
  labels:
    app: etcd
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: etcd
  ports:
  - name: client
    port: 2379
  - name: peer
    port: 2380
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: etcd
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: etcd
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
  labels:
    app: etcd
spec:
  replicas: 3
  serviceName: etcd
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: etcd
  template:
    metadata:
      labels:
        app: etcd
    spec:
      terminationGracePeriodSeconds: 20
      containers:
      - name: etcd
        image: gcr.io/etcd-development/etcd:v3.6.17
        imagePullPolicy: IfNotPresent
        command: ["etcd", "--config-file=/etc/etcd/$(POD_NAME).yaml"]
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        ports:
        - name: client
          containerPort: 2379
        - name: peer
          containerPort: 2380
        readinessProbe:
          tcpSocket:
            port: 2379
          periodSeconds: 2
        volumeMounts:
        - name: data
          mountPath: /var/lib/etcd
        - name: config
          mountPath: /etc/etcd
      volumes:
      - name: config
        configMap:
          name: etcd-config
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: ["ReadWriteOnce"]
      resources:
        requests:
          storage: 1Gi
