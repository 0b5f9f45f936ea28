apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: postgres
  labels: { app.kubernetes.io/component: database }
  annotations:
    # Argo CD and Flux never delete a database, also if it was replaced by a restored one.
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  instances: 3
  # Not a tag without a suffix (an old Debian) or with `system`: CloudNativePG removes these images.
  imageName: ghcr.io/cloudnative-pg/postgresql:17.12-standard-trixie
  affinity: { podAntiAffinityType: required, topologyKey: kubernetes.io/hostname }
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
      labelSelector: { matchLabels: { cnpg.io/cluster: postgres } }
  # By default, a server that stops waits three minutes for its clients to leave. But the services keep their connections.
  smartShutdownTimeout: 2
  # A commit that was answered is on two machines: what the arbiter decided survives the loss of one.
  postgresql:
    synchronous: { method: any, number: 1, dataDurability: required }
    parameters:
      # For every instance that autoscaling allows, and one more of each in an update.
      max_connections: '400'
      shared_buffers: 2GB
      idle_in_transaction_session_timeout: 30s
  bootstrap:
    initdb: { database: floodgate, owner: floodgate }
  storage: { size: 100Gi }
  walStorage: { size: 50Gi }
  resources:
    requests: { cpu: '2', memory: 8Gi }
    limits: { memory: 8Gi }
