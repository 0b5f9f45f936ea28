# promtool test rules deploy/prometheus/tests/orders.yaml
# Each alert twice: with the series it is made for, and with those that look alike and must leave it quiet.
rule_files: [../rules/*.yaml]
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - series: 'floodgate_postgres_oldest_transaction_seconds{service="order"}'
        values: '61x40'
    alert_rule_test:
      - alertname: TransactionOld
        eval_time: 1m
        exp_alerts:
          - exp_labels: { 'severity': 'warn' }
            exp_annotations:
              summary: 'a transaction has been open for 1m 1s'
              runbook: docs/runbooks/postgres.md#a-table-is-locked-or-a-transaction-is-old

  - interval: 30s
    input_series:
      - series: 'floodgate_postgres_oldest_transaction_seconds{service="order"}'
        values: '60x40'
    alert_rule_test:
      - alertname: TransactionOld
        eval_time: 1m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_close_lag_seconds{service="order"}'
        values: '61x40'
    alert_rule_test:
      - alertname: CloseLag
        eval_time: 1m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'page' }
            exp_annotations:
              summary: 'unpaid orders are closed 1m 1s late'
              runbook: docs/runbooks/orders.md#unpaid-orders-close-late

  - interval: 30s
    input_series:
      - series: 'floodgate_close_lag_seconds{service="order"}'
        values: '60x40'
    alert_rule_test:
      - alertname: CloseLag
        eval_time: 1m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_saga_stuck_oldest_seconds{kind="refunding",service="order"}'
        values: '301x40'
    alert_rule_test:
      - alertname: SagaStuck
        eval_time: 1m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'page', 'kind': 'refunding' }
            exp_annotations:
              summary: 'a saga has been refunding for 5m 1s'
              runbook: docs/runbooks/orders.md#an-order-is-stuck

  - interval: 30s
    input_series:
      - series: 'floodgate_saga_stuck_oldest_seconds{kind="refunding",service="order"}'
        values: '299x40'
    alert_rule_test:
      - alertname: SagaStuck
        eval_time: 1m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_code_claim_oldest_seconds{service="order"}'
        values: '90x40'
    alert_rule_test:
      - alertname: CodesWait
        eval_time: 3m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'warn' }
            exp_annotations:
              summary: 'a paid buyer has waited 1m 30s for a code'
              runbook: docs/runbooks/orders.md#a-buyer-is-waiting-for-codes

  - interval: 30s
    input_series:
      - series: 'floodgate_code_claim_oldest_seconds{service="order"}'
        values: '90 90 0x40'
    alert_rule_test:
      - alertname: CodesWait
        eval_time: 3m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_refunds_failed{service="order",instance="a"}'
        values: '2x40'
      - series: 'floodgate_refunds_failed{service="order",instance="b"}'
        values: '2x40'
    alert_rule_test:
      - alertname: RefundFailed
        eval_time: 1m
        exp_alerts:
          - exp_labels: { 'severity': 'ticket' }
            exp_annotations:
              summary: '2 refunds did not reach their buyers'
              runbook: docs/runbooks/payment-provider.md#a-refund-has-failed

  - interval: 30s
    input_series:
      - series: 'floodgate_refunds_failed{service="order",instance="a"}'
        values: '0x40'
    alert_rule_test:
      - alertname: RefundFailed
        eval_time: 1m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_webhook_refusing_seconds{service="fulfilment"}'
        values: '3590+30x40'
    alert_rule_test:
      - alertname: WebhookRefuses
        eval_time: 0m
        exp_alerts: []
      - alertname: WebhookRefuses
        eval_time: 1m
        exp_alerts:
          - exp_labels: { 'severity': 'ticket' }
            exp_annotations:
              summary: 'the server of a merchant has refused an event for 1h 0m 50s'
              runbook: docs/runbooks/integrations.md#a-webhook-endpoint-rejects-events

  - interval: 30s
    input_series:
      - series: 'cnpg_pg_replication_lag{pod="postgres-1"}'
        values: '0x40'
      - series: 'cnpg_pg_replication_lag{pod="postgres-2"}'
        values: '31x40'
    alert_rule_test:
      - alertname: ReplicationLag
        eval_time: 3m
        exp_alerts:
          - exp_labels: { 'severity': 'warn' }
            exp_annotations:
              summary: 'a replica of Postgres is 31s behind'
              runbook: docs/runbooks/postgres.md#a-replica-is-behind

  - interval: 30s
    input_series:
      - series: 'cnpg_pg_replication_lag{pod="postgres-2"}'
        values: '0 45 45 0x40'
    alert_rule_test:
      - { alertname: ReplicationLag, eval_time: 3m, exp_alerts: [] }
