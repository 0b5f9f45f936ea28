apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  serviceName: redis
  # One; ../redis-cluster has six. A replica alone would save nothing: promoted, it may have forgotten admissions, and the fence rebuilds from Postgres all the same.
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: redis }
  template:
    metadata:
      labels: { app.kubernetes.io/name: redis, app.kubernetes.io/part-of: floodgate }
    spec:
      serviceAccountName: redis
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        seccompProfile: { type: RuntimeDefault }
      # A stop writes the last of the log.
      terminationGracePeriodSeconds: 60
      containers:
        - name: redis
          image: redis:8.2.11-bookworm
          command: [redis-server, /etc/redis/redis.conf]
          args: [--maxmemory, 3gb]
          ports:
            - { name: redis, containerPort: 6379 }
          # With redis-cli, because Redis logs an error for each TCP connection without a TLS handshake.
          # Any answer shows that Redis is alive. While it reads its log, it answers LOADING.
          startupProbe:
            exec: { command: &alive [sh, /etc/redis/ask.sh, ping] }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 150
          readinessProbe:
            exec: { command: [sh, -c, sh /etc/redis/ask.sh ping | grep -q PONG] }
            periodSeconds: 3
            timeoutSeconds: 2
          livenessProbe:
            exec: { command: *alive }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            # One thread that must never wait for the processor; twice the data for the rewriting of the log.
            requests: { cpu: '2', memory: 6Gi }
            limits: { memory: 6Gi }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: config, mountPath: /etc/redis, readOnly: true }
            - { name: auth, mountPath: /run/secrets/redis, readOnly: true }
      volumes:
        - name: config
          configMap: { name: redis-config }
        - name: auth
          secret:
            secretName: redis-auth
            defaultMode: 0440
            items: [{ key: auth.conf, path: auth.conf }]
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 20Gi } }
