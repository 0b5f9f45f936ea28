import { createHash, randomBytes } from 'node:crypto';
import { Client } from 'pg';
import { migrate, type MigrationOptions } from '../postgres/migrations.js';
import { testUrl } from './messaging-harness.js';

export interface TestDatabase {
  readonly name: string;
  readonly url: string;
  drop(this: void): Promise<void>;
}

type Schema = Pick<MigrationOptions, 'schema' | 'migrations'>;

export const newDatabaseName = (): string => `test_${randomBytes(8).toString('hex')}`;

export function databaseUrlOf(name: string): string {
  const url = new URL(testUrl('TEST_DATABASE_URL'));
  url.pathname = `/${name}`;
  return url.toString();
}

/**
 * Creates a database for one test file.
 * @param schema makes it a copy of a template in which these migrations have run; absent: the database is empty
 */
export async function createDatabase(schema?: Schema, name = newDatabaseName()): Promise<TestDatabase> {
  const template = schema && templateName(schema);
  await administer(async (client) => {
    if (template) await ensureTemplate(client, template, schema);
    await client.query(`CREATE DATABASE ${name} TEMPLATE ${template ?? 'template1'}`);
  });
  if (schema && !template) await runMigrations(name, schema);
  return {
    name,
    url: databaseUrlOf(name),
    drop: () => administer((client) => client.query(`DROP DATABASE ${name} WITH (FORCE)`)),
  };
}

/**
 * The name depends on the SQL of all migrations, so a changed migration gets a new template.
 * @returns null if a migration reads from the database, for example the time, because its SQL then differs from run to run
 */
function templateName({ schema, migrations }: Schema): string | null {
  if (migrations.flatMap(({ sql }) => sql).some((statement) => typeof statement !== 'string')) return null;
  const hash = createHash('sha256').update(schema).update(JSON.stringify(migrations));
  return `template_${schema}_${hash.digest('hex').slice(0, 12)}`;
}

/** Test files that start together take turns. The template gets its name last, so a killed test run leaves no incomplete one. */
async function ensureTemplate(client: Client, template: string, schema: Schema): Promise<void> {
  const exists = async () => (await client.query('SELECT FROM pg_database WHERE datname = $1', [template])).rowCount;
  if (await exists()) return;
  await client.query('SELECT pg_advisory_lock(hashtextextended($1, 0))', [template]);
  if (await exists()) return;
  const unfinished = newDatabaseName();
  await client.query(`CREATE DATABASE ${unfinished}`);
  await runMigrations(unfinished, schema);
  await client.query(`ALTER DATABASE ${unfinished} ALLOW_CONNECTIONS false`);
  await client.query(`ALTER DATABASE ${unfinished} RENAME TO ${template}`);
}

async function runMigrations(name: string, { schema, migrations }: Schema): Promise<void> {
  await migrate({ url: databaseUrlOf(name), applicationName: 'test', schema, migrations });
}

/** The end of the connection frees its locks. */
async function administer(work: (client: Client) => Promise<unknown>): Promise<void> {
  const client = new Client({ connectionString: testUrl('TEST_DATABASE_URL') });
  await client.connect();
  try {
    await work(client);
  } finally {
    await client.end();
  }
}
