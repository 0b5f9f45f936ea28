# One image with all services and the command line. From the root of the repository:
#   docker build --file deploy/image/Dockerfile --tag floodgate .
#   docker run floodgate order        a service
#   docker run floodgate setup --help      the installation for one server
#   docker run floodgate sale list    any other argument is for the command line
# It takes the same secrets as deploy/Dockerfile, which builds one image for each service.
ARG NODE=node:26.15.1-bookworm-slim

# Nothing is compiled for a processor. So the build runs once, on the builder's own processor, for all platforms.
FROM --platform=${BUILDPLATFORM} ${NODE} AS manifests
WORKDIR /app
COPY apps apps
COPY libs libs
COPY tools tools
RUN find . -type f ! -name package.json -delete
COPY package.json package-lock.json .npmrc ./

FROM --platform=${BUILDPLATFORM} ${NODE} AS packages
WORKDIR /app
COPY --from=manifests /app ./
RUN --mount=type=secret,id=npmrc,target=/root/.npmrc --mount=type=secret,id=ca,target=/run/secrets/ca.pem \
  if [ -f /run/secrets/ca.pem ]; then export NODE_EXTRA_CA_CERTS=/run/secrets/ca.pem; fi; npm ci --omit=dev --ignore-scripts --no-audit --no-fund --cache /tmp/npm && rm -rf /tmp/npm

FROM packages AS build
COPY rolldown.config.mjs rolldown.packages.config.mjs tsconfig.base.json ./
RUN node_modules/.bin/rolldown -c rolldown.packages.config.mjs
# Scanners cannot recognise bundled packages, so the image lists them.
COPY deploy/image/sbom.mjs ./
RUN node sbom.mjs > sbom.cdx.json && mkdir data
COPY libs libs
COPY apps apps
RUN for app in gateway promotion seckill order fulfilment notification sandbox-payment cli; do APP=$app node_modules/.bin/rolldown -c rolldown.config.mjs || exit; done
RUN node_modules/.bin/vite build apps/storefront && node_modules/.bin/vite build apps/console

# Promotion decodes pictures with sharp, which cannot be bundled. npm takes its binaries for the image's processor.
FROM --platform=${BUILDPLATFORM} ${NODE} AS native
ARG TARGETARCH
WORKDIR /app
COPY --from=manifests /app ./
RUN --mount=type=secret,id=npmrc,target=/root/.npmrc --mount=type=secret,id=ca,target=/run/secrets/ca.pem \
  if [ -f /run/secrets/ca.pem ]; then export NODE_EXTRA_CA_CERTS=/run/secrets/ca.pem; fi; npm ci --workspace apps/promotion --cpu $(echo ${TARGETARCH} | sed s/amd64/x64/) --omit=dev --ignore-scripts --no-audit --no-fund --cache /tmp/npm && rm -rf /tmp/npm node_modules/@floodgate

FROM ${NODE}
ARG VERSION=2.0.0
ARG REVISION
ARG SOURCE
LABEL org.opencontainers.image.title="Floodgate"
LABEL org.opencontainers.image.description="A flash-sale platform that can prove it sold every unit once"
LABEL org.opencontainers.image.licenses="Apache-2.0"
LABEL org.opencontainers.image.version="${VERSION}"
LABEL org.opencontainers.image.revision="${REVISION}"
LABEL org.opencontainers.image.source="${SOURCE}"
WORKDIR /app
ENV NODE_ENV=production
ENV PATH=/app/bin:${PATH}
COPY --from=build /app/package.json /app/sbom.cdx.json ./
COPY --from=build /app/dist/ dist/
COPY --from=native /app/node_modules/ node_modules/
COPY tools/verify.mjs tools/
COPY LICENSE NOTICE deploy/health.mjs deploy/image/check-urls.mjs ./
# `floodgate setup` writes the installation for one server from these.
COPY deploy/make-secrets.mjs deploy/
COPY deploy/server deploy/server
COPY deploy/nginx deploy/nginx
COPY deploy/alertmanager deploy/alertmanager
COPY deploy/prometheus/prometheus.yaml deploy/prometheus/
COPY deploy/prometheus/rules deploy/prometheus/rules
COPY deploy/redis deploy/redis
COPY docs/runbooks docs/runbooks
COPY docs/operate docs/operate
COPY docs/build docs/build
COPY --chmod=755 deploy/image/floodgate.sh bin/floodgate
# The only folder that a service may write: the database of the sandbox provider.
COPY --from=build --chown=1000:1000 /app/data /data
USER 1000:1000
# Checks liveness, not readiness, so that a container is not restarted because another server is down.
HEALTHCHECK --interval=10s --timeout=3s --start-period=30s --retries=6 CMD ["node", "health.mjs", "livez"]
ENTRYPOINT ["/app/bin/floodgate"]
