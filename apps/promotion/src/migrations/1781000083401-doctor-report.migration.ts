import type { Migration } from '@floodgate/platform';

/** The last result of `floodgate doctor`, in one row. */
export const doctorReport: Migration = {
  name: 'DoctorReport1781000083401',
  sql: `
      CREATE TABLE doctor_report (
        one boolean PRIMARY KEY DEFAULT true CHECK (one),
        findings jsonb NOT NULL,
        checked_at timestamptz NOT NULL
      )`,
};
