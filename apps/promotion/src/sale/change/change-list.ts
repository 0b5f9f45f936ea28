import type { SaleChangesView } from '@floodgate/contracts';
import type { Sale } from '../sale.js';
import { differences } from './proposal-view.js';

/** A person reads no more of them, and the response must fit into a message. */
const changesMax = 1_000;
const charactersMax = 300;

/** The differences for a person to read. Large ones come first, so that the limit does not hide them. Both sales are {@link counted}. */
export function changeList(before: Sale, after: Sale): Pick<SaleChangesView, 'changes' | 'more'> {
  const all = differences(before, after).toSorted((a, b) => Number(b.isLarge ?? false) - Number(a.isLarge ?? false));
  const shown = all.slice(0, changesMax).map((one) => ({ ...one, from: shortened(one.from), to: shortened(one.to) }));
  return { changes: shown, more: all.length - shown.length };
}

/** The sale with the number of its audience's accounts instead of their list, as the audit log has it. */
export const counted = (sale: Sale): Sale =>
  ({ ...sale, audience: sale.audience && { accounts: sale.audience.accounts.length } }) as unknown as Sale;

const shortened = (value: unknown): unknown =>
  typeof value === 'string' && value.length > charactersMax ? `${value.slice(0, charactersMax)} …` : value;
