{{- /* The `name` and `annotations` of a component's account, and whether to `create` it, as JSON. Takes `root` and `name`. */}}
{{- define "floodgate.account" -}}
{{- $values := .root.Values }}
{{- $common := $values.serviceAccount | default dict }}
{{- $own := dict }}
{{- if hasKey $values.services .name }}
{{- $own = (get $values.services .name).serviceAccount | default dict }}
{{- else if eq .name "pre-scale" }}
{{- /* Its rights must not pass to an account that other pods share. */}}
{{- $common = dict "name" .name }}
{{- $own = $values.preScaling.serviceAccount | default dict }}
{{- else if dig "create" true $common }}
{{- /* The pod of `helm test` and a trial's servers need none of the services' cloud roles. */}}
{{- $common = dict }}
{{- end }}
{{- $create := dig "create" (dig "create" true $common) $own }}
{{- $name := $own.name | default $common.name | default ($create | ternary .name "default") }}
{{- $annotations := merge dict ($own.annotations | default dict) ($common.annotations | default dict) }}
{{- dict "create" $create "name" $name "annotations" $annotations | toJson }}
{{- end }}

{{- $components := append (keys .Values.services | sortAlpha) "floodgate-test" }}
{{- if (.Values.preScaling).enabled }}
{{- $components = append $components "pre-scale" }}
{{- end }}
{{- if (.Values.trial).enabled }}
{{- $components = append $components "floodgate-trial" }}
{{- end }}
{{- /* Services may share an account. */}}
{{- $annotationsOf := dict }}
{{- range $components }}
{{- $account := include "floodgate.account" (dict "root" $ "name" .) | fromJson }}
{{- if $account.create }}
{{- $_ := merge $annotationsOf (dict $account.name $account.annotations) }}
{{- end }}
{{- end }}
{{- range $name, $annotations := $annotationsOf }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "floodgate.metadata" (dict "root" $ "name" $name "annotations" $annotations) | nindent 2 }}
automountServiceAccountToken: false
{{- end }}
