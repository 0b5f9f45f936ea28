{{- range $index, $entry := .Values.extraObjects }}
{{- /* An object is not a template, because ExternalSecrets and alert rules have braces of their own. */}}
{{- $text := toYaml $entry }}
{{- if kindIs "string" $entry }}
{{- $text = tpl $entry $ }}
{{- end }}
{{- range regexSplit "(?m)^---[ \t]*$" $text -1 }}
{{- with fromYaml . }}
{{- if not (and .apiVersion .kind (.metadata).name) }}
{{- fail (printf "extraObjects[%d]: %s" $index (.Error | default "needs an apiVersion, a kind and a metadata.name")) }}
{{- end }}
{{- $common := dict "labels" $.Values.commonLabels "annotations" $.Values.commonAnnotations }}
{{- $metadata := .metadata }}
{{- range $field, $values := $common }}
{{- with merge dict (get $metadata $field | default dict) ($values | default dict) }}
{{- $_ := set $metadata $field . }}
{{- end }}
{{- end }}
---
{{ toYaml . }}
{{- end }}
{{- end }}
{{- end }}
