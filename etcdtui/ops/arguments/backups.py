"""Steps and checks for snapshots and backups."""
