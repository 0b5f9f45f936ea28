{{/* The peers of a rule, as JSON. Takes lists of `networks`, `namespaces` and `pods`, each of which may be missing. */}}
{{- define "floodgate.peers" -}}
{{- $peers := list }}
{{- range .networks }}
{{- $peers = append $peers (dict "ipBlock" (dict "cidr" .)) }}
{{- end }}
{{- range .namespaces | default list | compact }}
{{- $peers = append $peers (dict "namespaceSelector" (dict "matchLabels" (dict "kubernetes.io/metadata.name" .))) }}
{{- end }}
{{- with .pods }}
{{- $names := dict "key" "app.kubernetes.io/name" "operator" "In" "values" . }}
{{- $peers = append $peers (dict "podSelector" (dict "matchExpressions" (list $names))) }}
{{- end }}
{{- toJson $peers }}
{{- end }}

{{/* The ports of a rule, as JSON. Takes a list of numbers. */}}
{{- define "floodgate.ports" -}}
{{- $ports := list }}
{{- range . }}
{{- $ports = append $ports (dict "protocol" "TCP" "port" .) }}
{{- end }}
{{- toJson $ports }}
{{- end }}

{{- define "floodgate.dnsRule" -}}
- to: {{ toJson .Values.networkPolicy.dns }}
  ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }]
{{- end }}

{{/* The servers that a service connects to, as JSON. Takes `root` and `name`. */}}
{{- define "floodgate.serversOf" -}}
{{- $serverOf := dict "AMQP_URL" "rabbitmq" "DATABASE_URL" "postgres" "REDIS_URL" "redis" "SANDBOX_API_KEY" "sandbox-payment" "SMTP_URL" "mail" }}
{{- if not (.root.Values.trial).enabled }}
{{- $_ := unset $serverOf "SANDBOX_API_KEY" }}
{{- end }}
{{- $servers := list }}
{{- range $setting, $_ := include "floodgate.secrets" . | fromJson }}
{{- $servers = append $servers (get $serverOf $setting) }}
{{- end }}
{{- compact $servers | toJson }}
{{- end }}
