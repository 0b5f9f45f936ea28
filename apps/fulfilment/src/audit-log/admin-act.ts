import { randomUUID } from 'node:crypto';
import type { Actor, AdminAct } from '@floodgate/contracts';

export type Change = Partial<Pick<AdminAct, 'before' | 'after'>>;

/** The body of `admin.acted`: an entry for the audit log, which belongs to promotion. */
export function adminAct({ accountId }: Actor, action: string, subject: string, change: Change = {}): AdminAct {
  const { before = null, after = null } = change;
  return { actId: randomUUID(), atMs: Date.now(), accountId, action, subject, reason: null, before, after };
}
