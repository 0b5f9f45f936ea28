apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# After ../stripe. The three servers run elsewhere, and their addresses and all keys are in the one Secret `floodgate`.
# Each service gets only the entries that it reads.
resources: [network-policy.yaml]
patches:
  - target: { kind: Deployment, name: gateway }
    patch: |
      - op: replace
        path: /spec/template/spec/volumes/0/projected/sources
        value:
          - secret:
              name: floodgate
              items:
                - { key: AMQP_URL, path: AMQP_URL }
                - { key: JWT_SECRET, path: JWT_SECRET }
                - { key: ENTRY_TOKEN_SECRET, path: ENTRY_TOKEN_SECRET }
                - { key: RECEIPT_SECRET, path: RECEIPT_SECRET }
  - target: { kind: Deployment, name: promotion }
    patch: |
      - op: replace
        path: /spec/template/spec/volumes/0/projected/sources
        value:
          - secret:
              name: floodgate
              items:
                - { key: AMQP_URL, path: AMQP_URL }
                - { key: DATABASE_URL, path: DATABASE_URL }
  - target: { kind: Deployment, name: seckill }
    patch: |
      - op: replace
        path: /spec/template/spec/volumes/0/projected/sources
        value:
          - secret:
              name: floodgate
              items:
                - { key: AMQP_URL, path: AMQP_URL }
                - { key: REDIS_URL, path: REDIS_URL }
  - target: { kind: Deployment, name: order }
    patch: |
      - op: replace
        path: /spec/template/spec/volumes/0/projected/sources
        value:
          - secret:
              name: floodgate
              items:
                - { key: AMQP_URL, path: AMQP_URL }
                - { key: DATABASE_URL, path: DATABASE_URL }
                - { key: CODE_KEYS, path: CODE_KEYS }
                - { key: CODE_FINGERPRINT_KEY, path: CODE_FINGERPRINT_KEY }
  - target: { kind: Deployment, name: fulfilment }
    patch: |
      - op: replace
        path: /spec/template/spec/volumes/0/projected/sources
        value:
          - secret:
              name: floodgate
              items:
                - { key: AMQP_URL, path: AMQP_URL }
                - { key: DATABASE_URL, path: DATABASE_URL }
                - { key: RECIPIENT_KEYS, path: RECIPIENT_KEYS }
  - target: { kind: Deployment, name: notification }
    patch: |
      - op: replace
        path: /spec/template/spec/volumes/0/projected/sources
        value:
          - secret:
              name: floodgate
              items:
                - { key: AMQP_URL, path: AMQP_URL }
                - { key: DATABASE_URL, path: DATABASE_URL }
                - { key: ALERTS_SECRET, path: ALERTS_SECRET }
  # Entries that may be missing: Stripe's keys, and the authorities of the certificates of Postgres and Redis.
  - target: { kind: Deployment, name: order }
    patch: |
      - op: add
        path: /spec/template/spec/volumes/0/projected/sources/-
        value:
          secret:
            name: floodgate
            optional: true
            items:
              - { key: STRIPE_SECRET_KEY, path: STRIPE_SECRET_KEY }
              - { key: STRIPE_WEBHOOK_SECRET, path: STRIPE_WEBHOOK_SECRET }
  - target: { kind: Deployment, name: promotion|order|fulfilment|notification }
    patch: |
      - op: add
        path: /spec/template/spec/volumes/0/projected/sources/-
        value: { secret: { name: floodgate, optional: true, items: [{ key: postgres-ca.crt, path: postgres-ca.crt }] } }
  - target: { kind: Deployment, name: seckill }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: REDIS_CLUSTER, value: 'false' } }
      - op: add
        path: /spec/template/spec/volumes/0/projected/sources/-
        value: { secret: { name: floodgate, optional: true, items: [{ key: redis-ca.crt, path: redis-ca.crt }] } }
replacements:
  - source: { kind: ConfigMap, name: values, fieldPath: data.serversNetwork }
    targets:
      [{ select: { kind: NetworkPolicy, name: services-to-servers }, fieldPaths: [spec.egress.0.to.0.ipBlock.cidr] }]
  - source: { kind: ConfigMap, name: values, fieldPath: data.redisIsCluster }
    targets:
      - select: { kind: Deployment, name: seckill }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=REDIS_CLUSTER].value']
