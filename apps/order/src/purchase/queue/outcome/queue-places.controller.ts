import { accept, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, Database, texts } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { readQueue } from '../queue-row.js';

/** Finds the people who should hear that a sale was moved or withdrawn. */
@Controller()
export class QueuePlacesController {
  constructor(private readonly database: Database) {}

  @Answers('find-queue-places')
  async find({
    saleId,
    pseudonyms,
    withEntries,
  }: RequestOf<'find-queue-places'>): Promise<ResponseOf<'find-queue-places'>> {
    if (!(await readQueue(this.database, saleId))) return accept({ pseudonyms: null });
    const rows = await this.database.query<{ pseudonym: string }>(
      `SELECT pseudonym FROM (SELECT $1::text AS sale_id, unnest($2::text[]) AS pseudonym OFFSET 0) AS n
       WHERE (SELECT token = 'silent' FROM line_place p WHERE p.sale_id = n.sale_id AND p.pseudonym = n.pseudonym)
         OR $3 AND (SELECT true FROM wish w WHERE w.sale_id = n.sale_id AND w.pseudonym = n.pseudonym AND w.rid IS NULL)`,
      [saleId, texts(pseudonyms), withEntries],
    );
    return accept({ pseudonyms: rows.map(({ pseudonym }) => pseudonym) });
  }
}
