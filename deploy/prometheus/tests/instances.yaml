# promtool test rules deploy/prometheus/tests/instances.yaml
rule_files: [../rules/*.yaml]
evaluation_interval: 10s
tests:
  # All pods are deleted after a minute, so their targets vanish.
  - interval: 10s
    input_series:
      - series: 'up{job="floodgate",service="gateway",instance="a"}'
        values: '1x5 stale'
      - series: 'up{job="floodgate",service="promotion",instance="a"}'
        values: '1x5 stale'
      - series: 'up{job="floodgate",service="seckill",instance="a"}'
        values: '1x5 stale'
      - series: 'up{job="floodgate",service="order",instance="a"}'
        values: '1x5 stale'
      - series: 'up{job="floodgate",service="fulfilment",instance="a"}'
        values: '1x5 stale'
      - series: 'up{job="floodgate",service="notification",instance="a"}'
        values: '1x5 stale'
    alert_rule_test:
      - { alertname: ServiceDown, eval_time: 80s, exp_alerts: [] }
      - alertname: ServiceDown
        eval_time: 90s
        exp_alerts:
          - exp_labels: { cause: service-down, severity: page, service: gateway }
            exp_annotations:
              summary: 'no instance of gateway answers'
              runbook: docs/runbooks/service-down.md
          - exp_labels: { cause: service-down, severity: page, service: promotion }
            exp_annotations:
              summary: 'no instance of promotion answers'
              runbook: docs/runbooks/service-down.md
          - exp_labels: { cause: service-down, severity: page, service: seckill }
            exp_annotations:
              summary: 'no instance of seckill answers'
              runbook: docs/runbooks/service-down.md
          - exp_labels: { cause: service-down, severity: page, service: order }
            exp_annotations:
              summary: 'no instance of order answers'
              runbook: docs/runbooks/service-down.md
          - exp_labels: { cause: service-down, severity: page, service: fulfilment }
            exp_annotations:
              summary: 'no instance of fulfilment answers'
              runbook: docs/runbooks/service-down.md
          - exp_labels: { cause: service-down, severity: page, service: notification }
            exp_annotations:
              summary: 'no instance of notification answers'
              runbook: docs/runbooks/service-down.md

  # One of two gateways hangs. The pods of seckill crash, vanish and are replaced: that is one alert. An update of order is none.
  - interval: 10s
    input_series:
      - series: 'up{job="floodgate",service="gateway",instance="a"}'
        values: '1x20'
      - series: 'up{job="floodgate",service="gateway",instance="b"}'
        values: '0x20'
      - series: 'up{job="floodgate",service="seckill",instance="a"}'
        values: '0 0 stale'
      - series: 'up{job="floodgate",service="seckill",instance="b"}'
        values: '_ _ _ 0 0 stale'
      - series: 'up{job="floodgate",service="order",instance="a"}'
        values: '1 1 0 stale'
      - series: 'up{job="floodgate",service="order",instance="b"}'
        values: '_ 1x20'
      - series: 'up{job="floodgate",service="promotion",instance="a"}'
        values: '1x20'
      - series: 'up{job="floodgate",service="fulfilment",instance="a"}'
        values: '1x20'
      - series: 'up{job="floodgate",service="notification",instance="a"}'
        values: '1x20'
    alert_rule_test:
      - alertname: ServiceDown
        eval_time: 40s
        exp_alerts:
          - exp_labels: { cause: service-down, severity: page, job: floodgate, service: gateway, instance: b }
            exp_annotations:
              summary: 'one instance of gateway does not answer'
              runbook: docs/runbooks/service-down.md
          - exp_labels: { cause: service-down, severity: page, service: seckill }
            exp_annotations:
              summary: 'no instance of seckill answers'
              runbook: docs/runbooks/service-down.md

  # After five minutes, the only channel begins to refuse messages.
  - interval: 1m
    input_series:
      - series: 'floodgate_watchdog_alerts_total{delivery="works"}'
        values: '0+1x5 5x10'
      - series: 'floodgate_watchdog_alerts_total{delivery="channels-fail"}'
        values: '0x5 1+1x10'
    alert_rule_test:
      - { alertname: AlertsUndelivered, eval_time: 8m, exp_alerts: [] }
      - alertname: AlertsUndelivered
        eval_time: 12m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: 'other alerts reach no channel'
              runbook: docs/runbooks/alerting.md#alerts-reach-no-channel

  # The job succeeds for the last time after five minutes, and a sale opens after an hour. The job of another environment works.
  - interval: 1m
    input_series:
      - series: 'up{job="floodgate",namespace="shop"}'
        values: '1x40'
      - series: 'kube_cronjob_created{cronjob="pre-scale",namespace="shop"}'
        values: '0x40'
      - series: 'kube_cronjob_status_last_successful_time{cronjob="pre-scale",namespace="shop"}'
        values: '_x5 300x35'
      - series: 'kube_cronjob_status_last_successful_time{cronjob="pre-scale",namespace="staging"}'
        values: '0+60x40'
      - series: 'floodgate_next_sale_seconds'
        values: '3600-60x40'
    alert_rule_test:
      - { alertname: PreScalingFails, eval_time: 16m, exp_alerts: [] }
      - alertname: PreScalingFails
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: warn }
            exp_annotations:
              summary: 'the job pre-scale has not succeeded for more than 12 minutes'
              runbook: docs/runbooks/pre-scaling.md#the-job-is-failing
      - { alertname: PreScalingMissed, eval_time: 20m, exp_alerts: [] }
      - alertname: PreScalingMissed
        eval_time: 35m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: 'a sale is near or open, and the job pre-scale has not succeeded for more than 12 minutes'
              runbook: docs/runbooks/pre-scaling.md#a-sale-is-near

  # The job has never succeeded.
  - interval: 1m
    input_series:
      - series: 'up{job="floodgate",namespace="shop"}'
        values: '1x40'
      - series: 'kube_cronjob_created{cronjob="pre-scale",namespace="shop"}'
        values: '0x40'
    alert_rule_test:
      - alertname: PreScalingFails
        eval_time: 13m
        exp_alerts:
          - exp_labels: { severity: warn }
            exp_annotations:
              summary: 'the job pre-scale has not succeeded for more than 12 minutes'
              runbook: docs/runbooks/pre-scaling.md#the-job-is-failing
