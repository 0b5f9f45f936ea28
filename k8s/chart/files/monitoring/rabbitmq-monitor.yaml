apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: rabbitmq
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: rabbitmq }
  podMetricsEndpoints:
    - { port: prometheus, interval: 15s }
    # The messages of each queue, which the other path leaves out.
    - {
        port: prometheus,
        path: /metrics/detailed,
        params: { family: [queue_coarse_metrics] },
        interval: 5s,
        scrapeTimeout: 4s,
      }
