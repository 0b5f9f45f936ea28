import type { Session } from '../records.js';
import { awaitNewOffer, readOffer } from '../offers.js';
import { outcomeOf, type Scene } from '../purchase.js';
import { awaited, demand } from '../waiting.js';
import { saveShop, withoutSecondPerson, yuan } from '../world.js';
import { act, pick, runningSessions } from './act.js';

const shop = { name: 'the shop' };

/** Changes of what the page shows. They are played alone, so that it is certain what each buyer has seen. */
export const offerActs = [
  act({
    does: 'the merchant lowers the prices of %, and an approver agrees',
    weight: 1.5,
    sends: ['updateSale', 'approveProposal'],
    on: runningSessions,
    play: (scene, session) => changePrices(scene, session, -50),
    isAlone: true,
  }),
  act({
    does: 'the merchant raises the prices of %, and an approver agrees',
    weight: 1,
    sends: ['updateSale', 'approveProposal'],
    on: runningSessions,
    play: (scene, session) => changePrices(scene, session, 50),
    isAlone: true,
  }),
  act({
    does: 'the merchant changes the prices of % without a second person',
    weight: 1,
    sends: ['allowSelfPublishing', 'updateSale', 'forbidSelfPublishing'],
    on: runningSessions,
    play: (scene, session, die) =>
      withoutSecondPerson(scene.caller, scene, () => changePrices(scene, session, pick([-50, 50], die), true)),
    isAlone: true,
  }),
  act({
    does: 'the merchant corrects the size or the title of an item in %',
    weight: 2,
    sends: ['updateSale'],
    on: runningSessions,
    play: correctItem,
    isAlone: true,
  }),
  act({
    does: '% gets another company and other terms',
    weight: 1.5,
    sends: ['saveShop'],
    on: (world) => (world.features.terms && runningSessions(world).length > 0 ? [shop] : []),
    async play(scene) {
      const sessions = runningSessions(scene);
      const before = await Promise.all(sessions.map((session) => readOffer(scene, session)));
      const legalName = await saveShop(scene.caller, scene);
      for (const [at, session] of sessions.entries()) await awaitNewOffer(scene, session, before[at]!);
      return legalName;
    },
    isAlone: true,
  }),
];

/** Free items stay free, and no price falls below the amounts that acts refund. */
async function changePrices(scene: Scene, session: Session, change: number, isAlone = false): Promise<string> {
  const { caller, cast } = scene;
  const at = [session.id];
  const before = await readOffer(scene, session);
  const sale = await caller.read(cast.merchant, 'getAdminSale', { at });
  const items = sale.items.map((item: any) => ({
    ...item,
    price: yuan(item.price.amount + (item.price.amount > 300 ? change : 0)),
  }));
  const proposed = await caller.send(cast.merchant, 'updateSale', { at, body: { items } });
  const { proposal } = await caller.read(cast.approver, 'getAdminSale', { at });
  const differs = items.some(({ price }: any, index: number) => price.amount !== sale.items[index].price.amount);
  if (!proposal && !(proposed.isAccepted && differs)) return proposed.isAccepted ? 'no change' : outcomeOf(proposed);
  demand(isAlone === !proposal, 'a new price waits exactly if the merchant needs a second person', session.name);
  if (proposal) await caller.must(cast.approver, 'approveProposal', { at, body: { proposedAt: proposal.proposedAt } });
  await awaitNewOffer(scene, session, before);
  return 'done';
}

async function correctItem(scene: Scene, session: Session, die: number): Promise<string> {
  const { caller, cast } = scene;
  const at = [session.id];
  const before = await readOffer(scene, session);
  const itemId = pick([...session.itemIds.values()], die);
  // The request has all items with their units, so it is refused if staff have just changed them.
  await caller.until(async () => {
    const { items } = await caller.read(cast.merchant, 'getAdminSale', { at });
    const item = items.find(({ id }: any) => id === itemId);
    // A variant is sent with its old title, which must follow its options.
    if (item.options) item.options[0].value = String(Number(item.options[0].value) + 2);
    else item.title = `${item.title} II`;
    const { isAccepted, body } = await caller.send(cast.merchant, 'updateSale', { at, body: { items } });
    awaited(isAccepted, 'the merchant can correct an item', JSON.stringify(body));
  });
  return (await awaitNewOffer(scene, session, before)).items.get(itemId)!.title;
}
