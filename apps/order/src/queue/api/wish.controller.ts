import { accept, refuse, type RequestOf, type ResponseOf, type WaitlistEntryView } from '@floodgate/contracts';
import { Answers, Database, isoTime } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { findEntries, type FoundEntry } from '../state/entry-sql.js';
import { isAllocated } from '../entry/entry-views.js';
import { LeaveQueue } from '../entry/leave-queue.js';
import { countAhead } from '../entry/positions.js';
import { PutEntries } from '../entry/put-entries.js';
import { noteEntriesSeen } from '../../purchase/order/unseen-orders.js';
import { readCopiedSale, readOffer, type QueueSale } from '../state/queue-sales.js';

/** The API shows no place beyond this one. */
const placeMax = 1_000;

/** The `wishes` routes. A wish is an entry of the queue that keeps its price. */
@Controller()
export class WishController {
  constructor(
    private readonly database: Database,
    private readonly putEntries: PutEntries,
    private readonly leaveQueue: LeaveQueue,
  ) {}

  @Answers('make-wish')
  async make({ saleId, ...wish }: RequestOf<'make-wish'>): Promise<ResponseOf<'make-wish'>> {
    const sale = await readCopiedSale(this.database, saleId);
    if (!sale) return refuse('SALE_NOT_FOUND', 'sale-not-found');
    const result = await this.putEntries.put(sale, { ...wish, allowPartial: false, viaDeprecatedApi: true });
    return result.ok ? accept(await this.viewOf(sale, result.value)) : result;
  }

  @Answers('get-wish')
  async get({ saleId, accountId }: RequestOf<'get-wish'>): Promise<ResponseOf<'get-wish'>> {
    const sale = await readCopiedSale(this.database, saleId);
    const [entry] = sale ? await findEntries(this.database, sale, [accountId]) : [];
    if (!entry) return refuse('NOT_FOUND', 'waitlist-entry-not-found');
    if (entry.order) await noteEntriesSeen(this.database, sale!.copy, [entry]);
    const order = entry.order && { number: entry.order.number, reservedAtMs: entry.order.reservedAtMs };
    return accept({ wish: await this.viewOf(sale!, entry), order });
  }

  @Answers('deleteWish')
  async remove({ actor, path }: RequestOf<'deleteWish'>): Promise<ResponseOf<'deleteWish'>> {
    await this.leaveQueue.leave(path.saleId, actor.accountId);
    return accept(null);
  }

  /** A wish counts as served only once its order can be read. */
  private async viewOf(sale: QueueSale, entry: FoundEntry): Promise<WaitlistEntryView> {
    const { saleId, currency } = sale;
    const offer = entry.skipReason === 'price-changed' ? await readOffer(this.database, sale, [entry]) : null;
    const reservationId = isAllocated(entry) ? null : entry.rid;
    return {
      saleId,
      items: entry.order?.items ?? entry.items,
      state: reservationId === null ? 'WAITING' : 'SERVED',
      place: reservationId === null && entry.rank !== null ? await this.placeOf(saleId, entry.rank) : null,
      reservationId,
      madeAt: isoTime(entry.madeAtMs),
      ...(offer && { newTotal: { amount: offer.totalOf(entry.items), currency } }),
    };
  }

  private async placeOf(saleId: string, rank: number): Promise<number | null> {
    const ahead = (await countAhead(this.database, saleId, [{ itemId: '', rank }]))('', rank);
    return ahead < placeMax ? ahead + 1 : null;
  }
}
