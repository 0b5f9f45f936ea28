import { press } from '../buyers/press.js';
import { purchase } from '../buyers/purchase.js';
import type { Scene } from '../hold-sale.js';
import type { Fate } from '../plan/plan.js';

/** How hoarders keep units without paying. They take turns in this list. */
const tricks = ['lapse', 'cancel-late', 'decline', 'several-at-once'] as const;
/** More than the limit of the scenario. */
const severalAtOnce = 4;
/** Slow enough for the rate limit of an account. */
const againMs = 700;
/** A late cancellation comes this long before the time to pay is over. */
const lateByMs = 2_000;

const prefix = 'never-pays';
export const isHoarder = (accountOrKey: string): boolean => accountOrKey.startsWith(prefix);

/** What a hoarder does with the reservation of this key. */
export function hoardersFate(key: string, paymentWindowMs: number): Fate {
  const name = key.includes('cancel-late') ? 'cancel' : key.includes('decline') ? 'decline' : 'lapse';
  const thinkMs = name === 'cancel' ? paymentWindowMs - lateByMs : paymentWindowMs / 2;
  return { name, thinkMs, byEvents: true, early: false, captureDelayMs: 0, repeat: 0 };
}

/** Accounts that reserve, never pay, and reserve again. They go on after every refusal, until the last buyer has finished. */
export class Hoarders {
  private isOver = false;
  private keys = 0;
  private readonly running: Promise<unknown>;

  constructor(
    private readonly scene: Scene,
    crowd: string,
    count: number,
  ) {
    const all = Array.from({ length: count }, (_, nth) => {
      const trick = tricks[nth % tricks.length]!;
      return this.hoard(`${prefix}-${trick}-${crowd}-${nth}`, trick === 'several-at-once' ? severalAtOnce : 1);
    });
    this.running = Promise.all(all);
  }

  /** Waits until their last reservations have ended. */
  async end(): Promise<void> {
    this.stop();
    await this.running;
  }

  stop(): void {
    this.isOver = true;
  }

  private async hoard(account: string, atOnce: number): Promise<void> {
    const { stage, sale } = this.scene;
    await stage.pauses.sleep(sale.opensAtMs - Date.now());
    while (!this.isOver && !stage.pauses.stopped) {
      const got = await Promise.all(Array.from({ length: atOnce }, () => this.keepUnit(account)));
      if (!got.includes(true)) await stage.pauses.sleep(againMs * atOnce);
    }
  }

  /** Resolves when the reservation has ended. False: there was none. */
  private async keepUnit(buyer: string): Promise<boolean> {
    const { stage, sale } = this.scene;
    const what = { atMs: 0, key: `${buyer}-${++this.keys}`, buyer, items: [{ item: 0, quantity: 1 }] };
    const kept: Promise<void>[] = [];
    await press(this.scene, what, Date.now(), (attempt, rid) =>
      kept.push(purchase(stage, attempt, rid, sale.paymentWindowMs)),
    );
    await Promise.all(kept);
    return kept.length > 0;
  }
}
