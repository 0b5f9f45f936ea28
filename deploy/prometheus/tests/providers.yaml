# promtool test rules deploy/prometheus/tests/providers.yaml
# When a payment provider pages, at the real scrape interval. Each fault begins at 1m, and a call times out after 10 s.
rule_files: [../rules/*.yaml]
evaluation_interval: 5s
tests:
  # Stripe hangs until 6m. With no buyer paying, the probe needs up to 50 s, and one instance learns of it later. Alipay keeps working.
  - interval: 5s
    input_series:
      - series: 'floodgate_provider_down{provider="stripe",instance="a"}'
        values: '0x21 1x49 0x12'
      - series: 'floodgate_provider_down{provider="stripe",instance="b"}'
        values: '0x22 1x48 0x12'
      - series: 'floodgate_provider_down{provider="alipay",instance="a"}'
        values: '0x84'
    alert_rule_test:
      - { alertname: ProviderAway, eval_time: 1m, exp_alerts: [] }
      - alertname: ProviderAway
        eval_time: 2m15s
        exp_alerts: &stripe
          - exp_labels: { severity: page, role: effect, provider: stripe }
            exp_annotations:
              summary: 'stripe is down, so buyers cannot pay with it'
              runbook: docs/runbooks/provider-away.md
      - { alertname: ProviderAway, eval_time: 5m30s, exp_alerts: *stripe }
      - { alertname: ProviderAway, eval_time: 6m15s, exp_alerts: [] }

  # Buyers make every checkout fail while another outage has stopped the payment clock. WeChat Pay lacks H5, so its trials are
  # refused too. Our own probe succeeds with both, so nothing pages. Alipay refuses only a few of many buyers.
  - interval: 5s
    input_series:
      - series: 'floodgate_provider_down{provider="stripe"}'
        values: '0x72'
      - series: 'floodgate_checkouts_total{provider="stripe",outcome="opened"}'
        values: '0x72'
      - series: 'floodgate_checkouts_total{provider="stripe",outcome="unavailable"}'
        values: '0+50x72'
      - series: 'floodgate_checkouts_total{provider="stripe",outcome="refused"}'
        values: '0x12 5+5x59'
      - series: 'floodgate_payment_polls_total{provider="stripe",outcome="unavailable"}'
        values: '0+5x72'
      - series: 'floodgate_payment_clock_stopped_seconds'
        values: '5+5x72'
      - series: 'floodgate_provider_down{provider="wechat-pay"}'
        values: '0x72'
      - series: 'floodgate_checkouts_total{provider="wechat-pay",outcome="trial-refused"}'
        values: '0x24 1x47'
      - series: 'floodgate_checkouts_total{provider="alipay",outcome="refused"}'
        values: '0+1x72'
      - series: 'floodgate_checkouts_total{provider="alipay",outcome="opened"}'
        values: '0+10x72'
    promql_expr_test:
      - expr: 'count_over_time(ALERTS{alertname=~"ProviderAway|CheckoutsRefused"}[6m])'
        eval_time: 6m
        exp_samples: []
    alert_rule_test:
      - { alertname: SomeCheckoutsRefused, eval_time: 1m, exp_alerts: [] }
      - alertname: SomeCheckoutsRefused
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: warn, provider: stripe }
            exp_annotations:
              summary: "stripe is refusing some buyers' checkouts"
              runbook: docs/runbooks/some-checkouts-refused.md
          - exp_labels: { severity: warn, provider: wechat-pay }
            exp_annotations:
              summary: "wechat-pay is refusing some buyers' checkouts"
              runbook: docs/runbooks/some-checkouts-refused.md

  # Alipay restricts the account until 5m, so it refuses every product.
  - interval: 5s
    input_series:
      - series: 'floodgate_provider_down{provider="alipay"}'
        values: '0x17 1x42 0x24'
      - series: 'floodgate_checkouts_total{provider="alipay",outcome="trial-refused"}'
        values: '0x16 1x68'
    alert_rule_test:
      - { alertname: CheckoutsRefused, eval_time: 1m, exp_alerts: [] }
      - alertname: CheckoutsRefused
        eval_time: 2m
        exp_alerts:
          - exp_labels: { severity: page, provider: alipay }
            exp_annotations:
              summary: 'alipay is refusing checkouts, so buyers cannot pay'
              runbook: docs/runbooks/checkouts-refused.md
      - { alertname: SomeCheckoutsRefused, eval_time: 2m, exp_alerts: [] }
      - { alertname: CheckoutsRefused, eval_time: 5m30s, exp_alerts: [] }
      - { alertname: SomeCheckoutsRefused, eval_time: 5m30s, exp_alerts: [] }
