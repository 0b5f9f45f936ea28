# Two cells behind one edge. A cell is a whole installation with servers of its own, for some of the merchants.
# The host name chooses the cell. To add one, copy a folder, and change its namespace and its values.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [edge.yaml, north, south]
images:
  - { name: floodgate/gateway, newName: registry.example.com/floodgate/gateway, newTag: 1.4.0 }
  - { name: floodgate/promotion, newName: registry.example.com/floodgate/promotion, newTag: 1.4.0 }
  - { name: floodgate/seckill, newName: registry.example.com/floodgate/seckill, newTag: 1.4.0 }
  - { name: floodgate/order, newName: registry.example.com/floodgate/order, newTag: 1.4.0 }
  - { name: floodgate/fulfilment, newName: registry.example.com/floodgate/fulfilment, newTag: 1.4.0 }
  - { name: floodgate/notification, newName: registry.example.com/floodgate/notification, newTag: 1.4.0 }
