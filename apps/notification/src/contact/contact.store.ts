import { Injectable } from '@nestjs/common';
import {
  accountKeyOf,
  type Actor,
  type MessageSettingsView,
  type RequestOf,
  type TokenAddress,
} from '@floodgate/contracts';
import { Database, texts } from '@floodgate/platform';
import { TokenAddressStore } from '../channels/token-address.store.js';
import { Settings } from '../settings.js';
import { addressSql, buyersSql, buyerValues, choicesSql, type BuyerInSale } from '../channels/contact-sql.js';
import { noteSaleMerchants } from '../sale/sale-merchants.js';

/** A mail address is deleted if it was not received again for this time, unless a reminder needs it. */
const keptDays = 90;
const accountsAtAddressMax = 100;

type ChosenSettings = RequestOf<'setMessageSettings'>['body'];

/** `language` is English or Chinese. `translation` names a language that replaces English. */
const readerSql = `coalesce(CASE language WHEN 'en' THEN translation END, language, $3) AS language,
  coalesce(time_zone, $4) AS "timeZone"`;

/** Stores the language and the time zone that each buyer has chosen for messages, and the buyers' mail addresses. */
@Injectable()
export class ContactStore {
  constructor(
    private readonly database: Database,
    private readonly settings: Settings,
    private readonly addresses: TokenAddressStore,
  ) {}

  /** How to write to these buyers, in their order. */
  async readersOf(buyers: readonly BuyerInSale[]): Promise<MessageSettingsView[]> {
    if (buyers.length === 0) return [];
    const { language, timeZone } = this.settings.reader;
    return this.database.query<MessageSettingsView>({
      name: 'buyer-settings',
      text: `SELECT ${readerSql} FROM ${buyersSql}
        LEFT JOIN LATERAL ${choicesSql('buyer.sale_id', 'buyer.account_id')} AS chosen ON true ORDER BY position`,
      values: [...buyerValues(buyers), language, timeZone],
    });
  }

  async readerOf(buyer: BuyerInSale): Promise<MessageSettingsView> {
    return (await this.readersOf([buyer]))[0]!;
  }

  /** The address in the buyer's tokens; null if none is known. */
  async addressOf(buyer: BuyerInSale): Promise<string | null> {
    return (await this.addresses.of([buyer]))[0] ?? null;
  }

  /** What a shop's customer may read: only what has come through that shop. */
  async ofCustomer(
    accountId: string,
    merchantIds: readonly string[],
  ): Promise<MessageSettingsView & { mail: string | null }> {
    const { language, timeZone } = this.settings.reader;
    const [row] = await this.database.query<MessageSettingsView & { mail: string | null }>(
      `WITH own AS (SELECT * FROM buyer_contact WHERE account_id = $1 AND merchant_id = ANY ($2::text[]))
       SELECT ${readerSql}, (SELECT mail FROM own WHERE mail IS NOT NULL ORDER BY mail_at DESC LIMIT 1) AS mail
       FROM (SELECT) AS always LEFT JOIN own ON language IS NOT NULL LIMIT 1`,
      [accountId, texts(merchantIds), language, timeZone],
    );
    return row!;
  }

  /** The merchants whose shops have logged in a customer with this ID. */
  async merchantsOf(accountId: string): Promise<string[]> {
    const rows = await this.database.query<{ id: string }>(
      `SELECT merchant_id AS id FROM buyer_contact WHERE account_id = $1 AND merchant_id <> ''
       UNION SELECT merchant_id FROM sale_merchant JOIN reminder USING (sale_id)
       WHERE account_id = $1 AND channel = 'shop' AND merchant_id IS NOT NULL`,
      [accountId],
    );
    return rows.map(({ id }) => id);
  }

  /** The accounts whose tokens had this address, in any letter case. @param merchantId null for staff, who search all shops */
  async accountsAt(mail: string, merchantId: string | null): Promise<string[]> {
    const rows = await this.database.query<{ accountId: string }>(
      `SELECT DISTINCT account_id AS "accountId" FROM buyer_contact AS found
       WHERE mail IS NOT NULL AND lower(mail COLLATE "C") = lower($1 COLLATE "C") AND ($2::text IS NULL OR merchant_id = (
         SELECT max(merchant_id) FROM buyer_contact WHERE account_id = found.account_id AND merchant_id IN ('', $2) AND mail_at IS NOT NULL))
       LIMIT $3`,
      [mail, merchantId, accountsAtAddressMax],
    );
    return rows.map(({ accountId }) => accountId);
  }

  /** The next accounts to which messages about the sale can be sent. */
  async page(saleId: string, after: string, limit: number): Promise<string[]> {
    const rows = await this.database.query<{ accountId: string }>(
      `SELECT DISTINCT account_id AS "accountId" FROM buyer_contact AS known
       WHERE account_id > $2 AND (NOT $3 OR ${addressSql('$1', 'known.account_id')} IS NOT NULL) ORDER BY 1 LIMIT $4`,
      [saleId, after, this.settings.needsAddresses, limit],
    );
    return rows.map(({ accountId }) => accountId);
  }

  /** Without `timeZone`, the stored one stays. */
  async choose(
    { accountId, shopMerchantIds = [''] }: Actor,
    { language, translation, timeZone }: ChosenSettings,
  ): Promise<void> {
    await this.database.query(
      `INSERT INTO buyer_contact (account_id, merchant_id, language, time_zone, translation)
       SELECT $1, merchant_id, $2, $3, $4 FROM unnest($5::text[]) AS merchant_id ORDER BY merchant_id COLLATE "C"
       ON CONFLICT (account_id, merchant_id) DO UPDATE SET language = excluded.language, translation = excluded.translation,
         time_zone = coalesce(excluded.time_zone, buyer_contact.time_zone)`,
      [accountId, language, timeZone ?? null, translation ?? null, texts(shopMerchantIds)],
    );
  }

  /** Stores the mail addresses, unless the configuration sends no mail to them. @returns whether any was stored */
  async noteAddresses(addresses: readonly TokenAddress[]): Promise<boolean> {
    await noteSaleMerchants(
      this.database,
      addresses.flatMap(({ shopSale }) => shopSale ?? []),
    );
    const needed = addresses.filter(({ accountId }) => this.settings.usesTokenAddress(accountId));
    if (needed.length === 0) return false;
    const byKey = new Map(needed.map((one) => [accountKeyOf(one.accountId, one.shopSale?.merchantId), one]));
    // Sorted, so that two instances never wait for each other's rows.
    const rows = [...byKey].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
    await this.database.query({
      name: 'note-buyer-addresses',
      text: `INSERT INTO buyer_contact (account_id, merchant_id, mail, mail_at)
        SELECT account_id, merchant_id, nullif(mail, ''), statement_timestamp()
        FROM unnest($1::text[], $2::text[], $3::text[]) AS new (account_id, merchant_id, mail)
        ON CONFLICT (account_id, merchant_id) DO UPDATE
          SET mail = coalesce(excluded.mail, buyer_contact.mail), mail_at = excluded.mail_at, is_inherited = false`,
      values: [
        texts(rows.map(({ accountId }) => accountId)),
        texts(rows.map(({ shopSale }) => shopSale?.merchantId ?? '')),
        texts(rows.map(({ mail }) => mail ?? '')),
      ],
    });
    return true;
  }

  async forgetOldAddresses(): Promise<void> {
    await this.database.query(
      `UPDATE buyer_contact SET mail = NULL
       WHERE mail IS NOT NULL AND mail_at < statement_timestamp() - $1 * interval '1 day'
         AND NOT EXISTS (SELECT FROM reminder LEFT JOIN sale_merchant AS owner USING (sale_id)
           WHERE reminder.account_id = buyer_contact.account_id AND buyer_contact.merchant_id IN ('', owner.merchant_id) AND NOT is_stopped)`,
      [keptDays],
    );
  }
}
