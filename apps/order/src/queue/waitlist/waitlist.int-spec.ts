import { rehearsalId, type Prospects } from '@floodgate/contracts';
import { Outbox } from '@floodgate/platform';
import { neverStopping } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { PurchaseFixture } from '../../support/purchase-fixture.js';
import { itemsOf, QueueFixture } from '../../support/queue-fixture.js';
import { QueueJob } from '../queue.job.js';
import { ProspectsController } from './prospects.controller.js';
import { WaitlistAnnouncer } from './waitlist-announcer.js';

let at: PurchaseFixture;
let queues: QueueFixture;
beforeAll(async () => {
  at = await PurchaseFixture.start();
  queues = new QueueFixture(at);
});
afterEach(async () => {
  jest.restoreAllMocks();
  await at.database.query("UPDATE queue SET phase = 'over'");
});
afterAll(() => at.drop());

const runJob = (): Promise<boolean> => at.get(QueueJob).run(neverStopping);
const announced = async (saleId: string): Promise<string[]> =>
  (await at.messages('queue.waitlisted', saleId)).flatMap(({ accountIds }) => accountIds);

async function announce(saleId: string): Promise<string[]> {
  await at.get(WaitlistAnnouncer).announceNextPage(await queues.sale(saleId));
  return announced(saleId);
}

/** Three sizes with one unit each. The buyer `b0` has won the first, and the others are waiting for it. */
async function soldOut(buyers: number): Promise<string> {
  const saleId = await at.sale({ items: [{ quota: 1 }, { quota: 1 }, { quota: 1 }] });
  await queues.putCrowd(saleId, buyers, () => [1]);
  await queues.settle(saleId);
  await queues.settle(saleId); // Clears the winner's grant.
  return saleId;
}

describe('announcing the waitlist', () => {
  it('waits for leftovers that are due, and gives hope if they come later', async () => {
    const saleId = await soldOut(3);
    const expectAt = (atMs: number) =>
      at.database.query('UPDATE sale_item SET leftovers_at_ms = $2 WHERE sale_id = $1', [saleId, atMs]);
    await expectAt(Date.now() - 1);
    expect(await announce(saleId)).toEqual([]);
    const nextWaveAtMs = Date.now() + 60_000;
    await expectAt(nextWaveAtMs);
    expect(await announce(saleId)).toEqual(['b1', 'b2']);
    const { prospects } = await at.get(ProspectsController).get({ saleId, accountId: 'b2' });
    expect(prospects).toMatchObject({ chance: 'some', missing: [{ nextWaveAtMs }] });
  });

  it('names each entry once, page by page, and then rests until someone joins', async () => {
    const saleId = await soldOut(1_100);
    await runJob();
    expect(await announced(saleId)).toHaveLength(999);
    await Promise.all([runJob(), runJob()]);
    expect(await announced(saleId)).toEqual(Array.from({ length: 1_099 }, (_, nth) => `b${nth + 1}`));

    const pages = jest.spyOn(at.get(WaitlistAnnouncer), 'announceNextPage');
    await queues.put(saleId, 'b1', [1, 1]);
    await runJob();
    expect(pages).not.toHaveBeenCalled();
    await queues.put(saleId, 'late');
    await runJob();
    expect((await announced(saleId)).slice(1_099)).toEqual(['late']);
  });

  it('waits for entries that may still win, but not for ineligible ones', async () => {
    const saleId = await soldOut(2);
    for (const accountId of ['dear', 'ann', 'bob']) await queues.put(saleId, accountId, [0, 1]);
    await at.database.query("UPDATE queue_entry SET skip_reason = 'price-changed' WHERE account_id = 'dear'");
    expect(await announce(saleId)).toEqual(['b1']);
    await queues.settle(saleId);
    expect(await announce(saleId)).toEqual(['b1', 'bob']);
  });

  it('names an entry once when two instances have read the same page', async () => {
    const saleId = await soldOut(2);
    const readPage = at.database.page.bind(at.database);
    jest.spyOn(at.database, 'page').mockImplementationOnce(async (statement, values) => {
      const page = await readPage(statement, values);
      await announce(saleId);
      return page;
    });
    expect(await announce(saleId)).toEqual(['b1']);
  });

  it('repeats a page that was interrupted', async () => {
    const saleId = await soldOut(2);
    jest.spyOn(at.get(Outbox), 'add').mockRejectedValueOnce(new Error('killed'));
    await expect(announce(saleId)).rejects.toThrow('killed');
    expect(await announce(saleId)).toEqual(['b1']);
  });

  it('does nothing before the opening, after a cancellation or in a rehearsal', async () => {
    const sale = await queues.sale(await soldOut(2));
    const pages = jest.spyOn(at.database, 'page');
    for (const change of [
      { opensAtMs: Infinity },
      { state: 'WITHDRAWN' as const },
      { saleId: rehearsalId('Queue') },
      {},
    ])
      await at.get(WaitlistAnnouncer).announceNextPage({ ...sale, ...change });
    expect(pages).toHaveBeenCalledTimes(1);
  });
});

describe('the prospects of an entry', () => {
  const prospectsOf = async (saleId: string, accountId: string): Promise<Prospects | null> =>
    (await at.get(ProspectsController).get({ saleId, accountId })).prospects;

  it('follow payments, and the waves that come before the close', async () => {
    const saleId = await soldOut(3);
    expect(await prospectsOf(saleId, 'b1')).toMatchObject({ chance: 'some', items: itemsOf(saleId, [1]) });
    expect(await prospectsOf(saleId, 'b2')).toMatchObject({ chance: 'low', missing: [{ ahead: 1, unpaid: 1 }] });
    await at.pay(saleId, (await queues.entry(saleId, 'b0'))!.reservationId!);
    expect(await prospectsOf(saleId, 'b1')).toMatchObject({ chance: 'restock' });

    const { opensAtMs, closesAtMs } = await queues.sale(saleId);
    const waves = [opensAtMs, closesAtMs - 1, closesAtMs].map((atMs) => ({ afterMs: atMs - opensAtMs, units: 2 }));
    const sql = "UPDATE sale_item SET later_waves = $2, waves_added_at_ms = '{1}' WHERE sale_id = $1";
    await at.database.query(sql, [saleId, JSON.stringify(waves)]);
    expect(await prospectsOf(saleId, 'b2')).toMatchObject({
      chance: 'some',
      missing: [{ inWaves: 2, nextWaveAtMs: closesAtMs - 1 }],
    });
  });

  it('offer only what can be bought now, and count a granted unit once', async () => {
    const saleId = await soldOut(2);
    for (const accountId of ['ann', 'bob']) await queues.put(saleId, accountId, [0, 1]);
    queues.cutOff.add(saleId);
    for (const winners of [['b0'], ['b0', 'ann']]) {
      await queues.settle(saleId);
      expect(await queues.winners(saleId)).toEqual(winners);
      expect(await prospectsOf(saleId, 'b1')).toMatchObject({ availableItemIds: [`${saleId}-3`] });
      expect(await prospectsOf(saleId, 'bob')).toMatchObject({ missing: [{ free: 0, unpaid: 1 }] });
      queues.cutOff.clear();
    }
    await queues.change(saleId, { state: 'PAUSED' });
    expect(await prospectsOf(saleId, 'b1')).toMatchObject({ availableItemIds: [] });
  });

  it('do not count on orders that are due after the queue has ended', async () => {
    const saleId = await soldOut(2);
    expect(await prospectsOf(saleId, 'b1')).toMatchObject({ chance: 'some', missing: [{ unpaid: 1 }] });
    await at.database.query("UPDATE orders SET pay_by = pay_by + interval '100 years' WHERE sale_id = $1", [saleId]);
    expect(await prospectsOf(saleId, 'b1')).toMatchObject({ chance: 'restock', missing: [{ unpaid: 0 }] });
  });

  it('count on neither pickup orders nor an item that was taken out of the sale', async () => {
    const saleId = await soldOut(2);
    await at.database.query('UPDATE sale SET collect_by_ms = closes_at_ms WHERE sale_id = $1', [saleId]);
    expect(await prospectsOf(saleId, 'b1')).toMatchObject({ chance: 'restock' });
    await at.database.query('UPDATE sale_item SET quota = 0 WHERE sale_id = $1', [saleId]);
    expect(await prospectsOf(saleId, 'b1')).toBeNull();
  });

  it('end when the buyer wins or leaves, or the queue closes', async () => {
    const saleId = await soldOut(3);
    await queues.leave(saleId, 'b1');
    expect([await prospectsOf(saleId, 'b0'), await prospectsOf(saleId, 'b1')]).toEqual([null, null]);
    const { enteredAtMs } = (await prospectsOf(saleId, 'b2'))!;
    await queues.change(saleId, { state: 'WITHDRAWN' });
    expect(await prospectsOf(saleId, 'b2')).toBeNull();
    await runJob();
    expect(await at.messages('notify-queue', saleId)).toMatchObject([
      { accountIds: ['b2'], enteredAtMs: [enteredAtMs] },
    ]);
    expect(await at.messages('queue.lost', saleId)).toEqual([{ saleId, accountIds: ['b2'] }]);
  });
});
