interface Product {
  skuId: string;
  kind: 'goods' | 'voucher';
}

/** An armed session that takes leftovers. */
export interface Taker {
  saleId: string;
  merchantId: string;
  ridSecret: string;
  lanes: number;
  opensAtMs: number;
  closesAtMs: number;
  readAtMs: number;
}

export interface TakerItem extends Product {
  itemId: string;
  mayTake: boolean;
  /** When buyers are told to expect leftovers. Null: they aren't. */
  dueAtMs: number | null;
}

/** An item of an earlier session that has free or unpaid units. */
export interface LeftItem extends Product {
  saleId: string;
  lanes: number;
  itemId: string;
  endsAtMs: number;
  /** Whether the session has stopped selling, so that its free units can move. */
  isReady: boolean;
  free: number;
}

export interface Move {
  from: Pick<LeftItem, 'saleId' | 'lanes' | 'itemId' | 'skuId' | 'kind'>;
  toItemId: string;
}

export interface HandOverPlan {
  /** The earliest source comes first. */
  moves: Move[];
  /** When each of the taker's items can expect further leftovers, once these have moved. */
  dueAtMs: Map<string, number>;
}

/** Units that would arrive this late in a session go to the next one instead. */
const lastCallMs = 10_000;

/**
 * Decides what a session gets now, and what it still expects. Units go to the first session that has their product and is still
 * selling, so call it for all takers in the order of their openings.
 * @param claimed for each left item that an earlier taker gets, when that taker closes. This adds the taker's own claims
 */
export function planHandOver(
  taker: Taker,
  items: readonly TakerItem[],
  left: readonly LeftItem[],
  claimed: Map<string, number>,
): HandOverPlan {
  const plan: HandOverPlan = { moves: [], dueAtMs: new Map() };
  const lastCallAtMs = taker.closesAtMs - lastCallMs;
  const itemIds = new Map(items.filter(({ mayTake }) => mayTake).map((item) => [keyOf(item), item.itemId]));
  for (const from of taker.readAtMs < lastCallAtMs ? left : []) {
    const toItemId = itemIds.get(keyOf(from));
    if (toItemId === undefined) continue;
    const claimedUntilMs = claimed.get(from.itemId);
    if (claimedUntilMs === undefined && from.isReady) {
      if (from.free > 0) plan.moves.push({ from, toItemId });
    } else {
      const dueAtMs = Math.max(taker.opensAtMs, claimedUntilMs ?? from.endsAtMs);
      if (dueAtMs >= lastCallAtMs) continue;
      plan.dueAtMs.set(toItemId, Math.min(dueAtMs, plan.dueAtMs.get(toItemId) ?? Infinity));
    }
    claimed.set(from.itemId, taker.closesAtMs);
  }
  return plan;
}

const keyOf = ({ kind, skuId }: Product): string => `${kind} ${skuId}`;
