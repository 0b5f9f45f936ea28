import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { ResponseOf, SaleView } from '@floodgate/contracts';
import { Database, RequestClient } from '@floodgate/platform';
import { eventually } from '@floodgate/platform/testing';
import { approver, fromNow, merchant, minuteMs, PromotionFixture } from '../../support/promotion-fixture.js';
import { draftSale } from '../../support/sale-samples.js';
import { ArmJob } from '../arming/arm.job.js';
import { withoutSold } from '../units/shared-stock.js';

let at: PromotionFixture;
/** What the order service says about the original. */
const order = { left: 0, isOver: false };
beforeAll(async () => {
  at = await PromotionFixture.start();
  const client = at.service.get(RequestClient);
  const request = client.request.bind(client) as (...call: unknown[]) => Promise<unknown>;
  jest.spyOn(client, 'request').mockImplementation((async (
    name: string,
    body: { saleId: string },
    options: unknown,
  ) => {
    const items = [{ itemId: `${body.saleId}-1`, left: order.left }];
    if (name === 'count-units') return { items };
    return name === 'hand-over-stock' ? { items: order.isOver ? items : null } : request(name, body, options);
  }) as never);
});
afterAll(() => at?.service.stop());

function valueOf(response: ResponseOf<'get-sale'>): SaleView {
  if (!response.ok) throw new Error(JSON.stringify(response));
  return response.value;
}
const shown = async (saleId: string): Promise<SaleView> => valueOf(await at.get(saleId));

async function closed(terms: object = { winnersWindowSeconds: 3_600 }): Promise<SaleView> {
  const { id } = await at.armed(terms);
  const sql =
    "UPDATE sale SET opens_at = now() - interval '1 hour', closes_at = date_trunc('second', now()) - interval '1 minute' WHERE id = $1";
  await at.service.get(Database).query(sql, [id]);
  return shown(id);
}

async function copyOf(saleId: string, units: 'left' | 'planned' = 'left'): Promise<SaleView> {
  const times = { opensAt: fromNow(-1_000), closesAt: fromNow(60 * minuteMs) };
  return valueOf(await at.client.request('copy-sale', { actor: merchant, saleId, ...times, units }));
}

describe('a closed sale', () => {
  it('can sell until the order service says otherwise', async () => {
    const { id, closesAt, version, ...sale } = await closed();
    const waitlistUntil = new Date(Date.parse(closesAt) + 72 * 60 * minuteMs).toISOString();
    expect(sale).toMatchObject({ state: 'ENDED', canSell: true, waitlistUntil });
    await at.service.publisher.publish('sale.selling-ended', { saleId: id, atMs: Date.now() });
    await eventually(async () => expect(await shown(id)).toMatchObject({ canSell: false, version }));
    expect(await shown(id)).not.toHaveProperty('waitlistUntil');
  });

  it('cannot sell once it is cancelled', async () => {
    const { id } = await closed();
    const operator = { accountId: 'operator-1', roles: ['operator'] };
    expect(valueOf(await at.move(id, 'withdraw', operator))).toMatchObject({ canSell: false });
  });

  it("announces a new end of its waitlist, and its copy keeps that end's distance from the close", async () => {
    const { id, closesAt, paymentWindowSeconds } = await closed();
    const waitlistEndsAtMs = Date.parse(closesAt) + 120 * minuteMs;
    const patch = { waitlistEndsAt: new Date(waitlistEndsAtMs).toISOString() };
    const sale = valueOf(
      await at.client.request('update-sale', { actor: merchant, saleId: id, patch, nowMs: Date.now() }),
    );
    expect(Date.parse(sale.waitlistUntil!)).toBe(waitlistEndsAtMs - paymentWindowSeconds * 1_000);
    await eventually(() => expect(at.messagesOf('sale.changed', id).at(-1)).toMatchObject({ waitlistEndsAtMs }));
    const copy = await copyOf(id, 'planned');
    expect(Date.parse(copy.waitlistEndsAt!) - Date.parse(copy.closesAt)).toBe(120 * minuteMs);
    expect(copy.warnings).toBeUndefined();
  });
});

describe('a copy with the remaining stock', () => {
  it('waits for its original, and then offers only what is still left', async () => {
    Object.assign(order, { left: 3, isOver: false });
    const { id, warnings } = await copyOf((await closed()).id);
    const warned = expect.arrayContaining([expect.objectContaining({ reason: 'original-still-sells' })]);
    expect(warnings).toEqual(warned);
    expect(valueOf(await at.move(id, 'submit', merchant)).warnings).toEqual(warned);
    await at.move(id, 'approve', approver);
    await eventually(async () => expect((await shown(id)).armError).toContain('waitlist'));
    expect(at.messagesOf('sale.approved', id)).toEqual([]);

    Object.assign(order, { left: 2, isOver: true });
    await eventually(async () => {
      await at.service.get(ArmJob).armDue(Date.now() + minuteMs);
      expect(at.messagesOf('sale.approved', id)[0]?.items[0]).toMatchObject({ quota: 2 });
    });
  });

  it.each([
    ['nothing was sold', 5, 5, 5],
    ['two were sold', 5, 3, 3],
    ['the merchant has deducted the two herself', 3, 3, 3],
    ['she has added a delivery of four', 9, 3, 7],
    ['units came back', 5, 6, 5],
  ])('of 5 units, if %s: a quota of %d with %d left becomes %d', (_, quota, left, expected) => {
    expect(withoutSold({ ...draftSale().items[0]!, quota }, 5, left).quota).toBe(expected);
  });

  it('loses units from its last waves', () => {
    const waves = [0, 1, 2].map((nth) => ({ afterMs: nth * minuteMs, units: 2 }));
    expect(withoutSold({ ...draftSale().items[0]!, quota: 6, waves }, 6, 3).waves).toEqual([
      waves[0],
      { ...waves[1], units: 1 },
    ]);
  });
});
