#!/bin/sh
# Starts nginx with as many connections as its memory allows, and gives it each new certificate.
set -eu
config=$(dirname "$0")
generated=/tmp

# Measured with TLS and HTTP/2. A connection includes its socket, and the reserve is for requests and handshakes under way.
connection_kb=40
reserve_kb=131072
workers=2
workers_max=16

write_size() {
  limit=$(cat /sys/fs/cgroup/memory.max 2> /dev/null || cat /sys/fs/cgroup/memory/memory.limit_in_bytes 2> /dev/null || echo max)
  # Without a limit, the kernel says `max`, or a number with 19 digits.
  if [ "$limit" = max ] || [ ${#limit} -gt 15 ]; then limit=$((384 * 1024 * 1024)); fi
  connections=$(((limit / 1024 - reserve_kb) / connection_kb / workers))
  if [ "$connections" -lt 50 ]; then
    echo "the proxy needs a mem_limit well above $((reserve_kb / 1024))m" >&2
    exit 1
  fi
  files=$(ulimit -H -n)
  # A request may also have a file of the cache open, but the budgets allow fewer than 4,000 of those.
  per_worker=$((files > 8000 ? files - 4000 : files / 2))
  # The limit on open files applies to each process, so more workers make up for a low one.
  total=$((connections * workers))
  while [ $((workers * per_worker)) -lt "$total" ] && [ "$workers" -lt "$workers_max" ]; do workers=$((workers + 1)); done
  connections=$((total / workers < per_worker ? total / workers : per_worker))
  echo "worker_processes $workers; worker_rlimit_nofile $files; events { worker_connections $connections; }" > "$generated/size.conf"
  echo "the proxy has room for $((connections * workers)) connections, with $((limit / 1024 / 1024)) MiB and $files open files"
}

# Prints the template with its request budgets scaled to the connections that the proxy has.
scaled_template() {
  template=$config/floodgate.conf.template
  needed=$(sed -n 's/.*worker connections in total: //p' "$template")
  available=$((connections * workers))
  # Any further memory goes to idle pages, because requests in flight also take memory in the single gateway.
  if [ "$available" -gt "$needed" ]; then available=$needed; fi
  while IFS= read -r line; do
    directive=${line%'; # scaled'}
    if [ "$directive" != "$line" ]; then
      number=${directive##* }
      line="${directive% *} $(((number * available + needed - 1) / needed));"
    fi
    printf '%s\n' "$line"
  done < "$template"
}

# Each authority has a folder, so the newest certificate counts. A renewal keeps the names, and changes only the checksum.
certificate_settings() {
  file=$(ls -t /data/caddy/certificates/*/"$SHOP_HOST/$SHOP_HOST.crt" 2> /dev/null | head -n 1)
  key=${file%.crt}.key
  echo "server_name $SHOP_HOST;"
  if [ -s "$file" ] && [ -s "$key" ]; then
    echo "ssl_certificate $file; ssl_certificate_key $key; # $(cat "$file" "$key" | cksum)"
  else
    echo 'ssl_reject_handshake on;'
  fi
}

follow_certificate() {
  while sleep 3 && kill -0 $$ 2> /dev/null; do
    newest=$(certificate_settings)
    [ "$newest" != "$settings" ] || continue
    settings=$newest
    echo "$settings" > "$generated/host.conf"
    echo 'the proxy loads a new certificate'
    kill -HUP $$
  done
}

write_size
site=$(scaled_template)
# With `resolve`, nginx starts without the gateway, and follows it to a new address.
printf '%s\n' "$site" |
  sed -e 's|${GATEWAY}|gateway:8080 resolve max_fails=0|' -e 's|${PORT}|443 ssl|' -e 's|${CACHE_DIR}|/var/cache/nginx/public|' \
    > "$generated/floodgate.conf"
settings=$(certificate_settings)
echo "$settings" > "$generated/host.conf"
follow_certificate &
sh "$config/metrics.sh" $((connections * workers)) $$
exec nginx -e stderr -c "$config/nginx.conf"
