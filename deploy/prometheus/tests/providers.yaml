# promtool test rules deploy/prometheus/tests/providers.yaml
# Checkouts that a payment provider refuses, at the real scrape interval.
rule_files: [../rules/*.yaml]
evaluation_interval: 5s
tests:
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
      - expr: 'count_over_time(ALERTS{severity="page",alertname!~"ServiceDown|AlertsUndelivered"}[6m])'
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
              runbook: docs/runbooks/payment-provider.md#some-checkouts-fail
          - exp_labels: { severity: warn, provider: wechat-pay }
            exp_annotations:
              summary: "wechat-pay is refusing some buyers' checkouts"
              runbook: docs/runbooks/payment-provider.md#some-checkouts-fail

  # Alipay restricts the account until 5m, so it refuses every product.
  - interval: 5s
    input_series:
      - series: 'floodgate_provider_down{provider="alipay"}'
        values: '0x17 1x42 0x24'
      - series: 'floodgate_checkouts_total{provider="alipay",outcome="trial-refused"}'
        values: '0x16 1x68'
    alert_rule_test:
      - { alertname: SomeCheckoutsRefused, eval_time: 2m, exp_alerts: [] }
      - { alertname: SomeCheckoutsRefused, eval_time: 5m30s, exp_alerts: [] }
