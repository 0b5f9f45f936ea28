{{- range $name, $_ := .Values.services }}
{{- $component := dict "root" $ "name" $name }}
{{- $publishedType := and (eq $name "gateway") (include "floodgate.publishedType" $) }}
---
apiVersion: v1
kind: Service
metadata:
  {{- $annotations := and (eq $name "gateway") ($.Values.service).annotations }}
  {{- include "floodgate.metadata" (dict "root" $ "name" $name "annotations" $annotations) | nindent 2 }}
spec:
  {{- with $publishedType }}
  type: {{ . }}
  {{- /* Otherwise all clients would have the address of a node. */}}
  externalTrafficPolicy: Local
  {{- end }}
  selector:
    {{- include "floodgate.selector" $component | nindent 4 }}
  ports:
    {{- if eq $name "gateway" }}
    - { name: http, port: 80, targetPort: http, appProtocol: http }
    {{- end }}
    {{- if not $publishedType }}
    - { name: internal, port: 9464, targetPort: internal }
    {{- end }}
{{- end }}
