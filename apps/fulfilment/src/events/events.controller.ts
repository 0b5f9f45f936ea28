import { accept, because, merchantFor, refuse, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { EventDocuments } from './event-documents.js';
import { EventStore } from './event.store.js';

/** Returns events to merchants' systems that ask for them. */
@Controller()
export class EventsController {
  constructor(
    private readonly events: EventStore,
    private readonly documents: EventDocuments,
  ) {}

  @Answers('listEvents')
  async list({ actor, query }: RequestOf<'listEvents'>): Promise<ResponseOf<'listEvents'>> {
    const { merchantId = null, feed = 'main', after = null, limit } = query;
    const owner = merchantFor(actor, merchantId);
    if (typeof owner !== 'string') return owner;
    const { last, events } = await this.events.after(owner, feed, after ?? 0, after === null ? 1 : limit);
    if (after === null) return accept({ items: [], after: last });
    // A reader who continued here would miss events without noticing it.
    if (after > last) return refuse('NOT_FOUND', because('event-not-found', { after, last }));
    if (after < last && events[0]?.number !== after + 1)
      return refuse('NOT_FOUND', because('events-deleted', { after }));
    return accept({
      items: await this.documents.of({ merchantId: owner }, feed, events),
      after: events.at(-1)?.number ?? after,
    });
  }
}
