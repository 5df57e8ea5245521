# All configuration keys of etcdtui. Copy this file to ~/.config/etcdtui/config.yaml
# (or use --config FILE or ETCDTUI_CONFIG), keep what you need and run `etcdtui config check`.
# Paths on this machine may contain ~, $NAME and ${NAME}. Relative paths start at the directory of this file.

# Default profile of `etcdtui launch`, `etcdtui status` and other commands.
default: demo

ui:
  # See `etcdtui themes`. Custom themes: ~/.config/etcdtui/themes/*.yaml.
  theme: dark
  # Refresh interval: seconds, or text such as 500ms. Minimum: 100ms.
  refresh: 1s
  # Timeout per request, after which an endpoint is shown as down.
  timeout: 1.5
  # true: disable all changes, in every profile.
  read_only: false
  # Columns of the endpoint table, by the keys of `etcdtui status -o json`. Default: the most useful ones that fit.
  # A choice made in the console (o) overrides `columns` and `sort` until you change them here.
  columns: [state, name, version, db_size, db_size_quota, raft_index, rtt]
  # Column to sort by; -db_size: the largest first. Default: the order of the members.
  sort: -db_size
  # Keys by ID: one key or a list. docs/keys.md lists the IDs.
  keymap:
    quit: [q, f10]
    # The ID of a cluster operation is action.ID, such as action.stop-node.
  # Your own commands, by name. {member}, {id}, {endpoint} and {host}, {pod} or {node} refer to the selected row;
  # {namespace} and {cluster} work, too. `run` is a command and its arguments; no shell is used.
  commands:
    shell on the host:
      key: f2
      run: [ssh, "{host}"]
    status by etcdctl:
      key: f3
      run: [etcdctl, "--endpoints={endpoint}", endpoint, status, -w, table]
      # true: keep the output until Enter is pressed. Default: only if the command failed.
      wait: true
      # true: the command changes nothing, so it is allowed in read-only consoles.
      read_only: true

profiles:
  # --- local: etcd processes on this machine, started by the console ---
  lab:
    kind: local
    # The next ten keys are valid in every profile. Defaults of refresh, timeout and read_only: `ui`.
    description: five members on this machine
    # `etcdtui launch labs` opens all clusters of this group.
    groups: [labs]
    # Earlier names, whose snapshots, plans and CA are used too. `etcdtui adopt` writes this key.
    former_names: [old-lab]
    refresh: 500ms
    timeout: 1s
    read_only: false
    # A Prometheus server that scrapes the cluster. The charts then use its longer history.
    # prometheus: http://prometheus:9090
    # While an operation is running, a key with a lease locks the cluster for other consoles.
    # Disable it if the etcd user has no write permission for the key.
    change_lock:
      enabled: true
      key: /etcdtui/lock
      # Seconds (2 to 3600) until the lock of a crashed console expires.
      ttl: 15
    # Where `etcdtui snapshot save` keeps snapshots: object storage (s3://, gs://, az://) or a directory.
    # snapshots:
    #   to: s3://bucket/lab/
    #   keep: 14
    #   # Interval at which `etcdtui record` saves a snapshot.
    #   every: 6h
    #   # Encrypt the snapshots with this age or SSH public key.
    #   recipient: age1...
    # Notified when a problem lasts or is resolved. `etcdtui alerts test` tries each target.
    # on_finding:
    #   command: [/usr/local/bin/page, ops]
    #   # A webhook that receives JSON.
    #   url: https://chat.example/hooks/ops
    #   alertmanager: [http://alertmanager.example:9093]
    #   # Teams, Discord, mail and others. Needs the extra `notify`.
    #   apprise: ["discord://ID/TOKEN"]
    #   # The time that a check must fail before it alerts.
    #   after: {members: 10m, network: 1m}
    # Data directory. Default: the directory of `etcdtui demo`.
    directory: ~/.local/share/etcdtui/lab
    # Number of members of a new cluster, 1 to 9.
    nodes: 5
    # etcd binary. Default: the newest one found.
    # binary: /usr/local/bin/etcd
    # true: keep the members running when the console exits.
    keep_running: true

  # --- endpoints: client URLs; members cannot be started or stopped ---
  staging:
    kind: endpoints
    endpoints:
      - 10.0.0.11:2379
      - 10.0.0.12:2379
      - 10.0.0.13:2379

  prod:
    kind: endpoints
    description: production cluster
    read_only: true
    endpoints: ["https://etcd-1.example.net:2379", "https://etcd-2.example.net:2379"]
    tls:
      # Trusted CA certificates. Default: the system's CA certificates.
      ca: /etc/etcd/pki/ca.pem
      # Client certificate, if the cluster requires one.
      cert: /etc/etcd/pki/client.pem
      key: /etc/etcd/pki/client-key.pem
      # Server name for certificate verification.
      server_name: etcd.example.net
    # etcd user. Its password comes from one of the next three keys, ETCDCTL_PASSWORD or a prompt.
    user: operator
    # File with the password in its first line.
    password_file: ~/.config/etcdtui/prod.password
    # Command that prints the password.
    # password_command: [pass, show, etcd/prod]
    # The password itself. Run chmod 600 on this file.
    # password: "..."

  # --- ssh: hosts over SSH, through any number of jump hosts ---
  # Keys set here override ~/.ssh/config.
  hosts:
    kind: ssh
    # [user@]host[:port], or host aliases from ~/.ssh/config. With a single host, `discover` is true.
    hosts: [etcd-a, etcd-b, etcd-c]
    # true: also manage the machine that etcdtui runs on, without SSH. `hosts` is then optional.
    this_host: false
    # true: add the hosts of all members in the member list.
    discover: false
    # Jump hosts, outermost first: [user@]host[:port].
    jump: [ops@bastion.example.net]
    user: root
    port: 22
    # Default: keys of the SSH agent and standard key files. Passphrases are prompted for.
    identity_file: ~/.ssh/id_ed25519
    # certificate_file: ~/.ssh/id_ed25519-cert.pub
    # true: use only the key in identity_file, no other keys of the SSH agent.
    identities_only: false
    known_hosts: ~/.ssh/known_hosts
    # true: reject unknown host keys without a prompt.
    strict_host_keys: false
    # Replaces ~/.ssh/config; /dev/null for none.
    # ssh_config: ~/.ssh/config
    # paramiko or openssh; auto uses your ssh for the connections that paramiko cannot make.
    ssh_transport: auto
    # proxy_command: nc -X connect -x proxy:3128 %h %p
    # Timeout for each of connecting, key exchange and login, on every hop.
    connect_timeout: 10s
    # Keepalive interval; the connection is closed after three missing replies.
    alive_interval: 3s
    # false: never use sudo.
    sudo: true
    # true: query etcd with etcdctl on the hosts. Always used if sshd forbids port forwarding.
    etcdctl: false
    # Usually detected. Set one of these for a systemd unit, a kubeadm static pod or a plain process.
    unit: etcd.service
    # manifest: /etc/kubernetes/manifests/etcd.yaml
    # pid_file: /var/run/etcd.pid
    # A container or Compose project, if a host has several clusters in containers.
    # container: milvus-etcd
    # Command line, account and log file of a plain process.
    # command: [/opt/etcd/etcd, --config-file, /etc/etcd.yaml]
    # command_uid: 0
    # log_file: /var/log/etcd.log
    # TLS files on the hosts, read with sudo and kept in memory; those of kubeadm and kubespray are detected.
    # For local files use `tls` as above.
    host_tls:
      ca: /etc/etcd/pki/ca.pem
      cert: /etc/etcd/pki/client.pem
      key: /etc/etcd/pki/client-key.pem
      # server_name: etcd.example.net
    # etcd user, if authentication is enabled; `user` is the SSH user.
    # etcd_user: operator
    # etcd_password_file: ~/.config/etcdtui/prod.password
    # etcd_password_command: [pass, show, etcd/prod]
    # Settings of single hosts and jump hosts.
    host_settings:
      etcd-c:
        address: 10.0.0.13
        user: admin
        # An empty list: direct connection.
        jump: []
        unit: kvstore.service
        # Take the route, user, port and keys from another host.
        # like: etcd-a
        # TLS files that have other names on this host. `ca` defaults to the profile's host_tls.
        # host_tls: {cert: /etc/etcd/pki/admin-c.pem, key: /etc/etcd/pki/admin-c-key.pem}
      bastion.example.net: {identity_file: ~/.ssh/bastion}
    # Plan of a new cluster. `etcdtui render hosts` prints the resulting files.
    bootstrap:
      # Default: one member per host, named after the host, with ports 2379 and 2380.
      members:
        - {host: etcd-a, name: a, address: 10.0.0.11, client_port: 2379, peer_port: 2380}
        - {host: etcd-b, name: b, address: 10.0.0.12}
        - {host: etcd-c, name: c, address: 10.0.0.13}
      # Installation source: `tarball` (local file), `url` (downloaded here), `host_url` (downloaded by each
      # host) or `installed` (path on the hosts).
      release:
        version: "3.6.17"
        tarball: ~/Downloads/etcd-v3.6.17-linux-amd64.tar.gz
        # url: https://github.com/etcd-io/etcd/releases/download/v3.6.17/etcd-v3.6.17-linux-amd64.tar.gz
        # host_url: https://mirror.example.net/etcd-v3.6.17-linux-amd64.tar.gz
        # installed: /usr/bin/etcd
        # Checksum from the SHA256SUMS file of the release.
        # sha256: 0123456789abcdef...
      # install_dir has one subdirectory per release and a link `current`.
      install_dir: /opt/etcd
      config_dir: /etc/etcd
      data_dir: /var/lib/etcd/{name}
      # systemd, or process: a plain process with a PID file.
      run: systemd
      # systemd unit and its user.
      unit: etcd.service
      run_as_user: etcd
      # Member discovery: static, srv (DNS SRV records of srv_domain) or service (another etcd cluster).
      discovery: static
      # srv_domain: example.net
      # For service: a URL from the discovery service (up to etcd 3.6), or client URLs (etcd 3.6 and later).
      # discovery_url: https://discovery.example.net/3e86b59982e49066c5d813af1c2e2579cbf573de
      # discovery_endpoints: ["http://10.0.0.5:2379"]
      # discovery_token: the-new-one
      # --initial-cluster-token. Default: derived from profile name and members.
      # token: etcd-2026
      # generated (with its own CA; the default), provided (your certificates), auto (self-signed, for tests),
      # or none: anyone who reaches the ports can use them.
      tls: generated
      # provided:
      #   {ca: pki/ca.pem, cert: "pki/{name}.pem", key: "pki/{name}-key.pem",
      #    peer_ca: pki/ca.pem, peer_cert: "pki/{name}.pem", peer_key: "pki/{name}-key.pem"}
      # true: create the root user and enable authentication.
      auth: false
      # Other etcd settings, for all members. A new cluster keeps 8 hours of history by default.
      settings: {quota-backend-bytes: 8589934592, auto-compaction-retention: "1h"}

  # --- kube: a StatefulSet in Kubernetes ---
  kube:
    kind: kube
    # Default: $KUBECONFIG, ~/.kube/config, or the service account of the pod.
    kubeconfig: ~/.kube/config
    # Default: the current context.
    context: admin@production
    # Default: the namespace of the context.
    namespace: etcd
    # Default: the StatefulSet that runs etcd.
    statefulset: etcd
    # Instead of a StatefulSet: the static pods of a kubeadm control plane.
    # static_pods: true
    # Or any other etcd pods, such as those of a Deployment. They are watched, but not stopped or scaled.
    # selector: app=etcd
    # Secret with CA, client certificate and key. `tls` and `user` work as in kind endpoints.
    tls_secret: etcd-client
    # Secret and key with the password of `user` (default: root). Not with `bootstrap`.
    # password_secret: my-etcd/etcd-root-password
    # Image with a shell, to restore snapshots if the etcd image has none.
    helper_image: docker.io/library/busybox:1.36
    # Plan of a new cluster. `etcdtui render kube` prints the manifests.
    bootstrap:
      members: 3
      # Any image that contains etcd; no shell required.
      image: gcr.io/etcd-development/etcd:v3.6.17
      # Required if the image tag does not contain the etcd version.
      # version: "3.6.17"
      # PVC size per member, or none. Default: the cluster's default StorageClass.
      storage: 8Gi
      storage_class: fast
      cpu: 100m
      memory: 256Mi
      memory_limit: 2Gi
      # required (one pod per node), preferred (where possible) or none.
      pod_anti_affinity: preferred
      # User ID in the pod; 0 if the volumes belong to root.
      run_as_user: 1000
      # generated (default), none, or provided: with server and peer Secrets that have ca.crt, tls.crt, tls.key.
      tls: generated
      # secrets: [etcd-server, etcd-peer]
      auth: false
      cluster_domain: cluster.local
      settings: {quota-backend-bytes: 8589934592}
