{{- if (.Values.httpRoute).enabled }}
{{- $route := .Values.httpRoute }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  {{- include "floodgate.metadata" (dict "root" . "name" "edge" "annotations" $route.annotations) | nindent 2 }}
spec:
  {{- /* The defaults are spelled out, or Argo CD would report those that the API server adds as a difference. */}}
  parentRefs:
    {{- range $route.parentRefs }}
    - {{ mergeOverwrite (dict "group" "gateway.networking.k8s.io" "kind" "Gateway") . | toJson }}
    {{- end }}
  hostnames: {{ list .Values.host .Values.staff.host | compact | toJson }}
  rules:
    - matches: [{ path: { type: PathPrefix, value: / } }]
      backendRefs: [{ group: '', kind: Service, name: gateway, port: 80, weight: 1 }]
      {{- with $route.timeouts }}
      timeouts: {{ toJson . }}
      {{- end }}
{{- end }}
