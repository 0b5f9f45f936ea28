import { parentPort } from 'node:worker_threads';
import { gzipSync } from 'node:zlib';
import scalar from '@scalar/fastify-api-reference';
import { fastify } from 'fastify';

// The package contains its page and script only inside a Fastify plugin, so a server that never listens is asked for
// them.
const server = fastify();
await server.register(scalar, {
  routePrefix: '/docs',
  configuration: {
    url: '/docs/openapi.json',
    cdn: '/docs/scalar.js',
    pageTitle: 'Floodgate API',
    // The links in reference-document.ts rely on this.
    generateOperationSlug: ({ operationId }: { operationId?: string }) => operationId ?? '',
    // Clients should be generated from /openapi.json, whose tags are stable.
    documentDownloadType: 'none',
    // Everything below would contact other hosts.
    withDefaultFonts: false,
    telemetry: false,
    hideClientButton: true,
    agent: { disabled: true },
    mcp: { disabled: true },
    showDeveloperTools: 'never',
  },
});
const page = await server.inject('/docs/');
const script = await server.inject('/docs/js/scalar.js');
parentPort?.postMessage({ html: page.body, script: gzipSync(script.rawPayload) });
