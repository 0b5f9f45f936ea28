import { randomUUID } from 'node:crypto';

import { expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { partnerClient } from '../partner.client.js';
import { Counter, gbp, patience } from './counter.js';
import { holdNew, release } from './order-seeds.js';
import type { Ordered, Scene } from './scene.js';

/** Creates payments that a shop has taken itself, and refunds that only the shop can make. */
export async function shopMoneySeeds(scene: Scene): Promise<void> {
  const shop = await Counter.open(scene, 'shop-money', [{ quota: 20 }]);
  const report = ({ id, buyer }: Ordered, state: string, more: object = {}) =>
    scene.act('merchant', 'POST', `/orders/${id}/money`, { state, reference: `till-${buyer.accountId}`, ...more });
  const paid = async (name: string, more: object = {}, at = shop): Promise<Ordered> => {
    const order = await at.order(name, [2]);
    await report(order, 'captured', more);
    return shop.untilListed(order);
  };
  const reportRefund = async (order: Ordered): Promise<void> => {
    const { refunds } = await scene.act('merchant', 'GET', `/orders/${order.id}`);
    await report(order, 'refunded', { refundId: refunds[0].id });
  };
  await paid('shop-paid');
  await paid('shop-paid-less', { paid: gbp(400) });
  // In a sale of their own, because the audit has no verdict while a refund waits.
  const slow = await Counter.open(scene, 'waiting-shop', [{}]);
  await slow.requestRefund(await paid('shop-part-waits', {}, slow), { amount: gbp(100) });
  await slow.requestRefund(await paid('shop-refund-waits', {}, slow), { units: 'sell' });
  const part = await paid('shop-part-returned');
  await shop.requestRefund(part, { items: shop.items([1]) });
  await reportRefund(part);
  const whole = await paid('shop-refunded');
  await report(whole, 'refunded');
  await whole.buyer.until(whole.id, ['RELEASED']);
  const twice = await shop.buy('paid-twice');
  await report(twice, 'captured');
  await reportRefund(twice);
}

/** Creates orders of sales partners in every state, and a partner that was removed. */
export async function partnerSeeds(scene: Scene): Promise<void> {
  const skuId = 'partner-voucher';
  const slowSkuId = 'waiting-partner-voucher';
  await Counter.open(scene, 'partners', [{ skuId, kind: 'voucher', quota: 10 }]);
  // For the orders that are under way, so that the audit of the first sale has a verdict.
  await Counter.open(scene, 'waiting-partner', [{ skuId: slowSkuId, kind: 'voucher', quota: 3 }]);
  const mall = await connect(scene, 'mall', { skuIds: [skuId, slowSkuId] });
  const issue = async (call: typeof mall, id: string, quantity = 1, sku = skuId): Promise<string[]> => {
    const vouchers: { orderId: string; code: string }[] = await eventually(async () => {
      const response = await call('POST', `${id}/issue`, {
        skuId: sku,
        quantity,
        buyer: id,
        paid: gbp(200 * quantity),
      });
      if (response.state !== 'ISSUED') throw new Error(`${id} is ${response.state}`);
      return response.vouchers;
    }, patience);
    const { rid, account } = await scene.untilFound(
      'SELECT rid, account_id AS account FROM orders.orders WHERE rid = $1',
      [vouchers[0]!.orderId],
    );
    scene.name(id, { buyer: scene.api.buyer(account), id: rid });
    return vouchers.map(({ code }) => code);
  };
  await issue(mall, 'partner-issued', 2);
  await scene.act('merchant', 'POST', '/codes/redeem', { codes: await issue(mall, 'partner-redeemed') });
  await mall('POST', 'partner-refunding/refund', { codes: await issue(mall, 'partner-refunding', 1, slowSkuId) });
  await mall('POST', 'partner-refunded/refund', { codes: await issue(mall, 'partner-refunded'), made: true });
  await mall('PUT', 'partner-pre-ordered', { skuId, quantity: 1 });
  await mall('PUT', 'partner-refused', { skuId, quantity: 50 });
  await mall('POST', 'partner-failed/issue', { skuId: 'unknown', quantity: 1 });
  await mall('POST', 'partner-cancelled/refund', {});
  await scene.untilFound(`SELECT FROM orders.partner_order WHERE state = 'REFUSED'`);

  const away = await connect(scene, 'away', { skuIds: [skuId], callbackUrl: scene.listener.url('away') });
  await scene.act('merchant', 'POST', '/codes/redeem', { codes: await issue(away, 'partner-not-told') });
  await scene.untilFound('SELECT FROM orders.partner_task WHERE last_error IS NOT NULL');
  await holdNew(scene, 'orders.code_claim', 'next_attempt_at');
  await mall('POST', 'partner-issuing/issue', { skuId: slowSkuId, quantity: 1 });
  await scene.untilFound(
    `SELECT FROM orders.partner_order p JOIN orders.code_claim c ON c.rid = ANY (p.rids) WHERE p.order_id = 'partner-issuing'`,
  );
  await release(scene);
  await connect(scene, 'removed', { skuIds: [skuId] });
  await scene.act('merchant', 'DELETE', '/partners/removed', undefined, 204);
}

/** Connects a partner. Returns a function for its signed calls. */
async function connect(scene: Scene, name: string, terms: object) {
  const { secret } = await scene.act('merchant', 'PUT', `/partners/${name}`, terms);
  scene.names.partnerSecrets[name] = secret;
  return partnerClient(scene.api, name, secret);
}

/** Creates payments at Alipay and WeChat Pay: open, captured, and refunded in part and wholly. */
export async function walletSeeds(scene: Scene): Promise<void> {
  const shop = await Counter.open(scene, 'wallets', [{ price: { amount: 12_900, currency: 'CNY' } }]);
  const open = async (name: string, provider: string) => {
    const order = await shop.order(name);
    const { paymentId } = expectStatus(201, await order.buyer.startPayment(order.id, randomUUID(), provider));
    const page = await scene.api.call('POST', `/v1/payments/${paymentId}/page`, { body: { provider } });
    const { way } = expectStatus(200, page);
    // Alipay's address leads to its checkout; the QR code of WeChat Pay names it.
    return { order, checkout: way.kind === 'code' ? way.text : (await fetch(way.url)).url };
  };
  const pay = async (name: string, provider: string): Promise<Ordered> => {
    const { order, checkout } = await open(name, provider);
    if ((await order.buyer.settle(checkout, { outcome: 'capture' })) !== 202) throw new Error(`${provider} refused`);
    return shop.untilListed(order);
  };
  for (const provider of ['alipay', 'wechat-pay']) {
    await open(`${provider}-open`, provider);
    await pay(`${provider}-paid`, provider);
    await shop.refund(await pay(`${provider}-part-returned`, provider), { amount: { amount: 900, currency: 'CNY' } });
    await shop.refund(await pay(`${provider}-refunded`, provider), { units: 'sell' });
  }
}

/** Creates webhooks of a second merchant, with refused events: one accepted later, one waiting, and one skipped. */
export async function webhookSeed(scene: Scene): Promise<void> {
  const { listener } = scene;
  const save = (name: string, url: string, types?: string[]) =>
    scene.act('operator', 'PUT', `/webhooks/${name}?merchantId=m-shop`, { url, types });
  await save('order-system', listener.url('busy-once'));
  await save('waits', listener.url('away'), ['order.paid']);
  await save('skips', listener.url('away'), ['sale.opened']);
  const saleId = await scene.sale('With webhooks', [{}], { merchantId: 'm-shop' });
  await eventually(() => scene.buy(saleId, 'willa'), patience);
  const failure = (name: string, state: string) =>
    scene.untilFound('SELECT FROM fulfilment.webhook_failure WHERE name = $1 AND state = $2', [name, state]);
  await failure('skips', 'WAITING');
  await scene.sql.query(
    `UPDATE fulfilment.event SET at = at - interval '4 days' WHERE type = 'sale.opened' AND subject = $1`,
    [saleId],
  );
  await failure('skips', 'SKIPPED');
  await failure('waits', 'WAITING');
  await failure('order-system', 'ACCEPTED');
}

/** Creates the merchant's files with orders: complete in each format, waiting, and failed. */
export async function orderFileSeed(scene: Scene): Promise<void> {
  const start = async (format: string): Promise<string> =>
    (await scene.act('merchant', 'POST', '/order-exports', { format, saleId: scene.names.sales['parcels'] }, 202)).id;
  for (const format of ['csv', 'xlsx'])
    await scene.untilFound(`SELECT FROM fulfilment.order_export WHERE export_id = $1 AND state = 'DONE'`, [
      await start(format),
    ]);
  await holdNew(scene, 'fulfilment.order_export', 'next_attempt_at');
  // A file fails only if it grows too large.
  await scene.sql.query(
    `UPDATE fulfilment.order_export SET state = 'FAILED', problem = 'The file has too many rows.' WHERE export_id = $1`,
    [await start('xlsx')],
  );
  await start('csv');
  await release(scene);
}
