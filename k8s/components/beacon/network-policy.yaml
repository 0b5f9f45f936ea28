apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: seckill-to-beacon
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: seckill }
  policyTypes: [Egress]
  egress:
    - to: [{ ipBlock: { cidr: 0.0.0.0/0, except: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 169.254.0.0/16] } }]
      ports: [{ protocol: TCP, port: 443 }]
---
# Time stamps are signed, so authorities serve them without TLS.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: order-to-witness
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: order }
  policyTypes: [Egress]
  egress:
    - to:
        [
          {
            ipBlock:
              { cidr: 0.0.0.0/0, except: [10.0.0.0/8, 100.64.0.0/10, 172.16.0.0/12, 192.168.0.0/16, 169.254.0.0/16] },
          },
        ]
      ports: [{ protocol: TCP, port: 80 }]
