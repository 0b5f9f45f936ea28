import { accept, refuse, saleOfReservation, type Answer, type Ask, type RecipientKind } from '@floodgate/contracts';
import { Answers, Database, RequestClient, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { awaitsRecipientSql, RecipientStore } from './recipient.store.js';

/** Answers who gets an order. The gateway has checked that the caller may know and change it. */
@Controller()
export class RecipientController {
  constructor(
    private readonly database: Database,
    private readonly recipients: RecipientStore,
    private readonly client: RequestClient,
  ) {}

  @Answers('get-recipient')
  async get({ rid }: Ask<'get-recipient'>): Promise<Answer<'get-recipient'>> {
    const known = await this.recipients.recipientOf([rid]);
    const { isPacked } = await this.database.transaction((tx) => lockOrder(tx, rid));
    const [sale] = await this.database.query<{ asked: RecipientKind }>(
      'SELECT asked FROM sale_recipient WHERE sale_id = $1',
      [saleOfReservation(rid)],
    );
    return { recipient: known.get(rid) ?? null, isPacked, ...sale };
  }

  @Answers('set-recipient')
  set({ rid, recipient, isReplaceable, isTaxedByCountry }: Ask<'set-recipient'>): Promise<Answer<'set-recipient'>> {
    return this.database.transaction(async (tx) => {
      const { isPacked, isErased } = await lockOrder(tx, rid);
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
      if (isTaxedByCountry) await this.client.ask('set-order-country', { rid, country: recipient.country ?? null });
      return accept(null);
    });
  }
}

/** `isPacked`: the recipient is fixed. A missing one can be given until the delivery. Until the transaction ends, the order cannot be packed. */
async function lockOrder(tx: Transaction, rid: string): Promise<{ isPacked: boolean; isErased: boolean }> {
  const [order] = await tx.query<{ delivery: string; isMissing: boolean; isErased: boolean }>(
    `SELECT delivery, is_erased AS "isErased", delivery <> 'delivered' AND ${awaitsRecipientSql} AS "isMissing" FROM sold_order o WHERE rid = $1 FOR NO KEY UPDATE`,
    [rid],
  );
  const isPacked = order !== undefined && order.delivery !== 'open' && !order.isMissing;
  return { isPacked, isErased: order?.isErased ?? false };
}
