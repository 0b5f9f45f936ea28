import { isDeepStrictEqual } from 'node:util';
import {
  accept,
  refuse,
  refuseProductLimit,
  refuseUnpaid,
  type ResponseOf,
  type RequestOf,
  type Refusal,
  type WaitlistEntryView,
} from '@floodgate/contracts';
import { Answers, Consume, Database, isoTime, type DeliveryOf, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { readPricedItems, refusalForTotal } from '../../stock/offer/present-prices.js';
import { SaleStore, type SaleCopy } from '../../stock/sale/sale.store.js';
import { AccountUsageStore } from '../steps/account-usage.store.js';
import { demandsOf, type Limits } from '../steps/purchase-limits.js';
import { UnpaidStore } from '../unpaid/unpaid.store.js';
import { rankOf } from './waitlist-rank.js';
import { WaitlistStore, type NewWaitlistEntry, type StoredWaitlistEntry } from './waitlist.store.js';

/** Buyers make, see and remove their waitlist entries for units that come back. */
@Controller()
export class WaitlistController {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly waitlist: WaitlistStore,
    private readonly usage: AccountUsageStore,
    private readonly unpaid: UnpaidStore,
  ) {}

  /** Refuses a waitlist entry that would break a limit or cost more than its buyer accepts, because it would never get units. */
  @Answers('make-wish')
  async make({ saleId, ...waitlistEntry }: RequestOf<'make-wish'>): Promise<ResponseOf<'make-wish'>> {
    const refusal = await this.database.transaction(async (tx) => {
      const sale = await this.sales.read(tx, saleId);
      if (!sale) return refuse('SALE_NOT_FOUND', 'sale-not-found');
      return (await this.refusal(tx, sale, waitlistEntry)) ?? refusalForPrice(tx, sale, waitlistEntry);
    });
    if (refusal && refusal.code !== 'PRICE_CHANGED') return refusal;
    // A repetition adds nothing. If its entry were served at this moment, it would otherwise use the place again.
    const repeated = await this.repeated(saleId, waitlistEntry);
    if (repeated) return accept(await this.view(saleId, repeated));
    if (refusal) return refusal;
    const rank = await rankOf(this.database, saleId, waitlistEntry);
    await this.waitlist.add(this.database, saleId, waitlistEntry, rank);
    const made = await this.waitlist.find(this.database, saleId, waitlistEntry.accountId);
    return made ? accept(await this.view(saleId, made)) : refuse('UNAVAILABLE', 'waitlist-entry-just-removed');
  }

  @Answers('get-wish')
  async get({ saleId, accountId }: RequestOf<'get-wish'>): Promise<ResponseOf<'get-wish'>> {
    const waitlistEntry = await this.waitlist.find(this.database, saleId, accountId);
    if (!waitlistEntry) return refuse('NOT_FOUND', 'waitlist-entry-not-found');
    const order =
      waitlistEntry.rid === null ? null : await this.waitlist.orderOf(this.database, saleId, waitlistEntry.rid);
    return accept({ wish: await this.view(saleId, waitlistEntry), order });
  }

  @Answers('deleteWish')
  async remove({ actor: { accountId }, path: { saleId } }: RequestOf<'deleteWish'>): Promise<ResponseOf<'deleteWish'>> {
    await this.waitlist.withdraw(this.database, saleId, accountId);
    return accept(null);
  }

  /** Removes the waitlist entries of accounts that were put on the block list, because blocked accounts may not buy. */
  @Consume('order.forget-wishes')
  async forget([message]: DeliveryOf<'order.forget-wishes'>[]): Promise<void> {
    const blocked = message!.body.entries.filter((entry) => entry.blocked).map(({ accountId }) => accountId);
    if (blocked.length > 0) await this.waitlist.withdrawAll(this.database, blocked);
  }

  private async refusal(tx: Transaction, sale: SaleCopy, waitlistEntry: NewWaitlistEntry): Promise<Refusal | null> {
    const { accountId, ipHash, items } = waitlistEntry;
    const ofItems = await this.waitlist.limitsOfItems(tx, sale.saleId, items);
    const unknown = items.find(({ itemId }) => !ofItems.has(itemId));
    if (unknown) return refuse('ITEM_NOT_FOUND', 'item-not-in-sale', { itemId: unknown.itemId });
    const limits: Limits = {
      personRule: sale.personRule,
      perSale: sale.perAccount,
      ofItem: (itemId) => ofItems.get(itemId),
    };
    const used = await this.usage.read(tx, sale.saleId, limits, [waitlistEntry]);
    const over = demandsOf(limits, items).find(({ counter, units, limit }) => used(accountId, counter) + units > limit);
    if (over)
      return over.scope === 'product'
        ? refuseProductLimit(over.limit, over.itemId)
        : limitReached(over.limit, over.scope);
    if (sale.unpaidMax !== null && (await this.unpaid.hasTooMany(tx, sale, accountId)))
      return refuseUnpaid(sale.unpaidMax);
    if (sale.perIp === null) return null;
    const ofAddress = (await this.waitlist.unitsByAddress(tx, sale.saleId, [waitlistEntry])).get(ipHash) ?? 0;
    const total = items.reduce((sum, { quantity }) => sum + quantity, 0);
    return ofAddress + total > sale.perIp ? limitReached(sale.perIp, 'ip') : null;
  }

  /** The waiting entry that a request repeats. It keeps the prices of the first request, so a later change does not concern it. */
  private async repeated(saleId: string, { accountId, items }: NewWaitlistEntry): Promise<StoredWaitlistEntry | null> {
    const earlier = await this.waitlist.find(this.database, saleId, accountId);
    return earlier?.rid === null && isDeepStrictEqual(earlier.items, items) ? earlier : null;
  }

  private async view(saleId: string, waitlistEntry: StoredWaitlistEntry): Promise<WaitlistEntryView> {
    return {
      saleId,
      items: waitlistEntry.items,
      state: waitlistEntry.rid === null ? 'WAITING' : 'SERVED',
      place: waitlistEntry.rid === null ? await this.waitlist.placeOf(this.database, saleId, waitlistEntry) : null,
      reservationId: waitlistEntry.rid,
      madeAt: isoTime(waitlistEntry.madeAt.getTime()),
    };
  }
}

async function refusalForPrice(
  tx: Transaction,
  sale: SaleCopy,
  { items, maxTotal }: NewWaitlistEntry,
): Promise<Refusal | null> {
  if (maxTotal === undefined) return null;
  const itemIds = items.map(({ itemId }) => itemId);
  return refusalForTotal(await readPricedItems(tx, sale.saleId, itemIds), items, maxTotal, sale.readAtMs);
}

const limitReached = (limit: number, scope: 'sale' | 'item' | 'ip'): Refusal =>
  refuse('LIMIT_REACHED', 'limit-reached', { limit, scope });
