import { SealStore } from '../../../../apps/order/src/records/proof/seal.store.js';
import { PurchaseFixture } from '../../../../apps/order/src/support/purchase-fixture.js';
import { serveMeasurements, settings } from './program.js';

/** Stores reservations like the order service: limits, stock, ledger and messages in one transaction. */
const at = await PurchaseFixture.start();
const quota = 100_000_000;
const seals = new SealStore(at.database);
const saleId = await at.sale({ items: [{ quota }], perAccount: quota });

// Only one transaction at a time decides reservations of a lane.
await serveMeasurements(
  1,
  async () => {
    const orders = await at.place(
      saleId,
      Array.from({ length: settings.batchSize }, () => at.reservation(saleId)),
    );
    if (orders.some(({ state }) => state !== 'PENDING')) throw new Error('an order was refused');
    if (settings.seals) while ((await seals.sealNext(saleId)) > 0);
    return orders.length;
  },
  () => at.drop(),
);
