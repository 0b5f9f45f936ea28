import { accept, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { hasSeenCodes } from '../codes/unseen-codes.js';
import { noSuchOrder } from '../order/order-row.js';
import { OrderStore } from '../order/order.store.js';
import { OrderLinks } from './order-links.js';
import { OrderListStore } from './order-list.store.js';

/** Serves the link in a winner's email. None of these requests writes anything. */
@Controller()
export class OrderLinkController {
  constructor(
    private readonly links: OrderLinks,
    private readonly orders: OrderStore,
    private readonly lists: OrderListStore,
    private readonly database: Database,
  ) {}

  @Answers('issue-order-link')
  async issue({ rid }: RequestOf<'issue-order-link'>): Promise<ResponseOf<'issue-order-link'>> {
    return { token: await this.links.issue(rid) };
  }

  @Answers('check-order-links')
  async check({ tokens }: RequestOf<'check-order-links'>): Promise<ResponseOf<'check-order-links'>> {
    return { links: await this.links.check(tokens) };
  }

  /** Leaves out voucher codes, and withdrawals, which contain the buyer's own words. */
  @Answers('get-linked-order')
  async getOrder({ rid, accountId }: RequestOf<'get-linked-order'>): Promise<ResponseOf<'get-linked-order'>> {
    const order = await this.orders.find(rid, accountId);
    if (!order) return noSuchOrder();
    const { buyerWithdrawals: _made, withdrawable: _possible, ...view } = (await this.lists.views([order]))[0]!;
    const { declinable, ...locked } = view;
    const needsLogin = declinable && (await hasSeenCodes(this.database, order));
    return accept(needsLogin ? { ...locked, declineNeedsLogin: true } : view);
  }
}
