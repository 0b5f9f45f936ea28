apiVersion: v1
kind: Pod
metadata:
  {{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation" }}
  {{- include "floodgate.metadata" (dict "root" . "name" "floodgate-test" "annotations" $hook) | nindent 2 }}
spec:
  restartPolicy: Never
  serviceAccountName: {{ (include "floodgate.account" (dict "root" . "name" "floodgate-test") | fromJson).name | quote }}
  {{- include "floodgate.pod" . | nindent 2 }}
  containers:
    - name: test
      {{- include "floodgate.container" . | nindent 6 }}
      command: [node, check-urls.mjs]
      args:
        {{- range $name, $_ := .Values.services }}
        {{- if not (and (eq $name "gateway") (include "floodgate.publishedType" $)) }}
        - http://{{ $name }}:9464/readyz
        {{- end }}
        {{- end }}
        - http://gateway:80/v1/sales
        - http://gateway:80/
        {{- if (.Values.test).publicUrl }}
        {{- /* Only this request passes the ingress controller, and the network policy that admits it. */}}
        - https://{{ .Values.host }}/v1/sales
        {{- end }}
      resources:
        requests: { cpu: 50m, memory: 128Mi }
        limits: { memory: 128Mi }
  {{- if .Values.extraCa.name }}
      env: [{ name: NODE_EXTRA_CA_CERTS, value: /run/ca/ca.crt }]
      volumeMounts: [{ name: ca, mountPath: /run/ca, readOnly: true }]
  volumes:
    - name: ca
      secret: { secretName: {{ quote .Values.extraCa.name }}, items: [{ key: {{ quote .Values.extraCa.key }}, path: ca.crt }] }
  {{- end }}
