import { Injectable } from '@nestjs/common';
import type { MessageBody } from '@floodgate/contracts';
import { LiveFigures } from '../figures/live-figures.js';
import { MailAddresses } from '../identity/mail-addresses.js';
import { OrderProgress } from './order-progress.js';
import { OrderWatchers } from './order-watchers.js';

/** Passes each event about orders to the parts that need it. */
@Injectable()
export class OrderEvents {
  constructor(
    private readonly watchers: OrderWatchers,
    private readonly progress: OrderProgress,
    private readonly addresses: MailAddresses,
    private readonly figures: LiveFigures,
  ) {}

  receive(event: MessageBody<'order.created'>): void {
    this.watchers.hear(event);
    this.progress.hear(event);
    this.addresses.haveOrdered(event.orders.map(({ accountId }) => accountId));
    this.figures.hear(event);
  }
}
