import { Column, Entity, PrimaryColumn } from 'typeorm';

@Entity('pseudonym')
export class PseudonymEntity {
  @PrimaryColumn('text') accountId: string;
  @Column('text', { unique: true }) pseudonym: string;
}
