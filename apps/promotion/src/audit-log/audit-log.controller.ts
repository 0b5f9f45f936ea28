import { Controller } from '@nestjs/common';
import { accept, isPersonalAddress, refuseCursor, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Consume, type DeliveryOf } from '@floodgate/platform';
import { AuditLogStore } from './audit-log.store.js';

/**
 * Lists the audit log, and adds the actions of operators in other services to it. A message about an action may arrive twice, but the
 * action is stored once.
 */
@Controller()
export class AuditLogController {
  constructor(private readonly log: AuditLogStore) {}

  /** The entries, newest first. Refuses an invalid cursor with `INVALID_REQUEST`. */
  @Answers('listAuditLog')
  async list(request: RequestOf<'listAuditLog'>): Promise<ResponseOf<'listAuditLog'>> {
    const { limit, cursor = null, accountId = null, subject = null } = request.query;
    if (cursor !== null && !/^[1-9][0-9]{0,17}$/.test(cursor)) return refuseCursor();
    const { items, next } = await this.log.page({ accountId, subject }, cursor, limit);
    const names = await this.log.keyNamesAmong(items.flatMap((entry) => [entry.accountId, entry.subject]));
    const titles = await this.log.titlesAmong(items.map(({ subject }) => subject));
    // The gateway hides the mail address of a refused caller, unless it is that of a member of staff.
    const refused = items.filter((entry) => entry.action === 'refused' && isPersonalAddress(entry.accountId));
    const staff = await this.log.staffAmong(refused.map((entry) => entry.accountId));
    const named = items.map((entry) => {
      const keyName = names.get(entry.accountId) ?? names.get(entry.subject);
      const isStaff = entry.action === 'refused' && staff.has(entry.accountId);
      const subjectTitle = titles.get(entry.subject);
      return {
        ...entry,
        ...(subjectTitle !== undefined && { subjectTitle }),
        ...(keyName !== undefined && { keyName }),
        ...(isStaff && { isStaff }),
      };
    });
    return accept({ items: named, nextCursor: next });
  }

  @Consume('promotion.note-act')
  async note(deliveries: DeliveryOf<'promotion.note-act'>[]): Promise<void> {
    for (const { body } of deliveries) {
      const { actId, ...act } = body;
      await this.log.addOnce({ ...act, sourceId: actId });
    }
  }
}
