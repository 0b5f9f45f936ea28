apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# After ../managed-redis, if Redis has an authority of its own, as Memorystore does.
# Name it in the address: rediss://…?sslrootcert=/run/secrets/floodgate/redis-ca.crt
patches:
  - target: { kind: ExternalSecret, name: redis-auth }
    patch: |
      - { op: add, path: /spec/data/-, value: { secretKey: ca.crt, remoteRef: { key: floodgate/redis, property: CA } } }
  - target: { kind: Deployment, name: seckill }
    patch: |
      - { op: add, path: /spec/template/spec/volumes/0/projected/sources/-, value: { secret: { name: redis-auth, items: [{ key: ca.crt, path: redis-ca.crt }] } } }
