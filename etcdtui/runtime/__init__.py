"""Open clusters: polling, history, findings, alerts and running plans."""
