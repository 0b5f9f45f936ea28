import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Client } from 'pg';
import type { Platform } from '../platform.js';

/** The log files and tables of a platform that contain the text, also as bytes. */
export async function placesWith({ logDir, run }: Platform, text: string): Promise<string[]> {
  const logs = readdirSync(logDir).map((name) => ({ name, text: readFileSync(path.join(logDir, name), 'utf8') }));
  const found = logs.filter((log) => log.text.includes(text)).map(({ name }) => name);
  const client = new Client({ connectionString: run.postgres.url });
  await client.connect();
  try {
    const { rows } = await client.query<{ name: string }>(
      `SELECT table_schema || '.' || quote_ident(table_name) AS name FROM information_schema.tables
       WHERE table_schema IN ('orders', 'promotion', 'fulfilment', 'notification')`,
    );
    if (rows.length === 0 || logs.every((log) => log.text === '')) throw new Error('there is nothing to search');
    for (const { name } of rows) {
      const { rowCount } = await client.query(
        `SELECT FROM ${name} t WHERE strpos(t::text, $1) > 0 OR strpos(t::text, $2) > 0 LIMIT 1`,
        [text, Buffer.from(text).toString('hex')],
      );
      if (rowCount) found.push(name);
    }
    return found;
  } finally {
    await client.end();
  }
}
