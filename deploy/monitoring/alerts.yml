# Cluster and worker alerts. All workers report the same values for open runs. For observations, the latest one is used.
groups:
  - name: kubeone
    rules:
      - record: cluster:kubeone_drift_findings:latest
        expr: >
          max by (cluster) (
            kubeone_drift_findings
            and on (cluster, instance) (
              kubeone_drift_looked_timestamp_seconds
              == on (cluster) group_left () max by (cluster) (kubeone_drift_looked_timestamp_seconds)
            )
          )

      - alert: KubeOneNoWorker
        expr: absent(up{job="kubeone-worker"} == 1)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: No worker is running. Open runs and schedules cannot progress.
          next: Start kubeone-worker. Its log says why it ended.

      - alert: KubeOneStepStopped
        expr: max by (cluster) (kubeone_run_steps{state="parked"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $value }} steps are parked and waiting for retry, skip or cancel."
          next: "kubeone-client status {{ $labels.cluster }}"

      - alert: KubeOneRunWaits
        expr: time() - min by (cluster, kind, state) (kubeone_run_waiting_since_timestamp_seconds) > 3600
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.cluster }}: the {{ $labels.kind }} has been waiting for an operator for {{ $value | humanizeDuration }}."
          next: "kubeone-client status {{ $labels.cluster }}"

      - alert: KubeOneRunFailed
        # increase() misses the first value of a new counter.
        expr: >
          sum by (cluster, kind) (
            increase(kubeone_runs_total{outcome="failed"}[1h]) > 0
            or (kubeone_runs_total{outcome="failed"} unless kubeone_runs_total{outcome="failed"} offset 1h)
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: the {{ $labels.kind }} failed."
          next: "kubeone-client history {{ $labels.cluster }}"

      - alert: KubeOneDrift
        expr: cluster:kubeone_drift_findings:latest > 0
        for: 1h
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $value }} differences from the manifest were found."
          next: "kubeone-client drift, then reconcile"

      - alert: KubeOneBackupOld
        expr: time() - max by (cluster) (kubeone_backup_verified_timestamp_seconds) > 26 * 3600
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: the last verified backup is {{ $value | humanizeDuration }} old."
          next: "kubeone-client backup schedule describe {{ $labels.cluster }}"

      - alert: KubeOneBackupNotVerified
        expr: >
          max by (cluster) (kubeone_backup_taken_timestamp_seconds)
          unless max by (cluster) (kubeone_backup_verified_timestamp_seconds)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} has backups, but none is verified."
          next: "kubeone-client backup verify --cluster {{ $labels.cluster }}"

      - alert: KubeOneCertificateEndsSoon
        expr: max by (cluster, host) (kubeone_certificate_end_timestamp_seconds) - time() < 21 * 86400
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} of {{ $labels.cluster }}: a certificate expires in {{ $value | humanizeDuration }}."
          next: "kubeone-client reconcile renews it; so does every upgrade"
