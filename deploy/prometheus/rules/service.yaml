# The processes, and how buyers see them.
groups:
  - name: floodgate-service
    rules:
      # Orders whose messages failed are late, too. BuyersFailing reports them.
      - alert: OrdersSlow
        expr: |
          histogram_quantile(0.99, sum by (le) (rate(floodgate_accepted_to_decided_seconds_bucket[1m]))) > 5
            unless on () count(count_over_time(floodgate_repeated_failures{queue="order.place-order"}[10m]))
        for: 2m
        labels: { severity: page, role: effect }
        annotations:
          summary: 'from 202 to the order it takes {{ $value | humanizeDuration }} (p99)'
          runbook: docs/runbooks/orders.md#orders-are-slow
      - alert: UnavailableFast
        expr: |
          max(floodgate:unavailable:ratio_rate5m > 0.0144 and floodgate:unavailable:ratio_rate1h > 0.0144)
        for: 2m
        labels: { severity: page, role: effect }
        annotations:
          summary: '{{ $value | humanizePercentage }} of requests are answered "not now"'
          runbook: docs/runbooks/gateway.md#requests-are-failing
      - alert: UnavailableSlow
        expr: |
          max(floodgate:unavailable:ratio_rate30m > 0.006 and floodgate:unavailable:ratio_rate6h > 0.006)
        for: 15m
        labels: { severity: ticket, role: effect }
        annotations:
          summary: '{{ $value | humanizePercentage }} of requests are answered "not now", for hours'
          runbook: docs/runbooks/gateway.md#requests-are-failing
      # A pod that is gone has no `up`, so each service needs its own absent(). An alert names an instance only while others still answer.
      - alert: ServiceDown
        expr: |
          sum by (service) (
            up{job="floodgate"}
              or 0 * absent(up{job="floodgate",service="gateway"})
              or 0 * absent(up{job="floodgate",service="promotion"})
              or 0 * absent(up{job="floodgate",service="seckill"})
              or 0 * absent(up{job="floodgate",service="order"})
              or 0 * absent(up{job="floodgate",service="fulfilment"})
              or 0 * absent(up{job="floodgate",service="notification"})
          ) == 0
          or (up{job="floodgate"} == 0 and on (service) up{job="floodgate"} == 1)
        for: 30s
        labels: { severity: page, cause: service-down }
        annotations:
          summary: >-
            {{ if $labels.instance }}one instance of {{ $labels.service }} does not answer{{ else }}no instance of {{ $labels.service }} answers{{ end }}
          runbook: docs/runbooks/service-down.md
      - alert: Watchdog
        expr: |
          count(up{job="floodgate"}) > 0
        labels: { severity: ticket }
        annotations:
          summary: 'always fires, to confirm that alerts are delivered'
          runbook: docs/runbooks/alerting.md#the-heartbeat-has-stopped
      # Notification counts the watchdog alerts that it could have sent on. Alertmanager sends this alert to the chat itself.
      - alert: AlertsUndelivered
        expr: |
          absent(sum(increase(floodgate_watchdog_alerts_total{delivery="works"}[3m])) > 0)
        for: 3m
        labels: { severity: page }
        annotations:
          summary: 'other alerts reach no channel'
          runbook: docs/runbooks/alerting.md#alerts-reach-no-channel
      - alert: EventLoopSlow
        expr: |
          max by (service) (nodejs_eventloop_lag_p99_seconds) > 0.2
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: 'the event loop of {{ $labels.service }} is {{ $value | humanizeDuration }} late (p99)'
          runbook: docs/runbooks/gateway.md#a-process-is-short-of-cpu
      - alert: NearlyFull
        expr: |
          max by (class) (floodgate_in_flight / on (service, instance, class) floodgate_in_flight_limit) > 0.8
        for: 30s
        labels: { severity: warn, role: effect }
        annotations:
          summary: '{{ $labels.class }} are at {{ $value | humanizePercentage }} of their concurrency limit'
          runbook: docs/runbooks/gateway.md#a-gateway-is-nearly-full
      - alert: BoardStale
        expr: |
          min(floodgate_sale_cache_current) == 0
        for: 30s
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'a gateway has no current sale status'
          runbook: docs/runbooks/gateway.md#the-sale-cache-is-stale
      - alert: ClockSkew
        expr: |
          max by (server) (abs(floodgate_clock_skew_seconds)) > 0.5
        for: 1m
        labels: { severity: warn }
        annotations:
          summary: 'the clock of {{ $labels.server }} is {{ $value }} s off'
          runbook: docs/runbooks/clock-skew.md
      - alert: BotWave
        expr: |
          sum(rate(floodgate_refusals_total{code=~"RATE_LIMITED|FORBIDDEN|UNAUTHENTICATED|BUYER_BLOCKED"}[5m])) > 50 and sum(rate(floodgate_refusals_total{code=~"RATE_LIMITED|FORBIDDEN|UNAUTHENTICATED|BUYER_BLOCKED"}[5m])) > sum(rate(floodgate_requests_total[5m]))
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: '{{ $value }} requests per second are refused because of their sender'
          runbook: docs/runbooks/gateway.md#bots
      # From the metrics of cert-manager, which renews a certificate when a third of its time is left.
      - alert: CertificateExpires
        expr: |
          min by (name) (certmanager_certificate_expiration_timestamp_seconds) - time() < 14 * 86400
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: 'the certificate {{ $labels.name }} expires in {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/certificates.md#in-kubernetes
      # The job runs every five minutes, so two runs have failed.
      - alert: PreScalingFails
        expr: |
          floodgate:pre_scale_age_seconds > 720
        labels: { severity: warn }
        annotations:
          summary: 'the job pre-scale has not succeeded for more than 12 minutes'
          runbook: docs/runbooks/pre-scaling.md#the-job-is-failing
      - alert: PreScalingMissed
        expr: |
          floodgate:pre_scale_age_seconds > 720 and on () min(floodgate_next_sale_seconds) < 1800
        labels: { severity: page }
        annotations:
          summary: 'a sale is near or open, and the job pre-scale has not succeeded for more than 12 minutes'
          runbook: docs/runbooks/pre-scaling.md#a-sale-is-near
