import { createHash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import {
  accept,
  megabyte,
  megabytesText,
  merchantOf,
  picturePath,
  refuse,
  unusedPictureDays,
  type Actor,
  type Outcome,
  type PictureFormat,
  type Refusal,
  type Schema,
} from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import { SwitchStore } from '../switches/switch.store.js';

/** Gateways read a picture in parts of this size, so that many gateways that start together need little memory here. */
const partBytes = 524_288;

const shown = 'name, number, type, bytes, uploaded_at AS "uploadedAt"';
interface Row {
  name: string;
  number: number;
  type: string;
  bytes: number;
  uploadedAt: Date;
}
type Total = Pick<Schema<'PicturePage'>, 'usedBytes' | 'bytesMax'>;

/** Stores uploaded pictures. Two merchants with the same picture have a row each, so that neither depends on the other. */
@Injectable()
export class PictureStore {
  constructor(
    private readonly database: Database,
    private readonly switches: SwitchStore,
    private readonly auditLog: AuditLogStore,
  ) {}

  /** Stores a picture, unless the merchant has it already. Refuses with `LIMIT_REACHED`. */
  add(actor: Actor, content: Buffer, { type, extension }: PictureFormat): Promise<Outcome<Schema<'Picture'>>> {
    const merchantId = merchantOf(actor);
    const name = `${createHash('sha256').update(content).digest('hex')}.${extension}`;
    const bytes = content.length;
    return this.database.transaction(async (tx) => {
      // Simultaneous uploads must see each other in the total.
      await tx.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [`pictures of ${merchantId}`]);
      const [known] = await tx.query<Row>(
        `UPDATE picture SET used_at = clock_timestamp() WHERE name = $1 AND merchant_id = $2 RETURNING ${shown}`,
        [name, merchantId],
      );
      if (known) return accept(viewOf(known));
      const total = await this.totalOf(tx, merchantId);
      if (total.usedBytes + bytes > total.bytesMax) return overTotal(total, bytes);
      const [added] = await tx.query<Row>(
        `INSERT INTO picture (name, merchant_id, type, bytes, content) VALUES ($1, $2, $3, $4, $5) RETURNING ${shown}`,
        [name, merchantId, type, bytes, content],
      );
      const entry = { accountId: actor.accountId, action: 'upload-picture', subject: merchantId };
      await this.auditLog.add(tx, { ...entry, after: { url: picturePath(name), bytes } });
      return accept(viewOf(added!));
    });
  }

  /** @param before the `nextCursor` of the previous page, or null */
  page(merchantId: string, before: string | null, limit: number): Promise<Schema<'PicturePage'>> {
    return this.database.transaction(async (tx) => {
      const rows = await tx.query<Row>(
        `SELECT ${shown} FROM picture WHERE merchant_id = $1 AND ($2::bigint IS NULL OR number < $2)
         ORDER BY number DESC LIMIT $3`,
        [merchantId, before, limit + 1],
      );
      return {
        items: rows.slice(0, limit).map(viewOf),
        nextCursor: rows.length > limit ? String(rows[limit - 1]!.number) : null,
        ...(await this.totalOf(tx, merchantId)),
      };
    });
  }

  /** Those of these pictures that any merchant has. */
  find(names: readonly string[]): Promise<{ name: string; bytes: number }[]> {
    return this.database.query('SELECT DISTINCT name, bytes FROM picture WHERE name = ANY ($1)', [names]);
  }

  /** Null if there is no such picture. */
  async readPart(name: string, offset: number): Promise<Buffer | null> {
    const [row] = await this.database.query<{ part: Buffer }>(
      `SELECT substring(content FROM $2::integer FOR ${partBytes}) AS part FROM picture WHERE name = $1 LIMIT 1`,
      [name, offset + 1],
    );
    return row?.part ?? null;
  }

  private async totalOf(tx: Transaction, merchantId: string): Promise<Total> {
    const [sum] = await tx.query<{ usedBytes: number }>(
      'SELECT coalesce(sum(bytes), 0)::float8 AS "usedBytes" FROM picture WHERE merchant_id = $1',
      [merchantId],
    );
    const values = await this.switches.valuesIn(tx);
    return { usedBytes: sum!.usedBytes, bytesMax: values['pictures.megabytes-per-merchant'] * megabyte };
  }
}

const viewOf = ({ name, type, bytes, uploadedAt }: Row): Schema<'Picture'> => ({
  url: picturePath(name),
  type,
  bytes,
  uploadedAt: uploadedAt.toISOString(),
});

const overTotal = ({ usedBytes, bytesMax }: Total, bytes: number): Refusal =>
  refuse(
    'LIMIT_REACHED',
    `This shop's pictures use ${megabytesText(usedBytes)} of ${megabytesText(bytesMax)}, and this one has ${megabytesText(bytes)}. ` +
      `Unused pictures are removed after ${unusedPictureDays} days. An operator can raise the switch pictures.megabytes-per-merchant.`,
  );
