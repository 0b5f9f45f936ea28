import type { Money, View } from '@floodgate/contracts';
import type { PaymentMode } from './payment-mode.js';

/** The state of a payment in the provider's records. */
export const providerStates = ['open', 'captured', 'declined', 'closed', 'expired', 'refunded'] as const;
export type ProviderState = (typeof providerStates)[number];

/** Everything needed to open a payment. Opening it again with the same `paymentId` changes nothing. */
export interface PaymentOrder {
  paymentId: string;
  orderId: string;
  amount: Money;
  /** The part of `amount` that is the shipping fee, in minor units. Absent: none. */
  shipping?: number;
  returnUrl: string | null;
  expiresAtMs: number;
  /**
   * Shop and goods, for the provider's page and the buyer's statement. It is the same in every call about one payment. It is a
   * merchant's text, so each provider cuts and cleans it by its own rules. Absent: the provider names the order.
   */
  description?: string;
  /** The language of the buyer's page, such as `de`. Like `mail`, it is the same in every call about one payment. */
  language?: string;
  /** The buyer's mail address, for a provider that {@link PaymentProvider.needsMail}. */
  mail?: string;
}

export type ProviderFinding = View.ProviderFindingView;

export interface ProviderPayment {
  paymentId: string;
  orderId: string;
  state: ProviderState;
  amount: Money;
  /** What was returned so far, in minor units. Absent: everything if the state is `refunded`, otherwise nothing. */
  returned?: number;
  /** The part of `returned` that the buyer's bank took back in lost disputes. Absent: none. */
  chargedBack?: number;
  /** Whether the buyer has already paid an `open` payment, and the provider still waits for the bank. */
  isConfirming?: boolean;
}

/** Captured and refunded money of one payment in the provider's records, in minor units of `currency`. */
export interface MovedMoney {
  paymentId: string;
  orderId: string;
  currency: string;
  captured: number;
  refunded: number;
  /** The part of `refunded` that the buyer's bank took back in lost disputes. Absent: none, or unknown. */
  chargedBack?: number;
}

/** A payment is captured as a whole, but may be returned in parts. */
export function moneyOf({ paymentId, orderId, state, amount, returned }: ProviderPayment): MovedMoney {
  return {
    paymentId,
    orderId,
    currency: amount.currency,
    captured: state === 'captured' || state === 'refunded' ? amount.amount : 0,
    refunded: returned ?? (state === 'refunded' ? amount.amount : 0),
  };
}

/**
 * `inquiry`: the buyer's bank is asking about the payment, which can still be refunded. `open`: the bank has taken the money back
 * until it decides. `won` includes an inquiry that ended without a chargeback.
 */
export type DisputeState = 'inquiry' | 'open' | 'won' | 'lost';

/** All disputes of one payment. */
export interface Dispute {
  state: DisputeState;
  /** The sum of the lost disputes, in minor units. Exchange rates can make it smaller or larger than the payment. */
  lostAmount: number;
}

/** The type of every webhook about a dispute. They can arrive in any order, so ask {@link PaymentProvider.dispute} for the state. */
export const disputeChanged = 'payment.dispute-changed';

/** A span of time in epoch milliseconds, its end not included. */
export interface Span {
  fromMs: number;
  untilMs: number;
}

/** A provider's webhook with verified signature and valid shape. `type` may be unknown to us. */
export interface ProviderWebhook {
  id: string;
  type: string;
  paymentId: string;
  orderId: string;
  amount: Money;
  occurredAt: string;
  /** The id that we gave the refund that this is about, if the provider says it. */
  refundId?: string;
  /** If `amount` is all the money returned so far: the part that the buyer's bank took back. Absent: none. */
  chargedBack?: number;
}

export type WebhookReading = ProviderWebhook | 'bad-signature' | 'malformed';

/** The provider could not be reached or did not answer: the effect of the call is unknown. Every call may be repeated. */
export class ProviderUnavailableError extends Error {
  override readonly name: string = 'ProviderUnavailableError';
}

/** The provider accepts no more calls at the moment, so this call was not made. Repeat it after `retryAfterMs`. */
export class ProviderBusyError extends ProviderUnavailableError {
  override readonly name = 'ProviderBusyError';

  constructor(
    message: string,
    readonly retryAfterMs: number,
  ) {
    super(message);
  }
}

/** Only the shop can return this money. The refund waits until the shop has reported it. */
export class RefundElsewhereError extends ProviderUnavailableError {
  override readonly name = 'RefundElsewhereError';
}

/** The provider will never take this payment, for example because its amount is too small. Nothing was opened. */
export class PaymentRefusedError extends ProviderUnavailableError {
  override readonly name = 'PaymentRefusedError';
  /** The provider's own words, without personal data. They may describe the account, so unlike `message` they are not for buyers. */
  readonly reason: string;

  constructor(message: string, options: ErrorOptions & { reason?: string } = {}) {
    super(message, options);
    this.reason = options.reason ?? '';
  }
}

/** The money cannot go back to the buyer in this way, and another request would not help: staff must return it. */
export class RefundFailedError extends ProviderUnavailableError {
  override readonly name = 'RefundFailedError';
}

/** The HTTP answer to a webhook, for providers that expect a certain one. */
export interface WebhookReply {
  status: number;
  type: string;
  body: string;
}

/** Wallets have a product for each of these, and an account can have one without the other. */
export type TrialDevice = 'computer' | 'phone';

/** The buyers at this instance who are waiting for the provider's rate limit, and how long the next one would wait. */
export interface PaymentBacklog {
  buyers: number;
  waitMs: number;
}

/** The amounts that a provider takes in one currency, in minor units (ISO 4217); each is a multiple of `step`. */
export interface AmountRange {
  min: number;
  max: number;
  step: number;
}

/**
 * A payment provider: the order service's only external dependency besides the warehouse, so it has a port. Every call
 * is idempotent.
 */
export abstract class PaymentProvider {
  /** The name in the public API. */
  abstract readonly name: string;

  /** Whether the provider's page asks for a mail address. Only such a provider gets that of the buyer's login. */
  readonly needsMail: boolean = false;

  /** Whether only the buyer's browser sees a refused checkout, so that we need {@link tryCheckout} to notice. */
  readonly refusesInBrowser: boolean = false;

  /** One device for each of the provider's products that {@link tryCheckout} can test. */
  readonly trialDevices: readonly TrialDevice[] = ['computer'];

  /** Identifies the settings with which the provider is called: a check counts only for them. Null: it needs no check, like the sandbox. */
  credentialsHash: string | null = null;

  /** How many payments all instances together can start per second. Null: no limit is known. */
  readonly paymentsPerSecond: number | null = null;

  get mode(): PaymentMode {
    return 'unknown';
  }

  get backlog(): PaymentBacklog {
    return { buyers: 0, waitMs: 0 };
  }

  /** Null: the provider does not take this currency. */
  amounts(_currency: string): AmountRange | null {
    return { min: 1, max: Number.MAX_SAFE_INTEGER, step: 1 };
  }

  /** The address at which the buyer pays, if it is known without a call to the provider. Then {@link open} is not needed. */
  knownAddress(_paymentId: string): string | null {
    return null;
  }

  /**
   * Opens the payment unless it exists, and returns the address at which the buyer pays. Throws {@link
   * ProviderUnavailableError}, or its subclasses {@link ProviderBusyError} and {@link PaymentRefusedError}.
   */
  abstract open(payment: PaymentOrder): Promise<{ redirectUrl: string }>;

  /** The payment as the provider has it now, or null if it has none. Throws {@link ProviderUnavailableError}. */
  abstract read(paymentId: string): Promise<ProviderPayment | null>;

  /**
   * Closes the payment for good, unless it was settled before; the returned state is final. A payment that the provider
   * does not know is opened and closed, so that a delayed open request finds it closed. Throws {@link
   * ProviderUnavailableError}.
   */
  abstract close(payment: PaymentOrder): Promise<ProviderPayment>;

  /**
   * Refunds captured money, once for all calls with this `refundId`: `amount`, or what is left if that is less or no amount is
   * given. Throws {@link ProviderUnavailableError}, also if the provider refuses.
   */
  abstract refund(paymentId: string, refundId: string, amount?: Money): Promise<ProviderPayment>;

  /** Every payment whose order id starts with the prefix. Throws {@link ProviderUnavailableError}. */
  abstract statement(orderPrefix: string): AsyncIterable<ProviderPayment>;

  /**
   * The webhook in a callback, or why it is not valid. `headers` in lower case; `body` as received. Throws {@link
   * ProviderUnavailableError} if it has to ask the provider and gets no response.
   */
  abstract readWebhook(headers: Record<string, string>, body: Buffer): WebhookReading | Promise<WebhookReading>;

  /** `problem`: why the webhook was not taken; null if it was. Null: the provider reads only the status. */
  webhookReply(_problem: string | null): WebhookReply | null {
    return null;
  }

  /**
   * Every payment captured or refunded within the span, in its present state; a payment may appear twice. Throws {@link
   * ProviderUnavailableError}.
   */
  abstract moved(within: Span): AsyncIterable<MovedMoney>;

  /** The money of one payment, or null if the provider has no such payment. Throws {@link ProviderUnavailableError}. */
  async money(paymentId: string): Promise<MovedMoney | null> {
    const found = await this.read(paymentId);
    return found && moneyOf(found);
  }

  /** Tries the credentials with calls that move no money. Refusals and outages are findings, not errors. */
  async check(): Promise<ProviderFinding[]> {
    return [];
  }

  /** The cheapest call that shows whether the provider is up. Throws {@link ProviderUnavailableError}. */
  async ping(): Promise<void> {}

  /** Opens a checkout like a buyer's and discards it. Throws the same errors as {@link open}. */
  async tryCheckout(_device: TrialDevice): Promise<void> {}

  /** Null if the payment was never disputed. Throws {@link ProviderUnavailableError}. */
  async dispute(_paymentId: string): Promise<Dispute | null> {
    return null;
  }

  /** The current state of the disputes opened since then, by payment ID. Throws {@link ProviderUnavailableError}. */
  async disputes(_sinceMs: number): Promise<Map<string, Dispute>> {
    return new Map();
  }

  /** How many calls of one kind this instance may make per second. It decides how many refunds are under way at once. */
  get callsPerSecond(): number {
    return Infinity;
  }

  /** Sets how many instances of this service call the provider. Together they must stay within its limits. */
  divide(_instances: number): void {}

  /** Closes the connections, at shutdown. Those of Node's own agent, which Stripe's library uses, do not keep the process alive. */
  async disconnect(): Promise<void> {}
}
