"""Sample Kubernetes objects."""

SHOP, ACCOUNT = "/registry/namespaces/shop", "/registry/serviceaccounts/shop/default"
WEB, SET, POD = (f"/registry/{kind}/shop/web" for kind in ("deployments", "replicasets", "pods"))
JOB, SECRET = "/registry/jobs/shop/migrate", "/registry/secrets/shop/db"
