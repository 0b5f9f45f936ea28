import type { LastProviderCheck, StockCheck } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { Sale } from '../sale.js';
import { isPaidOnline } from './payable-prices.js';

/** The result of the last check of each provider at which buyers of this sale can pay. */
export function providerResults(sale: Sale, stock: StockCheck | null): string {
  if (!stock?.providerChecks) return 'The order service does not say whether the payment providers were checked.';
  return checksFor(sale, stock).map(resultOf).join(' ') || 'No payment provider of this sale needs a check.';
}

/** Names the providers that have not passed a check, each with the command that checks it. Null if there are none. */
export const uncheckedProviders = (sale: Sale, stock: StockCheck | null): string | null =>
  checksFor(sale, stock)
    .filter(({ result }) => result !== 'ok')
    .map((last) => `${resultOf(last)} An operator checks it with \`floodgate payments check ${last.provider}\`.`)
    .join(' ') || null;

const checksFor = (sale: Sale, stock: StockCheck | null): readonly LastProviderCheck[] =>
  isPaidOnline(sale) && sale.items.some(({ price }) => price.amount > 0) ? (stock?.providerChecks ?? []) : [];

function resultOf({ provider, result, problems, checkedAtMs }: LastProviderCheck): string {
  if (checkedAtMs === null) return `${provider} has not been checked with its present settings.`;
  const checked = `its check at ${isoTime(checkedAtMs)}`;
  const names = problems.length === 0 ? '' : ` (${problems.join(', ')})`;
  if (result === 'failed') return `${provider} failed ${checked}${names}, so payments or refunds may fail.`;
  return `${provider} passed ${checked}${result === 'ok' ? '' : `, with warnings${names}`}.`;
}
