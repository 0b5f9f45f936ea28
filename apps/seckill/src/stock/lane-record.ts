import { isStockAccount, unpackItems, type RedisRow, type Reservation } from '@floodgate/contracts';

/**
 * Reads a reservation as the scripts store it: `version|holds|settled|number|reservedAtMs|load|relayId|accountId|ipHash|items`. `accountId`
 * has the form that `holderOf` writes.
 * @param isDecided see {@link readDecided}
 */
export function readRecord(rid: string, record: string, isDecided?: (number: number) => boolean): RedisRow {
  const [version, holds, settled, number, reservedAtMs, , , accountId, ipHash, items] = record.split('|');
  if (items === undefined) throw new Error(`the record of ${rid} is broken: ${record}`);
  // Only a reservation as the reserve script made it. Transfers to other lanes share a number with a buyer.
  const isNoted = record.startsWith('0|1|0|') && isDecided?.(Number(number)) && !isStockAccount(accountId as string);
  return {
    rid,
    version: isNoted ? 1 : Number(version),
    holds: holds === '1',
    settled: settled === '1',
    number: Number(number),
    reservedAtMs: Number(reservedAtMs),
    accountId: accountId as string,
    ipHash: ipHash as string,
    items: unpackItems(items),
  };
}

/** Reads the numbers that decided.lua has noted: `from-to,from-to`. @returns whether a number is among them */
export function readDecided(ranges: string | null): (number: number) => boolean {
  const parsed = (ranges ?? '').split(',').map((range) => range.split('-').map(Number));
  return (number) => parsed.some(([from = 0, to = 0]) => from <= number && number <= to);
}

/** What Redis keeps of a reservation only to pass it on to Postgres. */
type Note = Pick<Reservation, 'maxTotal' | 'shopOrderNumber'>;

/** A note as `maxTotal/shopOrderNumber`, either of which may be missing. The number is escaped, because it may contain `|` or `/`. */
export const writeNote = ({ maxTotal, shopOrderNumber }: Note): string =>
  `${maxTotal ?? ''}${shopOrderNumber === undefined ? '' : `/${encodeURIComponent(shopOrderNumber)}`}`;

/** The reverse of {@link writeNote}. */
export function readNote(stored: string | null | undefined): Note {
  const [maxTotal, shopOrderNumber] = (stored ?? '').split('/');
  return {
    maxTotal: maxTotal ? Number(maxTotal) : undefined,
    shopOrderNumber: shopOrderNumber && decodeURIComponent(shopOrderNumber),
  };
}

/** A reservation as messages carry it. @param note its field in the hash `notes` */
export function reservationOf(row: RedisRow, note: string | null | undefined): Reservation {
  const { rid, accountId, ipHash, items, number, reservedAtMs } = row;
  return { rid, accountId, ipHash, items, number, reservedAtMs, ...readNote(note) };
}
