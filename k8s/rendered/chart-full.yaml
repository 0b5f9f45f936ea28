# sources e11687bb7ee9e8ff10d53f1ce716e0446ccf03549b4d24b85f31bed148fef74a, rendered 1716255459df36dd3a73704fb171eb059d0c8da8546dfd3308d26cb7bca7e3a8
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: fulfilment
  namespace: floodgate
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: fulfilment
      app.kubernetes.io/instance: floodgate
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - floodgate-test
      ports:
        - protocol: TCP
          port: 9464
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - gateway
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    - to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
    - to:
        - ipBlock:
            cidr: 10.20.0.0/16
      ports:
        - port: 5671
          protocol: TCP
        - port: 5672
          protocol: TCP
        - port: 5432
          protocol: TCP
        - port: 6432
          protocol: TCP
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except:
              - 10.0.0.0/8
              - 100.64.0.0/10
              - 172.16.0.0/12
              - 192.168.0.0/16
              - 169.254.0.0/16
      ports:
        - port: 443
          protocol: TCP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gateway
  namespace: floodgate
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gateway
      app.kubernetes.io/instance: floodgate
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - floodgate-test
      ports:
        - protocol: TCP
          port: 9464
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: traefik
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - floodgate-test
      ports:
        - protocol: TCP
          port: 8080
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    - to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
    - to:
        - ipBlock:
            cidr: 10.20.0.0/16
      ports:
        - port: 5671
          protocol: TCP
        - port: 5672
          protocol: TCP
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except:
              - 10.0.0.0/8
              - 100.64.0.0/10
              - 172.16.0.0/12
              - 192.168.0.0/16
              - 169.254.0.0/16
      ports:
        - port: 443
          protocol: TCP
    - to:
        - ipBlock:
            cidr: 10.0.0.0/24
      ports:
        - protocol: TCP
          port: 443
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: notification
  namespace: floodgate
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: notification
      app.kubernetes.io/instance: floodgate
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - floodgate-test
      ports:
        - protocol: TCP
          port: 9464
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - gateway
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    - to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
    - to:
        - ipBlock:
            cidr: 10.20.0.0/16
      ports:
        - port: 5671
          protocol: TCP
        - port: 5672
          protocol: TCP
        - port: 5432
          protocol: TCP
        - port: 6432
          protocol: TCP
        - port: 465
          protocol: TCP
        - port: 587
          protocol: TCP
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except:
              - 10.0.0.0/8
              - 100.64.0.0/10
              - 172.16.0.0/12
              - 192.168.0.0/16
              - 169.254.0.0/16
      ports:
        - port: 443
          protocol: TCP
        - port: 465
          protocol: TCP
        - port: 587
          protocol: TCP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order
  namespace: floodgate
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: order
      app.kubernetes.io/instance: floodgate
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - floodgate-test
      ports:
        - protocol: TCP
          port: 9464
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - gateway
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    - to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
    - to:
        - ipBlock:
            cidr: 10.20.0.0/16
      ports:
        - port: 5671
          protocol: TCP
        - port: 5672
          protocol: TCP
        - port: 5432
          protocol: TCP
        - port: 6432
          protocol: TCP
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except:
              - 10.0.0.0/8
              - 100.64.0.0/10
              - 172.16.0.0/12
              - 192.168.0.0/16
              - 169.254.0.0/16
      ports:
        - port: 443
          protocol: TCP
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except:
              - 10.0.0.0/8
              - 100.64.0.0/10
              - 172.16.0.0/12
              - 192.168.0.0/16
              - 169.254.0.0/16
      ports:
        - protocol: TCP
          port: 80
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: promotion
  namespace: floodgate
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: promotion
      app.kubernetes.io/instance: floodgate
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - floodgate-test
      ports:
        - protocol: TCP
          port: 9464
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - gateway
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    - to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
    - to:
        - ipBlock:
            cidr: 10.20.0.0/16
      ports:
        - port: 5671
          protocol: TCP
        - port: 5672
          protocol: TCP
        - port: 5432
          protocol: TCP
        - port: 6432
          protocol: TCP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: seckill
  namespace: floodgate
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: seckill
      app.kubernetes.io/instance: floodgate
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - floodgate-test
      ports:
        - protocol: TCP
          port: 9464
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - gateway
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    - to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 9464
    - to:
        - ipBlock:
            cidr: 10.20.0.0/16
      ports:
        - port: 5671
          protocol: TCP
        - port: 5672
          protocol: TCP
        - port: 6379
          protocol: TCP
        - port: 6380
          protocol: TCP
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except:
              - 10.0.0.0/8
              - 100.64.0.0/10
              - 172.16.0.0/12
              - 192.168.0.0/16
              - 169.254.0.0/16
      ports:
        - port: 443
          protocol: TCP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: floodgate-test
  namespace: floodgate
  labels:
    app.kubernetes.io/name: floodgate-test
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: floodgate-test
      app.kubernetes.io/instance: floodgate
  policyTypes:
    - Ingress
    - Egress
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
      ports:
        - protocol: UDP
          port: 53
        - protocol: TCP
          port: 53
    - to:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values:
                  - fulfilment
                  - gateway
                  - notification
                  - order
                  - promotion
                  - seckill
      ports:
        - protocol: TCP
          port: 8080
        - protocol: TCP
          port: 9464
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: fulfilment
  namespace: floodgate
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: fulfilment
      app.kubernetes.io/instance: floodgate
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gateway
  namespace: floodgate
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: gateway
      app.kubernetes.io/instance: floodgate
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: notification
  namespace: floodgate
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: notification
      app.kubernetes.io/instance: floodgate
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: order
  namespace: floodgate
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: order
      app.kubernetes.io/instance: floodgate
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: promotion
  namespace: floodgate
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: promotion
      app.kubernetes.io/instance: floodgate
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: seckill
  namespace: floodgate
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: seckill
      app.kubernetes.io/instance: floodgate
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: fulfilment
  namespace: floodgate
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gateway
  namespace: floodgate
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: notification
  namespace: floodgate
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: order
  namespace: floodgate
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: promotion
  namespace: floodgate
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: seckill
  namespace: floodgate
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
automountServiceAccountToken: false
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: floodgate-test
  namespace: floodgate
  labels:
    app.kubernetes.io/name: floodgate-test
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: fulfilment
  namespace: floodgate
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  selector:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/instance: floodgate
  ports:
    - name: internal
      port: 9464
      targetPort: internal
---
apiVersion: v1
kind: Service
metadata:
  name: gateway
  namespace: floodgate
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  selector:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: floodgate
  ports:
    - name: http
      port: 80
      targetPort: http
      appProtocol: http
    - name: internal
      port: 9464
      targetPort: internal
---
apiVersion: v1
kind: Service
metadata:
  name: notification
  namespace: floodgate
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  selector:
    app.kubernetes.io/name: notification
    app.kubernetes.io/instance: floodgate
  ports:
    - name: internal
      port: 9464
      targetPort: internal
---
apiVersion: v1
kind: Service
metadata:
  name: order
  namespace: floodgate
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  selector:
    app.kubernetes.io/name: order
    app.kubernetes.io/instance: floodgate
  ports:
    - name: internal
      port: 9464
      targetPort: internal
---
apiVersion: v1
kind: Service
metadata:
  name: promotion
  namespace: floodgate
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  selector:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/instance: floodgate
  ports:
    - name: internal
      port: 9464
      targetPort: internal
---
apiVersion: v1
kind: Service
metadata:
  name: seckill
  namespace: floodgate
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  selector:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/instance: floodgate
  ports:
    - name: internal
      port: 9464
      targetPort: internal
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fulfilment
  namespace: floodgate
  labels:
    app.kubernetes.io/name: fulfilment
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 2
  revisionHistoryLimit: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: fulfilment
      app.kubernetes.io/instance: floodgate
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: floodgate
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: fulfilment
        app.kubernetes.io/part-of: floodgate
    spec:
      serviceAccountName: fulfilment
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets:
        - name: registry
      nodeSelector:
        kubernetes.io/os: linux
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: fulfilment
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: fulfilment
      containers:
        - name: fulfilment
          image: registry.example.com/floodgate:VERSION
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          args:
            - fulfilment
          ports:
            - name: internal
              containerPort: 9464
          env:
            - name: FALLBACK_URLS
              value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
            - name: HOST
              value: 0.0.0.0
            - name: INTERNAL_HOST
              value: 0.0.0.0
            - name: INTERNAL_PORT
              value: "9464"
            - name: NAMESPACE
              value: floodgate
            - name: NODE_ENV
              value: production
            - name: NODE_EXTRA_CA_CERTS
              value: /run/secrets/floodgate/ca.crt
            - name: OUTBOUND_PORTS
              value: "443"
            - name: PGSSLMODE
              value: verify-full
            - name: AMQP_URL_FILE
              value: /run/secrets/floodgate/AMQP_URL
            - name: DATABASE_URL_FILE
              value: /run/secrets/floodgate/DATABASE_URL
            - name: RECIPIENT_KEYS_FILE
              value: /run/secrets/floodgate/RECIPIENT_KEYS
          startupProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 2
            failureThreshold: 30
          readinessProbe:
            httpGet:
              path: /readyz
              port: internal
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 100m
              memory: 256Mi
          volumeMounts:
            - name: secrets
              mountPath: /run/secrets/floodgate
              readOnly: true
      volumes:
        - name: secrets
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: floodgate
                  items:
                    - key: AMQP_URL
                      path: AMQP_URL
              - secret:
                  name: postgres-app
                  items:
                    - key: uri
                      path: DATABASE_URL
              - secret:
                  name: floodgate
                  items:
                    - key: RECIPIENT_KEYS
                      path: RECIPIENT_KEYS
              - secret:
                  name: servers-ca
                  items:
                    - key: ca.crt
                      path: ca.crt
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gateway
  namespace: floodgate
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  revisionHistoryLimit: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: gateway
      app.kubernetes.io/instance: floodgate
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: floodgate
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: gateway
        app.kubernetes.io/part-of: floodgate
    spec:
      serviceAccountName: gateway
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets:
        - name: registry
      nodeSelector:
        kubernetes.io/os: linux
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: gateway
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: gateway
      containers:
        - name: gateway
          image: registry.example.com/floodgate:VERSION
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          args:
            - gateway
          ports:
            - name: http
              containerPort: 8080
            - name: internal
              containerPort: 9464
          env:
            - name: CONSOLE_HOST
              value: operators.example.com
            - name: CONSOLE_NETWORKS
              value: 198.51.100.0/24
            - name: CORS_ORIGINS
              value: https://www.example.com
            - name: FALLBACK_URLS
              value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
            - name: HOST
              value: 0.0.0.0
            - name: INTERNAL_HOST
              value: 0.0.0.0
            - name: INTERNAL_PORT
              value: "9464"
            - name: JWKS_URL
              value: https://id.example.com/keys
            - name: JWT_AUDIENCE
              value: floodgate-storefront
            - name: JWT_DEFAULT_ROLE
              value: buyer
            - name: JWT_ISSUER
              value: https://id.example.com/
            - name: JWT_MAIL_CLAIM
              value: email
            - name: JWT_MERCHANT_CLAIM
              value: merchant
            - name: LOGIN_CLIENT_ID
              value: floodgate-storefront
            - name: LOGIN_ISSUER
              value: https://id.example.com/
            - name: LOGIN_SCOPE
              value: openid email offline_access
            - name: MERCHANT_HOST
              value: shop.example.com
            - name: NAMESPACE
              value: floodgate
            - name: NODE_ENV
              value: production
            - name: NODE_EXTRA_CA_CERTS
              value: /run/secrets/floodgate/ca.crt
            - name: PORT
              value: "8080"
            - name: PUBLIC_URL
              value: https://shop.example.com
            - name: REDIRECT_HTTP
              value: "true"
            - name: TRUSTED_PROXIES
              value: 10.244.0.0/16
            - name: AMQP_URL_FILE
              value: /run/secrets/floodgate/AMQP_URL
            - name: ENTRY_TOKEN_SECRET_FILE
              value: /run/secrets/floodgate/ENTRY_TOKEN_SECRET
            - name: JWT_SECRET_FILE
              value: /run/secrets/floodgate/JWT_SECRET
            - name: MAIL_LOGIN_SECRET_FILE
              value: /run/secrets/floodgate/MAIL_LOGIN_SECRET
            - name: RECEIPT_SECRET_FILE
              value: /run/secrets/floodgate/RECEIPT_SECRET
          startupProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 2
            failureThreshold: 30
          readinessProbe:
            httpGet:
              path: /readyz
              port: internal
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            limits:
              memory: 1536Mi
            requests:
              cpu: 1
              memory: 1536Mi
          volumeMounts:
            - name: secrets
              mountPath: /run/secrets/floodgate
              readOnly: true
      volumes:
        - name: secrets
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: floodgate
                  items:
                    - key: AMQP_URL
                      path: AMQP_URL
              - secret:
                  name: floodgate
                  items:
                    - key: ENTRY_TOKEN_SECRET
                      path: ENTRY_TOKEN_SECRET
              - secret:
                  name: floodgate
                  items:
                    - key: JWT_SECRET
                      path: JWT_SECRET
              - secret:
                  name: floodgate
                  items:
                    - key: MAIL_LOGIN_SECRET
                      path: MAIL_LOGIN_SECRET
              - secret:
                  name: floodgate
                  items:
                    - key: RECEIPT_SECRET
                      path: RECEIPT_SECRET
              - secret:
                  name: servers-ca
                  items:
                    - key: ca.crt
                      path: ca.crt
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: notification
  namespace: floodgate
  labels:
    app.kubernetes.io/name: notification
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 2
  revisionHistoryLimit: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: notification
      app.kubernetes.io/instance: floodgate
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: floodgate
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: notification
        app.kubernetes.io/part-of: floodgate
    spec:
      serviceAccountName: notification
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets:
        - name: registry
      nodeSelector:
        kubernetes.io/os: linux
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: notification
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: notification
      containers:
        - name: notification
          image: registry.example.com/floodgate:VERSION
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          args:
            - notification
          ports:
            - name: internal
              containerPort: 9464
          env:
            - name: BUYER_MAIL
              value: "{mail}"
            - name: BUYER_TIME_ZONE
              value: Europe/Berlin
            - name: FALLBACK_URLS
              value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
            - name: HOST
              value: 0.0.0.0
            - name: INTERNAL_HOST
              value: 0.0.0.0
            - name: INTERNAL_PORT
              value: "9464"
            - name: MAIL_FROM
              value: Shop <shop@example.com>
            - name: NAMESPACE
              value: floodgate
            - name: NODE_ENV
              value: production
            - name: NODE_EXTRA_CA_CERTS
              value: /run/secrets/floodgate/ca.crt
            - name: ORDER_LINK
              value: https://shop.example.com/#/orders
            - name: OUTBOUND_PORTS
              value: 443,465,587
            - name: PGSSLMODE
              value: verify-full
            - name: PUBLIC_URL
              value: https://shop.example.com
            - name: RUNBOOK_LINK
              value: https://git.example.com/floodgate/blob/main/{page}
            - name: ALERTS_SECRET_FILE
              value: /run/secrets/floodgate/ALERTS_SECRET
            - name: AMQP_URL_FILE
              value: /run/secrets/floodgate/AMQP_URL
            - name: DATABASE_URL_FILE
              value: /run/secrets/floodgate/DATABASE_URL
            - name: SMTP_URL_FILE
              value: /run/secrets/floodgate/SMTP_URL
          startupProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 2
            failureThreshold: 30
          readinessProbe:
            httpGet:
              path: /readyz
              port: internal
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 250m
              memory: 512Mi
          volumeMounts:
            - name: secrets
              mountPath: /run/secrets/floodgate
              readOnly: true
      volumes:
        - name: secrets
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: floodgate
                  items:
                    - key: ALERTS_SECRET
                      path: ALERTS_SECRET
              - secret:
                  name: floodgate
                  items:
                    - key: AMQP_URL
                      path: AMQP_URL
              - secret:
                  name: postgres-app
                  items:
                    - key: uri
                      path: DATABASE_URL
              - secret:
                  name: floodgate
                  items:
                    - key: SMTP_URL
                      path: SMTP_URL
              - secret:
                  name: servers-ca
                  items:
                    - key: ca.crt
                      path: ca.crt
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: order
  namespace: floodgate
  labels:
    app.kubernetes.io/name: order
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 2
  revisionHistoryLimit: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: order
      app.kubernetes.io/instance: floodgate
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: floodgate
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: order
        app.kubernetes.io/part-of: floodgate
    spec:
      serviceAccountName: order
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets:
        - name: registry
      nodeSelector:
        kubernetes.io/os: linux
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: order
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: order
      containers:
        - name: order
          image: registry.example.com/floodgate:VERSION
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          args:
            - order
          ports:
            - name: internal
              containerPort: 9464
          env:
            - name: FALLBACK_URLS
              value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
            - name: HOST
              value: 0.0.0.0
            - name: INTERNAL_HOST
              value: 0.0.0.0
            - name: INTERNAL_PORT
              value: "9464"
            - name: LOG_LEVEL
              value: debug
            - name: NAMESPACE
              value: floodgate
            - name: NODE_ENV
              value: production
            - name: NODE_EXTRA_CA_CERTS
              value: /run/secrets/floodgate/ca.crt
            - name: PGSSLMODE
              value: verify-full
            - name: PUBLIC_URL
              value: https://shop.example.com
            - name: STRIPE_RETURN_URL
              value: https://shop.example.com/
            - name: WITNESS_URLS
              value: http://timestamp.digicert.com,http://timestamp.sectigo.com
            - name: AMQP_URL_FILE
              value: /run/secrets/floodgate/AMQP_URL
            - name: CODE_FINGERPRINT_KEY_FILE
              value: /run/secrets/floodgate/CODE_FINGERPRINT_KEY
            - name: CODE_KEYS_FILE
              value: /run/secrets/floodgate/CODE_KEYS
            - name: DATABASE_STANDBY_URL_FILE
              value: /run/secrets/floodgate/DATABASE_STANDBY_URL
            - name: DATABASE_URL_FILE
              value: /run/secrets/floodgate/DATABASE_URL
            - name: STRIPE_SECRET_KEY_FILE
              value: /run/secrets/floodgate/STRIPE_SECRET_KEY
            - name: STRIPE_WEBHOOK_SECRET_FILE
              value: /run/secrets/floodgate/STRIPE_WEBHOOK_SECRET
          startupProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 2
            failureThreshold: 30
          readinessProbe:
            httpGet:
              path: /readyz
              port: internal
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 500m
              memory: 768Mi
          volumeMounts:
            - name: secrets
              mountPath: /run/secrets/floodgate
              readOnly: true
      volumes:
        - name: secrets
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: floodgate
                  items:
                    - key: AMQP_URL
                      path: AMQP_URL
              - secret:
                  name: floodgate
                  items:
                    - key: CODE_FINGERPRINT_KEY
                      path: CODE_FINGERPRINT_KEY
              - secret:
                  name: floodgate
                  items:
                    - key: CODE_KEYS
                      path: CODE_KEYS
              - secret:
                  name: floodgate
                  items:
                    - key: DATABASE_STANDBY_URL
                      path: DATABASE_STANDBY_URL
              - secret:
                  name: postgres-app
                  items:
                    - key: uri
                      path: DATABASE_URL
              - secret:
                  name: floodgate
                  items:
                    - key: STRIPE_SECRET_KEY
                      path: STRIPE_SECRET_KEY
              - secret:
                  name: floodgate
                  items:
                    - key: STRIPE_WEBHOOK_SECRET
                      path: STRIPE_WEBHOOK_SECRET
              - secret:
                  name: servers-ca
                  items:
                    - key: ca.crt
                      path: ca.crt
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: promotion
  namespace: floodgate
  labels:
    app.kubernetes.io/name: promotion
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  replicas: 2
  revisionHistoryLimit: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: promotion
      app.kubernetes.io/instance: floodgate
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: floodgate
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: promotion
        app.kubernetes.io/part-of: floodgate
    spec:
      serviceAccountName: promotion
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets:
        - name: registry
      nodeSelector:
        kubernetes.io/os: linux
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: promotion
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: promotion
      containers:
        - name: promotion
          image: registry.example.com/floodgate:VERSION
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          args:
            - promotion
          ports:
            - name: internal
              containerPort: 9464
          env:
            - name: FALLBACK_URLS
              value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
            - name: HOST
              value: 0.0.0.0
            - name: INTERNAL_HOST
              value: 0.0.0.0
            - name: INTERNAL_PORT
              value: "9464"
            - name: NAMESPACE
              value: floodgate
            - name: NODE_ENV
              value: production
            - name: NODE_EXTRA_CA_CERTS
              value: /run/secrets/floodgate/ca.crt
            - name: PGSSLMODE
              value: verify-full
            - name: SALE_LANES
              value: "4"
            - name: AMQP_URL_FILE
              value: /run/secrets/floodgate/AMQP_URL
            - name: DATABASE_URL_FILE
              value: /run/secrets/floodgate/DATABASE_URL
          startupProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 2
            failureThreshold: 30
          readinessProbe:
            httpGet:
              path: /readyz
              port: internal
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 512Mi
          volumeMounts:
            - name: secrets
              mountPath: /run/secrets/floodgate
              readOnly: true
      volumes:
        - name: secrets
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: floodgate
                  items:
                    - key: AMQP_URL
                      path: AMQP_URL
              - secret:
                  name: postgres-app
                  items:
                    - key: uri
                      path: DATABASE_URL
              - secret:
                  name: servers-ca
                  items:
                    - key: ca.crt
                      path: ca.crt
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: seckill
  namespace: floodgate
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  revisionHistoryLimit: 5
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: seckill
      app.kubernetes.io/instance: floodgate
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: floodgate
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: seckill
        app.kubernetes.io/part-of: floodgate
    spec:
      serviceAccountName: seckill
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
      imagePullSecrets:
        - name: registry
      nodeSelector:
        kubernetes.io/os: linux
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: seckill
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: seckill
      containers:
        - name: seckill
          image: registry.example.com/floodgate:VERSION
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          args:
            - seckill
          ports:
            - name: internal
              containerPort: 9464
          env:
            - name: BEACON_URLS
              value: https://api.drand.sh,https://api2.drand.sh,https://drand.cloudflare.com
            - name: FALLBACK_URLS
              value: promotion=http://promotion:9464,seckill=http://seckill:9464,order=http://order:9464,fulfilment=http://fulfilment:9464,notification=http://notification:9464
            - name: HOST
              value: 0.0.0.0
            - name: INTERNAL_HOST
              value: 0.0.0.0
            - name: INTERNAL_PORT
              value: "9464"
            - name: NAMESPACE
              value: floodgate
            - name: NODE_ENV
              value: production
            - name: NODE_EXTRA_CA_CERTS
              value: /run/secrets/floodgate/ca.crt
            - name: REDIS_CLUSTER
              value: "true"
            - name: AMQP_URL_FILE
              value: /run/secrets/floodgate/AMQP_URL
            - name: REDIS_URL_FILE
              value: /run/secrets/floodgate/REDIS_URL
          startupProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 2
            failureThreshold: 30
          readinessProbe:
            httpGet:
              path: /readyz
              port: internal
            periodSeconds: 3
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /livez
              port: internal
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 6
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 1
              memory: 768Mi
          volumeMounts:
            - name: secrets
              mountPath: /run/secrets/floodgate
              readOnly: true
      volumes:
        - name: secrets
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: floodgate
                  items:
                    - key: AMQP_URL
                      path: AMQP_URL
              - secret:
                  name: floodgate
                  items:
                    - key: REDIS_URL
                      path: REDIS_URL
              - secret:
                  name: servers-ca
                  items:
                    - key: ca.crt
                      path: ca.crt
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: gateway
  namespace: floodgate
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: gateway
  minReplicas: 3
  maxReplicas: 40
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 60
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
      policies:
        - type: Percent
          value: 100
          periodSeconds: 15
    scaleDown:
      stabilizationWindowSeconds: 900
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: seckill
  namespace: floodgate
  labels:
    app.kubernetes.io/name: seckill
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: seckill
  minReplicas: 2
  maxReplicas: 8
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 60
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 0
      policies:
        - type: Percent
          value: 100
          periodSeconds: 15
    scaleDown:
      stabilizationWindowSeconds: 900
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: edge
  namespace: floodgate
  labels:
    app.kubernetes.io/name: edge
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
spec:
  ingressClassName: traefik
  tls:
    - hosts:
        - shop.example.com
        - operators.example.com
      secretName: floodgate-tls
  rules:
    - host: shop.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: gateway
                port:
                  name: http
    - host: operators.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: gateway
                port:
                  name: http
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  labels:
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: floodgate
    app.kubernetes.io/part-of: floodgate
    release: monitoring
  name: floodgate
  namespace: floodgate
spec:
  podMetricsEndpoints:
    - honorLabels: true
      interval: 5s
      path: /metrics
      port: internal
      relabelings:
        - replacement: floodgate
          targetLabel: job
        - sourceLabels:
            - __meta_kubernetes_pod_label_app_kubernetes_io_name
          targetLabel: service
      scrapeTimeout: 4s
  selector:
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
---
apiVersion: v1
kind: Pod
metadata:
  name: floodgate-test
  namespace: floodgate
  labels:
    app.kubernetes.io/name: floodgate-test
    app.kubernetes.io/instance: floodgate
    app.kubernetes.io/part-of: floodgate
    app.kubernetes.io/managed-by: Helm
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  restartPolicy: Never
  serviceAccountName: floodgate-test
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    seccompProfile:
      type: RuntimeDefault
  imagePullSecrets:
    - name: registry
  nodeSelector:
    kubernetes.io/os: linux
  containers:
    - name: test
      image: registry.example.com/floodgate:VERSION
      imagePullPolicy: IfNotPresent
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop:
            - ALL
      command:
        - node
        - check-urls.mjs
      args:
        - http://fulfilment:9464/readyz
        - http://gateway:9464/readyz
        - http://notification:9464/readyz
        - http://order:9464/readyz
        - http://promotion:9464/readyz
        - http://seckill:9464/readyz
        - http://gateway:80/v1/sales
        - http://gateway:80/
      resources:
        requests:
          cpu: 50m
          memory: 128Mi
        limits:
          memory: 128Mi
