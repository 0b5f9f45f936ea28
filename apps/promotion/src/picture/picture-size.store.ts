import { Injectable } from '@nestjs/common';
import type { PicturePart, ServedPictureSize } from '@floodgate/contracts';
import { Database, type Transaction } from '@floodgate/platform';

/** Gateways read a picture in parts of this size, so that many gateways that start together need little memory here. */
const partBytes = 524_288;

/** The files of a picture by their sizes. Null stands for the content of the picture's own row. */
export type StoredSizes = Record<string, Buffer | null>;

export const bytesOf = (sizes: StoredSizes): number =>
  Object.values(sizes).reduce((sum, content) => sum + (content?.length ?? 0), 0);

/** Stores the files that gateways serve for a picture. They are deleted with the picture's row. */
@Injectable()
export class PictureSizeStore {
  constructor(private readonly database: Database) {}

  /** Gives the sizes to each merchant's row of the picture that has none yet. */
  async add(tx: Transaction, name: string, sizes: StoredSizes, merchantId: string | null): Promise<void> {
    const owners = await tx.query<{ merchantId: string }>(
      `UPDATE picture SET sizes_bytes = $2 WHERE name = $1 AND sizes_bytes IS NULL AND merchant_id = coalesce($3, merchant_id)
       RETURNING merchant_id AS "merchantId"`,
      [name, bytesOf(sizes), merchantId],
    );
    for (const owner of owners)
      for (const [size, content] of Object.entries(sizes))
        await tx.query('INSERT INTO picture_size (name, merchant_id, size, content) VALUES ($1, $2, $3, $4)', [
          name,
          owner.merchantId,
          size,
          content,
        ]);
  }

  /**
   * A part of a size. A picture that lacks a width has the widest one in its place, and one that could not be decoded has only `full`.
   * @returns null if there is no such picture, or if it has no sizes yet
   */
  async readPart(name: string, size: ServedPictureSize, offset: number): Promise<PicturePart | null> {
    const [row] = await this.database.query<{ part: Buffer; bytes: number }>(
      `SELECT substring(coalesce(file.content, picture.content) FROM $3::integer FOR ${partBytes}) AS part,
         octet_length(coalesce(file.content, picture.content)) AS bytes
       FROM (
         SELECT * FROM picture_size WHERE name = $1
         ORDER BY size = $2 DESC, substring(size FROM '^[0-9]+')::integer DESC NULLS LAST, merchant_id LIMIT 1
       ) file JOIN picture USING (name, merchant_id)`,
      [name, size, offset + 1],
    );
    return row ? { content: row.part.toString('base64'), bytes: row.bytes } : null;
  }
}
