import { accept, refuse, saleStateAt, type ResponseOf, type RequestOf, type Outcome } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { noSuchSale, SaleStore } from '../../stock/sale/sale.store.js';
import { OrderAnnouncer } from '../order/order-announcer.js';
import { UnpaidStore, type UnpaidView } from './unpaid.store.js';

/** Buyers see how near they are to a sale's limit of unpaid reservations, and staff reset their count. */
@Controller()
export class UnpaidController {
  constructor(
    private readonly database: Database,
    private readonly sales: SaleStore,
    private readonly unpaid: UnpaidStore,
    private readonly announcer: OrderAnnouncer,
    private readonly acts: AdminActs,
  ) {}

  @Answers('getUnpaidReservations')
  async count({
    actor: { accountId },
    path: { saleId },
  }: RequestOf<'getUnpaidReservations'>): Promise<ResponseOf<'getUnpaidReservations'>> {
    return responseOf(await this.unpaid.inSale(this.database, saleId, accountId));
  }

  /** A sale that is not over is neither purged, nor are its buyers erased. So this needs no lock. */
  @Answers('resetUnpaidReservations')
  async forgive({
    actor,
    path: { accountId },
    body: { saleId, reason },
  }: RequestOf<'resetUnpaidReservations'>): Promise<ResponseOf<'resetUnpaidReservations'>> {
    const sale = await this.sales.find(saleId, actor);
    if (!sale) return noSuchSale();
    const state = saleStateAt(sale, sale.readAtMs);
    if (state === 'ENDED' || state === 'WITHDRAWN') return refuse('INVALID_TRANSITION', 'sale-over', { state });
    return this.database.transaction(async (tx) => {
      const forgiven = await this.unpaid.forgive(tx, saleId, accountId);
      await this.announcer.sync(tx, forgiven);
      // The subject is the order, so that an erasure of the buyer finds the reason.
      for (const { rid } of forgiven)
        await this.acts.note(tx, {
          accountId: actor.accountId,
          action: 'forgive-unpaid',
          subject: rid,
          reason,
        });
      return responseOf(await this.unpaid.inSale(tx, saleId, accountId));
    });
  }
}

const responseOf = (view: UnpaidView | null): Outcome<UnpaidView> =>
  view ? accept(view) : refuse('NOT_FOUND', 'unpaid-limit-not-found');
