import { fieldError, pictureNamePattern, type Refusal, type SaleDefaults, type Shop } from '@floodgate/contracts';
import type { Transaction } from '@floodgate/platform';
import { applied } from './change/changed-fields.js';
import { invalid } from './draft/sale-input.js';
import type { Sale, SaleItem } from './sale.js';

/*
 * Only the rows of sales, defaults and shops say which pictures are in use. A transaction that begins or ends a use also sets the picture's
 * `used_at`. So UnusedPicturesJob, which removes only pictures with an old `used_at`, cannot overlook a use that begins while it runs.
 */

type Queries = Pick<Transaction, 'query'>;

/** A field that names an uploaded picture. */
export interface PictureUse {
  /** A JSON pointer into the input. */
  path: string;
  name: string;
  /** False for a whole address. Its host may be this platform or another, so it keeps the picture, but need not exist. */
  isPath: boolean;
}

const address = new RegExp(`/pictures/(${pictureNamePattern})(?:[/?#]|$)`);

function useIn(url: string | null | undefined, path: string): PictureUse[] {
  const found = address.exec(url ?? '');
  return found ? [{ path, name: found[1]!, isPath: found.index === 0 }] : [];
}

export const usesOfShop = (shop: Shop | null | undefined): PictureUse[] => [
  ...useIn(shop?.logoUrl, '/logoUrl'),
  ...useIn(shop?.faviconUrl, '/faviconUrl'),
];

export const usesOfDefaults = (defaults: SaleDefaults | undefined): PictureUse[] =>
  useIn(defaults?.sizeGuideUrl, '/sizeGuideUrl');

/** The uploaded pictures of a sale, of its proposed change, and of its orders. */
export function usesOfSale(sale: Sale): PictureUse[] {
  const versions = sale.proposal ? [sale, { ...sale, ...applied(sale, sale.proposal.changes) }] : [sale];
  const hasOrders = sale.purgedAtMs === undefined;
  return versions.flatMap(({ imageUrls, sizeGuideUrl, items }) => [
    ...(imageUrls ?? []).flatMap((url, at) => useIn(url, `/imageUrls/${at}`)),
    ...useIn(sizeGuideUrl, '/sizeGuideUrl'),
    ...items.flatMap(({ imageUrl, moreImageUrls, formerImageUrls }, row) => [
      ...useIn(imageUrl, `/items/${row}/imageUrl`),
      ...(moreImageUrls ?? []).flatMap((url, at) => useIn(url, `/items/${row}/moreImageUrls/${at}`)),
      ...(hasOrders ? (formerImageUrls ?? []) : []).flatMap((url) => useIn(url, `/items/${row}/imageUrl`)),
    ]),
  ]);
}

/** The changed items of a sale, with their replaced pictures: an order keeps the picture that its buyer saw. */
export function withFormerPictures(items: SaleItem[], before: Sale): SaleItem[] {
  if (!before.isCopied || items === before.items) return items;
  const earlierUrls = new Map(before.items.map(({ skuId, imageUrl }) => [skuId, imageUrl]));
  return items.map((item) => {
    const earlier = earlierUrls.get(item.skuId);
    if (!earlier || earlier === item.imageUrl || !address.test(earlier)) return item;
    return { ...item, formerImageUrls: [...new Set([...(item.formerImageUrls ?? []), earlier])] };
  });
}

/** The uses before and after a change. */
export interface UseChange {
  merchantId: string;
  before: readonly PictureUse[];
  after: readonly PictureUse[];
}

/** Null: the sale does not exist before, or after. */
export const saleUseChange = (merchantId: string, before: Sale | null, after: Sale | null): UseChange => ({
  merchantId,
  before: before ? usesOfSale(before) : [],
  after: after ? usesOfSale(after) : [],
});

/** Refuses new paths of pictures that the merchant does not have. The others cannot be removed until the transaction ends. */
export async function refuseMissingPictures(tx: Queries, change: UseChange): Promise<Refusal | null> {
  const added = without(change.after, change.before).filter(({ isPath }) => isPath);
  if (added.length === 0) return null;
  const stored = await tx.query<{ name: string }>(
    'SELECT name FROM picture WHERE name = ANY ($1) AND merchant_id = $2 FOR KEY SHARE',
    [namesOf(added), change.merchantId],
  );
  const missing = without(added, stored);
  return missing.length > 0 ? invalid(missing.map(({ path }) => fieldError(path, 'picture-not-uploaded'))) : null;
}

/** Call it in the transaction that writes the change. */
export function notePictureUses(tx: Queries, { merchantId, before, after }: UseChange): Promise<void> {
  return markUsed(tx, merchantId, namesOf([...without(after, before), ...without(before, after)]));
}

/** Locks the rows in the order of their names, so that concurrent changes cannot wait for each other. */
export async function markUsed(tx: Queries, merchantId: string, names: readonly string[]): Promise<void> {
  if (names.length === 0) return;
  await tx.query(
    `UPDATE picture SET used_at = clock_timestamp() WHERE merchant_id = $2 AND name IN (
       SELECT name FROM picture WHERE name = ANY ($1) AND merchant_id = $2 ORDER BY name FOR NO KEY UPDATE)`,
    [names, merchantId],
  );
}

export const namesOf = (uses: readonly { name: string }[]): string[] => [...new Set(uses.map(({ name }) => name))];

function without(uses: readonly PictureUse[], others: readonly { name: string }[]): PictureUse[] {
  const names = new Set(namesOf(others));
  return uses.filter(({ name }) => !names.has(name));
}
