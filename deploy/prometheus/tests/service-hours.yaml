# promtool test rules deploy/prometheus/tests/service-hours.yaml
# What takes hours, looked at less often: six of them at every 30 s took promtool 20 s.
rule_files: [../rules/*.yaml]
evaluation_interval: 5m
tests:
  - interval: 1m
    input_series:
      - series: 'floodgate_refusals_total{code="OVERLOADED",scope="",service="gateway"}'
        values: '0+60x400'
      - series: 'floodgate_requests_total{class="reservations",service="gateway"}'
        values: '0+6000x400'
    alert_rule_test:
      - alertname: UnavailableSlow
        eval_time: 6h30m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'ticket' }
            exp_annotations:
              summary: '1% of requests are answered "not now", for hours'
              runbook: docs/runbooks/gateway.md#requests-are-failing

  - interval: 1m
    input_series:
      - series: 'floodgate_refusals_total{code="OVERLOADED",scope="",service="gateway"}'
        values: '0x360 60+60x40'
      - series: 'floodgate_requests_total{class="reservations",service="gateway"}'
        values: '0+6000x400'
    alert_rule_test:
      - alertname: UnavailableSlow
        eval_time: 6h30m
        exp_alerts: []

  - interval: 5m
    input_series:
      - series: 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{pod="postgres-1"}'
        values: '0x240 72000x400'
      - series: 'barman_cloud_cloudnative_pg_io_last_failed_backup_timestamp{pod="postgres-1"}'
        values: '0x120 36000x520'
    alert_rule_test:
      - { alertname: BackupFailed, eval_time: 9h, exp_alerts: [] }
      - alertname: BackupFailed
        eval_time: 12h
        exp_alerts: &backup
          - exp_labels: { 'severity': 'warn' }
            exp_annotations:
              summary: 'the last backup of Postgres has failed, or is older than 30 hours'
              runbook: docs/runbooks/postgres.md#a-backup-has-failed
      - { alertname: BackupFailed, eval_time: 40h, exp_alerts: [] }
      - { alertname: BackupFailed, eval_time: 52h, exp_alerts: *backup }

  - interval: 5m
    input_series:
      - series: 'certmanager_certificate_expiration_timestamp_seconds{name="edge",namespace="floodgate"}'
        values: '1296000x440'
      - series: 'certmanager_certificate_expiration_timestamp_seconds{name="rabbitmq",namespace="floodgate"}'
        values: '7776000x440'
    alert_rule_test:
      - { alertname: CertificateExpires, eval_time: 20h, exp_alerts: [] }
      - alertname: CertificateExpires
        eval_time: 36h
        exp_alerts:
          - exp_labels: { 'severity': 'ticket', 'name': 'edge' }
            exp_annotations:
              summary: 'the certificate edge expires in 13d 12h 0m 0s'
              runbook: docs/runbooks/certificates.md#in-kubernetes
