# sources 0f0910d075cb7628265de8960a5b3635354b175c697df0aa2c709c25d64d07ba, rendered 139bfae9709638ab73aefcddf23b65ee043cb48b98c92ca37c51d0133d49ce2a, Kustomize v5.5.0
apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: floodgate-managed
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-managed
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate-managed
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate-managed
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate-managed
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  name: pre-scale
  namespace: floodgate-managed
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate-managed
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate-managed
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pre-scale
  namespace: floodgate-managed
rules:
- apiGroups:
  - autoscaling
  resourceNames:
  - gateway
  - seckill
  resources:
  - horizontalpodautoscalers
  verbs:
  - get
  - patch
- apiGroups:
  - apps
  resourceNames:
  - gateway
  - seckill
  resources:
  - deployments/scale
  verbs:
  - get
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: pre-scale
  namespace: floodgate-managed
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: pre-scale
subjects:
- kind: ServiceAccount
  name: pre-scale
  namespace: floodgate-managed
---
apiVersion: v1
data:
  pre-scale.mjs: |
    // Keeps enough instances for the next sale: a crowd that arrives within a second is faster than any autoscaler.
    // Reads from the gateway's metrics when the next sale opens, scales the Deployments up, and stops their autoscalers from scaling down.
    // It writes only fields that the manifests leave out. So `minReplicas` holds without this job, and an apply, Argo CD or Flux undo nothing.
    // Exit code 0: done, 1: failed.
    import { readFileSync } from 'node:fs';

    const account = process.env.ACCOUNT_DIR ?? '/var/run/secrets/kubernetes.io/serviceaccount';
    const cluster =
      process.env.CLUSTER_URL ?? `https://${process.env.KUBERNETES_SERVICE_HOST}:${process.env.KUBERNETES_SERVICE_PORT}`;
    const minutesBefore = Number(process.env.MINUTES_BEFORE ?? 30);
    /** The autoscalers remove one pod a minute, and this job runs every five minutes. */
    const removedUntilNextRunMax = 6;
    const sizes = process.env.SIZES.split(',').map(
      (entry) => /^([a-z-]+)=(\d+):(\d+)$/.exec(entry.trim())?.slice(1) ?? fail(`SIZES: ${entry} is not name=quiet:sale`),
    );

    try {
      const minutes = (await secondsToNextSale()) / 60;
      const isNear = minutes <= minutesBefore;
      const namespace = readFileSync(`${account}/namespace`, 'utf8').trim();
      for (const [name, quiet, loud] of sizes) await keepAtLeast(namespace, name, Number(isNear ? loud : quiet));
      console.log(isNear ? `sized for a sale that opens in ${Math.round(minutes)} minutes` : 'no sale is near');
    } catch (error) {
      fail(error.message);
    }

    /**
     * 0 while a sale is open, Infinity without a sale. A response without this metric is an error, never "no sale": that would shrink the
     * platform in the middle of one.
     */
    async function secondsToNextSale() {
      const text = await request(`${process.env.GATEWAY_URL}/metrics`);
      const value = /^floodgate_next_sale_seconds(?:\{.*\})? (\S+)$/m.exec(text)?.[1];
      const seconds = value === '+Inf' ? Infinity : Number(value);
      if (Number.isNaN(seconds)) throw new Error('the gateway does not say when the next sale opens');
      return seconds;
    }

    async function keepAtLeast(namespace, name, size) {
      const autoscalerPath = `autoscaling/v2/namespaces/${namespace}/horizontalpodautoscalers/${name}`;
      const scalePath = `apps/v1/namespaces/${namespace}/deployments/${name}/scale`;
      const { minReplicas } = (await callCluster(autoscalerPath)).spec;
      const { metadata, spec } = await callCluster(scalePath);
      const { replicas = 0 } = spec;
      const mayScaleDown = size <= minReplicas || replicas - removedUntilNextRunMax >= size;
      const scaleDown = { selectPolicy: mayScaleDown ? 'Max' : 'Disabled' };
      await callCluster(autoscalerPath, { spec: { behavior: { scaleDown } } });
      // At 0, an operator has stopped the service on purpose.
      if (replicas === 0 || replicas >= size) return;
      // With the version, the cluster refuses the change if the autoscaler has added instances meanwhile.
      await callCluster(scalePath, { metadata: { resourceVersion: metadata.resourceVersion }, spec: { replicas: size } });
    }

    /** Reads a resource, or changes it if there is a patch. */
    async function callCluster(path, patch) {
      const headers = {
        authorization: `Bearer ${readFileSync(`${account}/token`, 'utf8').trim()}`,
        'content-type': 'application/merge-patch+json',
      };
      const change = patch ? { method: 'PATCH', body: JSON.stringify(patch) } : {};
      return JSON.parse(await request(`${cluster}/apis/${path}`, { headers, ...change }));
    }

    async function request(url, options) {
      const response = await fetch(url, { ...options, signal: AbortSignal.timeout(10_000) });
      if (!response.ok) throw new Error(`${url}: ${response.status}`);
      return await response.text();
    }

    function fail(message) {
      console.error(`pre-scale: ${message}; nothing more was changed`);
      process.exit(1);
    }
kind: ConfigMap
metadata:
  name: pre-scale-7m2mhmkd62
  namespace: floodgate-managed
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
spec:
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
        - name: MAIL_LOGIN_SECRET_FILE
          value: /run/secrets/floodgate/MAIL_LOGIN_SECRET
        - name: STAFF_OPERATORS
          value: ann@example.com
        - name: PUBLIC_URL
          value: https://shop.example.com
        - name: CONSOLE_HOST
          value: operators.example.com
        - name: CORS_ORIGINS
          value: https://www.example.com
        - name: MERCHANT_HOST
          value: shop.example.com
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
          - secret:
              name: mail-login-secrets
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate-managed
spec:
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
        - name: SMTP_URL_FILE
          value: /run/secrets/floodgate/SMTP_URL
        - name: BUYER_MAIL
          value: '{mail}'
        - name: PUBLIC_URL
          value: https://shop.example.com
        - name: ORDER_LINK
          value: https://shop.example.com/#/orders
        - name: BUYER_TIME_ZONE
          value: Europe/Berlin
        - name: MAIL_FROM
          value: shop@example.com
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
              name: mail-secrets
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
  namespace: floodgate-managed
spec:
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
spec:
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
apiVersion: batch/v1
kind: CronJob
metadata:
  name: pre-scale
  namespace: floodgate-managed
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      activeDeadlineSeconds: 120
      backoffLimit: 1
      template:
        metadata:
          labels:
            app.kubernetes.io/name: pre-scale
            app.kubernetes.io/part-of: floodgate
        spec:
          automountServiceAccountToken: true
          containers:
          - command:
            - node
            - /script/pre-scale.mjs
            env:
            - name: NODE_EXTRA_CA_CERTS
              value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
            - name: GATEWAY_URL
              value: http://gateway:9464
            - name: MINUTES_BEFORE
              value: "30"
            - name: SIZES
              value: gateway=3:12,seckill=2:4
            image: node:24.24.0-bookworm-slim
            name: pre-scale
            resources:
              limits:
                memory: 128Mi
              requests:
                cpu: 50m
                memory: 128Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
            volumeMounts:
            - mountPath: /script
              name: script
              readOnly: true
          enableServiceLinks: false
          restartPolicy: Never
          securityContext:
            runAsGroup: 1000
            runAsNonRoot: true
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: pre-scale
          volumes:
          - configMap:
              name: pre-scale-7m2mhmkd62
            name: script
  schedule: '*/5 * * * *'
  startingDeadlineSeconds: 60
  successfulJobsHistoryLimit: 1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: seckill
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: gateway
  namespace: floodgate-managed
spec:
  behavior:
    scaleDown:
      policies:
      - periodSeconds: 60
        type: Pods
        value: 1
      stabilizationWindowSeconds: 900
    scaleUp:
      policies:
      - periodSeconds: 15
        type: Percent
        value: 100
      stabilizationWindowSeconds: 0
  maxReplicas: 40
  metrics:
  - resource:
      name: cpu
      target:
        averageUtilization: 60
        type: Utilization
    type: Resource
  minReplicas: 3
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: gateway
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: seckill
  namespace: floodgate-managed
spec:
  behavior:
    scaleDown:
      policies:
      - periodSeconds: 60
        type: Pods
        value: 1
      stabilizationWindowSeconds: 900
    scaleUp:
      policies:
      - periodSeconds: 15
        type: Percent
        value: 100
      stabilizationWindowSeconds: 0
  maxReplicas: 8
  metrics:
  - resource:
      name: cpu
      target:
        averageUtilization: 60
        type: Utilization
    type: Resource
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: seckill
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: floodgate-alerts
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/notification
      property: ALERTS_SECRET
    secretKey: ALERTS_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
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
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/fulfilment
      property: RECIPIENT_KEYS
    secretKey: RECIPIENT_KEYS
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
  target:
    name: fulfilment-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: gateway-secrets
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/gateway
      property: JWT_SECRET
    secretKey: JWT_SECRET
  - remoteRef:
      key: floodgate-managed/gateway
      property: ENTRY_TOKEN_SECRET
    secretKey: ENTRY_TOKEN_SECRET
  - remoteRef:
      key: floodgate-managed/gateway
      property: RECEIPT_SECRET
    secretKey: RECEIPT_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
  target:
    name: gateway-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: mail-login-secrets
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/mail-login
      property: MAIL_LOGIN_SECRET
    secretKey: MAIL_LOGIN_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
  target:
    name: mail-login-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: mail-secrets
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/mail
      property: SMTP_URL
    secretKey: SMTP_URL
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
  target:
    name: mail-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: notification-secrets
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/notification
      property: ALERTS_SECRET
    secretKey: ALERTS_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
  target:
    name: notification-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: order-secrets
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/order
      property: CODE_KEYS
    secretKey: CODE_KEYS
  - remoteRef:
      key: floodgate-managed/order
      property: CODE_FINGERPRINT_KEY
    secretKey: CODE_FINGERPRINT_KEY
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
  target:
    name: order-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: postgres-app
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/postgres
      property: DATABASE_URL
    secretKey: uri
  - remoteRef:
      key: floodgate-managed/postgres
      property: CA
    secretKey: ca.crt
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
  target:
    name: postgres-app
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: rabbitmq-default-user
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/rabbitmq
      property: AMQP_URL
    secretKey: connection_string
  - remoteRef:
      key: floodgate-managed/rabbitmq
      property: MANAGEMENT_URL
    secretKey: management
  - remoteRef:
      key: floodgate-managed/rabbitmq
      property: USERNAME
    secretKey: username
  - remoteRef:
      key: floodgate-managed/rabbitmq
      property: PASSWORD
    secretKey: password
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
  target:
    name: rabbitmq-default-user
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: redis-auth
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/redis
      property: REDIS_URL
    secretKey: REDIS_URL
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
  target:
    name: redis-auth
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: stripe-secrets
  namespace: floodgate-managed
spec:
  data:
  - remoteRef:
      key: floodgate-managed/stripe
      property: STRIPE_SECRET_KEY
    secretKey: STRIPE_SECRET_KEY
  - remoteRef:
      key: floodgate-managed/stripe
      property: STRIPE_WEBHOOK_SECRET
    secretKey: STRIPE_WEBHOOK_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-managed
  target:
    name: stripe-secrets
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: gateway
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
spec:
  gatewayClassName: envoy
  listeners:
  - allowedRoutes:
      namespaces:
        from: Same
    hostname: shop.example.com
    name: https
    port: 443
    protocol: HTTPS
    tls:
      certificateRefs:
      - name: edge-certificate
      mode: Terminate
  - allowedRoutes:
      namespaces:
        from: Same
    hostname: operators.example.com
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
  namespace: floodgate-managed
spec:
  hostnames:
  - shop.example.com
  parentRefs:
  - name: edge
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
  namespace: floodgate-managed
spec:
  hostnames:
  - shop.example.com
  parentRefs:
  - name: edge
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
  namespace: floodgate-managed
spec:
  hostnames:
  - operators.example.com
  parentRefs:
  - name: edge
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
  namespace: floodgate-managed
spec:
  hostnames:
  - shop.example.com
  parentRefs:
  - name: edge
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
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: notification
  namespace: floodgate-managed
spec:
  cooldownPeriod: 600
  fallback:
    behavior: currentReplicasIfHigher
    failureThreshold: 3
    replicas: 4
  maxReplicaCount: 8
  minReplicaCount: 2
  pollingInterval: 1
  scaleTargetRef:
    name: notification
  triggers:
  - authenticationRef:
      name: rabbitmq
    metadata:
      mode: ExpectedQueueConsumptionTime
      protocol: http
      queueName: floodgate.notification.tell-buyer
      value: "10"
    metricType: Value
    type: rabbitmq
  - authenticationRef:
      name: rabbitmq
    metadata:
      mode: QueueLength
      protocol: http
      queueName: floodgate.notification.tell-buyer
      value: "500"
    type: rabbitmq
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: order
  namespace: floodgate-managed
spec:
  cooldownPeriod: 600
  fallback:
    behavior: currentReplicasIfHigher
    failureThreshold: 3
    replicas: 4
  maxReplicaCount: 12
  minReplicaCount: 2
  pollingInterval: 1
  scaleTargetRef:
    name: order
  triggers:
  - authenticationRef:
      name: rabbitmq
    metadata:
      mode: ExpectedQueueConsumptionTime
      protocol: http
      queueName: floodgate.order.place-order
      value: "10"
    metricType: Value
    type: rabbitmq
  - authenticationRef:
      name: rabbitmq
    metadata:
      mode: QueueLength
      protocol: http
      queueName: floodgate.order.place-order
      value: "500"
    type: rabbitmq
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: rabbitmq
  namespace: floodgate-managed
spec:
  secretTargetRef:
  - key: username
    name: rabbitmq-default-user
    parameter: username
  - key: password
    name: rabbitmq-default-user
    parameter: password
  - key: management
    name: rabbitmq-default-user
    parameter: host
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
  name: allow-dns
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  name: notification-to-mail
  namespace: floodgate-managed
spec:
  egress:
  - ports:
    - port: 465
      protocol: TCP
    - port: 587
      protocol: TCP
    to:
    - ipBlock:
        cidr: 10.20.4.0/24
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notification
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  name: pre-scale
  namespace: floodgate-managed
spec:
  egress:
  - ports:
    - port: 9464
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: gateway
  - ports:
    - port: 443
      protocol: TCP
    - port: 6443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
  podSelector:
    matchLabels:
      app.kubernetes.io/name: pre-scale
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: pre-scale-to-gateway
  namespace: floodgate-managed
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: pre-scale
    ports:
    - port: 9464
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
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
  namespace: floodgate-managed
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
