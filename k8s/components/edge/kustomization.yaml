apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [route.yaml]
patches:
  - target: { kind: Deployment, name: gateway }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: PUBLIC_URL, value: 'https://shop.example.com' } }
replacements:
  - source: { kind: ConfigMap, name: values, fieldPath: data.shopHost }
    targets:
      - select: { kind: Deployment, name: gateway }
        options: { delimiter: /, index: 2 }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=PUBLIC_URL].value']
      - { select: { kind: Gateway, name: edge }, fieldPaths: ['spec.listeners.[name=https].hostname'] }
      - { select: { kind: HTTPRoute, name: gateway }, fieldPaths: [spec.hostnames.0] }
      - { select: { kind: HTTPRoute, name: partners }, fieldPaths: [spec.hostnames.0] }
  - source: { kind: ConfigMap, name: values, fieldPath: data.operatorsHost }
    targets:
      - { select: { kind: Gateway, name: edge }, fieldPaths: ['spec.listeners.[name=operators].hostname'] }
      - { select: { kind: HTTPRoute, name: operators }, fieldPaths: [spec.hostnames.0] }
      - select: { kind: Deployment, name: gateway }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=CONSOLE_HOST].value']
        options: { create: true }
  - source: { kind: ConfigMap, name: values, fieldPath: data.operatorsNetwork }
    targets:
      - select: { kind: SecurityPolicy, name: operators }
        fieldPaths: [spec.authorization.rules.0.principal.clientCIDRs.0]
  - source: { kind: ConfigMap, name: values, fieldPath: data.trustedProxies }
    targets:
      - select: { kind: Deployment, name: gateway }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=TRUSTED_PROXIES].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.otherOrigins }
    targets:
      - select: { kind: Deployment, name: gateway }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=CORS_ORIGINS].value']
        options: { create: true }
