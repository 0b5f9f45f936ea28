import { randomUUID } from 'node:crypto';
import { accept, overviewSentence, stalledAfterMs, type Actor, type SaleOverview } from '@floodgate/contracts';
import { Outbox } from '@floodgate/platform';
import { callOf } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { Exclusions } from '../../exclusion/exclusions.js';
import { SellingGate } from '../../purchase/gate/selling-gate.js';
import { QueueJob } from '../../queue/queue.job.js';
import { QueueSales } from '../../queue/state/queue-sales.js';
import { MissingCodesStore } from '../../stock/codes/pool/missing-codes.store.js';
import { StockPositionStore } from '../../stock/inventory/stock-position.store.js';
import { accepted } from '../../support/accepted.js';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { QueueFixture } from '../../support/queue-fixture.js';
import { PurgedRowsStore } from '../purge/purged-rows.store.js';
import { QueueRetentionJob } from '../purge/queue-retention.job.js';
import { ArchiveStore } from '../reconcile/archive.store.js';
import { ReportStore } from '../report/report.store.js';
import { AttemptTallyStore } from '../report/attempt-tally.store.js';
import { readResult } from '../result/read-result.js';
import { OverviewController } from './overview.controller.js';
import { Prospects } from './prospects.js';
import { SaleOverviews } from './sale-overviews.js';

let at: PurchaseFixture;
let queues: QueueFixture;
let controller: OverviewController;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  queues = new QueueFixture(at);
  const prospects = new Prospects(at.get(StockPositionStore), at.get(MissingCodesStore));
  const overviews = new SaleOverviews(
    at.database,
    at.get(SellingGate),
    at.get(QueueJob),
    prospects,
    new AttemptTallyStore(at.database),
    new ReportStore(at.database),
  );
  controller = new OverviewController(at.get(QueueSales), overviews);
});
afterEach(async () => {
  jest.restoreAllMocks();
  queues.answers['get-published'] = () => ({ sale: null });
  await setSwitches({});
});
afterAll(() => at.drop());

const { signal } = new AbortController();
const merchant: Actor = { accountId: 'merchant', roles: ['merchant'] };
const overviewOf = async (id: string): Promise<SaleOverview> =>
  accepted(await controller.get(callOf({ actor: merchant, path: { id } })));
const statusOf = async (saleId: string): Promise<string> => (await overviewOf(saleId)).status;
const saleOf = (quotas: number[], more: object = {}): Promise<string> =>
  at.sale({ items: quotas.map((quota) => ({ quota })), more: { state: 'ARMED', ...more } });

async function setSwitches(values: object): Promise<void> {
  queues.answers['read-switches'] = () => ({ version: 0, values });
  await at.get(SellingGate).readSwitches();
}

async function unpaid(saleId: string): Promise<string[]> {
  const sql = `SELECT rid FROM orders WHERE sale_id = $1 AND state = 'PENDING'`;
  return (await at.database.query<{ rid: string }>(sql, [saleId])).map(({ rid }) => rid);
}

describe('the overview of a sale', () => {
  it('shows the attempts of a first-come sale, and the time in which its last item sold out', async () => {
    const saleId = await saleOf([1, 1], { firstCome: true, opensAtMs: Date.now() - 60_000 });
    await new AttemptTallyStore(at.database).record({
      saleId,
      tallyId: randomUUID(),
      attempts: 900,
      refused: {},
      missed: {},
    });
    await at.place(saleId, [at.reservation(saleId)]);
    expect(await overviewOf(saleId)).toMatchObject({ status: 'selling', attempts: 900 });
    expect(await overviewOf(saleId)).not.toHaveProperty('soldOutAfterMs');
    await at.place(saleId, [at.reservation(saleId, { items: [{ itemId: `${saleId}-2`, quantity: 1 }] })]);
    const overview = await overviewOf(saleId);
    expect(Math.floor(overview.soldOutAfterMs! / 60_000)).toBe(1);
    expect(overviewSentence(overview)).toMatch(/ 900 attempts\. Sold out in [\d.]+ s\.$/);
    expect(await overviewOf(await saleOf([1]))).not.toHaveProperty('attempts');
  });

  it('follows a drop from the first entry to the end of its waitlist', async () => {
    const saleId = await saleOf([2, 3], { opensAtMs: 3e12, winnersWindowSeconds: 3_600 });
    expect(await overviewOf(saleId)).toMatchObject({ status: 'upcoming', nextAt: new Date(3e12).toISOString() });
    await queues.putCrowd(saleId, 6, () => [1]);
    await queues.leave(saleId, 'b5');
    expect(await overviewOf(saleId)).toMatchObject({ status: 'joining', total: { entered: 5, waiting: 5, left: 5 } });
    await queues.open(saleId);
    expect(await statusOf(saleId)).toBe('serving');
    await queues.settle(saleId);
    const [first, second] = await unpaid(saleId);
    await at.pay(saleId, first!);
    await at.close(saleId, [second!]);
    await queues.settle(saleId);
    expect(await overviewOf(saleId)).toMatchObject({
      status: 'awaiting-payment',
      items: [
        { title: 'Item 1', entered: 5, waiting: 2, awaitingPayment: 1, paid: 1, expired: 1, left: 0 },
        { title: 'Item 2', entered: 0, waiting: 0, awaitingPayment: 0, paid: 0, expired: 0, left: 3 },
      ],
    });
    await at.pay(saleId, (await unpaid(saleId))[0]!);
    expect(await statusOf(saleId)).toBe('needs-stock');
    await queues.change(saleId, { closesAtMs: Date.now() - 1 });
    expect(await overviewOf(saleId)).toMatchObject({ status: 'waitlist', waitlistUntil: expect.any(String) });
    await queues.change(saleId, { state: 'ENDED' });
    expect(await overviewOf(saleId)).toMatchObject({ status: 'ended', total: { entered: 5, waiting: 2, paid: 2 } });
  });

  it.each([
    ['buy every unit', 2, 'awaiting-payment'],
    ['leave a unit over', 3, 'drawing'],
  ])('follows a long draw whose best ranks %s', async (_, units, status) => {
    const saleId = await saleOf([units], { opensAtMs: 3e12 });
    await queues.putCrowd(saleId, 6, () => [1]);
    await queues.openUnranked(saleId);
    expect(await statusOf(saleId)).toBe('drawing');
    await queues.rankFront(saleId, 2);
    expect(await statusOf(saleId)).toBe('serving');
    await queues.settle(saleId);
    expect(await overviewOf(saleId)).toMatchObject({ status, total: { waiting: 4, awaitingPayment: 2 } });
  });

  it('counts a cart once in the total, and for each item that it asked for', async () => {
    const saleId = await saleOf([5, 1]);
    await queues.put(saleId, 'whole', [2, 1]);
    await queues.put(saleId, 'part', [2, 1], { allowPartial: true });
    await queues.put(saleId, 'nothing', [1, 1]);
    await queues.settle(saleId);
    expect(await overviewOf(saleId)).toMatchObject({
      status: 'awaiting-payment',
      total: { entered: 3, waiting: 1, awaitingPayment: 5, left: 1 },
      items: [4, 1].map((awaitingPayment) => ({ entered: 3, waiting: 1, awaitingPayment })),
    });
  });

  it('counts the units of direct orders, and no cancellation as expired', async () => {
    const saleId = await saleOf([3]);
    const order = async (): Promise<string> =>
      (await at.place(saleId, [at.reservation(saleId, { quantity: 3 })]))[0]!.rid;
    await at.close(saleId, [await order()]);
    await at.close(saleId, [await order()], 'cancelled-by-buyer');
    expect(await statusOf(saleId)).toBe('selling');
    await at.pay(saleId, await order());
    expect(await overviewOf(saleId)).toMatchObject({ status: 'sold-out', total: { entered: 0, paid: 3, expired: 3 } });
  });

  it('is available before the sale is armed', async () => {
    const items = [
      { itemId: 'Early-1', title: 'Court', options: [{ value: '42' }], price: 1, quota: 4, perAccount: null },
    ];
    const terms = {
      opensAtMs: 4e12,
      closesAtMs: 5e12,
      limits: { perAccount: null, perIp: null },
      ridSecret: 'ab'.repeat(16),
    };
    const sale = { saleId: 'Early', merchantId: 'merchant', version: 1, state: 'APPROVED', items, ...terms };
    queues.answers['get-published'] = () => ({ sale });
    await queues.put('Early', 'ann');
    expect(await overviewOf('Early')).toMatchObject({
      status: 'joining',
      items: [{ title: 'Court (42)', entered: 1, left: 4 }],
    });
  });

  it('keeps its figures, and advises no smaller stock, after the waiting entries are deleted', async () => {
    const saleId = await saleOf([4]);
    await queues.putCrowd(saleId, 12, () => [1]);
    await queues.settle(saleId);
    await queues.change(saleId, { state: 'ENDED' });
    await at.close(saleId, await unpaid(saleId));
    const before = await overviewOf(saleId);
    const archive = new ArchiveStore(at.database, at.get(Outbox));
    await archive.add({ saleId, lanes: 1, loaded: true }, { readAt: '', available: {} });
    await at.database.query(`UPDATE sale SET archived_at = archived_at - interval '31 days'`);
    await new QueueRetentionJob(at.database, new PurgedRowsStore(at.database)).run(signal);
    expect(await queues.entry(saleId, 'b11')).toBeNull();
    expect(await overviewOf(saleId)).toEqual(before);
    expect(await readResult(at.database, (await queues.sale(saleId)).copy!)).toMatchObject({
      advice: [],
      obstacles: [{ kind: 'winners-did-not-pay', count: 8 }],
    });
  });

  it('needs no lock that the allocation takes', async () => {
    const saleId = await at.sale({ items: [{ quota: 2, inventory: 1 }], more: { state: 'ARMED' } });
    await queues.put(saleId, 'ann');
    await at.tx(async (tx) => {
      await tx.query(
        'LOCK sale, sale_item, queue, queue_grant, queue_entry, lane, lane_item, stock_count, orders IN EXCLUSIVE MODE',
      );
      expect(await statusOf(saleId)).toBe('serving');
    });
  });

  it('is stalled if the opening has passed without the sale being armed', async () => {
    expect(await statusOf(await saleOf([1], { state: 'APPROVED' }))).toBe('stalled');
  });

  it('is hidden from other merchants', async () => {
    const request = { actor: { ...merchant, accountId: 'another' }, path: { id: await saleOf([1]) } };
    expect(await controller.get(callOf(request))).toMatchObject({ code: 'NOT_FOUND' });
  });
});

describe('while an entry waits for an item that is in stock', () => {
  const raisePrice = (saleId: string): Promise<void> =>
    queues.change(saleId, { prices: [{ itemId: `${saleId}-1`, price: 251, listPrice: null, fromMs: 1 }] });

  it.each<[string, (saleId: string) => unknown]>([
    ['price-changed', raisePrice],
    ['skipped', (saleId) => queues.block(`buyer-of-${saleId}`)],
    ['no-inventory', (saleId) => at.inventory.count(`${saleId}-sku-1`, 'merchant', 0, 'operator')],
    ['paused', (saleId) => queues.change(saleId, { state: 'PAUSED' })],
    ['stopped', () => setSwitches({ 'line.calling': false })],
    ['stopped', () => setSwitches({ 'reservations.enabled': false })],
  ])('the status is %s', async (status, cause) => {
    const saleId = await saleOf([1]);
    await queues.put(saleId, `buyer-of-${saleId}`);
    await cause(saleId);
    await queues.settle(saleId);
    const askedToAccept = Number(status === 'price-changed');
    expect(await overviewOf(saleId)).toMatchObject({ status, askedToAccept, total: { waiting: 1, left: 1 } });
  });

  it('nobody has a price to accept once the queue has ended', async () => {
    const saleId = await saleOf([1]);
    await queues.put(saleId, 'ann');
    await raisePrice(saleId);
    await queues.settle(saleId);
    await queues.change(saleId, { state: 'ENDED' });
    expect(await overviewOf(saleId)).toMatchObject({ status: 'ended', askedToAccept: 0, total: { waiting: 1 } });
  });

  it('a winner who rejoins has entered once, whether they wait or win again', async () => {
    const saleId = await saleOf([1, 1]);
    const counts = (waiting: number) => ({
      total: { entered: 1, waiting },
      items: [{ entered: 1, waiting }, { entered: 1 }],
    });
    await queues.put(saleId, 'ann');
    await queues.settle(saleId);
    await at.close(saleId, await unpaid(saleId));
    expect(await queues.put(saleId, 'ann', [1, 1])).toBe('ok');
    expect(await overviewOf(saleId)).toMatchObject(counts(1));
    await queues.settle(saleId);
    expect(await overviewOf(saleId)).toMatchObject(counts(0));
  });

  it('an excluded entry has entered, but is not waiting', async () => {
    const saleId = await saleOf([1], { opensAtMs: Date.now() + 3_600_000 });
    for (const accountId of ['ann', 'bot']) await queues.put(saleId, accountId);
    queues.answers['check-self-publishing'] = () => accept(true);
    accepted(await at.get(Exclusions).create(merchant, saleId, { accountIds: ['bot'], reason: 'Resells' }));
    await queues.open(saleId);
    await queues.settle(saleId);
    const counts = { entered: 2, waiting: 0 };
    expect(await overviewOf(saleId)).toMatchObject({ total: counts, items: [counts] });
  });

  it('the status is stalled once the dispatcher has stopped attending to the queue', async () => {
    const saleId = await saleOf([1]);
    await queues.putCrowd(saleId, 2, () => [1]);
    queues.cutOff.add(saleId);
    await at.get(QueueJob).run(signal);
    jest.spyOn(performance, 'now').mockReturnValue(performance.now() + stalledAfterMs);
    expect(await statusOf(saleId)).toBe('stalled');
  });
});
