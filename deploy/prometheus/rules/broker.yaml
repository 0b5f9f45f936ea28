# The broker and its queues: whether what was reserved becomes an order.
groups:
  - name: floodgate-broker
    rules:
      # `for` is longer than the window: a few slow seconds stay in a quantile for the whole window if little follows them, as after an opening.
      - alert: ConfirmSlow
        expr: |
          histogram_quantile(0.99, sum by (le, service) (rate(floodgate_confirm_seconds_bucket[1m]))) > 0.5
        for: 2m
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'the broker confirms to {{ $labels.service }} in {{ $value | humanizeDuration }} (p99)'
          runbook: docs/runbooks/rabbitmq.md#publisher-confirms-are-slow
      - alert: Unroutable
        expr: |
          sum by (message) (increase(floodgate_published_total{outcome="UNROUTABLE"}[5m])) > 0
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.message }} is not routed to any RabbitMQ queue'
          runbook: docs/runbooks/rabbitmq.md#a-message-is-unroutable
      - alert: ConsumerDown
        expr: |
          min by (service, queue) (floodgate_consumer_up) == 0
        for: 1m
        labels: { severity: page, role: effect }
        annotations:
          summary: '{{ $labels.service }} is not consuming RabbitMQ queue {{ $labels.queue }}'
          runbook: docs/runbooks/messages.md#a-consumer-is-down
      - alert: QueueStandsStill
        expr: |
          label_replace(max by (queue) (floodgate:queue_drain_seconds) > 120, "service", "$1", "queue", "([a-z]+)[.].*")
        for: 2m
        labels: { severity: page, role: effect }
        annotations:
          summary: >-
            RabbitMQ queue {{ $labels.queue }}
            {{ if ge $value 86400.0 }}has messages, and none is processed{{ else }}would need {{ $value | humanizeDuration }} to drain{{ end }}
          runbook: docs/runbooks/messages.md#a-rabbitmq-queue-is-backed-up
      - alert: MessagesOld
        expr: |
          histogram_quantile(0.99, sum by (le, queue) (rate(floodgate_message_age_seconds_bucket{queue!~"notification.*"}[1m]))) > 30
        for: 2m
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'messages in RabbitMQ queue {{ $labels.queue }} are {{ $value | humanizeDuration }} old when consumed (p99)'
          runbook: docs/runbooks/messages.md#a-rabbitmq-queue-is-backed-up
      # From the broker's own metrics. At its limit it accepts no more messages, and nothing can be reserved.
      - alert: BrokerDiskFull
        expr: |
          min(rabbitmq_disk_space_available_bytes / rabbitmq_disk_space_available_limit_bytes) < 1.5
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "the broker's free disk space is {{ $value | humanizePercentage }} of the limit at which it stops"
          runbook: docs/runbooks/rabbitmq.md#the-disk-is-filling-up
