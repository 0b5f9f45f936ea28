import { personKey, unpackItems, type AttemptResult } from '@floodgate/contracts';
import type { ReserveAttempt } from '../../../../apps/seckill/src/stock/stock.store.js';
import type { ItemStock } from '../../../../apps/seckill/src/waiting-line/claims/claims.js';
import type { Plan } from './plan.js';

export interface Win {
  rid: string;
  person: string;
  /** The number in the buyer's token, or 0. */
  number: number;
  itemId: string;
  quantity: number;
}

/** The time from when an item gets units until it has none. */
export interface Round {
  itemId: string;
  isFirst: boolean;
  /** The units with which it began. */
  units: number;
  fromMs: number;
  untilMs: number;
  wins: (Win & { atMs: number })[];
}

/** If a unit is back within this time, no page has seen that the item was gone, and its round goes on. */
const unseenMs = 250;

/** The stock of a sale. It decides as the reserve script does, and knows nothing of the line. */
export class FakeLanes {
  readonly available = new Map<string, number>();
  readonly rounds: Round[] = [];
  readonly admitted = new Set<string>();
  state: 'ARMED' | 'PAUSED' = 'ARMED';
  isOpen = true;
  /** When the sale first had no units. */
  soldOutAtMs = Infinity;
  private readonly wins = new Map<string, Win>();
  private readonly held = new Map<string, number>();

  constructor(
    private readonly plan: Plan,
    private readonly now: () => number,
  ) {
    for (const [at, { units }] of plan.sizes.entries()) this.add(`size-${at}`, units);
  }

  add(itemId: string, units: number): void {
    const before = this.available.get(itemId);
    const last = this.rounds.findLast((round) => round.itemId === itemId);
    if (last && !before && this.now() - last.untilMs < unseenMs) last.untilMs = Infinity;
    else if (!before)
      this.rounds.push({ itemId, isFirst: !last, units, fromMs: this.now(), untilMs: Infinity, wins: [] });
    this.available.set(itemId, (before ?? 0) + units);
  }

  release(rid: string): void {
    const { person, itemId, quantity } = this.wins.get(rid)!;
    this.held.set(person, this.held.get(person)! - quantity);
    this.add(itemId, quantity);
  }

  stockOf(itemId: string): ItemStock {
    return { available: this.available.get(itemId)!, moving: 0, mayReturn: true, limit: this.plan.limit };
  }

  decide({ rid, accountId, items, gate, place }: ReserveAttempt): AttemptResult {
    if (!this.isOpen) return { word: 'unavailable' };
    if (this.wins.has(rid)) return { word: 'replayed' };
    if (this.state === 'PAUSED') return { word: 'paused' };
    const { itemId, quantity } = unpackItems(items)[0]!;
    const person = personKey(accountId);
    const held = (this.held.get(person) ?? 0) + quantity;
    if (held > this.plan.limit) return { word: 'limit-reached' };
    if (gate !== 'clear') return { word: 'gated' };
    const remaining = this.available.get(itemId)!;
    if (remaining < quantity) return { word: 'sold-out', itemId, remaining, mayReturn: true };
    this.held.set(person, held);
    this.admitted.add(accountId);
    this.take({ rid, person, number: place?.number ?? 0, itemId, quantity });
    return { word: 'reserved' };
  }

  private take(win: Win): void {
    const left = this.available.get(win.itemId)! - win.quantity;
    this.available.set(win.itemId, left);
    this.wins.set(win.rid, win);
    const round = this.rounds.findLast(({ itemId }) => itemId === win.itemId)!;
    round.wins.push({ ...win, atMs: this.now() });
    if (left === 0) round.untilMs = this.now();
    if (this.available.values().every((units) => units === 0))
      this.soldOutAtMs = Math.min(this.soldOutAtMs, this.now());
  }
}
