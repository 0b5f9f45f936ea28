# Every alert goes to notification, which sends it to the channels that operators configured (docs/operate/health.md#dashboards-and-alerts). The pages of
# Alertmanager show alerts, too. It batches as well; here the first of a group goes at once, since a robot's limits are kept behind it.
route:
  receiver: look-later
  group_by: [alertname, cause, sale, service]
  group_wait: 10s
  group_interval: 1m
  repeat_interval: 12h
  routes:
    - { matchers: ['severity = "page"'], receiver: wake-somebody, group_wait: 0s, repeat_interval: 30m, continue: true }
    - { matchers: ['severity = "warn"'], receiver: look-this-hour, repeat_interval: 2h }
    - matchers: ['severity = "ticket"']
      receiver: look-later
      # Always fires. Its repetitions show that alerts arrive, and notification warns the team if they stop.
      routes:
        [
          {
            matchers: ['alertname = "Watchdog"'],
            receiver: look-later,
            group_wait: 0s,
            group_interval: 30s,
            repeat_interval: 1m,
          },
        ]
    # Notification needs itself and Postgres to send an alert. So Alertmanager also sends these alerts to the chat.
    - matchers: ['cause =~ "postgres-.*|table-locked"']
      receiver: chat
      group_wait: 0s
      group_interval: 15s
      repeat_interval: 30m
    - matchers: ['alertname =~ "AlertsUndelivered|HealthUnknown|TestAlert"']
      receiver: chat
      group_wait: 0s
      group_interval: 15s
      repeat_interval: 30m
    # Without a gateway, nothing would report that Postgres is down too.
    - matchers: ['alertname = "ServiceDown"', 'service =~ "gateway|notification"']
      receiver: chat
      group_wait: 0s
      group_interval: 15s
      repeat_interval: 30m
# While a server is away, the team hears only of that, and not of what follows from it.
inhibit_rules:
  - { source_matchers: ['cause =~ "(broker|postgres|redis)-.*"'], target_matchers: ['role = "effect"'] }
  - { source_matchers: ['alertname = "ServiceDown"'], target_matchers: ['role = "effect"'], equal: [service] }
  # A reboot of the one-server installation sends one alert. Alerts about wrong stock or money are never held back.
  - { source_matchers: ['alertname = "ServerRebooted"'], target_matchers: ['role = "effect"'] }
  - source_matchers: ['alertname = "ServerRebooted"']
    target_matchers:
      - 'alertname =~ "BuyersFailing|PipelineFault|ServiceDown|EdgeDown|AlertsUndelivered|EventLoopSlow|ClockSkew"'
receivers:
  - name: wake-somebody
    webhook_configs: &notification
      - url: http://notification:9464/alerts
        send_resolved: true
        http_config: { authorization: { type: Bearer, credentials_file: /run/secrets/ALERTS_SECRET } }
  - name: look-this-hour
    webhook_configs: *notification
  - name: look-later
    webhook_configs: *notification
  # An incoming webhook of Slack, or of a chat with the same format.
  - name: chat
    slack_configs:
      - api_url_file: /run/secrets/CHAT_URL
        send_resolved: true
        title: '{{ if eq .Status "firing" }}FIRING {{ .CommonLabels.severity }}{{ else }}resolved{{ end }}: {{ .GroupLabels.alertname }}'
        text: "{{ range .Alerts }}{{ .Annotations.summary }}\n{{ end }}"
        footer: '{{ .CommonAnnotations.runbook }}'
