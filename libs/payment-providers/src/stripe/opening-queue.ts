import { Batcher } from '@floodgate/platform';
import type { CallBudget } from '../call-budget.js';
import { ProviderBusyError, type PaymentBacklog, type PaymentOrder } from '../payment-provider.js';
import type { NewSession, SessionRecord, StripeSessions } from './stripe-sessions.js';

/** A request waits up to this time for its turn. If the turn comes later, the buyer has to send another request. */
const patienceMs = 1_000;

/**
 * If more buyers start to pay than Stripe accepts calls, each buyer gets a turn, in order of arrival: a time at which
 * to try again. The time is stored with the payment, so it is also valid at other instances.
 */
export class OpeningQueue {
  /** Until when the budget is booked: by all turns, by the buyers who were let through, and by those who must retry. */
  private readonly bookedUntilMs = { turns: 0, admitted: 0, retries: 0 };
  private readonly entries = new Batcher<PaymentOrder, SessionRecord>((payments) => this.enterAll(payments), {
    sizeMax: 128,
    batchesInFlightMax: 1,
  });

  constructor(
    private readonly budget: Pick<CallBudget, 'opensPerSecond'>,
    private readonly sessions: Pick<StripeSessions, 'findAll' | 'begin'>,
  ) {}

  get backlog(): PaymentBacklog {
    const waitMs = Math.max(0, Math.max(this.bookedUntilMs.turns, this.bookedUntilMs.retries) - Date.now());
    return { waitMs, buyers: Math.floor((waitMs * this.budget.opensPerSecond) / 1_000) };
  }

  /** Resolves if the payment may be opened now. Otherwise throws {@link ProviderBusyError} with the time until its turn. */
  async enter(payment: PaymentOrder): Promise<SessionRecord> {
    const record = await this.entries.request(payment);
    const waitMs = (record.turnAtMs ?? 0) - Date.now();
    // If buyers don't come back for their turns, anyone may use the spare capacity.
    const isIdle = this.bookedUntilMs.admitted <= Date.now();
    if (record.asks === 0 && waitMs >= patienceMs && !isIdle)
      throw new ProviderBusyError('more buyers are paying than stripe takes calls', Math.ceil(waitMs));
    this.book('admitted');
    return record;
  }

  /**
   * For a buyer whose turn had come, but whose call was throttled. Such buyers don't go to the back of the queue, and
   * their retries are spread out so that they aren't all throttled again.
   */
  postpone({ message, retryAfterMs }: ProviderBusyError): ProviderBusyError {
    return new ProviderBusyError(message, Math.ceil(retryAfterMs + this.book('retries') - Date.now()));
  }

  private async enterAll(payments: readonly PaymentOrder[]): Promise<SessionRecord[]> {
    const records = await this.sessions.findAll(payments.map(({ paymentId }) => paymentId));
    const fresh: NewSession[] = [];
    for (const { paymentId, orderId } of payments) {
      if (records.has(paymentId)) continue;
      this.bookedUntilMs.turns = Math.max(this.bookedUntilMs.turns, this.bookedUntilMs.retries);
      const turnAtMs = this.book('turns');
      fresh.push({ paymentId, orderId, turnAtMs });
      records.set(paymentId, { paymentId, sessionId: null, turnAtMs, asks: 0, askedAtMs: 0, failures: 0 });
    }
    await this.sessions.begin(fresh);
    return payments.map(({ paymentId }) => records.get(paymentId)!);
  }

  /** Books the time for one call, and returns when it starts. */
  private book(kind: keyof OpeningQueue['bookedUntilMs']): number {
    const atMs = Math.max(Date.now(), this.bookedUntilMs[kind]);
    this.bookedUntilMs[kind] = atMs + 1_000 / this.budget.opensPerSecond;
    return atMs;
  }
}
