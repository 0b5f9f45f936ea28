import { accept, may, refuse, type RequestOf, type ResponseOf, type View } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { QueueSales } from '../../queue/state/queue-sales.js';
import { PersonTimelines } from './person-timelines.js';

const hasTakenPart = ({ entries, events }: View.TimelineView): boolean =>
  entries !== undefined || events.some(({ orderId, about }) => orderId !== null || about?.kind === 'line');

/** Gives merchants support's view of a person, cut down to one of their own sales. */
@Controller()
export class LookUpEntrantController {
  constructor(
    private readonly database: Database,
    private readonly sales: QueueSales,
    private readonly timelines: PersonTimelines,
    private readonly acts: AdminActs,
  ) {}

  @Answers('look-up-entrant')
  async lookUp({
    actor,
    saleId,
    accountId,
    otherAccounts,
  }: RequestOf<'look-up-entrant'>): Promise<ResponseOf<'look-up-entrant'>> {
    const sale = await this.sales.find(saleId);
    if (!sale || !may(actor, 'sell', sale)) return refuse('NOT_FOUND', 'approved-sale-not-found');
    const timelines: View.TimelineView[] = [];
    for (const id of [accountId, ...otherAccounts]) timelines.push(await this.inSale(saleId, id));
    const found = timelines.filter(hasTakenPart);
    const isFound = found.length > 0;
    // The log can never be erased, so it doesn't say who was looked up.
    const act = { accountId: actor.accountId, action: 'look-up-entrant', subject: saleId, after: { isFound } };
    await this.database.transaction((tx) => this.acts.note(tx, act));
    return accept({ isFound, items: isFound ? found : timelines.slice(0, 1) });
  }

  private inSale(saleId: string, accountId: string): Promise<View.TimelineView> {
    return this.timelines.of(accountId, saleId, { merchantIds: [], saleIds: [saleId] });
  }
}
