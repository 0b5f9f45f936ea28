import { Column, Entity, PrimaryColumn } from 'typeorm';

@Entity('activity')
export class ActivityEntity {
  @PrimaryColumn('text') id: string;
  @Column('text') title: string;
  @Column('boolean') oneSessionPerBuyer: boolean;
  @Column('text', { nullable: true, unique: true }) requestKey: string | null;
  @Column('text', { nullable: true }) requestBody: string | null;
  /** With `reference`, the name under which a merchant's job applies this activity. */
  @Column('text', { nullable: true }) merchantId: string | null;
  @Column('text', { nullable: true }) reference: string | null;
}
