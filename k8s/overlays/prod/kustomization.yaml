# One environment: this list says what it consists of, and values.yaml has its addresses. To make another one, copy the folder.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: floodgate
resources: [../../base, values.yaml]
components:
  - ../../components/rabbitmq
  - ../../components/postgres
  - ../../components/backups
  - ../../components/redis
  - ../../components/redis-cluster
  - ../../components/external-secrets
  - ../../components/tls
  - ../../components/identity
  - ../../components/identity-scope
  - ../../components/stripe
  - ../../components/beacon
  - ../../components/autoscaling
  - ../../components/pre-scaling
  - ../../components/priority
  - ../../components/edge
  - ../../components/monitoring
  - ../../components/private-registry
transformers: [../../names]
images:
  - { name: floodgate/gateway, newName: registry.example.com/floodgate/gateway, newTag: 1.4.0 }
  - { name: floodgate/promotion, newName: registry.example.com/floodgate/promotion, newTag: 1.4.0 }
  - { name: floodgate/seckill, newName: registry.example.com/floodgate/seckill, newTag: 1.4.0 }
  - { name: floodgate/order, newName: registry.example.com/floodgate/order, newTag: 1.4.0 }
  - { name: floodgate/fulfilment, newName: registry.example.com/floodgate/fulfilment, newTag: 1.4.0 }
  - { name: floodgate/notification, newName: registry.example.com/floodgate/notification, newTag: 1.4.0 }
