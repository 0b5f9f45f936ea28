# sources 0f0910d075cb7628265de8960a5b3635354b175c697df0aa2c709c25d64d07ba, rendered 530ae4c70dbb697ffd0b97ae67b5313918d17820048a760e264e386815099c05, Kustomize v5.5.0
apiVersion: v1
kind: Namespace
metadata:
  labels:
    pod-security.kubernetes.io/enforce: restricted
  name: floodgate-edge
---
apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
    floodgate-cell: "true"
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: floodgate-north
---
apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
    floodgate-cell: "true"
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: floodgate-south
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-north
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate-north
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate-north
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate-north
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate-north
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate-north
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-south
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate-south
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate-south
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate-south
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate-south
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate-south
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
spec:
  ports:
  - name: internal
    port: 9464
    targetPort: internal
  selector:
    app.kubernetes.io/name: seckill
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-north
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
              name: fulfilment-secrets
          - secret:
              items:
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: uri
                path: DATABASE_URL
              name: postgres-app
          - secret:
              items:
              - key: ca.crt
                path: postgres-ca.crt
              name: postgres-app
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate-north
spec:
  replicas: 3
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
          value: https://north.shop.example.com
        - name: CONSOLE_HOST
          value: north.operators.example.com
        - name: CORS_ORIGINS
          value: https://www.example.com
        - name: MERCHANT_HOST
          value: north.shop.example.com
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
              name: gateway-secrets
          - secret:
              items:
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate-north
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
              name: notification-secrets
          - secret:
              items:
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: uri
                path: DATABASE_URL
              name: postgres-app
          - secret:
              items:
              - key: ca.crt
                path: postgres-ca.crt
              name: postgres-app
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate-north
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
          value: https://north.shop.example.com/
        - name: WITNESS_URLS
          value: http://timestamp.digicert.com,http://timestamp.sectigo.com
        - name: DATABASE_STANDBY_URL_FILE
          value: /run/secrets/floodgate/DATABASE_STANDBY_URL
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
              name: order-secrets
          - secret:
              items:
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: uri
                path: DATABASE_URL
              name: order-postgres-app
          - secret:
              name: stripe-secrets
          - secret:
              items:
              - key: ca.crt
                path: postgres-ca.crt
              name: postgres-app
          - secret:
              name: standby
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate-north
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
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: uri
                path: DATABASE_URL
              name: postgres-app
          - secret:
              items:
              - key: ca.crt
                path: postgres-ca.crt
              name: postgres-app
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate-north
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
        - name: BEACON_URLS
          value: https://api.drand.sh,https://api2.drand.sh,https://drand.cloudflare.com
        - name: REDIS_CLUSTER
          value: "true"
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
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: REDIS_URL
                path: REDIS_URL
              name: redis-auth
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-south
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
              name: fulfilment-secrets
          - secret:
              items:
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: uri
                path: DATABASE_URL
              name: postgres-app
          - secret:
              items:
              - key: ca.crt
                path: postgres-ca.crt
              name: postgres-app
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate-south
spec:
  replicas: 3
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
          value: https://south.shop.example.com
        - name: CONSOLE_HOST
          value: south.operators.example.com
        - name: CORS_ORIGINS
          value: https://www.example.com
        - name: MERCHANT_HOST
          value: south.shop.example.com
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
              name: gateway-secrets
          - secret:
              items:
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate-south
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
              name: notification-secrets
          - secret:
              items:
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: uri
                path: DATABASE_URL
              name: postgres-app
          - secret:
              items:
              - key: ca.crt
                path: postgres-ca.crt
              name: postgres-app
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate-south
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
          value: https://south.shop.example.com/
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
              name: order-secrets
          - secret:
              items:
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: uri
                path: DATABASE_URL
              name: postgres-app
          - secret:
              name: stripe-secrets
          - secret:
              items:
              - key: ca.crt
                path: postgres-ca.crt
              name: postgres-app
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate-south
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
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: uri
                path: DATABASE_URL
              name: postgres-app
          - secret:
              items:
              - key: ca.crt
                path: postgres-ca.crt
              name: postgres-app
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate-south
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
        - name: BEACON_URLS
          value: https://api.drand.sh,https://api2.drand.sh,https://drand.cloudflare.com
        - name: REDIS_CLUSTER
          value: "true"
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
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: REDIS_URL
                path: REDIS_URL
              name: redis-auth
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: seckill
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: seckill
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: floodgate-alerts
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/notification
      property: ALERTS_SECRET
    secretKey: ALERTS_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: floodgate-alerts
    template:
      data:
        ALERTS_SECRET: '{{ .ALERTS_SECRET | splitList "," | first }}'
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: fulfilment-secrets
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/fulfilment
      property: RECIPIENT_KEYS
    secretKey: RECIPIENT_KEYS
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: fulfilment-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: gateway-secrets
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/gateway
      property: JWT_SECRET
    secretKey: JWT_SECRET
  - remoteRef:
      key: floodgate-north/gateway
      property: ENTRY_TOKEN_SECRET
    secretKey: ENTRY_TOKEN_SECRET
  - remoteRef:
      key: floodgate-north/gateway
      property: RECEIPT_SECRET
    secretKey: RECEIPT_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: gateway-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: notification-secrets
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/notification
      property: ALERTS_SECRET
    secretKey: ALERTS_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: notification-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: order-postgres-app
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/order-postgres
      property: DATABASE_URL
    secretKey: uri
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: order-postgres-app
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: order-secrets
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/order
      property: CODE_KEYS
    secretKey: CODE_KEYS
  - remoteRef:
      key: floodgate-north/order
      property: CODE_FINGERPRINT_KEY
    secretKey: CODE_FINGERPRINT_KEY
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: order-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: postgres-app
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/postgres
      property: DATABASE_URL
    secretKey: uri
  - remoteRef:
      key: floodgate-north/postgres
      property: CA
    secretKey: ca.crt
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: postgres-app
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: rabbitmq-default-user
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/rabbitmq
      property: AMQP_URL
    secretKey: connection_string
  - remoteRef:
      key: floodgate-north/rabbitmq
      property: MANAGEMENT_URL
    secretKey: management
  - remoteRef:
      key: floodgate-north/rabbitmq
      property: USERNAME
    secretKey: username
  - remoteRef:
      key: floodgate-north/rabbitmq
      property: PASSWORD
    secretKey: password
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: rabbitmq-default-user
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: redis-auth
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/redis
      property: REDIS_URL
    secretKey: REDIS_URL
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: redis-auth
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: standby
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/standby
      property: DATABASE_URL
    secretKey: DATABASE_STANDBY_URL
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: standby
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: stripe-secrets
  namespace: floodgate-north
spec:
  data:
  - remoteRef:
      key: floodgate-north/stripe
      property: STRIPE_SECRET_KEY
    secretKey: STRIPE_SECRET_KEY
  - remoteRef:
      key: floodgate-north/stripe
      property: STRIPE_WEBHOOK_SECRET
    secretKey: STRIPE_WEBHOOK_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-north
  target:
    name: stripe-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: floodgate-alerts
  namespace: floodgate-south
spec:
  data:
  - remoteRef:
      key: floodgate-south/notification
      property: ALERTS_SECRET
    secretKey: ALERTS_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-south
  target:
    name: floodgate-alerts
    template:
      data:
        ALERTS_SECRET: '{{ .ALERTS_SECRET | splitList "," | first }}'
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: fulfilment-secrets
  namespace: floodgate-south
spec:
  data:
  - remoteRef:
      key: floodgate-south/fulfilment
      property: RECIPIENT_KEYS
    secretKey: RECIPIENT_KEYS
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-south
  target:
    name: fulfilment-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: gateway-secrets
  namespace: floodgate-south
spec:
  data:
  - remoteRef:
      key: floodgate-south/gateway
      property: JWT_SECRET
    secretKey: JWT_SECRET
  - remoteRef:
      key: floodgate-south/gateway
      property: ENTRY_TOKEN_SECRET
    secretKey: ENTRY_TOKEN_SECRET
  - remoteRef:
      key: floodgate-south/gateway
      property: RECEIPT_SECRET
    secretKey: RECEIPT_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-south
  target:
    name: gateway-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: notification-secrets
  namespace: floodgate-south
spec:
  data:
  - remoteRef:
      key: floodgate-south/notification
      property: ALERTS_SECRET
    secretKey: ALERTS_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-south
  target:
    name: notification-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: order-secrets
  namespace: floodgate-south
spec:
  data:
  - remoteRef:
      key: floodgate-south/order
      property: CODE_KEYS
    secretKey: CODE_KEYS
  - remoteRef:
      key: floodgate-south/order
      property: CODE_FINGERPRINT_KEY
    secretKey: CODE_FINGERPRINT_KEY
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-south
  target:
    name: order-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: postgres-app
  namespace: floodgate-south
spec:
  data:
  - remoteRef:
      key: floodgate-south/postgres
      property: DATABASE_URL
    secretKey: uri
  - remoteRef:
      key: floodgate-south/postgres
      property: CA
    secretKey: ca.crt
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-south
  target:
    name: postgres-app
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: rabbitmq-default-user
  namespace: floodgate-south
spec:
  data:
  - remoteRef:
      key: floodgate-south/rabbitmq
      property: AMQP_URL
    secretKey: connection_string
  - remoteRef:
      key: floodgate-south/rabbitmq
      property: MANAGEMENT_URL
    secretKey: management
  - remoteRef:
      key: floodgate-south/rabbitmq
      property: USERNAME
    secretKey: username
  - remoteRef:
      key: floodgate-south/rabbitmq
      property: PASSWORD
    secretKey: password
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-south
  target:
    name: rabbitmq-default-user
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: redis-auth
  namespace: floodgate-south
spec:
  data:
  - remoteRef:
      key: floodgate-south/redis
      property: REDIS_URL
    secretKey: REDIS_URL
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-south
  target:
    name: redis-auth
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: stripe-secrets
  namespace: floodgate-south
spec:
  data:
  - remoteRef:
      key: floodgate-south/stripe
      property: STRIPE_SECRET_KEY
    secretKey: STRIPE_SECRET_KEY
  - remoteRef:
      key: floodgate-south/stripe
      property: STRIPE_WEBHOOK_SECRET
    secretKey: STRIPE_WEBHOOK_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-south
  target:
    name: stripe-secrets
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: gateway
  namespace: floodgate-north
spec:
  circuitBreaker:
    maxConnections: 4294967295
    maxParallelRequests: 4294967295
    maxPendingRequests: 4294967295
  rateLimit:
    local:
      rules:
      - clientSelectors:
        - sourceCIDR:
            type: Distinct
            value: 0.0.0.0/0
        limit:
          requests: 100
          unit: Second
      - clientSelectors:
        - sourceCIDR:
            type: Distinct
            value: ::/0
        limit:
          requests: 100
          unit: Second
    type: Local
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: gateway
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: operators
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: merchants
  timeout:
    http:
      connectionIdleTimeout: 60s
      requestTimeout: 0s
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: partners
  namespace: floodgate-north
spec:
  circuitBreaker:
    maxConnections: 16384
    maxParallelRequests: 16384
    maxPendingRequests: 16384
  rateLimit:
    local:
      rules:
      - clientSelectors:
        - sourceCIDR:
            type: Distinct
            value: 0.0.0.0/0
        limit:
          requests: 1000
          unit: Second
      - clientSelectors:
        - sourceCIDR:
            type: Distinct
            value: ::/0
        limit:
          requests: 1000
          unit: Second
    type: Local
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: partners
  timeout:
    http:
      connectionIdleTimeout: 60s
      requestTimeout: 0s
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: gateway
  namespace: floodgate-south
spec:
  circuitBreaker:
    maxConnections: 4294967295
    maxParallelRequests: 4294967295
    maxPendingRequests: 4294967295
  rateLimit:
    local:
      rules:
      - clientSelectors:
        - sourceCIDR:
            type: Distinct
            value: 0.0.0.0/0
        limit:
          requests: 100
          unit: Second
      - clientSelectors:
        - sourceCIDR:
            type: Distinct
            value: ::/0
        limit:
          requests: 100
          unit: Second
    type: Local
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: gateway
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: operators
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: merchants
  timeout:
    http:
      connectionIdleTimeout: 60s
      requestTimeout: 0s
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: partners
  namespace: floodgate-south
spec:
  circuitBreaker:
    maxConnections: 16384
    maxParallelRequests: 16384
    maxPendingRequests: 16384
  rateLimit:
    local:
      rules:
      - clientSelectors:
        - sourceCIDR:
            type: Distinct
            value: 0.0.0.0/0
        limit:
          requests: 1000
          unit: Second
      - clientSelectors:
        - sourceCIDR:
            type: Distinct
            value: ::/0
        limit:
          requests: 1000
          unit: Second
    type: Local
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: partners
  timeout:
    http:
      connectionIdleTimeout: 60s
      requestTimeout: 0s
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: SecurityPolicy
metadata:
  name: operators
  namespace: floodgate-north
spec:
  authorization:
    defaultAction: Deny
    rules:
    - action: Allow
      name: company
      principal:
        clientCIDRs:
        - 10.0.0.0/8
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: operators
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: SecurityPolicy
metadata:
  name: operators
  namespace: floodgate-south
spec:
  authorization:
    defaultAction: Deny
    rules:
    - action: Allow
      name: company
      principal:
        clientCIDRs:
        - 10.0.0.0/8
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: operators
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: edge
  namespace: floodgate-edge
spec:
  gatewayClassName: envoy
  listeners:
  - allowedRoutes:
      namespaces:
        from: Selector
        selector:
          matchLabels:
            floodgate-cell: "true"
    hostname: '*.shop.example.com'
    name: https
    port: 443
    protocol: HTTPS
    tls:
      certificateRefs:
      - name: edge-certificate
      mode: Terminate
  - allowedRoutes:
      namespaces:
        from: Selector
        selector:
          matchLabels:
            floodgate-cell: "true"
    hostname: '*.operators.example.com'
    name: operators
    port: 443
    protocol: HTTPS
    tls:
      certificateRefs:
      - name: operators-certificate
      mode: Terminate
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: gateway
  namespace: floodgate-north
spec:
  hostnames:
  - north.shop.example.com
  parentRefs:
  - name: edge
    namespace: floodgate-edge
    sectionName: https
  rules:
  - backendRefs:
    - name: gateway
      port: 80
    matches:
    - path:
        type: Exact
        value: /v1/time
    - path:
        type: PathPrefix
        value: /v1/login
    - path:
        type: PathPrefix
        value: /v1/sales
    - path:
        type: PathPrefix
        value: /v1/reservations
    - path:
        type: PathPrefix
        value: /v1/me
    - path:
        type: PathPrefix
        value: /v1/orders
    - path:
        type: PathPrefix
        value: /v1/payments
    - path:
        type: PathPrefix
        value: /v1/reminders
    - path:
        type: PathPrefix
        value: /v1/probes
    - path:
        type: Exact
        value: /openapi.json
    - path:
        type: PathPrefix
        value: /docs
  - backendRefs:
    - name: gateway
      port: 80
    matches:
    - path:
        type: Exact
        value: /v1/prices
    - path:
        type: Exact
        value: /
    - path:
        type: PathPrefix
        value: /sale
    - path:
        type: PathPrefix
        value: /assets
    - path:
        type: PathPrefix
        value: /pictures
    - path:
        type: Exact
        value: /floodgate-sale.js
    - path:
        type: Exact
        value: /favicon.svg
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: merchants
  namespace: floodgate-north
spec:
  hostnames:
  - north.shop.example.com
  parentRefs:
  - name: edge
    namespace: floodgate-edge
    sectionName: https
  rules:
  - backendRefs:
    - name: gateway
      port: 80
    matches:
    - path:
        type: PathPrefix
        value: /console
    - path:
        type: PathPrefix
        value: /v1/admin
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: operators
  namespace: floodgate-north
spec:
  hostnames:
  - north.operators.example.com
  parentRefs:
  - name: edge
    namespace: floodgate-edge
    sectionName: operators
  rules:
  - backendRefs:
    - name: gateway
      port: 80
    matches:
    - path:
        type: PathPrefix
        value: /console
    - path:
        type: PathPrefix
        value: /v1/admin
    - path:
        type: PathPrefix
        value: /pictures
    - path:
        type: Exact
        value: /v1/login
    - path:
        type: PathPrefix
        value: /v1/login/staff
    - path:
        type: Exact
        value: /v1/me
    - path:
        type: PathPrefix
        value: /v1/sales
    - path:
        type: Exact
        value: /v1/time
    - path:
        type: Exact
        value: /openapi.json
    - path:
        type: PathPrefix
        value: /docs
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: partners
  namespace: floodgate-north
spec:
  hostnames:
  - north.shop.example.com
  parentRefs:
  - name: edge
    namespace: floodgate-edge
    sectionName: https
  rules:
  - backendRefs:
    - name: gateway
      port: 80
    matches:
    - path:
        type: PathPrefix
        value: /v1/partners
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: gateway
  namespace: floodgate-south
spec:
  hostnames:
  - south.shop.example.com
  parentRefs:
  - name: edge
    namespace: floodgate-edge
    sectionName: https
  rules:
  - backendRefs:
    - name: gateway
      port: 80
    matches:
    - path:
        type: Exact
        value: /v1/time
    - path:
        type: PathPrefix
        value: /v1/login
    - path:
        type: PathPrefix
        value: /v1/sales
    - path:
        type: PathPrefix
        value: /v1/reservations
    - path:
        type: PathPrefix
        value: /v1/me
    - path:
        type: PathPrefix
        value: /v1/orders
    - path:
        type: PathPrefix
        value: /v1/payments
    - path:
        type: PathPrefix
        value: /v1/reminders
    - path:
        type: PathPrefix
        value: /v1/probes
    - path:
        type: Exact
        value: /openapi.json
    - path:
        type: PathPrefix
        value: /docs
  - backendRefs:
    - name: gateway
      port: 80
    matches:
    - path:
        type: Exact
        value: /v1/prices
    - path:
        type: Exact
        value: /
    - path:
        type: PathPrefix
        value: /sale
    - path:
        type: PathPrefix
        value: /assets
    - path:
        type: PathPrefix
        value: /pictures
    - path:
        type: Exact
        value: /floodgate-sale.js
    - path:
        type: Exact
        value: /favicon.svg
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: merchants
  namespace: floodgate-south
spec:
  hostnames:
  - south.shop.example.com
  parentRefs:
  - name: edge
    namespace: floodgate-edge
    sectionName: https
  rules:
  - backendRefs:
    - name: gateway
      port: 80
    matches:
    - path:
        type: PathPrefix
        value: /console
    - path:
        type: PathPrefix
        value: /v1/admin
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: operators
  namespace: floodgate-south
spec:
  hostnames:
  - south.operators.example.com
  parentRefs:
  - name: edge
    namespace: floodgate-edge
    sectionName: operators
  rules:
  - backendRefs:
    - name: gateway
      port: 80
    matches:
    - path:
        type: PathPrefix
        value: /console
    - path:
        type: PathPrefix
        value: /v1/admin
    - path:
        type: PathPrefix
        value: /pictures
    - path:
        type: Exact
        value: /v1/login
    - path:
        type: PathPrefix
        value: /v1/login/staff
    - path:
        type: Exact
        value: /v1/me
    - path:
        type: PathPrefix
        value: /v1/sales
    - path:
        type: Exact
        value: /v1/time
    - path:
        type: Exact
        value: /openapi.json
    - path:
        type: PathPrefix
        value: /docs
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: partners
  namespace: floodgate-south
spec:
  hostnames:
  - south.shop.example.com
  parentRefs:
  - name: edge
    namespace: floodgate-edge
    sectionName: https
  rules:
  - backendRefs:
    - name: gateway
      port: 80
    matches:
    - path:
        type: PathPrefix
        value: /v1/partners
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
  name: allow-dns
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  namespace: floodgate-north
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
  name: seckill-to-redis
  namespace: floodgate-north
spec:
  egress:
  - ports:
    - port: 6379
      protocol: TCP
    to:
    - ipBlock:
        cidr: 10.20.3.0/24
  podSelector:
    matchLabels:
      app.kubernetes.io/name: seckill
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: services-to-postgres
  namespace: floodgate-north
spec:
  egress:
  - ports:
    - port: 5432
      protocol: TCP
    to:
    - ipBlock:
        cidr: 10.20.2.0/24
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - promotion
      - order
      - fulfilment
      - notification
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: services-to-rabbitmq
  namespace: floodgate-north
spec:
  egress:
  - ports:
    - port: 5671
      protocol: TCP
    to:
    - ipBlock:
        cidr: 10.20.1.0/24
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
    app.kubernetes.io/part-of: floodgate
  name: allow-dns
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  namespace: floodgate-south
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
  name: seckill-to-redis
  namespace: floodgate-south
spec:
  egress:
  - ports:
    - port: 6379
      protocol: TCP
    to:
    - ipBlock:
        cidr: 10.21.3.0/24
  podSelector:
    matchLabels:
      app.kubernetes.io/name: seckill
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: services-to-postgres
  namespace: floodgate-south
spec:
  egress:
  - ports:
    - port: 5432
      protocol: TCP
    to:
    - ipBlock:
        cidr: 10.21.2.0/24
  podSelector:
    matchExpressions:
    - key: app.kubernetes.io/name
      operator: In
      values:
      - promotion
      - order
      - fulfilment
      - notification
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: services-to-rabbitmq
  namespace: floodgate-south
spec:
  egress:
  - ports:
    - port: 5671
      protocol: TCP
    to:
    - ipBlock:
        cidr: 10.21.1.0/24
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
