"""Users, roles and authentication, and the access of Kubernetes' API servers."""
