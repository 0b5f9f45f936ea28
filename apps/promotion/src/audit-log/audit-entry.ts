import { AuditLogEntity } from './audit-log.entity.js';

export type AuditEntry = Pick<AuditLogEntity, 'accountId' | 'action' | 'subject' | 'reason' | 'before' | 'after'>;
