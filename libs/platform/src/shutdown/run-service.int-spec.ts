import { readFileSync } from 'node:fs';
import { connect, Server, type AddressInfo, type ListenOptions, type Socket } from 'node:net';
import { Controller, Get, Injectable, Module } from '@nestjs/common';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { Consume, type DeliveryOf } from '../messaging/consume/handler-decorators.js';
import { Publisher } from '../messaging/publish/publisher.js';
import { borrowNamespace, type BorrowedNamespace } from '../support/borrowed-namespace.js';
import { eventually, gate } from '../support/eventually.js';
import { retryDelaysMs, laneLoaded, testUrl } from '../support/messaging-harness.js';
import { InternalRoutes } from './internal-routes.js';
import { Readiness } from './readiness.js';
import { bootService, type BootedService } from './run-service.js';
import { Shutdown } from './shutdown.js';

let trace: string[];
let http: ReturnType<typeof gate>;
let handler: ReturnType<typeof gate>;

@Controller()
class SlowController {
  @Get('slow')
  async slow(): Promise<string> {
    trace.push('request in');
    await http.opened;
    trace.push('request done');
    return 'ok';
  }

  @Consume('order.note-loaded')
  async note(_messages: DeliveryOf<'order.note-loaded'>[]): Promise<void> {
    trace.push('message in');
    await handler.opened;
    trace.push('message done');
  }
}

@Injectable()
class Hooks {
  constructor(shutdown: Shutdown, publisher: Publisher) {
    shutdown.onIntake('intake', () => {
      trace.push('intake');
    });
    shutdown.onDrain('drain', () => {
      trace.push(`drain, publisher ${publisher.state}`);
    });
  }
}

@Module({ controllers: [SlowController], providers: [Hooks] })
class TestModule {}

@Module({})
class EmptyModule {}

describe('a service', () => {
  let borrowed: BorrowedNamespace;
  let service: BootedService;

  const boot = async () => {
    trace = [];
    http = gate();
    handler = gate();
    service = await bootService(TestModule, {
      name: 'test',
      internalPort: 0,
      host: '127.0.0.1',
      logLevel: 'silent',
      messaging: { url: testUrl('TEST_AMQP_URL'), namespace: borrowed.name, retryDelaysMs: retryDelaysMs },
      http: { port: 0 },
    });
    await eventually(async () => expect((await request('/readyz')).status).toBe(200));
  };
  const request = (path: string) => fetch(`http://127.0.0.1:${service.internalPort}${path}`);
  const base = () => service.app.getUrl();

  beforeAll(async () => {
    borrowed = await borrowNamespace();
  });
  afterAll(() => borrowed.giveBack());

  it('accepts POST requests to its routes, up to a length, and no others', async () => {
    await boot();
    service.app.get(InternalRoutes, { strict: false }).post('/things', async ({ authorization, body }) => ({
      status: 202,
      body: { authorization, bytes: body.length },
    }));
    const post = (path: string, body: string) =>
      fetch(`http://127.0.0.1:${service.internalPort}${path}`, {
        method: 'POST',
        body,
        headers: { authorization: 'Bearer x' },
      });
    const taken = await post('/things', 'abc');
    expect([taken.status, await taken.json()]).toEqual([202, { authorization: 'Bearer x', bytes: 3 }]);
    expect((await post('/things', 'x'.repeat(1_048_577))).status).toBe(413);
    expect((await post('/others', 'abc')).status).toBe(404);
    expect((await request('/things')).status).toBe(404);
    await service.stop();
  });

  it('accepts every connection of a burst', async () => {
    const listen = jest.spyOn(Server.prototype, 'listen');
    await boot();
    // A test cannot open enough connections to fill the default backlog of all listeners.
    const backlogs = listen.mock.calls.flatMap(([options]) => (options as ListenOptions).backlog ?? []);
    listen.mockRestore();
    expect(Math.min(...backlogs)).toBe(65_535);
    expect(backlogs.length).toBeGreaterThan(process.platform === 'linux' ? 8 : 0);
    const many = Math.min(4_600, 4 * Number(readFileSync('/proc/sys/net/core/somaxconn', 'utf8')));
    const came: Socket[] = [];
    service.app.getHttpServer().on('connection', (socket) => void came.push(socket));
    const { port } = service.app.getHttpServer().address() as AddressInfo;
    // All connect before this process accepts the first. A connection beyond the backlog would be retried only a second later.
    const sockets = Array.from({ length: many }, () => connect(port, '127.0.0.1'));
    for (let before = -1; came.length === 0 || came.length > before;) {
      before = came.length;
      await new Promise((resolve) => {
        setImmediate(() => setImmediate(resolve));
      });
    }
    for (const socket of sockets) socket.destroy();
    expect(came).toHaveLength(many);
    await service.stop();
  });

  it('accepts several connections in a turn of the event loop', async () => {
    await boot();
    let came = 0;
    let most = 0;
    service.app.getHttpServer().on('connection', () => void came++);
    const { port } = service.app.getHttpServer().address() as AddressInfo;
    const sockets = Array.from({ length: 64 }, () => connect(port, '127.0.0.1'));
    while (came < sockets.length) {
      const before = came;
      await new Promise((resolve) => {
        setImmediate(resolve);
      });
      most = Math.max(most, came - before);
    }
    for (const socket of sockets) socket.destroy();
    expect(most).toBeGreaterThan(process.platform === 'linux' ? 2 : 0);
    await service.stop();
  });

  it('does not share its port with another process', async () => {
    await boot();
    const { port } = service.app.getHttpServer().address() as AddressInfo;
    const again = bootService(EmptyModule, {
      name: 'test',
      internalPort: 0,
      host: '127.0.0.1',
      http: { port },
    });
    await expect(again).rejects.toThrow('EADDRINUSE');
    await service.stop();
  });

  it('stops in the order that loses nothing', async () => {
    await boot();
    const response = fetch(`${await base()}/slow`);
    await service.app.get(Publisher).publish('lane.loaded', laneLoaded(1));
    await eventually(() => expect([...trace].sort()).toEqual(['message in', 'request in']));
    const stopped = service.stop();
    await eventually(async () =>
      expect(await (await request('/readyz')).json()).toEqual({ ok: false, failing: ['stopping'] }),
    );
    expect((await request('/livez')).status).toBe(200);
    http.open();
    expect((await response).headers.get('connection')).toBe('close');
    expect(await (await response).text()).toBe('ok');
    handler.open();
    await stopped;
    expect(trace.slice(2)).toEqual(['intake', 'request done', 'message done', 'drain, publisher up']);
    await expect(request('/livez')).rejects.toThrow();
  });

  it('says which condition of its readiness fails, and shows its metrics', async () => {
    await boot();
    service.app.get(Readiness).register('redis', () => false);
    const response = await request('/readyz');
    expect([response.status, await response.json()]).toEqual([503, { ok: false, failing: ['redis'] }]);
    const metrics = await (await request('/metrics')).text();
    expect(metrics).toContain('nodejs_eventloop_lag_seconds{service="test"}');
    expect(metrics).toContain('floodgate_publishes_pending');
    http.open();
    handler.open();
    await service.stop();
  });
});
