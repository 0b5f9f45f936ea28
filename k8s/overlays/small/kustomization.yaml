# Production without any operator: the six services, an Ingress and one Secret. Postgres, RabbitMQ and Redis run elsewhere.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: floodgate
resources: [../../base, values.yaml]
components:
  - ../../components/identity
  - ../../components/identity-scope
  - ../../components/stripe
  - ../../components/one-secret
  - ../../components/beacon
  - ../../components/ingress
patches:
  # Other components read a secret store. Here you create their Secrets yourself.
  - target: { kind: ExternalSecret }
    patch: |
      { $patch: delete, apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: { name: all } }
replicas: [{ name: gateway, count: 2 }]
images:
  - { name: floodgate/gateway, newName: registry.example.com/floodgate/gateway, newTag: 1.4.0 }
  - { name: floodgate/promotion, newName: registry.example.com/floodgate/promotion, newTag: 1.4.0 }
  - { name: floodgate/seckill, newName: registry.example.com/floodgate/seckill, newTag: 1.4.0 }
  - { name: floodgate/order, newName: registry.example.com/floodgate/order, newTag: 1.4.0 }
  - { name: floodgate/fulfilment, newName: registry.example.com/floodgate/fulfilment, newTag: 1.4.0 }
  - { name: floodgate/notification, newName: registry.example.com/floodgate/notification, newTag: 1.4.0 }
