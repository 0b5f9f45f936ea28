# The broker and its queues: whether what was reserved becomes an order. Each alert has a page in docs/runbooks.
# Alertmanager sends no alert with `role: effect` while one with `role: cause` fires, so causes fire within 30 s, and effects later.
groups:
  - name: floodgate-broker
    rules:
      # A silent broker leaves the links up.
      - alert: BrokerAway
        expr: |
          count(max by (service) (floodgate_publisher_state{state="up"}) == 0 or min by (service) (floodgate_broker_away_seconds) > 0) > 0
        for: 15s
        labels: { severity: page, role: cause }
        annotations:
          summary: >-
            {{ if query "rabbitmq_alarms_memory_used_watermark == 1" }}RabbitMQ's memory alarm is on: {{ end -}}
            {{ if query "rabbitmq_alarms_free_disk_space_watermark == 1" }}RabbitMQ's disk alarm is on: {{ end -}}
            {{ range $at, $one := query "max by (service) (floodgate_publisher_state{state='up'}) == 0 or min by (service) (floodgate_broker_away_seconds) > 0" | sortByLabel "service" }}{{ if $at }}, {{ end }}{{ $one.Labels.service }}{{ end }}
            cannot publish{{ with query "max(floodgate_broker_away_seconds)" }}, for {{ . | first | value | humanizeDuration }};
            {{ if query "floodgate_transport{transport='none'} == 1" }}the HTTP fallback is off{{ else }}the sale goes on by HTTP{{ end }};
            {{ query "sum(max by (service) (floodgate_outbox_messages)) or vector(0)" | first | value }} messages wait in outboxes{{ end }}
          runbook: docs/runbooks/broker-away.md
      - alert: FallbackFails
        expr: |
          sum by (to) (rate(floodgate_fallback_calls_total{outcome!~"answered|FAILED"}[1m]))
            / sum by (to) (rate(floodgate_fallback_calls_total[1m])) > 0.5
          and on () floodgate_broker_away_seconds > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: 'the broker is down, and {{ $value | humanizePercentage }} of the calls to {{ $labels.to }} by HTTP fail'
          runbook: docs/runbooks/fallback-fails.md
      # `for` is longer than the window: a few slow seconds stay in a quantile for the whole window if little follows them, as after an opening.
      - alert: ConfirmSlow
        expr: |
          histogram_quantile(0.99, sum by (le, service) (rate(floodgate_confirm_seconds_bucket[1m]))) > 0.5
        for: 2m
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'the broker confirms to {{ $labels.service }} in {{ $value | humanizeDuration }} (p99)'
          runbook: docs/runbooks/confirm-slow.md
      - alert: Unroutable
        expr: |
          sum by (message) (increase(floodgate_published_total{outcome="UNROUTABLE"}[5m])) > 0
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.message }} is not routed to any RabbitMQ queue'
          runbook: docs/runbooks/unroutable.md
      - alert: ConsumerDown
        expr: |
          min by (service, queue) (floodgate_consumer_up) == 0
        for: 1m
        labels: { severity: page, role: effect }
        annotations:
          summary: '{{ $labels.service }} is not consuming RabbitMQ queue {{ $labels.queue }}'
          runbook: docs/runbooks/consumer-down.md
      - alert: QueueStandsStill
        expr: |
          label_replace(max by (queue) (floodgate:queue_drain_seconds) > 120, "service", "$1", "queue", "([a-z]+)[.].*")
        for: 2m
        labels: { severity: page, role: effect }
        annotations:
          summary: >-
            RabbitMQ queue {{ $labels.queue }}
            {{ if ge $value 86400.0 }}has messages, and none is processed{{ else }}would need {{ $value | humanizeDuration }} to drain{{ end }}
          runbook: docs/runbooks/queue-stands-still.md
      - alert: MessagesOld
        expr: |
          histogram_quantile(0.99, sum by (le, queue) (rate(floodgate_message_age_seconds_bucket{queue!~"notification.*"}[1m]))) > 30
        for: 2m
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'messages in RabbitMQ queue {{ $labels.queue }} are {{ $value | humanizeDuration }} old when consumed (p99)'
          runbook: docs/runbooks/messages-old.md
      - alert: MessagesFail
        expr: |
          sum by (queue, error) (floodgate_repeated_failures) > 0
        labels: { severity: page }
        annotations:
          summary: 'messages in RabbitMQ queue {{ $labels.queue }} keep failing: {{ $labels.error }}'
          runbook: docs/runbooks/messages-fail.md
      # Waits for one more scrape, because the queue's name comes from another service.
      - alert: DeadLetterWaiting
        expr: |
          max(floodgate_dead_letters_waiting) > 0
        for: 5s
        labels: { severity: page }
        annotations:
          summary: >-
            {{ $value }} dead {{ if eq $value 1.0 }}letter needs{{ else }}letters need{{ end }} a decision
            {{- range $at, $one := query "sum by (queue) (increase(floodgate_messages_handled_total{outcome='dead'}[1h])) > 0" | sortByLabel "queue" }}
            {{- if $at }},{{ else }}; RabbitMQ queues with new ones in the last hour:{{ end }} {{ $one.Labels.queue }}{{ end }}
          runbook: docs/runbooks/dead-letter-waiting.md
      - alert: OutboxStuck
        expr: |
          max by (service) (floodgate_outbox_oldest_seconds) > 30
        for: 15s
        labels: { severity: page, role: effect }
        annotations:
          summary: '{{ $labels.service }} has had a message in its outbox for {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/outbox-stuck.md
      - alert: RelayStuck
        expr: |
          max by (lane) (floodgate_relay_oldest_seconds) > 10
        for: 30s
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'lane {{ $labels.lane }} has a reservation without a confirm for {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/relay-stuck.md
      # From the broker's own metrics. At its limit it accepts no more messages, and nothing can be reserved.
      - alert: BrokerDiskFull
        expr: |
          min(rabbitmq_disk_space_available_bytes / rabbitmq_disk_space_available_limit_bytes) < 1.5
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "the broker's free disk space is {{ $value | humanizePercentage }} of the limit at which it stops"
          runbook: docs/runbooks/broker-disk-full.md
