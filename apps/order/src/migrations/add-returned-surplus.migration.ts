import type { Migration } from '@floodgate/platform';

/**
 * A shop's book keeps a returned surplus apart from the returned price. Existing rows stay as they are: the two columns add up to what
 * went back, however it is split.
 */
export const addReturnedSurplus: Migration = {
  name: 'AddReturnedSurplus1776000076701',
  sql: 'ALTER TABLE outside_money ADD COLUMN returned_surplus bigint NOT NULL DEFAULT 0',
};
