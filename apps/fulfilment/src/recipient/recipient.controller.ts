import { accept, refuse, saleOfReservation, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Database, RequestClient } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { RecipientStore } from './recipient.store.js';

/** Answers who gets an order. The gateway has checked that the caller may know and change it. */
@Controller()
export class RecipientController {
  constructor(
    private readonly database: Database,
    private readonly recipients: RecipientStore,
    private readonly client: RequestClient,
  ) {}

  @Answers('get-recipient')
  async get({ rid }: RequestOf<'get-recipient'>): Promise<ResponseOf<'get-recipient'>> {
    const known = await this.recipients.recipientOf([rid]);
    const { isPacked } = await this.database.transaction((tx) => this.recipients.lockOrder(tx, rid));
    const requested = await this.recipients.kindRequestedBy(saleOfReservation(rid) ?? '');
    return { recipient: known.get(rid) ?? null, isPacked, ...(requested !== null && { asked: requested }) };
  }

  @Answers('set-recipient')
  set({
    rid,
    recipient,
    isReplaceable,
    isTaxedByCountry,
  }: RequestOf<'set-recipient'>): Promise<ResponseOf<'set-recipient'>> {
    return this.database.transaction(async (tx) => {
      const { isPacked, isErased } = await this.recipients.lockOrder(tx, rid);
      // Released answers cannot get a new `state`, and `packed` is the nearest one.
      if (isErased)
        return refuse('INVALID_TRANSITION', 'buyer-erased', {
          state: 'packed',
        });
      if (isPacked)
        return refuse('INVALID_TRANSITION', 'order-packed', {
          state: 'packed',
        });
      if (!(await this.recipients.put(tx, rid, recipient, isReplaceable)))
        return refuse('INVALID_TRANSITION', 'order-released', { state: 'RELEASED' });
      // The recipient's row is locked, so the order service gets the countries in the order of their addresses. If it does not
      // respond, the address is not stored.
      if (isTaxedByCountry) await this.client.request('set-order-country', { rid, country: recipient.country ?? null });
      return accept(null);
    });
  }
}
