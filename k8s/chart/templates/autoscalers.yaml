{{- /* Not empty if this service has a HorizontalPodAutoscaler. Takes `root` and `name`. */}}
{{- define "floodgate.scalesByCpu" -}}
{{- $service := get .root.Values.services .name }}
{{- if and .root.Values.autoscaling.enabled $service.maxReplicas (not (include "floodgate.scalesByQueue" .)) }}yes{{ end }}
{{- end }}

{{- range $name, $service := .Values.services }}
{{- if include "floodgate.scalesByCpu" (dict "root" $ "name" $name) }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  {{- include "floodgate.metadata" (dict "root" $ "name" $name) | nindent 2 }}
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: {{ $name }} }
  minReplicas: {{ max 2 $service.replicas }}
  maxReplicas: {{ $service.maxReplicas }}
  metrics:
    - type: Resource
      resource: { name: cpu, target: { type: Utilization, averageUtilization: {{ $.Values.autoscaling.cpuPercent }} } }
  behavior:
    scaleUp: { stabilizationWindowSeconds: 0, policies: [{ type: Percent, value: 100, periodSeconds: 15 }] }
    {{- /* Slowly, because the next wave of a sale may follow. */}}
    scaleDown: { stabilizationWindowSeconds: 900, policies: [{ type: Pods, value: 1, periodSeconds: 60 }] }
{{- end }}
{{- end }}
