import { randomUUID } from 'node:crypto';
import { drawKey, drawSeed, raffleDigest, raffleEntriesMax, raffleNumbers, rafflePageSize } from '@floodgate/contracts';
import { metrics } from '@floodgate/platform';
import { callOf, eventually, gate } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { PersonStore } from '../records/person/person.store.js';
import { InventoryStore } from '../stock/inventory/inventory.store.js';
import { accepted } from '../support/accepted.js';
import type { OrderHarness } from '../support/order-harness.js';
import { beacon, chain, heard, operator, startWithRaffles, TestRaffle } from '../support/raffle-harness.js';
import { DropUnits } from '../purchase/ending/drop-units.js';

let at: OrderHarness;
beforeAll(async () => {
  at = await startWithRaffles();
}, 30_000);
afterAll(() => at.stop());

const because = (reason: string) => ({ code: 'INVALID_TRANSITION', reason });
const page = ({ saleId }: TestRaffle, number: number) =>
  at.service.client.request('get-raffle-list', { saleId, page: number });
const entriesByItem = async (raffle: TestRaffle) => (await raffle.view()).items.map(({ entries }) => entries);

async function erase(accountId: string): Promise<unknown> {
  // An erasure reports unsent messages about the person as kept.
  await eventually(async () => expect(await at.database.query('SELECT FROM outbox')).toEqual([]));
  const persons = at.service.get(PersonStore);
  return persons.erase(await persons.find(accountId), `person-${randomUUID().replaceAll('-', '')}`);
}

describe('an entry', () => {
  it('is one for all spellings of a mailbox, and belongs to the last of them', async () => {
    const raffle = await TestRaffle.open(at, [1, 1]);
    const first = accepted(await raffle.enter('ada@shop.example'));
    expect(accepted(await raffle.enter('ada@shop.example'))).toEqual(first);
    await Promise.all([raffle.enter('ADA@shop.example', 2), raffle.enter('ada+1@shop.example', 1), raffle.enter('bo')]);
    accepted(await raffle.enter('Ada+2@shop.example', 2));
    expect(await raffle.entry('ada@shop.example')).toMatchObject({
      state: 'ENTERED',
      itemId: raffle.item(2),
      pseudonym: first.pseudonym,
    });
    expect(await entriesByItem(raffle)).toEqual([1, 1]);
    accepted(await raffle.withdraw('ada+3@shop.example'));
    expect(await raffle.find('ada@shop.example')).toMatchObject({ code: 'NOT_FOUND' });
    expect(await raffle.view()).toMatchObject({ state: 'OPEN', entries: 1, seed: null, pages: null });
  });

  it('is one for all dots of a Gmail name, and one for each id that is no mail address', async () => {
    const raffle = await TestRaffle.open(at, [1]);
    for (const account of ['c.y@gmail.com', 'cy+2@googlemail.com', 'sip:+491@ims.example', 'sip:+492@ims.example'])
      accepted(await raffle.enter(account));
    accepted(await raffle.withdraw('sip:+493@ims.example'));
    expect(await entriesByItem(raffle)).toEqual([3]);
  });

  it('of a raffle of an earlier release keeps its key, and an erasure finds it only for its own person', async () => {
    const raffle = await TestRaffle.open(at, [1], { personRule: undefined });
    for (const account of ['d.i@gmail.com', 'D.i+2@gmail.com', 'di@googlemail.com', 'tel:+491@ims.example'])
      accepted(await raffle.enter(account));
    expect(await entriesByItem(raffle)).toEqual([3]);
    await erase('di@gmail.com');
    await erase('tel:+492@ims.example');
    expect(await entriesByItem(raffle)).toEqual([1]);
    await erase('tel:+491@ims.example');
    expect(await entriesByItem(raffle)).toEqual([0]);
  });

  it('is refused for an item without units, and the earlier entry stays', async () => {
    const raffle = await TestRaffle.open(at, [1, 0]);
    accepted(await raffle.enter('ada'));
    for (const account of ['ada', 'bo'])
      expect(await raffle.enter(account, 2)).toMatchObject({ code: 'ITEM_NOT_FOUND' });
    expect(await entriesByItem(raffle)).toEqual([1, 0]);
  });

  it('is refused outside of its time, for an unknown item, and without a raffle', async () => {
    const raffle = await TestRaffle.open(at, [1], { opensAtMs: Date.now() + 60_000 });
    expect(await raffle.enter('ada')).toMatchObject({ code: 'SALE_NOT_OPEN' });
    await raffle.change({ opensAtMs: 1, state: 'PAUSED' });
    expect(await raffle.enter('ada', 2)).toMatchObject({ code: 'ITEM_NOT_FOUND' });
    accepted(await raffle.enter('ada'));
    await raffle.change({ entriesCloseAtMs: 2 });
    expect(await raffle.enter('bo')).toMatchObject(because('entries-closed'));
    await raffle.change({ state: 'ENDED' });
    expect(await raffle.enter('bo')).toMatchObject({ code: 'SALE_ENDED' });
    const enter = (saleId: string) =>
      at.service.client.request('enter-raffle', { saleId, accountId: 'ada', ipHash: '', itemId: 'x' });
    expect(await enter((await at.sale()).saleId)).toMatchObject({ code: 'NOT_FOUND' });
    expect(await enter('unknown')).toMatchObject({ code: 'SALE_NOT_FOUND' });
  });

  it('counts for the limits of its address and of the list, also within one batch, but can be changed at them', async () => {
    const raffle = await TestRaffle.open(at, [1, 1], { limits: { perAccount: null, perIp: 2 } });
    accepted(await raffle.enter('ada', 1, 'home'));
    const responses = await Promise.all(['bo', 'cy', 'di', 'ed'].map((account) => raffle.enter(account, 1, 'home')));
    expect(responses.filter(({ ok }) => ok)).toHaveLength(1);
    expect(responses.find(({ ok }) => !ok)).toMatchObject({ code: 'LIMIT_REACHED', extra: { scope: 'ip', limit: 2 } });
    await at.database.query('UPDATE raffle_item SET entries = $2 WHERE sale_id = $1', [
      raffle.saleId,
      raffleEntriesMax,
    ]);
    expect(await raffle.enter('fay', 1, 'work')).toMatchObject({ code: 'LIMIT_REACHED', extra: { scope: 'sale' } });
    accepted(await raffle.enter('ada', 2, 'home'));
  });

  it('is refused if the list is closed while it waits for the lock', async () => {
    const raffle = await TestRaffle.open(at, [1]);
    const locked = gate();
    const waiting = gate();
    const closing = at.database.transaction(async (tx) => {
      await tx.query('UPDATE raffle SET closed_at = now() WHERE sale_id = $1', [raffle.saleId]);
      locked.open();
      await waiting.opened;
    });
    await locked.opened;
    const entered = raffle.enter('ada');
    const waiters = `SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`;
    await Promise.race([entered, eventually(async () => expect(await at.database.query(waiters)).not.toEqual([]))]);
    waiting.open();
    await closing;
    expect(await entered).toMatchObject(because('entries-closed'));
  });

  it('is deleted before the closing if its account is erased, and afterwards stays in the list as out', async () => {
    const raffle = await TestRaffle.open(at, [9]);
    const [gone, withdrawn, erased, stays] = await raffle.crowd(4);
    await erase(gone!);
    expect(await entriesByItem(raffle)).toEqual([3]);
    await raffle.close();
    const list = await page(raffle, 1);
    accepted(await raffle.withdraw(withdrawn!));
    expect(await erase(erased!)).toMatchObject({ kept: [], underPseudonym: [{ place: 'orders.raffle_entry' }] });
    expect(await raffle.draw()).not.toContain(erased);
    expect(await page(raffle, 1)).toEqual(list);
    expect(await raffle.states([withdrawn!, stays!])).toEqual(['OUT', 'WON']);
    expect(await raffle.find(erased!)).toMatchObject({ code: 'NOT_FOUND' });
    expect(await at.units(raffle)).toMatchObject({ held: 1 });
    expect(await raffle.withdraw(stays!)).toMatchObject(because('has-order'));
  });
});

describe('the draw', () => {
  it('of format 1 follows the published list, its digest and a later round of the beacon', async () => {
    const raffle = await TestRaffle.open(at, [1, 0], { drawTerms: undefined });
    const [account] = await raffle.crowd(1);
    // A paused raffle gives out no units, so all entries keep waiting.
    await raffle.change({ state: 'PAUSED' });
    await at.database.query(
      `INSERT INTO raffle_entry (sale_id, pseudonym, account_id, item_id, entered_at)
       SELECT $1, md5(n::text), n, $1 || '-' || n % 2 + 1, now() FROM generate_series(1, $2) AS n`,
      [raffle.saleId, rafflePageSize],
    );
    expect(await page(raffle, 1)).toMatchObject({ code: 'NOT_FOUND' });
    await raffle.close();
    const closed = await raffle.view();
    expect(closed).toMatchObject({ state: 'CLOSED', entries: rafflePageSize + 1, pages: 2, seed: null });
    const roundAtMs = (chain.genesis_time + (closed.round!.round - 1) * chain.period) * 1_000;
    expect(Date.parse(closed.round!.at)).toBe(roundAtMs);
    expect(Math.floor((roundAtMs - Date.parse(closed.closedAt!)) / 3_000)).toBe(20);
    const list = [accepted(await page(raffle, 1)), accepted(await page(raffle, 2))].flatMap(({ entries }) => entries);
    expect(raffleDigest(list.map(([pseudonym, itemId]) => ({ pseudonym, itemId })))).toBe(closed.digest);
    expect(await page(raffle, 3)).toMatchObject({ code: 'NOT_FOUND' });

    await raffle.draw();
    const seed = drawSeed(raffle.sale.ridSecret);
    expect(await raffle.view()).toMatchObject({ state: 'DRAWN', seed, beacon, digest: closed.digest });
    const pseudonyms = list.map(([pseudonym]) => pseudonym);
    const numbers = raffleNumbers(drawKey(seed, { digest: closed.digest!, beacon }), pseudonyms);
    const rows = await at.database.query<{ pseudonym: string; number: number }>(
      'SELECT pseudonym, number FROM raffle_entry WHERE sale_id = $1',
      [raffle.saleId],
    );
    expect(rows.filter(({ pseudonym, number }) => numbers.get(pseudonym) !== number)).toEqual([]);
    const { number, ahead } = await raffle.entry(account!);
    expect(ahead).toBe(list.filter(([one, item]) => item === raffle.item(1) && numbers.get(one)! < number!).length);
    const timeline = accepted(
      await at.service.client.request('tell-person', { accountId: account!, saleId: raffle.saleId }),
    );
    expect(timeline.events[0]).toMatchObject({ text: `entered the raffle for Size 1; drew number ${number}` });
  });

  it('waits for the round, until an operator lets it go ahead after the time of the round', async () => {
    const raffle = await TestRaffle.open(at, [1]);
    const accounts = await raffle.crowd(1);
    expect(await raffle.goAhead()).toMatchObject(because('not-closed'));
    await raffle.close();
    expect(await raffle.goAhead()).toMatchObject(because('round-not-due'));
    await raffle.passRound(beacon.round + 1);
    await raffle.run();
    expect(await raffle.view()).toMatchObject({ state: 'CLOSED' });
    const waiting = new RegExp(`sale="${raffle.saleId}".*} [1-9]`);
    await raffle.until(async () =>
      expect(await metrics.getSingleMetricAsString('floodgate_raffle_draw_waiting_seconds')).toMatch(waiting),
    );
    accepted(await raffle.goAhead());
    await eventually(async () => expect(await raffle.states(accounts)).toEqual(['WON']));
    expect(await raffle.view()).toMatchObject({ state: 'DRAWN', beacon: null });
    expect(await raffle.goAhead()).toMatchObject(because('drawn'));
    const act = { subject: raffle.saleId, accountId: operator.accountId, reason: 'the beacon is down' };
    await eventually(() => expect(heard.acts).toContainEqual(expect.objectContaining(act)));
  });

  it('uses the round after a go-ahead too, if the beacon has it', async () => {
    const raffle = await TestRaffle.open(at, [1]);
    await raffle.close();
    await at.database.query('UPDATE raffle SET go_ahead_at = now() WHERE sale_id = $1', [raffle.saleId]);
    await raffle.draw();
    expect(await raffle.view()).toMatchObject({ state: 'DRAWN', beacon, entries: 0, pages: 0 });
  });
});

describe('the units', () => {
  const won = 'WON';
  const waiting = 'WAITING';
  const changeStock = ({ saleId, sale }: TestRaffle, delta: number) =>
    at.service.client.request('change-stock', {
      actor: operator,
      saleId,
      itemId: sale.items[0]!.itemId,
      key: randomUUID(),
      delta,
      reason: 'counted',
      nowMs: Date.now(),
    });

  it('go to the lowest numbers of each item without any request, and Redis and the buyers are told', async () => {
    const raffle = await TestRaffle.open(at, [2, 1]);
    const accounts = await raffle.crowd(8);
    await raffle.endEntries();
    await eventually(async () => expect((await raffle.view()).digest).not.toBeNull());
    await raffle.passRound();
    await eventually(() => expect(raffle.announced('drawn')).toHaveLength(5));
    const entries = await Promise.all(accounts.map((account) => raffle.entry(account)));
    const ofItem = (item: number) =>
      entries.filter(({ itemId }) => itemId === raffle.item(item)).sort((a, b) => a.number! - b.number!);
    expect(ofItem(1).map(({ state, ahead }) => ahead ?? state)).toEqual([won, won, 0, 1]);
    expect(ofItem(2).map(({ state, ahead }) => ahead ?? state)).toEqual([won, 0, 1, 2]);
    expect((await raffle.view()).items[0]).toMatchObject({ units: 2, unpaid: 2, lastNumber: ofItem(1)[1]!.number });
    const { reservationId } = ofItem(2)[0]!;
    const winner = accounts[entries.indexOf(ofItem(2)[0]!)]!;
    await eventually(() =>
      expect(heard.created).toContainEqual(
        expect.objectContaining({ rid: reservationId, accountId: winner, won: true }),
      ),
    );
    const reservedAtMs = (await at.row({ rid: reservationId! })).reservedAt.getTime();
    expect(accepted(await raffle.find(winner)).order).toEqual({ number: 1, reservedAtMs });
    expect(accepted(await raffle.find(winner.toUpperCase())).order).toBeNull();
    const { saleId } = raffle;
    await eventually(async () =>
      expect(accepted(await at.service.client.request('auditSale', callOf({ path: { id: saleId } })))).toMatchObject({
        verdict: 'clean',
      }),
    );
    const result = accepted(
      await at.service.client.request('getSaleResult', callOf({ actor: operator, path: { id: saleId } })),
    );
    expect(result.items).toMatchObject([
      { entries: 4, missed: 2 },
      { entries: 4, missed: 3 },
    ]);
    expect(result.advice).toEqual([
      { kind: 'item-sold-out', itemId: raffle.item(2), count: 3 },
      { kind: 'item-sold-out', itemId: raffle.item(1), count: 2 },
    ]);
  });

  it('go to the next numbers when they come back or are added, but not during a pause, and to no entry twice', async () => {
    const raffle = await TestRaffle.open(at, [2]);
    await raffle.crowd(7);
    const drawn = await raffle.draw();
    accepted(await raffle.withdraw(drawn[3]!));
    expect(await raffle.entry(drawn[5]!)).toMatchObject({ ahead: 2 });
    await raffle.change({ state: 'PAUSED' });
    await raffle.expire(drawn[0]!);
    await raffle.expire(drawn[1]!);
    await raffle.run();
    expect(await at.units(raffle)).toMatchObject({ held: 0 });
    await eventually(async () => void accepted(await changeStock(raffle, -1)));
    await raffle.change({ state: 'ARMED' });
    await raffle.run();
    expect(await raffle.states(drawn)).toEqual([won, won, won, 'OUT', waiting, waiting, waiting]);
    accepted(await changeStock(raffle, 2));
    await Promise.all([raffle.run(), raffle.run()]);
    expect(await raffle.states(drawn)).toEqual([won, won, won, 'OUT', won, won, waiting]);
    expect(await at.units(raffle)).toEqual({ held: 3, sold: 0, free: 0 });
  });

  it('go to nobody while their product is pulled, and to the next number once it is restored', async () => {
    const raffle = await TestRaffle.open(at, [1]);
    const call = {
      actor: operator,
      path: { id: raffle.saleId },
      body: { itemIds: [raffle.item(1)], reason: 'Recall' },
    };
    await raffle.crowd(2);
    accepted(await at.service.client.request('pullProducts', callOf(call)));
    expect(await raffle.enter('late')).toMatchObject({ reason: 'item-pulled' });
    const drawn = await raffle.draw();
    await raffle.run();
    expect(await raffle.states(drawn)).toEqual([waiting, waiting]);
    accepted(await at.service.client.request('restoreProducts', callOf(call)));
    await raffle.until(async () => expect(await raffle.states(drawn)).toEqual([won, waiting]));
  });

  it('go to the next number when a winner is refunded by item', async () => {
    const raffle = await TestRaffle.open(at, [1]);
    await raffle.crowd(3);
    const drawn = await raffle.draw();
    const rid = (await raffle.entry(drawn[0]!)).reservationId!;
    await at.database.transaction((tx) => at.purchaseService.markPaid(tx, raffle.saleId, [rid]));
    const items = [{ itemId: raffle.item(1), quantity: 1 }];
    await at.database.transaction((tx) => at.service.get(DropUnits).refund(tx, rid, { items, cause: 'refund' }));
    await raffle.run();
    expect(await raffle.states(drawn)).toEqual([won, won, waiting]);
  });

  it('cost no entry its chance while the merchant does not have them', async () => {
    const raffle = await TestRaffle.open(at, [3]);
    const count = (units: number) =>
      at.service.get(InventoryStore).count(raffle.sale.items[0]!.skuId, 'm-1', units, 'o-1');
    await Promise.all([raffle.crowd(4), count(1)]);
    await raffle.close();
    await raffle.passRound();
    await expect(raffle.run().then(() => raffle.run())).resolves.toBeUndefined();
    const drawn = await raffle.draw();
    expect(await raffle.states(drawn)).toEqual([won, waiting, waiting, waiting]);
    await count(3);
    await raffle.run();
    expect(await raffle.states(drawn)).toEqual([won, won, won, waiting]);
  });

  it('go to no reservation, also not to a parked one', async () => {
    const { sale } = await TestRaffle.open(at, [2]);
    const placed = at.reserved(sale);
    const parked = at.reserved(sale);
    await at.database.transaction(async (tx) => {
      await at.purchaseService.place(tx, sale.saleId, 0, [placed.reservation]);
      await at.purchaseService.park(tx, sale.saleId, 0, [parked.reservation]);
    });
    expect([await at.state(placed), await at.state(parked)]).toEqual([
      'CLOSED order-rejected',
      'CLOSED order-rejected',
    ]);
  });
});

describe('the losers', () => {
  it('are told once, when all winners have their orders, and again at the end, after which nobody wins', async () => {
    const raffle = await TestRaffle.open(at, [260]);
    await at.database.query(
      `INSERT INTO raffle_entry (sale_id, pseudonym, account_id, mailbox, item_id, entered_at)
       SELECT $1, md5(n::text), 'a' || n, 'a' || n, $1 || '-1', now() FROM generate_series(1, 1300) AS n`,
      [raffle.saleId],
    );
    await raffle.change({ state: 'PAUSED' });
    const drawn = await raffle.draw();
    await raffle.change({ state: 'ARMED' });
    const reported = (step: 'drawn' | 'over') =>
      raffle
        .announced(step)
        .sort((a, b) => a.number! - b.number!)
        .map(({ accountId }) => accountId);
    await raffle.until(() => expect(reported('drawn')).toEqual(drawn.slice(260)));
    accepted(await raffle.withdraw(drawn.at(-1)!));
    await raffle.change({ closesAtMs: Date.now() - 1_000 });
    await raffle.expire(drawn[0]!);
    await raffle.until(() => expect(reported('over')).toEqual(drawn.slice(260, -1)));
    await raffle.change({ closesAtMs: Date.now() + 600_000 });
    await raffle.run();
    expect(await raffle.states(drawn.slice(259, 261))).toEqual(['WON', 'LOST']);
    expect(reported('drawn')).toHaveLength(1_040);
  });

  it('are told without a number if the sale is withdrawn before the draw, which then never happens', async () => {
    const raffle = await TestRaffle.open(at, [1]);
    const [accountId] = await raffle.crowd(1);
    await raffle.close();
    await raffle.change({ state: 'WITHDRAWN' });
    await raffle.passRound();
    const losers = [{ accountId, itemId: raffle.item(1), number: null }];
    const result = { saleId: raffle.saleId, step: 'over', withdrawn: true, entries: 1, losers };
    await raffle.until(() => expect(heard.results).toContainEqual(result));
    expect(await raffle.view()).toMatchObject({ state: 'OVER', drawnAt: null, seed: null });
    expect(await raffle.goAhead()).toMatchObject(because('over'));
  });
});
