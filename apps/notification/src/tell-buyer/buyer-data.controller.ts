import type { Answer, Ask } from '@floodgate/contracts';
import { Answers, Database, texts } from '@floodgate/platform';
import { Controller } from '@nestjs/common';

/** Messages about a sale, which belong to no order. */
const ofSale = "account_id = $1 AND kind IN ('moved', 'called-off')";

/** Returns or deletes the messages about a person's orders, and the person's contact data, for an export or an erasure. */
@Controller()
export class BuyerDataController {
  constructor(private readonly database: Database) {}

  @Answers('find-buyer-messages')
  async find({ rids }: Ask<'find-buyer-messages'>): Promise<Answer<'find-buyer-messages'>> {
    return { 'notification.buyer_message': await this.rowsOf('buyer_message', 'rid = ANY($1::text[])', texts(rids)) };
  }

  @Answers('erase-buyer-messages')
  async erase({ rids }: Ask<'erase-buyer-messages'>): Promise<Answer<'erase-buyer-messages'>> {
    await this.database.query('DELETE FROM buyer_message WHERE rid = ANY($1::text[])', [texts(rids)]);
    return {};
  }

  @Answers('find-buyer-contact')
  async findContact({ accountId }: Ask<'find-buyer-contact'>): Promise<Answer<'find-buyer-contact'>> {
    const contact = await this.rowsOf('buyer_contact', 'account_id = $1', accountId);
    const news = await this.rowsOf('buyer_message', ofSale, accountId);
    return {
      'notification.buyer_contact': contact,
      ...(news.length > 0 ? { 'notification.buyer_message': news } : {}),
    };
  }

  @Answers('erase-buyer-contact')
  async eraseContact({ accountId }: Ask<'erase-buyer-contact'>): Promise<Answer<'erase-buyer-contact'>> {
    await this.database.query(`DELETE FROM buyer_message WHERE ${ofSale}`, [accountId]);
    await this.database.query('DELETE FROM buyer_contact WHERE account_id = $1', [accountId]);
    return {};
  }

  private async rowsOf(table: string, where: string, value: string): Promise<Record<string, unknown>[]> {
    const sql = `SELECT to_jsonb(t) AS row FROM ${table} t WHERE ${where}`;
    return (await this.database.query<{ row: Record<string, unknown> }>(sql, [value])).map(({ row }) => row);
  }
}
