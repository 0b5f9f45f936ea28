apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# In place of ../edge and ../merchants: any ingress controller. An Ingress has no standard rules for networks, so the gateway checks them.
resources: [ingress.yaml]
patches:
  - target: { kind: Deployment, name: gateway }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: PUBLIC_URL, value: 'https://shop.example.com' } }
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: REDIRECT_HTTP, value: 'true' } }
replacements:
  - source: { kind: ConfigMap, name: values, fieldPath: data.shopHost }
    targets:
      - select: { kind: Deployment, name: gateway }
        options: { delimiter: /, index: 2 }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=PUBLIC_URL].value']
      - { select: { kind: Ingress }, fieldPaths: [spec.tls.0.hosts.0, spec.rules.0.host] }
      - select: { kind: Deployment, name: gateway }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=MERCHANT_HOST].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.operatorsHost }
    targets:
      - { select: { kind: Ingress }, fieldPaths: [spec.tls.0.hosts.1, spec.rules.1.host] }
      - select: { kind: Deployment, name: gateway }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=CONSOLE_HOST].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.operatorsNetwork }
    targets:
      - select: { kind: Deployment, name: gateway }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=CONSOLE_NETWORKS].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.trustedProxies }
    targets:
      - select: { kind: Deployment, name: gateway }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=TRUSTED_PROXIES].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.otherOrigins }
    targets:
      - select: { kind: Deployment, name: gateway }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=CORS_ORIGINS].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.ingressClass }
    targets: [{ select: { kind: Ingress }, fieldPaths: [spec.ingressClassName] }]
  - source: { kind: ConfigMap, name: values, fieldPath: data.ingressNamespace }
    targets:
      - select: { kind: NetworkPolicy, name: ingress-to-gateway }
        fieldPaths: ['spec.ingress.0.from.0.namespaceSelector.matchLabels.[kubernetes.io/metadata.name]']
  - source: { kind: ConfigMap, name: values, fieldPath: data.ingressNetwork }
    targets:
      [{ select: { kind: NetworkPolicy, name: ingress-to-gateway }, fieldPaths: [spec.ingress.0.from.1.ipBlock.cidr] }]
