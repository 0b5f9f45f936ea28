# promtool test rules deploy/prometheus/tests/drop.yaml
rule_files: [../rules/*.yaml]
evaluation_interval: 30s
tests:
  # One alert per slow sale, although every instance reports it. A sale that catches up stays quiet.
  - interval: 30s
    input_series:
      - series: 'floodgate_dispatcher_lag_seconds{sale="s1",instance="a"}'
        values: '0+30x6'
      - series: 'floodgate_dispatcher_lag_seconds{sale="s1",instance="b"}'
        values: '0 0+30x5'
      - series: 'floodgate_dispatcher_lag_seconds{sale="s2",instance="a"}'
        values: '0 30 60 0x3'
    alert_rule_test:
      - { alertname: DispatcherBehind, eval_time: 2m, exp_alerts: [] }
      - alertname: DispatcherBehind
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: warn, role: effect, sale: s1 }
            exp_annotations:
              summary: 'the dispatcher has been behind on sale s1 for 3m 0s'
              runbook: docs/runbooks/orders.md#the-dispatcher-is-behind

  # Outages have alerts of their own.
  - interval: 30s
    input_series:
      - series: 'floodgate_dispatcher_lag_seconds{sale="s1"}'
        values: '0+30x6'
      - series: 'floodgate_waiting_line_stalled_seconds'
        values: '0+30x6'
      - series: 'floodgate_login_email_wait_seconds'
        values: '600x6'
      - series: 'floodgate_mail_server_down{stream="transactional"}'
        values: '1x6'
    alert_rule_test:
      - { alertname: DispatcherBehind, eval_time: 3m, exp_alerts: [] }
      - { alertname: LoginBacklog, eval_time: 3m, exp_alerts: [] }

  # A normal drop: 3,000 guests at 14 emails per second, and 2,000 winners at Stripe's default limit.
  - interval: 30s
    input_series:
      - series: 'floodgate_login_email_wait_seconds'
        values: '215-30x6'
      - series: 'floodgate_payment_wait_seconds{provider="stripe"}'
        values: '90-30x3'
    alert_rule_test:
      - { alertname: LoginBacklog, eval_time: 1m, exp_alerts: [] }
      - { alertname: PaymentBacklog, eval_time: 1m, exp_alerts: [] }

  # A crowd that is too large for both providers.
  - interval: 30s
    input_series:
      - series: 'floodgate_login_email_wait_seconds{instance="a"}'
        values: '600x4'
      - series: 'floodgate_login_email_wait_seconds{instance="b"}'
        values: '600x4'
      - series: 'floodgate_payment_wait_seconds{provider="stripe"}'
        values: '300x4'
      - series: 'floodgate_payment_wait_seconds{provider="alipay"}'
        values: '0x4'
    alert_rule_test:
      - alertname: LoginBacklog
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warn, role: effect }
            exp_annotations:
              summary: 'guests have to wait 10m 0s for a login code'
              runbook: docs/runbooks/email.md#login-codes-are-late
      - alertname: PaymentBacklog
        eval_time: 1m
        exp_alerts:
          - exp_labels: { severity: warn, role: effect, provider: stripe }
            exp_annotations:
              summary: 'buyers have to wait 5m 0s to pay with stripe'
              runbook: docs/runbooks/payment-provider.md#buyers-are-waiting-to-pay

  # Telling winners when it is their turn to pay is not an outage.
  - interval: 30s
    input_series:
      - series: 'floodgate_refusals_total{code="UNAVAILABLE",scope="provider"}'
        values: '0 2000x8'
      - series: 'floodgate_requests_total{class="payments"}'
        values: '0 4000x8'
    alert_rule_test:
      - { alertname: UnavailableFast, eval_time: 4m, exp_alerts: [] }
