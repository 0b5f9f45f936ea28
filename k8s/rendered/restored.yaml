# sources 0f0910d075cb7628265de8960a5b3635354b175c697df0aa2c709c25d64d07ba, rendered 0ec669600e87d4bb98349ca3a39195ea3f01d8349f8d93e1a8feecbf1d6fbbf2, Kustomize v5.5.0
apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  name: pre-scale
  namespace: floodgate-staging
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
  namespace: floodgate-staging
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  name: redis
  namespace: floodgate-staging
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
  namespace: floodgate-staging
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pre-scale
  namespace: floodgate-staging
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
  namespace: floodgate-staging
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: pre-scale
subjects:
- kind: ServiceAccount
  name: pre-scale
  namespace: floodgate-staging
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
  namespace: floodgate-staging
---
apiVersion: v1
data:
  host: http://rabbitmq.floodgate-staging.svc:15672/
kind: ConfigMap
metadata:
  name: rabbitmq-management
  namespace: floodgate-staging
---
apiVersion: v1
data:
  ask.sh: |
    #!/bin/sh
    # redis-cli with the password of these servers, and with TLS if they have a certificate.
    REDISCLI_AUTH=$(sed -n 's/^requirepass //p' /run/secrets/redis/auth.conf)
    export REDISCLI_AUTH
    authority=/run/secrets/certificate/ca.crt
    [ -e "$authority" ] && set -- --tls --cacert "$authority" "$@"
    exec redis-cli "$@"
  redis.conf: |
    # What an admission writes must not be pushed out, and a restart must find it again.
    maxmemory-policy noeviction
    appendonly yes
    appendfsync everysec
    # Rewriting the file costs a part of a core for seconds. With the default of 64 MB, that happens in the rush of every large sale.
    auto-aof-rewrite-min-size 256mb
    save ""
    dir /data
    protected-mode no
    include /run/secrets/redis/auth.conf
kind: ConfigMap
metadata:
  name: redis-config-2k8kg6m2mk
  namespace: floodgate-staging
---
apiVersion: v1
data:
  join.sh: |
    #!/bin/sh
    # Beside each server, as long as it runs. Makes a cluster of the six once, and then introduces them to each other again and again: they look for
    # each other at their last addresses, and after a restart of all of them these addresses are gone.
    # $1: this server's name, redis-0 to redis-5
    set -u
    # The first process of a container ignores SIGTERM unless it has a trap.
    trap 'exit 0' TERM
    numbers='0 1 2 3 4 5'
    address() { getent hosts "redis-$1.redis" | cut -d ' ' -f 1; }
    ask() { host=$1; shift; timeout 5 sh /etc/redis/ask.sh -h "$host" "$@"; }
    alone() { ask "$1" cluster info | grep -q '^cluster_known_nodes:1\b'; }
    zone() { ask "$1" config get cluster-announce-human-nodename | sed -n 2p; }

    # Three masters in different zones, each with a replica in another zone. In a list that is sorted by zone, servers that are three places apart
    # are in different zones, unless one zone has more than three of them.
    create() {
      servers=''
      for number in $numbers; do
        server=$(address "$number")
        alone "${server:-none}" || return 0
        servers="$servers$(zone "$server") $server
    "
      done
      # shellcheck disable=SC2046 # one word for each server
      set -- $(printf %s "$servers" | sort | sed 's/.* //')
      sh /etc/redis/ask.sh --cluster create "$1:6379" "$3:6379" "$5:6379" --cluster-yes
      replicate "$4" "$1"; replicate "$6" "$3"; replicate "$2" "$5"
    }

    # $1: the new replica, $2: its master. The replica must know its master first, which takes a moment.
    replicate() {
      id=$(ask "$2" cluster myid)
      ask "$2" cluster meet "$1" 6379
      for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
        ask "$1" cluster replicate "$id" | grep -q '^OK' && return
        sleep 1
      done
    }

    introduce() {
      known=$(ask "$1" cluster nodes)
      for number in $numbers; do
        server=$(address "$number")
        case $known in *" ${server:-?}:6379@"*) ;; *) [ -z "$server" ] || ask "$1" cluster meet "$server" 6379 ;; esac
      done
    }

    while sleep 5 & wait $!; do
      me=$(address "${1#redis-}")
      [ -n "$me" ] && ask "$me" ping | grep -q PONG || continue
      if ! alone "$me"; then introduce "$me"; elif [ "$1" = redis-0 ]; then create; fi
    done
kind: ConfigMap
metadata:
  name: redis-join-6g9dbg7g4h
  namespace: floodgate-staging
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/part-of: floodgate
  name: fulfilment
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  name: redis
  namespace: floodgate-staging
spec:
  clusterIP: None
  ports:
  - name: redis
    port: 6379
    targetPort: redis
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: redis
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
        - name: NODE_EXTRA_CA_CERTS
          value: /run/secrets/floodgate/ca.crt
        - name: PGSSLMODE
          value: verify-full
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
              name: postgres-2-app
          - secret:
              items:
              - key: tls.crt
                path: ca.crt
              name: servers-ca
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/part-of: floodgate
  name: gateway
  namespace: floodgate-staging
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
        - name: NODE_EXTRA_CA_CERTS
          value: /run/secrets/floodgate/ca.crt
        - name: JWT_DEFAULT_ROLE
          value: buyer
        - name: JWKS_URL
          value: https://id.staging.example.com/keys
        - name: JWT_ISSUER
          value: https://id.staging.example.com/
        - name: LOGIN_ISSUER
          value: https://id.staging.example.com/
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
          value: https://shop.staging.example.com
        - name: CONSOLE_HOST
          value: operators.staging.example.com
        - name: CORS_ORIGINS
          value: https://www.staging.example.com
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
              items:
              - key: tls.crt
                path: ca.crt
              name: servers-ca
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/part-of: floodgate
  name: notification
  namespace: floodgate-staging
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
        - name: NODE_EXTRA_CA_CERTS
          value: /run/secrets/floodgate/ca.crt
        - name: PGSSLMODE
          value: verify-full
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
              name: postgres-2-app
          - secret:
              items:
              - key: tls.crt
                path: ca.crt
              name: servers-ca
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/part-of: floodgate
  name: order
  namespace: floodgate-staging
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
        - name: NODE_EXTRA_CA_CERTS
          value: /run/secrets/floodgate/ca.crt
        - name: PGSSLMODE
          value: verify-full
        - name: STRIPE_SECRET_KEY_FILE
          value: /run/secrets/floodgate/STRIPE_SECRET_KEY
        - name: STRIPE_WEBHOOK_SECRET_FILE
          value: /run/secrets/floodgate/STRIPE_WEBHOOK_SECRET
        - name: STRIPE_RETURN_URL
          value: https://shop.staging.example.com/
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
              name: postgres-2-app
          - secret:
              items:
              - key: tls.crt
                path: ca.crt
              name: servers-ca
          - secret:
              name: stripe-secrets
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/part-of: floodgate
  name: promotion
  namespace: floodgate-staging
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
        - name: NODE_EXTRA_CA_CERTS
          value: /run/secrets/floodgate/ca.crt
        - name: PGSSLMODE
          value: verify-full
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
              name: postgres-2-app
          - secret:
              items:
              - key: tls.crt
                path: ca.crt
              name: servers-ca
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate-staging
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
        - name: REDIS_CLUSTER
          value: "true"
        - name: NODE_EXTRA_CA_CERTS
          value: /run/secrets/floodgate/ca.crt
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
              - key: connection_string
                path: AMQP_URL
              name: rabbitmq-default-user
          - secret:
              items:
              - key: REDIS_URL
                path: REDIS_URL
              name: redis-auth
          - secret:
              items:
              - key: tls.crt
                path: ca.crt
              name: servers-ca
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
  namespace: floodgate-staging
spec:
  podManagementPolicy: Parallel
  replicas: 6
  selector:
    matchLabels:
      app.kubernetes.io/name: redis
  serviceName: redis
  template:
    metadata:
      labels:
        app.kubernetes.io/name: redis
        app.kubernetes.io/part-of: floodgate
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: redis
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - args:
        - --maxmemory
        - 3gb
        - --cluster-enabled
        - "yes"
        - --cluster-node-timeout
        - "5000"
        - --cluster-require-full-coverage
        - "no"
        - --cluster-announce-hostname
        - $(POD_NAME).redis
        - --cluster-preferred-endpoint-type
        - hostname
        - --cluster-announce-human-nodename
        - $(ZONE)
        - --port
        - "0"
        - --tls-port
        - "6379"
        - --tls-cert-file
        - /run/secrets/certificate/tls.crt
        - --tls-key-file
        - /run/secrets/certificate/tls.key
        - --tls-ca-cert-file
        - /run/secrets/certificate/ca.crt
        - --tls-auth-clients
        - "no"
        - --tls-replication
        - "yes"
        - --tls-cluster
        - "yes"
        command:
        - redis-server
        - /etc/redis/redis.conf
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: ZONE
          valueFrom:
            fieldRef:
              fieldPath: metadata.labels['topology.kubernetes.io/zone']
        image: redis:8.2.9-bookworm
        livenessProbe:
          exec:
            command:
            - sh
            - /etc/redis/ask.sh
            - ping
          failureThreshold: 6
          periodSeconds: 10
          timeoutSeconds: 5
        name: redis
        ports:
        - containerPort: 6379
          name: redis
        - containerPort: 16379
          name: cluster
        readinessProbe:
          exec:
            command:
            - sh
            - -c
            - sh /etc/redis/ask.sh ping | grep -q PONG
          periodSeconds: 3
          timeoutSeconds: 2
        resources:
          limits:
            memory: 6Gi
          requests:
            cpu: "2"
            memory: 6Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - sh
            - /etc/redis/ask.sh
            - ping
          failureThreshold: 150
          periodSeconds: 2
          timeoutSeconds: 2
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/redis
          name: config
          readOnly: true
        - mountPath: /run/secrets/redis
          name: auth
          readOnly: true
        - mountPath: /run/secrets/certificate
          name: certificate
          readOnly: true
      - command:
        - sh
        - /etc/redis-join/join.sh
        - $(POD_NAME)
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        image: redis:8.2.9-bookworm
        name: join
        resources:
          limits:
            memory: 32Mi
          requests:
            cpu: 10m
            memory: 32Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /etc/redis-join
          name: join
          readOnly: true
        - mountPath: /etc/redis
          name: config
          readOnly: true
        - mountPath: /run/secrets/redis
          name: auth
          readOnly: true
        - mountPath: /run/secrets/certificate
          name: certificate
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: redis
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: redis
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - configMap:
          name: redis-config-2k8kg6m2mk
        name: config
      - name: auth
        secret:
          defaultMode: 288
          items:
          - key: auth.conf
            path: auth.conf
          secretName: redis-auth
      - configMap:
          name: redis-join-6g9dbg7g4h
        name: join
      - name: certificate
        secret:
          defaultMode: 288
          secretName: redis-certificate
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 20Gi
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: pre-scale
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  name: rabbitmq
  namespace: floodgate-staging
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: rabbitmq
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redis
  namespace: floodgate-staging
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: redis
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/part-of: floodgate
  name: seckill
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: postgres
  namespace: floodgate-staging
spec:
  configuration:
    destinationPath: s3://floodgate-staging-backups
    endpointURL: https://s3.eu-central-1.amazonaws.com
    s3Credentials:
      accessKeyId:
        key: ACCESS_KEY_ID
        name: postgres-backup
      secretAccessKey:
        key: SECRET_ACCESS_KEY
        name: postgres-backup
    wal:
      compression: gzip
  retentionPolicy: 30d
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: postgres
  namespace: floodgate-staging
spec:
  dnsNames:
  - postgres-2-rw.floodgate-staging
  - postgres-2-rw.floodgate-staging.svc
  issuerRef:
    kind: Issuer
    name: servers
  privateKey:
    algorithm: ECDSA
    size: 256
  secretName: postgres-certificate
  secretTemplate:
    labels:
      cnpg.io/reload: ""
  usages:
  - server auth
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: rabbitmq
  namespace: floodgate-staging
spec:
  dnsNames:
  - rabbitmq.floodgate-staging.svc
  issuerRef:
    kind: Issuer
    name: servers
  privateKey:
    algorithm: ECDSA
    size: 256
  secretName: rabbitmq-certificate
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: redis
  namespace: floodgate-staging
spec:
  dnsNames:
  - redis
  - redis-0.redis
  - redis-1.redis
  - redis-2.redis
  - redis-3.redis
  - redis-4.redis
  - redis-5.redis
  duration: 43800h
  issuerRef:
    kind: Issuer
    name: servers
  privateKey:
    algorithm: ECDSA
    size: 256
  secretName: redis-certificate
  usages:
  - server auth
  - client auth
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: servers-ca
  namespace: floodgate-staging
spec:
  commonName: floodgate servers
  duration: 87600h
  isCA: true
  issuerRef:
    kind: Issuer
    name: self-signed
  privateKey:
    algorithm: ECDSA
    size: 256
  secretName: servers-ca
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: self-signed
  namespace: floodgate-staging
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: servers
  namespace: floodgate-staging
spec:
  ca:
    secretName: servers-ca
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: floodgate-alerts
  namespace: floodgate-staging
spec:
  data:
  - remoteRef:
      key: floodgate-staging/notification
      property: ALERTS_SECRET
    secretKey: ALERTS_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-staging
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
  namespace: floodgate-staging
spec:
  data:
  - remoteRef:
      key: floodgate-staging/fulfilment
      property: RECIPIENT_KEYS
    secretKey: RECIPIENT_KEYS
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-staging
  target:
    name: fulfilment-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: gateway-secrets
  namespace: floodgate-staging
spec:
  data:
  - remoteRef:
      key: floodgate-staging/gateway
      property: JWT_SECRET
    secretKey: JWT_SECRET
  - remoteRef:
      key: floodgate-staging/gateway
      property: ENTRY_TOKEN_SECRET
    secretKey: ENTRY_TOKEN_SECRET
  - remoteRef:
      key: floodgate-staging/gateway
      property: RECEIPT_SECRET
    secretKey: RECEIPT_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-staging
  target:
    name: gateway-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: notification-secrets
  namespace: floodgate-staging
spec:
  data:
  - remoteRef:
      key: floodgate-staging/notification
      property: ALERTS_SECRET
    secretKey: ALERTS_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-staging
  target:
    name: notification-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: order-secrets
  namespace: floodgate-staging
spec:
  data:
  - remoteRef:
      key: floodgate-staging/order
      property: CODE_KEYS
    secretKey: CODE_KEYS
  - remoteRef:
      key: floodgate-staging/order
      property: CODE_FINGERPRINT_KEY
    secretKey: CODE_FINGERPRINT_KEY
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-staging
  target:
    name: order-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: postgres-backup
  namespace: floodgate-staging
spec:
  data:
  - remoteRef:
      key: floodgate-staging/postgres-backup
      property: ACCESS_KEY_ID
    secretKey: ACCESS_KEY_ID
  - remoteRef:
      key: floodgate-staging/postgres-backup
      property: SECRET_ACCESS_KEY
    secretKey: SECRET_ACCESS_KEY
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-staging
  target:
    name: postgres-backup
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: redis-auth
  namespace: floodgate-staging
spec:
  data:
  - remoteRef:
      key: floodgate-staging/redis
      property: PASSWORD
    secretKey: password
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-staging
  target:
    name: redis-auth
    template:
      data:
        REDIS_URL: rediss://:{{ .password }}@redis:6379
        auth.conf: |
          requirepass {{ .password }}
          masterauth {{ .password }}
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: stripe-secrets
  namespace: floodgate-staging
spec:
  data:
  - remoteRef:
      key: floodgate-staging/stripe
      property: STRIPE_SECRET_KEY
    secretKey: STRIPE_SECRET_KEY
  - remoteRef:
      key: floodgate-staging/stripe
      property: STRIPE_WEBHOOK_SECRET
    secretKey: STRIPE_WEBHOOK_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate-staging
  target:
    name: stripe-secrets
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: gateway
  namespace: floodgate-staging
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
  timeout:
    http:
      connectionIdleTimeout: 60s
      requestTimeout: 0s
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: partners
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
spec:
  gatewayClassName: envoy
  listeners:
  - allowedRoutes:
      namespaces:
        from: Same
    hostname: shop.staging.example.com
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
    hostname: operators.staging.example.com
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
  namespace: floodgate-staging
spec:
  hostnames:
  - shop.staging.example.com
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
  name: operators
  namespace: floodgate-staging
spec:
  hostnames:
  - operators.staging.example.com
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
  namespace: floodgate-staging
spec:
  hostnames:
  - shop.staging.example.com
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
spec:
  configMapTargetRef:
  - key: host
    name: rabbitmq-management
    parameter: host
  secretTargetRef:
  - key: username
    name: rabbitmq-default-user
    parameter: username
  - key: password
    name: rabbitmq-default-user
    parameter: password
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/part-of: floodgate
  name: allow-dns
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
spec:
  egress:
  - ports:
    - port: 5671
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
  namespace: floodgate-staging
spec:
  egress:
  - ports:
    - port: 5671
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
  namespace: floodgate-staging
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
  name: keda-to-rabbitmq
  namespace: floodgate-staging
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: keda
    ports:
    - port: 15672
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rabbitmq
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
  namespace: floodgate-staging
spec:
  egress:
  - ports:
    - port: 5671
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
  namespace: floodgate-staging
spec:
  egress:
  - ports:
    - port: 5671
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  name: postgres
  namespace: floodgate-staging
spec:
  egress:
  - ports:
    - port: 5432
      protocol: TCP
    - port: 8000
      protocol: TCP
    to:
    - podSelector:
        matchExpressions:
        - key: cnpg.io/cluster
          operator: Exists
  - ports:
    - port: 443
      protocol: TCP
    - port: 6443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
  ingress:
  - from:
    - podSelector:
        matchExpressions:
        - key: app.kubernetes.io/name
          operator: In
          values:
          - promotion
          - order
          - fulfilment
          - notification
    ports:
    - port: 5432
      protocol: TCP
  - from:
    - podSelector:
        matchExpressions:
        - key: cnpg.io/cluster
          operator: Exists
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: cnpg-system
    ports:
    - port: 5432
      protocol: TCP
    - port: 8000
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 9187
      protocol: TCP
  podSelector:
    matchExpressions:
    - key: cnpg.io/cluster
      operator: Exists
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: pre-scale
  namespace: floodgate-staging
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
  namespace: floodgate-staging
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
  namespace: floodgate-staging
spec:
  egress:
  - ports:
    - port: 5671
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
  name: rabbitmq
  namespace: floodgate-staging
spec:
  egress:
  - ports:
    - port: 4369
      protocol: TCP
    - port: 25672
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: rabbitmq
  - ports:
    - port: 443
      protocol: TCP
    - port: 6443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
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
    - port: 5671
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: rabbitmq
    ports:
    - port: 4369
      protocol: TCP
    - port: 25672
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: rabbitmq-system
    ports:
    - port: 15672
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 15692
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rabbitmq
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: redis
  namespace: floodgate-staging
spec:
  egress:
  - ports:
    - port: 6379
      protocol: TCP
    - port: 16379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: redis
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: seckill
    ports:
    - port: 6379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: redis
    ports:
    - port: 6379
      protocol: TCP
    - port: 16379
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: redis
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
  namespace: floodgate-staging
spec:
  egress:
  - ports:
    - port: 5671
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
  namespace: floodgate-staging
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
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/component: database
  name: postgres-2
  namespace: floodgate-staging
spec:
  affinity:
    podAntiAffinityType: required
    topologyKey: kubernetes.io/hostname
  bootstrap:
    recovery:
      database: floodgate
      owner: floodgate
      source: backup
  certificates:
    serverCASecret: postgres-certificate
    serverTLSSecret: postgres-certificate
  externalClusters:
  - name: backup
    plugin:
      name: barman-cloud.cloudnative-pg.io
      parameters:
        barmanObjectName: postgres
        serverName: postgres
  imageName: ghcr.io/cloudnative-pg/postgresql:17.11-standard-trixie
  instances: 3
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: postgres
  postgresql:
    parameters:
      idle_in_transaction_session_timeout: 30s
      max_connections: "400"
      shared_buffers: 2GB
    synchronous:
      dataDurability: required
      method: any
      number: 1
  resources:
    limits:
      memory: 8Gi
    requests:
      cpu: "2"
      memory: 8Gi
  smartShutdownTimeout: 2
  storage:
    size: 100Gi
  topologySpreadConstraints:
  - labelSelector:
      matchLabels:
        cnpg.io/cluster: postgres-2
    maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  walStorage:
    size: 50Gi
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: postgres-2
  namespace: floodgate-staging
spec:
  backupOwnerReference: self
  cluster:
    name: postgres-2
  immediate: true
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 0 3 * * *
---
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  name: rabbitmq
  namespace: floodgate-staging
spec:
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: rabbitmq
        topologyKey: kubernetes.io/hostname
  image: rabbitmq:4.2.9-management
  override:
    statefulSet:
      spec:
        template:
          spec:
            containers:
            - name: rabbitmq
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                  - ALL
                runAsNonRoot: true
            initContainers:
            - name: setup-container
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                  - ALL
                runAsNonRoot: true
            securityContext:
              fsGroup: 999
              runAsGroup: 999
              runAsNonRoot: true
              runAsUser: 999
              seccompProfile:
                type: RuntimeDefault
            topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/name: rabbitmq
              maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: ScheduleAnyway
  persistence:
    storage: 50Gi
  rabbitmq:
    additionalConfig: |
      cluster_partition_handling = pause_minority
      vm_memory_high_watermark.relative = 0.6
      # Below this much free space, RabbitMQ accepts no messages, and nothing can be sold: as much as the memory limit.
      disk_free_limit.relative = 1.0
    additionalPlugins:
    - rabbitmq_prometheus
    envConfig: |
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="+sbwt none +sbwtdcpu none +sbwtdio none"
  replicas: 3
  resources:
    limits:
      memory: 4Gi
    requests:
      cpu: "2"
      memory: 4Gi
  terminationGracePeriodSeconds: 600
  tls:
    secretName: rabbitmq-certificate
