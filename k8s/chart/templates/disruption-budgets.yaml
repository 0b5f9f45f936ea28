{{- range $name, $service := .Values.services }}
{{- $component := dict "root" $ "name" $name }}
{{- $budget := $service.podDisruptionBudget | default $.Values.podDisruptionBudget | default dict }}
{{- if dig "enabled" true $budget }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "floodgate.metadata" $component | nindent 2 }}
spec:
  {{- pick $budget "minAvailable" "maxUnavailable" | default (dict "maxUnavailable" 1) | toYaml | nindent 2 }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "floodgate.selector" $component | nindent 6 }}
{{- end }}
{{- end }}
