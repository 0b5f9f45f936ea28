import { accept, refuse, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { followOpening } from '../state/queue-row.js';
import { QueueSales } from '../state/queue-sales.js';
import { QueueSettings } from '../state/queue-settings.js';
import { QueueStore } from '../state/queue.store.js';
import { lineNumberOf, Places } from '../state/places.js';

/** The waiting-line API, in which a buyer takes a rank without saying what they want. */
@Controller()
export class LineController {
  constructor(
    private readonly sales: QueueSales,
    private readonly queues: QueueStore,
    private readonly settings: QueueSettings,
  ) {}

  @Answers('take-line-places')
  async take({ saleId, saleVersion, people }: RequestOf<'take-line-places'>): Promise<ResponseOf<'take-line-places'>> {
    const sale = await this.sales.find(saleId, saleVersion);
    if (!sale) return refuse('SALE_NOT_FOUND', 'sale-not-found');
    if (!(await this.queues.open(sale))) return refuse('UNAVAILABLE', 'sale-is-first-come');
    return this.queues.change(saleId, async (tx, queue) => {
      followOpening(queue, sale.opensAtMs);
      const places = await Places.load(tx, queue, people);
      const taken = people.flatMap((person) => {
        const place = places.take(person);
        if (place === 'full') return [];
        places.setToken(place, true);
        return { number: lineNumberOf(place), pseudonym: place.pseudonym };
      });
      await places.save(tx);
      if (taken.length < people.length) return refuse('UNAVAILABLE', 'queue-full');
      return accept({ drawAtMs: queue.drawAtMs, places: taken });
    });
  }

  @Answers('set-call-pace')
  async setPace({ reservationsPerSecond }: RequestOf<'set-call-pace'>): Promise<ResponseOf<'set-call-pace'>> {
    await this.settings.setRehearsedPace(reservationsPerSecond);
    return accept(null);
  }
}
