import { Database, Job, Outbox, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { kindOf } from './reminder-mail.js';
import type { ClaimedReminder } from './reminder-queue.js';
import { claimCorrectionSqls, claimRemindersSql, listsSql, markNotifiedSql } from './reminder-sql.js';
import { stateAfter, type ReminderList } from './schedule.js';

/** The most accounts in one message. */
const batchSize = 1_000;

/** Passes reminders and their corrections to the shops that notify buyers themselves. It works without a mail server. */
@Injectable()
export class ShopRemindersJob {
  constructor(
    private readonly database: Database,
    private readonly outbox: Outbox,
  ) {}

  @Job({ name: 'shop-reminders', everyMs: 5_000 })
  async run(stopping: AbortSignal): Promise<void> {
    const lists = await this.database.query<ReminderList>({
      name: 'shop-reminder-lists',
      text: listsSql('shop'),
      values: [],
    });
    for (const { saleId, waiting, needsCorrection } of lists) {
      if (waiting > 0) await this.passOn(saleId, claimRemindersSql('shop'), stopping);
      if (needsCorrection) for (const sql of claimCorrectionSqls('shop')) await this.passOn(saleId, sql, stopping);
    }
  }

  private async passOn(saleId: string, claimSql: string, stopping: AbortSignal): Promise<void> {
    for (let count = batchSize; count === batchSize && !stopping.aborted;)
      count = await this.database.transaction(async (tx) => {
        const claimed = await tx.query<ClaimedReminder>(claimSql, [saleId, batchSize]);
        for (const [kind, reminders] of Map.groupBy(claimed, kindOf)) {
          const { version: saleVersion, opensAtMs, opensInMs } = reminders[0]!;
          const accountIds = reminders.map(({ accountId }) => accountId);
          await tx.query(markNotifiedSql, [saleId, texts(accountIds), stateAfter(kind, opensInMs), opensAtMs]);
          await this.outbox.add(tx, 'remind-through-shop', [{ saleId, saleVersion, kind, accountIds }]);
        }
        return claimed.length;
      });
  }
}
