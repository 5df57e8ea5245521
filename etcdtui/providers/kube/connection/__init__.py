"""The connection to the API server. Only this package uses the clients kubernetes, websocket and urllib3.

Requests use the `Configuration` and the connection pools of the kubernetes package. Three parts are not used:

- `CoreV1Api` and the model classes take about a second to import.
- `kubernetes.config` is replaced by a kubeconfig reader that follows kubectl.
- `kubernetes.stream.portforward` uses `select`, which fails with file descriptors above 1023. Port-forwards
  and exec use websocket-client directly.
"""
