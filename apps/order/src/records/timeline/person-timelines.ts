import type { PersonScope, View } from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { UnpaidStore } from '../../purchase/unpaid/unpaid.store.js';
import { OrderListStore } from '../../purchase/view/order-list.store.js';
import { EntryOutcomes } from '../entrants/entry-outcomes.js';
import { TimelineStore } from './timeline.store.js';

/** The newest orders of a person that are told. */
const ordersMax = 20;

/** What happened to a person and why, for support and for merchants. */
@Injectable()
export class PersonTimelines {
  constructor(
    private readonly lists: OrderListStore,
    private readonly timelines: TimelineStore,
    private readonly unpaid: UnpaidStore,
    private readonly outcomes: EntryOutcomes,
  ) {}

  /**
   * Covers all spellings of the account. With `saleId`, also tells why the person may have got nothing in this sale.
   * `unpaidReservations` covers every running sale `within` the scope.
   */
  async of(accountId: string, saleId: string | null, within?: PersonScope): Promise<View.TimelineView> {
    const entries = await this.outcomes.ofPerson(accountId, saleId, within);
    const orders = await this.lists.ofPerson(accountId, saleId, ordersMax, within);
    const events = await this.timelines.ofOrders(orders);
    const counts = await this.unpaid.inRunningSales(accountId, within);
    const otherAccounts = [...new Set(orders.map((order) => order.accountId))].filter((one) => one !== accountId);
    const person = {
      accountId,
      ...(otherAccounts.length > 0 && { otherAccounts }),
      ...(entries.length > 0 && { entries }),
      ...(counts.length > 0 && { unpaidReservations: counts }),
    };
    if (saleId === null) return { ...person, events };
    const line = await this.timelines.inLine(saleId, accountId, otherAccounts);
    const none = orders.length === 0 ? await this.timelines.withoutOrder(saleId) : [];
    const exclusion = await this.timelines.exclusion(saleId, accountId);
    const hasNoUnit = orders.every(({ state }) => state === 'CLOSED');
    const lastPlaces = hasNoUnit ? await this.timelines.lastPlaces(saleId) : [];
    return { ...person, events: [...line, ...exclusion, ...events, ...none, ...lastPlaces] };
  }
}
