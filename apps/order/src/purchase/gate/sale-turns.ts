import { BusyError, Database, Semaphore, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';
import { isLockError } from '../../stock/ledger/lane-lock.js';

/** As long as a transaction waits for a lock in all of its attempts. */
const patience = { waitMaxMs: 10_000 };

/**
 * Runs the transactions that lock a sale's queue or raffle. They can only run one at a time anyway, so they wait here, where that takes
 * none of the pool's ten connections. Sales that have just waited for a lock in vain share a smaller part of the pool (a bulkhead).
 */
@Injectable()
export class SaleTurns {
  private readonly turns = new Semaphore(1, patience);
  private readonly connections = { moving: new Semaphore(6, patience), blocked: new Semaphore(2, patience) };
  private readonly blocked = new QuickLRU<string, true>({ maxSize: 1_000 });

  constructor(private readonly database: Database) {}

  /** Like `Database.transaction`. @throws BusyError if its turn doesn't come in time */
  transaction<T>(saleId: string, work: (tx: Transaction) => Promise<T>, options?: { attemptsMax: number }): Promise<T> {
    return this.run(saleId, () => this.database.transaction(work, options));
  }

  /** For work that needs one connection, such as a single statement. @throws BusyError if its turn doesn't come in time */
  run<T>(saleId: string, work: () => Promise<T>): Promise<T> {
    return holding(this.turns, saleId, async () => {
      const connections = this.connections[this.blocked.delete(saleId) ? 'blocked' : 'moving'];
      try {
        return await holding(connections, '', work);
      } catch (error) {
        if (isLockError(error)) this.blocked.set(saleId, true);
        throw error;
      }
    });
  }
}

async function holding<T>(slots: Semaphore, key: string, work: () => Promise<T>): Promise<T> {
  if (!(await slots.acquire(key))) throw new BusyError("the sale's queue or raffle is busy");
  try {
    return await work();
  } finally {
    slots.release(key);
  }
}
