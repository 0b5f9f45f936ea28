import { accept, refuseInRaffle, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Batchers, Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SaleTurns } from '../purchase/gate/sale-turns.js';
import { findRaffleEntries, takeOut, type RaffleEntryRow } from './raffle-entries-sql.js';
import { lockRaffle, readRaffle, refuseMissing } from './raffle-row.js';

type Request = RequestOf<'withdraw-raffle-entry'>;
type Result = ResponseOf<'withdraw-raffle-entry'>;

/**
 * Takes entries back. The closing and the draw hold the raffle's lock for seconds. So only requests that change an entry wait for it,
 * and they share one connection.
 */
@Injectable()
export class WithdrawRaffleEntry {
  private readonly batchers = new Batchers<[saleId: string], Request, Result>(
    ([saleId], requests) => this.withdrawInSale(saleId, requests),
    {
      sizeMax: 500,
      batchesInFlightMax: 2,
      gathers: true,
    },
  );

  constructor(
    private readonly database: Database,
    private readonly turns: SaleTurns,
  ) {}

  /** @param seen the caller's entry, as it was read without the lock */
  async withdraw(request: Request, seen: RaffleEntryRow | null): Promise<Result> {
    if (seen) return canLeave(seen) ? this.batchers.request([request.saleId], request) : resultOf(seen);
    const { saleId } = request;
    return (await readRaffle(this.database, saleId)) ? accept(null) : refuseMissing(this.database, saleId);
  }

  private withdrawInSale(saleId: string, requests: readonly Request[]): Promise<Result[]> {
    return this.turns.transaction(saleId, async (tx) => {
      await lockRaffle(tx, saleId);
      const entries = await findRaffleEntries(tx, requests);
      const leaving = entries.filter((entry) => entry !== null).filter(canLeave);
      if (leaving.length > 0) await takeOut(tx, saleId, leaving, 'withdrawn');
      return entries.map(resultOf);
    });
  }
}

const canLeave = ({ rid, outReason, isOver }: RaffleEntryRow): boolean => rid === null && outReason === null && !isOver;

const resultOf = (entry: RaffleEntryRow | null): Result => (entry?.rid ? refuseInRaffle('has-order') : accept(null));
