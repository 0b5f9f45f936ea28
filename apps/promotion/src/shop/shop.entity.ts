import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { ShopProfile } from '@floodgate/contracts';

/** The text of the terms is in the table `terms_text`, because each read of a sale also reads its shop. */
export type StoredProfile = Omit<ShopProfile, 'termsText'> & { termsTextId?: string };

@Entity('shop')
export class ShopEntity {
  @PrimaryColumn('text') merchantId: string;
  @Column('jsonb') profile: StoredProfile;
}
