# promtool test rules deploy/prometheus/tests/health.yaml
rule_files: [../rules/*.yaml]
evaluation_interval: 5s
tests:
  # Two faults at once. Each pages once with its own runbook, whatever the number of steps and gateways.
  - interval: 5s
    input_series:
      - series: 'floodgate_health_failing{step="join",cause="postgres-down",runbook="docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes",instance="a"}'
        values: '4x6 stale'
      - series: 'floodgate_health_failing{step="join",cause="postgres-down",runbook="docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes",instance="b"}'
        values: '4x6 stale'
      - series: 'floodgate_health_failing{step="order",cause="postgres-down",runbook="docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes"}'
        values: '4x6 stale'
      - series: 'floodgate_health_failing{step="pay",cause="provider-down",subject="stripe",runbook="docs/runbooks/payment-provider.md#the-provider-is-down"}'
        values: '3x6 stale'
      - series: 'floodgate_health_cause{cause="postgres-down",runbook="docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes"}'
        values: '1x6 stale'
      - series: 'floodgate_health_cause{cause="provider-down",subject="stripe",runbook="docs/runbooks/payment-provider.md#the-provider-is-down"}'
        values: '1x6 stale'
    alert_rule_test:
      - { alertname: BuyersFailing, eval_time: 5s, exp_alerts: [] }
      - alertname: BuyersFailing
        eval_time: 10s
        exp_alerts:
          - exp_labels:
              {
                severity: page,
                cause: postgres-down,
                runbook: 'docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes',
              }
            exp_annotations:
              summary: 'failing for buyers: join, order; cause: postgres-down'
              runbook: docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes
          - exp_labels:
              {
                severity: page,
                cause: provider-down,
                runbook: 'docs/runbooks/payment-provider.md#the-provider-is-down',
              }
            exp_annotations:
              summary: 'failing for buyers: pay; cause: provider-down (stripe)'
              runbook: docs/runbooks/payment-provider.md#the-provider-is-down
      - { alertname: PipelineFault, eval_time: 30s, exp_alerts: [] }
      - { alertname: BuyersFailing, eval_time: 35s, exp_alerts: [] }

  # A database rule refuses some orders, and a poison message keeps no buyer waiting.
  - interval: 5s
    input_series:
      - series: 'floodgate_health_failing{step="order",cause="messages-failing",subject="order.place-order",runbook="docs/runbooks/messages.md#messages-keep-failing"}'
        values: '3x6'
      - series: 'floodgate_health_cause{cause="messages-failing",subject="order.place-order",runbook="docs/runbooks/messages.md#messages-keep-failing"}'
        values: '1x6'
      - series: 'floodgate_health_cause{cause="dead-letters",subject="order.place-order",runbook="docs/runbooks/messages.md#dead-letters"}'
        values: '1x6'
      - series: 'floodgate_repeated_failures{queue="order.place-order",error="account is not on the list"}'
        values: '4x6'
    alert_rule_test:
      - alertname: BuyersFailing
        eval_time: 10s
        exp_alerts:
          - exp_labels:
              { severity: page, cause: messages-failing, runbook: 'docs/runbooks/messages.md#messages-keep-failing' }
            exp_annotations:
              summary: 'failing for buyers: order; cause: messages-failing (order.place-order); account is not on the list'
              runbook: docs/runbooks/messages.md#messages-keep-failing
      - alertname: PipelineFault
        eval_time: 15s
        exp_alerts:
          - exp_labels: { severity: page, cause: dead-letters, runbook: 'docs/runbooks/messages.md#dead-letters' }
            exp_annotations:
              summary: 'buyers are not affected yet; cause: dead-letters (order.place-order)'
              runbook: docs/runbooks/messages.md#dead-letters

  # Two services hang for a minute. Each pages once, although the verdict notices their return late.
  - interval: 5s
    input_series:
      - series: 'up{job="floodgate",service="gateway"}'
        values: '1x24'
      - series: 'up{job="floodgate",service="promotion"}'
        values: '0x12 1x12'
      - series: 'up{job="floodgate",service="seckill"}'
        values: '1x24'
      - series: 'up{job="floodgate",service="order"}'
        values: '0x12 1x12'
      - series: 'up{job="floodgate",service="fulfilment"}'
        values: '1x24'
      - series: 'up{job="floodgate",service="notification"}'
        values: '1x24'
      - series: 'floodgate_health_failing{step="join",cause="service-down",subject="order",runbook="docs/runbooks/service-down.md"}'
        values: '_x2 4x16 stale'
      - series: 'floodgate_health_cause{cause="service-down",subject="order",runbook="docs/runbooks/service-down.md"}'
        values: '_x2 1x16 stale'
      - series: 'floodgate_health_cause{cause="service-down",subject="promotion",runbook="docs/runbooks/service-down.md"}'
        values: '_x2 1x16 stale'
    alert_rule_test:
      - alertname: ServiceDown
        eval_time: 30s
        exp_alerts:
          - exp_labels: { severity: page, cause: service-down, service: order }
            exp_annotations:
              summary: 'no instance of order answers'
              runbook: docs/runbooks/service-down.md
          - exp_labels: { severity: page, cause: service-down, service: promotion }
            exp_annotations:
              summary: 'no instance of promotion answers'
              runbook: docs/runbooks/service-down.md
      - { alertname: BuyersFailing, eval_time: 45s, exp_alerts: [] }
      - { alertname: PipelineFault, eval_time: 45s, exp_alerts: [] }
      - { alertname: BuyersFailing, eval_time: 90s, exp_alerts: [] }
      - { alertname: PipelineFault, eval_time: 90s, exp_alerts: [] }

  # A service answers Prometheus, but not the gateways.
  - interval: 5s
    input_series:
      - series: 'up{job="floodgate",service="seckill"}'
        values: '1x6'
      - series: 'floodgate_health_failing{step="order",cause="service-down",subject="seckill",runbook="docs/runbooks/service-down.md"}'
        values: '4x6'
    alert_rule_test:
      - alertname: BuyersFailing
        eval_time: 10s
        exp_alerts:
          - exp_labels: { severity: page, cause: service-down, runbook: docs/runbooks/service-down.md }
            exp_annotations:
              summary: 'failing for buyers: order; cause: service-down (seckill)'
              runbook: docs/runbooks/service-down.md

  # One gateway has no verdict. After 90 s, neither has the other.
  - interval: 5s
    input_series:
      - series: 'floodgate_health{step="join",instance="a"}'
        values: '2x36'
      - series: 'floodgate_health{step="join",instance="b"}'
        values: '0x17 2x18'
    alert_rule_test:
      - { alertname: HealthUnknown, eval_time: 85s, exp_alerts: [] }
      - alertname: HealthUnknown
        eval_time: 2m30s
        exp_alerts:
          - exp_labels: { severity: page, role: effect }
            exp_annotations:
              summary: 'no gateway can tell whether buyers are being served'
              runbook: docs/runbooks/service-down.md
