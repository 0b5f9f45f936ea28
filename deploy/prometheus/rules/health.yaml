# The gateways' health verdict (docs/operate/health.md). It confirms faults and damps flapping itself, so `for` is short.
# Each cause pages once, however many steps it breaks, and brings its own runbook. A service that ServiceDown reports is left to that alert.
# While the cause is a server, Alertmanager holds back the alerts with `role: effect`, so those must take longer to fire.
groups:
  - name: floodgate-health
    rules:
      - alert: BuyersFailing
        expr: |
          max by (cause, runbook) (
            floodgate_health_failing
              unless on (cause, subject) label_replace(count_over_time(ALERTS{alertname="ServiceDown"}[1m]), "subject", "$1", "service", "(.+)"))
        for: 10s
        labels: { severity: page }
        annotations:
          summary: >-
            failing for buyers:{{ $comma := "" }}
            {{- range query "max by (cause, step) (floodgate_health_failing)" | sortByLabel "step" }}
            {{- if eq .Labels.cause $labels.cause }}{{ $comma }} {{ .Labels.step }}{{ $comma = "," }}{{ end }}{{ end }};
            cause: {{ $labels.cause }}
            {{- range query "max by (cause, subject) (floodgate_health_failing{subject!=''})" | sortByLabel "subject" }}
            {{- if eq .Labels.cause $labels.cause }} ({{ .Labels.subject }}){{ end }}{{ end }}
            {{- if eq $labels.cause "messages-failing" }}
            {{- range query "sum by (error) (floodgate_repeated_failures) > 0" | sortByLabel "error" }}; {{ .Labels.error }}{{ end }}{{ end }}
          runbook: '{{ $labels.runbook }}'
      # A fault that no buyer notices yet, such as a dead letter or a frozen instance.
      - alert: PipelineFault
        expr: |
          max by (cause, runbook) (
            floodgate_health_cause
              unless on (cause) floodgate_health_failing
              unless on (cause, subject) label_replace(count_over_time(ALERTS{alertname="ServiceDown"}[1m]), "subject", "$1", "service", "(.+)"))
        for: 15s
        labels: { severity: page }
        annotations:
          summary: >-
            buyers are not affected yet; cause: {{ $labels.cause }}
            {{- range query "max by (cause, subject) (floodgate_health_cause{subject!=''})" | sortByLabel "subject" }}
            {{- if eq .Labels.cause $labels.cause }} ({{ .Labels.subject }}){{ end }}{{ end }}
            {{- if eq $labels.cause "messages-failing" }}
            {{- range query "sum by (error) (floodgate_repeated_failures) > 0" | sortByLabel "error" }}; {{ .Labels.error }}{{ end }}{{ end }}
          runbook: '{{ $labels.runbook }}'
      # 2 means unknown. Without a verdict, the alerts above can't fire.
      - alert: HealthUnknown
        expr: |
          count(min by (step) (floodgate_health) == 2) unless on () floodgate_health_cause
        for: 1m
        labels: { severity: page, role: effect }
        annotations:
          summary: 'no gateway can tell whether buyers are being served'
          runbook: docs/runbooks/service-down.md
