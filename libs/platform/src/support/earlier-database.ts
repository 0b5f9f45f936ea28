import { Database } from '../postgres/database.js';
import type { Migration } from '../postgres/migration.js';
import { migrate } from '../postgres/migrations.js';
import { createDatabase } from './test-database.js';

/** A database as it was before a migration. */
export interface EarlierDatabase {
  readonly database: Database;
  /** Copies the rows that meet the condition from the present database, without the columns that came later. */
  copy(tables: readonly string[], condition: string, values: unknown[]): Promise<void>;
  /** Runs the migration and all later ones, as the start of a service does. */
  upgrade(): Promise<void>;
}

/** Leaves out the columns that were dropped since, so that they get their defaults. */
const columnsSql = `
  SELECT string_agg(quote_ident(attname), ', ') AS columns FROM pg_attribute
  WHERE attrelid = $1::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
    AND (NOT atthasdef OR ($2::jsonb -> 0) ? attname)`;

/**
 * Lends a test of a migration a new database, in which only the migrations before it have run.
 * @param present a database of the same service with all migrations, in which the test has made its rows
 */
export async function beforeMigration<T>(
  migration: Migration,
  { migrations, present }: { migrations: readonly Migration[]; present: Database },
  test: (earlier: EarlierDatabase) => Promise<T>,
): Promise<T> {
  const { schema } = present.options;
  const earlier = migrations.filter(({ name }) => name.slice(-13) < migration.name.slice(-13));
  const { url, drop } = await createDatabase({ schema, migrations: earlier });
  const options = { url, schema, applicationName: 'test' };
  const database = new Database(options);
  try {
    return await test({
      database,
      copy: async (tables, condition, values) => {
        for (const table of tables) {
          const sql = `SELECT coalesce(jsonb_agg(t), '[]')::text AS rows FROM ${table} t WHERE ${condition}`;
          const [found] = await present.query<{ rows: string }>(sql, values);
          await insertRows(database, table, found!.rows);
        }
      },
      upgrade: () => migrate({ ...options, migrations }),
    });
  } finally {
    await database.close();
    await drop();
  }
}

/** The triggers are off meanwhile, because they have had their effect on these rows already. */
function insertRows(database: Database, table: string, rowsAsJson: string): Promise<void> {
  return database.transaction(async (tx) => {
    const [found] = await tx.query<{ columns: string }>(columnsSql, [table, rowsAsJson]);
    const { columns } = found!;
    await tx.query(`ALTER TABLE ${table} DISABLE TRIGGER USER`);
    await tx.query(
      `INSERT INTO ${table} (${columns}) OVERRIDING SYSTEM VALUE
       SELECT ${columns} FROM jsonb_populate_recordset(NULL::${table}, $1)`,
      [rowsAsJson],
    );
    await tx.query(`ALTER TABLE ${table} ENABLE TRIGGER USER`);
  });
}
