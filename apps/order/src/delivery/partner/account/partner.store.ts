import type { View } from '@floodgate/contracts';
import { Batcher, Database, texts, type SealedText, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { PartnerSecrets, type Secrets } from './partner.secrets.js';
import { warningOf } from './unsettled.js';

export interface Partner {
  name: string;
  merchantId: string;
  dialect: string;
  /** The products that the partner may sell. */
  skuIds: string[];
  callbackUrl: string | null;
  /** The merchant's id at the partner. */
  clientKey: string | null;
  /** The partner's id of the store in which vouchers are redeemed. */
  storeId: string | null;
  secrets: Secrets;
}

const columns = `name, merchant_id AS "merchantId", dialect, sku_ids AS "skuIds", callback_url AS "callbackUrl", client_key AS "clientKey", store_id AS "storeId"`;
const lockKeySql = (merchantId: string): string => `hashtextextended('partners of ' || ${merchantId}, 0)`;

/** The sales partners of all merchants. Nothing is cached, so a changed secret and a removal apply at once. */
@Injectable()
export class PartnerStore {
  private readonly finder = new Batcher<string, Partner | null>((names) => this.findAll(this.database, names), {
    sizeMax: 512,
    batchesInFlightMax: 1,
    paceMs: () => 10,
  });

  constructor(
    private readonly database: Database,
    private readonly secrets: PartnerSecrets,
  ) {}

  find(name: string): Promise<Partner | null> {
    return this.finder.ask(name);
  }

  /** As {@link find}, but waits for a change of the partner that is under way. */
  async findAfterSave(name: string): Promise<Partner | null> {
    await this.database.query(
      `SELECT pg_advisory_xact_lock_shared(${lockKeySql('merchant_id')}) FROM partner WHERE name = $1`,
      [name],
    );
    return this.find(name);
  }

  /** Locks the partners of the merchant until the transaction ends. Null also for another merchant's partner. */
  async lock(tx: Transaction, merchantId: string, name: string): Promise<Partner | null> {
    await tx.query(`SELECT pg_advisory_xact_lock(${lockKeySql('$1')})`, [merchantId]);
    const [partner] = await this.findAll(tx, [name]);
    return partner?.merchantId === merchantId ? partner : null;
  }

  /** False: the name belongs to another merchant. */
  async save(tx: Transaction, partner: Partner, savedBy: string): Promise<boolean> {
    const { name, merchantId, dialect, skuIds, callbackUrl, clientKey, storeId } = partner;
    const { keyId, sealed } = this.secrets.seal(name, partner.secrets);
    const rows = await tx.query(
      `INSERT INTO partner AS p (name, merchant_id, dialect, sku_ids, callback_url, client_key, key_id, sealed, saved_by, store_id) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10)
       ON CONFLICT (name) DO UPDATE SET dialect = $3, sku_ids = $4, callback_url = $5, client_key = $6, key_id = $7, sealed = $8, saved_by = $9, store_id = $10, saved_at = clock_timestamp()
       WHERE p.merchant_id = $2 RETURNING name`,
      [name, merchantId, dialect, texts(skuIds), callbackUrl, clientKey, keyId, sealed, savedBy, storeId],
    );
    return rows.length > 0;
  }

  async remove(tx: Transaction, name: string): Promise<void> {
    await tx.query('UPDATE partner SET key_id = NULL, sealed = NULL WHERE name = $1', [name]);
  }

  async list(from: Transaction | Database, merchantId: string): Promise<View.PartnerView[]> {
    const rows = await from.query<Omit<View.PartnerView, 'savedAt' | 'warning'> & { savedAt: Date }>(
      `SELECT ${columns}, saved_by AS "savedBy", saved_at AS "savedAt", t.* FROM partner p, LATERAL (
         SELECT count(*)::int AS waiting, (array_agg(last_error ORDER BY created_at DESC))[1] AS "lastError"
         FROM partner_task WHERE partner = p.name AND last_error IS NOT NULL) t
       WHERE merchant_id = $1 AND sealed IS NOT NULL ORDER BY name`,
      [merchantId],
    );
    return rows.map((row) => ({ ...row, savedAt: row.savedAt.toISOString(), warning: warningOf(row) }));
  }

  private async findAll(from: Transaction | Database, names: readonly string[]): Promise<(Partner | null)[]> {
    const rows = await from.query<Omit<Partner, 'secrets'> & SealedText>({
      name: 'partner-find',
      text: `SELECT ${columns}, key_id AS "keyId", sealed FROM partner WHERE name = ANY($1) AND sealed IS NOT NULL`,
      values: [texts([...new Set(names)])],
    });
    const found = new Map(
      rows.map(({ keyId, sealed, ...row }) => [
        row.name,
        { ...row, secrets: this.secrets.open(row.name, { keyId, sealed }) },
      ]),
    );
    return names.map((name) => found.get(name) ?? null);
  }
}
