import { Batcher, Database, gaugeFrom, stateIs, texts } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { columnsOf } from '../../common/columns-of.js';
import type { PaymentRow } from '../money-records/payment.store.js';
import { PaymentProviders } from '../provider/payment-providers.js';

/** After their turn, buyers have at least this long to pay, unless the order's whole payment window was shorter. */
const afterTurnSql = "interval '1 minute'";
/** These two limits keep a script from holding units forever, for example by switching between providers. */
const extensionMaxSql = "interval '1 hour'";
const paymentsMax = 3;

const waitSeconds = gaugeFrom(
  'floodgate_payment_wait_seconds',
  "How long a buyer who clicks Pay now has to wait because of the provider's rate limit.",
  'provider',
);
const waitingBuyers = gaugeFrom(
  'floodgate_payments_waiting',
  'Buyers who are waiting for a turn to pay that this instance gave them.',
  'provider',
);

type Wait = Pick<PaymentRow, 'saleId' | 'rid' | 'paymentId'> & { waitMs: number };

/** Stops an order's clock while its buyer waits for the provider's rate limit, so that waiting never costs a unit. */
@Injectable()
export class PaymentWaits {
  private readonly waits = new Batcher((all: Wait[]) => this.extendAll(all), {
    sizeMax: 128,
    batchesInFlightMax: 1,
    gathers: true,
  });

  constructor(
    private readonly database: Database,
    providers: PaymentProviders,
  ) {
    waitSeconds.read = () => providers.all.map(({ name, backlog }) => [{ provider: name }, backlog.waitMs / 1_000]);
    waitingBuyers.read = () => providers.all.map(({ name, backlog }) => [{ provider: name }, backlog.buyers]);
  }

  /** Adds a wait that starts now to the order's deadline. Overlapping waits count once, and an expired order stays expired. */
  async extendDeadline({ saleId, rid, paymentId }: PaymentRow, waitMs: number): Promise<void> {
    await this.waits.request({ saleId, rid, paymentId, waitMs });
  }

  /** Not one transaction, which could deadlock with webhooks: they lock payments before orders. */
  private async extendAll(waits: readonly Wait[]): Promise<null[]> {
    const inLockOrder = waits.toSorted((a, b) => (a.rid < b.rid ? -1 : 1));
    await this.database.query(
      { name: 'orders-extend', text: extendOrdersSql },
      columnsOf(inLockOrder, 'saleId', 'rid', 'waitMs'),
    );
    await this.database.query({ name: 'payment-extend', text: extendPaymentsSql }, [
      texts(waits.map(({ paymentId }) => paymentId).toSorted()),
    ]);
    return waits.map(() => null);
  }
}

/** The version stays, because the state does. */
const extendOrdersSql = `
WITH waiting AS MATERIALIZED (
  SELECT o.*, now, now + w.ms * interval '1 millisecond' AS turn_at
  FROM clock_ms() AS now CROSS JOIN unnest($1::text[], $2::text[], $3::float8[]) AS w (sale_id, rid, ms)
  JOIN LATERAL (SELECT sale_id, rid, coalesce(first_pay_by, pay_by) AS first_pay_by FROM orders
    WHERE sale_id = w.sale_id AND rid = w.rid FOR UPDATE) AS o ON true
  WHERE (SELECT count(*) FROM payment WHERE sale_id = w.sale_id AND rid = w.rid) <= ${paymentsMax})
UPDATE orders o SET first_pay_by = w.first_pay_by, waits_until = greatest(o.waits_until, w.turn_at),
  pay_by = greatest(o.pay_by, least(w.first_pay_by + ${extensionMaxSql}, greatest(
    o.pay_by + (w.turn_at - greatest(w.now, o.waits_until)),
    w.turn_at + least(${afterTurnSql}, w.first_pay_by - o.created_at))))
FROM waiting w WHERE o.sale_id = w.sale_id AND o.rid = w.rid AND ${stateIs('o.state', 'PENDING')} AND o.pay_by > w.now`;

/** The first poll moves too, so that it doesn't use up the provider's limit as soon as the payment opens. */
const extendPaymentsSql = `
UPDATE payment p SET expires_at = o.pay_by, next_ask_at = p.next_ask_at + (o.pay_by - p.expires_at)
FROM unnest($1::text[]) AS w (payment_id)
JOIN LATERAL (SELECT sale_id, rid FROM payment WHERE payment_id = w.payment_id FOR UPDATE) AS locked ON true
JOIN LATERAL (SELECT pay_by FROM orders WHERE sale_id = locked.sale_id AND rid = locked.rid OFFSET 0) AS o ON true
WHERE p.payment_id = w.payment_id AND ${stateIs('p.state', 'STARTING')} AND o.pay_by > p.expires_at`;
