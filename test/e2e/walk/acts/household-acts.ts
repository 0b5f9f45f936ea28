import { giveRecipient, payOnline, reserve, type Scene } from '../purchase.js';
import type { Order, Session } from '../records.js';
import { awaited, demand } from '../waiting.js';
import { act, openSessions, pick } from './act.js';
import { ship } from './delivery-acts.js';

export const householdActs = [
  act({
    does: 'one home buys several times in %, and the merchant reviews it',
    weight: 6,
    sends: [
      ...['createEntryToken', 'createReservation', 'startPayment', 'usePaymentPage', 'setRecipient', 'moveParcels'],
      ...['settleHouseholdReview', 'approveExclusion', 'releaseHouseholdReview'],
    ],
    on: (world) => (world.features.household ? openSessions(world) : []),
    async play(scene, session, die) {
      const group = await buyForOneHome(scene, session);
      if (group.length < 2) return 'too few units are left';
      if (die % 4 < 3) await settle(scene, group, pick(group, die), die % 4 === 2);
      const standing = group.filter(({ end }) => end === null);
      // A shipped order needs this too, or taking its parcel back would put it on hold.
      if (standing.length > 1) {
        const { id, version } = await reviewOf(scene, standing);
        await scene.caller.must(scene.cast.merchant, 'releaseHouseholdReview', { at: [id], body: { version } });
      }
      return `${group.length - standing.length} of ${group.length} are refunded`;
    },
    isAlone: true,
  }),
];

async function buyForOneHome(scene: Scene, session: Session): Promise<Order[]> {
  const group: Order[] = [];
  while (group.length < 3) {
    const order = await reserve(scene, session, new Map([[scene.records.products[0]!, 1]]));
    if (typeof order === 'string') break;
    await giveRecipient(scene, order, 'DE', group[0]);
    await payOnline(scene, order, 'capture');
    if (order.state !== 'paid') break;
    group.push(order);
  }
  return group;
}

const reviewOf = ({ caller, cast }: Scene, group: readonly Order[]): Promise<{ id: string; version: string }> =>
  caller.until(async () => {
    const review = await caller.read(cast.merchant, 'getHouseholdReview', { at: [group[0]!.id] });
    awaited(review.orders.length === group.length, 'orders for one home form a group', group[0]!.name);
    return review;
  });

/** @param shipsMeanwhile the warehouse ignores one hold, which races with the refund */
async function settle(scene: Scene, group: readonly Order[], kept: Order, shipsMeanwhile: boolean): Promise<void> {
  const { caller, cast } = scene;
  const others = group.filter((order) => order !== kept);
  const { id, version } = await reviewOf(scene, group);
  const body = { version, keepOrderId: kept.id, reason: 'One home' };
  const exclusion = await caller.must(cast.merchant, 'settleHouseholdReview', { at: [id], body });
  demand(exclusion.refunds === others.length, 'a settlement refunds all but one order', JSON.stringify(exclusion));
  if (shipsMeanwhile) await ship(scene, others[0]!, 'shipped');
  if (exclusion.state === 'pending')
    await caller.must(cast.approver, 'approveExclusion', {
      at: [kept.session.id, exclusion.id],
      body: { change: 'exclude' },
    });
  for (const order of others.filter(({ parcel }) => parcel === 'none')) {
    await caller.until(async () => {
      const { cause } = await caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] });
      awaited(cause === 'one-per-household', 'a settlement refunds the unshipped orders', order.name);
    });
    order.end = 'sell';
  }
}
