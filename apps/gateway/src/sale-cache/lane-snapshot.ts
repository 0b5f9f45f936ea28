import type { LaneUpdate } from '@floodgate/contracts';

export interface ItemStock {
  available: number;
  /** Units held by unpaid orders. They may become available again. */
  unsettled: number;
  /** None of these orders is older than this. 0 if this gateway has never seen the item without one. */
  unsettledSinceMs: number;
  /** Redis's time when the stock was read. */
  atMs: number;
}

/** The newest known state of one lane. Messages may arrive out of order, so each item keeps its own time. */
export class LaneSnapshot {
  epoch = 0;
  version = 0;
  state: LaneUpdate['state'] = 'ARMED';
  selling = false;
  /** Redis's time of the newest reading. */
  atMs = 0;
  /** Number of items with units left. A sale is sold out if this is 0 in all its lanes. */
  itemsLeft = 0;
  unsettledUnits = 0;
  /** As for an item, but for the whole lane. */
  unsettledSinceMs = 0;
  /** The number of reservations so far. */
  reserved = 0;
  /** Since when the oldest reservation waits for Postgres, by Redis's clock. Null: none waits. */
  undecidedSinceMs: number | null = null;
  readonly items = new Map<string, ItemStock>();
  /** The items that still expect units from an earlier session, with the time at which those are due. */
  readonly leftoversAtMs = new Map<string, number>();
  private firstDue: { atMs: number } | null = null;
  /** How many admissions the messages have named, even if some were missed. It shows whether the next message follows. */
  private admissions = 0;
  /** The load of this lane into Redis, and how many of its first admissions this gateway has without a gap. */
  load = '';
  admitted = 0;

  /** The earliest of `leftoversAtMs`, or Infinity. It is kept, because a rush asks for it with every refusal. */
  get firstLeftoversAtMs(): number {
    this.firstDue ??= { atMs: Math.min(...this.leftoversAtMs.values()) };
    return this.firstDue.atMs;
  }

  /** @returns false if a message between the last one and this one is missing */
  apply(message: LaneUpdate, admitted: Set<number>): boolean {
    const begins = message.epoch > this.epoch;
    if (begins) this.begin(message.epoch);
    if (message.epoch === this.epoch) {
      this.applyState(message);
      this.countAdmitted(message);
    }
    const complete = message.admittedFrom <= this.admissions && (!begins || message.whole);
    this.admissions = Math.max(this.admissions, message.admittedFrom + message.admitted.length);
    // Accounts are never removed. For an extra account, the gateway only misses an early refusal. For a missing one, it
    // could refuse a buyer who must get a replay.
    for (const hash of message.admitted) admitted.add(hash);
    return complete;
  }

  private begin(epoch: number): void {
    this.epoch = epoch;
    this.atMs = 0;
    this.items.clear();
    this.leftoversAtMs.clear();
    this.firstDue = null;
    this.itemsLeft = 0;
    this.unsettledUnits = 0;
    this.unsettledSinceMs = 0;
    this.admissions = 0;
  }

  private countAdmitted({ load = '', admittedFrom, admitted }: LaneUpdate): void {
    if (load !== this.load) this.admitted = 0;
    this.load = load;
    if (admittedFrom <= this.admitted) this.admitted = Math.max(this.admitted, admittedFrom + admitted.length);
  }

  private applyState(message: LaneUpdate): void {
    if (message.atMs >= this.atMs) {
      this.atMs = message.atMs;
      this.selling = message.selling;
      this.version = message.version;
      this.state = message.state;
      this.reserved = message.reserved ?? this.reserved;
      this.undecidedSinceMs = message.undecidedSinceMs ?? null;
    }
    const wasSettled = this.items.size > 0 && this.unsettledUnits === 0;
    for (const [itemId, available, unsettled, leftoversAtMs] of message.items)
      this.applyItem(
        itemId,
        { available, unsettled, unsettledSinceMs: message.atMs, atMs: message.atMs },
        leftoversAtMs,
      );
    if (wasSettled) this.unsettledSinceMs = message.atMs;
  }

  private applyItem(itemId: string, stock: ItemStock, leftoversAtMs: number | undefined): void {
    const before = this.items.get(itemId);
    if (before && before.atMs > stock.atMs) return;
    if (before?.unsettled !== 0) stock.unsettledSinceMs = before?.unsettledSinceMs ?? 0;
    this.items.set(itemId, stock);
    this.itemsLeft += Number(stock.available > 0) - Number((before?.available ?? 0) > 0);
    this.unsettledUnits += stock.unsettled - (before?.unsettled ?? 0);
    if (leftoversAtMs === undefined) this.leftoversAtMs.delete(itemId);
    else this.leftoversAtMs.set(itemId, leftoversAtMs);
    this.firstDue = null;
  }
}
