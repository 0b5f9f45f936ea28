import { randomBytes } from 'node:crypto';
import type { Reservation, SaleDocument } from '@floodgate/contracts';
import { Database, warmUpMaxMs, type Transaction } from '@floodgate/platform';
import type { INestApplicationContext } from '@nestjs/common';
import { lockStock } from '../../stock/ledger/lane-stock.js';
import { LedgerStore } from '../../stock/ledger/ledger.store.js';
import { SaleStore } from '../../stock/sale/sale.store.js';
import { PurchaseService } from '../place-order/purchase.service.js';

/** Small batches, because most of the code runs once per batch. */
const batches = 100;
const reservationsPerBatch = 20;
const hourMs = 3_600_000;

/** Ends the transaction without a commit. */
class RolledBack extends Error {}

/**
 * Runs the code for new orders before the first buyer needs it. The orders belong to a sale that no other transaction
 * sees, and are rolled back. Metrics and messages follow only after a commit, so there are none. This connection to
 * Postgres is then warm too: it has the catalogue and the prepared statements.
 */
export async function warmUpOrder(
  app: INestApplicationContext,
  maxMs: number = warmUpMaxMs('production'),
): Promise<void> {
  const get = <T>(type: abstract new (...args: never[]) => T): T => app.get(type, { strict: false });
  try {
    await get(Database).transaction(
      async (tx) => {
        const sale = saleNow();
        await get(SaleStore).copy(tx, sale);
        await stock(tx, sale, get(LedgerStore));
        const untilMs = performance.now() + maxMs;
        for (let nth = 0; nth < batches && performance.now() < untilMs; nth++)
          await get(PurchaseService).place(
            tx,
            sale.saleId,
            0,
            reservationsOf(sale.saleId, sale.items[0]!.itemId, nth),
            1,
          );
        throw new RolledBack();
      },
      { attemptsMax: 1 },
    );
  } catch (error) {
    if (!(error instanceof RolledBack)) throw error;
  }
}

async function stock(tx: Transaction, { saleId, items: [item] }: SaleDocument, ledger: LedgerStore): Promise<void> {
  const { itemId, quota: quantity } = item!;
  const lanes = await lockStock(tx, saleId, new Map([[0, [itemId]]]));
  await ledger.record(tx, lanes, [{ lane: 0, operationId: 'arm:0', itemId, entry: 'STOCK_IN', quantity }], Date.now());
}

function reservationsOf(saleId: string, itemId: string, nth: number): Reservation[] {
  return Array.from({ length: reservationsPerBatch }, (_, at) => ({
    rid: `${saleId}.${nth}.${at}`,
    accountId: `buyer-${at}`,
    ipHash: '',
    items: [{ itemId, quantity: 1 }],
    number: nth * reservationsPerBatch + at + 1,
    reservedAtMs: Date.now(),
  }));
}

/** A message like those that seckill sends. */
export const placeOrderSample = {
  saleId: 'WarmUp',
  lane: 0,
  epoch: 1,
  reservations: reservationsOf('WarmUp', 'WarmUp-1', 0),
};

/** Each process has its own sale, so that two processes that start together do not wait for each other's locks. */
function saleNow(): SaleDocument {
  const saleId = `WarmUp${randomBytes(8).toString('hex')}`;
  const item = { title: '', imageUrl: null, kind: 'goods', price: 1, listPrice: null, perAccount: null } as const;
  return {
    saleId,
    version: 1,
    state: 'ARMED',
    title: '',
    merchantId: 'nobody',
    mode: 'race',
    opensAtMs: Date.now() - hourMs,
    closesAtMs: Date.now() + hourMs,
    paymentWindowMs: hourMs,
    latePayment: 'refund',
    limits: { perAccount: null, perIp: null },
    challenge: 'none',
    currency: 'GBP',
    ridSecret: '00'.repeat(16),
    lanes: 1,
    personRule: 'mailbox',
    items: [{ itemId: `${saleId}-1`, skuId: saleId, quota: batches * reservationsPerBatch, ...item }],
  };
}
