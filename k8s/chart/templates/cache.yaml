{{- /* With `cache.enabled`, each gateway's pod has an nginx in front of the gateway. So the cache grows with the gateways. */}}
{{- define "floodgate.cacheConfig" -}}
daemon off;
pid /tmp/nginx.pid;
error_log stderr warn;
pcre_jit on;
worker_rlimit_nofile 16384;
worker_shutdown_timeout 10s;
events { worker_connections 8192; }

http {
  server_tokens off;
  # Both logs would have the addresses of clients, and URLs.
  access_log off;
  error_log stderr emerg;
  {{- range list "client_body" "proxy" "fastcgi" "scgi" "uwsgi" }}
  {{ . }}_temp_path /tmp/{{ . }};
  {{- end }}
  {{- .Files.Get "files/nginx/floodgate.conf.template" | replace "${GATEWAY}" "127.0.0.1:8080" | replace "${PORT}" "8081" | replace "${CACHE_DIR}" "/tmp/cache" | nindent 2 }}
}
{{- end }}

{{- define "floodgate.cacheContainer" -}}
- name: cache
  image: {{ quote .Values.cache.image }}
  securityContext: {{ (include "floodgate.container" . | fromYaml).securityContext | toJson }}
  command: [nginx, -e, stderr, -c, /etc/cache/nginx.conf]
  {{- /* The Service finds this port by its name, so pods with and without a cache can serve at the same time. */}}
  ports: [{ name: http, containerPort: 8081 }]
  {{- /* A changed configuration replaces the pods. */}}
  env: [{ name: CONFIG_HASH, value: {{ include "floodgate.cacheConfig" . | sha256sum | quote }} }]
  readinessProbe: { tcpSocket: { port: http }, periodSeconds: 3 }
  lifecycle: { preStop: { sleep: { seconds: 5 } } }
  resources: {{ toJson .Values.cache.resources }}
  volumeMounts:
    - { name: cache-config, mountPath: /etc/cache, readOnly: true }
    - { name: cache, mountPath: /tmp }
{{- end }}

{{- define "floodgate.cacheVolumes" -}}
- { name: cache-config, configMap: { name: cache } }
- { name: cache, emptyDir: {} }
{{- end }}

{{- if (.Values.cache).enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "floodgate.metadata" (dict "root" . "name" "cache") | nindent 2 }}
data:
  nginx.conf: |
    {{- include "floodgate.cacheConfig" . | nindent 4 }}
{{- end }}
