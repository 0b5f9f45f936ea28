import { roundAtMs } from './beacon.js';
import { utf8 } from './bytes.js';
import type { Inspection } from './inspection.js';
import { loadProof, type Proof } from './steering.js';

/**
 * Checks the time stamp of the closed list.
 * @returns the units of each item, as they were stamped
 */
export async function checkWitness(check: Inspection): Promise<Map<string, number>> {
  const { closing, stamp } = await loadProof(check);
  check.require(closing, 'stamp');
  const statement = statementOf(check, closing);
  const units = new Map(closing.units.map(({ itemId, units }) => [itemId, units]));
  check.require(units.size === closing.units.length, 'stamp');
  const { checkTimeStamp, roots } = check.options;
  if (!stamp || !checkTimeStamp || !globalThis.crypto?.subtle) return units;

  const found = await checkTimeStamp(fromBase64(stamp.token), utf8(statement), roots);
  check.require(found.is !== 'invalid', 'stamp');
  if (found.is !== 'trusted') return units;
  check.witness = { authority: found.authority, at: new Date(found.atMs).toISOString() };
  // An outage can make the stamp of an honest platform late.
  if (found.latestAtMs <= roundAtMs(check)) check.missing.delete('witness');
  return units;
}

/** The text that the authority has stamped. It is built here from the values that the other steps use. */
function statementOf(check: Inspection, { timeToPaySeconds, units }: NonNullable<Proof['closing']>): string {
  const { saleId, entriesCloseAt, roundDelaySeconds, round, seedHash, entries, root, digest } = check.raffle;
  const lines = [
    ['floodgate-raffle/2'],
    ['sale', saleId],
    ['entries-close', new Date(entriesCloseAt).toISOString()],
    ['delay', roundDelaySeconds],
    ['round', round?.chain, round?.round],
    ['seed-hash', seedHash],
    ['list', entries, root, digest],
    ['time-to-pay', timeToPaySeconds],
    ...units.map((item) => ['units', item.itemId, item.units]),
  ];
  // With a line break in a value, one stamped text could be read as several.
  const hasOnlyWords = lines.flat().every((word) => /^\S+$/.test(String(word)));
  check.require(hasOnlyWords, 'stamp');
  return lines.map((words) => `${words.join(' ')}\n`).join('');
}

function fromBase64(text: string): Uint8Array {
  try {
    return Uint8Array.from(atob(text), (sign) => sign.charCodeAt(0));
  } catch {
    return new Uint8Array();
  }
}
