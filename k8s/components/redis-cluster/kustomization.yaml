apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
# Beside ../redis, which it makes three masters with a replica each: each sale is on one of them, and other sales continue if that one fails.
configMapGenerator:
  - name: redis-join
    files: [join.sh]
patches:
  - target: { kind: StatefulSet, name: redis }
    patch: |
      - { op: replace, path: /spec/replicas, value: 6 }
      - { op: add, path: /spec/podManagementPolicy, value: Parallel }
      - op: replace
        path: /spec/template/spec/containers/0/args
        value:
          - --maxmemory
          - 3gb
          - --cluster-enabled
          - 'yes'
          - --cluster-node-timeout
          - '5000'
          # Who has lost a third of the slots goes on with the others.
          - --cluster-require-full-coverage
          - 'no'
          # Addresses change with every restart of a pod, names do not.
          - --cluster-announce-hostname
          - $(POD_NAME).redis
          - --cluster-preferred-endpoint-type
          - hostname
          # join.sh reads it, to give each master a replica in another zone.
          - --cluster-announce-human-nodename
          - $(ZONE)
      - op: add
        path: /spec/template/spec/containers/0/env
        value:
          - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
          # Kubernetes copies this label from the node since 1.35. Without it, the zone is empty.
          - { name: ZONE, valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } } }
      - { op: add, path: /spec/template/spec/containers/0/ports/-, value: { name: cluster, containerPort: 16379 } }
      - op: add
        path: /spec/template/spec/containers/-
        value:
          name: join
          image: redis:8.2.11-bookworm
          command: [sh, /etc/redis-join/join.sh, $(POD_NAME)]
          env: [{ name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 10m, memory: 32Mi }
            limits: { memory: 32Mi }
          volumeMounts:
            - { name: join, mountPath: /etc/redis-join, readOnly: true }
            - { name: config, mountPath: /etc/redis, readOnly: true }
            - { name: auth, mountPath: /run/secrets/redis, readOnly: true }
      - { op: add, path: /spec/template/spec/volumes/-, value: { name: join, configMap: { name: redis-join } } }
      # Each on a node of its own, so that no node has a master and its replica.
      - op: add
        path: /spec/template/spec/affinity
        value:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector: { matchLabels: { app.kubernetes.io/name: redis } }
      - op: add
        path: /spec/template/spec/topologySpreadConstraints
        value:
          - { maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app.kubernetes.io/name: redis } } }
  - target: { kind: Service, name: redis }
    patch: |
      # They have to find each other before they are ready.
      - { op: add, path: /spec/publishNotReadyAddresses, value: true }
  - target: { kind: PodDisruptionBudget, name: redis }
    patch: |
      - { op: replace, path: /spec/maxUnavailable, value: 1 }
  - target: { kind: NetworkPolicy, name: redis }
    patch: |
      - { op: add, path: /spec/ingress/-, value: { from: [{ podSelector: { matchLabels: { app.kubernetes.io/name: redis } } }], ports: [{ protocol: TCP, port: 6379 }, { protocol: TCP, port: 16379 }] } }
      - { op: add, path: /spec/egress, value: [{ to: [{ podSelector: { matchLabels: { app.kubernetes.io/name: redis } } }], ports: [{ protocol: TCP, port: 6379 }, { protocol: TCP, port: 16379 }] }] }
  - target: { kind: Deployment, name: seckill }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: REDIS_CLUSTER, value: 'true' } }
