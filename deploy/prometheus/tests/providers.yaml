# promtool test rules deploy/prometheus/tests/providers.yaml
# When a payment provider pages, at the real scrape interval. Each fault begins at 1m, and a call times out after 10 s.
rule_files: [../rules/*.yaml]
evaluation_interval: 5s
tests:
  # Stripe hangs during a rush, and recovers at 6m. Buyers give up at 3m. Alipay keeps working.
  - interval: 5s
    input_series:
      - series: 'floodgate_checkouts_total{provider="stripe",outcome="opened"}'
        values: '0+500x12 6000x70'
      - series: 'floodgate_checkouts_total{provider="stripe",outcome="unavailable"}'
        values: '0x13 1+1x22 23x50'
      - series: 'floodgate_checkouts_total{provider="alipay",outcome="opened"}'
        values: '0+5x84'
      - series: 'floodgate_payment_clock_stopped_seconds'
        values: '0x15 10+5x56 0x12'
    alert_rule_test:
      - { alertname: ProviderAway, eval_time: 1m, exp_alerts: [] }
      - alertname: ProviderAway
        eval_time: 2m30s
        exp_alerts: &stripe
          - exp_labels: { severity: page, role: effect, provider: stripe }
            exp_annotations:
              summary: 'stripe is down, so buyers cannot pay with it'
              runbook: docs/runbooks/provider-away.md
      - { alertname: ProviderAway, eval_time: 5m30s, exp_alerts: *stripe }
      - { alertname: ProviderAway, eval_time: 6m15s, exp_alerts: [] }

  # Alipay's checkouts open without a call to Alipay, so only the polls fail.
  - interval: 5s
    input_series:
      - series: 'floodgate_checkouts_total{provider="alipay",outcome="opened"}'
        values: '0+50x36'
      - series: 'floodgate_payment_polls_total{provider="alipay",outcome="open"}'
        values: '0+100x12 1200x24'
      - series: 'floodgate_payment_polls_total{provider="alipay",outcome="unavailable"}'
        values: '_x14 1+0.5x22'
      - series: 'floodgate_payment_clock_stopped_seconds'
        values: '0x15 10+5x20'
    alert_rule_test:
      - alertname: ProviderAway
        eval_time: 2m30s
        exp_alerts:
          - exp_labels: { severity: page, role: effect, provider: alipay }
            exp_annotations:
              summary: 'alipay is down, so buyers cannot pay with it'
              runbook: docs/runbooks/provider-away.md

  # Stripe recovers at 3m, while an email outage keeps the payment clock stopped.
  - interval: 5s
    input_series:
      - series: 'floodgate_checkouts_total{provider="stripe",outcome="opened"}'
        values: '0x36 1+1x24'
      - series: 'floodgate_checkouts_total{provider="stripe",outcome="unavailable"}'
        values: '0x13 1+1x22 23x24'
      - series: 'floodgate_payment_clock_stopped_seconds'
        values: '5+5x60'
    alert_rule_test:
      - { alertname: ProviderAway, eval_time: 2m, exp_alerts: *stripe }
      - { alertname: ProviderAway, eval_time: 4m, exp_alerts: [] }

  # Buyers make every checkout fail, but our own probe succeeds.
  - interval: 5s
    input_series:
      - series: 'floodgate_checkouts_total{provider="stripe",outcome="opened"}'
        values: '0x72'
      - series: 'floodgate_checkouts_total{provider="stripe",outcome="unavailable"}'
        values: '0+50x72'
      - series: 'floodgate_payment_clock_stopped_seconds'
        values: '0x72'
    alert_rule_test:
      - { alertname: ProviderAway, eval_time: 6m, exp_alerts: [] }

  # A table is locked. Stripe answers every poll, but we can't store the answers, and the payment clock stops.
  - interval: 5s
    input_series:
      - series: 'floodgate_payment_polls_total{provider="stripe",outcome="failed"}'
        values: '0x12 5+5x60'
      - series: 'floodgate_payment_clock_stopped_seconds'
        values: '0x12 5+5x60'
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS{alertname="ProviderAway"}[6m])', eval_time: 6m, exp_samples: [] }
