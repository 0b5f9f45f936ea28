import { inPostgres } from '@floodgate/local-platform/infra/in-servers.js';
import { entryTableOf } from '../crowd/stored-entries.js';
import { quantile } from './verdict.js';
import type { VisitorOutcome } from './visitor-group.js';

/** Who has really won, whatever the pages show. */
interface Records {
  readonly winners: ReadonlySet<string>;
  readonly ranks: ReadonlyMap<string, number>;
}

export function readRecords(databaseUrl: string, saleId: string): Promise<Records> {
  return inPostgres(databaseUrl, async (database) => {
    const select = async (text: string): Promise<[string, number][]> =>
      (await database.query<[string, number]>({ text, values: [saleId], rowMode: 'array' })).rows;
    const orders = await select('SELECT account_id FROM orders.orders WHERE sale_id = $1');
    const ranks = await select(`SELECT account_id, rank::int FROM ${await entryTableOf(database)} WHERE sale_id = $1`);
    return { winners: new Set(orders.map(([account]) => account)), ranks: new Map(ranks) };
  });
}

/** How the drop went for its visitors. */
export function dropFigures(
  outcomes: readonly VisitorOutcome[],
  { winners, ranks }: Records,
  opensAtMs: number,
): Record<string, number> {
  const buyers = outcomes.map((outcome) => ({
    ...outcome,
    number: ranks.get(outcome.account) ?? outcome.rank ?? Infinity,
    hasUnit: winners.has(outcome.account),
  }));
  const losers = buyers.filter(({ hasUnit }) => !hasUnit);
  const resultMs = (some: readonly VisitorOutcome[]): number[] =>
    some.flatMap(({ result }) => (result ? result.atMs - opensAtMs : []));
  const requests = losers.map(({ result, apiRequests }) => result?.requests ?? apiRequests);
  return {
    winners: winners.size,
    'passed buyers': passedBuyers(buyers).length,
    'visitors without a rank': buyers.filter(({ number }) => number === Infinity).length,
    'pages with a rank before the opening': buyers.filter(({ rankAtMs = Infinity }) => rankAtMs < opensAtMs).length,
    'pages without a result': buyers.filter(({ result }) => !result).length,
    'ms until the result, last winner': quantile(resultMs(buyers.filter(({ hasUnit }) => hasUnit)), 1),
    'ms until the result, median page': quantile(resultMs(buyers), 0.5),
    'ms until the result, 99% of pages': quantile(resultMs(buyers), 0.99),
    'ms until the result, last page': quantile(resultMs(buyers), 1),
    'API requests of a loser until the result, median': quantile(requests, 0.5),
    'API requests of a loser until the result, maximum': quantile(requests, 1),
    'later API requests of all losers': losers.reduce(
      (sum, { apiRequests }, nth) => sum + apiRequests - requests[nth]!,
      0,
    ),
  };
}

/** The buyers without a unit whose item went to a worse rank. */
function passedBuyers<T extends { itemId: string; number: number; hasUnit: boolean }>(buyers: readonly T[]): T[] {
  const lastWinner = new Map<string, number>();
  for (const { itemId, number, hasUnit } of buyers)
    if (hasUnit) lastWinner.set(itemId, Math.max(number, lastWinner.get(itemId) ?? 0));
  return buyers.filter(({ itemId, number, hasUnit }) => !hasUnit && number < (lastWinner.get(itemId) ?? 0));
}
