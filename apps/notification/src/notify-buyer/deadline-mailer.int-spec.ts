import { serviceActor } from '@floodgate/contracts';
import { Database, InfrastructureError, Jobs, RequestError, type DeliveryOf } from '@floodgate/platform';
import { eventually, gate, neverStopping, startService, type RunningService } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { Module } from '@nestjs/common';
import { AppModule } from '../app.module.js';
import { Channel } from '../channels/channel.js';
import { DeliveryError, type MailProblem } from '../channels/delivery-error.js';
import { OutageStore } from '../channels/smtp/outage.store.js';
import { BuyerMessageStore } from '../delivery/buyer-message.store.js';
import { OfferClient } from '../sale/offer.client.js';
import { SaleStore } from '../sale/sale.store.js';
import { MailHistoryStore } from '../staff-mails/mail-history.store.js';
import { FakeOrders } from '../support/fake-orders.js';
import { KeptChannel } from '../support/kept-channel.js';
import { DeliverJob } from './deliver.job.js';
import { EmailHeartbeatJob } from './email-heartbeat.job.js';
import { NotifyBuyerConsumer } from './notify-buyer.consumer.js';

@Module({ controllers: [FakeOrders] })
class WithOrders {}

const channel = new KeptChannel();
let service: RunningService;
let serial = 0;
beforeAll(async () => {
  service = await startService(
    (urls) => ({ module: WithOrders, imports: [AppModule.with({ ...urls, BUYER_MAIL: '{mail}' })] }),
    (builder) => builder.overrideProvider(Channel).useValue(channel),
  );
  await service.get(Jobs).stop('buyer-messages', 'email-heartbeat');
  jest.spyOn(service.get(SaleStore), 'find').mockResolvedValue(new Map());
});
afterEach(async () => {
  channel.delivered.length = 0;
  await service.get(Database).query('DELETE FROM buyer_message; DELETE FROM mail_stall');
});
afterAll(() => service.stop());

const stored = () => service.get(Database).query('SELECT state, win FROM buyer_message');

/** A winner whose first deadline passed long ago. */
async function win(payByMs: number | null = Date.UTC(2099, 0, 5, 17, 45), changes = {}): Promise<string> {
  const rid = `Sale000001.${String(++serial).padStart(22, '0')}`;
  service.get(FakeOrders).payByMs = payByMs;
  const order = { rid, accountId: 'ada', version: 1, number: serial, amount: 199, currency: 'GBP', reason: null };
  const items = [{ itemId: 'Sale000001-1', quantity: 1 }];
  await service.publisher.publish('order.created', {
    saleId: 'Sale000001',
    orders: [{ ...order, items, state: 'ORDERED', fromQueue: true, updatedAtMs: 0, payByMs: 600_000, ...changes }],
  });
  const find = () => service.get(Database).query('SELECT FROM buyer_message WHERE rid = $1', [rid]);
  await eventually(async () => expect(await find()).toHaveLength(1));
  return rid;
}

/** @returns the heartbeat that follows */
async function deliver(problem?: MailProblem): Promise<unknown> {
  if (problem) jest.spyOn(channel, 'deliver').mockRejectedValueOnce(new DeliveryError(problem, problem));
  await service.get(DeliverJob).run(neverStopping);
  return beat();
}

async function beat(): Promise<unknown> {
  await service.get(EmailHeartbeatJob).run();
  return service.get(FakeOrders).heartbeat;
}

async function failsWithoutLink(): Promise<void> {
  const failure = new InfrastructureError("the order service didn't issue the order's link");
  jest.spyOn(channel, 'deliver').mockRejectedValueOnce(failure);
  await service.get(DeliverJob).run(neverStopping);
}

const setDue = (inSeconds: number) =>
  service
    .get(Database)
    .query('UPDATE buyer_message SET claimed_until = now() + make_interval(secs => $1)', [inSeconds]);

it("reports a held winner's email, and then sends it with the new deadline", async () => {
  const rid = await win();
  expect(await deliver('outage')).toEqual({ flow: 'stalled', done: [] });
  expect(await deliver()).toEqual({ flow: 'clear', done: [rid] });
  const newTime = expect.stringContaining('17:45');
  expect(channel.delivered).toMatchObject([{ body: newTime, letter: { subject: newTime } }]);
  expect(await stored()).toEqual([{ state: 'delivered', win: null }]);
});

it("reports a winner's email that can't be written yet, because the order service hasn't answered", async () => {
  const answer = Promise.withResolvers<Map<string, never>>();
  jest.spyOn(service.get(OfferClient), 'salesOf').mockReturnValueOnce(answer.promise);
  const winning = win();
  try {
    await eventually(async () => expect(await deliver()).toEqual({ flow: 'stalled', done: [] }));
  } finally {
    answer.resolve(new Map<string, never>());
  }
  const rid = await winning;
  expect(await deliver()).toEqual({ flow: 'clear', done: [rid] });
});

describe("while later winners' emails leave, a winner's email is still held up", () => {
  async function expectHeldUp(): Promise<void> {
    for (let count = 0; count < 2; count++) {
      const later = await win();
      expect(await deliver()).toEqual({ flow: 'stalled', done: [later] });
    }
  }

  it('if it waits for a retry because its link could not be issued', async () => {
    const rid = await win();
    await failsWithoutLink();
    await setDue(60);
    await expectHeldUp();
    await setDue(0);
    expect(await deliver()).toEqual({ flow: 'clear', done: [rid] });
  });

  it('if a crashed instance had claimed it', async () => {
    const rid = await win();
    await service.get(BuyerMessageStore).claim('transactional', 1);
    await expectHeldUp();
    await setDue(0);
    expect(await deliver()).toEqual({ flow: 'clear', done: [rid] });
  });

  it('if its attempt hangs', async () => {
    const rid = await win();
    const [started, answered] = [gate(), gate()];
    jest.spyOn(channel, 'deliver').mockImplementationOnce(() => (started.open(), answered.opened));
    const sending = service.get(DeliverJob).run(neverStopping);
    await started.opened;
    await expectHeldUp().finally(answered.open);
    await sending;
    expect(await beat()).toEqual({ flow: 'clear', done: [rid] });
  });
});

it('reports a backlog as moving while its oldest emails leave, unless the next one is a retry', async () => {
  const rids = [await win(), await win(), await win()];
  const messages = service.get(BuyerMessageStore);
  const claimed = await messages.claim('transactional', 3);
  expect(claimed.map(({ rid }) => rid)).toEqual(rids);
  await beat();
  await messages.noteDelivered(claimed[0]!);
  expect(await beat()).toMatchObject({ flow: 'moving' });
  await messages.rows.retryLater([rids[2]!, 'created'], new DeliveryError('error', 'no link'), 60);
  await messages.noteDelivered(claimed[1]!);
  expect(await beat()).toMatchObject({ flow: 'stalled' });
});

it("retries a winner's email within seconds if its link could not be issued", async () => {
  await win();
  await failsWithoutLink();
  const soon = "SELECT problem FROM buyer_message WHERE claimed_until <= clock_timestamp() + interval '2 seconds'";
  expect(await service.get(Database).query(soon)).toEqual([{ problem: 'error' }]);
});

it("reports a win whose event waits in RabbitMQ for a retry, because the order service's answer was an error", async () => {
  const failure = new RequestError('FAILED', 'describe-offers: statement timeout');
  const offers = jest.spyOn(service.get(OfferClient), 'salesOf').mockClear().mockRejectedValueOnce(failure);
  const winning = win();
  await eventually(() => expect(offers).toHaveBeenCalled());
  const heartbeat = await beat();
  const rid = await winning;
  expect(heartbeat).toEqual({ flow: 'stalled', done: [] });
  await deliver();
  expect(channel.delivered).toMatchObject([{ rid }]);
  await eventually(async () => expect(await beat()).toMatchObject({ flow: 'clear' }));
});

it.each(['mailbox-unavailable', 'no-address', 'recipient-refused'] as const)(
  'one buyer does not stop the clock: %s',
  async (problem) => {
    const rid = await win();
    expect(await deliver(problem)).toEqual({ flow: 'clear', done: [rid] });
  },
);

it('blames a rejected email on the server only while the server is failing', async () => {
  await win();
  expect(await deliver('rejected')).toEqual({ flow: 'clear', done: [] });
  await service.get(OutageStore).noteStalled('transactional', 'deferred');
  expect(await deliver()).toEqual({ flow: 'stalled', done: [] });
});

describe.each([
  ['a win', { fromQueue: true }],
  ['a direct purchase', { fromQueue: undefined }],
])('the first email about %s', (_, origin) => {
  it.each([
    ['has expired', 600_000],
    ['was paid or cancelled before its deadline', Date.UTC(2099, 0, 5)],
  ])('is dropped if the order %s', async (_what, payByMs) => {
    await win(null, { ...origin, payByMs });
    await deliver();
    expect([channel.delivered, await stored()]).toEqual([[], [{ state: 'superseded', win: null }]]);
  });

  it('waits while the order is overdue, and states the deadline that an outage gave it', async () => {
    await win(600_000, origin);
    await deliver();
    expect(channel.delivered).toEqual([]);
    service.get(FakeOrders).payByMs = Date.UTC(2099, 0, 5, 17, 45);
    await setDue(0);
    await deliver();
    expect(channel.delivered).toMatchObject([{ letter: { subject: expect.stringContaining('17:45') } }]);
  });
});

it("a direct purchase's email stops nobody's clock", async () => {
  await win(undefined, { fromQueue: undefined });
  expect(await deliver('outage')).toEqual({ flow: 'clear', done: [] });
  expect(await deliver()).toEqual({ flow: 'clear', done: [] });
});

it('an email that staff send again is dropped if the order has ended by the time it leaves', async () => {
  const rid = await win();
  await deliver();
  expect(await service.get(MailHistoryStore).sendAgain(rid, 'created', serviceActor('gateway'))).toBe('queued');
  service.get(FakeOrders).payByMs = null;
  await deliver();
  expect(channel.delivered).toHaveLength(1);
});

describe('news about the deadline', () => {
  const payByMs = Date.UTC(2099, 0, 5, 17, 45);
  const dayMs = 86_400_000;

  /** A winner who has got her first email. */
  async function emailedWin(): Promise<string> {
    const rid = await win(payByMs);
    await deliver();
    channel.delivered.length = 0;
    return rid;
  }

  async function announce(name: 'order.payment-due' | 'order.extended', rid: string, atMs = payByMs): Promise<void> {
    service.get(FakeOrders).payByMs = atMs;
    const order = { rid, accountId: 'ada', version: 1, number: 1, amount: 199, currency: 'GBP', reason: null };
    const items = [{ itemId: 'Sale000001-1', quantity: 1 }];
    const orders = [{ ...order, items, state: 'ORDERED', fromQueue: true, updatedAtMs: 0, payByMs: atMs }];
    const delivery = { name, body: { saleId: 'Sale000001', orders } };
    await service.get(NotifyBuyerConsumer).notifyOfDeadlines([delivery as DeliveryOf<'notification.tell-deadline'>]);
  }

  it('reminds once, with the deadline that applies when the email leaves', async () => {
    const rid = await emailedWin();
    await announce('order.payment-due', rid);
    service.get(FakeOrders).payByMs = payByMs + 3_600_000;
    expect(await deliver('outage')).toEqual({ flow: 'clear', done: [] });
    await deliver();
    await announce('order.payment-due', rid);
    await deliver();
    const subject = expect.stringMatching(/^Your order expires soon! Pay by 5 Jan, 18:45/);
    expect(channel.delivered).toMatchObject([{ kind: 'payment-due', letter: { subject, orderToPay: rid } }]);
  });

  it.each(['order.payment-due', 'order.extended'] as const)('drops %s once the order is settled', async (name) => {
    await announce(name, await emailedWin());
    service.get(FakeOrders).payByMs = null;
    await deliver();
    expect(channel.delivered).toEqual([]);
  });

  it('tells each extension, after which only the newest deadline can be sent again', async () => {
    const rid = await emailedWin();
    for (const days of [1, 1, 2]) {
      await announce('order.extended', rid, payByMs + days * dayMs);
      await deliver();
    }
    expect(channel.delivered.map(({ letter }) => letter!.subject)).toEqual([
      expect.stringMatching(/^You have more time! Pay by 6 Jan/),
      expect.stringMatching(/^You have more time! Pay by 7 Jan/),
    ]);
    const history = await service.get(MailHistoryStore).ofOrders([rid]);
    expect(history.map(({ obstacle }) => obstacle)).toEqual(['outdated', 'outdated', null]);
  });
});
