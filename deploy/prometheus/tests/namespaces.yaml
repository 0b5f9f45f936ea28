# promtool test rules deploy/prometheus/tests/namespaces.yaml
rule_files: [../rules/pipeline.yaml, ../rules/broker.yaml]
evaluation_interval: 30s
tests:
  # Two installations, and a broker in a third namespace.
  - interval: 30s
    input_series:
      - series: 'up{job="floodgate",namespace="shop"}'
        values: '1x8'
      - series: 'up{job="floodgate",namespace="staging"}'
        values: '1x8'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="ready",namespace="shop"}'
        values: '100x8'
      - series: 'floodgate_messages_handled_total{queue="order.place-order",outcome="done",namespace="shop"}'
        values: '0+300x8'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="ready",namespace="staging"}'
        values: '5x8'
      - series: 'rabbitmq_detailed_queue_messages{queue="floodgate.order.place-order",namespace="data"}'
        values: '200x8'
    alert_rule_test:
      - alertname: QueueStandsStill
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: page, role: effect, queue: order.place-order, service: order }
            exp_annotations:
              summary: 'RabbitMQ queue order.place-order has messages, and none is processed'
              runbook: docs/runbooks/messages.md#a-rabbitmq-queue-is-backed-up
    promql_expr_test:
      # A busy installation does not hide one that is stuck, and the broker's namespace does not look stuck.
      - expr: floodgate:queue_drain_seconds
        eval_time: 4m
        exp_samples:
          - { labels: 'floodgate:queue_drain_seconds{queue="order.place-order",namespace="shop"}', value: 10 }
          - { labels: 'floodgate:queue_drain_seconds{queue="order.place-order",namespace="staging"}', value: 86400 }
          - { labels: 'floodgate:queue_drain_seconds{queue="order.place-order",namespace="data"}', value: 20 }
