import type { ResponseOf } from '@floodgate/contracts';
import { RequestClient } from '@floodgate/platform';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import { approver, fromNow, merchant, minuteMs, PromotionFixture } from '../../support/promotion-fixture.js';
import { saleInput } from '../../support/sale-samples.js';

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
afterEach(() => void jest.restoreAllMocks());
afterAll(() => at.service.stop());

const upcoming = { opensAt: fromNow(600 * minuteMs), closesAt: fromNow(660 * minuteMs) };
const pickup = { payment: 'at-pickup', collectBy: fromNow(700 * minuteMs) };

/** Responds in place of the order service. */
function setWaiting(waiting: number): void {
  jest.restoreAllMocks();
  const client = at.service.get(RequestClient);
  const request = client.request.bind(client);
  jest
    .spyOn(client, 'request')
    .mockImplementation((name, ...rest) =>
      name === 'count-queue-entries' ? Promise.resolve({ waiting } as never) : request(name, ...rest),
    );
}

const update = (saleId: string, patch: object, nowMs = Date.now()): Promise<ResponseOf<'update-sale'>> =>
  at.client.request('update-sale', { actor: merchant, saleId, patch, nowMs });

it('a sale cannot switch to pickup while buyers wait, even if that was proposed earlier', async () => {
  const { id: saleId } = await at.approved(upcoming);
  const nowMs = Date.now();
  const approval = { actor: approver, saleId, approves: { proposedAtMs: nowMs }, nowMs };
  expect(await update(saleId, pickup)).toMatchObject({ code: 'UNAVAILABLE' });
  setWaiting(0);
  expect(await update(saleId, pickup, nowMs)).toMatchObject({ ok: true });
  setWaiting(1);
  const refusal = { code: 'INVALID_TRANSITION', detail: expect.stringContaining('in the queue') };
  expect(await update(saleId, pickup)).toMatchObject(refusal);
  expect(await at.client.request('judge-proposal', approval)).toMatchObject(refusal);
});

it.each([
  ['line', 1, 5, ['queue-must-accept-price']],
  ['list', 1, 5, ['queue-must-accept-price', 'waitlist-keeps-price']],
  ['list', -1, 5, []],
  ['list', 1, 0, []],
] as const)(
  'with returns: %s, a price change of %i for %i waiting buyers warns of %j',
  async (returns, by, waiting, reasons) => {
    const { id } = await at.approved({ ...upcoming, returns });
    setWaiting(waiting);
    const items = saleInput().items.map((item) => ({
      ...item,
      price: { ...item.price, amount: item.price.amount + by },
    }));
    const outcome = await update(id, { items });
    const warnings = outcome.ok ? outcome.value.warnings?.filter(({ check }) => check === 'queue') : null;
    expect(warnings?.map(({ reason }) => reason)).toEqual(reasons);
  },
);
