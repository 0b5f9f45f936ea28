# Postgres and the sagas: whether orders come to their end.
groups:
  - name: floodgate-orders
    rules:
      - alert: TransactionOld
        expr: |
          max(floodgate_postgres_oldest_transaction_seconds) > 60
        labels: { severity: warn }
        annotations:
          summary: 'a transaction has been open for {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/postgres.md#a-table-is-locked-or-a-transaction-is-old
      - alert: CloseLag
        expr: |
          max(floodgate_close_lag_seconds) > 60
        labels: { severity: page, role: effect }
        annotations:
          summary: 'unpaid orders are closed {{ $value | humanizeDuration }} late'
          runbook: docs/runbooks/orders.md#unpaid-orders-close-late
      - alert: SagaStuck
        expr: |
          max by (kind) (floodgate_saga_stuck_oldest_seconds) > 300
        labels: { severity: page, role: effect }
        annotations:
          summary: 'a saga has been {{ $labels.kind }} for {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/orders.md#an-order-is-stuck
      - alert: CodesWait
        expr: |
          max(floodgate_code_claim_oldest_seconds) > 60
        for: 1m
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'a paid buyer has waited {{ $value | humanizeDuration }} for a code'
          runbook: docs/runbooks/orders.md#a-buyer-is-waiting-for-codes
      - alert: RefundFailed
        expr: |
          max(floodgate_refunds_failed) > 0
        labels: { severity: ticket }
        annotations:
          summary: '{{ $value }} refunds did not reach their buyers'
          runbook: docs/runbooks/payment-provider.md#a-refund-has-failed
      - alert: WebhookRefuses
        expr: |
          max(floodgate_webhook_refusing_seconds) > 3600
        labels: { severity: ticket }
        annotations:
          summary: 'the server of a merchant has refused an event for {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/integrations.md#a-webhook-endpoint-rejects-events
      # From the metrics of the Postgres operator (CloudNativePG) and its plugin for backups.
      - alert: BackupFailed
        expr: |
          max(barman_cloud_cloudnative_pg_io_last_failed_backup_timestamp) > max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp)
            or time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp) > 30 * 3600
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: 'the last backup of Postgres has failed, or is older than 30 hours'
          runbook: docs/runbooks/postgres.md#a-backup-has-failed
      - alert: ReplicationLag
        expr: |
          max(cnpg_pg_replication_lag) > 30
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: 'a replica of Postgres is {{ $value | humanizeDuration }} behind'
          runbook: docs/runbooks/postgres.md#a-replica-is-behind
