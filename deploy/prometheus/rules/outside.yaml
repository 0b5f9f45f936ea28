# Payment providers, mail servers, partners and merchants: whether work with other systems progresses.
groups:
  - name: floodgate-outside
    rules:
      # Catches what our probe can't, such as one missing product or a sale's currency. Buyers can cause it, so it doesn't page.
      - alert: SomeCheckoutsRefused
        expr: |
          (
            sum by (provider) (increase(floodgate_checkouts_total{outcome="trial-refused"}[5m])) > 0
            or (sum by (provider) (increase(floodgate_checkouts_total{outcome="refused"}[5m])) >= 5)
              > sum by (provider) (increase(floodgate_checkouts_total{outcome="opened"}[5m]))
          ) unless max by (provider) (max_over_time(floodgate_provider_down[5m])) == 1
        labels: { severity: warn }
        annotations:
          summary: "{{ $labels.provider }} is refusing some buyers' checkouts"
          runbook: docs/runbooks/payment-provider.md#some-checkouts-fail
      # Calls with the purpose `later` are meant to wait while buyers need the budget.
      - alert: ProviderLimitReached
        expr: |
          sum by (purpose) (rate(floodgate_provider_calls_total{purpose!="later",outcome=~"busy|refused"}[1m]))
            / sum by (purpose) (rate(floodgate_provider_calls_total{outcome=~"made|busy"}[1m])) > 0.1
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.purpose }} a payment exceed the provider's limit"
          runbook: docs/runbooks/payment-provider.md#the-rate-limit-is-reached
      # Strangers can send wrong webhooks at any time, so the alert also needs payments that wait for theirs.
      - alert: NoticesRefused
        expr: |
          sum by (provider) (rate(floodgate_payment_webhooks_total{outcome=~"bad-signature|malformed"}[5m]))
            / sum by (provider) (rate(floodgate_payment_webhooks_total[5m])) > 0.9
          and on (provider) sum by (provider) (rate(floodgate_payment_polls_total[5m])) != 0
        for: 6m
        labels: { severity: warn }
        annotations:
          summary: '{{ $value | humanizePercentage }} of the webhooks of {{ $labels.provider }} are refused'
          runbook: docs/runbooks/payment-provider.md#webhooks-are-missing-or-rejected
      # The delay gives the mails of an outage time to leave.
      - alert: MailsWait
        expr: |
          max(floodgate_mail_oldest_seconds) > 900 unless max(floodgate_mail_server_down{stream="transactional"}) == 1
        for: 5m
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'an order email has waited {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/email.md#emails-are-waiting
      - alert: RemindersDropped
        expr: |
          max(floodgate_reminders_dropped) > 0
        for: 1m
        labels: { severity: ticket, role: effect }
        annotations:
          summary: 'reminders not sent before their sale opened: {{ $value }}'
          runbook: docs/runbooks/email.md#reminders-were-dropped
      - alert: PartnerWaits
        expr: |
          max(floodgate_partner_task_oldest_seconds) > 900
        labels: { severity: warn, role: effect }
        annotations:
          summary: "a partner's order has waited {{ $value | humanizeDuration }} for its codes or its callback"
          runbook: docs/runbooks/integrations.md#a-partner-is-waiting
      - alert: ExportStuck
        expr: |
          max(floodgate_order_export_oldest_seconds) > 1800
        labels: { severity: ticket, role: effect }
        annotations:
          summary: 'a file with orders has been incomplete for {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/integrations.md#an-export-is-stuck
      - alert: RaffleDrawWaits
        expr: |
          max by (sale) (floodgate_raffle_draw_waiting_seconds) > 300
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'the draw of the raffle {{ $labels.sale }} is {{ $value | humanizeDuration }} late'
          runbook: docs/runbooks/orders.md#a-raffle-is-not-drawn
