import { releaseReasons, reservationStates, storedSaleStates } from '@floodgate/contracts';
import type { Pool } from 'pg';

/**
 * Tables that may be empty: no service writes the inbox, only upgrades fill the next three, the
 * recorder clears heartbeats and outages, and the rows of the others matter only for moments.
 */
const mayBeEmpty = new Set([
  'orders.inbox',
  'orders.queue_upgrade',
  'orders.earlier_waitlist',
  'orders.old_move',
  'orders.settlement_entry',
  'orders.heartbeat',
  'orders.outage',
  'orders.long_task',
  'notification.list_pace',
  'notification.mail_stall',
  'fulfilment.new_event',
]);

interface Column {
  name: string;
  column: string;
  definition: string;
}

/**
 * Lists states without a row as `schema.table.column: STATE`, and empty tables. The states come from the tables' check
 * constraints and the contract, so a new state is reported until a seed covers it.
 */
export async function missingStates(sql: Pool): Promise<string[]> {
  const { rows: constraints } = await sql.query<Column>(constraintSql);
  const missing: string[] = [];
  const requireStates = async (name: string, column: string, wanted: readonly string[]): Promise<void> => {
    const { rows } = await sql.query<{ value: string }>(`SELECT DISTINCT ${column} AS value FROM ${name}`);
    const found = new Set(rows.map(({ value }) => value));
    missing.push(...wanted.filter((value) => !found.has(value)).map((value) => `${name}.${column}: ${value}`));
  };
  for (const { name, column, definition } of constraints.filter((one) => !mayBeEmpty.has(one.name)))
    await requireStates(
      name === 'orders.ledger_row' ? 'orders.ledger' : name, // Most entries are packed in another table; the view has all.
      column,
      [...definition.matchAll(/'([^']+)'::text/g)].map(([, value]) => value ?? ''),
    );
  await requireStates('promotion.sale', 'state', storedSaleStates);
  await requireStates('orders.orders', 'reason', releaseReasons);
  const { rows: tables } = await sql.query<{ name: string }>(tableSql);
  for (const { name } of tables) {
    const { rows } = await sql.query(`SELECT FROM ${name} LIMIT 1`);
    if (rows.length === 0 && !mayBeEmpty.has(name)) missing.push(`${name}: empty`);
  }
  return [...new Set(missing)];
}

/** Lists public states that no order in these responses has. */
export const missingPublicStates = (bodies: readonly unknown[]): string[] => {
  const text = JSON.stringify(bodies);
  return reservationStates
    .filter((state) => !text.includes(`"state":"${state}"`))
    .map((state) => `reservation: ${state}`);
};

/** Checks of the form `column = ANY (ARRAY['A', 'B'])`. */
const constraintSql = `
  SELECT conrelid::regclass::text AS name, substring(definition FROM '\\(?(\\w+) = ANY \\(') AS column, definition
  FROM (SELECT conrelid, pg_get_constraintdef(oid) AS definition FROM pg_constraint WHERE contype = 'c') AS checks
  WHERE definition ~ '^CHECK \\(\\(\\w+ = ANY \\(ARRAY\\[[^]]*\\]\\)\\)\\)( NOT VALID)?$'`;
const tableSql = `
  SELECT format('%I.%I', schemaname, tablename) AS name FROM pg_tables
  WHERE schemaname IN ('orders', 'promotion', 'notification', 'fulfilment') ORDER BY 1`;
