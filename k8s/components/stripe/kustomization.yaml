apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [network-policy.yaml, external-secret.yaml]
patches:
  - target: { kind: Deployment, name: order }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: STRIPE_SECRET_KEY_FILE, value: /run/secrets/floodgate/STRIPE_SECRET_KEY } }
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: STRIPE_WEBHOOK_SECRET_FILE, value: /run/secrets/floodgate/STRIPE_WEBHOOK_SECRET } }
      - { op: add, path: /spec/template/spec/volumes/0/projected/sources/-, value: { secret: { name: stripe-secrets } } }
replacements:
  - source: { kind: ConfigMap, name: values, fieldPath: data.paidPage }
    targets:
      - select: { kind: Deployment, name: order }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=STRIPE_RETURN_URL].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.storefront }
    targets:
      - select: { kind: Deployment, name: order }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=PUBLIC_URL].value']
