{{/* A variable from the trial's Secret. Takes the variable's name and the entry's. */}}
{{- define "floodgate.trialSecret" -}}
{ name: {{ first . }}, valueFrom: { secretKeyRef: { name: floodgate-trial-keys, key: {{ last . }} } } }
{{- end }}

{{/* What a trial runs besides the services. Each has a volume at `data`, and may write to the folders in `scratch`. */}}
{{- define "floodgate.trialServers" -}}
postgres:
  port: 5432
  user: 999
  data: /var/lib/postgresql/data
  scratch: [/var/run/postgresql]
  container:
    image: {{ quote .Values.trial.postgres.image }}
    env:
      - { name: POSTGRES_USER, value: floodgate }
      - {{ include "floodgate.trialSecret" (list "POSTGRES_PASSWORD" "POSTGRES_PASSWORD") }}
      # Postgres must own its folder, and doesn't own the volume's root.
      - { name: PGDATA, value: /var/lib/postgresql/data/pgdata }
    # Over TCP, because the server that creates the database listens only on a socket.
    readinessProbe: { exec: { command: [pg_isready, --host, 127.0.0.1, --username, floodgate] }, periodSeconds: 5, timeoutSeconds: 5 }
    resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 384Mi } }
rabbitmq:
  port: 5672
  user: 999
  data: /var/lib/rabbitmq
  mounts: [{ name: trial, mountPath: /etc/rabbitmq/conf.d/30-limits.conf, subPath: rabbitmq.conf, readOnly: true }]
  container:
    image: {{ quote .Values.trial.rabbitmq.image }}
    env:
      - { name: RABBITMQ_DEFAULT_USER, value: floodgate }
      - {{ include "floodgate.trialSecret" (list "RABBITMQ_DEFAULT_PASS" "RABBITMQ_PASSWORD") }}
    readinessProbe: { tcpSocket: { port: 5672 }, periodSeconds: 5 }
    resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 512Mi } }
redis:
  port: 6379
  user: 999
  data: /data
  container:
    image: {{ quote .Values.trial.redis.image }}
    args: [--appendonly, 'yes', --save, '', --maxmemory, 128mb, --maxmemory-policy, noeviction, --requirepass, $(PASSWORD)]
    env:
      - {{ include "floodgate.trialSecret" (list "PASSWORD" "REDIS_PASSWORD") }}
    readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 5 }
    resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 256Mi } }
sandbox-payment:
  port: 8080
  data: /data
  container:
    image: {{ include "floodgate.image" . | quote }}
    imagePullPolicy: {{ .Values.image.pullPolicy }}
    args: [sandbox-payment]
    env:
      - { name: NODE_ENV, value: development }
      - { name: HOST, value: '::' }
      - { name: PORT, value: '8080' }
      - { name: INTERNAL_HOST, value: '::' }
      - { name: INTERNAL_PORT, value: '9464' }
      # The port that the notes forward.
      - { name: PUBLIC_URL, value: 'http://localhost:8081' }
      - { name: BOOK_FILE, value: /data/book.sqlite }
      - { name: SEMI_SPACE_MB, value: '16' }
      - {{ include "floodgate.trialSecret" (list "SANDBOX_API_KEY" "SANDBOX_API_KEY") }}
      - {{ include "floodgate.trialSecret" (list "SANDBOX_WEBHOOK_SECRET" "SANDBOX_WEBHOOK_SECRET") }}
    readinessProbe: { httpGet: { path: /readyz, port: 9464 }, periodSeconds: 5, timeoutSeconds: 3 }
    resources: { requests: { cpu: 50m, memory: 128Mi }, limits: { memory: 192Mi } }
{{- end }}

{{/* An init container, so that a service doesn't crash and back off while its servers start. Takes `root` and `name`. */}}
{{- define "floodgate.trialWait" -}}
{{- $servers := include "floodgate.trialServers" .root | fromYaml -}}
- name: wait-for-servers
  {{- include "floodgate.container" .root | nindent 2 }}
  command:
    - node
    - /trial/wait-for.mjs
    {{- range include "floodgate.serversOf" . | fromJsonArray }}
    - {{ . }}:{{ (get $servers .).port }}
    {{- end }}
  resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 128Mi } }
  volumeMounts: [{ name: trial, mountPath: /trial, readOnly: true }]
{{- end }}
