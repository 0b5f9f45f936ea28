{{- /* With `cache.enabled`, each gateway's pod has an nginx in front of the gateway. So the cache grows with the gateways. */}}

{{- /* One connection per 24 KiB of the container's memory. The upper bound keeps nginx within the ports that loopback has. */}}
{{- define "floodgate.cacheConnections" -}}
{{- $resources := .Values.cache.resources }}
{{- $memory := ($resources.limits).memory | default ($resources.requests).memory | default "384Mi" | toString }}
{{- $unit := regexFind "[A-Za-z]*$" $memory }}
{{- $units := dict "" 1 "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 }}
{{- $bytes := mulf (trimSuffix $unit $memory) (get $units $unit) | int64 }}
{{- if lt $bytes 16777216 }}
{{- fail (printf "cache.resources: memory must be a quantity of at least 16Mi, such as 384Mi or 1Gi, but is %s" $memory) }}
{{- end }}
{{- div $bytes 24576 | min 40000 }}
{{- end }}

{{- /* The shared template, with its request budgets scaled to those connections. */}}
{{- define "floodgate.cacheSite" -}}
{{- $site := .Files.Get "files/nginx/floodgate.conf.template" }}
{{- $needed := regexFind "worker connections in total: [0-9]+" $site | regexFind "[0-9]+" }}
{{- $available := include "floodgate.cacheConnections" . }}
{{- range regexFindAll " [0-9]+; # scaled" $site -1 }}
{{- $scaled := divf (mul (regexFind "[0-9]+" .) $available) $needed | ceil | int }}
{{- $site = replace . (printf " %d;" $scaled) $site }}
{{- end }}
{{- $site | replace "${GATEWAY}" "127.0.0.1:8080" | replace "${PORT}" "8081" | replace "${CACHE_DIR}" "/tmp/cache" }}
{{- end }}

{{- define "floodgate.cacheConfig" -}}
{{- $connections := include "floodgate.cacheConnections" . -}}
daemon off;
pid /tmp/nginx.pid;
error_log stderr warn;
pcre_jit on;
worker_rlimit_nofile {{ mul 2 $connections }};
worker_shutdown_timeout 10s;
events { worker_connections {{ $connections }}; }

http {
  server_tokens off;
  # nginx's own messages about a request contain the client's address and the URL.
  error_log stderr emerg;
  {{- range list "client_body" "proxy" "fastcgi" "scgi" "uwsgi" }}
  {{ . }}_temp_path /tmp/{{ . }};
  {{- end }}
  proxy_buffers 4 4k;
  output_buffers 1 16k;
  {{- include "floodgate.cacheSite" . | nindent 2 }}
  access_log /dev/stdout floodgate_refusal buffer=16k flush=1s if=$floodgate_refused;

  # For the readiness probe. The kernel accepts connections even when nginx cannot serve them, so the probe needs a response.
  server {
    listen 8082;
    access_log off;
    return 200;
  }
}
{{- end }}

{{- define "floodgate.cacheContainer" -}}
- name: cache
  image: {{ quote .Values.cache.image }}
  {{- include "floodgate.securityContext" . | nindent 2 }}
  {{- /* nginx refuses to start with an IPv6 listener if the kernel has no IPv6. */}}
  command:
    - sh
    - -c
    - if [ -e /proc/net/if_inet6 ]; then config=nginx; else config=nginx-ipv4; fi; exec nginx -e stderr -c "/etc/cache/$config.conf"
  {{- /* The Service finds this port by its name, so pods with and without a cache can serve at the same time. */}}
  ports: [{ name: http, containerPort: 8081 }]
  {{- /* A changed configuration replaces the pods. */}}
  env: [{ name: CONFIG_HASH, value: {{ include "floodgate.cacheConfig" . | sha256sum | quote }} }]
  readinessProbe: { httpGet: { path: /, port: 8082 }, periodSeconds: 3, timeoutSeconds: 2 }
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
  {{- $config := include "floodgate.cacheConfig" . }}
  nginx.conf: |
    {{- regexReplaceAll "listen ([0-9]+);" $config "listen ${1}; listen [::]:${1};" | nindent 4 }}
  nginx-ipv4.conf: |
    {{- $config | nindent 4 }}
{{- end }}
