apiVersion: apps/v1
kind: Deployment
metadata:
  name: promotion
spec:
  replicas: 2
  revisionHistoryLimit: 5
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels: { app.kubernetes.io/name: promotion }
  template:
    spec:
      serviceAccountName: promotion
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      # More than preStop and the ten seconds within which a service drains or gives up.
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/name: promotion } }
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/name: promotion } }
      containers:
        - name: promotion
          image: floodgate/promotion
          ports:
            - { name: internal, containerPort: 9464 }
          env:
            - { name: NODE_ENV, value: production }
            - { name: NAMESPACE, value: floodgate }
            - { name: INTERNAL_HOST, value: 0.0.0.0 }
            - { name: INTERNAL_PORT, value: '9464' }
            - name: FALLBACK_URLS
              value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
            - { name: AMQP_URL_FILE, value: /run/secrets/floodgate/AMQP_URL }
            - { name: DATABASE_URL_FILE, value: /run/secrets/floodgate/DATABASE_URL }
          # Alive from the first moment on; ready once everything that this instance itself needs is there.
          startupProbe:
            httpGet: { path: /livez, port: internal }
            periodSeconds: 2
            failureThreshold: 30
          readinessProbe:
            httpGet: { path: /readyz, port: internal }
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet: { path: /livez, port: internal }
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          lifecycle:
            # While this pod leaves the endpoints it still takes requests; a SIGTERM at once would refuse them.
            preStop: { sleep: { seconds: 5 } }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            # No limit of processor time: throttling at the opening second is the outage that the limit was to prevent.
            requests: { cpu: 250m, memory: 512Mi }
            # The process that decodes an uploaded picture needs up to 400 MB more, for some seconds.
            limits: { memory: 1Gi }
          volumeMounts:
            - { name: secrets, mountPath: /run/secrets/floodgate, readOnly: true }
      volumes:
        - name: secrets
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: rabbitmq-default-user # made by the operator
                  items: [{ key: connection_string, path: AMQP_URL }]
              - secret:
                  name: postgres-app # made by the operator
                  items: [{ key: uri, path: DATABASE_URL }]
