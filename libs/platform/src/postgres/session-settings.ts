import pg from 'pg';

export const timeouts = { connectMs: 3_000, statementMs: 5_000, lockMs: 2_000, idleInTransactionMs: 10_000 };

const limits = {
  statement_timeout: timeouts.statementMs,
  lock_timeout: timeouts.lockMs,
  idle_in_transaction_session_timeout: timeouts.idleInTransactionMs,
};

/**
 * A prepared statement keeps the plan of its first calls, when its table may have been empty. The best plan was then a
 * sequential scan, and it would stay in use with millions of rows. JIT compilation takes longer than any of our
 * statements.
 */
const planning = { enable_seqscan: 'off', jit: 'off' };

/**
 * `direct`: each connection is a session of Postgres. `pooler`: a pooler such as PgBouncer is in between. It may run each transaction in
 * another session, which other programs also use, so nothing may outlast a transaction.
 */
export type Route = 'direct' | 'pooler';

/** Postgres tells a new connection the id of its process. A pooler invents an id, because it has no fixed process for the connection. */
export async function routeOf(client: pg.ClientBase): Promise<Route> {
  const { rows } = await client.query<{ pid: number }>('SELECT pg_backend_pid() AS pid');
  return rows[0]?.pid === (client as pg.ClientBase & { processID?: number }).processID ? 'direct' : 'pooler';
}

/** The settings of a direct connection, which cost no statement. Poolers refuse these parameters, or ignore them. */
export function startupParameters(schema: string): pg.PoolConfig {
  const options = Object.entries({ search_path: schema, ...planning }).map(([name, value]) => `-c ${name}=${value}`);
  return { options: options.join(' '), ...limits };
}

/**
 * The same settings for one transaction. They include the name, because a pooler may change it, and some queries find
 * their service by it.
 */
export function localSettings(schema: string, applicationName: string): string {
  return Object.entries({ search_path: schema, application_name: applicationName, ...planning, ...limits })
    .map(([name, value]) => `SET LOCAL ${name} = ${pg.escapeLiteral(String(value))}`)
    .join('; ');
}

/** Reads the row that {@link requireSettings} judges. */
export const readSettingsSql = `SELECT current_schema(), ${['search_path', ...Object.keys(limits)]
  .map((name) => `current_setting('${name}') AS ${name}`)
  .join(', ')}`;

/**
 * A URL may choose other time-outs, but it must not switch them off.
 * @throws an error that names each setting that is not in force
 */
export function requireSettings(found: Readonly<Record<string, string | null>>, schema: string): void {
  const hasSchema = found['search_path'] === schema || found['current_schema'] === schema;
  const errors = [
    ...(hasSchema ? [] : [`search_path is ${found['search_path']} instead of ${schema}`]),
    ...Object.keys(limits).flatMap((name) => (found[name] === '0' ? [`${name} is off`] : [])),
  ];
  if (errors.length > 0)
    throw new Error(
      `this database cannot be used: ${errors.join(', ')}. A parameter in its URL, or a proxy before it, replaces the settings of the service`,
    );
}
