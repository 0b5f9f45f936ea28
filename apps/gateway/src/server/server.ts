import { randomUUID } from 'node:crypto';
import { STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import { because, refuseField, type Refusal } from '@floodgate/contracts';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import type { FastifyInstance, FastifyReply, FastifyRequest, RouteOptions } from 'fastify';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { Admission } from '../admission/admission.js';
import { RefusalReport } from '../admission/refusal-report.js';
import { BuyerRequests } from '../http/buyer-requests.js';
import { httpsAddressOf } from '../http/https-redirect.js';
import { readJsonBody, type JsonBody } from '../http/json-body.js';
import { bodyBytesDefault } from '../openapi/openapi-document.js';
import { allowSlowBody, mayBeSlow, streamBodies } from '../http/streamed-body.js';
import { ServedRoutes } from '../openapi/served-routes.js';
import { problemBody, sendProblem } from '../http/problem.js';
import { ProblemFilter } from './problem.filter.js';
import { headersMax, isPlainUtf8, requestId, unreadableStatus, urlCharactersMax } from '../http/readable-request.js';
import { RushListener } from './rush-listener.js';
import { PageFiles } from '../pages/page-files.js';
import { servePictures } from '../pictures/picture-route.js';
import { Pictures } from '../pictures/pictures.js';
import { UploadAdmission } from '../pictures/upload-admission.js';
import { routedUrl } from '../http/callback-url.js';
import { StaffHosts } from '../identity/console-host.js';
import { BrowserHeaders, fixedHeaderLines } from '../http/server-headers.js';

declare module 'fastify' {
  interface FastifyInstance {
    browserHeaders: BrowserHeaders;
  }
}

/**
 * Options of the public server. They end slow requests, and keep idle connections long enough for a buyer's next
 * request.
 */
export const serverOptions = {
  logger: false,
  skipMiddie: true,
  multipart: false,
  // Each path with GET also answers HEAD, with the same headers and no body.
  exposeHeadRoutes: true,
  bodyLimit: bodyBytesDefault,
  keepAliveTimeout: 65_000,
  requestTimeout: 10_000,
  // Disconnects clients that stop reading, or stop sending a large body, for which requestTimeout does not apply. No
  // answer takes this long, and event streams send a heartbeat every 15 s.
  connectionTimeout: 90_000,
  // requireHostHeader: unreadableStatus checks the host, because Node's own check answers without a body.
  http: { maxHeaderSize: 16_384, headersTimeout: 5_000, connectionsCheckingInterval: 1_000, requireHostHeader: false },
  // During a drain, open connections are still served, with `Connection: close`.
  return503OnClosing: false,
  forceCloseConnections: 'idle',
  genReqId: requestId,
  rewriteUrl: routedUrl,
  routerOptions: { maxParamLength: 256 },
  frameworkErrors: (_error: unknown, request: FastifyRequest, reply: FastifyReply) => {
    // Fastify runs no hooks for these errors.
    reply.headers({ ...request.server.browserHeaders.of(request.headers.origin).byName, 'x-request-id': request.id });
    sendProblem(reply, refuseField('/path', 'url-unreadable'));
  },
  clientErrorHandler,
} as const;

/** Body types that are read as streams. */
const streamedTypes = ['text/csv', 'application/x-ndjson'];
/** An operation with this body type gets the bytes, whatever type the request names. */
const anyFile = 'application/octet-stream';

/** Adds admission, body parsers and problem documents to the server. Call it before the routes are registered. */
export function configureServer(app: NestFastifyApplication): void {
  const server = app.getHttpAdapter().getInstance();
  const admission = app.get(Admission);
  const uploads = app.get(UploadAdmission);
  const routes = app.get(ServedRoutes);
  const report = app.get(RefusalReport);
  const buyerRequests = app.get(BuyerRequests);
  server.decorateRequest('refusal', null);
  server.decorateRequest('actor', null as never);
  server.decorateRequest('call', null as never);
  server.decorateRequest('limited', null);
  const browser = app.get(BrowserHeaders);
  server.decorate('browserHeaders', browser);
  const hosts = app.get(StaffHosts);
  const config = app.get<GatewayConfig>(gatewayConfigToken);
  server.addHook('onRequest', (request, reply, done) => {
    reply.header('x-request-id', request.id);
    if (browser.set(request, reply)) return;
    dropValuelessParameters(request);
    const status = unreadableStatus(request.raw);
    const secure = config.REDIRECT_HTTP && status === null ? httpsAddressOf(request, config) : null;
    if (secure !== null) return void reply.redirect(secure, 308);
    const refusal = status === null ? hosts.refusalOf(request) : unreadable(status);
    if (refusal) sendProblem(reply, refusal, status ?? undefined);
    else done();
  });
  server.addHook('onRoute', (route) => {
    admission.apply(route);
    allowSlowBodies(route);
    uploads.apply(route);
    report.apply(route);
    buyerRequests.apply(route);
    routes.add(route);
  });
  app.get(PageFiles).serve(server);
  servePictures(server, app.get(Pictures));
  acceptJsonOnly(app, server);
  app.useGlobalFilters(new ProblemFilter(routes, app.get(PageFiles)));
  app.get(RushListener).listen(app.getHttpServer());
}

/**
 * Allows large bodies more time: over a slow connection, a sale with thousands of items or a list of codes takes longer
 * than `requestTimeout`.
 */
function allowSlowBodies(route: RouteOptions): void {
  const operation = route.config?.route?.operation;
  if (!operation) return;
  const isLarge = operation.bodyBytesMax > bodyBytesDefault;
  if (!isLarge && !operation.bodyTypes.some((type) => streamedTypes.includes(type))) return;
  // After the caller's role was checked, before the body is read.
  route.preParsing = (request, _reply, _payload, done) => {
    allowSlowBody(request);
    if (operation.bodyTypes.includes(anyFile)) request.headers['content-type'] = anyFile;
    done();
  };
}

/** Fastify refuses a malformed content type, but Alipay's webhooks have `application/x-www-form-urlencoded; text/html; charset=utf-8`. */
function dropValuelessParameters({ headers }: FastifyRequest): void {
  const type = headers['content-type'];
  if (type?.includes(';')) headers['content-type'] = type.replaceAll(/;[^;="]*(?=;|$)/g, '');
}

const unreadableBecause = {
  400: { path: '/headers', cause: 'http-unreadable' },
  408: { path: '', cause: 'request-timed-out' },
  414: { path: '/path', cause: because('url-too-long', { max: urlCharactersMax }) },
  431: { path: '/headers', cause: because('headers-too-large', { max: headersMax }) },
} as const;

function unreadable(status: keyof typeof unreadableBecause): Refusal {
  const { path, cause } = unreadableBecause[status];
  return refuseField(path, cause);
}

/** Accepts JSON bodies, files, streams and the webhooks of payment providers, and refuses all other types. Replaces Nest's own parsers. */
function acceptJsonOnly(app: NestFastifyApplication, server: FastifyInstance): void {
  server.removeAllContentTypeParsers();
  app.useBodyParser('application/json', {}, (request, raw, done) => {
    if (isPlainUtf8(request.headers)) done(null, readJsonBody(raw));
    else done(unsupported());
  });
  // Alipay sends its webhooks as forms, and WeChat Pay's dashboard as XML. Mail programs unsubscribe with either kind of form.
  // Only an operation that reads the bytes itself accepts them.
  for (const type of ['application/x-www-form-urlencoded', 'multipart/form-data', 'text/xml'])
    app.useBodyParser(type, {}, (request, raw, done) => {
      const wanted = request.routeOptions.config.route?.operation.bodyTypes.includes(type);
      if (wanted && raw.length > 0) done(null, { raw, value: undefined, errors: [] } satisfies JsonBody);
      else if (raw.length === 0) done(null, undefined);
      else done(unsupported());
    });
  // An empty body may have any type: `curl -d ''` sends one.
  app.useBodyParser('*', {}, (request, raw, done) => {
    if (raw.length === 0) done(null, undefined);
    else if (request.routeOptions.config.route?.operation.bodyTypes.includes(anyFile)) done(null, raw);
    else done(unsupported());
  });
  streamBodies(server, streamedTypes, unsupported);
}

const unsupported = (): Error =>
  Object.assign(new Error('unsupported media type'), { name: 'FastifyError', statusCode: 415 });

type ClientError = Error & { code?: string; rawPacket?: Buffer };

/** Answers bytes that cannot be parsed as HTTP, and closes the connection. */
function clientErrorHandler(error: ClientError, socket: Socket): void {
  if (error.code === 'ERR_HTTP_REQUEST_TIMEOUT' && mayBeSlow(socket)) return;
  if (error.code === 'ECONNRESET' || !socket.writable) {
    socket.destroy();
    return;
  }
  const status = statusOfClientError(error);
  const id = randomUUID();
  const body = JSON.stringify({ ...problemBody(unreadable(status), id), status });
  const head = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\ncontent-type: application/problem+json\r\nx-request-id: ${id}\r\n${fixedHeaderLines}`;
  socket.end(`${head}content-length: ${Buffer.byteLength(body)}\r\nconnection: close\r\n\r\n${body}`);
}

function statusOfClientError({ code, rawPacket }: ClientError): keyof typeof unreadableBecause {
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT') return 408;
  if (code !== 'HPE_HEADER_OVERFLOW') return 400;
  // Node counts the URL as a header. The URL was too long if the first line alone exceeds the limit.
  const line = rawPacket?.subarray(0, urlCharactersMax) ?? Buffer.alloc(0);
  return /^[A-Z]+ \//.test(line.toString('latin1')) && !line.includes('\n') ? 414 : 431;
}
