import type { Schemas } from '../../types.js';
import type { Inspection } from './inspection.js';

/** Loads the whole list page by page, and requires that it has the stated number of entries, each once. */
export async function readList(
  check: Inspection,
  onLine: (pseudonym: string, itemId: string) => void | Promise<void>,
): Promise<void> {
  const pages = check.raffle.pages ?? 0;
  let count = 0;
  let last = '';
  for (let page = 1; page <= pages; page++) {
    const { entries } = await check.load<Schemas['RaffleList']>(`/list/${page}`);
    for (const [pseudonym, itemId] of entries) {
      check.require(pseudonym > last, 'list');
      // With a space or a line break in a value, two different lists could have the same text.
      check.require(!/\s/.test(pseudonym + itemId), 'list');
      last = pseudonym;
      await onLine(pseudonym, itemId);
    }
    count += entries.length;
    check.options.onProgress?.(page / pages);
  }
  check.require(count === check.raffle.entries, 'list');
}
