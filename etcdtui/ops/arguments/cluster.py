"""Steps and checks for every plan: waiting, the cluster's identity and its dependents."""
