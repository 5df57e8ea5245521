"""The Kubernetes control plane on a member's host."""
