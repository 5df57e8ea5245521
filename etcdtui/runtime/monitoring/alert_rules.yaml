# Prometheus rules for the metrics of `etcdtui record --listen`. They expect the job name etcdtui.
#
# A missed scrape or a restart of `record` removes its metrics, which must not resolve an alert. So each
# alert has a second part after `or`, which holds it until its problem is seen to be gone.
groups:
  - name: etcdtui
    rules:
      # The alerts to hold: all while `record` does not answer, and the firing ones while it has their cluster.
      - record: etcdtui:open_alerts
        expr: >-
          max without (alertstate) (
            ALERTS{job="etcdtui"} and on (job, instance) up == 0
            or ALERTS{job="etcdtui", alertstate="firing"} and on (job, instance, cluster) etcdtui_last_poll_timestamp_seconds
          )

      # The clusters whose checks have all had the time to run.
      - record: etcdtui:checked_clusters
        expr: >-
          time() - etcdtui_opened_timestamp_seconds > 300
          and ignoring (verdict) etcdtui_verdict{verdict="serving"} == 1

      - alert: EtcdtuiRecordDown
        expr: up{job="etcdtui"} == 0 or absent(up{job="etcdtui"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: etcdtui record does not answer, so snapshots and alerts may have stopped

      - alert: EtcdtuiNotPolling
        expr: >-
          time() - etcdtui_last_poll_timestamp_seconds > 300
          or ignoring (alertname, severity) etcdtui:open_alerts{alertname="EtcdtuiNotPolling"}
          unless on (job, instance, cluster) etcdtui_last_poll_timestamp_seconds
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: etcdtui record runs, but does not poll the cluster"

      - alert: EtcdtuiJobFailing
        expr: >-
          etcdtui_job_failing == 1 and on (job, instance, cluster) etcdtui_last_poll_timestamp_seconds > 0
          or ignoring (alertname, severity) etcdtui:open_alerts{alertname="EtcdtuiJobFailing"}
          unless on (job, instance, cluster, name) etcdtui_job_failing == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: the job {{ $labels.name }} of etcdtui record fails; see its output"

      - alert: EtcdtuiNoQuorumSeen
        expr: >-
          etcdtui_verdict{verdict="serving"} == 0 unless ignoring (verdict) etcdtui_planned_work == 1
          or ignoring (alertname, severity) etcdtui:open_alerts{alertname="EtcdtuiNoQuorumSeen"}
          unless on (job, instance, cluster) etcdtui_verdict{verdict="serving"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: the cluster has no quorum, or cannot be reached"

      - alert: EtcdtuiVoterMissing
        expr: >-
          etcdtui_missing_voters > 0 and ignoring (verdict) etcdtui_verdict{verdict="serving"} == 1
          or ignoring (alertname, severity) etcdtui:open_alerts{alertname="EtcdtuiVoterMissing"}
          unless on (job, instance, cluster) etcdtui_missing_voters == 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: a voter is missing"

      - alert: EtcdtuiCriticalFinding
        expr: >-
          etcdtui_findings{severity="critical", check!~"quorum|members|snapshots"} > 0
          or ignoring (alertname, severity) etcdtui:open_alerts{alertname="EtcdtuiCriticalFinding"}
          unless on (job, instance, cluster) etcdtui:checked_clusters
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.code }}; run etcdtui diagnose"

      - alert: EtcdtuiSnapshotOverdue
        expr: >-
          etcdtui_snapshot_interval_seconds
          unless time() - etcdtui_last_snapshot_timestamp_seconds < 2 * etcdtui_snapshot_interval_seconds
          or ignoring (alertname, severity) etcdtui:open_alerts{alertname="EtcdtuiSnapshotOverdue"}
          unless on (job, instance, cluster) etcdtui_last_poll_timestamp_seconds > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: no good snapshot in the last two intervals"

      # The kubelet renews its own certificate.
      - alert: EtcdtuiCertificateExpiring
        expr: >-
          etcdtui_certificate_expiry_timestamp_seconds{role!="kubelet"} - time() < 14 * 86400
          or ignoring (alertname, severity) etcdtui:open_alerts{alertname="EtcdtuiCertificateExpiring"}
          unless on (job, instance, cluster) etcdtui:checked_clusters
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: a certificate expires within 14 days; run etcdtui certs"
