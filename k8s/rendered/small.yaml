# sources 0f0910d075cb7628265de8960a5b3635354b175c697df0aa2c709c25d64d07ba, rendered b5cbba0e0917ebb7a478775df867adc9ac8986f91aa1e062c14510a4dbb7522d, Kustomize v5.5.0
apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: floodgate
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate
spec:
  ports:
  - name: internal
    port: 9464
    targetPort: internal
  selector:
    app.kubernetes.io/name: fulfilment
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate
spec:
  ports:
  - appProtocol: http
    name: http
    port: 80
    targetPort: http
  - name: internal
    port: 9464
    targetPort: internal
  selector:
    app.kubernetes.io/name: gateway
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate
spec:
  ports:
  - name: internal
    port: 9464
    targetPort: internal
  selector:
    app.kubernetes.io/name: notification
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate
spec:
  ports:
  - name: internal
    port: 9464
    targetPort: internal
  selector:
    app.kubernetes.io/name: order
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate
spec:
  ports:
  - name: internal
    port: 9464
    targetPort: internal
  selector:
    app.kubernetes.io/name: promotion
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate
spec:
  ports:
  - name: internal
    port: 9464
    targetPort: internal
  selector:
    app.kubernetes.io/name: seckill
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate
spec:
  replicas: 2
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: fulfilment
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/name: fulfilment
        app.kubernetes.io/part-of: floodgate
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - node
        - --max-semi-space-size=2
        - main.js
        env:
        - name: NODE_ENV
          value: production
        - name: NAMESPACE
          value: floodgate
        - name: INTERNAL_HOST
          value: 0.0.0.0
        - name: INTERNAL_PORT
          value: "9464"
        - name: FALLBACK_URLS
          value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
        - name: OUTBOUND_PORTS
          value: "443"
        - name: AMQP_URL_FILE
          value: /run/secrets/floodgate/AMQP_URL
        - name: DATABASE_URL_FILE
          value: /run/secrets/floodgate/DATABASE_URL
        - name: RECIPIENT_KEYS_FILE
          value: /run/secrets/floodgate/RECIPIENT_KEYS
        image: registry.example.com/floodgate/fulfilment:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 10
          timeoutSeconds: 3
        name: fulfilment
        ports:
        - containerPort: 9464
          name: internal
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: internal
          periodSeconds: 3
          timeoutSeconds: 2
        resources:
          limits:
            memory: 256Mi
          requests:
            cpu: 100m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 30
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 2
        volumeMounts:
        - mountPath: /run/secrets/floodgate
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: fulfilment
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: fulfilment
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: fulfilment
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: AMQP_URL
                path: AMQP_URL
              - key: DATABASE_URL
                path: DATABASE_URL
              - key: RECIPIENT_KEYS
                path: RECIPIENT_KEYS
              name: floodgate
          - secret:
              items:
              - key: postgres-ca.crt
                path: postgres-ca.crt
              name: floodgate
              optional: true
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate
spec:
  replicas: 2
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: gateway
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gateway
        app.kubernetes.io/part-of: floodgate
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: NODE_ENV
          value: production
        - name: NAMESPACE
          value: floodgate
        - name: INTERNAL_HOST
          value: 0.0.0.0
        - name: INTERNAL_PORT
          value: "9464"
        - name: HOST
          value: 0.0.0.0
        - name: PORT
          value: "8080"
        - name: TRUSTED_PROXIES
          value: 10.0.0.0/8
        - name: FALLBACK_URLS
          value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
        - name: AMQP_URL_FILE
          value: /run/secrets/floodgate/AMQP_URL
        - name: JWT_SECRET_FILE
          value: /run/secrets/floodgate/JWT_SECRET
        - name: ENTRY_TOKEN_SECRET_FILE
          value: /run/secrets/floodgate/ENTRY_TOKEN_SECRET
        - name: RECEIPT_SECRET_FILE
          value: /run/secrets/floodgate/RECEIPT_SECRET
        - name: JWT_DEFAULT_ROLE
          value: buyer
        - name: JWKS_URL
          value: https://id.example.com/keys
        - name: JWT_ISSUER
          value: https://id.example.com/
        - name: LOGIN_ISSUER
          value: https://id.example.com/
        - name: JWT_AUDIENCE
          value: floodgate-storefront
        - name: JWT_ROLES_CLAIM
          value: roles
        - name: JWT_MERCHANT_CLAIM
          value: merchant
        - name: JWT_MAIL_CLAIM
          value: email
        - name: LOGIN_CLIENT_ID
          value: floodgate-storefront
        - name: LOGIN_SCOPE
          value: openid email offline_access
        - name: PUBLIC_URL
          value: https://shop.example.com
        - name: REDIRECT_HTTP
          value: "true"
        - name: MERCHANT_HOST
          value: shop.example.com
        - name: CONSOLE_HOST
          value: operators.example.com
        - name: CONSOLE_NETWORKS
          value: 198.51.100.0/24
        - name: CORS_ORIGINS
          value: https://www.example.com
        image: registry.example.com/floodgate/gateway:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 10
          timeoutSeconds: 3
        name: gateway
        ports:
        - containerPort: 8080
          name: http
        - containerPort: 9464
          name: internal
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: internal
          periodSeconds: 3
          timeoutSeconds: 2
        resources:
          limits:
            memory: 1536Mi
          requests:
            cpu: 1
            memory: 1536Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 30
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 2
        volumeMounts:
        - mountPath: /run/secrets/floodgate
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: gateway
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: gateway
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: gateway
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: AMQP_URL
                path: AMQP_URL
              - key: JWT_SECRET
                path: JWT_SECRET
              - key: ENTRY_TOKEN_SECRET
                path: ENTRY_TOKEN_SECRET
              - key: RECEIPT_SECRET
                path: RECEIPT_SECRET
              name: floodgate
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate
spec:
  replicas: 2
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: notification
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/name: notification
        app.kubernetes.io/part-of: floodgate
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: NODE_ENV
          value: production
        - name: NAMESPACE
          value: floodgate
        - name: INTERNAL_HOST
          value: 0.0.0.0
        - name: INTERNAL_PORT
          value: "9464"
        - name: FALLBACK_URLS
          value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
        - name: OUTBOUND_PORTS
          value: 443,465,587
        - name: AMQP_URL_FILE
          value: /run/secrets/floodgate/AMQP_URL
        - name: DATABASE_URL_FILE
          value: /run/secrets/floodgate/DATABASE_URL
        - name: ALERTS_SECRET_FILE
          value: /run/secrets/floodgate/ALERTS_SECRET
        image: registry.example.com/floodgate/notification:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 10
          timeoutSeconds: 3
        name: notification
        ports:
        - containerPort: 9464
          name: internal
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: internal
          periodSeconds: 3
          timeoutSeconds: 2
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 250m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 30
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 2
        volumeMounts:
        - mountPath: /run/secrets/floodgate
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: notification
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: notification
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: notification
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: AMQP_URL
                path: AMQP_URL
              - key: DATABASE_URL
                path: DATABASE_URL
              - key: ALERTS_SECRET
                path: ALERTS_SECRET
              name: floodgate
          - secret:
              items:
              - key: postgres-ca.crt
                path: postgres-ca.crt
              name: floodgate
              optional: true
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate
spec:
  replicas: 2
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: order
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/name: order
        app.kubernetes.io/part-of: floodgate
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: NODE_ENV
          value: production
        - name: NAMESPACE
          value: floodgate
        - name: INTERNAL_HOST
          value: 0.0.0.0
        - name: INTERNAL_PORT
          value: "9464"
        - name: FALLBACK_URLS
          value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
        - name: AMQP_URL_FILE
          value: /run/secrets/floodgate/AMQP_URL
        - name: DATABASE_URL_FILE
          value: /run/secrets/floodgate/DATABASE_URL
        - name: CODE_KEYS_FILE
          value: /run/secrets/floodgate/CODE_KEYS
        - name: CODE_FINGERPRINT_KEY_FILE
          value: /run/secrets/floodgate/CODE_FINGERPRINT_KEY
        - name: STRIPE_SECRET_KEY_FILE
          value: /run/secrets/floodgate/STRIPE_SECRET_KEY
        - name: STRIPE_WEBHOOK_SECRET_FILE
          value: /run/secrets/floodgate/STRIPE_WEBHOOK_SECRET
        - name: STRIPE_RETURN_URL
          value: https://shop.example.com/
        - name: WITNESS_URLS
          value: http://timestamp.digicert.com,http://timestamp.sectigo.com
        image: registry.example.com/floodgate/order:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 10
          timeoutSeconds: 3
        name: order
        ports:
        - containerPort: 9464
          name: internal
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: internal
          periodSeconds: 3
          timeoutSeconds: 2
        resources:
          limits:
            memory: 768Mi
          requests:
            cpu: 500m
            memory: 768Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 30
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 2
        volumeMounts:
        - mountPath: /run/secrets/floodgate
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: order
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: order
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: order
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: AMQP_URL
                path: AMQP_URL
              - key: DATABASE_URL
                path: DATABASE_URL
              - key: CODE_KEYS
                path: CODE_KEYS
              - key: CODE_FINGERPRINT_KEY
                path: CODE_FINGERPRINT_KEY
              name: floodgate
          - secret:
              items:
              - key: STRIPE_SECRET_KEY
                path: STRIPE_SECRET_KEY
              - key: STRIPE_WEBHOOK_SECRET
                path: STRIPE_WEBHOOK_SECRET
              name: floodgate
              optional: true
          - secret:
              items:
              - key: postgres-ca.crt
                path: postgres-ca.crt
              name: floodgate
              optional: true
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate
spec:
  replicas: 2
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: promotion
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/name: promotion
        app.kubernetes.io/part-of: floodgate
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: NODE_ENV
          value: production
        - name: NAMESPACE
          value: floodgate
        - name: INTERNAL_HOST
          value: 0.0.0.0
        - name: INTERNAL_PORT
          value: "9464"
        - name: FALLBACK_URLS
          value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
        - name: AMQP_URL_FILE
          value: /run/secrets/floodgate/AMQP_URL
        - name: DATABASE_URL_FILE
          value: /run/secrets/floodgate/DATABASE_URL
        image: registry.example.com/floodgate/promotion:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 10
          timeoutSeconds: 3
        name: promotion
        ports:
        - containerPort: 9464
          name: internal
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: internal
          periodSeconds: 3
          timeoutSeconds: 2
        resources:
          limits:
            memory: 1Gi
          requests:
            cpu: 250m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 30
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 2
        volumeMounts:
        - mountPath: /run/secrets/floodgate
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: promotion
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: promotion
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: promotion
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: AMQP_URL
                path: AMQP_URL
              - key: DATABASE_URL
                path: DATABASE_URL
              name: floodgate
          - secret:
              items:
              - key: postgres-ca.crt
                path: postgres-ca.crt
              name: floodgate
              optional: true
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate
spec:
  replicas: 2
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: seckill
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/name: seckill
        app.kubernetes.io/part-of: floodgate
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: NODE_ENV
          value: production
        - name: NAMESPACE
          value: floodgate
        - name: INTERNAL_HOST
          value: 0.0.0.0
        - name: INTERNAL_PORT
          value: "9464"
        - name: FALLBACK_URLS
          value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
        - name: AMQP_URL_FILE
          value: /run/secrets/floodgate/AMQP_URL
        - name: REDIS_URL_FILE
          value: /run/secrets/floodgate/REDIS_URL
        - name: REDIS_CLUSTER
          value: "false"
        - name: BEACON_URLS
          value: https://api.drand.sh,https://api2.drand.sh,https://drand.cloudflare.com
        image: registry.example.com/floodgate/seckill:1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 10
          timeoutSeconds: 3
        name: seckill
        ports:
        - containerPort: 9464
          name: internal
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: internal
          periodSeconds: 3
          timeoutSeconds: 2
        resources:
          limits:
            memory: 768Mi
          requests:
            cpu: 1
            memory: 768Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 30
          httpGet:
            path: /livez
            port: internal
          periodSeconds: 2
        volumeMounts:
        - mountPath: /run/secrets/floodgate
          name: secrets
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: seckill
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: seckill
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: seckill
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: secrets
        projected:
          defaultMode: 288
          sources:
          - secret:
              items:
              - key: AMQP_URL
                path: AMQP_URL
              - key: REDIS_URL
                path: REDIS_URL
              name: floodgate
          - secret:
              items:
              - key: redis-ca.crt
                path: redis-ca.crt
              name: floodgate
              optional: true
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: fulfilment
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: gateway
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: notification
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: order
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: promotion
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: seckill
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: edge
  namespace: floodgate
spec:
  ingressClassName: traefik
  rules:
  - host: shop.example.com
    http:
      paths:
      - backend:
          service:
            name: gateway
            port:
              name: http
        path: /
        pathType: Prefix
  - host: operators.example.com
    http:
      paths:
      - backend:
          service:
            name: gateway
            port:
              name: http
        path: /
        pathType: Prefix
  tls:
  - hosts:
    - shop.example.com
    - operators.example.com
    secretName: edge-certificate
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
  name: allow-dns
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  podSelector: {}
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
  name: default-deny
  namespace: floodgate
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
  name: fallback-in
  namespace: floodgate
spec:
  ingress:
  - from:
    - podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - gateway
          - promotion
          - seckill
          - order
          - fulfilment
          - notification
    ports:
    - port: 9464
      protocol: TCP
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - promotion
      - seckill
      - order
      - fulfilment
      - notification
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
  name: fallback-out
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 9464
      protocol: TCP
    to:
    - podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - promotion
          - seckill
          - order
          - fulfilment
          - notification
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - gateway
      - promotion
      - seckill
      - order
      - fulfilment
      - notification
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 5672
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: rabbitmq
  - ports:
    - port: 5432
      protocol: TCP
    to:
    - podSelector:
        matchExpressions:
        - key: cnpg.io/cluster
          operator: Exists
  - ports:
    - port: 443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.0.0.0/8
        - 100.64.0.0/10
        - 172.16.0.0/12
        - 192.168.0.0/16
        - 169.254.0.0/16
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9464
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: fulfilment
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 5672
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: rabbitmq
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9464
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: envoy-gateway-system
    ports:
    - port: 8080
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gateway
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gateway-to-identity
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.0.0.0/8
        - 172.16.0.0/12
        - 192.168.0.0/16
        - 169.254.0.0/16
    - ipBlock:
        cidr: 10.0.0.0/32
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gateway
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ingress-to-gateway
  namespace: floodgate
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: traefik
    - ipBlock:
        cidr: 10.0.0.0/32
    ports:
    - port: 8080
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gateway
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 5672
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: rabbitmq
  - ports:
    - port: 5432
      protocol: TCP
    to:
    - podSelector:
        matchExpressions:
        - key: cnpg.io/cluster
          operator: Exists
  - ports:
    - port: 443
      protocol: TCP
    - port: 465
      protocol: TCP
    - port: 587
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.0.0.0/8
        - 100.64.0.0/10
        - 172.16.0.0/12
        - 192.168.0.0/16
        - 169.254.0.0/16
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9464
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notification
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 5672
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: rabbitmq
  - ports:
    - port: 5432
      protocol: TCP
    to:
    - podSelector:
        matchExpressions:
        - key: cnpg.io/cluster
          operator: Exists
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9464
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-to-stripe
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.0.0.0/8
        - 172.16.0.0/12
        - 192.168.0.0/16
        - 169.254.0.0/16
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-to-witness
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 80
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.0.0.0/8
        - 100.64.0.0/10
        - 172.16.0.0/12
        - 192.168.0.0/16
        - 169.254.0.0/16
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 5672
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: rabbitmq
  - ports:
    - port: 5432
      protocol: TCP
    to:
    - podSelector:
        matchExpressions:
        - key: cnpg.io/cluster
          operator: Exists
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9464
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: promotion
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 5672
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: rabbitmq
  - ports:
    - port: 6379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: redis
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9464
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: seckill
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: seckill-to-beacon
  namespace: floodgate
spec:
  egress:
  - ports:
    - port: 443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.0.0.0/8
        - 172.16.0.0/12
        - 192.168.0.0/16
        - 169.254.0.0/16
  podSelector:
    matchLabels:
      app.kubernetes.io/name: seckill
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: services-to-servers
  namespace: floodgate
spec:
  egress:
  - to:
    - ipBlock:
        cidr: 10.20.0.0/16
  podSelector:
    matchLabels:
      app.kubernetes.io/part-of: floodgate
  policyTypes:
  - Egress
