#!/bin/sh
# The entry point of the image. `floodgate SERVICE [migrate]` runs a service, and `floodgate setup` writes the installation for one
# server. All other arguments are for the command line.
# `exec` makes Node the container's first process, so that it gets the signals.
# tools/local-platform/src/supervisor/services.ts explains the flags. A lower SEMI_SPACE_MB saves memory, and costs CPU time.
dist=$(dirname "$0")/../dist
program=${1-}
case $program in
  gateway | promotion | seckill | order | notification | sandbox-payment) flag=--max-semi-space-size=${SEMI_SPACE_MB:-64} ;;
  fulfilment) flag=--max-semi-space-size=2 ;;
  setup) shift && exec node "$dist/../deploy/server/setup/main.ts" "$@" ;;
  *) exec node "$dist/cli/main.js" "$@" ;;
esac
shift
exec node "$flag" "$dist/$program/main.js" "$@"
