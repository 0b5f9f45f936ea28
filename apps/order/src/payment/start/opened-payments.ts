import { Batcher, Database, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import {
  IdempotencyKeyStore,
  type Binding,
  type StoredResponse,
  type KeyScope,
} from '../../purchase/idempotency/idempotency-key.store.js';
import { PaymentStore, type PaymentRow } from '../money-records/payment.store.js';
import { together } from './payment-claims.js';
import { fingerprintOf, startResponse } from './start-response.js';

/** A request whose payment the provider has opened. Several requests can have the same payment. */
export interface OpenedStart {
  scope: KeyScope;
  payment: PaymentRow;
  redirectUrl: string;
  /** Of the request's body. It is equal to {@link fingerprintOf} the payment if the request asked for exactly this payment. */
  fingerprint: string;
}

/**
 * Stores that payments are open, and the responses for repeated requests. Most answers follow from the payment's row, so the row gets the
 * idempotency key of its request. Only the responses of further requests need the table of keys.
 */
@Injectable()
export class OpenedPayments {
  private readonly batcher = new Batcher<OpenedStart, Binding | null>(
    (starts) => this.database.transaction((tx) => this.storeAll(tx, starts)),
    together,
  );

  constructor(
    private readonly database: Database,
    private readonly payments: PaymentStore,
    private readonly keys: IdempotencyKeyStore,
  ) {}

  /** Returns the response that belongs to the request's key. Null: the payment was closed meanwhile, and nothing was stored. */
  store(start: OpenedStart): Promise<Binding | null> {
    return this.batcher.request(start);
  }

  private async storeAll(tx: Transaction, starts: OpenedStart[]): Promise<(Binding | null)[]> {
    const { openedNow, keysOfOpenedBefore } = await this.markOpen(tx, starts.filter(isStarting));
    const bindings = new Map<OpenedStart, Binding>();
    const further: { start: OpenedStart; scope: KeyScope; answer: StoredResponse }[] = [];
    for (const start of starts) {
      const { payment, scope, redirectUrl, fingerprint } = start;
      const { paymentId } = payment;
      if (isStarting(start) && !openedNow.has(paymentId) && !keysOfOpenedBefore.has(paymentId)) continue;
      const opener = openedNow.get(paymentId);
      const bound = startResponse({ ...payment, redirectUrl });
      if (scope.key === (opener?.key ?? keysOfOpenedBefore.get(paymentId))) {
        bindings.set(start, { first: start === opener?.start, bound });
      } else {
        // Only one request gets 201. A payment row left by a failed start counts as new.
        further.push({ start, scope, answer: { ...bound, fingerprint, status: start === opener?.start ? 201 : 200 } });
      }
    }
    const stored = further.length === 0 ? [] : await this.keys.bindAll(tx, further);
    for (const [index, { start }] of further.entries()) bindings.set(start, stored[index]!);
    return starts.map((start) => bindings.get(start) ?? null);
  }

  /** STARTING → OPEN. Both results are by the payment's id. A payment that is in neither has ended. */
  private async markOpen(
    tx: Transaction,
    starts: OpenedStart[],
  ): Promise<{ openedNow: Map<string, Opener>; keysOfOpenedBefore: Map<string, string | null> }> {
    const byPayment = Map.groupBy(starts, ({ payment }) => payment.paymentId);
    // Sorted by id: two transactions that open the same payments then wait for each other instead of deadlocking.
    const openers = [...byPayment.keys()].sort().map((id) => [id, openerOf(byPayment.get(id)!)] as const);
    const changed = await this.payments.opened(
      tx,
      openers.map(([paymentId, { start, key }]) => ({ paymentId, redirectUrl: start.redirectUrl, startKey: key })),
    );
    const unchanged = [...byPayment.keys()].filter((id) => !changed.has(id));
    return {
      openedNow: new Map(openers.filter(([id]) => changed.has(id))),
      keysOfOpenedBefore: await this.payments.areOpen(tx, unchanged),
    };
  }
}

/** The request that counts as the first one of its payment. `key`: null if its response does not follow from the payment's row. */
interface Opener {
  start: OpenedStart;
  key: string | null;
}

function openerOf(starts: readonly OpenedStart[]): Opener {
  const exact = starts.find(({ payment, fingerprint }) => fingerprintOf(payment) === fingerprint);
  return exact ? { start: exact, key: exact.scope.key } : { start: starts[0]!, key: null };
}

const isStarting = ({ payment }: OpenedStart): boolean => payment.state === 'STARTING';
