{{- range $name := append (keys .Values.services | sortAlpha) "floodgate-test" }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "floodgate.metadata" (dict "root" $ "name" $name) | nindent 2 }}
  {{- $own := dig $name "serviceAccount" "annotations" dict $.Values.services }}
  {{- with and (hasKey $.Values.services $name) (merge dict $own (($.Values.serviceAccount).annotations | default dict)) }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
