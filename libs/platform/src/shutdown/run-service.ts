import { Module, type DynamicModule, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import type { Server } from 'node:net';
import type { LevelWithSilent } from 'pino';
import { readCrashConfig } from '../config/crash-config.js';
import { configOrExit } from '../config/load-config.js';
import { armCrashPoints } from '../crash-points.js';
import { errorText } from '../errors.js';
import { AmqpServer } from '../messaging/consume/amqp-server.js';
import type { MessagingOptions } from '../messaging/connection/broker.js';
import { PlatformMessagingModule } from '../messaging/messaging.module.js';
import { NestLogger, createLogger, setLogLevel } from '../telemetry/logger.js';
import { startDefaultMetrics } from '../telemetry/metrics.js';
import { nameSourceLines } from '../telemetry/stack-traces.js';
import { startTracing } from '../telemetry/tracing.js';
import { logFailure, warmUp, withoutMetrics } from '../warm-up/warm-up.js';
import { bindAddress } from './bind-address.js';
import { HttpListeners } from './http-listeners.js';
import { InternalServer } from './internal-server.js';
import { InternalRoutes } from './internal-routes.js';
import { Readiness } from './readiness.js';
import { ServiceModule } from './service.module.js';
import { Shutdown } from './shutdown.js';
import { logUnhandledRejections } from './unhandled-rejections.js';

export interface ServiceOptions {
  name: string;
  /** Port of the internal listener with /livez, /readyz and /metrics; 0 = any. */
  internalPort: number;
  /** Address of the internal listener; loopback by default. */
  internalHost?: string;
  host: string;
  logLevel?: LevelWithSilent;
  /** Imports PlatformMessagingModule and connects the AmqpServer. */
  messaging?: Omit<MessagingOptions, 'service'> & { service?: string };
  /** Runs the hot path with objects of its own, before the service exists. See {@link warmUp}. */
  warmUp?: () => Promise<void>;
  /** Runs the hot path when the application is initialised, before the service takes its first message or request. */
  warmUpWith?: (app: NestFastifyApplication) => Promise<void>;
  http?: {
    port: number;
    /** Options of the Fastify adapter, such as trustProxy and bodyLimit. */
    adapter?: ConstructorParameters<typeof FastifyAdapter>[0];
    /** Keeps `request.rawBody`, for signatures over bytes. */
    rawBody?: boolean;
    /** Called before the application is initialised. */
    configure?: (app: NestFastifyApplication) => void | Promise<void>;
  };
}

export interface BootedService {
  app: NestFastifyApplication;
  internalPort: number;
  /** Finishes the work under way and closes everything. */
  stop: () => Promise<void>;
}

// Supervisors kill a process ten seconds after SIGTERM.
const stopMs = 9_500;
const httpDrainMs = 3_000;
// The listener closes after this time even if new connections keep coming.
const letInMs = 1_000;
// An idle connection is closed only after this time, because a request may already be on its way and would fail.
const httpSilentMs = 500;
// Connections beyond the backlog are dropped, and clients retry after 1, 3 and 7 seconds. Node's default of 511 is less
// than one burst. The kernel limits the value (net.core.somaxconn).
const httpBacklog = 65_535;

/**
 * Runs a service until SIGTERM or SIGINT. Then it finishes its work, in an order that loses nothing, and exits with 0 within ten seconds.
 * @param AppModule the app's root module
 */
export async function runService(
  AppModule: Type | DynamicModule,
  options: ServiceOptions,
): Promise<NestFastifyApplication> {
  nameSourceLines();
  armCrashPoints(options.name, configOrExit(readCrashConfig));
  let service: BootedService | undefined;
  let stopTracing = (): Promise<void> => Promise.resolve();
  // Registered first, because the start may wait long for a server.
  stopOnSignal(options.name, async () => {
    await service?.stop();
    await stopTracing();
  });
  stopTracing = await startTracing(options.name);
  service = await bootService(AppModule, options);
  logUnhandledRejections(options.name);
  return service.app;
}

/** Like {@link runService}, without the signals. */
export async function bootService(AppModule: Type | DynamicModule, options: ServiceOptions): Promise<BootedService> {
  if (options.logLevel) setLogLevel(options.logLevel);
  if (options.warmUp) await warmUp(options.name, options.warmUp, options.logLevel);
  startDefaultMetrics(options.name);
  const internal = new InternalServer();
  const internalPort = await internal.listen(
    options.internalPort,
    await bindAddress(options.internalHost ?? '127.0.0.1'),
  );
  try {
    // No service uses Express-style middleware, so no request needs to pass through middie.
    const adapter = new FastifyAdapter({
      forceCloseConnections: 'idle',
      skipMiddie: true,
      ...(options.http?.adapter as object),
    });
    const app = await NestFactory.create<NestFastifyApplication>(rootModule(AppModule, options), adapter, {
      logger: new NestLogger(options.name),
      rawBody: options.http?.rawBody ?? false,
      abortOnError: false,
    });
    const publicHttp = { closed: false, listeners: new HttpListeners(app.getHttpServer()) };
    app
      .getHttpAdapter()
      .getInstance()
      .addHook('onSend', async (_request, reply, payload) => {
        if (publicHttp.closed) reply.header('connection', 'close');
        return payload;
      });
    await options.http?.configure?.(app);
    const server = options.messaging ? app.get(AmqpServer, { strict: false }) : undefined;
    if (server) app.connectMicroservice({ strategy: server });
    await app.init();
    const { warmUpWith } = options;
    if (warmUpWith) await logFailure(options.name, () => withoutMetrics(() => warmUpWith(app)));
    await app.startAllMicroservices();
    if (options.http) {
      const host = await bindAddress(options.host);
      await publicHttp.listeners.open({ port: options.http.port, host, backlog: httpBacklog }, (how) =>
        app.listen(how),
      );
    }
    internal.started(app.get(Readiness, { strict: false }), app.get(InternalRoutes, { strict: false }));
    return { app, internalPort, stop: () => stop(app, server, internal, options.http ? publicHttp : null) };
  } catch (error) {
    await internal.close();
    throw error;
  }
}

function rootModule(AppModule: Type | DynamicModule, { messaging, name }: ServiceOptions): Type {
  @Module({
    imports: [
      ServiceModule,
      ...(messaging ? [PlatformMessagingModule.forRoot({ service: name, ...messaging })] : []),
      AppModule,
    ],
  })
  class RootModule {}
  return RootModule;
}

/** Not ready → no new HTTP requests → no new messages, and those in hand finished → jobs finished → connections closed. */
async function stop(
  app: NestFastifyApplication,
  server: AmqpServer | undefined,
  internal: InternalServer,
  publicHttp: PublicHttp | null,
): Promise<void> {
  const shutdown = app.get(Shutdown, { strict: false });
  app.get(Readiness, { strict: false }).stop();
  await shutdown.run('intake');
  if (publicHttp) await stopHttp(app, publicHttp);
  await server?.close();
  await shutdown.run('drain');
  await app.close();
  await internal.close();
}

/** Once `closed`, new connections are refused and every response ends its connection. */
interface PublicHttp {
  closed: boolean;
  readonly listeners: HttpListeners;
}

/**
 * Accepts the connections that still wait, because the kernel resets connections that a closing listener has not accepted. Ends after a
 * turn of the event loop without a new connection.
 */
async function letIn(http: Server): Promise<void> {
  let came = 1;
  const count = (): void => void came++;
  http.on('connection', count);
  for (const untilMs = performance.now() + letInMs; came > 0 && performance.now() < untilMs;) {
    came = 0;
    // Between two immediates the event loop polls its sockets once.
    await new Promise((resolve) => {
      setImmediate(() => setImmediate(resolve));
    });
  }
  http.off('connection', count);
}

/**
 * Closes the listener, lets requests finish for a while, then cuts the remaining connections (abandoned streams).
 * Clients learn with their next answer that the connection ends, and idle connections are closed later, because a
 * request may be on its way.
 */
async function stopHttp(app: NestFastifyApplication, publicHttp: PublicHttp): Promise<void> {
  const http = app.getHttpServer();
  if (!http.listening) return;
  await letIn(http);
  const closed = publicHttp.listeners.close();
  publicHttp.closed = true;
  const letGo = setTimeout(() => http.closeIdleConnections(), httpSilentMs);
  const cut = setTimeout(() => http.closeAllConnections(), httpDrainMs);
  await closed;
  clearTimeout(letGo);
  clearTimeout(cut);
}

function stopOnSignal(name: string, run: () => Promise<void>): void {
  const logger = createLogger(name);
  let stopping = false;
  const onSignal = (signal: string): void => {
    if (stopping) return;
    stopping = true;
    logger.info(`${signal}: stopping`);
    setTimeout(() => {
      logger.error('not stopped in time');
      process.exit(1);
    }, stopMs).unref();
    run().then(
      () => process.exit(0),
      (error: unknown) => {
        logger.error(errorText(error));
        process.exit(1);
      },
    );
  };
  process.on('SIGTERM', () => onSignal('SIGTERM'));
  process.on('SIGINT', () => onSignal('SIGINT'));
}
