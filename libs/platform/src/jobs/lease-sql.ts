/** The SQL fragments of a lease. In all of them, the table's alias is `t`. */
interface Lease {
  table: string;
  key: readonly string[];
  /** The condition for rows that can be leased now. */
  due: string;
  orderBy: string;
  limit: string;
  /** Assignments that make `due` false until the lease expires. */
  set: string;
  /** Other tables that `returning` reads, joined to the key columns of `due`. */
  joins?: string;
  returning: string;
}

/**
 * The statement that leases due rows to one instance, without waiting for rows that another instance is leasing.
 * The selection is materialized, because Postgres could otherwise run it again for each row and exceed the limit.
 */
export const leaseSql = ({ table, key, due, orderBy, limit, set, joins = '', returning }: Lease): string =>
  `UPDATE ${table} t SET ${set} FROM (
    WITH locked AS MATERIALIZED (
      SELECT ${key.join(', ')} FROM ${table} t WHERE ${due} ORDER BY ${orderBy} LIMIT ${limit} FOR UPDATE SKIP LOCKED
    ) TABLE locked
  ) AS due ${joins} WHERE ${key.map((column) => `t.${column} = due.${column}`).join(' AND ')} RETURNING ${returning}`;
