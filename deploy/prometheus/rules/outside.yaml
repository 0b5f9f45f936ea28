# Payment providers, mail servers, partners and merchants: whether work with other systems progresses. Each alert has a page in docs/runbooks.
groups:
  - name: floodgate-outside
    rules:
      - alert: ProviderAway
        expr: |
          max by (provider) (floodgate:provider_down) == 1
        for: 15s
        labels: { severity: page, role: effect }
        annotations:
          summary: '{{ $labels.provider }} is down, so buyers cannot pay with it'
          runbook: docs/runbooks/provider-away.md
      # A buyer's failed checkout prompts a trial, so a product that the account has never had must not page: our probe must agree.
      - alert: CheckoutsRefused
        expr: |
          sum by (provider) (increase(floodgate_checkouts_total{outcome="trial-refused"}[5m])) > 0
          unless max by (provider) (floodgate_provider_down) == 0
        labels: { severity: page }
        annotations:
          summary: '{{ $labels.provider }} is refusing checkouts, so buyers cannot pay'
          runbook: docs/runbooks/checkouts-refused.md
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
          runbook: docs/runbooks/some-checkouts-refused.md
      # Calls with the purpose `later` are meant to wait while buyers need the budget.
      - alert: ProviderLimitReached
        expr: |
          sum by (purpose) (rate(floodgate_provider_calls_total{purpose!="later",outcome=~"busy|refused"}[1m]))
            / sum by (purpose) (rate(floodgate_provider_calls_total{outcome=~"made|busy"}[1m])) > 0.1
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.purpose }} a payment exceed the provider's limit"
          runbook: docs/runbooks/provider-limit-reached.md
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
          runbook: docs/runbooks/notices-refused.md
      # A failure that nothing renews counts as an outage for 45 s, so a single one does not page.
      - alert: MailServerDown
        expr: |
          max by (stream) (floodgate_mail_server_down) == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: 'the mail server is not accepting {{ $labels.stream }} emails'
          runbook: docs/runbooks/mail-server-down.md
      # The delay gives the mails of an outage time to leave.
      - alert: MailsWait
        expr: |
          max(floodgate_mail_oldest_seconds) > 900 unless max(floodgate_mail_server_down{stream="transactional"}) == 1
        for: 5m
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'an order email has waited {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/mails-wait.md
      - alert: RemindersDropped
        expr: |
          max(floodgate_reminders_dropped) > 0
        for: 1m
        labels: { severity: ticket, role: effect }
        annotations:
          summary: 'reminders not sent before their sale opened: {{ $value }}'
          runbook: docs/runbooks/reminders-dropped.md
      - alert: PartnerWaits
        expr: |
          max(floodgate_partner_task_oldest_seconds) > 900
        labels: { severity: warn, role: effect }
        annotations:
          summary: "a partner's order has waited {{ $value | humanizeDuration }} for its codes or its callback"
          runbook: docs/runbooks/partner-waits.md
      - alert: ExportStuck
        expr: |
          max(floodgate_order_export_oldest_seconds) > 1800
        labels: { severity: ticket, role: effect }
        annotations:
          summary: 'a file with orders has been incomplete for {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/export-stuck.md
      - alert: RaffleDrawWaits
        expr: |
          max by (sale) (floodgate_raffle_draw_waiting_seconds) > 300
        labels: { severity: warn, role: effect }
        annotations:
          summary: 'the draw of the raffle {{ $labels.sale }} is {{ $value | humanizeDuration }} late'
          runbook: docs/runbooks/raffle-draw-waits.md
