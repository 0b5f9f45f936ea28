import { Controller } from '@nestjs/common';
import { Operation, type Call, type OperationResult } from '../openapi/operation.decorator.js';
import { itemsOnce } from '../reservation/reservation-request.js';
import { QueueEntries } from './queue-entries.js';

/** A buyer's queue entry. Requests in the usual form bypass this controller: see `QueueRoute`. */
@Controller()
export class QueueEntryController {
  constructor(private readonly entries: QueueEntries) {}

  @Operation('putQueueEntry', { rule: itemsOnce })
  putQueueEntry(call: Call<'putQueueEntry'>): Promise<OperationResult> {
    return this.entries.put(call);
  }

  @Operation('getQueueEntry')
  getQueueEntry(call: Call<'getQueueEntry'>): Promise<OperationResult> {
    return this.entries.get(call);
  }
}
