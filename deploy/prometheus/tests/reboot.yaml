# promtool test rules deploy/prometheus/tests/reboot.yaml
rule_files: [../rules/*.yaml, ../../server/config/prometheus/rules/edge.yaml]
evaluation_interval: 5s
tests:
  # A slow reboot. Prometheus starts 30 s after the boot, the services a minute later, and their servers after another 90 s.
  - interval: 5s
    input_series:
      - series: 'floodgate_edge_boot_timestamp_seconds'
        values: '-30+0x9 stale _x2 -30+0x80'
      - series: 'up{job="floodgate",service="gateway"}'
        values: '0x11 1x80'
      - series: 'up{job="floodgate",service="promotion"}'
        values: '0x11 1x80'
      - series: 'up{job="floodgate",service="seckill"}'
        values: '0x11 1x80'
      - series: 'up{job="floodgate",service="order"}'
        values: '0x11 1x80'
      - series: 'up{job="floodgate",service="fulfilment"}'
        values: '0x11 1x80'
      - series: 'up{job="floodgate",service="notification"}'
        values: '0x11 1x80'
      - series: 'floodgate_health_failing{step="order",cause="postgres-down"}'
        values: '_x12 4x17 stale'
      - series: 'floodgate_health_cause{cause="outbox-stuck",subject="promotion"}'
        values: '_x12 1x17 stale'
      - series: 'floodgate_consumer_up{queue="order.place-order",service="order"}'
        values: '_x12 0x17 1x60'
      - series: 'floodgate_lanes_closed'
        values: '_x12 1x17 0x60'
      - series: 'floodgate_sale_cache_current'
        values: '_x12 0x17 1x60'
      - series: 'floodgate_clock_skew_seconds{server="postgres"}'
        values: '_x12 1x17 0x60'
      - series: 'floodgate_close_lag_seconds'
        values: '_x30 200 200 0x60'
      - series: 'floodgate_watchdog_alerts_total{delivery="works"}'
        values: '_x12 0x27 1+1x52'
      - series: 'floodgate_edge_refusals_total{class="browsing",reason="gateway-error"}'
        values: '0+50x30 1500x60'
    alert_rule_test:
      - alertname: ServerRebooted
        eval_time: 55s
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: 'the server has rebooted; anything that is still down after five minutes will be reported'
              runbook: docs/runbooks/server-rebooted.md
      - { alertname: ServerRebooted, eval_time: 4m30s, exp_alerts: [] }
    promql_expr_test:
      # test/deploy/monitoring.drill-spec.ts gives these alerts to Alertmanager, which must let only one through.
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing",alertname!="Watchdog"}[8m]))
        eval_time: 7m
        exp_samples:
          - { labels: '{alertname="ServiceDown"}', value: 6 }
          - { labels: '{alertname="BuyersFailing"}', value: 1 }
          - { labels: '{alertname="PipelineFault"}', value: 1 }
          - { labels: '{alertname="ConsumerDown"}', value: 1 }
          - { labels: '{alertname="FenceActive"}', value: 1 }
          - { labels: '{alertname="BoardStale"}', value: 1 }
          - { labels: '{alertname="CloseLag"}', value: 1 }
          - { labels: '{alertname="ClockSkew"}', value: 1 }
          - { labels: '{alertname="AlertsUndelivered"}', value: 1 }
          - { labels: '{alertname="EdgeRefusesRequests"}', value: 1 }
          - { labels: '{alertname="ServerRebooted"}', value: 1 }
      # None of them ever fires without ServerRebooted.
      - expr: count_over_time((ALERTS{alertstate="firing",alertname!="Watchdog"} unless on () ALERTS{alertname="ServerRebooted"})[8m:5s])
        eval_time: 7m
        exp_samples: []

  # Postgres does not come back, and nothing holds that back for more than five minutes.
  - interval: 5s
    input_series:
      - series: 'floodgate_edge_boot_timestamp_seconds'
        values: '-30+0x9 stale _x2 -30+0x80'
      - series: 'floodgate_health_failing{step="order",cause="postgres-down",runbook="docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes"}'
        values: '4x60'
    alert_rule_test:
      - { alertname: ServerRebooted, eval_time: 4m30s, exp_alerts: [] }
      - alertname: BuyersFailing
        eval_time: 4m30s
        exp_alerts:
          - exp_labels:
              {
                severity: page,
                cause: postgres-down,
                runbook: 'docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes',
              }
            exp_annotations:
              summary: 'failing for buyers: order; cause: postgres-down'
              runbook: docs/runbooks/postgres.md#postgres-is-down-or-rejecting-writes
