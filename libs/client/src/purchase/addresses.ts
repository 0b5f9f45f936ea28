import type { Client } from '../client.js';
import type { Result } from '../http/refusal.js';
import { isTemporary } from '../http/retry.js';
import { getRecipient, setRecipient } from '../recipient.js';
import type { MyReservation, Recipient, Sale } from '../types.js';

export type AddressStatus = 'loading' | 'missing' | 'settled';

/** Knows which orders still need a recipient. */
export class Addresses {
  /** By order and its state, so that an address that was put off is asked for again after the payment. */
  readonly #known = new Map<string, AddressStatus>();

  constructor(
    private readonly client: Client,
    private readonly onChange: () => void,
  ) {}

  /** Starts loading the status if it is unknown. */
  statusOf(order: MyReservation): AddressStatus {
    if (!this.#known.has(keyOf(order))) void this.#load(order);
    return this.#known.get(keyOf(order))!;
  }

  async save(order: MyReservation, recipient: Recipient, { shipping }: Sale): Promise<Result<unknown>> {
    const response = await setRecipient(this.client, order.id, recipient);
    // An outage must not cost the buyer the order, unless delivery or tax depends on the country.
    const isToPay = order.state === 'ORDERED' && order.payment !== 'at-pickup';
    const canWait = isToPay && !shipping?.countries && !shipping?.countryTaxRates;
    if (response.ok || response.code === 'INVALID_TRANSITION' || (canWait && isTemporary(response)))
      this.#known.set(keyOf(order), 'settled');
    return response;
  }

  /** For an address that was put off during an outage which has ended since. */
  askAgain(order: MyReservation): void {
    this.#known.set(keyOf(order), 'missing');
    this.onChange();
  }

  async #load(order: MyReservation): Promise<void> {
    this.#known.set(keyOf(order), 'loading');
    const response = await getRecipient(this.client, order.id);
    // If in doubt, asking twice is better than an order that cannot be shipped.
    const isMissing =
      !response.ok || (response.value.asked !== 'none' && response.value.mayChange && !response.value.recipient);
    this.#known.set(keyOf(order), isMissing ? 'missing' : 'settled');
    this.onChange();
  }
}

const keyOf = ({ id, state }: MyReservation): string => `${id} ${state}`;
