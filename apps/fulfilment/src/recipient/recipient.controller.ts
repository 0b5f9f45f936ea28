import { accept, refuse, type Answer, type Ask } from '@floodgate/contracts';
import { Answers, Database, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { awaitsRecipientSql, RecipientStore } from './recipient.store.js';

/** Answers who gets an order. The gateway has checked that the caller may know and change it. */
@Controller()
export class RecipientController {
  constructor(
    private readonly database: Database,
    private readonly recipients: RecipientStore,
  ) {}

  @Answers('get-recipient')
  async get({ rid }: Ask<'get-recipient'>): Promise<Answer<'get-recipient'>> {
    const known = await this.recipients.recipientOf([rid]);
    const { isPacked } = await this.database.transaction((tx) => lockOrder(tx, rid));
    return { recipient: known.get(rid) ?? null, isPacked };
  }

  @Answers('set-recipient')
  set({ rid, recipient, isReplaceable }: Ask<'set-recipient'>): Promise<Answer<'set-recipient'>> {
    return this.database.transaction(async (tx) => {
      const { isPacked, isErased } = await lockOrder(tx, rid);
      // Released answers cannot get a new `state`, and `packed` is the nearest one.
      if (isErased)
        return refuse('INVALID_TRANSITION', 'The buyer was erased, so the order gets no recipient.', {
          state: 'packed',
        });
      if (isPacked)
        return refuse('INVALID_TRANSITION', 'The order is packed, so its recipient cannot change.', {
          state: 'packed',
        });
      return (await this.recipients.put(tx, rid, recipient, isReplaceable))
        ? accept(null)
        : refuse('INVALID_TRANSITION', 'The order was released.', { state: 'RELEASED' });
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
