import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { RequestClient, RequestError } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { issueMaxSeconds } from '../../../apps/order/src/delivery/partner/order/next-step.js';
import { PassOnUnitsJob } from '../../../apps/order/src/stock/leftovers/pass-on-units.job.js';
import { isSignedBy } from '../../../tools/scenario/src/partner/partner-client.js';
import { codesOf, merchant, PartnerStage, statesOf } from './partner-stage.js';

let stage: PartnerStage;
beforeAll(async () => {
  stage = await PartnerStage.start();
});
afterAll(() => stage?.stop());

describe("a partner's order", () => {
  it.each(['issue, preOrder, issue', 'preOrder + issue + preOrder + issue'])(
    'gets the same codes, whichever calls come: %s',
    async (steps) => {
      const { order, sale } = await stage.selling({ lanes: 2 });
      const one = order(2);
      const responses: any[] = [];
      for (const together of steps.split(', '))
        responses.push(
          ...(await Promise.all(together.split(' + ').map((call) => one[call as 'preOrder' | 'issue']()))),
        );
      const issued = responses.filter(({ state }) => state !== 'PRE_ORDERED');
      expect(new Set(codesOf(issued[0])).size).toBe(2);
      for (const response of issued) expect(response).toEqual({ ...issued[0], state: 'ISSUED' });
      expect(await one.rows()).toEqual(['FULFILLED 250', 'FULFILLED 250']);
      expect(await stage.sql('SELECT FROM orders WHERE sale_id = $1', sale.saleId)).toHaveLength(2);
    },
  );

  it("stores what the buyer has paid and the partner's id, and needs no callback after its response", async () => {
    const one = (await stage.selling()).order(2);
    expect(await one.preOrder()).toMatchObject({ state: 'PRE_ORDERED', payBy: expect.any(String), vouchers: [] });
    expect(await one.rows()).toEqual(['PENDING 0', 'PENDING 0']);
    await one.issue({ paid: { amount: 401, currency: 'GBP' } });
    const paid = await stage.sql(
      `SELECT (m.paid->>'amount')::int AS paid FROM outside_money m JOIN orders o ON o.rid = m.order_id WHERE o.reference = $1 ORDER BY 1`,
      one.id,
    );
    expect(paid).toEqual([{ paid: 200 }, { paid: 201 }]);
    expect(await stage.sql('SELECT FROM partner_task WHERE order_id = $1 AND NOT needs_callback', one.id)).toEqual([]);
  });

  it('is never sold in a raffle, in which Redis admits nobody', async () => {
    const { order, sale } = await stage.selling({ mode: 'lottery', entriesCloseAtMs: Date.now() + 600_000 });
    expect(await order().preOrder()).toMatchObject({ state: 'REFUSED', reason: 'ITEM_NOT_FOUND' });
    expect(await order().issue()).toMatchObject({ state: 'FAILED', reason: 'ITEM_NOT_FOUND' });
    const { saleId } = sale;
    const attempt = {
      rid: `${saleId}.r`,
      accountId: 'ann',
      ipHash: '',
      gate: 'readmitted',
      items: `${saleId}-1:1`,
    } as const;
    const batch = { saleId, lane: 0, deadlineAtMs: Date.now() + 60_000, attempts: [attempt] };
    expect(await stage.services.order.service.client.request('reserve', batch)).toMatchObject({
      results: [{ word: 'limit-reached', limit: 0 }],
    });
  });

  it('cannot be changed by a call with other vouchers', async () => {
    const one = (await stage.selling()).order();
    await one.preOrder();
    expect(await one.issue({ quantity: 2 })).toEqual({ status: 422, code: 'IDEMPOTENCY_KEY_REUSED' });
    expect(await one.preOrder()).toMatchObject({ state: 'PRE_ORDERED', quantity: 1 });
  });

  it('reserves again if its pre-order has expired', async () => {
    const { order, sale } = await stage.selling({ quota: 1 });
    const one = order();
    await one.preOrder();
    await stage.services.close(sale, ...(await one.rids()));
    expect(await one.preOrder()).toMatchObject({ state: 'REFUSED', reason: 'EXPIRED' });
    expect(statesOf(await one.issue())).toEqual(['ISSUED']);
    expect(await order().issue()).toMatchObject({ state: 'FAILED', reason: 'SOLD_OUT' });
  });

  it.each([
    ['SALE_NOT_OPEN', { opensAtMs: Date.now() + 400_000 }],
    ['SALE_ENDED', { opensAtMs: Date.now() - 9_000, closesAtMs: Date.now() - 1_000 }],
  ])('is issued although its pre-order was refused with %s', async (reason, times) => {
    const one = (await stage.selling(times)).order();
    expect(await one.preOrder()).toMatchObject({ state: 'REFUSED', reason });
    expect(statesOf(await one.issue())).toEqual(['ISSUED']);
  });

  it('is sold in the session that has got the units, and only to buyers who have none of another session', async () => {
    const activity = { id: randomUUID(), title: 'Once', oneSessionPerBuyer: true };
    const { order, sale } = await stage.selling({ activity, quota: 2 });
    const next = await stage.sale({
      activity,
      leftoversFrom: sale.saleId,
      skuId: sale.skuId,
      opensAtMs: Date.now() + 400_000,
    });
    const won = order(1, { buyer: 'ann' });
    await won.issue();
    await stage.sql(
      `UPDATE sale SET state = 'ENDED', ended_at_ms = opens_at_ms, stock_freed = true WHERE sale_id = $1`,
      sale.saleId,
    );
    await stage.services.order.service.get(PassOnUnitsJob).run(new AbortController().signal);
    expect((await order(1, { buyer: 'bob' }).issue()).vouchers[0].orderId).toContain(next.saleId);
    const again = order(1, { buyer: 'ann' });
    expect(await again.preOrder()).toMatchObject({ state: 'REFUSED', reason: 'LIMIT_REACHED' });
    expect(await again.issue()).toMatchObject({ state: 'FAILED', reason: 'LIMIT_REACHED' });
    expect(statesOf(await won.issue())).toEqual(['ISSUED']);
  });

  it('waits for leftovers that are on their way, instead of being refused as sold out', async () => {
    const { order, sale } = await stage.selling({ quota: 1 });
    const first = order();
    await first.preOrder();
    const expectLeftovers = (agoMs: number) =>
      stage.sql('UPDATE sale_item SET leftovers_at_ms = $2 WHERE sale_id = $1', sale.saleId, Date.now() - agoMs);
    await expectLeftovers(60_000);
    expect(await order().preOrder()).toMatchObject({ state: 'REFUSED', reason: 'SOLD_OUT' });
    await expectLeftovers(1_000);
    const waiting = order();
    expect(await waiting.issueOnce()).toMatchObject({ state: 'ISSUING' });
    await stage.services.close(sale, ...(await first.rids()));
    expect(statesOf(await waiting.issue())).toEqual(['ISSUED']);
  });

  it('is sold in the sale that is open', async () => {
    const { order, sale } = await stage.selling();
    await stage.sale({ skuId: sale.skuId, opensAtMs: Date.now() + 400_000 });
    expect((await order().issue()).vouchers[0].orderId).toContain(sale.saleId);
  });

  /** A public sale, and a cheaper one of the same SKU for staff. */
  async function withStaffSale() {
    const selling = await stage.selling();
    const staff = await stage.sale({ skuId: selling.sale.skuId, audience: { byCode: false } });
    await stage.sql('UPDATE sale_item SET price = 25 WHERE sale_id = $1', staff.saleId);
    return { ...selling, staff };
  }

  it('is never sold in a sale with an audience, even if that is the cheapest', async () => {
    const { order, sale } = await withStaffSale();
    expect(await order().issue()).toMatchObject({ vouchers: [{ orderId: expect.stringContaining(sale.saleId) }] });
  });

  it('asks promotion about the audience of a stored sale, and is not decided until it knows', async () => {
    const { order, sale, staff } = await withStaffSale();
    await stage.sql('UPDATE sale SET has_audience = NULL WHERE sale_id = ANY ($1)', [sale.saleId, staff.saleId]);
    const client = stage.services.order.service.get(RequestClient);
    const request = client.request.bind(client);
    let isDown = true;
    const promotion = jest
      .spyOn(client, 'request')
      .mockImplementation(async (name, body: any, options): Promise<any> => {
        if (name !== 'get-published') return request(name, body, options);
        if (isDown) throw new RequestError('TIMEOUT', name);
        return { sale: [sale, staff].find(({ saleId }) => saleId === body.saleId) };
      });
    try {
      const one = order();
      await expect(one.issue()).rejects.toThrow();
      isDown = false;
      expect((await one.issue()).vouchers[0].orderId).toContain(sale.saleId);
      isDown = true;
      expect((await order().issue()).vouchers[0].orderId).toContain(sale.saleId);
    } finally {
      promotion.mockRestore();
    }
  });

  it('gets no new unit if it is stored with a sale that has an audience', async () => {
    const { order, partner, staff } = await withStaffSale();
    const one = order();
    await stage.sql(
      `INSERT INTO partner_order (partner, order_id, state, reason, sku_id, quantity, sale_id, item_id, lane, account_id, rids)
       VALUES ($1, $2, 'REFUSED', 'SOLD_OUT', $3, 1, $4, $5, 0, 'partner:stored', $6)`,
      ...[
        partner.name,
        one.id,
        staff.skuId,
        staff.saleId,
        staff.items[0]!.itemId,
        [`${staff.saleId}.${'r'.repeat(22)}`],
      ],
    );
    expect(await one.issue()).toMatchObject({ state: 'FAILED', reason: 'ITEM_NOT_FOUND' });
  });

  it('gets all vouchers or none, frees its units after a failure, and stays failed', async () => {
    const { order, sale } = await stage.selling({ quota: 2 });
    const three = order(3);
    expect(await three.issue()).toMatchObject({ state: 'FAILED', reason: 'SOLD_OUT', vouchers: [] });
    await eventually(async () => expect(await three.rows()).toEqual(['CLOSED 0', 'CLOSED 0']));
    await stage.services.settled(sale);
    expect((await order(2).issue()).state).toBe('ISSUED');
    expect(await three.issue()).toMatchObject({ state: 'FAILED', reason: 'SOLD_OUT' });
  });

  it('has its money booked as returned if a code is missing', async () => {
    const { order, sale } = await stage.selling({ codes: 2 });
    const one = order(2);
    expect((await one.preOrder()).state).toBe('PRE_ORDERED');
    // An order without a code is refused before any money is taken, so the code has to vanish after that check.
    await stage.sql(
      `DELETE FROM code WHERE code_id = (SELECT max(code_id) FROM code JOIN code_pool USING (pool_id) WHERE sale_id = $1)`,
      sale.saleId,
    );
    expect(await one.issue()).toMatchObject({ state: 'FAILED', reason: 'SOLD_OUT', vouchers: [] });
    await eventually(async () => expect(await one.rows()).toEqual(['CLOSED 0', 'CLOSED 0']));
  });

  it("counts for its buyer's limit, without storing the buyer's name", async () => {
    const { order } = await stage.selling({ limits: { perAccount: 2, perIp: null } });
    const buyer = `name-${randomUUID()}`;
    expect((await order(2, { buyer }).issue()).state).toBe('ISSUED');
    expect(await order(1, { buyer }).issue()).toMatchObject({ state: 'FAILED', reason: 'LIMIT_REACHED' });
    expect((await order(1, { buyer: 'another' }).issue()).state).toBe('ISSUED');
    expect(await stage.sql('SELECT FROM partner_order p WHERE strpos(p::text, $1) > 0', buyer)).toEqual([]);
  });

  it('gets only products that the merchant has allowed, and only those of this merchant', async () => {
    const { order, sale } = await stage.selling();
    const { skuId } = await stage.sale();
    expect(await order(1, { skuId }).preOrder()).toMatchObject({ state: 'REFUSED', reason: 'ITEM_NOT_FOUND' });
    expect(await order(1, { skuId }).issue()).toMatchObject({ state: 'FAILED', reason: 'ITEM_NOT_FOUND' });
    const known = order();
    await known.issue();
    const stranger = await stage.save({ actor: { ...merchant, accountId: 'm-2' }, skuIds: [sale.skuId] });
    const call = (path: string, body: object) => stage.send(stage.signed(stranger, 'POST', path, body));
    expect(await call('x/issue', { skuId: sale.skuId, quantity: 1 })).toMatchObject({ reason: 'ITEM_NOT_FOUND' });
    expect(await call('query', { ids: [known.id] })).toEqual({ items: [] });
  });
});

describe("a partner's refund", () => {
  it('blocks its codes, and ends their orders when the money is returned', async () => {
    const one = (await stage.selling()).order(2);
    const [first, second] = codesOf(await one.issue()) as [string, string];
    expect(statesOf(await one.refund({ codes: [first] }))).toEqual(['REFUNDING', 'ISSUED']);
    expect(await stage.redeem(first)).toMatchObject({ status: 409 });
    await stage.redeem(second);
    expect(statesOf(await one.refund({ codes: [first], made: true }))).toEqual(['REFUNDED', 'REDEEMED']);
    await eventually(async () => expect(await one.rows()).toEqual(['CLOSED 0', 'FULFILLED 250']));
  });

  it('gets the same response after its code was sold again, and leaves the new buyer alone', async () => {
    const { order, sale } = await stage.selling({ codes: 1 });
    await stage.sql(`UPDATE code_pool SET on_refund = 'return' WHERE sale_id = $1`, sale.saleId);
    const one = order();
    const next = order();
    const codes = codesOf(await one.issue());
    const made = await one.refund({ codes, made: true });
    await eventually(async () => expect(await one.rows()).toEqual(['CLOSED 0']));
    expect(codesOf(await next.issue())).toEqual(codes);
    expect(await one.refund({ codes })).toEqual(made);
    expect(await next.rows()).toEqual(['FULFILLED 250']);
  });

  it('is refused as a whole if one code is redeemed or foreign, unless the money was returned anyway', async () => {
    const one = (await stage.selling()).order(2);
    const [first, second] = codesOf(await one.issue()) as [string, string];
    await stage.redeem(second);
    expect(await one.refund()).toMatchObject({ status: 409, state: 'REDEEMED' });
    expect(await one.refund({ codes: [first, 'V-foreign'] })).toMatchObject({
      status: 404,
      errors: [{ path: '/codes/1' }],
    });
    expect(await one.rows()).toEqual(['FULFILLED 250', 'FULFILLED 250']);
    expect(statesOf(await one.refund({ made: true }))).toEqual(['REFUNDED', 'REFUNDED']);
  });

  it('waits for a till that redeems its code at this moment', async () => {
    const one = (await stage.selling()).order();
    await one.issue();
    const [rid] = await one.rids();
    const { refund } = await stage.services.order.database.transaction(async (tx) => {
      await stage.services.order.orders.lock(tx, rid!);
      await tx.query(`UPDATE code SET state = 'REDEEMED' WHERE owner = $1`, [rid]);
      const started = one.refund();
      const waiting = `SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'transactionid'`;
      await eventually(async () => expect(await stage.sql(waiting)).not.toEqual([]));
      return { refund: started };
    });
    expect(await refund).toMatchObject({ status: 409, state: 'REDEEMED' });
  });

  it.each([
    ['a pre-order', true, ['CLOSED 0']],
    ['an order that has not come yet', false, []],
  ])('keeps a late issue from selling %s', async (_, isPreOrdered, rows) => {
    const one = (await stage.selling()).order();
    if (isPreOrdered) await one.preOrder();
    expect((await one.refund()).state).toBe('CANCELLED');
    expect(await one.issue()).toMatchObject({ state: 'CANCELLED', vouchers: [] });
    await eventually(async () => expect(await one.rows()).toEqual(rows));
  });
});

describe('a callback', () => {
  it('follows the response ISSUING, is signed, and is repeated until the partner accepts it', async () => {
    const { order, partner } = await stage.selling();
    const one = order();
    await one.preOrder();
    stage.receiver.answer = async () => (one.callbacks().length === 1 ? 500 : 200);
    expect((await stage.whileLocked(one.id, () => one.issueOnce())).state).toBe('ISSUING');
    // The response to this call may get lost, so the promised callback must still come.
    const issued = await one.issue();
    await eventually(() => expect(one.callbacks()).toEqual([issued, issued]));
    const { headers, body } = stage.receiver.received.findLast((callback) => callback.body.includes(one.id))!;
    const signature = String(headers['x-signature']);
    expect(isSignedBy(partner.secret, { method: 'POST', path: '/callbacks', body: body.toString(), signature })).toBe(
      true,
    );
    await eventually(async () =>
      expect(await stage.sql('SELECT FROM partner_task WHERE order_id = $1', one.id)).toEqual([]),
    );
  });

  it.each([
    ['ISSUED', 0, ['FULFILLED 250']],
    ['FAILED', issueMaxSeconds + 1, ['CLOSED 0']],
  ])('tells of an order whose request has died: %s after %i s', async (state, seconds, rows) => {
    const one = (await stage.selling()).order();
    await one.preOrder();
    await stage.sql(
      `WITH asked AS (UPDATE partner_order SET state = 'ISSUING', asked_at = now() - make_interval(secs => $2)
         WHERE order_id = $1 RETURNING partner, order_id)
       INSERT INTO partner_task (partner, order_id, next_attempt_at) SELECT *, now() FROM asked`,
      one.id,
      seconds,
    );
    await eventually(() => expect(one.callbacks()).toMatchObject([{ state }]));
    expect(await one.rows()).toEqual(rows);
  });

  it('tells that a till has redeemed a code, and that staff have replaced or refunded one', async () => {
    const one = (await stage.selling()).order(3);
    const [first, second, third] = (await one.issue()).vouchers;
    const latest = (vouchers: object) => eventually(() => expect(one.callbacks().at(-1)).toMatchObject({ vouchers }));
    const staff = { actor: merchant, key: 'k', reason: 'lost' };
    await stage.redeem(first.code);
    await latest([{ state: 'REDEEMED' }, second, third]);
    const { reissued } = await stage.request('reissue-codes', { ...staff, rid: second.orderId, codes: [second.code] });
    await latest([{}, { code: reissued.codes[0], state: 'ISSUED' }, third]);
    await stage.request('refund-order', { ...staff, rid: third.orderId, units: 'sell' });
    await latest([{}, {}, { state: 'REFUNDING' }]);
    const made = await one.refund({ codes: [second.code, third.code], made: true });
    expect(statesOf(made)).toEqual(['REDEEMED', 'REFUNDED', 'REFUNDED']);
  });

  it('says what is left to return after a partial refund, whose own report is still awaited', async () => {
    const one = (await stage.selling()).order(1);
    const [{ orderId: rid, refundable }] = (await one.issue()).vouchers;
    const part = { ...refundable, amount: 100 };
    await stage.request('refund-order', {
      actor: merchant,
      key: 'k',
      reason: 'late',
      rid,
      amount: part,
    });
    const rest = { ...refundable, amount: refundable.amount - 100 };
    expect((await one.refund()).vouchers).toMatchObject([{ state: 'REFUNDING', refundable: rest }]);
    expect((await one.refund({ made: true })).vouchers).toMatchObject([{ state: 'REFUNDED', refundable: rest }]);
    const { orders } = await stage.services.order.service.client.request('describe-orders', {
      rids: [rid],
      actor: null,
    });
    const { money, refunds } = orders[0]!;
    expect(money).toMatchObject({ returned: rest, waiting: part });
    const report = {
      actor: merchant,
      path: { id: rid },
      body: { state: 'refunded', reference: one.id, refundId: refunds[0]!.id },
    } as const;
    expect(await stage.request('reportMoney', callOf(report))).toMatchObject({ state: 'RELEASED', refunds: [] });
  });

  it('is followed by another one if a code is redeemed while it is under way', async () => {
    const one = (await stage.selling()).order(2);
    const [first, second] = codesOf(await one.issue()) as [string, string];
    stage.receiver.answer = async ({ body }) => {
      if (body.includes(one.id)) await stage.redeem(second);
      return 200;
    };
    await stage.redeem(first);
    await eventually(() => expect(one.callbacks().map(statesOf)).toContainEqual(['REDEEMED', 'REDEEMED']));
  });
});
