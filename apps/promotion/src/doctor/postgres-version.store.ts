import type { Database } from '@floodgate/platform';

export async function readPostgresVersion(database: Database): Promise<string> {
  const [row] = await database.query<{ version: string }>(`SELECT current_setting('server_version') AS version`);
  return row!.version;
}
