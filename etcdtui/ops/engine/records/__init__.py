"""The records on disk: the audit log, the plan store, and the last seen state of the members."""
