"""The kubeadm lab: control planes made by the real `kubeadm init` and `join` on the hosts lab."""
