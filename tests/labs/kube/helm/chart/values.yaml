# The major version of Bitnami's chart to behave like: 8 or 12.
like: 8
replicaCount: 1
image: {repository: "", tag: ""}
auth:
  rbac: {create: true, rootPassword: ""}
persistence: {storageClass: ""}
disasterRecovery: {enabled: false}
updateStrategy: {type: RollingUpdate}
readinessProbe: {initialDelaySeconds: 3, periodSeconds: 3}
removeMemberOnContainerTermination: true
initialClusterState: ""
logLevel: info
autoCompactionMode: ""
autoCompactionRetention: ""
extraEnvVars: []
command: []
