{{- /* Not empty if the job scales this service. Takes `root` and `name`. */}}
{{- define "floodgate.scalesForSales" -}}
{{- if and (.root.Values.preScaling).enabled (get .root.Values.services .name).saleReplicas }}yes{{ end }}
{{- end }}

{{- /* The job's SIZES, such as gateway=2:12,seckill=2:4. */}}
{{- define "floodgate.saleSizes" -}}
{{- $sizes := list }}
{{- range $name, $service := .Values.services }}
{{- if $service.saleReplicas }}
{{- $sizes = append $sizes (printf "%s=%d:%d" $name (int $service.replicas) (int $service.saleReplicas)) }}
{{- end }}
{{- end }}
{{- join "," $sizes }}
{{- end }}

{{- if (.Values.preScaling).enabled }}
{{- $job := dict "root" . "name" "pre-scale" }}
{{- $account := (include "floodgate.account" $job | fromJson).name }}
{{- $scaled := list }}
{{- range $name, $_ := .Values.services }}
{{- if include "floodgate.scalesForSales" (dict "root" $ "name" $name) }}
{{- $scaled = append $scaled $name }}
{{- end }}
{{- end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "floodgate.metadata" $job | nindent 2 }}
spec:
  {{- /* Every minute, because a new Deployment has one pod until the job runs. */}}
  schedule: '* * * * *'
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 60
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    metadata:
      labels:
        {{- include "floodgate.labels" $job | nindent 8 }}
      {{- with .Values.commonAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 120
      template:
        metadata:
          labels:
            {{- include "floodgate.labels" (dict "root" . "name" "pre-scale" "labels" .Values.pods.labels) | nindent 12 }}
          {{- with .Values.preScaling.podAnnotations }}
          annotations: {{ toJson . }}
          {{- end }}
        spec:
          {{- /* Retries in the same pod, because network policies may take a moment to admit a new one. */}}
          restartPolicy: OnFailure
          serviceAccountName: {{ quote $account }}
          {{- include "floodgate.pod" (dict "Values" .Values "usesApi" true) | nindent 10 }}
          containers:
            - name: pre-scale
              {{- include "floodgate.container" . | nindent 14 }}
              command: [node, /script/pre-scale.mjs]
              env:
                - { name: NODE_EXTRA_CA_CERTS, value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt }
                - { name: GATEWAY_URL, value: 'http://gateway-metrics:9464' }
                - { name: MINUTES_BEFORE, value: {{ .Values.preScaling.minutesBefore | default 30 | quote }} }
                - { name: MINUTES_AFTER, value: {{ .Values.preScaling.minutesAfter | default 60 | quote }} }
                - { name: SIZES, value: {{ include "floodgate.saleSizes" . | quote }} }
              resources:
                requests: { cpu: 50m, memory: 128Mi }
                limits: { memory: 128Mi }
              volumeMounts: [{ name: script, mountPath: /script, readOnly: true }]
          volumes: [{ name: script, configMap: { name: pre-scale } }]
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "floodgate.metadata" $job | nindent 2 }}
data:
  {{- (.Files.Glob "files/pre-scaling/*").AsConfig | nindent 2 }}
---
# The gateway's own Service has no internal port if it is published.
apiVersion: v1
kind: Service
metadata:
  {{- include "floodgate.metadata" (dict "root" . "name" "gateway-metrics") | nindent 2 }}
spec:
  selector:
    {{- include "floodgate.selector" (dict "root" . "name" "gateway") | nindent 4 }}
  ports: [{ name: internal, port: 9464, targetPort: internal }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "floodgate.metadata" $job | nindent 2 }}
rules:
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    resourceNames: {{ toJson $scaled }}
    verbs: [get, patch]
  - apiGroups: [apps]
    resources: [deployments/scale]
    resourceNames: {{ toJson $scaled }}
    verbs: [get, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "floodgate.metadata" $job | nindent 2 }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: pre-scale }
subjects: [{ kind: ServiceAccount, name: {{ quote $account }}, namespace: {{ quote .Release.Namespace }} }]
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "floodgate.metadata" $job | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "floodgate.selector" $job | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "floodgate.dnsRule" . | nindent 4 }}
    - to: {{ include "floodgate.peers" (dict "pods" (list "gateway")) }}
      ports: [{ protocol: TCP, port: 9464 }]
    # The API server, which no label selects.
    - ports: {{ include "floodgate.ports" (.Values.networkPolicy.apiServerPorts | default (list 443 6443 8443)) }}
      {{- with .Values.networkPolicy.apiServerNetworks }}
      to: {{ include "floodgate.peers" (dict "networks" .) }}
      {{- end }}
{{- end }}
{{- end }}
