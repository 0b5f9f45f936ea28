import type { DataSource } from 'typeorm';

/** Often enough to see what blocks a migration in the second before it gives up. */
const everyMs = 300;

/** An advisory lock shows only the two halves of its key, so its name is found by comparing hashes. */
const blockersSql = `
  SELECT coalesce('the table ' || wanted.relation::regclass, '"' || name || '"', 'a row or another object') AS "lockOf",
    blocker.pid, activity.application_name AS application, activity.state
  FROM pg_locks wanted
    CROSS JOIN unnest(pg_blocking_pids(wanted.pid)) AS blocker (pid)
    LEFT JOIN pg_stat_activity activity ON activity.pid = blocker.pid
    LEFT JOIN unnest($2::text[]) AS name ON hashtextextended(name, 0) = (wanted.classid::bigint << 32 | wanted.objid::bigint)
  WHERE wanted.pid = $1 AND NOT wanted.granted
    AND (wanted.locktype <> 'advisory' OR wanted.waitstart <= clock_timestamp() - interval '1 second')
  ORDER BY blocker.pid`;

interface Blocker {
  lockOf: string;
  pid: number;
  application: string | null;
  /** Null if the process belongs to another user. */
  state: string | null;
}

/**
 * Reports for which lock a process of Postgres waits, and behind which other processes. It asks over a second connection, and ignores
 * short waits for another instance's turn. It reports again only if the lock or the processes change.
 * @param lockNames the names of the advisory locks that the process may wait for
 * @returns a function that ends the reports
 */
export function reportLockWaits(
  dataSource: DataSource,
  pid: number,
  lockNames: readonly string[],
  report: (line: string) => void,
): () => void {
  let isRequesting = false;
  let reported = '';
  const look = async (): Promise<void> => {
    isRequesting = true;
    // If the server is down, the waiting statement fails and says so.
    const blockers = await dataSource.query<Blocker[]>(blockersSql, [pid, lockNames]).catch(() => []);
    isRequesting = false;
    const seen = blockers.map((one) => `${one.lockOf} ${one.pid}`).join();
    if (blockers[0] && seen !== reported)
      report(`waiting for the lock of ${blockers[0].lockOf}, behind ${blockers.map(processText).join(' and ')}`);
    reported = seen;
  };
  const timer = setInterval(() => void (isRequesting || look()), everyMs);
  return () => clearInterval(timer);
}

const processText = ({ pid, application, state }: Blocker): string =>
  `Postgres process ${pid} (${application || 'no name'}, ${state ?? 'of another user'})`;
