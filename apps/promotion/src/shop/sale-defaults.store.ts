import { Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import type { Repository } from 'typeorm';
import type { SaleDefaults } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import { notePictureUses, usesOfDefaults } from '../sale/picture-use.js';
import { SaleDefaultsEntity } from './sale-defaults.entity.js';

/** Stores what each merchant's new sales start with. A sale copies it when it is created, so a change never affects an existing sale. */
@Injectable()
export class SaleDefaultsStore {
  constructor(
    private readonly database: Database,
    @InjectRepository(SaleDefaultsEntity) private readonly rows: Repository<SaleDefaultsEntity>,
    private readonly auditLog: AuditLogStore,
  ) {}

  async find(merchantId: string): Promise<SaleDefaults> {
    return (await this.rows.findOneBy({ merchantId }))?.defaults ?? {};
  }

  save(merchantId: string, defaults: SaleDefaults, accountId: string): Promise<void> {
    return this.database.transaction(async (tx) => {
      const rows = tx.with(this.rows);
      const before = await rows.findOne({ where: { merchantId }, lock: { mode: 'pessimistic_write' } });
      await rows.upsert({ merchantId, defaults }, ['merchantId']);
      const pictures = { merchantId, before: usesOfDefaults(before?.defaults), after: usesOfDefaults(defaults) };
      await notePictureUses(tx, pictures);
      const entry = { accountId, action: 'save-sale-defaults', subject: merchantId };
      await this.auditLog.add(tx, { ...entry, before: before && { ...before.defaults }, after: { ...defaults } });
    });
  }
}
