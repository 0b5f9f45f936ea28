import { withPaymentWait, type Refusal, type Result, type Schemas } from '@floodgate/client';

export type Page = Schemas['PaymentPage'];
export type PageRequest = Omit<Schemas['PaymentPageRequest'], 'device'>;

/** A QR code of WeChat Pay lasts two hours, and the time to pay can be longer. The same request then gives a new code. */
const codeRenewedAfterMs = 100 * 60_000;

/** What the payment page shows. */
export interface Shown {
  page: Page | null;
  refusal: Refusal | null;
  /** The provider that is being opened. */
  busy: string | null;
  /** The time until the buyer's turn, while that provider's rate limit is reached. */
  waitMs?: number;
}

/**
 * Follows the payment of an order, also when another payment replaces it. Answers can arrive in any order, so only the
 * response to the newest request counts. The exception is `paid`: it counts whenever it arrives, and no response
 * replaces it.
 */
export class PaymentFollower {
  shown: Shown = { page: null, refusal: null, busy: null };
  private newest = 0;
  /** The request whose response is awaited. */
  private awaited: 'look' | 'choice' | null = null;
  /** Why the last choice has failed. The buyer can read it until the next choice. */
  private refusedChoice: Refusal | null = null;
  /** When the way to pay arrived. By the device's date, which also advances while it sleeps. */
  private wayAtMs = 0;

  constructor(
    private paymentId: string,
    private readonly send: (paymentId: string, request: PageRequest) => Promise<Result<Page>>,
    private readonly show: (shown: Shown) => void,
  ) {}

  /** Reads the state of the payment, unless a response is awaited: a look must not overtake a choice. */
  async look(): Promise<void> {
    if (this.awaited !== null || this.isPaid) return;
    const { page } = this.shown;
    const hasOldCode = page?.way?.kind === 'code' && Date.now() - this.wayAtMs >= codeRenewedAfterMs;
    // If this choice fails, the buyer sees the providers again, and no code that cannot be paid.
    await (hasOldCode ? this.choose(page.provider) : this.request('look', {}));
  }

  /** Returns how the buyer pays at this provider. Null: not at all, or the response came too late. */
  async choose(provider: string, code?: string): Promise<Page['way']> {
    if (this.isPaid) return null;
    const { page } = this.shown;
    this.refusedChoice = null;
    // The QR code belongs to a payment that this choice closes.
    this.set({ page: page && { ...page, way: null }, refusal: null, busy: provider });
    return (await this.request('choice', { provider, ...(code ? { code } : {}) }))?.way ?? null;
  }

  private get isPaid(): boolean {
    return this.shown.page?.state === 'paid';
  }

  private async request(kind: 'look' | 'choice', request: PageRequest): Promise<Page | null> {
    const number = ++this.newest;
    this.awaited = kind;
    let response = await this.sendInTurn(request, number);
    // Another device, or a choice whose response was lost, has started another payment.
    while (response.ok && response.value.replacedBy && number === this.newest)
      response = await this.send(response.value.replacedBy, {});
    const saysPaid = response.ok && response.value.state === 'paid';
    if (this.isPaid || (number !== this.newest && !saysPaid)) return null;
    this.awaited = null;
    if (!response.ok && kind === 'choice') this.refusedChoice = response;
    if (response.ok) this.accept(response.value);
    else this.set({ page: this.shown.page, refusal: response, busy: null });
    return response.ok ? response.value : null;
  }

  private sendInTurn(request: PageRequest, number: number): Promise<Result<Page>> {
    const outdated = new AbortController();
    let hasWaited = false;
    const onWait = (waitMs: number): void => {
      hasWaited = true;
      if (number === this.newest && !this.isPaid) this.set({ ...this.shown, waitMs });
      else outdated.abort();
    };
    const send = async (): Promise<Result<Page>> => {
      const response = await this.send(this.paymentId, request);
      // The first attempt has already replaced the payment with the one that holds the turn.
      const next = hasWaited && response.ok && response.value.replacedBy;
      return next ? this.send(next, request) : response;
    };
    return withPaymentWait(send, { onWait, signal: outdated.signal });
  }

  private accept(page: Page): void {
    const { page: before, busy } = this.shown;
    const isOpen = page.state === 'open';
    // Only the response to a choice has a way. It is kept for as long as its payment is open.
    const kept = isOpen && before?.paymentId === page.paymentId ? before.way : null;
    this.paymentId = page.paymentId;
    if (page.way) this.wayAtMs = Date.now();
    this.set({
      page: { ...page, way: page.way ?? kept },
      refusal: isOpen ? this.refusedChoice : null,
      // The button stays disabled while the browser opens the provider's page. If the buyer returns, the next poll enables it.
      busy: page.way?.kind === 'address' ? busy : null,
    });
  }

  private set(shown: Shown): void {
    this.shown = shown;
    this.show(shown);
  }
}
