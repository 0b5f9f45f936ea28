# Where a crowd waits. Some waiting is normal in a drop, so these only fire if it lasts.
groups:
  - name: floodgate-drop
    rules:
      # BuyersFailing reports a queue that does not move at all.
      - alert: DispatcherBehind
        expr: |
          (max by (sale) (floodgate_dispatcher_lag_seconds) unless on () floodgate_waiting_line_stalled_seconds > 30) > 120
        for: 30s
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'the dispatcher has been behind on sale {{ $labels.sale }} for {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/orders.md#the-dispatcher-is-behind
      - alert: LoginBacklog
        expr: |
          max(floodgate_login_email_wait_seconds) > 300 unless max(floodgate_mail_server_down{stream="transactional"}) == 1
        for: 1m
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'guests have to wait {{ $value | humanizeDuration }} for a login code'
          runbook: docs/runbooks/email.md#login-codes-are-late
      - alert: PaymentBacklog
        expr: |
          max by (provider) (floodgate_payment_wait_seconds) > 180
        for: 1m
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'buyers have to wait {{ $value | humanizeDuration }} to pay with {{ $labels.provider }}'
          runbook: docs/runbooks/payment-provider.md#buyers-are-waiting-to-pay
