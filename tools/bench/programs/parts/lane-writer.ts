import { randomBytes, randomUUID } from 'node:crypto';

import { PurchaseFixture } from '../../../../apps/order/src/support/purchase-fixture.js';
import { laneShares } from '../../../../libs/platform/src/messaging/consume/lane-scheduler.js';
import { watchPostgres } from './postgres-figures.js';
import { serveMeasurements, settings } from './program.js';

/** Stores the orders of one sale like one order instance whose queue is never empty. Ids are random, as real ones are. */
const at = await PurchaseFixture.start();
const { lanes, batchSize, earlierOrders, commitMs } = settings;
const saleId = await at.sale({ items: [{ quota: 100_000_000 }], perAccount: 1, lanes });
const freeLanes = Array.from({ length: lanes }, (_, lane) => lane);

async function placeBatch(size: number): Promise<number> {
  const lane = freeLanes.shift()!;
  const reservations = Array.from({ length: size }, () =>
    at.reservation(saleId, { rid: `${saleId}.${randomBytes(16).toString('base64url')}`, accountId: randomUUID() }),
  );
  const orders = await at.tx(async (tx) => {
    const placed = await at.purchaseService.place(tx, saleId, lane, reservations);
    // A transaction that waits for a synchronous standby keeps its locks too.
    if (commitMs > 0) await tx.query('SELECT pg_sleep($1)', [commitMs / 1_000]);
    return placed;
  });
  if (orders.some(({ state }) => state !== 'PENDING')) throw new Error('an order was refused');
  freeLanes.push(lane);
  return size;
}

const atOnce = Math.min(lanes, laneShares.callsOfSaleMax);
let begun = 0;
await Promise.all(
  Array.from({ length: atOnce }, async () => {
    while ((begun += 1_000) <= earlierOrders) {
      if (begun % 100_000 === 0) console.error(`  ${begun.toLocaleString('en')} earlier orders`);
      await placeBatch(1_000);
    }
  }),
);
await serveMeasurements(
  atOnce,
  () => placeBatch(batchSize),
  () => at.drop(),
  () => watchPostgres(at.database),
);
