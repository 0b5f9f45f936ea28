import { isDeepStrictEqual } from 'node:util';
import { itemTerms, namesOf, saleTerms } from '@floodgate/contracts';
import { numberItems } from '../draft/item-numbers.js';
import type { FieldChange, OfferedItem, Sale, SaleContent, SaleItem } from '../sale.js';
import { withFormerTitles } from '../variants.js';

const saleFields = namesOf(saleTerms);
const itemFields = namesOf(itemTerms);

/** The fields in which two versions of a sale differ. Items are matched by their SKU, so their order does not matter. */
export function changedFields(before: SaleContent, after: SaleContent): FieldChange[] {
  const changes: FieldChange[] = saleFields
    .filter((field) => !isSame(before[field], after[field]))
    .map((field) => ({ field, from: before[field], to: after[field] }));
  const offered = new Map(after.items.map((item) => [item.skuId, item]));
  for (const item of before.items) {
    const { skuId } = item;
    const other = offered.get(skuId);
    offered.delete(skuId);
    if (!other) changes.push({ field: 'items.skuId', skuId, from: skuId });
    else
      for (const name of itemFields)
        if (!isSame(item[name], other[name]))
          changes.push({ field: `items.${name}`, skuId, from: item[name], to: other[name] });
  }
  for (const [at, item] of after.items.entries())
    if (offered.has(item.skuId))
      changes.push({ field: 'items.skuId', skuId: item.skuId, to: item.skuId, added: { item, at } });
  return changes;
}

/** The top-level fields of a sale after these changes. */
export function applied(sale: Sale, changes: readonly FieldChange[]): Partial<Sale> {
  const ofItems = Map.groupBy(changes, ({ skuId }) => skuId);
  const own = (ofItems.get(undefined) ?? []).map(({ field, to }) => [field, to]);
  ofItems.delete(undefined);
  if (ofItems.size === 0) return Object.fromEntries(own) as Partial<Sale>;
  const items = sale.items.map((item) => {
    const ofItem = ofItems.get(item.skuId)?.filter((change) => !isOfList(change));
    if (!ofItem?.length) return item;
    const changed = ofItem.map(({ field, to }) => [field.slice('items.'.length), to]);
    return withFormerTitles({ ...item, ...(Object.fromEntries(changed) as Partial<OfferedItem>) }, item);
  });
  return { ...Object.fromEntries(own), ...relisted({ ...sale, items }, changes.filter(isOfList)) } as Partial<Sale>;
}

const isOfList = ({ field }: FieldChange): boolean => field === 'items.skuId';

/** Adds and drops items. The units that a dropped one had taken from a shared stock go back to it. */
function relisted(sale: Sale, changes: readonly FieldChange[]): Partial<Sale> {
  if (changes.length === 0) return { items: sale.items };
  const named = new Set(changes.map(({ skuId }) => skuId));
  const items: OfferedItem[] = sale.items.filter(({ skuId }) => !named.has(skuId));
  const added = changes.flatMap((change) => change.added ?? []).sort((one, other) => one.at - other.at);
  for (const { item, at } of added) items.splice(at, 0, item);
  const takenStock = sale.takenStock?.map((taken) => (named.has(taken.skuId) ? { ...taken, units: 0 } : taken));
  return { ...numberItems(items, sale), ...(takenStock && { takenStock }) };
}

/** The items that both lists have, each as it was and as it is. */
export function keptItems(
  before: readonly SaleItem[],
  after: readonly SaleItem[] = before,
): { before: SaleItem; after: SaleItem }[] {
  const earlier = new Map(before.map((item) => [item.skuId, item]));
  return after.flatMap((item) => (earlier.has(item.skuId) ? { before: earlier.get(item.skuId)!, after: item } : []));
}

/** Absent and null mean the same. */
const isSame = (a: unknown, b: unknown): boolean => a === b || isDeepStrictEqual(bare(a), bare(b));

const bare = (value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).filter(([, one]) => one !== null && one !== undefined))
    : (value ?? null);
