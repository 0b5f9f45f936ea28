import { Controller } from '@nestjs/common';
import {
  accept,
  fieldError,
  refuse,
  saleOfReservation,
  type Answer as AnswerOf,
  type Refusal,
} from '@floodgate/contracts';
import { SaleCatalogue } from '../board/sale-catalogue.js';
import type { Fault } from '../http/fault.js';
import { MailAddresses } from '../identity/mail-addresses.js';
import { Operation, withReplayHeader, type Answer, type Call } from '../openapi/operation.decorator.js';
import { isRefusal, Services } from '../services.js';
import { Parcels } from '../status/parcels.js';
import { ReservationReader, type Held } from '../status/reservation-reader.js';

/**
 * Checks the address. The schema's format `uri` cannot do that, because it refuses the placeholders of payment
 * providers.
 */
const returnAddress = (body: { returnUrl?: unknown } | null): Fault[] =>
  typeof body?.returnUrl === 'string' && !URL.canParse(body.returnUrl)
    ? [fieldError('/returnUrl', 'return-url-incomplete')]
    : [];

/** A buyer's orders: shows, pays and cancels them. An order has the id of its reservation. */
@Controller()
export class OrderController {
  constructor(
    private readonly services: Services,
    private readonly reader: ReservationReader,
    private readonly parcels: Parcels,
    private readonly catalogue: SaleCatalogue,
    private readonly addresses: MailAddresses,
  ) {}

  @Operation('getOrder')
  async getOrder({ path, actor }: Call<'getOrder'>): Promise<Answer> {
    const rid = path.id;
    if (!isOrderId(rid)) return notFound();
    const order = await this.services.ask('get-order', { rid, accountId: actor.accountId });
    if (order.ok) return accept((await this.parcels.addTo([order.value]))[0]);
    if (order.code !== 'NOT_FOUND') return order;
    // The order may not exist yet, or its state may be unknown (503). In both cases a 404 would be wrong.
    const held = await this.reader.findHeld(rid, actor.accountId);
    return held.ok ? order : held;
  }

  @Operation('startPayment', { rule: returnAddress })
  async startPayment({ path, headers, body, actor }: Call<'startPayment'>): Promise<Answer> {
    const rid = path.id;
    if (!isOrderId(rid)) return notFound();
    const started = await this.services.ask('start-payment', {
      rid,
      accountId: actor.accountId,
      key: headers['idempotency-key'] ?? '',
      provider: body.provider ?? '',
      returnUrl: body.returnUrl ?? null,
      language: body.language,
      mail: this.addresses.of(actor.accountId) ?? undefined,
    });
    if (!started.ok) return started.code === 'NOT_FOUND' ? this.notPayableYet(rid, actor.accountId) : started;
    const { status, payment, replayed } = started.value;
    return { ...withReplayHeader(payment, replayed), status };
  }

  @Operation('checkPayment')
  async checkPayment({ path, actor }: Call<'checkPayment'>): Promise<Answer> {
    const rid = path.id;
    if (!isOrderId(rid)) return notFound();
    const progress = await this.services.ask('check-payment', { rid, accountId: actor.accountId });
    return progress.ok || progress.code !== 'NOT_FOUND' ? progress : this.notPayableYet(rid, actor.accountId);
  }

  private async notPayableYet(rid: string, accountId: string): Promise<Answer> {
    const held = await this.reader.findHeld(rid, accountId);
    return held.ok ? refuse('INVALID_TRANSITION', 'order-queued', { state: 'QUEUED' }) : held;
  }

  @Operation('cancelOrder')
  async cancelOrder({ path, headers, actor }: Call<'cancelOrder'>): Promise<Answer> {
    const rid = path.id;
    if (!isOrderId(rid)) return notFound();
    const cancelled = await this.cancel(rid, actor.accountId, headers['idempotency-key'] ?? '');
    return cancelled.ok ? withReplayHeader(cancelled.value.cancelled, cancelled.value.replayed) : cancelled;
  }

  /**
   * Asks the order service first. If the order does not exist yet, sends the reservation from Redis too, so that it is
   * cancelled before it becomes an order.
   */
  private async cancel(rid: string, accountId: string, key: string): Promise<AnswerOf<'cancel-order'>> {
    const known = await this.services.ask('cancel-order', { rid, accountId, key, reservation: null });
    if (known.ok) return known;
    if (isPaid(known)) {
      const lacksAddress = await this.lacksAddress(rid);
      if (lacksAddress !== true) return lacksAddress || known;
      return this.services.ask('cancel-paid-order', { rid, accountId, key });
    }
    if (known.code !== 'NOT_FOUND') return known;
    const held = await this.reader.findHeld(rid, accountId);
    if (!held.ok && held.code !== 'NOT_FOUND') return held;
    const reservation = held.ok ? { rid, accountId, ...recordOf(held.value) } : null;
    return this.services.ask('cancel-order', { rid, accountId, key, reservation });
  }

  /** Whether the order's sale asks for an address, and the order has none. Other sales do not need the fulfilment service for this. */
  private async lacksAddress(rid: string): Promise<boolean | Refusal> {
    const sale = await this.catalogue.find(saleOfReservation(rid)!);
    const isKnown = !isRefusal(sale);
    if (isKnown && sale.recipient !== 'address') return false;
    const stored = await this.services.ask('get-recipient', { rid });
    if (isRefusal(stored)) return stored;
    // The catalogue forgets a sale some days after its end.
    return (isKnown || stored.asked === 'address') && stored.recipient === null && !stored.isPacked;
  }
}

const isPaid = ({ code, extra }: Refusal): boolean =>
  code === 'INVALID_TRANSITION' && (extra?.['state'] === 'PAID' || extra?.['state'] === 'FULFILLED');

function recordOf({ ipHash, items, number, reservedAtMs, lane }: Held) {
  return { ipHash, items, number, reservedAtMs, lane };
}

const isOrderId = (rid: string): boolean => saleOfReservation(rid) !== null;
const notFound = () => refuse('NOT_FOUND', 'order-not-found');
