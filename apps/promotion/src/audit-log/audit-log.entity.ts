import { Column, Entity, PrimaryColumn, VirtualColumn } from 'typeorm';

const intactSql = (entry: string): string =>
  `${entry}.hash = audit_log_hash((SELECT p.hash FROM audit_log p WHERE p.id < ${entry}.id ORDER BY p.id DESC LIMIT 1), ${entry})`;

/** An entry never changes. The table's trigger gives it its `id` and its `hash`. */
@Entity('audit_log')
export class AuditLogEntity {
  @PrimaryColumn('bigint') id: number;
  @Column('timestamptz') at: Date;
  /** The account that made the change, or `platformAccount`. */
  @Column('text') accountId: string;
  @Column('text') action: string;
  /** The id of the changed object: a sale, an account, a dead letter. */
  @Column('text') subject: string;
  @Column('text', { nullable: true }) reason: string | null;
  @Column('jsonb', { nullable: true }) before: Record<string, unknown> | null;
  @Column('jsonb', { nullable: true }) after: Record<string, unknown> | null;
  /** The id that another service has given the entry. */
  @Column('text', { nullable: true, unique: true }) sourceId: string | null;
  @Column('text') hash: string;
  /** Whether the hash is still that of this entry and of the previous hash. */
  @VirtualColumn('boolean', { query: intactSql }) intact: boolean;
}
