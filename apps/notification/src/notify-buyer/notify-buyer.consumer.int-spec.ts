import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import {
  accept,
  rehearsalId,
  type ResponseOf,
  type RequestOf,
  type OrderEvent,
  type SaleView,
} from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { callOf, eventually, startService, type RunningService } from '@floodgate/platform/testing';
import { Controller, Module, type DynamicModule } from '@nestjs/common';
import { AppModule } from '../app.module.js';
import { SaleStore } from '../sale/sale.store.js';
import { Channel } from '../channels/channel.js';
import { BuyerMessageStore } from '../delivery/buyer-message.store.js';
import { FakeOrders } from '../support/fake-orders.js';
import { DeliverJob } from './deliver.job.js';
import { KeptChannel } from '../support/kept-channel.js';

/** Promotion, which knows the items of every sale. */
let deliveryNote = 'Ships on Monday';

@Controller()
class FakePromotion {
  @Answers('get-sale')
  get({ saleId }: RequestOf<'get-sale'>): ResponseOf<'get-sale'> {
    const item = { id: `${saleId}-1`, title: 'Teapot', quota: 9, deliveryNote };
    return accept({ id: saleId, title: 'Renamed', items: [item] } as unknown as SaleView);
  }
}

@Module({ controllers: [FakePromotion, FakeOrders] })
class WithPromotion {}

const payByMs = Date.UTC(2099, 10, 27, 10);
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
  service.get(FakeOrders).offer = new FakeOrders().offer;
  service.get(FakeOrders).payByMs = payByMs;
});

const newOrder = (changes: Partial<OrderEvent> = {}): OrderEvent => ({
  rid: `Sale000001.${String(++serial).padStart(22, '0')}`,
  accountId: `buyer-${serial}`,
  version: 1,
  state: 'ORDERED',
  reason: null,
  amount: 199,
  currency: 'GBP',
  payByMs,
  updatedAtMs: 0,
  items: [{ itemId: 'Sale000001-1', quantity: 1 }],
  number: serial,
  ...changes,
});
const publish = (
  name: 'order.created' | 'order.paid' | 'order.address-requested' | 'order.fulfilled' | 'order.closed',
  ...orders: OrderEvent[]
) => service.publisher.publish(name, { saleId: 'Sale000001', orders });
const sentTo = (rid: string) =>
  channel.delivered.filter((message) => message.rid === rid).map((message) => message.body);
const stateOf = async (rid: string) =>
  (
    await service
      .get(Database)
      .query<{ kind: string; state: string }>('SELECT kind, state FROM buyer_message WHERE rid = $1 ORDER BY version', [
        rid,
      ])
  ).map((row) => `${row.kind} ${row.state}`);

describe('messages to buyers', () => {
  it('confirm a withdrawal once, with its content and time, also after newer news', async () => {
    const order = newOrder({ version: 2, state: 'PAID', terms: { url: 'https://shop.example/terms', version: 'v7' } });
    await publish('order.paid', order);
    await eventually(() => expect(sentTo(order.rid)).toHaveLength(1));
    expect(channel.delivered.find(({ rid }) => rid === order.rid)!.letter!.terms).toMatchObject(order.terms!);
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
    const notified = expect.stringMatching(/on 27 November 2026 at \d\d:05:09 .*1 × .*Your reason: Too small/s);
    expect(sentTo(order.rid).slice(1)).toEqual([notified, notified]);
  });

  it('tell a winner once that her link saved an address, unless she was erased', async () => {
    const [order, erased] = [newOrder({ fromQueue: true, amount: 0 }), newOrder()];
    await publish('order.created', order, erased);
    await eventually(() => expect([...sentTo(order.rid), ...sentTo(erased.rid)]).toHaveLength(2));
    await service.get(BuyerMessageStore).noteErased([erased.rid]);
    const saved = { saleId: 'Sale000001', savedAtMs: Date.UTC(2026, 10, 27, 12, 5) };
    for (const { rid } of [erased, order, order])
      await service.publisher.publish('recipient.saved-through-link', { ...saved, rid });
    await eventually(async () =>
      expect(await stateOf(order.rid)).toEqual(['address-saved delivered', 'created delivered']),
    );
    const { accountId, body, letter } = channel.delivered.at(-1)!;
    expect([accountId, letter!.savedRecipientOf, letter!.linkedOrder]).toEqual([order.accountId, order.rid, undefined]);
    expect(body).toMatch(/27 November.* \d\d:05/);
    expect(await stateOf(erased.rid)).toEqual(['erased superseded', 'created delivered']);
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
    expect(sentTo(paid.rid)).toEqual([
      expect.stringContaining('Pay £1.99 by Friday 27 November at 10:00 UTC'),
      expect.stringContaining('received your payment of £1.99.'),
      expect.stringContaining('Your codes are ready'),
    ]);
    expect(sentTo(closed.rid).at(-1)).toMatch(/the time to pay ran out[^]*Large teapot/);
  });

  it('are sent once, even if the event arrives several times, in one batch or later', async () => {
    const order = newOrder();
    const last = newOrder();
    await Promise.all([
      publish('order.created', order, order),
      publish('order.created', order),
      publish('order.created', order),
    ]);
    await eventually(() => expect(sentTo(order.rid)).toHaveLength(1));
    await publish('order.created', order, last);
    await eventually(() => expect(sentTo(last.rid)).toHaveLength(1));
    expect(sentTo(order.rid)).toHaveLength(1);
  });

  it('ask once for a missing address, after the payment', async () => {
    const order = newOrder({ version: 2, state: 'PAID' });
    const last = newOrder();
    await publish('order.paid', order);
    await eventually(() => expect(sentTo(order.rid)).toHaveLength(1));
    await publish('order.address-requested', order, order);
    await publish('order.created', last);
    await eventually(() => expect([sentTo(order.rid).length, sentTo(last.rid).length]).toEqual([2, 1]));
    expect(sentTo(order.rid)[1]).toContain('We still need your address');
  });

  it('name the goods, also if an earlier release stored the sale without them', async () => {
    service.get(FakeOrders).offer = null;
    await service
      .get(Database)
      .query("INSERT INTO digest_sale (sale_id, version, state, title) VALUES ('Sale000001', 1, 'APPROVED', 'Autumn')");
    const order = newOrder({ items: [{ itemId: 'Sale000001-1', quantity: 3 }] });
    await publish('order.created', order);
    await eventually(() => expect(sentTo(order.rid)).toEqual([expect.stringMatching(/^3 × Teapot$[^]*Autumn/m)]));
    expect(channel.delivered.at(-1)!.letter!.subject).toBe('You got it! Pay by 27 Nov, 10:00 UTC – 3 × Teapot');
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
    await eventually(() => expect(sentTo(order.rid)).toEqual([expect.stringContaining('Ships on Friday')]));
    expect(sentTo(order.rid)[0]).toMatch(/Large teapot.*Tea days/s);
  });

  it("say once that an order without a price is the buyer's", async () => {
    const order = newOrder({ amount: 0 });
    await publish('order.created', order);
    await publish('order.paid', { ...order, version: 2, state: 'PAID' });
    await eventually(() => expect(sentTo(order.rid)).toEqual([expect.stringMatching(/^Order confirmed/)]));
    await eventually(async () => expect(await stateOf(order.rid)).toEqual(['paid delivered']));
  });

  it('are not sent if a newer message about the order was already sent', async () => {
    const order = newOrder();
    await publish('order.closed', { ...order, version: 2, state: 'RELEASED', reason: 'sale-withdrawn' });
    await eventually(async () => expect(await stateOf(order.rid)).toEqual(['closed delivered']));
    await publish('order.created', order);
    await eventually(async () => expect(await stateOf(order.rid)).toEqual(['created superseded', 'closed delivered']));
    expect(sentTo(order.rid)).toHaveLength(1);
  });

  it('confirm the payment also after newer news', async () => {
    const order = newOrder({ version: 2, state: 'PAID' });
    await publish('order.fulfilled', { ...order, version: 3, state: 'FULFILLED' });
    await eventually(async () => expect(await stateOf(order.rid)).toEqual(['fulfilled delivered']));
    await publish('order.paid', order);
    await eventually(async () => expect(await stateOf(order.rid)).toEqual(['paid delivered', 'fulfilled delivered']));
  });
});

describe('a buyer', () => {
  const settings = (accountId: string) => service.client.request('get-message-settings', { accountId });

  it('chooses the language and the time zone of the messages, also with an unusual account', async () => {
    const order = newOrder({ accountId: `auth0|"\\{,}${serial}` });
    const { accountId } = order;
    expect(await settings(accountId)).toEqual({ ok: true, value: { language: 'en', timeZone: 'UTC' } });
    for (const choice of [{ timeZone: 'Asia/Shanghai' }, {}])
      await service.client.request(
        'setMessageSettings',
        callOf({ actor: { accountId, roles: ['buyer'] }, body: { language: 'zh-CN', ...choice } }),
      );
    for (const timeZone of ['Asia/Nowhere', '+08:00', '', '; DROP'])
      expect(
        await service.client.request(
          'setMessageSettings',
          callOf({ actor: { accountId, roles: ['buyer'] }, body: { language: 'en', timeZone } }),
        ),
      ).toMatchObject({
        code: 'INVALID_REQUEST',
      });
    expect(await settings(accountId)).toEqual({ ok: true, value: { language: 'zh-CN', timeZone: 'Asia/Shanghai' } });
    const other = newOrder();
    await publish('order.created', order, other);
    await eventually(() => expect([sentTo(order.rid), sentTo(other.rid)].map((one) => one.length)).toEqual([1, 1]));
    expect(sentTo(order.rid)[0]).toMatch(/^抢到了[^]*18:00/);
    expect(sentTo(other.rid)[0]).toMatch(/^You got it[^]*10:00 UTC/);
    expect(channel.delivered.find(({ rid }) => rid === order.rid)).toMatchObject({ accountId, language: 'zh-CN' });
  });

  it('chooses a language that has a file, as a translation of English', async () => {
    const order = newOrder();
    const { accountId } = order;
    const choose = (translation?: string) =>
      service.client.request(
        'setMessageSettings',
        callOf({ actor: { accountId, roles: ['buyer'] }, body: { language: 'en', translation } }),
      );
    expect(await choose('de')).toMatchObject({ value: { language: 'en', translation: 'de' } });
    expect(await choose('tlh')).toMatchObject({
      code: 'INVALID_REQUEST',
      detail: expect.stringContaining('zh-CN, de'),
    });
    await publish('order.created', order);
    await eventually(() => expect(sentTo(order.rid)).toHaveLength(1));
    expect(sentTo(order.rid)[0]).toMatch(/^Es hat geklappt/);
    expect(await choose()).toEqual({ ok: true, value: { language: 'en', timeZone: 'UTC' } });
  });

  it('gets mail at the address in the newest token; the address is deleted 90 days after it was last received', async () => {
    const order = newOrder();
    const { accountId } = order;
    for (const mail of ['old@shop.example', 'ann@shop.example'])
      await service.client.request('note-addresses', { addresses: [{ accountId, mail }] });
    await publish('order.created', order);
    await eventually(() =>
      expect(channel.delivered).toEqual([expect.objectContaining({ accountId, mail: 'ann@shop.example' })]),
    );
    await service.get(Database).query("UPDATE buyer_contact SET mail_at = mail_at - interval '91 days'");
    await service.get(DeliverJob).tidy();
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
    await eventually(() => expect(sentTo(order.rid)).toHaveLength(2));
    expect(await stateOf(order.rid)).toEqual([]);
  });
});

it('a message is not made for virtual buyers', async () => {
  const virtual = newOrder({ rid: `${rehearsalId('0000001')}.${'0'.repeat(22)}` });
  const real = newOrder();
  await service.publisher.publish('order.created', { saleId: rehearsalId('0000001'), orders: [virtual] });
  await publish('order.created', real);
  await eventually(() => expect(sentTo(real.rid)).toHaveLength(1));
  expect([sentTo(virtual.rid), await stateOf(virtual.rid)]).toEqual([[], []]);
});

it('an erased buyer gets no message, neither for an event that was on its way nor under the pseudonym', async () => {
  const late = newOrder();
  const renamed = newOrder({ accountId: `person-${'0'.repeat(32)}` });
  const other = newOrder();
  await service.client.request('erase-buyer-messages', { rids: [late.rid] });
  await publish('order.created', late, renamed, other);
  await eventually(() => expect(sentTo(other.rid)).toHaveLength(1));
  const stored = await service
    .get(Database)
    .query('SELECT FROM buyer_message WHERE account_id IN ($1, $2)', [late.accountId, renamed.accountId]);
  expect(stored).toEqual([]);
});
