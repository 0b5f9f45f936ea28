import { setTimeout as sleep } from 'node:timers/promises';
import type { RatedServer, SendRateStore } from './send-rate.store.js';

/** Who shares a server's rate. `team`: alerts, summaries and test emails. `bulk`: the same email to many buyers. */
export type MailClass = 'login' | 'order' | 'team' | 'bulk';

/** How long a server without a known limit is used without asking Postgres again. */
const unlimitedForMs = 1_000;

/**
 * Spaces out the emails to one server. Each class reserves only one time slot at a time, so busy classes alternate: however many logins
 * wait, orders get every second slot, and a class that is alone gets them all.
 */
export class SendBudget {
  private readonly lastInLine = new Map<MailClass, Promise<void>>();
  private unlimitedUntilMs = 0;

  constructor(
    private readonly rates: Pick<SendRateStore, 'reserve' | 'slowDown' | 'perSecond'>,
    private readonly server: RatedServer,
  ) {}

  /** Resolves when the email may be sent. @throws if `until` is aborted, or Postgres is down */
  async take(mailClass: MailClass, until: AbortSignal): Promise<void> {
    const wait = (): Promise<void> => this.waitForSlot(until);
    const waiting = this.lastInLine.get(mailClass)?.then(wait, wait) ?? wait();
    this.lastInLine.set(mailClass, waiting);
    try {
      await waiting;
    } finally {
      if (this.lastInLine.get(mailClass) === waiting) this.lastInLine.delete(mailClass);
    }
  }

  hasWaiting(mailClass: MailClass): boolean {
    return this.lastInLine.has(mailClass);
  }

  /** Call it after a throttling reply. @param startedAtMs the monotonic time at which that attempt began */
  async slowDown(startedAtMs: number): Promise<void> {
    await this.rates.slowDown(this.server, performance.now() - startedAtMs);
    this.unlimitedUntilMs = 0;
  }

  /** Null if the server has no known limit. */
  perSecond(): Promise<number | null> {
    return this.rates.perSecond(this.server);
  }

  private async waitForSlot(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    if (performance.now() < this.unlimitedUntilMs) return;
    const waitMs = await this.rates.reserve(this.server);
    if (waitMs === null) this.unlimitedUntilMs = performance.now() + unlimitedForMs;
    else if (waitMs > 0) await sleep(waitMs, undefined, { signal });
  }
}
