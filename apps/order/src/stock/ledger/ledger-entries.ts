/**
 * How each kind of ledger entry changes the counters of its item, per unit. The counters always equal the sum of the
 * entries.
 */
const entries = {
  HOLD: { held: 1 },
  /** Held units are paid. The ledger keeps their HOLD entry. */
  SELL: { held: -1, sold: 1 },
  /** Units return to stock: from an order that held them or, with `soldBefore`, from a refunded order. */
  RELEASE: { held: -1 },
  /** Units are written off; they do not return to stock. */
  BURN: { held: -1, burned: 1 },
  STOCK_IN: { allotment: 1 },
  STOCK_OUT: { allotment: -1 },
} as const satisfies Record<string, Partial<Record<Counter, 1 | -1>>>;

export type LedgerEntryKind = keyof typeof entries;
export type Counter = 'allotment' | 'held' | 'sold' | 'burned';

/** `operationId` is the id of the reservation, or of the operator's change. */
export interface LedgerEntry {
  lane: number;
  operationId: string;
  itemId: string;
  entry: LedgerEntryKind;
  quantity: number;
  /** RELEASE and BURN: the units had been sold. */
  soldBefore?: boolean;
}

export function effectOf(entry: Pick<LedgerEntry, 'entry' | 'soldBefore'>): Partial<Record<Counter, number>> {
  const effect: Partial<Record<Counter, number>> = entries[entry.entry];
  if (!entry.soldBefore) return effect;
  const { held, ...rest } = effect;
  return { ...rest, sold: held };
}
