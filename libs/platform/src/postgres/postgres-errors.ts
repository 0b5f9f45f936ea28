import { InfrastructureError } from '../errors.js';

/** Errors after which a transaction is tried again: serialization failure, deadlock, lock not available. */
const retryable = new Set(['40001', '40P01', '55P03']);
/** The server is down, stopping, starting, read-only after a failover, or has no free connection. */
const away = new Set(['57P01', '57P02', '57P03', '53300', '53100', '53200', '25006']);
const awayCodes = new Set([
  'ECONNREFUSED',
  'ECONNRESET',
  'EPIPE',
  'ETIMEDOUT',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ENOTFOUND',
  'EAI_AGAIN',
  'ENOENT',
]);
/** Client errors without a code. */
const awayText =
  /Connection terminated|timeout expired|timeout exceeded when trying to connect|Client has encountered a connection error|not queryable|Query read timeout|Cannot use a pool after calling end|Query runner already released/;
/** The time-outs of the client. They also expire if the response is there, but this process gets no CPU time to read it. */
const ownTimeoutText = /timeout expired|timeout exceeded when trying to connect|connection timeout|Query read timeout/;
/**
 * PgBouncer uses this code, a protocol violation, for nearly all of its errors: for an outage, but also for a wrong password, database or
 * parameter. So only the text shows an outage. The last two rows are errors of Postgres that PgBouncer passes on.
 */
const protocolViolation = '08P01';
const poolerAwayText = new RegExp(
  [
    'server conn crashed|server connection closed|connect failed|connect timeout|cannot connect|DNS lookup failed',
    'query_wait_timeout|client_login_timeout|client_idle_timeout|suspend_timeout|query[ _]timeout|transaction timeout',
    'no more connections allowed|client connections exceeded|bouncer resources exhaustion|is disabled',
    'shutting down|try again later|database configuration changed|connect string changed|admin forced disconnect',
    'the database system is|terminating connection|not currently accepting connections',
    'too many clients|too many connections|remaining connection slots',
  ].join('|'),
);

/** The five-character code of a server's error, or undefined. */
export function sqlState(error: unknown): string | undefined {
  const code = (error as { code?: unknown } | null)?.code;
  return typeof code === 'string' && /^[0-9A-Z]{5}$/.test(code) ? code : undefined;
}

export const isRetryable = (error: unknown): boolean => retryable.has(sqlState(error) ?? '');

export const isLockTimeout = (error: unknown): error is Error => sqlState(error) === '55P03';

/** Whether Postgres or PgBouncer has refused a connection because it has too many. */
export const isOutOfConnections = (error: unknown): boolean =>
  sqlState(error) === '53300' ||
  (sqlState(error) === protocolViolation &&
    /no more connections allowed|too many|connection slots/.test(String(error)));

export function isAway(error: unknown): boolean {
  const state = sqlState(error);
  const { code, message, errors } = (error ?? {}) as { code?: unknown; message?: unknown; errors?: unknown };
  if (state === protocolViolation) return poolerAwayText.test(String(message));
  if (state && (away.has(state) || state.startsWith('08'))) return true;
  if (Array.isArray(errors) && errors.some(isAway)) return true; // one refusal for each address of the name
  return awayCodes.has(String(code)) || awayText.test(String(message));
}

/** Returns an InfrastructureError for an outage, and any other error unchanged. */
export function translate(error: unknown, outcome: 'not-done' | 'unknown'): unknown {
  if (error instanceof InfrastructureError || !isAway(error)) return error;
  const text = ownTimeoutText.test((error as Error).message)
    ? 'Postgres has not answered in time: it is away or overloaded, or this process gets too little CPU'
    : 'Postgres is away';
  return new InfrastructureError(text, { cause: error, outcome });
}
