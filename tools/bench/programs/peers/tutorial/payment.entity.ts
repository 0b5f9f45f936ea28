import { Column, Entity, Index, PrimaryColumn } from 'typeorm';

/** The payment table of a typical tutorial. */
@Entity('payments_of_tutorial')
export class PeerPayment {
  @PrimaryColumn('text')
  id!: string;

  @Index()
  @Column('text')
  orderId!: string;

  @Column('text')
  state!: 'STARTING' | 'OPEN' | 'CAPTURED';

  @Column('text', { nullable: true })
  redirectUrl!: string | null;
}
