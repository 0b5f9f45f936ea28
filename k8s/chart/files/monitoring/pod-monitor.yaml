apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: floodgate
spec:
  selector:
    matchExpressions:
      [
        {
          key: app.kubernetes.io/name,
          operator: In,
          values: [gateway, promotion, seckill, order, fulfilment, notification],
        },
      ]
  podMetricsEndpoints:
    - port: internal
      path: /metrics
      interval: 5s
      scrapeTimeout: 4s
      # Each series says itself which service it is of; rules and dashboards ask for this job, and `up` for the service too.
      honorLabels: true
      relabelings:
        - { targetLabel: job, replacement: floodgate }
        - { sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_name], targetLabel: service }
