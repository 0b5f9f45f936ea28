import { randomUUID } from 'node:crypto';
import type { AdminAct } from '@floodgate/contracts';
import { Outbox, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** What an action does not have, such as a reason, is null in the log. */
type Act = Pick<AdminAct, 'accountId' | 'action' | 'subject'> & Partial<Pick<AdminAct, 'reason' | 'before' | 'after'>>;

/** Sends the actions of operators to the audit log, which belongs to promotion. */
@Injectable()
export class AdminActs {
  constructor(private readonly outbox: Outbox) {}

  /** Call this method in the transaction of the action, so that the action and its audit entry are committed together. */
  async note(tx: Transaction, { reason = null, before = null, after = null, ...act }: Act): Promise<void> {
    await this.outbox.add(tx, 'admin.acted', [
      { ...act, reason, before, after, actId: randomUUID(), atMs: Date.now() },
    ]);
  }
}
