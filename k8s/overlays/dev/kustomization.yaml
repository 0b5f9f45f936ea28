apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: floodgate-dev
resources: [../../base]
components:
  - ../../components/rabbitmq
  - ../../components/postgres
  - ../../components/redis
  - ../../components/sandbox-payment
images:
  - { name: floodgate/gateway, newName: floodgate/gateway, newTag: dev }
  - { name: floodgate/promotion, newName: floodgate/promotion, newTag: dev }
  - { name: floodgate/seckill, newName: floodgate/seckill, newTag: dev }
  - { name: floodgate/order, newName: floodgate/order, newTag: dev }
  - { name: floodgate/fulfilment, newName: floodgate/fulfilment, newTag: dev }
  - { name: floodgate/notification, newName: floodgate/notification, newTag: dev }
  - { name: floodgate/sandbox-payment, newName: floodgate/sandbox-payment, newTag: dev }
patches:
  # The smallest platform that is still whole: one of each, small servers, no backups.
  - target: { kind: Deployment }
    patch: |
      - { op: replace, path: /spec/replicas, value: 1 }
      - { op: replace, path: /spec/template/spec/containers/0/resources, value: { requests: { cpu: 50m, memory: 256Mi }, limits: { memory: 512Mi } } }
      - { op: replace, path: /spec/template/spec/containers/0/env/0, value: { name: NODE_ENV, value: development } }
  # Room for the process that decodes a picture.
  - target: { kind: Deployment, name: promotion }
    patch: |
      - { op: replace, path: /spec/template/spec/containers/0/resources/limits/memory, value: 1Gi }
  - target: { kind: Deployment, name: gateway }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: DEV_LOGIN, value: 'true' } }
  - target: { kind: RabbitmqCluster }
    patch: |
      - { op: replace, path: /spec/replicas, value: 1 }
      - { op: replace, path: /spec/persistence, value: { storage: 5Gi } }
      - { op: replace, path: /spec/resources, value: { requests: { cpu: 250m, memory: 1Gi }, limits: { memory: 1Gi } } }
  - target: { kind: Cluster }
    patch: |
      - { op: replace, path: /spec/instances, value: 1 }
      - { op: remove, path: /spec/postgresql/synchronous }
      - { op: replace, path: /spec/postgresql/parameters/shared_buffers, value: 256MB }
      - { op: replace, path: /spec/storage, value: { size: 5Gi } }
      - { op: remove, path: /spec/walStorage }
      - { op: replace, path: /spec/resources, value: { requests: { cpu: 250m, memory: 1Gi }, limits: { memory: 1Gi } } }
      # One server: a budget would keep its node from being drained forever.
      - { op: add, path: /spec/enablePDB, value: false }
  - target: { kind: PodDisruptionBudget, name: redis }
    patch: |
      - { op: replace, path: /spec/maxUnavailable, value: 1 }
  - target: { kind: StatefulSet, name: redis }
    patch: |
      - { op: replace, path: /spec/template/spec/containers/0/args, value: [--maxmemory, 256mb] }
      - { op: replace, path: /spec/template/spec/containers/0/resources, value: { requests: { cpu: 100m, memory: 512Mi }, limits: { memory: 512Mi } } }
