# Prometheus rules for the metrics of `etcdtui record --listen`. They expect the job name etcdtui.
groups:
  - name: etcdtui
    rules:
      - alert: EtcdtuiRecordDown
        expr: up{job="etcdtui"} == 0 or absent(up{job="etcdtui"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: etcdtui record does not answer, so snapshots and alerts may have stopped

      - alert: EtcdtuiNotPolling
        expr: time() - etcdtui_last_poll_timestamp_seconds > 300
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: etcdtui record runs, but does not poll the cluster"

      - alert: EtcdtuiNoQuorumSeen
        expr: etcdtui_verdict{verdict="serving"} == 0 unless ignoring (verdict) etcdtui_planned_work == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: the cluster has no quorum, or cannot be reached"

      - alert: EtcdtuiVoterMissing
        expr: etcdtui_missing_voters > 0 and ignoring (verdict) etcdtui_verdict{verdict="serving"} == 1
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: a voter is missing"

      - alert: EtcdtuiCriticalFinding
        expr: etcdtui_findings{severity="critical", check!~"quorum|members|snapshots"} > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.code }}; run etcdtui diagnose"

      - alert: EtcdtuiSnapshotOverdue
        expr: >-
          etcdtui_snapshot_interval_seconds
          unless time() - etcdtui_last_snapshot_timestamp_seconds < 2 * etcdtui_snapshot_interval_seconds
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: no good snapshot in the last two intervals"

      # The kubelet renews its own certificate.
      - alert: EtcdtuiCertificateExpiring
        expr: etcdtui_certificate_expiry_timestamp_seconds{role!="kubelet"} - time() < 14 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: a certificate expires within 14 days; run etcdtui certs"
