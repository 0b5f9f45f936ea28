import type { SaleItem } from '@floodgate/client';

/** The items whose title or SKU contains all words of the buyer, in any order, without regard to accents and capitals. */
export function findItems(items: SaleItem[], wanted: string): SaleItem[] {
  const words = plain(wanted).match(/[\p{L}\p{N}]+/gu);
  if (!words) return items;
  return items.filter(({ title, skuId }) => {
    const text = plain(`${title} ${skuId}`);
    return words.every((word) => text.includes(word));
  });
}

const plain = (text: string): string =>
  text
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase();
