{{/* The PrometheusRules of this release, as a JSON list. Each selector in the file has placeholders for where its series come from. */}}
{{- define "floodgate.prometheusRules" -}}
{{- $monitoring := .Values.monitoring }}
{{- $settings := include "floodgate.settings" (dict "root" . "name" "order") | fromJson }}
{{- $text := .Files.Get "files/monitoring/scoped-rules.yaml"
  | replace "namespace: <namespace>" (printf "namespace: %q" .Release.Namespace)
  | replace "<namespace>" .Release.Namespace
  | replace "<broker-namespace>" ($monitoring.brokerNamespace | default .Release.Namespace)
  | replace "<postgres-namespace>" ($monitoring.postgresNamespace | default .Release.Namespace)
  | replace "<vhost>" ($monitoring.brokerVhost | default "" | replace "." "[.]" | default ".*")
  | replace "<queue-prefix>" (toString ($settings.NAMESPACE | default "floodgate")) }}
{{- $disabled := $monitoring.disabledAlerts | default list }}
{{- $unknown := $disabled }}
{{- $objects := list }}

{{- range splitList "\n---\n" $text }}
{{- $object := fromYaml . }}
{{- $groups := list }}
{{- range $group := $object.spec.groups }}
{{- $rules := list }}
{{- range $rule := $group.rules }}
{{- if has $rule.alert $disabled }}
{{- $unknown = without $unknown $rule.alert }}
{{- else }}
{{- if and $rule.alert $monitoring.repositoryFiles }}
{{- $_ := set $rule.annotations "runbook_url" (print $monitoring.repositoryFiles $rule.annotations.runbook) }}
{{- end }}
{{- $rules = append $rules $rule }}
{{- end }}
{{- end }}
{{- if $rules }}
{{- $groups = append $groups (set $group "rules" $rules) }}
{{- end }}
{{- end }}
{{- $_ := set $object.spec "groups" $groups }}
{{- $objects = append $objects $object }}
{{- end }}

{{- if $unknown }}
{{- fail (printf "monitoring.disabledAlerts has unknown alerts: %s" (join ", " $unknown)) }}
{{- end }}
{{- if and (has "Watchdog" $disabled) (not (has "AlertsUndelivered" $disabled)) }}
{{- fail "monitoring.disabledAlerts has Watchdog, so it also needs AlertsUndelivered, which would otherwise always fire" }}
{{- end }}
{{- toJson $objects }}
{{- end }}
