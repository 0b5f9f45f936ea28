# sources 0f0910d075cb7628265de8960a5b3635354b175c697df0aa2c709c25d64d07ba, rendered 6ca8b2ca8bdf3fb07484eeefa87abf070807230e88cdb88448dae15d37e8b636, Kustomize v5.5.0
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
imagePullSecrets:
- name: registry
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
imagePullSecrets:
- name: registry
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
imagePullSecrets:
- name: registry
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
imagePullSecrets:
- name: registry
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
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  name: pre-scale
  namespace: floodgate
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
  namespace: floodgate
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: registry
kind: ServiceAccount
metadata:
  name: redis
  namespace: floodgate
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
  namespace: floodgate
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pre-scale
  namespace: floodgate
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
  namespace: floodgate
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: pre-scale
subjects:
- kind: ServiceAccount
  name: pre-scale
  namespace: floodgate
---
apiVersion: v1
data:
  opening-minute.json: |
    {
      "uid": "floodgate-opening-minute",
      "title": "Floodgate: opening minute",
      "tags": [
        "floodgate"
      ],
      "schemaVersion": 39,
      "editable": false,
      "refresh": "5s",
      "time": {
        "from": "now-15m",
        "to": "now"
      },
      "templating": {
        "list": [
          {
            "type": "datasource",
            "name": "datasource",
            "label": "Data source",
            "query": "prometheus"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "title": "Pipeline",
          "description": "Each step lets fewer through than the one before; reserved, confirmed and committed run together.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(floodgate_requests_total{class=\"reservations\"}[1m]))",
              "legendFormat": "attempted"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(floodgate_attempts_total[1m]))",
              "legendFormat": "admitted"
            },
            {
              "refId": "C",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(floodgate_attempts_total{word=\"reserved\"}[1m]))",
              "legendFormat": "reserved"
            },
            {
              "refId": "D",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(floodgate_reservations_confirmed_total[1m]))",
              "legendFormat": "confirmed"
            },
            {
              "refId": "E",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(floodgate_orders_total{state=\"PENDING\"}[1m]))",
              "legendFormat": "committed"
            },
            {
              "refId": "F",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(floodgate_orders_total{state=\"PAID\"}[1m]))",
              "legendFormat": "paid"
            },
            {
              "refId": "G",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(rate(floodgate_orders_total{state=\"CLOSED\"}[1m]))",
              "legendFormat": "closed"
            }
          ]
        },
        {
          "id": 2,
          "title": "Refusals by code",
          "description": "SOLD_OUT is the normal end. UNAVAILABLE and OUTCOME_UNKNOWN are ours.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (code) (rate(floodgate_refusals_total[1m])) > 0 or sum by (code) (rate(floodgate_refusals_total{code=\"SOLD_OUT\"}[1m]))",
              "legendFormat": "{{code}}"
            }
          ]
        },
        {
          "id": 3,
          "title": "What Redis answered",
          "description": "By word: reserved, replayed, sold-out and so on.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (word) (rate(floodgate_attempts_total[1m]))",
              "legendFormat": "{{word}}"
            }
          ]
        },
        {
          "id": 4,
          "title": "Response time",
          "description": "Of the oldest attempt of each batch; the promise is 250 ms (p99).",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.5, sum by (le) (rate(floodgate_reserve_seconds_bucket[2m])))",
              "legendFormat": "p50"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (le) (rate(floodgate_reserve_seconds_bucket[2m])))",
              "legendFormat": "p99"
            }
          ]
        },
        {
          "id": 5,
          "title": "From 202 to the order",
          "description": "Time from the 202 to the order; the promise is 5 s (p99).",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 5
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.5, sum by (le) (rate(floodgate_accepted_to_decided_seconds_bucket[2m])))",
              "legendFormat": "p50"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (le) (rate(floodgate_accepted_to_decided_seconds_bucket[2m])))",
              "legendFormat": "p99"
            }
          ]
        },
        {
          "id": 6,
          "title": "Units left in Redis",
          "description": "Falls to 0 and stays, but for what comes back.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (sale) (floodgate_redis_units{kind=\"available\"})",
              "legendFormat": "{{sale}}"
            }
          ]
        },
        {
          "id": 7,
          "title": "Under way, of what may be",
          "description": "At 1 requests of that class are refused as OVERLOADED.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.8
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (class) (floodgate_in_flight / on (service, instance, class) floodgate_in_flight_limit)",
              "legendFormat": "{{class}}"
            }
          ]
        },
        {
          "id": 8,
          "title": "Waiting",
          "description": "Requests that the gateways have not read yet, attempts that they have not sent, batches in seckill, publishes without a confirm.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(floodgate_requests_waiting)",
              "legendFormat": "requests waiting"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(floodgate_attempts_waiting)",
              "legendFormat": "attempts waiting"
            },
            {
              "refId": "C",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(floodgate_reserve_batches_in_flight)",
              "legendFormat": "batches in flight"
            },
            {
              "refId": "D",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (service) (floodgate_publishes_pending)",
              "legendFormat": "publishes pending ({{service}})"
            }
          ]
        },
        {
          "id": 9,
          "title": "Confirm by the broker, p99",
          "description": "Each reservation waits for one; above 2 s the outcome is unknown.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.5
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (le, service) (rate(floodgate_confirm_seconds_bucket[2m])))",
              "legendFormat": "{{service}}"
            }
          ]
        },
        {
          "id": 10,
          "title": "Backpressure: share admitted",
          "description": "At 0 new reservations are refused until orders are made of those that wait.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "min(floodgate_backpressure_admitted_ratio)",
              "legendFormat": "admitted"
            }
          ]
        },
        {
          "id": 11,
          "title": "Waiting for an order",
          "description": "How long, in the lane that is furthest behind; at 30 s new reservations are refused.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 40,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_decision_lag_seconds)",
              "legendFormat": "longest"
            }
          ]
        },
        {
          "id": 12,
          "title": "Answers \"not now\"",
          "description": "The error budget is 0.1 %.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 40,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.0144
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "floodgate:unavailable:ratio_rate5m",
              "legendFormat": "5 minutes"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "floodgate:unavailable:ratio_rate1h",
              "legendFormat": "1 hour"
            }
          ]
        },
        {
          "id": 13,
          "title": "Waiting line",
          "description": "Numbers given and not called yet, and how many are called a second.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 48,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_waiting_line_length)",
              "legendFormat": "waiting"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(deriv(floodgate_waiting_line_called[1m]))",
              "legendFormat": "called a second"
            }
          ]
        },
        {
          "id": 14,
          "title": "Pace of the waiting lines",
          "description": "Reservations a second for which buyers are called, and what limits them.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 48,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_waiting_line_pace)",
              "legendFormat": "pace"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (by) (floodgate_waiting_line_limit) * scalar(max(floodgate_waiting_line_pace))",
              "legendFormat": "limited by {{by}}"
            }
          ]
        }
      ]
    }
  outside.json: |
    {
      "uid": "floodgate-outside",
      "title": "Floodgate: providers, mail, partners and merchants",
      "tags": [
        "floodgate"
      ],
      "schemaVersion": 39,
      "editable": false,
      "refresh": "5s",
      "time": {
        "from": "now-15m",
        "to": "now"
      },
      "templating": {
        "list": [
          {
            "type": "datasource",
            "name": "datasource",
            "label": "Data source",
            "query": "prometheus"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "title": "Calls to payment providers",
          "description": "`busy`: not made, because our budget was used up. `refused`: the provider answered with its limit.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (purpose, outcome) (rate(floodgate_provider_calls_total[1m])) or on () vector(0)",
              "legendFormat": "{{purpose}} {{outcome}}"
            }
          ]
        },
        {
          "id": 2,
          "title": "Webhooks of payment providers",
          "description": "If all have a bad signature, the secret or the key is wrong.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (provider, outcome) (rate(floodgate_payment_webhooks_total[1m])) or on () vector(0)",
              "legendFormat": "{{provider}} {{outcome}}"
            }
          ]
        },
        {
          "id": 3,
          "title": "Polls of payments without a webhook",
          "description": "`open` is normal: the buyer has not paid yet. `unavailable`: the provider does not answer.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (provider, outcome) (rate(floodgate_payment_polls_total[1m])) or on () vector(0)",
              "legendFormat": "{{provider}} {{outcome}}"
            }
          ]
        },
        {
          "id": 4,
          "title": "Payments that wait for the platform",
          "description": "Near 0. They rise while a provider is slow, or its budget is used up.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (provider) (floodgate_payment_polls_overdue)",
              "legendFormat": "question overdue ({{provider}})"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_replaced_payments_waiting)",
              "legendFormat": "replaced, not closed"
            },
            {
              "refId": "C",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_late_payments_waiting)",
              "legendFormat": "paid late"
            }
          ]
        },
        {
          "id": 5,
          "title": "Refunds",
          "description": "Waiting refunds fall to 0 by themselves. Those that a bank sent back need a person.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_refunds_waiting)",
              "legendFormat": "waiting"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_refunds_failed)",
              "legendFormat": "sent back"
            }
          ]
        },
        {
          "id": 6,
          "title": "Oldest waiting refund",
          "description": "Time since the platform decided to return the money.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 300
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_refund_oldest_seconds)",
              "legendFormat": "oldest"
            }
          ]
        },
        {
          "id": 7,
          "title": "Mails",
          "description": "Attempts by kind and outcome. Nearly all are `sent`.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (kind, outcome) (rate(floodgate_mails_total[1m])) or on () vector(0)",
              "legendFormat": "{{kind}} {{outcome}}"
            }
          ]
        },
        {
          "id": 8,
          "title": "Outages of the mail servers",
          "description": "1: the mails of this stream wait. `transactional`: also, no one can log in by mail.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (stream) (floodgate_mail_server_down) or on () vector(0)",
              "legendFormat": "{{stream}}"
            }
          ]
        },
        {
          "id": 9,
          "title": "Mails that have not left",
          "description": "`orders` is near 0, apart from buyers without an address. Reminders wait until their sale is near.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (queue) (floodgate_mails_waiting) or on () vector(0)",
              "legendFormat": "{{queue}}"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_mails_without_address) or on () vector(0)",
              "legendFormat": "orders without an address"
            },
            {
              "refId": "C",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_reminders_dropped) or on () vector(0)",
              "legendFormat": "dropped reminders"
            }
          ]
        },
        {
          "id": 10,
          "title": "Oldest waiting mail about an order",
          "description": "A few seconds. Mails that wait for a buyer's address or mailbox do not count.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 900
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_mail_oldest_seconds) or on () vector(0)",
              "legendFormat": "oldest"
            }
          ]
        },
        {
          "id": 11,
          "title": "Work for partners and merchants",
          "description": "Each falls to 0 by itself while the other side answers.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 40,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_partner_tasks_waiting)",
              "legendFormat": "orders of partners"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_webhook_events_refused)",
              "legendFormat": "events that webhooks refused"
            },
            {
              "refId": "C",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_order_exports_waiting)",
              "legendFormat": "incomplete exports"
            }
          ]
        },
        {
          "id": 12,
          "title": "Oldest waiting order of a partner",
          "description": "It waits for its codes, or the partner refuses its callback.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 40,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 900
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_partner_task_oldest_seconds)",
              "legendFormat": "oldest"
            }
          ]
        },
        {
          "id": 13,
          "title": "Oldest event that a webhook refuses",
          "description": "An event is tried for three days.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 48,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 3600
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_webhook_refusing_seconds)",
              "legendFormat": "oldest"
            }
          ]
        },
        {
          "id": 14,
          "title": "Oldest incomplete export",
          "description": "Time since a merchant asked for the file.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 48,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 1800
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_order_export_oldest_seconds)",
              "legendFormat": "oldest"
            }
          ]
        },
        {
          "id": 15,
          "title": "Draws of raffles that wait for the witness or the beacon",
          "description": "Time since the list's time stamp, or the beacon's round, was due.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 56,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 300
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (sale) (floodgate_raffle_draw_waiting_seconds) or on () vector(0)",
              "legendFormat": "{{sale}}"
            }
          ]
        }
      ]
    }
  queues.json: |
    {
      "uid": "floodgate-queues",
      "title": "Floodgate: queues",
      "tags": [
        "floodgate"
      ],
      "schemaVersion": 39,
      "editable": false,
      "refresh": "5s",
      "time": {
        "from": "now-15m",
        "to": "now"
      },
      "templating": {
        "list": [
          {
            "type": "datasource",
            "name": "datasource",
            "label": "Data source",
            "query": "prometheus"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "title": "Waiting",
          "description": "Messages that wait for a consumer, or that it has taken up. Messages in retry tiers are not included.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "floodgate:queue_waiting",
              "legendFormat": "{{queue}}"
            }
          ]
        },
        {
          "id": 2,
          "title": "Drained in",
          "description": "At the pace of the last minute, if nothing more came. A day: it does not move.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 120
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "floodgate:queue_drain_seconds",
              "legendFormat": "{{queue}}"
            }
          ]
        },
        {
          "id": 3,
          "title": "Age when taken up, p99",
          "description": "Of the oldest message of each batch.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 30
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (le, queue) (rate(floodgate_message_age_seconds_bucket[2m])))",
              "legendFormat": "{{queue}}"
            }
          ]
        },
        {
          "id": 4,
          "title": "Settled",
          "description": "By queue.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (queue) (rate(floodgate_messages_handled_total{outcome=\"done\"}[1m]))",
              "legendFormat": "{{queue}}"
            }
          ]
        },
        {
          "id": 5,
          "title": "Not done",
          "description": "Tried again, split, or given up as dead letters.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (queue, outcome) (rate(floodgate_messages_handled_total{outcome!=\"done\"}[5m]))",
              "legendFormat": "{{queue}} {{outcome}}"
            }
          ]
        },
        {
          "id": 6,
          "title": "Failing again and again",
          "description": "Failures of messages that had failed twice before, by their error; none.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (queue, error) (floodgate_repeated_failures) or 0 * sum by (queue) (rate(floodgate_messages_handled_total{outcome=\"dead\"}[1m]))",
              "legendFormat": "{{queue}}: {{error}}"
            }
          ]
        },
        {
          "id": 7,
          "title": "In retry tiers",
          "description": "They come again after 1 s, 10 s, a minute, ten minutes.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (queue) (floodgate_queue_messages{kind=\"retrying\"})",
              "legendFormat": "{{queue}}"
            }
          ]
        },
        {
          "id": 8,
          "title": "Dead letters",
          "description": "Dead letters without a decision, and those not yet in the table.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_dead_letters_waiting)",
              "legendFormat": "waiting"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(max by (queue) (floodgate_queue_messages{kind=\"dead\"}))",
              "legendFormat": "not in the table"
            }
          ]
        },
        {
          "id": 9,
          "title": "Time in a handler, p99",
          "description": "Per batch.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (le, queue) (rate(floodgate_handler_seconds_bucket[2m])))",
              "legendFormat": "{{queue}}"
            }
          ]
        },
        {
          "id": 10,
          "title": "Outboxes and relay: the oldest",
          "description": "Committed, or reserved, and not known to be with the broker.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (service) (floodgate_outbox_oldest_seconds)",
              "legendFormat": "outbox of {{service}}"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (lane) (floodgate_relay_oldest_seconds)",
              "legendFormat": "relay {{lane}}"
            }
          ]
        },
        {
          "id": 11,
          "title": "Consuming",
          "description": "1, or 0 while it rests because something it needs is away.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 40,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "min by (queue) (floodgate_consumer_up)",
              "legendFormat": "{{queue}}"
            }
          ]
        }
      ]
    }
  service.json: |
    {
      "uid": "floodgate-service",
      "title": "Floodgate: one service",
      "tags": [
        "floodgate"
      ],
      "schemaVersion": 39,
      "editable": false,
      "refresh": "5s",
      "time": {
        "from": "now-15m",
        "to": "now"
      },
      "templating": {
        "list": [
          {
            "type": "datasource",
            "name": "datasource",
            "label": "Data source",
            "query": "prometheus"
          },
          {
            "type": "query",
            "name": "service",
            "datasource": {
              "type": "prometheus",
              "uid": "${datasource}"
            },
            "query": {
              "query": "label_values(up{job=\"floodgate\"}, service)",
              "refId": "service"
            },
            "refresh": 2,
            "includeAll": true,
            "multi": true,
            "current": {
              "text": "All",
              "value": "$__all"
            },
            "allValue": ".*"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "title": "Up",
          "description": "Answers its scrape.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "up{job=\"floodgate\", service=~\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 2,
          "title": "CPU",
          "description": "One process can use little more than one core.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "rate(process_cpu_seconds_total{service=~\"$service\"}[1m])",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 3,
          "title": "Event loop is late by",
          "description": "p99; everything in the process is.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.2
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "nodejs_eventloop_lag_p99_seconds{service=~\"$service\"}",
              "legendFormat": "{{instance}}"
            }
          ]
        },
        {
          "id": 4,
          "title": "Memory",
          "description": "Resident, and of it the heap.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "bytes",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "process_resident_memory_bytes{service=~\"$service\"}",
              "legendFormat": "resident {{instance}}"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "nodejs_heap_size_used_bytes{service=~\"$service\"}",
              "legendFormat": "heap {{instance}}"
            }
          ]
        },
        {
          "id": 5,
          "title": "Garbage collection",
          "description": "Share of the time.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (kind) (rate(nodejs_gc_duration_seconds_sum{service=~\"$service\"}[1m]))",
              "legendFormat": "{{kind}}"
            }
          ]
        },
        {
          "id": 6,
          "title": "Requests to other services",
          "description": "By outcome.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (request, outcome) (rate(floodgate_requests_sent_total{service=~\"$service\"}[1m]))",
              "legendFormat": "{{request}} {{outcome}}"
            }
          ]
        },
        {
          "id": 7,
          "title": "Requests handled",
          "description": "By outcome.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (request, outcome) (rate(floodgate_requests_handled_total{service=~\"$service\"}[1m]))",
              "legendFormat": "{{request}} {{outcome}}"
            }
          ]
        },
        {
          "id": 8,
          "title": "Published",
          "description": "By outcome; anything but confirmed is tried again.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (outcome) (rate(floodgate_published_total{service=~\"$service\"}[1m]))",
              "legendFormat": "{{outcome}}"
            }
          ]
        },
        {
          "id": 9,
          "title": "Link that publishes",
          "description": "1 for its state of now, and for the transport of requests and messages.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (state) (floodgate_publisher_state{service=~\"$service\"})",
              "legendFormat": "{{state}}"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (transport) (floodgate_transport{service=~\"$service\"})",
              "legendFormat": "transport: {{transport}}"
            }
          ]
        },
        {
          "id": 10,
          "title": "Servers",
          "description": "Whether Postgres and Redis answer; their clocks; the oldest transaction.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_postgres_up)",
              "legendFormat": "Postgres"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_redis_up)",
              "legendFormat": "Redis"
            },
            {
              "refId": "C",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (server) (floodgate_clock_skew_seconds)",
              "legendFormat": "clock of {{server}}"
            },
            {
              "refId": "D",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_postgres_oldest_transaction_seconds)",
              "legendFormat": "oldest transaction"
            }
          ]
        }
      ]
    }
  stock-and-audit.json: |
    {
      "uid": "floodgate-stock-and-audit",
      "title": "Floodgate: stock and audit",
      "tags": [
        "floodgate"
      ],
      "schemaVersion": 39,
      "editable": false,
      "refresh": "5s",
      "time": {
        "from": "now-15m",
        "to": "now"
      },
      "templating": {
        "list": [
          {
            "type": "datasource",
            "name": "datasource",
            "label": "Data source",
            "query": "prometheus"
          },
          {
            "type": "query",
            "name": "sale",
            "datasource": {
              "type": "prometheus",
              "uid": "${datasource}"
            },
            "query": {
              "query": "label_values(floodgate_stock_units, sale)",
              "refId": "sale"
            },
            "refresh": 2,
            "includeAll": true,
            "multi": true,
            "current": {
              "text": "All",
              "value": "$__all"
            },
            "allValue": ".*"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "title": "Units by fate",
          "description": "Together they are the quota, always.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (fate) (floodgate_stock_units{sale=~\"$sale\"})",
              "legendFormat": "{{fate}}"
            }
          ]
        },
        {
          "id": 2,
          "title": "Units without a fate",
          "description": "The invariant. Not 0: a fault.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (sale) (floodgate_stock_unaccounted_units{sale=~\"$sale\"})",
              "legendFormat": "without a fate ({{sale}})"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (sale) (floodgate_oversold_units{sale=~\"$sale\"})",
              "legendFormat": "oversold ({{sale}})"
            }
          ]
        },
        {
          "id": 3,
          "title": "Postgres less Redis",
          "description": "Above 0 while reservations are under way; never below; 0 at rest.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "floodgate:available_difference{sale=~\"$sale\"}",
              "legendFormat": "{{sale}}"
            }
          ]
        },
        {
          "id": 4,
          "title": "Single differences",
          "description": "Reservations and counters that differ between Redis and Postgres, by kind, and sales that could not be compared; 0.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (kind) (floodgate_drift)",
              "legendFormat": "{{kind}}"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_drift_sales_unread)",
              "legendFormat": "sales unread"
            }
          ]
        },
        {
          "id": 5,
          "title": "Oldest single difference",
          "description": "Above two minutes a person should look.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 120
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_drift_oldest_seconds)",
              "legendFormat": "oldest"
            }
          ]
        },
        {
          "id": 6,
          "title": "Orders by end",
          "description": "Paid, or closed for which reason.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "reqps",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum by (state, reason) (rate(floodgate_orders_total{state!=\"PENDING\"}[5m]))",
              "legendFormat": "{{state}} {{reason}}"
            }
          ]
        },
        {
          "id": 7,
          "title": "From 202 to paid or closed",
          "description": "At most the payment window and a little.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.5, sum by (le) (rate(floodgate_accepted_to_final_seconds_bucket[10m])))",
              "legendFormat": "p50"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "histogram_quantile(0.99, sum by (le) (rate(floodgate_accepted_to_final_seconds_bucket[10m])))",
              "legendFormat": "p99"
            }
          ]
        },
        {
          "id": 8,
          "title": "Oldest unconfirmed reservation",
          "description": "As of the last sweep; above two minutes a person should look.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 180
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_reservation_unconfirmed_oldest_seconds)",
              "legendFormat": "oldest"
            }
          ]
        },
        {
          "id": 9,
          "title": "Closing late",
          "description": "Of the oldest unpaid order past its time, and of the oldest that waits for its provider.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 60
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_close_lag_seconds)",
              "legendFormat": "unpaid"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_closing_oldest_seconds)",
              "legendFormat": "closing"
            }
          ]
        },
        {
          "id": 10,
          "title": "Sagas that do not get on",
          "description": "By what they wait for.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never"
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max by (kind) (floodgate_sagas_stuck)",
              "legendFormat": "{{kind}}"
            }
          ]
        },
        {
          "id": 11,
          "title": "Fence",
          "description": "Lanes that are closed because Redis may have forgotten, and how often that was suspected.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 0,
            "y": 40,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "short",
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_lanes_closed)",
              "legendFormat": "closed lanes"
            },
            {
              "refId": "B",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "sum(floodgate_lanes_loaded_total)",
              "legendFormat": "loads"
            }
          ]
        },
        {
          "id": 12,
          "title": "Redis memory",
          "description": "At 1 it refuses reservations.",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${datasource}"
          },
          "gridPos": {
            "x": 12,
            "y": 40,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0,
              "custom": {
                "lineWidth": 1,
                "fillOpacity": 8,
                "showPoints": "never",
                "thresholdsStyle": {
                  "mode": "dashed"
                }
              },
              "thresholds": {
                "mode": "absolute",
                "steps": [
                  {
                    "color": "green",
                    "value": null
                  },
                  {
                    "color": "red",
                    "value": 0.7
                  }
                ]
              }
            },
            "overrides": []
          },
          "options": {
            "legend": {
              "displayMode": "list",
              "placement": "bottom"
            },
            "tooltip": {
              "mode": "multi",
              "sort": "desc"
            }
          },
          "targets": [
            {
              "refId": "A",
              "datasource": {
                "type": "prometheus",
                "uid": "${datasource}"
              },
              "expr": "max(floodgate_redis_memory_bytes{kind=\"used\"}) / max(floodgate_redis_memory_bytes{kind=\"limit\"} > 0)",
              "legendFormat": "used"
            }
          ]
        }
      ]
    }
kind: ConfigMap
metadata:
  labels:
    grafana_dashboard: "1"
  name: floodgate-dashboards
  namespace: floodgate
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
  namespace: floodgate
---
apiVersion: v1
data:
  host: http://rabbitmq.floodgate.svc:15672/
kind: ConfigMap
metadata:
  name: rabbitmq-management
  namespace: floodgate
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
  namespace: floodgate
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
  name: redis
  namespace: floodgate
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
  namespace: floodgate
spec:
  ports:
  - name: internal
    port: 9464
    targetPort: internal
  selector:
    app.kubernetes.io/name: seckill
---
apiVersion: scheduling.k8s.io/v1
description: What a buyer waits for in the minute of an opening.
kind: PriorityClass
metadata:
  name: floodgate-sale
preemptionPolicy: PreemptLowerPriority
value: 100000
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
              name: postgres-app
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
  namespace: floodgate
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
        - name: CONSOLE_HOST
          value: operators.example.com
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
      priorityClassName: floodgate-sale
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
  namespace: floodgate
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
        - name: RUNBOOK_LINK
          value: https://git.example.com/floodgate/blob/main/{page}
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
  namespace: floodgate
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
      priorityClassName: floodgate-sale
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
              name: postgres-app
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
  namespace: floodgate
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
      priorityClassName: floodgate-sale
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
  namespace: floodgate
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
      priorityClassName: floodgate-sale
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
  namespace: floodgate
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
  name: rabbitmq
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
spec:
  configuration:
    destinationPath: s3://floodgate-backups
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
  namespace: floodgate
spec:
  dnsNames:
  - postgres-rw.floodgate
  - postgres-rw.floodgate.svc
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
  namespace: floodgate
spec:
  dnsNames:
  - rabbitmq.floodgate.svc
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: servers
  namespace: floodgate
spec:
  ca:
    secretName: servers-ca
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: floodgate-alerts
  namespace: floodgate
spec:
  data:
  - remoteRef:
      key: floodgate/notification
      property: ALERTS_SECRET
    secretKey: ALERTS_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate
  target:
    name: floodgate-alerts
    template:
      data:
        ALERTS_SECRET: '{{ .ALERTS_SECRET | splitList "," | first }}'
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: floodgate-chat
  namespace: floodgate
spec:
  data:
  - remoteRef:
      key: floodgate/chat
      property: URL
    secretKey: URL
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate
  target:
    name: floodgate-chat
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: fulfilment-secrets
  namespace: floodgate
spec:
  data:
  - remoteRef:
      key: floodgate/fulfilment
      property: RECIPIENT_KEYS
    secretKey: RECIPIENT_KEYS
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate
  target:
    name: fulfilment-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: gateway-secrets
  namespace: floodgate
spec:
  data:
  - remoteRef:
      key: floodgate/gateway
      property: JWT_SECRET
    secretKey: JWT_SECRET
  - remoteRef:
      key: floodgate/gateway
      property: ENTRY_TOKEN_SECRET
    secretKey: ENTRY_TOKEN_SECRET
  - remoteRef:
      key: floodgate/gateway
      property: RECEIPT_SECRET
    secretKey: RECEIPT_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate
  target:
    name: gateway-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: notification-secrets
  namespace: floodgate
spec:
  data:
  - remoteRef:
      key: floodgate/notification
      property: ALERTS_SECRET
    secretKey: ALERTS_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate
  target:
    name: notification-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: order-secrets
  namespace: floodgate
spec:
  data:
  - remoteRef:
      key: floodgate/order
      property: CODE_KEYS
    secretKey: CODE_KEYS
  - remoteRef:
      key: floodgate/order
      property: CODE_FINGERPRINT_KEY
    secretKey: CODE_FINGERPRINT_KEY
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate
  target:
    name: order-secrets
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: postgres-backup
  namespace: floodgate
spec:
  data:
  - remoteRef:
      key: floodgate/postgres-backup
      property: ACCESS_KEY_ID
    secretKey: ACCESS_KEY_ID
  - remoteRef:
      key: floodgate/postgres-backup
      property: SECRET_ACCESS_KEY
    secretKey: SECRET_ACCESS_KEY
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate
  target:
    name: postgres-backup
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: redis-auth
  namespace: floodgate
spec:
  data:
  - remoteRef:
      key: floodgate/redis
      property: PASSWORD
    secretKey: password
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate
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
  namespace: floodgate
spec:
  data:
  - remoteRef:
      key: floodgate/stripe
      property: STRIPE_SECRET_KEY
    secretKey: STRIPE_SECRET_KEY
  - remoteRef:
      key: floodgate/stripe
      property: STRIPE_WEBHOOK_SECRET
    secretKey: STRIPE_WEBHOOK_SECRET
  refreshInterval: 1h
  secretStoreRef:
    kind: ClusterSecretStore
    name: floodgate
  target:
    name: stripe-secrets
---
apiVersion: gateway.envoyproxy.io/v1alpha1
kind: BackendTrafficPolicy
metadata:
  name: gateway
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  name: operators
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: cert-manager
  namespace: floodgate
spec:
  namespaceSelector:
    matchNames:
    - cert-manager
  podMetricsEndpoints:
  - honorLabels: true
    port: http-metrics
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/name: cert-manager
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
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
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: postgres
  namespace: floodgate
spec:
  podMetricsEndpoints:
  - port: metrics
  selector:
    matchLabels:
      cnpg.io/podRole: instance
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: rabbitmq
  namespace: floodgate
spec:
  podMetricsEndpoints:
  - interval: 15s
    port: prometheus
  - interval: 5s
    params:
      family:
      - queue_coarse_metrics
    path: /metrics/detailed
    port: prometheus
    scrapeTimeout: 4s
  selector:
    matchLabels:
      app.kubernetes.io/name: rabbitmq
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: floodgate
  namespace: floodgate
spec:
  groups:
  - interval: 5s
    name: floodgate-broker
    rules:
    - alert: BrokerAway
      annotations:
        runbook: docs/runbooks/broker-away.md
        summary: '{{ range $at, $one := query "max by (service) (floodgate_publisher_state{state=''up''})
          == 0 or min by (service) (floodgate_broker_away_seconds) > 0" | sortByLabel
          "service" }}{{ if $at }}, {{ end }}{{ $one.Labels.service }}{{ end }} cannot
          publish{{ with query "max(floodgate_broker_away_seconds)" }}, for {{ . |
          first | value | humanizeDuration }}; {{ if query "floodgate_transport{transport=''none''}
          == 1" }}the HTTP fallback is off{{ else }}the sale goes on by HTTP{{ end
          }}; {{ query "sum(max by (service) (floodgate_outbox_messages)) or vector(0)"
          | first | value }} messages wait in outboxes{{ end }}'
      expr: |
        count(max by (service) (floodgate_publisher_state{state="up"}) == 0 or min by (service) (floodgate_broker_away_seconds) > 0) > 0
      for: 15s
      labels:
        namespace: floodgate
        role: cause
        severity: page
    - alert: FallbackFails
      annotations:
        runbook: docs/runbooks/fallback-fails.md
        summary: the broker is away, and {{ $value | humanizePercentage }} of the
          calls to {{ $labels.to }} by HTTP fail
      expr: |
        sum by (to) (rate(floodgate_fallback_calls_total{outcome!~"answered|FAILED"}[1m]))
          / sum by (to) (rate(floodgate_fallback_calls_total[1m])) > 0.5
        and on () floodgate_broker_away_seconds > 0
      for: 1m
      labels:
        namespace: floodgate
        severity: page
    - alert: ConfirmSlow
      annotations:
        runbook: docs/runbooks/confirm-slow.md
        summary: the broker confirms to {{ $labels.service }} in {{ $value | humanizeDuration
          }} (p99)
      expr: |
        histogram_quantile(0.99, sum by (le, service) (rate(floodgate_confirm_seconds_bucket[1m]))) > 0.5
      for: 2m
      labels:
        namespace: floodgate
        role: effect
        severity: warn
    - alert: Unroutable
      annotations:
        runbook: docs/runbooks/unroutable.md
        summary: '{{ $labels.message }} reaches no queue'
      expr: |
        sum by (message) (increase(floodgate_published_total{outcome="UNROUTABLE"}[5m])) > 0
      labels:
        namespace: floodgate
        severity: page
    - alert: ConsumerDown
      annotations:
        runbook: docs/runbooks/consumer-down.md
        summary: '{{ $labels.service }} does not consume {{ $labels.queue }}'
      expr: |
        min by (service, queue) (floodgate_consumer_up) == 0
      for: 1m
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: QueueStandsStill
      annotations:
        runbook: docs/runbooks/queue-stands-still.md
        summary: '{{ $labels.queue }} {{ if ge $value 86400.0 }}has messages, and
          none is processed{{ else }}would need {{ $value | humanizeDuration }} to
          drain{{ end }}'
      expr: |
        label_replace(floodgate:queue_drain_seconds > 120, "service", "$1", "queue", "([a-z]+)[.].*")
      for: 2m
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: MessagesOld
      annotations:
        runbook: docs/runbooks/messages-old.md
        summary: messages of {{ $labels.queue }} are {{ $value | humanizeDuration
          }} old when they are taken up (p99)
      expr: |
        histogram_quantile(0.99, sum by (le, queue) (rate(floodgate_message_age_seconds_bucket{queue!~"notification.*"}[1m]))) > 30
      for: 2m
      labels:
        namespace: floodgate
        role: effect
        severity: warn
    - alert: MessagesFail
      annotations:
        runbook: docs/runbooks/messages-fail.md
        summary: 'messages of {{ $labels.queue }} fail again and again: {{ $labels.error
          }}'
      expr: |
        sum by (queue, error) (floodgate_repeated_failures) > 0
      labels:
        namespace: floodgate
        severity: page
    - alert: DeadLetterWaiting
      annotations:
        runbook: docs/runbooks/dead-letter-waiting.md
        summary: '{{ $value }} dead letters wait for a decision'
      expr: |
        max(floodgate_dead_letters_waiting) > 0
      labels:
        namespace: floodgate
        severity: page
    - alert: OutboxStuck
      annotations:
        runbook: docs/runbooks/outbox-stuck.md
        summary: '{{ $labels.service }} has had a message in its outbox for {{ $value
          | humanizeDuration }}'
      expr: |
        max by (service) (floodgate_outbox_oldest_seconds) > 30
      for: 15s
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: RelayStuck
      annotations:
        runbook: docs/runbooks/relay-stuck.md
        summary: lane {{ $labels.lane }} has a reservation without a confirm for {{
          $value | humanizeDuration }}
      expr: |
        max by (lane) (floodgate_relay_oldest_seconds) > 10
      for: 30s
      labels:
        namespace: floodgate
        role: effect
        severity: warn
    - alert: BrokerDiskFull
      annotations:
        runbook: docs/runbooks/broker-disk-full.md
        summary: the broker's free disk space is {{ $value | humanizePercentage }}
          of the limit at which it stops
      expr: |
        min(rabbitmq_disk_space_available_bytes / rabbitmq_disk_space_available_limit_bytes) < 1.5
      for: 1m
      labels:
        namespace: floodgate
        severity: page
  - interval: 5s
    name: floodgate-orders
    rules:
    - alert: PostgresAway
      annotations:
        runbook: docs/runbooks/postgres-away.md
        summary: order cannot reach Postgres
      expr: |
        max(floodgate_postgres_up) == 0
      for: 15s
      labels:
        namespace: floodgate
        role: cause
        severity: page
    - alert: TransactionOld
      annotations:
        runbook: docs/runbooks/transaction-old.md
        summary: a transaction has been open for {{ $value | humanizeDuration }}
      expr: |
        max(floodgate_postgres_oldest_transaction_seconds) > 60
      labels:
        namespace: floodgate
        severity: warn
    - alert: CloseLag
      annotations:
        runbook: docs/runbooks/close-lag.md
        summary: unpaid orders are closed {{ $value | humanizeDuration }} late
      expr: |
        max(floodgate_close_lag_seconds) > 60
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: ClosingStuck
      annotations:
        runbook: docs/runbooks/closing-stuck.md
        summary: an order has been closing for {{ $value | humanizeDuration }}
      expr: |
        max(floodgate_closing_oldest_seconds) > 600
      labels:
        namespace: floodgate
        role: effect
        severity: warn
    - alert: SagaStuck
      annotations:
        runbook: docs/runbooks/saga-stuck.md
        summary: a saga has been {{ $labels.kind }} for {{ $value | humanizeDuration
          }}
      expr: |
        max by (kind) (floodgate_saga_stuck_oldest_seconds) > 300
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: CodesWait
      annotations:
        runbook: docs/runbooks/codes-wait.md
        summary: a paid buyer has waited {{ $value | humanizeDuration }} for a code
      expr: |
        max(floodgate_code_claim_oldest_seconds) > 60
      for: 1m
      labels:
        namespace: floodgate
        role: effect
        severity: warn
    - alert: RefundFailed
      annotations:
        runbook: docs/runbooks/refund-failed.md
        summary: '{{ $value }} refunds did not reach their buyers'
      expr: |
        max(floodgate_refunds_failed) > 0
      labels:
        namespace: floodgate
        severity: ticket
    - alert: WebhookRefuses
      annotations:
        runbook: docs/runbooks/webhook-refuses.md
        summary: the server of a merchant has refused an event for {{ $value | humanizeDuration
          }}
      expr: |
        max(floodgate_webhook_refusing_seconds) > 3600
      labels:
        namespace: floodgate
        severity: ticket
    - alert: BackupFailed
      annotations:
        runbook: docs/runbooks/backup-failed.md
        summary: the last backup of Postgres has failed, or is older than 30 hours
      expr: |
        max(barman_cloud_cloudnative_pg_io_last_failed_backup_timestamp) > max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp)
          or time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp) > 30 * 3600
      for: 5m
      labels:
        namespace: floodgate
        severity: warn
    - alert: ReplicationLag
      annotations:
        runbook: docs/runbooks/replication-lag.md
        summary: a replica of Postgres is {{ $value | humanizeDuration }} behind
      expr: |
        max(cnpg_pg_replication_lag) > 30
      for: 2m
      labels:
        namespace: floodgate
        severity: warn
  - interval: 5s
    name: floodgate-outside
    rules:
    - alert: ProviderAway
      annotations:
        runbook: docs/runbooks/provider-away.md
        summary: '{{ $value | humanizePercentage }} of the calls to {{ $labels.provider
          }} about open payments fail'
      expr: |
        sum by (provider) (rate(floodgate_payment_polls_total{outcome=~"unavailable|failed"}[2m]))
          / sum by (provider) (rate(floodgate_payment_polls_total[2m])) > 0.5
      for: 3m
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: ProviderLimitReached
      annotations:
        runbook: docs/runbooks/provider-limit-reached.md
        summary: '{{ $value | humanizePercentage }} of the calls to {{ $labels.purpose
          }} a payment exceed the provider''s limit'
      expr: |
        sum by (purpose) (rate(floodgate_provider_calls_total{purpose!="later",outcome=~"busy|refused"}[1m]))
          / sum by (purpose) (rate(floodgate_provider_calls_total{outcome=~"made|busy"}[1m])) > 0.1
      for: 2m
      labels:
        namespace: floodgate
        severity: warn
    - alert: NoticesRefused
      annotations:
        runbook: docs/runbooks/notices-refused.md
        summary: '{{ $value | humanizePercentage }} of the webhooks of {{ $labels.provider
          }} are refused'
      expr: |
        sum by (provider) (rate(floodgate_payment_webhooks_total{outcome=~"bad-signature|malformed"}[5m]))
          / sum by (provider) (rate(floodgate_payment_webhooks_total[5m])) > 0.9
        and on (provider) sum by (provider) (rate(floodgate_payment_polls_total[5m])) != 0
      for: 6m
      labels:
        namespace: floodgate
        severity: warn
    - alert: MailServerDown
      annotations:
        runbook: docs/runbooks/mail-server-down.md
        summary: the mail server takes no {{ $labels.stream }} mails
      expr: |
        max by (stream) (floodgate_mail_server_down) == 1
      for: 1m
      labels:
        namespace: floodgate
        severity: page
    - alert: MailsWait
      annotations:
        runbook: docs/runbooks/mails-wait.md
        summary: a mail about an order has waited {{ $value | humanizeDuration }}
      expr: |
        max(floodgate_mail_oldest_seconds) > 900 unless max(floodgate_mail_server_down{stream="transactional"}) == 1
      for: 5m
      labels:
        namespace: floodgate
        role: effect
        severity: warn
    - alert: RemindersDropped
      annotations:
        runbook: docs/runbooks/reminders-dropped.md
        summary: 'reminders that did not leave before their sale opened: {{ $value
          }}'
      expr: |
        max(floodgate_reminders_dropped) > 0
      for: 1m
      labels:
        namespace: floodgate
        role: effect
        severity: ticket
    - alert: PartnerWaits
      annotations:
        runbook: docs/runbooks/partner-waits.md
        summary: a partner's order has waited {{ $value | humanizeDuration }} for
          its codes or its callback
      expr: |
        max(floodgate_partner_task_oldest_seconds) > 900
      labels:
        namespace: floodgate
        role: effect
        severity: warn
    - alert: ExportStuck
      annotations:
        runbook: docs/runbooks/export-stuck.md
        summary: a file with orders has been incomplete for {{ $value | humanizeDuration
          }}
      expr: |
        max(floodgate_order_export_oldest_seconds) > 1800
      labels:
        namespace: floodgate
        role: effect
        severity: ticket
    - alert: RaffleDrawWaits
      annotations:
        runbook: docs/runbooks/raffle-draw-waits.md
        summary: the draw of the raffle {{ $labels.sale }} is {{ $value | humanizeDuration
          }} late
      expr: |
        max by (sale) (floodgate_raffle_draw_waiting_seconds) > 300
      labels:
        namespace: floodgate
        role: effect
        severity: warn
  - interval: 5s
    name: floodgate-redis
    rules:
    - alert: RedisAway
      annotations:
        runbook: docs/runbooks/redis-away.md
        summary: Redis does not answer
      expr: |
        max(floodgate_redis_up) == 0
      for: 15s
      labels:
        namespace: floodgate
        role: cause
        severity: page
    - alert: FenceActive
      annotations:
        runbook: docs/runbooks/fence-active.md
        summary: '{{ $value }} lanes are closed: Redis may have forgotten'
      expr: |
        max(floodgate_lanes_closed) > 0
      for: 30s
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: RedisMemoryHigh
      annotations:
        runbook: docs/runbooks/redis-memory-high.md
        summary: Redis uses {{ $value | humanizePercentage }} of its memory
      expr: |
        max(floodgate_redis_memory_bytes{kind="used"}) / max(floodgate_redis_memory_bytes{kind="limit"} > 0) > 0.7
      for: 1m
      labels:
        namespace: floodgate
        severity: page
    - alert: RedisMayEvict
      annotations:
        runbook: docs/runbooks/redis-may-evict.md
        summary: Redis may evict reservations
      expr: |
        max(floodgate_redis_may_evict) == 1 or max(floodgate_redis_evicted_keys) > 0
      labels:
        namespace: floodgate
        severity: page
    - alert: RedisLogFailed
      annotations:
        runbook: docs/runbooks/redis-log-failed.md
        summary: Redis does not write its append-only file
      expr: |
        max(floodgate_redis_log_failed) == 1
      for: 1m
      labels:
        namespace: floodgate
        severity: page
  - interval: 5s
    name: floodgate-service
    rules:
    - alert: OrdersSlow
      annotations:
        runbook: docs/runbooks/orders-slow.md
        summary: from 202 to the order it takes {{ $value | humanizeDuration }} (p99)
      expr: |
        histogram_quantile(0.99, sum by (le) (rate(floodgate_accepted_to_decided_seconds_bucket[1m]))) > 5
          unless on () count(count_over_time(floodgate_repeated_failures{queue="order.place-order"}[10m]))
      for: 2m
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: UnavailableFast
      annotations:
        runbook: docs/runbooks/unavailable-fast.md
        summary: '{{ $value | humanizePercentage }} of requests are answered "not
          now"'
      expr: |
        floodgate:unavailable:ratio_rate5m > 0.0144 and floodgate:unavailable:ratio_rate1h > 0.0144
      for: 2m
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: UnavailableSlow
      annotations:
        runbook: docs/runbooks/unavailable-slow.md
        summary: '{{ $value | humanizePercentage }} of requests are answered "not
          now", for hours'
      expr: |
        floodgate:unavailable:ratio_rate30m > 0.006 and floodgate:unavailable:ratio_rate6h > 0.006
      for: 15m
      labels:
        namespace: floodgate
        role: effect
        severity: ticket
    - alert: ServiceDown
      annotations:
        runbook: docs/runbooks/service-down.md
        summary: '{{ if $labels.instance }}one instance of {{ $labels.service }} does
          not answer{{ else }}no instance of {{ $labels.service }} answers{{ end }}'
      expr: |
        sum by (service) (
          up{job="floodgate"}
            or 0 * absent(up{job="floodgate",service="gateway"})
            or 0 * absent(up{job="floodgate",service="promotion"})
            or 0 * absent(up{job="floodgate",service="seckill"})
            or 0 * absent(up{job="floodgate",service="order"})
            or 0 * absent(up{job="floodgate",service="fulfilment"})
            or 0 * absent(up{job="floodgate",service="notification"})
        ) == 0
        or (up{job="floodgate"} == 0 and on (service) up{job="floodgate"} == 1)
      for: 30s
      labels:
        namespace: floodgate
        severity: page
    - alert: Watchdog
      annotations:
        runbook: docs/runbooks/watchdog.md
        summary: 'always fires: as long as it is heard, alerts arrive'
      expr: |
        count(up{job="floodgate"}) > 0
      labels:
        namespace: floodgate
        severity: ticket
    - alert: AlertsUndelivered
      annotations:
        runbook: docs/runbooks/alerts-undelivered.md
        summary: other alerts reach no channel
      expr: |
        absent(sum(increase(floodgate_watchdog_alerts_total{delivery="works"}[3m])) > 0)
      for: 3m
      labels:
        namespace: floodgate
        severity: page
    - alert: EventLoopSlow
      annotations:
        runbook: docs/runbooks/event-loop-slow.md
        summary: the event loop of {{ $labels.service }} is {{ $value | humanizeDuration
          }} late (p99)
      expr: |
        max by (service) (nodejs_eventloop_lag_p99_seconds) > 0.2
      for: 2m
      labels:
        namespace: floodgate
        severity: warn
    - alert: NearlyFull
      annotations:
        runbook: docs/runbooks/nearly-full.md
        summary: '{{ $labels.class }} are at {{ $value | humanizePercentage }} of
          what may be under way'
      expr: |
        max by (class) (floodgate_in_flight / on (service, instance, class) floodgate_in_flight_limit) > 0.8
      for: 30s
      labels:
        namespace: floodgate
        role: effect
        severity: warn
    - alert: LineStandsStill
      annotations:
        runbook: docs/runbooks/line-stands-still.md
        summary: a waiting line has called nobody for {{ $value | humanizeDuration
          }}
      expr: |
        max(floodgate_waiting_line_stalled_seconds) > 30
      for: 30s
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: BoardStale
      annotations:
        runbook: docs/runbooks/board-stale.md
        summary: a gateway does not know how the sales stand
      expr: |
        min(floodgate_sale_cache_current) == 0
      for: 30s
      labels:
        namespace: floodgate
        role: effect
        severity: warn
    - alert: ClockSkew
      annotations:
        runbook: docs/runbooks/clock-skew.md
        summary: the clock of {{ $labels.server }} is {{ $value }} s off
      expr: |
        max by (server) (abs(floodgate_clock_skew_seconds)) > 0.5
      for: 1m
      labels:
        namespace: floodgate
        severity: warn
    - alert: BotWave
      annotations:
        runbook: docs/runbooks/bot-wave.md
        summary: '{{ $value }} requests a second are refused because of their sender'
      expr: |
        sum(rate(floodgate_refusals_total{code=~"RATE_LIMITED|FORBIDDEN|UNAUTHENTICATED|BUYER_BLOCKED"}[5m])) > 50 and sum(rate(floodgate_refusals_total{code=~"RATE_LIMITED|FORBIDDEN|UNAUTHENTICATED|BUYER_BLOCKED"}[5m])) > sum(rate(floodgate_requests_total[5m]))
      for: 2m
      labels:
        namespace: floodgate
        severity: ticket
    - alert: CertificateExpires
      annotations:
        runbook: docs/runbooks/certificate-expires.md
        summary: the certificate {{ $labels.name }} expires in {{ $value | humanizeDuration
          }}
      expr: |
        min by (name) (certmanager_certificate_expiration_timestamp_seconds) - time() < 14 * 86400
      for: 1h
      labels:
        namespace: floodgate
        severity: ticket
    - alert: PreScalingFails
      annotations:
        runbook: docs/runbooks/pre-scaling-fails.md
        summary: the job pre-scale has not succeeded for more than 12 minutes
      expr: |
        floodgate:pre_scale_age_seconds > 720
      labels:
        namespace: floodgate
        severity: warn
    - alert: PreScalingMissed
      annotations:
        runbook: docs/runbooks/pre-scaling-missed.md
        summary: a sale is near or open, and the job pre-scale has not succeeded for
          more than 12 minutes
      expr: |
        floodgate:pre_scale_age_seconds > 720 and on () min(floodgate_next_sale_seconds) < 1800
      labels:
        namespace: floodgate
        severity: page
  - interval: 5s
    name: floodgate-stock
    rules:
    - alert: Oversold
      annotations:
        runbook: docs/runbooks/oversold.md
        summary: '{{ $value }} units of sale {{ $labels.sale }} are promised beyond
          its quota'
      expr: |
        floodgate_oversold_units > 0
      labels:
        namespace: floodgate
        severity: page
    - alert: StockUnaccounted
      annotations:
        runbook: docs/runbooks/stock-unaccounted.md
        summary: '{{ $value }} units of sale {{ $labels.sale }} have no fate'
      expr: |
        floodgate_stock_unaccounted_units != 0
      for: 1m
      labels:
        namespace: floodgate
        severity: page
    - alert: RedisOffersTooMuch
      annotations:
        runbook: docs/runbooks/redis-offers-too-much.md
        summary: Redis offers {{ $value }} units of sale {{ $labels.sale }} that Postgres
          does not have free
      expr: |
        -floodgate:available_difference > 0
      for: 30s
      labels:
        namespace: floodgate
        severity: page
    - alert: DriftStays
      annotations:
        runbook: docs/runbooks/drift-stays.md
        summary: Redis and Postgres differ by {{ $value }} units in sale {{ $labels.sale
          }} though nothing is under way
      expr: |
        floodgate:available_difference != 0
          unless on () sum(increase(floodgate_attempts_total{word="reserved"}[90s])) > 0
          unless on () sum(increase(floodgate_orders_total[90s])) > 0
          unless on () sum(floodgate_queue_messages{queue=~"order.place-order|seckill.sync-stock"}) > 0
      for: 90s
      labels:
        namespace: floodgate
        severity: page
    - alert: RecordsDiffer
      annotations:
        runbook: docs/runbooks/records-differ.md
        summary: Redis and Postgres have differed over single reservations or counters
          for {{ $value | humanizeDuration }}
      expr: |
        max(floodgate_drift_oldest_seconds) > 120
      labels:
        namespace: floodgate
        severity: page
    - alert: DriftUnread
      annotations:
        runbook: docs/runbooks/drift-unread.md
        summary: '{{ $value }} live sales could not be compared with Redis for half
          an hour'
      expr: |
        max(floodgate_drift_sales_unread) > 0
      for: 30m
      labels:
        namespace: floodgate
        role: effect
        severity: ticket
    - alert: ReservationForgotten
      annotations:
        runbook: docs/runbooks/reservation-forgotten.md
        summary: a reservation has waited {{ $value | humanizeDuration }} for its
          order
      expr: |
        max(floodgate_reservation_unconfirmed_oldest_seconds) > 180
      for: 2m
      labels:
        namespace: floodgate
        role: effect
        severity: page
    - alert: SettlementDiffers
      annotations:
        runbook: docs/runbooks/settlement-differs.md
        summary: '{{ $value }} differences ({{ $labels.kind }}) with {{ $labels.provider
          }}'
      expr: |
        floodgate_settlement_differences > 0
      labels:
        namespace: floodgate
        severity: ticket
    - alert: SaleNotArchived
      annotations:
        runbook: docs/runbooks/sale-not-archived.md
        summary: an ended sale has been in Redis {{ $value | humanizeDuration }} too
          long
      expr: |
        max(floodgate_archive_overdue_seconds) > 86400
      labels:
        namespace: floodgate
        severity: ticket
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: floodgate-metrics
  namespace: floodgate
spec:
  groups:
  - interval: 5s
    name: floodgate-pipeline
    rules:
    - expr: |
        max by (queue) (
          label_replace(
            rabbitmq_detailed_queue_messages{queue=~"[^.]+[.](gateway|promotion|seckill|order|fulfilment|notification)[.][a-z-]+"},
            "queue", "$1", "queue", "[^.]+[.](.+)"))
        or
        max by (queue) (floodgate_queue_messages{kind="ready"})
          + (sum by (queue) (floodgate_queue_messages{kind="unsettled"}) or 0 * max by (queue) (floodgate_queue_messages{kind="ready"}))
      record: floodgate:queue_waiting
    - expr: |
        clamp_max(
          floodgate:queue_waiting
            / clamp_min(sum by (queue) (rate(floodgate_messages_handled_total{outcome="done"}[1m])) or 0 * floodgate:queue_waiting, 1e-6),
          86400)
      record: floodgate:queue_drain_seconds
    - expr: |
        max by (sale) (floodgate_available_difference)
      record: floodgate:available_difference
    - expr: |
        sum(rate(floodgate_refusals_total{code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN"}[5m]))
          / clamp_min(sum(rate(floodgate_requests_total[5m])), 1e-3)
      record: floodgate:unavailable:ratio_rate5m
    - expr: |
        sum(rate(floodgate_refusals_total{code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN"}[30m]))
          / clamp_min(sum(rate(floodgate_requests_total[30m])), 1e-3)
      record: floodgate:unavailable:ratio_rate30m
    - expr: |
        sum(rate(floodgate_refusals_total{code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN"}[1h]))
          / clamp_min(sum(rate(floodgate_requests_total[1h])), 1e-3)
      record: floodgate:unavailable:ratio_rate1h
    - expr: |
        sum(rate(floodgate_refusals_total{code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN"}[6h]))
          / clamp_min(sum(rate(floodgate_requests_total[6h])), 1e-3)
      record: floodgate:unavailable:ratio_rate6h
    - expr: |
        time() - max(
          (kube_cronjob_status_last_successful_time{cronjob="pre-scale"} or kube_cronjob_created{cronjob="pre-scale"})
            and on (namespace) up{job="floodgate"})
      record: floodgate:pre_scale_age_seconds
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata:
  name: floodgate
  namespace: floodgate
spec:
  inhibitRules:
  - sourceMatch:
    - matchType: =
      name: role
      value: cause
    targetMatch:
    - matchType: =
      name: role
      value: effect
  - equal:
    - service
    sourceMatch:
    - matchType: =
      name: alertname
      value: ServiceDown
    targetMatch:
    - matchType: =
      name: role
      value: effect
  receivers:
  - name: notification
    webhookConfigs:
    - httpConfig:
        authorization:
          credentials:
            key: ALERTS_SECRET
            name: floodgate-alerts
          type: Bearer
      sendResolved: true
      url: http://notification.floodgate.svc:9464/alerts
  route:
    groupBy:
    - alertname
    - sale
    - service
    groupInterval: 1m
    groupWait: 10s
    receiver: notification
    repeatInterval: 12h
    routes:
    - groupWait: 0s
      matchers:
      - matchType: =
        name: severity
        value: page
      receiver: notification
      repeatInterval: 30m
    - matchers:
      - matchType: =
        name: severity
        value: warn
      receiver: notification
      repeatInterval: 2h
    - matchers:
      - matchType: =
        name: severity
        value: ticket
      receiver: notification
      routes:
      - groupInterval: 30s
        groupWait: 0s
        matchers:
        - matchType: =
          name: alertname
          value: Watchdog
        receiver: notification
        repeatInterval: 1m
---
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata:
  name: floodgate-chat
  namespace: floodgate
spec:
  receivers:
  - name: none
  - name: chat
    slackConfigs:
    - apiURL:
        key: URL
        name: floodgate-chat
      footer: https://git.example.com/floodgate/blob/main/{{ .CommonAnnotations.runbook
        }}
      sendResolved: true
      text: |-
        {{ range .Alerts }}{{ .Annotations.summary }}
        {{ end }}
      title: '{{ if eq .Status "firing" }}FIRING {{ .CommonLabels.severity }}{{ else
        }}resolved{{ end }}: {{ .GroupLabels.alertname }}'
  route:
    groupBy:
    - alertname
    - sale
    - service
    receiver: none
    routes:
    - groupInterval: 15s
      groupWait: 0s
      matchers:
      - matchType: =~
        name: alertname
        value: PostgresAway|AlertsUndelivered|TestAlert
      receiver: chat
      repeatInterval: 30m
    - groupInterval: 15s
      groupWait: 0s
      matchers:
      - matchType: =
        name: alertname
        value: ServiceDown
      - matchType: =
        name: service
        value: notification
      receiver: chat
      repeatInterval: 30m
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
  namespace: floodgate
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
  name: keda-to-rabbitmq
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  name: postgres
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
  namespace: floodgate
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
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    app.kubernetes.io/component: database
  name: postgres
  namespace: floodgate
spec:
  affinity:
    podAntiAffinityType: required
    topologyKey: kubernetes.io/hostname
  bootstrap:
    initdb:
      database: floodgate
      owner: floodgate
  certificates:
    serverCASecret: postgres-certificate
    serverTLSSecret: postgres-certificate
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
        cnpg.io/cluster: postgres
    maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
  walStorage:
    size: 50Gi
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: postgres
  namespace: floodgate
spec:
  backupOwnerReference: self
  cluster:
    name: postgres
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
  namespace: floodgate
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
