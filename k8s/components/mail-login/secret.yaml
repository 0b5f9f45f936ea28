apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: mail-login-secrets
spec:
  refreshInterval: 1h
  secretStoreRef: { kind: ClusterSecretStore, name: floodgate }
  target: { name: mail-login-secrets }
  data:
    - { secretKey: MAIL_LOGIN_SECRET, remoteRef: { key: floodgate/mail-login, property: MAIL_LOGIN_SECRET } }
