# An environment like ../prod, but its three servers are managed services, buyers get mails, everybody can log in by mail, and merchants work from every network.
# Without `tls`, which makes certificates for our own servers.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: floodgate-managed
resources: [../../base, values.yaml]
components:
  - ../../components/external-secrets
  - ../../components/identity
  - ../../components/identity-scope
  - ../../components/stripe
  - ../../components/mail
  - ../../components/mail-login
  - ../../components/staff-login
  - ../../components/beacon
  - ../../components/autoscaling
  - ../../components/pre-scaling
  - ../../components/managed-rabbitmq
  - ../../components/managed-postgres
  - ../../components/managed-redis
  - ../../components/edge
  - ../../components/merchants
  - ../../components/private-registry
transformers: [../../names]
images:
  - { name: floodgate/gateway, newName: registry.example.com/floodgate/gateway, newTag: 1.4.0 }
  - { name: floodgate/promotion, newName: registry.example.com/floodgate/promotion, newTag: 1.4.0 }
  - { name: floodgate/seckill, newName: registry.example.com/floodgate/seckill, newTag: 1.4.0 }
  - { name: floodgate/order, newName: registry.example.com/floodgate/order, newTag: 1.4.0 }
  - { name: floodgate/fulfilment, newName: registry.example.com/floodgate/fulfilment, newTag: 1.4.0 }
  - { name: floodgate/notification, newName: registry.example.com/floodgate/notification, newTag: 1.4.0 }
