import { Injectable } from '@nestjs/common';
import { personKey, type RequestOf } from '@floodgate/contracts';
import { Database, isoTime, retention, type Transaction } from '@floodgate/platform';
import { AuditLogStore, platformAccount } from '../audit-log/audit-log.store.js';
import { SwitchStore } from '../switches/switch.store.js';
import { BlockListStore } from './block-list.store.js';

type Abuse = RequestOf<'report-refusals'>['abuses'][number];
type PersonAbuse = Abuse & { person: string };

/**
 * Forged attempts of a person are counted within this time. Operators set the allowed number and the duration of the block by switches.
 */
const countedMs = 60_000 * retention.find(({ table }) => table === 'abuse')!.keepMinutes;

/** Handles the gateways' reports of refusals: refused operator requests go to the audit log, and repeated abuse blocks the account. */
@Injectable()
export class AbuseStore {
  constructor(
    private readonly database: Database,
    private readonly auditLog: AuditLogStore,
    private readonly blockList: BlockListStore,
    private readonly switches: SwitchStore,
  ) {}

  /** @returns false if this report was handled before */
  async take({ reportId, forbidden, abuses }: RequestOf<'report-refusals'>): Promise<boolean> {
    return this.database.transaction(async (tx) => {
      const first = await tx.query(
        'INSERT INTO refusal_report (report_id) VALUES ($1) ON CONFLICT DO NOTHING RETURNING 1',
        [reportId],
      );
      if (first.length === 0) return false;
      // Every transaction locks the accounts in the same order, and the audit log last. Otherwise concurrent reports and operators could
      // deadlock.
      if (abuses.length > 0) await this.count(tx, byPerson(abuses));
      for (const { accountId, operation, path, count, firstMs, lastMs } of forbidden) {
        const after = { path: plainPath(path), count, firstAt: isoTime(firstMs), lastAt: isoTime(lastMs) };
        await this.auditLog.add(tx, { accountId, action: 'refused', subject: operation, reason: 'FORBIDDEN', after });
      }
      return true;
    });
  }

  /** Counts with one statement, because a crowd of bots fills every report. */
  private async count(tx: Transaction, abuses: readonly PersonAbuse[]): Promise<void> {
    const { 'block-list.forged-attempts-max': attemptsMax, 'block-list.block-minutes': minutes } =
      await this.switches.valuesIn(tx);
    const rows = await tx.query<{ person: string; saleId: string; attempts: number; now: Date }>(countSql, [
      abuses.map(({ person }) => person),
      abuses.map(({ saleId }) => saleId),
      abuses.map(({ count }) => count),
    ]);
    const totals = new Map(rows.map((row) => [keyOf(row), row]));
    for (const abuse of abuses) {
      const { accountId, saleId, merchantId, count } = abuse;
      const { attempts, now } = totals.get(keyOf(abuse))!;
      // Only the report that crosses the threshold blocks the account. After later reports it is already blocked.
      if (attemptsMax === 0 || attempts <= attemptsMax || attempts - count > attemptsMax) continue;
      await this.blockList.blockIn(tx, {
        accountId,
        merchantId,
        reason: `${attempts} forged attempts in sale ${saleId}`,
        untilMs: now.getTime() + minutes * 60_000,
        actor: platformAccount,
      });
    }
  }
}

const keyOf = ({ person, saleId }: Pick<PersonAbuse, 'person' | 'saleId'>): string => `${saleId} ${person}`;

/** One entry per person and sale, sorted. Several accounts can be one person, and a statement can change a row only once. */
function byPerson(abuses: readonly Abuse[]): PersonAbuse[] {
  const named = abuses.map((abuse) => ({ ...abuse, person: personKey(abuse.accountId) }));
  return [...Map.groupBy(named, keyOf).values()]
    .map((same) => ({ ...same.at(-1)!, count: same.reduce((sum, { count }) => sum + count, 0) }))
    .sort((a, b) => compare(a.person, b.person) || compare(a.saleId, b.saleId));
}

const expiredSql = `abuse.since <= clock_timestamp() - interval '${countedMs} milliseconds'`;
const countSql = `
INSERT INTO abuse (account_id, sale_id, attempts, since)
SELECT *, clock_timestamp() FROM unnest($1::text[], $2::text[], $3::int[])
ON CONFLICT (account_id, sale_id) DO UPDATE SET
  attempts = CASE WHEN ${expiredSql} THEN excluded.attempts ELSE least(abuse.attempts + excluded.attempts, 1000000000) END,
  since = CASE WHEN ${expiredSql} THEN excluded.since ELSE abuse.since END
RETURNING account_id AS person, sale_id AS "saleId", attempts, clock_timestamp() AS now`;

/** Decodes percent-encoded ASCII characters, so that an account in the path is found even if it was written with `%` codes. */
const plainPath = (path: string): string =>
  path.replace(/%(?:[2-6][0-9a-f]|7[0-9a-e])/gi, (code) => decodeURIComponent(code));

const compare = (a: string, b: string): number => (a < b ? -1 : Number(a > b));
