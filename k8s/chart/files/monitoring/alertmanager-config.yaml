# Generated from deploy/alertmanager by npm run docs.
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata:
  name: floodgate
spec:
  route:
    receiver: notification
    groupBy:
      - alertname
      - cause
      - sale
      - service
    groupWait: 10s
    groupInterval: 1m
    repeatInterval: 12h
    routes:
      - matchers:
          - name: severity
            value: page
            matchType: =
        receiver: notification
        groupWait: 0s
        repeatInterval: 30m
      - matchers:
          - name: severity
            value: warn
            matchType: =
        receiver: notification
        repeatInterval: 2h
      - matchers:
          - name: severity
            value: ticket
            matchType: =
        receiver: notification
        routes:
          - matchers:
              - name: alertname
                value: Watchdog
                matchType: =
            receiver: notification
            groupWait: 0s
            groupInterval: 30s
            repeatInterval: 1m
  inhibitRules:
    - sourceMatch:
        - name: cause
          value: (broker|postgres|redis)-.*
          matchType: =~
      targetMatch:
        - name: role
          value: effect
          matchType: =
    - sourceMatch:
        - name: alertname
          value: ServiceDown
          matchType: =
      targetMatch:
        - name: role
          value: effect
          matchType: =
      equal:
        - service
    - sourceMatch:
        - name: alertname
          value: ServerRebooted
          matchType: =
      targetMatch:
        - name: role
          value: effect
          matchType: =
    - sourceMatch:
        - name: alertname
          value: ServerRebooted
          matchType: =
      targetMatch:
        - name: alertname
          value: BuyersFailing|PipelineFault|ServiceDown|EdgeDown|AlertsUndelivered|EventLoopSlow|ClockSkew
          matchType: =~
  receivers:
    - name: notification
      webhookConfigs:
        - sendResolved: true
          httpConfig:
            authorization:
              type: Bearer
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata:
  name: floodgate-chat
spec:
  route:
    receiver: none
    groupBy:
      - alertname
      - cause
      - sale
      - service
    routes:
      - matchers:
          - name: cause
            value: postgres-.*|table-locked
            matchType: =~
        receiver: chat
        groupWait: 0s
        groupInterval: 15s
        repeatInterval: 30m
      - matchers:
          - name: alertname
            value: AlertsUndelivered|HealthUnknown|TestAlert
            matchType: =~
        receiver: chat
        groupWait: 0s
        groupInterval: 15s
        repeatInterval: 30m
      - matchers:
          - name: alertname
            value: ServiceDown
            matchType: =
          - name: service
            value: gateway|notification
            matchType: =~
        receiver: chat
        groupWait: 0s
        groupInterval: 15s
        repeatInterval: 30m
  receivers:
    - name: none
    - name: chat
      slackConfigs:
        - apiURL:
            key: URL
          sendResolved: true
          title: '{{ if eq .Status "firing" }}FIRING {{ .CommonLabels.severity }}{{ else }}resolved{{ end }}: {{ .GroupLabels.alertname }}'
          text: |-
            {{ range .Alerts }}{{ .Annotations.summary }}
            {{ end }}
          footer: "{{ .CommonAnnotations.runbook }}"
