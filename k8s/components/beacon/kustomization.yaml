apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# Draws use the public beacon drand, and public time-stamping authorities witness the lists of raffles: docs/build/raffle.md.
resources: [network-policy.yaml]
patches:
  - target: { kind: Deployment, name: seckill }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: BEACON_URLS, value: 'https://api.drand.sh,https://api2.drand.sh,https://drand.cloudflare.com' } }
  - target: { kind: Deployment, name: order }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: WITNESS_URLS, value: 'http://timestamp.digicert.com,http://timestamp.sectigo.com' } }
