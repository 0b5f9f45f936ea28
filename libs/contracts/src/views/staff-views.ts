import type { Schema } from './schema.js';

export type StaffMemberView = Schema<'StaffMember'>;
export type StaffLoginView = Schema<'StaffLogin'>;
