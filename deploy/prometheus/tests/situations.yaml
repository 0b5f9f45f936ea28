# promtool test rules deploy/prometheus/tests/situations.yaml
# What happens on a platform, with the delays of the real rules and scrapes: what fires in time, and what must stay quiet.
rule_files: [../rules/*.yaml]
evaluation_interval: 5s
tests:
  # Unpaid orders expire, 4 a second. Postgres and Redis are compared at one moment, so the few units on their way are all that differs.
  - interval: 5s
    input_series:
      - series: 'floodgate_available_difference{sale="s1",service="order"}'
        values: '0 2 1 1 3 2 2 1 1 2 0 2 1 1 2 2 1 3 2 1 1 2 2 1 1 1 2 3 1 2 1 1 2 2 1 1 2 1 1 1 2 1 3 1 1 2 1 1 1 2'
      - series: 'floodgate_stock_units{sale="s1",fate="available",service="order"}'
        values: '0+20x50'
      - series: 'floodgate_redis_units{sale="s1",kind="available",service="seckill"}'
        values: '15+20x50'
      - series: 'floodgate_orders_total{state="CLOSED",reason="payment-timeout",service="order"}'
        values: '0+20x50'
      - series: 'floodgate_attempts_total{word="reserved",service="seckill"}'
        values: '900x50'
    alert_rule_test:
      - { alertname: RedisOffersTooMuch, eval_time: 4m, exp_alerts: [] }
      - { alertname: DriftStays, eval_time: 4m, exp_alerts: [] }

  # The rule was removed, and the refused orders were made 30 s late.
  - interval: 5s
    input_series:
      - series: 'floodgate_repeated_failures{queue="order.place-order",error="error: account is not on the list",service="order"}'
        values: '4x30 stale'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="1",service="order"}'
        values: '0+9x60'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="30",service="order"}'
        values: '0+10x60'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="+Inf",service="order"}'
        values: '0+10x60'
    alert_rule_test:
      - { alertname: OrdersSlow, eval_time: 5m, exp_alerts: [] }

  # The only consumer hangs. The other services still count its queue.
  - interval: 5s
    input_series:
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="ready",service="order"}'
        values: '0x12 stale'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="unsettled",service="order"}'
        values: '3x12 stale'
      - series: 'floodgate_messages_handled_total{queue="order.place-order",outcome="done",service="order"}'
        values: '0+50x12 stale'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="ready",service="promotion"}'
        values: '0x12 0+10x60'
    promql_expr_test:
      - expr: floodgate:queue_waiting
        eval_time: 2m5s
        exp_samples: [{ labels: 'floodgate:queue_waiting{queue="order.place-order"}', value: 120 }]
    alert_rule_test:
      - alertname: QueueStandsStill
        eval_time: 4m30s
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'page', 'queue': 'order.place-order', 'service': 'order' }
            exp_annotations:
              summary: 'RabbitMQ queue order.place-order has messages, and none is processed'
              runbook: docs/runbooks/messages.md#a-rabbitmq-queue-is-backed-up

  # The same, counted by the broker: it also knows the messages that the hanging consumer has taken up.
  - interval: 5s
    input_series:
      - series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="floodgate.order.place-order"}'
        values: '0+10x60'
      - series: 'rabbitmq_detailed_queue_messages{vhost="/",queue="floodgate.order.place-order.retry-600000"}'
        values: '84x60'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="ready",service="promotion"}'
        values: '0x60'
    promql_expr_test:
      - expr: floodgate:queue_waiting
        eval_time: 1m
        exp_samples: [{ labels: 'floodgate:queue_waiting{queue="order.place-order"}', value: 120 }]

  # Old copies of messages wait in a retry queue until their time has come.
  - interval: 5s
    input_series:
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="ready",service="order"}'
        values: '0x60'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="unsettled",service="order"}'
        values: '0x60'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="retrying",service="order"}'
        values: '84x60'
      - series: 'floodgate_messages_handled_total{queue="order.place-order",outcome="done",service="order"}'
        values: '900x60'
    alert_rule_test:
      - { alertname: QueueStandsStill, eval_time: 5m, exp_alerts: [] }

  # The broker is down. Its effects wait long enough for the verdict to name it.
  - interval: 5s
    input_series:
      - series: 'floodgate_publisher_state{state="up",service="gateway"}'
        values: '1 0x60'
      - series: 'floodgate_publisher_state{state="up",service="order"}'
        values: '1 0x60'
      - series: 'floodgate_consumer_up{queue="order.place-order",service="order"}'
        values: '1 0x60'
      - series: 'floodgate_sale_cache_current{service="gateway"}'
        values: '1 0x60'
    alert_rule_test:
      - { alertname: ConsumerDown, eval_time: 20s, exp_alerts: [] }
      - { alertname: BoardStale, eval_time: 20s, exp_alerts: [] }

  # An opening is slow for 30 s, and few buyers come after it. It is over before anybody could act.
  - interval: 5s
    input_series:
      - series: 'floodgate_confirm_seconds_bucket{le="0.25",service="seckill"}'
        values: '0x6 0+1x80'
      - series: 'floodgate_confirm_seconds_bucket{le="1",service="seckill"}'
        values: '0+1000x6 6000+1x80'
      - series: 'floodgate_confirm_seconds_bucket{le="+Inf",service="seckill"}'
        values: '0+1000x6 6000+1x80'
      - series: 'floodgate_message_age_seconds_bucket{le="10",queue="order.place-order"}'
        values: '0x6 0+1x80'
      - series: 'floodgate_message_age_seconds_bucket{le="60",queue="order.place-order"}'
        values: '0+1000x6 6000+1x80'
      - series: 'floodgate_message_age_seconds_bucket{le="+Inf",queue="order.place-order"}'
        values: '0+1000x6 6000+1x80'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="1",service="order"}'
        values: '0x6 0+1x80'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="10",service="order"}'
        values: '0+1000x6 6000+1x80'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="+Inf",service="order"}'
        values: '0+1000x6 6000+1x80'
    # The series of this case have no targets and no watchdog.
    promql_expr_test:
      - expr: count(count by (alertname) (count_over_time(ALERTS{alertstate="pending",alertname!~"ServiceDown|AlertsUndelivered"}[7m])))
        eval_time: 7m
        exp_samples: [{ labels: '{}', value: 3 }]
      - expr: count_over_time(ALERTS{alertstate="firing",alertname!~"ServiceDown|AlertsUndelivered"}[7m])
        eval_time: 7m
        exp_samples: []
