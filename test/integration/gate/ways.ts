import { reacquiredId, type SaleDocument, type SellingWay } from '@floodgate/contracts';
import { Jobs } from '@floodgate/platform';
import { eventually, neverStopping } from '@floodgate/platform/testing';
import { expect } from '@jest/globals';
import { PaymentWebhookHandler } from '../../../apps/order/src/payment/race/payment-webhook-handler.js';
import { Dispatcher } from '../../../apps/order/src/queue/dispatch/dispatcher.js';
import { RaffleJob } from '../../../apps/order/src/raffle/raffle.job.js';
import { paymentWebhook } from '../../../apps/order/src/support/payment-webhook.js';
import { chain } from '../../../apps/order/src/support/raffle-harness.js';
import type { GateScene } from './gate-scene.js';

/** Lets the buyer's turn come, and returns whether they were served. It can be repeated. */
type Turn = () => Promise<boolean>;

interface Way {
  terms?: () => Partial<SaleDocument>;
  /** Returns null if the buyer is refused. */
  ask(scene: GateScene): Promise<Turn | null>;
}

const orderSql = `SELECT FROM orders WHERE sale_id = $1 AND state <> 'CLOSED'`;
const grantSql = `SELECT FROM queue_grant WHERE sale_id = $1 UNION ALL ${orderSql}`;

export const ways: Record<SellingWay, Way> = {
  direct: {
    async ask(scene) {
      const entryToken = (await scene.call('createEntryToken', {})).json.token;
      const { status } = await eventually(async () => {
        const response = await scene.call('createReservation', { entryToken, items: scene.items });
        expect(response.json.reason ?? '').not.toMatch(/^reservation-(?:unavailable|outcome-unknown)$/);
        return response;
      });
      return status === 202 ? () => scene.until(orderSql).then(() => true) : null;
    },
  },
  shop: {
    terms: () => ({ firstCome: true }),
    async ask(scene) {
      const { status } = await eventually(async () => {
        const response = await scene.placeShopOrder();
        expect(response.json.reason ?? '').not.toMatch(/^(?:reservation-unavailable|shop-order-not-stored)$/);
        return response;
      });
      return status === 200 ? () => scene.has(orderSql) : null;
    },
  },
  queue: {
    ask: (scene) =>
      queueUp(scene, grantSql, async () => (await scene.call('putQueueEntry', { items: scene.items })).status < 300),
  },
  raffle: {
    terms: () => ({
      mode: 'lottery',
      entriesCloseAtMs: Date.now() + 300_000,
      drawTerms: { delaySeconds: 0, chain },
    }),
    async ask(scene) {
      if ((await scene.call('enterRaffle', { itemId: scene.items[0].itemId })).status >= 300) return null;
      return async () => {
        const job = scene.at.service.get(RaffleJob);
        await scene.has('UPDATE sale SET entries_close_at_ms = opens_at_ms + 1 WHERE sale_id = $1');
        await eventually(async () => {
          await job.run(neverStopping);
          expect(await scene.has('SELECT FROM raffle WHERE sale_id = $1 AND drawn_at IS NOT NULL')).toBe(true);
        });
        await job.run(neverStopping);
        return scene.has(orderSql);
      };
    },
  },
  partner: {
    async ask(scene) {
      const order = scene.partnerOrder();
      if ((await order.preOrder()).state === 'REFUSED') return null;
      return async () => (await order.issue()).state === 'ISSUED';
    },
  },
  'late-payment': { terms: () => ({ latePayment: 'reacquire' }), ask: letOrderExpire },
};

/** A pause in the order service keeps the buyer waiting until their turn. */
async function queueUp(scene: GateScene, servedSql: string, join: () => Promise<boolean>): Promise<Turn | null> {
  await scene.has(`UPDATE sale SET state = 'PAUSED' WHERE sale_id = $1`);
  if (!(await join())) return null;
  await scene.until(`SELECT FROM queue WHERE sale_id = $1 AND phase = 'ranked' AND is_enforced AND priced_version > 0`);
  const dispatcher = scene.at.service.get(Dispatcher);
  return async () => {
    // Waits out any round that the queue's job began before the obstacle, because that one has the old block list.
    await dispatcher.dispatch(scene.sale.saleId);
    await scene.has(`UPDATE sale SET state = 'ARMED' WHERE sale_id = $1`);
    await dispatcher.dispatch(scene.sale.saleId);
    return scene.has(servedSql);
  };
}

async function letOrderExpire(scene: GateScene): Promise<Turn> {
  const { at, sale, buyer, stage } = scene;
  const old = at.reserved(sale, buyer);
  await at.database.transaction((tx) => at.purchaseService.place(tx, sale.saleId, 0, [old.reservation]));
  const { paymentId } = await at.payment(old);
  await scene.has('UPDATE orders SET pay_by = clock_timestamp() WHERE sale_id = $1');
  await eventually(async () => {
    await at.service.get(Jobs).run('sweeper');
    expect(await at.state(old)).toBe('CLOSED payment-timeout');
  });
  return async () => {
    at.provider.settle(paymentId, 'captured');
    await at.service.get(PaymentWebhookHandler).handle('sandbox', paymentWebhook(old, paymentId, 'captured'));
    const rid = reacquiredId(sale.saleId, sale.ridSecret, buyer, old.rid);
    // A retry shows that the payment is being held only if the gate is shut. Otherwise, the lane may just not be ready yet.
    const isShut = !scene.isSelling;
    return eventually(async () => {
      const isDecided = await scene.has(
        `SELECT FROM reacquisition WHERE sale_id = $1 AND (state <> 'WAITING' OR (${isShut} AND attempts > 1))`,
      );
      const isReserved = (await stage.services.redis.hexists(stage.services.keys(sale).resv, rid)) === 1;
      expect(isDecided || isReserved).toBe(true);
      return isReserved;
    });
  };
}
