"""Adapts plans to k3s, RKE2 and k0s, and describes the procedures that are left to these distributions."""
