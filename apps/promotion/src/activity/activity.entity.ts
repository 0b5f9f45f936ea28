import { Column, Entity, PrimaryColumn } from 'typeorm';

@Entity('activity')
export class ActivityEntity {
  @PrimaryColumn('text') id: string;
  @Column('text') title: string;
  @Column('boolean') oneSessionPerBuyer: boolean;
  @Column('text', { nullable: true, unique: true }) requestKey: string | null;
  @Column('text', { nullable: true }) requestBody: string | null;
}
