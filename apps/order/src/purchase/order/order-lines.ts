import type { OrderLineView } from '@floodgate/contracts';
import type { OrderRow } from './order-row.js';

/** What happened to units of one item in an order. The moves of one act have the same number. */
export interface Move {
  /** Rises within the order. 0: a redeemed code, or a shipment that an earlier release has stored. */
  number: number;
  itemId: string;
  quantity: number;
  /** `out`: the buyer has the units. `undone`: takes back one `out`. `dropped`: the buyer no longer gets them. */
  kind: 'out' | 'undone' | 'dropped';
  /**
   * `shop`: the shop that took the payment delivers the goods. `missing`: the units do not exist, or staff have written them off.
   * `withdrawal`: free goods of a withdrawn sale.
   */
  cause: 'parcel' | 'receipt' | 'shop' | 'code' | 'refund' | 'missing' | 'withdrawal';
  /** The number of the parcel, the till's receipt, or the id of the code, the refund or the replacing order. */
  causeId: string | null;
  /** For `undone`: the number of the `out`. */
  undoes: number | null;
}

export type LinedOrder = Pick<OrderRow, 'items' | 'state' | 'paidAt' | 'missing'>;

/** Whether the buyer has paid and keeps the order. */
export const isLive = ({ state }: Pick<OrderRow, 'state'>): boolean => state === 'PAID' || state === 'FULFILLED';

/**
 * What became of each item of an order. `orderLinesSql` is the same rule in SQL.
 * @param vouchers the ids of the voucher items
 * @param unusedCodes the number of codes that the buyer has and can still redeem, by item
 */
export function orderLinesOf(
  order: LinedOrder,
  vouchers: ReadonlySet<string>,
  unusedCodes: Readonly<Record<string, number>> = {},
  moves: readonly Move[] = [],
): OrderLineView[] {
  return order.items.map(({ itemId, quantity: ordered }) => {
    const own = moves.filter((move) => move.itemId === itemId);
    const out = unitsOf(own, { kind: 'out' }) - unitsOf(own, { kind: 'undone' });
    const dropped = Math.min(ordered - out, droppedUnits(order, itemId, own));
    const refunded = unitsOf(own, { cause: 'refund' });
    const isVoucher = vouchers.has(itemId);
    return {
      itemId,
      kind: isVoucher ? 'voucher' : 'goods',
      ordered,
      out,
      dropped,
      owed: isLive(order) ? ordered - out - dropped : 0,
      ...(refunded > 0 ? { refunded } : {}),
      ...(isVoucher ? { issued: out + (unusedCodes[itemId] ?? 0), redeemed: out } : {}),
    };
  });
}

function droppedUnits(order: LinedOrder, itemId: string, moves: readonly Move[]): number {
  if (isLive(order)) return unitsOf(moves, { kind: 'dropped' });
  if (order.paidAt !== null) return Infinity;
  return order.missing?.find((item) => item.itemId === itemId)?.quantity ?? 0;
}

/** The `out` moves that were not undone. */
export function standingOuts<M extends Move>(moves: readonly M[]): M[] {
  const undone = new Set(moves.map(({ undoes }) => undoes));
  return moves.filter(({ kind, cause, number }) => kind === 'out' && (cause === 'code' || !undone.has(number)));
}

export const unitsOf = (moves: readonly Move[], { kind, cause }: Partial<Pick<Move, 'kind' | 'cause'>>): number =>
  moves
    .filter((move) => move.kind === (kind ?? move.kind) && move.cause === (cause ?? move.cause))
    .reduce((sum, { quantity }) => sum + quantity, 0);
