{{- if (.Values.trial).enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "floodgate.metadata" (dict "root" . "name" "floodgate-trial") | nindent 2 }}
data:
  {{- (.Files.Glob "trial/*").AsConfig | nindent 2 }}

{{- range $name, $server := include "floodgate.trialServers" . | fromYaml }}
{{- $component := dict "root" $ "name" $name }}
{{- $scratch := append ($server.scratch | default list) "/tmp" }}
{{- $pod := include "floodgate.pod" (dict "Values" $.Values "user" $server.user) | fromYaml }}
{{- /* Otherwise each start makes RabbitMQ's cookie readable by the group, which it refuses. */}}
{{- $_ := set $pod.securityContext "fsGroupChangePolicy" "OnRootMismatch" }}
{{- $clients := list }}
{{- range $service, $_ := $.Values.services }}
{{- if has $name (include "floodgate.serversOf" (dict "root" $ "name" $service) | fromJsonArray) }}
{{- $clients = append $clients $service }}
{{- end }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "floodgate.metadata" $component | nindent 2 }}
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels:
      {{- include "floodgate.selector" $component | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "floodgate.labels" (dict "root" $ "name" $name "labels" $.Values.pods.labels) | nindent 8 }}
    spec:
      {{- /* RabbitMQ keeps its data under the host's name. */}}
      hostname: {{ $name }}
      {{- if eq $name "rabbitmq" }}
      {{- /* Erlang needs an IPv4 address for that name, even in a pod that only has IPv6. */}}
      hostAliases: [{ ip: 127.0.0.1, hostnames: [rabbitmq] }]
      {{- end }}
      serviceAccountName: {{ (include "floodgate.account" (dict "root" $ "name" "floodgate-trial") | fromJson).name | quote }}
      {{- toYaml $pod | nindent 6 }}
      containers:
        - name: {{ $name }}
          {{- toYaml $server.container | nindent 10 }}
          {{- include "floodgate.securityContext" $ | nindent 10 }}
          ports: [{ name: server, containerPort: {{ $server.port }} }]
          volumeMounts:
            - { name: data, mountPath: {{ $server.data }} }
            {{- range $scratch }}
            - { name: {{ base . }}, mountPath: {{ . }} }
            {{- end }}
            {{- range $server.mounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - { name: data, persistentVolumeClaim: { claimName: {{ $name }} } }
        {{- range $scratch }}
        - { name: {{ base . }}, emptyDir: {} }
        {{- end }}
        {{- if $server.mounts }}
        - { name: trial, configMap: { name: floodgate-trial } }
        {{- end }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "floodgate.metadata" $component | nindent 2 }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with $.Values.trial.storageClassName }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources: { requests: { storage: 1Gi } }
---
apiVersion: v1
kind: Service
metadata:
  {{- include "floodgate.metadata" $component | nindent 2 }}
spec:
  selector:
    {{- include "floodgate.selector" $component | nindent 4 }}
  ports: [{ name: server, port: {{ $server.port }}, targetPort: server }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "floodgate.metadata" $component | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "floodgate.selector" $component | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: {{ include "floodgate.peers" (dict "pods" $clients) }}
      ports: [{ protocol: TCP, port: {{ $server.port }} }]
  egress:
    {{- include "floodgate.dnsRule" $ | nindent 4 }}
    {{- if eq $name "sandbox-payment" }}
    # Its webhooks.
    - to: {{ include "floodgate.peers" (dict "pods" (list "gateway")) }}
      ports: [{ protocol: TCP, port: 8080 }, { protocol: TCP, port: 8081 }]
    {{- end }}
{{- end }}
{{- end }}
