import {
  accept,
  because,
  refuse,
  type Actor,
  type ResponseOf,
  type RequestOf,
  type Cause,
  type Outcome,
} from '@floodgate/contracts';
import { Answers, RequestClient, unlessSilent } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { MailHistoryStore, resendsMax, type Obstacle } from './mail-history.store.js';
import { BuyerMails } from './buyer-mails.js';

/** Shorter than the gateway waits for this service. */
const timeoutMs = 2_000;

const obstacles: Record<Obstacle, Cause> = {
  waiting: 'waiting',
  'no-text': 'no-text',
  outdated: 'outdated',
  'too-often': because('too-often', { max: resendsMax }),
};

/** Shows staff what became of a buyer's mails, and sends one again. */
@Controller()
export class BuyerMailController {
  constructor(
    private readonly client: RequestClient,
    private readonly mails: BuyerMails,
    private readonly history: MailHistoryStore,
  ) {}

  @Answers('listOrderMails')
  async listOfOrder({ actor, path: { id: rid } }: RequestOf<'listOrderMails'>): Promise<ResponseOf<'listOrderMails'>> {
    const buyer = await this.buyerOf(rid, actor);
    return buyer.ok ? accept(await this.mails.aboutOrder(rid, buyer.value)) : buyer;
  }

  @Answers('list-person-mails')
  async listOfPerson({ accountId, within }: RequestOf<'list-person-mails'>): Promise<ResponseOf<'list-person-mails'>> {
    return accept(await this.mails.aboutSales(accountId, within?.saleIds));
  }

  @Answers('sendMailAgain')
  async sendAgain({
    actor,
    path: { id: rid },
    body: { mailId },
  }: RequestOf<'sendMailAgain'>): Promise<ResponseOf<'sendMailAgain'>> {
    const buyer = await this.buyerOf(rid, actor);
    if (!buyer.ok) return buyer;
    const result = await this.history.sendAgain(rid, mailId, actor);
    if (result === 'not-found') return refuse('NOT_FOUND', 'mail-not-found');
    if (result !== 'queued') return refuse('INVALID_TRANSITION', obstacles[result], { reason: result });
    return accept(await this.mails.aboutOrder(rid, buyer.value));
  }

  /** The order service decides whether the actor may see the order. */
  private async buyerOf(rid: string, actor: Actor): Promise<Outcome<string>> {
    const found = await unlessSilent(this.client.request('describe-orders', { rids: [rid], actor }, { timeoutMs }));
    if (!found) return refuse('UNAVAILABLE', 'order-service-unavailable');
    const [order] = found.orders;
    return order ? accept(order.accountId) : refuse('NOT_FOUND', 'order-not-found');
  }
}
