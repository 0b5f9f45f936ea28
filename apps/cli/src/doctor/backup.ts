import { findingsOf, type Finding } from '@floodgate/contracts';
import { usageFailure } from '../failure.js';

/** Epoch milliseconds. */
export type BackupTime = number | 'none';

const hourMs = 3_600_000;
/** A nightly backup may be some hours late. The alert BackupFailed has the same limit. */
const ageMaxHours = 30;

/** @throws Failure usage */
export function parseBackupTime(text: string): BackupTime {
  // A command that finds no backup usually prints nothing.
  if (text === 'none' || text === '') return 'none';
  const atMs = /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(text) ? Date.parse(text) : NaN;
  if (atMs < Date.now() + hourMs) return atMs;
  throw usageFailure('--last-backup must be a time in the past, such as 2020-01-31T03:00:00Z, or "none"');
}

/** The services cannot see backups, so the caller says when the last one was made. */
export function examineBackup(last: BackupTime | undefined, nowMs: number): Finding {
  const { ok, warning, failed } = findingsOf('backup');
  const repair = 'Take a backup now and fix the nightly job: see docs/runbooks/postgres.md#a-backup-has-failed.';
  if (last === undefined)
    return warning(
      'The age of the last backup was not checked.',
      'Add --last-backup TIME: see docs/operate/health.md#check-an-installation.',
    );
  if (last === 'none') return failed('There is no backup.', repair);
  const hours = Math.max(0, Math.floor((nowMs - last) / hourMs));
  const age = `The last backup is ${hours === 0 ? 'less than 1' : hours} h old.`;
  return hours < ageMaxHours ? ok(age) : failed(age, repair);
}
