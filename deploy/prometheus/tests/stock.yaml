# promtool test rules deploy/prometheus/tests/stock.yaml
# Each alert twice: with the series it is made for, and with those that look alike and must leave it quiet.
rule_files: [../rules/*.yaml]
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - series: 'floodgate_oversold_units{sale="s1",service="order"}'
        values: '0 0 3x40'
    alert_rule_test:
      - alertname: Oversold
        eval_time: 2m
        exp_alerts:
          - exp_labels: { 'severity': 'page', 'sale': 's1', 'service': 'order' }
            exp_annotations:
              summary: '3 units of sale s1 are promised beyond its quota'
              runbook: docs/runbooks/stock.md#a-sale-is-oversold

  - interval: 30s
    input_series:
      - series: 'floodgate_oversold_units{sale="s1",service="order"}'
        values: '0x40'
    alert_rule_test:
      - alertname: Oversold
        eval_time: 2m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_stock_unaccounted_units{sale="s1",service="order"}'
        values: '-2x40'
    alert_rule_test:
      - alertname: StockUnaccounted
        eval_time: 3m
        exp_alerts:
          - exp_labels: { 'severity': 'page', 'sale': 's1', 'service': 'order' }
            exp_annotations:
              summary: '-2 units of sale s1 are unaccounted for'
              runbook: docs/runbooks/stock.md#units-are-unaccounted-for

  - interval: 30s
    input_series:
      - series: 'floodgate_stock_unaccounted_units{sale="s1",service="order"}'
        values: '0 -2 -2 0x40'
    alert_rule_test:
      - alertname: StockUnaccounted
        eval_time: 3m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_available_difference{sale="s1",service="order"}'
        values: '-2x40'
    alert_rule_test:
      - alertname: RedisOffersTooMuch
        eval_time: 2m
        exp_alerts:
          - exp_labels: { 'severity': 'page', 'sale': 's1' }
            exp_annotations:
              summary: 'Redis offers 2 units of sale s1 that Postgres does not have free'
              runbook: docs/runbooks/stock.md#redis-offers-too-much

  - interval: 30s
    input_series:
      - series: 'floodgate_available_difference{sale="s1",service="order"}'
        values: '2x40'
    alert_rule_test:
      - alertname: RedisOffersTooMuch
        eval_time: 2m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_available_difference{sale="s1",service="order"}'
        values: '2x40'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="ready",service="order"}'
        values: '0x40'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="retrying",service="order"}'
        values: '0x40'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="unsettled",service="order"}'
        values: '0x40'
      - series: 'floodgate_attempts_total{word="reserved",service="seckill"}'
        values: '9x40'
    alert_rule_test:
      - alertname: DriftStays
        eval_time: 4m
        exp_alerts:
          - exp_labels: { 'severity': 'page', 'sale': 's1' }
            exp_annotations:
              summary: 'Redis and Postgres differ by 2 units in sale s1 though nothing is under way'
              runbook: docs/runbooks/stock.md#redis-and-postgres-differ

  - interval: 30s
    input_series:
      - series: 'floodgate_available_difference{sale="s1",service="order"}'
        values: '2x40'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="ready",service="order"}'
        values: '0x40'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="retrying",service="order"}'
        values: '0x40'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="unsettled",service="order"}'
        values: '0x40'
      - series: 'floodgate_attempts_total{word="reserved",service="seckill"}'
        values: '0+9x40'
    alert_rule_test:
      - alertname: DriftStays
        eval_time: 4m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_drift_oldest_seconds{service="order",instance="a"}'
        values: '0 0 0+30x40'
      - series: 'floodgate_drift_oldest_seconds{service="order",instance="b"}'
        values: '0x40'
    alert_rule_test:
      - alertname: RecordsDiffer
        eval_time: 3m30s
        exp_alerts:
          - exp_labels: { 'severity': 'page' }
            exp_annotations:
              summary: 'Redis and Postgres have differed over single reservations or counters for 2m 30s'
              runbook: docs/runbooks/stock.md#redis-and-postgres-differ

  - interval: 30s
    input_series:
      - series: 'floodgate_drift_oldest_seconds{service="order",instance="a"}'
        values: '0 30 60 90 120 0x40'
    alert_rule_test:
      - alertname: RecordsDiffer
        eval_time: 2m
        exp_alerts: []
      - alertname: RecordsDiffer
        eval_time: 3m
        exp_alerts: []

  - interval: 60s
    input_series:
      - series: 'floodgate_drift_sales_unread{service="order"}'
        values: '2x40'
    alert_rule_test:
      - alertname: DriftUnread
        eval_time: 31m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'ticket' }
            exp_annotations:
              summary: '2 live sales could not be compared with Redis for half an hour'
              runbook: docs/runbooks/stock.md#a-sale-cannot-be-compared

  - interval: 60s
    input_series:
      - series: 'floodgate_drift_sales_unread{service="order"}'
        values: '2x20 0 2x40'
    alert_rule_test:
      - alertname: DriftUnread
        eval_time: 31m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_reservation_unconfirmed_oldest_seconds{service="seckill"}'
        values: '200x40'
    alert_rule_test:
      - alertname: ReservationForgotten
        eval_time: 4m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'page' }
            exp_annotations:
              summary: 'a reservation has waited 3m 20s for its order'
              runbook: docs/runbooks/stock.md#a-reservation-has-no-order

  - interval: 30s
    input_series:
      - series: 'floodgate_reservation_unconfirmed_oldest_seconds{service="seckill"}'
        values: '180x40'
    alert_rule_test:
      - alertname: ReservationForgotten
        eval_time: 4m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_settlement_differences{provider="sandbox",kind="not-here",service="order",instance="a"}'
        values: '2x4 stale'
      - series: 'floodgate_settlement_differences{provider="sandbox",kind="not-here",service="order",instance="b"}'
        values: '2x4 stale'
    alert_rule_test:
      - alertname: SettlementDiffers
        eval_time: 10m
        exp_alerts:
          - exp_labels: { 'severity': 'ticket', 'provider': 'sandbox', 'kind': 'not-here', 'service': 'order' }
            exp_annotations:
              summary: '2 differences (not-here) with sandbox'
              runbook: docs/runbooks/payment-provider.md#the-settlement-differs

  - interval: 30s
    input_series:
      - series: 'floodgate_settlement_differences{provider="sandbox",kind="not-here",service="order"}'
        values: '0x40'
    alert_rule_test:
      - alertname: SettlementDiffers
        eval_time: 1m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_archive_overdue_seconds{service="order"}'
        values: '90000x40'
    alert_rule_test:
      - alertname: SaleNotArchived
        eval_time: 1m
        exp_alerts:
          - exp_labels: { 'severity': 'ticket' }
            exp_annotations:
              summary: 'an ended sale has been in Redis 1d 1h 0m 0s too long'
              runbook: docs/runbooks/redis.md#a-sale-is-not-archived

  - interval: 30s
    input_series:
      - series: 'floodgate_archive_overdue_seconds{service="order"}'
        values: '600x40'
    alert_rule_test:
      - alertname: SaleNotArchived
        eval_time: 1m
        exp_alerts: []
