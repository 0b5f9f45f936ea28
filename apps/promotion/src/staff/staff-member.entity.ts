import type { ListedRole } from '@floodgate/contracts';
import { Column, Entity, PrimaryColumn } from 'typeorm';

@Entity('staff_member')
export class StaffMemberEntity {
  @PrimaryColumn('text') email: string;
  @Column('text', { array: true }) roles: ListedRole[];
  @Column('text', { nullable: true }) merchantId: string | null;
}
