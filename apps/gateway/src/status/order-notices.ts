import { Injectable } from '@nestjs/common';
import type { MessageBody } from '@floodgate/contracts';
import { LiveFigures } from '../figures/live-figures.js';
import { MailAddresses } from '../identity/mail-addresses.js';
import { OrderProgress } from './order-progress.js';
import { OrderWatchers } from './order-watchers.js';

/** Passes each notice about orders to the parts that need it. */
@Injectable()
export class OrderNotices {
  constructor(
    private readonly watchers: OrderWatchers,
    private readonly progress: OrderProgress,
    private readonly addresses: MailAddresses,
    private readonly figures: LiveFigures,
  ) {}

  receive(notice: MessageBody<'order.created'>): void {
    this.watchers.hear(notice);
    this.progress.hear(notice);
    this.addresses.haveOrdered(notice.orders.map(({ accountId }) => accountId));
    this.figures.hear(notice);
  }
}
