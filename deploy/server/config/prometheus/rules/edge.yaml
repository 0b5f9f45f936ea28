# The proxy and the machine of the one-server installation.
groups:
  - name: floodgate-edge
    rules:
      # After a reboot, Docker ignores `depends_on` and starts all containers at once. While this fires, Alertmanager holds back the
      # alerts about things that are still starting. The range keeps a failed scrape from releasing them early.
      - alert: ServerRebooted
        expr: |
          time() - max(last_over_time(floodgate_edge_boot_timestamp_seconds[5m])) < 300
        labels: { severity: ticket }
        annotations:
          summary: 'the server has rebooted; anything that is still down after five minutes will be reported'
          runbook: docs/runbooks/server-rebooted.md
      - alert: EdgeDown
        expr: |
          max(up{job="edge"}) == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: 'the proxy is not responding, so visitors may be unable to reach the shop'
          runbook: docs/runbooks/proxy.md#the-proxy-is-down
      # nginx starts closing idle connections at 15/16 of its limit, which also has to cover its connections to the gateway.
      - alert: EdgeNearlyFull
        expr: |
          max(floodgate_edge_connections / floodgate_edge_connection_limit) > 0.91
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: 'the proxy is using {{ $value | humanizePercentage }} of its connections'
          runbook: docs/runbooks/proxy.md#connections-are-running-out
      # Shedding streams and slowing down a single address are routine. The label `service` lets the gateway's ServiceDown mute this.
      - alert: EdgeRefusesRequests
        expr: |
          sum by (class, reason) (rate(floodgate_edge_refusals_total{reason!="rate-limited",class!~".*streams"}[1m])) > 1
        for: 2m
        labels: { severity: warn, role: effect, service: gateway }
        annotations:
          summary: 'the proxy refuses {{ $value | humanize }} requests per second ({{ $labels.class }}, {{ $labels.reason }})'
          runbook: docs/runbooks/proxy.md#requests-are-refused
      # Caddy renews with a third of the lifetime left. Lifetimes range from 12 hours to 90 days, so no fixed number of days would fit.
      - alert: EdgeCertificateExpires
        expr: |
          min by (name) (
            clamp_min(floodgate_edge_certificate_expiry_timestamp_seconds - time(), 0)
              < (floodgate_edge_certificate_expiry_timestamp_seconds - floodgate_edge_certificate_start_timestamp_seconds) / 6)
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: >-
            the certificate for {{ $labels.name }}
            {{ if gt $value 0.0 }}expires in {{ $value | humanizeDuration }}{{ else }}has expired{{ end }}
          runbook: docs/runbooks/certificates.md#on-one-server
