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
    const copy = await caller.must(merchant, 'copySale', { at, body });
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
});
