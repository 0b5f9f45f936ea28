import { Batcher } from '@floodgate/platform';
import type { CallBudget } from '../call-budget.js';
import { ProviderBusyError, type PaymentOrder } from '../payment-provider.js';
import type { NewSession, SessionRecord, StripeSessions } from './stripe-sessions.js';

/** A request waits up to this time for its turn. If the turn comes later, the buyer has to send another request. */
const patienceMs = 1_000;
/** No buyer gets a turn that leaves less time than this to pay. */
const payMinMs = 5_000;
/** A buyer without a turn tries again after this time at the latest: another buyer may have missed a turn. */
const standbyMaxMs = 10_000;

const openEndpoint = 'POST /v1/checkout/sessions';

/**
 * If more buyers start to pay than Stripe accepts calls, each buyer gets a turn, in order of arrival: a time at which
 * to try again. The time is stored with the payment, so it is also valid at other instances.
 */
export class OpeningQueue {
  private nextAtMs = 0;
  private readonly entries = new Batcher<PaymentOrder, SessionRecord>((payments) => this.enterAll(payments), {
    sizeMax: 128,
    batchesInFlightMax: 1,
  });

  constructor(
    private readonly budget: CallBudget,
    private readonly sessions: StripeSessions,
  ) {}

  /** Resolves if the payment may be opened now. Otherwise throws {@link ProviderBusyError} with the time until its turn. */
  async enter(payment: PaymentOrder): Promise<SessionRecord> {
    const record = await this.entries.request(payment);
    const leftMs = payment.expiresAtMs - Date.now();
    const standbyMs = Math.max(patienceMs, Math.min(standbyMaxMs, leftMs / 2));
    const waitMs = record.turnAtMs === null ? standbyMs : record.turnAtMs - Date.now();
    if (record.asks === 0 && waitMs >= patienceMs && !this.budget.isFree('open', openEndpoint))
      throw new ProviderBusyError('more buyers are paying than stripe takes calls', Math.ceil(waitMs));
    return record;
  }

  private async enterAll(payments: readonly PaymentOrder[]): Promise<SessionRecord[]> {
    const records = await this.sessions.findAll(payments.map(({ paymentId }) => paymentId));
    const fresh: NewSession[] = [];
    for (const { paymentId, orderId, expiresAtMs } of payments) {
      if (records.has(paymentId)) continue;
      const turnAtMs = this.nextTurn(expiresAtMs);
      fresh.push({ paymentId, orderId, turnAtMs });
      records.set(paymentId, { paymentId, sessionId: null, turnAtMs, asks: 0, askedAtMs: 0, failures: 0 });
    }
    await this.sessions.begin(fresh);
    return payments.map(({ paymentId }) => records.get(paymentId)!);
  }

  private nextTurn(expiresAtMs: number): number | null {
    const nowMs = Date.now();
    const turnAtMs = Math.max(nowMs, this.nextAtMs);
    if (turnAtMs > nowMs + patienceMs && turnAtMs > expiresAtMs - payMinMs) return null;
    this.nextAtMs = turnAtMs + 1_000 / this.budget.opensPerSecond;
    return turnAtMs;
  }
}
