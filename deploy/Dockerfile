# One recipe for every app, from the root of the repository:
#   docker build --file deploy/Dockerfile --build-arg APP=order --tag floodgate/order .
# Packages come from the registry that npm is configured for:
#   --secret id=npmrc,src=$HOME/.npmrc   names another one
#   --secret id=ca,src=FILE              certificate authorities to trust, for example your company's
ARG NODE=node:26.15.1-bookworm-slim

# Nothing but what npm reads: the packages below are fetched again only when one of these files has changed.
FROM ${NODE} AS manifests
WORKDIR /app
COPY apps apps
COPY libs libs
COPY tools tools
RUN find . -type f ! -name package.json -delete
COPY package.json package-lock.json .npmrc ./

FROM ${NODE} AS packages
WORKDIR /app
COPY --from=manifests /app ./
# The engine stores this layer and reads it again, so leave out what the build does not need: test tools and npm's cache.
RUN --mount=type=secret,id=npmrc,target=/root/.npmrc --mount=type=secret,id=ca,target=/run/secrets/ca.pem \
  if [ -f /run/secrets/ca.pem ]; then export NODE_EXTRA_CA_CERTS=/run/secrets/ca.pem; fi; npm ci --omit=dev --ignore-scripts --no-audit --no-fund --cache /tmp/npm && rm -rf /tmp/npm

FROM packages AS build
COPY rolldown.config.mjs rolldown.packages.config.mjs tsconfig.base.json ./
RUN node_modules/.bin/rolldown -c rolldown.packages.config.mjs
COPY libs libs
COPY apps apps
ARG APP
RUN APP=${APP} node_modules/.bin/rolldown -c rolldown.config.mjs && mkdir -p data native dist/storefront dist/console
# Promotion decodes pictures with sharp, which has binaries and cannot be bundled.
RUN if [ ${APP} = promotion ]; then cd node_modules && cp -R @img detect-libc semver sharp ../native/; fi
# The gateway serves the pages.
RUN if [ ${APP} = gateway ]; then node_modules/.bin/vite build apps/storefront && node_modules/.bin/vite build apps/console; fi

FROM ${NODE}
ARG APP
WORKDIR /app
ENV NODE_ENV=production
COPY --from=build /app/apps/${APP}/package.json /app/dist/${APP}/ ./
COPY --from=build /app/dist/packages/ /packages/
COPY --from=build /app/native/ /node_modules/
COPY --from=build /app/dist/storefront/ /storefront/
COPY --from=build /app/dist/console/ /console/
COPY deploy/health.mjs ./
# The only folder that an app may write: the sandbox provider's book. Everything else is root's and may be mounted read-only.
COPY --from=build --chown=1000:1000 /app/data /data
USER 1000:1000
# Checks liveness, not readiness, so that a container is not restarted because another server is down.
HEALTHCHECK --interval=10s --timeout=3s --start-period=30s --retries=6 CMD ["node", "health.mjs", "livez"]
# Room for young objects, as tools/local-platform/src/supervisor/services.ts explains.
ENTRYPOINT ["node", "--max-semi-space-size=64", "main.js"]
