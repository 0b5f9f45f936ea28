# promtool test rules deploy/prometheus/tests/broker.yaml
# Each alert twice: with the series it is made for, and with those that look alike and must leave it quiet.
rule_files: [../rules/*.yaml]
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - series: 'floodgate_confirm_seconds_bucket{le="0.25",service="seckill",instance="i"}'
        values: '0x40'
      - series: 'floodgate_confirm_seconds_bucket{le="0.5",service="seckill",instance="i"}'
        values: '0+90x40'
      - series: 'floodgate_confirm_seconds_bucket{le="1",service="seckill",instance="i"}'
        values: '0+100x40'
      - series: 'floodgate_confirm_seconds_bucket{le="+Inf",service="seckill",instance="i"}'
        values: '0+100x40'
    alert_rule_test:
      - alertname: ConfirmSlow
        eval_time: 5m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'warn', 'service': 'seckill' }
            exp_annotations:
              summary: 'the broker confirms to seckill in 950ms (p99)'
              runbook: docs/runbooks/rabbitmq.md#publisher-confirms-are-slow

  - interval: 30s
    input_series:
      - series: 'floodgate_confirm_seconds_bucket{le="0.25",service="seckill",instance="i"}'
        values: '0+90x40'
      - series: 'floodgate_confirm_seconds_bucket{le="0.5",service="seckill",instance="i"}'
        values: '0+100x40'
      - series: 'floodgate_confirm_seconds_bucket{le="1",service="seckill",instance="i"}'
        values: '0+100x40'
      - series: 'floodgate_confirm_seconds_bucket{le="+Inf",service="seckill",instance="i"}'
        values: '0+100x40'
    alert_rule_test:
      - alertname: ConfirmSlow
        eval_time: 5m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_published_total{message="place-order",outcome="UNROUTABLE",service="seckill"}'
        values: '0 0 0 1 1 1 1'
    alert_rule_test:
      - alertname: Unroutable
        eval_time: 90s
        exp_alerts:
          - exp_labels: { 'severity': 'page', 'message': 'place-order' }
            exp_annotations:
              summary: 'place-order is not routed to any RabbitMQ queue'
              runbook: docs/runbooks/rabbitmq.md#a-message-is-unroutable

  - interval: 30s
    input_series:
      - series: 'floodgate_published_total{message="place-order",outcome="UNROUTABLE",service="seckill"}'
        values: '4x40'
    alert_rule_test:
      - alertname: Unroutable
        eval_time: 90s
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_consumer_up{service="order",queue="order.place-order",instance="a"}'
        values: '1x40'
      - series: 'floodgate_consumer_up{service="order",queue="order.place-order",instance="b"}'
        values: '0x40'
    alert_rule_test:
      - alertname: ConsumerDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'page', 'service': 'order', 'queue': 'order.place-order' }
            exp_annotations:
              summary: 'order is not consuming RabbitMQ queue order.place-order'
              runbook: docs/runbooks/messages.md#a-consumer-is-down

  - interval: 30s
    input_series:
      - series: 'floodgate_consumer_up{service="order",queue="order.place-order",instance="a"}'
        values: '1x40'
      - series: 'floodgate_consumer_up{service="order",queue="order.place-order",instance="b"}'
        values: '1 0 1x40'
    alert_rule_test:
      - alertname: ConsumerDown
        eval_time: 3m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="ready",service="order"}'
        values: '3000x40'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="retrying",service="order"}'
        values: '0x40'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="unsettled",service="order"}'
        values: '0x40'
      - series: 'floodgate_messages_handled_total{queue="order.place-order",outcome="done",service="order"}'
        values: '0+300x40'
    alert_rule_test:
      - alertname: QueueStandsStill
        eval_time: 5m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'page', 'queue': 'order.place-order', 'service': 'order' }
            exp_annotations:
              summary: 'RabbitMQ queue order.place-order would need 5m 0s to drain'
              runbook: docs/runbooks/messages.md#a-rabbitmq-queue-is-backed-up

  - interval: 30s
    input_series:
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="ready",service="order"}'
        values: '0x40'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="retrying",service="order"}'
        values: '0x40'
      - series: 'floodgate_queue_messages{queue="order.place-order",kind="unsettled",service="order"}'
        values: '0x40'
      - series: 'floodgate_messages_handled_total{queue="order.place-order",outcome="done",service="order"}'
        values: '5x40'
    alert_rule_test:
      - alertname: QueueStandsStill
        eval_time: 5m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_message_age_seconds_bucket{le="10",queue="order.place-order",service="order"}'
        values: '0x40'
      - series: 'floodgate_message_age_seconds_bucket{le="60",queue="order.place-order",service="order"}'
        values: '0+100x40'
      - series: 'floodgate_message_age_seconds_bucket{le="+Inf",queue="order.place-order",service="order"}'
        values: '0+100x40'
    alert_rule_test:
      - alertname: MessagesOld
        eval_time: 5m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'warn', 'queue': 'order.place-order' }
            exp_annotations:
              summary: 'messages in RabbitMQ queue order.place-order are 59.5s old when consumed (p99)'
              runbook: docs/runbooks/messages.md#a-rabbitmq-queue-is-backed-up

  - interval: 30s
    input_series:
      - series: 'floodgate_message_age_seconds_bucket{le="10",queue="notification.tell-buyer",service="notification"}'
        values: '0x40'
      - series: 'floodgate_message_age_seconds_bucket{le="60",queue="notification.tell-buyer",service="notification"}'
        values: '0+100x40'
      - series: 'floodgate_message_age_seconds_bucket{le="+Inf",queue="notification.tell-buyer",service="notification"}'
        values: '0+100x40'
    alert_rule_test:
      - alertname: MessagesOld
        eval_time: 5m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'rabbitmq_disk_space_available_bytes{instance="rabbitmq-0"}'
        values: '40e9x40'
      - series: 'rabbitmq_disk_space_available_bytes{instance="rabbitmq-1"}'
        values: '6e9x40'
      - series: 'rabbitmq_disk_space_available_limit_bytes{instance="rabbitmq-0"}'
        values: '5e9x40'
      - series: 'rabbitmq_disk_space_available_limit_bytes{instance="rabbitmq-1"}'
        values: '5e9x40'
    alert_rule_test:
      - alertname: BrokerDiskFull
        eval_time: 2m
        exp_alerts:
          - exp_labels: { 'severity': 'page' }
            exp_annotations:
              summary: "the broker's free disk space is 120% of the limit at which it stops"
              runbook: docs/runbooks/rabbitmq.md#the-disk-is-filling-up

  - interval: 30s
    input_series:
      - series: 'rabbitmq_disk_space_available_bytes{instance="rabbitmq-0"}'
        values: '8e9x40'
      - series: 'rabbitmq_disk_space_available_limit_bytes{instance="rabbitmq-0"}'
        values: '5e9x40'
    alert_rule_test:
      - alertname: BrokerDiskFull
        eval_time: 2m
        exp_alerts: []
