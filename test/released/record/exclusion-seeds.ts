import { exportOf } from '../exports.js';
import { address, Counter } from './counter.js';
import { drawnQueue, enter, orderOf, pay } from './queue-seeds.js';
import type { Ordered, Scene } from './scene.js';

const reason = 'A reseller.';

/** Creates a drawn queue with an exclusion in every state and an erased entrant, and keeps its export. */
export async function exclusionSeed(scene: Scene): Promise<void> {
  const shop = await drawnQueue(scene, 'exclusions', 1, ['not-excluded']);
  const path = `/sales/${shop.saleId}/exclusions`;
  const propose = async (name: string, target: object = { accountIds: [name] }): Promise<string> => {
    await enter(scene, shop, name);
    return (await scene.act('merchant', 'POST', path, { ...target, reason })).id;
  };
  const decide = async (id: string, decision: string, change = 'exclude'): Promise<string> =>
    (await scene.act('approver', 'POST', `${path}/${id}/${decision}`, { change })).id;
  const proposeUndo = async (name: string): Promise<string> => {
    const id = await decide(await propose(name), 'approve');
    return (await scene.act('merchant', 'POST', `${path}/${id}/undo`, { reason: 'A mistake.' })).id;
  };
  await enter(scene, shop, 'erased-entrant');
  await decide(await propose('bot@reseller.example', { domain: 'reseller.example' }), 'approve');
  await decide(await propose('exclusion-active'), 'approve');
  await proposeUndo('exclusion-undo-pending');
  await decide(await proposeUndo('exclusion-undone'), 'approve', 'undo');
  await propose('exclusion-pending');
  await decide(await propose('exclusion-rejected'), 'reject');
  await scene.act('operator', 'DELETE', '/persons/erased-entrant');
  scene.exports['exclusions'] = await exportOf(scene.api, shop.saleId);
}

/** Creates an exclusion that has cancelled an unpaid order and reached a later session and a copy. One of its two buyers is erased. */
export async function carriedExclusionSeed(scene: Scene): Promise<void> {
  const items = [{ skuId: 'excluding-goods', quota: 1 }];
  const later = { opensAt: '2098-01-01T00:00:00.000Z', closesAt: '2098-01-02T00:00:00.000Z' };
  const first = await Counter.draft(scene, 'excluding-session', items, { closesAt: '2097-01-01T00:00:00.000Z' });
  const second = await Counter.draft(scene, 'later-session', items, later);
  const sessions = { title: 'Sessions with exclusions', saleIds: [first.saleId, second.saleId] };
  const activity = await scene.act('merchant', 'POST', '/activities', sessions, 201);
  await scene.act('merchant', 'POST', `/activities/${activity.id}/submit`);
  await scene.act('approver', 'POST', `/activities/${activity.id}/approve`);
  await first.untilArmed();
  await enter(scene, first, 'excluded-winner');
  await orderOf(scene, first, 'excluded-winner');
  for (const name of ['excluded-and-erased', 'after-the-excluded']) await enter(scene, first, name);

  const sale = `/sales/${first.saleId}`;
  const accountIds = ['excluded-winner', 'excluded-and-erased'];
  const body = { accountIds, reason, cancelUnpaid: true, laterSessions: true };
  const { id } = await scene.act('merchant', 'POST', `${sale}/exclusions`, body);
  await orderOf(scene, first, 'after-the-excluded');
  await scene.untilFound('SELECT FROM orders.exclusion WHERE leader_id = $1', [id]);
  const copy = await scene.act('merchant', 'POST', `${sale}/copy`, { ...later, units: 'planned' }, 201);
  scene.names.sales['copy-with-exclusions'] = copy.id;
  await scene.act('operator', 'DELETE', '/persons/excluded-and-erased');
  await scene.untilFound('SELECT FROM orders.excluded_account WHERE exclusion_id = $1 AND is_erased', [id]);
}

/** Creates five households with two orders each: settled, awaiting approval, released, held, and held with an edited address. */
export async function householdSeed(scene: Scene): Promise<void> {
  const terms = { recipient: 'address', onePerHousehold: true };
  const shop = await drawnQueue(scene, 'households', 10, ['home-unknown'], terms);
  const settle = ({ id, version }: Review) =>
    scene.act('merchant', 'POST', `/household-reviews/${id}/settle`, { version, keepOrderId: id, reason });
  const exclusion = await settle(await buyTwice(scene, shop, 'home-settled', 'Amselweg 1'));
  const approval = `/sales/${shop.saleId}/exclusions/${exclusion.id}/approve`;
  await scene.act('approver', 'POST', approval, { change: 'exclude' });
  await settle(await buyTwice(scene, shop, 'home-pending', 'Birkenallee 2'));
  const { id, version } = await buyTwice(scene, shop, 'home-released', 'Dorfplatz 3');
  await scene.act('merchant', 'POST', `/household-reviews/${id}/release`, { version });
  await buyTwice(scene, shop, 'home-edited', 'Eichenweg 5');
  const edited = await orderOf(scene, shop, 'home-edited-2');
  await shop.setRecipient(edited, { ...address, lines: ['Ginsterweg 6'] });
  await scene.untilFound('SELECT FROM fulfilment.recipient WHERE rid = $1 AND edited_on_hold', [edited.id]);
  // The last order gets the unit that the settlement frees.
  await buyTwice(scene, shop, 'home-held', 'Feldgasse 4');
  await enter(scene, shop, 'home-next');
}

interface Review {
  id: string;
  version: string;
}

async function buyTwice(scene: Scene, shop: Counter, home: string, street: string): Promise<Review> {
  const buy = async (name: string): Promise<Ordered> => {
    await enter(scene, shop, name);
    const order = await orderOf(scene, shop, name);
    await shop.setRecipient(order, { ...address, lines: [street] });
    await pay(scene, shop, order);
    return order;
  };
  const first = await buy(`${home}-1`);
  await buy(`${home}-2`);
  return scene.act('merchant', 'GET', `/household-reviews/${first.id}`);
}
