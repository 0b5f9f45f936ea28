# As tools/local-platform/src/observe/prometheus-server.ts writes it for a platform without containers.
global: { scrape_interval: 5s, scrape_timeout: 4s, evaluation_interval: 5s }
rule_files: [rules/*.yaml]
alerting:
  alertmanagers:
    - static_configs: [{ targets: ['alertmanager:9093'] }]
scrape_configs:
  - job_name: floodgate
    # Each series says itself which service it is of.
    honor_labels: true
    static_configs:
      - { targets: ['gateway:9464'], labels: { service: gateway } }
      - { targets: ['promotion:9464'], labels: { service: promotion } }
      - { targets: ['seckill:9464'], labels: { service: seckill } }
      - { targets: ['order:9464'], labels: { service: order } }
      - { targets: ['fulfilment:9464'], labels: { service: fulfilment } }
      - { targets: ['notification:9464'], labels: { service: notification } }
  - { job_name: rabbitmq, static_configs: [{ targets: ['rabbitmq:15692'] }] }
  - job_name: rabbitmq-queues
    metrics_path: /metrics/detailed
    params: { family: [queue_coarse_metrics] }
    static_configs: [{ targets: ['rabbitmq:15692'] }]
