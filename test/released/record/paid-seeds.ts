import { expectStatus } from '../../support/api.js';
import { exportOf } from '../exports.js';
import { Counter, gbp } from './counter.js';
import { holdNew, release } from './order-seeds.js';
import type { Scene } from './scene.js';

const mug = { title: 'Mug', quota: 30 };
const teapot = { title: 'Teapot', price: gbp(1_000) };
const voucher = { title: 'Voucher', kind: 'voucher', price: gbp(500), quota: 14 };

/** Creates parcels after every step, and refunds of orders whose goods have left. */
export async function parcelSeeds(scene: Scene): Promise<void> {
  const shop = await Counter.open(scene, 'parcels', [mug, teapot], { recipient: 'address' });
  await shop.buy('to-ship', [2, 1]);
  const withoutAddress = await shop.order('without-address', [1], null);
  await scene.act('merchant', 'POST', `/orders/${withoutAddress.id}/money`, { state: 'captured', reference: 'till-1' });
  await shop.untilListed(withoutAddress);
  await shop.parcel(await shop.buy('packed'), 'packed');
  await shop.notify(await shop.parcel(await shop.buy('shipped', [2, 1]), 'shipped', 'T-1'));
  await shop.parcel(await shop.buy('shipped-undoable'), 'shipped', 'T-2');
  await shop.notify(await shop.parcel(await shop.buy('delivered'), 'delivered', 'T-3'));
  const two = await shop.parcel(await shop.buy('two-parcels', [2, 1]), 'shipped', 'T-4', 'T-5');
  await shop.parcel(two, 'delivered', 'T-4');
  await shop.handOver(await shop.buy('handed-over', [2]));
  await shop.handOver(await shop.parcel(await shop.buy('shipped-and-handed-over'), 'shipped', 'T-6'));
  await shop.refund(await shop.parcel(await shop.buy('shipped-then-refunded', [2]), 'shipped', 'T-7'), {
    units: 'missing',
  });
  await shop.refund(await shop.buy('refunded'), { units: 'sell' });
  await shop.refund(await shop.buy('refunded-as-missing'), { units: 'missing' });

  const undone = await shop.parcel(await shop.buy('shipping-undone'), 'shipped', 'T-8');
  await shop.parcel(undone, 'undo');
  await scene.untilFound("SELECT FROM orders.move WHERE rid = $1 AND kind = 'undone'", [undone.id]);
  // The order service has not heard of this undo yet.
  const doubted = await shop.parcel(await shop.buy('shipping-undone-in-doubt'), 'shipped', 'T-9');
  await holdNew(scene, 'fulfilment.shipment_doubt', 'check_at');
  await shop.parcel(doubted, 'undo');
  await release(scene);
}

/** Creates orders that were shipped before their sale was withdrawn, or before their money went back at the provider. */
export async function goneGoodsSeeds(scene: Scene): Promise<void> {
  const withdrawn = await Counter.open(scene, 'withdrawn-after-shipping', [mug]);
  await withdrawn.parcel(await withdrawn.buy('withdrawn-shipped'), 'shipped', 'W-1');
  const open = await withdrawn.buy('withdrawn-not-shipped');
  await scene.act('operator', 'POST', `/sales/${withdrawn.saleId}/withdraw`);
  await open.buyer.until(open.id, ['RELEASED']);

  const shop = await Counter.open(scene, 'chargeback', [{ ...mug, quota: 3 }]);
  const order = await shop.parcel(await shop.buy('shipped-then-refunded-at-provider'), 'delivered', 'C-1');
  const [payment] = await scene.sandbox.statement(shop.saleId);
  await scene.sandbox.refund(payment!.paymentId, 'from-the-dashboard', payment!.amount.amount);
  await order.buyer.until(order.id, ['RELEASED']);
}

/** Creates a dispute in every state. The sandbox provider has no disputes, so it uses SQL. */
export async function disputeSeed(scene: Scene): Promise<void> {
  const shop = await Counter.open(scene, 'disputes', [mug]);
  for (const state of ['inquiry', 'open', 'won', 'lost']) {
    const { buyer, id } = await shop.buy(`dispute-${state}`);
    const { payment_id: paymentId } = await scene.untilFound(
      `INSERT INTO orders.dispute (payment_id, state, read_at)
       SELECT payment_id, $2, now() FROM orders.payment WHERE rid = $1 RETURNING payment_id`,
      [id, state],
    );
    if (state !== 'lost') continue;
    await scene.sandbox.refund(paymentId, 'lost-dispute', 250);
    await buyer.until(id, ['RELEASED']);
  }
}

/** Creates a lost dispute at Stripe, and one that the bank has reversed, and keeps the export. */
export async function chargebackSeed(scene: Scene): Promise<void> {
  const { stripe } = scene;
  const shop = await Counter.open(scene, 'chargebacks', [mug]);
  const lose = async (name: string): Promise<string> => {
    const order = await shop.order(name);
    const { redirectUrl } = expectStatus(201, await order.buyer.startPayment(order.id, undefined, 'stripe'));
    const { paymentId } = stripe.press(redirectUrl, 'capture')!;
    await shop.untilListed(order);
    await stripe.dispute(paymentId);
    await stripe.decideDispute(paymentId, 'lost');
    await order.buyer.until(order.id, ['RELEASED']);
    return paymentId;
  };
  await lose('charged-back');
  const paymentId = await lose('chargeback-reversed');
  await stripe.reverseDispute(paymentId);
  await scene.untilFound('SELECT FROM orders.refund WHERE payment_id = $1 AND reinstated > 0', [paymentId]);
  // The first poll may come only after the recording.
  await scene.sql.query(`INSERT INTO orders.dispute_poll VALUES ('stripe', now()) ON CONFLICT DO NOTHING`);
  scene.exports['chargebacks'] = await exportOf(scene.api, shop.saleId);
}

/** Creates refunds of a part of the money, and orders with a voucher and goods. */
export async function partialRefundSeeds(scene: Scene): Promise<void> {
  const shop = await Counter.open(scene, 'refunds', [mug, teapot, voucher]);
  const byItem = (...quantities: number[]) => ({ items: shop.items(quantities) });
  await shop.refund(await shop.buy('refunded-by-amount', [2]), { amount: gbp(100) });
  await shop.refund(await shop.buy('refunded-by-item', [3, 1]), byItem(1, 1));
  const twice = await shop.refund(await shop.buy('refunded-twice', [3]), byItem(1));
  await shop.refund(twice, { amount: gbp(50) });
  await shop.parcel(await shop.refund(await shop.buy('refunded-by-item-then-shipped', [3]), byItem(1)), 'shipped');
  await shop.refund(await shop.parcel(await shop.buy('shipped-then-refunded-by-item', [3]), 'shipped'), byItem(1));
  const rest = await shop.refund(await shop.buy('refunded-by-item-then-wholly', [3]), byItem(1));
  await shop.refund(rest, { units: 'sell' });

  const mixed = async (name: string, vouchers = 1) => {
    const order = await shop.buy(name, [1, 0, vouchers]);
    await shop.codesOf(order);
    return order;
  };
  await mixed('voucher-and-goods');
  await shop.parcel(await mixed('voucher-and-goods-shipped'), 'shipped', 'V-1');
  await shop.refund(await mixed('voucher-refunded-by-item', 2), byItem(0, 0, 1));
  await shop.refund(await mixed('goods-refunded-beside-voucher'), byItem(1));
  await shop.redeem(await shop.buy('one-of-two-redeemed', [0, 0, 2]));
  await shop.refund(await shop.redeem(await shop.buy('redeemed-then-refunded', [0, 0, 1])), { units: 'sell' });

  // In a sale of its own, because the audit has no verdict while a refund waits.
  const slow = await Counter.open(scene, 'waiting-refund', [mug]);
  const waiting = await slow.buy('refund-by-item-waits', [2]);
  await holdNew(scene, 'orders.refund', 'next_attempt_at');
  await slow.requestRefund(waiting, { items: slow.items([1]) });
  await release(scene);

  // The support may change only some orders a day, so its changes are counted.
  const unpaid = await shop.order('cancelled-by-support');
  await scene.act('support', 'POST', `/orders/${unpaid.id}/cancel`, { reason: 'the buyer called' }, 202);
  await unpaid.buyer.until(unpaid.id, ['RELEASED']);
}

/** Creates orders that are paid at the counter: waiting, collected, and collected with missing units. */
export async function pickupSeeds(scene: Scene): Promise<void> {
  const terms = { payment: 'at-pickup', collectBy: '2099-01-02T00:00:00.000Z', recipient: 'contact' };
  const shop = await Counter.open(scene, 'pickup', [mug, teapot], terms);
  await shop.order('pickup-waits', [2]);
  await shop.handOver(await shop.order('pickup-collected', [2]), { reference: 'till-1' });
  const short = await shop.order('pickup-with-missing', [3, 1]);
  const reference = { token: scene.api.as('m-test', 'merchant'), body: { reference: 'shop-17' } };
  expectStatus(200, await scene.api.call('PUT', `/v1/reservations/${short.id}/reference`, reference));
  const { orderId } = await shop.handOver(short, { reference: 'till-2', missing: shop.items([1, 1]) });
  await shop.untilListed(scene.name('pickup-rest', { buyer: short.buyer, id: orderId }));
}

/** Creates gift cards with PINs. The unsold ones move to another sale, which sells one. */
export async function pinSeeds(scene: Scene): Promise<void> {
  const old = await Counter.open(scene, 'cards', [{ ...voucher, quota: 4 }], { codeFile: 'with-pins' });
  await old.codesOf(await old.buy('card-with-pin'));
  await old.redeem(await old.buy('card-with-pin-redeemed'));
  await old.close();
  const next = await Counter.draft(scene, 'moved-cards', [{ ...voucher, quota: 2 }], { codeFile: 'none' });
  const to = { saleId: next.saleId, itemId: `${next.saleId}-1` };
  await scene.act('merchant', 'POST', `/sales/${old.saleId}/items/${old.saleId}-1/codes/move`, { to });
  await next.approve();
  await next.codesOf(await next.buy('moved-card'));
}

/** Creates an ended sale whose orders were shipped, handed over, redeemed and refunded, and keeps its export. */
export async function exportSeed(scene: Scene): Promise<void> {
  const shop = await Counter.open(scene, 'exported', [mug, { ...voucher, quota: 4 }], { recipient: 'address' });
  await shop.parcel(await shop.buy('exported-shipped', [2]), 'shipped', 'E-1', 'E-2');
  await shop.handOver(await shop.buy('exported-handed-over'));
  await shop.parcel(await shop.redeem(await shop.buy('exported-voucher-and-goods', [1, 1])), 'shipped', 'E-3');
  await shop.refund(await shop.buy('exported-refunded-by-amount'), { amount: gbp(100) });
  const byItem = await shop.buy('exported-refunded-by-item', [3, 2]);
  await shop.codesOf(byItem);
  await shop.refund(byItem, { items: shop.items([1, 1]) });
  await shop.refund(await shop.parcel(await shop.buy('exported-shipped-then-refunded'), 'shipped', 'E-4'), {
    units: 'missing',
  });
  await shop.refund(await shop.buy('exported-refunded'), { units: 'sell' });
  await shop.close();
  scene.exports['exported'] = await exportOf(scene.api, shop.saleId);
}
