import { randomBytes } from 'node:crypto';
import {
  accept,
  refuse,
  type Actor,
  type Answer,
  type Ask,
  type PersonalRecords,
  type Refusal,
} from '@floodgate/contracts';
import { Answers, Database, RequestClient, RequestError } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../audit-log/admin-acts.js';
import { chunks } from '../../chunks.js';
import { DropUnits } from '../../lines/drop-units.js';
import { refuseUnfinished, unfinishedOrders } from '../unfinished-orders.js';
import { PersonStore, type Hindrance, type PersonOrder } from './person.store.js';

const ordersAtOnce = 1_000;

const reasons: Record<Hindrance, string> = {
  'sale-running': 'A sale in which the account has bought is still running.',
  'order-open': 'The account has an open order.',
  'refund-under-way': 'A payment or a refund of the account is under way.',
  'dead-letter-waiting': 'A message about the account could not be processed, and waits for an operator.',
  settling: 'An order of the account has just changed. Try again in a minute.',
};

/**
 * Exports and erases the data of a buyer. Data in Redis and messages are handled before the orders are erased, because
 * only the ids of the orders lead to them.
 */
@Controller()
export class PersonController {
  constructor(
    private readonly persons: PersonStore,
    private readonly client: RequestClient,
    private readonly database: Database,
    private readonly units: DropUnits,
    private readonly acts: AdminActs,
  ) {}

  @Answers('find-buyer')
  find({ accountId }: Ask<'find-buyer'>): Promise<Answer<'find-buyer'>> {
    return orUnavailable(async () => {
      const found: PersonalRecords = await this.persons.read(accountId);
      const messages: Record<string, unknown>[] = [];
      const recipients: Record<string, unknown>[] = [];
      for (const { rids } of groupsOf(await this.persons.orders(accountId))) {
        const answer = await this.client.ask('find-buyer-messages', { rids });
        messages.push(...(answer['notification.buyer_message'] ?? []));
        const { 'fulfilment.recipient': given = [] } = await this.client.ask('find-recipients', { rids });
        recipients.push(...given);
      }
      const contact = await this.client.ask('find-buyer-contact', { accountId });
      messages.push(...(contact['notification.buyer_message'] ?? []));
      return accept({
        ...found,
        ...contact,
        'notification.buyer_message': messages,
        'fulfilment.recipient': recipients,
      });
    });
  }

  @Answers('erase-buyer')
  erase({ accountId, unfinished, actor }: Ask<'erase-buyer'>): Promise<Answer<'erase-buyer'>> {
    return orUnavailable(async () => {
      const orders = await this.persons.orders(accountId);
      const before = orders.length === 0 ? null : await this.persons.hindranceOf(accountId);
      if (before) return refused(before);
      const waiting = await unfinishedOrders(this.database, 'account_id', accountId);
      if (waiting.length > 0) {
        if (unfinished !== 'abandon' || !actor) return refuseUnfinished(waiting);
        await this.abandon(actor, orders);
      }
      const name = `person-${randomBytes(16).toString('hex')}`;
      for (const { saleId, lane, rids } of groupsOf(orders)) {
        const renamed = await this.client.ask('rename-buyer', { saleId, lane, rids, name });
        if (!renamed.ok) return renamed;
        await this.client.ask('erase-buyer-messages', { rids });
        await this.client.ask('erase-recipients', { rids });
      }
      await this.client.ask('erase-buyer-contact', { accountId });
      const hindrance = await this.persons.erase(accountId, name);
      return hindrance ? refused(hindrance) : accept(null);
    });
  }

  /** Without a recipient, the goods cannot be shipped any more. Vouchers stay valid, because the buyer may have their codes. */
  private async abandon({ accountId }: Actor, orders: readonly PersonOrder[]): Promise<void> {
    for (const { rid } of orders)
      await this.database.transaction(async (tx) => {
        const dropped = await this.units.dropOwedGoods(tx, rid);
        if (dropped.length > 0)
          await this.acts.note(tx, { accountId, action: 'abandon-order', subject: rid, after: { dropped } });
      });
  }
}

const refused = (hindrance: Hindrance): Refusal =>
  refuse('INVALID_TRANSITION', reasons[hindrance], { state: hindrance });

/**
 * Answers UNAVAILABLE if another service does not answer. Each step can be repeated, so an interrupted erasure can be
 * requested again.
 */
async function orUnavailable<T>(run: () => Promise<T>): Promise<T | Refusal> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return refuse('UNAVAILABLE', 'A part of the platform that this needs does not answer. Try again.');
  }
}

/** The orders of each lane, in pieces that fit into one request. */
function groupsOf(orders: readonly PersonOrder[]): { saleId: string; lane: number; rids: string[] }[] {
  return [...Map.groupBy(orders, ({ saleId, lane }) => `${saleId}:${lane}`).values()]
    .flatMap((ofLane) => chunks(ofLane, ordersAtOnce))
    .map((some) => ({ saleId: some[0]!.saleId, lane: some[0]!.lane, rids: some.map(({ rid }) => rid) }));
}
