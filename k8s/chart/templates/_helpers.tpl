{{/* The labels that select the pods of a component. Takes `root` and `name`. */}}
{{- define "floodgate.selector" -}}
app.kubernetes.io/name: {{ .name }}
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
{{- end }}

{{/* The labels of an object. Takes `root` and `name`, and may take `labels`, which have priority over the common ones. */}}
{{- define "floodgate.labels" -}}
{{- $own := include "floodgate.selector" . | fromYaml }}
{{- $_ := set $own "app.kubernetes.io/part-of" "floodgate" }}
{{- $_ = set $own "app.kubernetes.io/managed-by" .root.Release.Service }}
{{- merge $own (.labels | default dict) (.root.Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{/* The metadata of an object. Takes `root` and `name`, and may take `labels` and `annotations`. */}}
{{- define "floodgate.metadata" -}}
name: {{ .name | quote }}
namespace: {{ .root.Release.Namespace | quote }}
{{- with merge dict (.annotations | default dict) (.root.Values.commonAnnotations | default dict) }}
annotations:
  {{- toYaml . | nindent 2 }}
{{- end }}
labels:
  {{- include "floodgate.labels" . | nindent 2 }}
{{- end }}

{{- define "floodgate.image" -}}
{{- with .Values.image -}}
{{ .repository }}{{ if .digest }}@{{ .digest }}{{ else }}:{{ .tag | default $.Chart.AppVersion }}{{ end }}
{{- end }}
{{- end }}

{{/* What all pods have in common. By default, they meet the Pod Security Standard `restricted`. Takes `Values`, and may take a `service`, a `user` id and `usesApi`. */}}
{{- define "floodgate.pod" -}}
automountServiceAccountToken: {{ .usesApi | default false }}
enableServiceLinks: false
securityContext:
  {{- with .Values.podSecurityContext }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  runAsNonRoot: true
  runAsUser: {{ .user | default 1000 }}
  runAsGroup: {{ .user | default 1000 }}
  fsGroup: {{ .user | default 1000 }}
  seccompProfile: { type: RuntimeDefault }
  {{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
{{- $own := .service | default dict }}
{{- range $field, $common := pick .Values.pods "nodeSelector" "tolerations" "affinity" "priorityClassName" }}
{{- with dig $field $common $own }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{/* What all containers with Floodgate's image have in common. */}}
{{- define "floodgate.container" -}}
image: {{ include "floodgate.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{ include "floodgate.securityContext" . }}
{{- end }}

{{- define "floodgate.securityContext" -}}
securityContext:
  {{- with .Values.securityContext }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
  {{- end }}
{{- end }}

{{/* The entries of a list such as `extraEnv`: those for all services, and then one service's own. Takes `root`, `name` and `list`. */}}
{{- define "floodgate.extras" -}}
{{- range $values := list .root.Values.AsMap (get .root.Values.services .name) }}
{{- range get $values $.list | default list }}
- {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{/* The type of the gateway's Service, if that is reachable from outside the cluster. */}}
{{- define "floodgate.publishedType" -}}
{{- without (list (.Values.service).type) "ClusterIP" | first | default "" }}
{{- end }}

{{/* A service's topology spread constraints, as JSON. Takes `root` and `name`. */}}
{{- define "floodgate.spread" -}}
{{- $usual := list }}
{{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
{{- $usual = append $usual (dict "maxSkew" 1 "topologyKey" . "whenUnsatisfiable" "ScheduleAnyway") }}
{{- end }}
{{- $common := dig "topologySpreadConstraints" $usual .root.Values.pods }}
{{- $ownPods := dict "matchLabels" (dict "app.kubernetes.io/name" .name) }}
{{- $constraints := list }}
{{- range dig .name "topologySpreadConstraints" $common .root.Values.services }}
{{- $constraints = append $constraints (set (deepCopy .) "labelSelector" (dig "labelSelector" $ownPods .)) }}
{{- end }}
{{- toJson $constraints }}
{{- end }}

{{/* Not empty if something other than Helm sets a service's replicas. Takes `root` and `name`. */}}
{{- define "floodgate.isScaled" -}}
{{- include "floodgate.scalesByCpu" . }}{{ include "floodgate.scalesByQueue" . }}{{ include "floodgate.scalesForSales" . }}
{{- end }}
