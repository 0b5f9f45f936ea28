import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { ResponseOf, SwitchState } from '@floodgate/contracts';
import { Controller, type Type } from '@nestjs/common';
import { InfrastructureError } from '../../errors.js';
import { Readiness } from '../../shutdown/readiness.js';
import { borrowNamespace, type BorrowedNamespace } from '../../support/borrowed-namespace.js';
import { blockedFrame, unblockedFrame } from '../../support/broker-frames.js';
import { eventually, gate } from '../../support/eventually.js';
import { FallbackListeners } from '../../support/fallback-listeners.js';
import { laneLoaded, MessagingHarness, placeOrder, testUrl } from '../../support/messaging-harness.js';
import { TcpProxy } from '../../support/tcp-proxy.js';
import { currentWork, wholeOf, workFor } from '../../telemetry/work.js';
import type { MessagingOptions } from '../connection/broker.js';
import { Answers, Consume, type DeliveryOf } from '../consume/handler-decorators.js';
import type { Transport } from './fallback.js';

jest.setTimeout(60_000);

const switches: SwitchState = { version: 0, values: {} };
const placed: string[] = [];
const requestIds: (string | undefined)[] = [];
let work = (): Promise<void> => Promise.resolve();

@Controller()
class Order {
  @Answers('list-lanes')
  async list(): Promise<ResponseOf<'list-lanes'>> {
    requestIds.push(currentWork()?.requestId);
    await work();
    return { lanes: [] };
  }

  @Answers('read-rows')
  rows(): ResponseOf<'read-rows'> {
    return { rows: [], next: null };
  }

  @Consume('order.place-order', { batch: { sizeMax: 8, waitMs: 0 } })
  async place(messages: DeliveryOf<'order.place-order'>[]): Promise<void> {
    await work();
    placed.push(...messages.flatMap(({ body }) => body.reservations.map(({ rid }) => rid)));
  }
}

@Controller()
class Promotion {
  @Answers('read-switches')
  read(): SwitchState {
    return switches;
  }
}

const proxyOf = (): TcpProxy => new TcpProxy(new URL(testUrl('TEST_AMQP_URL')));
/** The ways of the sender and of the order service to the broker. */
const senderLink = proxyOf();
const orderLink = proxyOf();
let borrowed: BorrowedNamespace;
let listeners: FallbackListeners;
let sender: MessagingHarness;
let order: MessagingHarness;
let promotion: MessagingHarness;

const start = (
  service: string,
  url: string,
  controllers: Type[] = [],
  fallback: MessagingOptions['fallback'] = listeners.options,
): Promise<MessagingHarness> =>
  MessagingHarness.start({ service, url, controllers, namespace: borrowed.name, fallback });
const untilTransport = (transport: Transport, of = sender): Promise<void> =>
  eventually(() => expect(of.client.fallback.transport).toBe(transport));
async function loseBroker(): Promise<void> {
  senderLink.refuse();
  await untilTransport('http');
}
function turn(enabled: boolean): void {
  Object.assign(switches, { version: switches.version + 1, values: { 'fallback.enabled': enabled } });
}

beforeAll(async () => {
  borrowed = await borrowNamespace();
  listeners = await FallbackListeners.start('order', 'promotion');
  order = await start('order', await orderLink.start(), [Order]);
  promotion = await start('promotion', testUrl('TEST_AMQP_URL'), [Promotion]);
  sender = await start('sender', await senderLink.start());
  listeners.serve('order', order.app);
  listeners.serve('promotion', promotion.app);
  for (const one of [order, promotion, sender]) await one.ready();
});
afterEach(() => {
  work = () => Promise.resolve();
});
async function restoreBroker(): Promise<void> {
  for (const link of [senderLink, orderLink]) {
    link.accept();
    link.release();
  }
  for (const one of [sender, order]) await untilTransport('broker', await one.ready());
}
afterAll(async () => {
  for (const one of [sender, order, promotion]) await one.close();
  await Promise.all([listeners.stop(), senderLink.stop(), orderLink.stop(), borrowed.giveBack()]);
});

describe('requests and messages go by HTTP', () => {
  it.each<[string, () => void, () => void]>([
    ['blocks publishers', () => senderLink.say(blockedFrame), () => senderLink.say(unblockedFrame)],
    ['is silent', () => senderLink.silence(), () => senderLink.release()],
    ['refuses connections', () => senderLink.refuse(), () => senderLink.accept()],
  ])('while the broker %s, and by the broker again afterwards', async (error, begin, end) => {
    begin();
    // Heartbeats alone would need 20 s at least.
    await eventually(() => expect(sender.client.fallback.transport).toBe('http'), 15_000);
    expect(await wholeOf(workFor('of-a-buyer'), () => sender.client.request('list-lanes', {}))).toEqual({ lanes: [] });
    expect(requestIds.at(-1)).toBe('of-a-buyer');
    const rid = `sale1.${error.replace(' ', '-')}`;
    await sender.publisher.publish('place-order', placeOrder(rid));
    expect(placed).toContain(rid);
    end();
    await restoreBroker();
  });

  it('if only the answering service has lost the broker', async () => {
    orderLink.refuse();
    await untilTransport('http', order);
    expect(await eventually(() => sender.client.request('list-lanes', {}), 10_000)).toEqual({ lanes: [] });
    await restoreBroker();
  });
});

describe('without the broker', () => {
  beforeAll(loseBroker);

  it('a message counts as sent only after its handler has finished, and as unsettled until then', async () => {
    const commit = gate();
    work = () => commit.opened;
    let isSent = false;
    const sent = sender.publisher.publish('place-order', placeOrder('sale1.slow')).then(() => (isSent = true));
    try {
      await eventually(() => expect(order.inspector.unsettled('order.place-order')).toBe(1), 3_000);
      expect(isSent).toBe(false);
    } finally {
      commit.open();
    }
    await sent;
    expect(order.inspector.unsettled('order.place-order')).toBe(0);
  });

  it.each([
    ['the message', new Error('bad'), 'NACKED', true],
    ['a server', new InfrastructureError('no Postgres'), 'CLOSED', false],
  ])('a message whose handler fails because of %s has an unknown outcome', async (_, error, code, hasTransport) => {
    work = () => Promise.reject(error);
    await expect(sender.publisher.publish('place-order', placeOrder('sale1.bad'))).rejects.toMatchObject({
      code,
      outcome: 'unknown',
    });
    expect(sender.publisher.hasTransport('place-order')).toBe(hasTransport);
    await eventually(() => expect(sender.publisher.hasTransport('place-order')).toBe(true));
  });

  it('a request without a response has an unknown outcome', async () => {
    const response = gate();
    work = () => response.opened;
    const requested = sender.client.request('list-lanes', {}, { timeoutMs: 500 });
    await expect(requested.finally(response.open)).rejects.toMatchObject({ code: 'TIMEOUT', outcome: 'unknown' });
  });

  it('a request is checked against its schema, and fails with the error of its handler', async () => {
    await expect(sender.client.request('list-lanes', null as never)).rejects.toThrow('does not fit its schema');
    work = () => Promise.reject(new Error('bad'));
    await expect(sender.client.request('list-lanes', {})).rejects.toThrow('FAILED: list-lanes: Error: bad');
  });

  it('no lane can be loaded, and other messages wait', async () => {
    const { client, publisher } = sender;
    for (const refused of [
      () => client.request('read-rows', { saleId: 'sale1', lane: 0, after: null, limit: 1 }),
      () =>
        publisher.publish('rebuild-lanes', { reason: 'redis-forgot', seen: [{ saleId: 'sale1', lane: 0, epoch: 1 }] }),
      () => publisher.publish('lane.loaded', laneLoaded(1)),
    ])
      await expect(refused()).rejects.toMatchObject({ code: 'NOT_CONNECTED' });
  });

  it('the switch ends the way by HTTP, and can be turned on again', async () => {
    turn(false);
    await eventually(() => expect(sender.client.fallback.transport).toBe('none'), 10_000);
    await expect(sender.client.request('list-lanes', {})).rejects.toMatchObject({ outcome: 'not-executed' });
    await expect(sender.publisher.publish('place-order', placeOrder('sale1.off'))).rejects.toMatchObject({
      outcome: 'not-published',
    });
    turn(true);
    await untilTransport('http');
  });

  it('a service does nothing for a sender with another secret', async () => {
    const stranger = await start('stranger', senderLink.url, [], { ...listeners.options, secrets: ['another'] });
    try {
      await untilTransport('http', stranger);
      const before = requestIds.length;
      await expect(stranger.client.request('list-lanes', {})).rejects.toMatchObject({
        message: expect.stringContaining('it has another secret'),
        outcome: 'not-executed',
      });
      expect(requestIds).toHaveLength(before);
    } finally {
      await stranger.close();
    }
  });

  it('a new instance becomes ready only if the broker is away for another service, too', async () => {
    const late = await start('late', senderLink.url);
    const failing = () => late.app.get(Readiness).failing();
    try {
      await untilTransport('http', late);
      await late.client.fallback.confirmOutage();
      expect(await failing()).toEqual(['broker']);
      orderLink.refuse();
      await eventually(async () => expect(await failing()).toEqual([]));
    } finally {
      await late.close();
    }
  });

  it('a service that stops answers the calls that it has, and refuses new ones', async () => {
    const response = gate();
    work = () => response.opened;
    const before = requestIds.length;
    const requested = sender.client.request('list-lanes', {}, { timeoutMs: 30_000 });
    await eventually(() => expect(requestIds).toHaveLength(before + 1));
    const stopped = order.server.close();
    await expect(sender.client.request('list-lanes', {})).rejects.toMatchObject({ outcome: 'not-executed' });
    response.open();
    expect(await requested).toEqual({ lanes: [] });
    await stopped;
  });
});
