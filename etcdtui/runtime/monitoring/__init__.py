"""Background work of a session: history, metrics, alerts, and scheduled backups and defragmentation."""
