import type { RequestOf, View } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { SaleCopy } from '../../stock/sale/sale.store.js';

type Attempts = View.Schema<'ResultAttempts'>;
export type Reason = Attempts['reasons'][number]['reason'];

/** The reason that merchants see for a refusal's code, or for its code and scope. */
const reasons: Partial<Record<string, Reason>> = {
  SOLD_OUT: 'sold-out',
  LIMIT_REACHED: 'limit',
  NOT_ELIGIBLE: 'not-invited',
  SALE_NOT_OPEN: 'too-early',
  'RATE_LIMITED sale': 'too-early',
  RATE_LIMITED: 'too-fast',
  SALE_PAUSED: 'paused',
  OVERLOADED: 'busy',
  UNAVAILABLE: 'busy',
};
const reasonOf = (key: string): Reason => reasons[key] ?? reasons[key.split(' ', 1)[0]!] ?? 'other';

/** The attempts that the gateways have counted. Each gateway has its own rows. */
@Injectable()
export class AttemptTallyStore {
  constructor(private readonly database: Database) {}

  /** A repeated or overtaken request changes nothing. Neither does one for a purged sale. */
  async record({ saleId, tallyId, attempts, refused, missed }: RequestOf<'record-attempts'>): Promise<void> {
    await this.database.query(
      `INSERT INTO attempt_tally AS t (sale_id, tally_id, attempts, refused, missed) SELECT sale_id, $2, $3, $4, $5
       FROM sale WHERE sale_id = $1
       ON CONFLICT (sale_id, tally_id) DO UPDATE SET attempts = excluded.attempts, refused = excluded.refused, missed = excluded.missed
         WHERE excluded.attempts > t.attempts`,
      [saleId, tallyId, attempts, JSON.stringify(refused), JSON.stringify(missed)],
    );
  }

  /** Null: the sale opened before attempts were stored, and has none. */
  async attempts(sale: SaleCopy): Promise<Attempts | null> {
    const { saleId } = sale;
    const [totals] = await this.database.query<Pick<Attempts, 'total' | 'sinceOpening'>>(
      `SELECT NOT opened_untallied AS "sinceOpening", (SELECT coalesce(sum(attempts), 0)::bigint FROM attempt_tally
         WHERE sale_id = $1) AS total
       FROM sale WHERE sale_id = $1`,
      [saleId],
    );
    if (!totals || (!totals.sinceOpening && totals.total === 0)) return null;
    const refusals = await this.sums(saleId, 'refused');
    const byReason = sumBy(refusals, reasonOf);
    return {
      ...totals,
      refused: byReason.reduce((all, [, count]) => all + count, 0),
      reasons: byReason.map(([reason, count]) => ({ reason, count })),
      limits: sumBy(refusals, (key) => limitOf(key, sale)).map(([limit, count]) => ({ limit, count })),
    };
  }

  /** By item, the attempts that found no unit of it. */
  missed(saleId: string): Promise<Map<string, number>> {
    return this.sums(saleId, 'missed');
  }

  private async sums(saleId: string, column: 'refused' | 'missed'): Promise<Map<string, number>> {
    const rows = await this.database.query<{ key: string; count: number }>(
      `SELECT e.key, sum(e.value::bigint)::bigint AS count FROM attempt_tally t, jsonb_each_text(t.${column}) AS e
       WHERE t.sale_id = $1 GROUP BY 1 ORDER BY 1`,
      [saleId],
    );
    return new Map(rows.map(({ key, count }) => [key, count]));
  }
}

/** Which limit has refused; null for other refusals. */
function limitOf(key: string, { perAccount, unpaidMax }: SaleCopy): string | null {
  const [code, scope = 'sale'] = key.split(' ');
  if (code !== 'LIMIT_REACHED') return null;
  // Gateways of earlier releases record the limit of unpaid reservations as the sale's limit, also if there is none.
  return scope === 'sale' && perAccount === null && unpaidMax !== null ? 'unpaid' : scope;
}

/** The sum of each group, the largest first. Keys without a group are left out. */
function sumBy<G>(counts: ReadonlyMap<string, number>, groupOf: (key: string) => G | null): [G, number][] {
  const sums = new Map<G, number>();
  for (const [key, count] of counts) {
    const group = groupOf(key);
    if (group !== null) sums.set(group, (sums.get(group) ?? 0) + count);
  }
  return [...sums].toSorted(([, a], [, b]) => b - a);
}
