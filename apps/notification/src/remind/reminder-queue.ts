import type { SaleMode } from '@floodgate/contracts';
import { Database, stateIs, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { MailRows } from '../delivery/mail-rows.js';
import type { QueueMailKind } from '../queue/queue-mail.js';
import { dueQueueKindsSql } from '../queue/queue-mail.store.js';
import { dueWaitlistMailSql } from '../queue/waitlist/waitlist-mail.store.js';
import { dueRaffleMailsSql } from '../raffle/raffle-mail-queue.js';
import { dueMessagesSql } from '../delivery/buyer-message.store.js';
import type { ReminderKey } from './reminder.store.js';
import { claimCorrectionSqls, claimRemindersSql, listsSql, markNotifiedSql } from './reminder-sql.js';
import type { ReminderList } from './schedule.js';

interface Plan {
  lists: ReminderList[];
  hasQueueUpdates: boolean;
  hasWaitlistMails: boolean;
  hasRaffleMails: boolean;
  queueKinds: QueueMailKind[];
}

/** A reminder that one instance sends, with its sale as it was at the claim. */
export interface ClaimedReminder extends ReminderKey {
  token: string;
  attempts: number;
  mail: string | null;
  /** Null until the sale is armed. */
  title: string | null;
  version: number;
  mode: SaleMode;
  entriesCloseAtMs: number | null;
  isCalledOff: boolean;
  opensAtMs: number;
  opensInMs: number;
  /** The opening time in the buyer's last mail; null before the first. */
  toldOpensAtMs: number | null;
}

/** The reminder emails that are owed. */
@Injectable()
export class ReminderQueue {
  readonly rows: MailRows;

  constructor(private readonly database: Database) {
    const isOwed = stateIs('state', 'waiting', 'sent');
    this.rows = new MailRows(database, {
      name: 'reminder',
      key: ['sale_id', 'account_id'],
      failedState: 'failed',
      isOwed,
    });
  }

  /** The only statement of an idle `BulkJob`, so it also looks at the other lists. */
  async plan(): Promise<Plan> {
    const [plan] = await this.database.query<Plan>({ name: 'reminder-lists', text: planSql, values: [] });
    return plan!;
  }

  /** Claims the reminder that has waited the longest. */
  async claimReminder(saleId: string): Promise<ClaimedReminder | undefined> {
    return this.claim(saleId, claimRemindersSql('email'));
  }

  /** The same for a buyer whose last mail is no longer true. */
  async claimCorrection(saleId: string): Promise<ClaimedReminder | undefined> {
    for (const sql of claimCorrectionSqls('email')) {
      const claimed = await this.claim(saleId, sql);
      if (claimed) return claimed;
    }
    return undefined;
  }

  async markNotified(reminder: ClaimedReminder, state: 'waiting' | 'sent' | 'called-off'): Promise<void> {
    await this.database.query(markNotifiedSql, [
      reminder.saleId,
      texts([reminder.accountId]),
      state,
      reminder.opensAtMs,
    ]);
  }

  private async claim(saleId: string, sql: string): Promise<ClaimedReminder | undefined> {
    const [claimed] = await this.database.query<ClaimedReminder>(sql, [saleId, 1]);
    return claimed;
  }
}

const planSql = `
SELECT coalesce(json_agg(list), '[]') AS lists, (SELECT true ${dueRaffleMailsSql} LIMIT 1) IS TRUE AS "hasRaffleMails",
  ${dueQueueKindsSql} AS "queueKinds", (SELECT true ${dueWaitlistMailSql}) IS TRUE AS "hasWaitlistMails",
  (SELECT true ${dueMessagesSql('bulk')} LIMIT 1) IS TRUE AS "hasQueueUpdates"
FROM (${listsSql('email')}) AS list`;
