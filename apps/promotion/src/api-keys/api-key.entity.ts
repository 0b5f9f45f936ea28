import { Column, Entity, PrimaryColumn, VirtualColumn } from 'typeorm';
import type { ApiKeyView, KeyRight } from '@floodgate/contracts';

export const stateSql = `CASE WHEN revoked_at IS NOT NULL THEN 'revoked' WHEN expires_at <= now() THEN 'expired' ELSE 'active' END`;

@Entity('api_key')
export class ApiKeyEntity {
  @PrimaryColumn('text') id: string;
  /** Orders the keys by their age. */
  @Column('bigint') number: number;
  @Column('text') merchantId: string;
  @Column('text') name: string;
  @Column('text', { array: true }) rights: KeyRight[];
  @Column('text', { unique: true }) hash: string;
  @Column('text') ending: string;
  @VirtualColumn('text', { query: () => stateSql }) state: ApiKeyView['state'];
  @Column('text') createdBy: string;
  @Column('timestamptz') createdAt: Date;
  @Column('timestamptz', { nullable: true }) expiresAt: Date | null;
  @Column('timestamptz', { nullable: true }) lastUsedAt: Date | null;
  @Column('timestamptz', { nullable: true }) revokedAt: Date | null;
}
