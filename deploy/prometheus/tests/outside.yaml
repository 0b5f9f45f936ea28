# promtool test rules deploy/prometheus/tests/outside.yaml
rule_files: [../rules/*.yaml]
evaluation_interval: 30s
tests:
  # A quarter of the buyers cannot begin to pay. Refunds wait, as they should.
  - interval: 30s
    input_series:
      - series: 'floodgate_provider_calls_total{purpose="open",outcome="made"}'
        values: '0+30x20'
      - series: 'floodgate_provider_calls_total{purpose="open",outcome="busy"}'
        values: '0+10x20'
      - series: 'floodgate_provider_calls_total{purpose="later",outcome="busy"}'
        values: '0+10x20'
    alert_rule_test:
      - { alertname: ProviderLimitReached, eval_time: 1m, exp_alerts: [] }
      - alertname: ProviderLimitReached
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: warn, purpose: open }
            exp_annotations:
              summary: "25% of the calls to open a payment exceed the provider's limit"
              runbook: docs/runbooks/payment-provider.md#the-rate-limit-is-reached

  # The secret of Stripe's webhook is wrong. A stranger sends notices in the name of Alipay, which has no payments.
  - interval: 30s
    input_series:
      - series: 'floodgate_payment_webhooks_total{provider="stripe",outcome="bad-signature"}'
        values: '0+5x20'
      - series: 'floodgate_payment_polls_total{provider="stripe",outcome="open"}'
        values: '0+5x20'
      - series: 'floodgate_payment_webhooks_total{provider="alipay",outcome="bad-signature"}'
        values: '0+5x20'
      - series: 'floodgate_payment_polls_total{provider="alipay",outcome="open"}'
        values: '3x20'
    alert_rule_test:
      - { alertname: NoticesRefused, eval_time: 4m, exp_alerts: [] }
      - alertname: NoticesRefused
        eval_time: 8m
        exp_alerts:
          - exp_labels: { severity: warn, provider: stripe }
            exp_annotations:
              summary: '100% of the webhooks of stripe are refused'
              runbook: docs/runbooks/payment-provider.md#webhooks-are-missing-or-rejected

  # The quota is used up for twenty minutes, and the mails leave within three more. The second server fails once.
  - interval: 15s
    input_series:
      - series: 'floodgate_mail_server_down{stream="transactional",instance="a"}'
        values: '0 1x80 0x40'
      - series: 'floodgate_mail_server_down{stream="transactional",instance="b"}'
        values: '0 0 1x80 0x40'
      - series: 'floodgate_mail_server_down{stream="bulk",instance="a"}'
        values: '0 0 0 0 1 1 1 0x120'
      - series: 'floodgate_mail_oldest_seconds'
        values: '0+15x92 0x30'
    alert_rule_test:
      - { alertname: MailsWait, eval_time: 20m30s, exp_alerts: [] }
      - { alertname: MailsWait, eval_time: 23m, exp_alerts: [] }

  # A filter rejects one mail again and again. The server for bulk mails is down, and a sale opens after ten minutes.
  - interval: 1m
    input_series:
      - series: 'floodgate_mail_server_down{stream="transactional"}'
        values: '0x30'
      - series: 'floodgate_mail_server_down{stream="bulk"}'
        values: '1x30'
      - series: 'floodgate_mail_oldest_seconds'
        values: '0+60x30'
      - series: 'floodgate_reminders_dropped'
        values: '0x9 420x20'
    alert_rule_test:
      - { alertname: MailsWait, eval_time: 20m, exp_alerts: [] }
      - alertname: MailsWait
        eval_time: 21m
        exp_alerts:
          - exp_labels: { severity: warn, role: effect }
            exp_annotations:
              summary: 'an order email has waited 21m 0s'
              runbook: docs/runbooks/email.md#emails-are-waiting
      - { alertname: RemindersDropped, eval_time: 9m, exp_alerts: [] }
      - alertname: RemindersDropped
        eval_time: 11m
        exp_alerts:
          - exp_labels: { severity: ticket, role: effect }
            exp_annotations:
              summary: 'reminders not sent before their sale opened: 420'
              runbook: docs/runbooks/email.md#reminders-were-dropped

  # A callback and an export do not progress.
  - interval: 1m
    input_series:
      - series: 'floodgate_partner_task_oldest_seconds'
        values: '0+60x40'
      - series: 'floodgate_order_export_oldest_seconds'
        values: '0+60x40'
    alert_rule_test:
      - { alertname: PartnerWaits, eval_time: 15m, exp_alerts: [] }
      - alertname: PartnerWaits
        eval_time: 16m
        exp_alerts:
          - exp_labels: { severity: warn, role: effect }
            exp_annotations:
              summary: "a partner's order has waited 16m 0s for its codes or its callback"
              runbook: docs/runbooks/integrations.md#a-partner-is-waiting
      - { alertname: ExportStuck, eval_time: 30m, exp_alerts: [] }
      - alertname: ExportStuck
        eval_time: 31m
        exp_alerts:
          - exp_labels: { severity: ticket, role: effect }
            exp_annotations:
              summary: 'a file with orders has been incomplete for 31m 0s'
              runbook: docs/runbooks/integrations.md#an-export-is-stuck

  # The beacon is away for ten minutes. Two instances report the same raffle, and another raffle still takes entries.
  - interval: 1m
    input_series:
      - series: 'floodgate_raffle_draw_waiting_seconds{sale="R1",instance="a"}'
        values: '0+60x10 stale'
      - series: 'floodgate_raffle_draw_waiting_seconds{sale="R1",instance="b"}'
        values: '0+60x10 stale'
      - series: 'floodgate_raffle_draw_waiting_seconds{sale="R2",instance="a"}'
        values: '0x12'
    alert_rule_test:
      - { alertname: RaffleDrawWaits, eval_time: 5m, exp_alerts: [] }
      - alertname: RaffleDrawWaits
        eval_time: 6m
        exp_alerts:
          - exp_labels: { severity: warn, role: effect, sale: R1 }
            exp_annotations:
              summary: 'the draw of the raffle R1 is 6m 0s late'
              runbook: docs/runbooks/orders.md#a-raffle-is-not-drawn
      - { alertname: RaffleDrawWaits, eval_time: 12m, exp_alerts: [] }
