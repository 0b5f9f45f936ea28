import { defaultTerms, type SaleDefaults, type ShopFacts } from '@floodgate/contracts';
import { completePatch } from '../sale/draft/complete-patch.js';
import type { SaleInput } from '../sale/draft/sale-input-schema.js';
import { inputOf, wellFormedPart } from '../sale/draft/sale-input.js';
import type { Sale } from '../sale/sale.js';
import { completeItems, limitsFor, recipientFor, shapeOf, withoutUndefined } from './complete-request.js';

type Items = SaleInput['items'];

/**
 * Gives what a patch adds to a sale the defaults that it would get in a new sale: tax and a limit for new items, and delivery terms for
 * the first goods or the first shipping fee. What the patch states wins, even null. A malformed patch stays as it is, and is refused later.
 */
export function completeAdditions(raw: unknown, draft: Sale, shop: ShopFacts): unknown {
  if (typeof raw !== 'object' || raw === null || !('items' in raw || 'shipping' in raw)) return raw;
  const patched = { ...inputOf(draft), ...(completePatch(raw, draft) as object) };
  const { mode, firstCome, payment, limits, shipping, items } = patched;
  const sale = wellFormedPart({ mode, firstCome, payment, limits, shipping, items });
  if (!sale.items) return raw;
  const defaults = defaultTerms(shapeOf(sale), shop);
  const { productLimit } = limitsFor(sale, defaults, shop.saved);
  const added = addedItems(sale.items, draft, { taxRate: defaults.taxRate, productLimit });
  const given = (raw as { items?: unknown[] }).items;
  return {
    ...deliveryTerms(sale, draft, defaults, shop),
    ...raw,
    ...(given && { items: given.map((item, at) => added[at] ?? item) }),
  };
}

/** Each new item with its defaults, and null for the others. A new variant follows its product instead. */
function addedItems(items: Items, draft: Sale, defaults: SaleDefaults): (object | null)[] {
  const stored = new Set(draft.items.map(({ skuId }) => skuId));
  const ofProduct = new Map(
    items
      .filter(({ skuId, product }) => product && stored.has(skuId))
      .map(({ product, taxRate, perAccount, productLimit }) => [product, { taxRate, perAccount, productLimit }]),
  );
  const completed = completeItems(items, defaults);
  return items.map((item, at) =>
    stored.has(item.skuId) ? null : { ...completed[at], ...ofProduct.get(item.product), ...withoutUndefined(item) },
  );
}

function deliveryTerms(sale: Partial<SaleInput>, draft: Sale, defaults: SaleDefaults, shop: ShopFacts): object {
  if (shapeOf(sale).kind !== 'goods') return {};
  const gainsGoods = !draft.items.some(({ kind }) => kind === 'goods');
  const gainsShipping = !draft.shipping && Boolean(sale.shipping);
  const needsRecipient = draft.recipient === 'none' && (gainsGoods || gainsShipping);
  return withoutUndefined({
    shipping: gainsGoods && !draft.shipping ? defaults.shipping : undefined,
    recipient: needsRecipient ? recipientFor(sale, defaults, shop) : undefined,
  });
}
