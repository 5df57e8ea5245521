"""Rebuilds a whole cluster from a snapshot or after quorum loss."""
