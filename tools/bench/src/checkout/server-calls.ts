import { createReadStream, statSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { inPostgres } from '@floodgate/local-platform/infra/in-servers.js';
import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';

/** How often the services called their servers, by the name of the statement or message. */
export interface ServerCalls {
  readonly statements: ReadonlyMap<string, number>;
  readonly transactions: number;
  /** Events, commands and requests, before requests are bundled. Replies and stock updates have no counter. */
  readonly messages: ReadonlyMap<string, number>;
}

const loggedStatement = /LOG: {2}(?:execute ([\w-]+):|(?:execute <unnamed>|statement): *(\w*))/;
const messageCounter = /^floodgate_(?:published|requests_sent)_total\{(?:message|request)="([^"]+)".* (\d+)$/gm;

/**
 * Starts counting, from Postgres's log and the services' metrics, which every version has.
 * @returns a function that stops counting
 */
export async function countServerCalls(run: RunFile): Promise<() => Promise<ServerCalls>> {
  await logStatements(run, 'all');
  const before = await readMessages(run);
  const logFile = `/proc/${run.postgres.pid}/fd/2`;
  const start = statSync(logFile).size;
  return async () => {
    const end = statSync(logFile).size;
    const messages = new Map(
      [...(await readMessages(run))].map(([name, sent]) => [name, sent - (before.get(name) ?? 0)]),
    );
    await logStatements(run, 'none');
    const statements = new Map<string, number>();
    for await (const line of createInterface(createReadStream(logFile, { start, end }))) {
      const found = loggedStatement.exec(line);
      if (found) add(statements, found[1] ?? `unnamed ${found[2]}`, 1);
    }
    const transactions = statements.get('unnamed BEGIN') ?? 0;
    for (const verb of ['BEGIN', 'COMMIT', 'ROLLBACK']) statements.delete(`unnamed ${verb}`);
    return { statements, transactions, messages };
  };
}

async function logStatements({ postgres }: RunFile, which: 'all' | 'none'): Promise<void> {
  await inPostgres(postgres.url, async (database) => {
    await database.query('ALTER SYSTEM SET log_parameter_max_length = 0');
    await database.query(`ALTER SYSTEM SET log_statement = '${which}'`);
    await database.query('SELECT pg_reload_conf()');
  });
}

async function readMessages({ services }: RunFile): Promise<Map<string, number>> {
  const messages = new Map<string, number>();
  for (const { internalUrl } of services) {
    const metrics = await (await fetch(new URL('/metrics', internalUrl))).text();
    for (const [, name, sent] of metrics.matchAll(messageCounter)) add(messages, name!, Number(sent));
  }
  return messages;
}

function add(counts: Map<string, number>, name: string, count: number): void {
  counts.set(name, (counts.get(name) ?? 0) + count);
}
