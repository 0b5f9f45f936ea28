# promtool test rules deploy/prometheus/tests/causes.yaml
# Summaries that look up the cause of their alert in other metrics.
rule_files: [../rules/*.yaml]
evaluation_interval: 5s
tests:
  # RabbitMQ runs low on memory, and then on disk space. The HTTP fallback takes over before a publisher is blocked.
  - interval: 5s
    input_series:
      - series: 'floodgate_broker_away_seconds{service="order"}'
        values: '5+5x24'
      - series: 'rabbitmq_alarms_memory_used_watermark'
        values: '1x12 0x12'
      - series: 'rabbitmq_alarms_free_disk_space_watermark'
        values: '0x12 1x12'
    alert_rule_test:
      - alertname: BrokerAway
        eval_time: 15s
        exp_alerts:
          - exp_labels: { severity: page, role: cause }
            exp_annotations:
              summary: "RabbitMQ's memory alarm is on: order cannot publish, for 20s; the sale goes on by HTTP; 0 messages wait in outboxes"
              runbook: docs/runbooks/broker-away.md
      - alertname: BrokerAway
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: page, role: cause }
            exp_annotations:
              summary: "RabbitMQ's disk alarm is on: order cannot publish, for 2m 5s; the sale goes on by HTTP; 0 messages wait in outboxes"
              runbook: docs/runbooks/broker-away.md

  # A poison message. Its consumer is scraped 5 s after the order service, which stores dead letters.
  - interval: 5s
    input_series:
      - series: 'floodgate_dead_letters_waiting{service="order"}'
        values: '0 0 1x4'
      - series: 'floodgate_messages_handled_total{queue="notification.tell-buyer",outcome="dead"}'
        values: '0 0 0 1x3'
      - series: 'floodgate_messages_handled_total{queue="order.place-order",outcome="dead"}'
        values: '7x6'
    alert_rule_test:
      - { alertname: DeadLetterWaiting, eval_time: 10s, exp_alerts: [] }
      - alertname: DeadLetterWaiting
        eval_time: 15s
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: '1 dead letter needs a decision; RabbitMQ queues with new ones in the last hour: notification.tell-buyer'
              runbook: docs/runbooks/dead-letter-waiting.md

  # Someone has locked the orders table, which stalls the queue of one sale.
  - interval: 5s
    input_series:
      - series: 'floodgate_waiting_line_stalled_seconds'
        values: '0+5x14'
      - series: 'floodgate_dispatcher_lag_seconds{sale="s1"}'
        values: '0+5x14'
      - series: 'floodgate_dispatcher_lag_seconds{sale="s2"}'
        values: '0x14'
      - series: 'floodgate_postgres_oldest_transaction_seconds'
        values: '0+5x14'
    alert_rule_test:
      - alertname: LineStandsStill
        eval_time: 65s
        exp_alerts:
          - exp_labels: { severity: page, role: effect }
            exp_annotations:
              summary: 'a buyer queue has served nobody for 1m 5s; sale s1 is furthest behind; a Postgres transaction has been open for 1m 5s and may hold a lock'
              runbook: docs/runbooks/line-stands-still.md
