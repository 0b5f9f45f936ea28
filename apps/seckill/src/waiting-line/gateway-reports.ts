import type { RequestOf, SaleAttempts } from '@floodgate/contracts';
import type { Looked } from './waiting-line.store.js';

/** A gateway that has not reported for this long has stopped, or nothing comes to it. */
const reportsKeptMs = 3_000;

/** Reports that another release has stored in Redis lack `soon` and `sales`. */
export type Report = Omit<RequestOf<'report-line'>, 'lines' | 'watched' | 'soon'> & { atMs: number; soon?: number };

/** The latest report of each gateway, and the names of the outdated ones. */
export function reportsIn({ fields, nowMs }: Looked): { reports: Report[]; gone: string[] } {
  const reports: Report[] = [];
  const gone: string[] = [];
  for (const [name, value] of fields) {
    if (!name.startsWith('gateway ')) continue;
    const report = JSON.parse(value) as Report;
    if (nowMs - report.atMs < reportsKeptMs) reports.push(report);
    else gone.push(name);
  }
  return { reports, gone };
}

/** What operators have set for all lines: the switches `line.calling` and `line.reservations-per-second`. */
export type WaitingLineSettings = Pick<Report, 'calling' | 'pace'>;

/**
 * The operators' settings, which only gateways know. While no gateway reports, the stored ones stay in force: operators stop the lines in
 * an overload, and that is when reports get lost.
 */
export function settingsIn({ fields }: Looked, reports: readonly Report[]): WaitingLineSettings {
  if (reports[0]) return { calling: reports.every(({ calling }) => calling), pace: reports[0].pace };
  const stored = fields.get('settings');
  return stored ? (JSON.parse(stored) as WaitingLineSettings) : { calling: true, pace: 0 };
}

/** The attempts at all gateways in these sales. */
export function attemptsAt(seen: Looked | null, saleIds: readonly string[]): SaleAttempts[] {
  const all = seen ? reportsIn(seen).reports.flatMap(({ sales = [] }) => sales) : [];
  return saleIds.map((saleId) => {
    const sum: SaleAttempts = { saleId, attempts: 0, refused: {} };
    for (const one of all) {
      if (one.saleId !== saleId) continue;
      sum.attempts += one.attempts;
      for (const [reason, count] of Object.entries(one.refused))
        sum.refused[reason] = (sum.refused[reason] ?? 0) + count;
    }
    return sum;
  });
}
