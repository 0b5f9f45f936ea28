import { Column, Entity, PrimaryColumn } from 'typeorm';

/** A switch with a value that an operator has set. */
@Entity('switch')
export class SwitchEntity {
  @PrimaryColumn('text') name: string;
  @Column('jsonb') value: boolean | number;
  @Column('integer', { unique: true }) version: number;
  @Column('text') changedBy: string;
  @Column('timestamptz') changedAt: Date;
}
