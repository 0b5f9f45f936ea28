{{/* The labels that select the pods of a component. Takes `root` and `name`. */}}
{{- define "floodgate.selector" -}}
app.kubernetes.io/name: {{ .name }}
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
{{- end }}

{{/* The labels of an object. Takes `root` and `name`. */}}
{{- define "floodgate.labels" -}}
{{ include "floodgate.selector" . }}
app.kubernetes.io/part-of: floodgate
app.kubernetes.io/managed-by: {{ .root.Release.Service }}
{{- end }}

{{/* The name, namespace and labels of an object. Takes `root` and `name`. */}}
{{- define "floodgate.metadata" -}}
name: {{ .name }}
namespace: {{ .root.Release.Namespace | quote }}
labels:
  {{- include "floodgate.labels" . | nindent 2 }}
{{- end }}

{{- define "floodgate.image" -}}
{{- with .Values.image -}}
{{ .repository }}{{ if .digest }}@{{ .digest }}{{ else }}:{{ .tag | default $.Chart.AppVersion }}{{ end }}
{{- end }}
{{- end }}

{{/* What all pods have in common. By default, they meet the Pod Security Standard `restricted`. Takes `Values`, and may take a `service`. */}}
{{- define "floodgate.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  {{- with .Values.podSecurityContext }}
  {{- toYaml . | nindent 2 }}
  {{- else }}
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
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

{{/* What all containers have in common. */}}
{{- define "floodgate.container" -}}
image: {{ include "floodgate.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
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
