import type { Migration } from '@floodgate/platform';

/** The terms of a raffle's draw. They are null until the approval, and stay so in raffles that an earlier release has approved. */
export const drawTerms: Migration = {
  name: 'DrawTerms1779000079102',
  sql: 'ALTER TABLE sale ADD COLUMN draw_terms jsonb',
};
