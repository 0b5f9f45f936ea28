import { isErasedAccount, isRehearsal } from '@floodgate/contracts';
import { Broker, Consume, Shutdown, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { Channel } from '../channels/channel.js';
import { BuyerMessageStore, type BuyerUpdate, type Win } from '../delivery/buyer-message.store.js';
import { kinds, statesDeadline, type OrderDelivery } from '../templates/mail-texts.js';
import { MailWriter, type OrderChange } from './mail-writer.js';
import { EmailHeartbeatJob } from './email-heartbeat.job.js';
import { EventIntake } from './event-intake.js';

/**
 * Stores a message to the buyer for each event of an order. A job delivers the messages. An instant channel gets them here, and nothing is
 * stored: if an event arrives twice, its message is delivered twice.
 */
@Controller()
export class NotifyBuyerConsumer {
  constructor(
    private readonly messages: BuyerMessageStore,
    private readonly writer: MailWriter,
    private readonly channel: Channel,
    private readonly shutdown: Shutdown,
    private readonly heartbeat: EmailHeartbeatJob,
    private readonly intake: EventIntake,
    private readonly broker: Broker,
  ) {}

  @Consume('notification.tell-buyer', { batch: { sizeMax: 50, waitMs: 500 } })
  async notify(all: DeliveryOf<'notification.tell-buyer'>[]): Promise<void> {
    const winRetryDelaysMs = all
      .filter((event) => changesOf(event).some(isWinToPay))
      .map(({ attempt }) => this.broker.names.retryDelayMs(attempt));
    await this.intake.watch(() => this.notifyAll(all), winRetryDelaysMs);
  }

  @Consume('notification.tell-deadline', { batch: { sizeMax: 50, waitMs: 500 } })
  notifyOfDeadlines(all: DeliveryOf<'notification.tell-deadline'>[]): Promise<void> {
    return this.notifyAll(all);
  }

  private async notifyAll(all: OrderDelivery[]): Promise<void> {
    // The buyers of a rehearsal are virtual, so they get no messages.
    const changes = all
      .filter(({ body }) => !isRehearsal(body.saleId))
      .flatMap(changesOf)
      .filter(({ order }) => !isErasedAccount(order.accountId) && !order.byShop)
      // An order that costs nothing is paid as soon as it exists, so one message says both. A winner does not expect an
      // order, and gets two.
      .filter(({ kind, order }) => kind !== 'created' || order.amount > 0 || order.won || order.fromQueue)
      // If the order of a queue entry is refused, the entry keeps waiting.
      .filter(({ kind, order }) => kind !== 'closed' || !order.fromQueue)
      .sort((a, b) => a.order.version - b.order.version);
    const routes = await this.channel.route(
      changes.map((change) => ({ ...change, accountId: change.order.accountId })),
    );
    for (const [channel, some] of routes) await this.notifyBy(channel, some);
  }

  private async notifyBy(channel: Channel, changes: readonly OrderChange[]): Promise<void> {
    if (channel.isInstant) for (const { order } of changes.filter(isWinToPay)) this.heartbeat.noteDone(order.rid);
    if (channel.countOnly(changes)) return;
    // An instant channel is a log that no buyer reads, so the buyers' settings are not queried.
    const update = await this.writer.write(changes, { isPersonal: !channel.isInstant });
    if (channel.isInstant) return channel.deliverAll(update, this.shutdown.stopping);
    const unknown = await this.messages.unknown(update);
    // The mail about the payment confirms the contract, so newer news does not replace it. Nor does it replace a free win, whose
    // events are all sent at once: only that email says how to decline.
    const freeWins = new Set(
      changes.flatMap(({ kind, order }) => (kind === 'created' && order.amount === 0 ? order.rid : [])),
    );
    const deadlines = new Map(update.map((one, at) => [one, deadlineEventOf(changes[at]!, one)]));
    await this.messages.keep(
      unknown.map(({ update: one, isOld }) => ({
        ...one,
        fate:
          isOld && one.kind !== 'paid' && !(one.kind === 'created' && freeWins.has(one.rid)) ? 'superseded' : 'pending',
        win: deadlines.get(one),
      })),
    );
  }
}

const changesOf = ({ name, body }: OrderDelivery): OrderChange[] =>
  body.orders.map((order) => ({ kind: kinds[name], saleId: body.saleId, order }));

const isWinToPay = ({ kind, order }: OrderChange): boolean =>
  kind === 'created' && Boolean(order.won || order.fromQueue) && order.amount > 0 && order.payByMs !== null;

/** The event from which an email is checked and rewritten when it leaves. A pickup's confirmation is sent whatever follows. */
function deadlineEventOf(change: OrderChange, { letter }: BuyerUpdate): Win | undefined {
  const { kind, saleId, order } = change;
  if (isWinToPay(change)) return { saleId, order };
  return statesDeadline(kind) && (kind !== 'created' || letter?.orderToPay) ? { kind, saleId, order } : undefined;
}
