# promtool test rules deploy/prometheus/tests/edge.yaml
rule_files: [../../server/config/prometheus/rules/edge.yaml]
evaluation_interval: 30s
tests:
  # The proxy restarts, and later stays down.
  - interval: 30s
    input_series:
      - series: 'up{job="edge"}'
        values: '1 0 0 1 0x3'
    alert_rule_test:
      - { alertname: EdgeDown, eval_time: 1m, exp_alerts: [] }
      - alertname: EdgeDown
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: 'the proxy is not responding, so visitors may be unable to reach the shop'
              runbook: docs/runbooks/proxy.md#the-proxy-is-down

  # The crowd outgrows the proxy.
  - interval: 30s
    input_series:
      - series: 'floodgate_edge_connections'
        values: '9000x5 9300x5'
      - series: 'floodgate_edge_connection_limit'
        values: '10000x11'
    alert_rule_test:
      - { alertname: EdgeNearlyFull, eval_time: 2m30s, exp_alerts: [] }
      - alertname: EdgeNearlyFull
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: warn }
            exp_annotations:
              summary: 'the proxy is using 93% of its connections'
              runbook: docs/runbooks/proxy.md#connections-are-running-out

  # Only lasting refusals count: not a burst at the opening, shed streams or a bot.
  - interval: 30s
    input_series:
      - series: 'floodgate_edge_refusals_total{class="payments",reason="overloaded"}'
        values: '0+150x8'
      - series: 'floodgate_edge_refusals_total{class="browsing",reason="overloaded"}'
        values: '0 9000x7'
      - series: 'floodgate_edge_refusals_total{class="streams",reason="overloaded"}'
        values: '0+9000x8'
      - series: 'floodgate_edge_refusals_total{class="browsing",reason="rate-limited"}'
        values: '0+9000x8'
    alert_rule_test:
      - { alertname: EdgeRefusesRequests, eval_time: 1m, exp_alerts: [] }
      - alertname: EdgeRefusesRequests
        eval_time: 3m
        exp_alerts:
          - exp_labels: { severity: warn, role: effect, service: gateway, class: payments, reason: overloaded }
            exp_annotations:
              summary: 'the proxy refuses 5 requests per second (payments, overloaded)'
              runbook: docs/runbooks/proxy.md#requests-are-refused

  # A 90-day certificate with 29 days left is about to be renewed.
  - interval: 1m
    input_series:
      - series: 'floodgate_edge_certificate_start_timestamp_seconds{name="shop.example"}'
        values: '-5270400+0x30'
      - series: 'floodgate_edge_certificate_expiry_timestamp_seconds{name="shop.example"}'
        values: '2505600+0x30'
    alert_rule_test:
      - { alertname: EdgeCertificateExpires, eval_time: 20m, exp_alerts: [] }

  # So is a 12-hour certificate with 4 hours left.
  - interval: 1m
    input_series:
      - series: 'floodgate_edge_certificate_start_timestamp_seconds{name="shop.example"}'
        values: '-28800+0x30'
      - series: 'floodgate_edge_certificate_expiry_timestamp_seconds{name="shop.example"}'
        values: '14400+0x30'
    alert_rule_test:
      - { alertname: EdgeCertificateExpires, eval_time: 20m, exp_alerts: [] }

  # With 14 days left, the renewal has been failing for two weeks.
  - interval: 1m
    input_series:
      - series: 'floodgate_edge_certificate_start_timestamp_seconds{name="shop.example"}'
        values: '-6566400+0x30'
      - series: 'floodgate_edge_certificate_expiry_timestamp_seconds{name="shop.example"}'
        values: '1210800+0x30'
    alert_rule_test:
      - alertname: EdgeCertificateExpires
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: ticket, name: shop.example }
            exp_annotations:
              summary: 'the certificate for shop.example expires in 14d 0h 0m 0s'
              runbook: docs/runbooks/certificates.md#on-one-server

  # The alert continues after the expiry.
  - interval: 1m
    input_series:
      - series: 'floodgate_edge_certificate_start_timestamp_seconds{name="shop.example"}'
        values: '-7862400+0x30'
      - series: 'floodgate_edge_certificate_expiry_timestamp_seconds{name="shop.example"}'
        values: '-86400+0x30'
    alert_rule_test:
      - alertname: EdgeCertificateExpires
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: ticket, name: shop.example }
            exp_annotations:
              summary: 'the certificate for shop.example has expired'
              runbook: docs/runbooks/certificates.md#on-one-server
