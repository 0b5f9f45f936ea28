import { accept, refuse, type Answer, type Ask } from '@floodgate/contracts';
import { Answers, Database, deleteRows, texts, type Transaction } from '@floodgate/platform';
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
    return { recipient: known.get(rid) ?? null, isPacked: await this.database.transaction((tx) => isPacked(tx, rid)) };
  }

  @Answers('set-recipient')
  set({ rid, recipient, isReplaceable }: Ask<'set-recipient'>): Promise<Answer<'set-recipient'>> {
    return this.database.transaction(async (tx) => {
      if (await isPacked(tx, rid))
        return refuse('INVALID_TRANSITION', 'The order is packed, so its recipient cannot change.', {
          state: 'packed',
        });
      return (await this.recipients.put(tx, rid, recipient, isReplaceable))
        ? accept(null)
        : refuse('INVALID_TRANSITION', 'The order was released.', { state: 'RELEASED' });
    });
  }

  @Answers('find-recipients')
  async find({ rids }: Ask<'find-recipients'>): Promise<Answer<'find-recipients'>> {
    const found = await this.recipients.recipientOf(rids);
    return { 'fulfilment.recipient': [...found].map(([rid, recipient]) => ({ rid, ...recipient })) };
  }

  @Answers('erase-recipients')
  async erase({ rids }: Ask<'erase-recipients'>): Promise<Answer<'erase-recipients'>> {
    await deleteRows(this.database, 'recipient', 'rid = ANY ($1::text[])', [texts(rids)]);
    return {};
  }
}

/** Whether the recipient is fixed. A missing one can be given until the delivery. Until the transaction ends, the order cannot be packed. */
async function isPacked(tx: Transaction, rid: string): Promise<boolean> {
  const [order] = await tx.query<{ delivery: string; isMissing: boolean }>(
    `SELECT delivery, delivery <> 'delivered' AND ${awaitsRecipientSql} AS "isMissing" FROM sold_order o WHERE rid = $1 FOR NO KEY UPDATE`,
    [rid],
  );
  return order !== undefined && order.delivery !== 'open' && !order.isMissing;
}
