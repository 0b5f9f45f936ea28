apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: edge
spec:
  gatewayClassName: envoy
  listeners:
    - name: https
      protocol: HTTPS
      port: 443
      hostname: shop.example.com
      tls: { mode: Terminate, certificateRefs: [{ name: edge-certificate }] }
      allowedRoutes: { namespaces: { from: Same } }
    # Another name for operators, so that no way to them is open beside the shop.
    - name: operators
      protocol: HTTPS
      port: 443
      hostname: operators.example.com
      tls: { mode: Terminate, certificateRefs: [{ name: operators-certificate }] }
      allowedRoutes: { namespaces: { from: Same } }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: gateway
spec:
  parentRefs: [{ name: edge, sectionName: https }]
  hostnames: [shop.example.com]
  rules:
    # What buyers and payment providers need. The probes are of no interest outside; /metrics is not on this port at all.
    - matches:
        - path: { type: Exact, value: /v1/time }
        - path: { type: PathPrefix, value: /v1/login }
        - path: { type: PathPrefix, value: /v1/sales }
        - path: { type: PathPrefix, value: /v1/reservations }
        - path: { type: PathPrefix, value: /v1/me }
        - path: { type: PathPrefix, value: /v1/orders }
        - path: { type: PathPrefix, value: /v1/payments }
        - path: { type: PathPrefix, value: /v1/reminders }
        - path: { type: PathPrefix, value: /v1/probes }
        - path: { type: Exact, value: /openapi.json }
        - path: { type: PathPrefix, value: /docs }
      backendRefs: [{ name: gateway, port: 80 }]
    # The storefront, the element for pages of shops, and the prices on their product pages.
    - matches:
        - path: { type: Exact, value: /v1/prices }
        - path: { type: Exact, value: / }
        - path: { type: PathPrefix, value: /sale }
        - path: { type: PathPrefix, value: /assets }
        - path: { type: PathPrefix, value: /pictures }
        - path: { type: Exact, value: /floodgate-sale.js }
        - path: { type: Exact, value: /favicon.svg }
      backendRefs: [{ name: gateway, port: 80 }]
---
# Sales partners have a route of their own, because the limit for buyers is too low for them.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: partners
spec:
  parentRefs: [{ name: edge, sectionName: https }]
  hostnames: [shop.example.com]
  rules:
    - matches:
        - path: { type: PathPrefix, value: /v1/partners }
      backendRefs: [{ name: gateway, port: 80 }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: operators
spec:
  parentRefs: [{ name: edge, sectionName: operators }]
  hostnames: [operators.example.com]
  rules:
    - matches:
        - path: { type: PathPrefix, value: /console }
        - path: { type: PathPrefix, value: /v1/admin }
        - path: { type: PathPrefix, value: /pictures }
        - path: { type: Exact, value: /v1/login }
        - path: { type: PathPrefix, value: /v1/login/staff }
        - path: { type: Exact, value: /v1/me }
        - path: { type: PathPrefix, value: /v1/sales }
        - path: { type: Exact, value: /v1/time }
        - path: { type: Exact, value: /openapi.json }
        - path: { type: PathPrefix, value: /docs }
      backendRefs: [{ name: gateway, port: 80 }]
---
# The gateway checks the roles of operators. Requests from outside the company's networks are refused here.
# The address is the one that Envoy sees: behind another proxy a ClientTrafficPolicy has to say whose word on it counts.
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: SecurityPolicy
metadata:
  name: operators
spec:
  targetRefs: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, name: operators }]
  authorization:
    defaultAction: Deny
    rules:
      - name: company
        action: Allow
        principal: { clientCIDRs: [10.0.0.0/8] }
---
# Standard Gateway API has no rate limit; this is Envoy Gateway's (1.4 or newer). It only keeps floods away: the gateway itself is fair (ADR 0006).
# Envoy counts 10,000 addresses, each by itself. There is no limit for all together: it would apply only to requests that match no other rule.
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: gateway
spec:
  targetRefs:
    - { group: gateway.networking.k8s.io, kind: HTTPRoute, name: gateway }
    - { group: gateway.networking.k8s.io, kind: HTTPRoute, name: operators }
  rateLimit:
    type: Local
    local:
      rules:
        - clientSelectors: [{ sourceCIDR: { type: Distinct, value: 0.0.0.0/0 } }]
          limit: { requests: 100, unit: Second }
        - clientSelectors: [{ sourceCIDR: { type: Distinct, value: '::/0' } }]
          limit: { requests: 100, unit: Second }
  # Envoy refuses with 503 what exceeds these limits, by default 1,024 each. But every buyer with an event stream needs a connection for minutes.
  # So Envoy passes everything on, and the gateways limit themselves (switches streams.open-max and in-flight.*).
  circuitBreaker: { maxConnections: 4294967295, maxPendingRequests: 4294967295, maxParallelRequests: 4294967295 }
  timeout:
    # By default, Envoy ends a request after 15 s: too early for event streams, exports and audits.
    # The gateway closes idle connections after 65 s. Envoy has to be first, or it sends a request into a closed one.
    http: { requestTimeout: 0s, connectionIdleTimeout: 60s }
---
# The orders of all buyers of a partner come from a few addresses.
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: partners
spec:
  targetRefs: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, name: partners }]
  rateLimit:
    type: Local
    local:
      rules:
        - clientSelectors: [{ sourceCIDR: { type: Distinct, value: 0.0.0.0/0 } }]
          limit: { requests: 1000, unit: Second }
        - clientSelectors: [{ sourceCIDR: { type: Distinct, value: '::/0' } }]
          limit: { requests: 1000, unit: Second }
  # A call may wait three seconds for its codes, so the default of 1,024 at once is too low.
  circuitBreaker: { maxConnections: 16384, maxPendingRequests: 16384, maxParallelRequests: 16384 }
  timeout:
    http: { requestTimeout: 0s, connectionIdleTimeout: 60s }
