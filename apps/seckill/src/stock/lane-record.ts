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

/** Reads a stored highest total. Undefined: the buyer has named none. */
export const readMaxTotal = (stored: string | null | undefined): number | undefined =>
  stored ? Number(stored) : undefined;

/** A reservation as messages carry it. @param maxTotal its field in the hash `maxTotals` */
export function reservationOf(row: RedisRow, maxTotal: string | null | undefined): Reservation {
  const { rid, accountId, ipHash, items, number, reservedAtMs } = row;
  return { rid, accountId, ipHash, items, number, reservedAtMs, maxTotal: readMaxTotal(maxTotal) };
}
