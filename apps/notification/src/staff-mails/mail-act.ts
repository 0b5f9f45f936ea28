import { randomUUID } from 'node:crypto';
import type { Actor, AdminAct } from '@floodgate/contracts';

/**
 * The entry of the audit log for a mail that staff send. It must have no address and no tracking number, because the
 * log is kept for good.
 */
export const actOf = ({ accountId }: Actor, act: Pick<AdminAct, 'action' | 'subject' | 'after'>): AdminAct => ({
  actId: randomUUID(),
  atMs: Date.now(),
  accountId,
  reason: null,
  before: null,
  ...act,
});
