import { saleTerms } from './sale-terms.js';
import type { Term } from './term.js';

export type SaleMode = ReturnType<typeof saleTerms.mode.read>;

/** The one way in which services ask whether a sale is a raffle. Pages have the same function in the client. */
export const isRaffle = (sale: { mode?: string | undefined } | null | undefined): boolean => sale?.mode === 'lottery';

/** For tables that have no column for the mode: only a raffle has a time at which its entries close. */
export const modeSql = (entriesCloseAt: string): string =>
  `CASE WHEN ${entriesCloseAt} IS NULL THEN 'race' ELSE 'lottery' END`;
export const isRaffleSql = (entriesCloseAt: string): string => `(${entriesCloseAt} IS NOT NULL)`;

/** The value that applies to a sale. A raffle overrules some terms, whatever its merchant has set. */
export function termInMode<Sale extends { mode: SaleMode }, Name extends keyof Sale & keyof typeof saleTerms>(
  sale: Sale,
  name: Name,
): Sale[Name] {
  const { raffles }: Term = saleTerms[name];
  return isRaffle(sale) && typeof raffles === 'object' && 'always' in raffles
    ? (raffles.always as Sale[Name])
    : sale[name];
}
