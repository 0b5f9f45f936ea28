import type { Page } from '@floodgate/contracts';

/**
 * A page of `limit` rows. Read one row more, which shows whether another page follows.
 * @param cursorOf the position after a row
 */
export function pageOf<Row>(rows: readonly Row[], limit: number, cursorOf: (last: Row) => string): Page<Row> {
  return { items: rows.slice(0, limit), nextCursor: rows.length > limit ? cursorOf(rows[limit - 1]!) : null };
}

/** Packs a position into a cursor, which is opaque to callers. */
export function packCursor(parts: readonly (string | number)[]): string {
  return Buffer.from(JSON.stringify(parts)).toString('base64url');
}

/** The parts of a cursor made by {@link packCursor}; null if it has another number of parts or was not made by us. */
export function unpackCursor(cursor: string, length: number): (string | number)[] | null {
  try {
    const parts: unknown = JSON.parse(Buffer.from(cursor, 'base64url').toString('utf8'));
    const fits = Array.isArray(parts) && parts.length === length && parts.every(isPart);
    return fits ? parts : null;
  } catch {
    return null; // not JSON
  }
}

/** Positions consist of ids and milliseconds. Other values could be refused by Postgres. */
const isPart = (part: unknown): boolean =>
  typeof part === 'string'
    ? /^[A-Za-z0-9._~-]{0,64}$/.test(part)
    : Number.isSafeInteger(part) && (part as number) >= 0 && (part as number) <= 8.64e15;
