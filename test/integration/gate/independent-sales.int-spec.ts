import { eventually, gate } from '@floodgate/platform/testing';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import type { Gateway } from '../../../apps/gateway/src/testing/gateway-fixture.js';
import { GrantSender } from '../../../apps/order/src/queue/dispatch/grant-sender.js';
import { QueueStore } from '../../../apps/order/src/queue/state/queue.store.js';
import { EnterRaffle } from '../../../apps/order/src/raffle/enter-raffle.js';
import { PlaceWinnersOrders } from '../../../apps/order/src/raffle/place-winners-orders.js';
import { holdLock } from '../../../apps/order/src/support/locked-lane.js';
import { PartnerStage } from '../partner/partner-stage.js';
import { GateScene, startGatewayFor } from './gate-scene.js';
import { ways } from './ways.js';

let stage: PartnerStage;
let gateway: Gateway;
beforeAll(async () => {
  stage = await PartnerStage.start();
  gateway = await startGatewayFor(stage);
});
afterEach(() => void jest.restoreAllMocks());
afterAll(async () => {
  await gateway?.close();
  await stage?.stop();
});

const orderSql = 'SELECT FROM orders WHERE sale_id = $1';
const closeEntriesSql = 'UPDATE sale SET entries_close_at_ms = opens_at_ms + 1 WHERE sale_id = $1';

/** A sale with one entry. Selling is stopped, so that only the service's own jobs can serve it later. */
async function entered(way: 'queue' | 'raffle'): Promise<GateScene> {
  const scene = new GateScene(stage, gateway);
  await scene.setSelling(false);
  await scene.open(ways[way].terms?.());
  const { items } = scene;
  const entering =
    way === 'queue' ? scene.call('putQueueEntry', { items }) : scene.call('enterRaffle', { itemId: items[0].itemId });
  expect((await entering).status).toBeLessThan(300);
  return scene;
}

it('a queue whose visit hangs holds up no other', async () => {
  const slow = await entered('queue');
  const sender = slow.at.service.get(GrantSender);
  const [hanging, released] = [gate(), gate()];
  const send = sender.send.bind(sender);
  jest.spyOn(sender, 'send').mockImplementation(async (sale, grants) => {
    if (sale.saleId !== slow.sale.saleId || grants.length === 0) return send(sale, grants);
    hanging.open();
    await released.opened;
  });
  try {
    await slow.setSelling(true);
    await hanging.opened;
    const other = await entered('queue');
    await other.setSelling(true);
    await eventually(async () => expect(await other.has(orderSql)).toBe(true));
  } finally {
    released.open();
  }
});

it('a raffle whose grants hang holds up no other', async () => {
  const [slow, other] = [await entered('raffle'), await entered('raffle')];
  const winnersOrders = slow.at.service.get(PlaceWinnersOrders);
  const [hanging, released] = [gate(), gate()];
  jest.spyOn(winnersOrders, 'run').mockImplementationOnce(async () => {
    hanging.open();
    await released.opened;
    return 'stopped';
  });
  try {
    await slow.setSelling(true);
    await slow.has(closeEntriesSql);
    await hanging.opened;
    await other.has(closeEntriesSql);
    await eventually(async () => expect(await other.has(orderSql)).toBe(true));
  } finally {
    released.open();
  }
});

it.each(['queue', 'raffle'] as const)('a locked %s takes one connection, however many requests wait', async (way) => {
  const locked = await entered(way);
  const { at, sale, items } = locked;
  const { saleId } = sale;
  const lock = await holdLock(at, `SELECT FROM ${way} WHERE sale_id = $1 FOR UPDATE`, [saleId]);
  const request = (_: unknown, index: number): Promise<unknown> =>
    way === 'queue'
      ? at.service.get(QueueStore).change(saleId, async () => null)
      : at.service.get(EnterRaffle).enter({ saleId, accountId: `b${index}`, ipHash: '', itemId: items[0].itemId });
  // More than the pool has connections, and more than two batches of raffle entries.
  const waiting = Promise.allSettled(Array.from({ length: way === 'queue' ? 30 : 1_001 }, request));
  try {
    const waitersSql = `SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`;
    await eventually(async () => expect(await stage.sql(waitersSql)).toHaveLength(1));
    await entered(way);
  } finally {
    await lock.release();
    await waiting;
  }
});
