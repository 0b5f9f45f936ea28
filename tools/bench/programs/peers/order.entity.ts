import { Column, Entity, Index, PrimaryColumn } from 'typeorm';
import { settings } from './grab.js';

/** The order table of the peers, as in a typical tutorial. */
@Entity(`orders_of_${settings.name}`)
export class PeerOrder {
  @PrimaryColumn('text')
  id!: string;

  @Index()
  @Column('text')
  userId!: string;

  @Column('text')
  itemId!: string;

  @Column('text', { default: 'ORDERED' })
  state!: 'ORDERED' | 'PAID';

  @Column('timestamptz')
  createdAt!: Date;
}
