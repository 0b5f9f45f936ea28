import { Injectable, type BeforeApplicationShutdown, type OnApplicationBootstrap } from '@nestjs/common';
import { createLogger } from '@floodgate/platform';
import { SandboxDatabase } from '../database/sandbox-database.js';
import { PaymentStore } from '../database/payment.store.js';
import { CallbackRelay } from '../callback/callback-relay.js';
import { DueTimer } from './due-timer.js';

/** The largest number of payments in one commit. After a start many may be due, and requests must not wait for all of them. */
const batchMax = 500;
const retryMs = 1_000;

/**
 * Applies delayed decisions, expiries and late captures when they are due. Those that became due while the process was down are applied at
 * its start.
 */
@Injectable()
export class SettlementTimer implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly log = createLogger('settlement');
  private readonly timer = new DueTimer(() => void this.settleDue());

  constructor(
    private readonly database: SandboxDatabase,
    private readonly payments: PaymentStore,
    private readonly callbacks: CallbackRelay,
  ) {}

  onApplicationBootstrap(): void {
    this.timer.wakeAt(Date.now());
  }

  beforeApplicationShutdown(): void {
    this.timer.stop();
  }

  /** Call this when a payment will have something due at this time. */
  wakeAt(atMs: number): void {
    this.timer.wakeAt(atMs);
  }

  private async settleDue(): Promise<void> {
    try {
      const nowMs = Date.now();
      await this.database.write(() =>
        this.payments.due(nowMs, batchMax).forEach((payment) => this.payments.advance(payment, nowMs)),
      );
      this.callbacks.wake();
      this.timer.wakeAt(this.payments.nextDueMs());
    } catch (error) {
      this.log.error({ err: error }, 'settling due payments failed, trying again');
      this.timer.wakeAt(Date.now() + retryMs);
    }
  }
}
