import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { accept, rehearsalId, type Answer, type Ask, type OrderNotice, type SaleView } from '@floodgate/contracts';
import { Answers, Database, Jobs } from '@floodgate/platform';
import { eventually, gate, neverStopping, startService, type RunningService } from '@floodgate/platform/testing';
import { Controller, Module, type DynamicModule } from '@nestjs/common';
import { AppModule } from '../app.module.js';
import { SaleStore } from '../sale/sale.store.js';
import { Channel, ChannelAwayError, MessageRefusedError, type BuyerMessage } from '../channels/channel.js';
import { FakeOrders } from '../support/fake.orders.js';
import { DeliverJob } from './deliver.job.js';

/** Records the messages that it delivers. Tests can make deliveries fail. */
class KeptChannel extends Channel {
  isInstant = false;
  override readonly parallelMax = 3;
  readonly delivered: BuyerMessage[] = [];
  /** Functions that run before a delivery and can make it fail, by account id. The key `all` applies to all accounts. */
  readonly faults = new Map<string, (message: BuyerMessage) => Promise<void>>();
  override async deliver(message: BuyerMessage): Promise<void> {
    await (this.faults.get(message.accountId) ?? this.faults.get('all'))?.(message);
    this.delivered.push(message);
  }
}

/** Promotion, which knows the items of every sale. */
let deliveryNote = 'Ships on Monday';

@Controller()
class FakePromotion {
  @Answers('get-sale')
  get({ saleId }: Ask<'get-sale'>): Answer<'get-sale'> {
    const item = { id: `${saleId}-1`, title: 'Teapot', quota: 9, deliveryNote };
    return accept({ id: saleId, title: 'Renamed', items: [item] } as unknown as SaleView);
  }
}

@Module({ controllers: [FakePromotion, FakeOrders] })
class WithPromotion {}

const channel = new KeptChannel();
let service: RunningService;
let serial = 0;
beforeAll(async () => {
  service = await startService(
    (urls): DynamicModule => ({ module: WithPromotion, imports: [AppModule.with({ ...urls, BUYER_MAIL: '{mail}' })] }),
    (builder) => builder.overrideProvider(Channel).useValue(channel),
  );
});
afterAll(() => service.stop());
beforeEach(() => {
  channel.delivered.length = 0;
  channel.isInstant = false;
  channel.faults.clear();
});

const newOrder = (changes: Partial<OrderNotice> = {}): OrderNotice => ({
  rid: `Sale000001.${String(++serial).padStart(22, '0')}`,
  accountId: `buyer-${serial}`,
  version: 1,
  state: 'ORDERED',
  reason: null,
  amount: 199,
  currency: 'GBP',
  payByMs: Date.UTC(2026, 10, 27, 10),
  updatedAtMs: 0,
  items: [{ itemId: 'Sale000001-1', quantity: 1 }],
  number: serial,
  ...changes,
});
const publish = (
  name: 'order.created' | 'order.paid' | 'order.address-requested' | 'order.fulfilled' | 'order.closed',
  ...orders: OrderNotice[]
) => service.publisher.publish(name, { saleId: 'Sale000001', orders });
const toldTo = (rid: string) =>
  channel.delivered.filter((message) => message.rid === rid).map((message) => message.body);
const stateOf = async (rid: string) =>
  (
    await service
      .get(Database)
      .query<{ kind: string; state: string }>('SELECT kind, state FROM buyer_message WHERE rid = $1 ORDER BY version', [
        rid,
      ])
  ).map((row) => `${row.kind} ${row.state}`);
const rowOf = async (rid: string) =>
  (
    await service
      .get(Database)
      .query('SELECT state, attempts, body FROM buyer_message WHERE rid = $1 ORDER BY version', [rid])
  )[0];
const job = () => service.get(DeliverJob);
/**
 * Makes the messages that wait for their next attempt due now. It first waits until the job is not running, because a running job also has
 * claims.
 */
const letClaimsPass = async () => {
  await service.get(Jobs).run('buyer-messages');
  await service
    .get(Database)
    .query("UPDATE buyer_message SET claimed_until = clock_timestamp() WHERE state = 'pending'");
};

describe('messages to buyers', () => {
  it('confirm a withdrawal once, with its content and time, also after newer news', async () => {
    const order = newOrder({ version: 2, state: 'PAID', terms: { url: 'https://shop.example/terms', version: 'v7' } });
    await publish('order.paid', order);
    await eventually(() => expect(toldTo(order.rid)[0]).toContain('Terms: https://shop.example/terms (v7)'));
    const withdrawal = {
      number: 1,
      items: order.items,
      reason: 'Too\nsmall',
      declaredAtMs: Date.UTC(2026, 10, 27, 12, 5, 9),
    };
    const confirm = (number: number) =>
      service.publisher.publish('confirm-buyer-withdrawal', {
        saleId: 'Sale000001',
        order,
        withdrawal: { ...withdrawal, number },
      });
    for (const number of [1, 1, 2]) await confirm(number);
    const all = ['buyer-withdrew 1 delivered', 'buyer-withdrew 2 delivered', 'paid delivered'];
    await eventually(async () => expect((await stateOf(order.rid)).toSorted()).toEqual(all));
    const told = expect.stringMatching(/on 27 November 2026 at \d\d:05:09 .*1 × .*Your reason: Too small/s);
    expect(toldTo(order.rid).slice(1)).toEqual([told, told]);
  });

  it('report the order, the payment and the release, each once', async () => {
    const paid = newOrder();
    const closed = newOrder();
    await publish('order.created', paid, closed);
    await publish('order.paid', { ...paid, version: 2, state: 'PAID' });
    await publish('order.fulfilled', { ...paid, version: 3, state: 'FULFILLED' });
    await publish('order.closed', { ...closed, version: 2, state: 'RELEASED', reason: 'payment-timeout' });
    await eventually(async () => expect(await stateOf(closed.rid)).toEqual(['created delivered', 'closed delivered']));
    await eventually(async () =>
      expect(await stateOf(paid.rid)).toEqual(['created delivered', 'paid delivered', 'fulfilled delivered']),
    );
    expect(toldTo(paid.rid)).toEqual([
      expect.stringContaining('Please pay £1.99 by Friday 27 November at 10:00 UTC.'),
      expect.stringContaining('We have received £1.99.'),
      expect.stringContaining('Your codes are ready'),
    ]);
    expect(toldTo(closed.rid).at(-1)).toContain('The time to pay is over');
  });

  it('are sent once, even if the event arrives several times, in one batch or later', async () => {
    const order = newOrder();
    const last = newOrder();
    await Promise.all([
      publish('order.created', order, order),
      publish('order.created', order),
      publish('order.created', order),
    ]);
    await eventually(() => expect(toldTo(order.rid)).toHaveLength(1));
    await publish('order.created', order, last);
    await eventually(() => expect(toldTo(last.rid)).toHaveLength(1));
    expect(toldTo(order.rid)).toHaveLength(1);
  });

  it('ask once for a missing address, after the payment', async () => {
    const [order, last] = [newOrder({ version: 2, state: 'PAID' }), newOrder()];
    await publish('order.paid', order);
    await eventually(() => expect(toldTo(order.rid)).toHaveLength(1));
    await publish('order.address-requested', order, order);
    await publish('order.created', last);
    await eventually(() => expect([toldTo(order.rid).length, toldTo(last.rid).length]).toEqual([2, 1]));
    expect(toldTo(order.rid)[1]).toContain('We still need your address');
  });

  it('name the goods as the order does, also if the stored sale lacks them or the news of an edit', async () => {
    await service
      .get(Database)
      .query("INSERT INTO digest_sale (sale_id, version, state, title) VALUES ('Sale000001', 1, 'APPROVED', 'Autumn')");
    const order = newOrder({ items: [{ itemId: 'Sale000001-1', quantity: 3 }] });
    await publish('order.created', order);
    await eventually(() =>
      expect(toldTo(order.rid)).toEqual([expect.stringMatching(/^3 × Large teapot$[^]*Tea days/m)]),
    );
    expect(channel.delivered.at(-1)!.letter!.subject).toBe('Reserved for you. Please pay in time: 3 × Large teapot');
  });

  it('of a reworded sale have the titles of their order, and the newest delivery note', async () => {
    deliveryNote = 'Ships on Friday';
    const change = { saleId: 'Sale000001', version: 2, state: 'APPROVED', reworded: true } as const;
    await service.publisher.publish('sale.changed', change);
    await eventually(async () => {
      const sales = await service.get(SaleStore).find(['Sale000001']);
      expect(sales.get('Sale000001')).toMatchObject({ title: 'Renamed', goods: [{ title: 'Teapot', deliveryNote }] });
    });
    const order = newOrder({ state: 'PAID' });
    await publish('order.paid', order);
    await eventually(() => expect(toldTo(order.rid)).toEqual([expect.stringContaining('Ships on Friday')]));
    expect(toldTo(order.rid)[0]).toMatch(/Large teapot.*Tea days/s);
  });

  it("say once that an order without a price is the buyer's", async () => {
    const order = newOrder({ amount: 0 });
    await publish('order.created', order);
    await publish('order.paid', { ...order, version: 2, state: 'PAID' });
    await eventually(() => expect(toldTo(order.rid)).toEqual([expect.stringMatching(/^It is yours/)]));
    await eventually(async () => expect(await stateOf(order.rid)).toEqual(['paid delivered']));
  });

  it('are not sent if a newer message about the order was already sent', async () => {
    const order = newOrder();
    await publish('order.closed', { ...order, version: 2, state: 'RELEASED', reason: 'sale-withdrawn' });
    await eventually(async () => expect(await stateOf(order.rid)).toEqual(['closed delivered']));
    await publish('order.created', order);
    await eventually(async () => expect(await stateOf(order.rid)).toEqual(['created superseded', 'closed delivered']));
    expect(toldTo(order.rid)).toHaveLength(1);
  });
});

describe('a buyer', () => {
  const settings = (accountId: string) => service.client.ask('get-message-settings', { accountId });

  it('chooses the language and the time zone of the messages, also with an unusual account', async () => {
    const order = newOrder({ accountId: `auth0|"\\{,}${serial}` });
    const { accountId } = order;
    expect(await settings(accountId)).toEqual({ ok: true, value: { language: 'en', timeZone: 'UTC' } });
    for (const choice of [{ timeZone: 'Asia/Shanghai' }, {}])
      await service.client.ask('set-message-settings', { accountId, language: 'zh-CN', ...choice });
    for (const timeZone of ['Asia/Nowhere', '+08:00', '', '; DROP'])
      expect(await service.client.ask('set-message-settings', { accountId, language: 'en', timeZone })).toMatchObject({
        code: 'INVALID_REQUEST',
      });
    expect(await settings(accountId)).toEqual({ ok: true, value: { language: 'zh-CN', timeZone: 'Asia/Shanghai' } });
    const other = newOrder();
    await publish('order.created', order, other);
    await eventually(() => expect([toldTo(order.rid), toldTo(other.rid)].map((one) => one.length)).toEqual([1, 1]));
    expect(toldTo(order.rid)[0]).toMatch(/^已抢到[^]*18:00/);
    expect(toldTo(other.rid)[0]).toMatch(/^Reserved for you[^]*10:00 UTC/);
    expect(channel.delivered.find(({ rid }) => rid === order.rid)).toMatchObject({ accountId, language: 'zh-CN' });
  });

  it('chooses a language that has a file, as a translation of English', async () => {
    const order = newOrder();
    const { accountId } = order;
    const choose = (translation?: string) =>
      service.client.ask('set-message-settings', { accountId, language: 'en', translation });
    expect(await choose('de')).toMatchObject({ value: { language: 'en', translation: 'de' } });
    expect(await choose('tlh')).toMatchObject({
      code: 'INVALID_REQUEST',
      detail: expect.stringContaining('zh-CN, de'),
    });
    await publish('order.created', order);
    await eventually(() => expect(toldTo(order.rid)).toHaveLength(1));
    expect(toldTo(order.rid)[0]).toMatch(/^Für Sie reserviert/);
    expect(await choose()).toEqual({ ok: true, value: { language: 'en', timeZone: 'UTC' } });
  });

  it('gets mail at the address in the newest token; the address is deleted 90 days after it was last received', async () => {
    const order = newOrder();
    const { accountId } = order;
    for (const mail of ['old@shop.example', 'ann@shop.example'])
      await service.client.ask('note-addresses', { addresses: [{ accountId, mail }] });
    await publish('order.created', order);
    await eventually(() =>
      expect(channel.delivered).toEqual([expect.objectContaining({ accountId, mail: 'ann@shop.example' })]),
    );
    await service.get(Database).query("UPDATE buyer_contact SET mail_at = mail_at - interval '91 days'");
    await job().tidy();
    expect(
      await service.get(Database).query('SELECT mail FROM buyer_contact WHERE account_id = $1', [accountId]),
    ).toEqual([{ mail: null }]);
  });
});

describe('an instant channel', () => {
  it('gets the messages as soon as the event arrives, and none of them is stored', async () => {
    channel.isInstant = true;
    const order = newOrder();
    await publish('order.created', order);
    await publish('order.paid', { ...order, version: 2, state: 'PAID' });
    await eventually(() => expect(toldTo(order.rid)).toHaveLength(2));
    expect(await stateOf(order.rid)).toEqual([]);
  });
});

describe('a message', () => {
  it('that could not be delivered keeps its text, and is delivered later', async () => {
    const order = newOrder();
    channel.faults.set(order.accountId, () => Promise.reject(new Error('the mailbox is busy')));
    await publish('order.created', order);
    await eventually(async () =>
      expect(await rowOf(order.rid)).toEqual({
        state: 'pending',
        attempts: 1,
        body: expect.stringContaining('Reserved for you'),
      }),
    );
    channel.faults.clear();
    await letClaimsPass();
    await eventually(async () => {
      expect(await rowOf(order.rid)).toMatchObject({ state: 'delivered', body: null });
    });
    expect(toldTo(order.rid)).toEqual([expect.stringContaining('Reserved for you')]);
  });

  it('that the receiver refuses is not sent again', async () => {
    const order = newOrder();
    let attempts = 0;
    channel.faults.set(order.accountId, () => {
      attempts++;
      return Promise.reject(new MessageRefusedError('no such mailbox'));
    });
    await publish('order.created', order);
    await eventually(async () => expect(await rowOf(order.rid)).toMatchObject({ state: 'given-up', body: null }));
    await letClaimsPass();
    await job().run(neverStopping);
    expect(attempts).toBe(1);
  });

  it('that takes long does not delay other buyers, and later news of its order follow it', async () => {
    const [slow, quick] = [newOrder(), newOrder()];
    const answer = gate();
    channel.faults.set(slow.accountId, ({ kind }) => (kind === 'created' ? answer.opened : Promise.resolve()));
    await publish('order.created', slow);
    await eventually(async () => expect(await rowOf(slow.rid)).toMatchObject({ attempts: 1 }));
    await publish('order.paid', { ...slow, version: 2, state: 'PAID' });
    await publish('order.created', quick);
    await eventually(() => expect(toldTo(quick.rid)).toHaveLength(1));
    const early = toldTo(slow.rid);
    answer.open();
    expect(early).toEqual([]);
    await eventually(() =>
      expect(toldTo(slow.rid)).toEqual([expect.stringMatching(/^Reserved/), expect.stringMatching(/^Paid/)]),
    );
  });

  it('waits if the channel accepts no messages, and few other messages are tried', async () => {
    const orders = Array.from({ length: 40 }, () => newOrder());
    let attempts = 0;
    channel.faults.set('all', () => {
      attempts++;
      return Promise.reject(new ChannelAwayError('no connection'));
    });
    await publish('order.created', ...orders);
    await eventually(() => expect(attempts).toBeGreaterThan(0));
    await expect(job().run(neverStopping)).rejects.toThrow('no connection');
    expect(attempts).toBeLessThan(orders.length);
    channel.faults.clear();
    await letClaimsPass();
    await eventually(async () => {
      expect(orders.map(({ rid }) => toldTo(rid).length)).toEqual(orders.map(() => 1));
    });
  });

  it('is not made for virtual buyers', async () => {
    const [virtual, real] = [newOrder({ rid: `${rehearsalId('0000001')}.${'0'.repeat(22)}` }), newOrder()];
    await service.publisher.publish('order.created', { saleId: rehearsalId('0000001'), orders: [virtual] });
    await publish('order.created', real);
    await eventually(() => expect(toldTo(real.rid)).toHaveLength(1));
    expect([toldTo(virtual.rid), await stateOf(virtual.rid)]).toEqual([[], []]);
  });

  it('is delivered once, even if several jobs run at the same time', async () => {
    const orders = Array.from({ length: 40 }, () => newOrder());
    await publish('order.created', ...orders);
    await eventually(async () => {
      await Promise.all([job().run(neverStopping), job().run(neverStopping), job().run(neverStopping)]);
      expect(channel.delivered.map(({ rid }) => rid).sort()).toEqual(orders.map(({ rid }) => rid).sort());
    });
  });

  it('that could not be delivered for a day is given up', async () => {
    const order = newOrder();
    channel.faults.set(order.accountId, () => Promise.reject(new Error('the mailbox is full')));
    await publish('order.created', order);
    await eventually(async () => expect(await rowOf(order.rid)).toMatchObject({ attempts: 1 }));
    await eventually(async () => {
      // The job may be trying it again just now.
      await service
        .get(Database)
        .query(
          "UPDATE buyer_message SET created_at = now() - interval '25 hours', claimed_until = '-infinity' WHERE rid = $1 AND state = 'pending'",
          [order.rid],
        );
      await job().tidy();
      expect(await rowOf(order.rid)).toMatchObject({ state: 'given-up', body: null });
    });
  });
});

it('an erased buyer gets no message, neither for an event that was on its way nor under the pseudonym', async () => {
  const [late, renamed, other] = [newOrder(), newOrder({ accountId: `person-${'0'.repeat(32)}` }), newOrder()];
  await service.client.ask('erase-buyer-messages', { rids: [late.rid] });
  await publish('order.created', late, renamed, other);
  await eventually(() => expect(toldTo(other.rid)).toHaveLength(1));
  const stored = await service
    .get(Database)
    .query('SELECT FROM buyer_message WHERE account_id IN ($1, $2)', [late.accountId, renamed.accountId]);
  expect(stored).toEqual([]);
});
