# Unit tests for the alert rules. Run with: promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: an old backup, a recent one, and one that is not verified
    interval: 1m
    input_series:
      - {series: 'kubeone_backup_taken_timestamp_seconds{cluster="old", instance="a"}', values: '60x1700'}
      - {series: 'kubeone_backup_verified_timestamp_seconds{cluster="old", instance="a"}', values: '60x1700'}
      - {series: 'kubeone_backup_taken_timestamp_seconds{cluster="recent", instance="a"}', values: '60+60x1700'}
      - {series: 'kubeone_backup_verified_timestamp_seconds{cluster="recent", instance="a"}', values: '60+60x1700'}
      - {series: 'kubeone_backup_taken_timestamp_seconds{cluster="new", instance="a"}', values: '60x1700'}
    alert_rule_test:
      - {eval_time: 25h, alertname: KubeOneBackupOld, exp_alerts: []}
      - eval_time: 27h1m
        alertname: KubeOneBackupOld
        exp_alerts:
          - exp_labels: {severity: warning, cluster: old}
            exp_annotations:
              summary: "old: the last verified backup is 1d 3h 0m 0s old."
              next: kubeone-client backup schedule describe old
      - eval_time: 2h
        alertname: KubeOneBackupNotVerified
        exp_alerts:
          - exp_labels: {severity: warning, cluster: new}
            exp_annotations:
              summary: new has backups, but none is verified.
              next: kubeone-client backup verify --cluster new

  - name: a stopped step, a long wait, a failed run
    interval: 1m
    input_series:
      - {series: 'up{job="kubeone-worker", instance="a"}', values: '1x180'}
      - {series: 'kubeone_run_steps{cluster="prod", state="parked", instance="a"}', values: '0x9 2x170'}
      - {series: 'kubeone_run_waiting_since_timestamp_seconds{cluster="prod", kind="upgrade", state="needs_attention", instance="a"}', values: '600x180'}
      - {series: 'kubeone_runs_total{cluster="test", kind="install", outcome="failed", instance="a"}', values: '_x20 1x160'}
    alert_rule_test:
      - {eval_time: 10m, alertname: KubeOneStepStopped, exp_alerts: []}
      - eval_time: 15m
        alertname: KubeOneStepStopped
        exp_alerts:
          - exp_labels: {severity: warning, cluster: prod}
            exp_annotations:
              summary: "prod: 2 steps are parked and waiting for retry, skip or cancel."
              next: kubeone-client status prod
      - {eval_time: 60m, alertname: KubeOneRunWaits, exp_alerts: []}
      - eval_time: 90m
        alertname: KubeOneRunWaits
        exp_alerts:
          - exp_labels: {severity: info, cluster: prod, kind: upgrade, state: needs_attention}
            exp_annotations:
              summary: "prod: the upgrade has been waiting for an operator for 1h 20m 0s."
              next: kubeone-client status prod
      - eval_time: 30m
        alertname: KubeOneRunFailed
        exp_alerts:
          - exp_labels: {severity: warning, cluster: test, kind: install}
            exp_annotations:
              summary: "test: the install failed."
              next: kubeone-client history test
      - {eval_time: 90m, alertname: KubeOneRunFailed, exp_alerts: []}
      - {eval_time: 90m, alertname: KubeOneNoWorker, exp_alerts: []}

  - name: of two workers the one that looked last counts; a renewed certificate is not about to end
    interval: 1m
    input_series:
      - {series: 'kubeone_drift_findings{cluster="prod", instance="a"}', values: '3x180'}
      - {series: 'kubeone_drift_looked_timestamp_seconds{cluster="prod", instance="a"}', values: '60x180'}
      - {series: 'kubeone_drift_findings{cluster="prod", instance="b"}', values: '_x100 0x80'}
      - {series: 'kubeone_drift_looked_timestamp_seconds{cluster="prod", instance="b"}', values: '_x100 6060x80'}
      - {series: 'kubeone_certificate_end_timestamp_seconds{cluster="prod", host="cp-1", instance="a"}', values: '86400x180'}
      - {series: 'kubeone_certificate_end_timestamp_seconds{cluster="prod", host="cp-1", instance="b"}', values: '_x100 31536000x80'}
    alert_rule_test:
      - eval_time: 70m
        alertname: KubeOneDrift
        exp_alerts:
          - exp_labels: {severity: info, cluster: prod}
            exp_annotations:
              summary: "prod: 3 differences from the manifest were found."
              next: kubeone-client drift, then reconcile
      - {eval_time: 110m, alertname: KubeOneDrift, exp_alerts: []}
      - eval_time: 60m
        alertname: KubeOneCertificateEndsSoon
        exp_alerts:
          - exp_labels: {severity: warning, cluster: prod, host: cp-1}
            exp_annotations:
              summary: "cp-1 of prod: a certificate expires in 23h 0m 0s."
              next: kubeone-client reconcile renews it; so does every upgrade
      - {eval_time: 110m, alertname: KubeOneCertificateEndsSoon, exp_alerts: []}
      - eval_time: 10m
        alertname: KubeOneNoWorker
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No worker is running. Open runs and schedules cannot progress.
              next: Start kubeone-worker. Its log says why it ended.
