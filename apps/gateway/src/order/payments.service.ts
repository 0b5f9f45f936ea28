import { Injectable } from '@nestjs/common';
import { fieldError, refuse, saleOfReservation, type FieldError } from '@floodgate/contracts';
import { currentSpan, orderAttributes } from '@floodgate/platform';
import { MailAddresses } from '../identity/mail-addresses.js';
import { checkoutSeconds, observeWait } from '../metrics.js';
import { withReplayHeader, type OperationResult, type DirectCall } from '../openapi/operation.decorator.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { isRefusal, Services } from '../services.js';
import { ReservationReader } from '../status/reservation-reader.js';

/**
 * Checks the address. The schema's format `uri` cannot do that, because it refuses the placeholders of payment
 * providers.
 */
export const returnAddress = (body: { returnUrl?: unknown } | null): FieldError[] =>
  typeof body?.returnUrl === 'string' && !URL.canParse(body.returnUrl)
    ? [fieldError('/returnUrl', 'return-url-incomplete')]
    : [];

/** Starts and checks the payments of a buyer's orders. */
@Injectable()
export class PaymentsService {
  constructor(
    private readonly services: Services,
    private readonly reader: ReservationReader,
    private readonly addresses: MailAddresses,
    private readonly catalogue: SaleCatalogue,
  ) {}

  async start({ path, headers, body, actor }: DirectCall<'startPayment'>): Promise<OperationResult> {
    const rid = path.id;
    const saleId = saleOfReservation(rid);
    if (saleId === null) return refuse('NOT_FOUND', 'order-not-found');
    const sinceMs = performance.now();
    const started = await this.services.request('start-payment', {
      rid,
      accountId: actor.accountId,
      key: headers['idempotency-key'] ?? '',
      provider: body.provider ?? '',
      returnUrl: body.returnUrl ?? null,
      language: body.language,
      mail: this.addresses.of(saleId, actor.accountId).mail ?? undefined,
      ...((await this.lacksAddress(saleId, rid)) && { lacksAddress: true }),
    });
    observeWait(checkoutSeconds, sinceMs, started);
    if (!started.ok) return started.code === 'NOT_FOUND' ? this.notPayableYet(rid, actor.accountId) : started;
    // Until here, the ID was only a value from a client.
    currentSpan()?.set(orderAttributes(rid));
    const { status, payment, replayed } = started.value;
    return { ...withReplayHeader(payment, replayed), status };
  }

  async check({ path, actor }: DirectCall<'checkPayment'>): Promise<OperationResult> {
    const rid = path.id;
    if (saleOfReservation(rid) === null) return refuse('NOT_FOUND', 'order-not-found');
    const progress = await this.services.request('check-payment', { rid, accountId: actor.accountId });
    return progress.ok || progress.code !== 'NOT_FOUND' ? progress : this.notPayableYet(rid, actor.accountId);
  }

  /** While fulfilment is down, nobody can save an address. That must not cost buyers their orders, so they are asked after paying. */
  private async lacksAddress(saleId: string, rid: string): Promise<boolean> {
    const sale = this.catalogue.get(saleId);
    if (sale && sale.recipient !== 'address') return false;
    const stored = await this.services.request('has-recipient', { rid });
    if (isRefusal(stored)) return false;
    // The catalogue forgets a sale some days after its end.
    return !stored.hasRecipient && (sale?.recipient ?? stored.asked) === 'address';
  }

  private async notPayableYet(rid: string, accountId: string): Promise<OperationResult> {
    const held = await this.reader.findHeld(rid, accountId);
    return held.ok ? refuse('INVALID_TRANSITION', 'order-queued', { state: 'QUEUED' }) : held;
  }
}
