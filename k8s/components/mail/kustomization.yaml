apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# Buyers get mails, at the address in their tokens. Without this component, messages to buyers are only in the log of the notification service.
resources: [mail-server.yaml]
patches:
  - target: { kind: Deployment, name: notification }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: SMTP_URL_FILE, value: /run/secrets/floodgate/SMTP_URL } }
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: BUYER_MAIL, value: '{mail}' } }
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: PUBLIC_URL, value: 'https://shop.example.com' } }
      - { op: add, path: /spec/template/spec/volumes/0/projected/sources/-, value: { secret: { name: mail-secrets } } }
replacements:
  # Also without ../identity, because a shop's own tokens have addresses too.
  - source: { kind: ConfigMap, name: values, fieldPath: data.mailClaim }
    targets:
      - select: { kind: Deployment, name: gateway }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=JWT_MAIL_CLAIM].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.shopHost }
    targets:
      - select: { kind: Deployment, name: notification }
        options: { delimiter: /, index: 2 }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=PUBLIC_URL].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.ordersPage }
    targets:
      - select: { kind: Deployment, name: notification }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=ORDER_LINK].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.buyerTimeZone }
    targets:
      - select: { kind: Deployment, name: notification }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=BUYER_TIME_ZONE].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.mailFrom }
    targets:
      - select: { kind: Deployment, name: notification }
        options: { create: true }
        fieldPaths: ['spec.template.spec.containers.0.env.[name=MAIL_FROM].value']
  - source: { kind: ConfigMap, name: values, fieldPath: data.mailNetwork }
    targets:
      [{ select: { kind: NetworkPolicy, name: notification-to-mail }, fieldPaths: [spec.egress.0.to.0.ipBlock.cidr] }]
