import { expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { never, skuOf, type Scene } from './scene.js';

/** Creates orders with every possible end, and their payments. */
export async function orderSeeds(scene: Scene): Promise<void> {
  const { sql } = scene;
  const id = await scene.sale('Every end', [{ quota: 30, perAccount: 5 }, { quota: 5 }], { limits: { perAccount: 9 } });
  await scene.buy(id, 'ada', { quantity: 2 });
  const declined = await scene.order(id, 'ben');
  await scene.settle(declined, 'decline');
  const cancelled = await scene.order(id, 'cem');
  expectStatus(202, await cancelled.buyer.cancel(cancelled.id));
  const late = await scene.order(id, 'dora');
  expectStatus(201, await late.buyer.startPayment(late.id));
  await scene.endTimeToPay(late);

  await scene.act('operator', 'PUT', '/inventory/every-end-2', { units: 0 });
  const unavailable = await scene.reserve(id, 'emil', { item: 2 });

  const given = await scene.park(id, 'fay');
  await scene.act('operator', 'POST', `/dead-letters/${given.letterId}/discard`, { reason: 'a test account' });
  const replayed = await scene.park(id, 'gus');
  await scene.act('operator', 'POST', `/dead-letters/${replayed.letterId}/replay`);
  await replayed.buyer.until(replayed.id, ['ORDERED']);
  for (const order of [declined, cancelled, late, unavailable, given]) await order.buyer.until(order.id, ['RELEASED']);

  // A payment that expires at the provider before the payment window ends.
  const short = await scene.sale('Short time to pay', [{}], { paymentWindowSeconds: 4 });
  const expiring = await scene.order(short, 'hana');
  expectStatus(201, await expiring.buyer.startPayment(expiring.id));
  await sql.query('UPDATE orders.orders SET pay_by = $2 WHERE rid = $1', [expiring.id, never]);
  await scene.untilFound(`SELECT FROM orders.payment WHERE rid = $1 AND state = 'EXPIRED'`, [expiring.id]);
}

/** Creates payments that arrive after the order was closed. They are refunded, or get their units again if any are free. */
export async function latePaymentSeeds(scene: Scene): Promise<void> {
  const late = async (title: string, latePayment: string, captureAfterCloseMs: number): Promise<string> => {
    await scene.sandbox.misbehave({ captureAfterClose: 1, captureAfterCloseMs });
    const saleId = await scene.sale(title, [{ quota: 1 }], { latePayment });
    const order = await scene.order(saleId, `slow-${latePayment}-${captureAfterCloseMs}`);
    expectStatus(201, await order.buyer.startPayment(order.id));
    await scene.endTimeToPay(order);
    await order.buyer.until(order.id, ['RELEASED']);
    return saleId;
  };
  const ended = (saleId: string, state: string) =>
    scene.untilFound('SELECT FROM orders.reacquisition WHERE sale_id = $1 AND state = $2', [saleId, state]);
  await late('Late money goes back', 'refund', 100);
  await ended(await late('Late money buys', 'reacquire', 100), 'REACQUIRED');
  const sold = await late('Late money finds nothing', 'reacquire', 5_000);
  // The unit is back in Redis a moment after the order was released.
  await eventually(() => scene.order(sold, 'quick'));
  await ended(sold, 'REFUNDED');
  await holdNew(scene, 'orders.reacquisition', 'next_attempt_at');
  await ended(await late('Late money waits', 'reacquire', 100), 'WAITING');
  await release(scene);
  await scene.sandbox.misbehave({});
}

/** Creates redemption codes in every state: free, issued, redeemed, replaced, and owed. */
export async function codeSeeds(scene: Scene): Promise<void> {
  const { api } = scene;
  const vouchers = async (title: string, codes: string[], onRefund = 'burn'): Promise<string> => {
    const sku = { skuId: skuOf(title), kind: 'voucher', quota: Math.min(3, codes.length) };
    const { id } = await scene.act('merchant', 'POST', '/sales', api.saleInput([sku], { title, closesAt: never }), 201);
    const options = { token: api.as('m-test', 'merchant'), headers: { 'content-type': 'text/csv' } };
    const body = ['code', ...codes, ''].join('\n');
    expectStatus(200, await api.call('POST', `/v1/admin/sales/${id}/items/${id}-1/codes`, { ...options, body }));
    await scene.act('merchant', 'PUT', `/sales/${id}/items/${id}-1/code-pool`, { onRefund });
    await scene.act('merchant', 'POST', `/sales/${id}/submit`);
    await scene.act('approver', 'POST', `/sales/${id}/approve`);
    await scene.untilFound(`SELECT FROM promotion.sale WHERE id = $1 AND state = 'ARMED'`, [id]);
    return id;
  };
  const many = await vouchers('Vouchers', ['one-1111', 'two-2222', 'three-3333', 'four-4444', 'five-5555']);
  const owner = await scene.buy(many, 'vera', { quantity: 2 });
  await owner.buyer.until(owner.id, ['FULFILLED']);
  const { codes } = expectStatus(200, await api.call('GET', `/v1/orders/${owner.id}`, { token: owner.buyer.token }));
  await scene.act('merchant', 'POST', `/orders/${owner.id}/codes/redeem`, { codes: [codes[0]] });
  await scene.actOnce(`/orders/${owner.id}/codes/reissue`, { codes: [codes[1]], reason: 'mistyped' });

  await scene.buy(await vouchers('Resold vouchers', ['last-9999'], 'return'), 'vito');

  const owed = await vouchers('Owed vouchers', ['owed-1111', 'owed-2222']);
  const taken = await vouchers('Withdrawn vouchers', ['gone-1111', 'gone-2222']);
  await holdNew(scene, 'orders.code_claim', 'next_attempt_at');
  await scene.buy(owed, 'vic');
  const refunded = await scene.buy(taken, 'vin');
  await release(scene);
  await scene.act('operator', 'POST', `/sales/${taken}/withdraw`);
  await refunded.buyer.until(refunded.id, ['RELEASED']);
  await scene.sql.query('UPDATE orders.code_claim SET next_attempt_at = clock_timestamp() WHERE rid = $1', [
    refunded.id,
  ]);
  await scene.untilFound(`SELECT FROM orders.code_claim WHERE rid = $1 AND state = 'VOID'`, [refunded.id]);
}

/** Makes new rows of a table due in the far future, so that their work stays pending. */
export async function holdNew({ sql }: Scene, table: string, column: string): Promise<void> {
  await sql.query(`
    CREATE OR REPLACE FUNCTION public.hold_${column}() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN NEW.${column} := '${never}'; RETURN NEW; END $$;
    CREATE TRIGGER hold BEFORE INSERT ON ${table} FOR EACH ROW EXECUTE FUNCTION public.hold_${column}()`);
}

/** Ends the effect of `holdNew` for new rows. Earlier rows stay pending. */
export async function release({ sql }: Scene): Promise<void> {
  const { rows } = await sql.query<{ name: string }>(
    `SELECT proname AS name FROM pg_proc WHERE pronamespace = 'public'::regnamespace AND proname LIKE 'hold_%'`,
  );
  for (const { name } of rows) await sql.query(`DROP FUNCTION public.${name}() CASCADE`);
}
