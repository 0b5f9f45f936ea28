import type { ClientBase } from 'pg';
import { readInstance } from './instance-table.js';

/** The keys of one setting, and the tables whose `key_id` says which of them encrypted a row. */
export interface KeysInUse {
  setting: string;
  /** The name of these keys among the instance's secrets. */
  secret: string;
  ids: readonly string[];
  tables: readonly string[];
}

/**
 * Stops a service whose setting lacks a key that stored rows still need. It would otherwise sell codes that it can't read, or take
 * orders whose addresses are lost. The search reads whole tables, so it runs only where a key has been removed at some time.
 */
export async function requireKeysInUse(client: ClientBase, { setting, secret, ids, tables }: KeysInUse): Promise<void> {
  const everUsed = (await readInstance(client))?.secrets[secret] ?? [];
  if (everUsed.length <= ids.length) return;
  for (const table of tables) {
    const { rows } = await client.query<{ id: string }>(
      `SELECT key_id AS id FROM ${table} WHERE key_id <> ALL ($1) LIMIT 1`,
      [ids],
    );
    if (rows[0])
      throw new Error(
        `this database cannot be used: ${setting} has no key ${rows[0].id}, which rows of the table ${table} still need`,
      );
  }
}
