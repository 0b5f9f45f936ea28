# Like ../small, without an identity provider: everybody logs in by mail. It also has alerts, for the Prometheus operator.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: floodgate
resources: [../../base, values.yaml]
components:
  - ../../components/stripe
  - ../../components/one-secret
  - ../../components/mail
  - ../../components/mail-login
  - ../../components/staff-login
  - ../../components/beacon
  - ../../components/ingress
  # Remove it if you have no Prometheus operator.
  - ../../components/monitoring
patches:
  # Other components read a secret store. Here you create their Secrets yourself.
  - target: { kind: ExternalSecret }
    patch: |
      { $patch: delete, apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: { name: all } }
  # The servers run elsewhere, so there are no such pods to scrape.
  - target: { kind: PodMonitor, name: .*(postgres|rabbitmq|cert-manager).* }
    patch: |
      { $patch: delete, apiVersion: monitoring.coreos.com/v1, kind: PodMonitor, metadata: { name: servers } }
  # If your Prometheus and Alertmanager select objects by a label, name it here.
  - target: { group: monitoring.coreos.com }
    patch: |
      { apiVersion: monitoring.coreos.com/v1, kind: any, metadata: { name: all, labels: { release: monitoring } } }
replicas: [{ name: gateway, count: 2 }]
images:
  - { name: floodgate/gateway, newName: registry.example.com/floodgate/gateway, newTag: 1.4.0 }
  - { name: floodgate/promotion, newName: registry.example.com/floodgate/promotion, newTag: 1.4.0 }
  - { name: floodgate/seckill, newName: registry.example.com/floodgate/seckill, newTag: 1.4.0 }
  - { name: floodgate/order, newName: registry.example.com/floodgate/order, newTag: 1.4.0 }
  - { name: floodgate/fulfilment, newName: registry.example.com/floodgate/fulfilment, newTag: 1.4.0 }
  - { name: floodgate/notification, newName: registry.example.com/floodgate/notification, newTag: 1.4.0 }
