# Generated from deploy/prometheus/rules by npm run docs.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: floodgate
spec:
  groups:
    - name: floodgate-broker
      interval: 5s
      rules:
        - alert: ConfirmSlow
          expr: |
            histogram_quantile(0.99, sum by (le, service) (rate(floodgate_confirm_seconds_bucket{namespace='<namespace>'}[1m]))) > 0.5
          for: 2m
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: the broker confirms to {{ $labels.service }} in {{ $value | humanizeDuration }} (p99)
            runbook: docs/runbooks/rabbitmq.md#publisher-confirms-are-slow
        - alert: Unroutable
          expr: |
            sum by (message) (increase(floodgate_published_total{namespace='<namespace>', outcome="UNROUTABLE"}[5m])) > 0
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: "{{ $labels.message }} is not routed to any RabbitMQ queue"
            runbook: docs/runbooks/rabbitmq.md#a-message-is-unroutable
        - alert: ConsumerDown
          expr: |
            min by (service, queue) (floodgate_consumer_up{namespace='<namespace>'}) == 0
          for: 1m
          labels:
            severity: page
            role: effect
            namespace: <namespace>
          annotations:
            summary: "{{ $labels.service }} is not consuming RabbitMQ queue {{ $labels.queue }}"
            runbook: docs/runbooks/messages.md#a-consumer-is-down
        - alert: QueueStandsStill
          expr: |
            label_replace(max by (queue) (floodgate:queue_drain_seconds{namespace='<namespace>'}) > 120, "service", "$1", "queue", "([a-z]+)[.].*")
          for: 2m
          labels:
            severity: page
            role: effect
            namespace: <namespace>
          annotations:
            summary: RabbitMQ queue {{ $labels.queue }} {{ if ge $value 86400.0 }}has messages, and none is processed{{ else }}would need {{ $value | humanizeDuration }} to drain{{ end }}
            runbook: docs/runbooks/messages.md#a-rabbitmq-queue-is-backed-up
        - alert: MessagesOld
          expr: |
            histogram_quantile(0.99, sum by (le, queue) (rate(floodgate_message_age_seconds_bucket{namespace='<namespace>', queue!~"notification.*"}[1m]))) > 30
          for: 2m
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: messages in RabbitMQ queue {{ $labels.queue }} are {{ $value | humanizeDuration }} old when consumed (p99)
            runbook: docs/runbooks/messages.md#a-rabbitmq-queue-is-backed-up
        - alert: BrokerDiskFull
          expr: |
            min(label_replace(rabbitmq_disk_space_available_bytes{namespace='<broker-namespace>'}, 'namespace', '<namespace>', '', '') / label_replace(rabbitmq_disk_space_available_limit_bytes{namespace='<broker-namespace>'}, 'namespace', '<namespace>', '', '')) < 1.5
          for: 1m
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: the broker's free disk space is {{ $value | humanizePercentage }} of the limit at which it stops
            runbook: docs/runbooks/rabbitmq.md#the-disk-is-filling-up
    - name: floodgate-drop
      interval: 5s
      rules:
        - alert: DispatcherBehind
          expr: |
            (max by (sale) (floodgate_dispatcher_lag_seconds{namespace='<namespace>'}) unless on () floodgate_waiting_line_stalled_seconds{namespace='<namespace>'} > 30) > 120
          for: 30s
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: the dispatcher has been behind on sale {{ $labels.sale }} for {{ $value | humanizeDuration }}
            runbook: docs/runbooks/orders.md#the-dispatcher-is-behind
        - alert: LoginBacklog
          expr: |
            max(floodgate_login_email_wait_seconds{namespace='<namespace>'}) > 300 unless max(floodgate_mail_server_down{namespace='<namespace>', stream="transactional"}) == 1
          for: 1m
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: guests have to wait {{ $value | humanizeDuration }} for a login code
            runbook: docs/runbooks/email.md#login-codes-are-late
        - alert: PaymentBacklog
          expr: |
            max by (provider) (floodgate_payment_wait_seconds{namespace='<namespace>'}) > 180
          for: 1m
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: buyers have to wait {{ $value | humanizeDuration }} to pay with {{ $labels.provider }}
            runbook: docs/runbooks/payment-provider.md#buyers-are-waiting-to-pay
    - name: floodgate-health
      interval: 5s
      rules:
        - alert: BuyersFailing
          expr: |
            max by (cause, runbook) (
              floodgate_health_failing{namespace='<namespace>'}
                unless on (cause, subject) label_replace(count_over_time(ALERTS{namespace='<namespace>', alertname="ServiceDown"}[1m]), "subject", "$1", "service", "(.+)"))
          for: 10s
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: "failing for buyers:{{ $comma := \"\" }} {{- range query \"max by (cause, step) (floodgate_health_failing{namespace='<namespace>'})\" | sortByLabel \"step\" }} {{- if eq .Labels.cause $labels.cause }}{{ $comma }} {{ .Labels.step }}{{ $comma = \",\" }}{{ end }}{{ end }}; cause: {{ $labels.cause }} {{- range query \"max by (cause, subject) (floodgate_health_failing{namespace='<namespace>', subject!=''})\" | sortByLabel \"subject\" }} {{- if eq .Labels.cause $labels.cause }} ({{ .Labels.subject }}){{ end }}{{ end }} {{- if eq $labels.cause \"messages-failing\" }} {{- range query \"sum by (error) (floodgate_repeated_failures{namespace='<namespace>'}) > 0\" | sortByLabel \"error\" }}; {{ .Labels.error }}{{ end }}{{ end }}"
            runbook: "{{ $labels.runbook }}"
        - alert: PipelineFault
          expr: |
            max by (cause, runbook) (
              floodgate_health_cause{namespace='<namespace>'}
                unless on (cause) floodgate_health_failing{namespace='<namespace>'}
                unless on (cause, subject) label_replace(count_over_time(ALERTS{namespace='<namespace>', alertname="ServiceDown"}[1m]), "subject", "$1", "service", "(.+)"))
          for: 15s
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: "buyers are not affected yet; cause: {{ $labels.cause }} {{- range query \"max by (cause, subject) (floodgate_health_cause{namespace='<namespace>', subject!=''})\" | sortByLabel \"subject\" }} {{- if eq .Labels.cause $labels.cause }} ({{ .Labels.subject }}){{ end }}{{ end }} {{- if eq $labels.cause \"messages-failing\" }} {{- range query \"sum by (error) (floodgate_repeated_failures{namespace='<namespace>'}) > 0\" | sortByLabel \"error\" }}; {{ .Labels.error }}{{ end }}{{ end }}"
            runbook: "{{ $labels.runbook }}"
        - alert: HealthUnknown
          expr: |
            count(min by (step) (floodgate_health{namespace='<namespace>'}) == 2) unless on () floodgate_health_cause{namespace='<namespace>'}
          for: 1m
          labels:
            severity: page
            role: effect
            namespace: <namespace>
          annotations:
            summary: no gateway can tell whether buyers are being served
            runbook: docs/runbooks/service-down.md
    - name: floodgate-orders
      interval: 5s
      rules:
        - alert: TransactionOld
          expr: |
            max(floodgate_postgres_oldest_transaction_seconds{namespace='<namespace>'}) > 60
          labels:
            severity: warn
            namespace: <namespace>
          annotations:
            summary: a transaction has been open for {{ $value | humanizeDuration }}
            runbook: docs/runbooks/postgres.md#a-table-is-locked-or-a-transaction-is-old
        - alert: CloseLag
          expr: |
            max(floodgate_close_lag_seconds{namespace='<namespace>'}) > 60
          labels:
            severity: page
            role: effect
            namespace: <namespace>
          annotations:
            summary: unpaid orders are closed {{ $value | humanizeDuration }} late
            runbook: docs/runbooks/orders.md#unpaid-orders-close-late
        - alert: SagaStuck
          expr: |
            max by (kind) (floodgate_saga_stuck_oldest_seconds{namespace='<namespace>'}) > 300
          labels:
            severity: page
            role: effect
            namespace: <namespace>
          annotations:
            summary: a saga has been {{ $labels.kind }} for {{ $value | humanizeDuration }}
            runbook: docs/runbooks/orders.md#an-order-is-stuck
        - alert: CodesWait
          expr: |
            max(floodgate_code_claim_oldest_seconds{namespace='<namespace>'}) > 60
          for: 1m
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: a paid buyer has waited {{ $value | humanizeDuration }} for a code
            runbook: docs/runbooks/orders.md#a-buyer-is-waiting-for-codes
        - alert: RefundFailed
          expr: |
            max(floodgate_refunds_failed{namespace='<namespace>'}) > 0
          labels:
            severity: ticket
            namespace: <namespace>
          annotations:
            summary: "{{ $value }} refunds did not reach their buyers"
            runbook: docs/runbooks/payment-provider.md#a-refund-has-failed
        - alert: WebhookRefuses
          expr: |
            max(floodgate_webhook_refusing_seconds{namespace='<namespace>'}) > 3600
          labels:
            severity: ticket
            namespace: <namespace>
          annotations:
            summary: the server of a merchant has refused an event for {{ $value | humanizeDuration }}
            runbook: docs/runbooks/integrations.md#a-webhook-endpoint-rejects-events
        - alert: BackupFailed
          expr: |
            max(barman_cloud_cloudnative_pg_io_last_failed_backup_timestamp{namespace='<postgres-namespace>'}) > max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace='<postgres-namespace>'})
              or time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace='<postgres-namespace>'}) > 30 * 3600
          for: 5m
          labels:
            severity: warn
            namespace: <namespace>
          annotations:
            summary: the last backup of Postgres has failed, or is older than 30 hours
            runbook: docs/runbooks/postgres.md#a-backup-has-failed
        - alert: ReplicationLag
          expr: |
            max(cnpg_pg_replication_lag{namespace='<postgres-namespace>'}) > 30
          for: 2m
          labels:
            severity: warn
            namespace: <namespace>
          annotations:
            summary: a replica of Postgres is {{ $value | humanizeDuration }} behind
            runbook: docs/runbooks/postgres.md#a-replica-is-behind
    - name: floodgate-outside
      interval: 5s
      rules:
        - alert: SomeCheckoutsRefused
          expr: |
            (
              sum by (provider) (increase(floodgate_checkouts_total{namespace='<namespace>', outcome="trial-refused"}[5m])) > 0
              or (sum by (provider) (increase(floodgate_checkouts_total{namespace='<namespace>', outcome="refused"}[5m])) >= 5)
                > sum by (provider) (increase(floodgate_checkouts_total{namespace='<namespace>', outcome="opened"}[5m]))
            ) unless max by (provider) (max_over_time(floodgate_provider_down{namespace='<namespace>'}[5m])) == 1
          labels:
            severity: warn
            namespace: <namespace>
          annotations:
            summary: "{{ $labels.provider }} is refusing some buyers' checkouts"
            runbook: docs/runbooks/payment-provider.md#some-checkouts-fail
        - alert: ProviderLimitReached
          expr: |
            sum by (purpose) (rate(floodgate_provider_calls_total{namespace='<namespace>', purpose!="later",outcome=~"busy|refused"}[1m]))
              / sum by (purpose) (rate(floodgate_provider_calls_total{namespace='<namespace>', outcome=~"made|busy"}[1m])) > 0.1
          for: 2m
          labels:
            severity: warn
            namespace: <namespace>
          annotations:
            summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.purpose }} a payment exceed the provider's limit"
            runbook: docs/runbooks/payment-provider.md#the-rate-limit-is-reached
        - alert: NoticesRefused
          expr: |
            sum by (provider) (rate(floodgate_payment_webhooks_total{namespace='<namespace>', outcome=~"bad-signature|malformed"}[5m]))
              / sum by (provider) (rate(floodgate_payment_webhooks_total{namespace='<namespace>'}[5m])) > 0.9
            and on (provider) sum by (provider) (rate(floodgate_payment_polls_total{namespace='<namespace>'}[5m])) != 0
          for: 6m
          labels:
            severity: warn
            namespace: <namespace>
          annotations:
            summary: "{{ $value | humanizePercentage }} of the webhooks of {{ $labels.provider }} are refused"
            runbook: docs/runbooks/payment-provider.md#webhooks-are-missing-or-rejected
        - alert: MailsWait
          expr: |
            max(floodgate_mail_oldest_seconds{namespace='<namespace>'}) > 900 unless max(floodgate_mail_server_down{namespace='<namespace>', stream="transactional"}) == 1
          for: 5m
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: an order email has waited {{ $value | humanizeDuration }}
            runbook: docs/runbooks/email.md#emails-are-waiting
        - alert: RemindersDropped
          expr: |
            max(floodgate_reminders_dropped{namespace='<namespace>'}) > 0
          for: 1m
          labels:
            severity: ticket
            role: effect
            namespace: <namespace>
          annotations:
            summary: "reminders not sent before their sale opened: {{ $value }}"
            runbook: docs/runbooks/email.md#reminders-were-dropped
        - alert: PartnerWaits
          expr: |
            max(floodgate_partner_task_oldest_seconds{namespace='<namespace>'}) > 900
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: a partner's order has waited {{ $value | humanizeDuration }} for its codes or its callback
            runbook: docs/runbooks/integrations.md#a-partner-is-waiting
        - alert: ExportStuck
          expr: |
            max(floodgate_order_export_oldest_seconds{namespace='<namespace>'}) > 1800
          labels:
            severity: ticket
            role: effect
            namespace: <namespace>
          annotations:
            summary: a file with orders has been incomplete for {{ $value | humanizeDuration }}
            runbook: docs/runbooks/integrations.md#an-export-is-stuck
        - alert: RaffleDrawWaits
          expr: |
            max by (sale) (floodgate_raffle_draw_waiting_seconds{namespace='<namespace>'}) > 300
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: the draw of the raffle {{ $labels.sale }} is {{ $value | humanizeDuration }} late
            runbook: docs/runbooks/orders.md#a-raffle-is-not-drawn
    - name: floodgate-redis
      interval: 5s
      rules:
        - alert: FenceActive
          expr: |
            max(floodgate_lanes_closed{namespace='<namespace>'}) > 0
          for: 30s
          labels:
            severity: page
            role: effect
            namespace: <namespace>
          annotations:
            summary: "{{ $value }} lanes are closed: Redis may have lost data"
            runbook: docs/runbooks/redis.md#lanes-are-closed
        - alert: RedisMemoryHigh
          expr: |
            max(floodgate_redis_memory_bytes{namespace='<namespace>', kind="used"}) / max(floodgate_redis_memory_bytes{namespace='<namespace>', kind="limit"} > 0) > 0.7
          for: 1m
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: Redis uses {{ $value | humanizePercentage }} of its memory
            runbook: docs/runbooks/redis.md#memory-is-running-out
        - alert: RedisMayEvict
          expr: |
            max(floodgate_redis_may_evict{namespace='<namespace>'}) == 1 or max(floodgate_redis_evicted_keys{namespace='<namespace>'}) > 0
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: Redis may evict reservations
            runbook: docs/runbooks/redis.md#redis-may-evict-keys
        - alert: RedisLogFailed
          expr: |
            max(floodgate_redis_log_failed{namespace='<namespace>'}) == 1
          for: 1m
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: Redis does not write its append-only file
            runbook: docs/runbooks/redis.md#redis-cannot-write
    - name: floodgate-service
      interval: 5s
      rules:
        - alert: OrdersSlow
          expr: |
            histogram_quantile(0.99, sum by (le) (rate(floodgate_accepted_to_decided_seconds_bucket{namespace='<namespace>'}[1m]))) > 5
              unless on () count(count_over_time(floodgate_repeated_failures{namespace='<namespace>', queue="order.place-order"}[10m]))
          for: 2m
          labels:
            severity: page
            role: effect
            namespace: <namespace>
          annotations:
            summary: from 202 to the order it takes {{ $value | humanizeDuration }} (p99)
            runbook: docs/runbooks/orders.md#orders-are-slow
        - alert: UnavailableFast
          expr: |
            max(floodgate:unavailable:ratio_rate5m{namespace='<namespace>'} > 0.0144 and floodgate:unavailable:ratio_rate1h{namespace='<namespace>'} > 0.0144)
          for: 2m
          labels:
            severity: page
            role: effect
            namespace: <namespace>
          annotations:
            summary: '{{ $value | humanizePercentage }} of requests are answered "not now"'
            runbook: docs/runbooks/gateway.md#requests-are-failing
        - alert: UnavailableSlow
          expr: |
            max(floodgate:unavailable:ratio_rate30m{namespace='<namespace>'} > 0.006 and floodgate:unavailable:ratio_rate6h{namespace='<namespace>'} > 0.006)
          for: 15m
          labels:
            severity: ticket
            role: effect
            namespace: <namespace>
          annotations:
            summary: '{{ $value | humanizePercentage }} of requests are answered "not now", for hours'
            runbook: docs/runbooks/gateway.md#requests-are-failing
        - alert: ServiceDown
          expr: |
            sum by (service) (
              up{namespace='<namespace>', job="floodgate"}
                or 0 * absent(up{namespace='<namespace>', job="floodgate",service="gateway"})
                or 0 * absent(up{namespace='<namespace>', job="floodgate",service="promotion"})
                or 0 * absent(up{namespace='<namespace>', job="floodgate",service="seckill"})
                or 0 * absent(up{namespace='<namespace>', job="floodgate",service="order"})
                or 0 * absent(up{namespace='<namespace>', job="floodgate",service="fulfilment"})
                or 0 * absent(up{namespace='<namespace>', job="floodgate",service="notification"})
            ) == 0
            or (up{namespace='<namespace>', job="floodgate"} == 0 and on (service) up{namespace='<namespace>', job="floodgate"} == 1)
          for: 30s
          labels:
            severity: page
            cause: service-down
            namespace: <namespace>
          annotations:
            summary: "{{ if $labels.instance }}one instance of {{ $labels.service }} does not answer{{ else }}no instance of {{ $labels.service }} answers{{ end }}"
            runbook: docs/runbooks/service-down.md
        - alert: Watchdog
          expr: |
            count(up{namespace='<namespace>', job="floodgate"}) > 0
          labels:
            severity: ticket
            namespace: <namespace>
          annotations:
            summary: always fires, to confirm that alerts are delivered
            runbook: docs/runbooks/alerting.md#the-heartbeat-has-stopped
        - alert: AlertsUndelivered
          expr: |
            absent(sum(increase(floodgate_watchdog_alerts_total{namespace='<namespace>', delivery="works"}[3m])) > 0)
          for: 3m
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: other alerts reach no channel
            runbook: docs/runbooks/alerting.md#alerts-reach-no-channel
        - alert: EventLoopSlow
          expr: |
            max by (service) (nodejs_eventloop_lag_p99_seconds{namespace='<namespace>'}) > 0.2
          for: 2m
          labels:
            severity: warn
            namespace: <namespace>
          annotations:
            summary: the event loop of {{ $labels.service }} is {{ $value | humanizeDuration }} late (p99)
            runbook: docs/runbooks/gateway.md#a-process-is-short-of-cpu
        - alert: NearlyFull
          expr: |
            max by (class) (floodgate_in_flight{namespace='<namespace>'} / on (service, instance, class) floodgate_in_flight_limit{namespace='<namespace>'}) > 0.8
          for: 30s
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: "{{ $labels.class }} are at {{ $value | humanizePercentage }} of their concurrency limit"
            runbook: docs/runbooks/gateway.md#a-gateway-is-nearly-full
        - alert: BoardStale
          expr: |
            min(floodgate_sale_cache_current{namespace='<namespace>'}) == 0
          for: 30s
          labels:
            severity: warn
            role: effect
            namespace: <namespace>
          annotations:
            summary: a gateway has no current sale status
            runbook: docs/runbooks/gateway.md#the-sale-cache-is-stale
        - alert: ClockSkew
          expr: |
            max by (server) (abs(floodgate_clock_skew_seconds{namespace='<namespace>'})) > 0.5
          for: 1m
          labels:
            severity: warn
            namespace: <namespace>
          annotations:
            summary: the clock of {{ $labels.server }} is {{ $value }} s off
            runbook: docs/runbooks/clock-skew.md
        - alert: BotWave
          expr: |
            sum(rate(floodgate_refusals_total{namespace='<namespace>', code=~"RATE_LIMITED|FORBIDDEN|UNAUTHENTICATED|BUYER_BLOCKED"}[5m])) > 50 and sum(rate(floodgate_refusals_total{namespace='<namespace>', code=~"RATE_LIMITED|FORBIDDEN|UNAUTHENTICATED|BUYER_BLOCKED"}[5m])) > sum(rate(floodgate_requests_total{namespace='<namespace>'}[5m]))
          for: 2m
          labels:
            severity: ticket
            namespace: <namespace>
          annotations:
            summary: "{{ $value }} requests per second are refused because of their sender"
            runbook: docs/runbooks/gateway.md#bots
        - alert: CertificateExpires
          expr: |
            min by (name) ((certmanager_certificate_expiration_timestamp_seconds{namespace='<namespace>'} or certmanager_certificate_expiration_timestamp_seconds{exported_namespace='<namespace>'})) - time() < 14 * 86400
          for: 1h
          labels:
            severity: ticket
            namespace: <namespace>
          annotations:
            summary: the certificate {{ $labels.name }} expires in {{ $value | humanizeDuration }}
            runbook: docs/runbooks/certificates.md#in-kubernetes
        - alert: PreScalingFails
          expr: |
            floodgate:pre_scale_age_seconds{namespace='<namespace>'} > 720
          labels:
            severity: warn
            namespace: <namespace>
          annotations:
            summary: the job pre-scale has not succeeded for more than 12 minutes
            runbook: docs/runbooks/pre-scaling.md#the-job-is-failing
        - alert: PreScalingMissed
          expr: |
            floodgate:pre_scale_age_seconds{namespace='<namespace>'} > 720 and on () min(floodgate_next_sale_seconds{namespace='<namespace>'}) < 1800
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: a sale is near or open, and the job pre-scale has not succeeded for more than 12 minutes
            runbook: docs/runbooks/pre-scaling.md#a-sale-is-near
    - name: floodgate-stock
      interval: 5s
      rules:
        - alert: Oversold
          expr: |
            floodgate_oversold_units{namespace='<namespace>'} > 0
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: "{{ $value }} units of sale {{ $labels.sale }} are promised beyond its quota"
            runbook: docs/runbooks/stock.md#a-sale-is-oversold
        - alert: StockUnaccounted
          expr: |
            floodgate_stock_unaccounted_units{namespace='<namespace>'} != 0
          for: 1m
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: "{{ $value }} units of sale {{ $labels.sale }} are unaccounted for"
            runbook: docs/runbooks/stock.md#units-are-unaccounted-for
        - alert: RedisOffersTooMuch
          expr: |
            -max by (sale) (floodgate:available_difference{namespace='<namespace>'}) > 0
          for: 30s
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: Redis offers {{ $value }} units of sale {{ $labels.sale }} that Postgres does not have free
            runbook: docs/runbooks/stock.md#redis-offers-too-much
        - alert: DriftStays
          expr: |
            max by (sale) (floodgate:available_difference{namespace='<namespace>'}) != 0
              unless on () sum(increase(floodgate_attempts_total{namespace='<namespace>', word="reserved"}[90s])) > 0
              unless on () sum(increase(floodgate_orders_total{namespace='<namespace>'}[90s])) > 0
              unless on () sum(floodgate_queue_messages{namespace='<namespace>', queue=~"order.place-order|seckill.sync-stock"}) > 0
          for: 90s
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: Redis and Postgres differ by {{ $value }} units in sale {{ $labels.sale }} though nothing is under way
            runbook: docs/runbooks/stock.md#redis-and-postgres-differ
        - alert: RecordsDiffer
          expr: |
            max(floodgate_drift_oldest_seconds{namespace='<namespace>'}) > 120
          labels:
            severity: page
            namespace: <namespace>
          annotations:
            summary: Redis and Postgres have differed over single reservations or counters for {{ $value | humanizeDuration }}
            runbook: docs/runbooks/stock.md#redis-and-postgres-differ
        - alert: DriftUnread
          expr: |
            max(floodgate_drift_sales_unread{namespace='<namespace>'}) > 0
          for: 30m
          labels:
            severity: ticket
            role: effect
            namespace: <namespace>
          annotations:
            summary: "{{ $value }} live sales could not be compared with Redis for half an hour"
            runbook: docs/runbooks/stock.md#a-sale-cannot-be-compared
        - alert: ReservationForgotten
          expr: |
            max(floodgate_reservation_unconfirmed_oldest_seconds{namespace='<namespace>'}) > 180
          for: 2m
          labels:
            severity: page
            role: effect
            namespace: <namespace>
          annotations:
            summary: a reservation has waited {{ $value | humanizeDuration }} for its order
            runbook: docs/runbooks/stock.md#a-reservation-has-no-order
        - alert: SettlementDiffers
          expr: |
            max by (service, provider, kind) (last_over_time(floodgate_settlement_differences{namespace='<namespace>'}[15m])) > 0
          labels:
            severity: ticket
            namespace: <namespace>
          annotations:
            summary: "{{ $value }} differences ({{ $labels.kind }}) with {{ $labels.provider }}"
            runbook: docs/runbooks/payment-provider.md#the-settlement-differs
        - alert: SaleNotArchived
          expr: |
            max(floodgate_archive_overdue_seconds{namespace='<namespace>'}) > 86400
          labels:
            severity: ticket
            namespace: <namespace>
          annotations:
            summary: an ended sale has been in Redis {{ $value | humanizeDuration }} too long
            runbook: docs/runbooks/redis.md#a-sale-is-not-archived
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: floodgate-metrics
spec:
  groups:
    - name: floodgate-pipeline
      interval: 5s
      rules:
        - record: floodgate:queue_waiting
          expr: |
            max by (namespace, queue) (
              label_replace(
                label_replace(rabbitmq_detailed_queue_messages{namespace='<broker-namespace>', vhost=~'<vhost>', queue=~'<queue-prefix>[.].*', queue=~"[^.]+[.](gateway|promotion|seckill|order|fulfilment|notification)[.][a-z-]+"}, 'namespace', '<namespace>', '', ''),
                "queue", "$1", "queue", "[^.]+[.](.+)"))
            or
            max by (namespace, queue) (floodgate_queue_messages{namespace='<namespace>', kind="ready"})
              + (sum by (namespace, queue) (floodgate_queue_messages{namespace='<namespace>', kind="unsettled"}) or 0 * max by (namespace, queue) (floodgate_queue_messages{namespace='<namespace>', kind="ready"}))
          labels:
            namespace: <namespace>
        - record: floodgate:queue_drain_seconds
          expr: |
            clamp_max(
              floodgate:queue_waiting{namespace='<namespace>'}
                / clamp_min(
                  sum by (namespace, queue) (rate(floodgate_messages_handled_total{namespace='<namespace>', outcome="done"}[1m]))
                    or (0 * floodgate:queue_waiting{namespace='<namespace>'} unless on (namespace) up{namespace='<namespace>', job="floodgate"})
                      + on (queue) group_left () sum by (queue) (rate(floodgate_messages_handled_total{namespace='<namespace>', outcome="done"}[1m]))
                    or 0 * floodgate:queue_waiting{namespace='<namespace>'},
                  1e-6),
              86400)
          labels:
            namespace: <namespace>
        - record: floodgate:available_difference
          expr: |
            max by (namespace, sale) (floodgate_available_difference{namespace='<namespace>'})
          labels:
            namespace: <namespace>
        - record: floodgate:unavailable:ratio_rate5m
          expr: |
            sum by (namespace) (rate(floodgate_refusals_total{namespace='<namespace>', code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN",scope!="provider"}[5m]))
              / clamp_min(sum by (namespace) (rate(floodgate_requests_total{namespace='<namespace>'}[5m])), 1e-3)
          labels:
            namespace: <namespace>
        - record: floodgate:unavailable:ratio_rate30m
          expr: |
            sum by (namespace) (rate(floodgate_refusals_total{namespace='<namespace>', code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN",scope!="provider"}[30m]))
              / clamp_min(sum by (namespace) (rate(floodgate_requests_total{namespace='<namespace>'}[30m])), 1e-3)
          labels:
            namespace: <namespace>
        - record: floodgate:unavailable:ratio_rate1h
          expr: |
            sum by (namespace) (rate(floodgate_refusals_total{namespace='<namespace>', code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN",scope!="provider"}[1h]))
              / clamp_min(sum by (namespace) (rate(floodgate_requests_total{namespace='<namespace>'}[1h])), 1e-3)
          labels:
            namespace: <namespace>
        - record: floodgate:unavailable:ratio_rate6h
          expr: |
            sum by (namespace) (rate(floodgate_refusals_total{namespace='<namespace>', code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN",scope!="provider"}[6h]))
              / clamp_min(sum by (namespace) (rate(floodgate_requests_total{namespace='<namespace>'}[6h])), 1e-3)
          labels:
            namespace: <namespace>
        - record: floodgate:broker_alarm
          expr: |
            max by (namespace, resource) (
              label_replace(label_replace(rabbitmq_alarms_memory_used_watermark{namespace='<broker-namespace>'}, 'namespace', '<namespace>', '', ''), "resource", "memory", "", "")
                or label_replace(label_replace(rabbitmq_alarms_free_disk_space_watermark{namespace='<broker-namespace>'}, 'namespace', '<namespace>', '', ''), "resource", "disk", "", ""))
          labels:
            namespace: <namespace>
        - record: floodgate:pre_scale_age_seconds
          expr: |
            time() - max(
              (kube_cronjob_status_last_successful_time{namespace='<namespace>', cronjob="pre-scale"} or kube_cronjob_created{namespace='<namespace>', cronjob="pre-scale"})
                and on (namespace) up{namespace='<namespace>', job="floodgate"})
          labels:
            namespace: <namespace>
