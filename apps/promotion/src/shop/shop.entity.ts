import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Shop } from '@floodgate/contracts';

@Entity('shop')
export class ShopEntity {
  @PrimaryColumn('text') merchantId: string;
  @Column('jsonb') profile: Shop;
}
