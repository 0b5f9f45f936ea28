import { letterCaseKeySql } from '@floodgate/contracts';
import type { Migration } from '@floodgate/platform';

/** The limits count people: all spellings of a mail address together. */
export const countUsageByPerson: Migration = {
  name: 'CountUsageByPerson1769000031001',
  sql: `
      WITH spelled AS (DELETE FROM account_usage WHERE account_id <> ${letterCaseKeySql('account_id')} RETURNING *)
      INSERT INTO account_usage AS u (sale_id, account_id, item_id, units)
        SELECT sale_id, ${letterCaseKeySql('account_id')}, item_id, sum(units) FROM spelled GROUP BY 1, 2, 3
        ON CONFLICT (sale_id, account_id, item_id) DO UPDATE SET units = u.units + excluded.units`,
};
