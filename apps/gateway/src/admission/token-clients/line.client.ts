import { Injectable } from '@nestjs/common';
import { placePseudonymsOf, type Refusal, type SaleDocument } from '@floodgate/contracts';
import { Batchers } from '@floodgate/platform';
import { Backlog } from '../../limits/backlog.js';
import { isRefusal, Services } from '../../services.js';
import { hasUncalled, QueueSnapshots } from '../../sale-cache/queue-snapshots.js';

/** A person's place in the line. The number is 0 while it takes part in the draw. */
interface LineNumber {
  number: number;
  pseudonym: string;
  drawAtMs: number;
}

/** Requests places in a sale's queue for clients that join with an entry token, in batches. */
@Injectable()
export class LineClient {
  private readonly batchers = new Batchers<[saleId: string, saleVersion: number], string[], LineNumber | Refusal>(
    async ([saleId, saleVersion], people) => {
      const response = await this.services.request('take-line-places', { saleId, saleVersion, people });
      if (isRefusal(response)) return people.map(() => response);
      const { places, drawAtMs } = response.value;
      return places.map((place) => ({ ...place, drawAtMs }));
    },
    { sizeMax: 500, batchesInFlightMax: 2, rushPaceMs: () => 40 },
  );

  constructor(
    private readonly services: Services,
    private readonly snapshots: QueueSnapshots,
    private readonly backlog: Backlog,
  ) {}

  /**
   * Whether a buyer gets a number after the opening. A client that asks to join gets one if the sale has a queue, and starts the queue if
   * the gateway is overloaded. Other programs get one only while some numbers have yet to be called.
   */
  mustWait(saleId: string, joins: boolean): boolean {
    const snapshot = this.snapshots.of(saleId);
    if (!snapshot) return joins && this.backlog.isOverloaded;
    return joins || hasUncalled(snapshot);
  }

  /** Returns the place of the account's person. One who has none, or has used it, gets the next number. */
  join(document: SaleDocument, accountId: string): Promise<LineNumber | Refusal> {
    return this.batchers.request([document.saleId, document.version], placePseudonymsOf(document, accountId));
  }
}
