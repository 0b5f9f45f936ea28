import type { ItemQuantity } from '@floodgate/contracts';
import { standingOuts, type Move } from './order-lines.js';
import type { NewMove } from './order-lines.store.js';
import { minus } from './refunded-units.js';

const shopDelivery = (moves: readonly Move[]): Move[] => standingOuts(moves).filter(({ cause }) => cause === 'shop');

/** The goods that count as delivered only because their shop took the payment. The shop alone knows where they are. */
export const goodsWithShop = (moves: readonly Move[]): ItemQuantity[] =>
  shopDelivery(moves).map(({ itemId, quantity }) => ({ itemId, quantity }));

/** The moves after which these {@link goodsWithShop} no longer count as delivered. A move is undone whole, so the rest goes out again. */
export function undoShopDelivery(rid: string, moves: readonly Move[], items = goodsWithShop(moves)): NewMove[] {
  const [delivery] = shopDelivery(moves);
  if (!delivery || items.length === 0) return [];
  const all = goodsWithShop(moves);
  return [
    { rid, kind: 'undone', cause: 'shop', undoes: delivery.number, items: all },
    { rid, kind: 'out', cause: 'shop', items: minus(all, items) },
  ];
}
