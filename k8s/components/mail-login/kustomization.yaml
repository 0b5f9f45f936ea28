apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# After ../mail. Buyers log in with a code in a mail. It works with and without ../identity.
resources: [secret.yaml]
patches:
  - target: { kind: Deployment, name: gateway }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: MAIL_LOGIN_SECRET_FILE, value: /run/secrets/floodgate/MAIL_LOGIN_SECRET } }
      - { op: add, path: /spec/template/spec/volumes/0/projected/sources/-, value: { secret: { name: mail-login-secrets } } }
