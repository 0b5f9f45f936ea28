{{- if and .Values.generateKeys (not (.Values.trial).enabled) }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace "floodgate-keys" }}
{{- if and (not $existing) (lookup "apps/v1" "Deployment" .Release.Namespace "order") (not (include "floodgate.hasTrial" .)) }}
{{- fail "the Secret floodgate-keys is missing, and new keys could not read the stored data. Restore it from your backup, or set generateKeys=false and put the keys into existingSecret" }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  {{- /* The database outlives the release, and cannot be read without these keys. */}}
  {{- $keep := dict "helm.sh/resource-policy" "keep" }}
  {{- include "floodgate.metadata" (dict "root" . "name" "floodgate-keys" "annotations" $keep) | nindent 2 }}
# A tool that renders without the cluster draws new keys each time. The API server then refuses to replace the first ones.
immutable: true
data:
  {{- if $existing }}
  {{- toYaml $existing.data | nindent 2 }}
  {{- else }}
  {{- /* Hexadecimal, because the services refuse a key that happens to contain a word such as `secret`. */}}
  {{- range $setting, $prefix := include "floodgate.keys" . | fromYaml }}
  {{ $setting }}: {{ print $prefix (randBytes 32 | sha256sum) | b64enc }}
  {{- end }}
  {{- end }}
{{- end }}
