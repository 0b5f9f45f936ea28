/**
 * Selects the orders of a person in all spellings of the account, as `o`. It needs the values of `bindPerson`.
 *
 * An index of all spellings would slow down every purchase. So this statement walks the index of accounts: it extends the beginnings of a
 * mail address letter by letter, in both cases, and drops those with which no account begins.
 */
export const ordersOfPersonSql = (columns: string): string => `
  WITH RECURSIVE spelling (beginning) AS (
    SELECT CASE WHEN :isMail THEN '' ELSE :person END COLLATE "C"
    UNION
    SELECT longer FROM spelling, substr(:person COLLATE "C", length(beginning) + 1, 1) AS letter,
      unnest(ARRAY[beginning || letter, beginning || upper(letter)]) AS longer
    WHERE starts_with((SELECT min(account_id) FROM orders WHERE account_id >= longer), longer))
  SELECT ${columns} FROM spelling, LATERAL (SELECT * FROM orders WHERE account_id = beginning OFFSET 0) AS o
  WHERE length(beginning) = length(:person)`;
