import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import type { Actor, EventPageView, MessageName, SaleDocument } from '@floodgate/contracts';
import { Database, Jobs } from '@floodgate/platform';
import { callOf, eventually, type RunningService } from '@floodgate/platform/testing';
import { merchant, orderEventOf, others, startBesideOthers } from '../support/fake-others.js';
import { EventStore } from './event.store.js';
import { SaleUpdateStore } from './sale-update.store.js';

let at: RunningService;
let database: Database;
beforeAll(async () => {
  at = await startBesideOthers();
  database = at.get(Database);
});
afterAll(() => at?.stop());
beforeEach(() => others.left.clear());

const request = (after: number | null, { actor = merchant, ...more }: { actor?: Actor; merchantId?: string } = {}) =>
  at.client.request('listEvents', callOf({ actor, query: { after, limit: 100, ...more } }));
async function page(after: number | null): Promise<EventPageView> {
  const response = await request(after);
  if (!response.ok) throw new Error(response.detail);
  return response.value as EventPageView;
}
const publish = (name: MessageName, body: object) => at.publisher.publish(name, body as never);
/** Waits for these events after a number. */
const expectTypes = (after: number, types: string[]) =>
  eventually(async () => expect((await page(after)).items.map(({ type }) => type)).toEqual(types));
const ridOf = (saleId: string, letter = 'a') => `${saleId}.${letter.repeat(22)}`;

describe('an order', () => {
  it('has an event for each change of its document, with the document as it is now', async () => {
    const { after } = await page(null);
    const rid = ridOf('Life');
    const steps: [MessageName, object, string][] = [
      ['order.paid', {}, 'order.paid'],
      ['order.changed', { reference: 'SHOP 1' }, 'order.changed'],
      [
        'order.part-refunded',
        { part: { id: 'r', amount: 1, items: null }, returned: 1, returnedAtMs: 1 },
        'order.changed',
      ],
      ['order.fulfilled', { version: 3, state: 'FULFILLED' }, 'order.fulfilled'],
      ['order.kept', { version: 3, state: 'FULFILLED' }, 'order.changed'],
      ['order.changed', { version: 4, refunding: true }, 'order.refunding'],
      ['order.closed', { version: 5, state: 'RELEASED' }, 'order.released'],
    ];
    const types: string[] = [];
    for (const [name, more, type] of steps) {
      await publish(name, orderEventOf(rid, more));
      await expectTypes(after, [...types, type]);
      types.push(type);
    }
    const { items, after: next } = await page(after);
    expect(items.map(({ number }) => number)).toEqual(items.map((_, index) => after + index + 1));
    expect(items[0]).toMatchObject({
      timestamp: expect.stringMatching(/Z$/),
      data: { id: rid, recipient: null },
    });
    expect(await page(next)).toEqual({ items: [], after: next });
  });

  it('has events of its parcel and its recipient', async () => {
    const { after } = await page(null);
    const rid = ridOf('Parcel');
    await publish('order.paid', orderEventOf(rid));
    await expectTypes(after, ['order.paid']);
    await at.client.request('set-recipient', { rid, recipient: { name: 'Ann' }, isReplaceable: false });
    await at.client.request('move-parcels', { actor: merchant, step: 'packed', parcels: [{ rid }] });
    await expectTypes(after, ['order.paid', 'order.changed', 'order.packed']);
    expect((await page(after)).items[0]!.data).toMatchObject({
      recipient: { name: 'Ann' },
      parcel: { state: 'packed' },
    });
  });

  it('gets a higher revision with each refund, address and parcel, which leave its version alone', async () => {
    const { after } = await page(null);
    const rid = ridOf('Revised');
    const part = { part: { id: 'r', amount: 1, items: null }, returned: 1, returnedAtMs: 1 };
    const changes = [
      () => publish('order.paid', orderEventOf(rid)),
      () => publish('order.part-refunded', orderEventOf(rid, part)),
      () => at.client.request('set-recipient', { rid, recipient: { name: 'Ann' }, isReplaceable: false }),
      () => at.client.request('move-parcels', { actor: merchant, step: 'packed', parcels: [{ rid }] }),
    ];
    let before = 0;
    for (const [index, change] of changes.entries()) {
      await change();
      await eventually(async () => expect((await page(after)).items).toHaveLength(index + 1));
      const { revision } = (await page(after)).items[0]!.data as { revision: number };
      expect(revision).toBeGreaterThan(before);
      before = revision;
    }
  });

  it('is announced as paid, also if it is known only in a later state', async () => {
    const { after } = await page(null);
    await publish('order.fulfilled', orderEventOf(ridOf('Late'), { version: 3, state: 'FULFILLED' }));
    await expectTypes(after, ['order.paid', 'order.fulfilled']);
  });

  it('is no news if it was paid before there were events: the list of an earlier release is filled with such orders', async () => {
    const { after } = await page(null);
    await publish('order.paid', orderEventOf(ridOf('Old'), { paidAtMs: Date.now() - 3_600_000 }));
    await publish('order.paid', orderEventOf(ridOf('New')));
    await expectTypes(after, ['order.paid']);
    expect((await page(after)).items[0]!.data).toMatchObject({ id: ridOf('New') });
  });

  it('whose refund only the shop can make has an event, also if it was paid too late', async () => {
    const { after } = await page(null);
    await publish('refund.wanted', orderEventOf(ridOf('Outside'), { state: 'RELEASED', paidAtMs: undefined }));
    await expectTypes(after, ['refund.wanted']);
    expect((await page(after)).items[0]!.data).toMatchObject({ id: ridOf('Outside') });
  });

  it('whose records were deleted has no document', async () => {
    const { after } = await page(null);
    await publish('order.paid', orderEventOf(ridOf('Gone')));
    await expectTypes(after, ['order.paid']);
    others.purged.add('Gone');
    expect((await page(after)).items).toMatchObject([{ type: 'order.paid', data: null }]);
  });
});

describe('the numbers', () => {
  it('have no gaps, and no reader misses an event of a transaction that commits late', async () => {
    const merchants = ['x', 'y'];
    await database.query('INSERT INTO merchant (merchant_id) SELECT unnest($1::text[])', [merchants]);
    const add = `INSERT INTO new_event (merchant_no, type, subject) SELECT merchant_no, 'order.paid', $1 FROM merchant
      WHERE merchant_id = $2`;
    const committed: string[] = [];
    // The first statement of a transaction gets its id long before the commit.
    const write = async (one: number): Promise<void> => {
      const subjects = merchants.map((name) => `${name} ${one}`);
      await database
        .transaction(async (tx) => {
          for (const subject of one % 2 ? subjects : subjects.toReversed()) {
            await tx.query(add, [subject, subject[0]]);
            await tx.query('SELECT pg_sleep($1)', [Math.random() / 50]);
          }
          if (one % 5 === 0) throw new Error('rolled back');
        })
        .then(
          () => committed.push(...subjects),
          () => undefined,
        );
    };
    const events = at.get(EventStore);
    const read = new Map(merchants.map((name) => [name, [] as { number: number; subject: string }[]]));
    const readOn = async (): Promise<void> => {
      await Promise.all([events.number(), events.number()]);
      for (const [name, seen] of read) seen.push(...(await events.after(name, 'main', seen.length, 3)).events);
    };
    const written = new AbortController();
    const writing = Promise.all(
      [0, 1].map(async (lane) => {
        for (let one = lane; one < 60; one += 2) await write(one);
      }),
    ).finally(() => written.abort());
    while (!written.signal.aborted) await readOn();
    await writing;
    await eventually(async () => {
      await readOn();
      expect(
        [...read.values()]
          .flat()
          .map(({ subject }) => subject)
          .toSorted(),
      ).toEqual(committed.toSorted());
    });
    for (const seen of read.values())
      expect(seen.map(({ number }) => number)).toEqual(seen.map((_, index) => index + 1));
  });

  it('that cannot be continued from are refused, and so are the events of others', async () => {
    const { after } = await page(null);
    await publish('order.paid', orderEventOf(ridOf('Last')));
    await expectTypes(after, ['order.paid']);
    const last = after + 1;
    expect(await request(last + 1)).toMatchObject({ code: 'NOT_FOUND', detail: expect.stringContaining('no event') });
    await database.query(
      'DELETE FROM event WHERE number = $1 AND merchant_no = (SELECT merchant_no FROM merchant WHERE merchant_id = $2)',
      [last, 'm'],
    );
    expect(await request(last - 1)).toMatchObject({
      code: 'NOT_FOUND',
      detail: expect.stringContaining('were deleted'),
    });
    expect(await request(last)).toMatchObject({ ok: true });

    const operator = { accountId: 'o', roles: ['operator'] };
    expect(await request(null, { merchantId: 'x' })).toMatchObject({ code: 'FORBIDDEN' });
    expect(
      await request(null, { actor: { ...merchant, roles: ['merchant', 'auditor'] }, merchantId: 'x' }),
    ).toMatchObject({
      code: 'FORBIDDEN',
    });
    expect(await request(null, { actor: operator })).toMatchObject({ code: 'INVALID_REQUEST' });
    expect(await request(null, { actor: operator, merchantId: 'm' })).toMatchObject({
      ok: true,
      value: { after: last },
    });
  });
});

const mugSale = (saleId: string) =>
  ({
    saleId,
    version: 3,
    state: 'APPROVED',
    title: 'Mugs',
    merchantId: 'm',
    mode: 'race',
    lanes: 1,
    currency: 'GBP',
    opensAtMs: Date.now() + 3_600_000,
    closesAtMs: Date.now() + 7_200_000,
    paymentWindowMs: 60_000,
    latePayment: 'refund',
    limits: { perAccount: 1, perIp: null },
    challenge: 'none',
    ridSecret: 'ab'.repeat(32),
    items: [
      {
        itemId: `${saleId}-1`,
        skuId: 'mug',
        title: 'Mug',
        imageUrl: null,
        kind: 'goods',
        price: 250,
        listPrice: null,
        quota: 1,
        perAccount: null,
      },
    ],
  }) as SaleDocument;

it('a sale is announced, opens and ends, and its items are sold out and come back', async () => {
  const { after } = await page(null);
  const saleId = 'Mugs';
  await publish('sale.approved', mugSale(saleId));
  await expectTypes(after, ['sale.changed']);
  others.left.set(`${saleId}-1`, 1);
  await publish('sale.changed', { saleId, version: 4, state: 'ARMED', opensAtMs: Date.now() });
  await expectTypes(after, ['sale.changed', 'sale.opened']);
  others.left.set(`${saleId}-1`, 0);
  await expectTypes(after, ['sale.changed', 'sale.opened', 'item.sold-out']);
  others.left.set(`${saleId}-1`, 1);
  await expectTypes(after, ['sale.changed', 'sale.opened', 'item.sold-out', 'item.back']);
  await publish('sale.changed', { saleId, version: 5, state: 'ENDED' });
  const types = ['sale.changed', 'sale.opened', 'item.sold-out', 'item.back', 'sale.ended'];
  await expectTypes(after, types);
  await at.get(Jobs).run('watch-sales');
  await expectTypes(after, types);
  const { items } = await page(after);
  expect(items[1]!.data).toMatchObject({ id: saleId, title: 'Mugs' });
  expect(items[2]!.data).toMatchObject({ id: `${saleId}-1`, saleId, price: { amount: 250, currency: 'GBP' } });
});

it("an item that awaits an earlier session's leftovers hasn't sold out", async () => {
  const { after } = await page(null);
  const saleId = 'Next';
  others.left.set(`${saleId}-1`, 0).set(`${saleId}-2`, 0);
  others.awaitingLeftovers.add(`${saleId}-1`);
  await publish('sale.approved', { ...mugSale(saleId), state: 'ARMED', opensAtMs: Date.now() });
  await expectTypes(after, ['sale.opened', 'item.sold-out']);
  expect((await page(after)).items[1]!.data).toMatchObject({ id: `${saleId}-2` });
  await publish('sale.changed', { saleId, version: 5, state: 'ENDED' });
  await expectTypes(after, ['sale.opened', 'item.sold-out', 'sale.ended']);
});

it('a raffle is drawn once, and its units that pass on are no news', async () => {
  const { after } = await page(null);
  const saleId = 'Draw';
  others.left.set(`${saleId}-1`, 0);
  await publish('sale.approved', { ...mugSale(saleId), mode: 'lottery', state: 'ARMED', opensAtMs: Date.now() });
  await expectTypes(after, ['sale.opened']);
  await at.get(Jobs).run('watch-sales');
  await publish('raffle.drawn', { saleId });
  await expectTypes(after, ['sale.opened', 'sale.drawn']);
  await at.get(SaleUpdateStore).publishDraw(saleId);
  await publish('sale.changed', { saleId, version: 5, state: 'ENDED' });
  await expectTypes(after, ['sale.opened', 'sale.drawn', 'sale.ended']);
  expect((await page(after)).items[1]!.data).toMatchObject({ id: saleId, mode: 'lottery' });
});

it('the end of the selling is told once, after the end of the sale', async () => {
  const { after } = await page(null);
  const saleId = 'Over';
  const ended = { saleId, atMs: Date.now() };
  await publish('sale.approved', { ...mugSale(saleId), mode: 'lottery', state: 'ARMED', opensAtMs: Date.now() });
  await expectTypes(after, ['sale.opened']);
  await at.get(SaleUpdateStore).noteSellingEnd(ended);
  await at.get(Jobs).run('watch-sales');
  await publish('sale.changed', { saleId, version: 5, state: 'ENDED' });
  await expectTypes(after, ['sale.opened', 'sale.ended', 'sale.selling-ended']);
  await at.get(SaleUpdateStore).noteSellingEnd(ended);
  expect((await at.get(SaleUpdateStore).live()).map((sale) => sale.saleId)).not.toContain(saleId);
});
