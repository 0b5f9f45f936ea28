import { existsSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';

import type { Client } from 'pg';

import { inPostgres } from '../infra/in-servers.js';

/** An address of a private server, without its path. Its host changes with `--host`. */
const origin = '^http://[^/]+';

/** A sandbox provider, with its address and its database. */
export interface SandboxAddress {
  readonly provider: string;
  readonly url: string;
  readonly databaseFile: string;
}

/**
 * Open payments contain the address of the sandbox provider, and the provider's database contains the address of the gateway. If ports or
 * host have changed, for example in a copied folder, buyers and the provider would use the servers of the original folder. So the
 * addresses are corrected before the services start.
 */
export async function correctAddresses(
  postgresUrl: string,
  gateway: string,
  sandboxes: readonly SandboxAddress[],
): Promise<void> {
  await inPostgres(postgresUrl, (client) => correctPayments(client, sandboxes));
  for (const { databaseFile } of sandboxes) if (existsSync(databaseFile)) correctDatabase(databaseFile, gateway);
}

async function correctPayments(client: Client, sandboxes: readonly SandboxAddress[]): Promise<void> {
  const { rows } = await client.query<{ known: boolean }>(
    `SELECT to_regclass('orders.payment') IS NOT NULL AND to_regclass('orders.idempotency_key') IS NOT NULL AS known`,
  );
  if (!rows[0]?.known) return; // The first start.
  for (const { provider, url } of sandboxes)
    await client.query(
      `WITH corrected AS (
         UPDATE orders.payment SET redirect_url = regexp_replace(redirect_url, $1, $2)
         WHERE provider = $3 AND state = 'OPEN' AND redirect_url ~ $1 AND NOT starts_with(redirect_url, $2 || '/')
         RETURNING rid, payment_id, redirect_url)
       UPDATE orders.idempotency_key k SET body = jsonb_set(k.body, '{redirectUrl}', to_jsonb(c.redirect_url))
       FROM corrected c WHERE k.route = 'start-payment' AND k.subject = c.rid AND k.body->>'paymentId' = c.payment_id`,
      [origin, url, provider],
    );
}

function correctDatabase(file: string, gateway: string): void {
  const database = new DatabaseSync(file, { timeout: 5_000 });
  try {
    const tables = database.prepare(`SELECT name FROM sqlite_master WHERE name IN ('payment', 'notice')`).all();
    for (const { name } of tables)
      database
        .prepare(
          // The path begins at the first slash after 'http://'.
          `UPDATE ${String(name)} SET callback_url = ?1 || substr(callback_url, 7 + instr(substr(callback_url, 8), '/'))
           WHERE callback_url LIKE 'http://%' AND callback_url NOT LIKE ?1 || '/%'`,
        )
        .run(gateway);
  } finally {
    database.close();
  }
}
