{{- if (.Values.trial).enabled }}
{{- /* Not floodgate-keys, which outlives its release: a later installation would accept the tokens that anyone got from the trial. */}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "floodgate.metadata" (dict "root" . "name" "floodgate-trial-keys") | nindent 2 }}
immutable: true
data:
  {{- with lookup "v1" "Secret" .Release.Namespace "floodgate-trial-keys" }}
  {{- toYaml .data | nindent 2 }}
  {{- else }}
  {{- $keys := include "floodgate.keys" . | fromYaml }}
  {{- range concat (keys $keys) (list "SANDBOX_API_KEY" "SANDBOX_WEBHOOK_SECRET" "POSTGRES_PASSWORD" "RABBITMQ_PASSWORD" "REDIS_PASSWORD") }}
  {{- $_ := set $keys . (print (get $keys .) (randBytes 32 | sha256sum)) }}
  {{- end }}
  {{- $_ := set $keys "DATABASE_URL" (printf "postgresql://floodgate:%s@postgres:5432/floodgate" $keys.POSTGRES_PASSWORD) }}
  {{- $_ = set $keys "AMQP_URL" (printf "amqp://floodgate:%s@rabbitmq:5672" $keys.RABBITMQ_PASSWORD) }}
  {{- $_ = set $keys "REDIS_URL" (printf "redis://:%s@redis:6379" $keys.REDIS_PASSWORD) }}
  {{- range $name, $value := $keys }}
  {{ $name }}: {{ b64enc $value }}
  {{- end }}
  {{- end }}
{{- end }}
