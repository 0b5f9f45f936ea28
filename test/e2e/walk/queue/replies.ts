import { replyToEntry } from '../../../../apps/console/src/support/reply/entry-reply.js';
import { replyToOrder, type Statement } from '../../../../apps/console/src/support/reply/order-reply.js';
import { expectOneOf } from '../replies.js';
import { same } from '../waiting.js';
import type { Buyer, Order } from './queue-records.js';
import type { QueueScene } from './queue-scene.js';
import { reasonsOf } from './reports.js';

const statements: Record<NonNullable<Order['ending']> | 'paid' | 'unpaid', Statement[]> = {
  unpaid: ['unpaid'],
  paid: ['to-ship'],
  expired: ['payment-timeout'],
  refunded: ['refunded-by-staff'],
  'order-cancelled': ['cancelled-by-buyer'],
};

/** The reasons for which the queue passes an entry over at every turn. */
const hopeless = ['excluded', 'buyer-blocked', 'limit-reached'];

/** Compares the replies that the console suggests to support with the model. */
export async function compareReplies(scene: QueueScene): Promise<void> {
  const { caller, records } = scene;
  for (const order of records.orders) await caller.until(() => compareOrderReply(scene, order));
  for (const buyer of records.buyers) await caller.until(() => compareEntryReply(scene, buyer));
}

async function compareOrderReply({ caller, cast, records }: QueueScene, order: Order): Promise<void> {
  const { statement, money } = replyToOrder(await caller.read(cast.operator, 'getStaffOrder', { at: [order.id] }));
  const fate = order.ending ?? (order.modelled.state === 'paid' ? 'paid' : 'unpaid');
  const name = records.describeOrder(order);
  expectOneOf(name, statement, order.isTakenBack ? ['buyer-excluded'] : statements[fate]);
  expectOneOf(name, money, [fate === 'refunded' ? 'refunded' : order.ending ? 'not-charged' : null]);
}

async function compareEntryReply({ caller, cast, records, saleId }: QueueScene, buyer: Buyer): Promise<void> {
  const { entries } = await caller.read(cast.operator, 'tellPerson', { at: [buyer.account], query: { saleId } });
  const reply = entries && replyToEntry(entries[0]);
  const isWaiting = records.hasRank(buyer);
  const reasons = reasonsOf(records, buyer);
  const hasWon = !isWaiting && !buyer.departure && reasons[0] !== undefined;
  expectOneOf(buyer.name, reply?.statement, hasWon ? ['won'] : reasons);
  const hasHope = isWaiting && !records.hasEnded && !hopeless.includes(reply.statement);
  const outlook =
    records.needsNewPrice(buyer) && reply?.statement === 'price-changed' ? 'accept-price' : 'still-active';
  same(
    'support gives hope only to an entry that can win',
    buyer.name,
    reply?.outlook ?? null,
    hasHope ? outlook : null,
  );
}
