# A trial with its own servers, simulated payments and logins without a password. Add image.repository.
trial: { enabled: true }
ingress: { enabled: false }
stripe: { enabled: false }
mail: { enabled: false }
test: { publicUrl: false }
services:
  gateway:
    replicas: 1
    saleReplicas: 2
    resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 448Mi } }
  promotion:
    replicas: 1
    resources: { requests: { cpu: 50m, memory: 192Mi }, limits: { memory: 640Mi } }
  seckill:
    replicas: 1
    saleReplicas: 1
    resources: { requests: { cpu: 50m, memory: 192Mi }, limits: { memory: 320Mi } }
  order:
    replicas: 1
    resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 448Mi } }
  fulfilment:
    replicas: 1
    resources: { requests: { cpu: 50m, memory: 128Mi }, limits: { memory: 256Mi } }
  notification:
    replicas: 1
    resources: { requests: { cpu: 50m, memory: 128Mi }, limits: { memory: 256Mi } }
