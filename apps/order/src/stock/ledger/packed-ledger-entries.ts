import type { LedgerEntryKind, LedgerEntry } from './ledger-entries.js';

/** An entry with the free units after it. */
export type WrittenLedgerEntry = LedgerEntry & { freeAfter: number };
/** The most entries in one row. Each row reserves this many places in the order of all entries. */
export const togetherMax = 4_096;

/**
 * Writes entries of a sale as the text of one row, a line for each. Ids begin with the sale's id, which is left out. The
 * SQL function `ledger_entries` reads these lines too.
 */
export function packLedgerEntries(saleId: string, entries: readonly WrittenLedgerEntry[]): string {
  const shortOf = (id: string, separator: string): string =>
    id.startsWith(saleId + separator) ? id.slice(saleId.length) : id;
  return entries
    .map(
      ({ entry, operationId, itemId, quantity, freeAfter }) =>
        `${entry} ${shortOf(operationId, '.')} ${shortOf(itemId, '-')} ${quantity} ${freeAfter}`,
    )
    .join('\n');
}

/** Reads the entries of one row of a lane. */
export function unpackLedgerEntries(saleId: string, lane: number, lines: string): WrittenLedgerEntry[] {
  const wholeOf = (id: string, separator: string): string => (id.startsWith(separator) ? saleId + id : id);
  return lines.split('\n').map((line) => {
    const [entry, operationId, itemId, quantity, freeAfter] = line.split(' ') as [
      LedgerEntryKind,
      string,
      string,
      string,
      string,
    ];
    return {
      lane,
      operationId: wholeOf(operationId, '.'),
      itemId: wholeOf(itemId, '-'),
      entry,
      quantity: Number(quantity),
      freeAfter: Number(freeAfter),
    };
  });
}
