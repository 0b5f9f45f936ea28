import { codeOf, HttpClient, type Responded, type Call } from '@floodgate/scenario/buyers/http-client.js';
import { Pauses } from '@floodgate/scenario/buyers/pauses.js';
import { persist } from '@floodgate/scenario/buyers/persist.js';

/** The steps of a purchase, in the sequence in which the storefront makes them. */
export const purchaseSteps = [
  'entry token',
  'reservation and order',
  'state of the order',
  'start of the payment',
  'notice of the provider',
] as const;
type PurchaseStep = (typeof purchaseSteps)[number];

/** An open sale in which each buyer buys one unit and pays it. Buyers have numbers from 0. */
export interface Shop {
  /** What a buyer does in each step. It rejects if the buyer is refused. */
  readonly steps: Readonly<Record<PurchaseStep, (buyer: number) => Promise<void>>>;
  /** Whether all buyers have their orders. */
  isOrdered(): Promise<boolean>;
  /** Whether all orders are paid, and the subject has no work left for them. */
  isPaid(): Promise<boolean>;
  /** Ends the sale. @returns the verdict of the audit, if the subject has one */
  end(): Promise<'clean' | 'broken' | 'unknown' | undefined>;
}

/** More than the buyers who act at the same time. */
const connectionsMax = 512;
/** The pause that the gateway asks of pages whose reservation is not an order yet. */
const queuedPauseMs = 500;
const patienceMs = 120_000;

/** The HTTP calls of buyers to a subject, and to the payment provider. */
export class Browsers {
  private readonly clients = new Map<string, HttpClient>();
  private readonly pauses = new Pauses();

  constructor(private readonly origin: string) {}

  /** Repeats the call after a temporary failure, as pages do. @throws if the response has another status */
  async demand(status: number, call: Call, origin = this.origin): Promise<Responded['body']> {
    const client = this.clients.getOrInsertComputed(origin, () => new HttpClient(origin, connectionsMax));
    const response = await persist(() => client.call(call), { pauses: this.pauses, untilMs: Date.now() + patienceMs });
    if (!response) throw new Error(`${call.method} ${call.path} failed for ${patienceMs / 1_000} s`);
    if (response.status !== status)
      throw new Error(`${call.method} ${call.path} was answered ${response.status} ${codeOf(response)}`);
    return response.body;
  }

  /** Asks for the state of a reservation until it is an order. */
  async untilOrdered(call: Call): Promise<void> {
    const untilMs = Date.now() + patienceMs;
    while ((await this.demand(200, call))['state'] === 'QUEUED') {
      if (Date.now() > untilMs) throw new Error(`${call.path} was not ordered within ${patienceMs / 1_000} s`);
      await this.pauses.sleep(queuedPauseMs);
    }
  }

  /** Pays on the page of the sandbox provider, which then sends its webhook. */
  async pay(redirectUrl: string): Promise<void> {
    const { origin, pathname, search } = new URL(redirectUrl);
    await this.demand(202, { method: 'POST', path: pathname + search, body: { outcome: 'capture' } }, origin);
  }

  async close(): Promise<void> {
    this.pauses.stop();
    await Promise.all([...this.clients.values()].map((client) => client.close()));
  }
}
