"""The records of plans: the audit log, the plan store, and reading plans of earlier releases."""
