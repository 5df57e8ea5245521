profiles:
  hosts:
    kind: ssh
    hosts: [a, b, c]
    tls:
      cert: /client_cert.pem
      key: /client_key.pem
      ca: /ca.pem
    etcd_user: root
    bootstrap:
      tls: provided
      auth: true
      members:
        - {host: a, name: a, client_port: 2379, peer_port: 2380}
        - {host: b, name: b, client_port: 2379, peer_port: 2380}
        - {host: c, name: c, client_port: 2379, peer_port: 2380}
      release:
        installed: /bin/etcd
      run: process
      data_dir: /data
      provided:
        ca: /ca.pem
        cert: /cert.pem
        key: /key.pem
  kube:
    kind: kube
    statefulset: etcd
    tls_secret: client
    user: root
    bootstrap:
      tls: provided
      auth: true
      members: 3
      image: gcr.io/etcd-development/etcd:v3.6.17
      storage: 8Gi
      pod_anti_affinity: required
      run_as_user: 7
      secrets: [server, peer]
