import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { SaleDefaults } from '@floodgate/contracts';

@Entity('sale_defaults')
export class SaleDefaultsEntity {
  @PrimaryColumn('text') merchantId: string;
  @Column('jsonb') defaults: SaleDefaults;
}
