# promtool test rules deploy/prometheus/tests/service.yaml
# Each alert twice: with the series it is made for, and with those that look alike and must leave it quiet.
rule_files: [../rules/*.yaml]
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="2.5",service="order",instance="i"}'
        values: '0x40'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="5",service="order",instance="i"}'
        values: '0+90x40'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="10",service="order",instance="i"}'
        values: '0+100x40'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="+Inf",service="order",instance="i"}'
        values: '0+100x40'
    alert_rule_test:
      - alertname: OrdersSlow
        eval_time: 10m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'page' }
            exp_annotations:
              summary: 'from 202 to the order it takes 9.5s (p99)'
              runbook: docs/runbooks/orders.md#orders-are-slow

  - interval: 30s
    input_series:
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="2.5",service="order",instance="i"}'
        values: '0+90x40'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="5",service="order",instance="i"}'
        values: '0+100x40'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="10",service="order",instance="i"}'
        values: '0+100x40'
      - series: 'floodgate_accepted_to_decided_seconds_bucket{le="+Inf",service="order",instance="i"}'
        values: '0+100x40'
    alert_rule_test:
      - alertname: OrdersSlow
        eval_time: 10m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_refusals_total{code="UNAVAILABLE",scope="",service="gateway"}'
        values: '0+60x200'
      - series: 'floodgate_requests_total{class="reservations",service="gateway"}'
        values: '0+3000x200'
    alert_rule_test:
      - alertname: UnavailableFast
        eval_time: 70m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'page' }
            exp_annotations:
              summary: '2% of requests are answered "not now"'
              runbook: docs/runbooks/gateway.md#requests-are-failing

  - interval: 30s
    input_series:
      - series: 'floodgate_refusals_total{code="SOLD_OUT",scope="",service="gateway"}'
        values: '0+600x200'
      - series: 'floodgate_requests_total{class="reservations",service="gateway"}'
        values: '0+3000x200'
    alert_rule_test:
      - alertname: UnavailableFast
        eval_time: 70m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'up{job="floodgate",service="order",instance="i"}'
        values: '0x40'
    alert_rule_test:
      - alertname: Watchdog
        eval_time: 2m
        exp_alerts:
          - exp_labels: { 'severity': 'ticket' }
            exp_annotations:
              summary: 'always fires, to confirm that alerts are delivered'
              runbook: docs/runbooks/alerting.md#the-heartbeat-has-stopped

  - interval: 30s
    input_series:
      - series: 'up{job="another",instance="i"}'
        values: '1x40'
    alert_rule_test:
      - alertname: Watchdog
        eval_time: 2m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'nodejs_eventloop_lag_p99_seconds{service="gateway",instance="i"}'
        values: '0.25x40'
    alert_rule_test:
      - alertname: EventLoopSlow
        eval_time: 4m
        exp_alerts:
          - exp_labels: { 'severity': 'warn', 'service': 'gateway' }
            exp_annotations:
              summary: 'the event loop of gateway is 250ms late (p99)'
              runbook: docs/runbooks/gateway.md#a-process-is-short-of-cpu

  - interval: 30s
    input_series:
      - series: 'nodejs_eventloop_lag_p99_seconds{service="gateway",instance="i"}'
        values: '0.25 0.25 0.1x40'
    alert_rule_test:
      - alertname: EventLoopSlow
        eval_time: 4m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_in_flight{class="reads",service="gateway",instance="i"}'
        values: '90x40'
      - series: 'floodgate_in_flight_limit{class="reads",service="gateway",instance="i"}'
        values: '100x40'
    alert_rule_test:
      - alertname: NearlyFull
        eval_time: 2m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'warn', 'class': 'reads' }
            exp_annotations:
              summary: 'reads are at 90% of their concurrency limit'
              runbook: docs/runbooks/gateway.md#a-gateway-is-nearly-full

  - interval: 30s
    input_series:
      - series: 'floodgate_in_flight{class="reads",service="gateway",instance="i"}'
        values: '70x40'
      - series: 'floodgate_in_flight_limit{class="reads",service="gateway",instance="i"}'
        values: '100x40'
    alert_rule_test:
      - alertname: NearlyFull
        eval_time: 2m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_sale_cache_current{service="gateway",instance="a"}'
        values: '1x40'
      - series: 'floodgate_sale_cache_current{service="gateway",instance="b"}'
        values: '0x40'
    alert_rule_test:
      - alertname: BoardStale
        eval_time: 2m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'warn' }
            exp_annotations:
              summary: 'a gateway has no current sale status'
              runbook: docs/runbooks/gateway.md#the-sale-cache-is-stale

  - interval: 30s
    input_series:
      - series: 'floodgate_sale_cache_current{service="gateway",instance="a"}'
        values: '1x40'
      - series: 'floodgate_sale_cache_current{service="gateway",instance="b"}'
        values: '0 1x40'
    alert_rule_test:
      - alertname: BoardStale
        eval_time: 2m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_clock_skew_seconds{server="redis",service="seckill"}'
        values: '-0.75x40'
    alert_rule_test:
      - alertname: ClockSkew
        eval_time: 3m
        exp_alerts:
          - exp_labels: { 'severity': 'warn', 'server': 'redis' }
            exp_annotations:
              summary: 'the clock of redis is 0.75 s off'
              runbook: docs/runbooks/clock-skew.md

  - interval: 30s
    input_series:
      - series: 'floodgate_clock_skew_seconds{server="redis",service="seckill"}'
        values: '-0.4x40'
    alert_rule_test:
      - alertname: ClockSkew
        eval_time: 3m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_refusals_total{code="RATE_LIMITED",scope="",service="gateway"}'
        values: '0+3000x40'
      - series: 'floodgate_requests_total{class="reservations",service="gateway"}'
        values: '0+600x40'
    alert_rule_test:
      - alertname: BotWave
        eval_time: 10m
        exp_alerts:
          - exp_labels: { 'severity': 'ticket' }
            exp_annotations:
              summary: '100 requests per second are refused because of their sender'
              runbook: docs/runbooks/gateway.md#bots

  - interval: 30s
    input_series:
      - series: 'floodgate_refusals_total{code="RATE_LIMITED",scope="",service="gateway"}'
        values: '0+3000x40'
      - series: 'floodgate_requests_total{class="reservations",service="gateway"}'
        values: '0+6000x40'
    alert_rule_test:
      - alertname: BotWave
        eval_time: 10m
        exp_alerts: []
