import type { MessageBody } from '@floodgate/contracts';
import { crashPoint, Database, Outbox } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { lockRaffle, type Raffle } from './raffle-row.js';
import { calledOffUntilSql } from './standing-sql.js';

const losersAtOnce = 1_000;

/** Stored once, so that pages and mails agree, whatever happens to the units later. */
const noteCalledOffSql = `UPDATE raffle_item i SET called_off_until = ${calledOffUntilSql} FROM sale s
  WHERE s.sale_id = $1 AND i.sale_id = $1`;

type Loser = MessageBody<'raffle.results'>['losers'][number];

/** Publishes the results of the entries that have no order. The raffle's row says how far this is, so any instance can continue. */
@Injectable()
export class NotifyLosers {
  constructor(
    private readonly database: Database,
    private readonly outbox: Outbox,
  ) {}

  /** Tells the next losers, and returns whether more follow. After the end, all get `over`, and none gets `drawn` any more. */
  async notify(saleId: string, step: Raffle['telling']): Promise<boolean> {
    const reportedUntil = await this.database.transaction(async (tx) => {
      const raffle = await lockRaffle(tx, saleId);
      if (!raffle || raffle.isOver !== (step === 'over')) return null;
      const after = raffle.telling === step ? raffle.toldUntil : '';
      if (after === null) return null;
      if (after === '' && step === 'drawn') await this.outbox.add(tx, 'raffle.drawn', [{ saleId }]);
      if (after === '' && step === 'over') await tx.query(noteCalledOffSql, [saleId]);
      // See `Database.page`.
      await tx.query('SET LOCAL enable_bitmapscan = off');
      const rows = await tx.query<Loser & { pseudonym: string }>(
        `SELECT pseudonym, account_id AS "accountId", item_id AS "itemId", number,
           (SELECT e.number <= i.called_off_until FROM raffle_item i
             WHERE i.sale_id = e.sale_id AND i.item_id = e.item_id) IS TRUE AS "calledOff"
         FROM raffle_entry e
         WHERE sale_id = $1 AND pseudonym > $2 AND rid IS NULL AND out_reason IS NULL AND mailbox IS NOT NULL ORDER BY pseudonym LIMIT $3`,
        [saleId, after, losersAtOnce],
      );
      const losers = rows.map(({ pseudonym: _, calledOff, ...loser }) => ({
        ...loser,
        ...(calledOff && { calledOff }),
      }));
      const withdrawn = raffle.saleState === 'WITHDRAWN' && { withdrawn: true };
      if (losers.length > 0)
        await this.outbox.add(tx, 'raffle.results', [{ saleId, step, ...withdrawn, entries: raffle.entries, losers }]);
      const last = rows[losersAtOnce - 1]?.pseudonym ?? null;
      await tx.query('UPDATE raffle SET telling = $2, told_until = $3 WHERE sale_id = $1', [saleId, step, last]);
      tx.afterCommit(() => crashPoint('raffle.after-tell-commit'));
      return last;
    });
    return reportedUntil !== null;
  }
}
