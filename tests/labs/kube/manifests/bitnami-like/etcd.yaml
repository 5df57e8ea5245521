# Has the variables, probes and names of the Bitnami chart, and a start script that adds and removes members
# like the Bitnami image. It does not use that image, so the tests prove nothing about the image itself.
apiVersion: v1
kind: ConfigMap
metadata:
  name: scripts
data:
  run.sh: |
    own=$ETCD_INITIAL_ADVERTISE_PEER_URLS
    others=$(echo "$ETCD_INITIAL_CLUSTER" | tr , '\n' | grep -v "^$ETCD_NAME=" | sed 's/^[^=]*=//; s/2380$/2379/')
    export ETCDCTL_ENDPOINTS=$(echo $others | tr ' ' ,)
    if [ ! -d "$ETCD_DATA_DIR/member" ]; then
      case "$ETCD_INITIAL_CLUSTER_STATE $ETCD_INITIAL_CLUSTER" in
      "new "*"$own"*) ;;
      *)
        old=$(etcdctl member list | grep -F "$own" | cut -d, -f1)
        [ -z "$old" ] || etcdctl member remove "$old"
        until etcdctl member add "$ETCD_NAME" --peer-urls="$own" >/tmp/joined; do sleep 3; done
        ETCD_INITIAL_CLUSTER=$(sed -n 's/^ETCD_INITIAL_CLUSTER="\(.*\)"$/\1/p' /tmp/joined)
        export ETCD_INITIAL_CLUSTER ETCD_INITIAL_CLUSTER_STATE=existing
      esac
    fi
    exec etcd
  healthcheck.sh: exec etcdctl endpoint health
  prestop.sh: |
    id=$(etcdctl member list | grep -F "$ETCD_INITIAL_ADVERTISE_PEER_URLS" | cut -d, -f1)
    etcdctl member remove "$id"
---
apiVersion: v1
kind: Service
metadata:
  name: db-etcd-headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: &labels
    app.kubernetes.io/name: etcd
    app.kubernetes.io/instance: db
  ports:
  - {name: client, port: 2379}
  - {name: peer, port: 2380}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db-etcd
  labels:
    app.kubernetes.io/managed-by: Helm
  annotations:
    meta.helm.sh/release-name: db
spec:
  replicas: 3
  serviceName: db-etcd-headless
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels: &pod
      app.kubernetes.io/name: etcd
      app.kubernetes.io/instance: db
  template:
    metadata:
      labels: *pod
    spec:
      terminationGracePeriodSeconds: 15
      containers:
      - name: etcd
        image: localhost/etcd:v3.6.17
        command: ["sh", "/opt/bitnami/scripts/etcd/run.sh"]
        env:
        - name: MY_POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: MY_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - {name: ETCD_ON_K8S, value: "yes"}
        - {name: ETCD_NAME, value: $(MY_POD_NAME)}
        - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
        - {name: ETCD_CLUSTER_DOMAIN, value: db-etcd-headless.$(MY_NAMESPACE).svc.cluster.local}
        - {name: ETCD_LISTEN_CLIENT_URLS, value: "http://0.0.0.0:2379"}
        - {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}
        - {name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://$(MY_POD_NAME).$(ETCD_CLUSTER_DOMAIN):2379"}
        - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$(MY_POD_NAME).$(ETCD_CLUSTER_DOMAIN):2380"}
        - {name: ETCD_INITIAL_CLUSTER_TOKEN, value: etcd-cluster-k8s}
        - {name: ETCD_INITIAL_CLUSTER_STATE, value: new}
        - name: ETCD_INITIAL_CLUSTER
          value: "db-etcd-0=http://db-etcd-0.$(ETCD_CLUSTER_DOMAIN):2380,\
            db-etcd-1=http://db-etcd-1.$(ETCD_CLUSTER_DOMAIN):2380,\
            db-etcd-2=http://db-etcd-2.$(ETCD_CLUSTER_DOMAIN):2380"
        ports:
        - {name: client, containerPort: 2379}
        - {name: peer, containerPort: 2380}
        readinessProbe:
          exec:
            command: ["sh", "/opt/bitnami/scripts/etcd/healthcheck.sh"]
          periodSeconds: 5
          timeoutSeconds: 10
          failureThreshold: 5
        volumeMounts:
        - {name: data, mountPath: /bitnami/etcd}
        - {name: scripts, mountPath: /opt/bitnami/scripts/etcd}
      volumes:
      - name: scripts
        configMap:
          name: scripts
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: ["ReadWriteOnce"]
      resources:
        requests:
          storage: 1Gi
