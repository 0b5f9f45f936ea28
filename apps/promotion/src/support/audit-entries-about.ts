import type { AuditLogEntryView } from '@floodgate/contracts';
import type { RunningService } from '@floodgate/platform/testing';
import { AuditLogStore } from '../audit-log/audit-log.store.js';

/** The newest hundred entries of the audit log about this subject, oldest first. */
export async function auditEntriesAbout(service: RunningService, subject: string): Promise<AuditLogEntryView[]> {
  const { items } = await service.get(AuditLogStore).page({ accountId: null, subject }, null, 100);
  return items.reverse();
}
