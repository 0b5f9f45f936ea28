import {
  isErasedAccount,
  isRehearsal,
  serviceActor,
  type EventType,
  type OptInFeed,
  type OrderEvent,
} from '@floodgate/contracts';
import { Consume, InfrastructureError, Jobs, RequestClient, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { OptInFeedStore, type NewEvent } from './opt-in-feed.store.js';

const reader = serviceActor('fulfilment');

const reminderTypes = {
  reminder: 'reminder.due',
  moved: 'reminder.sale-moved',
  'called-off': 'reminder.sale-cancelled',
} as const;

/** Tells merchants' systems who has won, lost or needs a reminder. Losses come by the thousand, so they have their own RabbitMQ queue. */
@Controller()
export class NoteOutcomesConsumer {
  constructor(
    private readonly feeds: OptInFeedStore,
    private readonly client: RequestClient,
    private readonly jobs: Jobs,
  ) {}

  @Consume('fulfilment.note-wins', { batch: { sizeMax: 50, waitMs: 250 } })
  async noteWins(messages: DeliveryOf<'fulfilment.note-wins'>[]): Promise<void> {
    for (const [saleId, ofSale] of Map.groupBy(messages, ({ body }) => body.saleId)) {
      const events = ofSale.flatMap(({ name, body: { orders } }) =>
        name === 'order.created'
          ? orderEvents('order.won', orders.filter(isWin))
          : orderEvents('order.ended-unpaid', orders.filter(wasLeftUnpaid)),
      );
      await this.append(saleId, 'wins', events);
    }
  }

  /** These share the feed of wins. */
  @Consume('fulfilment.note-deadlines', { batch: { sizeMax: 50, waitMs: 250 } })
  async noteDeadlines(messages: DeliveryOf<'fulfilment.note-deadlines'>[]): Promise<void> {
    for (const [saleId, ofSale] of Map.groupBy(messages, ({ body }) => body.saleId)) {
      const events = ofSale.flatMap(({ name, body }) => orderEvents(name, body.orders));
      await this.append(saleId, 'wins', events);
    }
  }

  @Consume('fulfilment.note-losses')
  async noteLosses(messages: DeliveryOf<'fulfilment.note-losses'>[]): Promise<void> {
    for (const message of messages) {
      if (message.name === 'sale.purged') await this.feeds.forgetEntrants(message.body.saleId);
      else await this.append(message.body.saleId, 'losses', entryEvents(message));
    }
  }

  @Consume('fulfilment.note-reminders')
  async noteReminders(messages: DeliveryOf<'fulfilment.note-reminders'>[]): Promise<void> {
    for (const { saleId, saleVersion, kind, accountIds } of messages.map(({ body }) => body))
      await this.append(saleId, 'reminders', buyerEvents(reminderTypes[kind], saleId, accountIds), saleVersion);
  }

  private async append(
    saleId: string,
    feed: OptInFeed,
    events: readonly NewEvent[],
    saleVersion?: number,
  ): Promise<void> {
    if (events.length === 0 || isRehearsal(saleId)) return;
    const merchantId = await this.merchantOf(saleId);
    if (merchantId === null) return;
    await this.feeds.append(merchantId, feed, events, saleVersion);
    this.jobs.wake('send-webhooks');
  }

  /** Null for a purged sale, so that a late message doesn't bring its buyers back. */
  private async merchantOf(saleId: string): Promise<string | null> {
    const { sales, purged } = await this.client.request('find-sold-sales', { saleIds: [saleId] });
    if (purged.length > 0) return null;
    if (sales[0]) return sales[0].merchantId;
    // Reminders leave before the sale is armed, when only promotion knows it.
    const found = await this.client.request('get-sale', { actor: reader, saleId, nowMs: Date.now() });
    if (found.ok) return found.value.merchantId;
    if (found.code === 'NOT_FOUND' || found.code === 'SALE_NOT_FOUND') return null;
    throw new InfrastructureError(`the merchant of the sale ${saleId} is not known: ${found.code}`);
  }
}

const isWin = ({ won, fromQueue }: OrderEvent): boolean => Boolean(won || fromQueue);

/** A refused reservation is closed too, but it never had a deadline. */
const wasLeftUnpaid = ({ paidAtMs, payByMs }: OrderEvent): boolean => paidAtMs === undefined && payByMs !== null;

const orderEvents = (type: EventType, orders: readonly OrderEvent[]): NewEvent[] =>
  orders.map(({ rid }) => ({ type, subject: rid, accountId: '' }));

function entryEvents({
  name,
  body,
}: Exclude<DeliveryOf<'fulfilment.note-losses'>, { name: 'sale.purged' }>): NewEvent[] {
  const isFinal = name === 'raffle.results' ? body.step === 'over' : name === 'queue.lost';
  const accountIds = name === 'raffle.results' ? body.losers.map(({ accountId }) => accountId) : body.accountIds;
  return buyerEvents(isFinal ? 'entry.lost' : 'entry.waitlisted', body.saleId, accountIds);
}

const buyerEvents = (type: EventType, saleId: string, accountIds: readonly string[]): NewEvent[] =>
  accountIds
    .filter((accountId) => !isErasedAccount(accountId))
    .map((accountId) => ({ type, subject: saleId, accountId }));
