#!/bin/sh
# Writes the metrics that nginx cannot report itself, and keeps them current in the background. metrics.conf serves the file.
# Usage: metrics.sh CONNECTION_LIMIT NGINX_PID
# No `set -e`: a failed update must not end the loop, which also keeps the log small.
set -u
export LC_ALL=C
connection_limit=$1
nginx_pid=$2
generated=/tmp
log=/var/cache/nginx/refusals.log
log_bytes_max=4000000

# Every series starts at 0, or rate() would miss the first burst.
zero_refusals() {
  sed -n 's/^map .floodgate_class .floodgate_in_\([a-z_]*\) { \1 1; }$/\1/p' "$generated/floodgate.conf" | while read -r class; do
    for reason in rate-limited overloaded gateway-error; do
      echo "floodgate_edge_refusals_total{class=\"$class\",reason=\"$reason\"} 0"
    done
  done
}

# Prints the totals in $1, plus the refusals on standard input.
add_refusals() {
  TOTALS=$1 awk '
    { lines[$0]++ }
    END {
      for (line in lines) {
        if (split(line, field, " ") != 3) continue
        reason = field[2] == "REJECTED" ? "rate-limited" : field[3] == "REJECTED" ? "overloaded" : "gateway-error"
        added["floodgate_edge_refusals_total{class=\"" field[1] "\",reason=\"" reason "\"}"] += lines[line]
      }
      words = split(ENVIRON["TOTALS"], total, " ")
      for (at = 1; at < words; at += 2) printf "%s %.0f\n", total[at], total[at + 1] + added[total[at]]
    }'
}

# Descriptor 3 remembers how far the log has been read. Lines written in the instant before this call go uncounted.
reset_log() {
  : > "$log"
  exec 3< "$log"
}

# Prints the start and end of a certificate's validity in Unix time. The image has no openssl, so this looks for the first two
# DER timestamps: a tag and a length, then YYMMDDHHMMSSZ, with four digits for years from 2050 on.
validity_of() {
  sed -n '/BEGIN CERT/,/END CERT/p; /END CERT/q' "$1" | grep -v CERTIFICATE- | base64 -d | tr -c '0-9Z\015\017\027\030' ' ' |
    tr '\015\017\027\030' 'abcd' | grep -oE 'ca[0-9]{12}Z|db[0-9]{14}Z' | head -n 2 |
    sed -E 's/^ca/20/; s/^db//; s/(....)(..)(..)(..)(..)(..)Z/\1-\2-\3 \4:\5:\6/' |
    while read -r timestamp; do date -u -d "$timestamp" +%s; done
}

# Prints nothing until the proxy has a certificate.
certificate_metrics() {
  file=$(echo "$1" | sed -n 's/.*ssl_certificate \([^;]*\);.*/\1/p')
  [ -s "$file" ] || return
  validity_of "$file" | {
    read -r start && read -r end || exit
    echo "floodgate_edge_certificate_start_timestamp_seconds{name=\"$SHOP_HOST\"} $start"
    echo "floodgate_edge_certificate_expiry_timestamp_seconds{name=\"$SHOP_HOST\"} $end"
  }
}

update() {
  log_bytes=$(stat -c %s "$log")
  counted=$(add_refusals "$refusals" <&3) && refusals=$counted
  if [ "$log_bytes" -gt "$log_bytes_max" ]; then reset_log; fi
  host=$(cat "$generated/host.conf")
  if [ "$host" != "${known_host-}" ]; then
    certificate=$(certificate_metrics "$host")
    known_host=$host
  fi
  # The boot time is read again because it moves when the clock is corrected, which often happens just after a boot.
  {
    echo "floodgate_edge_connection_limit $connection_limit"
    sed -n 's/^btime /floodgate_edge_boot_timestamp_seconds /p' /proc/stat
    printf '%s\n' '# TYPE floodgate_edge_refusals_total counter' "$refusals" "${certificate-}"
  } > "$generated/metrics.new" && mv "$generated/metrics.new" "$generated/metrics.txt"
}

# The workers run as another user.
umask 022
refusals=$(zero_refusals)
reset_log
update
while sleep 3 && kill -0 "$nginx_pid" 2> /dev/null; do update; done &
