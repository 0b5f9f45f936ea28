{{- if .Values.ingress.enabled }}
{{- $hosts := list .Values.host .Values.staff.host | compact }}
{{- $annotations := deepCopy .Values.ingress.annotations }}
{{- with .Values.ingress.clusterIssuer }}
{{- $_ := set $annotations "cert-manager.io/cluster-issuer" . }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "floodgate.metadata" (dict "root" . "name" "edge" "annotations" $annotations) | nindent 2 }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: {{ toJson $hosts }}
      {{- with .Values.ingress.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  {{- /* All paths of the public port. The gateway decides by the host what is there; its metrics are on another port. */}}
  rules:
    {{- range $hosts }}
    - host: {{ quote . }}
      http:
        paths: [{ path: /, pathType: Prefix, backend: { service: { name: gateway, port: { name: http } } } }]
    {{- end }}
{{- end }}
