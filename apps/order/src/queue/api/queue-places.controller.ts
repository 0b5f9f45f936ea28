import { accept, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { findWaiting } from '../state/places.js';
import { readQueue } from '../state/queue-row.js';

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
    return accept({ pseudonyms: await findWaiting(this.database, saleId, pseudonyms, withEntries) });
  }
}
