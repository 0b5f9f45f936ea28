import { isDeepStrictEqual } from 'node:util';
import type { ItemWording, MessageBody } from '@floodgate/contracts';
import { idOfItem, type Sale, type SaleItem } from '../sale.js';

type Rewording = MessageBody<'sale.reworded'>;

/**
 * The messages about changed words of a public sale. A sale that is not armed yet will be copied with the new words, so the old ones are
 * sent too, for buyers who have already joined the queue. They count as version 1, of which the order service keeps the first it gets.
 */
export function rewordingsOf(before: Sale, after: Sale): Rewording[] {
  const original = before.isCopied ? null : rewordingOf(after, { ...before, version: 1, updatedAtMs: 0 });
  return [original, rewordingOf(before, after)].filter((rewording) => rewording !== null);
}

/** The words that later orders get after a change. Null if they stay the same. */
function rewordingOf(before: Sale, after: Sale): Rewording | null {
  const earlier = new Map(before.items.map((item) => [item.number, item]));
  const items = after.items.flatMap((item) => {
    const old = earlier.get(item.number);
    const wording = wordingOf(after, item);
    return old && isDeepStrictEqual(wordingOf(before, old), wording) ? [] : [wording];
  });
  const isRenamed = before.title !== after.title;
  if (!isRenamed && items.length === 0) return null;
  const { id: saleId, version, updatedAtMs: fromMs, title } = after;
  return { saleId, version, fromMs, ...(isRenamed && { title }), items };
}

const wordingOf = (sale: Sale, item: SaleItem): ItemWording => ({
  itemId: idOfItem(sale, item),
  title: item.title,
  options: item.options,
  imageUrl: item.imageUrl,
});
