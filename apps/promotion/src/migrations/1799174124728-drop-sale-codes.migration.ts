import type { Migration } from '@floodgate/platform';

/** Every sale needs a code for each of its vouchers, so a proposal to change that has nothing left to change. */
export const dropSaleCodes: Migration = {
  name: 'DropSaleCodes1799174124728',
  sql: `
    UPDATE sale SET proposal = (
      SELECT jsonb_set(proposal, '{changes}', jsonb_agg(change ORDER BY place))
      FROM jsonb_array_elements(proposal -> 'changes') WITH ORDINALITY AS proposed (change, place)
      WHERE change ->> 'field' <> 'codes')
    WHERE proposal -> 'changes' @> '[{"field": "codes"}]';
    ALTER TABLE sale DROP COLUMN codes`,
};
