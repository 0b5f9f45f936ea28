import { jest } from '@jest/globals';
import { Database, metrics } from '@floodgate/platform';
import type { OrderHarness } from './order-harness.js';

export interface HeldLock {
  /** Can be called twice. */
  release(): Promise<void>;
}

/** Locks lane 0 of the sale from outside of the service, as a forgotten transaction would. */
export const lockLaneOf = (at: OrderHarness, { saleId }: { saleId: string }): Promise<HeldLock> =>
  holdLock(at, 'SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [saleId]);

/** Runs a statement on a connection of its own, and keeps its transaction open. */
export async function holdLock(at: OrderHarness, statement: string, values: unknown[] = []): Promise<HeldLock> {
  const database = new Database({ ...at.database.options, applicationName: 'lock holder' });
  const locked = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  const ended = database
    .transaction(async (tx) => {
      await tx.query('SET LOCAL idle_in_transaction_session_timeout = 0');
      await tx.query(statement, values);
      locked.resolve();
      await released.promise;
    })
    .finally(() => database.close());
  await Promise.race([locked.promise, ended]);
  return {
    release: () => {
      released.resolve();
      return ended;
    },
  };
}

/** Lets the reservations of this sale wait in the instance that gets them, without a time-out. */
export function stallPlacing({ purchaseService }: OrderHarness, sale: { saleId: string }): HeldLock {
  const released = Promise.withResolvers<void>();
  const place = purchaseService.place.bind(purchaseService);
  const spy = jest.spyOn(purchaseService, 'place').mockImplementation(async (tx, saleId, ...rest) => {
    if (saleId === sale.saleId) {
      await tx.query('SET LOCAL idle_in_transaction_session_timeout = 0');
      await released.promise;
    }
    return place(tx, saleId, ...rest);
  });
  return {
    release: async () => {
      spy.mockRestore();
      released.resolve();
    },
  };
}

/** How many messages of `place-order` have had this outcome in this process. */
export async function handledCount(outcome: 'postponed' | 'retried' | 'dead'): Promise<number> {
  const { values } = await metrics.getSingleMetric('floodgate_messages_handled_total')!.get();
  const isWanted = ({ labels }: (typeof values)[number]): boolean =>
    labels['queue'] === 'order.place-order' && labels['outcome'] === outcome;
  return values.find(isWanted)?.value ?? 0;
}
