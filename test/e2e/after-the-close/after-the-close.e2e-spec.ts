import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { eventually } from '@floodgate/platform/testing';
import { sharedPlatform, type Platform } from '../../support/platform.js';
import { Caller } from '../walk/caller.js';
import { hourMs, timeOf } from '../walk/world.js';
import { openTicketSale, reachClose } from './closed-sale.js';
import { rows, type Scene } from './rows.js';

describe('promise: a sale is not over until its waitlist is', () => {
  let platform: Platform;
  let caller: Caller;
  const scenes = new Map<string, Scene>();

  async function closedScene(): Promise<Scene> {
    const sale = await openTicketSale(caller, { units: 2, codes: 6 });
    const { merchant } = sale.cast;
    const at = [sale.saleId];
    const body = { opensAt: timeOf(Date.now() + hourMs), closesAt: timeOf(Date.now() + 2 * hourMs) };
    const copy = await caller.must(merchant, 'copySale', { at, body: { ...body, units: 'planned' } });
    const exclusion = await caller.must(merchant, 'createExclusion', {
      at,
      body: { domain: 'one.example', reason: 'Resellers' },
    });
    await reachClose(caller, sale);
    return { ...sale, draft: { saleId: copy.id, itemId: copy.items[1].id }, exclusionId: exclusion.id };
  }

  beforeAll(async () => {
    platform = await sharedPlatform();
    caller = new Caller({ platform, patienceMs: 60_000 });
    const names = ['shared', ...Object.entries(rows).flatMap(([operation, { ends }]) => (ends ? operation : []))];
    await Promise.all(names.map(async (name) => scenes.set(name, await closedScene())));
  }, 120_000);
  afterAll(() => platform?.stop());

  it.each(Object.entries(rows))('%s', async (operation, { by, status, request, shows, ends }) => {
    const scene = scenes.get(ends ? operation : 'shared')!;
    const { saleId, cast } = scene;
    const { at = [], ...others } = request?.(scene) ?? {};
    const response = await caller.send(cast[by], operation, { ...others, at: [saleId, ...at], isInvalid: true });
    expect(`${response.status} ${JSON.stringify(response.body).slice(0, 300)}`).toMatch(new RegExp(`^${status} `));
    if (shows) expect(response.body).toMatchObject(shows);

    await eventually(async () => {
      const { canSell } = await caller.read(cast.merchant, 'getAdminSale', { at: [saleId] });
      const { state } = await caller.read(cast.waiting, 'getQueueEntry', { at: [saleId] });
      expect([canSell, state]).toEqual(ends ? [false, 'ENDED'] : [true, 'WAITING']);
    });
  });

  it("the merchant can shorten future winners' time to pay, and give a current winner more", async () => {
    const { saleId, cast } = scenes.get('shared')!;
    const at = [saleId];
    const order = { at: [(await caller.read(cast.winner, 'getQueueEntry', { at })).reservationId] };
    const deadline = async (): Promise<string> => (await caller.read(cast.winner, 'getReservation', order)).payBy;
    const promised = await deadline();

    const { proposal } = await caller.must(cast.merchant, 'updateSale', { at, body: { winnersWindowSeconds: 3_600 } });
    const { items } = await caller.read(cast.approver, 'listAdminSales', { query: { proposal: 'waiting' } });
    expect(items).toContainEqual(expect.objectContaining({ id: saleId }));
    await caller.must(cast.approver, 'approveProposal', { at, body: { proposedAt: proposal.proposedAt } });
    await eventually(async () => {
      const { changes } = await caller.read(cast.waiting, 'getQueueEntry', { at });
      expect(changes).toContainEqual({ kind: 'payment-window', seconds: 3_600 });
      expect(await caller.read(cast.waiting, 'getSale', { at })).toMatchObject({ winnersWindowSeconds: 3_600 });
    });
    expect(Date.parse(await deadline())).toBeGreaterThanOrEqual(Date.parse(promised));

    const payBy = timeOf(Date.now() + 2 * hourMs);
    await caller.must(cast.merchant, 'extendOrder', { ...order, body: { payBy } });
    expect(Date.parse(await deadline())).toBeGreaterThanOrEqual(Date.parse(payBy));
  });
});
