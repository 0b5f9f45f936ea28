/**
 * An array of the sessions whose unsold units can reach this one: the session that it names, the one that this names, and so on. So
 * units also get past a session that has ended, was cancelled or lacks their SKU.
 */
export const leftoverSourcesSql = (sale: string): string => `ARRAY(
  WITH RECURSIVE source (sale_id) AS (
    SELECT ${sale}.leftovers_from UNION SELECT named.leftovers_from FROM source JOIN sale named USING (sale_id))
  SELECT sale_id FROM source)`;
